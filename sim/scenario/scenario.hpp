#pragma once
// A scenario as a value: what a file says, with all names looked up and all quantities in base units.
// Node sets and laws stay as written: the seed resolves them when a run is made.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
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
#include "sim/scenario/problem.hpp"
#include "sim/scenario/question.hpp"

namespace netsplit {

struct StackEntry {
  std::shared_ptr<const ProtocolInfo> protocol;
  /// Its name in the scenario: `as`, or the protocol's own.
  std::string name;
  FieldValues parameters;
  Place place;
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

  NodeRange nodes() const { return {first, count}; }
};

/// Which directed pairs of nodes: `a..b | c..e`, `a -> b`, `a - c`.
struct Pairs {
  enum class Kind {
    sides,    // any two sides, both ways
    one_way,  // from sides[0] to sides[1]
    between,  // sides[0] and sides[1], both ways
  };
  Kind kind = Kind::sides;
  std::vector<NodeSelection> sides;
  std::string text;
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

/// When a step acts. `at` may be drawn by the seed; `after` waits for a fault, a fault's end or a mark.
struct Moment {
  enum class Kind { at, after_fault, after_fault_end, after_mark };
  Kind kind = Kind::at;
  Law at = Constant{Duration{0}};
  FaultId fault = kNoFault;
  std::string mark;
  /// Which occurrence of the mark: 1 is the first.
  std::uint32_t occurrence = 1;
  /// How long after that; drawn once a run.
  Law delay = Constant{Duration{0}};
  /// Only marks in this period count.
  Duration from{0}, until = Duration::max();
};

/// Separates faults from the steps that end them and from planned work.
enum class VerbRole : std::uint8_t { fault, repair, operation };

/// Says how a step is undone when its `for` ends.
enum class Undo : std::uint8_t {
  nothing,    ///< the step does not last: it ends as soon as it has acted
  by_itself,  ///< the step has no `for`, and ends when its nodes are back
  links,      ///< removes the step's rule from its links
  restart,
  resume,
  leave,
  join,
  speed,  ///< restores the usual speed of the nodes
  churn,
  weather,
};

/// What a verb does to links or nodes. Code outside `scenario` and `run` asks for the effect, not for the
/// verb. To select several effects, it uses a switch without a default, so that a new effect does not compile
/// until each such place has a case for it.
enum class VerbEffect : std::uint8_t {
  cuts_links,
  holds_messages,  ///< links deliver their messages when the step ends
  impairs_links,   ///< links lose or delay some messages
  resets_connections,
  taps_links,      ///< a node reads, repeats or changes the messages of others
  restores_links,  ///< ends an earlier step on links
  stops_nodes,     ///< nodes are down without a warning, from the step's begin to its end
  churns_nodes,    ///< nodes go down and return at random times while the step lasts
  reboots_nodes,   ///< nodes go down, and return by themselves with another address or size
  removes_nodes,   ///< nodes shut down gracefully, and are absent
  pauses_nodes,
  slows_nodes,
  skews_clocks,
  restarts_nodes,  ///< nodes that are down start again
  adds_nodes,      ///< absent nodes start
  resumes_nodes,
  sets_parameters,
  gives_commands,
};

/// Each verb of the timeline declares these as `traits`, and its VerbEffect as `effect`.
struct VerbTraits {
  /// Its key in a file.
  std::string_view word;
  VerbRole role = VerbRole::fault;
  Undo undo = Undo::nothing;
  /// Describes the effect on nodes. {0}: their number; {1}: their names; {2}: the step's `text`. Empty:
  /// reports print the step's nodes or links.
  Text says{};
};

namespace verbs {
struct Split {
  static constexpr VerbEffect effect = VerbEffect::cuts_links;
  static constexpr VerbTraits traits{"split", VerbRole::fault, Undo::links};
  Pairs pairs;
  /// A firewall answers each packet of a connection with a reset.
  bool rejects = false;
};
struct Cut {
  static constexpr VerbEffect effect = VerbEffect::cuts_links;
  static constexpr VerbTraits traits{"cut", VerbRole::fault, Undo::links};
  Pairs pairs;
  /// As in Split.
  bool rejects = false;
};
/// Each end of an open connection gets a reset, if the link from that end is among the pairs.
struct Reset {
  static constexpr VerbEffect effect = VerbEffect::resets_connections;
  static constexpr VerbTraits traits{"reset", VerbRole::fault, Undo::nothing};
  Pairs pairs;
};
/// No fault: all splits and cuts.
struct Heal {
  static constexpr VerbEffect effect = VerbEffect::restores_links;
  static constexpr VerbTraits traits{"heal", VerbRole::repair, Undo::nothing};
  FaultId fault = kNoFault;
};
/// With their disks, nodes lose their durable state as well.
struct Crash {
  static constexpr VerbEffect effect = VerbEffect::stops_nodes;
  static constexpr VerbTraits traits{
      "crash", VerbRole::fault, Undo::restart, {"{1} {0:is|are} down", "{0:cae|caen} {1}"}};
  NodeSelection nodes;
  bool loses_disk = false;
  /// Only the process dies: its system closes the connections at once.
  bool closes_connections = false;
  /// The nodes have a new name and a new address when they start again.
  bool renames = false;
};
struct Restart {
  static constexpr VerbEffect effect = VerbEffect::restarts_nodes;
  static constexpr VerbTraits traits{"restart",
                                     VerbRole::repair,
                                     Undo::nothing,
                                     {"{1} {0:restarts|restart}", "{0:se reinicia|se reinician} {1}"}};
  NodeSelection nodes;
  bool loses_disk = false;
  /// As in Crash.
  bool renames = false;
};
struct Pause {
  static constexpr VerbEffect effect = VerbEffect::pauses_nodes;
  static constexpr VerbTraits traits{
      "pause", VerbRole::fault, Undo::resume, {"{1} {0:is|are} paused", "{1} {0:entra|entran} en pausa"}};
  NodeSelection nodes;
};
struct Resume {
  static constexpr VerbEffect effect = VerbEffect::resumes_nodes;
  static constexpr VerbTraits traits{"resume",
                                     VerbRole::repair,
                                     Undo::nothing,
                                     {"{1} {0:resumes|resume}", "{0:se reanuda|se reanudan} {1}"}};
  NodeSelection nodes;
};
/// New drift (parts per 10^12), step of the wall clock, or both.
struct Skew {
  static constexpr VerbEffect effect = VerbEffect::skews_clocks;
  static constexpr VerbTraits traits{"skew", VerbRole::fault, Undo::nothing};
  NodeSelection nodes;
  std::optional<std::int64_t> drift;
  std::optional<Duration> step;
};
/// Factor in thousandths.
struct Slow {
  static constexpr VerbEffect effect = VerbEffect::slows_nodes;
  static constexpr VerbTraits traits{"slow", VerbRole::fault, Undo::speed};
  NodeSelection nodes;
  std::int64_t factor = 1000;
};
struct Degrade {
  static constexpr VerbEffect effect = VerbEffect::impairs_links;
  static constexpr VerbTraits traits{"degrade", VerbRole::fault, Undo::links};
  Pairs pairs;
  LinkChange change;
};
struct Hold {
  static constexpr VerbEffect effect = VerbEffect::holds_messages;
  static constexpr VerbTraits traits{"hold", VerbRole::fault, Undo::links};
  Pairs pairs;
};
/// No fault: all holds.
struct Release {
  static constexpr VerbEffect effect = VerbEffect::restores_links;
  static constexpr VerbTraits traits{"release", VerbRole::repair, Undo::nothing};
  FaultId fault = kNoFault;
};
/// Changes a parameter of the layer of that name in every stack of the nodes that has it.
struct Set {
  static constexpr VerbEffect effect = VerbEffect::sets_parameters;
  static constexpr VerbTraits traits{
      "set",
      VerbRole::operation,
      Undo::nothing,
      {"{1} {0:gets|get} a new value of {2}", "{1} {0:recibe|reciben} un nuevo valor de {2}"}};
  NodeSelection nodes;
  std::string layer;
  std::size_t field = 0;
  FieldValue value;
  std::string text;
  /// The nodes' format instead of a layer's parameter.
  std::optional<Format> format{};
  /// Node after node in the order of the file, each so long after the one before.
  std::optional<Law> one_by_one{};
  /// And then no more; 0: until all have it.
  std::uint32_t stop_after = 0;
};
struct Do {
  static constexpr VerbEffect effect = VerbEffect::gives_commands;
  static constexpr VerbTraits traits{
      "do",
      VerbRole::operation,
      Undo::nothing,
      {"{1} {0:gets|get} the command {2}", "{1} {0:recibe|reciben} la orden {2}"}};
  NodeSelection nodes;
  std::string layer;
  std::size_t command = 0;
  FieldValues values;
  std::string text;
  /// `title` in the file is a field of the command, as it was before steps had titles.
  bool takes_title = false;
  /// A field whose nodes depend on the state of the run, as in "nodes": "that peer". `text` leaves it out.
  struct Argument {
    /// A position in `values`.
    std::size_t value = 0;
    std::string name;
    bool is_one_node = false;
  };
  std::vector<Argument> arguments{};
};
/// An intruder listens on links.
struct Intrude {
  static constexpr VerbEffect effect = VerbEffect::taps_links;
  static constexpr VerbTraits traits{"intrude", VerbRole::fault, Undo::links};
  Intrusion kind = Intrusion::overhear;
  NodeId by = kNobody;
  Pairs pairs;
  /// With which it deals with a message.
  Probability chance{1};
  /// replay, forge: how long after the message that it follows.
  Law lag = Constant{Duration{0}};
  /// Only messages of that name; all if empty.
  std::string message{};
  /// alter, forge: the field that is changed, and into what; drawn unless said.
  std::string field{};
  std::optional<FieldValue> value{};
};
/// Absent nodes come up; nodes that are up say goodbye and are absent.
struct Join {
  static constexpr VerbEffect effect = VerbEffect::adds_nodes;
  static constexpr VerbTraits traits{
      "join", VerbRole::operation, Undo::leave, {"{1} {0:starts|start}", "{0:arranca|arrancan} {1}"}};
  NodeSelection nodes;
};
struct Leave {
  static constexpr VerbEffect effect = VerbEffect::removes_nodes;
  static constexpr VerbTraits traits{
      "leave", VerbRole::operation, Undo::join, {"{1} {0:leaves|leave}", "{0:se va|se van} {1}"}};
  /// terminationGracePeriodSeconds of Kubernetes.
  static constexpr Duration kUsualGrace = std::chrono::seconds{30};
  NodeSelection nodes;
  /// The time from SIGTERM to SIGKILL.
  Duration grace = kUsualGrace;
  /// The node finds its durable state when it joins again.
  bool keeps_disk = false;
  /// As in Crash.
  bool renames = false;
};
/// Nodes go down and come back after `away` under another address.
struct Move {
  static constexpr VerbEffect effect = VerbEffect::reboots_nodes;
  static constexpr VerbTraits traits{
      "move",
      VerbRole::fault,
      Undo::by_itself,
      {"{1} {0:restarts|restart} with a new address", "{0:se reinicia|se reinician} {1} con otra dirección"}};
  NodeSelection nodes;
  Duration away{0};
};
/// While it lasts, each node alternates between up and down for times of these laws.
struct Churn {
  static constexpr VerbEffect effect = VerbEffect::churns_nodes;
  static constexpr VerbTraits traits{"churn", VerbRole::fault, Undo::churn};
  NodeSelection nodes;
  Law up;
  Law down;
  bool loses_disk = false;
};
/// Trouble of a preset, by its position among weather_presets(), with the calendar `speed` times as fast.
struct Weather {
  static constexpr VerbEffect effect = VerbEffect::impairs_links;
  static constexpr VerbTraits traits{"weather", VerbRole::fault, Undo::weather};
  Pairs pairs;
  std::size_t preset = 0;
  std::int64_t speed = 1;
};
/// Nodes go down and come back after `away` with another size.
struct Resize {
  static constexpr VerbEffect effect = VerbEffect::reboots_nodes;
  static constexpr VerbTraits traits{"resize",
                                     VerbRole::fault,
                                     Undo::by_itself,
                                     {"{1} {0:shuts|shut} down to change to the size {2}",
                                      "{0:se apaga|se apagan} {1} para pasar al tamaño {2}"}};
  NodeSelection nodes;
  /// A position in CostSpec::sizes, and that size's name.
  std::size_t size = 0;
  std::string text;
  Duration away{0};
};
}  // namespace verbs

using Verb = std::variant<verbs::Split, verbs::Cut, verbs::Heal, verbs::Crash, verbs::Restart, verbs::Pause,
                          verbs::Resume, verbs::Skew, verbs::Degrade, verbs::Hold, verbs::Release, verbs::Set,
                          verbs::Do, verbs::Intrude, verbs::Slow, verbs::Join, verbs::Leave, verbs::Move,
                          verbs::Churn, verbs::Weather, verbs::Resize, verbs::Reset>;

const VerbTraits& traits_of(const Verb& verb);
VerbEffect effect_of(const Verb& verb);
bool rejects_packets(const Verb& verb);
bool renames_nodes(const Verb& verb);
/// The verb's word in a file: "split", "cut", …
std::string_view word_of(const Verb& verb);

struct Step {
  FaultId id;
  /// As named, or the verb's word with a number ("crash-2") when the file gives none.
  std::string name;
  bool named = false;
  Moment moment;
  Verb verb;
  /// Undone after this long.
  std::optional<Duration> lasts;
  std::optional<Duration> every;
  std::uint32_t times = 1;
  /// Nodes that the seed draws stay the same each time; else it draws others.
  bool draws_once = false;
  /// That it happens at all in a run; nothing: it always does.
  std::optional<Probability> chance;
  /// It happens only in runs in which none of these earlier steps does, by its chance.
  std::vector<FaultId> unless;
  InFlight in_flight = InFlight::drop;
  Place place;
  /// What people read as its name; empty in a language that the file gives none for.
  UserText title{};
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
  /// A short question for the scenario's card. May be empty.
  UserText headline;
  /// The protocols whose state the scene shows, and the messages that it draws. An empty list means all.
  std::vector<std::string> shown_protocols, shown_messages;
  /// The programs of the registry that it was read with.
  LoadedPrograms programs;

  std::uint32_t node_count() const { return static_cast<std::uint32_t>(node_names.size()); }
  /// Its title, and its name in a language that has none.
  UserText called() const;
  /// The same of the variant that this value is; empty for the base.
  UserText variant_called() const;
};

}  // namespace netsplit
