#include "sim/story/mark_spreads.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/run/setup/field_text.hpp"

namespace netsplit {
namespace {

/// A kind of mark with more different sentences gets no further spreads. In a large split, for example, each
/// node suspects hundreds of peers, and one line can name them all.
constexpr std::size_t kMostVariants = 32;

std::vector<std::size_t> shown_fields(const MarkInfo& info) {
  std::vector<std::size_t> shown;
  for (std::size_t f = 0; f < info.fields.size(); ++f) {
    const std::string& name = info.fields[f].name;
    if (has_gap(info.says, name) || has_gap(info.says, name + "=node")) shown.push_back(f);
  }
  return shown;
}

void count_node(SimTime time, MarkSpread& spread) {
  ++spread.nodes;
  spread.last = time;
  INVARIANT(spread.nodes <= spread.possible,
            "only nodes with the layer make its marks, and each counts once");
  while (spread.reached.size() < MarkSpread::kPercents.size() &&
         std::uint64_t{spread.nodes} * 100 >=
             std::uint64_t{spread.possible} * MarkSpread::kPercents[spread.reached.size()])
    spread.reached.push_back(time);
}

}  // namespace

MarkSpreads::MarkSpreads(const Blueprint& blueprint) : blueprint_(blueprint) {
  const auto& layers = blueprint.wiring->layers;
  if (blueprint.scenario.node_count() <= MarkSpread::kFewNodes) return;
  std::map<std::pair<std::string, std::string>, std::size_t> known;
  for (std::size_t l = 0; l < layers.size(); ++l) {
    const ProtocolInfo& protocol = *blueprint.protocols[l];
    const auto [place, is_new] = known.emplace(std::pair(layers[l].name, protocol.name), namesakes_.size());
    if (is_new) {
      Namesakes& added = namesakes_.emplace_back();
      for (const MarkInfo& info : protocol.marks) added.kinds.push_back({shown_fields(info)});
    }
    namesakes_[place->second].nodes += blueprint.scenario.groups[layers[l].group.index()].count;
    namesakes_of_.push_back(place->second);
  }
}

MarkSpread* MarkSpreads::add(const Record& mark) {
  if (mark.layer.index() >= namesakes_of_.size()) return nullptr;
  Namesakes& layers = namesakes_[namesakes_of_[mark.layer.index()]];
  if (layers.nodes <= MarkSpread::kFewNodes || mark.index >= layers.kinds.size()) return nullptr;
  Kind& kind = layers.kinds[mark.index];
  if (mark.body == nullptr && !kind.shown.empty()) return nullptr;
  const auto& fields = blueprint_.protocols[mark.layer.index()]->marks[mark.index].fields;
  values_.clear();
  for (const std::size_t f : kind.shown)
    values_.push_back(to_value(fields[f], fields[f].get(mark.body), blueprint_));

  auto variant = std::ranges::find_if(kind.variants, [&](const Variant& one) {
    return one.values == values_ && !(one.spread.is_wide() && one.is_counted[mark.node.index()]);
  });
  if (variant == kind.variants.end()) {
    if (!kind.is_full && kind.variants.size() == kMostVariants) {
      kind.is_full = true;
      std::erase_if(kind.variants, [](const Variant& one) { return !one.spread.is_wide(); });
    }
    if (kind.is_full) return nullptr;
    variant = kind.variants.insert(
        variant, {values_, std::vector<bool>(blueprint_.scenario.node_count()), {.possible = layers.nodes}});
  }
  if (variant->is_counted[mark.node.index()]) return nullptr;
  variant->is_counted[mark.node.index()] = true;
  count_node(mark.time, variant->spread);
  return &variant->spread;
}

std::vector<const MarkSpread*> MarkSpreads::wide() const {
  std::vector<const MarkSpread*> all;
  for (const Namesakes& layers : namesakes_)
    for (const Kind& kind : layers.kinds)
      for (const Variant& variant : kind.variants)
        if (variant.spread.is_wide()) all.push_back(&variant.spread);
  return all;
}

}  // namespace netsplit
