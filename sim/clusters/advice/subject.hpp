#pragma once
// The system that a study gives advice on. The catalogue, the rule, the search and the reports know it only
// through this interface.

#include <algorithm>
#include <array>
#include <functional>
#include <memory>
#include <span>

#include "sim/clusters/advice/candidates.hpp"
#include "sim/clusters/advice/outcomes.hpp"
#include "sim/clusters/advice/placements.hpp"
#include "sim/clusters/config/procedure.hpp"
#include "sim/report/measures/run_ending.hpp"

namespace netsplit::advice {

/// The parts of a scenario without its fault.
struct HealthyCluster {
  Json params, nodes, timeline, expectations;
  /// A fault can begin then.
  Duration formed{0};
  /// It begins within this time, so that it meets the timers in each phase.
  Duration start_window = std::chrono::seconds{5};
  /// The delay of a message.
  Json delay{{"lognormal", {{"median", "1ms"}, {"p99", "5ms"}}}};
  Duration least_length{0};
};

struct MeasuredRun {
  RunEnding ending;
  /// Returns a measure of the plan in its base unit. Nothing if the run has no value.
  std::function<std::optional<std::int64_t>(std::string_view)> value;

  /// 0 if the run has no value.
  Duration time(std::string_view measure) const { return Duration{value(measure).value_or(0)}; }
  /// These two require that the plan has fault_measures().
  Duration fault_start(const Trial& trial) const;
  /// Nothing if the fault did not end.
  std::optional<Duration> fault_length(const Trial& trial) const;
};
/// The measures for the start and the end of a trial's fault.
std::array<std::string, 2> fault_measures(const Trial& trial);

/// A change of one setting that may remove a risk.
struct Variation {
  config::Parameters settings;
  /// It only returns to a default or slows a rollout. If it prevents a split brain, it becomes a part of the
  /// recommendation.
  bool is_repair = false;
};

/// `passing` and `lasting` are the two unsafe endings. Two writers can also stay within an accepted loss.
enum class SplitKind : std::uint8_t { two_writers, passing, lasting };

/// The work of a commit that the runs do not time, the cheapest first.
enum class CommitPath : std::uint8_t { only_memory, local, replicated };

/// The words that differ between systems.
struct Terms {
  /// By Ending, for JSON.
  std::span<const std::string_view> ending_keys;
  /// By Rank.
  std::span<const Text> ranks;
  /// The gaps are the fault, the nodes that it hits, and the member with the service.
  Text trial;
  /// Clauses: a pause or a cut of this length changes nothing.
  Text keeps_in_pause, keeps_in_cut;
  /// Titles of those limits, and what happens beyond them.
  Text pause_kept, cut_kept, beyond_limit;
  /// Adds what such a pause or cut still costs. The gaps are that clause and a time.
  Text interrupts;
  /// For the cell of a table: an outage of some time, and one that lasts until a repair.
  Text outage, endless_outage;
  /// By SplitKind.
  std::span<const Text> split_kinds;
  /// Clauses, by Demand.
  std::span<const Text> missed;
  /// A sentence without its full stop. The gaps are the RepairTimes.
  Text repairs;
  Text minutes_a_year, untested;
  /// Clauses that object to a row, by Availability.
  std::span<const Text> unavailable;
  /// The verdict on settings that leave every decision to an operator.
  Text needs_operator{};
  Text settings_file;
  std::string_view timeout, settings_key;
  /// The texts from here on may be empty. A row's largest loss, and the sentence for a row without one.
  Text loses{}, loses_none{};
  /// Follows a verdict on settings that never fail over.
  Text without_failover{};
  /// Names the compared settings, if a goal conflicts with all of them.
  Text tested_settings{};
};

/// The parts of the rule and of a request that differ between systems.
struct Rules {
  /// No setting is safe in a pause of any length. So the rule tests safe_pause() and excuses longer pauses,
  /// and the answer states the longest safe one.
  bool has_pause_limit = false;
  /// A review excuses a harm that the system's defaults have too.
  bool excuses_defaults = false;
  /// The failover time and the limits follow from one timeout. Few runs measure them, a limit may meet a goal
  /// without a margin, and the reports compare the values of that timeout.
  bool has_one_timeout = false;
  /// Crashes and partitions of the catalogue can last until the end of a run. Otherwise the rule counts
  /// those that the cluster must survive as lasting ones.
  bool has_endless_faults = false;
  /// The system decides which side of a partition continues. Otherwise a review gives no verdict, and tests
  /// no goal.
  bool has_resolver = true;
  /// A value of --set that makes a scenario fail if the whole cluster stops. Empty if it does so anyway.
  std::string_view expects_no_stop{};
  /// The effects of a `do` step show within Subject::quiet_time(), so its run may end early.
  bool has_brief_commands = false;
  /// The nodes are members that join, age and get downed. A study then has strategies, and may have a lease.
  bool has_membership = false;
  /// One server is the primary. A fault's result then depends on the Place that it hits.
  bool has_primary = false;
  /// The names of its scenarios begin with the system, as in "erlang#pause", and have no field for it.
  bool names_scenarios = false;
  /// A request with one of these fields is refused with that message.
  std::span<const Field> refused_fields{};
  Text refusal{};

  bool takes(Field field) const { return !std::ranges::contains(refused_fields, field); }
};

/// The refused fields of a system without arbiters and writes, and its message.
inline constexpr Field kStorageFields[] = {Field::may_lose, Field::arbiter_zones, Field::hosts};
inline constexpr Text kNeedsDatabase{
    "this flag applies only to a database. Add --system postgres or --system redis",
    "esta opción solo vale para una base de datos. Añada --system postgres o --system redis"};

/// The constant facts of a system. All that it refers to lives as long as the program.
struct Profile {
  const Terms& terms;
  const Rules& rules;
  /// The text of the shipped catalogue, and the node sets that its steps can name.
  std::string_view catalogue;
  std::span<const std::string_view> placeholders;
  /// The plural for the processes that vote on a failover. Empty if the members do that.
  Text arbiters{};
};

/// The keys to change, and the product that has them.
struct KeyChanges {
  std::vector<config::Change> changes;
  config::Product product;

  bool can_be_recommended() const { return config::can_recommend(changes, product); }
  config::Procedure procedure() const { return config::procedure_for(changes, product); }
};

struct Advice;

/// The functions that are not pure suit a system without strategies, rollouts and warnings.
class Subject {
 public:
  explicit Subject(const Profile& profile) : profile_(profile) {}
  virtual ~Subject() = default;

  const Terms& terms() const { return profile_.terms; }
  const Rules& rules() const { return profile_.rules; }
  std::string_view catalogue() const { return profile_.catalogue; }
  std::span<const std::string_view> placeholders() const { return profile_.placeholders; }
  const Text& arbiters() const { return profile_.arbiters; }

  /// The terms that suit this study.
  virtual const Terms& terms_for(const Study& /*study*/) const { return terms(); }
  /// Throws BadInput if the system cannot have the request's number of members.
  virtual void check_size(const ClusterRequest& request) const;
  /// Adds the parts of a cluster that only this system has. Requires the zones. Throws BadInput.
  virtual void complete(const ClusterRequest& request, Cluster& cluster) const;

  /// Empty if the fault cannot happen in this cluster.
  virtual std::vector<Placement> placements(const CatalogueEntry& entry, const Cluster& cluster) const = 0;
  virtual HealthyCluster healthy(const CatalogueEntry& entry, const Cluster& cluster,
                                 const Placement& placement) const = 0;

  /// Adds the axes of the competing settings, unless the plan sets them. Requires the plan's scenarios.
  virtual void add_axes(const Cluster& cluster, Study& study, batch::Plan& plan) const = 0;
  /// `labels` has an entry for each axis. That of a condition is empty.
  virtual Candidate candidate(const batch::Configuration& configuration,
                              const std::vector<std::string>& labels, const Study& study,
                              const batch::Plan& plan) const = 0;
  /// The preferred one is first.
  virtual std::vector<Variation> variations(const Candidate& candidate, const Study& study) const = 0;
  /// Turns settings into values of --set for one scenario. Leaves out those that do not affect its fault.
  virtual std::vector<std::string> sets_for(const config::Parameters& settings, const Fault& fault,
                                            const Trial& trial, const Json& scenario) const;

  /// "all stop", "3 of 9 left".
  virtual UserText ending(const Outcome& outcome, const Study& study) const = 0;
  /// The same as a key of the JSON.
  virtual std::string_view ending_key(const Outcome& outcome) const;
  /// The same as a clause: "the whole cluster stops". If it is not certain: "the whole cluster can stop".
  virtual UserText consequence(const Outcome& outcome, bool is_certain, const Study& study) const = 0;
  /// The same as ending(), without the outage. Empty if the outage is the only harm.
  virtual UserText harm(const Outcome& outcome, const Study& study) const;
  /// The name of the process that decides on a failover. Empty if the members do that.
  virtual UserText manager(const Cluster& cluster) const;
  virtual CommitPath commit_path(const Candidate& candidate) const;
  /// Says what the cluster lacks, if no setting passes.
  virtual std::string needs(const Advice& advice, Language language) const;
  virtual std::vector<UserText> untested(const Advice& advice) const = 0;
  /// The lines of the system's settings file: all of them, or only those that differ from `from`.
  virtual std::vector<std::string> lines(const Candidate& candidate, const Study& study) const = 0;
  virtual std::vector<std::string> changed_lines(const Candidate& to, const Candidate& from,
                                                 const Study& study) const = 0;
  /// The keys of those lines. `from` is null if the cluster's present settings are not known.
  virtual KeyChanges key_changes(const config::Parameters& to, const config::Parameters* from,
                                 const Study& study) const = 0;
  /// The same change in a few words.
  virtual std::string change(const Candidate& to, const Candidate& from, const Study& study) const = 0;
  /// How many of a trial's warnings are only about the further members of a rollout. They are its last ones.
  virtual std::size_t passing_warnings(const Candidate& candidate, const Trial& trial,
                                       const Study& study) const;
  /// The key that delays a failover even with the shortest timeout. May be empty.
  virtual std::string slowing_key(const Candidate& candidate) const;
  /// The longest pause or cut, in seconds, that the timers survive in their worst phase. A sample of runs can
  /// miss that phase. Nothing if the system has no such rule.
  virtual std::optional<double> tolerated(FaultKind kind, const Candidate& candidate,
                                          const Study& study) const;

  /// The measures that outcome() reads, beyond the usual ones.
  virtual std::vector<std::string> measures(const Study& study) const = 0;
  virtual Outcome outcome(const MeasuredRun& run, const Trial& trial, const Study& study) const = 0;
  /// A healthy cluster that has set no mark for this long has noticed all faults.
  virtual Duration quiet_time(const Blueprint& blueprint) const = 0;
  /// Changes `own` so that its run also asks the strategies of the rivals, which differ from it in nothing
  /// else. After the run, the result says by rival whether it has always decided alike.
  virtual std::shared_ptr<std::vector<bool>> consult(Scenario& own, std::span<const Scenario> rivals,
                                                     std::uint64_t seed) const;

 private:
  Profile profile_;
};

/// Returns Study::system for a member with this address, such as "akka://shop@10.0.0.1:2552".
std::string system_at(std::string_view address);
/// `system` is as in Study. Only systems.cpp compares it with the names of the systems.
const Subject& subject_of(std::string_view system);
inline const Rules& rules_of(const Study& study) { return subject_of(study.system).rules(); }
inline const Terms& terms_of(const Study& study) { return subject_of(study.system).terms_for(study); }

}  // namespace netsplit::advice
