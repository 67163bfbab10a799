#pragma once
// Runs the experiment of an entry until it knows enough, and judges what came out against what was published.

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/validate/experiment.hpp"
#include "sim/validate/paper.hpp"

namespace netsplit::validation {

/// A mean of replicas and its 95 % confidence interval. Both ends are the mean if the value is exact.
struct Measurement {
  double mean = 0;
  double low = 0, high = 0;
  double half_width() const { return (high - low) / 2; }
};

/// The samples of one figure: their mean and its interval. O(1) for each sample.
class Replicas {
 public:
  void add(const Sample& sample);
  /// Some replica has seen nothing of what is measured.
  bool has_gaps() const { return unseen_ > 0; }
  /// The interval of a share is Wilson's, so that it holds for rare events and for none at all. The interval
  /// of any other mean is Student's. Both have no width for fewer than two samples.
  Measurement measurement() const;

 private:
  std::uint32_t count_ = 0, unseen_ = 0;
  // Welford's sums.
  double mean_ = 0, squares_ = 0;
  double chances_ = 0;
};

/// `untested`: the replicas do not decide it.
enum class Verdict : std::uint8_t { passed, failed, skipped, untested };

struct Result {
  const Paper* paper = nullptr;
  Verdict verdict = Verdict::skipped;
  /// Why it was skipped.
  UserText reason;
  /// By figure; empty if it was skipped.
  std::vector<Measurement> measured;
  std::vector<Verdict> verdicts;
  std::uint32_t replicas = 0;
};

/// Whether the interval is narrow enough to judge the mean alone: at most a third of the tolerance.
bool is_known(const Figure& figure, const Measurement& measured);

/// Judges the mean if it is known, otherwise the whole interval: `untested` if only a part of it lies where
/// it may. NaN fails.
Verdict judge(const Figure& figure, const Measurement& measured);

/// Why nothing can be run for an entry; empty if it can.
UserText reason_to_skip(const Paper& paper, const Experiment* experiment, Laboratory& laboratory);

/// Adds a problem for each parameter that its experiment cannot take: a text for a number, a load above 1.
/// None for an entry with other parameters than its experiment's.
void check_arguments(const Paper& paper, const Experiment& experiment, Problems& problems);

/// Told after each replica.
using Told = std::function<void(const Paper& paper, std::uint32_t replicas, const Measurement& first)>;

/// Runs replicas, the seeds being 1, 2, …, until each confidence interval is within a third of the tolerance
/// or the experiment's effort is spent; then judges. Throws Interrupted.
Result run_experiment(const Paper& paper, const Experiment* experiment, Laboratory& laboratory,
                      const Told& told = {});

/// Runs the entries on `jobs` processes, and gives their results to `take` in the order of the entries.
/// `go_on` gets the number of finished entries several times a second. Throws Interrupted if it returns
/// false.
void run_experiments(std::span<const Paper* const> papers, unsigned jobs,
                     const std::function<bool(std::size_t)>& go_on,
                     const std::function<void(const Result&)>& take, const LoadedPrograms& programs = {});

}  // namespace netsplit::validation
