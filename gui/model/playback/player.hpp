#pragma once
// A run that is played to its end once, on record, and then looked at anywhere. It belongs to one thread.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "gui/model/badges/state_badge_reads.hpp"
#include "gui/model/inspector/field_change.hpp"
#include "gui/model/inspector/inspection.hpp"
#include "gui/model/recording/moment.hpp"
#include "gui/model/recording/recording.hpp"
#include "sim/run/session.hpp"

namespace netsplit::gui {

class Player {
 public:
  explicit Player(std::shared_ptr<const Blueprint> blueprint, RecordingLimits limits = {});
  Player(const Player&) = delete;
  Player& operator=(const Player&) = delete;

  /// Plays on to the end. `keep_going` is asked now and then and pauses it by false. A failed CHECK, or
  /// whatever else a protocol throws, ends the run there, and the recording says where and why.
  /// A scenario with refusals fails before its first event.
  void record(const std::function<bool()>& keep_going = {});
  /// No further recording is possible or needed.
  bool is_recorded() const {
    return recorder_.recording().is_over || recorder_.recording().failure.has_value();
  }
  /// The recording so far; a copy of it can be given away.
  const Recording& recording() const { return recorder_.recording(); }

  // The state at a place, with the node that the inspector shows. Requires is_recorded(). A place after a
  // failed CHECK is the last event before it. at() marks in the badges what has changed since the last stop
  // or fault.
  Moment at(SimTime t, NodeId selected = kNobody);
  Moment after(std::uint64_t event, NodeId selected = kNobody);

  /// Finds what a message carried and where its time went, by playing the event that sent it once more.
  SentDetail sent_detail(std::uint32_t flight);

  /// The last change of a node's field up to an event.
  FieldChange last_change(const NodeField& field, std::uint64_t event);

  const Simulation& simulation() const { return session_.simulation(); }
  std::size_t snapshots() const { return session_.snapshots(); }

 private:
  Moment moment(NodeId selected);
  /// Plays through the remaining sample times. Returns false if `keep_going` has stopped it.
  bool take_samples(const std::function<bool()>& keep_going);
  /// The event, or the last one before it that one can stand after.
  std::uint64_t reachable(std::uint64_t event) const;

  /// The time of the last stop before `t`, or the instant before the last fault began; kStart if there is
  /// none.
  SimTime landmark_before(SimTime t) const;

  Session session_;
  Recorder recorder_;
  /// The badges at the landmark that was needed last.
  SimTime landmark_ = kForever;
  std::vector<StateBadge> landmark_badges_;
  BadReads bad_reads_;
  std::set<SimTime> sample_times_;
};

}  // namespace netsplit::gui
