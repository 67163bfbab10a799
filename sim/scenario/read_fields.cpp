// Values of declared fields: protocols' parameters, commands' fields, choices' fields.

#include "sim/scenario/reading.hpp"

#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/field_units.hpp"
#include "sim/scenario/program_defaults.hpp"
#include "sim/scenario/sentences.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>
#include <string>
#include <vector>

namespace netsplit {
namespace {

constexpr Text kKindOfChoice{"a word, or an object of one key", "una palabra, o un objeto de una clave"};
constexpr Text kKindOfItems{"a list", "una lista"};
constexpr Text kKindOfNamedItems{"an object whose keys are names", "un objeto cuyas claves son nombres"};
constexpr Text kReadTooManyItems{"this has more than {} entries, which is the limit",
                                 "esto tiene más de {} entradas, que es el límite"};
constexpr Text kReadEmptyName{"the name is empty", "el nombre está vacío"};
constexpr Text kKindOfNode{"a node", "un nodo"};
constexpr Text kKindOfLane{"the name of a lane", "el nombre de un carril"};
constexpr Text kKindOfLabel{"a short text", "un texto corto"};
constexpr Text kReadForExample{"for example {}", "por ejemplo {}"};
constexpr Text kReadLabel{"{0} is too long: the limit is {1} bytes, and an accented letter takes two",
                          "{0} es demasiado largo: el límite son {1} bytes, y una letra con tilde ocupa dos"};
constexpr Text kReadLaneName{"{0} is not the name of a lane: the limit is {1} letters",
                             "{0} no es un nombre de carril: el límite son {1} letras"};

/// As a file has it: 1.2. Requires exceeds_whole(field).
std::optional<std::int64_t> read_exponent(Reading& reading, const Spot& spot, const FieldInfo& field) {
  constexpr std::int64_t kWhole = 1'000'000'000'000;
  const double parts = spot->number() * static_cast<double>(kWhole) + 0.5;
  if (parts < static_cast<double>(*field.most + 1)) return static_cast<std::int64_t>(parts);
  reading.error(spot, say(sentence::read_at_most, cut_short(spot->number_text(), 40), *field.most / kWhole));
  return {};
}

bool is_word(const Spot& spot, std::string_view word) { return spot->is_string() && spot->text() == word; }

std::optional<FieldValue> read_decimal(Reading& reading, const Spot& spot, const FieldInfo& field) {
  constexpr Text kKindOfDecimal{"a number", "un número"};
  constexpr double kParts = 1e12;
  if (!spot->is_number()) return reading.wrong_kind(spot, kKindOfDecimal), std::nullopt;
  const double number = spot->number(), least = static_cast<double>(field.least.value_or(0)) / kParts,
               most = static_cast<double>(field.most.value_or(0)) / kParts;
  if (number >= least && number <= most) return FieldValue{static_cast<std::int64_t>(number * kParts + 0.5)};
  reading.error(spot, say(number < least ? sentence::read_at_least : sentence::read_at_most,
                          cut_short(spot->number_text(), 40), number < least ? least : most));
  return {};
}

/// Reads a time as an application.conf can have it: "12 seconds", "off". Nothing for any other value.
std::optional<Duration> configured_time(const Spot& spot, const FieldInfo& field) {
  constexpr std::pair<std::string_view, std::string_view> kLongUnits[] = {
      {"millisecond", "ms"}, {"milli", "ms"}, {"second", "s"},
      {"minute", "min"},     {"hour", "h"},   {"day", "d"}};
  if (is_word(spot, "on")) return field.if_on;
  if (is_word(spot, "off")) return field.if_off;
  if (!spot->is_string()) return {};
  std::string_view text = spot->text();
  if (text.ends_with('s')) text.remove_suffix(1);
  for (const auto& [word, unit] : kLongUnits) {
    if (!text.ends_with(word)) continue;
    const auto read = parse_quantity(std::string(text.substr(0, text.size() - word.size())).append(unit),
                                     {Unit::duration, false});
    if (read && duration_of(*read) <= kLongestDraw) return duration_of(*read);
  }
  return {};
}

std::optional<FieldValue> read_number(Reading& reading, const Spot& spot, const FieldInfo& field) {
  if (field.is_decimal) return read_decimal(reading, spot, field);
  using Limits = std::numeric_limits<std::int64_t>;
  const std::int64_t least = field.least.value_or(Limits::min()), most = field.most.value_or(Limits::max());
  if (field.type == FieldType::integer) {
    const auto value = reading.read_whole(spot, least, most);
    if (!value) return {};
    return FieldValue{*value};
  }
  const Unit unit = unit_of(field.type);
  std::optional<std::int64_t> value;
  if (unit == Unit::duration) {
    auto time = configured_time(spot, field);
    if (!time) time = reading.read_time(spot, TimeRules{least < 0, true});
    if (time) value = time->count();
  } else if (exceeds_whole(field) && spot->is_number() && spot->number() > 1) {
    value = read_exponent(reading, spot, field);
  } else {
    value = reading.read_quantity(spot, unit, least < 0);
  }
  if (!value) return {};
  const std::string found = to_text(Quantity{unit, *value});
  if (*value < least) {
    return reading.error(spot, say(sentence::read_at_least, found, to_text(Quantity{unit, least}))),
           std::nullopt;
  }
  if (*value > most) {
    return reading.error(spot, say(sentence::read_at_most, found, to_text(Quantity{unit, most}))),
           std::nullopt;
  }
  return FieldValue{*value};
}

/// Says of each parameter that an alternative needs that it is missing, with an example of how to write them:
/// as a file does, or behind `--set`.
void miss_parameters(Reading& reading, const Spot& spot, const ChoiceInfo& choice) {
  const Place place = spot.place();
  const bool is_flag = !place.known() && place.column > 0;
  std::vector<std::string> parts;
  for (const FieldInfo& field : choice.fields) {
    if (!field.required) continue;
    const std::int64_t number =
        std::max(field.least.value_or(3), std::min<std::int64_t>(3, field.most.value_or(3)));
    const std::string value = field.type == FieldType::integer ? fmt::format("{}", number) : "…";
    parts.push_back(is_flag ? field.name + "=" + value : "\"" + field.name + "\": " + value);
  }
  const std::string example = is_flag
                                  ? fmt::format("{}({})", choice.name, fmt::join(parts, ","))
                                  : fmt::format("{{\"{}\": {{{}}}}}", choice.name, fmt::join(parts, ", "));
  for (const FieldInfo& field : choice.fields)
    if (field.required)
      reading.error(spot, say(sentence::read_field_missing, shown(field.name), field.help),
                    say(kReadForExample, example));
}

std::optional<FieldValue> read_choice(Reading& reading, const Spot& spot, const FieldInfo& field) {
  std::vector<std::string> known;
  for (const ChoiceInfo& choice : field.choices) known.push_back(choice.name);
  const auto position = [&](std::string_view name) {
    return static_cast<std::size_t>(std::find(known.begin(), known.end(), name) - known.begin());
  };
  ChosenValue chosen;
  if (!field.timed_alternative.empty() && spot->is_string() &&
      spot->text().find_first_of("0123456789") == 0) {
    chosen.alternative = position(field.timed_alternative);
    auto time = reading.read_field(spot, field.choices.at(chosen.alternative).fields.at(0));
    if (!time) return {};
    chosen.fields.emplace_back(0, std::move(*time));
  } else if (spot->is_string()) {
    chosen.alternative = position(spot->text());
    if (chosen.alternative == known.size()) {
      return reading.unknown(spot, sentence::read_unknown_word, spot->text(), known), std::nullopt;
    }
    miss_parameters(reading, spot, field.choices[chosen.alternative]);
  } else if (spot->is_object() && spot->members().size() == 1) {
    const Spot value(spot, spot->members().front());
    chosen.alternative = position(value.key());
    if (chosen.alternative == known.size()) {
      return reading.unknown(value, sentence::read_unknown_word, value.key(), known, true), std::nullopt;
    }
    chosen.fields = reading.read_fields(value, field.choices[chosen.alternative].fields,
                                        sentence::read_unknown_parameter);
  } else if (spot->is_object()) {
    return reading.error(spot, say(sentence::read_one_key, spot->members().size())), std::nullopt;
  } else {
    return reading.wrong_kind(spot, kKindOfChoice), std::nullopt;
  }
  chosen.setter = field.choices[chosen.alternative].setter;
  return FieldValue{std::make_shared<const ChosenValue>(std::move(chosen))};
}

/// Shows where to write a parameter of one of the alternatives. Empty unless exactly one has that name.
UserText hint_of_alternative(const std::vector<FieldInfo>& fields, std::string_view key) {
  constexpr Text kInAlternative{"Write {}", "Escriba {}"};
  std::vector<UserText> places;
  for (const FieldInfo& field : fields)
    for (const ChoiceInfo& choice : field.choices)
      for (const FieldInfo& inner : choice.fields)
        if (inner.name == key || synonym_rank(key, inner.name, inner.synonyms))
          places.push_back(say(kInAlternative, fmt::format(R"("{}": {{"{}": {{"{}": …}}}})", field.name,
                                                           choice.name, inner.name)));
  return places.size() == 1 ? places.front() : UserText{};
}

bool is_label(std::string_view text) {
  return text.size() <= Label::kMostLetters && text.find('\0') == std::string_view::npos;
}

/// The key of each member is the first field of its item.
std::vector<FieldValues> read_named_items(Reading& reading, const Spot& spot, const FieldInfo& field) {
  const std::vector<FieldInfo> others(field.item_fields.begin() + 1, field.item_fields.end());
  std::vector<FieldValues> items;
  for (const JsonMember& member : spot->members()) {
    const Spot entry(spot, member);
    if (member.key.empty() || !is_label(member.key)) {
      reading.error_at_key(entry, member.key.empty()
                                      ? say(kReadEmptyName)
                                      : say(kReadLabel, shown(member.key), Label::kMostLetters));
      continue;
    }
    FieldValues& item = items.emplace_back();
    item.emplace_back(0, Lane(member.key));
    for (auto& [position, value] : reading.read_fields(entry, others, sentence::read_unknown_parameter))
      item.emplace_back(position + 1, std::move(value));
  }
  return items;
}

std::optional<FieldValue> read_list(Reading& reading, const Spot& spot, const FieldInfo& field) {
  constexpr std::size_t kMostItems = 1000;
  const bool is_named = field.has_named_items();
  if (is_named ? !spot->is_object() : !spot->is_array())
    return reading.wrong_kind(spot, is_named ? kKindOfNamedItems : kKindOfItems), std::nullopt;
  if ((is_named ? spot->members().size() : spot->items().size()) > kMostItems)
    return reading.error(spot, say(kReadTooManyItems, kMostItems)), std::nullopt;
  ListedValue listed;
  if (is_named) listed.items = read_named_items(reading, spot, field);
  for (std::size_t i = 0; !is_named && i < spot->items().size(); ++i)
    if (auto value = reading.read_field(Spot(spot, i), field.item_fields[0]))
      listed.items.emplace_back().emplace_back(0, std::move(*value));
  return FieldValue{std::make_shared<const ListedValue>(std::move(listed))};
}

constexpr Text kOfLayerAbove{"it belongs to another layer: put {{\"{0}\": {{\"{1}\": …}}}} after {2}",
                             "corresponde a otra capa: ponga {{\"{0}\": {{\"{1}\": …}}}} después de {2}"};

/// Names the protocol that has this parameter, if only one has it, and if it builds on the one being read.
UserText hint_of_other_layer(const Reading& reading, std::string_view typed) {
  if (reading.is_full() || !reading.registry.is_complete()) return {};
  std::vector<std::pair<const ProtocolInfo*, const FieldInfo*>> owners;
  for (const auto& other : reading.registry.all())
    for (const FieldInfo& field : other->parameters)
      if (synonym_rank(typed, field.name, field.synonyms)) owners.emplace_back(other.get(), &field);
  if (owners.size() != 1) return {};
  const auto [owner, field] = owners.front();
  for (const ServiceInfo& service : reading.protocol->provides)
    if (std::ranges::count(owner->uses, service.name, &ServiceInfo::name) > 0)
      return say(kOfLayerAbove, owner->name, field->name, reading.protocol->name);
  return {};
}

std::optional<FieldValue> read_count_or_share(Reading& reading, const Spot& spot) {
  constexpr Text kWanted{"{} is neither a whole number nor a percentage; write 1 or \"25%\"",
                         "{} no es un número entero ni un porcentaje; escriba 1 o \"25%\""};
  std::string text = spot->is_string() ? spot->text() : to_json_text(spot.json());
  std::erase(text, ' ');
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  if (digits > 0 && digits <= 6 && (digits == text.size() || text.substr(digits) == "%"))
    return FieldValue{Lane(text)};
  reading.error(spot, say(kWanted, shown(text)));
  return {};
}

}  // namespace

std::optional<FieldValue> Reading::read_field(const Spot& spot, const FieldInfo& field, States states) {
  switch (field.type) {
    case FieldType::flag: {
      if (is_word(spot, "on") || is_word(spot, "off")) return FieldValue{is_word(spot, "on")};
      const auto value = read_flag(spot);
      if (!value) return {};
      return FieldValue{*value};
    }
    case FieldType::node: {
      if (!spot->is_string()) return wrong_kind(spot, kKindOfNode), std::nullopt;
      auto selection = read_nodes(spot, states);
      if (!selection) return {};
      const bool one =
          selection->but.empty() && selection->terms.size() == 1 &&
          (selection->terms[0].size() == 1 || selection->terms[0].state == NodeSelection::kTrigger);
      if (!one) return error(spot, say(sentence::read_one_node, shown(spot->text()))), std::nullopt;
      return FieldValue{std::move(*selection)};
    }
    case FieldType::nodes: {
      if (spot->is_string() && spot->text() == "{}") return FieldValue{select(NodeSet{}, "{}")};
      auto selection = read_nodes(spot, states);
      if (!selection) return {};
      return FieldValue{std::move(*selection)};
    }
    case FieldType::law: {
      auto law = read_law(spot);
      if (!law) return {};
      return FieldValue{std::move(*law)};
    }
    case FieldType::word: {
      if (const auto release = field.takes_version ? word_of_release(field, spot.json()) : std::nullopt)
        return FieldValue{*release};
      const std::vector<std::string_view> words(field.words.begin(), field.words.end());
      const auto word = read_word(spot, words);
      if (!word) return {};
      return FieldValue{*word};
    }
    case FieldType::lane:
    case FieldType::label: {
      if (field.is_count_or_share) return read_count_or_share(*this, spot);
      const bool is_lane = field.type == FieldType::lane;
      if (!spot->is_string()) return wrong_kind(spot, is_lane ? kKindOfLane : kKindOfLabel), std::nullopt;
      const std::string& name = spot->text();
      if (field.is_text) return FieldValue{name};
      if (!is_label(name))
        return error(spot, say(is_lane ? kReadLaneName : kReadLabel, shown(name), Label::kMostLetters)),
               std::nullopt;
      return FieldValue{Lane(name)};
    }
    case FieldType::choice: return read_choice(*this, spot, field);
    case FieldType::list: return read_list(*this, spot, field);
    default: return read_number(*this, spot, field);
  }
}

FieldValues Reading::read_fields(const Spot& object, const std::vector<FieldInfo>& fields,
                                 const Text& unknown_message, std::span<const std::string_view> skip,
                                 States states) {
  FieldValues values;
  if (!object->is_object()) {
    wrong_kind(object, sentence::kind_of_object);
    return values;
  }
  std::vector<std::string> known;
  for (const FieldInfo& field : fields) known.push_back(field.name);
  const std::string command = protocol == nullptr ? "" : "describe " + protocol->name;
  std::vector<bool> given(fields.size(), false);
  for (const JsonMember& member : object->members()) {
    if (std::find(skip.begin(), skip.end(), member.key) != skip.end()) continue;
    const Spot spot(object, member);
    auto found = std::ranges::find(fields, member.key, &FieldInfo::name);
    if (found == fields.end() && !is_full()) {
      found = std::ranges::find_if(fields, [&](const FieldInfo& field) {
        return synonym_rank(member.key, field.name, field.synonyms) && object->find(field.name) == nullptr;
      });
      if (found != fields.end()) misnamed(spot, unknown_message, found->name, found->help);
    }
    if (found == fields.end()) {
      std::vector<std::string> all = known;
      all.insert(all.end(), skip.begin(), skip.end());
      const bool is_parameter = protocol != nullptr && &fields == &protocol->parameters;
      UserText hint = hint_of_alternative(fields, member.key);
      if (hint.empty() && is_parameter && !nearest(member.key, all))
        hint = hint_of_other_layer(*this, member.key);
      if (hint.empty()) unknown(spot, unknown_message, member.key, all, true, command);
      else error_at_key(spot, say(unknown_message, shown(member.key)), hint);
      continue;
    }
    const auto position = static_cast<std::size_t>(found - fields.begin());
    given[position] = true;
    if (auto value = read_field(spot, fields[position], states))
      values.emplace_back(position, std::move(*value));
  }
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (fields[i].required && !given[i]) {
      error(object, say(sentence::read_field_missing, shown(fields[i].name), fields[i].help),
            command.empty() ? UserText{} : say(sentence::read_see, command));
    }
  }
  return values;
}

}  // namespace netsplit
