#include "gui/model/builder/tiers.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "gui/model/builder/repair.hpp"
#include "gui/model/builder/stacks.hpp"
#include "gui/model/builder/values.hpp"
#include "sim/base/node_names.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/hunt/edit/tree.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kTierCountRange{"write a whole number from 1 to {}", "escriba un número entero de 1 a {}"};
constexpr std::string_view kNewZones[] = {"west", "east", "north", "south"};
/// The values of these keys never name a group.
constexpr std::string_view kKeysWithoutGroups[] = {
    "name", "names", "title", "about", "says",    "hint",     "fails",   "en",    "es",     "roles",
    "zone", "host",  "as",    "words", "subject", "headline", "sources", "after", "despite"};

Json without_placement(const Json& tree, const Group& group) {
  Json rest = *value_at(tree, {"nodes", group.name});
  for (const char* key : {"names", "count", "zone"}) hunt::drop(rest, key);
  return rest;
}

std::string with_set_renamed(std::string text, const std::string& from, const std::string& to, bool is_node) {
  const auto joins = [&](std::size_t at) {
    return at < text.size() && (std::isalnum(static_cast<unsigned char>(text[at])) != 0 ||
                                std::string_view("-_.$/").contains(text[at]));
  };
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + 1)) {
    const std::string_view head(text.data(), at);
    const std::string_view tail = std::string_view(text).substr(at + from.size());
    const bool has_field = is_node && tail.starts_with('.') && !tail.starts_with("..");
    if ((at > 0 && joins(at - 1)) || (joins(at + from.size()) && !has_field) || head.ends_with("role ") ||
        head.ends_with("zone "))
      continue;
    text.replace(at, from.size(), to);
    at += to.size() - 1;
  }
  return text;
}

/// Renames a node set wherever the value of `key` uses it. A node's name may also stand before a field.
void rename_set(Json& value, std::string_view key, const std::string& from, const std::string& to,
                bool is_node = false) {
  if (std::ranges::contains(kKeysWithoutGroups, key)) return;
  if (value.is_string() && key != "stack")
    value = with_set_renamed(value.text(), from, to, is_node && key != "do" && key != "set");
  if (value.is_array())
    for (Json& item : value.items()) rename_set(item, key, from, to, is_node);
  if (!value.is_object()) return;
  for (JsonMember& member : value.members()) {
    if (key == "links") member.key = with_set_renamed(member.key, from, to, is_node);
    rename_set(member.value, member.key, from, to, is_node);
  }
}

/// Keeps the present names, and continues their letters or numbers.
std::vector<std::string> resized_names(const Tier& tier, const Scenario& scenario, std::size_t count) {
  std::vector<std::string> names = names_of(tier.nodes, scenario);
  std::set<std::string> taken(scenario.node_names.begin(), scenario.node_names.end());
  for (const Group& group : scenario.groups) taken.insert(group.name);
  const std::string last = names.back();
  if (last.size() == 1)
    for (char letter = 'a'; letter <= 'z' && names.size() < count; ++letter)
      if (!taken.contains({letter})) names.emplace_back(1, letter);
  std::string stem = last.substr(0, last.find_last_not_of("0123456789") + 1);
  if (stem == last) stem = tier.groups.size() == 1 ? tier.name : "n";
  for (std::size_t number = names.size() + 1; names.size() < count; ++number)
    if (std::string name = fmt::format("{}{}", stem, number); !taken.contains(name))
      names.push_back(std::move(name));
  names.resize(count);
  return names;
}

/// Prefers the tier's own zones, then those of other groups.
std::vector<std::string> zones_to_deal(const Tier& tier, const Scenario& scenario, std::size_t count) {
  std::vector<std::string> zones;
  const auto add = [&](std::string_view zone) {
    if (!zone.empty() && !std::ranges::contains(zones, zone)) zones.emplace_back(zone);
  };
  for (const Group& group : scenario.groups)
    if (contains(tier.nodes, group.first)) add(group.zone);
  for (const Group& group : scenario.groups) add(group.zone);
  for (const std::string_view zone : kNewZones) add(zone);
  for (std::size_t number = zones.size() + 1; zones.size() < count; ++number) add(fmt::format("z{}", number));
  return zones;
}

/// Whether a role stands for the tier's groups, because the builder has spread it over zones.
bool is_spread(const Tier& tier) { return tier.groups.front().starts_with(tier.name + "-"); }

std::vector<JsonMember> dealt_groups(const Json& tree, const Scenario& scenario, const Tier& tier,
                                     TierSize size) {
  const bool spreads = tier.groups.size() == 1 && size.zones > 1,
             gathers = is_spread(tier) && size.zones == 1;
  Json group = *value_at(tree, {"nodes", tier.groups.front()});
  const bool is_counted = group.find("names") == nullptr && !spreads;
  if (const Json* roles = value_at(tree, {"nodes", tier.groups.front(), "roles"})) group.add("roles", *roles);
  if (spreads || gathers) {
    auto& roles = group["roles"].push(tier.name).items();
    std::erase(roles, Json(tier.name));
    if (spreads) roles.emplace_back(tier.name);
    if (roles.empty()) hunt::drop(group, "roles");
    for (const char* key : {"zone", "count"}) hunt::drop(group, key);
  }
  const auto names = resized_names(tier, scenario, size.nodes),
             zones = zones_to_deal(tier, scenario, size.zones);
  std::vector<JsonMember> groups;
  auto next = names.begin();
  for (std::size_t z = 0; z < size.zones; ++z) {
    const auto count = static_cast<std::ptrdiff_t>((size.nodes + size.zones - 1 - z) / size.zones);
    if (is_counted) group.add("count", count);
    else group.add("names", text_of_names(std::vector<std::string>(next, next + count)));
    next += count;
    if (size.zones > 1) group.add("zone", zones[z]);
    std::string key = z < tier.groups.size() ? tier.groups[z] : zones[z];
    if (spreads || is_spread(tier)) key = gathers ? tier.name : tier.name + "-" + zones[z];
    groups.push_back({key, {}, group});
  }
  return groups;
}

/// Where the tier had "$name" at this key, the param takes the new value, if its groups agree on one.
void keep_group_params(Json& tree, const Tier& tier, const char* key, std::vector<JsonMember>& groups) {
  std::map<std::string, std::vector<Json*>> uses;
  for (std::size_t z = 0; z < std::min(groups.size(), tier.groups.size()); ++z) {
    const Json* old = value_at(tree, {"nodes", tier.groups[z]})->find(key);
    Json* const dealt = groups[z].value.find(key);
    if (old != nullptr && dealt != nullptr && old->is_string() && old->text().starts_with('$'))
      uses[old->text()].push_back(dealt);
  }
  for (const auto& [reference, places] : uses) {
    const Json value = *places.front();
    if (!std::ranges::all_of(places, [&](const Json* place) { return *place == value; })) continue;
    tree["params"].add(reference.substr(1), value);
    for (Json* place : places) *place = reference;
  }
}

void replace_groups(Json& tree, const Tier& tier, const std::vector<JsonMember>& groups) {
  auto& all = tree["nodes"].members();
  const auto first = std::ranges::find(all, tier.groups.front(), &JsonMember::key);
  all.insert(all.erase(first, first + static_cast<std::ptrdiff_t>(tier.groups.size())), groups.begin(),
             groups.end());
}

void forget_neighbours(Json& tree, const Scenario& scenario, const NodeSet& gone) {
  for (const Group& group : scenario.groups)
    if (contains(gone, group.near)) put_value(tree, {"nodes", group.name, "near"}, {});
}

NodeSet outside_of_sides(NodeSet nodes, const ResolvedStep& step) {
  for (const NodeSet& side : step.sides) nodes = set_difference(nodes, side);
  return nodes;
}

/// A new node on no side would bridge a split that was complete, so it joins the last side.
void complete_splits(Json& tree, const Blueprint& before, const Tier& tier, const NodeSet& resized) {
  Problems ignored;
  const auto after = read_edited(tree, before, ignored);
  if (!after || after->steps.size() != before.steps.size()) return;
  for (std::size_t i = 0; i < before.steps.size(); ++i) {
    const Path path{"timeline", fmt::format("{}", i), "split"};
    const NodeSet bridges = outside_of_sides(resized, after->steps[i]);
    const Json* sides = value_at(tree, path);
    if (sides != nullptr && !bridges.empty() && outside_of_sides(tier.nodes, before.steps[i]).empty())
      put_value(tree, path, field_text(sides) + ", " + text_of_names(names_of(bridges, after->scenario)));
  }
}

void require_one_name(const std::string& name) {
  constexpr Text kOneName{"write one name, without spaces or commas",
                          "escriba un solo nombre, sin espacios ni comas"};
  if (name.empty() || name.find_first_of(", $") != std::string::npos || name.contains(".."))
    throw BadInput("--nodes", say(kOneName));
}

}  // namespace

std::vector<Tier> tiers_of(const Json& tree, const Scenario& scenario) {
  std::vector<Tier> tiers;
  std::set<std::string> zones;
  const Group* last = nullptr;
  for (const Group& group : scenario.groups) {
    if (last != nullptr && !last->zone.empty() && !group.zone.empty() && zones.insert(group.zone).second &&
        without_placement(tree, group) == without_placement(tree, *last)) {
      const bool has_role = !group.roles.empty() && group.name.starts_with(group.roles.back() + "-");
      tiers.back().name = has_role ? group.roles.back() : tiers.back().name + ", " + group.name;
    } else {
      const bool is_client =
          !group.stack.empty() && group.stack.back().protocol->appearance.role == NodeRole::client;
      tiers.push_back({group.name, {}, {}, group.stack, is_client});
      zones = {group.zone};
    }
    tiers.back().groups.push_back(group.name);
    for (const NodeId node : nodes_of({group.nodes()})) tiers.back().nodes.push_back(node);
    last = &group;
  }
  return tiers;
}

Tier main_tier(const Json& tree, const Scenario& scenario) {
  const std::vector<Tier> tiers = tiers_of(tree, scenario);
  return *std::max_element(tiers.begin(), tiers.end(), [](const Tier& a, const Tier& b) {
    return std::pair(!a.is_client, a.nodes.size()) < std::pair(!b.is_client, b.nodes.size());
  });
}

std::vector<std::string> names_of(const NodeSet& nodes, const Scenario& scenario) {
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const NodeId node : nodes) names.push_back(scenario.node_names[node.index()]);
  return names;
}

std::size_t typed_count(const std::string& text, std::size_t most) {
  const std::size_t count = parse_number<std::size_t>(text).value_or(0);
  if (count < 1 || count > most) throw BadInput("--nodes", say(kTierCountRange, most));
  return count;
}

void resize_tier(Json& tree, const Blueprint& before, const Tier& tier, TierSize size) {
  const Scenario& scenario = before.scenario;
  size.zones = std::min(size.zones, size.nodes);
  follow_usual_values(tree, tier, names_of(tier.nodes, scenario), resized_names(tier, scenario, size.nodes));
  std::vector<JsonMember> groups = dealt_groups(tree, scenario, tier, size);
  keep_group_params(tree, tier, "zone", groups);
  // With other zones, the param would stand for another part of the tier.
  if (size.zones == tier.groups.size())
    for (const char* key : {"count", "names"}) keep_group_params(tree, tier, key, groups);
  replace_groups(tree, tier, groups);
  if (tier.groups.size() == 1 && size.zones > 1) rename_set(tree, "", tier.name, "role " + tier.name);
  if (is_spread(tier) && size.zones == 1) rename_set(tree, "", "role " + tier.name, tier.name);
  const NodeSet resized = nodes_of({NodeRange{tier.nodes.front(), static_cast<std::uint32_t>(size.nodes)}});
  const NodeSet gone = set_difference(tier.nodes, resized);
  forget_neighbours(tree, scenario, gone);
  follow_nodes(tree, before, gone);
  complete_splits(tree, before, tier, resized);
}

void remove_tier(Json& tree, const Blueprint& before, const Tier& tier) {
  // Parameters that name only these nodes return to their defaults.
  for (const Tier& other : tiers_of(tree, before.scenario))
    for (std::size_t position = 0; position < other.stack.size(); ++position)
      for (const auto& [field, value] : other.stack[position].parameters) {
        const auto* named = std::get_if<NodeSelection>(&value);
        if (named == nullptr || named->reach().empty() ||
            !set_difference(nodes_of(named->reach()), tier.nodes).empty())
          continue;
        for (const Path& path : Parameter{{other, position}, field}.paths()) put_value(tree, path, {});
      }
  replace_groups(tree, tier, {});
  forget_neighbours(tree, before.scenario, tier.nodes);
  follow_nodes(tree, before, tier.nodes);
}

bool is_empty_system(const Scenario& scenario) {
  return scenario.node_count() == 1 && scenario.groups.front().stack.empty();
}

void leave_empty_system(Json& tree, const Scenario& before) {
  if (is_empty_system(before)) tree.add("nodes", Json::object()).add("timeline", Json::array());
}

void add_tier(Json& tree, const Blueprint& before, const std::string& protocol) {
  leave_empty_system(tree, before.scenario);
  std::string name = protocol;
  for (int number = 2; tree["nodes"].find(name) != nullptr; ++number)
    name = fmt::format("{}-{}", protocol, number);
  const NodeRole role = registry_with(before.scenario.programs).find(protocol)->appearance.role;
  const bool has_peers = role == NodeRole::none || role == NodeRole::member || role == NodeRole::runtime;
  tree["nodes"].add(name, Json{{"count", has_peers ? 3 : 1}, {"stack", Json::array()}});
  // A required parameter may name only nodes that still exist.
  Problems problems;
  const auto with_group = is_empty_system(before.scenario) ? read_edited(tree, before, problems) : nullptr;
  add_layer(tree, with_group ? *with_group : before, {name, {name}, {}, {}}, protocol);
}

void rename_node(Json& tree, const Blueprint& before, NodeId node, const std::string& name) {
  require_one_name(name);
  const std::vector<std::string>& all = before.scenario.node_names;
  const Group& group = before.scenario.groups[before.group_of[node.index()].index()];
  // A range such as a..c no longer has the node under its new name, so it becomes a list.
  const std::string text = to_json_text(tree);
  for (std::size_t first = 0; first <= node.index(); ++first)
    for (std::size_t last = node.index(); last < all.size() && text.contains(all[first] + ".."); ++last)
      if (const std::string range = all[first] + ".." + all[last]; text.contains(range))
        rename_set(tree, "", range,
                   fmt::to_string(fmt::join(std::span(all).subspan(first, last - first + 1), ", ")));
  rename_set(tree, "", all[node.index()], name, true);
  std::vector<std::string> names = names_of(nodes_of({group.nodes()}), before.scenario);
  names[node.value - group.first.value] = name;
  put_value(tree, {"nodes", group.name, "count"}, {});
  put_value(tree, {"nodes", group.name, "names"}, text_of_names(names));
}

void rename_zone(Json& tree, const Blueprint& before, const std::string& zone, const std::string& name) {
  require_one_name(name);
  rename_set(tree, "", "zone " + zone, "zone " + name);
  for (const Group& group : before.scenario.groups)
    if (group.zone == zone) put_value(tree, {"nodes", group.name, "zone"}, name);
}

}  // namespace netsplit::gui::builder
