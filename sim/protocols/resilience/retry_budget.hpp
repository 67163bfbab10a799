#pragma once
// A retry budget: retries may be a share of what is asked for the first time, and no more. So they help where
// few requests fail, and stay away where all do.

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "sim/base/units.hpp"
#include "sim/node/fields.hpp"

namespace netsplit::resilience {

/// An alternative of a parameter: retries without a limit of their own.
struct NoBudget {
  static constexpr std::string_view name = "off";
  static constexpr Text help{"no budget limits the retries", "ningún presupuesto limita los reintentos"};
};

/// An alternative of a parameter. The share is that of Finagle's RetryBudget; a reserve takes the place of
/// its least number of retries a second.
struct BudgetSettings {
  static constexpr std::string_view name = "budget";
  static constexpr Text help{"retries are limited to a share of the new requests",
                             "los reintentos se limitan a una proporción de las peticiones nuevas"};
  Probability share{0.2};
  std::uint32_t reserve = 10;

  static void fields(Fields<BudgetSettings>& f) {
    f("share", &BudgetSettings::share,
      {"retries allowed per new request", "reintentos permitidos por cada petición nueva"});
    f("reserve", &BudgetSettings::reserve,
      {"maximum number of saved retries; the budget starts full",
       "número máximo de reintentos acumulados; el presupuesto empieza lleno"})
        .at_least(1)
        .tunable();
  }
};

/// What may still be spent, in millionths of a retry.
class RetryBudget {
 public:
  /// Something is asked for the first time.
  void earn(const BudgetSettings& settings) {
    const std::int64_t most = settings.reserve * kRetry;
    spent_ = std::clamp<std::int64_t>(
        spent_ - static_cast<std::int64_t>(settings.share.value * static_cast<double>(kRetry)), 0, most);
  }
  /// Takes a retry; false if there is none left.
  bool spend(const BudgetSettings& settings) {
    if (spent_ + kRetry > settings.reserve * kRetry) return false;
    spent_ += kRetry;
    return true;
  }

 private:
  static constexpr std::int64_t kRetry = 1'000'000;
  /// Of the reserve.
  std::int64_t spent_ = 0;
};

}  // namespace netsplit::resilience
