#pragma once
// The declarations behind procedure.hpp: how each key is changed on a running cluster.

#include <span>

#include "sim/clusters/config/procedure.hpp"

namespace netsplit::config::declared {

/// Selects the changes to which a declaration applies. Null selects all.
using Selector = bool (*)(const Change& change, const Settings& files);

/// Within one method, either all changes have their former values or none has.
inline bool has_former(const Change& change, const Settings&) { return change.former.has_value(); }
inline bool lacks_former(const Change& change, const Settings&) { return !change.former; }

/// The text and the commands of a step can have these gaps: {0} the path of the product's keys or Sentinel's
/// name for the primary, {1} the key, {2} its value, {3} the last part of the key, {4} its former value, and
/// {5} the path of patroni.yml or repmgr.conf. Commands can also have {6}, the whole path of a key of Pekko,
/// and {7} and {8}, the client of a Redis server and of a sentinel with its port. Their other braces stand
/// for themselves.
struct StepForm {
  ProcedureStep::Kind kind = ProcedureStep::Kind::change;
  StepPlace place = StepPlace::cluster;
  Text text{};
  /// Each is a list with a line for each entry. An entry with a gap of the key is repeated for each key.
  std::string_view commands{}, shows{};
  /// The step is left out if this selects no change.
  Selector selects = nullptr;
  /// If it is not empty, the step has one command, which repeats only this last flag for each key.
  std::string_view repeated_flag{};
};

/// A way to change keys.
struct Method {
  Rollout rollout = Rollout::live;
  /// They include a change, a check and an undo.
  std::span<const StepForm> steps;
  /// A method that applies these keys too, if the procedure needs it anyway. May be null.
  const Method* included_in = nullptr;
  /// The keys have their new values after this many steps of the kind `change`.
  int applying_changes = 1;
};

struct KeySteps {
  /// The first of the families that have the key: Pekko stands for Akka too, and Erlang for RabbitMQ.
  Family family;
  /// The key may have a `*`. Without a value, the entry covers all values.
  std::string_view key, value;
  const Method* method;
  /// The key's own conditions, checks and warnings. Its checks come as soon as the key has its new value.
  std::span<const StepForm> steps{};
  /// The first version with the key.
  Version since{};
  Selector selects = nullptr;
};

/// A procedure changes keys in this order. The first entry that fits a change counts.
std::span<const KeySteps> postgres_steps();
std::span<const KeySteps> redis_steps();
std::span<const KeySteps> cluster_steps();
std::span<const KeySteps> erlang_steps();

inline constexpr auto kCondition = ProcedureStep::Kind::condition, kBackup = ProcedureStep::Kind::backup,
                      kChange = ProcedureStep::Kind::change, kCheck = ProcedureStep::Kind::check,
                      kUndo = ProcedureStep::Kind::undo;
inline constexpr auto kCluster = StepPlace::cluster, kOneNode = StepPlace::one_node,
                      kPrimary = StepPlace::primary, kEachServer = StepPlace::each_server,
                      kEachSentinel = StepPlace::each_sentinel, kEachReplica = StepPlace::each_replica;

}  // namespace netsplit::config::declared
