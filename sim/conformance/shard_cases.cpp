// Cases of shard allocation: which region gets a new shard, and which shards a round moves.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "sim/conformance/case_members.hpp"
#include "sim/conformance/cases.hpp"
#include "sim/protocols/sharding/allocation.hpp"

namespace netsplit::clusters {
namespace {

using sharding::Region;
using sharding::Shard;

/// The cases' names of shards as numbers, all of one length: so they sort as the names do.
class ShardNames {
 public:
  explicit ShardNames(std::vector<std::string> names) : names_(std::move(names)) {
    std::sort(names_.begin(), names_.end());
    names_.erase(std::unique(names_.begin(), names_.end()), names_.end());
  }
  Shard number(const std::string& name) const {
    return kFirst + static_cast<Shard>(std::lower_bound(names_.begin(), names_.end(), name) - names_.begin());
  }
  const std::string& name(Shard shard) const { return names_[static_cast<std::size_t>(shard - kFirst)]; }
  std::vector<Shard> numbers(const std::vector<std::string>& names) const {
    std::vector<Shard> numbers;
    numbers.reserve(names.size());
    for (const std::string& name : names) numbers.push_back(number(name));
    return numbers;
  }

 private:
  static constexpr Shard kFirst = 1'000'000'000;
  std::vector<std::string> names_;
};

/// "1.10.0" as its numbers, which compare as versions do.
std::vector<int> version_of(const CaseJson& json) {
  std::vector<int> numbers{0};
  for (const char c : json.text()) {
    if (c == '.') numbers.push_back(0);
    else if (c >= '0' && c <= '9' && numbers.back() < 1'000'000)
      numbers.back() = numbers.back() * 10 + (c - '0');
    else throw NotCovered{json.text()};
  }
  return numbers;
}

struct ShardCase {
  std::vector<std::string> region_names;
  std::vector<Region> regions;
  std::vector<Shard> in_progress;
  sharding::Surroundings surroundings;
};

std::vector<std::string> texts_of(const CaseJson& c, std::string_view name) {
  const auto list = c.find(name);
  return list ? list->texts() : std::vector<std::string>{};
}

ShardNames names_in(const CaseJson& c) {
  std::vector<std::string> names = texts_of(c, "in_progress");
  for (const CaseJson::Named& region : c.at("allocations").members())
    for (const std::string& shard : region.value.texts()) names.push_back(shard);
  return ShardNames(std::move(names));
}

/// Versions of the application are numbered in their order.
void read_versions(const CaseJson& versions, ShardCase& read) {
  std::vector<std::vector<int>> all;
  all.reserve(versions.members().size());
  for (const CaseJson::Named& node : versions.members()) all.push_back(version_of(node.value));
  std::sort(all.begin(), all.end());
  for (std::size_t i = 0; i < read.regions.size(); ++i)
    if (const auto version = versions.find(read.region_names[i]))
      read.regions[i].app_version = static_cast<std::uint32_t>(
          std::lower_bound(all.begin(), all.end(), version_of(*version)) - all.begin());
}

ShardCase read_case(const CaseJson& c, const ShardNames& names) {
  ShardCase read;
  const auto statuses = c.find("member_status");
  for (const CaseJson::Named& region : c.at("allocations").members()) {
    const auto status = statuses ? statuses->find(region.name) : std::nullopt;
    read.region_names.push_back(region.name);
    read.regions.push_back({.node = NodeId{static_cast<std::uint32_t>(read.regions.size())},
                            .status = status ? status_of(*status) : MemberStatus::up,
                            .shards = names.numbers(region.value.texts())});
  }
  // Also members that hold no region count.
  if (statuses)
    for (const CaseJson::Named& member : statuses->members()) {
      const MemberStatus status = status_of(member.value);
      if (status == MemberStatus::joining || status == MemberStatus::weakly_up)
        read.surroundings.is_someone_joining = true;
    }
  if (const auto versions = c.find("versions")) read_versions(*versions, read);
  read.in_progress = names.numbers(texts_of(c, "in_progress"));
  read.surroundings.is_someone_unreachable = !texts_of(c, "unreachable").empty();
  return read;
}

/// How many each region has when what moves has been allocated anew, in the order of the names.
void check_counts(const CaseJson& expect, ShardCase after, std::vector<Shard> moved) {
  for (Region& region : after.regions)
    std::erase_if(region.shards, [&](Shard s) { return std::ranges::contains(moved, s); });
  std::sort(moved.begin(), moved.end());
  for (const Shard shard : moved) after.regions[allocate(after.regions)].shards.push_back(shard);
  if (const auto counts = expect.find("counts_after"))
    for (std::size_t i = 0; i < after.regions.size(); ++i)
      check(after.region_names[i], whole(after.regions[i].shards.size()),
            whole(counts->at(after.region_names[i]).integer()));
  if (const auto counts = expect.find("counts_after_sorted")) {
    std::vector<std::int64_t> found, wanted;
    found.reserve(after.regions.size());
    for (const Region& region : after.regions)
      found.push_back(static_cast<std::int64_t>(region.shards.size()));
    std::sort(found.begin(), found.end());
    wanted.reserve(found.size());
    for (const CaseJson& count : counts->items()) wanted.push_back(count.integer());
    check("counts after", fmt::format("{}", fmt::join(found, ", ")),
          fmt::format("{}", fmt::join(wanted, ", ")));
  }
}

void run_allocation(const CaseJson& c, const sharding::Rebalancing& settings) {
  const ShardNames names = names_in(c);
  const ShardCase read = read_case(c, names);
  const CaseJson expect = c.at("expect");
  expect.only({"region", "rebalance", "counts_after", "counts_after_sorted"});
  if (c.has("allocate")) {
    const std::size_t place = allocate(read.regions);
    check("region", place == read.regions.size() ? "none" : read.region_names[place],
          expect.at("region").text());
  }
  if (!expect.has("rebalance")) return;
  const std::vector<Shard> moved = rebalance(settings, read.regions, read.in_progress, read.surroundings);
  std::vector<std::string> found;
  found.reserve(moved.size());
  for (const Shard shard : moved) found.push_back(names.name(shard));
  check("rebalance", sorted(std::move(found)), sorted(expect.at("rebalance").texts()));
  check_counts(expect, read, moved);
}

std::uint32_t limit_of(const CaseJson& c, std::string_view name, std::uint32_t otherwise) {
  const auto limit = c.find(name);
  if (!limit) return otherwise;
  if (limit->integer() < 0) throw NotCovered{whole(limit->integer())};
  return static_cast<std::uint32_t>(limit->integer());
}

}  // namespace

void run_shard_allocation_new(const CaseJson& c) {
  c.only({"id", "ref", "note", "absolute_limit", "relative_limit", "allocations", "allocate", "in_progress",
          "member_status", "versions", "unreachable", "expect"});
  sharding::NewLeastShards settings;
  settings.absolute_limit = limit_of(c, "absolute_limit", settings.absolute_limit);
  if (const auto part = c.find("relative_limit")) settings.relative_limit = {part->number()};
  run_allocation(c, settings);
}

void run_shard_allocation_old(const CaseJson& c) {
  c.only({"id", "ref", "note", "threshold", "max_simultaneous", "allocations", "allocate", "in_progress",
          "member_status", "versions", "unreachable", "expect"});
  sharding::OldLeastShards settings;
  settings.threshold = limit_of(c, "threshold", settings.threshold);
  settings.max_simultaneous = limit_of(c, "max_simultaneous", settings.max_simultaneous);
  run_allocation(c, settings);
}

}  // namespace netsplit::clusters
