#pragma once
// An experiment builds a scenario from an entry's parameters, runs it, and says what came out. It never
// evaluates the formula that it is compared with.

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/validate/laboratory.hpp"
#include "sim/validate/paper.hpp"

namespace netsplit::validation {

/// A parameter that an experiment takes, and what it may be.
struct ParameterRule {
  enum class Kind : std::uint8_t { number, integer, text, list };
  std::string_view name;
  Kind kind = Kind::number;
  double least = 0, most = std::numeric_limits<double>::max();
  /// The bounds themselves are out of range.
  bool open = false;
};

/// How often an experiment is repeated.
struct Effort {
  /// At least so many replicas; more until the confidence interval is well inside the tolerance.
  std::uint32_t least = 10;
  std::uint32_t most = 1000;
};
/// Nothing in it is drawn: one replica, and no confidence interval.
inline constexpr Effort kExact{1, 1};
/// A replica is one run of many packets, requests or heartbeats.
inline constexpr Effort kLongRuns{10, 2000};
/// A replica is one event: many are needed before their spread is known.
inline constexpr Effort kSingleEvents{1000, 200'000};

/// One figure of one replica. NaN: what must not happen has happened.
struct Sample {
  double value = 0;
  /// The sites, packets or requests of which `value` is a share; 0 if it is no share of that kind.
  double chances = 0;
  /// False if there is no value because the event that it is about did not happen in this replica.
  bool is_seen = true;

  Sample(double measured) : value(measured) {}
  static Sample share(double value, double chances) {
    Sample sample(value);
    sample.chances = chances;
    return sample;
  }
  /// A mean over `count` events; without any there is nothing to see.
  static Sample mean_of(double mean, double count) {
    Sample sample(mean);
    sample.is_seen = count > 0;
    return sample;
  }
};
using Samples = std::vector<Sample>;

struct Experiment {
  /// The words with which the ids of its entries begin.
  std::string_view family;
  /// An entry with other parameters than these is not covered; all of them are required.
  std::vector<ParameterRule> parameters;
  /// How many figures it measures; 0: as many as a distribution names; kAnyNumber: `gap` judges it.
  std::size_t figures = 1;
  static constexpr std::size_t kAnyNumber = std::numeric_limits<std::size_t>::max();
  Effort effort;
  /// Part of the sample that takes a minute.
  bool is_quick = false;
  /// One replica: what it measures, in the order of the entry's figures.
  Samples (*replica)(const Paper& paper, std::uint64_t seed, Laboratory& laboratory) = nullptr;
  /// Why an entry with the right parameters is not covered all the same; may be null.
  std::optional<Text> (*gap)(const Paper& paper, Laboratory& laboratory) = nullptr;
};

/// All there are, each family once.
const std::vector<Experiment>& experiments();

/// The one whose family is the longest that the id begins with, or null.
const Experiment* experiment_for(const Paper& paper, std::span<const Experiment> among);

// The families, a file for each kind of model.
std::vector<Experiment> link_experiments();
std::vector<Experiment> transfer_experiments();
std::vector<Experiment> graph_experiments();
std::vector<Experiment> detector_experiments();
std::vector<Experiment> swim_experiments();
std::vector<Experiment> election_experiments();
std::vector<Experiment> queue_experiments();
std::vector<Experiment> balancing_experiments();
std::vector<Experiment> epidemic_experiments();
std::vector<Experiment> quorum_experiments();
std::vector<Experiment> partition_experiments();
std::vector<Experiment> scaling_experiments();

}  // namespace netsplit::validation
