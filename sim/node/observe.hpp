#pragma once
// Declares what can be seen of a node from outside without touching it: the fields that claims, samples and
// windows read. A protocol or a service declares them once:
//
//   static void observe(Observed<Register>& o) {
//     o.flag("primary", [](const Register& r) { return r.is_primary(); }, {"…", "…"});
//   }

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/base/value.hpp"
#include "sim/node/read_function.hpp"

namespace netsplit {

/// Says which belief about others a field of nodes holds, so that windows and tables can put the beliefs of
/// all nodes side by side whatever protocols hold them.
enum class Belief {
  none,
  together,      ///< these and I are the group: members of my cluster
  failed,        ///< these are gone, or I cannot reach them
  watched,       ///< of these I would know whether they are gone; beside failed, where nothing tells who is
                 ///< together
  leader,        ///< I follow this one; empty: nobody
  connected,     ///< I have a connection with each of these
  disconnected,  ///< I had a connection with each of these, and have lost it
  doubted,       ///< I suspect these, but still count them as members
};

/// A declared field: how to read it from the object that a population hands out for a node.
struct ObservationInfo {
  std::string name;
  ValueType type = ValueType::flag;
  Unit unit = Unit::none;
  Text help;
  ReadFunction<Value> read;
  Belief belief = Belief::none;
  /// Reads a flag or a number without wrapping it in a Value. May be empty.
  ReadFunction<std::int64_t> number{};
  /// Finds the set that the object keeps, for a field of nodes. Empty if the object keeps none.
  ReadFunction<const NodeSet*> nodes{};
  /// The words that it may hold, where they are declared; empty: any text.
  std::vector<std::string_view> words{};
  /// Of a flag: its name in Spanish; empty: the name there too.
  std::string_view spanish{};
  /// Only the equality of two values has a meaning.
  bool is_digest = false;
};

/// Refines the flag just declared.
class FlagRefinement {
 public:
  explicit FlagRefinement(ObservationInfo& info) : info_(&info) {}
  /// What reports and pictures in Spanish call it.
  void spanish(std::string_view name) { info_->spanish = name; }

 private:
  ObservationInfo* info_;
};

/// The part of a declaration that does not depend on the object, so that it is compiled once and not with
/// each protocol.
class ObservationList {
 public:
  ObservationList();
  ObservationList(const ObservationList&) = delete;
  ObservationList& operator=(const ObservationList&) = delete;
  ~ObservationList();

  std::vector<ObservationInfo> take();

 protected:
  static std::int64_t number_of_flag(bool flag) { return flag ? 1 : 0; }
  static const NodeSet* address_of(const NodeSet& nodes) { return &nodes; }

  /// `type` is flag or number.
  ObservationInfo& add_number(ValueType type, Unit unit, std::string_view name, const Text& help,
                              ReadFunction<std::int64_t> number);
  void add_kept_nodes(std::string_view name, const Text& help, ReadFunction<const NodeSet*> nodes,
                      Belief belief);
  void add_nodes(std::string_view name, const Text& help, ReadFunction<Value> read, Belief belief);
  void add_word(std::string_view name, const Text& help, ReadFunction<Value> read,
                std::span<const std::string_view> words);

 private:
  ObservationInfo& add(ValueType type, Unit unit, std::string_view name, const Text& help,
                       ReadFunction<Value> read);

  std::vector<ObservationInfo> declared_;
};

template <class T>
class Observed : public ObservationList {
 public:
  /// read(const T&) -> bool
  template <class F>
  FlagRefinement flag(std::string_view name, F read, Text help) {
    return FlagRefinement(add_number(ValueType::flag, Unit::none, name, help,
                                     ReadFunction<std::int64_t>::of<T, &number_of_flag>(read)));
  }
  /// read(const T&) -> integer, in the base unit of `unit`
  template <class F>
  void number(std::string_view name, F read, Text help, Unit unit = Unit::none) {
    add_number(ValueType::number, unit, name, help, ReadFunction<std::int64_t>::of<T>(read));
  }
  /// A number that is equal on nodes with equal data. Diagrams show "same" or "differs" instead.
  template <class F>
  void digest(std::string_view name, F read, Text help) {
    add_number(ValueType::number, Unit::none, name, help, ReadFunction<std::int64_t>::of<T>(read)).is_digest =
        true;
  }
  /// read(const T&) -> NodeSet, or const NodeSet& of one that the object keeps: then nobody has to copy it.
  template <class F>
  void nodes(std::string_view name, F read, Text help, Belief belief = Belief::none) {
    if constexpr (std::is_same_v<std::invoke_result_t<const F&, const T&>, const NodeSet&>)
      add_kept_nodes(name, help, ReadFunction<const NodeSet*>::of<T, &address_of>(read), belief);
    else add_nodes(name, help, ReadFunction<Value>::of<T, &Value::set>(read), belief);
  }
  /// read(const T&) -> string_view
  template <class F>
  void word(std::string_view name, F read, Text help) {
    add_word(name, help, ReadFunction<Value>::of<T, &Value::text>(read), {});
  }
  /// The same of a field that holds no other words than these: a claim about another one is an error.
  template <class F, std::size_t n>
  void word(std::string_view name, F read, const std::string_view (&words)[n], Text help) {
    add_word(name, help, ReadFunction<Value>::of<T, &Value::text>(read), words);
  }
};

template <class T>
concept Observable = requires(Observed<T>& o) { T::observe(o); };

template <class T>
std::vector<ObservationInfo> observations_of() {
  if constexpr (Observable<T>) {
    Observed<T> o;
    T::observe(o);
    return o.take();
  } else {
    return {};
  }
}

/// Finds the part of an object that the functions of a declaration take: that of a service in its provider.
using PartOf = const void* (*)(const void*);
/// Adds the fields of a part to those of the whole.
void add_observations_of_part(std::vector<ObservationInfo> of_part, PartOf part,
                              std::vector<ObservationInfo>& all);

}  // namespace netsplit
