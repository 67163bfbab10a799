// Who may have known what, for ShiViz: each event with its vector clock. Format: I. Beschastnikh, P. Wang,
// Y. Brun & M. D. Ernst, Debugging Distributed Systems, ACM Queue 14(2), 2016.

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/escape.hpp"
#include "sim/trace/exports/export.hpp"
#include "sim/trace/json_object.hpp"
#include "sim/trace/logical_clocks.hpp"

namespace netsplit {
namespace {

/// Without a window: more can hardly be told apart.
constexpr std::size_t kMostEvents = 500;

/// What the page splits the log with: two lines an event. Behind it stands an empty line, for there are no
/// several runs.
constexpr std::string_view kParser = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";

class Shiviz final : public Export {
 public:
  Shiviz(const TraceNames& names, OutputFile& file, const ExportOptions& options)
      : names_(names),
        file_(file),
        window_(options.window),
        clocks_(names.node_count()),
        hosts_(names.node_count()) {
    file_.write(kParser);
  }

  void on(const Record& r) override {
    if (r.kind == RecordKind::fault_begins) has_fault_ = true;
    if (!is_told(r.kind) || is_full_) return;
    if (window_) {
      if (window_->has(r.time)) write(moment_of(r));
    } else {
      keep(r);
    }
  }

  void finish(SimTime) override {
    for (const Moment& moment : kept_) write(moment);
  }

 private:
  /// The record without its body, and what stands there of it.
  struct Moment {
    Record record;
    std::string text;
  };

  /// Clocks count what is in the log, and nothing else.
  static bool is_event(RecordKind kind) {
    switch (kind) {
      case RecordKind::sent:
      case RecordKind::delivered:
      case RecordKind::dropped:
      case RecordKind::mark:
      case RecordKind::operation:
      case RecordKind::command:
      case RecordKind::crashed:
      case RecordKind::restarted:
      case RecordKind::joined:
      case RecordKind::left:
      case RecordKind::paused:
      case RecordKind::resumed: return true;
      default: return false;
    }
  }
  static bool is_told(RecordKind kind) {
    return is_event(kind) || kind == RecordKind::duplicated || kind == RecordKind::released;
  }

  Moment moment_of(const Record& r) const {
    Moment moment{r, is_event(r.kind) ? says(r) : std::string()};
    moment.record.body = nullptr;
    moment.record.because = nullptr;
    return moment;
  }

  /// As the diagram does: the time around the first fault, a quarter of it before.
  void keep(const Record& r) {
    if (kept_.size() >= kMostEvents) {
      if (has_fault_ && before_fault_ <= kMostEvents / 4) {
        is_full_ = true;
        return;
      }
      kept_.pop_front();
      if (has_fault_) --before_fault_;
    }
    kept_.push_back(moment_of(r));
    if (!has_fault_) before_fault_ = kept_.size();
  }

  /// How a node is called in the log, once it is there, and the same as a key of clocks.
  struct Host {
    std::string name, key;
  };
  const Host& host(NodeId node) {
    Host& host = hosts_[node.index()];
    if (host.name.empty()) {
      // To the parser it is a word.
      host.name = one_line(names_.node(node));
      std::replace(host.name.begin(), host.name.end(), ' ', '_');
      add_quoted(host.key, host.name);
      host.key += ':';
    }
    return host;
  }

  /// "30.031 s delivered beat a->b", in one line.
  std::string says(const Record& r) const {
    const std::int64_t ms = (ns(r.time) + 500'000) / 1'000'000;
    std::string text = fmt::format("{}.{:03} s {}", ms / 1000, ms % 1000, name_of(r.kind));
    const std::string subject = names_.subject(r);
    if (!subject.empty()) text += " " + subject;
    if (r.kind == RecordKind::sent) text += " " + names_.node(r.node) + "->" + names_.node(r.other);
    if (r.kind == RecordKind::delivered || r.kind == RecordKind::dropped)
      text += " " + names_.node(r.other) + "->" + names_.node(r.node);
    if (r.kind == RecordKind::dropped) text += fmt::format(" ({})", name_of(r.drop));
    if (r.kind == RecordKind::operation) text += " " + names_.outcome(r);
    const std::vector<TraceField> fields =
        r.kind == RecordKind::mark ? names_.fields(r) : std::vector<TraceField>();
    if (!fields.empty()) add_fields(text += ' ', fields, names_);
    return text;
  }

  void write(const Moment& moment) {
    const VectorTime* time = clocks_.take(moment.record);
    NodeId node = moment.record.node;
    if (moment.record.kind == RecordKind::dropped) {
      // It is nobody's event, but the reader wants to see it: at the sender, who learns nothing by it.
      node = moment.record.other;
      time = clocks_.take({.kind = RecordKind::mark, .node = node});
    }
    if (time == nullptr) return;
    std::string line = host(node).name + " {";
    const VectorClockOf<NodeId> clock = time->value();
    for (const auto& [known, count] : clock.counts()) {
      if (line.back() != '{') line += ',';
      line += host(known).key;
      line += fmt::format_int(count).c_str();
    }
    file_.write(line + "}\n" + one_line(moment.text) + "\n");
  }

  const TraceNames& names_;
  OutputFile& file_;
  std::optional<TimeWindow> window_;
  LogicalClocks<VectorTime> clocks_;
  std::vector<Host> hosts_;
  std::deque<Moment> kept_;
  std::size_t before_fault_ = 0;
  bool has_fault_ = false, is_full_ = false;
};

}  // namespace

ExportFormat shiviz_format() {
  return {
      "--shiviz",
      "log",
      {"write the events with vector clocks, for ShiViz",
       "escribe los eventos con relojes vectoriales, para ShiViz"},
      {"Who could know what, for ShiViz…", "Quién podía saber qué, para ShiViz…"},
      [](const TraceNames& names, OutputFile& file, const ExportOptions& options) -> std::unique_ptr<Export> {
        return std::make_unique<Shiviz>(names, file, options);
      },
      FileKind::shiviz};
}

}  // namespace netsplit
