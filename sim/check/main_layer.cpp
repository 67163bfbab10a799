// Chooses the layer whose main result sums up a run.

#include <algorithm>
#include <tuple>

#include "sim/check/vocabulary.hpp"

namespace netsplit {

const LayerEntry* main_layer(const Vocabulary& vocabulary) {
  const auto reports_response_time = [](const ProtocolInfo& protocol) {
    return protocol.main_result->kind == MainResult::Kind::p99 &&
           std::ranges::any_of(protocol.measures, [&](const Measure& measure) {
             return measure.name == protocol.main_result->of && measure.role == MetricRole::response_time;
           });
  };
  const LayerEntry* best = nullptr;
  std::tuple<bool, std::ptrdiff_t, std::string_view> least;
  for (const GroupEntry& group : vocabulary.groups())
    for (auto layer = group.layers.begin(); layer != group.layers.end(); ++layer) {
      if (!layer->protocol->main_result) continue;
      const decltype(least) rank{!reports_response_time(*layer->protocol), layer - group.layers.end(),
                                 layer->protocol->name};
      if (best != nullptr && least <= rank) continue;
      best = &*layer;
      least = rank;
    }
  return best;
}

}  // namespace netsplit
