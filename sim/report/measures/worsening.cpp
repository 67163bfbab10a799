#include "sim/report/measures/worsening.hpp"

#include <span>

namespace netsplit {

Worsening worsening(const RunEnding& was, const RunEnding& is) {
  using Amount = RunEnding::Amount;
  const auto former = [&](const Amount& amount,
                          std::span<const Amount> among) -> std::optional<std::int64_t> {
    for (const Amount& old : among)
      if (was.entry(old).name == is.entry(amount).name) return old.value;
    return {};
  };
  const auto has_grown = [&](const Amount& amount, std::span<const Amount> among) {
    const auto value = former(amount, among);
    return !value || is_clearly_more(amount.value, *value);
  };
  const auto if_grown = [&](const std::optional<Amount>& amount, const std::optional<Amount>& old) {
    return amount && (!old || has_grown(*amount, {&*old, 1})) ? amount : std::nullopt;
  };
  Worsening worse{.killed_members = if_grown(is.killed_members, was.killed_members),
                  .outage = if_grown(is.outage, was.outage),
                  .fails_more_requests = is_clearly_more(is.requests.not_ok, was.requests.not_ok)};
  for (const Amount& harm : is.harms) {
    if (has_grown(harm, was.harms)) worse.harms.push_back(harm);
    if (!former(harm, was.harms)) worse.new_failures.push_back(is.entry(harm).name);
  }
  for (const Amount& anomaly : is.anomalies)
    if (has_grown(anomaly, was.anomalies)) worse.anomalies.push_back(anomaly);
  for (const Amount& state : is.bad_states) {
    if (former(state, was.bad_states)) continue;
    worse.bad_states.push_back(state);
    worse.new_failures.push_back(is.entry(state).name);
  }
  return worse;
}

}  // namespace netsplit
