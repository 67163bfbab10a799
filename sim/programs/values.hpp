#pragma once
// Converts between the JSON of the line protocol and netsplit's values. Wrong JSON throws CheckFailed or
// Line::exception.

#include <nlohmann/json.hpp>

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/node/fields.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::programs {

/// A line of the protocol, or a part of one. Every event needs it, and it is faster than netsplit's Json.
using Line = nlohmann::ordered_json;
/// The object behind the FieldInfos of parameters, a mark or a command.
using Values = std::vector<FieldValue>;

template <class... Words>
[[noreturn]] void reject(const Text& sentence, const Words&... words) {
  throw CheckFailed(say(sentence, words...));
}

/// The result is_discarded() if the text is no JSON.
Line parse_line(std::string_view text);
/// Returns the start of a line, for a message.
std::string excerpt(std::string_view text);
std::string reason_of(const Line::exception& error);
/// Returns an empty object if the key is missing or null.
const Line& part_of(const Line& object, const char* key);

std::string checked_name(const Line& name);
/// Reads a list of names, or the keys of an object.
std::vector<std::string> names_at(const Line& declaration, const char* key);
/// Reads "text" or {"en": …, "es": …}.
UserText user_text(const Line& text);
/// The result lives as long as the process. Reports and recordings point at texts, and can outlive a program.
Text lasting_text(const Line& text);

/// Returns kNobody for an unknown name.
using FindNode = std::function<NodeId(const std::string&)>;
using NameOfNode = std::function<std::string(NodeId)>;

/// Returns the number in the base unit of its type. Nothing if it does not fit the type.
std::optional<std::int64_t> number_from(FieldType type, const Line& value);
NodeId node_from(const Line& name, const FindNode& find);
FieldValue value_from(const FieldInfo& field, const Line& value, const FindNode& find);

/// A list of declared fields.
struct Schema {
  explicit Schema(const Line& declared = Line::object());
  /// netsplit keeps a list or a map as a text with its JSON.
  bool is_collection(std::size_t field) const { return types[field] == "list" || types[field] == "map"; }
  FieldValue read(std::size_t field, const Line& value, const FindNode& find) const;
  Values filled(const FieldValues& given, std::uint64_t seed) const;
  Line to_line(const Values& values, const NameOfNode& name_of) const;

  std::vector<FieldInfo> fields;
  /// As declared.
  std::vector<std::string> types;
  Values defaults;
};

}  // namespace netsplit::programs
