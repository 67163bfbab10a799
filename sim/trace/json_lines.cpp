#include "sim/trace/json_lines.hpp"

#include <fmt/format.h>

#include <string_view>

#include "sim/base/because.hpp"
#include "sim/base/connection_end.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/lane.hpp"
#include "sim/trace/json_object.hpp"

namespace netsplit {
namespace {

constexpr std::uint64_t kAboutNothing = 0xffffffffffffffffULL;

void add_message(JsonObject& line, const Record& r, const TraceNames& names) {
  const bool by_sender = r.kind == RecordKind::sent || r.kind == RecordKind::duplicated;
  line.text("from", names.node(by_sender ? r.node : r.other));
  line.text("to", names.node(by_sender ? r.other : r.node));
  if (r.layer != kNoLayer) line.text("layer", names.layer(r.layer));
  line.text("port", names.port(r)).text("message", names.subject(r));
  if (r.kind == RecordKind::sent) line.number("delay", r.a).number("bytes", r.b);
  if (r.kind == RecordKind::released) line.number("was", r.a);
  if (r.drop != Drop::none) line.text("drop", name_of(r.drop));
  line.fields("body", names.fields(r), names);
}

/// The lane that a connection goes on.
std::string lane_of(const Record& r) {
  return Lane::of_words(r.about, static_cast<std::uint64_t>(r.b)).name();
}

/// The events and marks that a mark names as its causes, as JSON; empty if it names none.
std::string causes_of(const Because& because) {
  if (because.causes.empty() && because.marks.empty()) return {};
  std::string events, marks;
  for (const EventId event : because.causes)
    events += fmt::format("{}{}", events.empty() ? "" : ",", event.value);
  for (const MarkId mark : because.marks) marks += fmt::format("{}{}", marks.empty() ? "" : ",", mark.value);
  return fmt::format(R"({{"events":[{}],"marks":[{}]}})", events, marks);
}

/// Writes the fields that only records of this kind have; node, layer and fault are written for all.
void add_details(JsonObject& line, const Record& r, const TraceNames& names) {
  switch (r.kind) {
    case RecordKind::timer:
      line.text("timer", names.subject(r));
      if (r.about != kAboutNothing) line.id("about", r.about);
      break;
    case RecordKind::command: line.text("command", names.subject(r)); break;
    case RecordKind::mark:
      line.text("mark", names.subject(r)).id("id", r.about);
      if (r.behind != MarkId{}) line.id("after", r.behind.value);
      if (r.because != nullptr) line.json("because", causes_of(*r.because));
      break;
    case RecordKind::indication: line.text("indication", names.subject(r)); break;
    case RecordKind::request: line.text("request", names.subject(r)); break;
    case RecordKind::configured: line.text("parameter", names.subject(r)); break;
    case RecordKind::operation: {
      const auto* operation = static_cast<const OperationRecord*>(r.body);  // not a body with fields
      line.text("operation", names.subject(r)).text("outcome", names.outcome(r));
      line.id("id", r.about).number("key", r.a);
      if (operation == nullptr || operation->carried == nullptr) line.number("value", r.b);
      else line.value("value", *operation->carried, names);
      return;
    }
    case RecordKind::missing: line.text("from", names.node(r.other)).number("since", r.a); break;
    case RecordKind::start:
    case RecordKind::joined:
    case RecordKind::left: line.number("incarnation", r.a); break;
    case RecordKind::crashed:
    case RecordKind::restarted:
      line.number("incarnation", r.a);
      if (r.b == kOfProcessOnly) line.text("only", "process");
      break;
    case RecordKind::clock: line.number("drift", r.a).number("step", r.b); break;
    case RecordKind::slowed: line.number("factor", r.a); break;
    case RecordKind::struck:
    case RecordKind::repaired:
      if (r.other != kNobody) line.text("to", names.node(r.other));
      line.number("number", r.a);
      break;
    case RecordKind::moved:
      line.number("address", r.a);
      if (r.b == kWithNewName) line.text("identity", "new");
      break;
    case RecordKind::exited: line.number("restart-after", r.a); break;
    case RecordKind::stream_broken: line.text("to", names.node(r.other)).number("messages", r.a); break;
    case RecordKind::connected: line.text("to", names.node(r.other)).text("lane", lane_of(r)); break;
    case RecordKind::connection_ended:
      line.text("to", names.node(r.other))
          .text("lane", lane_of(r))
          .text("why", name_of(static_cast<ConnectionEnd>(r.index)));
      line.number("messages", r.a);
      break;
    case RecordKind::send_blocked:
    case RecordKind::send_resumed: line.text("to", names.node(r.other)); break;
    case RecordKind::fault_begins: line.number("occurrence", r.a); break;
    default: break;
  }
  line.fields("body", names.fields(r), names);
}

}  // namespace

bool is_of_message(RecordKind kind) {
  return kind == RecordKind::altered || kind == RecordKind::sent || kind == RecordKind::duplicated ||
         kind == RecordKind::delivered || kind == RecordKind::dropped || kind == RecordKind::held ||
         kind == RecordKind::released;
}

std::string to_json_line(const Record& record, const TraceNames& names, std::string_view clock) {
  JsonObject line;
  line.number("t", ns(record.time)).text("kind", name_of(record.kind));
  line.id("event", record.event.value).id("cause", record.cause.value);
  // Stored traces have the timer itself as its cause, so the true cause has its own key.
  if (record.kind == RecordKind::timer) line.id("armed-by", static_cast<std::uint64_t>(record.a));
  if (is_of_message(record.kind)) {
    add_message(line, record, names);
  } else {
    if (record.node != kNobody) line.text("node", names.node(record.node));
    if (record.layer != kNoLayer) line.text("layer", names.layer(record.layer));
    add_details(line, record, names);
  }
  if (record.fault != kNoFault) line.text("fault", names.fault(record.fault));
  return line.json("clock", clock).close();
}

JsonLines::JsonLines(const TraceNames& names, OutputFile& file, std::optional<ClockKind> clocks,
                     TimeWindow window)
    : names_(names), file_(file), window_(window) {
  if (clocks == ClockKind::lamport) lamport_.emplace(names.node_count());
  if (clocks != ClockKind::vector) return;
  vector_.emplace(names.node_count());
  for (std::uint32_t n = 0; n < names.node_count(); ++n) {
    add_quoted(keys_.emplace_back(), names.node(NodeId{n}));
    keys_.back() += ':';
  }
}

/// The logical clock of the record as JSON; empty if it has none.
std::string JsonLines::clock_of(const Record& record) {
  if (lamport_) {
    const LamportTime* const time = lamport_->take(record);
    return time == nullptr ? "" : fmt::format("{}", time->value());
  }
  const VectorTime* const time = vector_ ? vector_->take(record) : nullptr;
  if (time == nullptr) return "";
  const VectorClockOf<NodeId> clock = time->value();
  std::string text = "{";
  for (const auto& [node, count] : clock.counts()) {
    if (text.size() > 1) text += ',';
    text += keys_[node.index()];
    text += fmt::format_int(count).c_str();
  }
  return text + "}";
}

void JsonLines::on(const Record& record) {
  const std::string clock = clock_of(record);
  if (window_.has(record.time)) file_.write(to_json_line(record, names_, clock) + "\n");
}

}  // namespace netsplit
