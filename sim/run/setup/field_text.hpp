#pragma once
// Declared fields as values and as words: what a mark says to people, what a trace says to programs.

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/node/fields.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/trace/names.hpp"

namespace netsplit {

/// A field's value without what only its declaration knows: a word or a choice becomes its name, a single
/// node its name, a law its name in the scenario language.
Value to_value(const FieldInfo& field, const FieldValue& value, const Blueprint& blueprint);

/// All fields of a struct that declared them. `body` may be null: then there are none.
std::vector<TraceField> read_fields(const std::vector<FieldInfo>& fields, const void* body,
                                    const Blueprint& blueprint);

/// The node's name as it stands in a sentence: «a» in Spanish, if names of the run read as words there;
/// between marks (base/name_marks.hpp) if the blueprint marks names.
std::string name_in_sentence(NodeId node, const Blueprint& blueprint, Language language);
UserText name_in_sentence(NodeId node, const Blueprint& blueprint);
/// The same among others: "a and b suspect c".
std::string name_in_list(NodeId node, const Blueprint& blueprint, Language language);
/// All of them as a sentence names them: "node a", "a, b and c".
std::string list_names(const NodeSet& nodes, const Blueprint& blueprint, Language language);

/// For people: "20 ms", "a and b", "3", "yes".
std::string words_of(const Value& value, const Blueprint& blueprint, Language language);

/// "a", "a and b", "a, b, c"; more than `most`: "a, b, c and 12 more". `total`: how many there are, where
/// `nodes` are only the first of them.
std::string list_nodes(const NodeSet& nodes, const Blueprint& blueprint, Language language,
                       std::size_t most = 6, std::size_t total = 0);

/// The same as "a, b and c" within a sentence that may be set off, where no quotation marks are needed:
/// behind a colon.
std::string list_in_sentence(const NodeSet& nodes, const Blueprint& blueprint, Language language,
                             std::size_t most = 6, std::size_t total = 0);

/// The same names close together, runs of the file's order as ranges: "a b", "a..e", "m1..m9 s".
std::string short_nodes(const NodeSet& nodes, const Blueprint& blueprint, std::size_t most = 6);

/// A sentence with its {gaps} filled: {node} with `who`, the others with the fields of that name. Of
/// {count:write|writes} the word stays that goes with the field, of {done=count:all|{done}} the first if both
/// are the same number, of {peer=node:itself|{peer}} the first if the field names `who`. What is chosen may
/// have gaps itself. A gap of no field stays as it is.
std::string fill(std::string_view sentence, std::string_view who, const std::vector<TraceField>& fields,
                 const Blueprint& blueprint, Language language);

/// Whether a sentence has the gap {name}, or words that follow it.
bool has_gap(const Text& sentence, std::string_view name);

}  // namespace netsplit
