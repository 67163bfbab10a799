#include "sim/report/warnings/run_warnings.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "sim/base/say.hpp"
#include "sim/run/formation.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/untested.hpp"
#include "sim/words/drop_text.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kIdleLinkRules{"The link {0:rule|rules} {1} carried no message.",
                              "Por {0:la regla|las reglas} de enlaces {1} no pasó ningún mensaje."};
constexpr Text kIdleWithoutTopology{
    "Without \"topology\", every two nodes have a direct link. Add a topology to send messages through other nodes, or name the nodes that talk to each other.",
    "Sin \"topology\", cada par de nodos tiene un enlace directo. Añada una topología para que los mensajes pasen por otros nodos, o nombre los nodos que se comunican."};
constexpr Text kIdleWithTopology{"Messages take the shortest route. Check the nodes and the direction.",
                                 "Los mensajes siguen la ruta más corta. Revise los nodos y el sentido."};
constexpr Text kUndeliverable{
    "{0} {0:message|messages} could not be delivered. The first, from {1} to {2}, was {3}. {4}",
    "No se {0:pudo|pudieron} entregar {0} {0:mensaje|mensajes}. El primero, de {1} a {2}, {3}. {4}"};
constexpr Text kParcelUntaken{
    "{0} received \"{1}\", but no protocol above {2} takes it. Unless that node only relays, add the protocol to its stack.",
    "{0} recibió \"{1}\", pero ningún protocolo por encima de {2} lo recoge. Salvo que ese nodo solo retransmita, añada el protocolo a su pila."};
/// The drops that come from a scenario's configuration, with their remedies.
constexpr std::pair<Drop, Text> kDropRemedies[] = {
    {Drop::no_port,
     {"Change the target, or add the missing protocol there.",
      "Cambie el destino o añada allí el protocolo que falta."}},
    {Drop::too_big,
     {"Raise \"mtu\" or the format's limit, send less, or use a lane.",
      "Aumente \"mtu\" o el límite del formato, envíe menos datos o use un carril."}},
    {Drop::unknown_format,
     {"Let the target read that \"format\", or let a gateway translate in both directions.",
      "Haga que el destino lea ese \"format\", o que una pasarela traduzca en los dos sentidos."}},
    {Drop::no_route, {"Connect these nodes in \"topology\".", "Conecte estos nodos en \"topology\"."}}};
constexpr Text kFaultBeforeCluster{
    "«{0}» began at {1}, before the cluster had formed: {2} {3:was|were} not {4} yet. To test a formed cluster, begin it at {5} or later.",
    "«{0}» empezó a los {1}, antes de formarse el clúster: {2} aún no {3:estaba|estaban} en estado {4}. Para probar un clúster ya formado, haga que empiece a los {5} o después."};
constexpr Text kClusterNeverForms{
    "The cluster does not form in this run, even without splits and crashes: {0} never {1:becomes|become} {2}. Check the parameters of {3}, the network and \"length\".",
    "El clúster no llega a formarse en esta ejecución, ni siquiera sin cortes ni caídas: {0} nunca {1:pasa|pasan} al estado {2}. Revise los parámetros de {3}, la red y \"length\"."};
constexpr Text kFailedBeforeCluster{
    "The cluster had not formed yet. To leave its start out, write \"from\": \"{}\".",
    "El clúster aún no se había formado. Para excluir el arranque, escriba \"from\": \"{}\"."};
constexpr Text kKilledAfterGrace{
    "The shutdown of {} took longer than the \"grace\" of its leave step, so the process was killed.",
    "El apagado de {} duró más que el \"grace\" de su paso leave, así que se mató el proceso."};
constexpr Text kWarningAt{"At {0}, {1}", "A los {0}, {1}"};
constexpr Text kLimitReached{"At {0}, {1} met a limit of the model of {2}. {3}",
                             "A los {0}, {1} llegó a un límite del modelo de {2}. {3}"};

constexpr std::size_t kMostNamedRules = 4;

UserText idle_rules_text(const Simulation& simulation) {
  const NetworkSpec& network = simulation.blueprint().scenario.network;
  const std::vector<std::size_t> idle = idle_link_rules(simulation);
  if (idle.empty()) return {};
  UserText names;
  for (std::size_t i = 0; i < std::min(idle.size(), kMostNamedRules + 1); ++i)
    names = joined(names, ", ", both(i == kMostNamedRules ? "…" : shown(network.links[idle[i]].pairs.text)));
  return joined(say(kIdleLinkRules, idle.size(), names), " ",
                say(network.topology ? kIdleWithTopology : kIdleWithoutTopology));
}

/// Whether a parameter of the layer singles out this node, as it does a sequencer.
bool has_role_in(LayerId layer, NodeId node, const Blueprint& blueprint) {
  const LayerWiring& wiring = blueprint.wiring->layers[layer.index()];
  const StackEntry& entry = blueprint.scenario.groups[wiring.group.index()].stack[wiring.height];
  return std::ranges::any_of(named_nodes(entry.protocol->parameters, entry.parameters, blueprint.seed),
                             [&](const NamedNodes& named) { return named.nodes == NodeSet{node}; });
}

UserText undeliverable(const Simulation& simulation, Drop drop, const Text& remedy) {
  const auto& first = simulation.oddities().first_dropped[static_cast<std::size_t>(drop)];
  if (!has_undeliverable(simulation, drop)) return {};
  const auto count = static_cast<std::int64_t>(simulation.counters().dropped[static_cast<std::size_t>(drop)]);
  return say(kUndeliverable, count_text(count), name_in_sentence(first->from, simulation.blueprint()),
             name_in_sentence(first->to, simulation.blueprint()), drop_text(drop, 1), remedy);
}

UserText unformed_cluster(const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  const auto late = late_cluster(simulation);
  if (!late) return {};
  const UserText nodes{list_in_sentence(late->nodes, blueprint, Language::english),
                       list_in_sentence(late->nodes, blueprint, Language::spanish)};
  if (late->fault == kNoFault)
    return say(kClusterNeverForms, nodes, late->nodes.size(), late->protocol->formed.word,
               late->protocol->name);
  return say(kFaultBeforeCluster, fault_title(late->fault, blueprint),
             both(simulation.receipts()[late->fault.index()].first_begin - kStart), nodes, late->nodes.size(),
             late->protocol->formed.word, both(late->safe_time));
}

/// Whether the claim reads a property, or a field of one of these nodes.
bool reads_state_of(const NodeSet& members, const Watch& watch) {
  bool reads = !watch.properties.empty();
  const auto look = [&](const Operand& operand, const facts::Quantified*) {
    if (const auto* one = std::get_if<operands::NodeField>(&operand.source))
      reads = reads || (one->field.layer != kNoLayer && contains(members, one->node));
    if (const auto* its = std::get_if<operands::ItsField>(&operand.source))
      for (const auto& place : its->places)
        reads = reads || (place.field.layer != kNoLayer && contains(members, place.nodes.first));
  };
  walk(watch.claim, look, [](const facts::Quantified&) {});
  return reads;
}

UserText untested_history(const Judge& judge) {
  constexpr Text kNothingSucceeded{
      "Expectation {} was not tested. Check that the clients send and record the operations that it checks, and that a server answers them.",
      "La expectativa {} quedó sin probar. Compruebe que los clientes envían y registran las operaciones que comprueba, y que algún servidor les responde."};
  const std::vector<Judgement>& all = judge.judgements();
  const auto untested = std::ranges::find(all, Unreached::nothing_succeeded, &Judgement::unreached);
  return untested == all.end() ? UserText{} : say(kNothingSucceeded, untested - all.begin() + 1);
}

}  // namespace

std::vector<UserText> run_warnings(const Simulation& simulation) {
  if (simulation.state() != Simulation::State::finished) return {};
  const Blueprint& blueprint = simulation.blueprint();
  std::vector<UserText> warnings = {idle_rules_text(simulation), unformed_cluster(simulation),
                                    untested_history(simulation.judge())};
  const Oddities& oddities = simulation.oddities();
  for (const auto& [drop, remedy] : kDropRemedies)
    warnings.push_back(undeliverable(simulation, drop, remedy));
  if (const auto& parcel = oddities.untaken; parcel && !has_role_in(parcel->layer, parcel->node, blueprint))
    warnings.push_back(say(kParcelUntaken, name_in_sentence(parcel->node, blueprint), parcel->name,
                           blueprint.wiring->layers[parcel->layer.index()].name));
  if (oddities.killed != kNobody)
    warnings.push_back(say(kKilledAfterGrace, name_in_sentence(oddities.killed, blueprint)));
  for (const auto& [mark, tally] : simulation.tallies())
    if (const Text& warning = blueprint.protocols[mark.layer.index()]->marks[mark.mark].warning;
        !warning.empty())
      warnings.push_back(say(kWarningAt, both(tally.first - kStart), warning));
  for (const Oddities::Limit& met : oddities.limits)
    if (!blueprint.scenario.on_purpose.contains(Mistake::model_limit))
      warnings.push_back(say(kLimitReached, both(met.time - kStart), name_in_sentence(met.node, blueprint),
                             met.protocol->name, met.protocol->model_limits[met.limit]));
  std::erase_if(warnings, [](const UserText& warning) { return warning.empty(); });
  return warnings;
}

UserText early_failure_note(const Simulation& simulation, std::size_t expectation) {
  const Expectations& plan = simulation.judge().plan();
  const Expectation& planned = plan.expectations[expectation];
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  if (planned.is_judged_once() || judgement.verdict != Verdict::failed || judgement.as_stated ||
      judgement.took() != Duration{0})
    return {};
  Formation formation(simulation.blueprint());
  if (!reads_state_of(formation.starting(), plan.watches[planned.watch]) ||
      formation.run_until(judgement.decided.value_or(kStart)) ||
      !formation.run_until(simulation.blueprint().end()))
    return {};
  return say(kFailedBeforeCluster, to_text(to_quantity(formation.safe_time())));
}

}  // namespace netsplit
