// Epidemics: whom a rumor leaves out, what it costs, and how many rounds it takes; how soon sessions spread a
// message, and when all forget it.

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/validate/experiment.hpp"
#include "sim/validate/sentences.hpp"

namespace netsplit::validation {
namespace {

using Rule = ParameterRule;

/// n sites; the first learns the news before the round that begins at 1 s. What a site sends in a round
/// arrives in it.
std::string epidemic(std::int64_t n, int rounds, std::string_view gossip, std::string_view told = "site1") {
  return fmt::format(R"({{"length": "{}500ms",
    "nodes": {{"site": {{"count": {}, "stack": [{{"gossip": {{"phase": "lock-step", {}}}}}]}}}},
    "network": {{"delay": {{"uniform": ["10ms", "300ms"]}}}},
    "timeline": [{{"at": "500ms", "do": "gossip.tell", "on": "{}"}}]}})",
                     rounds, n, gossip, told);
}

/// The figure that the entry asks for, of a run until the last site has lost interest.
Samples spread(const Paper& paper, std::uint64_t seed, Laboratory& laboratory, int rounds,
               const std::string& gossip) {
  const std::int64_t n = paper.integer("n");
  const auto trial = laboratory.trial(epidemic(n, rounds, gossip), seed);
  MarkWatch learnt(*trial, "gossip", "learns");
  trial->run();
  const auto says = [&](std::string_view word) { return paper.metric.contains(word); };
  const auto sites = static_cast<double>(n), reached = static_cast<double>(learnt.seen.size());
  if (says("residue")) return {Sample::share(1 - reached / sites, sites)};
  if (says("messages")) return {trial->total("news-told") / sites};
  // The round in which a site has learnt it; the first one knew before.
  const auto round = [](const MarkWatch::Seen& one) {
    return static_cast<double>(one.time.time_since_epoch() / std::chrono::seconds{1});
  };
  if (says("t_last")) return {round(learnt.seen.back())};
  double sum = 0;
  for (const MarkWatch::Seen& one : learnt.seen) sum += round(one);
  return {sum / std::max(reached - 1, 1.0)};
}

std::optional<Text> unknown_figure(const Paper& paper, Laboratory&) {
  for (const std::string_view known : {"residue", "messages", "t_last", "t_ave"})
    if (paper.metric.contains(known)) return {};
  return sentence::skip_metric;
}

/// "push, feedback, counter; synchronous cycles; feedback judged on the state at the START of the cycle;
/// counter reset by a useful contact; removed at k"
Samples push_with_feedback(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  return spread(
      paper, seed, laboratory, 200,
      fmt::format(R"("known": "round", "interest": {{"counter": {{"k": {}}}}})", paper.integer("k")));
}

/// "push, blind, coin 1/k after every contact; synchronous cycles; sites infected in a cycle act from the
/// next"
Samples push_blindly(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  return spread(paper, seed, laboratory, 1000,
                fmt::format(R"("feedback": false, "interest": {{"coin": {{"k": {}}}}})", paper.integer("k")));
}

/// "pull, feedback, counter; every site polls one other per cycle; an infective site answers all requests; at
/// the end of the cycle: any requester needed it -> counter:=0, all requesters had it -> counter+1"
Samples pull_with_feedback(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  return spread(paper, seed, laboratory, 60,
                fmt::format(R"("way": "pull", "known": "round", "interest": {{"counter": {{"k": {}}}}})",
                            paper.integer("k")));
}

/// "push, feedback, coin, contacts handled one after another inside a cycle (live state)"
Samples push_with_coin(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  return spread(paper, seed, laboratory, 1000,
                fmt::format(R"("interest": {{"coin": {{"k": {}}}}})", paper.integer("k")));
}

/// "anti-entropy, one synchronous cycle from susceptible share p, state frozen in the cycle": share still
/// susceptible.
Samples one_comparison(const Paper& paper, std::uint64_t seed, Laboratory& laboratory, std::string_view way) {
  const std::int64_t n = paper.integer("n");
  const auto knowing =
      static_cast<std::int64_t>(std::llround((1 - paper.number("p")) * static_cast<double>(n)));
  const auto trial = laboratory.trial(
      epidemic(n, 2, fmt::format(R"("style": "anti-entropy", "way": "{}", "known": "round")", way),
               fmt::format("any {} of site", knowing)),
      seed);
  const MarkWatch learnt(*trial, "gossip", "learns");
  trial->run_until(SimTime{std::chrono::milliseconds{1999}});
  const auto sites = static_cast<double>(n);
  return {Sample::share(1 - static_cast<double>(learnt.seen.size()) / sites, sites)};
}
template <const char* kWay>
Samples compare_once(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  return one_comparison(paper, seed, laboratory, kWay);
}

/// "synchronous rounds until all n know, 1 source, one uniform OTHER partner each, state frozen in the round"
template <const char* kWay>
Samples rounds_until_all(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  constexpr int kMostRounds = 10'000;
  const std::int64_t n = paper.integer("n");
  const auto trial = laboratory.trial(
      epidemic(n, kMostRounds,
               fmt::format(R"("way": "{}", "known": "round", "feedback": false, "interest": "never")", kWay)),
      seed);
  const MarkWatch learnt(*trial, "gossip", "learns");
  int rounds = 0;
  while (static_cast<std::int64_t>(learnt.seen.size()) < n && rounds < kMostRounds)
    trial->run_until(SimTime{std::chrono::seconds{++rounds + 1}});
  return {static_cast<double>(rounds)};
}

/// Sites whose sessions begin at random times, one a second each, and take no time. The first writes at 1 s.
std::string sessions(std::int64_t n) {
  return fmt::format(R"({{"length": "1000s",
    "nodes": {{"site": {{"count": {}, "stack": [{{"tsae": {{"interval": {{"exponential": {{"mean": "1s"}}}}}}}}]}}}},
    "network": {{"delay": "0ns"}},
    "timeline": [{{"at": "1s", "do": "tsae.write", "on": "site1", "text": "x"}}]}})",
                     n);
}

/// "TSAE spread of one message: each site starts sessions as Poisson rate 1, uniform other partner,
/// instantaneous two-way session, no loss": until all others have it, and the mean of them.
Samples delays_of_message(const Paper& paper, std::uint64_t seed, Laboratory& laboratory, bool is_mean) {
  const std::int64_t n = paper.integer("n");
  const auto trial = laboratory.trial(sessions(n), seed);
  for (int second = 2; trial->count("tsae.delay") < static_cast<double>(n - 1); ++second)
    trial->run_until(SimTime{std::chrono::seconds{second}});
  return {(is_mean ? trial->mean("tsae.delay") : trial->most("tsae.delay")) / 1e9};
}
Samples until_all_have_it(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  return delays_of_message(paper, seed, laboratory, false);
}
Samples mean_delay(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  return delays_of_message(paper, seed, laboratory, true);
}

/// "K[x][x]=min S[x] at session start; purge when min(K[i])>=ts": the first and the last site to purge it.
Samples purges(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  const std::int64_t n = paper.integer("n");
  const auto trial = laboratory.trial(sessions(n), seed);
  MarkWatch purged(*trial, "tsae", "purges");
  for (int second = 2; static_cast<std::int64_t>(purged.seen.size()) < n; ++second)
    trial->run_until(SimTime{std::chrono::seconds{second}});
  const auto since = [](const MarkWatch::Seen& one) {
    return static_cast<double>(one.time.time_since_epoch().count()) / 1e9 - 1;
  };
  return {since(purged.seen.front()), since(purged.seen.back())};
}

constexpr char kPush[] = "push", kPull[] = "pull", kBoth[] = "push-pull";

}  // namespace

std::vector<Experiment> epidemic_experiments() {
  const Rule sites{"n", Rule::Kind::integer, 2, 100'000};
  const std::vector<Rule> rumor{sites, {"k", Rule::Kind::integer, 1, 1000}};
  const std::vector<Rule> comparison{sites, {"p", Rule::Kind::number, 0, 1, true}};
  const auto about = [&](std::string_view family, auto replica) {
    return Experiment{.family = family,
                      .parameters = rumor,
                      .effort = kLongRuns,
                      .replica = replica,
                      .gap = unknown_figure};
  };
  return {
      about("demers-t1", push_with_feedback),
      about("demers-t2", push_blindly),
      about("demers-t3", pull_with_feedback),
      about("demers-law", push_with_coin),
      {.family = "ae-push",
       .parameters = comparison,
       .effort = kLongRuns,
       .is_quick = true,
       .replica = compare_once<kPush>},
      {.family = "ae-pull",
       .parameters = comparison,
       .effort = kLongRuns,
       .is_quick = true,
       .replica = compare_once<kPull>},
      {.family = "ae-push-pull",
       .parameters = comparison,
       .effort = kLongRuns,
       .replica = compare_once<kBoth>},
      {.family = "rounds-push",
       .parameters = {sites},
       .effort = kLongRuns,
       .is_quick = true,
       .replica = rounds_until_all<kPush>},
      {.family = "rounds-pull",
       .parameters = {sites},
       .effort = kLongRuns,
       .replica = rounds_until_all<kPull>},
      {.family = "rounds-push-pull",
       .parameters = {sites},
       .effort = kLongRuns,
       .is_quick = true,
       .replica = rounds_until_all<kBoth>},
      {.family = "tsae-all", .parameters = {sites}, .effort = kSingleEvents, .replica = until_all_have_it},
      {.family = "tsae-mean", .parameters = {sites}, .effort = kSingleEvents, .replica = mean_delay},
      {.family = "tsae-purge", .parameters = {sites}, .figures = 2, .effort = kLongRuns, .replica = purges},
  };
}

}  // namespace netsplit::validation
