// The settings on a path that are worth a repeated run.

#include <algorithm>
#include <string>

#include "sim/causes/path_text.hpp"

namespace netsplit::causes {

std::vector<Lever> levers_of(const Cause& cause, const Walker& walker, const Blueprint& blueprint) {
  constexpr std::size_t kMostLevers = 3;
  std::vector<Lever> levers;
  const auto add = [&](const Lever& lever) {
    const bool is_complete = lever.kind > Lever::Kind::lower || !lever.setting.empty();
    if (is_complete && levers.size() < kMostLevers && !std::ranges::contains(levers, lever))
      levers.push_back(lever);
  };
  const auto group_of = [&](NodeId node) {
    return nodes_of({blueprint.scenario.groups[blueprint.group_of[node.index()].index()].nodes()});
  };
  if (!cause.is_found()) return levers;
  const bool is_stuck = cause.end == Cause::End::down || cause.end == Cause::End::lost;
  std::vector<Stage> stages(cause.stages.rbegin(), cause.stages.rend());
  if (cause.end == Cause::End::bottleneck)
    stages.insert(stages.begin(), {Stage::Role::span, {Span::Kind::wait, cause.row}});
  for (const Stage& stage : stages) {
    const RowId id = stage.span.row;
    const Row& row = walker.at(id);
    const Resource* const resource = walker.resource_of(id);
    const auto change = [&](Lever::Kind kind, std::string_view setting) {
      add({kind, row.layer, std::string(setting)});
    };
    if (const Stored* const stored = walker.stored_of(id)) {
      change(Lever::Kind::lower, stored->setting);
      // Another layer of the node may choose how the value is read.
      const std::vector<LayerWiring>& layers = blueprint.wiring->layers;
      for (std::size_t i = 0; i < layers.size() && row.kind == Row::Kind::read; ++i)
        for (const Stored& other : blueprint.protocols[i]->stored)
          if (i != row.layer.index() && layers[i].group == layers[row.layer.index()].group &&
              other.name == stored->name)
            add({Lever::Kind::lower, LayerId{static_cast<std::uint16_t>(i)}, std::string(other.setting)});
    } else if (row.kind == Row::Kind::fired && row.timer_use() == Row::kDeadline) {
      // More patience only hides a queue, and does not bring back a lost message.
      if (cause.resource != kNoRow || cause.end < Cause::End::transit || cause.end > Cause::End::timer)
        continue;
      for (const Deadline& deadline : blueprint.protocols[row.layer.index()]->deadlines)
        if (deadline.timer == row.index) change(Lever::Kind::raise, deadline.setting);
    } else if (resource != nullptr && resource->kind != Resource::Kind::processor) {
      // A timeout that is off begins at the time for which a job has waited.
      const auto waited =
          std::chrono::ceil<std::chrono::seconds>(std::min(row.until, blueprint.end()) - row.time);
      if (is_stuck) add({Lever::Kind::lower, row.layer, std::string(resource->freed_by), {}, {}, 2 * waited});
      if (walker.graph().items[row.item].which.capacity == 0) change(Lever::Kind::raise, resource->capacity);
      change(Lever::Kind::lower, resource->needs);
    } else if (stage.span.kind == Span::Kind::work || stage.span.kind == Span::Kind::wait) {
      if (row.layer != kNoLayer || row.index == kProcessor)
        add({.kind = Lever::Kind::speed, .nodes = group_of(row.node)});
      // A step that sets the bandwidth would override the change.
      else if (row.index == kLink && row.fault == kNoFault)
        add({.kind = Lever::Kind::bandwidth, .nodes = {row.node}, .peers = {row.other}});
    }
  }
  return levers;
}

}  // namespace netsplit::causes
