#include "sim/cli/batch/plan_changes.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "sim/base/say.hpp"
#include "sim/run/version.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kFromTo{"{}, from {} to {}", "{}, de {} a {}"},
    kUsualValue{"its default", "su valor por defecto"}, kTheSeeds{"the seeds", "las semillas"},
    kTheVariants{"the variants", "las variantes"}, kTheCluster{"the cluster", "el clúster"},
    kTheProgram{"the program {}", "el programa {}"};
constexpr Text kScenarioCount{"{0} {0:scenario|scenarios}", "{0} {0:escenario|escenarios}"},
    kTheScenarios{"the {0:scenario|scenarios} {1}", "{0:el escenario|los escenarios} {1}"};

using ValuesByName = std::map<std::string, std::string>;

/// A study has the setting of its answer, and any other plan has its sets and axes.
ValuesByName settings_in(const ComparedFile& file) {
  ValuesByName values;
  if (file.advice) {
    for (const auto& [parameter, value] :
         file.advice->rows[file.advice->focus].candidate.settings.by_parameter())
      values[parameter] = value;
    return values;
  }
  for (const std::string& set : file.prepared.plan.sets)
    values[set.substr(0, set.find('='))] = set.substr(set.find('=') + 1);
  for (const batch::Axis& axis : file.prepared.plan.axes)
    values[axis.name] = fmt::to_string(fmt::join(axis.values, ","));
  return values;
}

std::string variants_in(const batch::Plan& plan) {
  std::vector<std::string> names = plan.variants;
  std::ranges::replace(names, std::string(), std::string("base"));
  return fmt::to_string(fmt::join(names, ","));
}

/// The parts of a scenario that differ, such as "expect" and "network".
std::set<std::string> edited_keys(const Json& before, const Json& after) {
  std::set<std::string> keys;
  for (const auto& [one, other] : {std::pair(&before, &after), std::pair(&after, &before)})
    for (const JsonMember& member : one->members())
      if (const Json* const value = other->find(member.key); value == nullptr || *value != member.value)
        keys.insert(member.key);
  return keys;
}

void add_scenario_changes(const ComparedFile& before, const ComparedFile& after, Language language,
                          PlanChanges& changes) {
  constexpr std::size_t kMostNamed = 3;
  std::vector<std::string> edited;
  std::size_t equal = 0;
  for (const auto& [entry, planned] :
       std::views::zip(after.prepared.scenarios, after.prepared.plan.scenarios)) {
    const auto former = std::ranges::find(before.prepared.scenarios, entry.name, &batch::ScenarioEntry::name);
    if (former == before.prepared.scenarios.end()) continue;
    const auto at = static_cast<std::size_t>(former - before.prepared.scenarios.begin());
    if (batch::hash_of(before.prepared.plan.scenarios[at]) == batch::hash_of(planned)) ++equal;
    else
      edited.push_back(
          fmt::format("{} ({})", entry.name, fmt::join(edited_keys(former->tree, entry.tree), ", ")));
  }
  if (equal > 0) changes.same.push_back(format(language, kScenarioCount, equal));
  if (edited.size() > kMostNamed) changes.changed.push_back(format(language, kScenarioCount, edited.size()));
  else if (!edited.empty())
    changes.changed.push_back(
        format(language, kTheScenarios, edited.size(), fmt::to_string(fmt::join(edited, ", "))));
}

}  // namespace

PlanChanges plan_changes(const ComparedFile& before, const ComparedFile& after, Language language) {
  PlanChanges changes;
  const auto note = [&](const std::string& name, const std::string& from, const std::string& to,
                        bool is_told = true) {
    if (from != to) changes.changed.push_back(format(language, kFromTo, name, from, to));
    else if (is_told) changes.same.push_back(fmt::format("{} {}", name, to));
  };
  const batch::Plan &first = before.prepared.plan, &second = after.prepared.plan;
  const ValuesByName from = settings_in(before), to = settings_in(after);
  ValuesByName all = to;
  all.insert(from.begin(), from.end());
  for (const std::string& name : all | std::views::keys) {
    const auto value = [&](const ValuesByName& values) {
      return values.contains(name) ? values.at(name) : format(language, kUsualValue);
    };
    note(name, value(from), value(to), false);
  }
  note("netsplit", build_name(before.prepared.version, before.prepared.commit),
       build_name(after.prepared.version, after.prepared.commit));
  if (before.advice && after.advice)
    note(format(language, kTheCluster), before.advice->study.title.in(language),
         after.advice->study.title.in(language), false);
  add_scenario_changes(before, after, language, changes);
  note(format(language, kTheVariants), variants_in(first), variants_in(second), false);
  for (const auto& [name, hash] : second.programs)
    if (first.programs.contains(name) && first.programs.at(name) != hash)
      changes.changed.push_back(format(language, kTheProgram, name));
  note(format(language, kTheSeeds), to_text(first.seeds), to_text(second.seeds));
  return changes;
}

}  // namespace netsplit::cli
