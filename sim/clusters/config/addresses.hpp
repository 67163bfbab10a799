#pragma once
// Compares the addresses in a database's files. No address leaves the readers, and no name is resolved.

#include "sim/clusters/config/settings.hpp"

namespace netsplit::config {

struct Address {
  /// The host is in lower case. The port may be empty.
  std::string host, port;
  Origin origin{};
};

/// Reads "db1", "10.0.0.1:2379", "[fd00::1]:2379" or a URL.
Address address_in(std::string_view text, const Origin& origin);

bool is_loopback(std::string_view host);
/// False for a loopback address, a wildcard and a placeholder.
bool shows_host(std::string_view host);
/// "db1" is "db1.example.com" too. Requires shows_host().
bool is_same_host(std::string_view one, std::string_view other);

/// Whether an entry such as "10.0.0.0/24", "10.0.0.1" or "db1" has that host.
bool has_host(std::string_view network, std::string_view host);

/// Groups the processes by their hosts. The first server that shows its host comes first. An address that
/// is repeated with its port counts once. O(n²) for at most 100 addresses of each kind; it ignores the rest.
Layout layout_of(const std::vector<Address>& servers, const std::vector<Address>& arbiters);

}  // namespace netsplit::config
