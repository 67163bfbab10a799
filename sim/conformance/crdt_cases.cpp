// Cases of replicated types: small programs that make values of one another and look at them.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/sentences.hpp"
#include "sim/conformance/cases.hpp"
#include "sim/conformance/crdt_value.hpp"

namespace netsplit::clusters {
namespace crdt_cases {
namespace {

using crdt::MapDeltas;
using Texts = std::vector<std::string>;
using Entries = std::map<std::string, Texts>;

Texts in_order(Texts texts) {
  std::sort(texts.begin(), texts.end());
  return texts;
}

/// What a value shows, as texts: a set its elements, all others one.
template <class Value>
Texts texts_of(const Value& value) {
  if constexpr (requires { value.elements(); }) {
    Texts texts;
    for (const Label& element : value.elements()) texts.push_back(element.text());
    return in_order(std::move(texts));
  } else if constexpr (requires { value.is_on(); }) {
    return {value.is_on() ? "true" : "false"};
  } else if constexpr (requires { value.value().text(); }) {
    return {value.value().text()};
  } else {
    return {whole(value.value())};
  }
}
Texts texts_of(const AnyValue& value);
/// An entry of a map within a map: "pears: [3]".
std::string entry_text(const std::string& key, const Texts& value) {
  return fmt::format("{}: [{}]", key, fmt::join(value, ", "));
}
template <class Map>
Texts texts_of_map(const Map& map) {
  Texts texts;
  for (const auto& [key, value] : map.entries()) texts.push_back(entry_text(key.text(), texts_of(value)));
  return in_order(std::move(texts));
}
Texts texts_of(const AnyValue& value) {
  return std::visit(
      [](const auto& what) {
        if constexpr (requires { what->entries(); }) return texts_of_map(*what);
        else if constexpr (requires { what.entries(); }) return texts_of_map(what);
        else return texts_of(what);
      },
      value.what);
}
/// The same of what the case expects.
Texts expected_texts(const CaseJson& json) {
  if (json.json().is_object()) {
    Texts texts;
    for (const CaseJson::Named& entry : json.members())
      texts.push_back(entry_text(entry.name, expected_texts(entry.value)));
    return in_order(std::move(texts));
  }
  if (json.json().is_array()) {
    Texts texts;
    for (const CaseJson& item : json.items()) texts.push_back(label_of(item).text());
    return in_order(std::move(texts));
  }
  return {label_of(json).text()};
}

/// Counts of nodes: "n1=7".
Texts counts_of(const crdt::VersionVector& totals) {
  Texts texts;
  for (const auto& [node, count] : totals.counts())
    texts.push_back(fmt::format("{}={}", name_of(node), count));
  return texts;
}

void check_entries(const Entries& found, std::string_view what, const CaseJson& expected) {
  const auto texts_at = [&](const std::string& key) {
    const auto entry = found.find(key);
    return entry == found.end() ? Texts{} : entry->second;
  };
  Texts keys;
  for (const auto& [key, texts] : found) keys.push_back(key);
  if (what == "entries" || what == "has-entries") {
    Texts wanted;
    for (const CaseJson::Named& entry : expected.members()) {
      wanted.push_back(entry.name);
      check(entry.name, found.count(entry.name) != 0, true);
      check(entry.name, texts_at(entry.name), expected_texts(entry.value));
    }
    if (what == "entries") check(what, keys, in_order(std::move(wanted)));
  } else if (what == "has-keys" || what == "lacks") {
    for (const std::string& key : expected.texts()) check(key, found.count(key) != 0, what == "has-keys");
  } else if (what == "entry_flag") {
    const Operation entry(expected);
    check(what, texts_at(entry.at(0).text()), {entry.at(1).text()});
  } else {
    throw NotCovered{std::string(what)};
  }
}

void check_elements(const Texts& found, std::string_view what, const CaseJson& expected) {
  if (what == "is") return check(what, found, expected_texts(expected));
  if (what != "has" && what != "lacks") throw NotCovered{std::string(what)};
  for (const std::string& element : expected_texts(expected))
    check(element, std::binary_search(found.begin(), found.end(), element), what == "has");
}

/// Of a Flag or a counter.
template <class Value>
void check_value(const Value& value, std::string_view what, const CaseJson& expected) {
  if (what == "value") return check(what, texts_of(value), expected_texts(expected));
  if constexpr (requires { value.totals(); }) {
    if (what == "state") {
      Texts wanted;
      for (const CaseJson::Named& c : expected.members())
        wanted.push_back(fmt::format("{}={}", c.name, c.value.integer()));
      return check(what, counts_of(value.totals()), in_order(std::move(wanted)));
    }
  }
  if constexpr (requires { value.increments(); }) {
    const bool is_up = what.starts_with("increments");
    const crdt::VersionVector& totals = is_up ? value.increments() : value.decrements();
    if (what == "increments" || what == "decrements")
      return check(what, counts_of(totals), expected_texts(expected));
    if (what == "increments_sum" || what == "decrements_sum")
      return check(what, Texts{whole(crdt::sum_of(totals))}, expected_texts(expected));
  }
  throw NotCovered{std::string(what)};
}

template <class Value>
void look_at(const Value& value, std::string_view what, const CaseJson& expected) {
  if constexpr (requires { value.entries(); }) {
    Entries entries;
    for (const auto& [key, entry] : value.entries()) entries.emplace(key.text(), texts_of(entry));
    check_entries(entries, what, expected);
  } else if constexpr (requires { value.elements(); }) {
    check_elements(texts_of(value), what, expected);
  } else {
    check_value(value, what, expected);
  }
}

/// Values or deltas by their names in the program.
template <class T>
const T& named(const std::map<std::string, T>& all, const CaseJson& name) {
  const auto found = all.find(name.text());
  if (found == all.end()) name.fail(say(sentence::case_unknown_word, shown(name.text())));
  return found->second;
}

/// The values and deltas of one case, by their names.
template <class Value>
class Program {
 public:
  void run(const CaseJson& program) {
    for (const CaseJson& step : program.items()) {
      if (step.has("let")) let(step);
      else if (step.has("let_delta")) let_delta(step);
      else look(step);
    }
    // A refusal that the case does not expect is its result.
    if (!unexpected_.empty()) throw refused_.at(unexpected_.front());
  }

 private:
  void let(const CaseJson& step) {
    step.only({"let", "from", "do", "error"});
    const std::string& name = step.at("let").text();
    try {
      Value value = this->value(step.at("from"));
      for (const CaseJson& json : step.at("do").items()) apply(value, Operation(json));
      values_.insert_or_assign(name, std::move(value));
      refused_.erase(name);
    } catch (const Refused& refused) {
      refused_.insert_or_assign(name, refused);
      unexpected_.push_back(name);
    }
    if (const auto error = step.find("error")) check_refusal(name, *error);
  }

  void apply(Value& value, const Operation& op) {
    try {
      if (op.name() == "merge") value.merge(this->value(op.at(1)));
      else if (op.name() == "merge_delta") value.apply(this->value(op.at(1)).delta());
      else if (op.name() == "apply") value.apply(named(deltas_, op.at(1)));
      else if (op.name() == "reset_delta") value.reset_delta();
      else change(value, op, process_);
    } catch (const CheckFailed& failed) {
      throw Refused{{op.at(0).json().place(), failed.says()}};
    }
  }

  void let_delta(const CaseJson& step) {
    step.only({"let_delta", "joined_deltas_of"});
    typename Value::Delta delta;
    for (const CaseJson& name : step.at("joined_deltas_of").items()) delta.merge(value(name).delta());
    deltas_.insert_or_assign(step.at("let_delta").text(), std::move(delta));
  }

  void look(const CaseJson& step) {
    const CaseJson name = step.at("check");
    for (const CaseJson::Named& expected : step.members()) {
      if (expected.name == "check") continue;
      if (expected.name == "error") check_refusal(name.text(), expected.value);
      else if (expected.name == "same_as")
        check(fmt::format("{} same as {}", name.text(), expected.value.text()),
              value(name) == value(expected.value), true);
      else look_at(value(name), expected.name, expected.value);
    }
  }

  /// `expected`: true, false, or a text for true: what the reference implementation calls the error.
  void check_refusal(const std::string& name, const CaseJson& expected) {
    const bool wanted = expected.json().is_string() || expected.flag();
    const auto refused = refused_.find(name);
    if (!wanted && refused != refused_.end()) throw refused->second;
    check("error", refused != refused_.end(), wanted);
    std::erase(unexpected_, name);
  }

  const Value& value(const CaseJson& name) const {
    if (const auto refused = refused_.find(name.text()); refused != refused_.end()) throw refused->second;
    return named(values_, name);
  }

  Process process_;
  std::map<std::string, Value> values_ = {{"empty", Value()}};
  std::map<std::string, typename Value::Delta> deltas_;
  /// Why there is no value of a name, and the names of which the case has not said that it expects this.
  std::map<std::string, Refused> refused_;
  std::vector<std::string> unexpected_;
};

template <class Value>
void run_program(const CaseJson& program) {
  Program<Value>().run(program);
}

/// The case's own timestamps.
std::int64_t as_given(std::int64_t now, std::int64_t) { return now; }

void check_register(const Register& found, const CaseJson& expect) {
  expect.only({"value", "timestamp"});
  if (const auto value = expect.find("value")) check("value", found.value().text(), label_of(*value).text());
  if (const auto timestamp = expect.find("timestamp"))
    check("timestamp", whole(found.timestamp()), whole(timestamp->integer()));
}

/// Writes one value after the other, and merges each with the one before.
void write_in_a_row(const CaseJson& step) {
  step.only({"assign_then_merge_with_old_in_a_row", "node", "clock", "expect"});
  const auto clock = step.find("clock");
  if (clock && clock->text() != "reverse" && clock->text() != "default") throw NotCovered{clock->text()};
  const bool is_reverse = clock && clock->text() == "reverse";
  const crdt::LWWClock wins = is_reverse ? crdt::first_write_wins : crdt::last_write_wins;
  const UniqueAddress node = node_of(step.at("node"));
  std::optional<Register> value;
  std::int64_t now = 0;
  for (const CaseJson& next : step.at("assign_then_merge_with_old_in_a_row").items()) {
    ++now;
    if (!value) {
      value = Register(node, label_of(next), now, wins);
      continue;
    }
    const Register before = *value;
    value->assign(node, label_of(next), now, wins);
    value->merge(before);
  }
  if (value) check("value", value->value().text(), label_of(step.at("expect")).text());
}

void run_register(const CaseJson& program) {
  std::map<std::string, Register> values;
  for (const CaseJson& step : program.items()) {
    if (step.has("let")) {
      step.only({"let", "from", "node", "value", "timestamp"});
      const UniqueAddress node = node_of(step.at("node"));
      const Label value = label_of(step.at("value"));
      const std::int64_t timestamp = step.at("timestamp").integer();
      Register made(node, value, timestamp, as_given);
      if (const auto from = step.find("from")) {
        made = named(values, *from);
        made.assign(node, value, timestamp, as_given);
      }
      values.insert_or_assign(step.at("let").text(), made);
    } else if (step.has("merge")) {
      step.only({"merge", "both_ways", "expect"});
      const Operation pair(step.at("merge"));
      const Register &a = named(values, pair.at(0)), &b = named(values, pair.at(1));
      Register merged = a;
      merged.merge(b);
      check_register(merged, step.at("expect"));
      if (!step.has("both_ways") || !step.at("both_ways").flag()) continue;
      merged = b;
      merged.merge(a);
      check_register(merged, step.at("expect"));
    } else {
      write_in_a_row(step);
    }
  }
}

crdt::VersionVector versions_of(const CaseJson& json) {
  crdt::VersionVector versions;
  for (const CaseJson::Named& v : json.members())
    versions.raise(node_named(v.name, v.value), static_cast<std::uint64_t>(v.value.integer()));
  return versions;
}

/// Elements that one of two sets has, added to those that are settled.
void run_disjoint(const CaseJson& c) {
  if (c.at("kind").text() != "merge-disjoint-keys") throw NotCovered{c.at("kind").text()};
  std::map<std::string, crdt::VersionVector> dots;
  for (const CaseJson::Named& k : c.at("accumulated").members()) dots[k.name] = versions_of(k.value);
  const crdt::VersionVector seen = versions_of(c.at("other_version_vector"));
  for (const CaseJson::Named& k : c.at("dots").members()) {
    const crdt::VersionVector left = crdt::surviving(versions_of(k.value), {}, {}, seen);
    if (left.size() != 0) dots[k.name] = left;
  }
  Texts keys, wanted;
  for (const auto& [key, found] : dots) keys.push_back(key);
  for (const CaseJson::Named& k : c.at("expect").members()) {
    wanted.push_back(k.name);
    check(k.name, counts_of(dots[k.name]), counts_of(versions_of(k.value)));
  }
  check("keys", keys, in_order(std::move(wanted)));
}

}  // namespace
}  // namespace crdt_cases

void run_crdt(const CaseJson& c) {
  using namespace crdt_cases;
  const std::string type = c.at("type").text();
  if (type == "orset-internals") return run_disjoint(c);
  const CaseJson program = c.at("program");
  if (type == "flag") return run_program<crdt::Flag>(program);
  if (type == "gcounter") return run_program<crdt::GCounter>(program);
  if (type == "pncounter") return run_program<crdt::PNCounter>(program);
  if (type == "gset") return run_program<crdt::GSet<Label>>(program);
  if (type == "orset") return run_program<crdt::ORSet<Label>>(program);
  if (type == "lww_register") return run_register(program);
  if (type == "ormap") return run_program<Map>(program);
  if (type == "ormultimap") return run_program<MultiMap<MapDeltas::of_values>>(program);
  if (type == "ormultimap-with-value-deltas") return run_program<MultiMap<MapDeltas::of_changes>>(program);
  if (type == "lww_map") return run_program<RegisterMap>(program);
  if (type == "pncounter_map") return run_program<CounterMap>(program);
  throw NotCovered{type};
}

}  // namespace netsplit::clusters
