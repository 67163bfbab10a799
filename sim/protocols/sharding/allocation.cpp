#include "sim/protocols/sharding/allocation.hpp"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <string_view>
#include <utility>

namespace netsplit::sharding {
namespace {

bool is_leaving(MemberStatus status) {
  return status == MemberStatus::leaving || status == MemberStatus::exiting || status == MemberStatus::down;
}

/// Whether `a` is the better place for a shard. Not an order where statuses differ: two that are leaving in
/// different ways are equal, whatever they hold.
bool is_more_suitable(const Region& a, const Region& b) {
  if (a.status != b.status) return !is_leaving(a.status) && is_leaving(b.status);
  if (a.app_version != b.app_version) return a.app_version > b.app_version;
  return a.shards.size() < b.shards.size();
}

/// The most suitable first; equal ones stay in their order. Sorted by insertion, which asks no more of a
/// comparison than this one gives.
std::vector<const Region*> by_suitability(std::span<const Region> regions) {
  std::vector<const Region*> sorted;
  sorted.reserve(regions.size());
  for (const Region& region : regions) {
    auto place = sorted.end();
    while (place != sorted.begin() && is_more_suitable(region, **std::prev(place))) --place;
    sorted.insert(place, &region);
  }
  return sorted;
}

/// The order of shards' names, which are their numbers as text: 10 comes before 9.
bool is_named_before(Shard a, Shard b) {
  constexpr std::size_t kMostDigits = 11;
  char first[kMostDigits], second[kMostDigits];
  const auto text = [](char(&digits)[kMostDigits], Shard shard) {
    const char* const end = std::to_chars(digits, digits + kMostDigits, shard).ptr;
    return std::string_view(digits, static_cast<std::size_t>(end - digits));
  };
  return text(first, a) < text(second, b);
}

/// What lies above the optimum, the oldest shards of each region.
std::vector<Shard> above(std::span<const Region* const> regions, std::size_t optimum) {
  std::vector<Shard> chosen;
  for (const Region* const region : regions)
    if (region->shards.size() > optimum)
      chosen.insert(chosen.end(), region->shards.begin(),
                    region->shards.end() - static_cast<std::ptrdiff_t>(optimum));
  return chosen;
}

/// The optimum is rounded up, so a region may lack two or more although none has too many: one shard from
/// each that has the optimum, as many as are lacking.
std::vector<Shard> for_the_poorest(std::span<const Region* const> regions, std::size_t optimum) {
  std::size_t lacking = 0;
  std::vector<Shard> chosen;
  chosen.reserve(regions.size());
  for (const Region* const region : regions) {
    const std::size_t size = region->shards.size();
    if (size + 1 < optimum) lacking += optimum - 1 - size;
    if (size >= optimum) chosen.push_back(region->shards.front());
  }
  chosen.resize(std::min(chosen.size(), lacking));
  return chosen;
}

}  // namespace

void OldLeastShards::fields(Fields<OldLeastShards>& f) {
  f("threshold", &OldLeastShards::threshold,
    {"allowed difference in shards between the fullest and the emptiest region; also the most that "
     "move per round",
     "diferencia de fragmentos permitida entre la región más llena y la más vacía; también el máximo "
     "que se mueve por ronda"})
      .at_least(1);
  f("max-simultaneous", &OldLeastShards::max_simultaneous,
    {"shards that may be in transit at once", "fragmentos que pueden estar en tránsito a la vez"})
      .at_least(1)
      .tunable();
}

void NewLeastShards::fields(Fields<NewLeastShards>& f) {
  f("absolute-limit", &NewLeastShards::absolute_limit,
    {"shards that may move in a round", "fragmentos que pueden moverse en una ronda"})
      .at_least(1)
      .tunable();
  f("relative-limit", &NewLeastShards::relative_limit,
    {"share of all shards that may move in a round; at least one shard",
     "proporción de los fragmentos que puede moverse en una ronda; al menos un fragmento"});
}

std::size_t allocate(std::span<const Region> regions) {
  std::size_t best = 0;
  for (std::size_t i = 1; i < regions.size(); ++i)
    if (is_more_suitable(regions[i], regions[best])) best = i;
  return best;
}

bool is_good_time_to_rebalance(std::span<const Region> regions, const Surroundings& surroundings) {
  if (regions.empty() || surroundings.is_someone_unreachable || surroundings.is_someone_joining) return false;
  return std::all_of(regions.begin(), regions.end(),
                     [&](const Region& r) { return r.app_version == regions.front().app_version; });
}

std::vector<Shard> rebalance(const OldLeastShards& settings, std::span<const Region> regions,
                             std::span<const Shard> in_progress, const Surroundings& surroundings) {
  if (in_progress.size() >= settings.max_simultaneous || !is_good_time_to_rebalance(regions, surroundings))
    return {};
  std::vector<Shard> moving(in_progress.begin(), in_progress.end());
  std::sort(moving.begin(), moving.end());
  const auto sorted = by_suitability(regions);
  // The emptiest region gets no credit for the shards that are on their way to it.
  const std::size_t least = sorted.front()->shards.size();
  std::vector<Shard> most;
  for (const Region* const region : sorted) {
    std::vector<Shard> staying;
    staying.reserve(region->shards.size());
    std::copy_if(region->shards.begin(), region->shards.end(), std::back_inserter(staying),
                 [&](Shard s) { return !std::binary_search(moving.begin(), moving.end(), s); });
    if (staying.size() > most.size()) most = std::move(staying);
  }
  if (most.size() <= least + settings.threshold) return {};
  const std::size_t difference = most.size() - least;
  const std::size_t count = std::min({difference - settings.threshold, std::size_t{settings.threshold},
                                      settings.max_simultaneous - in_progress.size()});
  std::sort(most.begin(), most.end(), is_named_before);
  most.resize(count);
  return most;
}

std::vector<Shard> rebalance(const NewLeastShards& settings, std::span<const Region> regions,
                             std::span<const Shard> in_progress, const Surroundings& surroundings) {
  if (!in_progress.empty() || !is_good_time_to_rebalance(regions, surroundings)) return {};
  const auto sorted = by_suitability(regions);
  std::size_t shards = 0;
  for (const Region* const region : sorted) shards += region->shards.size();
  if (shards == 0) return {};
  const std::size_t optimum = (shards + sorted.size() - 1) / sorted.size();
  const auto part = static_cast<std::size_t>(settings.relative_limit.value * static_cast<double>(shards));
  const std::size_t limit = std::max(std::size_t{1}, std::min(part, std::size_t{settings.absolute_limit}));

  std::vector<Shard> chosen = above(sorted, optimum);
  if (chosen.empty()) chosen = for_the_poorest(sorted, optimum);
  chosen.resize(std::min(chosen.size(), limit));
  return chosen;
}

std::vector<Shard> rebalance(const Rebalancing& settings, std::span<const Region> regions,
                             std::span<const Shard> in_progress, const Surroundings& surroundings) {
  return std::visit([&](const auto& s) { return rebalance(s, regions, in_progress, surroundings); },
                    settings);
}

}  // namespace netsplit::sharding
