// Decides whether a failed attempt is repeated, where, and when.

#include <algorithm>
#include <utility>

#include "sim/protocols/load_balancer/load_balancer.hpp"

namespace netsplit::balancing {
namespace {

/// HAProxy's configuration manual, `retries`: the wait after a refusal is this or `timeout connect`.
constexpr Duration kLongestTurnAround = std::chrono::seconds{1};

Duration turn_around(const LoadBalancer::Config& config) {
  const Duration limit = config.time_to_connect();
  return limit > Duration{0} ? std::min(limit, kLongestTurnAround) : kLongestTurnAround;
}

}  // namespace

bool LoadBalancer::retry(Ctx& ctx, Forwarded request, Ending ending) {
  CHECK(ending.result != serving::Result::ok, "only a failed attempt is repeated");
  const Config& config = ctx.config();
  if (request.retries >= config.retries) return false;
  if (ending.failure > config.retry_on) {
    if (not_retried_.add(true) != resilience::Lately::Turn::begins) return false;
    if (ending.failure == FailureKind::no_answer) ctx.missing(request.target, request.sent);
    ctx.mark(NotRetried{request.target});
    return false;
  }
  const std::size_t place = place_of(request.target);
  const bool stays = !config.redispatch && place < targets_.size();
  if (config.is_nginx() && !stays) insert(request.tried, request.target);
  if (!stays && (request.tried.empty() ? in_.empty() : untried(request).empty())) return false;
  const auto* budget = std::get_if<resilience::BudgetSettings>(&config.retry_budget);
  if (budget != nullptr && !budget_.spend(ctx, *budget)) return false;
  ++retried_;
  ++request.retries;

  const bool is_refused = ending.failure == FailureKind::connect && ending.result == serving::Result::refused;
  const bool has_no_other = config.is_haproxy() && in_.size() == 1;
  if (is_refused && (stays || has_no_other)) {
    // HAProxy keeps the request on its server's account while it waits.
    if (place < targets_.size()) ++targets_[place].connections;
    waiting_.emplace(++next_, std::move(request));
    ctx.arm(Timer::retry, turn_around(config), About{next_});
  } else if (stays) {
    attempt(ctx, std::move(request), place);
  } else {
    forward(ctx, std::move(request));
  }
  return true;
}

void LoadBalancer::retry_after_wait(Ctx& ctx, std::uint64_t id) {
  const auto waiting = waiting_.extract(id);
  CHECK(!waiting.empty(), "a request waits for as long as its retry timer runs");
  Forwarded request = std::move(waiting.mapped());
  CHECK(request.retries > 0, "a retry is counted before its wait");
  const std::size_t place = place_of(request.target);
  if (place < targets_.size()) --targets_[place].connections;
  if (ctx.config().redispatch || place == targets_.size()) forward(ctx, std::move(request));
  else attempt(ctx, std::move(request), place);
}

std::vector<std::uint32_t> LoadBalancer::untried(const Forwarded& request) const {
  std::vector<std::uint32_t> places = in_;
  std::erase_if(places, [&](std::uint32_t place) { return contains(request.tried, targets_[place].node); });
  return places;
}

}  // namespace netsplit::balancing
