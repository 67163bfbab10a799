#include "sim/check/final_state.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/check/clients.hpp"
#include "sim/check/histories/register.hpp"

namespace netsplit {
namespace {

using KeysAndValues = std::set<std::pair<std::int64_t, std::int64_t>>;

/// Nothing unless each store of this system lists its values.
std::optional<KeysAndValues> values_held_by(const std::string& system, const Vocabulary& vocabulary,
                                            const World& world) {
  std::optional<KeysAndValues> values;
  for (const GroupEntry& group : vocabulary.groups()) {
    for (const LayerEntry& layer : group.layers) {
      if (layer.history_system != system) continue;
      if (layer.protocol->kept_writes != nullptr || hides_writes(*layer.protocol)) return {};
      if (layer.protocol->held_values == nullptr) continue;
      if (!values) values.emplace();
      for (const NodeId node : nodes_of({group.nodes})) {
        const void* const store = world.last_object(node, layer.id);
        if (store == nullptr || world.has_lost_disk(node)) continue;
        const bool runs = world.object(node, layer.id) != nullptr;
        for (const HeldValue& held : layer.protocol->held_values(store))
          if (runs || !held.is_volatile) values->emplace(held.key, held.value);
      }
    }
  }
  return values;
}

}  // namespace

bool hides_writes(const ProtocolInfo& protocol) {
  return has_name(protocol.serves, "register") && protocol.kept_writes == nullptr &&
         protocol.held_values == nullptr;
}

std::vector<OperationId> unheld_writes(const Operations& operations, const Vocabulary& vocabulary,
                                       const World& world) {
  const auto history = std::ranges::find(vocabulary.histories(), "register", &HistoryInfo::kind);
  std::vector<OperationId> unheld;
  for (std::size_t part = 0; history != vocabulary.histories().end() && part < history->parts.size();
       ++part) {
    const auto held = values_held_by(history->parts[part].system, vocabulary, world);
    if (!held) continue;
    const HistoryView view =
        HistoryView(operations, static_cast<std::size_t>(history - vocabulary.histories().begin()))
            .only_part(part);
    // By key: the latest end of a write that is held.
    std::map<std::int64_t, std::uint64_t> latest;
    view.for_each([&](const Operation& o) {
      if (!o.is(RegisterOperation::Kind::put) || !held->contains({o.key, o.argument})) return;
      // A write without an acknowledgement may take effect at any later time.
      latest[o.key] = std::max(latest[o.key], o.acknowledged() ? o.ended_at : Operation::kOpen);
    });
    view.for_each([&](const Operation& o) {
      if (!o.is(RegisterOperation::Kind::put) || !o.acknowledged() || o.discarded) return;
      if (const auto kept = latest.find(o.key); kept == latest.end() || kept->second < o.invoked_at)
        unheld.push_back(o.id);
    });
  }
  return unheld;
}

std::vector<OperationRecord> erased_writes(const Operations& operations, const Vocabulary& vocabulary,
                                           const World& world, SimTime now) {
  // A copy of a younger write may still be in transit.
  constexpr Duration kSettled = std::chrono::seconds{1};
  // By system: a store's layer, and one of its nodes that is down without its disk.
  std::map<std::string, std::pair<LayerId, NodeId>> lost_disks;
  for (const GroupEntry& group : vocabulary.groups())
    for (const LayerEntry& layer : group.layers)
      for (const NodeId node : layer.protocol->held_values != nullptr ? nodes_of({group.nodes}) : NodeSet{})
        if (world.has_lost_disk(node)) lost_disks.try_emplace(layer.history_system, layer.id, node);
  if (lost_disks.empty()) return {};
  std::vector<OperationRecord> erased;
  const auto history = std::ranges::find(vocabulary.histories(), "register", &HistoryInfo::kind);
  for (const OperationId write : unheld_writes(operations, vocabulary, world)) {
    const Operation& o = *operations.find(write);
    const auto lost = lost_disks.find(history->parts[o.part].system);
    if (lost == lost_disks.end() || now - o.ended < kSettled) continue;
    erased.push_back({.id = write,
                      .outcome = std::to_underlying(Outcome::discard),
                      .layer = lost->second.first,
                      .node = lost->second.second,
                      .time = now,
                      .key = o.key,
                      .value = o.argument});
  }
  return erased;
}

Duration longest_fair_wait(const Operations& operations) {
  Duration slowest{0};
  operations.for_each([&](const Operation& o) {
    if (o.acknowledged()) slowest = std::max(slowest, o.ended - o.invoked);
  });
  // In a growing queue, the last requests always wait a little longer than any before.
  return std::clamp(2 * slowest, kShortestOutage, kShortestStall);
}

std::map<std::size_t, std::int64_t> totals_at_end(const Vocabulary& vocabulary, const World& world,
                                                  SimTime end) {
  std::map<std::size_t, std::pair<const Total*, std::vector<Survivor>>> pending;
  for (const GroupEntry& group : vocabulary.groups())
    for (const LayerEntry& layer : group.layers)
      for (std::size_t t = 0; t < layer.protocol->totals.size(); ++t) {
        if (layer.protocol->totals[t].at_end == nullptr) continue;
        auto& [total, survivors] = pending[vocabulary.total_of(layer.id, static_cast<std::uint8_t>(t))];
        total = &layer.protocol->totals[t];
        for (const NodeId node : nodes_of({group.nodes}))
          if (const void* const object = world.object(node, layer.id))
            survivors.push_back({object, world.local_time(node, end)});
      }
  std::map<std::size_t, std::int64_t> values;
  for (const auto& [slot, one] : pending) values[slot] = one.first->at_end(one.second);
  return values;
}

}  // namespace netsplit
