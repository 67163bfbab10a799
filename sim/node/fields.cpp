#include "sim/node/fields.hpp"
#include "sim/base/comma_list.hpp"

#include <cmath>
#include <cstring>

namespace netsplit {
namespace {

constexpr double kWholeProportion = 1e12;

/// Writes what `in` makes of the value, and reads it with `out`. V is the alternative of FieldValue.
template <class V, class T, class In, class Out>
void bind_member(FieldInfo& info, std::size_t offset, In in, Out out) {
  info.set = [offset, in](void* c, const FieldValue& v, std::uint64_t seed) {
    auto& member = *reinterpret_cast<T*>(static_cast<std::byte*>(c) + offset);
    if constexpr (std::is_invocable_v<In, const V&, std::uint64_t>) member = in(std::get<V>(v), seed);
    else member = in(std::get<V>(v));
  };
  info.get = [offset, out](const void* c) {
    return FieldValue{out(*reinterpret_cast<const T*>(static_cast<const std::byte*>(c) + offset))};
  };
}

/// The same for any type of the size of I: `long` and `long long` are two types for the compiler.
template <class I, class V>
void bind_integer(FieldInfo& info, std::size_t offset) {
  info.set = [offset](void* c, const FieldValue& v, std::uint64_t) {
    const I number = static_cast<I>(std::get<V>(v));
    std::memcpy(static_cast<std::byte*>(c) + offset, &number, sizeof(I));
  };
  info.get = [offset](const void* c) {
    I number{};
    std::memcpy(&number, static_cast<const std::byte*>(c) + offset, sizeof(I));
    return FieldValue{static_cast<V>(number)};
  };
}

template <class V>
void bind_integer(FieldInfo& info, std::size_t offset, std::size_t bytes, bool is_signed) {
  switch (bytes) {
    case 1:
      return is_signed ? bind_integer<std::int8_t, V>(info, offset)
                       : bind_integer<std::uint8_t, V>(info, offset);
    case 2:
      return is_signed ? bind_integer<std::int16_t, V>(info, offset)
                       : bind_integer<std::uint16_t, V>(info, offset);
    case 4:
      return is_signed ? bind_integer<std::int32_t, V>(info, offset)
                       : bind_integer<std::uint32_t, V>(info, offset);
    default:
      return is_signed ? bind_integer<std::int64_t, V>(info, offset)
                       : bind_integer<std::uint64_t, V>(info, offset);
  }
}

}  // namespace

FieldList::FieldList() = default;
FieldList::~FieldList() = default;
std::vector<FieldInfo> FieldList::take() { return std::move(declared_); }

FieldInfo& FieldList::begin(FieldType type, std::string_view name, const Text& help) {
  FieldInfo& info = declared_.emplace_back();
  info.name = name;
  info.type = type;
  info.help = help;
  return info;
}

FieldRefinement FieldList::add(FieldType type, std::string_view name, std::size_t offset, const Text& help) {
  FieldInfo& info = begin(type, name, help);
  const auto same = [](const auto& v) { return v; };
  switch (type) {
    case FieldType::flag: bind_member<bool, bool>(info, offset, same, same); break;
    case FieldType::duration:
      info.least = 0;
      bind_member<std::int64_t, Duration>(
          info, offset, [](std::int64_t v) { return Duration{v}; }, [](Duration v) { return v.count(); });
      break;
    case FieldType::bytes:
      info.least = 0;
      bind_member<std::int64_t, Bytes>(
          info, offset, [](std::int64_t v) { return Bytes{v}; }, [](Bytes v) { return v.count; });
      break;
    case FieldType::money:
      bind_member<std::int64_t, Money>(
          info, offset, [](std::int64_t v) { return Money{v}; }, [](Money v) { return v.micro_usd; });
      break;
    case FieldType::rate:
      bind_member<std::int64_t, Rate>(
          info, offset, [](std::int64_t v) { return Rate{Duration{v}}; },
          [](Rate v) { return v.mean_interval.count(); });
      break;
    case FieldType::proportion:
      info.least = 0;
      info.most = static_cast<std::int64_t>(kWholeProportion);
      bind_member<std::int64_t, Probability>(
          info, offset, [](std::int64_t v) { return Probability{static_cast<double>(v) / kWholeProportion}; },
          [](Probability v) { return std::int64_t{std::llround(v.value * kWholeProportion)}; });
      break;
    case FieldType::nodes:
      bind_member<NodeSelection, NodeSet>(
          info, offset, [](const NodeSelection& v, std::uint64_t seed) { return v.resolve(seed); },
          [](const NodeSet& v) { return select(v, ""); });
      break;
    case FieldType::node:
      bind_member<NodeSelection, NodeId>(
          info, offset, [](const NodeSelection& v, std::uint64_t seed) { return v.resolve(seed).at(0); },
          [](NodeId v) { return select(v == kNobody ? NodeSet{} : NodeSet{v}, ""); });
      break;
    case FieldType::law: bind_member<Law, Law>(info, offset, same, same); break;
    case FieldType::lane: bind_member<Lane, Lane>(info, offset, same, same); break;
    case FieldType::label:
      bind_member<Lane, Label>(
          info, offset, [](Lane v) -> Label { return v; }, [](Label v) { return Lane(v); });
      break;
    case FieldType::integer:
    case FieldType::word:
    case FieldType::list:
    case FieldType::choice: INVARIANT(false, "such a field is added by a function of its own");
  }
  return FieldRefinement(info);
}

FieldRefinement FieldList::add_decimal(std::string_view name, std::size_t offset, const Text& help) {
  FieldInfo& info = begin(FieldType::proportion, name, help);
  info.is_decimal = true;
  bind_member<std::int64_t, double>(
      info, offset, [](std::int64_t v) { return static_cast<double>(v) / kWholeProportion; },
      [](double v) { return std::int64_t{std::llround(v * kWholeProportion)}; });
  return FieldRefinement(info).between(0, 1e6);
}

FieldRefinement FieldList::add_integer(IntegerShape shape, std::string_view name, std::size_t offset,
                                       const Text& help) {
  FieldInfo& info = begin(FieldType::integer, name, help);
  const bool is_shorter = shape.bytes < sizeof(std::int64_t);
  const std::int64_t values = is_shorter ? std::int64_t{1} << (8 * shape.bytes) : 0;
  if (!shape.is_signed) info.least = 0;
  else if (is_shorter) info.least = -values / 2;
  if (is_shorter) info.most = (shape.is_signed ? values / 2 : values) - 1;
  bind_integer<std::int64_t>(info, offset, shape.bytes, shape.is_signed);
  return FieldRefinement(info);
}

FieldRefinement FieldList::add_word(IntegerShape shape, std::string_view name, std::size_t offset,
                                    std::span<const std::string_view> words, const Text& help) {
  FieldInfo& info = begin(FieldType::word, name, help);
  info.words.assign(words.begin(), words.end());
  bind_integer<std::size_t>(info, offset, shape.bytes, shape.is_signed);
  return FieldRefinement(info);
}

std::vector<std::string> FieldInfo::values_to_compare() const {
  if (!compared_values.empty()) {
    const auto parts = split_at_commas(compared_values);
    return {parts.begin(), parts.end()};
  }
  if (type == FieldType::flag) return {"true", "false"};
  std::vector<std::string> names = words;
  for (const ChoiceInfo& choice : choices) names.push_back(choice.name);
  return names;
}

FieldRefinement FieldList::add_choice(std::vector<ChoiceInfo> choices, ChoiceAccess access,
                                      std::string_view name, std::size_t offset, const Text& help) {
  FieldInfo& info = begin(FieldType::choice, name, help);
  info.choices = std::move(choices);
  const auto known = std::make_shared<const std::vector<ChoiceInfo>>(info.choices);
  info.set = [known, access, offset](void* c, const FieldValue& v, std::uint64_t seed) {
    const ChosenValue& chosen = *std::get<std::shared_ptr<const ChosenValue>>(v);
    if (chosen.setter) return (*chosen.setter)(c, chosen, seed);
    void* const settings = access.choose(static_cast<std::byte*>(c) + offset, chosen.alternative);
    set_fields(settings, known->at(chosen.alternative).fields, chosen.fields, seed);
  };
  info.get = [known, access, offset](const void* c) {
    const auto [alternative, settings] = access.held(static_cast<const std::byte*>(c) + offset, *known);
    ChosenValue chosen{.alternative = alternative, .fields = {}};
    const auto& fields = (*known)[alternative].fields;
    chosen.fields.reserve(fields.size());
    for (std::size_t f = 0; f < fields.size(); ++f) chosen.fields.emplace_back(f, fields[f].get(settings));
    return FieldValue{std::make_shared<const ChosenValue>(std::move(chosen))};
  };
  return FieldRefinement(info);
}

FieldRefinement FieldList::add_list(std::vector<FieldInfo> item_fields, ListAccess access,
                                    std::string_view name, std::size_t offset, const Text& help) {
  INVARIANT(item_fields.size() == 1 || (item_fields.size() > 1 && item_fields[0].type == FieldType::label),
            Text{"the items of a list need one field, or a Label as their first field",
                 "los elementos de una lista necesitan un solo campo, o un Label como primer campo"});
  FieldInfo& info = begin(FieldType::list, name, help);
  info.item_fields = std::move(item_fields);
  const auto fields = std::make_shared<const std::vector<FieldInfo>>(info.item_fields);
  info.set = [fields, access, offset](void* c, const FieldValue& v, std::uint64_t seed) {
    const auto& items = std::get<std::shared_ptr<const ListedValue>>(v)->items;
    void* const list = static_cast<std::byte*>(c) + offset;
    access.reset(list, items.size());
    for (std::size_t i = 0; i < items.size(); ++i)
      set_fields(access.item_to_change(list, i), *fields, items[i], seed);
  };
  info.get = [fields, access, offset](const void* c) {
    const void* const list = static_cast<const std::byte*>(c) + offset;
    ListedValue listed{std::vector<FieldValues>(access.size(list))};
    for (std::size_t i = 0; i < listed.items.size(); ++i)
      for (std::size_t f = 0; f < fields->size(); ++f)
        listed.items[i].emplace_back(f, (*fields)[f].get(access.item(list, i)));
    return FieldValue{std::make_shared<const ListedValue>(std::move(listed))};
  };
  return FieldRefinement(info);
}

void set_fields(void* target, const std::vector<FieldInfo>& fields, const FieldValues& values,
                std::uint64_t seed) {
  for (const auto& [field, value] : values) fields.at(field).set(target, value, seed);
}

void set_fields(void* target, std::vector<FieldInfo> (*fields)(), const FieldValues& values,
                std::uint64_t seed) {
  if (!values.empty()) set_fields(target, fields(), values, seed);
}

}  // namespace netsplit
