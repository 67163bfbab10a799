// Groups of nodes: their names and clocks.

#include "sim/scenario/parts.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/sentences.hpp"
#include "sim/scenario/systems.hpp"

#include <algorithm>
#include <utility>

namespace netsplit {
namespace {

constexpr Text kNodesNamesAndCount{"\"names\" and \"count\" both set the number of nodes",
                                   "\"names\" y \"count\" fijan los dos el número de nodos"};
constexpr Text kKindOfNames{"names as in \"a..e\" or \"north, south\"",
                            "nombres como en \"a..e\" o \"north, south\""};
constexpr Text kNodesTooMany{"there would be more than {} nodes, which is the limit",
                             "habría más de {} nodos, que es el límite"};
constexpr Text kNodesNameTaken{"another node has the name {}", "otro nodo tiene el nombre {}"};
constexpr Text kNodesOneName{"{} is the name of one node", "{} es el nombre de un solo nodo"};
constexpr Text kNodesOneNameHint{"write \"{0}..{1}\" for {2} nodes", "escriba \"{0}..{1}\" para {2} nodos"};
constexpr Text kNamesAsList{"the names are one text, not a list",
                            "los nombres van en un solo texto, no en una lista"};
constexpr Text kNamesAsListHint{"write {}", "escriba {}"};
constexpr Text kKindOfRoles{"a list of roles", "una lista de roles"};
constexpr Text kNodesMoreHosts{"there are {0} machines for {1} {1:node|nodes}, so some would have no node",
                               "hay {0} máquinas para {1} {1:nodo|nodos}, así que alguna no tendría ninguno"};
constexpr Text kNodesRoleTwice{"the role {} is listed twice", "el rol {} figura dos veces"};
constexpr Text kNodesSortAsText{
    "in a real cluster, addresses are sorted as text, so {0} comes before {1}. netsplit keeps the order of the file",
    "en un clúster real, las direcciones se ordenan como texto, así que {0} va antes que {1}. netsplit mantiene el orden del archivo"};
constexpr Text kNodesSortAsTextHint{
    "to make both orders agree, use names of equal length: n01..n12",
    "para que ambos órdenes coincidan, use nombres de igual longitud: n01..n12"};
constexpr Text kNodesGroupIsNode{"{} is also the name of a node", "{} es también el nombre de un nodo"};
constexpr Text kKindOfGroups{"an object of groups", "un objeto de grupos"};
constexpr Text kNodesNone{"there are no nodes", "no hay nodos"};

/// Reports "w1-w3", which looks like three nodes.
void check_hyphens(Reading& reading, const Spot& spot, const std::vector<std::string>& names) {
  for (const std::string_view name : names)
    for (std::size_t at = name.find('-'); at != std::string_view::npos; at = name.find('-', at + 1)) {
      const std::string_view first = name.substr(0, at), last = name.substr(at + 1);
      const auto range = is_name(first) && is_name(last) ? name_range(first, last) : std::nullopt;
      if (!range) continue;
      std::uint64_t count = 0;
      for (const NameRun& run : *range) count += run.count;
      if (count > 1)
        return reading.mistake(Mistake::misleading_name, spot, say(kNodesOneName, shown(name)),
                               say(kNodesOneNameHint, first, last, count));
    }
}

/// Reports a list of names with the text that replaces it. Returns the names if that text is valid.
std::optional<std::vector<std::string>> names_in_list(Reading& reading, const Spot& list,
                                                      std::uint64_t most) {
  std::string text;
  for (const Json& item : list->items())
    text += (text.empty() ? "" : ", ") + (item.is_string() ? item.text() : "?");
  auto parsed = parse_names(text, most);
  if (!parsed) {
    reading.wrong_kind(list, kKindOfNames);
    if (!text.empty() && text.find('?') == std::string::npos)
      reading.error(list, parsed.error().message, parsed.error().hint);
    return {};
  }
  reading.error(list, say(kNamesAsList), say(kNamesAsListHint, shown(text)));
  return std::move(*parsed);
}

/// The names a group gives its nodes; nothing if that cannot be known.
std::optional<std::vector<std::string>> names_of_group(Reading& reading, const ObjectReader& object) {
  const auto names = object.find("names");
  const auto count = object.find("count");
  const std::uint64_t left = kMostNodes - reading.names.size();
  if (names && count) return reading.error(*count, say(kNodesNamesAndCount)), std::nullopt;
  const std::string group(object.spot().key());
  if (names) {
    if ((*names)->is_array()) return names_in_list(reading, *names, left);
    if (!(*names)->is_string()) return reading.wrong_kind(*names, kKindOfNames), std::nullopt;
    auto parsed = parse_names((*names)->text(), left);
    if (!parsed) return reading.error_in_text(*names, parsed.error()), std::nullopt;
    check_hyphens(reading, *names, *parsed);
    return std::move(*parsed);
  }
  if (!count) return std::vector<std::string>{group};
  const auto many = reading.read_whole(*count, 1, kMostNodes);
  if (!many) return {};
  if (static_cast<std::uint64_t>(*many) > left) {
    return reading.error(*count, say(kNodesTooMany, kMostNodes)), std::nullopt;
  }
  // A group that ends in a digit gets its numbers behind a hyphen: web2-1.
  const bool digit = !group.empty() && group.back() >= '0' && group.back() <= '9';
  const NameKey from = digit ? NameKey::of(group + "-1") : NameKey::of(group + "1");
  std::vector<std::string> result;
  result.reserve(static_cast<std::size_t>(*many));
  for (std::int64_t i = 0; i < *many; ++i) result.push_back(from.name(static_cast<std::uint64_t>(i)));
  return result;
}

/// The place of a name within the text of `names`, as well as it can be told.
void report_taken(Reading& reading, const ObjectReader& object, const std::string& name) {
  const auto names = object.find("names");
  auto message = say(kNodesNameTaken, shown(name));
  names ? reading.error(*names, std::move(message)) : reading.error_at_key(object.spot(), std::move(message));
}

void read_names(Reading& reading, Group& group, const ObjectReader& object) {
  auto names = names_of_group(reading, object);
  group.first = NodeId{reading.names.size()};
  if (!names) {
    reading.names_known = false;
    return;
  }
  group.count = static_cast<std::uint32_t>(names->size());
  if (const std::string* const taken = reading.names.add_all(*names)) report_taken(reading, object, *taken);
  std::vector<std::string>& all = reading.scenario.node_names;
  if (all.empty()) all = std::move(*names);
  else all.insert(all.end(), names->begin(), names->end());
}

void read_clock(Reading& reading, Group& group, const Spot& spot) {
  const ObjectReader clock(reading, spot, keys_of("clock"));
  if (const auto drift = clock.find("drift")) group.drift = reading.read_drift(*drift).value_or(0);
  if (const auto offset = clock.find("offset")) {
    group.offset = reading.read_time(*offset, TimeRules{true, true}).value_or(Duration{0});
  }
}

std::vector<std::string> read_roles(Reading& reading, const Spot& spot) {
  std::vector<std::string> roles;
  if (!spot->is_array()) return reading.wrong_kind(spot, kKindOfRoles), roles;
  for (std::size_t i = 0; i < spot->items().size(); ++i) {
    const Spot item(spot, i);
    const auto role = reading.read_text(item);
    if (!role || !reading.check_name(item, *role, false)) continue;
    if (std::find(roles.begin(), roles.end(), *role) != roles.end()) {
      reading.error(item, say(kNodesRoleTwice, shown(*role)));
    }
    roles.push_back(*role);
  }
  return roles;
}

std::vector<std::string> read_hosts(Reading& reading, const Spot& spot) {
  if (!spot->is_string()) return reading.wrong_kind(spot, kKindOfNames), std::vector<std::string>{};
  auto parsed = parse_names(spot->text(), kMostNodes);
  if (!parsed) return reading.error_in_text(spot, parsed.error()), std::vector<std::string>{};
  return std::move(*parsed);
}

/// Reads the part of a group that needs no other group's names.
Group read_group(Reading& reading, const Spot& spot, const ObjectReader& object) {
  Group group;
  group.name = std::string(spot.key());
  group.place = spot.place();
  if (!reading.check_name(spot, spot.key(), true)) reading.names_known = false;
  read_names(reading, group, object);
  const NodeRange nodes{group.first, group.count};
  reading.names.add_group(group.name, nodes);
  if (const auto zone = object.find("zone")) {
    group.zone = reading.read_text(*zone).value_or("");
    if (!group.zone.empty() && reading.check_name(*zone, group.zone, false))
      reading.names.add_zone(group.zone, nodes);
  }
  if (const auto system = object.find("system")) {
    group.system = reading.read_text(*system).value_or("");
    if (!group.system.empty()) reading.check_name(*system, group.system, false);
  }
  if (const auto roles = object.find("roles")) group.roles = read_roles(reading, *roles);
  for (const std::string& role : group.roles) reading.names.add_role(role, nodes);
  if (const auto hosts = object.find("host")) {
    group.hosts = read_hosts(reading, *hosts);
    if (group.hosts.size() > std::max<std::size_t>(group.count, 1))
      reading.error(*hosts, say(kNodesMoreHosts, group.hosts.size(), group.count));
  }
  reading.names.add_hosts(group.hosts, nodes);
  if (const auto clock = object.find("clock")) read_clock(reading, group, *clock);
  if (const auto format = object.find("format"))
    group.format = read_format(reading, *format).value_or(Format{});
  if (const auto cpu = object.find("cpu")) read_cpu(reading, *cpu, group);
  if (const auto absent = object.find("absent")) group.absent = reading.read_flag(*absent).value_or(false);
  return group;
}

/// Protocols of membership choose by address, and addresses sort as text there: n10 comes before n2.
bool sorts_addresses(const Group& group) {
  return std::any_of(group.stack.begin(), group.stack.end(), [](const StackEntry& entry) {
    if (entry.protocol == nullptr) return false;
    const auto& provided = entry.protocol->provides;
    return std::any_of(provided.begin(), provided.end(),
                       [](const ServiceInfo& s) { return s.name == "membership"; });
  });
}

void warn_of_order(Reading& reading, const Group& group, const Spot& spot) {
  if (!sorts_addresses(group)) return;
  const auto& names = reading.scenario.node_names;
  for (std::uint32_t i = 1; i < group.count; ++i) {
    const std::string& before = names[group.first.index() + i - 1];
    const std::string& name = names[group.first.index() + i];
    const NameKey a = NameKey::of(before), b = NameKey::of(name);
    if (a.numbered && b.numbered && a.stem == b.stem && a.last < b.last && name < before) {
      reading.warning(spot, say(kNodesSortAsText, name, before), say(kNodesSortAsTextHint));
      return;
    }
  }
}

/// A group of one node may have that node's name: both mean the same.
void check_collision(Reading& reading, const Group& group, const Spot& spot) {
  const auto node = reading.names.find(group.name);
  if (!node || (group.count == 1 && *node == group.first)) return;
  reading.error_at_key(spot, say(kNodesGroupIsNode, shown(group.name)));
}

}  // namespace

void read_groups(Reading& reading, const Spot& nodes) {
  if (!nodes->is_object()) {
    reading.names_known = reading.stacks_known = false;
    return reading.wrong_kind(nodes, kKindOfGroups);
  }
  if (nodes->members().empty()) {
    reading.names_known = reading.stacks_known = false;
    return reading.error(nodes, say(kNodesNone));
  }
  // Names first: stacks may refer to nodes of any group.
  auto& groups = reading.scenario.groups;
  std::vector<Spot> spots;
  for (const JsonMember& member : nodes->members()) spots.emplace_back(nodes, member);
  std::vector<ObjectReader> objects;
  objects.reserve(spots.size());
  for (const Spot& spot : spots) {
    objects.emplace_back(reading, spot, keys_of("group"));
    if (!objects.back()) reading.names_known = reading.stacks_known = false;
    groups.push_back(objects.back() ? read_group(reading, spot, objects.back()) : Group{});
  }
  std::size_t layers = 0;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    check_collision(reading, groups[i], spots[i]);
    if (const auto near = objects[i].find("near"))
      groups[i].near = reading.read_node(*near).value_or(kNobody);
    if (const auto stack = objects[i].find("stack")) read_stack(reading, groups[i], *stack, layers);
    warn_of_order(reading, groups[i], spots[i]);
  }
  if (reading.names_known && reading.stacks_known) find_systems(reading.scenario);
}

}  // namespace netsplit
