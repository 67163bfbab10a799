// netsplit decide: what the split brain resolvers of a live cluster would do, from what its nodes answer.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"
#include "sim/base/text.hpp"
#include "sim/base/word_names.hpp"
#include "sim/cli/cluster/decide_input.hpp"
#include "sim/cli/describe/field_words.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/clusters/decide.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kDecideAnd{" and ", " y "};
constexpr Text kDecideAllReachable{"every member is reachable, so there is nothing to decide",
                                   "todos los miembros son alcanzables, así que no hay nada que decidir"};
constexpr Text kDecideNobodyDown{"no member shuts down", "no se apaga ningún miembro"};
constexpr Text kDecideAllDown{"all members shut down", "se apagan todos los miembros"};
constexpr Text kDecideDownsOthers{"it removes {0} from the cluster", "expulsa del clúster a {0}"};
constexpr Text kDecideGoDown{"{0} {1:shuts|shut} down", "{1:se apaga|se apagan} {0}"};
constexpr Text kDecideMembers{"{0} {0:member|members}: {1}.", "{0} {0:miembro|miembros}: {1}."};
constexpr Text kDecideOldest{" Oldest: {0}.", " El más antiguo: {0}."};
constexpr Text kDecideOldestUp{" Oldest of those that are up: {0}.",
                               " El más antiguo de los que están Up: {0}."};
constexpr Text kDecideLowest{" Lowest address (matters in a tie): {0}.",
                             " La dirección de red más baja, que sirve para desempatar, es la de «{0}»."};
constexpr Text kDecideNobodyLives{"No member survives.", "No sigue en marcha ningún miembro."};
constexpr Text kDecideOneCluster{"{0} {1:survives|survive} as one cluster",
                                 "{1:Sigue|Siguen} en marcha {0}, en un solo clúster"};
constexpr Text kDecideByLease{", if this side gets the lease. It asks for the lease first",
                              ", si este lado consigue la concesión. Es el primero en pedirla"};
constexpr Text kDecideOneOf{
    "One side survives, the one that gets the lease: {0}. Both sides ask for it after the same delay.",
    "Sigue en marcha un solo lado, el que consiga la concesión: {0}. Los dos la piden tras la misma espera."};
constexpr Text kDecideBesidesOneOf{
    "Split brain: {0} survive, and so does the side that gets the lease: {1}. That makes {2} clusters.",
    "Cerebro dividido: siguen en marcha {0}, y también el lado que consiga la concesión: {1}. Son "
    "{2} clústeres."};
constexpr Text kDecideSplitBrain{"Split brain: {1} clusters survive, {0}.",
                                 "Cerebro dividido: siguen en marcha {1} clústeres, {0}."};
constexpr Text kDecideOtherSide{"The other side", "El otro lado"};
constexpr Text kDecideNode{"Node {}", "El nodo {}"};
constexpr Text kDecideReaches{"reaches {{{0}}}", "tiene contacto con {{{0}}}"};
constexpr Text kDecideReachesNot{"reaches {{{0}}}, but not {{{1}}}",
                                 "tiene contacto con {{{0}}}, pero no con {{{1}}}"};
constexpr Text kDecideWithoutLease{"without the lease", "sin la concesión"};
constexpr Text kDecideWithLease{"with the lease", "con la concesión"};
constexpr Text kDecideAssumedSeen{"within each side, all members have the same view of the cluster",
                                  "dentro de cada lado, todos los miembros ven lo mismo"};
constexpr Text kDecideAssumedAges{
    "the files name the oldest member, but not the order of the others",
    "los archivos indican el miembro más antiguo, pero no el orden de los demás"};
constexpr Text kDecideAssumedAgesUp{"the files name only the oldest of the members that are Up",
                                    "los archivos solo indican el más antiguo de los miembros que están Up"};
constexpr Text kDecideAssumedNoAges{"the files do not name the oldest member",
                                    "los archivos no indican el miembro más antiguo"};
constexpr Text kDecideAssumedOtherSide{
    "the unreachable members are alive, and reach each other but no member of this side",
    "los miembros inalcanzables están vivos, y se alcanzan entre sí pero a ninguno de este lado"};
constexpr Text kDecideOr{" or ", " o "};
constexpr Text kDecideHangs{"It depends on which member is the oldest. {0}.",
                            "Depende de qué miembro es el más antiguo. {0}."};
constexpr Text kDecideAgesNotSaid{"The file does not contain this information",
                                  "El archivo no contiene ese dato"};
constexpr Text kDecideMayBeOlder{
    "{0} {1:is|are} leaving, and may be older than {2}, the oldest member that is up",
    "{0} {1:está|están} de salida, y {1:puede ser más antiguo|pueden ser más antiguos} que {2}, el "
    "más antiguo de los que están Up"};
constexpr Text kDecideIfOldest{"If it is {0}:", "Si es {0}:"};
constexpr Text kDecideThen{"{0} and then {1}", "{0} y después {1}"};
constexpr Text kDecideLeftOut{"Left out: {0}.", "Queda fuera: {0}."};
constexpr Text kDecideWaits{
    "Each side waits until its view of the members has been stable for {} s, and then decides.{}",
    "Cada lado toma la decisión una vez que su visión de los miembros lleva {} s sin cambiar.{}"};
constexpr Text kDecideByDefault{" 20 s is the default of the setting stable-after.",
                                " Es el valor por defecto del ajuste stable-after."};
constexpr Text kDecideLogged{"In the log, {}.", "En el registro, {}."};
constexpr Text kDecideAssumed{"Assumed: {}.", "Supuestos: {}."};

using clusters::ChosenStrategy;
using clusters::ElderChoices;
using clusters::LiveCluster;
using clusters::Outlook;
using clusters::PossibleOutlook;
using clusters::SideRuling;

/// "a b c"; "-" for nobody.
std::string names(const LiveCluster& cluster, const NodeSet& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : " ") + printable(cluster.short_name(node));
  return text.empty() ? "-" : text;
}

/// Names as they stand in a sentence: in quotes, if a name of this cluster reads as a word.
std::vector<std::string> in_sentence(const LiveCluster& cluster, const NodeSet& nodes, Language language) {
  bool is_like_word = false;
  for (std::uint32_t n = 0; n < cluster.size() && language == Language::spanish && !is_like_word; ++n)
    is_like_word = reads_as_word(cluster.short_name(NodeId{n}), language);
  std::vector<std::string> names;
  for (const NodeId node : nodes) {
    const std::string name = printable(cluster.short_name(node));
    names.push_back(is_like_word ? "«" + name + "»" : name);
  }
  return names;
}

/// "a, b and c".
std::string list(const std::vector<std::string>& parts, const Text& last, Language language) {
  std::string text;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (i != 0) text += i + 1 == parts.size() ? std::string(last.in(language)) : ", ";
    text += parts[i];
  }
  return text;
}
std::string list(const LiveCluster& cluster, const NodeSet& nodes, Language language) {
  return list(in_sentence(cluster, nodes, language), kDecideAnd, language);
}

std::string fate(const LiveCluster& cluster, const SideRuling& side, const NodeSet& down, Language language) {
  if (side.unreached.empty()) return std::string(kDecideAllReachable.in(language));
  const NodeSet own = set_intersection(down, side.reached), others = set_intersection(down, side.unreached);
  if (down.empty()) return std::string(kDecideNobodyDown.in(language));
  if (own == side.reached && others == side.unreached) return std::string(kDecideAllDown.in(language));
  if (own.empty())
    return format(language, kDecideDownsOthers, list(cluster, others, language), others.size());
  return format(language, kDecideGoDown, list(cluster, down, language), down.size());
}

/// Lines within the page, `indent` columns in; those after the first a little more.
std::string wrapped(const std::string& text, std::size_t indent = 0) {
  const std::string first(indent, ' '), next = "\n" + first + "  ";
  return fmt::format("{}{}\n", first, fmt::join(lines_within(text, kPageWidth - indent - 2), next));
}

std::string head(const LiveCluster& cluster, Language language) {
  NodeSet all;
  for (std::uint32_t n = 0; n < cluster.size(); ++n) all.push_back(NodeId{n});
  std::string line = format(language, kDecideMembers, cluster.size(), names(cluster, all));
  if (const auto oldest = cluster.oldest())
    line += format(language, cluster.of_unknown_age("").empty() ? kDecideOldest : kDecideOldestUp,
                   printable(cluster.short_name(*oldest)));
  // Resolvers look for it among the members that they count.
  if (const NodeSet counted = cluster.around(""); !counted.empty())
    line += format(language, kDecideLowest, printable(cluster.short_name(counted.front())));
  return wrapped(line);
}

/// "a b | c d e".
std::string side_by_side(const LiveCluster& cluster, const std::vector<NodeSet>& groups) {
  std::string all;
  for (const NodeSet& group : groups) all += (all.empty() ? "" : " | ") + names(cluster, group);
  return all;
}

/// The members that shut down for certain.
NodeSet gone(const Outlook& outlook) {
  NodeSet all;
  if (outlook.by_lease || !outlook.contenders.empty()) return all;
  for (const SideRuling& side : outlook.sides) all = set_union(all, side.goes());
  for (const NodeSet& group : outlook.clusters) all = set_difference(all, group);
  return all;
}

/// The answer: which members survive, in how many clusters, and who shuts down.
std::string together(const LiveCluster& cluster, const Outlook& outlook, Language language) {
  const auto& groups = outlook.clusters;
  if (!outlook.contenders.empty()) {
    const std::string one_of = side_by_side(cluster, outlook.contenders);
    return groups.empty() ? format(language, kDecideOneOf, one_of)
                          : format(language, kDecideBesidesOneOf, side_by_side(cluster, groups), one_of,
                                   groups.size() + 1);
  }
  if (groups.empty()) return std::string(kDecideNobodyLives.in(language));
  if (groups.size() > 1)
    return format(language, kDecideSplitBrain, side_by_side(cluster, groups), groups.size());
  std::string text =
      format(language, kDecideOneCluster, list(cluster, groups[0], language), groups[0].size());
  if (outlook.by_lease) text += format(language, kDecideByLease);
  text += ".";
  if (const NodeSet down = gone(outlook); !down.empty()) {
    std::string also = format(language, kDecideGoDown, list(cluster, down, language), down.size());
    if (language == Language::spanish) also[0] = 'S';
    text += " " + also + ".";
  }
  return text;
}

/// Each side with the members that it reaches and what it decides, and why. With a lease, also what it would
/// do if the lease went the other way.
std::string sides(const LiveCluster& cluster, const Outlook& outlook, std::size_t indent, Language language) {
  const auto set = [&](const NodeSet& nodes) {
    std::vector<std::string> all;
    for (const NodeId node : nodes) all.push_back(printable(cluster.short_name(node)));
    return fmt::format("{}", fmt::join(all, ", "));
  };
  std::string text;
  for (const SideRuling& side : outlook.sides) {
    const std::string who = side.answer ? format(language, kDecideNode,
                                                 set({*cluster.find(cluster.answers()[*side.answer].self)}))
                                        : std::string(kDecideOtherSide.in(language));
    const Text& reaches = side.unreached.empty() ? kDecideReaches : kDecideReachesNot;
    text +=
        wrapped(who + " " + format(language, reaches, set(side.reached), set(side.unreached)) + ":", indent);
    std::string decision = fate(cluster, side, side.goes(), language);
    if (side.is_contender) decision.insert(0, std::string(kDecideWithLease.in(language)) + ": ");
    if (!side.unreached.empty()) decision.insert(0, side.ruling.because.in(language) + "; ");
    text += wrapped(decision, indent + 2);
    if (side.unreached.empty() || !side.down_without_lease) continue;
    const Text& otherwise = side.is_refused ? kDecideWithLease : kDecideWithoutLease;
    text += wrapped(std::string(otherwise.in(language)) + ": " +
                        fate(cluster, side, side.is_refused ? side.down : *side.down_without_lease, language),
                    indent + 2);
  }
  return text;
}

/// Whether every answer names the oldest of those that the strategy counts.
bool knows_oldest(const LiveCluster& cluster, const ChosenStrategy& strategy) {
  for (std::size_t i = 0; i < cluster.answers().size(); ++i)
    if (!cluster.oldest_up(i, strategy.role)) return false;
  return true;
}

/// Tells why the answers leave open who is the oldest.
std::string open_question(const LiveCluster& cluster, const ChosenStrategy& strategy, Language language) {
  if (!knows_oldest(cluster, strategy)) return format(language, kDecideHangs, kDecideAgesNotSaid);
  const NodeSet leaving = cluster.of_unknown_age(strategy.role);
  return format(language, kDecideHangs,
                format(language, kDecideMayBeOlder, list(cluster, leaving, language), leaving.size(),
                       printable(cluster.short_name(*cluster.oldest_up(0, strategy.role)))));
}

/// "a or b"; where more hangs on it, "a and then b or c".
std::string condition(const LiveCluster& cluster, const PossibleOutlook& one,
                      const std::vector<PossibleOutlook>& all, Language language) {
  const auto leads_elsewhere = [&](NodeId oldest) {
    return std::count_if(all.begin(), all.end(), [&](const PossibleOutlook& other) {
             return std::any_of(other.elders.begin(), other.elders.end(), [&](const ElderChoices& choices) {
               return choices.front().front() == oldest;
             });
           }) > 1;
  };
  // The members that are enough to know, and those with whom the next oldest counts too.
  NodeSet alone;
  std::map<NodeSet, NodeSet> followed;
  for (const ElderChoices& choices : one.elders) {
    const bool has_next = choices.size() > 1 && leads_elsewhere(choices.front().front());
    NodeSet& nodes = has_next ? followed[choices[0]] : alone;
    nodes = set_union(nodes, choices[has_next ? 1 : 0]);
  }
  const auto names_of = [&](const NodeSet& nodes) {
    std::vector<std::string> names;
    for (const NodeId node : nodes) names.push_back(printable(cluster.short_name(node)));
    return names;
  };
  std::vector<std::string> parts = names_of(alone);
  for (const auto& [first, next] : followed)
    parts.push_back(format(language, kDecideThen, list(names_of(first), kDecideOr, language),
                           list(names_of(next), kDecideOr, language)));
  return format(language, kDecideIfOldest, list(parts, kDecideOr, language));
}

/// What stands once below the pages of all strategies.
struct Notes {
  /// What was taken for granted, each thing once.
  std::vector<std::string> assumed;
  /// There is something to decide.
  bool any_split = false;
};

/// Ages are mentioned only if there are several possible outcomes, which differ by who is the oldest.
void add_assumptions(const LiveCluster& cluster, const std::vector<PossibleOutlook>& possible,
                     const ChosenStrategy& strategy, Language language, std::vector<std::string>& once) {
  const Text& ages = !knows_oldest(cluster, strategy)                ? kDecideAssumedNoAges
                     : cluster.of_unknown_age(strategy.role).empty() ? kDecideAssumedAges
                                                                     : kDecideAssumedAgesUp;
  std::vector<std::string> all;
  // First, for nothing else that is assumed is as often wrong: they may have crashed.
  for (const SideRuling& side : possible.front().outlook.sides)
    if (!side.answer) all.emplace_back(kDecideAssumedOtherSide.in(language));
  all.emplace_back(kDecideAssumedSeen.in(language));
  if (possible.size() > 1) all.emplace_back(ages.in(language));
  for (const auto& answer : cluster.answers())
    for (const UserText& text : answer.assumed) all.push_back(text.in(language));
  for (const UserText& text : strategy.filled_in) all.push_back(text.in(language));
  for (std::string& text : all)
    if (std::find(once.begin(), once.end(), text) == once.end()) once.push_back(std::move(text));
}

/// What comes of one strategy, and what each side does. Adds what was assumed.
std::string page(const LiveCluster& cluster, const ChosenStrategy& strategy, Language language,
                 Notes& notes) {
  const std::vector<PossibleOutlook> possible = clusters::possible_outlooks(cluster, strategy);
  const bool is_open = possible.size() > 1;
  const std::size_t indent = is_open ? 2 : 0;
  std::string text = is_open ? wrapped(open_question(cluster, strategy, language)) : "";
  for (const PossibleOutlook& one : possible) {
    if (is_open) text += wrapped(condition(cluster, one, possible, language));
    const bool split = std::any_of(one.outlook.sides.begin(), one.outlook.sides.end(),
                                   [](const SideRuling& s) { return !s.unreached.empty(); });
    notes.any_split = notes.any_split || split;
    if (split) text += wrapped(together(cluster, one.outlook, language), indent);
    text += sides(cluster, one.outlook, indent + 2, language);
  }
  add_assumptions(cluster, possible, strategy, language, notes.assumed);
  return text;
}

int decide(const Arguments& arguments, const Terminal& terminal) {
  const Language language = terminal.language;
  const auto [cluster, logged, chosen, settings, stable_after] = read_decide_input(arguments, terminal);
  const bool all = chosen.empty();
  const std::vector<std::string> asked =
      all ? clusters::strategy_names(terminal.programs) : std::vector{chosen};
  std::vector<ChosenStrategy> strategies;
  Problems problems, left_out;
  for (const std::string& name : asked) {
    Problems own;
    auto strategy = clusters::choose_strategy(name, settings, cluster, own, terminal.programs);
    // Of all strategies, those that need to be told more are not a mistake.
    if (own.has_errors()) (all ? left_out : problems).add(own);
    else if (strategy) strategies.push_back(std::move(*strategy));
  }
  if (problems.has_errors()) throw BadInput(std::move(problems));
  for (const UserText& decision : logged)
    print(terminal, wrapped(printable(format(language, kDecideLogged, decision))) + "\n");
  Notes notes;
  for (const ChosenStrategy& strategy : strategies) {
    if (all) print(terminal, strategy.name + "\n");
    print(terminal, page(cluster, strategy, language, notes) + (all ? "\n" : ""));
  }
  if (notes.any_split)
    print(terminal,
          wrapped(format(language, kDecideWaits, number_text(stable_after.value_or(20), 6, language),
                         stable_after ? Text{} : kDecideByDefault)));
  print(terminal,
        wrapped(format(language, kDecideAssumed, fmt::format("{}", fmt::join(notes.assumed, "; ")))));
  print(terminal, head(cluster, language));
  for (const Problem& problem : left_out.sorted())
    print(terminal, wrapped(format(language, kDecideLeftOut, problem.message)));
  return exit_code::as_stated;
}

}  // namespace

Command decide_command() {
  Command command;
  command.word = "decide";
  command.about = {"Predict which side of an Akka or Pekko cluster survives a partition.",
                   "Predice qué lado de un clúster de Akka o Pekko sigue en marcha tras una partición."};
  command.usage = "FILE… [flags]";
  command.more = {
      "FILE contains what a node answers to GET /cluster/members on its management port (default: "
      "8558 in Akka, 7626 in Pekko), or the output of akka-cluster cluster-status. Use - for standard input. Give one file "
      "from each side: then the result shows whether both sides survive, or none. With a single file, "
      "the other side is assumed to be alive and not divided itself. FILE can also contain a log line \"SBR took decision\", or be that line in quotes.",
      "FILE contiene lo que un nodo responde a GET /cluster/members en su puerto de gestión (por "
      "defecto, 8558 en Akka y 7626 en Pekko), o la salida de akka-cluster cluster-status. Use - para la entrada estándar. Dé "
      "un archivo de cada lado: así el resultado muestra si siguen en marcha los dos o ninguno. Con un "
      "solo archivo se supone que el otro lado está vivo y no está dividido. FILE también puede contener una línea \"SBR took decision\" de un registro, o ser esa línea entre comillas."};
  command.flags = {{"--strategy",
                    "-s",
                    "NAME",
                    {"the strategy of the cluster: keep-majority, static-quorum, …",
                     "la estrategia del clúster: keep-majority, static-quorum, …"}},
                   {"--all", "", "", {"compare all strategies", "compara todas las estrategias"}},
                   {"--set",
                    "",
                    "NAME=VALUE",
                    {"change a setting of the strategy: quorum-size=3, role=core (repeatable)",
                     "cambia un ajuste de la estrategia: quorum-size=3, role=core (se puede repetir)"},
                    true}};
  for (const Flag& flag : config_flags()) command.flags.push_back(flag);
  command.examples = {
      {"decide --strategy keep-majority docs/examples/members/a.json docs/examples/members/c.json",
       {"one file from each side", "un archivo de cada lado"}},
      {"decide --all docs/examples/members/a.json",
       {"all strategies, from a single file", "todas las estrategias, con un solo archivo"}}};
  command.least_words = 1;
  command.most_words = kAnyNumber;
  command.act = decide;
  return command;
}

}  // namespace netsplit::cli
