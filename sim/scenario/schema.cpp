#include "sim/scenario/schema.hpp"

#include <algorithm>
#include <string_view>

#include "sim/base/invariant.hpp"
#include "sim/base/quantity.hpp"
#include "sim/net/zones.hpp"
#include "sim/scenario/field_units.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/language.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/scenario/weather.hpp"

namespace netsplit {
namespace {

/// "link rule" is "link-rule" there: a reference is a URI.
std::string definition_name(std::string_view object) {
  std::string name(object);
  std::replace(name.begin(), name.end(), ' ', '-');
  return name;
}

Json ref(const std::string& name) { return {{"$ref", "#/definitions/" + name}}; }
Json list_of(Json items) { return {{"type", "array"}, {"items", std::move(items)}}; }
Json map_of(Json values) { return {{"type", "object"}, {"additionalProperties", std::move(values)}}; }
Json text() { return {{"type", "string"}}; }
/// Any value may be a param instead.
Json or_param(Json schema) { return {{"anyOf", Json::array({std::move(schema), ref("param")})}}; }

Json described(Json schema, std::string_view help) {
  // Beside $ref other keywords are ignored in draft 7.
  if (schema.find("$ref") != nullptr) schema = {{"allOf", Json::array({std::move(schema)})}};
  schema["description"] = help;
  return schema;
}

Json words(std::span<const std::string_view> all) {
  Json schema;
  schema["enum"] = Json::array();
  for (const std::string_view word : all) schema["enum"].push(word);
  return schema;
}

Json of_kind(KeyKind kind) {
  using K = KeyKind;
  switch (kind) {
    case K::blocking:
    case K::disk:
    case K::dying:
    case K::draws:
    case K::identity:
    case K::in_flight:
    case K::intrusion:
    case K::protection:
    case K::congestion:
    case K::shortest:
    case K::ties:
    case K::unknown_format: return words(words_of(kind));
    case K::any: return Json::object();
    case K::bandwidth:
    case K::bytes: return text();
    case K::bursts: return ref("bursts");
    case K::claim:
    case K::command:
    case K::fault:
    case K::flag_of_nodes:
    case K::measure:
    case K::moment:
    case K::names:
    case K::parameter:
    case K::table:
    case K::text: return text();
    case K::name:
    case K::node:
    case K::nodes:
    case K::pairs:
    case K::links: return text();
    case K::claims:
    case K::roles:
    case K::texts: return list_of(text());
    case K::clock: return ref("clock");
    case K::comparison: return ref("compare");
    case K::sizes: return {{"anyOf", Json::array({text(), map_of(or_param(ref("size")))})}};
    case K::cost: return ref("cost");
    case K::count: return {{"type", "integer"}, {"minimum", 0}};
    case K::delay: return ref("law");
    case K::cpu: return ref("cpu");
    case K::number: return {{"type", "number"}};
    case K::drift:
    case K::offset:
    case K::time: return text();
    case K::money:
    case K::price: return text();
    case K::prices: return {{"anyOf", Json::array({text(), map_of(text())})}};
    case K::bookmarks: return list_of(ref("bookmark"));
    case K::options: return list_of(ref("option"));
    case K::option_claim: return ref("if");
    case K::expectations: return list_of(or_param(ref("expectation")));
    case K::family: return {{"type", "object"}};
    case K::flag: return {{"type", "boolean"}};
    case K::faults: return {{"anyOf", Json::array({text(), list_of(text())})}};
    case K::format: return {{"anyOf", Json::array({of_kind(K::count), ref("format")})}};
    case K::gateway: return ref("gateway");
    case K::groups: return map_of(or_param(ref("group")));
    case K::latencies: return map_of(or_param(map_of(ref("law"))));
    case K::link_rules: return map_of(or_param(ref("link-rule")));
    case K::network: return ref("network");
    case K::params:
    case K::settings: return map_of(Json::object());
    case K::proportion: return ref("proportion");
    case K::reorder: return ref("reorder");
    case K::streams: return ref("streams");
    case K::diagram: return ref("diagram");
    case K::sample: return ref("sample");
    case K::stack: return list_of(ref("protocol"));
    case K::tables: return list_of(ref("table"));
    case K::timeline: return list_of(or_param(ref("step")));
    case K::topology: return {{"anyOf", Json::array({words(bare_topologies()), ref("topology")})}};
    case K::translations: return list_of(list_of(of_kind(K::count)));
    case K::versions: return list_of(of_kind(K::count));
    case K::headings:
    case K::words: return map_of(ref("user-text"));
    case K::user_text: return ref("user-text");
    case K::variants: return map_of(or_param(ref("variant")));
    case K::weather: {
      Json schema;
      for (const WeatherPreset& preset : weather_presets()) schema["enum"].push(preset.word);
      return schema;
    }
    case K::verdicts: return {{"anyOf", Json::array({list_of(text()), map_of(ref("user-text"))})}};
    case K::zones: {
      Json presets;
      for (const ZonePreset& preset : zone_presets()) presets["enum"].push(preset.name);
      return {{"anyOf", Json::array({presets, ref("zones")})}};
    }
  }
  return Json::object();
}

Json of_keys(std::span<const KeyInfo> keys, bool closed) {
  Json schema = {{"type", "object"}, {"properties", Json::object()}};
  Json required = Json::array();
  for (const KeyInfo& key : keys) {
    Json value = of_kind(key.kind);
    const bool is_text = value.members().empty() || value == text();
    schema["properties"][key.word] = described(is_text ? value : or_param(std::move(value)), key.help.en);
    if (key.required) required.push(key.word);
  }
  if (!required.items().empty()) schema["required"] = required;
  if (closed) schema["additionalProperties"] = false;
  return schema;
}

Json of_fields(const std::vector<FieldInfo>& fields);

Json of_field(const FieldInfo& field) {
  switch (field.type) {
    case FieldType::flag: return or_param({{"enum", Json::array({true, false, "on", "off"})}});
    case FieldType::integer: {
      Json schema = {{"type", "integer"}};
      if (field.least) schema["minimum"] = *field.least;
      if (field.most) schema["maximum"] = *field.most;
      return or_param(schema);
    }
    case FieldType::proportion:
      if (!exceeds_whole(field)) return ref("proportion");
      return {{"anyOf", Json::array({text(), Json{{"type", "number"},
                                                  {"minimum", 0},
                                                  {"maximum", *field.most / 1'000'000'000'000}}})}};
    case FieldType::law: return ref("law");
    case FieldType::word: {
      Json schema;
      schema["enum"] = field.words;
      if (field.takes_version)
        schema = Json{
            {"anyOf", Json::array({schema, Json{{"type", "string"}, {"pattern", "^([a-z]+-)?[0-9.]+$"}}})}};
      return or_param(schema);
    }
    case FieldType::choice: {
      Json any = Json::array();
      for (const ChoiceInfo& choice : field.choices) {
        any.push({{"const", choice.name}, {"description", choice.help.en}});
        any.push({{"type", "object"},
                  {"properties", {{choice.name, of_fields(choice.fields)}}},
                  {"required", Json::array({choice.name})},
                  {"additionalProperties", false}});
      }
      if (!field.timed_alternative.empty()) any.push({{"type", "string"}, {"pattern", "^[0-9]"}});
      any.push(ref("param"));
      return {{"anyOf", any}};
    }
    case FieldType::list: {
      const std::vector<FieldInfo>& fields = field.item_fields;
      if (!field.has_named_items()) return or_param(list_of(of_field(fields[0])));
      return or_param(map_of(or_param(of_fields({fields.begin() + 1, fields.end()}))));
    }
    default: return text();
  }
}

Json of_fields(const std::vector<FieldInfo>& fields) {
  Json schema = {{"type", "object"}, {"properties", Json::object()}};
  Json required = Json::array();
  for (const FieldInfo& field : fields) {
    schema["properties"][field.name] = described(of_field(field), field.help.en);
    if (field.required) required.push(field.name);
  }
  if (!required.items().empty()) schema["required"] = required;
  schema["additionalProperties"] = false;
  return schema;
}

Json protocols(const Registry& registry) {
  Json any = Json::array();
  for (const auto& protocol : registry.all()) {
    Json parameters = of_fields(protocol->parameters);
    parameters["properties"]["as"] = {{"type", "string"}, {"description", "its name in this stack"}};
    any.push({{"const", protocol->name}, {"description", protocol->about.en}});
    any.push({{"type", "object"},
              {"properties", {{protocol->name, or_param(std::move(parameters))}}},
              {"required", Json::array({protocol->name})},
              {"additionalProperties", false}});
  }
  any.push(ref("param"));
  return {{"anyOf", any}};
}

Json laws() {
  Json any = Json::array({text()});
  for (const LawInfo& law : law_infos()) {
    Json value = law.parameters.empty() ? or_param(list_of(text())) : Json{{"type", "object"}};
    Json required = Json::array();
    for (const auto& parameter : law.parameters) {
      Json type = parameter.is_number ? or_param({{"type", "number"}}) : text();
      value["properties"][parameter.name] = described(std::move(type), parameter.help.en);
      if (parameter.required) required.push(parameter.name);
    }
    if (!required.items().empty()) value["required"] = required;
    if (!law.parameters.empty()) value["additionalProperties"] = false;
    any.push({{"type", "object"},
              {"description", law.help.en},
              {"properties", {{law.word, std::move(value)}}},
              {"required", Json::array({law.word})},
              {"additionalProperties", false}});
  }
  return {{"anyOf", any}};
}

/// One alternative a verb. A command's fields are its own, so that `do` stays open.
Json steps() {
  Json any = Json::array();
  for (const VerbInfo& verb : verb_infos()) {
    Json step = of_keys(keys_of_step(verb), verb.word != "do");
    step["description"] = verb.help.en;
    any.push(std::move(step));
  }
  return {{"anyOf", any}};
}

}  // namespace

std::string json_schema(const Registry& registry) {
  Json root = of_keys(keys_of("scenario"), true);
  Json all = {{"$schema", "http://json-schema.org/draft-07/schema#"}, {"title", "a netsplit scenario"}};
  for (JsonMember& member : root.members()) all.add(member.key, std::move(member.value));
  Json& definitions = all["definitions"] = Json::object();
  definitions["param"] = {{"type", "string"}, {"pattern", "^\\$"}, {"description", "a param of this file"}};
  definitions["user-text"] = {
      {"anyOf", Json::array({text(), Json{{"type", "object"},
                                          {"properties", {{"en", text()}, {"es", text()}}},
                                          {"minProperties", 1},
                                          {"additionalProperties", false}}})}};
  definitions["proportion"] = {
      {"anyOf", Json::array({text(), Json{{"type", "number"}, {"minimum", 0}, {"maximum", 1}}})}};
  definitions["law"] = laws();
  definitions["protocol"] = protocols(registry);
  for (const ObjectInfo& object : object_infos()) {
    if (object.name == "scenario") continue;
    definitions[definition_name(object.name)] = object.name == "step" ? steps() : of_keys(object.keys, true);
  }
  return to_report_json(all);
}

}  // namespace netsplit
