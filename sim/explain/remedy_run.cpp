#include "sim/explain/remedy_run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "sim/causes/walk/shortfall.hpp"
#include "sim/node/withheld.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/report/warnings/run_warnings.hpp"
#include "sim/run/run_briefly.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kRemedyPrice{"The price: {}.", "El precio: {}."};
constexpr Text kRemedyBreaks{"expectation {} fails", "no se cumple la expectativa {}"};
constexpr Text kRemedyWorsens{"expectation {} fails by more", "empeora la expectativa {}"};
constexpr Text kRemedyCosts{"{0} {0:operation fails|operations fail} instead of {1}",
                            "{0:falla|fallan} {0} {0:operación|operaciones} en vez de {1}"};
constexpr Text kRemedySlows{"{0} needs up to {1} instead of {2} to react to a crash",
                            "{0} tarda hasta {1} en vez de {2} en reaccionar a una caída"};
constexpr Text kRemedyStops{"{0} more {0:node is|nodes are} down at the end",
                            "al final hay {0} {0:nodo caído|nodos caídos} más"};

RemedyRun::Start start_of(const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  RemedyRun::Start start;
  for (std::uint32_t n = 0; n < blueprint.scenario.node_count(); ++n)
    start.push_back(simulation.is_up(NodeId{n}));
  for (std::size_t l = 0; l < blueprint.protocols.size(); ++l) {
    const ProtocolInfo& protocol = *blueprint.protocols[l];
    const Group& group = blueprint.scenario.groups[blueprint.wiring->layers[l].group.index()];
    for (std::size_t f = 0; f < protocol.observations.size(); ++f) {
      if (protocol.observations[f].type != ValueType::flag ||
          !is_exclusive_role(protocol, protocol.observations[f].name))
        continue;
      const FieldRef role{LayerId{static_cast<std::uint16_t>(l)}, static_cast<std::uint16_t>(f)};
      for (const NodeId node : nodes_of({group.nodes()}))
        start.push_back(simulation.is_up(node) && simulation.read(node, role).is_true());
    }
  }
  return start;
}

std::int64_t served_after(const Simulation& simulation, SimTime first) {
  std::int64_t served = 0;
  simulation.judge().measured().operations().for_each(
      [&](const Operation& o) { served += o.acknowledged() && o.invoked >= first ? 1 : 0; });
  return served;
}

std::int64_t failed_before(const Simulation& simulation, SimTime first) {
  std::int64_t failed = 0;
  simulation.judge().measured().operations().for_each(
      [&](const Operation& o) { failed += !o.acknowledged() && o.ended < first ? 1 : 0; });
  return failed;
}

std::int64_t nodes_down(const Simulation& simulation) {
  std::int64_t down = 0;
  for (std::uint32_t n = 0; n < simulation.blueprint().scenario.node_count(); ++n)
    down += simulation.is_up(NodeId{n}) ? 0 : 1;
  return down;
}

UserText worse_expectations(const Simulation& before, const Simulation& after, std::size_t stated) {
  UserText worse;
  for (std::size_t e = 0; e < std::min(stated, before.judge().judgements().size()); ++e) {
    if (after.judge().judgements()[e].verdict != Verdict::failed) continue;
    const auto was = causes::shortfall_of(before, {}, e), is = causes::shortfall_of(after, {}, e);
    if (before.judge().judgements()[e].verdict == Verdict::held)
      worse = joined(worse, "; ", say(kRemedyBreaks, e + 1));
    else if (was && is && was->is_too_high && was->other == nullptr &&
             is->value - is->value / 10 > was->value)
      worse = joined(worse, "; ", say(kRemedyWorsens, e + 1));
  }
  return worse;
}

/// The layers whose declared time to react to a fault has grown.
UserText slower_reactions(const Blueprint& before, const Blueprint& after) {
  UserText slower;
  std::set<std::string> named;
  for (std::size_t g = 0; g < before.scenario.groups.size(); ++g) {
    const Group &old = before.scenario.groups[g], &changed = after.scenario.groups[g];
    for (std::size_t l = 0; l < old.stack.size(); ++l) {
      const auto was = reaction_of(old.stack[l], old, before.seed),
                 is = reaction_of(changed.stack[l], changed, before.seed);
      if (was && is && is->within > was->within + was->within / 10 && named.insert(old.stack[l].name).second)
        slower = joined(slower, "; ",
                        say(kRemedySlows, old.stack[l].name, both(to_three_digits(is->within)),
                            both(to_three_digits(was->within))));
    }
  }
  return slower;
}

}  // namespace

SimTime first_disturbance(const Simulation& simulation) {
  SimTime first = kForever;
  for (const Receipt& receipt : simulation.receipts()) {
    const Step& step = simulation.step_of(receipt.fault);
    if (receipt.begun != 0 && receipt.first_begin > kStart &&
        (step.named || !std::holds_alternative<verbs::Do>(step.verb)))
      first = std::min(first, receipt.first_begin);
  }
  return first;
}

std::optional<Scenario> shifted(const Blueprint& blueprint, SimTime first, Duration shift) {
  Scenario scenario = blueprint.scenario;
  const auto move = [&](Duration& time) { time += kStart + time >= first ? shift : Duration{0}; };
  move(scenario.length);
  for (Step& step : scenario.timeline) {
    if (step.moment.kind != Moment::Kind::at) continue;
    auto* const time = std::get_if<Constant>(&step.moment.at);
    if (time == nullptr) return {};
    move(time->value);
  }
  const auto move_text = [&](std::optional<ExpectationSpec::Source>& source, const WindowMoment& moment) {
    if (source && moment.kind == WindowMoment::Kind::time && moment.time >= first)
      source->text = fmt::format("{}ns", (moment.time - kStart + shift).count());
  };
  for (std::size_t e = 0; e < scenario.expectations.size(); ++e) {
    ExpectationSpec& spec = scenario.expectations[e];
    const Window& window = blueprint.expectations->expectations[e].window;
    move(spec.at);
    if (spec.by) move(*spec.by);
    move_text(spec.from ? spec.from : spec.after, window.begin);
    if (window.until) move_text(spec.until, *window.until);
  }
  return scenario;
}

RemedyRun::RemedyRun(std::shared_ptr<const Blueprint> blueprint, SimTime first)
    : simulation_(std::move(blueprint)), first_(first) {}

void RemedyRun::play_briefly() {
  constexpr std::uint64_t kEventsAtOnce = 4096;
  const bool awaits_start = !start_ && first_ <= simulation_.blueprint().end();
  const SimTime until = awaits_start ? first_ - Duration{1} : simulation_.blueprint().end();
  run_briefly(simulation_, kEventsAtOnce, until);
  if (awaits_start && simulation_.now() >= until) start_ = start_of(simulation_);
}

void RemedyRun::on(const Record& record) {
  if (record.kind == RecordKind::mark) refusal_.note({record.layer, record.index}, simulation_.blueprint());
}

void LastRefusal::note(MarkRef made, const Blueprint& blueprint) {
  const auto& protocols = blueprint.protocols;
  const MarkInfo& mark = protocols[made.layer.index()]->marks[made.mark];
  for (const Withheld& one : read_withheld(mark).value_or(std::vector<Withheld>{})) {
    const auto is_its_role = [&](const auto& protocol) { return is_exclusive_role(*protocol, one.state); };
    if (one.at == Withheld::At::others && one.state == role) *this = {};
    if (one.at == Withheld::At::field && std::ranges::any_of(protocols, is_its_role) &&
        !is_its_role(protocols[made.layer.index()]))
      *this = {mark.name, one.state};
  }
}

void expect_at_end(Scenario& scenario, std::size_t expectation) {
  ExpectationSpec last;
  last.mode = ExpectationSpec::Mode::finally;
  last.claim = scenario.expectations[expectation].claim;
  last.whatever_faults_did = true;
  scenario.expectations.push_back(std::move(last));
}

bool stalls(const Simulation& before, const Simulation& after, SimTime first) {
  const SimTime from = first == kForever ? kStart : first;
  const std::int64_t failed = failed_before(before, from);
  return 2 * served_after(after, from) < served_after(before, from) ||
         failed_before(after, from) > failed + failed / 10;
}

bool avoids_the_test(const Simulation& before, const Simulation& after) {
  const auto untested = [](const Simulation& run) {
    return std::ranges::count(run.judge().judgements(), Verdict::not_reached, &Judgement::verdict);
  };
  if (untested(after) > untested(before) || run_warnings(after).size() > run_warnings(before).size())
    return true;
  const RunEnding was = ending_of(before), is = ending_of(after);
  const auto is_new = [&](const RunEnding::Amount& harm) {
    return std::ranges::none_of(was.harms,
                                [&](const auto& old) { return was.entry(old).name == is.entry(harm).name; });
  };
  if (!was.harms.empty() && is.harms.size() <= was.harms.size() && std::ranges::any_of(is.harms, is_new))
    return true;
  return (is.kind() == RunEnding::Kind::stopped && was.kind() != is.kind()) ||
         4 * is.requests.ok < was.requests.ok ||
         (is.requests.ok <= was.requests.ok && 10 * is.requests.ended() < 9 * was.requests.ended() &&
          is.requests.not_ok <= was.requests.not_ok);
}

RemedyPrice price_of_change(const Simulation& before, const Simulation& after, std::size_t stated) {
  const RunEnding was = ending_of(before), is = ending_of(after);
  RemedyPrice price;
  const auto add = [&](const UserText& part) { price.says = joined(price.says, "; ", part); };
  const auto add_if_worse = [&](const RunEnding::Amount& amount,
                                const std::vector<RunEnding::Amount>& former) {
    const bool is_worse = std::ranges::none_of(former, [&](const RunEnding::Amount& old) {
      return was.entry(old).name == is.entry(amount).name && amount.value <= old.value + old.value / 10;
    });
    if (is_worse) add(amount_text(is, amount, after.blueprint()));
    return is_worse;
  };
  const auto listed = [](const std::optional<RunEnding::Amount>& amount) {
    return amount ? std::vector{*amount} : std::vector<RunEnding::Amount>{};
  };
  for (const RunEnding::Amount& harm : is.harms)
    price.does_harm = add_if_worse(harm, was.harms) || price.does_harm;
  const auto is_new = [&](const RunEnding::Amount& state) {
    return std::ranges::none_of(was.bad_states,
                                [&](const auto& old) { return was.entry(old).name == is.entry(state).name; });
  };
  if (std::ranges::any_of(is.bad_states, is_new)) add(bad_state_text(is));
  for (const RunEnding::Amount& state : is.bad_states)
    price.does_harm = price.does_harm || (is_new(state) && is.entry(state).harm == Harm::violation);
  const bool kills = is.killed_members && add_if_worse(*is.killed_members, listed(was.killed_members));
  if (const std::int64_t more = nodes_down(after) - nodes_down(before); more > 0 && !kills)
    add(say(kRemedyStops, more));
  if (is.outage) add_if_worse(*is.outage, listed(was.outage));
  if (is.requests.not_ok > was.requests.not_ok + was.requests.not_ok / 10)
    add(say(kRemedyCosts, count_text(is.requests.not_ok), count_text(was.requests.not_ok)));
  add(worse_expectations(before, after, stated));
  add(slower_reactions(before.blueprint(), after.blueprint()));
  if (!price.says.empty()) price.says = say(kRemedyPrice, price.says);
  return price;
}

std::vector<std::string> harms_of(const Simulation& simulation) {
  const RunEnding ending = ending_of(simulation);
  std::vector<std::string> names;
  for (const auto* amounts : {&ending.harms, &ending.bad_states})
    for (const RunEnding::Amount& amount : *amounts) names.push_back(ending.entry(amount).name);
  return names;
}

}  // namespace netsplit
