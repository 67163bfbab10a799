#include "sim/report/idle_fault.hpp"

#include <algorithm>
#include <string>
#include <variant>

#include "sim/base/say.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kIdleBecause{"{0}, because {1}", "{0}, porque {1}"};
constexpr Text kIdleAfterEnd{"the run ended before its time of {}",
                             "la ejecución acabó antes de su instante, a los {}"};
constexpr Text kIdleNeverDue{"the run ended before it was due", "la ejecución acabó antes de que le tocara"};
constexpr Text kIdleAtEnd{"it began only when the run ended", "no empezó hasta el final de la ejecución"};
constexpr Text kIdleNoNode{"it selected no node", "no seleccionó ningún nodo"};
constexpr Text kIdleLinks{"no message crossed its links while it lasted",
                          "ningún mensaje cruzó sus enlaces mientras duró"};
constexpr Text kIdleNoSender{"no message was sent on its links while it lasted",
                             "no se envió ningún mensaje por sus enlaces mientras duró"};
constexpr Text kIdleLoss{"its loss of {} hit no message", "su pérdida del {} no alcanzó a ningún mensaje"};
constexpr Text kIdleNoConnection{"no connection was open between those nodes",
                                 "no había ninguna conexión abierta entre esos nodos"};
constexpr Text kIdleDatagrams{"{}.transport is datagrams, which a reset does not affect",
                              "{}.transport vale datagrams, y un reset no afecta a los datagramas"};
constexpr Text kIdleNothingToEnd{"no fault that it ends was active",
                                 "no estaba activo ninguno de los fallos que termina"};
constexpr Text kIdleNotRunning{"none of its nodes was running", "ninguno de sus nodos estaba en marcha"};
constexpr Text kIdleGone{"its nodes had left already, or had never joined",
                         "sus nodos ya se habían ido o nunca habían entrado"};
constexpr Text kIdleNotDown{"none of its nodes was down", "ninguno de sus nodos estaba caído"};
constexpr Text kIdleNotAbsent{"none of its nodes was absent", "ninguno de sus nodos estaba ausente"};
constexpr Text kIdleNotPaused{"none of its nodes was paused", "ninguno de sus nodos estaba en pausa"};
constexpr Text kIdleNoWork{"its nodes began no work that takes processor time while it lasted",
                           "sus nodos no empezaron ningún trabajo con tiempo de procesador mientras duró"};
constexpr Text kIdleNoReceiver{"the protocol was not running on any of its nodes",
                               "el protocolo no estaba en marcha en ninguno de sus nodos"};

constexpr Text kUnmeasuredNoPeriod{"the period of {} never began", "el periodo de {} nunca empezó"};
constexpr Text kUnmeasuredRequests{"no request succeeded", "ninguna petición tuvo éxito"};
constexpr Text kUnmeasuredOperations{"no operation succeeded", "ninguna operación tuvo éxito"};
constexpr Text kUnmeasuredValues{"{} got no value", "{} no recibió ningún valor"};
constexpr Text kUnmeasuredAfter{"{0} after {1}", "{0} después de los {1}"};
constexpr Text kUnmeasuredBetween{"{0} between {1} and {2}", "{0} entre los {1} y los {2}"};

/// Whether another fault may have taken the messages of this one: a message counts for only one fault.
bool shares_messages(const Receipt& own, const Simulation& simulation) {
  return std::ranges::any_of(simulation.receipts(), [&](const Receipt& other) {
    return other.taken + other.held + other.delayed + other.segments != 0 &&
           other.first_begin <= own.last_end && own.first_begin <= other.last_end;
  });
}

UserText unused_links_reason(const Receipt& receipt, const Simulation& simulation) {
  return receipt.refused != 0 || shares_messages(receipt, simulation) ? UserText{} : say(kIdleNoSender);
}

UserText idle_degrade_reason(const Receipt& receipt, const Simulation& simulation) {
  const auto* const degrade = std::get_if<verbs::Degrade>(&simulation.step_of(receipt.fault).verb);
  if (degrade == nullptr || shares_messages(receipt, simulation)) return {};
  const LinkChange& change = degrade->change;
  const double loss = change.loss ? change.loss->value : 0;
  // These changes count every message that crosses. The others act by chance, or on some messages.
  if (change.delay || change.extra_delay || change.bandwidth || loss >= 1) return say(kIdleLinks);
  return loss > 0 ? say(kIdleLoss, both_percent(loss)) : UserText{};
}

bool declares_datagrams(const ProtocolInfo& protocol, const void* config) {
  const auto field = std::ranges::find(protocol.parameters, "transport", &FieldInfo::name);
  if (field == protocol.parameters.end() || field->type != FieldType::word) return false;
  return field->words[std::get<std::size_t>(field->get(config))] == "datagrams";
}

/// Names the first layer on the step's nodes whose parameter `transport` is "datagrams". May be empty.
UserText datagrams_remark(const ResolvedStep& where, const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  NodeSet nodes;
  for (const PairRule& pair : where.pairs) nodes = set_union(nodes, set_union(pair.from, pair.to));
  for (std::size_t i = 0; i < blueprint.wiring->layers.size(); ++i) {
    const LayerWiring& layer = blueprint.wiring->layers[i];
    const Group& group = blueprint.scenario.groups[layer.group.index()];
    const auto node = std::lower_bound(nodes.begin(), nodes.end(), group.first);
    if (node == nodes.end() || node->value - group.first.value >= group.count) continue;
    const Population& population = simulation.stacks().population(LayerId{static_cast<std::uint16_t>(i)});
    if (declares_datagrams(*blueprint.protocols[i], population.config(node->value - group.first.value)))
      return say(kIdleDatagrams, layer.name);
  }
  return {};
}

UserText idle_verb_reason(const Receipt& receipt, const Simulation& simulation) {
  const Verb& verb = simulation.step_of(receipt.fault).verb;
  const ResolvedStep& where = simulation.resolved(receipt.fault);
  // A repeated step keeps only the nodes of its last occurrence.
  const auto of_nodes = [&](const Text& reason) {
    return say(where.nodes.empty() && receipt.begun == 1 ? kIdleNoNode : reason);
  };
  switch (effect_of(verb)) {
    case VerbEffect::cuts_links:
    case VerbEffect::holds_messages: return unused_links_reason(receipt, simulation);
    case VerbEffect::impairs_links: return idle_degrade_reason(receipt, simulation);
    case VerbEffect::resets_connections:
      if (receipt.refused != 0) return {};
      return with_remark(say(kIdleNoConnection), datagrams_remark(where, simulation));
    case VerbEffect::restores_links: return say(kIdleNothingToEnd);
    case VerbEffect::stops_nodes:
    case VerbEffect::reboots_nodes:
    case VerbEffect::pauses_nodes: return of_nodes(kIdleNotRunning);
    case VerbEffect::removes_nodes: return of_nodes(kIdleGone);
    case VerbEffect::restarts_nodes: return of_nodes(kIdleNotDown);
    case VerbEffect::adds_nodes: return of_nodes(kIdleNotAbsent);
    case VerbEffect::resumes_nodes: return of_nodes(kIdleNotPaused);
    case VerbEffect::slows_nodes: {
      const auto* const slow = std::get_if<verbs::Slow>(&verb);
      return slow == nullptr || slow->factor == verbs::Slow{}.factor ? UserText{} : of_nodes(kIdleNoWork);
    }
    case VerbEffect::gives_commands:
      // A command is also dropped if one of its arguments selects no node.
      return where.arguments.empty() ? of_nodes(kIdleNoReceiver) : UserText{};
    case VerbEffect::skews_clocks:
    case VerbEffect::sets_parameters: return where.nodes.empty() ? say(kIdleNoNode) : UserText{};
    // The records do not separate a lack of traffic from chance.
    case VerbEffect::varies_links:
    case VerbEffect::taps_links:
    case VerbEffect::churns_nodes: return {};
  }
  return {};
}

UserText empty_statistic_reason(const Operand& operand, const operands::MetricStatistic& statistic,
                                const Simulation& simulation) {
  const Expectations& plan = simulation.judge().plan();
  const auto& measured = simulation.judge().measured();
  const MetricInfo& metric = plan.vocabulary->metrics()[statistic.metric];
  const std::pair<SimTime, SimTime> span =
      statistic.slot ? measured.span_of(*statistic.slot) : std::pair(plan.measure_from, kForever);
  if (span.first > simulation.now()) return say(kUnmeasuredNoPeriod, operand.text);
  bool has_operations = false, has_success = false;
  measured.operations().for_each([&](const Operation& operation) {
    has_operations = true;
    if (operation.outcome == Outcome::ok && operation.ended >= span.first && operation.ended < span.second)
      has_success = true;
  });
  const bool all_failed = has_operations && !has_success;
  UserText fact = say(kUnmeasuredValues, metric.name);
  if (all_failed && metric.kind == MetricInfo::Kind::latency) fact = say(kUnmeasuredOperations);
  if (all_failed && metric.role == MetricRole::response_time) fact = say(kUnmeasuredRequests);
  if (span.second < simulation.now())
    return say(kUnmeasuredBetween, fact, both(span.first - kStart), both(span.second - kStart));
  return span.first > kStart ? say(kUnmeasuredAfter, fact, both(span.first - kStart)) : fact;
}

}  // namespace

UserText idle_reason(FaultId fault, const Simulation& simulation) {
  if (fault.index() >= simulation.receipts().size()) return {};
  const Receipt& receipt = simulation.receipts()[fault.index()];
  const ResolvedStep& where = simulation.resolved(fault);
  if (receipt.touched() || !where.happens || !where.acts) return {};
  if (receipt.begun == 0)
    return simulation.step_of(fault).moment.kind == Moment::Kind::at
               ? say(kIdleAfterEnd, both(where.at - kStart))
               : say(kIdleNeverDue);
  if (receipt.first_begin >= simulation.blueprint().end()) return say(kIdleAtEnd);
  return idle_verb_reason(receipt, simulation);
}

UserText unmeasured_reason(std::size_t expectation, const Simulation& simulation) {
  const Expectations& plan = simulation.judge().plan();
  UserText reason;
  const auto explain = [&](const Operand& operand, const facts::Quantified*) {
    const auto* const statistic = std::get_if<operands::MetricStatistic>(&operand.source);
    if (reason.empty() && statistic != nullptr && !simulation.judge().measured().statistic(*statistic))
      reason = empty_statistic_reason(operand, *statistic, simulation);
  };
  walk(plan.watches[plan.expectations[expectation].watch].claim, explain, [](const facts::Quantified&) {});
  return reason;
}

UserText with_because(const UserText& sentence, const UserText& reason) {
  return reason.empty() ? sentence : say(kIdleBecause, sentence, reason);
}

}  // namespace netsplit
