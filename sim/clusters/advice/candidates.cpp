#include "sim/clusters/advice/candidates.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/batch/conditions.hpp"
#include "sim/batch/ranking.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/discovery.hpp"

namespace netsplit::advice {

std::string parameter_of(std::string_view setting) {
  const std::string_view name = setting.substr(0, setting.find('='));
  const std::string_view last = name.substr(name.find_last_of("./") + 1);
  if (last == "strategy" || last == "stable-after") return fmt::format("split-brain.{}", last);
  return std::string(name);
}

config::Parameters with_set(config::Parameters settings, std::string_view set) {
  const std::string parameter = parameter_of(set), value(set.substr(set.find('=') + 1));
  if (parameter != kStrategyParameter) return config::with_value(std::move(settings), parameter, value);
  config::Parameters chosen = config::split_choice(value);
  chosen.values = std::move(settings.values);
  return chosen;
}

std::vector<Candidate> candidates_of(const Study& study, const batch::Prepared& prepared) {
  const auto labels = batch::row_labels(prepared, 0, Language::english);
  const std::vector<bool> conditions = batch::conditions_of(prepared);
  std::vector<Candidate> candidates;
  for (std::size_t i = 0; i < labels.size(); ++i) {
    const std::size_t axes = prepared.plan.axes.size();
    std::vector<std::string> choices(axes);
    for (std::size_t a = 0; a < axes; ++a)
      if (!conditions[conditions.size() - axes + a]) choices[a] = labels[i][labels[i].size() - axes + a];
    Candidate made =
        subject_of(study.system).candidate(prepared.configurations[i], choices, study, prepared.plan);
    auto known = std::ranges::find(candidates, made.label, &Candidate::label);
    if (known == candidates.end()) known = candidates.insert(known, std::move(made));
    known->configurations.push_back(i);
    for (std::size_t c = i; c < prepared.configurations.size() && known->warning.empty();
         c += labels.size()) {
      const std::vector<UserText>& warnings = prepared.configurations[c].advice;
      const Trial& trial = study.trials[TrialIndex{prepared.configurations[c].scenario}];
      // The spare nodes of a restart would count as members.
      if (warnings.empty() || study.faults[trial.fault].kind == FaultKind::restart) continue;
      const bool is_passing =
          warnings.size() <= subject_of(study.system).passing_warnings(*known, trial, study);
      (is_passing ? known->caveat : known->warning) = warnings.front();
    }
  }
  return candidates;
}

bool mentions(const batch::Plan& plan, std::string_view parameter) {
  return std::ranges::any_of(plan.sets,
                             [&](const std::string& set) { return parameter_of(set) == parameter; }) ||
         std::ranges::any_of(plan.axes,
                             [&](const batch::Axis& axis) { return parameter_of(axis.name) == parameter; });
}

std::vector<std::string> configuration_lines(const Candidate& candidate, const Study& study) {
  return subject_of(study.system).lines(candidate, study);
}

}  // namespace netsplit::advice
