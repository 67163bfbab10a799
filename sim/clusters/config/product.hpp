#pragma once
// The product and version that a settings file is written for.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace netsplit::config {

enum class Family : std::uint8_t { pekko, akka, akka_net, erlang, rabbitmq, patroni, repmgr, redis };

/// Stands for a part of a version that the user has left out.
inline constexpr int kLatest = 9999;
using Version = std::array<int, 3>;

struct Product {
  Family family = Family::pekko;
  Version version{kLatest, kLatest, kLatest};
  /// Valkey is of the family of Redis.
  bool is_valkey = false;

  bool is_erlang() const { return family == Family::erlang || family == Family::rabbitmq; }
  bool is_database() const { return family >= Family::patroni; }
  bool is_before(Family of, const Version& bound) const { return family == of && version < bound; }
  /// Whether it includes the resolver that `split-brain` models.
  bool has_resolver() const {
    return !is_before(Family::akka, {2, 6, 6}) && !is_before(Family::akka_net, {1, 4, 0});
  }
  /// The first key of its settings: "akka" or "pekko".
  std::string_view root() const { return family == Family::pekko ? "pekko" : "akka"; }
  /// The value of downing-provider-class that turns that resolver on.
  std::string_view resolver_class() const;
  /// "akka-2.5", as --product takes it.
  std::string name() const;
};

/// Reads "pekko", "akka-2.5", "akka.net-1.4.51" or "otp-24". Throws BadInput.
Product read_product(std::string_view text);

}  // namespace netsplit::config
