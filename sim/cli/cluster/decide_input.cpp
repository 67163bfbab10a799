#include "sim/cli/cluster/decide_input.hpp"

#include <algorithm>

#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/cluster/config_flags.hpp"
#include "sim/clusters/logs/decision_view.hpp"
#include "sim/scenario/json_source.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kDecideOtherCluster{"this answer comes from the cluster {0}, but the first one from {1}",
                                   "esta respuesta viene del clúster {0}, pero la primera, de {1}"};
constexpr Text kDecideSameNode{"{1} already has the answer of {0}", "{1} ya tiene la respuesta de {0}"};
constexpr Text kDecideSameNodeHint{"give one answer of each node", "dé una sola respuesta de cada nodo"};
constexpr Text kDecideSetForm{"{0} is not a setting", "{0} no es un ajuste"};
constexpr Text kDecideSetFormHint{"write NAME=VALUE", "escriba NOMBRE=VALOR"};
constexpr Text kDecideWhich{"the strategy is missing", "falta la estrategia"};
constexpr Text kDecideWhichHint{"write either --strategy NAME or --all", "escriba --strategy NOMBRE o --all"};
constexpr Text kDecideSetWithAll{"a setting belongs to one strategy, so --all does not take it",
                                 "un ajuste es de una sola estrategia, así que --all no lo admite"};
constexpr Text kDecideSetWithAllHint{"name the strategy with --strategy",
                                     "indique la estrategia con --strategy"};
constexpr Text kDecideNoResolver{
    "decide needs a resolver. Without one, both sides of a partition continue, and auto-down makes them two clusters",
    "decide necesita un resolutor. Sin él siguen los dos lados de una partición, y auto-down los convierte en dos clústeres"};

std::vector<clusters::StrategySetting> settings_of(const Arguments& arguments) {
  std::vector<clusters::StrategySetting> settings;
  for (const std::string& text : arguments.values("--set")) {
    const auto equals = text.find('=');
    if (equals == std::string::npos || equals == 0)
      throw BadInput("--set", say(kDecideSetForm, shown(text)), say(kDecideSetFormHint));
    settings.push_back({text.substr(0, equals), text.substr(equals + 1)});
  }
  return settings;
}

/// "shop" of "pekko://shop@10.0.0.1:7355"; empty where the address does not say it.
std::string_view system_of(std::string_view node) {
  const std::size_t begin = node.find("://"), end = node.find('@');
  if (begin == std::string_view::npos || end == std::string_view::npos || end < begin) return {};
  return node.substr(begin + 3, end - begin - 3);
}

/// The word is a path, or a pasted line.
std::vector<clusters::MembersAnswer> answers_of(const std::string& word, std::vector<UserText>& logged,
                                                Problems& problems, const Terminal& terminal) {
  const bool is_pasted = is_cluster_log(word);
  const std::string path = is_pasted ? "decide" : example_path(word), name = path == "-" ? "stdin" : path;
  const auto bytes = is_pasted ? word : read_json_bytes(path, problems);
  std::vector<clusters::MembersAnswer> answers;
  if (bytes && is_cluster_log(decode_damaged_text(*bytes))) {
    // The warning comes first, because the damage may be why the log has no decision.
    if (const auto text = decode_text(*bytes); !text) {
      Problems damage;
      damage.add(problem_of(name, text.error(), Severity::warning));
      complain(terminal, damage);
    }
    for (logs::LoggedDecision& decision : logs::logged_decisions({name, *bytes})) {
      answers.push_back(std::move(decision.view));
      logged.push_back(std::move(decision.sentence));
    }
  } else if (auto answer = bytes ? clusters::read_members_text(*bytes, name, problems) : std::nullopt) {
    answers.push_back(std::move(*answer));
  }
  return answers;
}

DecideInput read_answers(const Arguments& arguments, const Terminal& terminal) {
  Problems problems;
  std::vector<UserText> logged;
  std::vector<clusters::MembersAnswer> answers;
  for (const std::string& word : arguments.words())
    for (clusters::MembersAnswer& answer : answers_of(word, logged, problems, terminal)) {
      const std::string_view system = system_of(answer.self);
      const std::string_view first = answers.empty() ? system : system_of(answers.front().self);
      if (system != first)
        problems.add({answer.file, {}, "", say(kDecideOtherCluster, shown(system), shown(first)), {}});
      for (const clusters::MembersAnswer& other : answers)
        if (other.self == answer.self)
          problems.add({answer.file,
                        {},
                        "",
                        say(kDecideSameNode, shown(answer.self), other.file),
                        say(kDecideSameNodeHint)});
      answers.push_back(std::move(answer));
    }
  if (problems.has_errors()) throw BadInput(std::move(problems));
  return {clusters::LiveCluster(std::move(answers)), std::move(logged)};
}

/// --strategy, --all and --set override the file.
void take_settings(const config::Settings& file, bool is_all, DecideInput& input) {
  const config::Parameters& parameters = file.parameters;
  input.stable_after = parameters.seconds(config::kStableAfter);
  if (is_all || (!input.strategy.empty() && input.strategy != parameters.strategy)) return;
  if (!parameters.has_resolver()) throw BadInput("--config", say(kDecideNoResolver), say(kDecideWhichHint));
  input.strategy = parameters.strategy;
  config::Values own = parameters.of_strategy;
  if (!file.role.empty() && input.logged.empty()) own["role"] = file.role;
  if (!file.referee.empty()) own["address"] = file.referee.substr(file.referee.find('@') + 1);
  for (const auto& [name, value] : own)
    if (!std::ranges::contains(input.settings, name, &clusters::StrategySetting::name))
      input.settings.push_back({name, value});
}

}  // namespace

DecideInput read_decide_input(const Arguments& arguments, const Terminal& terminal) {
  DecideInput input = read_answers(arguments, terminal);
  const auto file = configured(arguments, terminal);
  const bool is_all = arguments.has("--all");
  input.strategy = arguments.value("--strategy").value_or("");
  if (is_all ? arguments.has("--strategy") : input.strategy.empty() && !file && input.logged.empty())
    throw BadInput("--strategy", say(kDecideWhich), say(kDecideWhichHint));
  input.settings = settings_of(arguments);
  if (file) take_settings(*file, is_all, input);
  if (input.strategy.empty() && !input.settings.empty())
    throw BadInput("--set", say(kDecideSetWithAll), say(kDecideSetWithAllHint));
  return input;
}

}  // namespace netsplit::cli
