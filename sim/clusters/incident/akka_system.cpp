// Akka, Pekko and Akka.NET as a system of `replay`.

#include <algorithm>
#include <set>

#include "sim/base/math.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/akka/akka.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/defaults.hpp"
#include "sim/clusters/incident/akka_models.hpp"
#include "sim/clusters/incident/akka_state.hpp"
#include "sim/clusters/incident/system.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kNeedsLease{
    "It also needs a lease service, and the runs assume that every side reaches it.",
    "Exige además un servicio de concesiones, y las ejecuciones suponen que todas las partes lo alcanzan."};
constexpr Text kTwoClusters{"two clusters", "dos clústeres"},
    kUndecided{"members stay unreachable", "quedan miembros inalcanzables"},
    kAllStop{"all members stop", "paran todos los miembros"},
    kNoneDowned{"no member is downed", "ninguna baja"},
    kSomeDowned{"{0} {0:member is|members are} downed", "{0} {0:baja|bajas}"},
    kAndDoubled{"{}, with two singletons", "{}, con dos instancias"},
    kAllMembers{"all members", "todos los miembros"};
constexpr Text kLeaseReached{"With lease-majority, every side reaches the lease service.",
                             "Con lease-majority, todos los lados alcanzan el servicio de concesiones."};

constexpr const char *kHeartbeatPause = "phi-accrual.acceptable-heartbeat-pause",
                     *kHeartbeatInterval = "phi-accrual.heartbeat-interval";

double akka_detection(const config::Parameters& parameters) {
  // phi reaches the threshold at about so many standard deviations: 5.2 for 8.
  const double deviations = math::sqrt(4.6 * parameters.number("phi-accrual.threshold")) - 0.85;
  return parameters.seconds(kHeartbeatPause) +
         deviations * parameters.seconds("phi-accrual.min-std-deviation") +
         (parameters.seconds(kHeartbeatInterval) +
          parameters.seconds("phi-accrual.unreachable-nodes-reaper-interval")) /
             2;
}

double akka_slack(const config::Parameters& parameters) {
  return 0.5 + std::max(1.0, parameters.seconds(kHeartbeatInterval));
}

Json akka_layers(const ScenarioWriter& writer, const Incident& incident, const Model& model) {
  Json layers{{"phi-accrual", Json::object()},
              {"membership", {{"seed-nodes", writer.set({model.oldest})}}},
              {"split-brain", Json::object()}};
  if (model.has_singleton) layers.add("singleton", Json::object());
  layers = writer.with_parameters(std::move(layers));
  Json& membership = layers["membership"];
  // Akka 2.5 has another default than the protocol.
  if (!model.watchers && !incident.watches_all())
    membership.add("monitored-by-nr-of-members", incident.system->logs.most_fully_watched - 1);
  // Not every version and transport sends the notice.
  if (!model.parameters.values.contains(kQuarantineNotice) &&
      !std::ranges::contains(incident.events, Decision::down_self_quarantined_by_remote,
                             &logs::Event::decision))
    membership.add("quarantine-notice", false);
  return layers;
}

std::vector<OtherSettings> other_akka_settings(const Incident& incident, const Model& model, double longest) {
  constexpr double kLongestHeartbeatPause = 15;  // seconds
  const config::Parameters& own = model.parameters;
  std::vector<OtherSettings> all;
  // TCP can stay silent for as long again as a cut has lasted.
  if (own.has_resolver())
    all = with_longer(
        own, {config::kStableAfter,
              model.patience(),
              {config::default_seconds(config::kStableAfter), 2 * model.patience(), longest, 2 * longest}});
  if (longest <= kLongestHeartbeatPause)
    for (OtherSettings& other : with_longer(own, {kHeartbeatPause, own.seconds(kHeartbeatPause), {longest}}))
      all.push_back(std::move(other));
  for (const config::Parameters& reset : config::single_resets(own, incident.members.size()))
    if (reset.of_strategy != own.of_strategy) all.push_back({reset});
  if (own.has_resolver() && std::ranges::contains(incident.seen, Decision::down_all, &Observation::decision))
    all.push_back({config::with_value(own, "split-brain.down-all-when-unstable", "off")});
  all.push_back({config::with_strategy(own, "keep-majority")});
  all.push_back({config::with_strategy(own, "lease-majority"), say(kNeedsLease)});
  if (incident.oldest) all.push_back({config::with_strategy(own, "keep-oldest")});
  return all;
}

Outcome akka_outcome(const Run& run, const RunEnding& ending, std::size_t members) {
  std::set<NodeId> lost;
  for (const Observation& event : run.events) {
    if (event.kind == Kind::shuts_down) lost.insert(event.node);
    if (event.kind == Kind::removes) lost.insert(event.peer);
  }
  if (ending.has_harm(MetricRole::split_cluster)) lost.clear();
  const std::size_t downed = ending.ends_in(MetricRole::stopped) ? members : std::min(lost.size(), members);
  return {advice::akka_ending(ending, members - downed, members), downed};
}

UserText akka_outcome_text(const Outcome& outcome, std::size_t members) {
  using advice::Ending;
  if (outcome.ending == Ending::unsafe_at_end) return say(kTwoClusters);
  if (outcome.ending == Ending::stalled) return say(kUndecided);
  const Text& some = outcome.lost == 0 ? kNoneDowned : kSomeDowned;
  UserText downed = say(outcome.lost >= members ? kAllStop : some, outcome.lost);
  if (outcome.ending == Ending::unsafe_for_a_while) return say(kAndDoubled, downed);
  return downed;
}

constexpr System kAkkaSystem{.family = config::Family::pekko,
                             .subject = "pekko",
                             .logs = {.most_fully_watched = 10,  // monitored-by-nr-of-members is 9
                                      .shows_pauses = true,
                                      .shows_starts = true,
                                      .shows_closed_connections = false,
                                      .shows_end_of_fault = true,
                                      .shows_packet_loss = true,
                                      .shows_clock_skew = true},
                             .rules = {.searches_all_models = false,
                                       .downs_members = true,
                                       .has_singleton = true,
                                       .sends_quarantine_notice = true,
                                       .varies_end_of_cut = true},
                             .words = {.all_kept = kAllMembers, .below_tables = kLeaseReached},
                             .detection = akka_detection,
                             .slack = akka_slack,
                             .end_state = akka_end_state,
                             .models = akka_models,
                             .layers = akka_layers,
                             .other_settings = other_akka_settings,
                             .outcome = akka_outcome,
                             .outcome_text = akka_outcome_text};

constexpr System kClassicAkkaSystem = [] {
  System classic = kAkkaSystem;
  classic.logs.most_fully_watched = 6;  // monitored-by-nr-of-members is 5 before Akka 2.6
  classic.logs.shows_pauses = false;
  classic.rules.sends_quarantine_notice = false;
  return classic;
}();

}  // namespace

const System& akka_system() { return kAkkaSystem; }
const System& classic_akka_system() { return kClassicAkkaSystem; }

}  // namespace netsplit::incident
