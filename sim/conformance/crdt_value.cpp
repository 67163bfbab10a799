#include "sim/conformance/crdt_value.hpp"

#include <fmt/format.h>

#include <type_traits>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/clusters/sentences.hpp"

namespace netsplit::clusters::crdt_cases {
namespace {

constexpr std::size_t kNodeLetters = 4;
constexpr Text kTooLong{"{0} is too long here: at most {1} bytes",
                        "{0} es demasiado largo aquí: como mucho {1} bytes"};
constexpr Text kTooFew{"this list is too short for what it says",
                       "esta lista es demasiado corta para lo que dice"};
constexpr Text kGrowsOnly{"a GCounter only grows", "un GCounter solo crece"};
constexpr Text kOneType{"an object with one type is wanted here: {{\"gset\": [\"tea\"]}}",
                        "aquí se espera un objeto con un solo tipo: {{\"gset\": [\"tea\"]}}"};

/// The operation that the values of a type are written with, without its name.
std::string_view operation_of(std::string_view type) {
  if (type == "gcounter" || type == "pncounter" || type == "pncounter_map") return "inc";
  if (type == "orset") return "add";
  return type == "ormultimap" ? "bind" : "put";
}

}  // namespace

Operation::Operation(const CaseJson& json, std::size_t first)
    : json_(json), first_(first), words_(json.items()) {}

Operation::Operation(std::string_view name, const CaseJson& json) : Operation(json) { name_ = name; }

const CaseJson& Operation::at(std::size_t i) const {
  const std::size_t place = first_ + i - (name_.empty() ? 0 : 1);
  if (place >= words_.size()) json_.fail(say(kTooFew));
  return words_[place];
}
UniqueAddress Operation::node(std::size_t i) const { return node_of(at(i)); }
Label Operation::label(std::size_t i) const { return label_of(at(i)); }

UniqueAddress node_of(const CaseJson& name) { return node_named(name.text(), name); }

UniqueAddress node_named(const std::string& name, const CaseJson& place) {
  if (name.size() > kNodeLetters) place.fail(say(kTooLong, shown(name), kNodeLetters));
  std::uint32_t number = 0;
  for (std::size_t i = 0; i < kNodeLetters; ++i)
    number = number << 8 | (i < name.size() ? static_cast<unsigned char>(name[i]) : 0U);
  return {.node = NodeId{number}};
}

std::string name_of(const UniqueAddress& node) {
  std::string name;
  for (std::uint32_t rest = node.node.value; rest != 0; rest <<= 8) name += static_cast<char>(rest >> 24);
  return name;
}

Label label_of(const CaseJson& value) {
  const std::string text = value.json().is_integer() ? fmt::format("{}", value.integer()) : value.text();
  if (text.size() > Label::kMostLetters) value.fail(say(kTooLong, shown(text), Label::kMostLetters));
  return Label(text);
}

namespace {

template <class T>
T& plain(T& value) {
  return value;
}
Map& plain(Shared<Map>& map) { return map.edit(); }
template <class T>
const T& plain(const T& value) {
  return value;  // NOLINT(bugprone-return-const-ref-from-parameter): it is read where it lies.
}
const Map& plain(const Shared<Map>& map) { return *map; }

}  // namespace

void AnyValue::merge(const AnyValue& other) {
  std::visit(
      [&other](auto& mine) {
        const auto* theirs = std::get_if<std::decay_t<decltype(mine)>>(&other.what);
        if (theirs == nullptr) throw NotCovered{"merge of two types"};
        plain(mine).merge(plain(*theirs));
      },
      what);
}
void AnyValue::reset_delta() {
  std::visit([](auto& value) { plain(value).reset_delta(); }, what);
}
std::uint64_t AnyValue::digest() const {
  return combine(what.index(), std::visit([](const auto& value) { return plain(value).digest(); }, what));
}

void change(crdt::Flag& flag, const Operation& op, Process&) {
  if (op.name() != "on") throw NotCovered{op.name()};
  flag.switch_on();
}

void change(crdt::GCounter& counter, const Operation& op, Process&) {
  if (op.name() != "inc") throw NotCovered{op.name()};
  if (op.number(2) < 0) throw Refused{{op.at(2).json().place(), say(kGrowsOnly)}};
  counter.increment(op.node(1), static_cast<std::uint64_t>(op.number(2)));
}

void change(crdt::PNCounter& counter, const Operation& op, Process&) {
  if (op.name() == "inc") counter.increment(op.node(1), op.number(2));
  else if (op.name() == "dec") counter.decrement(op.node(1), op.number(2));
  else throw NotCovered{op.name()};
}

void change(crdt::GSet<Label>& set, const Operation& op, Process&) {
  if (op.name() != "add") throw NotCovered{op.name()};
  set.add(op.label(1));
}

void change(crdt::ORSet<Label>& set, const Operation& op, Process& process) {
  if (op.name() == "add") set.add(op.node(1), process.versions, op.label(2));
  else if (op.name() == "remove") set.remove(op.node(1), op.label(2));
  else if (op.name() == "clear") set.clear();
  else throw NotCovered{op.name()};
}

void change(Register& value, const Operation& op, Process& process) {
  if (op.name() != "assign") throw NotCovered{op.name()};
  value.assign(op.node(1), op.label(2), ++process.now);
}

void change(RegisterMap& map, const Operation& op, Process& process) {
  if (op.name() == "put") map.put(op.node(1), process.versions, op.label(2), op.label(3), ++process.now);
  else if (op.name() == "remove") map.remove(op.node(1), op.label(2));
  else throw NotCovered{op.name()};
}

void change(CounterMap& map, const Operation& op, Process& process) {
  if (op.name() == "inc") map.increment(op.node(1), process.versions, op.label(2), op.number(3));
  else if (op.name() == "dec") map.decrement(op.node(1), process.versions, op.label(2), op.number(3));
  else if (op.name() == "remove") map.remove(op.node(1), op.label(2));
  else throw NotCovered{op.name()};
}

namespace {

template <crdt::MapDeltas kDeltas>
void change_sets(MultiMap<kDeltas>& map, const Operation& op, Process& process) {
  const UniqueAddress node = op.node(1);
  const Label key = op.label(2);
  if (op.name() == "put") {
    std::vector<Label> elements;
    for (const CaseJson& element : op.at(3).items()) elements.push_back(label_of(element));
    map.put(node, process.versions, key, elements);
  } else if (op.name() == "remove") {
    map.remove(node, process.versions, key);
  } else if (op.name() == "bind") {
    map.bind(node, process.versions, key, op.label(3));
  } else if (op.name() == "unbind") {
    map.unbind(node, process.versions, key, op.label(3));
  } else if (op.name() == "rebind") {
    map.rebind(node, process.versions, key, op.label(3), op.label(4));
  } else {
    throw NotCovered{op.name()};
  }
}

}  // namespace

void change(MultiMap<crdt::MapDeltas::of_values>& map, const Operation& op, Process& process) {
  change_sets(map, op, process);
}
void change(MultiMap<crdt::MapDeltas::of_changes>& map, const Operation& op, Process& process) {
  change_sets(map, op, process);
}

void change(Map& map, const Operation& op, Process& process) {
  if (op.name() == "put") {
    map.put(op.node(1), process.versions, op.label(2), value_of(op.at(3), process));
  } else if (op.name() == "update") {
    const CaseJson& initial = op.at(3);
    map.update(op.node(1), process.versions, op.label(2),
               initial.json().is_object() ? value_of(initial, process) : empty_value(initial.text()),
               [&](AnyValue& value) { change(value, op.from(4), process); });
  } else if (op.name() == "remove") {
    map.remove(op.node(1), op.label(2));
  } else {
    throw NotCovered{op.name()};
  }
}

void change(AnyValue& value, const Operation& op, Process& process) {
  std::visit([&](auto& what) { change(plain(what), op, process); }, value.what);
}

AnyValue empty_value(std::string_view type) {
  if (type == "flag") return {crdt::Flag()};
  if (type == "gcounter") return {crdt::GCounter()};
  if (type == "pncounter") return {crdt::PNCounter()};
  if (type == "gset") return {crdt::GSet<Label>()};
  if (type == "orset") return {crdt::ORSet<Label>()};
  if (type == "pncounter_map") return {CounterMap()};
  if (type == "lww_map") return {RegisterMap()};
  if (type == "ormultimap") return {MultiMap<crdt::MapDeltas::of_values>()};
  if (type == "ormap") return {Shared<Map>()};
  throw NotCovered{std::string(type)};
}

AnyValue value_of(const CaseJson& json, Process& process) {
  const std::vector<CaseJson::Named> types = json.members();
  if (types.size() != 1) json.fail(say(kOneType));
  const auto& [type, content] = types.front();
  if (type == "lww_register") {
    const Operation write("assign", content);
    return {Register(write.node(1), write.label(2), ++process.now)};
  }
  AnyValue value = empty_value(type);
  if (content.json().is_object() && content.members().empty()) return value;
  if (auto* const flag = std::get_if<crdt::Flag>(&value.what)) {
    if (content.flag()) flag->switch_on();
    return value;
  }
  if (auto* const set = std::get_if<crdt::GSet<Label>>(&value.what)) {
    for (const CaseJson& element : content.items()) set->add(label_of(element));
    return value;
  }
  for (const CaseJson& words : content.items()) change(value, Operation(operation_of(type), words), process);
  return value;
}

}  // namespace netsplit::clusters::crdt_cases
