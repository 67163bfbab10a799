#include "sim/net/network.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <numeric>
#include <utility>

#include "sim/base/invariant.hpp"

namespace netsplit {
namespace {

/// The chance that at least one of two independent losses takes a packet.
Probability either(Probability a, Probability b) {
  return Probability{a.value + b.value - a.value * b.value};
}

bool adds_duplicates(const Condition& condition) {
  return condition.change.duplicate && condition.change.duplicate->value > 0;
}

}  // namespace

Network::Network(std::uint64_t seed, std::shared_ptr<const LinkValues> links) : seed_(seed) {
  set_links(std::move(links));
}

Network::Network(std::uint32_t nodes, std::uint64_t seed, const Link& base)
    : Network(seed, std::make_shared<const LinkValues>(nodes, base, nullptr, std::vector<LinkRule>{})) {}

void Network::add_link_rules(std::vector<LinkRule> rules) {
  std::vector<LinkRule> all = links_->rules();
  std::move(rules.begin(), rules.end(), std::back_inserter(all));
  links_ =
      std::make_shared<const LinkValues>(links_->nodes(), links_->base(), links_->zones(), std::move(all));
  rebuild();
}

void Network::set_zones(std::shared_ptr<const Zones> zones) {
  set_links(
      std::make_shared<const LinkValues>(links_->nodes(), links_->base(), std::move(zones), links_->rules()));
}

void Network::set_links(std::shared_ptr<const LinkValues> links) {
  links_ = std::move(links);
  is_line_used_.assign(links_->count(), 0);
  if (zones() != nullptr) traffic_.assign((zones()->count() + 1) * (zones()->count() + 1), 0);
  rebuild();
}

std::vector<bool> Network::used_rules() const {
  std::vector<bool> used(links_->rules().size());
  for (std::uint32_t line = 0; line < is_line_used_.size(); ++line)
    if (is_line_used_[line] != 0)
      for (const std::uint32_t rule : links_->rules_of(line)) used[rule] = true;
  return used;
}

void Network::count_traffic(NodeId from, NodeId to, std::uint32_t bytes, Drop drop) {
  if (drop == Drop::cut || drop == Drop::queue_full) return;
  traffic_[links_->zone_of(from) * (zones()->count() + 1) + links_->zone_of(to)] += bytes;
}

void Network::begin(Condition condition) {
  const std::uint32_t key = begun_++;
  const Condition& begun = conditions_.emplace(key, std::move(condition)).first->second;
  keys_by_fault_.emplace(begun.fault, key);
  if (adds_duplicates(begun)) ++duplicating_;
  if (begun.change.bandwidth) has_new_bandwidth_ = true;
  if (changes_left_ == 0 || !split_cells(begun)) return rebuild();
  --changes_left_;
  add_to_cells(begun, key);
  look_again();
}

std::size_t Network::end_those(const std::vector<std::uint32_t>& keys) {
  if (keys.empty()) return 0;
  std::map<std::uint32_t, Condition> ended;
  for (const std::uint32_t key : keys) {
    const Condition& condition = ended.insert(conditions_.extract(key)).position->second;
    keys_by_fault_.erase({condition.fault, key});
    if (adds_duplicates(condition)) --duplicating_;
    if (condition.change.bandwidth) has_new_bandwidth_ = true;
  }
  if (conditions_.empty() || changes_left_ < keys.size()) {
    rebuild();
  } else {
    for (const auto& [key, condition] : ended) take_from_cells(condition, key);
    changes_left_ -= keys.size();
    look_again();
  }
  return keys.size();
}

std::vector<std::uint32_t> Network::keys_of(FaultId fault) const {
  std::vector<std::uint32_t> keys;
  for (auto i = keys_by_fault_.lower_bound({fault, 0}); i != keys_by_fault_.end() && i->first == fault; ++i)
    keys.push_back(i->second);
  return keys;
}

std::size_t Network::end(FaultId fault) { return end_those(keys_of(fault)); }

bool Network::end_one(FaultId fault, std::uint32_t number) {
  std::vector<std::uint32_t> keys = keys_of(fault);
  std::erase_if(keys, [&](std::uint32_t key) { return condition_of(key).number != number; });
  return end_those(keys) != 0;
}

std::vector<FaultId> Network::end_all(Condition::Kind kind) {
  std::vector<FaultId> ended;
  std::vector<std::uint32_t> keys;
  for (const auto& [key, condition] : conditions_) {
    if (condition.kind != kind) continue;
    ended.push_back(condition.fault);
    keys.push_back(key);
  }
  end_those(keys);
  return ended;
}

bool Network::acts(FaultId fault) const {
  const auto first = keys_by_fault_.lower_bound({fault, 0});
  return first != keys_by_fault_.end() && first->first == fault;
}

bool Network::rejects(FaultId fault) const {
  return acts(fault) && condition_of(keys_by_fault_.lower_bound({fault, 0})->second).rejects;
}

const std::vector<Condition>& Network::conditions() const {
  if (std::exchange(listed_at_, changes_) == changes_) return listed_;
  listed_.clear();
  for (const auto& [key, condition] : conditions_) listed_.push_back(condition);
  return listed_;
}

bool Network::duplicates(const PacketKey& key, FaultId& fault) const {
  const Cell cell = cell_of(key.from, key.to);
  const Line& line = line_of(key.from, key.to, cell);
  if (line.link.duplicate.value <= 0) return false;
  // A stream of its own, so that switching duplication on moves no other draw.
  Draws draws =
      packet_draws(seed_ ^ hash_name("duplicate"), key.from, key.to, key.port_hash, key.sent, key.ordinal);
  fault = degraded_by(cell);
  return draws.unit() <= line.link.duplicate.value;
}

Fate Network::send_looked_up(const PacketKey& key, std::uint32_t bytes) {
  const Cell cell = cell_of(key.from, key.to);
  const std::uint32_t own = links_->number_of(key.from, key.to);
  is_line_used_[own] = 1;
  last_bad_run_ = 0;
  if (cell.cut != kNoFault) return {.drop = Drop::cut, .fault = cell.cut};
  Draws draws = packet_draws(seed_, key.from, key.to, key.port_hash, key.sent, key.ordinal);
  const Line& line = line_of(own, cell);
  const FaultId degraded = degraded_by(cell);
  const Fate fate = line.is_plain ? along(line, draws, degraded) : through(line, draws, degraded, key, bytes);
  if (zones() != nullptr) count_traffic(key.from, key.to, bytes, fate.drop);
  return fate;
}

/// Loss, then the transmitter, then propagation and what may happen to the packet on the way.
Fate Network::through(const Line& line, Draws& draws, FaultId degraded, const PacketKey& key,
                      std::uint32_t bytes) {
  const Link& link = line.link;
  if (bytes > link.mtu.count)
    return {.drop = Drop::too_big, .fault = bytes > line.own_mtu.count ? kNoFault : degraded};
  const std::size_t index = state_of_.find_or_add(key.from, key.to);
  if (index == states_.size()) {
    first_of_sender_.resize(links_->nodes());
    states_.push_back({.next_of_sender = std::exchange(first_of_sender_[key.from.index()],
                                                       static_cast<std::uint32_t>(index + 1))});
  }
  last_state_ = index;
  LinkState& state = states_[index];
  if (link.bursts) {
    if (!state.bursts) {
      const std::uint64_t pair = std::uint64_t{key.from.value} << 32 | key.to.value;
      state.bursts.emplace(*link.bursts, Stream(combine(combine(seed_, hash_name("bursts")), pair)));
    }
    const BurstState::Outcome outcome = state.bursts->step(*link.bursts);
    last_bad_run_ = outcome.bad_run;
    if (outcome.lost) return {.drop = Drop::loss};
  }
  Fate fate = along(line, draws, degraded);
  if (fate.drop != Drop::none) return fate;
  if (link.bandwidth.bits_per_second > 0) {
    last_turn_ = limits_queues_ ? state.transmitter.offer_to_router(key.sent, bytes, link)
                                : state.transmitter.offer(key.sent, bytes, link);
    fate.queued = true;
    if (!last_turn_.accepted) {
      fate.drop = Drop::queue_full;
      return fate;
    }
    bytes_taken_ += bytes;
    fate.delay += last_turn_.sojourn();
  }
  if (link.jitter) fate.delay += draw(*link.jitter, draws.unit());
  if (link.reorder && draws.unit() <= link.reorder->chance.value)
    fate.delay += draw(link.reorder->by, draws.unit());
  if (link.corrupt.value > 0 && draws.unit() <= link.corrupt.value) fate.drop = Drop::corrupted;
  return fate;
}

void Network::stop_sending(NodeId node, SimTime now) {
  if (first_of_sender_.empty()) return;
  for (std::uint32_t next = first_of_sender_[node.index()]; next != 0;
       next = states_[next - 1].next_of_sender)
    if (auto packets = states_[next - 1].transmitter.clear(now); !packets.empty())
      queue_changes_.push_back({node, state_of_.to(next - 1), std::move(packets)});
}

std::vector<Network::QueueChange> Network::take_queue_changes(SimTime now) {
  for (std::size_t i = 0; has_new_bandwidth_ && i < states_.size(); ++i) {
    if (states_[i].transmitter.free_at() <= now) continue;
    const NodeId from = state_of_.from(i), to = state_of_.to(i);
    if (auto packets = states_[i].transmitter.change_speed(now, line_now(from, to).link.bandwidth);
        !packets.empty())
      queue_changes_.push_back({from, to, std::move(packets)});
  }
  has_new_bandwidth_ = false;
  return std::exchange(queue_changes_, {});
}

double Network::busiest(SimTime now) const {
  Duration most{0};
  for (const LinkState& state : states_) most = std::max(most, state.transmitter.busy(now));
  return now > kStart ? static_cast<double>(most.count()) / static_cast<double>((now - kStart).count()) : 0.0;
}

std::vector<Network::Queue> Network::queues(SimTime now) const {
  std::vector<Queue> queues;
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const Transmitter& transmitter = states_[i].transmitter;
    const Duration busy = transmitter.busy(now);
    if (busy.count() == 0) continue;
    const double share =
        now > kStart ? static_cast<double>(busy.count()) / static_cast<double>((now - kStart).count()) : 0;
    queues.push_back({state_of_.from(i), state_of_.to(i), transmitter.packets(now), share});
  }
  return queues;
}

/// What depends on whether anything acts at all.
void Network::look_again() {
  ++changes_;
  plain_ = conditions_.empty() && zones() == nullptr && links_->are_alike() && links_->base().is_plain();
  any_condition_ = !conditions_.empty();
  may_duplicate_ = links_->may_duplicate() || duplicating_ != 0;
  last_bad_run_ = 0;
}

/// Works out what the conditions do from class to class.
void Network::rebuild() {
  look_again();
  classes_ = {};
  cells_.clear();
  degrading_ = {};
  degraded_.clear();
  degraded_at_.clear();
  changes_left_ = 0;
  if (conditions_.empty()) return;
  classes_ = PairClasses(links_->nodes(), {});
  for (const auto& [key, condition] : conditions_)
    for (const PairRule& rule : condition.pairs) classes_.refine(rule);
  cells_.resize(std::size_t{classes_.count()} * classes_.count());
  for (const auto& [key, condition] : conditions_) add_to_cells(condition, key);
  // So that this costs each change no more than the conditions that began or ended since the last time.
  changes_left_ = conditions_.size();
  most_classes_ = 2 * std::size_t{classes_.count()} + 2;
}

/// Makes cells for the classes that the condition tells apart. False if there would be too many.
bool Network::split_cells(const Condition& condition) {
  const std::size_t before = classes_.count();
  std::vector<std::uint32_t> was(before);
  std::iota(was.begin(), was.end(), 0U);
  for (const PairRule& rule : condition.pairs)
    for (const std::uint32_t part_of : classes_.refine(rule)) was.push_back(was[part_of]);
  if (was.size() > most_classes_) return false;
  if (was.size() == before) return true;
  std::vector<Cell> cells;
  cells.reserve(was.size() * was.size());
  for (const std::uint32_t from : was)
    for (const std::uint32_t to : was) cells.push_back(cells_[from * before + to]);
  cells_ = std::move(cells);
  return true;
}

/// The oldest of several cuts and holds is named.
void Network::add_to_cells(const Condition& condition, std::uint32_t number) {
  const auto act = [&](std::size_t at) {
    Cell& cell = cells_[at];
    if (condition.kind == Condition::Kind::cut && cell.cut == kNoFault) {
      cell.cut = condition.fault;
      cell.in_flight = condition.in_flight;
    } else if (condition.kind == Condition::Kind::hold && cell.hold == kNoFault) {
      cell.hold = condition.fault;
    } else if (condition.kind == Condition::Kind::degrade) {
      cell.degrading = degrading_.with(cell.degrading, number);
    }
  };
  for (const PairRule& rule : condition.pairs) classes_.each_cell(rule, act);
}

/// Where the condition was named, the next that has not ended is.
void Network::take_from_cells(const Condition& condition, std::uint32_t number) {
  std::vector<NodeId> member;
  const auto next_at = [&](std::size_t at) -> const Condition* {
    if (member.empty()) member = classes_.members();
    const NodeId from = member[at / classes_.count()], to = member[at % classes_.count()];
    for (const auto& [key, other] : conditions_) {
      if (other.kind != condition.kind) continue;
      if (std::any_of(other.pairs.begin(), other.pairs.end(),
                      [&](const PairRule& rule) { return rule.holds(from, to); }))
        return &other;
    }
    return nullptr;
  };
  const auto withdraw = [&](std::size_t at) {
    Cell& cell = cells_[at];
    if (condition.kind == Condition::Kind::degrade) {
      cell.degrading = degrading_.without(cell.degrading, number);
    } else if (condition.kind == Condition::Kind::hold && cell.hold == condition.fault) {
      const Condition* next = next_at(at);
      cell.hold = next == nullptr ? kNoFault : next->fault;
    } else if (condition.kind == Condition::Kind::cut && cell.cut == condition.fault) {
      const Condition* next = next_at(at);
      cell.cut = next == nullptr ? kNoFault : next->fault;
      cell.in_flight = next == nullptr ? InFlight::drop : next->in_flight;
    }
  };
  for (const PairRule& rule : condition.pairs) classes_.each_cell(rule, withdraw);
}

/// A fault's values replace the link's own, but its loss comes on top; later faults come after earlier ones.
const LinkValues::Line& Network::degraded_line(std::uint32_t own, std::uint32_t degrading) const {
  constexpr std::uint32_t kNone = std::numeric_limits<std::uint32_t>::max();
  if (degraded_at_.size() <= degrading) degraded_at_.resize(degrading_.size());
  std::vector<std::uint32_t>& at = degraded_at_[degrading];
  if (at.empty()) at.assign(links_->count(), kNone);
  if (at[own] != kNone) return degraded_[at[own]];
  Line line = links_->line(own);
  for (const std::uint32_t number : degrading_.rules_of(degrading)) {
    LinkChange change = condition_of(number).change;
    if (change.loss) change.loss = either(line.link.loss, *change.loss);
    apply(change, line.link);
    line.delay_changed = line.delay_changed || change.delay || change.extra_delay || change.bandwidth;
    if (change.extra_delay) {
      line.extra_delay = *change.extra_delay;
      line.has_extra = true;
    }
  }
  line.is_plain = line.link.is_plain();
  at[own] = static_cast<std::uint32_t>(degraded_.size());
  return degraded_.emplace_back(std::move(line));
}

bool Network::is_cut_off(NodeId node) const {
  if (cells_.empty()) return false;
  for (std::uint32_t to = 0; to < classes_.nodes(); ++to)
    if (NodeId{to} != node && !is_down(node, NodeId{to})) return false;
  return true;
}

bool Network::only_delays(NodeId from, NodeId to) const {
  const Cell cell = cell_of(from, to);
  if (cell.cut != kNoFault || cell.hold != kNoFault || cell.degrading != 0) return false;
  const Line& line = line_of(from, to, cell);
  return line.is_plain && !line.has_extra && line.link.loss.value <= 0;
}

Duration Network::mean_delay(NodeId from, NodeId to) const {
  return mean(line_of(from, to, cell_of(from, to)).link.delay);
}

Bytes Network::mtu(NodeId from, NodeId to) const { return line_of(from, to, cell_of(from, to)).link.mtu; }

std::size_t Network::memory_bytes() const {
  std::size_t bytes = classes_.memory_bytes() + cells_.capacity() * sizeof(Cell) +
                      degraded_.capacity() * sizeof(Line) + state_of_.memory_bytes() +
                      states_.capacity() * sizeof(LinkState);
  for (const LinkState& state : states_) bytes += state.transmitter.memory_bytes();
  for (const auto& at : degraded_at_) bytes += at.capacity() * sizeof(std::uint32_t);
  return bytes;
}

}  // namespace netsplit
