#pragma once
// A study describes what the scenarios of a plan stand for: a cluster, its faults and their rates. Plans and
// results files contain it, so they give the same advice without any other file.

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <numeric>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/batch/plan.hpp"
#include "sim/clusters/advice/ids.hpp"
#include "sim/clusters/config/field_names.hpp"
#include "sim/clusters/config/layout.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::advice {

using config::Field;

/// `restart`: the members run in pods. These faults do not count in the safety step.
enum class FaultKind : std::uint8_t { crash, pause, network, rollout, restart };
inline constexpr std::string_view kFaultKinds[] = {"crash", "pause", "network", "rollout", "restart"};

/// The members that cannot serve clients while a fault lasts.
enum class CutOff : std::uint8_t { nobody, hit, all };
inline constexpr std::string_view kCutOffs[] = {"nobody", "hit", "all"};

/// The parts of the user's goal.
enum class Demand : std::uint8_t { failover, pause, cut };
inline constexpr std::string_view kDemandFlags[] = {"failover", "longest-pause", "longest-cut"};
Field field_of(Demand demand);
/// The longest failover that the user accepts, and the pause and the cut that all members must survive.
using Goal = std::map<Demand, Duration>;

/// How members come back after they have stopped.
struct Restarts {
  /// A value of membership.discovery. Empty if Cluster Bootstrap is only assumed.
  std::string discovery{};
  /// A new process has the address of the one that it replaces.
  bool keeps_addresses = false;
  bool is_workload_assumed = true;
};

/// A fault matters only to a user who has this.
enum class Needs : std::uint8_t { nothing, lease, kubernetes };
inline constexpr std::string_view kNeeds[] = {"nothing", "lease", "kubernetes"};

/// The part of a cluster that a fault hits. Among members, the oldest one counts as the primary.
enum class Place : std::uint8_t { primary, replica, arbiter, anywhere };
inline constexpr std::string_view kPlaces[] = {"primary", "replica", "arbiter"};
/// The key of Fault::placed_titles in a catalogue and in a stored study.
inline std::string placed_title_key(std::size_t place) { return "title-at-" + std::string(kPlaces[place]); }

struct Fault {
  std::string name;
  UserText title;
  FaultKind kind = FaultKind::crash;
  /// Occurrences in the whole cluster.
  double per_year = 0;
  /// A setting that stops all members here has a single point of failure.
  bool must_survive = false;
  CutOff cuts_off = CutOff::nobody;
  /// The rate comes from a rates file.
  bool has_own_rate = false;
  /// A fault of the network whose steps all end by themselves.
  bool is_transient = false;
  /// It is only shown, and counts in no step of the rule. It has another discovery than the user's cluster,
  /// or it has the key only-shown.
  bool is_aside = false;
  /// A setting misses this demand if it loses a member here.
  std::optional<Demand> demand{};
  /// For a single pause or split that ends: its longest duration. Otherwise 0.
  Duration longest{0};
  /// It crashes all members with this role. May be empty.
  std::string role{};
  Needs needs = Needs::nothing;
  /// The title can follow "if". That holds for the shipped faults. A sentence quotes any other title.
  bool is_clause = false;
  /// The answer names its harm as a risk, but it decides neither the verdict nor the setting.
  bool is_only_risk = false;
  /// By Place: the title for the runs that hit this part. Each may be empty.
  std::array<UserText, std::size(kPlaces)> placed_titles{};
};

/// One scenario: a fault at one place, with a part of its range of durations.
struct Trial {
  FaultIndex fault{};
  /// The name of the fault's first step.
  std::string step;
  /// The share of the fault's occurrences that the trial stands for.
  double share = 1;
  /// All members, and those that the fault hits.
  std::size_t members = 0, hit = 0;
  bool hits_oldest = false;
  /// The members without the newcomers, if the study has several sizes. Otherwise 0.
  std::size_t size = 0;
};

/// Outages that last beyond the end of their run.
struct RepairTimes {
  /// From the stop of all members until the singleton runs again.
  Duration full_restart = std::chrono::minutes{5};
  /// The duration of a partition that does not heal within its run.
  Duration repair = std::chrono::minutes{10};
  /// A file has set `full_restart`, or the runs of the fault kFullStop have.
  bool is_restart_given = false, is_restart_measured = false;
};

inline constexpr std::string_view kTransportParameter = "membership.transport";
inline constexpr Text kAssumedTransport{
    "Members use TCP on Linux, so a healed cut lasts until the next retransmission.",
    "Los miembros usan TCP en Linux, así que el efecto de un corte dura hasta la siguiente retransmisión."};

inline constexpr Duration kUsualLongestPause = std::chrono::seconds{25};
/// The shipped fault that lasts for safe_pause().
inline constexpr std::string_view kSafetyPause = "safety-pause";
/// The shipped fault that measures RepairTimes::full_restart.
inline constexpr std::string_view kFullStop = "full-stop-host";

/// A setting must be safe in pauses of up to 1.5 times the longest expected one.
constexpr Duration safe_pause(Duration longest) { return longest * 3 / 2; }

inline constexpr std::string_view kPostgres = "postgres", kRepmgr = "repmgr", kRedis = "redis";
inline constexpr std::string_view kErlang = "erlang";
inline constexpr std::string_view kDatabases[] = {kPostgres, kRepmgr, kRedis};

/// Sentences about settings that fail without any fault: the failure with its reason, and its fix.
struct Correction {
  UserText failure, fix;
};

struct Study {
  /// "shop: 9 members in 3 zones (3+3+3), 12 during a rollout"
  UserText title;
  /// "pekko", "akka", "akka.net", kErlang, or one of kDatabases.
  std::string system = "pekko";
  /// The members of each zone.
  std::vector<std::size_t> zones;
  bool has_lease = false, is_lease_in_zone = false;
  /// netsplit chose the values of stable-after.
  bool has_own_timeouts = false;
  /// A shipped fault that can happen in this cluster is not run.
  bool is_partial = false;
  Duration longest_pause{0};
  RepairTimes times;
  std::vector<UserText> assumed;
  /// The names of shipped faults that the plan lacks.
  std::vector<std::string> not_run;
  IdVector<FaultIndex, Fault> faults;
  /// By scenario of the plan.
  IdVector<TrialIndex, Trial> trials;
  /// The assumption about the transport. Empty if the user has set it, or if an earlier release made the
  /// runs.
  UserText transport{};
  /// The user's present values of the parameters that vary, as for --set. May be empty.
  std::vector<std::string> present{};
  Goal goal{};
  Restarts restarts{};
  /// The roles whose members remain when those of another role go.
  std::vector<std::string> lasting_roles{};
  /// Only for a database: the confirmed writes that one fault may cost, and the zone of each arbiter.
  std::optional<Duration> may_lose{};
  std::vector<std::string> arbiters{};
  bool are_arbiters_assumed = false;
  /// The version of a database's manager, as --product takes it. Empty for the latest one.
  std::string product{};
  /// Those of the front end that shows the advice. A plan does not store them.
  config::FieldNames names{};
  /// The machines of a database. Empty if an earlier release made the runs.
  config::Hosts hosts{};
  /// Only for a review of settings that fail without any fault. The runs have corrected settings. A plan does
  /// not store it.
  std::optional<Correction> correction{};
  /// The members run sharding, and clients that visit its entities.
  bool has_sharding = false;
  /// The plan's only setting comes from the user's files, and their review gave this verdict.
  std::optional<bool> are_files_safe{};
  /// The number of the plan's seeds. Only their runs enter a comparison of settings.
  std::size_t seeds = 1;

  /// The fault of a trial.
  const Fault& fault_of(TrialIndex trial) const { return faults[trials[trial].fault]; }
  /// In the largest cluster, without the newcomers.
  std::size_t members() const { return std::reduce(zones.begin(), zones.end()); }
};

Json to_json(const Study& study);

/// Nothing if the plan has no study, or other scenarios than its study. Throws BadInput if the study is
/// damaged or has a later format.
std::optional<Study> study_of(const batch::Plan& plan);

}  // namespace netsplit::advice
