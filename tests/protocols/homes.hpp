#pragma once
// Entities that always live on the same node, by their name, and are created there by the first message: what
// a bank needs, without a cluster.

#include <set>
#include <string>

#include "sim/base/fingerprint.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/entities.hpp"

namespace netsplit::tests {

struct Home {
  static constexpr std::string_view name = "home";
  Label entity;
  Parcel parcel;
};
struct HomePort {
  static constexpr std::string_view name = "fixed-homes";
  using Messages = List<Home>;
};

struct FixedHomes : Entities {
  static constexpr std::string_view name = "fixed-homes";
  static constexpr Text about{"entities with a fixed home each", "entidades con un sitio fijo cada una"};
  /// Command: stops all that live here, as a rebalance does.
  struct Clear {
    static constexpr std::string_view name = "clear";
    static constexpr Text help{"stops all entities", "detiene todas las entidades"};
  };
  using Serves = List<HomePort>;
  using Provides = List<Entities>;
  using Commands = List<Clear>;
  using Ctx = Context<FixedHomes>;

  void on_request(Ctx& ctx, const TellEntity& tell) {
    const Peers homes = ctx.peers();
    const std::uint64_t hash = hash_name(tell.entity.text());
    ctx.send(homes[hash % homes.size()], Home{tell.entity, tell.parcel});
  }
  void on_request(Ctx& ctx, const PassivateEntity& passivate) const {
    if (here.count(passivate.entity) != 0) ctx.indicate(EntityStops{passivate.entity});
  }
  void on_request(Ctx&, const EntityStopped& stopped) { here.erase(stopped.entity); }
  void on_message(Ctx& ctx, NodeId from, const Home& home) {
    if (here.insert(home.entity).second) ctx.indicate(EntityStarts{home.entity});
    ctx.indicate(ForEntity{home.entity, from, home.parcel});
  }
  void on_command(Ctx& ctx, const Clear&) {
    for (const Label& entity : here) ctx.indicate(EntityStops{entity});
  }
  std::uint32_t entities_here() const override { return static_cast<std::uint32_t>(here.size()); }

  std::set<Label> here;
};
static_assert(Protocol<FixedHomes>);

}  // namespace netsplit::tests
