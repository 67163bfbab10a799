// Makes a member with a problem of its own slower to remove others. Sources: Dadgar, Phillips and Currey,
// "Lifeguard", 2018, and memberlist's suspicion.go and awareness.go.

#include <algorithm>

#include "sim/base/math.hpp"
#include "sim/protocols/swim/swim.hpp"

namespace netsplit::swim {
namespace {

Duration times(Duration time, double factor) {
  constexpr auto kLongest = static_cast<double>(kLongestDraw.count());
  return Duration{static_cast<std::int64_t>(std::min(static_cast<double>(time.count()) * factor, kLongest))};
}

/// Source: suspicionTimeout in memberlist's util.go.
Duration shortest_suspicion(const Swim::Config& config, std::size_t members) {
  if (config.suspicion_timeout > Duration{0}) return config.suspicion_timeout;
  const double scale = std::max(1.0, math::log(static_cast<double>(members)) / math::log(10.0));
  return times(config.period, config.suspicion_mult * scale);
}

}  // namespace

void Swim::begin_suspicion(Ctx& ctx, const Update& news) {
  const Config& config = ctx.config();
  const std::size_t members = known_members(ctx);
  const Duration shortest = shortest_suspicion(config, members);
  // The suspect and its first accuser cannot confirm.
  const bool can_be_confirmed = config.suspicion_mult > 2 && members >= config.suspicion_mult;
  if (config.suspicion_max_timeout_mult == 1 || !can_be_confirmed)
    return ctx.arm(Timer::suspicion, shortest, news.member);
  suspicions_[news.member] = {ctx.now(), shortest, config.suspicion_mult - 2, {news.by}};
  ctx.arm(Timer::suspicion, times(shortest, config.suspicion_max_timeout_mult), news.member);
}

/// With c of k confirmations, a suspicion lasts max - (max - min) log(c + 1) / log(k + 1).
bool Swim::confirm(Ctx& ctx, const Update& news) {
  const auto found = suspicions_.find(news.member);
  if (found == suspicions_.end() || news.state != State::suspect ||
      news.incarnation < known_[news.member].incarnation)
    return false;
  INVARIANT(known_[news.member].state == State::suspect, "a member that is no suspect has a suspicion");
  Suspicion& suspicion = found->second;
  if (suspicion.accusers.size() > suspicion.wanted || contains(suspicion.accusers, news.by)) return false;
  insert(suspicion.accusers, news.by);
  const double most = ctx.config().suspicion_max_timeout_mult,
               share = math::log(static_cast<double>(suspicion.accusers.size())) /
                       math::log(suspicion.wanted + 1.0);
  const LocalTime end = suspicion.began + times(suspicion.shortest, most - share * (most - 1));
  ctx.arm(Timer::suspicion, std::max(end - ctx.now(), Duration{0}), news.member);
  return true;
}

void Swim::change_awareness(const Ctx& ctx, std::int64_t by) {
  const std::int64_t most = ctx.config().awareness_max_multiplier - 1;
  awareness_ = static_cast<std::uint32_t>(std::clamp<std::int64_t>(awareness_ + by, 0, most));
}

void Swim::send_nack(Ctx& ctx, NodeId initiator) {
  ctx.send(initiator, Nack{helped_.extract(initiator).mapped(), news_for(ctx, initiator)});
}

void Swim::on_message(Ctx& ctx, NodeId, const Nack& nack) {
  hear(ctx, nack.updates);
  if (nack.sequence == round_.sequence) ++round_.nacks;
}

void Swim::badge(const Swim& self, Badge& b) {
  const NodeSet suspects = self.members_in(State::suspect), removed = self.members_in(State::faulty);
  b.value({"suspects", "sospecha de"}, Value::set(suspects));
  if (!removed.empty()) b.value({"has removed", "ha retirado a"}, Value::set(removed));
  const auto ends = b.deadline(Timer::suspicion);
  if (!ends || suspects.empty()) return;
  const LocalTime began = self.suspicions_.empty()
                              ? *ends - shortest_suspicion(b.config<Config>(), self.order_.size() + 1)
                              : self.suspicions_.begin()->second.began;
  if (suspects.size() > 1) b.timer({{"the first suspicion", "la primera sospecha"}, began, *ends});
  else
    b.timer({.label = {"the suspicion of {}", "la sospecha sobre {}"},
             .start = began,
             .deadline = *ends,
             .about = suspects.front()});
}

}  // namespace netsplit::swim
