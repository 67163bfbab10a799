// netsplit show FILE --at T: what nodes know at a moment of a run.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/describe/field_words.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/sequence/sequence.hpp"
#include "sim/story/inspect.hpp"
#include "sim/words/view_text.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kShowAtMissing{"the moment is missing", "falta el momento"};
constexpr Text kShowAtHint{"write a time from the start of the run: --at 45s",
                           "escriba un tiempo desde el inicio de la ejecución: --at 45s"};
constexpr Text kShowAtBad{"{} is not a time", "{} no es un tiempo"};
constexpr Text kShowAtLate{"{0} is after the end of the run, {1}",
                           "{0} es después del final de la ejecución, {1}"};
constexpr Text kShowNodeHint{"write a node or a set of nodes: --node c, --node a..c",
                             "escriba un nodo o un conjunto de nodos: --node c, --node a..c"};
constexpr Text kShowManyNodes{"the scenario has {} nodes, too many to show them all",
                              "el escenario tiene {} nodos, demasiados para mostrarlos todos"};
constexpr Text kShowOutOfEvents{"the run was stopped before, at {0}, after {1} {1:event|events}",
                                "la ejecución se detuvo antes, a los {0}, tras {1} {1:evento|eventos}"};
constexpr Text kShowAbsent{"absent", "ausente"};
constexpr Text kShowDown{"down, and its memory is lost", "caído, y su memoria se ha perdido"};
constexpr Text kShowPaused{"paused", "en pausa"};
constexpr Text kShowUp{"running", "en marcha"};
constexpr Text kShowClock{"clock {}", "reloj {}"};
constexpr Text kShowAhead{"{} ahead", "{} adelantado"};
constexpr Text kShowBehind{"{} behind", "{} atrasado"};
constexpr Text kShowWall{"wall clock {}", "hora {}"};
constexpr Text kShowWentDown{"went down {0:once|{0} times}", "cayó {0:una vez|{0} veces}"};
constexpr Text kShowMoved{"changed its address {0:once|{0} times}",
                          "cambió de dirección {0:una vez|{0} veces}"};
constexpr Text kShowParked{"{} {0:event waits|events wait}", "{} {0:evento espera|eventos esperan}"};
constexpr Text kShowNotRunning{"not running", "no se ejecuta"};
constexpr Text kShowSet{"set", "ajuste"};
constexpr Text kShowPreset{"{1}. Default: {0}", "{1}. Por defecto, {0}"};
constexpr Text kShowField{"field", "campo"};
constexpr Text kShowRowsBefore{"… {} earlier {0:row|rows}", "… {} {0:fila anterior|filas anteriores}"};
constexpr Text kShowRowsLeft{"… and {} more", "… y {} más"};
constexpr Text kShowTimer{"timer", "temporizador"};
constexpr Text kShowNext{"in {}", "en {}"};
constexpr Text kShowOverdue{"due", "vencido"};
constexpr Text kShowEvery{"every {}", "cada {}"};
constexpr Text kShowOnce{"once", "una vez"};
constexpr Text kShowFormatNobody{"no node of this scenario can answer to real programs",
                                 "ningún nodo de este escenario puede responder a programas reales"};
constexpr Text kShowFormatUnknown{"no node of this scenario answers as {}",
                                  "ningún nodo de este escenario responde como {}"};
constexpr Text kShowFormatNotThere{"{0} runs no protocol that answers as {1}",
                                   "{0} no ejecuta ningún protocolo que responda como {1}"};
constexpr Text kShowAnswersNotDown{"the node is down at that moment, so it would not answer",
                                   "el nodo está caído en ese momento, así que no respondería"};
constexpr Text kShowAnswersNotPaused{"the node is paused at that moment, so it would not answer",
                                     "el nodo está en pausa en ese momento, así que no respondería"};
constexpr Text kShowAnswersNotStopped{
    "«{0}» is stopped on this node at that moment, so it would not answer",
    "«{0}» está parado en este nodo en ese momento, así que no respondería"};
constexpr Text kShowNoCentres{
    "these roles are left out: {}. In Pekko and Akka, names with dc- mean data centres, and "
    "membership has only one",
    "estos roles quedan fuera: {}. En Pekko y Akka, los nombres con dc- son centros de datos, y "
    "membership tiene solo uno"};
constexpr Text kShowOneNode{"--as needs a single node, not {}", "--as necesita un solo nodo, no {}"};
constexpr Text kShowInAll{" … ({} in all)", " … ({} en total)"};
constexpr Text kShowHead{"Node {0} at {1}: {2}\n", "Nodo {0} a los {1}: {2}\n"};
constexpr Text kShowMoreDetails{"Add --details to see timers, settings, tables and logs.\n",
                                "Añada --details para ver temporizadores, ajustes y tablas.\n"};

/// Without --node, a scenario of at most so many nodes is shown whole.
constexpr std::size_t kSmall = 12;
/// Larger numbers are digests, which only a comparison needs.
constexpr std::int64_t kLeastDigest = 1'000'000'000'000'000;
/// Rows that are shown of a table, log or placement.
constexpr std::size_t kMostRows = 20;

SimTime moment_of(const Arguments& arguments, const Blueprint& blueprint) {
  const auto text = arguments.value("--at");
  if (!text) throw BadInput("--at", say(kShowAtMissing), say(kShowAtHint));
  const auto parsed = parse_quantity(*text, {.wanted = Unit::duration, .allow_negative = false});
  if (!parsed.has_value()) throw BadInput("--at", say(kShowAtBad, shown(*text)), say(kShowAtHint));
  const SimTime at{duration_of(parsed.value())};
  if (at > blueprint.end())
    throw BadInput("--at", say(kShowAtLate, shown(*text), to_text(to_quantity(blueprint.scenario.length))));
  return at;
}

NodeSet nodes_of(const Arguments& arguments, const Blueprint& blueprint) {
  NodeSet nodes;
  const NodeNames names = node_names(blueprint.scenario);
  for (const std::string& text : arguments.values("--node"))
    nodes = set_union(nodes, sequence::read_nodes(text, "--node", blueprint));
  if (!nodes.empty()) return nodes;
  if (names.size() > kSmall) throw BadInput("--node", say(kShowManyNodes, names.size()), say(kShowNodeHint));
  for (std::uint32_t n = 0; n < names.size(); ++n) nodes.push_back(NodeId{n});
  return nodes;
}

/// All at or before the moment has happened.
void play_until(Simulation& simulation, SimTime at, Language language) {
  try {
    if (simulation.run(~std::uint64_t{0}, at) != Simulation::State::out_of_events) return;
  } catch (const CheckFailed& error) {
    throw RunFailed(locate_failure(simulation, error));
  }
  throw BadInput("--at", say(kShowOutOfEvents, duration_text(simulation.now().time_since_epoch(), language),
                             count_text(static_cast<std::int64_t>(simulation.counters().events))));
}

/// A parameter as it is set: like value_words(), with the names of nodes.
std::string setting_words(const FieldInfo& field, const FieldValue& value, const Blueprint& blueprint,
                          Language language) {
  if (field.type == FieldType::node) return words_of(to_value(field, value, blueprint), blueprint, language);
  if (field.type == FieldType::nodes)
    return "{" + short_nodes(to_value(field, value, blueprint).nodes, blueprint) + "}";
  if (field.type != FieldType::choice) return value_words(field, value);
  const ChosenValue& chosen = *std::get<std::shared_ptr<const ChosenValue>>(value);
  const ChoiceInfo& choice = field.choices[chosen.alternative];
  std::string inside;
  for (const auto& [position, inner] : chosen.fields)
    inside += (inside.empty() ? "" : ", ") + choice.fields[position].name + "=" +
              setting_words(choice.fields[position], inner, blueprint, language);
  return inside.empty() ? choice.name : choice.name + "(" + inside + ")";
}

/// The summary of a node includes its tables of keys and values, unless they are empty.
bool has_summary(const LayerState::View& view) {
  return view.view->columns.size() == 2 && !view.rows.rows().empty();
}

class Shower {
 public:
  Shower(const Simulation& simulation, Language language)
      : simulation_(simulation), blueprint_(simulation.blueprint()), language_(language) {}

  /// A row for each layer: its fields, and the beginning of tables with two columns.
  std::string summary(NodeId node) const {
    const NodeState state = inspect(simulation_, node);
    Rows rows;
    for (const LayerState& layer : state.layers) {
      std::vector<std::string> parts;
      if (!layer.runs) parts.push_back(in(kShowNotRunning));
      for (const LayerState::Field& f : layer.fields)
        if (f.value.type != ValueType::number || f.value.number < kLeastDigest)
          parts.push_back(f.field->name + ": " + words_of(f.value, blueprint_, language_));
      for (const LayerState::View& view : layer.views)
        if (has_summary(view)) parts.push_back(summary(view));
      rows.push_back({layer.name, fmt::format("{}", fmt::join(parts, "; "))});
    }
    return head(state, false) + table(rows, 2, kPageWidth);
  }

  /// Explains the numbers and tables in the summaries of these nodes. Sets and flags explain themselves.
  std::string legend(const NodeSet& nodes) const {
    Rows rows;
    const auto add = [&](const std::string& name, const Text& help) {
      std::vector<std::string> row{name, in(help)};
      if (std::find(rows.begin(), rows.end(), row) == rows.end()) rows.push_back(std::move(row));
    };
    for (const NodeId node : nodes)
      for (const LayerState& layer : inspect(simulation_, node).layers) {
        for (const LayerState::Field& f : layer.fields)
          if (f.value.type == ValueType::number && f.value.number < kLeastDigest)
            add(f.field->name, f.field->help);
        for (const LayerState::View& view : layer.views)
          if (has_summary(view)) add(view.view->name, view.view->help);
      }
    return rows.empty() ? "" : "\n" + table(rows, 2, kPageWidth) + "\n";
  }

  std::string page(NodeId node) const {
    const NodeState state = inspect(simulation_, node);
    std::string text = head(state, true);
    for (const LayerState& layer : state.layers) text += page(state, layer);
    return text;
  }

 private:
  std::string in(const Text& text) const { return std::string(text.in(language_)); }
  template <class... A>
  std::string in(const Text& text, const A&... arguments) const {
    return format(language_, text, arguments...);
  }
  std::string in(Duration d) const { return duration_text(d, language_); }

  /// "Node c at 45 s: paused, 12 events wait".
  std::string head(const NodeState& state, bool is_detailed) const {
    return in(kShowHead, blueprint_.node_name(state.node), in(simulation_.now().time_since_epoch()),
              condition(state, is_detailed));
  }

  /// "registers: key 0 = 292, key 1 = 407 … (16 in all)". Requires two columns.
  std::string summary(const LayerState::View& view) const {
    constexpr std::size_t kPairs = 4;
    const auto& rows = view.rows.rows();
    const std::size_t all = rows.size() + view.rows.left_out();
    std::string text;
    for (std::size_t r = 0; r < std::min(rows.size(), kPairs); ++r)
      text += (r == 0 ? "" : ", ") + view.view->columns[0].name + " " +
              cell_text(rows[r][0], blueprint_, language_) + " = " +
              cell_text(rows[r][1], blueprint_, language_);
    return view.view->name + ": " + text + (all > kPairs ? in(kShowInAll, all) : "");
  }

  std::string condition(const NodeState& s, bool is_detailed) const {
    std::string text = in(s.status == NodeStatus::absent ? kShowAbsent
                          : s.status == NodeStatus::down ? kShowDown
                          : s.is_paused                  ? kShowPaused
                                                         : kShowUp);
    const auto add = [&](const std::string& part) { text += ", " + part; };
    const Duration passed = simulation_.now().time_since_epoch(), local = s.clock.time_since_epoch();
    std::string clock = in(kShowClock, in(local));
    if (local > passed) clock += " (" + in(kShowAhead, in(local - passed)) + ")";
    if (local < passed) clock += " (" + in(kShowBehind, in(passed - local)) + ")";
    if (is_detailed || local != passed) add(clock);
    if (s.wall.time_since_epoch() != local) add(in(kShowWall, in(s.wall.time_since_epoch())));
    if (s.incarnation > 0) add(in(kShowWentDown, s.incarnation));
    if (s.address > 0) add(in(kShowMoved, s.address));
    if (s.parked > 0) add(in(kShowParked, count_text(static_cast<std::int64_t>(s.parked))));
    return text;
  }

  std::string page(const NodeState& node, const LayerState& layer) const {
    std::string head = "  " + layer.name;
    if (layer.name != layer.protocol->name) head += " (" + layer.protocol->name + ")";
    if (!layer.runs) head += "  " + in(kShowNotRunning);
    Rows rows;
    for (const LayerState::Parameter& p : layer.parameters) {
      const std::string value = setting_words(*p.field, p.value, blueprint_, language_),
                        preset = setting_words(*p.field, p.preset, blueprint_, language_);
      if (value == preset && !p.field->required) continue;
      const std::string help = in(p.field->help);
      rows.push_back(
          {in(kShowSet), p.field->name, value, p.field->required ? help : in(kShowPreset, preset, help)});
    }
    for (const LayerState::Field& f : layer.fields)
      rows.push_back(
          {in(kShowField), f.field->name, words_of(f.value, blueprint_, language_), in(f.field->help)});
    const std::size_t shown = std::min(layer.timers.size(), kMostRows);
    for (std::size_t i = 0; i < shown; ++i) rows.push_back(row_of(node, layer.timers[i]));
    if (const std::size_t more = layer.timers.size() - shown; more != 0)
      rows.push_back({in(kShowTimer), in(kShowRowsLeft, more), "", ""});
    std::string text = head + "\n" + table(rows, 4, kPageWidth);
    for (const LayerState::View& view : layer.views) text += page(view);
    return text;
  }

  /// "    members: the members of its cluster (3)", and below it the rows, under the columns' names.
  std::string page(const LayerState::View& view) const {
    std::size_t shown = std::min(view.rows.rows().size(), kMostRows);
    const std::size_t all = view.rows.rows().size() + view.rows.left_out();
    std::string text = fmt::format("    {}: {} ({})\n", view.view->name, in(view.view->help), all);
    for (const ViewReach& reach : view.rows.reaches())
      text += fmt::format("      {}\n", reach_text(reach, blueprint_, language_));
    if (shown == 0) return text;
    Rows rows(1);
    for (const ViewColumn& column : view.view->columns) rows.front().push_back(column.name);
    // The end of a log is what is new in it.
    std::size_t r = view.view->kind == ViewKind::log ? view.rows.rows().size() - shown : 0;
    for (; shown > 0; --shown, ++r) {
      rows.emplace_back();
      for (const Value& cell : view.rows.rows()[r])
        rows.back().push_back(cell_text(cell, blueprint_, language_));
    }
    const std::size_t left = all - (rows.size() - 1);
    const bool is_end = view.view->kind == ViewKind::log;
    if (left > 0 && is_end) text += "      " + in(kShowRowsBefore, left) + "\n";
    text += table(rows, 6);
    if (left > 0 && !is_end) text += "      " + in(kShowRowsLeft, left) + "\n";
    return text;
  }

  std::vector<std::string> row_of(const NodeState& node, const LayerState::Timer& timer) const {
    const Duration left = timer.deadline - node.clock;
    return {in(kShowTimer), timer.name + about(timer.about),
            left > Duration{0} ? in(kShowNext, in(left)) : in(kShowOverdue),
            timer.period > Duration{0} ? in(kShowEvery, in(timer.period)) : in(kShowOnce)};
  }

  /// A timer may be about a node, or about a number of its author's.
  std::string about(About about) const {
    if (about.none()) return "";
    return about.value < blueprint_.scenario.node_count() ? " " + blueprint_.node_name(about.node())
                                                          : fmt::format(" {}", about.value);
  }

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  Language language_;
};

Json json_of(const AnswerTree& answer) {
  if (answer.kind == AnswerTree::Kind::text) return answer.text;
  Json json = answer.kind == AnswerTree::Kind::list ? Json::array() : Json::object();
  for (std::size_t i = 0; i < answer.entries.size(); ++i) {
    if (answer.kind == AnswerTree::Kind::list) json.push(json_of(answer.entries[i]));
    else json[answer.names[i]] = json_of(answer.entries[i]);
  }
  return json;
}

/// The layer that answers. Throws BadInput where nobody does.
LayerId layer_for(const std::string& wanted, NodeId node, const Blueprint& blueprint) {
  const std::vector<std::string> formats = answer_formats(blueprint);
  if (formats.empty()) throw BadInput("--as", say(kShowFormatNobody));
  if (std::find(formats.begin(), formats.end(), wanted) == formats.end()) {
    const auto near = nearest(wanted, std::span<const std::string>(formats));
    throw BadInput("--as", say(kShowFormatUnknown, shown(wanted)),
                   near ? say(sentence::did_you_mean, *near)
                        : say(sentence::flag_choices, fmt::format("{}", fmt::join(formats, ", "))));
  }
  const LayerId layer = answering_layer(blueprint, node, wanted);
  if (layer == kNoLayer) throw BadInput("--as", say(kShowFormatNotThere, blueprint.node_name(node), wanted));
  return layer;
}

std::string answer_text(const Simulation& simulation, NodeId node, LayerId layer, const std::string& format) {
  const Blueprint& blueprint = simulation.blueprint();
  const std::string& name = blueprint.node_name(node);
  if (!simulation.nodes().is_up(node)) throw BadInput(name, say(kShowAnswersNotDown));
  if (simulation.nodes().is_paused(node)) throw BadInput(name, say(kShowAnswersNotPaused));
  if (simulation.object(node, layer) == nullptr)
    throw BadInput(name, say(kShowAnswersNotStopped, blueprint.wiring->layers[layer.index()].name));
  return to_report_json(json_of(answer_of(simulation, node, format)));
}

/// Tells which groups and roles an answer cannot have among its roles.
void complain_of_centres(const Scenario& scenario, const Terminal& terminal) {
  std::vector<std::string> names;
  for (const Group& group : scenario.groups) {
    names.push_back(group.name);
    names.insert(names.end(), group.roles.begin(), group.roles.end());
  }
  std::sort(names.begin(), names.end());
  names.erase(std::unique(names.begin(), names.end()), names.end());
  names.erase(std::remove_if(names.begin(), names.end(),
                             [](const std::string& name) { return name.rfind("dc-", 0) != 0; }),
              names.end());
  if (!names.empty())
    complain(terminal, format(terminal.language, kShowNoCentres, fmt::format("{}", fmt::join(names, ", "))));
}

int show(const Arguments& arguments, const Terminal& terminal) {
  const Language language = terminal.language;
  const auto blueprint = load(arguments.words()[0], overrides_of(arguments), limits_of(arguments), terminal);
  if (const Problems advice = advice_for(*blueprint); !advice.empty()) complain(terminal, advice);
  const SimTime at = moment_of(arguments, *blueprint);
  const auto format = arguments.value("--as");
  const NodeSet nodes = nodes_of(arguments, *blueprint);
  if (format && nodes.size() != 1)
    throw BadInput("--as", say(kShowOneNode, list_nodes(nodes, *blueprint, language)));
  const LayerId layer = format ? layer_for(*format, nodes.front(), *blueprint) : kNoLayer;
  Simulation simulation(blueprint);
  play_until(simulation, at, language);
  if (format) {
    print_bytes(answer_text(simulation, nodes.front(), layer, *format));
    complain_of_centres(blueprint->scenario, terminal);
    return exit_code::as_stated;
  }
  std::string page;
  const Shower shower(simulation, language);
  const bool is_detailed = arguments.has("--details");
  for (const NodeId node : nodes) page += is_detailed ? shower.page(node) : shower.summary(node);
  if (!is_detailed) page += shower.legend(nodes) + std::string(kShowMoreDetails.in(language));
  print(terminal, page);
  return exit_code::as_stated;
}

}  // namespace

Command show_command() {
  Command command;
  command.word = "show";
  command.about = {"Print what nodes know at one moment of a run.",
                   "Muestra lo que saben los nodos en un momento de una ejecución."};
  command.usage = "FILE --at TIME [--node NODES] [flags]";
  command.more = {
      "Runs the scenario up to that moment, and prints the state of each node: whether it runs, and "
      "the fields of its protocols, from the bottom of the stack up. With --as it prints what a real "
      "node would answer, to be piped into another program. For pekko and akka that is the answer to "
      "GET /cluster/members on their management port.",
      "Ejecuta el escenario hasta ese momento y muestra el estado de cada nodo: si está en marcha, y "
      "los campos de sus protocolos, de abajo arriba en la pila. Con --as muestra lo que respondería "
      "un nodo real, para pasárselo a otro programa. Para pekko y akka es la respuesta a GET "
      "/cluster/members en su puerto de gestión."};
  command.flags = {{"--at",
                    "",
                    "TIME",
                    {"the moment, from the start of the run: 45s", "el momento, desde el inicio: 45s"}},
                   {"--node",
                    "-n",
                    "NODES",
                    {"the nodes: c, a..c (repeatable). Default: all, if there are at most 12",
                     "los nodos: c, a..c (se puede repetir). Por defecto, todos, si son como mucho 12"},
                    true},
                   {"--details",
                    "-v",
                    "",
                    {"add timers, changed settings, tables and logs, and explain each field",
                     "añade temporizadores, ajustes cambiados, tablas y registros, y explica cada campo"}},
                   {"--as",
                    "",
                    "FORMAT",
                    {"print what the node would answer to a program: pekko or akka",
                     "muestra lo que el nodo respondería a un programa: pekko o akka"}}};
  const std::vector<Flag> shared = scenario_flags();
  command.flags.insert(command.flags.end(), shared.begin(), shared.end());
  command.examples = {{"show scenarios/netsplits/two-halves.json --at 40s --node c",
                       {"one node, ten seconds after the cut", "un nodo, diez segundos después del corte"}},
                      {"show scenarios/netsplits/two-halves.json --at 40s --node a..c --lang es",
                       {"three nodes, in Spanish", "tres nodos, en español"}}};
  command.least_words = command.most_words = 1;
  command.act = show;
  return command;
}

}  // namespace netsplit::cli
