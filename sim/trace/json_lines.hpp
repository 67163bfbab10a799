#pragma once
// Writes every record of a run as one line of JSON, with its cause, names instead of numbers, and times in
// whole nanoseconds. The format is docs/reference/outputs.md.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/logical_clocks.hpp"
#include "sim/trace/names.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/trace/record.hpp"
#include "sim/trace/time_window.hpp"

namespace netsplit {

/// Whether records of this kind are about a message, and have `from` and `to` in a trace.
bool is_of_message(RecordKind kind);

/// One record as JSON, without a line feed. Names come in a fixed order; what does not apply is left out.
/// `clock` is JSON too.
std::string to_json_line(const Record& record, const TraceNames& names, std::string_view clock = {});

class JsonLines final : public Observer {
 public:
  /// Both must outlive it. The file is the caller's to close. Events of nodes get a logical clock if one is
  /// wanted, which must watch from the start of the run. Records outside the window are left out.
  JsonLines(const TraceNames& names, OutputFile& file, std::optional<ClockKind> clocks = {},
            TimeWindow window = {});
  /// Throws OutputError when the disk is full.
  void on(const Record& record) override;

 private:
  std::string clock_of(const Record& record);

  const TraceNames& names_;
  OutputFile& file_;
  TimeWindow window_;
  std::optional<LogicalClocks<LamportTime>> lamport_;
  std::optional<LogicalClocks<VectorTime>> vector_;
  /// `"name":`, by node.
  std::vector<std::string> keys_;
};

}  // namespace netsplit
