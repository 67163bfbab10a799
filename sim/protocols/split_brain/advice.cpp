// Advises on a resolver's parameters, and tells how long it takes to react.

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/split_brain/split_brain.hpp"

namespace netsplit {
namespace {

/// Shortest stable-after for clusters of at most so many members. Between sizes the next larger one holds.
/// Source: apache/pekko, docs/src/main/paradox/split-brain-resolver.md, the table under "stable-after".
struct LeastStable {
  std::uint32_t members;
  Duration stable_after;
};
constexpr LeastStable kLeastStable[] = {{5, std::chrono::seconds{7}},    {10, std::chrono::seconds{10}},
                                        {20, std::chrono::seconds{13}},  {50, std::chrono::seconds{17}},
                                        {100, std::chrono::seconds{20}}, {1000, std::chrono::seconds{30}}};

constexpr Duration kTickOfResolver = std::chrono::seconds{1};
/// After a decision, where rounds of gossip and of leader actions take a second: until the others have heard
/// of it; until all have, and a leader removes who is down; until a node that is down exits, which waits up
/// to four more rounds for others to hear of it.
constexpr Duration kUntilHeard = std::chrono::seconds{1};
constexpr Duration kUntilRemoved = std::chrono::seconds{2};
constexpr Duration kUntilExit = std::chrono::seconds{5};

constexpr Text kTooShort{
    "stable-after {0} is short for {1} members: the reference recommends at least {2}, so that a "
    "change reaches all members before one of them decides",
    "stable-after {0} es poco para {1} miembros: la referencia recomienda al menos {2}, para que "
    "todos conozcan un cambio antes de que uno decida"};

}  // namespace

Duration least_stable_after(std::uint32_t members) {
  const auto row = std::find_if(std::begin(kLeastStable), std::end(kLeastStable),
                                [&](const LeastStable& r) { return members <= r.members; });
  return row == std::end(kLeastStable) ? std::prev(row)->stable_after : row->stable_after;
}

std::vector<UserText> SplitBrain::advise(const Config& config, const Surroundings& around) {
  std::vector<UserText> advice = config.strategy.advise(around);
  constexpr Text kIgnoresStableAfter{
      "auto-down does not wait for stable-after, but for {}; set auto-down-unreachable-after instead",
      "auto-down no espera stable-after, sino {}; ajuste en su lugar auto-down-unreachable-after"};
  if (const auto* timer = config.strategy.as<AutoDown>();
      timer != nullptr && config.stable_after != Config{}.stable_after &&
      config.stable_after != timer->auto_down_unreachable_after &&
      timer->auto_down_unreachable_after == AutoDown{}.auto_down_unreachable_after)
    advice.push_back(say(kIgnoresStableAfter, duration_text(timer->auto_down_unreachable_after)));
  if (!config.strategy.decide()) return advice;
  // Those who join later count as well: it has to be right for all of them.
  const Duration least = least_stable_after(around.nodes);
  if (around.nodes > 1 && config.stable_after < least)
    advice.push_back(say(kTooShort, duration_text(config.stable_after), around.nodes, duration_text(least)));
  return advice;
}

Reaction SplitBrain::reaction(const Config& config) {
  Reaction reaction;
  if (const auto* timer = config.strategy.as<AutoDown>()) {
    reaction.within = timer->auto_down_unreachable_after;
  } else if (!config.strategy.decide()) {
    return reaction;
  } else {
    reaction.within = config.stable_after;
    if (const auto lease = config.strategy.lease_times()) reaction.within += lease->longest_wait;
  }
  reaction.within += kTickOfResolver;
  const auto* unstable = std::get_if<UnstableAfter>(&config.down_all_when_unstable);
  reaction.afterwards = (unstable != nullptr ? unstable->margin : unstable_margin(config.stable_after)) +
                        config.lease_operation_timeout +
                        std::max(config.down_removal_margin, config.stable_after);
  reaction.shown = {{"up", Reaction::Calm::yes, kUntilExit},
                    {"serves", Reaction::Calm::yes, kUntilHeard},
                    {"members", Reaction::Calm::everybody, kUntilRemoved},
                    {"up-members", Reaction::Calm::everybody, kUntilHeard}};
  return reaction;
}

}  // namespace netsplit
