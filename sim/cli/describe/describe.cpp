// netsplit describe NAME: a protocol, a verb of the timeline, a delay law, published latencies, how claims
// and expectations are written, or a file.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/display.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shown_name.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/check/claim_language.hpp"
#include "sim/cli/describe/alternatives.hpp"
#include "sim/cli/describe/describe_parts.hpp"
#include "sim/cli/describe/field_words.hpp"
#include "sim/cli/describe/question_words.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/report/report_text.hpp"
#include "sim/scenario/language.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/scenario/weather.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/topology_text.hpp"
#include "sim/words/view_text.hpp"
#include "sim/words/zones_text.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kDescribeUndone{"With \"for\", {} undoes it at the end.",
                               "Con \"for\", {} lo deshace al final."};
constexpr Text kDescribeKeys{"Keys of such a step", "Claves de un paso así"};
constexpr Text kDescribeWeatherFit{"What the source does not say", "Lo que la fuente no dice"};
constexpr Text kDescribeSources{"Sources", "Fuentes"};
constexpr Text kDescribeAfter{"after {}", "tras {}"};
constexpr Text kDescribeSize{"{0} {0:node|nodes} · {1} · seed {2}", "{0} {0:nodo|nodos} · {1} · semilla {2}"};
constexpr Text kDescribeGroups{"Nodes", "Nodos"};
constexpr Text kDescribeTopology{"Topology", "Topología"};
constexpr Text kDescribeOfFile{"Who is who in the file of the topology",
                               "Quién es quién en el archivo de la topología"};
constexpr Text kDescribeByOrder{"Who is who in the file of the topology, by their order",
                                "Quién es quién en el archivo de la topología, por su orden"};
constexpr Text kDescribeZones{"Delays from zone to zone", "Retardos de zona a zona"};
constexpr Text kDescribeTimeline{"Timeline", "Línea de tiempo"};
constexpr Text kDescribeEvery{" every {0}, {1} {1:time|times}", " cada {0}, {1} {1:vez|veces}"};
constexpr Text kDescribeExpectations{"Expectations", "Expectativas"};
constexpr Text kDescribeQuestions{"Questions", "Preguntas"};
constexpr Text kDescribeParams{"Params for --set, with their defaults",
                               "Parámetros para --set, con sus valores por defecto"};
constexpr Text kDescribeVariants{"Variants", "Variantes"};
constexpr Text kDescribeUnknown{"there is no protocol, strategy, verb or law {}",
                                "no existe ningún protocolo, estrategia, verbo o ley {}"};
constexpr Text kDescribeUnknownHint{"{} list prints the known names",
                                    "{} list imprime los nombres conocidos"};

std::string verb_page(const VerbInfo& verb, Language language) {
  std::string page = fmt::format("{}: {}\n\n  {}\n", verb.word, verb.help.in(language), verb.example);
  if (!verb.undone_by.empty())
    page += fmt::format("\n{}\n", format(language, kDescribeUndone, verb.undone_by));
  return page + section(kDescribeKeys,
                        rows_of(keys_of_step(verb),
                                [&](const KeyInfo& key) {
                                  return std::vector<std::string>{std::string(key.word),
                                                                  std::string(key.help.in(language)) + " (" +
                                                                      kind_words(key.kind, language) + ")"};
                                }),
                        language);
}

std::string law_page(const LawInfo& law, Language language) {
  return fmt::format("{}: {}\n\n  {}\n", law.word, law.help.in(language), law.example) +
         section(sentence::describe_parameters,
                 rows_of(law.parameters,
                         [&](const LawInfo::Parameter& p) {
                           return std::vector<std::string>{std::string(p.name),
                                                           std::string(p.help.in(language))};
                         }),
                 language);
}

std::string weather_page(const WeatherPreset& preset, Language language) {
  return fmt::format("{}: {}\n", preset.word, preset.help.in(language)) +
         section(kDescribeWeatherFit, fmt::format("  {}\n", preset.fit.in(language)), language) +
         section(kDescribeSources, fmt::format("  {}\n", preset.source), language);
}

/// When a step acts, in a few words: "at 30s", "after cut".
std::string moment_words(const Step& step, const Scenario& scenario, Language language) {
  const Moment& moment = step.moment;
  const auto spread = [language](const Law& law) {
    const Duration low = quantile(law, 0.0), high = quantile(law, 1.0);
    return low == high ? duration_text(low, language)
                       : duration_text(low, language) + ".." + duration_text(high, language);
  };
  std::string words;
  switch (moment.kind) {
    case Moment::Kind::at: return spread(moment.at);
    case Moment::Kind::after_fault: words = scenario.timeline[moment.fault.index()].name; break;
    case Moment::Kind::after_fault_end: words = scenario.timeline[moment.fault.index()].name + ".end"; break;
    case Moment::Kind::after_mark: words = moment.mark; break;
  }
  if (moment.delay != Law{Constant{Duration{0}}}) words += " + " + spread(moment.delay);
  return format(language, kDescribeAfter, words);
}

/// Tells what a step acts on, as written: "a..b | c..e", "any 2 of member".
std::string scope_of(const Step& step, const Scenario& scenario) {
  return std::visit(
      [&](const auto& verb) -> std::string {
        if constexpr (requires { verb.pairs; }) return verb.pairs.text;
        else if constexpr (requires { verb.text; }) return verb.text;
        else if constexpr (requires { verb.nodes; }) return verb.nodes.text;
        else return verb.fault == kNoFault ? "all" : scenario.timeline[verb.fault.index()].name;
      },
      step.verb);
}

/// The nodes whose names in the topology's file are others, with these.
std::string nodes_of_file(const Scenario& scenario, Language language) {
  const auto& of_file = scenario.network.nodes_of_file;
  if (!of_file) return "";
  Rows rows;
  for (std::size_t i = 0; i < of_file->names.size(); ++i)
    if (of_file->names[i] != scenario.node_names[i])
      rows.push_back({scenario.node_names[i], printable(of_file->names[i])});
  const bool by_order = of_file->by == NodesOfFile::By::order;
  return section(by_order ? kDescribeByOrder : kDescribeOfFile, table(rows), language);
}

/// Sentences leave the table no room for claims: each then stands above its own.
std::string expectation_rows(const Blueprint& blueprint, Language language) {
  const std::vector<RunReport::Expected> stated = stated_expectations(blueprint);
  const bool has_sentences =
      std::any_of(stated.begin(), stated.end(), [](const auto& e) { return !e.says.empty(); });
  Rows rows;
  for (const RunReport::Expected& e : stated) {
    const std::string number = fmt::to_string(e.number), name = e.claim.empty() ? "" : e.name;
    if (!has_sentences) {
      rows.push_back(
          {number, name, e.mode.in(language), e.claim.empty() ? e.name : e.claim, e.window.in(language)});
    } else if (e.says.empty()) {
      rows.push_back({number, name, claim_text(e, language)});
    } else {
      rows.push_back({number, name, e.says.in(language)});
      rows.push_back({"", "", claim_text(e, language)});
    }
  }
  return table(rows);
}

/// Empty for standard input, which cannot be read again.
Rows param_rows(const Scenario& scenario) {
  constexpr std::size_t kLongestValue = 50;
  std::error_code none;
  Problems ignored;
  const auto tree = std::filesystem::is_regular_file(scenario.file, none)
                        ? read_json_file(scenario.file, ignored)
                        : std::nullopt;
  const Json* params = tree ? tree->find("params") : nullptr;
  Rows rows;
  if (params != nullptr && params->is_object())
    for (const JsonMember& param : params->members())
      rows.push_back(
          {printable(param.key),
           printable(cut_short(param.value.is_string() ? param.value.text() : to_json_text(param.value),
                               kLongestValue))});
  return rows;
}

std::string file_page(const Blueprint& blueprint, Language language) {
  const Scenario& s = blueprint.scenario;
  const std::string title = s.called().in(language);
  // Whoever reads a title here finds the name that commands want.
  const auto called = [&](const std::string& name, const UserText& own) {
    return own.in(language) == name ? name : fmt::format("{} ({})", name, own.in(language));
  };
  std::string page = s.about.empty() ? title + "\n" : fmt::format("{}: {}\n", title, s.about.in(language));
  page += fmt::format(
      "{}\n", format(language, kDescribeSize, s.node_count(), duration_text(s.length, language), s.seed));
  page += section(kDescribeGroups,
                  rows_of(s.groups,
                          [&](const Group& group) {
                            std::string stack;
                            for (const StackEntry& entry : group.stack)
                              stack += (stack.empty() ? "" : " > ") + entry.name;
                            return std::vector<std::string>{group.name, fmt::to_string(group.count), stack};
                          }),
                  language);
  page += section(kDescribeTopology,
                  rows_of(topology_rows(blueprint),
                          [&](const std::pair<UserText, UserText>& row) {
                            return std::vector<std::string>{row.first.in(language), row.second.in(language)};
                          }),
                  language);
  page += nodes_of_file(s, language);
  page += section(kDescribeZones, table(zone_matrix(blueprint, language)), language);
  page += section(
      kDescribeTimeline,
      rows_of(s.timeline,
              [&](const Step& step) {
                std::string lasts = step.lasts ? duration_text(*step.lasts, language) : "";
                if (step.every)
                  lasts += format(language, kDescribeEvery, duration_text(*step.every, language), step.times);
                return std::vector<std::string>{
                    moment_words(step, s, language), std::string(word_of(step.verb)), scope_of(step, s),
                    lasts, step.named ? called(step.name, fault_title(step.id, blueprint)) : ""};
              }),
      language);
  page += section(kDescribeExpectations, expectation_rows(blueprint, language), language);
  page += section(kDescribeQuestions, table(question_rows(s, language)), language);
  page += section(kDescribeParams, table(param_rows(s)), language);
  page += section(kDescribeVariants,
                  rows_of(s.variants,
                          [&](const VariantSpec& v) {
                            return std::vector<std::string>{called(v.name, v.title), v.about.in(language)};
                          }),
                  language);
  page +=
      section(kDescribeSources,
              rows_of(s.sources,
                      [](const std::string& source) { return std::vector<std::string>{printable(source)}; }),
              language);
  return page;
}

bool looks_like_a_file(const std::string& name) {
  return name == "-" || name.find('/') != std::string::npos || name.find(".json") != std::string::npos;
}

/// Breaks long sentences. Tables and examples are indented, and stay as they are.
std::string with_short_lines(const std::string& page) {
  std::string text;
  for (std::size_t at = 0; at < page.size();) {
    const std::size_t end = std::min(page.find('\n', at), page.size());
    const std::string line = page.substr(at, end - at);
    const bool is_long = !line.starts_with(' ') && display_width(line) > kPageWidth;
    text += (is_long ? fmt::format("{}", fmt::join(lines_within(line, kPageWidth), "\n")) : line) + "\n";
    at = end + 1;
  }
  return text;
}

int describe_name(const Arguments& arguments, const Terminal& terminal) {
  const std::string& name = arguments.words()[0];
  const Language language = terminal.language;
  const auto done = [&](const std::string& page) {
    print(terminal, with_short_lines(page));
    return exit_code::as_stated;
  };
  const Overrides overrides{{}, {}, arguments.value("--variant").value_or("")};
  if (looks_like_a_file(name)) return done(file_page(*load(name, overrides, {}, terminal), language));
  const Registry registry = registry_with(terminal.programs);
  if (const auto protocol = registry.find(name)) return done(protocol_page(*protocol, language));
  if (const VerbInfo* verb = find_verb(name)) return done(verb_page(*verb, language));
  std::vector<std::string_view> known;
  for (const auto& protocol : registry.all()) known.push_back(protocol->name);
  for (const VerbInfo& verb : verb_infos()) known.push_back(verb.word);
  for (const WeatherPreset& preset : weather_presets()) {
    if (preset.word == name) return done(weather_page(preset, language));
    known.push_back(preset.word);
  }
  for (const LawInfo& law : law_infos()) {
    if (law.word == name) return done(law_page(law, language));
    known.push_back(law.word);
  }
  for (const std::string_view word : {"conditions", "claims", "expect"}) {
    if (word == name) return done(claims_page(language));
    known.push_back(word);
  }
  for (const ExpectationMode& mode : expectation_modes()) {
    if (mode.word == name) return done(mode_page(mode, language));
    known.push_back(mode.word);
  }
  if (const std::string page = alternatives_page(registry, name, language, known); !page.empty())
    return done(page);
  if (const std::string page = zone_preset_page(name, language); !page.empty()) return done(page);
  const auto presets = zone_preset_names();
  for (const auto& preset : presets) known.push_back(preset.first);
  if (names_scenario(name)) return done(file_page(*load(name, overrides, {}, terminal), language));
  auto near = nearest(name, std::span<const std::string_view>(known));
  for (const VerbInfo& verb : verb_infos())
    if (synonym_rank(name, verb.word, verb.synonyms)) near = verb.word;
  if (const auto meant = registry.called(name); !meant.empty()) near = meant.front()->name;
  throw BadInput("describe", say(kDescribeUnknown, shown(name)),
                 near ? say(sentence::did_you_mean, *near) : say(kDescribeUnknownHint, program_as_called()));
}

}  // namespace

Command describe_command() {
  Command command;
  command.word = "describe";
  command.about = {"Explain a protocol, a fault, a scenario or another name that `list` prints.",
                   "Explica un protocolo, un fallo, un escenario u otro nombre que imprime `list`."};
  command.usage = "NAME | SCENARIO";
  command.more = {
      "NAME is a protocol, a strategy, a verb of the timeline, a kind of weather, a law of delays, a set of zones, "
      "a kind of expectation, or `conditions`. For a protocol, the page has its parameters with defaults and ranges, its "
      "guarantees, fields, marks, commands, services and messages.",
      "NAME es un protocolo, una estrategia, un verbo de la línea de tiempo, un tipo de percances, una ley de retardo, "
      "un conjunto de zonas, un tipo de expectativa o `conditions`. De un protocolo se imprimen sus parámetros con valores "
      "por defecto y límites, sus garantías, campos, marcas, órdenes, servicios y mensajes."};
  command.flags = {{"--variant",
                    "",
                    "NAME",
                    {"describe this variant of the scenario", "describe esta variante del escenario"}}};
  command.exit = {"0 found, 2 unknown name or wrong file",
                  "0 encontrado, 2 nombre desconocido o archivo incorrecto"};
  command.examples = {
      {"describe heartbeat", {"a protocol", "un protocolo"}},
      {"describe keep-majority",
       {"a strategy against split brain", "una estrategia contra el cerebro dividido"}},
      {"describe split", {"a fault", "un fallo"}},
      {"describe conditions", {"how to write conditions", "cómo se escriben las condiciones"}},
      {"describe eventually", {"a kind of expectation", "un tipo de expectativa"}},
      {"describe arena/3-2", {"a scenario", "un escenario"}}};
  command.names = "protocols strategies verbs weather zones scenarios";
  command.least_words = command.most_words = 1;
  command.act = describe_name;
  return command;
}

}  // namespace netsplit::cli
