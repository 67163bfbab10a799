#include "sim/causes/walk/groups.hpp"

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <utility>

#include "sim/run/bill.hpp"

namespace netsplit::causes {

void Grouping::add(Path path, std::uint64_t key) {
  constexpr std::size_t kSamples = 16;
  const Cause& cause = path.cause;
  const Row end = cause.row == kNoRow ? Row{} : walker_.at(cause.row);
  const bool has_kinds = cause.end == Cause::End::lost || cause.end == Cause::End::tampered;
  const Span::Kind kind = cause.end == Cause::End::transit ? Span::Kind::transit : Span::Kind::wait;
  PathGroup& group = groups_[{cause.end,
                              cause.row == kNoRow || (cause.end == Cause::End::source && key == 0)
                                  ? Walker::Place{}
                                  : walker_.place_of({kind, cause.row}),
                              has_kinds ? end.detail : 0, cause.fault,
                              cause.resource == kNoRow ? "" : walker_.item_name(cause.resource), key}];
  group.amount += path.amount;
  group.first = std::min(group.first, path.time);
  group.last = std::max(group.last, path.time);
  if (end.node != kNobody) insert(group.nodes, end.node);
  // The stride doubles whenever the samples are full.
  const auto position = static_cast<std::uint64_t>(group.count++);
  if (position % std::bit_ceil(position / kSamples + 1) != 0) return;
  if (group.samples.size() == kSamples) {
    for (std::size_t i = 1; i < kSamples / 2; ++i) group.samples[i] = std::move(group.samples[2 * i]);
    group.samples.resize(kSamples / 2);
  }
  group.samples.push_back(std::move(path));
}

std::vector<PathGroup> Grouping::take() {
  std::vector<PathGroup> all;
  all.reserve(groups_.size());
  for (auto& [key, group] : std::exchange(groups_, {})) all.push_back(std::move(group));
  std::stable_sort(all.begin(), all.end(), [](const PathGroup& a, const PathGroup& b) {
    return std::abs(a.amount) > std::abs(b.amount);
  });
  return all;
}

Groups group_traffic(const Simulation& simulation, const Walker& walker, MessageCounter counter,
                     std::int64_t value, SimTime until) {
  const Blueprint& blueprint = simulation.blueprint();
  const bool is_money = counter >= MessageCounter::cost_traffic;
  const auto zone_of = [&](NodeId node) -> const std::string& {
    return blueprint.scenario.groups[blueprint.group_of[node.index()].index()].zone;
  };
  Grouping grouping(walker);
  // The bill rounds the sum of each pair of zones, so each packet costs what it adds to that.
  std::map<std::pair<std::string_view, std::string_view>, Bytes> sums;
  for (const Contribution& packet : walker.graph().contributions.at(Source::counter(counter))) {
    if (packet.time > until) break;
    const std::string &from = zone_of(packet.node), &to = zone_of(packet.other);
    std::int64_t amount = packet.amount;
    if (counter >= MessageCounter::bytes_between_zones &&
        (from.empty() || to.empty() || (!is_money && from == to)))
      continue;
    if (is_money) {
      const BytePrice price =
          blueprint.scenario.cost ? price_between(*blueprint.scenario.cost, from, to) : BytePrice{};
      Bytes& sum = sums[{from, to}];
      amount = price_of(Bytes{sum.count + packet.amount}, price).micro_usd - price_of(sum, price).micro_usd;
      sum.count += packet.amount;
      if (price == BytePrice{}) continue;
    }
    if (packet.time < simulation.judge().plan().measure_from) continue;
    value -= amount;
    RowId sent = packet.row;
    while (sent != kNoRow && walker.at(sent).kind != Row::Kind::sent) sent = walker.at(sent).parent;
    if (sent == kNoRow) {
      grouping.add({{walker.graph().is_whole() ? Cause::End::source : Cause::End::unrecorded},
                    amount,
                    kNoRow,
                    packet.time});
      continue;
    }
    const Row& row = walker.at(sent);
    const RowId origin = walker.origin_of(sent);
    grouping.add({{Cause::End::source, sent, walker.at(origin).fault}, amount, sent, packet.time},
                 std::uint64_t{row.layer.value} << 32 | std::uint64_t{row.detail} << 24 |
                     std::uint64_t{row.index} << 16 | blueprint.group_of[row.other.index()].value);
  }
  if (value > 0 && counter > MessageCounter::cost_traffic && until < walker.graph().contributions_until)
    grouping.add({{Cause::End::running}, value, kNoRow, until});
  return {.unit = is_money ? Unit::money : Unit::bytes, .all = grouping.take(), .is_about_origins = true};
}

}  // namespace netsplit::causes
