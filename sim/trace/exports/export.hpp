#pragma once
// Files for other programs: a run as packets for Wireshark, as a timeline for Perfetto, as a history for a
// checker. Each is written while the run goes on, and keeps what is under way, not what was. What the files
// say is docs/reference/outputs.md.

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/trace/file_kind.hpp"
#include "sim/trace/names.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/trace/record.hpp"
#include "sim/trace/time_window.hpp"

namespace netsplit {

/// What an export says of its run besides what happened.
struct ExportOptions {
  /// "two halves, seed 1", and "netsplit 1.2.3", for formats that name them.
  std::string run, program;
  /// The ports of all protocols; their order gives them numbers.
  std::vector<std::string> ports;
  /// What is written; each format knows what to do without one.
  std::optional<TimeWindow> window;
};

/// Watches a run from its start and writes it.
class Export : public Observer {
 public:
  /// Whether it wants add_lane().
  virtual bool draws_lanes() const { return false; }
  /// What the node was for a while: "primary". Comes after the last record.
  virtual void add_lane(NodeId, const std::string& /*what*/, SimTime /*from*/, SimTime /*until*/) {}
  /// Writes what waited for the end of the run, which is `end`. Throws OutputError, as on() does.
  virtual void finish(SimTime end) = 0;
};

struct ExportFormat {
  /// "--pcapng", and how its files end: "pcapng".
  std::string_view flag, ending;
  /// For the flag's help, and for a menu.
  Text about, title;
  /// `names` and `file` must outlive it. The file is the caller's to close.
  std::unique_ptr<Export> (*make)(const TraceNames& names, OutputFile& file, const ExportOptions& options);
  FileKind kind;
};

/// All of them, in the order in which they are taught.
std::span<const ExportFormat> export_formats();

// One file a format, or two that say the same.
ExportFormat pcapng_format();
ExportFormat chrome_trace_format();
ExportFormat shiviz_format();
ExportFormat history_format();
ExportFormat graphml_format();
ExportFormat dot_format();

}  // namespace netsplit
