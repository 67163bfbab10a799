#include "gui/model/playback/player.hpp"

#include <algorithm>
#include <exception>
#include <new>
#include <string>
#include <utility>

#include "gui/model/recording/step_kind.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/text.hpp"
#include "sim/run/library.hpp"
#include "sim/run/setup/trace_names.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kNoMemoryLeft{"out of memory", "memoria agotada"};

std::set<SimTime> times_to_sample(const Blueprint& blueprint) {
  if (blueprint.scenario.node_count() > Moment::kMostBelievers) return {kStart};
  // Without badges, the samples serve mainly to find the splits.
  const std::int64_t regular = blueprint.scenario.node_count() > kMostBadgeNodes ? 4 : 32;
  std::set<SimTime> times;
  for (std::int64_t i = 0; i <= regular; ++i) times.insert(kStart + (blueprint.end() - kStart) / regular * i);
  const auto add = [&](SimTime t) {
    if (t <= blueprint.end() && std::ssize(times) < 2 * regular) times.insert(t);
  };
  for (const Bookmark& stop : blueprint.scenario.bookmarks) add(kStart + stop.at);
  for (const auto& step : blueprint.steps) add(step.at);
  return times;
}

}  // namespace

Player::Player(std::shared_ptr<const Blueprint> blueprint, RecordingLimits limits)
    : session_(std::move(blueprint)), recorder_(session_.simulation(), limits) {
  session_.observe(&recorder_);
  sample_times_ = times_to_sample(*recording().blueprint);
}

bool Player::take_samples(const std::function<bool()>& keep_going) {
  bool goes_on = true;
  const auto asks = [&] { return goes_on = !keep_going || keep_going(); };
  while (!sample_times_.empty()) {
    session_.play_until(*sample_times_.begin(), asks);
    if (!goes_on) return false;
    sample_times_.erase(sample_times_.begin());
    try {
      recorder_.add_sample(std::make_shared<const Moment>(look(session_.simulation())));
    } catch (const std::exception&) {
      // A field that cannot be read does not fail the run. The error appears when the playhead gets there.
      sample_times_.clear();
    }
  }
  return true;
}

void Player::record(const std::function<bool()>& keep_going) {
  if (is_recorded()) return;
  try {
    if (const Blueprint& blueprint = *recording().blueprint; !blueprint.scenario.refusals.empty())
      recorder_.fail({.seed = blueprint.seed});
    else if (take_samples(keep_going)) session_.play_until(session_.end(), keep_going);
  } catch (const CheckFailed& error) {
    recorder_.fail(locate_failure(session_.simulation(), error));
  } catch (const std::bad_alloc&) {
    const Simulation& at = session_.simulation();
    recorder_.fail({at.now(), at.counters().events, "", at.blueprint().seed, std::string(kNoMemoryLeft.en),
                    "", std::string(kNoMemoryLeft.es)});
  } catch (const std::exception& error) {
    // A protocol of somebody's own may throw whatever it likes.
    const Simulation& at = session_.simulation();
    recorder_.fail({at.now(), at.counters().events, "", at.blueprint().seed, error.what()});
  }
  recorder_.settle();
  if (is_recorded()) session_.observe(nullptr);
  if (recording().is_over && !recording().failure) bad_reads_ = BadReads(session_.simulation());
}

Moment Player::at(SimTime t, NodeId selected) {
  const auto& failure = recorder_.recording().failure;
  if (failure && t >= failure->time) return after(failure->events, selected);
  if (const SimTime landmark = landmark_before(t);
      landmark != landmark_ && has_badges(*recording().blueprint)) {
    session_.seek(landmark);
    landmark_ = landmark;
    landmark_badges_ = state_badges(session_.simulation());
  }
  session_.seek(t);
  Moment now = moment(selected);
  mark_changes(now.state_badges, landmark_badges_);
  now.has_lasting_marks = landmark_ != kForever && landmark_ > kStart;
  return now;
}

SimTime Player::landmark_before(SimTime t) const {
  const Blueprint& blueprint = *recording().blueprint;
  SimTime found = kStart;
  for (const Bookmark& stop : blueprint.scenario.bookmarks)
    if (kStart + stop.at < t) found = std::max(found, kStart + stop.at);
  for (const Band& band : recording().bands)
    if (band.kind == Band::Kind::fault && band.begin <= t &&
        nature_of(band.fault, blueprint) == StepNature::fault)
      found = std::max(found, band.begin - Duration{1});
  return found;
}

Moment Player::after(std::uint64_t event, NodeId selected) {
  session_.seek_event(reachable(event));
  return moment(selected);
}

FieldChange Player::last_change(const NodeField& field, std::uint64_t event) {
  return netsplit::gui::last_change(session_, recording(), field, reachable(event));
}

std::uint64_t Player::reachable(std::uint64_t event) const {
  // The event whose CHECK failed is counted, and cannot be gone through.
  const auto& failure = recording().failure;
  return failure ? std::min(event, failure->events == 0 ? 0 : failure->events - 1) : event;
}

namespace {

/// Listens for one message as it is sent.
class Listener final : public Observer {
 public:
  Listener(const Simulation& simulation, EventId id)
      : simulation_(simulation), names_(simulation.shared_blueprint()), id_(id) {}
  void on(const Record& record) override {
    if (record.event != id_ || found_) return;
    if (record.kind != RecordKind::sent && record.kind != RecordKind::duplicated) return;
    found_ = true;
    detail_.fields = names_.fields(record);
    // The network's last turn is this packet's, if it went through a transmitter at all.
    const Transmitter::Turn& turn = simulation_.network().last_turn();
    const bool fits = turn.accepted && turn.serialised > Duration{0} && Duration{record.a} >= turn.sojourn();
    if (!fits || simulation_.network().bytes_taken() == bytes_before_) return;
    detail_.waited = turn.waited;
    detail_.transmitted = turn.serialised;
  }
  SentDetail detail() const { return detail_; }

 private:
  const Simulation& simulation_;
  BlueprintNames names_;
  EventId id_;
  std::int64_t bytes_before_ = simulation_.network().bytes_taken();
  bool found_ = false;
  SentDetail detail_;
};

}  // namespace

SentDetail Player::sent_detail(std::uint32_t flight) {
  const Flight& wanted = recording().flights[flight];
  const std::uint64_t event = recording().entries[wanted.begin].event;
  session_.seek_event(event == 0 ? 0 : event - 1);
  Listener listener(session_.simulation(), wanted.id);
  session_.observe(&listener);
  session_.step();
  session_.observe(nullptr);
  return listener.detail();
}

Moment Player::moment(NodeId selected) {
  const std::uint64_t event = session_.event();
  std::optional<NodeState> before;
  if (selected != kNobody && event != 0) {
    const SimTime time = session_.now();
    session_.seek_event(event - 1);
    before = inspect(session_.simulation(), selected);
    session_.seek(time);
    // Later events of that instant were not asked for.
    if (session_.event() != event) session_.seek_event(event);
  }
  Moment moment = look(session_.simulation(), selected);
  moment.before = std::move(before);
  bad_reads_.add_to(moment.state_badges, *moment.blueprint, moment.time);
  return moment;
}

}  // namespace netsplit::gui
