#pragma once
// Explains how long a state lasted. Repeated runs find the setting behind each part of that time.

#include <functional>
#include <optional>
#include <vector>

#include "sim/causes/durations.hpp"
#include "sim/explain/explanation.hpp"
#include "sim/explain/parameters.hpp"
#include "sim/explain/watched_run.hpp"

namespace netsplit {

class DurationStudy {
 public:
  /// `run` must be over, and must outlive this object. For a missed deadline, it is the run without
  /// deadlines.
  DurationStudy(const WatchedRun& run, ExpectationIndex expectation, std::uint64_t most_events);

  /// Continues until the last run ends. Returns false if `keep_going` paused it.
  bool play(const std::function<bool()>& keep_going);
  bool is_over() const { return next_ == suspects_.size(); }
  /// The settings that shortened a part.
  std::vector<LayerParameter> settings() const;
  /// If the parts explain the whole time, removes the paths that explain nothing, and their gaps.
  void close_gaps(causes::Analysis& analysis) const;
  /// The parts with their settings. Nothing if there is no time to divide.
  std::optional<causes::DividedTime> divided_time() const;
  /// Adds the table of all parts. It belongs to the details if the steps of the answer name each long part.
  void add_to(Explanation& answer) const;

 private:
  /// A setting belongs to a part if a quarter of its value shortens the part by a third, and half of it does
  /// not lengthen it.
  struct Suspect {
    std::size_t part = 0;
    LayerParameter parameter;
    std::int64_t start = 0;
    bool is_confirmed = false;
  };
  void add_suspects(std::size_t part);
  bool shortens(const Suspect& suspect) const;
  bool upsets(const Suspect& suspect) const;
  UserText settings_of(std::size_t part) const;
  UserText text_of(std::size_t part) const;

  const Blueprint& blueprint_;
  std::size_t expectation_;
  std::optional<causes::DividedTime> time_;
  std::vector<Suspect> suspects_;
  std::size_t next_ = 0;
  bool is_second_run_ = false;
  /// A quarter of the value has upset the system, as a timeout below its interval does. The two runs then
  /// use a half and three quarters.
  bool is_gentle_ = false;
  std::optional<WatchedRun> playing_;
};

/// Chooses between the causes of a state at its deadline, and those of the event that ended it in `patient`,
/// the run without deadlines.
causes::Analysis analysis_of_lateness(causes::Analysis at_deadline, const WatchedRun& patient,
                                      std::size_t expectation, const causes::Confirmed& confirmed);

}  // namespace netsplit
