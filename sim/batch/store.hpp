#pragma once
// The results of a batch: one SQLite file with the plan, the scenarios and the version inside, so that it
// alone can be shown and run again by every later version, and a row for each run that is done.
// docs/reference/compare.md describes its tables.
//
// Rows are written many at a time, each lot in one transaction; write-ahead logging with `synchronous = FULL`
// makes a lot that was committed survive a kill and a lost power cord. What was not committed is run again.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/batch/part.hpp"
#include "sim/batch/plan.hpp"
#include "sim/batch/prepare.hpp"
#include "sim/batch/row.hpp"
#include "sim/node/registry.hpp"

namespace netsplit::batch {

struct StoreOptions {
  /// Begins the file anew: whatever batch it holds, of whatever version, and however damaged.
  bool force = false;
  /// Begins the file anew where it does not fit: it holds another plan or another version's runs, or is
  /// damaged.
  bool renew = false;
  /// Only looks; also while another batch writes.
  bool read_only = false;
  /// Holds that part of the plan; unless said, all of it.
  std::optional<Part> part;
  /// A clock that only goes forward, in seconds: a part notes how long it takes.
  std::function<double()> seconds;
  /// The command that repeats a row: for the table of failures.
  std::function<std::string(std::uint64_t row)> replay;
  /// The file may not grow beyond; 0: as far as the disk goes. Unit: bytes.
  std::uint64_t most_bytes = 0;
  /// Other computers may use the file, so that nobody reads along while a batch writes. Unless said, the file
  /// system is asked.
  std::optional<bool> is_on_network;
};

/// Another batch has the file open: the same may work later.
class ResultsBusy : public BadInput {
 public:
  explicit ResultsBusy(const std::string& path);
};

/// One run, as comparisons read it.
struct RunFacts {
  std::uint64_t id = 0;
  Row::Ending ending = Row::Ending::finished;
  bool as_stated = false;
  std::int64_t points = 0, points_of = 0, events = 0;
  SimTime ended{};
  /// 0 of a run that tells nothing.
  std::uint64_t fingerprint = 0;
};

/// A measure of one run, in the base unit of its entry; nothing where it is not known.
struct StoredValue {
  std::uint64_t run = 0;
  std::optional<double> value;
};

struct StoredVerdict {
  std::uint64_t run = 0;
  VerdictEntry entry;
};

struct StoredFailure {
  std::uint64_t run = 0;
  std::string what, replay;
};

/// How a run of a cluster's study has ended. Times are in seconds.
struct StoredOutcome {
  std::uint64_t run = 0;
  std::string fault, setting, ending;
  /// The occurrences in a year that its scenario stands for.
  double per_year = 0;
  double outage = 0, lost = 0, split_brain = 0;
};

class Store {
 public:
  /// Opens the file or makes it; an empty path keeps the results in memory. Throws BadInput: it is no results
  /// file, or one of another plan or part, or damaged, or another batch has it open (ResultsBusy), or it is
  /// not complete and another version began it; OutputError: it cannot be written. What is only read, or is
  /// complete, stays as it is.
  Store(const std::string& path, const Prepared& prepared, StoreOptions options = {});
  virtual ~Store();
  Store(const Store&) = delete;
  Store& operator=(const Store&) = delete;

  /// Which rows are there, by id.
  virtual std::vector<bool> done() const;
  /// Adds rows, all or none. Without any, a new file gets its plan. Throws OutputError; then those of earlier
  /// lots are there.
  virtual void write(std::span<const Row> rows);
  /// Replaces the table `outcome`, which only other programs read. Throws OutputError.
  void write_outcomes(std::span<const StoredOutcome> outcomes);

  /// The version that began the file, and its commit if that is known.
  const std::string& version() const;
  const std::string& commit() const;
  /// The part of the plan whose rows it takes.
  const std::optional<Part>& part() const;

  // Stored runs, in the order of the plan. All of these throw BadInput where the file is damaged.
  std::vector<RunFacts> runs() const;
  /// Of each run that tells anything and is there.
  std::vector<StoredValue> measured(const std::string& measure) const;
  /// The same by id of the row, without fractions; nothing where it is not known or the run is not there.
  std::vector<std::optional<std::int64_t>> values(const std::string& measure) const;
  /// The verdicts on the expectation of that number, counted from 1.
  std::vector<StoredVerdict> verdicts(std::size_t number) const;
  std::vector<StoredFailure> failures(std::size_t most) const;

 private:
  template <class Read>
  auto reading(Read read) const;

  struct Open;
  std::unique_ptr<Open> open_;
  const Prepared& prepared_;
};

/// The plan in a results file, scenarios with it: to be run again. Throws BadInput if it is none.
Plan stored_plan(const std::string& path);
/// The batch in a results file, as the program that made it had it ready: all that is needed to show its
/// results, whatever has become of scenarios, protocols and metrics since. Throws BadInput. `registry` is
/// asked for Spanish words that a file of format 1 lacks.
Prepared stored_batch(const std::string& path, const Registry& registry);
/// Whether the file begins as SQLite files do.
bool is_results_file(const std::string& path);

}  // namespace netsplit::batch
