#include "sim/check/measured.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/check/clients.hpp"
#include "sim/check/final_state.hpp"

namespace netsplit {
namespace {

constexpr Text kNeverBegan{"an operation ended without having begun, in a history of kind {}",
                           "una operación acabó sin haber empezado, en un historial de tipo {}"};

/// Whether the kind has nothing against such an operation while it carries numbers.
bool takes_numbers(const HistoryKind& kind, std::uint8_t in_kind) {
  if (in_kind == Operation::kNotInKind) return !kind.refuses_others();
  const KnownOperation& known = kind.operations[in_kind];
  return known.at_first == Carries::number && known.at_last == Carries::number;
}

std::optional<std::int64_t> statistic_in(const Distribution& values, const MetricInfo& metric,
                                         Statistic statistic) {
  return metric.failures == MetricInfo::Failures::rank_last ? values.statistic_of_all(statistic)
                                                            : values.statistic(statistic);
}

}  // namespace

Measured::Measured(std::shared_ptr<const Expectations> plan)
    : plan_(std::move(plan)),
      marks_(plan_->mark_slots, 0),
      varieties_(plan_->varieties.size()),
      properties_(plan_->vocabulary->properties().size()),
      measures_(plan_->vocabulary->measures()),
      totals_(plan_->vocabulary->totals(), 0),
      baseline_(kMessageCounters, 0) {
  if (plan_->vocabulary->faults().empty()) first_fault_ = kStart;
  for (const HistoryInfo& history : plan_->vocabulary->histories()) {
    histories_.emplace_back();
    histories_.back().by_operation.resize(history.operations.size());
    histories_.back().tallies.resize(history.declared.metrics.size());
    histories_.back().parts.resize(history.parts.size(), {.tallies = histories_.back().tallies});
  }
  for (const MetricInfo& metric : plan_->vocabulary->metrics())
    if (metric.role == MetricRole::declined) declining_totals_.push_back(metric.of);
  const auto time_of = [](const WindowMoment& moment) {
    return moment.kind == WindowMoment::Kind::time ? moment.time : kForever;
  };
  for (const auto& [metric, period] : plan_->periods)
    periods_.push_back({time_of(period.from), time_of(period.until)});
}

void Measured::reach(const WindowMoment& moment) {
  const auto is_it = [&](const WindowMoment& m) {
    return m.kind == moment.kind && m.fault == moment.fault && m.occurrence == moment.occurrence;
  };
  for (std::size_t p = 0; p < periods_.size(); ++p) {
    if (is_it(plan_->periods[p].second.from)) periods_[p].from = moment.time;
    if (is_it(plan_->periods[p].second.until)) periods_[p].until = moment.time;
  }
}

void Measured::add_to_periods(std::size_t slot, SimTime now, std::int64_t value, NodeId node) {
  // A client records its failed operation first.
  if (const Operation* const failed = value == kNoAnswer.count() ? operations_.find(last_failure_) : nullptr;
      failed != nullptr && failed->client == node && failed->ended == now)
    now = failed->invoked;
  for (std::size_t p = 0; p < periods_.size(); ++p) {
    const MetricInfo& metric = plan_->vocabulary->metrics()[plan_->periods[p].first];
    if (metric.kind == MetricInfo::Kind::measure && metric.of == slot &&
        plan_->periods[p].second.covers(node))
      periods_[p].add(now, value);
  }
}

void Measured::add_latency(const Operation& operation, SimTime time, std::int64_t failures) {
  const auto add = [&](Distribution& values) {
    if (failures == 0) values.add((operation.ended - operation.invoked).count());
    else values.add_failures(failures);
  };
  add(histories_[operation.history].all.latency);
  add(histories_[operation.history].by_operation[operation.operation].latency);
  for (std::size_t p = 0; p < periods_.size(); ++p) {
    const MetricInfo& metric = plan_->vocabulary->metrics()[plan_->periods[p].first];
    if (metric.kind == MetricInfo::Kind::latency && metric.of == operation.history &&
        plan_->periods[p].second.covers(operation.client) && periods_[p].from <= time &&
        time < periods_[p].until &&
        (metric.operation == MetricInfo::kEveryOperation || metric.operation == operation.operation))
      add(periods_[p].values);
  }
}

/// A regular negative answer is an answer.
void Measured::decline_last_failure() {
  const Operation* const operation = operations_.find(std::exchange(last_failure_, kNoOperation));
  if (operation == nullptr || operation->outcome != Outcome::fail) return;
  add_latency(*operation, operation->invoked, -1);
  operations_.set_declined(operation->id);
}

/// The run ends while a live client has waited long for this operation.
void Measured::count_as_unanswered(const Operation& operation) {
  add_latency(operation, operation.invoked, 1);
  const Vocabulary& vocabulary = *plan_->vocabulary;
  for (const LayerEntry& layer : vocabulary.group_of(operation.client)->layers) {
    const Vocabulary::LayerHistory* const history = vocabulary.history_of(layer.id);
    if (history == nullptr || history->history != operation.history) continue;
    for (std::size_t m = 0; m < layer.protocol->measures.size(); ++m) {
      if (layer.protocol->measures[m].role != MetricRole::response_time) continue;
      const std::size_t slot = vocabulary.measure_of(layer.id, static_cast<std::uint8_t>(m));
      add_measure(slot, kNoAnswer.count());
      add_to_periods(slot, operation.invoked, kNoAnswer.count(), operation.client);
    }
  }
}

void Measured::note_stop(NodeId node, SimTime now) {
  if (operations_.size() != 0) operations_.note_stop(node, now);
}

void Measured::begin(const World& world) {
  for (std::size_t i = 0; i < kMessageCounters; ++i) baseline_[i] = world.counter(i);
}

bool Measured::add(const OperationRecord& record) {
  const std::vector<HistoryInfo>& histories = plan_->vocabulary->histories();
  const auto outcome = static_cast<Outcome>(record.outcome);
  const Operation* known = operations_.find(record.id);
  const bool is_new = known == nullptr;
  std::size_t history = 0, operation = 0, part = 0;
  if (!is_new) {
    if (outcome == Outcome::invoke) return false;
    history = known->history;
    operation = known->operation;
  } else {
    // Only the layer that invoked it knows to which history an operation belongs.
    const Vocabulary::LayerHistory* layer = plan_->vocabulary->history_of(record.layer);
    if (layer == nullptr) return false;
    history = layer->history;
    part = layer->part;
    if (outcome != Outcome::invoke) {
      if (histories[history].declared.refuses_others())
        refuse(history, false, say(kNeverBegan, histories[history].kind));
      return false;
    }
    INVARIANT(record.operation < layer->operations.size(), "no operation has this position");
    operation = layer->operations[record.operation];
  }
  const HistoryInfo& info = histories[history];
  const std::uint8_t in_kind = info.in_kind[operation];
  if (record.carried != nullptr || !takes_numbers(info.declared, in_kind)) {
    if (const auto why = misfit(info.declared, info.operations[operation], in_kind, record))
      refuse(history, record.carried != nullptr, *why);
  }

  // What had ended changes by a discard at most: only then is it worth a copy.
  const bool had_ended = !is_new && known->outcome != Outcome::invoke;
  const bool was_discarded = !is_new && known->discarded;
  const Operation before = had_ended ? *known : Operation{};
  const Operation& after =
      operations_.add(record, static_cast<std::uint16_t>(history), static_cast<std::uint16_t>(operation),
                      in_kind, static_cast<std::uint16_t>(part));
  if (!findings_.empty()) findings_.clear();
  if (!spreads_.empty()) spreads_.clear();
  if (after.invoked < plan_->measure_from) return false;
  const bool has_ended = after.outcome != Outcome::invoke;
  if (is_new || has_ended != had_ended) {
    count(histories_[history].all, after.outcome);
    count(histories_[history].by_operation[operation], after.outcome);
    histories_[history].parts[after.part].invoked += is_new ? 1 : 0;
    histories_[history].parts[after.part].ok += after.acknowledged() ? 1 : 0;
    const bool has_failed = has_ended && !after.acknowledged();
    // A timeout comes long after its cause, so a failure belongs to the moment of its request.
    if (has_ended) add_latency(after, has_failed ? after.invoked : after.ended, has_failed ? 1 : 0);
    last_failure_ = has_failed ? after.id : kNoOperation;
  }
  if (has_ended && in_kind != Operation::kNotInKind) tally(before, after);
  return is_new || has_ended != had_ended || was_discarded != after.discarded;
}

/// The kind of history cannot judge what was recorded. That is the protocol's error if it is `always` one, or
/// if an expectation wants to know what only the kind can tell.
void Measured::refuse(std::size_t history, bool always, const UserText& why) {
  if (histories_[history].is_beyond_judgement && !always) return;
  bool is_asked = always;
  for (const HistoryMetric& metric : plan_->vocabulary->histories()[history].declared.metrics)
    for (std::size_t e = 0; e < plan_->expectations.size() && metric.counts == nullptr; ++e)
      is_asked = is_asked || plan_->reads(e, metric.name);
  if (is_asked) throw CheckFailed(why);
  histories_[history].is_beyond_judgement = true;
}

void Measured::count(Totals& totals, Outcome outcome) {
  switch (outcome) {
    case Outcome::invoke: ++totals.invoked; break;
    case Outcome::ok: ++totals.ok; break;
    case Outcome::fail: ++totals.failed; break;
    case Outcome::info: ++totals.unknown; break;
    case Outcome::discard: break;
  }
}

/// Counts the operation wherever its kind of history wants it counted as it stands now.
void Measured::tally(const Operation& before, const Operation& after) {
  const auto metrics = plan_->vocabulary->histories()[after.history].declared.metrics;
  for (std::size_t m = 0; m < metrics.size(); ++m) {
    if (metrics[m].counts == nullptr) continue;
    const bool was = before.known && metrics[m].counts(before), is = metrics[m].counts(after);
    if (was == is) continue;
    History& history = histories_[after.history];
    for (Tally* const tally : {&history.tallies[m], &history.parts[after.part].tallies[m]}) {
      tally->count += is ? 1 : -1;
      if (is && tally->first == kNoOperation) tally->first = after.id;
    }
  }
}

void Measured::finish(const World& world, SimTime end) {
  end_ = end;
  findings_.clear();
  const Duration fair_wait = longest_fair_wait(operations_);
  operations_.for_each([&](const Operation& o) {
    if (o.outcome == Outcome::invoke && o.invoked >= plan_->measure_from && end - o.invoked >= fair_wait &&
        operations_.waited_until(o, end) == end)
      count_as_unanswered(o);
  });
  for (const OperationId write : unheld_writes(operations_, *plan_->vocabulary, world))
    operations_.set_absent(write);
  for (const auto& [store, absent] : absent_writes(operations_, *plan_->vocabulary, world))
    for (const OperationId write : absent.writes) operations_.set_absent(write);
  for (const auto& [slot, value] : totals_at_end(*plan_->vocabulary, world, end)) totals_[slot] = value;
}

void Measured::add_total(std::size_t slot, std::int64_t amount) {
  if (!declining_totals_.empty() && std::ranges::contains(declining_totals_, slot)) decline_last_failure();
  std::int64_t& total = totals_[slot];
  using Limits = std::numeric_limits<std::int64_t>;
  if (__builtin_add_overflow(total, amount, &total)) total = amount > 0 ? Limits::max() : Limits::min();
  if (total >= 0 || plan_->measure_from == kStart) return;
  // A count of open requests also loses those that began before measure-from.
  for (const MetricInfo& metric : plan_->vocabulary->metrics())
    if (metric.kind == MetricInfo::Kind::total && metric.of == slot && metric.unit == Unit::none &&
        metric.better == Better::less)
      total = 0;
}

void Measured::set_property(std::size_t property, Truth truth, SimTime now) {
  Property& p = properties_[property];
  p.held = held(property, now);
  if (truth == Truth::no && !p.start_up)
    p.start_up = std::clamp(std::min(now, calm_until_) - plan_->measure_from, Duration{0}, p.held);
  p.truth = truth;
  p.since = now;
  note_first_time(p, now);
}

void Measured::fault_begins(SimTime now) {
  if (first_fault_) return;
  first_fault_ = now;
  for (Property& property : properties_) note_first_time(property, now);
}

void Measured::note_first_time(Property& property, SimTime now) const {
  if (first_fault_ && !property.after && property.truth == Truth::yes) property.after = now - *first_fault_;
}

Duration Measured::held(std::size_t property, SimTime now) const {
  const Property& p = properties_[property];
  const SimTime since = std::max(p.since, plan_->measure_from);
  return p.truth == Truth::yes && now > since ? p.held + (now - since) : p.held;
}

const Measured::Totals& Measured::totals(const MetricInfo& metric) const {
  const History& history = histories_[metric.of];
  return metric.operation == MetricInfo::kEveryOperation ? history.all
                                                         : history.by_operation[metric.operation];
}

const Measured::Tally& Measured::tally_of(const MetricInfo& metric) const {
  const History& history = histories_[metric.of];
  return (metric.part ? history.parts[*metric.part].tallies : history.tallies)[metric.operation];
}

std::int64_t Measured::total_of(const MetricInfo& metric) const {
  if (metric.covered.empty()) return totals_[metric.of];
  std::int64_t all = 0;
  for (const std::size_t covered : metric.covered) {
    const std::int64_t own = totals_[plan_->vocabulary->metrics()[covered].of];
    all = metric.is_maximum ? std::max(all, own) : all + own;
  }
  return all;
}

/// A flag and a time are those of the worst system. Counts add up.
HistoryFinding Measured::covering_finding(const MetricInfo& metric) const {
  const bool is_count = metric.type == ValueType::number && metric.unit == Unit::none;
  HistoryFinding all = finding(metric.covered.front());
  bool is_decided = all.value.has_value();
  for (const std::size_t covered : std::span(metric.covered).subspan(1)) {
    const HistoryFinding& own = finding(covered);
    is_decided = is_decided && own.value;
    if (!own.value) continue;
    if (is_count && all.value) {
      *all.value += *own.value;
      if (all.offenders.empty()) all.shown = own.shown;
      all.offenders.append_range(own.offenders);
      all.amounts.append_range(own.amounts);
    } else if (!all.value ||
               (metric.better == Better::more ? own.value < all.value : own.value > all.value)) {
      all = own;
    }
  }
  // A violation in one system decides, whatever the others did.
  const bool is_violated =
      metric.type == ValueType::flag && all.value == (metric.better == Better::more ? 0 : 1);
  return is_decided || is_violated ? all : HistoryFinding{};
}

std::optional<Value> Measured::metric(std::size_t metric, const World& world, SimTime now) const {
  using Kind = MetricInfo::Kind;
  const MetricInfo& info = plan_->vocabulary->metrics()[metric];
  switch (info.kind) {
    case Kind::counter: return Value::quantity(info.unit, world.counter(info.of) - baseline_[info.of]);
    case Kind::gauge: return Value::quantity(info.unit, world.counter(info.of));
    case Kind::property:
      if (properties_[info.of].truth == Truth::unknown) return {};
      return Value::flag(properties_[info.of].truth == Truth::yes);
    case Kind::property_seconds:
      if (info.role == MetricRole::routine && properties_[info.of].truth == Truth::unknown) return {};
      return Value::quantity(Unit::duration, held(info.of, now).count());
    case Kind::property_after: {
      const auto after = properties_[info.of].after;
      if (!after) return {};
      return Value::quantity(Unit::duration, after->count());
    }
    case Kind::invoked: return Value::count(totals(info).invoked);
    case Kind::ok: return Value::count(totals(info).ok);
    case Kind::failed: return Value::count(totals(info).failed);
    case Kind::unknown: return Value::count(totals(info).unknown);
    case Kind::not_ok: return Value::count(totals(info).failed + totals(info).unknown);
    case Kind::tally: return Value::count(tally_of(info).count);
    case Kind::finding: {
      const auto value = finding(metric).value;
      if (!value) return {};
      return Value{info.type, info.unit, *value, {}, {}};
    }
    case Kind::total: return Value::quantity(info.unit, total_of(info));
    case Kind::latency:
    case Kind::measure:
    case Kind::spread: break;
  }
  return {};
}

const HistoryFinding& Measured::finding(std::size_t metric) const {
  const auto known = findings_.find(metric);
  if (known != findings_.end()) return known->second;
  const MetricInfo& info = plan_->vocabulary->metrics()[metric];
  if (histories_[info.of].is_beyond_judgement) return findings_[metric] = {};
  if (!info.covered.empty()) return findings_[metric] = covering_finding(info);
  const HistoryView view(operations_, info.of, plan_->measure_from, end_, calm_until_);
  return findings_[metric] =
             plan_->vocabulary->declared(info).check(view.only_part(info.part.value_or(0)), CheckLimits{});
}

bool Measured::checks_empty_history(std::size_t metric) const {
  const MetricInfo& info = plan_->vocabulary->metrics()[metric];
  using Kind = MetricInfo::Kind;
  if (info.kind == Kind::failed || info.kind == Kind::unknown || info.kind == Kind::not_ok)
    return std::ranges::all_of(histories_[info.of].parts,
                               [](const History::Part& part) { return part.invoked == 0; });
  if (info.kind != Kind::finding && info.kind != Kind::tally) return false;
  const HistoryMetric& declared = plan_->vocabulary->declared(info);
  if (declared.type != ValueType::flag && declared.better != Better::less) return false;
  if (declared.judges) {
    // A tally follows each operation, so a write that the store rightly never confirms has tested it.
    bool has_judged = false;
    operations_.for_each([&](const Operation& o) {
      has_judged = has_judged ||
                   (o.history == info.of && o.in_kind == *declared.judges &&
                    (o.acknowledged() || info.kind == Kind::tally) && o.part == info.part.value_or(o.part));
    });
    if (!has_judged) return true;
  }
  const History& history = histories_[info.of];
  if (info.part) return history.parts[*info.part].ok == 0;
  return history.all.ok == 0 || std::ranges::any_of(history.parts, [](const History::Part& part) {
           return part.invoked != 0 && part.ok == 0;
         });
}

const Operation* Measured::first_offender(std::size_t metric) const {
  const MetricInfo& info = plan_->vocabulary->metrics()[metric];
  if (info.kind == MetricInfo::Kind::tally) return operations_.find(tally_of(info).first);
  if (info.kind != MetricInfo::Kind::finding || finding(metric).offenders.empty()) return nullptr;
  return operations_.find(finding(metric).offenders.front());
}

std::span<const OperationId> Measured::offenders(std::size_t metric) const {
  if (plan_->vocabulary->metrics()[metric].kind != MetricInfo::Kind::finding) return {};
  return finding(metric).offenders;
}

std::span<const OperationId> Measured::shown_operations(std::size_t metric) const {
  if (plan_->vocabulary->metrics()[metric].kind != MetricInfo::Kind::finding) return {};
  return finding(metric).shown;
}

std::optional<std::int64_t> Measured::statistic(std::size_t metric, Statistic statistic) const {
  return statistic_in(distribution(metric), plan_->vocabulary->metrics()[metric], statistic);
}

std::optional<std::int64_t> Measured::statistic(const operands::MetricStatistic& operand) const {
  if (!operand.period) return statistic(operand.metric, operand.statistic);
  if (!operand.slot) return {};
  return statistic_in(periods_[*operand.slot].values, plan_->vocabulary->metrics()[operand.metric],
                      operand.statistic);
}

const Distribution& Measured::spread(std::size_t metric) const {
  const auto [known, is_new] = spreads_.try_emplace(metric);
  const MetricInfo& info = plan_->vocabulary->metrics()[metric];
  if (is_new && !histories_[info.of].is_beyond_judgement) {
    const HistoryView view(operations_, info.of, plan_->measure_from);
    const HistoryMetric& declared = plan_->vocabulary->declared(info);
    // A throughput counts all systems together.
    for (std::size_t part = 0; part < (declared.is_throughput ? 1 : histories_[info.of].parts.size()); ++part)
      for (const std::int64_t value : declared.measure(declared.is_throughput ? view : view.only_part(part)))
        known->second.add(value);
  }
  return known->second;
}

const Distribution& Measured::distribution(std::size_t metric) const {
  const MetricInfo& info = plan_->vocabulary->metrics()[metric];
  if (info.kind == MetricInfo::Kind::spread) return spread(metric);
  return info.kind == MetricInfo::Kind::measure ? measures_[info.of] : totals(info).latency;
}

}  // namespace netsplit
