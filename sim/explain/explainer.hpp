#pragma once
// Runs a scenario, and returns its complete report and its explanations as values. It prints nothing.
// Every front end uses it, so all give the same answers.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <vector>

#include "sim/explain/explanation.hpp"
#include "sim/report/report.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

struct WorkProgress {
  /// False during the run itself, true during its repetitions.
  bool is_rerun = false;
  /// The share of the current task that is done, in [0, 1].
  double share = 0;
};

/// Is called after at most 4096 events. Return false to pause the work; the next call continues it.
using KeepGoing = std::function<bool(const WorkProgress&)>;

struct ExplainerOptions {
  /// False gives verdicts only: no reasons, no tables and no repeated runs.
  bool finds_reasons = true;
  /// Limits the repeated runs of an explanation to 2 million events, as for a report. Default: 100 million.
  bool is_brief = false;
  /// Expectations from this position on are left out of comparisons. A lesson adds some for its questions.
  std::size_t expectations = std::numeric_limits<std::size_t>::max();
  /// False: an explanation tries no other settings.
  bool finds_remedies = true;
  /// As in StoryLimits.
  bool thins_spreads = false;
};

/// Owns a run, and keeps the results of its repetitions. Use it from one thread.
class Explainer {
 public:
  explicit Explainer(std::shared_ptr<const Blueprint> blueprint, const ExplainerOptions& options = {});
  ~Explainer();
  Explainer(const Explainer&) = delete;
  Explainer& operator=(const Explainer&) = delete;

  /// Adds an observer of the run itself. Call it before play(). The observer must live until the run is over.
  void observe(Observer& observer);
  /// Continues the run. Returns whether it is over. Throws CheckFailed if a protocol fails; call stop() then.
  bool play(const KeepGoing& keep_going = {});
  /// Ends an unfinished run. Answers then cover the run so far, and compare it with no other run.
  void stop();
  bool is_over() const;
  const Simulation& simulation() const;
  const Story& story() const;
  /// The tables of the bookmarks that the run has reached, in the order of time.
  const std::vector<ShownMoment>& tables() const;

  /// Finishes the run, and the repetitions that the subject needs. Returns false if it was paused.
  /// Throws BadInput if the run has no such subject.
  bool work(const WhySubject& subject, const KeepGoing& keep_going = {});
  /// The best answer so far. It has no lines until the run is over, and is final once work() has returned
  /// true. Throws as work().
  Explanation explain(const WhySubject& subject) const;
  /// Finishes the run, and reports it with the cost of each fault and with missed deadlines. If `keep_going`
  /// returns false, it stops the run and reports what it has.
  RunReport report(const ReportOptions& options = {}, const KeepGoing& keep_going = {});

 private:
  class Runs;
  std::unique_ptr<Runs> runs_;
};

/// Runs a scenario, and returns the report that `netsplit run --json` prints.
RunReport run_and_report(std::shared_ptr<const Blueprint> blueprint, const ReportOptions& options = {});

}  // namespace netsplit
