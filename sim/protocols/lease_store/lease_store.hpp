#pragma once
// Keys and leases as the state machine of a replicated log. Only the leader times the leases, as in etcd.

#include <map>

#include "sim/node/badge.hpp"
#include "sim/protocols/services/consensus.hpp"
#include "sim/protocols/services/leased_keys.hpp"

namespace netsplit::lease_store {

struct Expires {
  static constexpr std::string_view name = "lease-expires";
  static constexpr std::string_view spanish = "caduca";
  static constexpr Text says{"{node} ends the lease of {client}, whose ttl is {ttl}",
                             "{node} da por caducada la concesión de {client}, cuyo ttl es de {ttl}"};
  static constexpr Text because{"it was not renewed in time", "no se renovó a tiempo"};
  NodeId client;
  Duration ttl{0};
  static void fields(Fields<Expires>& f) {
    f("client", &Expires::client, {"its holder", "su titular"});
    f("ttl", &Expires::ttl, {"its duration", "su duración"});
  }
};

struct LeaseStore {
  static constexpr std::string_view name = "lease-store";
  static constexpr std::string_view real_programs = "etcd";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr std::string_view usual_provider = "raft";
  static constexpr bool is_supporting = true;
  static constexpr std::string_view synonyms = "DCS, etcd lease";
  static constexpr Text about{"keys with leases on a Raft log, as Patroni uses etcd",
                              "claves con concesiones sobre el log de Raft, como el etcd de Patroni"};
  static constexpr Guarantee guarantees[] = {
      {"one holder",
       {"A key has at most one holder. Its lease never expires early, and never without a majority.",
        "Una clave tiene como mucho un titular. Su concesión nunca caduca antes de tiempo ni sin mayoría."}}};

  struct Config {
    Duration request_timeout = std::chrono::seconds{7};
    static void fields(Fields<Config>& f);
  };

  using Serves = List<leased_keys::Port>;
  using Calls = List<leased_keys::Replies>;
  using Uses = List<consensus::Service>;
  using Marks = List<Expires>;
  enum class Timer : std::uint8_t { lease };
  static constexpr std::string_view timer_names[] = {"lease"};

  using Ctx = Context<LeaseStore>;
  void on_message(Ctx& ctx, NodeId client, const leased_keys::Request& request);
  void on_timer(Ctx& ctx, Timer timer, About client);
  void on_indication(Ctx& ctx, const consensus::Apply& apply);
  void on_indication(Ctx& ctx, const consensus::LeaderChanged& change);
  void on_indication(Ctx& ctx, const consensus::WantImage& wanted) const;
  void on_indication(Ctx& ctx, const consensus::LoadImage& load);

  static void observe(Observed<LeaseStore>& o);
  static void badge(const LeaseStore& self, Badge& b);

 private:
  struct Lease {
    Duration ttl{0};
    /// That of its last renewal.
    std::int64_t revision = 0;
    /// These are not replicated.
    LocalTime renewed{};
    bool is_expired = false;
    /// A new leader gives each lease its whole time again, from this time on.
    LocalTime extended{};
  };

  OperationId propose(Ctx& ctx, NodeId client, const leased_keys::Request& request);
  bool may_renew(NodeId client, std::int64_t name_number);
  void revoke(Ctx& ctx, NodeId client);
  NodeSet clients() const;
  NodeSet holders() const;

  std::array<leased_keys::Entry, leased_keys::kKeys> keys_{};
  std::map<NodeId, Lease> leases_;
  /// At most one for each client.
  std::vector<leased_keys::Renaming> renamings_;
  std::int64_t revision_ = 0;
  /// The last request of each client at this member.
  std::map<NodeId, OperationId> waiting_;
  std::uint64_t proposals_ = 0;
  bool is_leader_ = false;
};

}  // namespace netsplit::lease_store
