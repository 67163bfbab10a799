#pragma once
// Recognises a record by a line of a trace, or by the sentence that `why` prints for it.

#include <memory>
#include <string>
#include <string_view>

#include "sim/causes/why_record.hpp"

namespace netsplit::pasted {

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

/// Removes the number before the time of a step of an answer.
std::string without_step_number(std::string text);

}  // namespace netsplit::pasted
