#pragma once
// Advice that a protocol gives on its timing before anything runs: parameters that cannot be right where it
// stands, and how long it takes to react to a fault.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/node/fields.hpp"

namespace netsplit {

/// Its address identifies the type P.
template <class P>
inline constexpr char kProtocolTag = 0;

struct ProtocolInfo;

/// A reason why a model cannot work. netsplit refuses the scenario, unless it has the mismatch on purpose.
/// Both texts begin in lower case and have no full stop.
struct Mismatch {
  UserText what, remedy;
};

/// "what; remedy", as `advise` returns it.
inline UserText with_remedy(const UserText& what, const UserText& remedy) {
  return remedy.empty() ? what : UserText{what.en + "; " + remedy.en, what.es + "; " + remedy.es};
}

/// The value of a field that declares a NodeUse.
struct NamedNodes {
  const FieldInfo* field = nullptr;
  NodeSet nodes;
};
/// Also looks into choices and lists.
std::vector<NamedNodes> named_nodes(const std::vector<FieldInfo>& fields, const FieldValues& values,
                                    std::uint64_t seed);

/// The parameters that a scenario gives to all of its nodes.
class Deployment {
 public:
  /// The parameters of protocol P at that node. Null if the node does not run P.
  template <class P>
  const typename P::Config* config(NodeId node) const {
    if (is_replaced(node, P::name, &kProtocolTag<P>)) return nullptr;
    return static_cast<const typename P::Config*>(parameters(node, P::name));
  }
  /// Whether a protocol at that node serves the port of that name.
  virtual bool serves(NodeId node, std::string_view port) const = 0;
  virtual const std::string& name(NodeId node) const = 0;
  /// The hosts on which the nodes of this node's group run. Empty if the scenario names none.
  virtual const std::vector<std::string>& hosts(NodeId node) const = 0;
  /// The first node of each group. The nodes of a group have the same parameters.
  virtual std::vector<NodeId> groups() const = 0;

  struct Layer {
    const ProtocolInfo* protocol = nullptr;
    std::vector<NamedNodes> named;
  };
  /// The stack of a node, from the bottom up.
  virtual std::span<const Layer> layers(NodeId /*node*/) const { return {}; }
  /// Whether the node is absent, and no step starts it.
  virtual bool never_starts(NodeId /*node*/) const { return false; }
  /// The number of nodes that serve the port of that name. 0 if it is not known.
  virtual std::size_t nodes_serving(std::string_view /*port*/) const { return 0; }
  bool runs(NodeId node, std::string_view protocol) const;
  /// Whether a protocol at that node uses the service of that name.
  bool uses(NodeId node, std::string_view service) const;

 protected:
  virtual const void* parameters(NodeId node, std::string_view protocol) const = 0;
  /// Whether the node's protocol of that name has another tag, as a user's replacement has.
  virtual bool is_replaced(NodeId /*node*/, std::string_view /*protocol*/, const void* /*tag*/) const {
    return false;
  }
  ~Deployment() = default;
};

/// Where a protocol is to run.
struct Surroundings {
  /// Nodes that run it, and those of them that are there from the start.
  std::uint32_t nodes = 0, at_start = 0;
  /// Some nodes are further from each other than others, as far as the scenario says.
  bool has_distances = true;
  /// Only `advise`, `refuse` and `mismatches` get these: the other nodes, and the nodes of the group that is
  /// checked.
  const Deployment* deployment = nullptr;
  NodeId first = kNobody;
  std::uint32_t count = 0;
};

/// How a protocol reacts when nodes or lines fail.
struct Reaction {
  /// The value of a field while nothing has failed.
  enum class Calm : std::uint8_t { no, yes, nobody, everybody };
  struct Shown {
    /// The field of whatever layer of the stack declares it, or `up`.
    std::string_view field;
    Calm calm = Calm::no;
    /// How long after the reaction, at most.
    Duration later{0};
  };
  /// Until this protocol has reacted, after those below it have: at most, while lines are as usual.
  Duration within{0};
  /// Where the reaction can be seen.
  std::vector<Shown> shown{};
  /// The longest time from the reaction until the protocol's last timeout has acted.
  Duration afterwards{0};
};

}  // namespace netsplit
