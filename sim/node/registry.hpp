#pragma once
// Describes each protocol to a product that knows none of them: names, parameters, ports, services, and how
// to make a population of it. The registry is generated from the folders in sim/protocols/.

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/node/advice.hpp"
#include "sim/node/answer.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/cause_context.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/observe.hpp"
#include "sim/node/pairs.hpp"
#include "sim/node/parcel.hpp"
#include "sim/node/population.hpp"
#include "sim/node/read_function.hpp"
#include "sim/node/remoting.hpp"
#include "sim/node/traits.hpp"
#include "sim/node/views.hpp"

namespace netsplit {

class AnyStrategy;
class Badge;

struct MessageInfo {
  std::string name;
  std::vector<FieldInfo> fields;
  /// Gives one field of a stored message another value. Empty if it declares no fields.
  std::function<void(BodyId, std::size_t field, const FieldValue&, std::uint64_t seed, Bodies&)> change{};
  /// The parcel that it carries; null if it carries none.
  ParcelIn parcel = nullptr;
  /// What it is in Spanish, as SpanishNoun reads it: "un latido|latidos". Empty: the name there too.
  std::string_view spanish{};
  /// Names of the messages that it answers; empty if it is no answer.
  std::vector<std::string> answers{};
  /// Lists the content of a message whose fields are not declared. May be null.
  std::vector<std::pair<std::string, Value>> (*content)(const void* body) = nullptr;
  RemoteStream remote_stream = RemoteStream::none;
  /// Without it, a message is routine if it answers another one.
  std::optional<MessageLook> look{};
};

/// The totals that each holding brings, in this order.
enum class HoldingTotal : std::uint8_t { held, doubles, unheld, most };
inline constexpr std::size_t kHoldingTotals = 4;

struct PortInfo {
  std::string name;
  std::vector<MessageInfo> messages;
  /// Of a served one: another protocol of the stack may serve it instead.
  bool gives_way = false;
};

struct CommandInfo {
  std::string name;
  Text help;
  std::vector<FieldInfo> fields;
  /// Makes the struct from values, stores it among the bodies.
  std::function<BodyId(const FieldValues&, std::uint64_t seed, Bodies&)> store;
  /// What a node does on this command, with gaps as in a mark: "{node} writes {text}". May be empty.
  Text says{};
};

struct MarkInfo {
  std::string name;
  /// A sentence with {field} in it; {node} is the node.
  Text says;
  Text because;
  /// The name of the mark that such a one follows from: at the same node or, if it heard a message, at the
  /// sender. Empty where the event itself tells.
  std::string comes_of;
  std::vector<FieldInfo> fields;
  /// False if the mark says so: then runs keep the fingerprint that they had before there was such a mark.
  bool in_fingerprint = true;
  /// Its name in Spanish; empty: the name there too.
  std::string_view spanish{};
  /// Its sentence tells already from whom the node heard: that it heard a message is no reason to add.
  bool says_what_it_heard = false;
  /// The marks whose state this one ends, as "restore" ends "suspect", or several: "suspect, faulty". It is
  /// no reason for what went on until then.
  std::string ends{};
  /// Its `because` already names the messages that did not arrive, so a report only adds their fate.
  bool names_missing_messages = false;
  /// The warning of a run that has this mark, with the fix. May be empty.
  Text warning{};
  /// The states that the node's decision or wait keeps from coming. See read_withheld().
  std::string withholds{};
  /// The protocol's parameters that the mark's rule reads, separated by commas. `why` tries them first.
  std::string settings{};
  std::optional<MarkLook> look{};
};

struct ServiceInfo {
  std::string name;
  std::vector<std::string> requests;
  std::vector<std::string> indications;
};

struct ProtocolInfo {
  // In one place only, or each protocol would have its own.
  ProtocolInfo();
  ProtocolInfo(const ProtocolInfo&);
  ProtocolInfo(ProtocolInfo&&) noexcept;
  ProtocolInfo& operator=(const ProtocolInfo&);
  ProtocolInfo& operator=(ProtocolInfo&&) noexcept;
  ~ProtocolInfo();

  std::string name;
  Text about;
  std::vector<Guarantee> guarantees;
  std::vector<Property> properties;
  std::vector<PairPropertyInfo> pair_properties;
  std::vector<Measure> measures;
  std::vector<Total> totals;
  std::vector<Need> needs;
  /// Names and texts of its own that others only point at.
  std::vector<std::shared_ptr<const std::string>> texts;
  /// Where among `totals` those of its holdings begin.
  std::size_t first_holding_total = 0;
  std::size_t total_of(std::size_t holding, HoldingTotal total) const {
    return first_holding_total + holding * kHoldingTotals + static_cast<std::size_t>(total);
  }
  std::vector<FieldInfo> parameters;
  std::vector<CommandInfo> commands;
  std::vector<MarkInfo> marks;
  std::vector<ObservationInfo> observations;
  std::vector<ViewInfo> views;
  std::vector<PortInfo> serves, calls;
  std::vector<ServiceInfo> provides, uses;
  /// The first of `uses` that must be there; the rest are optional.
  std::size_t required_uses = 0;
  /// Names, by position in the protocol's own lists.
  std::vector<std::string> given, heard, handled, asked, timers, operations;
  /// The parcels in what it gives and asks; null where there is none.
  std::vector<ParcelIn> given_parcels, asked_parcels;
  /// The kind of history its operations belong to ("register"), or empty.
  std::string history;
  /// What people read in Spanish as the history's name, and as those of `operations`, all in the plural:
  /// "peticiones". Empty: the names there too.
  std::string spanish_history;
  std::vector<std::string> spanish_operations;
  /// A node may go down by what it does (Context::exit), without any fault.
  bool may_exit = false;
  /// It has an on_stop.
  bool has_last_word = false;
  /// It has an on_process_ended.
  bool supervises = false;
  /// Its on_leave may call Context::delay_exit().
  bool may_delay_exit = false;
  /// It models what happens when its node returns under a new name.
  bool depends_on_name = false;
  /// Its group is a store that other protocols only use. The main report leaves out the group's routine.
  bool is_supporting = false;
  /// Formats of the real world in which a node can answer about itself; and the answer, from the object that
  /// `observations` read. Empty if there are none.
  std::vector<std::string> answers;
  ReadFunction<AnswerTree, const AnswerNaming&> answer;
  /// Says in sentences what cannot be right about parameters (a struct that `parameters` read); may be empty.
  ReadFunction<std::vector<UserText>, const Surroundings&> advise;
  /// The same of parameters with which nothing can ever work: errors of the scenario, with their remedy.
  ReadFunction<std::vector<UserText>, const Surroundings&> refuse;
  /// How the protocol reacts to faults with these parameters; may be empty.
  ReadFunction<Reaction> reaction;
  /// Estimates the bytes that its nodes keep of each other; empty if that does not grow with pairs of nodes.
  ReadFunction<std::uint64_t, const Surroundings&> memory;
  std::function<std::unique_ptr<Population>(const PopulationSetup&)> make;
  /// Fills the badge that lessons draw beside a node, from the object that `observations` read. May be null.
  void (*badge)(const void*, Badge&) = nullptr;
  /// Why the protocol cannot work with the other nodes of the scenario. May be empty.
  ReadFunction<std::vector<Mismatch>, const Surroundings&> mismatches;
  /// Empty unless the protocol forms a cluster.
  FormedWhen formed;
  /// See Context::meet_limit().
  std::span<const Text> model_limits;
  /// Other words for it, for errors and search. Separated by commas, the most fitting first.
  std::string_view synonyms;
  /// The real programs that it models, separated by commas. docs/trust/validation.md has a row for each.
  std::string_view real_programs;
  /// The protocol that errors propose below it, if several provide a service that it needs. May be empty.
  std::string_view usual_provider;
  /// The real system's file that `review` reads, such as "patroni.yml". May be empty. In a scenario with this
  /// protocol, `why` changes only parameters that are `reviewed()`, or that a line of its answer names.
  std::string_view settings_file;
  Appearance appearance;
  std::span<const causes::Resource> resources;
  std::span<const causes::Stored> stored;
  std::span<const causes::Deadline> deadlines;
  /// The timers that end work, as positions in `timers`. A pause delays them by its length.
  std::vector<std::uint8_t> work_timers;
  std::vector<Invariant> invariants;
  /// Returns the remoting that these parameters turn on for the whole stack, if any. May be empty.
  ReadFunction<std::optional<RemotingSettings>> remoting;
  /// The address of its kProtocolTag. Null for a program in another language.
  const void* tag = nullptr;
  std::optional<MainResult> main_result;
  /// Reads the object that `observations` read. Returns nothing for a node that is not a primary. May be
  /// null.
  std::optional<KeptWrites> (*kept_writes)(const void*) = nullptr;
  /// The same for a store without a primary. May be null.
  HeldValues (*held_values)(const void*) = nullptr;
  /// One check judges all of its nodes together, so they always form one system.
  bool has_check = false;
};

/// Whether a list of ports or services has one of this name.
template <class Named>
bool has_name(const std::vector<Named>& all, std::string_view name) {
  for (const Named& one : all)
    if (one.name == name) return true;
  return false;
}

/// Thrown by a registry that has only a part of the protocols, if it is asked for another one. It is no
/// std::exception: only the program with such a registry can handle it.
struct ProtocolLeftOut {};

/// A protocol or strategy that runs in a process of the user. The process lives as long as a copy does.
struct LoadedProgram {
  /// `name` is that of its protocol or strategy.
  std::string name, command;
  std::vector<std::string> files;
  /// Covers the declaration, the arguments and the content of the files.
  std::uint64_t hash = 0;
  /// Whether a scenario has used it.
  std::function<bool()> is_used;
  /// Null for a strategy.
  std::shared_ptr<const ProtocolInfo> protocol{};
  /// Null for a protocol.
  std::shared_ptr<const AnyStrategy> strategy{};
  bool replaces_shipped = false;
  /// For a strategy: the resolver that offers it, and all strategies that were started with it.
  std::shared_ptr<const ProtocolInfo> resolver{};
};

using LoadedPrograms = std::vector<LoadedProgram>;

/// Returns the flags for a printed command: " --program 'python3 mine.py'". Empty without programs.
std::string program_flags(const LoadedPrograms& programs);

class Registry {
 public:
  using Protocols = std::vector<std::shared_ptr<const ProtocolInfo>>;

  void add(ProtocolInfo info);
  /// Calls `describe` only when the protocol is first asked for. A run then touches the code and the
  /// declarations of its own protocols alone. Requires the name that `describe` gives.
  void add_lazily(std::string name, ProtocolInfo (*describe)());
  /// Adds a user's protocol. It replaces a shipped one of the same name.
  void add_own(ProtocolInfo info);
  /// Each program's protocol replaces the protocol of its name.
  void add_programs(const LoadedPrograms& programs);
  const LoadedPrograms& programs() const { return programs_; }
  /// There is a protocol of this name, and this program does not have it.
  void leave_out(std::string name);
  /// Null if there is none of that name. Throws ProtocolLeftOut.
  std::shared_ptr<const ProtocolInfo> find(std::string_view name) const;
  /// Throws ProtocolLeftOut.
  const std::vector<std::shared_ptr<const ProtocolInfo>>& all() const;
  /// In alphabetical order, those that are left out too.
  std::vector<std::string> names() const;
  /// The protocols that have this word as a synonym, the most fitting first. Throws ProtocolLeftOut.
  Protocols called(std::string_view word) const;
  bool is_complete() const { return left_out_.empty(); }

 private:
  struct Lazy {
    std::string name;
    ProtocolInfo (*describe)();
    /// In `protocols_`.
    std::size_t position;
  };
  /// Requires the lock.
  const std::shared_ptr<const ProtocolInfo>& described(const Lazy& lazy) const;
  /// Describes all protocols, so that entries of `protocols_` may be replaced or removed.
  void end_laziness();

  /// An entry is null until its Lazy is described.
  mutable Protocols protocols_;
  std::vector<Lazy> lazy_;
  /// Several threads may read one registry.
  std::shared_ptr<std::mutex> lock_ = std::make_shared<std::mutex>();
  std::vector<std::string> left_out_;
  LoadedPrograms programs_;
};

/// All protocols of sim/protocols/, by folder name. Generated by the build.
Registry make_registry();
/// The same, with these programs.
Registry registry_with(const LoadedPrograms& programs);

}  // namespace netsplit
