#pragma once
// Finds the hosts of Patroni's servers and of etcd, and the servers that the REST API admits.

#include <map>
#include <set>

#include "sim/clusters/config/addresses.hpp"
#include "sim/clusters/config/database_reader.hpp"

namespace netsplit::config {

class PatroniHosts {
 public:
  /// Takes any value that has an effect. `order` is that of its file, and is lower for a later one.
  void add(std::string_view key, const std::string& value, const Origin& origin, int order);
  void add_stores(const std::set<std::string>& addresses, const Origin& origin);
  /// Fills Settings::layout and Settings::admitted_servers.
  void describe(DatabaseEntries& entries) const;

 private:
  /// The facts in one patroni.yml.
  struct Member {
    /// By their position in kAddressKeys.
    std::map<std::size_t, Address> addresses;
    std::vector<Address> allowlist;
    std::optional<Origin> includes_members;

    /// The first address that shows a host, or else the first. Nothing if the file has none.
    std::optional<Address> address() const;
  };

  /// A lower bound. `servers` are those with a file.
  std::size_t admitted_by(const Member& member, const std::vector<Address>& servers) const;

  std::map<int, Member, std::greater<>> members_;
  std::vector<Address> stores_;
};

}  // namespace netsplit::config
