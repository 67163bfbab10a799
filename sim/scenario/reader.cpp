#include "sim/scenario/reader.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/json_source.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/reading.hpp"
#include "sim/scenario/sentences.hpp"
#include "sim/scenario/title.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace netsplit {
namespace {

constexpr Text kMeasureFromTooLate{"there is nothing to measure after {}, because the run ends before",
                                   "no hay nada que medir tras {}, porque la ejecución acaba antes"};

constexpr Text kIdleRouter{
    "{} has no protocol and routes nothing, because all nodes are linked directly",
    "{} no tiene protocolos ni encamina nada, porque todos los nodos tienen enlace directo"};
constexpr Text kIdleRouterHint{
    "add to \"network\": \"topology\": {{\"links\": [\"a - {0}\", \"{0} - b\"]}}",
    "añada a \"network\": \"topology\": {{\"links\": [\"a - {0}\", \"{0} - b\"]}}"};

constexpr Text kNotOneWord{"{} is not one word", "{} no es una sola palabra"};
constexpr Text kNotOneWordHint{"use only letters, digits, - and _", "use solo letras, cifras, - y _"};

/// "two-halves" of "scenarios/netsplits/two-halves.json".
std::string stem_of(std::string_view file) {
  const auto slash = file.find_last_of('/');
  if (slash != std::string_view::npos) file.remove_prefix(slash + 1);
  return std::string(file.substr(0, file.rfind('.') == 0 ? file.size() : file.rfind('.')));
}

std::vector<std::string> read_texts(Reading& reading, const Spot& spot) {
  std::vector<std::string> texts;
  if (!spot->is_array()) return reading.wrong_kind(spot, sentence::kind_of_texts), texts;
  for (std::size_t i = 0; i < spot->items().size(); ++i) {
    const Spot item(spot, i);
    if (auto text = reading.read_text(item)) texts.push_back(std::move(*text));
  }
  return texts;
}

void read_words(Reading& reading, const Spot& words) {
  if (!words->is_object()) return reading.wrong_kind(words, sentence::kind_of_object);
  for (const JsonMember& member : words->members()) {
    const Spot spot(words, member);
    if (!is_one_word(member.key))
      reading.error(spot, say(kNotOneWord, shown(member.key)), say(kNotOneWordHint));
    UserText name = reading.read_user_text(spot);
    if (spot->is_string()) name.es = name.en;
    reading.scenario.words[member.key] = std::move(name);
  }
}

/// A variant may lack a protocol, so any registered one is accepted.
void read_subject(Reading& reading, const Spot& spot) {
  constexpr Text kUnknownSubject{"{} is neither a protocol nor a message of this scenario",
                                 "{} no es un protocolo ni un mensaje de este escenario"};
  std::vector<std::string> known;
  for (const Group& group : reading.scenario.groups)
    for (const StackEntry& layer : group.stack) {
      if (layer.protocol == nullptr) return;
      known.push_back(layer.protocol->name);
      for (const PortInfo& port : layer.protocol->serves)
        for (const MessageInfo& message : port.messages) known.emplace_back(message.name);
    }
  for (const std::string& name : read_texts(reading, spot)) {
    const auto runs_it = [&](const Group& group) {
      return std::ranges::any_of(group.stack,
                                 [&](const StackEntry& layer) { return layer.protocol->name == name; });
    };
    if (std::ranges::any_of(reading.scenario.groups, runs_it))
      reading.scenario.shown_protocols.push_back(name);
    else if (std::ranges::count(known, name) > 0) reading.scenario.shown_messages.push_back(name);
    else if (reading.stacks_known && reading.registry.find(name) == nullptr)
      reading.unknown(spot, kUnknownSubject, name, known);
  }
}

void read_diagram(Reading& reading, const Spot& spot) {
  constexpr Text kTooManyNodes{
      "a diagram to scale has at most {} nodes, so this run has the usual scene",
      "un diagrama a escala admite {} nodos como máximo, así que esta ejecución tiene la escena habitual"};
  constexpr Text kNoPeriod{
      "the diagram ends before it begins, so this run has the usual scene",
      "el diagrama termina antes de empezar, así que esta ejecución tiene la escena habitual"};
  constexpr Text kOrderPeriod{"put \"from\" before \"until\" and before the end of the run",
                              "ponga \"from\" antes de \"until\" y del final de la ejecución"};
  const ObjectReader object(reading, spot, keys_of("diagram"));
  DiagramSpec diagram;
  if (const auto from = object.find("from")) diagram.from = reading.read_time(*from).value_or(Duration{0});
  if (const auto until = object.find("until")) diagram.until = reading.read_time(*until);
  if (const auto delays = object.find("delays"))
    diagram.shows_delays = reading.read_flag(*delays).value_or(false);
  if (reading.scenario.node_count() > DiagramSpec::kMostNodes)
    reading.warning(spot, say(kTooManyNodes, DiagramSpec::kMostNodes));
  else if (diagram.until.value_or(reading.scenario.length) <= diagram.from)
    reading.warning(spot, say(kNoPeriod), say(kOrderPeriod));
  else reading.scenario.diagram = diagram;
}

void read_mistakes(Reading& reading, const Spot& list) {
  if (!list->is_array()) return reading.wrong_kind(list, sentence::kind_of_texts);
  for (std::size_t i = 0; i < list->items().size(); ++i)
    if (const auto word = reading.read_word(Spot(list, i), kMistakeWords))
      reading.scenario.on_purpose.insert(static_cast<Mistake>(*word));
}

void read_head(Reading& reading, const ObjectReader& file, const std::string& path) {
  Scenario& scenario = reading.scenario;
  scenario.file = path;
  scenario.name = printable(stem_of(path));
  if (const auto name = file.find("name")) scenario.name = reading.read_text(*name).value_or(scenario.name);
  if (const auto title = file.find("title")) reading.read_user_text(*title);
  scenario.title = title_in(file.spot().json(), "");
  if (const auto about = file.find("about")) scenario.about = reading.read_user_text(*about);
  if (const auto headline = file.find("headline")) scenario.headline = reading.read_user_text(*headline);
  if (const auto words = file.find("words")) read_words(reading, *words);
  if (const auto sources = file.find("sources")) scenario.sources = read_texts(reading, *sources);
  if (const auto mistakes = file.find("on-purpose")) read_mistakes(reading, *mistakes);
  if (const auto seed = file.find("seed")) {
    const auto value = reading.read_whole(*seed, 0, std::numeric_limits<std::int64_t>::max());
    scenario.seed = static_cast<std::uint64_t>(value.value_or(1));
  }
  if (const auto length = file.find("length")) {
    scenario.length = reading.read_time(*length, TimeRules{false, false}).value_or(Duration{0});
  }
  if (const auto ties = file.find("ties"))
    scenario.shuffled_ties = reading.read_word(*ties, words_of(KeyKind::ties)) == std::size_t{1};
  if (const auto params = file.find("params"); params && !(*params)->is_object()) {
    reading.wrong_kind(*params, sentence::kind_of_object);
  }
  if (const auto settle = file.find("settle")) scenario.settles = reading.read_flag(*settle).value_or(false);
  if (const auto from = file.find("measure-from")) {
    scenario.measure_from = reading.read_time(*from).value_or(Duration{0});
    if (scenario.length > Duration{0} && scenario.measure_from >= scenario.length) {
      reading.error(*from, say(kMeasureFromTooLate, shown((*from)->text())));
    }
  }
}

/// A gateway and an intruder need no protocol either.
void warn_of_idle_routers(Reading& reading, const Spot& file, const Spot& nodes) {
  const auto intrudes = [](const Reading::StepName& step) { return step.verb == "intrude"; };
  if (!nodes->is_object() || file->at("/network/topology") != nullptr ||
      file->at("/network/gateway") != nullptr || std::ranges::any_of(reading.steps, intrudes))
    return;
  for (const JsonMember& group : nodes->members())
    if (const Json* stack = group.value.find("stack");
        stack != nullptr && stack->is_array() && stack->items().empty())
      reading.warning(Spot(nodes, group), say(kIdleRouter, shown(group.key)),
                      say(kIdleRouterHint, printable(group.key)));
}

}  // namespace

struct ScenarioInput {
  Json root;
  Registry registry;
  Overrides overrides;
};

std::optional<Scenario> read_again(const Scenario& scenario, const std::vector<std::string>& sets) {
  if (scenario.input == nullptr) return {};
  Overrides overrides = scenario.input->overrides;
  overrides.sets.insert(overrides.sets.end(), sets.begin(), sets.end());
  Problems problems;
  return read_scenario(scenario.input->root, scenario.file, scenario.input->registry, overrides, problems);
}

std::optional<Scenario> read_scenario(const Json& root, const std::string& file, const Registry& registry,
                                      const Overrides& overrides, Problems& problems) {
  const auto before = problems.errors();
  auto scenario = read_despite_errors(root, file, registry, overrides, problems);
  if (problems.errors() != before) return {};
  return scenario;
}

std::optional<Scenario> read_despite_errors(const Json& root, const std::string& file,
                                            const Registry& registry, const Overrides& overrides,
                                            Problems& problems) {
  if (auto foreign = explain_foreign_scenario(root)) {
    problems.add({file, {}, "", std::move(foreign->message), std::move(foreign->hint)});
    return {};
  }
  const auto before = problems.errors();
  const auto effective = apply(root, file, overrides, problems);
  if (!effective) return {};
  Reading reading(file, registry, effective->flags, problems);
  reading.scenario.programs = registry.programs();
  const Spot spot(effective->tree);
  const ObjectReader object(reading, spot, keys_of("scenario"));
  read_head(reading, object, file);
  if (const auto nodes = object.find("nodes")) {
    read_groups(reading, *nodes);
  } else {
    reading.names_known = reading.stacks_known = false;
  }
  if (const auto network = object.find("network")) read_network(reading, *network);
  if (const auto cost = object.find("cost")) read_cost(reading, *cost);
  if (const auto nodes = object.find("nodes")) read_group_sizes(reading, *nodes);
  if (const auto timeline = object.find("timeline")) read_timeline(reading, *timeline);
  if (const auto nodes = object.find("nodes")) warn_of_idle_routers(reading, spot, *nodes);
  if (const auto expectations = object.find("expect")) read_expectations(reading, *expectations);
  add_invariants(reading.scenario);
  if (const auto subject = object.find("subject")) read_subject(reading, *subject);
  if (const auto diagram = object.find("diagram")) read_diagram(reading, *diagram);
  if (const auto sample = object.find("sample")) read_sample(reading, *sample);
  if (const auto bookmarks = object.find("bookmarks"))
    read_bookmarks(reading, *bookmarks, overrides.sets.empty());
  if (const auto variants = object.find("variants")) read_variants(reading, *variants);
  mark_failing_invariants(reading.scenario, overrides.variant);
  if (const auto comparison = object.find("compare")) read_comparison(reading, *comparison, root);
  if (problems.errors() != before)
    return reading.names_known && reading.stacks_known ? std::optional(std::move(reading.scenario))
                                                       : std::nullopt;
  const std::uint64_t own_seed = reading.scenario.seed;
  if (overrides.seed) reading.scenario.seed = *overrides.seed;
  reading.scenario.variant = overrides.variant;
  reading.scenario.is_as_written = overrides.sets.empty() && reading.scenario.seed == own_seed;
  if (overrides.variant == kBaseVariant && root.at("/variants/base") == nullptr)
    reading.scenario.variant.clear();
  reading.scenario.hash = scenario_hash(effective->tree, reading.scenario.timeline);
  reading.scenario.input = std::make_shared<const ScenarioInput>(ScenarioInput{root, registry, overrides});
  return std::move(reading.scenario);
}

std::optional<Scenario> load_scenario(const std::string& path, const Registry& registry,
                                      const Overrides& overrides, Problems& problems) {
  const auto before = problems.errors();
  const auto root = read_json_file(path, problems);
  if (!root) return {};
  auto scenario = read_scenario(*root, path, registry, overrides, problems);
  if (problems.errors() != before) return {};  // a repeated name leaves a tree that can still be read
  return scenario;
}

NodeNames node_names(const Scenario& scenario) {
  NodeNames names;
  names.add_all(scenario.node_names);
  for (const Group& group : scenario.groups) {
    const NodeRange nodes{group.first, group.count};
    names.add_group(group.name, nodes);
    if (!group.zone.empty()) names.add_zone(group.zone, nodes);
    for (const std::string& role : group.roles) names.add_role(role, nodes);
    names.add_hosts(group.hosts, nodes);
  }
  return names;
}

}  // namespace netsplit
