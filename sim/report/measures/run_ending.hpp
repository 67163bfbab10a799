#pragma once
// How a run ended, as a value. Reports, comparisons, the advice, the builder and pages all read it.
// It comes from measures alone, so a stored run has the same kind of ending as a live one.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "sim/report/measures/measures.hpp"

namespace netsplit {

struct RunEnding {
  /// From the best to the worst.
  enum class Kind : std::uint8_t {
    well,
    degraded,  ///< requests failed, waited or had anomalies, or the cluster shut members down
    bad_state,
    stopped,  ///< no member serves
    data_lost,
    violation,
  };
  struct Amount {
    /// Position in `measures`.
    std::uint32_t measure = 0;
    /// In the base unit of the measure.
    std::int64_t value = 0;
    friend bool operator==(const Amount&, const Amount&) = default;
  };
  /// Summed over all histories, without the requests that are still open.
  struct Requests {
    std::int64_t ok = 0, not_ok = 0;
    /// The open requests of running clients that have waited for kShortestStall.
    std::int64_t waiting = 0;

    std::int64_t ended() const { return ok + not_ok; }
    /// Requires ended() > 0.
    double failed_share() const;
  };
  struct Main {
    std::uint32_t measure = 0;
    std::optional<std::int64_t> value;
    /// It is the time in a state that still holds at the end.
    bool still_holds = false;
    /// It is the time until the first leader or holder, and no fault has added to it.
    bool is_only_start = false;
    /// Only a live run has these two.
    MainResult declared{};
    std::optional<Amount> beside{};
  };

  std::shared_ptr<const std::vector<batch::MeasureEntry>> measures;
  /// Violations and losses of data at any time of the run.
  std::vector<Amount> harms{};
  /// Stale, wrong or repeated results. A live run without any, and without harm, has the first checker that
  /// its history fails although a protocol promises it.
  std::vector<Amount> anomalies{};
  /// The bad states that hold at the end, from the lowest layer up.
  std::vector<Amount> bad_states{};
  /// The time of the longest bad state that is no harm, and that held after the first fault.
  std::optional<Amount> longest_trouble{};
  std::int64_t running_members = 0;
  /// These two are empty if they are 0. Of several histories, the longest outage counts.
  std::optional<Amount> killed_members{}, outage{};
  /// If the outage has several periods. Only a live run has it.
  std::optional<Duration> longest_outage{};
  Requests requests{};
  std::optional<Main> main{};

  Kind kind() const;
  const batch::MeasureEntry& entry(const Amount& amount) const { return (*measures)[amount.measure]; }
  bool has_harm(MetricRole role) const;
  bool ends_in(MetricRole role) const;
  /// A violation if there is one, or else a loss of data. Null without harm.
  const Amount* worst_harm() const;
};

/// Reads the endings of runs that have the same measures.
class EndingReader {
 public:
  explicit EndingReader(std::vector<batch::MeasureEntry> measures);

  /// Returns a run's value of the measure at that position. Nothing if it is not known.
  using Values = std::function<std::optional<std::int64_t>(std::uint32_t)>;
  /// Asks only for the measures that it needs. O(measures).
  RunEnding read(const Values& values) const;

 private:
  std::shared_ptr<const std::vector<batch::MeasureEntry>> measures_;
  std::vector<std::uint32_t> harms_, bad_states_;
  /// For each bad state that is no harm: the positions of its time, and of the time until it first held.
  std::vector<std::pair<std::uint32_t, std::uint32_t>> troubles_;
};

/// The sources of the measures of a live run's ending, in their order.
std::vector<batch::MeasureSource> ending_sources(const Blueprint& blueprint);

/// Requires a run that is over. The times in states leave out the start-up, which stored measures include.
RunEnding ending_of(const Simulation& simulation);

}  // namespace netsplit
