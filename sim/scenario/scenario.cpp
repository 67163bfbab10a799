#include "sim/scenario/scenario.hpp"

#include <algorithm>

namespace netsplit {

Scenario::Scenario() = default;
Scenario::Scenario(const Scenario&) = default;
Scenario::Scenario(Scenario&&) noexcept = default;
Scenario& Scenario::operator=(const Scenario& other) { return *this = Scenario(other); }
Scenario& Scenario::operator=(Scenario&&) noexcept = default;
Scenario::~Scenario() = default;

UserText Scenario::called() const {
  return {title.en.empty() ? name : title.en, title.es.empty() ? name : title.es};
}

UserText Scenario::variant_called() const {
  const auto own =
      std::find_if(variants.begin(), variants.end(), [&](const VariantSpec& v) { return v.name == variant; });
  return own == variants.end() ? UserText{variant, variant} : own->title;
}

}  // namespace netsplit
