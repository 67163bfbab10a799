// Partitioners: how even a ring is, how many keys move when nodes come, and where jump hash puts known keys.

#include <algorithm>
#include <cmath>
#include <limits>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/math.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/protocols/partitioner/jump_hash.hpp"
#include "sim/protocols/partitioner/placement.hpp"
#include "sim/protocols/partitioner/ring.hpp"
#include "sim/protocols/partitioner/spread.hpp"
#include "sim/validate/experiment.hpp"
#include "sim/validate/sentences.hpp"

namespace netsplit::validation {
namespace {

constexpr Text kSkipPairs{
    "\"pairs\" must be a list of [64-bit key, number of buckets], as long as the list of values",
    "\"pairs\" debe ser una lista de [clave de 64 bits, número de cubos], tan larga como la de valores"};

using Rule = ParameterRule;

/// Other nodes for each seed, and so other points on the ring.
std::vector<NodeId> nodes_of(std::uint64_t seed, std::int64_t count) {
  std::vector<NodeId> nodes;
  nodes.reserve(static_cast<std::size_t>(count));
  for (std::int64_t i = 0; i < count; ++i)
    nodes.emplace_back(static_cast<std::uint32_t>(seed * static_cast<std::uint64_t>(count)) +
                       static_cast<std::uint32_t>(i));
  return nodes;
}

enum class RingFact : std::uint8_t { deviation, extremes, most };

std::optional<RingFact> ring_fact_of(const Paper& paper) {
  if (paper.figures.size() == 2) return RingFact::extremes;
  if (paper.metric.contains("max")) return RingFact::most;
  if (paper.metric.contains("sd")) return RingFact::deviation;
  return {};
}

std::optional<Text> unknown_ring_fact(const Paper& paper, Laboratory&) {
  if (paper.figures.size() <= 2 && ring_fact_of(paper)) return {};
  return sentence::skip_metric;
}

/// The value below which a share p of all like these lies; the i-th of n sorted ones stands for
/// (i - 3/8) / (n + 1/4), which is nearly unbiased for normal values (Hyndman and Fan 1996, definition 9).
double quantile_of(const std::vector<double>& sorted, double p) {
  const double place = std::clamp(p * (static_cast<double>(sorted.size()) + 0.25) + 0.375, 1.0,
                                  static_cast<double>(sorted.size()));
  const auto below = static_cast<std::size_t>(place);
  const std::size_t above = std::min(below + 1, sorted.size());
  return sorted[below - 1] + (place - static_cast<double>(below)) * (sorted[above - 1] - sorted[below - 1]);
}

/// The shares of the nodes of several rings, divided by their mean, in ascending order.
std::vector<double> sorted_ring_shares(const Paper& paper, std::uint64_t seed, std::int64_t rings) {
  const std::int64_t n = paper.integer("n");
  const std::vector<NodeId> all = nodes_of(seed, n * rings);
  std::vector<double> shares;
  for (auto first = all.begin(); first != all.end(); first += n) {
    const std::vector<NodeId> nodes(first, first + n);
    partitioner::Ring ring(static_cast<std::uint32_t>(paper.integer("v")));
    ring.add(nodes);
    for (const double share : ring.shares_of(nodes)) shares.push_back(share * static_cast<double>(n));
  }
  std::sort(shares.begin(), shares.end());
  return shares;
}

/// "ring consistent hashing, v random points a bucket; sd of (bucket share / mean), arc lengths (infinitely
/// many keys)"; "0.5% and 99.5% quantiles of share/mean"; "largest share / mean".
Samples measure_ring(const Paper& paper, std::uint64_t seed, Laboratory&) {
  const std::int64_t n = paper.integer("n");
  // With few points the shares are skewed. A quantile that rests on a few of them is then biased, and a mean
  // over seeds keeps that bias. So quantiles come from rings with this many points in all.
  constexpr std::int64_t kPooledPoints = 50'000;
  const std::int64_t rings = ring_fact_of(paper) == RingFact::extremes
                                 ? std::max<std::int64_t>(1, kPooledPoints / (n * paper.integer("v")))
                                 : 1;
  const std::vector<double> shares = sorted_ring_shares(paper, seed, rings);
  switch (*ring_fact_of(paper)) {
    case RingFact::most: return {shares.back()};
    case RingFact::extremes: return {quantile_of(shares, 0.005), quantile_of(shares, 0.995)};
    case RingFact::deviation: break;
  }
  double squares = 0;
  for (const double share : shares) squares += (share - 1) * (share - 1);
  return {math::sqrt(squares / static_cast<double>(n))};
}

constexpr std::int64_t kMovedKeys = 20'000;

/// The share of keys that have another node after growing. NaN if one went from an old node to another old
/// one where the method is to prevent that.
double share_moved(const Paper& paper, std::uint64_t seed, const partitioner::Method& method) {
  const std::int64_t from = paper.integer("from"), to = paper.integer("to");
  const std::vector<NodeId> nodes = nodes_of(seed, std::max(from, to));
  const partitioner::Placement before(method, {nodes.begin(), nodes.begin() + from});
  const partitioner::Placement after(method, {nodes.begin(), nodes.begin() + to});
  std::vector<Label> keys;
  keys.reserve(kMovedKeys);
  const std::int64_t first = static_cast<std::int64_t>(seed) * kMovedKeys;
  for (std::int64_t key = first; key < first + kMovedKeys; ++key)
    keys.push_back(partitioner::product_name(key));
  const partitioner::Moves moves = partitioner::moves_between(before, after, keys);
  const bool may_shuffle = std::holds_alternative<partitioner::Modulo>(method);
  if (!may_shuffle && moves.among_old != 0) return std::numeric_limits<double>::quiet_NaN();
  return moves.share();
}

/// "jump hash / rendezvous / ring growing from a to b buckets: share of keys that move; NO key moves between
/// old buckets": the mean of the three.
Samples moved_consistent(const Paper& paper, std::uint64_t seed, Laboratory&) {
  const double all = share_moved(paper, seed, partitioner::Jump{}) +
                     share_moved(paper, seed, partitioner::Rendezvous{}) +
                     share_moved(paper, seed, partitioner::HashRing{});
  return {Sample::share(all / 3, kMovedKeys)};
}
/// "hash mod a -> hash mod b".
Samples moved_modulo(const Paper& paper, std::uint64_t seed, Laboratory&) {
  return {Sample::share(share_moved(paper, seed, partitioner::Modulo{}), kMovedKeys)};
}

/// A whole number of 64 bits: beyond 2^63 as Java writes it too, below 0, and as a text, which keeps all
/// digits on its way through other programs.
std::optional<std::uint64_t> key_of(const Json& json) {
  std::string_view digits;
  if (json.is_number()) digits = json.number_text();
  else if (json.is_string()) digits = json.text();
  const bool is_hex = digits.starts_with("0x") || digits.starts_with("0X");
  if (is_hex) digits.remove_prefix(2);
  const bool is_negative = !is_hex && digits.starts_with('-');
  if (is_negative) digits.remove_prefix(1);
  if (const auto key = parse_number<std::uint64_t>(digits, is_hex ? 16 : 10))
    return is_negative ? 0 - *key : *key;
  if (json.is_integer()) return static_cast<std::uint64_t>(json.integer());  // 3.0, 2e3
  return {};
}

struct Jumped {
  std::uint64_t key = 0;
  std::uint32_t buckets = 1;
};

/// Nothing if it is not [key, buckets].
std::optional<Jumped> jumped_of(const Json& pair) {
  constexpr std::int64_t kMost = std::int64_t{1} << 31;
  if (!pair.is_array() || pair.items().size() != 2 || !pair.items()[1].is_integer()) return {};
  const auto key = key_of(pair.items()[0]);
  const std::int64_t buckets = pair.items()[1].integer();
  if (!key || buckets < 1 || buckets > kMost) return {};
  return Jumped{*key, static_cast<std::uint32_t>(buckets)};
}

std::optional<Text> unreadable_pairs(const Paper& paper, Laboratory&) {
  const std::vector<Json>& pairs = paper.list("pairs");
  const bool are_good =
      pairs.size() == paper.figures.size() &&
      std::all_of(pairs.begin(), pairs.end(), [](const Json& p) { return jumped_of(p).has_value(); });
  if (are_good) return {};
  return kSkipPairs;
}

/// The bucket of each key, which is used as it is.
Samples jump_vectors(const Paper& paper, std::uint64_t, Laboratory&) {
  Samples buckets;
  buckets.reserve(paper.figures.size());
  for (const Json& pair : paper.list("pairs")) {
    const auto jumped = jumped_of(pair);
    buckets.push_back(partitioner::jump_hash(jumped->key, jumped->buckets));
  }
  return buckets;
}

}  // namespace

std::vector<Experiment> partition_experiments() {
  const std::vector<Rule> growth = {{"from", Rule::Kind::integer, 1, 1000},
                                    {"to", Rule::Kind::integer, 1, 1000}};
  return {
      {.family = "ring",
       .parameters = {{"n", Rule::Kind::integer, 1, 100'000}, {"v", Rule::Kind::integer, 1, 10'000}},
       .figures = Experiment::kAnyNumber,
       .effort = {20, 2000},
       .is_quick = true,
       .replica = measure_ring,
       .gap = unknown_ring_fact},
      {.family = "moved-consistent",
       .parameters = growth,
       .effort = {10, 2000},
       .is_quick = true,
       .replica = moved_consistent},
      {.family = "moved-mod",
       .parameters = growth,
       .effort = {10, 2000},
       .is_quick = true,
       .replica = moved_modulo},
      {.family = "jump-vectors",
       .parameters = {{"pairs", Rule::Kind::list}},
       .figures = Experiment::kAnyNumber,
       .effort = kExact,
       .is_quick = true,
       .replica = jump_vectors,
       .gap = unreadable_pairs},
  };
}

}  // namespace netsplit::validation
