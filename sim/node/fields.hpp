#pragma once
// Parameters, commands and marks are structs that declare their members once:
//
//   struct Config {
//     Duration interval = 1s;
//     static void fields(Fields<Config>& f) {
//       f("interval", &Config::interval, {"time between beats", "tiempo entre latidos"}).at_least(1ms);
//     }
//   };
//
// The scenario reader, its errors, `describe`, the JSON Schema, `--set`, the timeline's `do` and the
// documentation all read this declaration.

#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "sim/base/lane.hpp"
#include "sim/base/law.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"

namespace netsplit {

enum class FieldType {
  flag,
  integer,
  duration,
  bytes,
  rate,
  proportion,
  money,
  node,
  nodes,
  law,
  word,
  lane,
  label,
  choice,
  list
};

/// What a protocol does with the nodes that a field names. The check of a model warns if they do not fit.
enum class NodeUse : std::uint8_t { any, target, next_hop, peer, filter };

/// The direction in which a remedy of `why` may change a number. By default it may not change it.
enum class Tunable : std::uint8_t { by_default, never, always, up, down };

struct FieldInfo;
struct ChosenValue;
struct ListedValue;

/// A field's value as read: a flag; a number in the base unit (ns, bytes, mean interval in ns,
/// parts per 10^12, micro-USD); a word's position among the words; a selection of nodes (a single
/// node for FieldType::node); a law; a lane, also for a label; a choice with its own values; a list; the text
/// of a field that `is_text`.
using FieldValue =
    std::variant<bool, std::int64_t, std::size_t, NodeSelection, Law, Lane,
                 std::shared_ptr<const ChosenValue>, std::shared_ptr<const ListedValue>, std::string>;

/// A value that a comparison sets where a scenario does not say one, and the reason for it.
struct UsualValue {
  std::string value;
  UserText why;
};

/// The default that a parameter has in a real program. See FieldRefinement::selects_defaults().
struct ProgramDefault {
  /// The word that selects the program: "nginx".
  std::string_view program;
  /// A parameter, or a field of its chosen alternative: "health.kind".
  std::string_view parameter;
  /// As `--set` takes it: "2s".
  std::string_view value;
};

/// Writes an alternative that is only known at run time into the struct that has the choice.
using ChoiceSetter = std::function<void(void* owner, const ChosenValue&, std::uint64_t seed)>;

/// One alternative of a choice: the bare word, or an object of that one key with these fields.
struct ChoiceInfo {
  std::string name;
  Text help;
  std::vector<FieldInfo> fields;
  /// The modelled system no longer has it, so no comparison recommends it.
  bool is_historical = false;
  /// Null if the struct declares all alternatives of this choice.
  std::shared_ptr<const ChoiceSetter> setter{};
};

struct FieldInfo {
  // In one place only, or each protocol would have its own.
  FieldInfo();
  FieldInfo(const FieldInfo&);
  FieldInfo(FieldInfo&&) noexcept;
  FieldInfo& operator=(const FieldInfo&);
  FieldInfo& operator=(FieldInfo&&) noexcept;
  ~FieldInfo();

  std::string name;
  FieldType type = FieldType::flag;
  Text help;
  /// Inclusive range in the base unit, for numbers.
  std::optional<std::int64_t> least, most;
  /// For FieldType::word.
  std::vector<std::string> words;
  /// What sentences say for each of them; empty: the words themselves.
  std::vector<Text> said;
  /// For FieldType::choice.
  std::vector<ChoiceInfo> choices;
  /// For FieldType::list: the fields of an item. A file writes items with one field as a list of that field's
  /// values. It writes items with more fields as an object, whose keys are the first field, a label.
  std::vector<FieldInfo> item_fields;
  /// Must be given: there is no default that makes sense.
  bool required = false;
  /// The usual value in a cluster of these nodes, which stand in the order of the scenario. Null: there is
  /// none.
  UsualValue (*usual)(const std::vector<std::string>& nodes) = nullptr;
  /// Writes into / reads from the struct that declared the field. Node sets are resolved by the seed.
  std::function<void(void*, const FieldValue&, std::uint64_t seed)> set;
  std::function<FieldValue(const void*)> get;
  /// The name of a timer, or empty. See FieldRefinement::restarts().
  std::string_view restarted_timer;
  NodeUse node_use = NodeUse::any;
  /// The port of a target or a next hop. Otherwise empty.
  std::string_view port;
  bool awaits_answer = false;
  /// See FieldRefinement::tells_systems_apart().
  bool tells_systems_apart = false;
  /// A label that is a whole number or a percentage: "2" or "25%".
  bool is_count_or_share = false;
  /// A `double`. It is stored like a proportion, but written as a plain number.
  bool is_decimal = false;
  /// The times that "on" and "off" stand for.
  std::optional<Duration> if_on, if_off;
  /// The alternative of a choice that a bare time selects. Empty if there is none.
  std::string_view timed_alternative;
  /// See FieldRefinement::synonyms().
  std::string_view synonyms;
  /// A label of any length. Only programs declare such fields.
  bool is_text = false;
  /// See FieldRefinement::compared().
  bool is_compared = false;
  std::string_view compared_values;
  /// See FieldRefinement::may_raise(), may_lower() and tunable().
  Tunable tunable = Tunable::by_default;
  /// See FieldRefinement::unsafe().
  std::string_view unsafe_value;
  /// See FieldRefinement::may_become().
  std::string_view remedy_values;
  /// See FieldRefinement::reviewed().
  bool is_reviewed = false;
  /// See FieldRefinement::assumed().
  bool is_assumed = false;
  /// See FieldRefinement::selects_defaults().
  std::span<const ProgramDefault> program_defaults;
  /// See FieldRefinement::with_version().
  bool takes_version = false;

  /// Its `compared_values`, or else its words, its choices, or "true" and "false". May be empty.
  std::vector<std::string> values_to_compare() const;
  /// Whether this is a list that a file writes as an object.
  bool has_named_items() const { return item_fields.size() > 1; }
};

/// A choice's alternative and the values given for its fields (by position; the rest keep their defaults).
struct ChosenValue {
  std::size_t alternative = 0;
  std::vector<std::pair<std::size_t, FieldValue>> fields;
  /// A copy of ChoiceInfo::setter.
  std::shared_ptr<const ChoiceSetter> setter{};
};

/// Values given for a struct: field position and value, in the order of the file.
using FieldValues = std::vector<std::pair<std::size_t, FieldValue>>;

/// The items of a list, in the order of the file.
struct ListedValue {
  std::vector<FieldValues> items;
};

template <class C>
class Fields;

template <class C>
concept HasFields = requires(Fields<C>& f) { C::fields(f); };

template <class C>
[[gnu::cold]] std::vector<FieldInfo> fields_of();

/// Refines the field just declared.
class FieldRefinement {
 public:
  explicit FieldRefinement(FieldInfo& info) : info_(&info) {}
  FieldRefinement& at_least(std::int64_t v) { return info_->least = v, *this; }
  FieldRefinement& at_most(std::int64_t v) { return info_->most = v, *this; }
  FieldRefinement& at_least(Duration v) { return at_least(v.count()); }
  FieldRefinement& at_most(Duration v) { return at_most(v.count()); }
  FieldRefinement& required() { return info_->required = true, *this; }
  /// Each of the nodes must serve that port.
  FieldRefinement& sends_to(std::string_view port) {
    return info_->node_use = NodeUse::target, info_->port = port, *this;
  }
  /// The same, and the protocol passes its own requests on to them, so they must not lead back to it.
  FieldRefinement& forwards_to(std::string_view port) {
    return info_->node_use = NodeUse::next_hop, info_->port = port, *this;
  }
  /// Each of the nodes must run this protocol too.
  FieldRefinement& names_peers() { return info_->node_use = NodeUse::peer, *this; }
  /// Layers with different words here, or with disjoint sets of nodes, belong to separate systems.
  FieldRefinement& tells_systems_apart() { return info_->tells_systems_apart = true, *this; }
  /// At least one of the nodes must run this protocol.
  FieldRefinement& filters_peers() { return info_->node_use = NodeUse::filter, *this; }
  /// A timeout that must exceed a round trip to the protocol's targets or peers. 0 means no timeout.
  FieldRefinement& awaits_answer() { return info_->awaits_answer = true, *this; }
  /// For a Label: accepts only a whole number or a whole percentage, as IntOrString of Kubernetes does.
  FieldRefinement& count_or_share() { return info_->is_count_or_share = true, *this; }
  /// A `set` step of this parameter lets on_configured restart that timer. A step of a parameter that does
  /// not name the timer leaves it running.
  FieldRefinement& restarts(std::string_view timer) { return info_->restarted_timer = timer, *this; }
  /// Other words that people try, separated by commas. An error then names this field.
  FieldRefinement& synonyms(std::string_view words) { return info_->synonyms = words, *this; }
  /// The setting is worth comparing. A number needs `values`, separated by commas: "15s,60s".
  FieldRefinement& compared(std::string_view values = {}) {
    return info_->is_compared = true, info_->compared_values = values, *this;
  }
  /// This value of a flag, a word or a choice gives up a guarantee. `why` never advises it.
  FieldRefinement& unsafe(std::string_view value) { return info_->unsafe_value = value, *this; }
  /// No remedy of `why` changes the parameter. That is the default.
  FieldRefinement& given() { return info_->tunable = Tunable::never, *this; }
  /// A remedy of `why` may raise this count, size or time. A safety margin declares only this direction.
  FieldRefinement& may_raise() { return info_->tunable = Tunable::up, *this; }
  FieldRefinement& may_lower() { return info_->tunable = Tunable::down, *this; }
  /// A remedy may raise or lower it.
  FieldRefinement& tunable() { return info_->tunable = Tunable::always, *this; }
  /// A remedy may choose one of these values, separated by commas: "true" for a guard, or "5s" for a timeout
  /// that is off by default.
  FieldRefinement& may_become(std::string_view values) { return info_->remedy_values = values, *this; }
  /// `review` tries other values of it. See ProtocolInfo::settings_file.
  FieldRefinement& reviewed() { return info_->is_reviewed = true, *this; }
  /// This time is an estimate, and no setting of the real system. `compare` checks whether its
  /// recommendation depends on it.
  FieldRefinement& assumed() { return info_->is_assumed = true, *this; }
  /// This word selects a real program. The reader of a scenario then gives each parameter that the file omits
  /// that program's default. `defaults` must have static storage.
  FieldRefinement& selects_defaults(std::span<const ProgramDefault> defaults) {
    return info_->program_defaults = defaults, *this;
  }
  /// A file may add any version to these words, as in "nginx-1.22". A declared word with a version stands for
  /// that release and all earlier ones, and inherits the defaults of the bare name. Declare the oldest first.
  FieldRefinement& with_version() { return info_->takes_version = true, *this; }
  FieldRefinement& on_means(Duration time) { return info_->if_on = time, *this; }
  FieldRefinement& off_means(Duration time) { return info_->if_off = time, *this; }
  /// A time in place of the choice is the first field of this alternative.
  FieldRefinement& time_means(std::string_view alternative) {
    return info_->timed_alternative = alternative, *this;
  }
  /// The range of a `double`. Default: 0 to 1 000 000, which is the widest one.
  FieldRefinement& between(double least, double most) {
    return at_least(static_cast<std::int64_t>(least * 1e12)).at_most(static_cast<std::int64_t>(most * 1e12));
  }
  /// What sentences say in place of each word.
  template <std::size_t N>
  FieldRefinement& said(const Text (&phrases)[N]) {
    return info_->said.assign(phrases, phrases + N), *this;
  }
  /// With this `compare --strategies all` can fill in a required field.
  FieldRefinement& usually(UsualValue (*value)(const std::vector<std::string>& nodes)) {
    return info_->usual = value, *this;
  }

 private:
  FieldInfo* info_;
};

template <class T>
inline constexpr bool is_choice = false;
template <class... A>
inline constexpr bool is_choice<std::variant<A...>> = !std::is_same_v<std::variant<A...>, Law>;

/// A choice whose alternatives are not all known to the struct that has it: each is a value with its
/// defaults.
template <class T>
concept OpenChoice = requires(T& value, const T& read) {
  { T::alternatives() } -> std::same_as<std::vector<T>>;
  { read.about() } -> std::same_as<ChoiceInfo>;
  { read.name() } -> std::same_as<std::string_view>;
  { value.settings() } -> std::same_as<void*>;
  { read.settings() } -> std::same_as<const void*>;
};

/// Makes the alternatives of a choice accessible, whatever their types.
struct ChoiceAccess {
  struct Held {
    std::size_t alternative;
    const void* settings;
  };
  /// Gives the choice this alternative with its defaults, and returns the alternative's struct.
  void* (*choose)(void* choice, std::size_t alternative);
  /// Finds the alternative that the choice holds, and its struct.
  Held (*held)(const void* choice, const std::vector<ChoiceInfo>& choices);
};

/// Makes the items of a vector accessible, whatever their type.
struct ListAccess {
  /// Replaces the items by `count` items with their defaults.
  void (*reset)(void* list, std::size_t count);
  std::size_t (*size)(const void* list);
  const void* (*item)(const void* list, std::size_t position);
  void* (*item_to_change)(void* list, std::size_t position);
};

/// The part of a declaration that does not depend on the struct, so that it is compiled once and not with
/// each protocol. A member is given by its offset in the struct, in bytes.
class FieldList {
 public:
  FieldList();
  FieldList(const FieldList&) = delete;
  FieldList& operator=(const FieldList&) = delete;
  ~FieldList();

  std::vector<FieldInfo> take();

 protected:
  /// An integer in memory.
  struct IntegerShape {
    std::size_t bytes;
    bool is_signed;
  };
  template <class T>
  static constexpr IntegerShape shape_of{sizeof(T), std::is_signed_v<T>};

  /// For the types that have a FieldType of their own.
  FieldRefinement add(FieldType type, std::string_view name, std::size_t offset, const Text& help);
  FieldRefinement add_decimal(std::string_view name, std::size_t offset, const Text& help);
  FieldRefinement add_integer(IntegerShape shape, std::string_view name, std::size_t offset,
                              const Text& help);
  FieldRefinement add_word(IntegerShape shape, std::string_view name, std::size_t offset,
                           std::span<const std::string_view> words, const Text& help);
  FieldRefinement add_choice(std::vector<ChoiceInfo> choices, ChoiceAccess access, std::string_view name,
                             std::size_t offset, const Text& help);
  FieldRefinement add_list(std::vector<FieldInfo> item_fields, ListAccess access, std::string_view name,
                           std::size_t offset, const Text& help);

 private:
  FieldInfo& begin(FieldType type, std::string_view name, const Text& help);

  std::vector<FieldInfo> declared_;
};

/// Collects the declaration of C's fields.
template <class C>
class Fields : public FieldList {
 public:
  template <class T>
  FieldRefinement operator()(std::string_view name, T C::* member, Text help) {
    const std::size_t offset = offset_of(member);
    if constexpr (std::is_same_v<T, bool>) return add(FieldType::flag, name, offset, help);
    else if constexpr (std::is_integral_v<T>) return add_integer(shape_of<T>, name, offset, help);
    else if constexpr (std::is_same_v<T, Duration>) return add(FieldType::duration, name, offset, help);
    else if constexpr (std::is_same_v<T, Bytes>) return add(FieldType::bytes, name, offset, help);
    else if constexpr (std::is_same_v<T, Money>) return add(FieldType::money, name, offset, help);
    else if constexpr (std::is_same_v<T, Rate>) return add(FieldType::rate, name, offset, help);
    else if constexpr (std::is_same_v<T, Probability>) return add(FieldType::proportion, name, offset, help);
    else if constexpr (std::is_same_v<T, double>) return add_decimal(name, offset, help);
    else if constexpr (std::is_same_v<T, NodeSet>) return add(FieldType::nodes, name, offset, help);
    else if constexpr (std::is_same_v<T, NodeId>) return add(FieldType::node, name, offset, help);
    else if constexpr (std::is_same_v<T, Law>) return add(FieldType::law, name, offset, help);
    else if constexpr (std::is_same_v<T, Lane>) return add(FieldType::lane, name, offset, help);
    else if constexpr (std::is_same_v<T, Label>) return add(FieldType::label, name, offset, help);
    else if constexpr (is_choice<T>) return add_variant(name, offset, help, static_cast<T*>(nullptr));
    else if constexpr (OpenChoice<T>) return add_open_choice<T>(name, offset, help);
    else {
      static_assert(std::is_same_v<T, bool>, "netsplit: no field of this type; for an enum use f.word(...)");
      return add(FieldType::flag, name, offset, help);
    }
  }

  /// A list of structs that declare their own fields. See FieldInfo::item_fields for how a file writes it.
  template <class T>
  FieldRefinement list(std::string_view name, std::vector<T> C::* member, Text help) {
    using Items = std::vector<T>;
    const ListAccess access{
        [](void* items, std::size_t count) { *static_cast<Items*>(items) = Items(count); },
        [](const void* items) { return static_cast<const Items*>(items)->size(); },
        [](const void* items, std::size_t i) -> const void* {
          return &(*static_cast<const Items*>(items))[i];
        },
        [](void* items, std::size_t i) -> void* { return &(*static_cast<Items*>(items))[i]; }};
    return add_list(fields_of<T>(), access, name, offset_of(member), help);
  }

  /// An enum whose values 0, 1, … are written as these words.
  template <class E, std::size_t N>
  FieldRefinement word(std::string_view name, E C::* member, const std::string_view (&words)[N], Text help) {
    static_assert(std::is_enum_v<E>);
    return add_word(shape_of<std::underlying_type_t<E>>, name, offset_of(member), words, help);
  }

 private:
  /// Looks for the member in room for a C: a C itself need not have a default.
  template <class T>
  static std::size_t offset_of(T C::* member) {
    alignas(C) const std::byte room[sizeof(C)]{};
    const auto* const found = &reinterpret_cast<const char&>(reinterpret_cast<const C*>(room)->*member);
    return static_cast<std::size_t>(found - reinterpret_cast<const char*>(room));
  }

  template <class... A>
  FieldRefinement add_variant(std::string_view name, std::size_t offset, const Text& help,
                              std::variant<A...>*) {
    using Choice = std::variant<A...>;
    std::vector<ChoiceInfo> choices;
    choices.reserve(sizeof...(A));
    (choices.push_back({std::string(A::name), A::help, fields_of<A>()}), ...);
    const ChoiceAccess access{
        [](void* choice, std::size_t alternative) {
          auto& target = *static_cast<Choice*>(choice);
          void* settings = nullptr;
          std::size_t i = 0;
          ((i++ == alternative ? void(settings = &target.template emplace<A>(A{})) : void()), ...);
          return settings;
        },
        [](const void* choice, const std::vector<ChoiceInfo>&) {
          const auto& source = *static_cast<const Choice*>(choice);
          ChoiceAccess::Held held{source.index(), nullptr};
          ((held.settings = held.settings != nullptr ? held.settings : std::get_if<A>(&source)), ...);
          return held;
        }};
    return add_choice(std::move(choices), access, name, offset, help);
  }

  template <class T>
  FieldRefinement add_open_choice(std::string_view name, std::size_t offset, const Text& help) {
    std::vector<ChoiceInfo> choices;
    for (const T& alternative : T::alternatives()) choices.push_back(alternative.about());
    const ChoiceAccess access{[](void* choice, std::size_t alternative) {
                                T& target = *static_cast<T*>(choice);
                                target = T::alternatives().at(alternative);
                                return target.settings();
                              },
                              [](const void* choice, const std::vector<ChoiceInfo>& known) {
                                const T& source = *static_cast<const T*>(choice);
                                ChoiceAccess::Held held{0, source.settings()};
                                while (known.at(held.alternative).name != source.name()) ++held.alternative;
                                return held;
                              }};
    return add_choice(std::move(choices), access, name, offset, help);
  }
};

/// The declared fields of C, in order; none if C declares none.
template <class C>
std::vector<FieldInfo> fields_of() {
  if constexpr (HasFields<C>) {
    Fields<C> f;
    C::fields(f);
    return f.take();
  } else {
    return {};
  }
}

/// Gives the struct that declared `fields` these values.
void set_fields(void* target, const std::vector<FieldInfo>& fields, const FieldValues& values,
                std::uint64_t seed);
/// The same with what fields_of gives.
void set_fields(void* target, std::vector<FieldInfo> (*fields)(), const FieldValues& values,
                std::uint64_t seed);

}  // namespace netsplit
