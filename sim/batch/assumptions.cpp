#include "sim/batch/assumptions.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kOtherWinner{" This rests on the assumed {0}: with {1}, {2} is better.",
                            " Esto depende de suponer {0}: con {1}, es mejor {2}."};
constexpr Text kNoWinner{" This rests on the assumed {0}: with {1}, the recommendation no longer holds.",
                         " Esto depende de suponer {0}: con {1}, la recomendación deja de valer."};
constexpr Text kNotVaried{"These runs assume {0}, and do not vary {1:it|them}.",
                          "Estas ejecuciones suponen {0}, y no {1:varían ese valor|varían esos valores}."};

std::string as_written(Duration time) { return to_text(Quantity{Unit::duration, time.count()}); }

}  // namespace

std::string Assumption::setting() const { return name + "=" + as_written(value); }

std::vector<Assumption> assumptions_of(const Prepared& prepared) {
  std::map<std::string, std::set<std::optional<Duration>>> values;
  for (const Configuration& configuration : prepared.configurations)
    for (const auto& [name, value] : configuration.contestant.assumed) values[name].insert(value);
  std::vector<Assumption> assumptions;
  for (const auto& [name, all] : values)
    if (const std::optional<Duration>& value = *all.begin(); all.size() == 1 && value && *value > Duration{0})
      assumptions.push_back({name, *value});
  return assumptions;
}

Prepared with_assumption(const Prepared& prepared, const std::vector<std::size_t>& rows,
                         const Assumption& other) {
  Prepared trial = prepared;
  trial.configurations.clear();
  for (std::size_t scenario = 0; scenario < prepared.scenarios.size(); ++scenario)
    for (const std::size_t row : rows) {
      Configuration& configuration = trial.configurations.emplace_back(
          prepared.configurations[scenario * prepared.configurations_each() + row]);
      if (configuration.contestant.assumed.contains(other.name))
        configuration.overrides.sets.push_back(other.setting());
    }
  return trial;
}

std::string trial_text(const AssumptionTrial& trial, Language language) {
  return format(language, trial.winner.empty() ? kNoWinner : kOtherWinner, trial.assumed.setting(),
                as_written(trial.tried.value), trial.winner);
}

AnswerNote untested_note(const std::vector<Assumption>& assumptions, Language language) {
  std::vector<std::string> settings;
  std::ranges::transform(assumptions, std::back_inserter(settings), &Assumption::setting);
  return {.text = format(language, kNotVaried, fmt::format("{}", fmt::join(settings, ", ")), settings.size()),
          .is_about_assumptions = true};
}

}  // namespace netsplit::batch
