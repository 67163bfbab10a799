#pragma once
// A lease service on a node of its own: whoever holds the lease keeps it until he gives it back or has not
// been heard of for long. Source of the terms and times: Akka Coordination, akka.coordination.lease.

#include <cstdint>
#include <deque>
#include <string_view>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/lease.hpp"

namespace netsplit {

/// Mark: somebody gets the lease who did not hold it.
struct LeaseGranted {
  static constexpr std::string_view name = "granted";
  static constexpr std::string_view spanish = "concede";
  static constexpr std::string_view settings = "heartbeat-timeout";
  static constexpr Text says{"{node} gives the lease to {owner}", "{node} da la concesión a {owner}"};
  NodeId owner = kNobody;
  static void fields(Fields<LeaseGranted>& f) {
    f("owner", &LeaseGranted::owner, {"the new holder", "el nuevo titular"});
  }
};

/// Mark: somebody does not get the lease.
struct LeaseRefused {
  static constexpr std::string_view name = "refused";
  static constexpr std::string_view spanish = "niega";
  static constexpr std::string_view withholds = "asker.holds-lease";
  static constexpr Text says{"{node} refuses the lease to {asker}", "{node} niega la concesión a {asker}"};
  static constexpr Text because{"{owner} holds it", "la tiene {owner}"};
  NodeId asker = kNobody;
  NodeId owner = kNobody;
  static void fields(Fields<LeaseRefused>& f) {
    f("asker", &LeaseRefused::asker, {"the requesting node", "el nodo solicitante"});
    f("owner", &LeaseRefused::owner, {"the current holder", "el titular actual"});
  }
};

struct Lease {
  static constexpr std::string_view name = "lease";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr std::string_view synonyms = "lock, distributed lock, fencing, concesión, bloqueo";
  static constexpr Text about{"lease service: one holder at a time",
                              "servicio de concesiones (leases): un titular a la vez"};
  static constexpr Guarantee guarantees[] = {
      {"one holder",
       {"The lease never has two holders at once. A holder that is silent for `heartbeat-timeout` loses "
        "the lease, even if it does not notice.",
        "La concesión nunca tiene dos titulares a la vez. Un titular que no da señales durante "
        "`heartbeat-timeout` la pierde, aunque no lo advierta."}}};

  struct Config {
    Duration heartbeat_timeout = std::chrono::seconds{120};
    Duration work{0};
    static void fields(Fields<Config>& f);
  };
  /// On disk: a lease that a restart forgets is none.
  struct Durable {
    NodeId owner = kNobody;
    LocalTime heard{};
    /// The last fencing number that was given out.
    std::uint32_t fence = 0;
    NodeId singleton_owner = kNobody;
    LocalTime singleton_heard{};
  };
  Durable durable;

  using Serves = List<leasing::Port, leasing::SingletonRequests>;
  using Calls = List<leasing::Replies, leasing::SingletonReplies>;
  using Marks = List<LeaseGranted, LeaseRefused>;
  enum class Timer : std::uint8_t { answer };
  static constexpr std::string_view timer_names[] = {"answer"};
  static constexpr Timer work_timers[] = {Timer::answer};
  enum Remembered : std::uint8_t { kOwner };
  static constexpr causes::Stored stored[] = {
      {.name = "owner", .says = {"{peer} holds the lease", "{peer} tiene la concesión"}}};

  void on_message(Context<Lease>& ctx, NodeId from, const leasing::Acquire& acquire);
  void on_message(Context<Lease>& ctx, NodeId from, const leasing::Release& release);
  void on_message(Context<Lease>& ctx, NodeId from, const leasing::AcquireForSingleton& acquire);
  void on_message(Context<Lease>& ctx, NodeId from, const leasing::ReleaseForSingleton&);
  void on_timer(Context<Lease>& ctx, Timer);
  static void badge(const Lease& self, Badge& b);
  static void observe(Observed<Lease>& o);
  static void views(Views<Lease>& v);

 private:
  struct Question {
    NodeId asker;
    std::uint64_t number = 0;
    bool is_repeated = false;
  };
  void answer(Context<Lease>& ctx, const Question& question);
  /// In the order in which they came.
  std::deque<Question> waiting_;
};

}  // namespace netsplit
