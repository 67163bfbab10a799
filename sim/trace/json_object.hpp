#pragma once
// A JSON object, written member by member: names in the order in which they are given, and nothing for what
// is not known.

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/operation_value.hpp"
#include "sim/trace/names.hpp"

namespace netsplit {

/// What an operation carried: a value as fields have it, or a list of numbers.
void add_value(std::string& out, const OperationValue& value, const TraceNames& names);

/// The fields of a message, mark or command as an object.
void add_fields(std::string& out, const std::vector<TraceField>& fields, const TraceNames& names);

class JsonObject {
 public:
  JsonObject() { text_ = "{"; }
  JsonObject& number(std::string_view name, std::int64_t value);
  JsonObject& id(std::string_view name, std::uint64_t value);
  /// Nothing for an empty text: then the name is not known.
  JsonObject& text(std::string_view name, std::string_view value);
  /// An object of its own; nothing when there are no fields.
  JsonObject& fields(std::string_view name, const std::vector<TraceField>& fields, const TraceNames& names);
  JsonObject& value(std::string_view name, const OperationValue& value, const TraceNames& names);
  /// JSON already; nothing for an empty text.
  JsonObject& json(std::string_view name, std::string_view value);
  /// Ends it, after which it takes no more.
  std::string close() { return std::move(text_) + "}"; }

 private:
  void key(std::string_view name);

  std::string text_;
};

}  // namespace netsplit
