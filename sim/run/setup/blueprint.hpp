#pragma once
// A blueprint: one scenario made ready for one seed. Stacks are wired, drawn node sets and times are
// resolved, claims are parsed. Immutable, shared by all copies of a simulation.

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "sim/check/expectations.hpp"
#include "sim/net/network.hpp"
#include "sim/net/routes.hpp"
#include "sim/node/stack.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit {

/// A step of the timeline with everything drawn.
struct ResolvedStep {
  /// split, cut, degrade, hold, weather: which pairs.
  std::vector<PairRule> pairs;
  /// All other verbs but heal and release: which nodes.
  NodeSet nodes;
  /// The sides of a split, nodes that go with a named one included; for reports.
  std::vector<NodeSet> sides;
  /// The nodes of each of verbs::Do::arguments.
  std::vector<NodeSet> arguments;
  /// For a step with a time: when it acts first.
  SimTime at{};
  /// For a step that waits for something: how long after it.
  Duration delay{0};
  /// By its chance, in this run.
  bool happens = true;
  /// False: it begins and ends, and does nothing. For a run that shows what would have been without it.
  bool acts = true;
  /// Of a step that does not act, and whose end does not follow from its own `for`: when it ends.
  SimTime ends = kForever;
};

/// The nodes that steps have found by their state. They follow from the blueprint, but only a run can compute
/// them. Runs write them here for reports and pictures, and never read them. Safe for several threads.
class FoundNodes {
 public:
  void record(FaultId fault, std::uint32_t occurrence, std::vector<NodeSet> sides);
  /// Nothing until a run has reached that occurrence.
  std::optional<std::vector<NodeSet>> find(FaultId fault, std::uint32_t occurrence) const;

 private:
  mutable std::mutex mutex_;
  std::map<std::pair<FaultId, std::uint32_t>, std::vector<NodeSet>> sides_;
};

struct RunLimits {
  /// A run that needs more events than this is stopped.
  std::uint64_t max_events = 500'000'000;
};

struct Blueprint {
  Scenario scenario;
  std::uint64_t seed = 1;
  RunLimits limits;
  std::shared_ptr<const Wiring> wiring;
  /// By LayerId.
  std::vector<std::shared_ptr<const ProtocolInfo>> protocols;
  /// By GroupId of each node.
  std::vector<GroupId> group_of;
  /// By NodeId. Empty if no group has a host.
  std::vector<std::string> host_of;
  /// By FaultId; of those that draw anew each time, the first time.
  std::vector<ResolvedStep> steps;
  /// Where nodes stand; null unless the scenario looks at it.
  std::shared_ptr<const Zones> zones;
  /// The links' values before any fault.
  std::shared_ptr<const LinkValues> links;
  /// Over no topology when every two nodes are linked.
  Routes routes;
  /// Marks that steps wait for.
  struct MarkTrigger {
    LayerId layer;
    std::uint8_t mark = 0;
    FaultId step;
  };
  std::vector<MarkTrigger> mark_triggers;
  /// Steps that wait for the beginning or the end of another step, by that step. In the file's order.
  std::map<FaultId, std::vector<FaultId>> waiting_for;
  std::shared_ptr<const Expectations> expectations;
  /// A node is called "a" or "e", say: in Spanish sentences such names would read as words.
  bool has_names_like_words = false;
  /// The same in English, for sentences that people read: there names stand between quotation marks. What
  /// goes into files has them bare.
  bool quotes_english_names = false;
  /// In sentences names stand between marks (base/name_marks.hpp), for a page that sets them off itself.
  bool marks_names = false;
  /// Copies share it. Use to_change() for a copy that runs differently.
  std::shared_ptr<FoundNodes> found = std::make_shared<FoundNodes>();

  SimTime end() const { return SimTime{scenario.length}; }
  const std::string& node_name(NodeId node) const { return scenario.node_names[node.index()]; }
  const Step& step(FaultId fault) const { return scenario.timeline[fault.index()]; }
};

/// Whether a step that repeats draws other nodes each time.
bool draws_anew(const Step& step);
/// The seed by which a step draws nodes, the first time for occurrence 0. Steps with the same text draw the
/// same nodes the same time.
std::uint64_t seed_of_draws(const Step& step, std::uint32_t occurrence, std::uint64_t seed);
/// The sides that a step names at that time, or its nodes as the only side. Nodes that only go along are left
/// out. Nothing if the step selects by state and no run has reached it.
std::optional<std::vector<NodeSet>> named_sides(FaultId fault, std::uint32_t occurrence,
                                                const Blueprint& blueprint);
/// A step of the file with these named sides.
ResolvedStep resolved_with(FaultId fault, std::vector<NodeSet> sides, const Blueprint& blueprint);
/// A copy for a run with other steps or settings.
std::shared_ptr<Blueprint> to_change(const Blueprint& blueprint);
/// A step of the file as it is that time.
ResolvedStep resolved_at(FaultId fault, std::uint32_t occurrence, const Blueprint& blueprint);

/// Whether a step of the file does not happen in this run, by its chance or by that of one that it waits for.
/// False for one added by hand. O(steps).
bool is_ruled_out(FaultId fault, const Blueprint& blueprint);

/// The zones of the scenario's groups, in the groups' order, and the latencies between them; null if nothing
/// in the scenario looks at zones.
std::shared_ptr<const Zones> make_zones(const Scenario& scenario);

/// Returns how a layer reacts to faults with its parameters, or nothing if it declares no reaction.
std::optional<Reaction> reaction_of(const StackEntry& entry, const Group& group, std::uint64_t seed);

/// The network of a blueprint, before any fault. It shares the blueprint's links. O(1).
Network make_network(const Blueprint& blueprint);

/// Makes a scenario ready for a seed. Claims that do not parse, and steps that name marks or layers
/// that are not there, are added to `problems`; null if there was an error. `before` may be a blueprint of
/// the same scenario for another seed: links and routes are shared with it if no seed changes them.
std::shared_ptr<const Blueprint> make_blueprint(Scenario scenario, std::uint64_t seed,
                                                const RunLimits& limits, Problems& problems,
                                                const Blueprint* before = nullptr);

/// The same blueprint, for sentences that people read as plain text. O(nodes).
std::shared_ptr<const Blueprint> with_quoted_names(const Blueprint& blueprint);
/// The same for sentences whose names a terminal or a page sets off. O(nodes).
std::shared_ptr<const Blueprint> with_marked_names(const Blueprint& blueprint);
/// The way back, for what goes into files; the same one if its names are plain.
std::shared_ptr<const Blueprint> with_plain_names(std::shared_ptr<const Blueprint> blueprint);

/// The expectations of a blueprint whose scenario and wiring are there; null, and problems, if one is wrong.
std::shared_ptr<const Expectations> compile_expectations(const Blueprint& blueprint, Problems& problems);

/// Reports the errors in the conditions of a scenario that cannot run because of other errors.
void check_conditions(const Scenario& scenario, Problems& problems);

}  // namespace netsplit
