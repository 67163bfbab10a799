#include "sim/clusters/address.hpp"

#include <algorithm>

#include "sim/base/parse_number.hpp"

namespace netsplit::clusters {

std::optional<HostPort> parse_address(std::string_view text) {
  if (const auto at = text.find('@'); at != std::string_view::npos) text.remove_prefix(at + 1);
  const auto colon = text.rfind(':');
  if (colon == std::string_view::npos || colon == 0) return {};
  const auto port = parse_number<std::uint16_t>(text.substr(colon + 1));
  if (!port) return {};
  return HostPort{std::string(text.substr(0, colon)), *port};
}

void NodeNumbers::add(const std::string& name, const HostPort& address) {
  added_.emplace_back(name, address);
}

void NodeNumbers::number() {
  std::vector<HostPort> addresses;
  for (const auto& [name, address] : added_) addresses.push_back(address);
  std::sort(addresses.begin(), addresses.end());
  addresses.erase(std::unique(addresses.begin(), addresses.end()), addresses.end());
  for (const auto& [name, address] : added_) {
    const auto place = std::lower_bound(addresses.begin(), addresses.end(), address);
    const NodeId node{static_cast<std::uint32_t>(place - addresses.begin())};
    nodes_.emplace(name, node);
    names_.emplace(node, name);
  }
}

std::optional<std::string> subnet_of(const std::string& host) {
  const bool is_numeric = host.find_first_not_of("0123456789.") == std::string::npos &&
                          std::count(host.begin(), host.end(), '.') == 3;
  return is_numeric ? std::optional(host.substr(0, host.rfind('.'))) : std::nullopt;
}

}  // namespace netsplit::clusters
