#pragma once
// The verbs of the timeline, one row each: word, help, details, and how a step of it is read. A new
// verb is a row here and an alternative of `Verb`, with its VerbTraits and its VerbEffect.

#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/scenario/language.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit {

class ObjectReader;
class Reading;
class Spot;

/// A step while its verb is read.
struct StepReading {
  Reading& reading;
  const ObjectReader& step;
  /// The value behind the verb's word.
  const Spot& value;
};

struct VerbInfo {
  std::string_view word;
  /// The fault as a thing: "a partition".
  Text noun;
  /// A step without a name, as a sentence speaks of it: "the split".
  Text phrase;
  Text help;
  /// The kind of value behind the word.
  KeyKind argument = KeyKind::nodes;
  /// Keys of such a step beside those that every step has; one of the same word replaces it.
  std::vector<KeyInfo> details;
  /// The verb that undoes it at the end of `for`; empty: it has no `for`.
  std::string_view undone_by;
  /// A step, for tables.
  std::string_view example;
  std::optional<Verb> (*read)(const StepReading&) = nullptr;
  /// Other words for it, for errors and search. Separated by commas.
  std::string_view synonyms{};
};

/// In a file of its own.
std::optional<Verb> read_intrude(const StepReading& at);
/// The messages that some stack of the scenario can receive. A name may occur several times.
std::vector<const MessageInfo*> served_messages(const Scenario& scenario);

/// In the order in which they are taught.
std::span<const VerbInfo> verb_infos();
/// Null if there is none of that word.
const VerbInfo* find_verb(std::string_view word);

/// One value of each alternative of `Verb`, without nodes or links. They give the traits and the effect of a
/// verb that no step has yet.
std::span<const Verb> blank_verbs();
/// Requires the word of a verb.
const Verb& blank_verb(std::string_view word);

/// Whether the word is that of a verb with this effect. A step with an error still has its word.
bool has_effect(std::string_view word, VerbEffect effect);

/// Whether the verb gives this key a meaning of its own, as `degrade` does with "delay".
bool has_own_key(const Verb& verb, std::string_view key);
/// Null if the verb names no links.
const Pairs* pairs_of(const Verb& verb);
/// Requires a verb that acts on nodes.
const NodeSelection& nodes_of(const Verb& verb);

/// The commands of the scenario's layers ("gossip.tell"), each with the keys of a step that gives it.
std::map<std::string, std::string> command_examples(const Scenario& scenario);

/// All keys that a step of that verb may have; commands add their own fields to those of `do`.
std::vector<KeyInfo> keys_of_step(const VerbInfo& verb);

}  // namespace netsplit
