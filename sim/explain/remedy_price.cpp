#include "sim/explain/remedy_price.hpp"

#include <algorithm>
#include <set>

#include "sim/causes/walk/shortfall.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/report/measures/worsening.hpp"
#include "sim/report/warnings/run_warnings.hpp"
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
constexpr Text kRemedyDelays{"the slowest successful answer takes {0} instead of {1}",
                             "la respuesta correcta más lenta tarda {0} en vez de {1}"};
constexpr Text kRemedyStops{"{0} more {0:node is|nodes are} down at the end",
                            "al final hay {0} {0:nodo caído|nodos caídos} más"};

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

Duration slowest_answer(const Simulation& simulation) {
  Duration slowest{0};
  simulation.judge().measured().operations().for_each([&](const Operation& o) {
    if (o.acknowledged()) slowest = std::max(slowest, o.ended - o.invoked);
  });
  return slowest;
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
      if (was && is && was->within > Duration{0} && is_clearly_more(is->within, was->within) &&
          named.insert(old.stack[l].name).second)
        slower = joined(slower, "; ",
                        say(kRemedySlows, old.stack[l].name, both(to_three_digits(is->within)),
                            both(to_three_digits(was->within))));
    }
  }
  return slower;
}

}  // namespace

bool stalls(const Simulation& before, const Simulation& after, SimTime first) {
  const SimTime from = first == kForever ? kStart : first;
  // A guard may refuse the first requests, until the replicas have connected.
  constexpr std::int64_t kStartShare = 20;
  const std::int64_t failed = failed_before(before, from),
                     at_start = (served_after(before, kStart) - served_after(before, from)) / kStartShare;
  return 2 * served_after(after, from) < served_after(before, from) ||
         failed_before(after, from) > failed + failed / 10 + at_start;
}

bool avoids_the_test(const Simulation& before, const Simulation& after) {
  const auto untested = [](const Simulation& run) {
    return std::ranges::count(run.judge().judgements(), Verdict::not_reached, &Judgement::verdict);
  };
  if (untested(after) > untested(before) || run_warnings(after).size() > run_warnings(before).size())
    return true;
  const RunEnding was = ending_of(before), is = ending_of(after);
  if (!was.harms.empty() && is.harms.size() <= was.harms.size() && worsening(was, is).has_new_harm())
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
  const auto add_amount = [&](const RunEnding::Amount& amount) {
    add(amount_text(is, amount, after.blueprint()));
  };
  const Worsening worse = worsening(was, is);
  const auto is_violation = [&](const RunEnding::Amount& state) {
    return is.entry(state).harm == Harm::violation;
  };
  price.does_harm = !worse.harms.empty() || std::ranges::any_of(worse.bad_states, is_violation);
  std::ranges::for_each(worse.harms, add_amount);
  std::ranges::for_each(worse.anomalies, add_amount);
  if (!worse.bad_states.empty()) add(bad_state_text(is));
  if (worse.killed_members) add_amount(*worse.killed_members);
  else if (const std::int64_t more = nodes_down(after) - nodes_down(before); more > 0)
    add(say(kRemedyStops, more));
  if (worse.outage) add_amount(*worse.outage);
  if (worse.fails_more_requests)
    add(say(kRemedyCosts, count_text(is.requests.not_ok), count_text(was.requests.not_ok)));
  // A late answer is no price for a request that would have failed.
  const bool serves_more = 2 * is.requests.not_ok < was.requests.not_ok;
  if (const Duration old = slowest_answer(before), now = slowest_answer(after);
      old > Duration{0} && now > 2 * old + std::chrono::seconds{1} && !serves_more)
    add(say(kRemedyDelays, both(to_three_digits(now)), both(to_three_digits(old))));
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

UserText harms_beyond(const Simulation& simulation, const std::vector<std::string>& known) {
  RunEnding ending = ending_of(simulation);
  const auto is_known = [&](const RunEnding::Amount& amount) {
    return std::ranges::contains(known, ending.entry(amount).name);
  };
  std::erase_if(ending.bad_states, is_known);
  UserText text;
  for (const RunEnding::Amount& harm : ending.harms)
    if (!is_known(harm)) text = joined(text, "; ", amount_text(ending, harm, simulation.blueprint()));
  return joined(text, "; ", bad_state_text(ending));
}

}  // namespace netsplit
