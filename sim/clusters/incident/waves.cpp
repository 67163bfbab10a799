#include "sim/clusters/incident/waves.hpp"

#include <algorithm>

namespace netsplit::incident {

Wave onsets_of(const std::vector<Observation>& observations, const Incident& incident, const Model& model) {
  Wave onsets;
  for (Observation o : observations) {
    if (!o.is_suspicion()) continue;
    // The peer has closed this connection because of an earlier fault.
    if (o.kind == Kind::closed && std::ranges::any_of(incident.seen, [&](const Observation& own) {
          return own.time <= o.time &&
                 ((own.kind == Kind::timeout && own.node == o.peer && own.peer == o.node) ||
                  (own.kind == Kind::expels &&
                   std::minmax(own.node, own.peer) == std::minmax(o.node, o.peer)));
        }))
      continue;
    if (o.is_record) {
      const auto related = std::ranges::find_if(observations, [&](const Observation& own) {
        return own.is_suspicion() && !own.is_record &&
               (own.peer == o.peer || (own.peer == o.node && own.node == o.peer));
      });
      o.time = related != observations.end()
                   ? related->time
                   : o.time - (incident.events[o.event].kind == Kind::stuck ? 20 : model.patience()) - 0.5;
    }
    if (o.kind != Kind::closed) o.time -= model.detection();
    onsets.push_back(o);
  }
  // Without any suspicion, a downing shows who was lost.
  const bool has_suspicions = !onsets.empty();
  for (const Observation& o : observations) {
    if (has_suspicions || (o.kind != Kind::decision && o.kind != Kind::auto_downs)) continue;
    for (const NodeId peer : o.kind == Kind::decision ? o.down : NodeSet{o.peer})
      onsets.push_back(
          {Kind::unreachable, o.time - model.detection() - model.patience() - 0.5, kNobody, peer});
  }
  std::ranges::stable_sort(onsets, {}, &Observation::time);
  return onsets;
}

std::vector<Wave> waves_of(const Wave& onsets, const Model& model) {
  std::vector<Wave> waves;
  for (const Observation& o : onsets) {
    if (waves.empty() || o.time > waves.back().front().time + 1.8 * model.slack()) waves.emplace_back();
    waves.back().push_back(o);
  }
  return waves;
}

}  // namespace netsplit::incident
