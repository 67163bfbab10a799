#pragma once
// A retry budget: retries may be a share of what is asked for the first time, and no more. So they help where
// few requests fail, and stay away where all do.

#include <algorithm>
#include <array>
#include <cstdint>
#include <numeric>
#include <string_view>

#include "sim/base/time.hpp"
#include "sim/base/units.hpp"
#include "sim/node/fields.hpp"

namespace netsplit::resilience {

/// An alternative of a parameter: retries without a limit of their own.
struct NoBudget {
  static constexpr std::string_view name = "off";
  static constexpr Text help{"no budget limits the retries", "ningún presupuesto limita los reintentos"};
};

/// An alternative of a parameter. The defaults are those of Finagle's RetryBudget, whose reserve is
/// minRetriesPerSec times ttl.
struct BudgetSettings {
  static constexpr std::string_view name = "budget";
  static constexpr Text help{
      "retries are limited to a share of the recent requests, plus a reserve",
      "los reintentos se limitan a una proporción de las peticiones recientes, más una reserva"};
  Probability share{0.2};
  std::uint32_t reserve = 100;
  Duration ttl = std::chrono::seconds{10};

  static void fields(Fields<BudgetSettings>& f) {
    f("share", &BudgetSettings::share,
      {"retries allowed per new request", "reintentos permitidos por cada petición nueva"});
    f("reserve", &BudgetSettings::reserve,
      {"further retries allowed in each ttl", "reintentos adicionales permitidos en cada ttl"})
        .tunable();
    f("ttl", &BudgetSettings::ttl,
      {"how long a request or a retry counts", "cuánto tiempo cuenta una petición o un reintento"})
        .at_least(std::chrono::milliseconds{1});
  }
};

/// The requests and retries of the last `ttl`. As in Finagle's WindowedAdder, they expire a tenth at a time.
class RetryBudget {
 public:
  /// Something is asked for the first time.
  void earn(const BudgetSettings& settings, LocalTime now) {
    slice_at(now, settings) += static_cast<std::int64_t>(settings.share.value * static_cast<double>(kRetry));
  }
  /// Takes a retry; false if there is none left.
  bool spend(const BudgetSettings& settings, LocalTime now) {
    std::int64_t& current = slice_at(now, settings);
    if (std::accumulate(slices_.begin(), slices_.end(), settings.reserve * kRetry) < kRetry) return false;
    current -= kRetry;
    return true;
  }

 private:
  static constexpr std::int64_t kRetry = 1'000'000, kSlices = 10;

  std::int64_t& slice_at(LocalTime now, const BudgetSettings& settings) {
    const Duration length = settings.ttl / kSlices;
    const std::int64_t passed = (now - current_since_) / length;
    current_since_ += passed * length;
    for (std::int64_t i = 0; i < std::min(passed, kSlices); ++i) slices_[++current_ % slices_.size()] = 0;
    return slices_[current_ % slices_.size()];
  }

  /// Earned minus spent, in millionths of a retry.
  std::array<std::int64_t, kSlices> slices_{};
  std::size_t current_ = 0;
  LocalTime current_since_{};
};

}  // namespace netsplit::resilience
