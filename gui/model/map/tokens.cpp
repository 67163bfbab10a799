#include "gui/model/map/tokens.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace netsplit::gui {

LostAt lost_at(Drop drop) {
  switch (drop) {
    case Drop::cut:
    case Drop::released: return LostAt::frontier;
    case Drop::node_down:
    case Drop::node_absent:
    case Drop::no_port:
    case Drop::stopped:
    case Drop::crashed:
    case Drop::corrupted:
    case Drop::moved:
    case Drop::unknown_format:
    case Drop::rejected: return LostAt::target;
    case Drop::none:
    case Drop::loss:
    case Drop::degraded:
    case Drop::queue_full:
    case Drop::no_route:
    case Drop::too_many_hops:
    case Drop::too_big:
    case Drop::unsent:
    case Drop::stream_reset: break;
  }
  return LostAt::half_way;
}

double share_of(const Flight& flight, SimTime now) {
  // It will arrive as was known when it left, unless a fault steps in.
  const Duration whole = flight.takes.count() > 0  ? flight.takes
                         : flight.ended < kForever ? flight.ended - flight.sent
                                                   : Duration{0};
  if (whole.count() <= 0) return now > flight.sent ? 1 : 0;
  const double share = static_cast<double>((now - flight.sent).count()) / static_cast<double>(whole.count());
  return std::clamp(share, 0.0, 1.0);
}

std::vector<Token> tokens_at(const Recording& recording, SimTime now, Duration linger, std::size_t most) {
  constexpr double kShareBeforeWall = 0.45;
  std::vector<Token> tokens;
  const auto& flights = recording.flights;
  const auto after = flights.begin() + static_cast<std::ptrdiff_t>(recording.sent_by(now));
  for (auto f = after; f != flights.begin() && tokens.size() < most;) {
    --f;
    if (now - f->sent > recording.longest + linger) break;
    const auto number = static_cast<std::uint32_t>(f - flights.begin());
    if (f->waits_from <= now) continue;
    if (f->waits_from != kForever) {
      tokens.push_back(
          {number, kShareBeforeWall * share_of({.sent = f->sent, .ended = f->waits_from}, now), false});
    } else if (f->ended > now) {
      tokens.push_back({number, share_of(*f, now), false});
    } else if (f->fate == Flight::Fate::dropped && now - f->ended <= linger) {
      tokens.push_back({number, share_of(*f, f->ended), true});
    }
  }
  std::reverse(tokens.begin(), tokens.end());
  return tokens;
}

void slow_down(std::vector<Token>& tokens, const Recording& recording, SimTime now, Duration least,
               const std::function<bool(const Flight&)>& is_shown) {
  constexpr std::int64_t kSlots = 4;
  constexpr std::size_t kMostSent = 10'000, kMostSlowed = 40;
  constexpr std::uint32_t kScramble = 2654435769U;  // 2^32 divided by the golden ratio
  const Duration slot = least / kSlots;
  if (slot <= Duration{0}) return;
  // From the beginning of a slot, so that the same message represents the slot in each picture.
  const std::size_t first = recording.sent_by(kStart + ((now - kStart) / slot - kSlots) * slot - Duration{1}),
                    last = recording.sent_by(now);
  if (last - first > kMostSent) return;
  const auto is_fast = [&](const Flight& flight) {
    return flight.fate == Flight::Fate::delivered && flight.waits_from == kForever &&
           flight.ended - flight.sent < least;
  };
  std::erase_if(tokens, [&](const Token& token) { return is_fast(recording.flights[token.flight]); });
  std::set<std::tuple<NodeId, NodeId, std::int64_t>> taken;
  std::vector<Token> slowed;
  for (std::size_t f = first; f < last; ++f) {
    const Flight& flight = recording.flights[f];
    if (!is_fast(flight) || (is_shown && !is_shown(flight))) continue;
    const bool is_first = taken.emplace(flight.from, flight.to, (flight.sent - kStart) / slot).second;
    const double share =
        static_cast<double>((now - flight.sent).count()) / static_cast<double>(least.count());
    if (share >= 1) continue;
    if (flight.ended > now || recording.bytes_of(flight) >= kLargeMessage)
      tokens.push_back({static_cast<std::uint32_t>(f), share, false});
    else if (is_first) slowed.push_back({static_cast<std::uint32_t>(f), share, false});
  }
  // By a scrambled number of the message, so that the next picture keeps the same ones, of all kinds.
  for (std::uint32_t bit = 1U << 31U; slowed.size() > kMostSlowed && bit != 0; bit >>= 1U)
    std::erase_if(slowed, [bit](const Token& token) { return (token.flight * kScramble & bit) != 0; });
  tokens.insert(tokens.end(), slowed.begin(), slowed.end());
  std::ranges::sort(tokens, {}, &Token::flight);
}

void leave_out_waiting(std::vector<Token>& tokens, const Recording& recording,
                       const std::vector<Network::Queue>& queues) {
  // Packets that wait behind the one that is being sent, in each direction.
  std::map<std::pair<NodeId, NodeId>, std::uint32_t> waiting;
  for (const Network::Queue& queue : queues)
    if (queue.packets > 1) waiting[{queue.from, queue.to}] = queue.packets - 1;
  if (waiting.empty()) return;
  // The fragments of one message can fill a queue. The oldest message is always on its way.
  std::map<std::pair<NodeId, NodeId>, std::uint32_t> oldest;
  for (const Token& token : tokens)
    if (const Flight& flight = recording.flights[token.flight]; !token.is_lost)
      oldest.try_emplace({flight.from, flight.to}, token.flight);
  std::vector<Token> on_their_way;
  // The last ones sent are those that wait.
  for (auto token = tokens.rbegin(); token != tokens.rend(); ++token) {
    const Flight& flight = recording.flights[token->flight];
    const auto queue = waiting.find({flight.from, flight.to});
    if (!token->is_lost && queue != waiting.end() && queue->second > 0 &&
        oldest[queue->first] != token->flight)
      --queue->second;
    else on_their_way.push_back(*token);
  }
  tokens.assign(on_their_way.rbegin(), on_their_way.rend());
}

}  // namespace netsplit::gui
