#pragma once
// The hosts of a database, and the servers and arbiters that share each of them.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit::config {

/// The processes on one machine. They fail together.
struct Host {
  std::size_t servers = 0, arbiters = 0;
  friend bool operator==(const Host&, const Host&) = default;
};
using Hosts = std::vector<Host>;

Host total_of(const Hosts& hosts);
/// "2+2,1+1,0+1", as --hosts takes it. It is "2,1" if no host has an arbiter.
std::string hosts_text(const Hosts& hosts);
/// The reverse. Nothing if the text has another form, an empty host or a number above 99.
std::optional<Hosts> hosts_in(std::string_view text);

}  // namespace netsplit::config
