#include "sim/clusters/members_json.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "sim/base/display.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/clusters/case_json.hpp"
#include "sim/clusters/transcript.hpp"
#include "sim/scenario/json_source.hpp"

namespace netsplit::clusters {
namespace {

constexpr Text kMembersStatus{
    "{0} is not a status: choose from Joining, WeaklyUp, Up, Leaving, Exiting, Down",
    "{0} no es un estado: elija entre Joining, WeaklyUp, Up, Leaving, Exiting, Down"};
constexpr Text kMembersNotAnAnswer{
    "this is not a list of cluster members: an object with \"members\" is needed",
    "esto no es una lista de miembros de un clúster: hace falta un objeto con \"members\""};
constexpr Text kMembersMixed{"the progress that curl prints is mixed into the answer",
                             "el progreso que muestra curl está mezclado con la respuesta"};
constexpr Text kMembersMixedHint{"ask again with curl -s", "repita la consulta con curl -s"};
constexpr Text kMembersNoUnreachable{
    "all members are reachable (the answer has no \"unreachable\")",
    "todos los miembros son alcanzables (la respuesta no tiene \"unreachable\")"};
constexpr Text kMembersAddress{"{0} is not an address: protocol://system@host:port",
                               "{0} no es una dirección: protocolo://sistema@host:puerto"};
constexpr Text kMembersTwice{"{0} is listed twice as a member", "{0} figura dos veces como miembro"};
constexpr Text kMembersNobody{"there are no members", "no hay miembros"};
constexpr Text kMembersNoStatus{"members without a status are up", "los miembros sin estado están Up"};
constexpr Text kMembersNoRoles{"members without roles have none", "los miembros sin roles no tienen ninguno"};
constexpr Text kMembersUnknown{"{0} is not among the members", "{0} no está entre los miembros"};
constexpr Text kMembersHint{
    "save the answer to GET /cluster/members of Akka or Pekko Management, or the output of "
    "akka-cluster cluster-status",
    "guarde la respuesta a GET /cluster/members de Akka o Pekko Management, o la salida de "
    "akka-cluster cluster-status"};
constexpr Text kMembersSeveral{
    "this file has the answers of {0} nodes. Save each answer in its own file",
    "este archivo tiene las respuestas de {0} nodos. Guarde cada respuesta en su propio archivo"};

struct StatusName {
  std::string_view name;
  MemberStatus status;
};
constexpr std::array<StatusName, 9> kStatuses = {
    {{"Joining", MemberStatus::joining},
     {"WeaklyUp", MemberStatus::weakly_up},
     {"Up", MemberStatus::up},
     {"Leaving", MemberStatus::leaving},
     {"Exiting", MemberStatus::exiting},
     {"Down", MemberStatus::down},
     {"Removed", MemberStatus::removed},
     {"PreparingForShutdown", MemberStatus::preparing_for_shutdown},
     {"ReadyForShutdown", MemberStatus::ready_for_shutdown}}};

MemberStatus read_status(const CaseJson& json) {
  const auto found = std::find_if(kStatuses.begin(), kStatuses.end(),
                                  [&](const StatusName& s) { return s.name == json.text(); });
  if (found == kStatuses.end()) json.fail(say(kMembersStatus, shown(json.text())));
  return found->status;
}

/// A member by the name that Management gives it, or by the one that the JMX bean does.
CaseJson either(const CaseJson& json, std::string_view management, std::string_view jmx) {
  return json.at(!json.has(management) && json.has(jmx) ? jmx : management);
}

class MembersReader {
 public:
  explicit MembersReader(std::string file) { answer_.file = std::move(file); }

  MembersAnswer read(const CaseJson& json) {
    if (!json.json().is_object() || !json.has("members")) json.fail(say(kMembersNotAnAnswer));
    read_all(json.at("members"));
    answer_.self = known(either(json, "selfNode", "self-address"));
    if (const auto unreachable = json.find("unreachable")) {
      for (const CaseJson& entry : unreachable->items()) read_unreachable(entry);
    } else {
      answer_.assumed.push_back(say(kMembersNoUnreachable));
    }
    if (const auto leader = json.find("leader")) answer_.leader = known(*leader);
    if (const auto oldest = json.find("oldest")) answer_.oldest = known(*oldest);
    if (const auto oldest = json.find("oldestPerRole"))
      for (const CaseJson::Named& role : oldest->members())
        answer_.oldest_per_role[role.name] = known(role.value);
    return std::move(answer_);
  }

 private:
  void read_all(const CaseJson& members) {
    bool all_have_status = true, all_have_roles = true;
    for (const CaseJson& entry : members.items()) {
      const CaseJson node = either(entry, "node", "address");
      MemberAnswer member{.node = node.text()};
      const auto address = parse_address(member.node);
      if (!address) node.fail(say(kMembersAddress, shown(member.node)));
      member.address = *address;
      if (!names_.insert(member.node).second) node.fail(say(kMembersTwice, shown(member.node)));
      if (const auto status = entry.find("status")) member.status = read_status(*status);
      else all_have_status = false;
      if (const auto roles = entry.find("roles")) member.roles = roles->texts();
      else all_have_roles = false;
      answer_.members.push_back(std::move(member));
    }
    if (answer_.members.empty()) members.fail(say(kMembersNobody));
    if (!all_have_status) answer_.assumed.push_back(say(kMembersNoStatus));
    if (!all_have_roles) answer_.assumed.push_back(say(kMembersNoRoles));
  }

  void read_unreachable(const CaseJson& entry) {
    MembersAnswer::Unreachable unreachable{known(entry.at("node")), {}};
    if (const auto observers = entry.find(entry.has("observedBy") ? "observedBy" : "observed-by"))
      for (const CaseJson& observer : observers->items()) unreachable.observed_by.push_back(known(observer));
    answer_.unreachable.push_back(std::move(unreachable));
  }

  /// The node, which must be a member.
  std::string known(const CaseJson& node) const {
    if (names_.count(node.text()) == 0) node.fail(say(kMembersUnknown, shown(node.text())));
    return node.text();
  }

  MembersAnswer answer_;
  std::set<std::string, std::less<>> names_;
};

}  // namespace

std::optional<MembersAnswer> read_members(const Json& json, const std::string& file, Problems& problems) {
  try {
    return MembersReader(file).read(CaseJson(json));
  } catch (const BadCase& bad) {
    problems.add({file, bad.place, "", bad.message, say(kMembersHint)});
    return {};
  }
}

std::optional<MembersAnswer> read_members_file(const std::string& path, Problems& problems) {
  const auto bytes = read_json_bytes(path, problems);
  return bytes ? read_members_text(*bytes, path == "-" ? "stdin" : path, problems) : std::nullopt;
}

std::optional<MembersAnswer> read_members_text(const std::string& bytes, const std::string& name,
                                               Problems& problems) {
  Problems found;
  auto json = read_json(bytes, name, found);
  if (const auto text = decode_text(bytes); text && found.has_errors()) {
    const Transcript transcript = answers_in(*text);
    if (transcript.answers > 1) {
      problems.add({name, {}, "", say(kMembersSeveral, transcript.answers), {}});
      return {};
    }
    if (!transcript.json.empty()) {
      found = {};
      json = read_json(transcript.json, name, found);
      if (found.has_errors() && transcript.json.find(":--:--") != std::string::npos) {
        problems.add({name, {}, "", say(kMembersMixed), say(kMembersMixedHint)});
        return {};
      }
    }
  }
  problems.add(found);
  return json && !found.has_errors() ? read_members(*json, name, problems) : std::nullopt;
}

}  // namespace netsplit::clusters
