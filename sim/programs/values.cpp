#include "sim/programs/values.hpp"

#include <algorithm>
#include <cmath>
#include <mutex>
#include <set>

#include "sim/base/ascii.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kTooDeep{"a value is nested more than {} levels deep",
                        "un valor tiene más de {} niveles de anidamiento"};
constexpr Text kNoName{
    "{} is not a valid name. Use up to 40 lower-case letters, digits and hyphens, with a letter first",
    "{} no es un nombre válido. Use hasta 40 minúsculas, cifras y guiones, y empiece por una letra"};
constexpr Text kNoType{
    "{} has the unknown type {}. The types are flag, integer, decimal, duration, text, node, nodes, list and map",
    "{} tiene el tipo desconocido {}. Los tipos son flag, integer, decimal, duration, text, node, nodes, list y map"};
constexpr Text kWrongType{"{} has the type {}, so it cannot be {}",
                          "{} es de tipo {}, así que no puede valer {}"};
constexpr Text kNoNode{"{} is not the name of a node", "{} no es el nombre de un nodo"};
constexpr Text kManyNames{"\"{}\" has more than {} entries, or one entry twice",
                          "\"{}\" tiene más de {} entradas, o una repetida"};
constexpr Text kManyFields{"a declaration has more than {} entries",
                           "una declaración tiene más de {} entradas"};

constexpr std::pair<std::string_view, FieldType> kTypes[] = {
    {"flag", FieldType::flag},         {"integer", FieldType::integer}, {"decimal", FieldType::proportion},
    {"duration", FieldType::duration}, {"text", FieldType::label},      {"node", FieldType::node},
    {"nodes", FieldType::nodes},       {"list", FieldType::label},      {"map", FieldType::label}};
using NamedType = std::pair<std::string_view, FieldType>;
constexpr double kDecimalParts = 1e12, kLargestDecimal = 1e6, kLargestNumber = 9e18;

FieldValue zero_of(FieldType type) {
  if (type == FieldType::flag) return false;
  if (type == FieldType::label) return std::string();
  if (type == FieldType::node || type == FieldType::nodes) return select(NodeSet{}, "");
  return std::int64_t{0};
}

FieldInfo declared_field(const std::string& name, const std::string& type, const Line& declared,
                         std::size_t position) {
  FieldInfo field;
  field.name = checked_name(name);
  const auto* const known = std::ranges::find(kTypes, type, &NamedType::first);
  if (known == std::end(kTypes)) reject(kNoType, name, shown(type));
  field.type = known->second;
  field.help = lasting_text(part_of(declared, "help"));
  field.is_text = field.type == FieldType::label;
  field.is_decimal = field.type == FieldType::proportion;
  if (field.is_decimal) FieldRefinement(field).between(0, kLargestDecimal);
  if (field.type == FieldType::duration) field.least = 0;
  field.get = [position](const void* values) { return static_cast<const Values*>(values)->at(position); };
  field.set = [position](void* values, const FieldValue& value, std::uint64_t seed) {
    const auto* const nodes = std::get_if<NodeSelection>(&value);
    static_cast<Values*>(values)->at(position) =
        nodes != nullptr ? FieldValue{select(nodes->resolve(seed), "")} : value;
  };
  return field;
}

}  // namespace

Line parse_line(std::string_view text) {
  // Copying and printing a value recurse.
  constexpr int kDeepest = 200;
  int depth = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; text.size() > kDeepest && at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\\') ++at;
    else if (c == '"') is_quoted = !is_quoted;
    else if (!is_quoted) depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
    if (depth > kDeepest) reject(kTooDeep, kDeepest);
  }
  return Line::parse(text, nullptr, false);
}

std::string excerpt(std::string_view text) { return cut_short(printable(text.substr(0, 2000)), 400); }

std::string reason_of(const Line::exception& error) {
  const std::string_view what = error.what();
  return excerpt(what.substr(what.find(' ') + 1));
}

const Line& part_of(const Line& object, const char* key) {
  static const Line none = Line::object();
  const auto found = object.find(key);
  return found == object.end() || found->is_null() ? none : *found;
}

std::string checked_name(const Line& name) {
  auto text = name.get<std::string>();
  if (text.empty() || text.size() > 40 || !is_letter(text.front()) ||
      text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos)
    reject(kNoName, shown(text));
  return text;
}

std::vector<std::string> names_at(const Line& declaration, const char* key) {
  constexpr std::size_t kMostNames = 64;
  const Line& part = part_of(declaration, key);
  std::vector<std::string> names;
  for (const auto& entry : part.items()) {
    names.push_back(checked_name(part.is_object() ? Line(entry.key()) : entry.value()));
    if (names.size() > kMostNames || std::ranges::count(names, names.back()) > 1)
      reject(kManyNames, key, kMostNames);
  }
  return names;
}

UserText user_text(const Line& text) {
  if (text.is_string()) return {excerpt(text.get<std::string>()), excerpt(text.get<std::string>())};
  const std::string english = text.value("en", ""), spanish = text.value("es", english);
  return {excerpt(english.empty() ? spanish : english), excerpt(spanish)};
}

Text lasting_text(const Line& text) {
  static std::mutex mutex;
  static std::set<std::string> kept;
  const UserText words = user_text(text);
  const std::scoped_lock lock(mutex);
  return {*kept.insert(words.en).first, *kept.insert(words.es).first};
}

std::optional<std::int64_t> number_from(FieldType type, const Line& value) {
  if (type == FieldType::duration && value.is_string()) {
    const auto read = parse_quantity(value.get<std::string>(), {.wanted = Unit::duration});
    if (read) return read->value;
  }
  if (!value.is_number()) return {};
  const double number = value.get<double>() * (type == FieldType::proportion ? kDecimalParts : 1);
  if (std::abs(number) > kLargestNumber || (type == FieldType::integer && number != std::floor(number)))
    return {};
  if (type == FieldType::proportion) return std::int64_t{std::llround(number)};
  return value.is_number_float() ? static_cast<std::int64_t>(std::ceil(number)) : value.get<std::int64_t>();
}

NodeId node_from(const Line& name, const FindNode& find) {
  const NodeId node = name.is_string() && find ? find(name.get_ref<const std::string&>()) : kNobody;
  if (node == kNobody) reject(kNoNode, excerpt(name.dump()));
  return node;
}

FieldValue value_from(const FieldInfo& field, const Line& value, const FindNode& find) {
  switch (field.type) {
    case FieldType::flag:
      if (value.is_boolean()) return value.get<bool>();
      break;
    case FieldType::label:
      return value.is_string() ? value.get<std::string>() : value.is_null() ? "" : value.dump();
    case FieldType::node: return select(value.is_null() ? NodeSet{} : NodeSet{node_from(value, find)}, "");
    case FieldType::nodes: {
      if (!value.is_array()) break;
      NodeSet nodes;
      for (const Line& name : value) insert(nodes, node_from(name, find));
      return select(nodes, "");
    }
    default:
      if (auto number = number_from(field.type, value)) return *number;
  }
  reject(kWrongType, field.name, std::ranges::find(kTypes, field.type, &NamedType::second)->first,
         excerpt(value.dump()));
}

Schema::Schema(const Line& declared) {
  constexpr std::size_t kMostFields = 64;
  if (declared.size() > kMostFields) reject(kManyFields, kMostFields);
  for (const auto& entry : declared.items()) {
    types.push_back(
        (entry.value().is_string() ? entry.value() : entry.value().at("type")).get<std::string>());
    fields.push_back(declared_field(entry.key(), types.back(), entry.value(), fields.size()));
    const Line& usual = part_of(entry.value(), "default");
    if (!usual.empty()) defaults.push_back(read(defaults.size(), usual, {}));
    else if (is_collection(defaults.size()))
      defaults.emplace_back(std::string(types.back() == "list" ? "[]" : "{}"));
    else defaults.push_back(zero_of(fields.back().type));
  }
}

FieldValue Schema::read(std::size_t field, const Line& value, const FindNode& find) const {
  if (is_collection(field) && !(types[field] == "list" ? value.is_array() : value.is_object()))
    reject(kWrongType, fields[field].name, types[field], excerpt(value.dump()));
  return value_from(fields[field], value, find);
}

Values Schema::filled(const FieldValues& given, std::uint64_t seed) const {
  Values values = defaults;
  set_fields(&values, fields, given, seed);
  return values;
}

Line Schema::to_line(const Values& values, const NameOfNode& name_of) const {
  Line all = Line::object();
  for (std::size_t f = 0; f < fields.size(); ++f) {
    Line& one = all[fields[f].name];
    switch (fields[f].type) {
      case FieldType::flag: one = std::get<bool>(values[f]); break;
      case FieldType::label:
        one = std::get<std::string>(values[f]);
        if (is_collection(f)) one = parse_line(one.get<std::string>());
        break;
      case FieldType::proportion:
        one = static_cast<double>(std::get<std::int64_t>(values[f])) / kDecimalParts;
        break;
      case FieldType::node:
        for (const NodeId node : std::get<NodeSelection>(values[f]).resolve(0)) one = name_of(node);
        break;
      case FieldType::nodes:
        one = Line::array();
        for (const NodeId node : std::get<NodeSelection>(values[f]).resolve(0)) one.push_back(name_of(node));
        break;
      default: one = std::get<std::int64_t>(values[f]);
    }
  }
  return all;
}

}  // namespace netsplit::programs
