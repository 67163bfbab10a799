#pragma once
// A scenario as a value: what a file says, with all names looked up and all quantities in base units.
// Node sets and laws stay as written: the seed resolves them when a run is made.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/law.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/text.hpp"
#include "sim/base/units.hpp"
#include "sim/check/expectation_spec.hpp"
#include "sim/net/format.hpp"
#include "sim/net/link.hpp"
#include "sim/net/protection.hpp"
#include "sim/net/stream.hpp"
#include "sim/net/topology_kind.hpp"
#include "sim/net/zones.hpp"
#include "sim/node/machines.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/mistakes.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/question.hpp"
#include "sim/scenario/step.hpp"

namespace netsplit {

struct StackEntry {
  std::shared_ptr<const ProtocolInfo> protocol;
  /// Its name in the scenario: `as`, or the protocol's own.
  std::string name;
  FieldValues parameters;
  Place place;
  /// The first layer of the same protocol in the same system. Declarations of a protocol mean one instance.
  LayerId instance = kNoLayer;
};

/// Processor time that a message costs the node that sends it, and the one that receives it.
struct CpuSpec {
  Duration per_message{0};
  Duration per_byte{0};
};

struct Group {
  std::string name;
  NodeId first;
  std::uint32_t count = 0;
  std::vector<StackEntry> stack;
  /// The node whose side these go with in a split that does not name them.
  NodeId near = kNobody;
  std::string zone;
  std::vector<std::string> roles;
  /// The machines that they run on, by turns; each of them is a node set.
  std::vector<std::string> hosts;
  /// Clock at the start: drift in parts per 10^12, and the wall clock's offset.
  std::int64_t drift = 0;
  Duration offset{0};
  /// The format that they speak; nothing: version 1, as far as others say one.
  std::optional<Format> format;
  /// Nothing: messages cost no time.
  std::optional<CpuSpec> cpu;
  /// They are declared, and not there until they join.
  bool absent = false;
  Place place;
  /// A position in CostSpec::sizes. Nothing: one core, at the price of CostSpec::node_hour.
  std::optional<std::size_t> size{};
  Scalability scalability{};
  /// Only nodes of the same system are peers. The groups without a name form one system.
  std::string system{};

  NodeRange nodes() const { return {first, count}; }
};

struct LinkRule {
  Pairs pairs;
  LinkChange change;
  Place place;
  /// It has the values of an edge in a GraphML or GML file.
  bool is_from_topology = false;
};

/// What a topology's file calls the scenario's nodes.
struct NodesOfFile {
  enum class By { name, order };
  By by = By::name;
  /// By NodeId: the scenario's own name where the file has it too; else the label and the id.
  std::vector<std::string> names;
};

struct NetworkSpec {
  Link base;
  /// Delays between the groups' zones; link rules come after them.
  std::optional<ZoneLatencies> zones;
  /// Which nodes are linked; nothing: every two.
  std::optional<TopologyKind> topology;
  Place topology_place;
  /// The length of a way is the sum of its links' mean delays, or the number of its hops.
  bool shortest_by_hops = false;
  /// Until routes follow a change.
  Duration convergence = std::chrono::seconds{1};
  UnknownFormat unknown_format = UnknownFormat::refuse;
  std::optional<Gateway> gateway;
  Protection protection = Protection::none;
  /// Later ones win.
  std::vector<LinkRule> links;
  StreamSettings streams;
  /// Where a file gave the topology.
  std::optional<NodesOfFile> nodes_of_file{};
};

/// A row of a price list.
struct NodeSize {
  std::string name;
  std::uint32_t cores = 1;
  Money an_hour{};
};

/// Prices. The default of each is 0.
struct CostSpec {
  /// The price of bytes between two zones, or within one that is named twice; later ones win.
  struct Traffic {
    std::string from, to;
    bool both_ways = false;
    BytePrice price;
  };
  std::vector<Traffic> traffic;
  /// The price of bytes between two different zones that `traffic` does not name, and of those within a zone.
  BytePrice between, within;
  /// The price of an hour of a node while it is up, and of a link of the topology, or of each two nodes
  /// without one.
  Money node_hour, link_hour;
  std::vector<NodeSize> sizes{};
  bool has_traffic() const { return !traffic.empty() || between > BytePrice{} || within > BytePrice{}; }
};

struct SampleSpec {
  Duration every{0};
  std::vector<ExpectationSpec::Source> of;
};

/// Tables that a bookmark shows: one of those that protocols keep, of each of these nodes that has it.
struct TableSpec {
  NodeSelection nodes;
  /// The layer may be empty: then the table's own name is enough.
  std::string layer, table;
  /// Those that are shown, in their order; empty: all.
  std::vector<std::string> columns;
};

/// A moment to stop at when a run is shown, and what is to be seen there; may say nothing, or ask.
struct Bookmark {
  Duration at{0};
  UserText says;
  std::vector<TableSpec> tables;
  std::optional<Question> question;

  /// What is shown there to people: the question where nothing is said.
  const UserText& words() const { return says.empty() && question ? question->text : says; }
};

/// A variant of the file: what it sets, and what it changes of the expectations' outcome.
struct VariantSpec {
  std::string name;
  UserText about;
  std::vector<std::string> holds;
  std::vector<std::pair<std::string, UserText>> fails;
  Place place;
  /// What people read as its name; the name itself in a language that the file gives none for.
  UserText title{};
};

/// The defaults of `batch` and `compare` for this scenario.
struct ComparisonSpec {
  /// The base, which is "", and all variants. Empty if the file has no `compare`.
  std::vector<std::string> variants;
  /// The seeds are 1 to this. 0: the file names none.
  std::uint64_t seeds = 0;
  /// Keys as `--columns` takes them, each with its heading.
  std::vector<std::pair<std::string, UserText>> columns;
  /// The label of the base's row; may be empty.
  UserText base;
};

/// Asks for a diagram to scale as the scene. It changes nothing of a run.
struct DiagramSpec {
  /// A larger run has the usual scene.
  static constexpr std::uint32_t kMostNodes = 4;
  /// The period on its axis. Without `until`, it ends with the run. Later periods of the same length follow.
  Duration from{0};
  std::optional<Duration> until{};
  /// Each label also says how long its message took.
  bool shows_delays = false;
};

/// The input from which a scenario was read. See read_again().
struct ScenarioInput;

struct Scenario {
  // In one place only: a copy of all this is much code.
  Scenario();
  Scenario(const Scenario&);
  Scenario(Scenario&&) noexcept;
  Scenario& operator=(const Scenario&);
  Scenario& operator=(Scenario&&) noexcept;
  ~Scenario();

  std::string file;
  std::string name;
  /// What people read as its name; empty in a language that the file gives none for.
  UserText title;
  UserText about;
  /// Where the facts come from, for incidents.
  std::vector<std::string> sources;
  std::uint64_t seed = 1;
  Duration length{0};
  bool shuffled_ties = false;
  std::vector<Group> groups;
  /// By NodeId.
  std::vector<std::string> node_names;
  NetworkSpec network;
  std::optional<CostSpec> cost;
  std::vector<Step> timeline;
  std::vector<ExpectationSpec> expectations;
  std::optional<SampleSpec> sample;
  /// In the order of the file. They change nothing of a run.
  std::vector<Bookmark> bookmarks;
  /// Display names for lessons, by the word that they replace. A language without one is empty.
  std::map<std::string, UserText, std::less<>> words;
  Duration measure_from{0};
  /// All variants of the file; `variant` is the one that this value is, or empty for the base.
  std::vector<VariantSpec> variants;
  std::string variant;
  /// False when settings or a seed from outside have changed it: what the file says of its outcome may not
  /// hold then.
  bool is_as_written = true;
  /// Hash of what the file says, overrides included, whitespace, $schema and bookmarks apart.
  std::uint64_t hash = 0;
  /// The path of the GraphML or GML file that the topology was read from; empty if there is none.
  std::string topology_file;
  ComparisonSpec comparison;
  /// `length` does not yet include the time that the timeouts need. A blueprint adds that time.
  bool settles = false;
  /// The mistakes that the scenario shows on purpose.
  std::set<Mistake> on_purpose;
  /// The mistakes for which blueprint_of() would refuse it, each with its fix. Only an editor runs such a
  /// scenario, and no expectation of that run holds.
  std::vector<UserText> refusals;
  /// A short question for the scenario's card. May be empty.
  UserText headline;
  /// The protocols whose state the scene shows, and the messages that it draws. An empty list means all.
  std::vector<std::string> shown_protocols, shown_messages;
  std::optional<DiagramSpec> diagram;
  /// The programs of the registry that it was read with.
  LoadedPrograms programs;
  /// Null if the scenario was not read from JSON.
  std::shared_ptr<const ScenarioInput> input;

  std::uint32_t node_count() const { return static_cast<std::uint32_t>(node_names.size()); }
  /// Its title, and its name in a language that has none.
  UserText called() const;
  /// The same of the variant that this value is; empty for the base.
  UserText variant_called() const;
};

}  // namespace netsplit
