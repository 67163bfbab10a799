#pragma once
// A step of the timeline as a value: its time, its verb, and the declarations of each verb.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/law.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/text.hpp"
#include "sim/base/units.hpp"
#include "sim/net/format.hpp"
#include "sim/net/link.hpp"
#include "sim/net/protection.hpp"
#include "sim/node/fields.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit {

/// Which directed pairs of nodes: `a..b | c..e`, `a -> b`, `a - c`.
struct Pairs {
  enum class Kind {  // NOLINT(performance-enum-size): it was released as an int.
    sides,           // any two sides, both ways
    one_way,         // from sides[0] to sides[1]
    between,         // sides[0] and sides[1], both ways
  };
  Kind kind = Kind::sides;
  std::vector<NodeSelection> sides;
  std::string text;
};

/// When a step acts. `at` may be drawn by the seed; `after` waits for a fault, a fault's end or a mark.
struct Moment {
  enum class Kind { at, after_fault, after_fault_end, after_mark };  // NOLINT(performance-enum-size)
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
  varies_links,    ///< some of the links are impaired or cut at random times while the step lasts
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
  /// alter, forge: the field that is changed, and its new value. By default, both are random.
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
  static constexpr VerbEffect effect = VerbEffect::varies_links;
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

}  // namespace netsplit
