#pragma once
// "Why?": the reasons behind something on record, as numbered sentences and as the entries that they speak
// of, missing messages among them.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "gui/model/inspector/field_change.hpp"
#include "gui/model/recording/recording.hpp"
#include "sim/base/text.hpp"
#include "sim/causes/why.hpp"
#include "sim/explain/reruns.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::gui {

struct Explanation {
  /// The thing that is explained; empty if nothing tells.
  UserText what;
  /// From the newest reason to the oldest.
  std::vector<UserText> sentences;
  /// Entries of the recording, ascending: what brought it about, and messages that should have come.
  std::vector<std::uint32_t> entries;
  /// What would have become of it without each fault.
  std::vector<UserText> otherwise;
  /// How much of that has been tried, in [0, 1]; nothing if there is no more to come. Until then the reasons
  /// may be others in the end.
  std::optional<double> tried;
};

/// What stands below reasons that are not certain yet; {0}: Explanation::tried in percent.
inline constexpr Text kBeingTried{
    "Repeating the run without each fault: {0} % done. The reason shown may still change.",
    "Repitiendo la ejecución sin cada fallo: {0} % hecho. El motivo mostrado aún puede cambiar."};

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

/// Plays a run once more with the memory that reasons need. Belongs to one thread.
class Explainer {
 public:
  explicit Explainer(std::shared_ptr<const Blueprint> blueprint);
  Explainer(const Explainer&) = delete;
  Explainer& operator=(const Explainer&) = delete;

  /// Plays on to the end, or to where a CHECK fails. `keep_going` is asked now and then and pauses it by
  /// false.
  void play(const std::function<bool()>& keep_going = {});
  bool is_over() const { return is_over_; }
  const Simulation& simulation() const { return simulation_; }

  /// Plays the run on without each of its faults: what is to blame for an expectation is not certain before.
  /// Requires is_over(); pauses as play() does.
  void try_without_faults(const std::function<bool()>& keep_going = {});
  /// That has nothing left to play.
  bool is_tried() const { return broke_off_ || (others_ != nullptr && others_->is_over()); }

  // The rest requires is_over().

  Explanation why(const Recording& recording, std::uint32_t entry) const;
  /// Explains the expectation at that position. Empty if it held without a witness.
  Explanation why_expectation(const Recording& recording, std::size_t expectation) const;
  /// Explains a field as its last change left it.
  Explanation why_field(const Recording& recording, const NodeField& field, const FieldChange& change) const;
  const Story& story() const { return story_; }

 private:
  Explanation of_mark(const Recording& recording, std::uint32_t mark) const;

  Simulation simulation_;
  Story story_;
  bool is_over_ = false, broke_off_ = false;
  /// Made when somebody asks.
  std::unique_ptr<OtherRuns> others_;
};

}  // namespace netsplit::gui
