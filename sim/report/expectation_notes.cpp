#include "sim/report/expectation_notes.hpp"

#include <algorithm>
#include <set>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kNarrowMetric{"{0} counts only {1}. To count all, use {2}, which is {3} here.",
                             "{0} solo cuenta {1}. El total es {2}, que aquí vale {3}."};
constexpr Text kStillWaiting{
    "{0} {0:operation has|operations have} waited more than {1} without an end. {2} counts only those that end.",
    "{0} {0:operación lleva|operaciones llevan} más de {1} sin terminar. {2} solo cuenta las que terminan."};
constexpr Text kWholeRunStatistic{
    "{0} includes the values from before the window. To leave them out, write {1}.",
    "{0} incluye los valores anteriores a la ventana. Para excluirlos, escriba {1}."};
constexpr Text kWholeRunCount{
    "{} includes the time before the window. The scenario key \"measure-from\" leaves that time out.",
    "{} incluye el tiempo anterior a la ventana. La clave \"measure-from\" del escenario lo excluye."};

void add_counted_metric(const Operand& operand, std::set<std::size_t>& metrics) {
  if (const auto* share = std::get_if<operands::Share>(&operand.source))
    add_counted_metric(share->of.front(), metrics);
  if (const auto* value = std::get_if<operands::MetricValue>(&operand.source)) metrics.insert(value->metric);
}

/// Adds the metrics that have an upper limit, if the claim must be `wanted`.
void add_limited_metrics(const Claim& claim, bool wanted, std::set<std::size_t>& metrics) {
  using Op = facts::Comparison::Op;
  if (const auto* comparison = std::get_if<facts::Comparison>(&claim.fact)) {
    const Op op = comparison->op;
    const bool is_equal = op == (wanted ? Op::equal : Op::not_equal);
    const bool is_less = op == Op::less || op == Op::at_most,
               is_more = op == Op::greater || op == Op::at_least;
    if (is_equal || (wanted ? is_less : is_more)) add_counted_metric(comparison->left, metrics);
    if (is_equal || (wanted ? is_more : is_less)) add_counted_metric(comparison->right, metrics);
  } else if (const auto* negation = std::get_if<facts::Negation>(&claim.fact)) {
    add_limited_metrics(inner(*negation), !wanted, metrics);
  } else if (const auto* all = std::get_if<facts::Conjunction>(&claim.fact)) {
    for (const Claim& part : all->of) add_limited_metrics(part, wanted, metrics);
  } else if (const auto* any = std::get_if<facts::Disjunction>(&claim.fact)) {
    for (const Claim& part : any->of) add_limited_metrics(part, wanted, metrics);
  }
}

std::vector<UserText> narrow_metric_notes(const Judgement& judgement, const Vocabulary& vocabulary,
                                          std::set<std::size_t> limited) {
  std::vector<UserText> notes;
  for (const auto& [metric, all] : judgement.undercounts)
    if (const MetricInfo& info = vocabulary.metrics()[metric];
        limited.erase(metric) != 0 && !limited.contains(vocabulary.metric(info.part_of)))
      notes.push_back(say(kNarrowMetric, info.name, info.help, info.part_of, count_text(all)));
  return notes;
}

/// Names the operations that a count of failures misses because they never ended. Empty if there are none.
UserText waiting_note(const Simulation& simulation, const MetricInfo& metric, SimTime closed) {
  if (metric.kind != MetricInfo::Kind::failed && metric.kind != MetricInfo::Kind::not_ok) return {};
  const Operations& all = simulation.judge().measured().operations();
  const auto counts = [&](const Operation& o) {
    return o.history == metric.of &&
           (metric.operation == MetricInfo::kEveryOperation || o.operation == metric.operation);
  };
  // Operations that are merely in progress are younger than this.
  Duration usual = std::chrono::seconds{1};
  all.for_each([&](const Operation& o) {
    if (counts(o) && o.ended != kForever) usual = std::max(usual, 2 * (o.ended - o.invoked));
  });
  std::int64_t waiting = 0;
  all.for_each([&](const Operation& o) {
    waiting += counts(o) && o.ended == kForever && o.invoked + usual < closed ? 1 : 0;
  });
  return waiting == 0 ? UserText{} : say(kStillWaiting, count_text(waiting), both(usual), metric.name);
}

/// "p99(load.response from 50s)". Requires a window with `from` or `after`.
std::string with_period(const Operand& statistic, const ExpectationSpec& spec, const Window& window,
                        SimTime opened) {
  const std::string from = window.begin.kind == WindowMoment::Kind::mark
                               ? to_text(to_quantity(opened - kStart))
                               : spec.from.value_or(spec.after.value_or("")).text;
  return statistic.text.substr(0, statistic.text.rfind(')')) + " from " + from + ")";
}

}  // namespace

std::vector<UserText> claim_notes(const Simulation& simulation, std::size_t expectation) {
  using Kind = MetricInfo::Kind;
  const Expectations& plan = simulation.judge().plan();
  const Expectation& planned = plan.expectations[expectation];
  const Claim& claim = plan.watches[planned.watch].claim;
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  std::set<std::size_t> limited;
  add_limited_metrics(claim, planned.mode != ExpectationSpec::Mode::never, limited);
  std::vector<UserText> notes;
  if (judgement.verdict == Verdict::held) notes = narrow_metric_notes(judgement, *plan.vocabulary, limited);
  for (const std::size_t metric : judgement.verdict == Verdict::held ? limited : std::set<std::size_t>{})
    if (UserText note = waiting_note(simulation, plan.vocabulary->metrics()[metric],
                                     judgement.closed.value_or(simulation.now()));
        !note.empty())
      notes.push_back(std::move(note));
  const SimTime opened = judgement.opened.value_or(kStart);
  if (planned.mode == ExpectationSpec::Mode::at || opened <= plan.measure_from) return notes;

  const auto& metrics = plan.vocabulary->metrics();
  std::set<std::string> named;
  const auto note_statistic = [&](const Operand& operand, const facts::Quantified*) {
    const auto* statistic = std::get_if<operands::MetricStatistic>(&operand.source);
    if (statistic == nullptr || (statistic->period && !statistic->period->is_whole_run()) ||
        !named.insert(operand.text).second)
      return;
    const ExpectationSpec& spec = simulation.blueprint().scenario.expectations[expectation];
    notes.push_back(
        metrics[statistic->metric].at_end_only()
            ? say(kWholeRunCount, operand.text)
            : say(kWholeRunStatistic, operand.text, with_period(operand, spec, planned.window, opened)));
  };
  walk(claim, note_statistic, [](const facts::Quantified&) {});
  if (judgement.verdict != Verdict::failed || judgement.as_stated) return notes;
  for (const std::size_t metric : limited)
    if (const Kind kind = metrics[metric].kind;
        kind == Kind::counter || (kind >= Kind::invoked && kind <= Kind::not_ok))
      notes.push_back(say(kWholeRunCount, metrics[metric].name));
  return notes;
}

UserText note_if_broken(const std::function<void()>& explain) try {
  explain();
  return {};
} catch (const CheckFailed& error) {
  constexpr Text kNoExplanation{
      "netsplit could not work out the reasons. The verdicts and numbers are complete. Please report this error with your scenario: {}",
      "netsplit no ha podido averiguar las causas. Los veredictos y las cifras están completos. Comunique este error junto con su escenario: {}"};
  return say(kNoExplanation, error.says());
}

}  // namespace netsplit
