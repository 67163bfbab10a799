#include "sim/check/held_writes.hpp"

#include <algorithm>
#include <map>
#include <set>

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
      if (layer.protocol->kept_writes != nullptr) return {};
      if (layer.protocol->held_values == nullptr) continue;
      if (!values) values.emplace();
      for (const NodeId node : nodes_of({group.nodes}))
        if (const void* const store = world.last_object(node, layer.id);
            store != nullptr && !world.has_lost_disk(node))
          for (const auto& held : layer.protocol->held_values(store)) values->insert(held);
    }
  }
  return values;
}

}  // namespace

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

}  // namespace netsplit
