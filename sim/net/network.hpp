#pragma once
// The world between nodes: a complete graph of directed links with their values, and the faults that act on
// pairs of nodes meanwhile. It decides the fate of a packet; it moves nothing itself.

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/random.hpp"
#include "sim/base/time.hpp"
#include "sim/net/link.hpp"
#include "sim/net/link_values.hpp"
#include "sim/net/pair_index.hpp"
#include "sim/net/pair_table.hpp"
#include "sim/net/rule_lists.hpp"
#include "sim/net/transmitter.hpp"
#include "sim/net/zones.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

/// A fault that acts on pairs of nodes while it lasts.
struct Condition {
  enum class Kind : std::uint8_t { cut, hold, degrade };
  FaultId fault = kNoFault;
  Kind kind = Kind::cut;
  std::vector<PairRule> pairs;
  /// Kind::cut: packets under way when it began.
  InFlight in_flight = InFlight::drop;
  /// Kind::degrade.
  LinkChange change;
  /// Which of its fault's conditions, if that has several.
  std::uint32_t number = 0;
  /// Kind::cut: a firewall blocks the packets. The links stay up, so routes keep using them.
  bool rejects = false;
};

/// The network's decision about one copy of a packet when it is sent.
struct Fate {
  Drop drop = Drop::none;
  /// It went through a transmitter, or was refused by one: see last_turn().
  bool queued = false;
  /// The fault that took it, or that changed its delay.
  FaultId fault = kNoFault;
  Duration delay{0};
};

/// The draws that one packet needs; the key is all that tells one packet from another.
struct PacketKey {
  NodeId from;
  NodeId to;
  std::uint64_t port_hash = 0;
  SimTime sent{};
  /// Position among the sends of the same event; a second copy has its own.
  std::uint32_t ordinal = 0;
};

class Network {
 public:
  Network() : Network(0, 0, Link{}) {}
  /// Over links that other networks may share. With zones the bytes between these are counted.
  Network(std::uint64_t seed, std::shared_ptr<const LinkValues> links);
  Network(std::uint32_t nodes, std::uint64_t seed, const Link& base);

  /// Values of some links that differ from the base.
  using LinkRule = LinkValues::Rule;
  /// Later ones win. Costs as much as making all links anew, once for all that are given together.
  void add_link_rules(std::vector<LinkRule> rules);

  /// Where nodes stand: the delay between two is that of their zones, unless a link rule says another. From
  /// now on the bytes between zones are counted.
  void set_zones(std::shared_ptr<const Zones> zones);
  /// Null without zones.
  const Zones* zones() const { return links_->zones().get(); }
  /// Bytes that set out over links from one zone to another, lost ones included; what a cut or a full buffer
  /// refused did not set out. A position of zones()->count() stands for nodes of no zone. Requires zones.
  std::int64_t bytes_between(std::size_t from, std::size_t to) const {
    return traffic_[from * (zones()->count() + 1) + to];
  }

  /// From now on no queue is unlimited. See Transmitter::offer_to_router().
  void limit_queues() { limits_queues_ = true; }

  void begin(Condition condition);
  /// Ends the conditions of one fault; returns how many there were.
  std::size_t end(FaultId fault);
  /// Ends the one of them that has that number; false if it is over.
  bool end_one(FaultId fault, std::uint32_t number);
  /// Ends all conditions of a kind; returns their faults, in the order they began.
  std::vector<FaultId> end_all(Condition::Kind kind);
  bool acts(FaultId fault) const;
  /// In the order in which they began. O(n) after a change, otherwise O(1).
  const std::vector<Condition>& conditions() const;

  /// The fate of a packet of `bytes` that is sent at key.sent, not before any that was sent earlier.
  [[gnu::always_inline]] Fate send(const PacketKey& key, std::uint32_t bytes) {
    if (plain_) [[likely]] {
      Draws draws = packet_draws(seed_, key.from, key.to, key.port_hash, key.sent, key.ordinal);
      return along(links_->line(0), draws, {});
    }
    return send_looked_up(key, bytes);
  }
  /// The transmitter's word on the last packet whose fate has `queued`.
  const Transmitter::Turn& last_turn() const { return last_turn_; }
  /// Notes the event in which that packet arrives. Requires that its transmitter has accepted it.
  void name_last_packet(EventId arrival) { states_[last_state_].transmitter.name_last(arrival); }

  /// The packets of one direction that no longer leave when it was planned, in their order.
  struct QueueChange {
    NodeId from, to;
    std::vector<Transmitter::Change> packets;
  };
  /// Empties the transmitters of a host that has died. O(its links that have carried a packet).
  void stop_sending(NodeId node, SimTime now);
  /// Returns the effects of stop_sending() and of new bandwidths since the last call. Call it at the instant
  /// of such a change, and before the next packet. O(transmitters) after a new bandwidth.
  std::vector<QueueChange> take_queue_changes(SimTime now);

  /// Packets of the bad run that ended with the last packet sent; 0 if none did.
  std::uint64_t last_bad_run() const { return last_bad_run_; }
  /// The share of the time until `now` in which the busiest transmitter was busy. Range [0, 1].
  double busiest(SimTime now) const;
  /// A direction's transmitter from outside.
  struct Queue {
    NodeId from, to;
    /// In it, the one that it sends included.
    std::uint32_t packets = 0;
    /// The share of the time until now in which it was busy. Range [0, 1].
    double busy = 0;
  };
  /// Transmitters that had anything to send so far, in the order of their first packets.
  std::vector<Queue> queues(SimTime now) const;
  /// For each of LinkValues::rules(), whether a packet was offered to one of its links.
  std::vector<bool> used_rules() const;
  /// Bytes that transmitters have taken.
  std::int64_t bytes_taken() const { return bytes_taken_; }
  /// Whether a link can duplicate; if so, `duplicates` draws it for a packet.
  bool may_duplicate() const { return may_duplicate_; }
  bool duplicates(const PacketKey& key, FaultId& fault) const;

  /// The rule that acts on a packet that arrives now from `from` at `to`.
  struct Arrival {
    enum class Kind : std::uint8_t { passes, dropped, held };
    Kind kind = Kind::passes;
    FaultId fault = kNoFault;
  };
  /// Without any, all packets that arrive pass.
  bool has_conditions() const { return any_condition_; }
  Arrival arrive(NodeId from, NodeId to) const {
    if (!any_condition_) [[likely]]
      return {};
    const Cell& cell = cells_[classes_.cell(from, to)];
    if (cell.cut != kNoFault && cell.in_flight != InFlight::deliver)
      return {cell.in_flight == InFlight::hold ? Arrival::Kind::held : Arrival::Kind::dropped, cell.cut};
    if (cell.hold != kNoFault) return {Arrival::Kind::held, cell.hold};
    return {};
  }
  /// Whether a packet sent now could reach its target as far as cuts go.
  bool reaches(NodeId from, NodeId to) const {
    return cells_.empty() || cells_[classes_.cell(from, to)].cut == kNoFault;
  }

  /// Returns the fault that cuts this direction, or kNoFault.
  FaultId cut_of(NodeId from, NodeId to) const { return cell_of(from, to).cut; }
  /// Whether the fault is a cut that rejects packets now. O(log conditions).
  bool rejects(FaultId fault) const;
  /// Whether a cut has taken the link down. A firewall does not.
  bool is_down(NodeId from, NodeId to) const { return !reaches(from, to) && !rejects(cut_of(from, to)); }
  /// Whether the link does nothing but delay a packet: it has no fault, loss, queue or limit.
  bool only_delays(NodeId from, NodeId to) const;

  /// Whether all links from the node are down.
  bool is_cut_off(NodeId node) const;

  /// How often rules and conditions have changed: until it grows, reaches() answers as before.
  std::uint64_t changes() const { return changes_; }

  /// The mean of the delay from one node to another as links and faults are now, without queues.
  Duration mean_delay(NodeId from, NodeId to) const;
  /// The same without faults.
  Duration own_mean_delay(NodeId from, NodeId to) const { return mean(line_of(from, to, Cell{}).link.delay); }

  /// The largest packet that goes from one node to another in one piece, as links and faults are now.
  Bytes mtu(NodeId from, NodeId to) const;
  /// The link as faults have changed it. The reference is valid until the next call of any function.
  const LinkValues::Line& line_now(NodeId from, NodeId to) const {
    return line_of(from, to, cell_of(from, to));
  }
  /// Returns the last fault that degrades this direction, or kNoFault.
  FaultId degraded_by(NodeId from, NodeId to) const { return degraded_by(cell_of(from, to)); }

  std::size_t memory_bytes() const;

 private:
  using Line = LinkValues::Line;
  /// The faults between one class of nodes and another.
  struct Cell {
    FaultId cut = kNoFault;
    FaultId hold = kNoFault;
    /// Conditions that degrade: a list of `degrading_`, by their keys in `conditions_`.
    std::uint32_t degrading = 0;
    InFlight in_flight = InFlight::drop;
  };

  /// Loss and propagation, all there is on a plain link.
  [[gnu::always_inline]] Fate along(const Line& line, Draws& draws, FaultId degraded) const {
    Fate fate;
    // Drawn even without loss, so that the delay's draw is the same one with and without it.
    const double loss_draw = draws.unit();
    if (line.link.loss.value > 0 && loss_draw <= line.link.loss.value) {
      const bool own = loss_draw <= line.own_loss.value;
      fate.drop = own ? Drop::loss : Drop::degraded;
      fate.fault = own ? kNoFault : degraded;
      return fate;
    }
    fate.delay = draw(line.link.delay, draws.unit());
    if (line.has_extra) [[unlikely]]
      fate.delay += draw(line.extra_delay, draws.unit());
    if (line.delay_changed) fate.fault = degraded;
    return fate;
  }
  Fate send_looked_up(const PacketKey& key, std::uint32_t bytes);
  Fate through(const Line& line, Draws& draws, FaultId degraded, const PacketKey& key, std::uint32_t bytes);
  void count_traffic(NodeId from, NodeId to, std::uint32_t bytes, Drop drop);
  void set_links(std::shared_ptr<const LinkValues> links);
  void rebuild();
  void look_again();
  /// Adds a condition to the cells that it acts on. They must tell its nodes apart.
  void add_to_cells(const Condition& condition, std::uint32_t number);
  bool split_cells(const Condition& condition);
  /// Ends the conditions with these keys, and returns how many that is.
  std::size_t end_those(const std::vector<std::uint32_t>& keys);
  void take_from_cells(const Condition& condition, std::uint32_t number);
  /// The keys of a fault's conditions.
  std::vector<std::uint32_t> keys_of(FaultId fault) const;
  const Condition& condition_of(std::uint32_t number) const { return conditions_.at(number); }

  Cell cell_of(NodeId from, NodeId to) const {
    return cells_.empty() ? Cell{} : cells_[classes_.cell(from, to)];
  }
  /// The link with what the cell's faults change of it.
  const Line& line_of(NodeId from, NodeId to, const Cell& cell) const {
    return line_of(links_->number_of(from, to), cell);
  }
  const Line& line_of(std::uint32_t own, const Cell& cell) const {
    return cell.degrading == 0 ? links_->line(own) : degraded_line(own, cell.degrading);
  }
  const Line& degraded_line(std::uint32_t own, std::uint32_t degrading) const;
  /// The degrading fault that is named: the one that came last.
  FaultId degraded_by(const Cell& cell) const {
    return cell.degrading == 0 ? kNoFault : condition_of(degrading_.last(cell.degrading)).fault;
  }

  std::uint64_t seed_ = 0;
  std::shared_ptr<const LinkValues> links_;
  /// The key of a condition is the number of those that began before it.
  std::map<std::uint32_t, Condition> conditions_;
  std::set<std::pair<FaultId, std::uint32_t>> keys_by_fault_;
  std::uint32_t begun_ = 0;
  /// The number of conditions that duplicate packets.
  std::size_t duplicating_ = 0;
  /// The result of conditions(), and the value of `changes_` that it belongs to.
  mutable std::vector<Condition> listed_;
  mutable std::uint64_t listed_at_ = 0;
  /// By the number of a link.
  std::vector<std::uint8_t> is_line_used_;
  /// By zone and zone, as bytes_between says.
  std::vector<std::int64_t> traffic_;

  /// By what the conditions say of nodes; no cells without conditions.
  PairClasses classes_;
  std::vector<Cell> cells_;
  /// Lists of conditions, by their numbers.
  RuleLists degrading_;
  /// Classes and lists are made for the conditions that act at that time. They keep the differences of ended
  /// conditions. Beyond these limits they are made again.
  std::size_t most_classes_ = 0, changes_left_ = 0;
  /// Links as faults have changed them, each made when it is first asked for; and where they are, by list and
  /// by the link's own number.
  mutable std::vector<Line> degraded_;
  mutable std::vector<std::vector<std::uint32_t>> degraded_at_;
  /// The state of a direction that needs one, made when its first packet comes.
  struct LinkState {
    Transmitter transmitter;
    std::optional<BurstState> bursts;
    /// The next state of the same sender, plus 1. 0: there is none.
    std::uint32_t next_of_sender = 0;
  };
  PairIndex state_of_;
  std::vector<LinkState> states_;
  /// By node, as LinkState::next_of_sender. Empty while there is no state.
  std::vector<std::uint32_t> first_of_sender_;
  std::vector<QueueChange> queue_changes_;
  bool has_new_bandwidth_ = false;
  std::size_t last_state_ = 0;
  Transmitter::Turn last_turn_;
  std::uint64_t last_bad_run_ = 0;
  std::int64_t bytes_taken_ = 0;

  std::uint64_t changes_ = 0;
  bool limits_queues_ = false;
  bool plain_ = true;
  bool any_condition_ = false;
  bool may_duplicate_ = false;
};

}  // namespace netsplit
