#pragma once
// Finds the servers and the sentinels of one primary in the files of Redis, and the hosts that they share.

#include "sim/clusters/config/addresses.hpp"
#include "sim/clusters/config/database_settings.hpp"

namespace netsplit::config {

class RedisHosts {
 public:
  /// Takes any line, as conf_words() splits it. Requires that it is not about another primary.
  void add(const std::vector<std::string>& words, const Origin& origin, const DatabaseFile* file);
  /// Fills the counts, the ports and the layout of the settings.
  void describe(Settings& settings) const;

 private:
  /// The facts in the file of one server or sentinel.
  struct Process {
    const DatabaseFile* file = nullptr;
    bool is_sentinel = false;
    std::string port{};
    std::vector<Address> bound{};
    std::optional<Address> announced{}, primary{};
    /// A running sentinel lists these in its file.
    std::vector<Address> replicas{}, sentinels{};

    /// Of several bound addresses, it prefers one of `others`. Nothing if the file does not show its host.
    std::optional<Address> own_address(const std::vector<Address>& others) const;
  };

  std::vector<Process> processes_;
};

}  // namespace netsplit::config
