#include "sim/clusters/logs/decision_view.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/logs/event_text.hpp"
#include "sim/clusters/logs/read_logs.hpp"

namespace netsplit::logs {
namespace {

constexpr Text kNoDecisionLine{"this log has no line \"SBR took decision\"",
                               "este registro no tiene ninguna línea \"SBR took decision\""};
constexpr Text kViewMissing{
    "{}. The line lacks its members or its reachability status, so netsplit cannot check that",
    "{}. A la línea le faltan sus miembros o su estado de alcanzabilidad, así que netsplit no puede comprobarlo"};
constexpr Text kNoStrategyDecides{"{}. That happens with every strategy",
                                  "{}. Eso ocurre con cualquier estrategia"};
constexpr Text kNoDecisionHint{"to find the cause, read the logs with `replay`",
                               "para hallar la causa, lea los registros con `replay`"};
constexpr Text kMayBeUnstable{"the cluster was stable. An unstable one gives DownAll with every strategy",
                              "el clúster era estable. Uno inestable da DownAll con cualquier estrategia"};
constexpr Text kLeaderWrote{"{} wrote the line, because it is the first member that could lead",
                            "la línea la escribió «{}», porque es el primer miembro que podía ser el líder"};
constexpr Text kNoRolesLogged{"all members count, because the line has no roles",
                              "cuentan todos los miembros, porque la línea no indica roles"};

clusters::HostPort address_of(NodeId node, const Logs& logs) {
  const std::string& address = logs.nodes[node.index()].address;
  return clusters::parse_address(address).value_or(clusters::HostPort{address});
}

NodeId probable_writer(const Event& event, const Logs& logs) {
  return std::ranges::min(
             event.members, {},
             [&](const LoggedMember& member) {
               const auto reports = std::ranges::count_if(
                   event.records, [&](const auto& record) { return record.second == member.node; });
               return std::tuple(contains(event.peers, member.node) != event.downs_itself, reports,
                                 member.status != MemberStatus::up && member.status != MemberStatus::leaving,
                                 address_of(member.node, logs));
             })
      .node;
}

clusters::MembersAnswer view_of(const Event& event, const Logs& logs) {
  const auto address = [&](NodeId node) { return logs.nodes[node.index()].address; };
  const NodeId self = event.node == kNobody ? probable_writer(event, logs) : event.node;
  clusters::MembersAnswer view{logs.files.front(), address(self)};
  if (event.node == kNobody) view.assumed.push_back(say(kLeaderWrote, logs.nodes[self.index()].name));
  view.assumed.push_back(say(kNoRolesLogged));
  if (event.decision == Decision::down_all) view.assumed.push_back(say(kMayBeUnstable));
  NodeSet members;
  for (const LoggedMember& member : event.members) {
    if (!contains(members, member.node))
      view.members.push_back({address(member.node), address_of(member.node, logs), member.status, {}});
    insert(members, member.node);
  }
  std::map<NodeId, std::vector<std::string>> observers;
  for (const auto& [observer, subject] : event.records)
    if (contains(members, observer) && contains(members, subject))
      observers[subject].push_back(address(observer));
  for (const auto& [subject, by] : observers) view.unreachable.push_back({address(subject), by});
  const LoggedMember oldest = std::ranges::min(event.members, {}, [](const LoggedMember& member) {
    return std::pair(member.status != MemberStatus::up, member.up_number);
  });
  if (oldest.up_number > 0) view.oldest = address(oldest.node);
  return view;
}

}  // namespace

std::vector<LoggedDecision> logged_decisions(const config::SourceFile& file) {
  const Logs logs = read_log_texts({file});
  std::vector<std::string> names;
  names.reserve(logs.nodes.size());
  for (const LogNode& node : logs.nodes) names.push_back(node.name);
  std::vector<LoggedDecision> all;
  UserText refusal = say(kNoDecisionLine);
  for (const Event& event : logs.events) {
    if (event.kind != Kind::decision) continue;
    const bool is_forced = event.decision == Decision::down_self_quarantined_by_remote;
    refusal = say(is_forced ? kNoStrategyDecides : kViewMissing, event_text(event, {event.node}, names));
    if (is_forced || event.members.empty() || event.records.empty()) continue;
    if (event.node != kNobody && !std::ranges::contains(event.members, event.node, &LoggedMember::node))
      continue;
    LoggedDecision one{view_of(event, logs), event_text(event, {event.node}, names)};
    if (std::ranges::none_of(
            all, [&](const LoggedDecision& earlier) { return earlier.view.self == one.view.self; }))
      all.push_back(std::move(one));
  }
  if (all.empty()) throw BadInput(printable(file.path), refusal, say(kNoDecisionHint));
  return all;
}

}  // namespace netsplit::logs
