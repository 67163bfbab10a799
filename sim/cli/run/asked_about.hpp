#pragma once
// What somebody asks `why` about: names, numbers, and lines that were copied from a report, an answer or a
// trace.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/causes/why_record.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"

namespace netsplit::cli {

/// A fault or an expectation; neither: it may be something that happened, which only the run tells.
struct AskedAbout {
  FaultId fault = kNoFault;
  /// From 1, if it is one that there is.
  std::optional<std::size_t> expectation{};
};

/// Throws BadInput where several faults or expectations are called so, or what it asks about is no sentence
/// and has no such name.
AskedAbout asked_about(const std::string& text, const Blueprint& blueprint);

/// A line of "What happened" in a run.
struct AskedLine {
  std::uint32_t mark = 0;
  /// When else the same happened.
  std::vector<SimTime> also_at{};
  /// The other marks of a line that names several nodes.
  std::vector<std::uint32_t> others{};
};
/// Finds a mark by its line, with or without the time and the reason, or by its name: "promote#2". For any
/// other line that `why` prints, returns the events up to that line. `trail` has watched the run with
/// record_in_sentence(), or is null. Throws BadInput, with names to choose from, if nothing matches.
std::variant<AskedLine, WhyChain> line_asked_about(const std::string& text, const Simulation& simulation,
                                                   const Story& story, const RecordTrail* trail);

/// Whether the text looks like a line of a trace, even a damaged one.
bool is_trace_line(std::string_view shown);
/// Recognises the record of a trace line. `blueprint` has the names of nodes as the trace has them. Throws
/// BadInput if the line is damaged.
RecordTest record_in_trace(const std::string& text, std::shared_ptr<const Blueprint> blueprint);
/// Throws the BadInput for a trace line that the run does not have.
[[noreturn]] void refuse_trace_line();
/// Recognises a record by its time and its sentence. Empty if the text does not begin with a time.
RecordTest record_in_sentence(const std::string& text, std::shared_ptr<const Blueprint> blueprint);

/// The text without what only a screen adds: blanks, "node" or quotes around names, and scissors.
std::string bare(std::string_view shown);
/// The rest of a bare text that begins with a time, such as "2min21.10s". Empty if it has none.
std::string_view behind_time(std::string_view text);
/// Whether a bare text begins with that time, as a report of a run of that length prints it in any language.
bool begins_with_time(const std::string& bare_text, SimTime time, Duration length);

}  // namespace netsplit::cli
