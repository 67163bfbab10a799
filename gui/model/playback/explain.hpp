#pragma once
// Connects explanations with a recording: finds the subject of an entry, and the entries to highlight.

#include <cstdint>
#include <optional>
#include <vector>

#include "gui/model/inspector/field_change.hpp"
#include "gui/model/recording/recording.hpp"
#include "sim/base/text.hpp"
#include "sim/causes/why.hpp"
#include "sim/explain/explainer.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::gui {

struct ShownExplanation : Explanation {
  /// Entries of the recording, ascending: what brought it about, and messages that should have come.
  std::vector<std::uint32_t> entries{};
  /// The one of `steps` that the user has gone to.
  std::optional<std::size_t> step{};
};

/// What stands below reasons that are not certain yet; {0}: Explanation::progress in percent.
inline constexpr Text kBeingTried{
    "Repeating the run: {0} % done. The reason shown may still change.",
    "Repitiendo la ejecución: {0} % hecho. El motivo mostrado aún puede cambiar."};

inline constexpr Text kShowBothRuns{"Show both runs side by side", "Ver las dos ejecuciones juntas"};

/// The chain of causes of an entry, itself included, ascending: the event in which it came about, the message
/// or timer that was, the event that sent or set it, and so on to a start or a step of the timeline.
std::vector<std::uint32_t> causes_of(const Recording& recording, std::uint32_t entry);

/// The consequences of an entry: what its event did, and what the messages did that it sent; ascending, at
/// most `most`.
std::vector<std::uint32_t> consequences_of(const Recording& recording, std::uint32_t entry,
                                           std::size_t most = 2000);

/// The entry of a mark of the story; kNone if it is not on record.
std::uint32_t entry_of_mark(const Recording& recording, const std::vector<ToldMark>& marks,
                            std::uint32_t mark);

// These return the explainer's best answer so far. They require that its run is over.

/// `subject` is that of the lesson's line with this entry. Without it, the entry itself is explained.
ShownExplanation explain_entry(const Explainer& explainer, const Recording& recording, std::uint32_t entry,
                               const std::optional<WhySubject>& subject = {});
ShownExplanation explain_verdict(const Explainer& explainer, const Recording& recording,
                                 std::size_t expectation);
/// Explains a field as its last change left it.
ShownExplanation explain_change(const Explainer& explainer, const Recording& recording,
                                const NodeField& field, const FieldChange& change);

}  // namespace netsplit::gui
