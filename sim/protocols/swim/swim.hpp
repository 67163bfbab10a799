#pragma once
// SWIM (Das, Gupta & Motivala): each period a member pings one other, asks others to ping it if it does not
// answer, and passes on what it knows of the members with the pings and acks themselves.

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/failure_detector.hpp"
#include "sim/protocols/services/period_phase.hpp"
#include "sim/protocols/swim/messages.hpp"
#include "sim/protocols/swim/probe_order.hpp"
#include "sim/protocols/swim/update_buffer.hpp"

namespace netsplit::swim {

/// Holds the last update about each member. It stores only members that are not alive in their first
/// incarnation, so a large healthy group needs no memory per pair.
class MemberTable {
 public:
  /// Alive in its first incarnation, by its own word, as long as nothing else was set. O(log of those that
  /// differ).
  Update operator[](NodeId member) const {
    const auto at = place(member);
    return at != differing_.end() && at->member == member ? *at : Update{member, 0, State::alive, member};
  }

  void set(const Update& word) {
    const auto at = differing_.begin() + (place(word.member) - differing_.begin());
    if (at != differing_.end() && at->member == word.member) *at = word;
    else differing_.insert(at, word);
  }

  /// Those of whom something else was ever heard, ascending: all that are suspect or faulty are among them.
  const std::vector<Update>& differing() const { return differing_; }

 private:
  std::vector<Update>::const_iterator place(NodeId member) const {
    return std::lower_bound(differing_.begin(), differing_.end(), member,
                            [](const Update& word, NodeId id) { return word.member < id; });
  }

  std::vector<Update> differing_;
};

/// Whom a member pings in a round.
enum class Selection : std::uint8_t {
  random,       ///< a uniform one of the list (section 3)
  round_robin,  ///< each once, in an order drawn anew for each traversal (section 4.3)
};

/// In lock-step they begin at the multiples of the period on its monotonic clock.
using Phase = PeriodPhase;

/// From when on the service calls a member suspected.
enum class Report : std::uint8_t {
  faulty,   ///< it is off the list
  suspect,  ///< it is under suspicion, or off the list
};

/// A ping that the member's own system refuses, because every way out is cut.
enum class SendError : std::uint8_t {
  counts,   ///< the target is held for silent, as if the ping had been lost
  ignored,  ///< the round counts for nothing
};

/// The real program whose defaults and fixed rules apply.
enum class Program : std::uint8_t { none, memberlist, serf };

struct Swim : FailureDetector {
  static constexpr std::string_view name = "swim";
  static constexpr std::string_view real_programs = "Serf, Consul";
  static constexpr std::string_view synonyms = "memberlist, Serf";
  static constexpr Text about{
      "membership and failure detector: one ping per period, indirect pings, updates by gossip",
      "pertenencia y detector de fallos: un ping por periodo, pings indirectos, noticias por rumores"};
  static constexpr Guarantee guarantees[] = {
      {"completeness",
       {"Every live member eventually removes a crashed member, if updates still spread. With "
        "round-robin each member pings it within 2n - 3 periods of its last ping.",
        "Todo miembro vivo acaba quitando de su lista a un miembro caído, si las noticias siguen "
        "circulando. Con round-robin, cada miembro le hace ping como mucho 2n - 3 periodos después del "
        "ping anterior."}},
      {"constant load",
       {"A member sends one ping per period and at most `indirect` requests, regardless of the number of members.",
        "Un miembro envía un ping por periodo y como mucho `indirect` peticiones, sea cual sea el número "
        "de miembros."}},
      {"accuracy",
       {"With suspicion, a live member is never removed if it learns of each suspicion and its "
        "refutation arrives within `suspicion-timeout`.",
        "Con sospecha, un miembro vivo nunca se elimina si se entera de cada sospecha y su refutación "
        "llega antes de `suspicion-timeout`."}}};

  struct Config {
    Duration period = std::chrono::seconds{1};
    Duration timeout = std::chrono::milliseconds{200};
    std::uint32_t indirect = 3;
    bool suspicion = true;
    Duration suspicion_timeout = std::chrono::seconds{5};
    Selection selection = Selection::round_robin;
    Phase phase = Phase::random;
    std::uint32_t lambda = 3;
    std::uint32_t updates_per_message = 6;
    Duration reconnect{0};
    Report report = Report::faulty;
    SendError send_error = SendError::counts;
    Program like = Program::none;
    /// Only for a `suspicion_timeout` of 0. Two less is the number of confirmations that shorten a suspicion.
    std::uint32_t suspicion_mult = 4;
    std::uint32_t suspicion_max_timeout_mult = 1;
    std::uint32_t awareness_max_multiplier = 1;
    Duration gossip_interval{0};
    std::uint32_t gossip_nodes = 3;
    Duration gossip_to_the_dead_time = std::chrono::seconds{30};
    Duration push_pull_interval{0};
    bool tcp_pings = false;
    bool announces_leave = false;
    static void fields(Fields<Config>& f);
  };

  /// On disk, so that a restarted member is believed over what was said of its former life.
  struct Durable {
    bool has_lived = false;
    std::uint32_t incarnation = 0;
  };
  Durable durable;

  static constexpr Need needs[] = {Need::peers()};
  using Serves = List<SwimPort>;
  using Provides = List<FailureDetector>;
  using Marks = List<NoAck, Suspected, Faulty, Alive, Refute, CannotSend>;
  enum : std::size_t { kNoAck };
  static constexpr Measure measures[] = {
      {"no-ack",
       Unit::proportion,
       {"share of the rounds that ended without an ack", "parte de las rondas que acabaron sin respuesta"},
       "rondas sin respuesta"}};
  enum class Timer : std::uint8_t {
    period,
    timeout,
    suspicion,
    reconnect,
    gossip,
    push_pull,
    nack,
    tcp_timeout
  };
  static constexpr std::string_view timer_names[] = {"period", "timeout",   "suspicion", "reconnect",
                                                     "gossip", "push-pull", "nack",      "tcp-timeout"};

  void on_start(Context<Swim>& ctx);
  void on_message(Context<Swim>& ctx, NodeId from, const Ping& ping);
  void on_message(Context<Swim>& ctx, NodeId from, const PingReq& request);
  void on_message(Context<Swim>& ctx, NodeId from, const Ack& ack);
  void on_message(Context<Swim>& ctx, NodeId from, const Nack& nack);
  void on_message(Context<Swim>& ctx, NodeId from, const Gossip& gossip);
  void on_message(Context<Swim>& ctx, NodeId from, const TcpPing& ping);
  void on_message(Context<Swim>& ctx, NodeId from, const PushPull& list);
  void on_leave(Context<Swim>& ctx);
  void on_timer(Context<Swim>& ctx, Timer timer, About subject);
  void on_configured(Context<Swim>& ctx);

  /// Each has an order in which it pings the others.
  static std::uint64_t memory_bytes(const Config&, const Surroundings& around) {
    return sizeof(NodeId) * std::uint64_t{around.nodes} * around.nodes;
  }

  bool suspects(NodeId peer) const override { return contains(reported_, peer); }
  NodeSet suspected() const override { return reported_; }
  const NodeSet& monitored() const override;

  static void observe(Observed<Swim>& o);
  static void badge(const Swim& self, Badge& b);

 private:
  using Ctx = Context<Swim>;
  /// The probe of this period.
  struct Round {
    std::uint64_t sequence = 0;
    NodeId target = kNobody;
    LocalTime begun{};
    /// The members that were asked to ping the target, and when.
    std::vector<NodeId> helpers{};
    LocalTime asked{};
    bool acked = false;
    std::uint32_t nacks = 0;
    /// The periods that it may last beyond the present one, while it has no ack.
    std::uint32_t further_periods = 0;
    bool has_tcp_ping = false;
  };
  /// A suspicion that other members can shorten by confirming it.
  struct Suspicion {
    LocalTime began{};
    Duration shortest{0};
    /// So many confirmations reduce it to `shortest`.
    std::uint32_t wanted = 0;
    /// The first accuser and those that have confirmed it. At most `wanted` + 1.
    NodeSet accusers;
  };

  // A round: swim.cpp.
  void arm_timers(Ctx& ctx);
  void end_round(Ctx& ctx);
  void begin_round(Ctx& ctx);
  void ask_others(Ctx& ctx);
  void try_to_reconnect(Ctx& ctx);

  // Beliefs about the members: beliefs.cpp.
  void hear(Ctx& ctx, const std::vector<Update>& news);
  void apply(Ctx& ctx, Update news);
  void refute(Ctx& ctx, Update news);
  /// A round for this member ended without an ack. The handler has marked that last.
  void accuse(Ctx& ctx, NodeId member);
  /// Tells the protocols above if that member is suspected now and was not, or the reverse.
  void report(Ctx& ctx, NodeId member);
  /// The news for a message to that node; what it must know of itself comes first.
  std::vector<Update> news_for(Ctx& ctx, NodeId to);
  NodeSet members_in(State state) const;
  /// Whether the news replaces the last word on its member.
  bool is_newer(const Ctx& ctx, const Update& news, const Update& known) const;
  /// Counts the members on the list, itself, and the removed ones that it has not forgotten.
  std::size_t known_members(const Ctx& ctx) const;

  // Suspicions and periods that adapt: lifeguard.cpp.
  void begin_suspicion(Ctx& ctx, const Update& news);
  /// Returns whether the news came from a new accuser, and has shortened the suspicion.
  bool confirm(Ctx& ctx, const Update& news);
  void change_awareness(const Ctx& ctx, std::int64_t by);
  void send_nack(Ctx& ctx, NodeId initiator);

  // Gossip, and the uses of TCP: memberlist.cpp.
  /// Sends waiting updates to at most so many random members.
  void gossip(Ctx& ctx, std::size_t members);
  /// With `like`, a member forgets those that it removed before `gossip_to_the_dead_time`.
  bool is_forgotten(const Ctx& ctx, NodeId member) const;
  void push_pull_later(Ctx& ctx) const;
  void push_pull(Ctx& ctx, NodeId peer);
  void end_push_pull(Ctx& ctx, NodeId peer);
  PushPull whole_list(const Ctx& ctx) const;
  void ping_by_tcp(Ctx& ctx);
  void end_tcp_ping(Ctx& ctx);
  /// Draws at most `count` members that are alive and not suspected, without `but`.
  std::vector<NodeId> some_alive(Ctx& ctx, std::size_t count, NodeId but) const;

  NodeId self_ = kNobody;
  /// The last word on each peer, this node among them.
  MemberTable known_;
  /// All others, made when somebody asks: four bytes for each pair of members are much in a large group.
  mutable NodeSet others_;
  /// The others that are on the list: alive or suspect.
  ProbeOrder order_;
  UpdateBuffer buffer_;
  Round round_;
  /// Its system refused the last ping.
  bool cannot_send_ = false;
  NodeSet reported_;
  /// Rounds that are over, and those of them that ended without an ack.
  std::uint64_t rounds_ = 0;
  std::uint64_t failed_rounds_ = 0;
  /// The periods of the timers.
  Duration period_{0};
  Duration reconnect_{0};
  Duration gossip_interval_{0}, push_pull_interval_{0};

  /// Only suspects have an entry, and only if confirmations can shorten their suspicion.
  std::map<NodeId, Suspicion> suspicions_;
  /// When each faulty member was removed.
  std::map<NodeId, LocalTime> removed_;
  /// By initiator: the sequence of the ping-req whose ack is missing.
  std::map<NodeId, std::uint64_t> helped_;
  /// The peers whose list it waits for.
  NodeSet pulling_;
  /// The member's doubt of its own health, below `awareness_max_multiplier`. A round without an ack lasts one
  /// period more for each point.
  std::uint32_t awareness_ = 0;
};

}  // namespace netsplit::swim

namespace netsplit {
using swim::Swim;
}  // namespace netsplit
