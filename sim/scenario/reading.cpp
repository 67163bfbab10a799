#include "sim/scenario/reading.hpp"

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/scenario/sentences.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace netsplit {
namespace {

constexpr Text kReadExpectedNotText{"expected {0}, found the text {1}",
                                    "se esperaba {0}, se encontró el texto {1}"};
constexpr Text kReadUnknownFault{"there is no fault {}", "no existe el fallo {}"};
constexpr Text kKindOfText{"a text", "un texto"};
constexpr Text kKindOfUserText{"a text, or one in each language", "un texto, o uno en cada idioma"};
constexpr Text kReadUnknownLanguage{"{} is not a language: texts are in en or es",
                                    "{} no es un idioma: los idiomas son \"en\" y \"es\""};
constexpr Text kKindOfFlag{"true or false", "true o false"};
constexpr Text kKindOfWhole{"a whole number", "un número entero"};
constexpr Text kReadNotWhole{"{} is not a whole number", "{} no es un número entero"};
constexpr Text kReadTooLong{"{} is longer than 100 years", "{} es más de 100 años"};
constexpr Text kReadNotZero{"{} must be greater than 0", "{} debe ser mayor que 0"};
constexpr Text kReadExpectedOneOf{"expected one of {0}, found {1}",
                                  "se esperaba una de {0}, se encontró {1}"};
constexpr Text kReadReserved{"{} has a meaning in the language of scenarios",
                             "{} tiene un significado en el lenguaje de los escenarios"};
constexpr Text kReadNotAName{"{} is not a name", "{} no es un nombre"};
constexpr Text kReadReservedHint{"choose another name", "elija otro nombre"};
constexpr Text kReadNotANameHint{
    "a name begins with a letter and contains only letters (a to z), digits, - and _",
    "un nombre empieza por letra y solo contiene letras (a-z, sin tildes ni ñ), cifras, - y _"};
constexpr Text kReadTooManyRanges{
    "the node sets of this file have more than {} separate ranges",
    "los conjuntos de nodos de este archivo tienen más de {} intervalos sueltos"};
constexpr Text kKindOfNodes{"a node set in one text, as in \"a, b\"",
                            "un conjunto de nodos en un solo texto, como en \"a, b\""};
constexpr Text kReadNoNodes{"no node is in this set", "en este conjunto no hay ningún nodo"};
constexpr Text kKindOfPairs{"sides or links, as in \"a..b | c..e\" or \"a -> b\"",
                            "lados o enlaces, como en \"a..b | c..e\" o \"a -> b\""};
constexpr Text kReadUnknownKey{"there is no {} here", "aquí no existe {}"};
constexpr Text kReadKeyMissing{"{0} is missing: {1}", "falta {0}: {1}"};

constexpr Text kReadItsName{"write {0} ({1})", "escriba {0} ({1})"};
constexpr Text kReadMoreNames{"{0} and {1} more", "{0} y {1} más"};
constexpr Text kReadSeeCommand{"{0}. See `netsplit {1}`", "{0}. Véase `netsplit {1}`"};

/// A longer list of names is cut to kListedIfCut. No declared object has that many keys.
constexpr std::size_t kMostListed = 40, kListedIfCut = 12;
constexpr std::size_t kMostSuggestedFaults = 2000;

std::string quantity_text(Unit unit, std::int64_t value) { return to_text(Quantity{unit, value}); }

}  // namespace

void Reading::add(const Spot& spot, Place place, UserText message, UserText hint, Severity severity,
                  bool column, std::string_view on_purpose) {
  if (spot.place() == kUnresolved) {
    ++unresolved_;
    return;
  }
  Problem problem;
  problem.file = file_;
  problem.place = place;
  if (!place.known() && place.column > 0 && place.column <= flags_.size()) {
    problem.file = flags_[place.column - 1];
    problem.place = {};
  }
  if (!problems_.full()) problem.pointer = spot.pointer();
  problem.message = std::move(message);
  problem.hint = std::move(hint);
  problem.severity = severity;
  problem.on_purpose = on_purpose;
  problem.show_column = column && problem.place.known();
  problems_.add(std::move(problem));
}

void Reading::error(const Spot& spot, UserText message, UserText hint) {
  add(spot, spot.place(), std::move(message), std::move(hint), Severity::error, false);
}

void Reading::error_at_key(const Spot& spot, UserText message, UserText hint) {
  add(spot, spot.key_place(), std::move(message), std::move(hint), Severity::error, false);
}

void Reading::error_in_text(const Spot& spot, const TextError& error, std::size_t shift) {
  Place place = spot.place();
  if (place.known()) {  // the quote comes first
    place.column += static_cast<std::uint32_t>(column_of(spot->text(), error.offset + shift));
  }
  add(spot, place, error.message, error.hint, Severity::error, true);
}

void Reading::warning(const Spot& spot, UserText message, UserText hint) {
  add(spot, spot.place(), std::move(message), std::move(hint), Severity::warning, false);
}

void Reading::mistake(std::optional<Mistake> kind, const Spot& spot, UserText message, UserText hint) {
  if (kind && scenario.on_purpose.contains(*kind)) return;
  add(spot, spot.place(), std::move(message), std::move(hint), Severity::mistake, false,
      kind ? word_of(*kind) : "");
}

void Reading::wrong_kind(const Spot& spot, const Text& wanted) {
  if (spot->is_string()) {
    error(spot, say(kReadExpectedNotText, wanted, shown(spot->text())));
  } else {
    error(spot, say(sentence::read_expected, wanted, kind_name(spot->kind())));
  }
}

void Reading::unknown(const Spot& spot, const Text& message, std::string_view typed,
                      std::span<const std::string> known, bool at_key, std::string_view command) {
  UserText hint;
  if (problems_.full()) {
    add(spot, {}, {}, {}, Severity::error, false);
    return;
  }
  if (const auto near = nearest(typed, known)) {
    hint = say(sentence::read_did_you_mean, shown(*near));
  } else if (!known.empty()) {
    const auto listed = known.size() > kMostListed ? known.first(kListedIfCut) : known;
    hint = say(sentence::read_known_are, fmt::format("{}", fmt::join(listed, ", ")));
    if (listed.size() < known.size()) hint = say(kReadMoreNames, hint, known.size() - listed.size());
    if (!command.empty()) hint = say(kReadSeeCommand, hint, command);
  }
  add(spot, at_key ? spot.key_place() : spot.place(), say(message, shown(typed)), std::move(hint),
      Severity::error, false);
}

void Reading::misnamed(const Spot& spot, const Text& message, std::string_view name, const Text& help) {
  error_at_key(
      spot, say(message, shown(spot.key())),
      help.empty() ? say(sentence::read_did_you_mean, shown(name)) : say(kReadItsName, shown(name), help));
}

std::optional<FaultId> Reading::find_fault(const Spot& spot, std::string_view name) {
  const auto found = faults.find(name);
  if (found != faults.end()) return found->second;
  std::vector<std::string> known;
  add_fault_names(known);
  return unknown(spot, kReadUnknownFault, name, known), std::nullopt;
}

void Reading::add_fault_names(std::vector<std::string>& known) const {
  if (problems_.full()) return;  // it is only counted
  for (const auto& fault : faults) {
    if (known.size() >= kMostSuggestedFaults) return;
    known.push_back(fault.first);
  }
}

std::optional<std::string> Reading::read_text(const Spot& spot) {
  if (!spot->is_string()) return wrong_kind(spot, kKindOfText), std::nullopt;
  if (spot->text().empty()) return error(spot, say(sentence::read_text_empty)), std::nullopt;
  return spot->text();
}

UserText Reading::read_user_text(const Spot& spot) {
  if (spot->is_string()) return UserText{read_text(spot).value_or(""), ""};
  if (!spot->is_object()) return wrong_kind(spot, kKindOfUserText), UserText{};
  UserText text;
  for (const JsonMember& member : spot->members()) {
    const Spot value(spot, member);
    if (member.key != "en" && member.key != "es") {
      const std::vector<std::string> known = {"en", "es"};
      unknown(value, kReadUnknownLanguage, member.key, known, true);
    } else if (auto said = read_text(value)) {
      (member.key == "en" ? text.en : text.es) = std::move(*said);
    }
  }
  if (spot->members().empty()) error(spot, say(sentence::read_text_empty));
  return text;
}

std::optional<bool> Reading::read_flag(const Spot& spot) {
  if (!spot->is_boolean()) return wrong_kind(spot, kKindOfFlag), std::nullopt;
  return spot->boolean();
}

std::optional<std::int64_t> Reading::read_whole(const Spot& spot, std::int64_t least, std::int64_t most) {
  if (!spot->is_number()) return wrong_kind(spot, kKindOfWhole), std::nullopt;
  const auto found = cut_short(spot->number_text(), 40);
  if (!spot->is_integer()) return error(spot, say(kReadNotWhole, found)), std::nullopt;
  const std::int64_t value = spot->integer();
  if (value < least) return error(spot, say(sentence::read_at_least, found, least)), std::nullopt;
  if (value > most) return error(spot, say(sentence::read_at_most, found, most)), std::nullopt;
  return value;
}

std::optional<std::int64_t> Reading::read_quantity(const Spot& spot, Unit unit, bool may_be_negative) {
  if (!spot->is_string() && !spot->is_number()) return wrong_kind(spot, name_of(unit)), std::nullopt;
  const auto read = spot->is_string() ? parse_quantity(spot->text(), QuantityRules{unit, may_be_negative})
                                      : from_number(spot->number(), unit);
  if (!read) return error(spot, describe(read.error())), std::nullopt;
  return read->value;
}

std::optional<Duration> Reading::read_time(const Spot& spot, TimeRules rules) {
  const auto value = read_quantity(spot, Unit::duration, rules.may_be_negative);
  if (!value) return {};
  const Duration time{*value};
  if (time > kLongestDraw || time < -kLongestDraw) {
    return error(spot, say(kReadTooLong, shown(spot->text()))), std::nullopt;
  }
  if (!rules.may_be_zero && time == Duration{0}) {
    return error(spot, say(kReadNotZero, shown(spot->text()))), std::nullopt;
  }
  return time;
}

std::optional<Probability> Reading::read_probability(const Spot& spot) {
  const auto value = read_quantity(spot, Unit::proportion, false);
  if (!value) return {};
  constexpr std::int64_t kWhole = 1'000'000'000'000;
  if (*value > kWhole) {
    return error(spot, say(sentence::read_at_most, quantity_text(Unit::proportion, *value), "100%")),
           std::nullopt;
  }
  return probability_of(Quantity{Unit::proportion, *value});
}

std::optional<std::int64_t> Reading::read_drift(const Spot& spot) {
  const auto value = read_quantity(spot, Unit::proportion, true);
  if (!value) return {};
  // A clock at half or double speed is already far beyond any real one.
  constexpr std::int64_t kSlowest = -500'000'000'000, kFastest = 1'000'000'000'000;
  const auto found = quantity_text(Unit::proportion, *value);
  if (*value < kSlowest) return error(spot, say(sentence::read_at_least, found, "-50%")), std::nullopt;
  if (*value > kFastest) return error(spot, say(sentence::read_at_most, found, "100%")), std::nullopt;
  return value;
}

std::optional<std::size_t> Reading::read_word(const Spot& spot, std::span<const std::string_view> words) {
  const std::vector<std::string> known(words.begin(), words.end());
  // A version such as 1.33 is a word, also without quotation marks.
  const bool is_version =
      (spot->is_number() || spot->is_string()) && !words.empty() && is_digit(words.front().front());
  const auto expected = [&](const auto& found) {
    return error(spot, say(kReadExpectedOneOf, fmt::format("\"{}\"", fmt::join(known, "\", \"")), found)),
           std::nullopt;
  };
  if (!spot->is_string() && !is_version) return expected(kind_name(spot->kind()));
  const std::string word(spot->is_number() ? spot->number_text() : spot->text());
  const auto found = std::find(words.begin(), words.end(), word);
  if (found != words.end()) return static_cast<std::size_t>(found - words.begin());
  // The version with the most similar digits is no good guess.
  if (is_version) return expected(shown(word));
  return unknown(spot, sentence::read_unknown_word, word, known), std::nullopt;
}

bool Reading::check_name(const Spot& spot, std::string_view name, bool at_key) {
  const bool good = is_name(name);
  if (good && !is_reserved(name)) return true;
  auto message = say(good ? kReadReserved : kReadNotAName, shown(name));
  auto hint = say(good ? kReadReservedHint : kReadNotANameHint);
  at_key ? error_at_key(spot, std::move(message), std::move(hint))
         : error(spot, std::move(message), std::move(hint));
  return false;
}

bool Reading::within_budget(const Spot& spot, const NodeSelection& selection) {
  const std::size_t before = node_ranges_;
  for (const auto* terms : {&selection.terms, &selection.but}) {
    for (const auto& term : *terms) node_ranges_ += term.pool.size();
  }
  if (node_ranges_ <= kMostNodeRanges) return true;
  if (before <= kMostNodeRanges) error(spot, say(kReadTooManyRanges, kMostNodeRanges));
  return false;
}

std::optional<NodeSelection> Reading::read_nodes(const Spot& spot, States states) {
  if (!spot->is_string()) return wrong_kind(spot, kKindOfNodes), std::nullopt;
  if (!names_known || node_ranges_ > kMostNodeRanges) return {};
  auto read = parse_selection(spot->text(), names, Rest::refused, states);
  if (!read && states == States::allowed)
    if (UserText hint =
            state_hint(scenario, spot->text().substr(std::min(read.error().offset, spot->text().size())));
        !hint.empty())
      read.error().hint = std::move(hint);
  if (!read) return error_in_text(spot, read.error()), std::nullopt;
  auto& selection = read.value();
  if (!within_budget(spot, selection)) return {};
  if (selection.terms.empty()) return error(spot, say(kReadNoNodes)), std::nullopt;
  return std::move(selection);
}

std::optional<NodeId> Reading::read_node(const Spot& spot) {
  const auto selection = read_nodes(spot);
  if (!selection) return {};
  const NodeRanges reach = selection->reach();
  if (!selection->is_drawn() && size_of(reach) == 1) return reach.front().first;
  return error(spot, say(sentence::read_one_node, shown(spot->text()))), std::nullopt;
}

std::optional<Pairs> Reading::read_pairs_text(const Spot& spot, std::string_view text, PairForms forms) {
  if (!names_known || node_ranges_ > kMostNodeRanges) return {};
  auto read = parse_pairs(text, names, forms);
  if (!read) {
    if (spot->is_string()) {
      error_in_text(spot, read.error());
    } else {
      Place place = spot.key_place();
      if (place.known()) place.column += static_cast<std::uint32_t>(column_of(text, read.error().offset));
      add(spot, place, read.error().message, read.error().hint, Severity::error, true);
    }
    return {};
  }
  auto& pairs = read.value();
  for (const NodeSelection& side : pairs.sides) {
    if (!within_budget(spot, side)) return {};
  }
  return std::move(pairs);
}

std::optional<Pairs> Reading::read_pairs(const Spot& spot, PairForms forms) {
  if (!spot->is_string()) return wrong_kind(spot, kKindOfPairs), std::nullopt;
  return read_pairs_text(spot, spot->text(), forms);
}

std::optional<Pairs> Reading::read_links(const Spot& spot) {
  auto pairs = read_pairs(spot, PairForms{true, true, true, true, States::allowed});
  if (pairs && !matches_some_link(*pairs))
    return error(spot, say(sentence::link_none, shown(spot->text()))), std::nullopt;
  return pairs;
}

std::optional<Pairs> Reading::read_pairs_in_key(const Spot& spot, PairForms forms) {
  return read_pairs_text(spot, spot.key(), forms);
}

ObjectReader::ObjectReader(Reading& reading, const Spot& spot, std::span<const KeyInfo> keys,
                           OtherKeys others)
    : spot_(spot), is_object_(spot->is_object()) {
  if (!is_object_) {
    reading.wrong_kind(spot, sentence::kind_of_object);
    return;
  }
  std::vector<std::string> known;
  for (const KeyInfo& key : keys) known.emplace_back(key.word);
  for (const JsonMember& member : spot->members()) {
    if (others == OtherKeys::ignored || std::ranges::contains(known, member.key)) continue;
    const auto meant = std::ranges::find_if(keys, [&](const KeyInfo& key) {
      return !reading.is_full() && synonym_rank(member.key, key.word, key.synonyms) && !find(key.word);
    });
    if (meant == keys.end()) {
      reading.unknown(Spot(spot, member), kReadUnknownKey, member.key, known, true);
    } else {
      reading.misnamed(Spot(spot, member), kReadUnknownKey, meant->word, meant->help);
      misnamed_[meant->word] = &member;
    }
  }
  for (const KeyInfo& key : keys) {
    if (key.required && !find(key.word)) reading.error(spot, say(kReadKeyMissing, shown(key.word), key.help));
  }
}

std::optional<Spot> ObjectReader::find(std::string_view key) const {
  if (!is_object_) return {};
  for (const JsonMember& member : spot_->members()) {
    if (member.key == key) return Spot(spot_, member);
  }
  if (const auto other = misnamed_.find(key); other != misnamed_.end()) return Spot(spot_, *other->second);
  return {};
}

}  // namespace netsplit
