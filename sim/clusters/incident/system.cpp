#include "sim/clusters/incident/system.hpp"

#include <fmt/format.h>

#include <cmath>

#include "sim/clusters/config/changes.hpp"

namespace netsplit::incident {

const System& system_of(const config::Product& product) {
  if (product.family == config::Family::rabbitmq) return rabbitmq_system();
  return product.is_erlang() ? erlang_system() : akka_system();
}

const System& system_of(const logs::Logs& logs) {
  const config::Product product{logs.family};
  const System& system = system_of(product);
  return logs.is_classic && &system == &akka_system() ? classic_akka_system() : system;
}

std::vector<OtherSettings> with_longer(const config::Parameters& own, const LongerTimeout& timeout) {
  std::vector<OtherSettings> all;
  for (const double seconds : timeout.wanted) {
    if (seconds <= timeout.now || seconds > kLongestTimeout) continue;
    all.push_back(
        {config::with_value(own, timeout.parameter, fmt::format("{}s", 5 * std::ceil(seconds / 5)))});
  }
  return all;
}

}  // namespace netsplit::incident
