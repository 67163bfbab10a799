// Partial quorums: how soon a write can be read, how long it takes, and whether there is a majority to take
// it.

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/base/math.hpp"
#include "sim/validate/experiment.hpp"

namespace netsplit::validation {
namespace {

using Rule = ParameterRule;

constexpr Text kUnknownFit{"no experiment knows this fit, or has it with these delays",
                           "ningún experimento conoce este ajuste, o lo tiene con otros tiempos"};

constexpr Text kOtherReader{"no experiment reads from another coordinator than it writes to",
                            "ningún experimento lee de otro coordinador que el de la escritura"};
constexpr Text kLargerQuorum{"a quorum is larger than the number of replicas",
                             "un quórum es mayor que el número de réplicas"};

/// The legs of one of the paper's fits, beside a line to the replicas that are not the coordinator's.
struct Fit {
  std::string_view name;
  /// How an entry says the same.
  std::string_view told;
  std::string_view write, others, line = "0ns";
};

constexpr std::string_view kSsd =
    R"({"drawn": {"share": "91.22%", "from": {"pareto": {"min": "235us", "alpha": 10}},
                  "else": {"exponential": {"mean": "602410ns"}}}})";
constexpr std::string_view kDisk =
    R"({"drawn": {"share": "38%", "from": {"pareto": {"min": "1050us", "alpha": 1.51}},
                  "else": {"exponential": {"mean": "5464481ns"}}}})";
constexpr std::string_view kYammerWrite =
    R"({"drawn": {"share": "93.9%", "from": {"pareto": {"min": "3ms", "alpha": 3.5}},
                  "else": {"exponential": {"mean": "357142857ns"}}}})";
constexpr std::string_view kYammer =
    R"({"drawn": {"share": "98.2%", "from": {"pareto": {"min": "1500us", "alpha": 3.8}},
                  "else": {"exponential": {"mean": "46082949ns"}}}})";
constexpr Fit kFits[] = {
    {"LNKD-SSD", "all: 91.22% Pareto(.235,10), else Exp(1.66)", kSsd, kSsd},
    {"LNKD-DISK", "W: 38% Pareto(1.05,1.51) else Exp(.183); A,R,S as SSD", kDisk, kSsd},
    {"YMMR", "W: 93.9% Pareto(3, 3.5;", kYammerWrite, kYammer},
    {"WAN", "LNKD-DISK plus 75 ms one way to any replica other than the coordinator's", kDisk, kSsd, "75ms"}};

const Fit* fit_of(const Paper& paper) {
  for (const Fit& fit : kFits)
    if (paper.text("fit") == fit.name && paper.text("delays_ms").starts_with(fit.told)) return &fit;
  return nullptr;
}
std::optional<Text> unknown_fit(const Paper& paper, Laboratory&) {
  if (fit_of(paper) == nullptr) return kUnknownFit;
  return {};
}
/// What is read depends on where: here writes and reads have one coordinator, in the paper's WAN each its
/// own.
std::optional<Text> unknown_reader(const Paper& paper, Laboratory& laboratory) {
  if (fit_of(paper) != nullptr && fit_of(paper)->line != "0ns") return kOtherReader;
  return unknown_fit(paper, laboratory);
}
std::optional<Text> larger_quorum(const Paper& paper, Laboratory&) {
  if (std::max(paper.integer("R"), paper.integer("W")) > paper.integer("N")) return kLargerQuorum;
  return {};
}

/// Three replicas, and a client at the first that writes, waits `after_ms` from the ok on, and reads.
std::unique_ptr<Trial> read_back(const Paper& paper, std::uint64_t seed, Laboratory& laboratory, int rounds,
                                 double after_ms) {
  const Fit& fit = *fit_of(paper);
  const std::string store = fmt::format(
      R"({{"quorum-store": {{"write-quorum": {}, "read-quorum": {}, "timeout": "10h", "read-repair": false,
                             "write-leg": {}, "ack-leg": {}, "read-leg": {}, "response-leg": {}}}}})",
      paper.integer("W"), paper.integer("R"), fit.write, fit.others, fit.others, fit.others);
  auto trial = laboratory.trial(fmt::format(R"({{"length": "10000h", "network": {{"delay": "{}"}}, "nodes": {{
        "first": {{"stack": [{}, {{"read-back": {{"after": "{}", "pause": "0s", "patience": "10h"}}}}]}},
        "other": {{"count": 2, "stack": [{}]}}}}}})",
                                            fit.line, store, duration_of_seconds(after_ms / 1e3), store),
                                seed);
  for (SimTime until{}; trial->count("read-back.fresh") < rounds;)
    trial->run_until(until += std::chrono::seconds{1});
  return trial;
}

double stale_share(const Paper& paper, std::uint64_t seed, Laboratory& laboratory, int rounds,
                   double after_ms) {
  return 1 - read_back(paper, seed, laboratory, rounds, after_ms)->mean("read-back.fresh") / 1e12;
}

/// "N=3; one-way delays iid from the fits; commit=W-th smallest w+a; read waits for R smallest r+s; fresh iff
/// commit+t+r>=w for one of them"
Samples consistent_after(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  constexpr int kReads = 20'000;
  return {Sample::share(1 - stale_share(paper, seed, laboratory, kReads, paper.number("t_ms")), kReads)};
}

/// The same: the latency that 99.9 % of the operations do not exceed. Unit: ms.
Samples tail_latency(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  const bool is_read = paper.metric.contains("read latency");
  const auto trial = read_back(paper, seed, laboratory, 50'000, 0);
  return {trial->quantile(is_read ? "quorum-store.read" : "quorum-store.write", 0.999) / 1e6};
}

/// The same: how long after the ok one read in a thousand is still stale. Unit: ms.
Samples until_visible(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  constexpr double kStale = 0.001;
  const auto share = [&](double after_ms, int rounds) {
    return std::max(stale_share(paper, seed, laboratory, rounds, after_ms), 0.1 / rounds);
  };
  // Where about it is.
  constexpr int kFew = 10'000, kMany = 30'000;
  if (share(0, kFew) <= kStale) return {0};
  double low = 0, high = 1;
  while (share(high, kFew) > kStale) low = std::exchange(high, 2 * high);
  while (high - low > high / 4) {
    const double middle = (low + high) / 2;
    (share(middle, kFew) > kStale ? low : high) = middle;
  }
  // A straight line through three points around it, both axes in logarithms.
  constexpr double kStep = 1.25;
  const double middle = (low + high) / 2;
  const double before = math::log(share(middle / kStep, kMany)), there = math::log(share(middle, kMany)),
               after = math::log(share(middle * kStep, kMany));
  const double slope = (after - before) / (2 * math::log(kStep));
  return {middle * math::exp((math::log(kStale) - (before + there + after) / 3) / slope)};
}

/// "k-staleness without spreading after the ack, write and read quorums uniform and independent"
Samples within_versions(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  const auto trial = laboratory.trial(
      fmt::format(
          R"({{"length": "20000s", "network": {{"delay": "0ns"}}, "nodes": {{"n": {{"count": {}, "stack": [
        {{"quorum-store": {{"replicas": 0, "write-quorum": {}, "read-quorum": {}, "asks": "quorum", "read-repair": false}}}},
        {{"read-back": {{"versions": {}}}}}]}}}}}})",
          paper.integer("N"), paper.integer("W"), paper.integer("R"), paper.integer("k")),
      seed);
  trial->run();
  return {Sample::share(trial->mean("read-back.fresh") / 1e12, trial->count("read-back.fresh"))};
}

/// "majority quorum available, nodes up independently with prob p": a writer beside them asks now and then.
Samples majority_writes(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  const std::int64_t n = paper.integer("n");
  const double p = paper.number("p");
  const std::string store =
      fmt::format(R"({{"quorum-store": {{"replicas": {}, "write-quorum": {}, "read-quorum": 1, "hints": false,
                                         "timeout": "1ms"}}}})",
                  n, n / 2 + 1);
  const auto trial = laboratory.trial(
      fmt::format(R"({{"length": "50000s", "measure-from": "20s", "network": {{"delay": "0ns"}}, "nodes": {{
          "n": {{"count": {}, "stack": [{}]}},
          "writer": {{"stack": [{}, {{"read-back": {{"pause": "5s", "patience": "2ms"}}}}]}}}},
        "timeline": [{{"at": "0s", "churn": "n", "up": {{"exponential": {{"mean": "{}"}}}},
                       "down": {{"exponential": {{"mean": "{}"}}}}}}]}})",
                  n, store, store, duration_of_seconds(10 * p), duration_of_seconds(10 * (1 - p))),
      seed);
  trial->run();
  const double written = trial->total("register.put.invoked");
  return {Sample::share(trial->total("register.put.ok") / written, written)};
}

/// "each node falls on one of two sides with prob 1/2: [P(strict majority side exists), mean share of nodes
/// on it]": each node writes once, and whoever hears ok stands among more than half of them.
Samples majority_sides(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) {
  const std::int64_t n = paper.integer("n");
  const auto trial = laboratory.trial(
      fmt::format(
          R"({{"length": "1500ms", "network": {{"delay": "0ns"}}, "nodes": {{"n": {{"count": {}, "stack": [
          {{"quorum-store": {{"replicas": 0, "write-quorum": {}, "read-quorum": 1, "hints": false, "timeout": "1ms"}}}},
          {{"read-back": {{"pause": "1s", "patience": "2ms"}}}}]}}}},
        "timeline": [{{"at": "0s", "split": "any of all | rest"}}]}})",
          n, n / 2 + 1),
      seed);
  trial->run();
  const double written = trial->total("register.put.ok");
  return {Sample::share(written > 0 ? 1 : 0, 1), written / static_cast<double>(n)};
}

}  // namespace

std::vector<Experiment> quorum_experiments() {
  const std::vector<Rule> fitted{{"fit", Rule::Kind::text},
                                 {"delays_ms", Rule::Kind::text},
                                 {"R", Rule::Kind::integer, 1, 3},
                                 {"W", Rule::Kind::integer, 1, 3}};
  std::vector<Rule> timed = fitted;
  timed.push_back({"t_ms", Rule::Kind::number, 0, 3.6e6});
  const Rule quorum{"", Rule::Kind::integer, 1, 1000};
  const auto of = [&](std::string_view name) {
    Rule rule = quorum;
    rule.name = name;
    return rule;
  };
  return {
      {.family = "pbs",
       .parameters = timed,
       .effort = kLongRuns,
       .replica = consistent_after,
       .gap = unknown_reader},
      {.family = "pbs-lat",
       .parameters = fitted,
       .effort = kLongRuns,
       .replica = tail_latency,
       .gap = unknown_fit},
      {.family = "pbs-tvis",
       .parameters = fitted,
       .effort = kLongRuns,
       .replica = until_visible,
       .gap = unknown_reader},
      {.family = "kstale",
       .parameters = {of("N"), of("R"), of("W"), of("k")},
       .effort = kLongRuns,
       .is_quick = true,
       .replica = within_versions,
       .gap = larger_quorum},
      {.family = "majority",
       .parameters = {of("n"), {"p", Rule::Kind::number, 0, 1, true}},
       .effort = kLongRuns,
       .is_quick = true,
       .replica = majority_writes},
      {.family = "split",
       .parameters = {of("n")},
       .figures = 2,
       .effort = kSingleEvents,
       .is_quick = true,
       .replica = majority_sides},
  };
}

}  // namespace netsplit::validation
