// The run as a timeline in Chrome's trace format, for Perfetto and its kin: a node is a process, a protocol a
// thread, a handled event a slice, a message an arrow. Format: "Trace Event Format", Google.

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "sim/base/escape.hpp"
#include "sim/trace/exports/export.hpp"
#include "sim/trace/json_object.hpp"

namespace netsplit {
namespace {

// Slices of a thread must not overlap, and what is closer is one instant to the viewers' floating point.
constexpr std::int64_t kApart = 20, kBetween = 10, kLongestSlice = 200'000;  // nanoseconds
/// Threads of no protocol.
constexpr std::uint32_t kStateThread = 1, kLaneThread = 2, kFirstLayerThread = 3, kTimelineProcess = 1,
                        kFirstNodeProcess = 2;

/// Microseconds, as the format counts; exact to the nanosecond.
std::string micros(std::int64_t ns) { return fmt::format("{}.{:03}", ns / 1000, ns % 1000); }

std::uint32_t process_of(NodeId node) { return node.value + kFirstNodeProcess; }

class ChromeTrace final : public Export {
 public:
  ChromeTrace(const TraceNames& names, OutputFile& file, const ExportOptions& options)
      : names_(names), file_(file), window_(options.window.value_or(TimeWindow{})) {
    file_.write("{\"displayTimeUnit\":\"ns\",\"otherData\":" +
                JsonObject().text("run", options.run).text("program", options.program).close() +
                ",\"traceEvents\":[\n");
    name("process_name", kTimelineProcess, 0, "timeline");
    for (std::uint32_t n = 0; n < names_.node_count(); ++n) {
      const std::uint32_t process = process_of(NodeId{n});
      name("process_name", process, 0, names_.node(NodeId{n}));
      write(fmt::format(
          "{{\"ph\":\"M\",\"name\":\"process_sort_index\",\"pid\":{0},\"args\":{{\"sort_index\":{0}}}}}",
          process));
    }
  }

  void on(const Record& r) override {
    if (r.cause != at_hand_) {
      at_hand_ = r.cause;
      title_ = names_.subject(r);
      if (title_.empty()) title_ = name_of(r.kind);
    }
    switch (r.kind) {
      case RecordKind::fault_begins: return begin(faults_[r.fault], r.time);
      case RecordKind::fault_ends: return end_fault(r.fault, r.time);
      case RecordKind::crashed:
      case RecordKind::left:
      case RecordKind::paused: return set_state(r.node, name_of(r.kind), r.time);
      case RecordKind::restarted:
      case RecordKind::joined:
      case RecordKind::resumed: return set_state(r.node, "", r.time);
      case RecordKind::released: return renumber(static_cast<std::uint64_t>(r.a), r.event.value);
      default: break;
    }
    if (!window_.has(r.time)) return;
    switch (r.kind) {
      case RecordKind::sent:
      case RecordKind::duplicated: leave(r); break;
      case RecordKind::delivered: arrive(r); break;
      case RecordKind::dropped: lose(r); break;
      case RecordKind::mark: mark(r); break;
      default:
        if (r.node != kNobody && r.layer != kNoLayer) slice(r, r.node, r.layer);
    }
  }

  bool draws_lanes() const override { return true; }
  void add_lane(NodeId node, const std::string& what, SimTime from, SimTime until) override {
    write_span({process_of(node), kLaneThread}, what, what, from, until);
  }

  void finish(SimTime end) override {
    for (auto& [key, thread] : threads_) write_slice(thread, kForever);
    for (auto& [fault, span] : faults_) {
      span.open = std::min(span.open, 1);
      end_fault(fault, end);
    }
    for (auto& [node, state] : states_) set_state(node, "", end);
    file_.write("\n]}\n");
  }

 private:
  struct Thread {
    std::uint32_t process = 0, number = 0;
    EventId event = kNoEvent;
    SimTime time;
    /// Where the slice begins in the file, at or soon after its time; -1 before the first.
    std::int64_t begin = -1;
    std::string title;
  };
  struct Place {
    std::uint32_t process = 0, thread = 0;
    std::int64_t at = 0;
  };
  struct Span {
    SimTime begin;
    int open = 0;
    std::string title;
  };

  void write(std::string line) {
    if (std::exchange(is_first_, false)) file_.write(line);
    else file_.write(",\n" + std::move(line));
  }
  void name(std::string_view what, std::uint32_t process, std::uint32_t thread, const std::string& text) {
    JsonObject line;
    line.text("ph", "M").text("name", what).number("pid", process);
    if (thread != 0) line.number("tid", thread);
    write(line.json("args", JsonObject().text("name", text.empty() ? "-" : text).close()).close());
  }

  /// What the event at hand does in that protocol of the node: one slice.
  Thread& slice(const Record& r, NodeId node, LayerId layer) {
    const std::uint32_t number = layer == kNoLayer ? kStateThread : layer.value + kFirstLayerThread;
    Thread& thread = threads_[std::uint64_t{node.value} << 32U | number];
    if (thread.number == 0) {
      thread.process = process_of(node);
      thread.number = number;
      this->name("thread_name", thread.process, number, names_.layer(layer));
    }
    if (thread.begin >= 0 && thread.event == r.cause && thread.time == r.time) return thread;
    const std::int64_t begin = std::max(ns(r.time), thread.begin < 0 ? 0 : thread.begin + kApart);
    write_slice(thread, SimTime{Duration{begin}});
    thread.event = r.cause;
    thread.time = r.time;
    thread.begin = begin;
    thread.title = title_;
    return thread;
  }

  void write_slice(const Thread& thread, SimTime next) {
    if (thread.begin < 0) return;
    const std::int64_t length = std::min(kLongestSlice, ns(next) - thread.begin - kBetween);
    write(fmt::format(
        "{{\"ph\":\"X\",\"pid\":{},\"tid\":{},\"ts\":{},\"dur\":{},\"name\":{},\"args\":{{\"event\":{}}}}}",
        thread.process, thread.number, micros(thread.begin), micros(length), quoted(thread.title),
        thread.event.value));
  }
  static std::string quoted(std::string_view text) {
    std::string out;
    add_quoted(out, text);
    return out;
  }

  void leave(const Record& r) {
    const Thread& from = slice(r, r.node, r.layer);
    under_way_[r.event.value] = {from.process, from.number, from.begin};
  }

  /// An arrow is written once it has both ends.
  void arrive(const Record& r) {
    const Thread& to = slice(r, r.node, r.layer);
    const auto sent = under_way_.find(r.event.value);
    if (sent == under_way_.end()) return;
    const auto end = [&](std::string_view kind, const Place& at) {
      write(fmt::format(
          "{{{},\"id\":{},\"cat\":\"message\",\"name\":\"message\",\"pid\":{},\"tid\":{},\"ts\":{}}}", kind,
          r.event.value, at.process, at.thread, micros(at.at)));
    };
    end("\"ph\":\"s\"", sent->second);
    end("\"ph\":\"f\",\"bp\":\"e\"", {to.process, to.number, to.begin});
    under_way_.erase(sent);
  }

  void lose(const Record& r) {
    const auto sent = under_way_.find(r.event.value);
    if (sent == under_way_.end()) return;
    JsonObject line = instant(sent->second, r.time, fmt::format("dropped: {}", name_of(r.drop)));
    JsonObject more;
    more.text("message", names_.subject(r)).text("to", names_.node(r.node)).id("event", r.event.value);
    if (r.fault != kNoFault) more.text("fault", names_.fault(r.fault));
    write(line.json("args", more.close()).close());
    under_way_.erase(sent);
  }

  void mark(const Record& r) {
    const Thread& at = slice(r, r.node, r.layer);
    JsonObject line = instant({at.process, at.number, at.begin}, r.time, names_.subject(r));
    write(line.fields("args", names_.fields(r), names_).close());
  }
  static JsonObject instant(const Place& place, SimTime time, std::string_view title) {
    JsonObject line;
    line.text("ph", "i")
        .text("s", "p")
        .text("name", title)
        .number("pid", place.process)
        .number("tid", place.thread);
    line.json("ts", micros(std::max(place.at, ns(time))));
    return line;
  }

  void renumber(std::uint64_t was, std::uint64_t is) {
    auto message = under_way_.extract(was);
    if (message.empty()) return;
    message.key() = is;
    under_way_.insert(std::move(message));
  }

  static void begin(Span& span, SimTime time) {
    if (span.open++ == 0) span.begin = time;
  }
  void end_fault(FaultId fault, SimTime time) {
    Span& span = faults_[fault];
    if (span.open == 0) return;
    --span.open;
    if (span.open > 0) return;
    const std::string title = names_.fault(fault);
    write_span({kTimelineProcess, fault.value + 1U}, title, title, span.begin, time);
  }
  void set_state(NodeId node, std::string_view state, SimTime time) {
    Span& span = states_[node];
    if (span.open > 0) write_span({process_of(node), kStateThread}, "state", span.title, span.begin, time);
    span = {time, state.empty() ? 0 : 1, std::string(state)};
  }
  /// As much of it as is in the window.
  void write_span(std::pair<std::uint32_t, std::uint32_t> at, const std::string& thread,
                  const std::string& title, SimTime from, SimTime until) {
    from = std::max(from, window_.from);
    until = std::min(until, window_.until);
    if (from >= until) return;
    if (named_.insert(at).second) name("thread_name", at.first, at.second, thread);
    write(fmt::format("{{\"ph\":\"X\",\"pid\":{},\"tid\":{},\"ts\":{},\"dur\":{},\"name\":{}}}", at.first,
                      at.second, micros(ns(from)), micros(ns(until) - ns(from)), quoted(title)));
  }

  const TraceNames& names_;
  OutputFile& file_;
  TimeWindow window_;
  bool is_first_ = true;
  /// The event that is being handled, and what it is called.
  EventId at_hand_ = kNoEvent;
  std::string title_;
  std::map<std::uint64_t, Thread> threads_;
  /// Where each message left.
  std::map<std::uint64_t, Place> under_way_;
  std::map<FaultId, Span> faults_;
  std::map<NodeId, Span> states_;
  /// Threads of long slices.
  std::set<std::pair<std::uint32_t, std::uint32_t>> named_;
};

}  // namespace

ExportFormat chrome_trace_format() {
  return {
      "--chrome-trace",
      "json",
      {"write the run as a timeline, for Perfetto",
       "escribe la ejecución como línea de tiempo, para Perfetto"},
      {"Timeline for Perfetto…", "Línea de tiempo para Perfetto…"},
      [](const TraceNames& names, OutputFile& file, const ExportOptions& options) -> std::unique_ptr<Export> {
        return std::make_unique<ChromeTrace>(names, file, options);
      },
      FileKind::chrome_trace};
}

}  // namespace netsplit
