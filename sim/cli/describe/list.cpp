// netsplit list: what can be named in a scenario.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "sim/base/display.hpp"
#include "sim/base/has_words.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/check/claim_language.hpp"
#include "sim/check/vocabulary.hpp"
#include "sim/cli/describe/field_words.hpp"
#include "sim/cli/describe/listed_scenarios.hpp"
#include "sim/cli/new/templates.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/run/called.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/scenario/weather.hpp"
#include "sim/words/zones_text.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kListService{"provided by {0}; used by {1}", "lo ofrece {0}; lo usa {1}"};
constexpr Text kListUnknown{"there is no list {}", "no existe la lista {}"};
constexpr Text kListsAre{"the lists are {}", "las listas son {}"};

Rows protocol_rows(const Registry& registry, Language language) {
  Rows rows;
  for (const auto& protocol : registry.all())
    rows.push_back({protocol->name, std::string(protocol->about.in(language))});
  return rows;
}

/// What split brain resolvers decide by.
Rows strategy_rows(const Registry& registry, Language language) {
  Rows rows;
  if (const auto resolver = registry.find("split-brain"))
    for (const FieldInfo& field : resolver->parameters)
      if (field.name == "strategy")
        for (const ChoiceInfo& strategy : field.choices)
          rows.push_back({strategy.name, std::string(strategy.help.in(language))});
  return rows;
}

Rows mark_rows(const Registry& registry, Language language) {
  Rows rows;
  for (const auto& protocol : registry.all())
    for (const MarkInfo& mark : protocol->marks)
      rows.push_back({protocol->name + "." + mark.name, std::string(mark.says.in(language))});
  return rows;
}

/// Those of every run, those of each protocol's properties and history, and those of the other kinds of
/// histories.
Rows metric_rows(const Registry& registry, Language language) {
  std::map<std::string, std::string> seen;
  Rows rows;
  std::uint16_t layer = 0;
  for (const auto& protocol : registry.all()) {
    Vocabulary vocabulary;
    vocabulary.add_group("node", {NodeId{0}, 1}, {{LayerId{layer}, protocol->name, protocol}});
    for (const MetricInfo& metric : vocabulary.metrics())
      if (seen.emplace(metric.name, protocol->name).second)
        rows.push_back({metric.name, std::string(metric.help.in(language))});
  }
  for (const HistoryKind& kind : history_kinds())
    for (const HistoryMetric& metric : kind.metrics)
      if (seen.emplace(metric.name, kind.name).second)
        rows.push_back({std::string(metric.name), std::string(metric.says.in(language))});
  return rows;
}

Rows command_rows(const Registry& registry, Language language) {
  Rows rows;
  for (const auto& protocol : registry.all())
    for (const CommandInfo& command : protocol->commands)
      rows.push_back({protocol->name + "." + command.name, std::string(command.help.in(language))});
  return rows;
}

Rows verb_rows(const Registry&, Language language) {
  Rows rows;
  for (const VerbInfo& verb : verb_infos()) {
    rows.push_back({std::string(verb.word), std::string(verb.help.in(language))});
    rows.push_back({"", std::string(verb.example)});
  }
  return rows;
}

Rows weather_rows(const Registry&, Language language) {
  Rows rows;
  for (const WeatherPreset& preset : weather_presets())
    rows.push_back({std::string(preset.word), std::string(preset.help.in(language))});
  return rows;
}

Rows claim_rows(const Registry&, Language language) {
  Rows rows;
  for (const ClaimForms& forms : claim_forms())
    for (const ClaimForm& form : forms.forms)
      rows.push_back({std::string(form.written.in(language)), std::string(form.meaning.in(language))});
  return rows;
}

Rows observation_rows(const Registry& registry, Language language) {
  Rows rows;
  for (const auto& protocol : registry.all())
    for (const ObservationInfo& field : protocol->observations)
      rows.push_back({protocol->name + "." + field.name, std::string(field.help.in(language))});
  return rows;
}

Rows service_rows(const Registry& registry, Language language) {
  std::map<std::string, std::pair<std::string, std::string>> services;
  const auto add = [](std::string& names, const std::string& name) {
    names += (names.empty() ? "" : ", ") + name;
  };
  for (const auto& protocol : registry.all()) {
    for (const ServiceInfo& service : protocol->provides) add(services[service.name].first, protocol->name);
    for (const ServiceInfo& service : protocol->uses) add(services[service.name].second, protocol->name);
  }
  Rows rows;
  for (const auto& [name, who] : services)
    rows.push_back({name, format(language, kListService, who.first.empty() ? "-" : who.first,
                                 who.second.empty() ? "-" : who.second)});
  return rows;
}

Rows zone_rows(const Registry&, Language language) {
  Rows rows;
  for (const auto& [name, about] : zone_preset_names())
    rows.push_back({std::string(name), std::string(about.in(language))});
  return rows;
}

Rows recipe_rows(const Registry&, Language language) {
  Rows rows;
  for (const ScenarioTemplate& recipe : scenario_templates())
    rows.push_back({std::string(recipe.name), std::string(recipe.about.in(language))});
  return rows;
}

Rows all_scenario_rows(const Registry&, Language language) { return scenario_rows(language); }

constexpr Text kListNoneHas{"the list of {0} has nothing that matches {1}",
                            "en la lista {0} no hay nada que contenga {1}"};
constexpr Text kListNoScenario{"no scenario matches {}", "ningún escenario contiene {}"};
constexpr Text kListNowhere{"no list contains {}", "ninguna lista contiene {}"};
constexpr Text kListCount{"how many", "cuántos"};
constexpr Text kListExample{"for example", "por ejemplo"};
constexpr Text kListMeaning{"what it is", "qué es"};
constexpr Text kListHow{
    "One list:    {0} list protocols\n"
    "Search:      {0} list scenarios gossip\n"
    "All lists:   {0} list all\n",
    "Una lista:   {0} list protocols\n"
    "Buscar:      {0} list scenarios gossip\n"
    "Todo:        {0} list all\n"};
constexpr Text kListCut{"Whole descriptions: --details", "Descripciones enteras: --details"};
constexpr Text kListAll{"to see them all: {0} list {1}", "para verlos todos: {0} list {1}"};

struct Listing {
  std::string_view word;
  Text title;
  Rows (*rows)(const Registry&, Language);
  /// One of its names, and what such names stand for.
  Text example, meaning;
  /// The word that the tutorial has for it, which the overview prints; empty if that is `word`.
  std::string_view common_word{};
};

constexpr Listing kListings[] = {
    {"scenarios",
     {"Scenarios that came with the program", "Escenarios que vienen con el programa"},
     all_scenario_rows,
     {"netsplits/two-halves"},
     {"files to run", "archivos para ejecutar"}},
    {"templates",
     {"Recipes, for new scenario --template", "Recetas, para new scenario --template"},
     recipe_rows,
     {"web"},
     {"starting points for new scenario", "puntos de partida de new scenario"},
     "recipes"},
    {"protocols",
     {"Protocols, for stacks", "Protocolos, para las pilas"},
     protocol_rows,
     {"heartbeat"},
     {"what a node can run", "lo que puede ejecutar un nodo"}},
    {"verbs",
     {"Verbs of the timeline", "Verbos de la línea de tiempo"},
     verb_rows,
     {"split"},
     {"what can go wrong in a run", "lo que puede fallar en una ejecución"},
     "faults"},
    {"commands",
     {"Commands, for the verb do", "Órdenes, para el verbo do"},
     command_rows,
     {"membership.leave"},
     {"actions of operators or clients", "acciones de operadores o clientes"},
     "node-commands"},
    {"weather",
     {"Weather, for the verb weather", "Percances, para el verbo weather"},
     weather_rows,
     {"data-centre"},
     {"random link failures", "fallos aleatorios de los enlaces"},
     "fault-presets"},
    {"strategies",
     {"Strategies against split brain, for split-brain",
      "Estrategias contra el cerebro dividido, para split-brain"},
     strategy_rows,
     {"keep-majority"},
     {"rules for which side survives", "deciden qué lado sobrevive"}},
    {"services",
     {"Services between protocols of a stack", "Servicios entre los protocolos de una pila"},
     service_rows,
     {"failure-detector"},
     {"C++ interfaces for protocols", "interfaces de C++ para protocolos"},
     "interfaces"},
    {"zones",
     {"Published latencies, for zones", "Latencias publicadas, para zones"},
     zone_rows,
     {"aws-2017"},
     {"delays between cloud regions", "retardos entre regiones"},
     "delay-tables"},
    {"claims",
     {"Conditions, for expectations", "Condiciones, para las expectativas"},
     claim_rows,
     {"a in c.suspects"},
     {"what an expectation can check", "lo que comprueba una expectativa"},
     "conditions"},
    {"fields",
     {"Fields of nodes, for conditions", "Campos de los nodos, para condiciones"},
     observation_rows,
     {"heartbeat.suspects"},
     {"values that a node has", "valores que tiene un nodo"}},
    {"marks",
     {"Marks, for conditions and the timeline", "Marcas, para condiciones y la línea de tiempo"},
     mark_rows,
     {"primary-backup.promote"},
     {"what protocols report", "lo que notifican los protocolos"},
     "events"},
    {"metrics",
     {"Metrics, for conditions", "Métricas, para condiciones"},
     metric_rows,
     {"messages.dropped"},
     {"numbers measured in a run", "números medidos al ejecutar"}},
};

std::string_view synonyms_of(const Listing& listing, const std::string& name, const Registry& registry) {
  if (listing.word == "protocols") return registry.find(name)->synonyms;
  return listing.word == "verbs" ? find_verb(name)->synonyms : "";
}

/// Those that have the text in their name, description or synonyms. An example has no name. It belongs to the
/// row before it.
Rows with_text(const Listing& listing, const Registry& registry, Language language, const std::string& text) {
  const std::string wanted = plain_letters(text);
  Rows found;
  bool is_in = false;
  for (const auto& row : listing.rows(registry, language)) {
    if (!row[0].empty())
      is_in = has_words(fmt::format("{} {}", fmt::join(row, " "), synonyms_of(listing, row[0], registry)),
                        text) ||
              std::any_of(row.begin(), row.end(), [&](const std::string& cell) {
                return plain_letters(cell).find(wanted) != std::string::npos;
              });
    if (is_in) found.push_back(row);
  }
  return found;
}

std::string names_only(const Rows& rows) {
  std::string names;
  for (const auto& row : rows)
    if (!row[0].empty()) names += row[0] + "\n";
  return names;
}

/// "all scenarios protocols …"
std::string_view list_words() {
  static const std::string words = [] {
    std::string all = "all";
    for (const Listing& listing : kListings) all.append(" ").append(listing.word);
    return all;
  }();
  return words;
}

/// One of them. Throws BadInput, with the nearest one.
const Listing& find_listing(const std::string& word) {
  std::vector<std::string_view> known;
  for (const Listing& listing : kListings) {
    if (listing.word == word || (!word.empty() && listing.common_word == word)) return listing;
    known.push_back(listing.word);
    if (!listing.common_word.empty()) known.push_back(listing.common_word);
  }
  const auto near = nearest(word, std::span<const std::string_view>(known));
  throw BadInput(
      "", say(kListUnknown, shown(word)),
      near ? say(sentence::did_you_mean, *near) : say(kListsAre, fmt::format("{}", fmt::join(known, ", "))));
}

bool has_scenarios(const Listing& listing) { return listing.word == "scenarios"; }

/// All of a list, or those that fit the text.
Rows rows_of(const Listing& listing, const Registry& registry, Language language, const std::string& text) {
  if (text.empty()) return listing.rows(registry, language);
  if (has_scenarios(listing)) return scenarios_with(text, language);
  return with_text(listing, registry, language, text);
}

/// The number of names in each list, one of them, and what they are.
std::string overview(const Registry& registry, const Terminal& terminal) {
  constexpr std::size_t kWord = 13, kExample = 24;
  const Language language = terminal.language;
  const auto in = [language](const Text& text) { return std::string(text.in(language)); };
  const std::size_t count_width = display_width(in(kListCount));
  const auto line = [&](std::string_view word, const std::string& count, const std::string& example,
                        const std::string& meaning) {
    return fmt::format("{}  {}   {}{}\n", pad_right(word, kWord), pad_left(count, count_width),
                       pad_right(example, kExample), meaning);
  };
  std::string page = line("", in(kListCount), in(kListExample), in(kListMeaning));
  for (const Listing& listing : kListings) {
    // The sentences of scenarios are in their files, which need not be read.
    const std::string names = has_scenarios(listing) ? "" : names_only(listing.rows(registry, language));
    const auto count = has_scenarios(listing) ? static_cast<std::ptrdiff_t>(shipped_scenario_names().size())
                                              : std::count(names.begin(), names.end(), '\n');
    page += line(listing.common_word.empty() ? listing.word : listing.common_word, fmt::to_string(count),
                 in(listing.example), in(listing.meaning));
  }
  return page + "\n" + format(language, kListHow, terminal.program);
}

/// All lists, one after the other.
std::string everything(const Registry& registry, Language language, const std::string& text, bool names) {
  std::string page;
  for (const Listing& listing : kListings) {
    const Rows rows = rows_of(listing, registry, language, text);
    if (names) page += names_only(rows);
    else if (!rows.empty())
      page += fmt::format("{}{}\n{}", page.empty() ? "" : "\n", listing.title.in(language), table(rows));
  }
  return page;
}

int list(const Arguments& arguments, const Terminal& terminal) {
  const Registry registry = registry_with(terminal.programs);
  const Language language = terminal.language;
  const auto& words = arguments.words();
  const bool names = arguments.has("--names");
  if (words.empty() && !names) {
    print(terminal, overview(registry, terminal));
    return exit_code::as_stated;
  }
  const std::string text =
      words.size() < 2 ? "" : fmt::format("{}", fmt::join(words.begin() + 1, words.end(), " "));
  if (words.empty() || words[0] == "all") {
    const std::string page = everything(registry, language, text, names);
    if (page.empty()) throw BadInput("", say(kListNowhere, shown(text)));
    print(terminal, page);
    return exit_code::as_stated;
  }
  const Listing& listing = find_listing(words[0]);
  if (names && text.empty() && has_scenarios(listing)) {
    for (const std::string& name : shipped_scenario_names()) print(terminal, name + "\n");
    return exit_code::as_stated;
  }
  const Rows rows = rows_of(listing, registry, language, text);
  if (rows.empty() && !text.empty())
    throw BadInput("",
                   has_scenarios(listing) ? say(kListNoScenario, shown(text))
                                          : say(kListNoneHas, listing.word, shown(text)),
                   say(kListAll, program_as_called(), listing.word));
  if (names) {
    print(terminal, names_only(rows));
  } else if (!has_scenarios(listing) || arguments.has("--details")) {
    print(terminal, table(rows, 0, kPageWidth));
  } else {
    bool is_cut = false;
    const std::string page = one_line_each(rows, is_cut);
    print(terminal, page + (is_cut ? "\n" + format(language, kListCut) + "\n" : ""));
  }
  return exit_code::as_stated;
}

}  // namespace

Command list_command() {
  Command command;
  command.word = "list";
  command.about = {"Find scenarios, protocols, faults, and everything else that a scenario can use.",
                   "Busca escenarios, protocolos, fallos y todo lo que puede usar un escenario."};
  command.usage = "[LIST [WORD…]]";
  command.more = {
      "Without LIST it prints an overview. LIST is one of the lists in the overview, or `all`. With WORD it prints only "
      "the entries that contain it. The search for scenarios covers English and Spanish, variants, protocols, the usual "
      "terms of the field, and the names of systems that had the problem.",
      "Sin LISTA imprime un resumen. LISTA es una de las listas del resumen, o `all` para todas. Con PALABRA imprime solo "
      "las entradas que la contienen. La búsqueda de escenarios abarca el inglés y el español, las variantes, los "
      "protocolos, los términos habituales de la materia y los nombres de sistemas que tuvieron el problema."};
  command.exit = {"0 found, 2 nothing matches, or no such list",
                  "0 encontrado, 2 nada coincide o no existe esa lista"};
  command.flags = {
      {"--names", "", "", {"print only the names, one per line", "imprime solo los nombres, uno por línea"}},
      {"--details",
       "",
       "",
       {"print the whole descriptions of scenarios", "imprime enteras las descripciones de los escenarios"}}};
  command.examples = {
      {"list protocols", {"what a node can run", "lo que puede ejecutar un nodo"}},
      {"list scenarios bank", {"scenarios about a bank", "escenarios sobre un banco"}},
      {"list scenarios split brain", {"by a term of the field", "por un término de la materia"}},
      {"list faults",
       {"faults and other steps of a timeline", "fallos y otros pasos de una línea de tiempo"}},
      {"list all gossip", {"a word in every list", "una palabra en todas las listas"}}};
  command.choices = list_words();
  command.most_words = kAnyNumber;
  command.act = list;
  return command;
}

}  // namespace netsplit::cli
