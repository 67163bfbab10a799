#include "gui/web/live/live_question.hpp"

#include <chrono>
#include <stdexcept>
#include <utility>

#include "gui/model/builder/faults.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kSeedIsNumber{"{} is not a whole number from 0 to 18446744073709551615",
                             "{} no es un entero de 0 a 18446744073709551615"};

Overrides overrides_in(const Json& question) {
  Overrides overrides;
  overrides.variant = text_in(question, "variant");
  // As a text: JavaScript's numbers end at 2^53.
  if (const std::string seed = text_in(question, "seed"); !seed.empty()) {
    overrides.seed = parse_number<std::uint64_t>(seed);
    if (!overrides.seed) throw BadInput("seed", say(kSeedIsNumber, shown(seed)));
  }
  if (const Json* sets = question.find("sets"); sets != nullptr && sets->is_array())
    for (const Json& set : sets->items()) overrides.sets.push_back(set.text());
  return overrides;
}

}  // namespace

std::string text_in(const Json& question, std::string_view name) {
  const Json* value = question.find(name);
  return value != nullptr && value->is_string() ? value->text() : std::string();
}

bool is_true_in(const Json& question, std::string_view name) {
  const Json* value = question.find(name);
  return value != nullptr && value->is_boolean() && value->boolean();
}

const Json& needed(const Json& question, std::string_view name) {
  const Json* value = question.find(name);
  if (value == nullptr) throw std::invalid_argument("the question has no " + std::string(name));
  return *value;
}

SimTime time_in(const Json& question) {
  const Json* at = question.find("at");
  return at != nullptr && at->is_integer() ? kStart + std::chrono::microseconds{at->integer()} : kStart;
}

AskedScenario scenario_in(const Json& question) {
  Problems problems;
  const std::string file = text_in(question, "file");
  auto tree = read_json(text_in(question, "text"), file, problems);
  if (!tree || problems.has_errors()) throw BadInput(std::move(problems));
  const Draft set(file, std::move(*tree), overrides_in(question));
  AskedScenario asked{set, set, set.blueprint(problems), nullptr};
  if (!asked.set_blueprint) throw BadInput(std::move(problems));
  asked.blueprint = asked.set_blueprint;
  if (const Json* steps = question.find("steps");
      steps != nullptr && steps->is_array() && !steps->items().empty()) {
    asked.draft.edit([&](Json& edited) {
      if (is_true_in(question, "replaces")) builder::switch_off_written_faults(edited, *asked.set_blueprint);
      for (const Json& step : steps->items()) add_step(edited, step);
    });
    asked.blueprint = asked.draft.blueprint(problems);
    if (!asked.blueprint) throw BadInput(std::move(problems));
  }
  return asked;
}

std::function<bool()> for_one_slice() {
  return [until = std::chrono::steady_clock::now() + std::chrono::milliseconds{300}] {
    return std::chrono::steady_clock::now() < until;
  };
}

}  // namespace netsplit::gui
