#pragma once
// Finds the risks of a cluster's settings, and the changes that remove them. It uses the catalogue and the
// rule of sim/clusters/advice.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/advice/rule.hpp"
#include "sim/clusters/advice/study_plan.hpp"
#include "sim/clusters/config/settings.hpp"

namespace netsplit::review {

struct Risk {
  /// The fault's name, or "hunt".
  std::string fault;
  UserText title, harm;
  /// The share of the fault's occurrences with that harm.
  double share = 1;
  /// It fails the safety step.
  bool is_unsafe = false;
  /// The product's defaults have it too.
  bool is_usual = false;
  /// Settings whose runs do not have it, also with new seeds, and have no new unsafe fault.
  std::optional<config::Parameters> remedy{};
  /// The run that shows it.
  std::string scenario{};
  Overrides overrides{};
  /// All its runs, and those with that harm.
  std::size_t runs = 0, harmed = 0;
  /// What gets worse with the remedy.
  UserText price{};
  /// The hunt has found it, and not the catalogue.
  bool is_hunted = false;
  /// The fault and the harm as a sentence.
  UserText says{};
  /// A sentence for a risk without a remedy.
  UserText without_remedy{};
};

enum class Finding : std::uint8_t {
  two_clusters,
  two_singletons,
  two_primaries,
  lost_writes,
  warned,
  no_resolver,
  single_point,
  safe,
  erlang,
  rabbitmq,
  not_read,
  /// The runs found nothing unsafe, but Settings::unread has an entry.
  not_understood
};

/// The runs behind a review.
struct Examination {
  batch::Prepared prepared;
  advice::Advice advice{};
};

struct Review {
  config::Settings settings;
  Finding finding = Finding::safe;
  UserText cluster{};
  /// The worst first.
  std::vector<Risk> risks{};
  /// Measured times, and warnings of the protocols.
  std::vector<UserText> facts{};
  /// The smallest change that passes the rule, if the settings do not.
  std::optional<config::Parameters> fix{};
  std::vector<UserText> restarts{}, assumed{};
  std::uint64_t runs = 0, hunted = 0;
  /// The user's catalogue lacks some of the shipped faults.
  bool is_partial = false;
  std::shared_ptr<const Examination> examination{};
  /// A restart gives a split brain that the defaults avoid, the goal is missed, or a listed risk has a
  /// remedy.
  bool has_other_flaw = false;
  /// The system has no safety test, so `has_other_flaw` alone decides.
  bool only_lists_risks = false;
  /// The part of the cluster that the review covers, if that is not all of it. Otherwise empty.
  UserText scope{};
  /// The facts that no run shows. The page has them after its summary.
  std::vector<UserText> remarks{};

  bool has_unsafe_fault() const { return finding <= Finding::warned; }
  bool lacks_verdict() const {
    return finding > Finding::safe && !(only_lists_risks && settings.unread.empty());
  }
  /// "Primary orders, redis-2.conf". Empty if the files describe one primary, with the same settings on all
  /// hosts.
  UserText subject() const;
  /// The one condition for exit code 0.
  bool is_safe() const {
    return (finding == Finding::safe || only_lists_risks) && settings.unread.empty() && !has_other_flaw;
  }
  /// --strict also fails for this.
  bool has_advice() const { return fix || !settings.warnings.empty(); }
};

/// Calls the task for each number below the count, on several threads, and waits for them.
using ForEach = std::function<void(std::size_t count, const std::function<void(std::size_t)>& task)>;

struct ReviewOptions {
  /// The number of child processes, or of the threads of `on_threads`. A program with threads must not fork.
  unsigned jobs = 1;
  ForEach on_threads{};
  /// Gets the number of runs so far. It can throw to cancel the review.
  std::function<void(std::uint64_t)> progress = [](std::uint64_t) {};
  /// Every change runs the whole catalogue, and the hunt also tests the defaults.
  bool is_exhaustive = false;
};

/// Returns the parameters with the role and the referee as nodes of the cluster. Adds what it has to assume.
config::Parameters parameters_in(const advice::Cluster& cluster, const config::FieldNames& names,
                                 config::Settings& settings);

/// `program` begins the commands.
std::string review_text(const Review& review, const std::string& program, bool has_details, Language language,
                        bool colour);
/// docs/reference/review.md lists the keys.
Json review_json(const Review& review, const std::string& program, Language language);

}  // namespace netsplit::review
