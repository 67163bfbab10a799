#pragma once
// Reads the operations and values in conformance cases for replicated data types.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/shared.hpp"
#include "sim/clusters/case_json.hpp"
#include "sim/protocols/crdt/flag.hpp"
#include "sim/protocols/crdt/g_counter.hpp"
#include "sim/protocols/crdt/g_set.hpp"
#include "sim/protocols/crdt/lww_map.hpp"
#include "sim/protocols/crdt/or_multi_map.hpp"
#include "sim/protocols/crdt/or_set.hpp"
#include "sim/protocols/crdt/pn_counter.hpp"
#include "sim/protocols/crdt/pn_counter_map.hpp"

namespace netsplit::clusters::crdt_cases {

/// All nodes of a case share one process: one version counter, and one clock that advances with each write.
struct Process {
  crdt::VersionCounter versions;
  std::int64_t now = 0;
};

/// An operation: ["add", "n1", "a"].
class Operation {
 public:
  /// Reads the list from its `first` word on.
  explicit Operation(const CaseJson& json, std::size_t first = 0);
  /// For a list without the operation's name: ["n1", "a"]. The arguments are still numbered from 1.
  Operation(std::string_view name, const CaseJson& json);

  std::string name() const { return name_.empty() ? at(0).text() : name_; }
  /// Returns word `i`. Fails the case if the list is too short.
  const CaseJson& at(std::size_t i) const;
  UniqueAddress node(std::size_t i) const;
  Label label(std::size_t i) const;
  std::int64_t number(std::size_t i) const { return at(i).integer(); }
  /// Returns the words from `first` on as a separate operation.
  Operation from(std::size_t first) const { return Operation(json_, first_ + first); }

 private:
  CaseJson json_;
  std::size_t first_;
  std::vector<CaseJson> words_;
  std::string name_;
};

/// Converts a name of at most four bytes to an address. Addresses sort in the same order as their names.
UniqueAddress node_of(const CaseJson& name);
UniqueAddress node_named(const std::string& name, const CaseJson& place);
std::string name_of(const UniqueAddress& node);
/// Reads a string or an integer.
Label label_of(const CaseJson& value);

/// Thrown for an operation that a type refuses.
struct Refused : BadCase {};

class Map;
using Register = crdt::LWWRegister<Label>;
using RegisterMap = crdt::LWWMap<Label, Label>;
using CounterMap = crdt::PNCounterMap<Label>;
template <crdt::MapDeltas kDeltas>
using MultiMap = crdt::ORMultiMap<Label, Label, kDeltas>;

/// A map's value, of any type.
struct AnyValue {
  std::variant<crdt::Flag, crdt::GCounter, crdt::PNCounter, crdt::GSet<Label>, crdt::ORSet<Label>, Register,
               RegisterMap, CounterMap, MultiMap<crdt::MapDeltas::of_values>, Shared<Map>>
      what;

  /// Throws NotCovered if the two values have different types.
  void merge(const AnyValue& other);
  void reset_delta();
  bool has_history() const { return std::holds_alternative<crdt::ORSet<Label>>(what); }
  std::uint64_t digest() const;
  friend bool operator==(const AnyValue&, const AnyValue&) = default;
};

/// An ORMap that can be nested in another ORMap.
class Map : public crdt::ORMap<Label, AnyValue> {};

// Each function applies one operation. It throws NotCovered if the type has no operation of that name, and
// Refused if the type rejects it.
void change(crdt::Flag& flag, const Operation& op, Process& process);
void change(crdt::GCounter& counter, const Operation& op, Process& process);
void change(crdt::PNCounter& counter, const Operation& op, Process& process);
void change(crdt::GSet<Label>& set, const Operation& op, Process& process);
void change(crdt::ORSet<Label>& set, const Operation& op, Process& process);
void change(Register& value, const Operation& op, Process& process);
void change(RegisterMap& map, const Operation& op, Process& process);
void change(CounterMap& map, const Operation& op, Process& process);
void change(MultiMap<crdt::MapDeltas::of_values>& map, const Operation& op, Process& process);
void change(MultiMap<crdt::MapDeltas::of_changes>& map, const Operation& op, Process& process);
void change(Map& map, const Operation& op, Process& process);
void change(AnyValue& value, const Operation& op, Process& process);

/// Returns the empty value of a type such as "orset".
AnyValue empty_value(std::string_view type);
/// Reads an object with a type and the operations that make the value, without their names:
/// {"orset": [["n1", "A"]]}, {"gcounter": [["n1", 3]]}, {"ormap": [["n1", "key", {"gset": ["A"]}]]}.
/// A GSet is a list of its elements, {"gset": ["A"]}, a Flag is {"flag": true}, an LWWRegister has one write,
/// {"lww_register": ["n1", "A"]}. {} is the empty value of every other type: {"gcounter": {}}.
AnyValue value_of(const CaseJson& json, Process& process);

}  // namespace netsplit::clusters::crdt_cases
