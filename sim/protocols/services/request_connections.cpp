#include "sim/protocols/services/request_connections.hpp"

#include <utility>

#include "sim/protocols/services/numbered_lane.hpp"

namespace netsplit::serving {
namespace {

// From the highest bit down, a ticket has a tag of 12 bits, a lane number of 28 bits, and the low 24 bits of
// the client's number. The lane number is twice the slot, plus one bit that keeps apart two nodes that call
// each other.
constexpr std::uint64_t kTicketTag = 0xfc7;
constexpr int kTagShift = 52, kSerialBits = 24;
constexpr std::uint64_t kSerialMask = (1U << kSerialBits) - 1,
                        kLaneMask = (1U << (kTagShift - kSerialBits)) - 1;
constexpr std::string_view kHttpPrefix = "http";

bool is_ticket(std::uint64_t number) { return number >> kTagShift == kTicketTag; }
std::uint32_t lane_in_ticket(std::uint64_t ticket) {
  return static_cast<std::uint32_t>(ticket >> kSerialBits & kLaneMask);
}

}  // namespace

Lane lane_of(std::uint64_t number) {
  return is_ticket(number) ? numbered_lane(kHttpPrefix, lane_in_ticket(number)) : Lane{};
}

const RequestConnections::Slot& RequestConnections::occupy(Ends ends, std::vector<std::uint32_t>& idle,
                                                           std::uint64_t number) {
  std::vector<std::uint32_t>& source = idle.empty() ? unused_ : idle;
  if (source.empty()) {
    source.push_back(static_cast<std::uint32_t>(slots_.size()));
    slots_.emplace_back();
  }
  Slot& slot = slots_[source.back()];
  const std::uint32_t lane = 2 * source.back() + (ends.client < ends.target ? 0 : 1);
  source.pop_back();
  slot.is_new = std::exchange(slot.state, Slot::State::busy) == Slot::State::unused;
  if (slot.is_new) slot.lane = numbered_lane(kHttpPrefix, lane);
  slot.target = ends.target;
  slot.number = number;
  slot.ticket = kTicketTag << kTagShift | std::uint64_t{lane} << kSerialBits | (number & kSerialMask);
  return slot;
}

RequestConnections::Slot* RequestConnections::busy_slot(Ticket ticket) {
  const std::uint32_t position = lane_in_ticket(ticket) / 2;
  if (position >= slots_.size()) return nullptr;
  Slot& slot = slots_[position];
  return slot.ticket == ticket && slot.state == Slot::State::busy ? &slot : nullptr;
}

std::uint64_t RequestConnections::answered(Ticket ticket, LocalTime now) {
  Slot* const slot = busy_slot(ticket);
  if (slot == nullptr) return ticket;
  slot->state = Slot::State::idle;
  slot->idle_since = now;
  idle_[slot->target].push_back(lane_in_ticket(ticket) / 2);
  return slot->number;
}

std::optional<std::uint32_t> RequestConnections::position_of(NodeId peer, Lane lane) const {
  const std::uint32_t position = lane_number(kHttpPrefix, lane).value_or(~0U) / 2;
  if (position >= slots_.size() || slots_[position].lane != lane || slots_[position].target != peer)
    return {};
  return position;
}

std::optional<std::uint64_t> RequestConnections::number_on(NodeId peer, Lane lane) const {
  const auto position = position_of(peer, lane);
  if (!position || slots_[*position].state != Slot::State::busy) return {};
  return slots_[*position].number;
}

std::optional<RequestConnections::Lost> RequestConnections::release(NodeId peer, Lane lane,
                                                                    ConnectionEnd why) {
  const auto position = position_of(peer, lane);
  if (!position) return {};
  const Slot slot = std::exchange(slots_[*position], {});
  unused_.push_back(*position);
  if (slot.state == Slot::State::idle) std::erase(idle_[peer], *position);
  if (slot.state != Slot::State::busy) return {};
  return Lost{slot.number, why == ConnectionEnd::refused ? Result::refused : Result::unanswered};
}

}  // namespace netsplit::serving
