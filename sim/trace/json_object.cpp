#include "sim/trace/json_object.hpp"
#include "sim/base/escape.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace netsplit {
namespace {

void add_value(std::string& out, const Value& value, const TraceNames& names) {
  switch (value.type) {
    case ValueType::flag: out += value.is_true() ? "true" : "false"; break;
    case ValueType::number: out += fmt::format_int(value.number).c_str(); break;
    case ValueType::word: add_quoted(out, value.word); break;
    case ValueType::nodes:
      out += '[';
      for (const NodeId node : value.nodes) {
        if (node != value.nodes.front()) out += ',';
        add_quoted(out, names.node(node));
      }
      out += ']';
      break;
  }
}

}  // namespace

void add_value(std::string& out, const OperationValue& value, const TraceNames& names) {
  if (value.single() != nullptr) add_value(out, *value.single(), names);
  else out += fmt::format("[{}]", fmt::join(*value.numbers(), ","));
}

void add_fields(std::string& out, const std::vector<TraceField>& fields, const TraceNames& names) {
  out += '{';
  for (const TraceField& field : fields) {
    if (&field != fields.data()) out += ',';
    add_quoted(out, field.name);
    out += ':';
    add_value(out, field.value, names);
  }
  out += '}';
}

void JsonObject::key(std::string_view name) {
  if (text_.size() > 1) text_ += ',';
  add_quoted(text_, name);
  text_ += ':';
}

JsonObject& JsonObject::number(std::string_view name, std::int64_t value) {
  key(name);
  text_ += fmt::format_int(value).c_str();
  return *this;
}

JsonObject& JsonObject::id(std::string_view name, std::uint64_t value) {
  key(name);
  text_ += fmt::format_int(value).c_str();
  return *this;
}

JsonObject& JsonObject::text(std::string_view name, std::string_view value) {
  if (value.empty()) return *this;
  key(name);
  add_quoted(text_, value);
  return *this;
}

JsonObject& JsonObject::fields(std::string_view name, const std::vector<TraceField>& fields,
                               const TraceNames& names) {
  if (fields.empty()) return *this;
  key(name);
  add_fields(text_, fields, names);
  return *this;
}

JsonObject& JsonObject::value(std::string_view name, const OperationValue& value, const TraceNames& names) {
  key(name);
  add_value(text_, value, names);
  return *this;
}

JsonObject& JsonObject::json(std::string_view name, std::string_view value) {
  if (value.empty()) return *this;
  key(name);
  text_ += value;
  return *this;
}

}  // namespace netsplit
