#include "sim/report/report_json.hpp"

#include <fmt/format.h>

#include "sim/base/characters.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/report/numbers/numbers_json.hpp"
#include "sim/report/numbers/readings.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit {
namespace {

Json json_of(const UserText& text) { return {{"en", text.en}, {"es", text.es}}; }
Json json_of(SimTime t) { return t == kForever ? Json() : Json(ns(t)); }
Json json_of(const std::optional<SimTime>& t) { return t ? json_of(*t) : Json(); }
std::string hex(std::uint64_t value) { return fmt::format("{:016x}", value); }

const char* json_word(RunReport::Ending ending) {
  switch (ending) {
    case RunReport::Ending::finished: return "finished";
    case RunReport::Ending::out_of_events: return "out-of-events";
    case RunReport::Ending::interrupted: return "interrupted";
  }
  return "";
}

const char* json_word(RunReport::Lane::Kind kind) {
  switch (kind) {
    case RunReport::Lane::Kind::fault: return "fault";
    case RunReport::Lane::Kind::node: return "node";
    case RunReport::Lane::Kind::group: return "group";
    case RunReport::Lane::Kind::clients: return "clients";
    case RunReport::Lane::Kind::property: return "property";
  }
  return "";
}

const char* json_word(RunReport::Happening::Kind kind) {
  switch (kind) {
    case RunReport::Happening::Kind::fault_begins: return "fault-begins";
    case RunReport::Happening::Kind::fault_ends: return "fault-ends";
    case RunReport::Happening::Kind::mark: return "mark";
  }
  return "";
}

const char* json_word(Verdict verdict) {
  switch (verdict) {
    case Verdict::held: return "held";
    case Verdict::failed: return "failed";
    case Verdict::not_reached: return "not-reached";
  }
  return "";
}

const char* json_word(Unreached unreached) {
  switch (unreached) {
    case Unreached::no: return "";
    case Unreached::never_began: return "never-began";
    case Unreached::began_too_late: return "began-too-late";
    case Unreached::never_ended: return "never-ended";
    case Unreached::fault_without_effect: return "fault-without-effect";
    case Unreached::nothing_measured: return "nothing-measured";
    case Unreached::nothing_succeeded: return "nothing-succeeded";
    case Unreached::mistake: return "mistake";
  }
  return "";
}

Json json_of(const RunReport::Fault& f, const std::vector<std::string>& node_names) {
  const Receipt& r = f.receipt;
  Json acted = Json::array(), changed = Json::array();
  for (const NodeId node : r.nodes) acted.push(node_names[node.index()]);
  for (const NodeId node : f.changed) changed.push(node_names[node.index()]);
  Json json{{"name", f.name},
            {"title", json_of(f.title)},
            {"scope", json_of(f.scope)},
            {"begun", r.begun},
            {"begin", json_of(r.first_begin)},
            {"end", json_of(r.last_end)},
            {"touched", r.touched()},
            {"ruled-out", f.ruled_out},
            {"cut", r.taken},
            {"held", r.held},
            {"delayed", r.delayed},
            {"segments", r.segments},
            {"doubled", r.doubled},
            {"parked", r.parked},
            {"overheard", r.overheard},
            {"tampered", r.tampered},
            {"ended-faults", r.ended},
            {"acted-on", acted},
            {"state-changed", changed},
            {"subject", subject_key(f.subject())}};
  if (r.reset + r.refused != 0) {
    json["connections-reset"] = r.reset;
    json["connects-refused"] = r.refused;
  }
  if (f.toll) {
    json["operations-failed"] = f.toll->failed;
    json["operations-late"] = f.toll->late;
  }
  return json;
}

Json json_of(const RunReport::Happening::Reason& reason) {
  if (reason.kind.empty()) return {};
  Json json{{"kind", reason.kind}};
  if (!reason.from.empty()) json["from"] = reason.from;
  if (!reason.message.empty()) json["message"] = reason.message;
  if (reason.kind == "missing") json["lost"] = reason.lost;
  if (reason.line) json["line"] = *reason.line;
  json["faults"] = reason.faults;
  return json;
}

Json json_of(const ClientOperation& o) {
  return {{"client", o.client},     {"operation", o.operation},  {"key", o.key},
          {"value", o.value},       {"begin", json_of(o.begin)}, {"end", json_of(o.end)},
          {"says", json_of(o.says)}};
}

Json json_of(const RunReport::Expected& e) {
  const Judgement& j = e.judgement;
  Json json{{"number", e.number}, {"name", e.name}, {"mode", e.mode.en}, {"claim", e.claim}};
  if (!e.says.empty()) json["says"] = json_of(e.says);
  json["window"] = json_of(e.window);
  json["verdict"] = json_word(j.verdict);
  json["as-stated"] = j.as_stated;
  json["meant-to-fail"] = e.meant_to_fail.empty() ? Json() : json_of(e.meant_to_fail);
  json["points"] = j.points;
  json["of"] = j.of;
  json["opened"] = json_of(j.opened);
  json["closed"] = json_of(j.closed);
  json["decided"] = json_of(j.decided);
  json["measured"] = json_of(e.measured);
  if (j.verdict == Verdict::not_reached) json["not-reached"] = json_word(j.unreached);
  if (j.unreached == Unreached::mistake) json["mistake"] = kMistakeWords.at(j.mistake);
  if (!e.first.empty()) json["first"] = json_of(e.first);
  if (!e.operations.empty()) {
    json["operations"] = Json::array();
    for (const ClientOperation& o : e.operations) json["operations"].push(json_of(o));
  }
  if (!e.why.empty()) json["why"] = json_of(e.why);
  if (!e.meanwhile.empty()) json["meanwhile"] = json_of(e.meanwhile);
  if (!e.further_causes.empty()) json["further-causes"] = json_of(e.further_causes);
  if (e.late_by) {
    json["late-by"] = e.late_by->count();
    json["late"] = json_of(e.late);
  }
  json["subject"] = subject_key(e.subject());
  if (!e.hint.empty()) json["hint"] = json_of(e.hint);
  for (const UserText& note : e.notes) json["notes"].push(json_of(note));
  if (!e.see.empty()) json["see"] = e.see;
  return json;
}

Json json_of(const Bill& bill) {
  return {{"traffic", bill.traffic.micro_usd},
          {"nodes", bill.nodes.micro_usd},
          {"links", bill.links.micro_usd},
          {"total", bill.total().micro_usd},
          {"bytes-between-zones", bill.between_zones.count}};
}

Json json_of(const Counters& c) {
  Json dropped = Json::object();
  for (std::size_t d = 1; d < kDropKinds; ++d) dropped[name_of(static_cast<Drop>(d))] = c.dropped[d];
  return {{"events", c.events},         {"sent", c.sent},
          {"doubled", c.duplicated},    {"delivered", c.delivered},
          {"dropped", dropped},         {"in-flight", c.in_flight()},
          {"refused", c.refused()},     {"misread", c.misread},
          {"translated", c.translated}, {"forgeries-accepted", c.forgeries},
          {"overheard", c.overheard},   {"overheard-sealed", c.overheard_sealed},
          {"timers", c.timers},         {"marks", c.marks},
          {"operations", c.operations}};
}

Json json_of(const RunReport::Lane& lane) {
  return {{"kind", json_word(lane.kind)},
          {"name", lane.key.empty() ? lane.name.en : lane.key},
          {"cells", lane.cells},
          {"words", json_of(lane.words)}};
}

Json json_of(const RunReport::Happening& h) {
  Json json{{"t", ns(h.time)},
            {"kind", json_word(h.kind)},
            {"name", h.key},
            {"nodes", h.nodes},
            {"marks", h.marks.size() + h.marks_unkept},
            {"until", ns(h.time + h.lasts)},
            {"says", json_of(h.says)},
            {"because", json_of(h.because)},
            {"reason", json_of(h.reason)},
            {"subject", subject_key(h.subject())}};
  if (!h.whole.empty()) json["sentence"] = json_of(h.whole);
  return json;
}

Json json_of(const RunReport::Harm& harm) {
  return {{"measure", harm.measure},
          {"value", harm.value},
          {"words", json_of(harm.words)},
          {"t", json_of(harm.first)},
          {"says", harm.says.empty() ? Json() : json_of(harm.says)},
          {"subject", harm.subject ? Json(subject_key(*harm.subject)) : Json()}};
}

Json json_of(const ShownMoment& moment);

template <class Item>
Json json_list(const std::vector<Item>& items) {
  Json list = Json::array();
  for (const Item& item : items) list.push(json_of(item));
  return list;
}

Json json_of(const ShownMoment& moment) {
  Json tables = Json::array();
  for (const std::vector<ShownTable>& side_by_side : moment.tables)
    for (const ShownTable& table : side_by_side) {
      Json columns = Json::array(), rows = Json::array();
      for (const ShownTable::Column& column : table.columns) columns.push(column.name);
      for (const std::vector<UserText>& row : table.rows) rows.push(json_list(row));
      tables.push(
          {{"title", table.title}, {"columns", columns}, {"rows", rows}, {"notes", json_list(table.notes)}});
    }
  return {{"t", ns(moment.time)}, {"says", json_of(moment.says)}, {"tables", tables}};
}

}  // namespace

std::string to_json(const RunReport& report) {
  Json json;
  json["format"] = 1;
  json["netsplit"] = report.version;
  json["commit"] = report.commit;
  json["file"] = path_text(report.file);
  json["scenario"] = report.scenario;
  json["variant"] = report.variant;
  json["title"] = json_of(report.title);
  if (!report.variant.empty()) json["variant-title"] = json_of(report.variant_title);
  json["about"] = json_of(report.about);
  if (!report.variant_about.empty()) json["variant-about"] = json_of(report.variant_about);
  json["seed"] = report.seed;
  json["scenario-hash"] = hex(report.scenario_hash);
  json["fingerprint"] = hex(report.fingerprint);
  json["replay"] = report.replay;
  for (const auto& [name, hash] : report.programs) json["programs"][name] = hex_groups(hash);
  json["watch"] = report.watch;
  json["ending"] = json_word(report.ending);
  json["length"] = report.length.count();
  json["ended"] = ns(report.ended);
  json["all-as-stated"] = report.all_as_stated();
  json["points"] = report.points();
  json["points-of"] = report.points_of();
  json["groups"] = Json::array();
  for (const auto& g : report.groups)
    json["groups"].push({{"name", g.name}, {"nodes", g.nodes}, {"stack", g.stack}});
  json["network"] = json_of(report.network);
  json["lanes"] = json_list(report.lanes);
  json["picture"] =
      Json{{"column", report.picture.column.count()}, {"lanes", json_list(report.picture.lanes)}};
  json["outcome"] =
      report.outcome ? ending_json(*report.outcome).add("words", json_of(report.outcome_words)) : Json();
  json["harm"] = json_list(report.harm);
  json["happened"] = json_list(report.happened);
  if (!report.details.empty()) json["details"] = json_list(report.details);
  json["tables"] = json_list(report.shown);
  json["warnings"] = Json::array();
  for (const UserText& warning : report.warnings) json["warnings"].push(json_of(warning));
  json["notes"] = json_list(report.notes);
  json["marks-not-kept"] = report.marks_unkept;
  json["faults"] = Json::array();
  for (const auto& fault : report.faults) json["faults"].push(json_of(fault, report.node_names));
  json["expectations"] = Json::array();
  for (const auto& e : report.expected) json["expectations"].push(json_of(e));
  json["counters"] = json_of(report.counters);
  json["lost-share"] = Json::fraction(report.lost_share);
  json["dropped-share"] = Json::fraction(report.dropped_share);
  json["head-of-line"] = report.head_of_line ? Json(report.head_of_line->count()) : Json();
  json["longest-wait"] = report.longest_wait ? Json(report.longest_wait->count()) : Json();
  json["configuration-disagreement"] = report.disagreement.count();
  json["bytes"] = report.bytes;
  json["bill"] = report.bill ? json_of(*report.bill) : Json();
  json["traffic"] = Json::array();
  for (const auto& t : report.traffic)
    json["traffic"].push(
        {{"from", t.from}, {"to", t.to}, {"bytes", t.bytes.count}, {"cost", t.cost.micro_usd}});
  json["topology-changes"] = report.counters.topology_changes;
  json["latency"] =
      report.latency ? Json{{"median", report.latency->median.count()}, {"p99", report.latency->p99.count()}}
                     : Json();
  json["numbers"] =
      report.numbers && report.numbers->has_work() ? numbers::numbers_json(*report.numbers) : Json();
  json["metrics"] = report.readings ? report.readings->metrics : Json();
  json["samples"] = report.readings ? numbers::samples_json(*report.readings) : Json();
  return to_report_json(json);
}

}  // namespace netsplit
