#include "sim/batch/conditions.hpp"

#include <numeric>
#include <set>
#include <string>
#include <string_view>

namespace netsplit::batch {
namespace {

/// Returns part `n` of a JSON pointer, from 0: "count" is part 2 of "/nodes/other/count".
std::string_view pointer_part(std::string_view pointer, std::size_t n) {
  for (std::size_t skipped = 0; skipped <= n; ++skipped) {
    const std::size_t slash = pointer.find('/');
    if (slash == std::string_view::npos) return {};
    pointer.remove_prefix(slash + 1);
  }
  return pointer.substr(0, pointer.find('/'));
}

/// Counts the places of a scenario that a setting changes. Expectations and texts are neither kind.
struct ChangedPlaces {
  std::size_t conditions = 0, choices = 0;
  /// The conditions that are numbers of nodes.
  std::size_t sizes = 0;

  void add_pointer(std::string_view pointer) {
    const std::string_view top = pointer_part(pointer, 0), key = pointer_part(pointer, 2);
    const std::string_view of_network = pointer_part(pointer, 1);
    const bool is_built = of_network == "protection" || of_network == "gateway" || of_network == "streams" ||
                          of_network == "unknown-format";
    if (top == "nodes" && (key == "count" || key == "names")) ++sizes;
    if (top == "network") ++(is_built ? choices : conditions);
    else if (top == "timeline" || top == "length") ++conditions;
    else if (top == "nodes") ++(key == "count" || key == "names" || key == "clock" ? conditions : choices);
  }

  void add_uses(const std::string& reference, const Json& value, const std::string& pointer) {
    if (value.is_string() && value.text() == reference) add_pointer(pointer);
    if (value.is_array())
      for (const Json& item : value.items()) add_uses(reference, item, pointer + "/-");
    if (value.is_object())
      for (const JsonMember& member : value.members())
        add_uses(reference, member.value, pointer + "/" + member.key);
  }

  /// `name` is written as for --set.
  void add_setting(const std::string& name, const Json& scenario) {
    const bool is_pointer = name.starts_with('/');
    if (is_pointer && pointer_part(name, 0) != "params") return add_pointer(name);
    const std::string param = is_pointer ? std::string(pointer_part(name, 1)) : name;
    const Json* const params = scenario.find("params");
    if (params != nullptr && params->find(param) != nullptr) add_uses("$" + param, scenario, "");
    else ++choices;
  }

  bool are_conditions() const { return conditions > 0 && choices == 0; }
};

/// Returns the object "set" of a variant, or null.
const Json* settings_of(const Json& scenario, const std::string& variant) {
  const Json* const variants = scenario.find("variants");
  const Json* const own = variants == nullptr ? nullptr : variants->find(variant);
  const Json* const set = own == nullptr ? nullptr : own->find("set");
  return set != nullptr && set->is_object() ? set : nullptr;
}

ChangedPlaces changed_by_variants(const Prepared& prepared) {
  ChangedPlaces places;
  for (const ScenarioEntry& scenario : prepared.scenarios)
    for (const std::string& variant : prepared.plan.variants)
      if (const Json* const set = settings_of(scenario.tree, variant))
        for (const JsonMember& setting : set->members()) places.add_setting(setting.key, scenario.tree);
  return places;
}

}  // namespace

std::string conditions_of_variant(const Json& scenario, const std::string& variant) {
  const Json* const set = settings_of(scenario, variant);
  if (set == nullptr) return "";
  std::set<std::string> settings;
  for (const JsonMember& setting : set->members()) {
    ChangedPlaces places;
    places.add_setting(setting.key, scenario);
    if (places.are_conditions()) settings.insert(setting.key + "=" + to_json_text(setting.value));
  }
  return std::accumulate(settings.begin(), settings.end(), std::string());
}

std::vector<bool> conditions_of(const Prepared& prepared) {
  std::vector<bool> conditions;
  if (prepared.plan.variants.size() > 1) conditions.push_back(changed_by_variants(prepared).are_conditions());
  for (const Axis& axis : prepared.plan.axes) {
    ChangedPlaces places;
    for (const ScenarioEntry& scenario : prepared.scenarios) places.add_setting(axis.name, scenario.tree);
    conditions.push_back(places.are_conditions());
  }
  return conditions;
}

bool is_number_of_nodes(const Axis& axis, const Prepared& prepared) {
  ChangedPlaces places;
  for (const ScenarioEntry& scenario : prepared.scenarios) places.add_setting(axis.name, scenario.tree);
  return places.sizes > 0;
}

}  // namespace netsplit::batch
