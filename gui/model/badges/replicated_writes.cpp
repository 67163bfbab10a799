#include "gui/model/badges/replicated_writes.hpp"

#include <algorithm>
#include <tuple>

#include "sim/base/invariant.hpp"

namespace netsplit::gui {
namespace {

/// A dropped part stays for this time, or for this share of a long run.
constexpr Duration kDropStays = std::chrono::seconds{3};
constexpr std::int64_t kDropsInRun = 40;

std::uint64_t length_of_log(const BadgeWrites& log) {
  return log.stretches.empty() ? 0 : log.stretches.back().last;
}

std::uint64_t common_writes(const BadgeWrites& a, const BadgeWrites& b) {
  if (a.stretches.empty() || b.stretches.empty()) return 0;
  std::optional<std::uint64_t> common;
  for (const BadgeWrites::Stretch& own : a.stretches)
    for (const BadgeWrites::Stretch& other : b.stretches)
      if (own.history == other.history) common = std::max(common.value_or(0), std::min(own.last, other.last));
  // A compacted log no longer names its early histories. It has compacted only what the members agreed on.
  return common.value_or(std::min(a.stretches.front().last, b.stretches.front().last));
}

WritesLook look_of_writes(NodeId node, const std::map<NodeId, const Badge*>& logs,
                          const Simulation& simulation) {
  const Badge& badge = *logs.at(node);
  const BadgeWrites& own = badge.writes().value();
  const std::uint64_t length = length_of_log(own);
  WritesLook look{.is_source = own.is_source && simulation.is_up(node),
                  .length = length,
                  .everywhere = length,
                  .only_here = logs.size() == 1 ? 0 : length,
                  .is_alone = true};
  for (const auto& [other, declared] : logs) {
    if (other == node) continue;
    const BadgeWrites& log = declared->writes().value();
    const std::uint64_t common = common_writes(own, log), missing = length_of_log(log) - common;
    look.everywhere = std::min(look.everywhere, common);
    look.only_here = std::min(look.only_here, length - common);
    if (missing > look.missing) std::tie(look.missing, look.ahead) = std::pair{missing, other};
    look.is_alone = look.is_alone && !(simulation.is_up(other) && simulation.reaches(node, other));
  }
  INVARIANT(look.everywhere + look.only_here <= length, "a write that all nodes have is not only here");
  if (const auto& drop = own.last_drop) {
    std::tie(look.dropped_after, look.dropped, look.confirmed) =
        std::tie(drop->after, drop->count, drop->confirmed);
    look.is_dropping =
        badge.now() - drop->at <= std::max(kDropStays, simulation.blueprint().scenario.length / kDropsInRun);
  }
  return look;
}

}  // namespace

std::map<NodeId, WritesLook> compare_writes(const std::map<NodeId, const Badge*>& logs,
                                            const Simulation& simulation) {
  std::map<NodeId, WritesLook> looks;
  std::uint64_t longest = 0;
  for (const auto& [node, badge] : logs) {
    const WritesLook& look = looks[node] = look_of_writes(node, logs, simulation);
    longest = std::max({longest, look.length, look.is_dropping ? look.dropped_after + look.dropped : 0});
  }
  for (auto& [node, look] : looks) look.longest = longest;
  return looks;
}

}  // namespace netsplit::gui
