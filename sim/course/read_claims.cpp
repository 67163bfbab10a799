// Reads the claims of a course, and puts their values into their figures.

#include <fmt/format.h>

#include <set>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/course/reader.hpp"

namespace netsplit::course {
namespace {

constexpr Text kClaimOwner{"statement {}", "afirmación {}"};
constexpr Text kClaimNumberTwice{"another statement has the number {}", "otra afirmación tiene el número {}"};
constexpr Text kGapWithoutValue{
    "the figure has a gap for value {}, but \"values\" has no such item",
    "la cifra tiene un hueco para el valor {}, pero \"values\" no tiene ese elemento"};
constexpr Text kGapsCountFromZero{"the first value is {{0}}", "el primer valor es {{0}}"};
constexpr Text kValueOfWhat{"a value needs either \"of\" or \"until\"",
                            "un valor necesita \"of\" o \"until\", solo uno"};
constexpr Text kValueWithoutRun{"a value needs a scenario", "un valor necesita un escenario"};
constexpr Text kValueWithoutRunHint{"add \"scenario\" to the statement",
                                    "añada \"scenario\" a la afirmación"};
constexpr Text kClaimsHelp{"the list of statements", "la lista de afirmaciones"};
constexpr Text kNumberHelp{"the number by which lessons name the statement",
                           "el número con que las lecciones la citan"};
constexpr Text kClaimSaysHelp{"the statement in one sentence", "la afirmación en una frase"};
constexpr Text kVerdictHelp{"true, with-conditions, outdated or false",
                            "true, with-conditions, outdated o false"};
constexpr Text kIsHelp{"the value that the run gives", "el valor que da la ejecución"};

/// In the order of Claim::Verdict.
constexpr std::string_view kVerdictWords[] = {"true", "with-conditions", "outdated", "false"};

Quantity read_value(FileReader& reader, const Spot& spot) {
  if (!spot->is_string()) return {Unit::none, reader.read_whole(spot, INT64_MIN, INT64_MAX).value_or(0)};
  const QuantityOrError read = parse_quantity(spot->text());
  if (read) return *read;
  reader.error(spot, describe(read.error()));
  return {};
}

/// Replaces {0} to {9}. Other braces are text.
void fill_figure(FileReader& reader, const Spot& spot, Claim& claim) {
  std::optional<std::size_t> missing;
  for (const Language language : {Language::english, Language::spanish}) {
    std::string& text = language == Language::english ? claim.figure.en : claim.figure.es;
    for (auto at = text.find('{'); at != std::string::npos && at + 2 < text.size();
         at = text.find('{', at + 1)) {
      if (!is_digit(text[at + 1]) || text[at + 2] != '}') continue;
      const auto gap = static_cast<std::size_t>(text[at + 1] - '0');
      if (gap < claim.measurements.size())
        text.replace(at, 3, quantity_words(claim.measurements[gap].value).in(language));
      else missing = gap;
    }
  }
  if (missing) reader.error(spot, say(kGapWithoutValue, *missing), say(kGapsCountFromZero));
}

Claim read_claim(FileReader& reader, const Spot& spot) {
  const auto keys = with_run_keys({{"number", KeyKind::any, kNumberHelp, true},
                                   {"says", KeyKind::any, kClaimSaysHelp, true},
                                   {"verdict", KeyKind::any, kVerdictHelp, true},
                                   {"note"},
                                   {"figure"},
                                   {"values"}});
  const ObjectReader object(reader, spot, keys);
  Claim claim;
  if (const auto number = object.find("number"))
    claim.number = reader.read_whole(*number, 0, INT32_MAX).value_or(0);
  reader.owner = say(kClaimOwner, claim.number);
  claim.says = reader.text_at(object, "says");
  claim.note = reader.text_at(object, "note");
  if (const auto verdict = object.find("verdict"); verdict && (*verdict)->is_boolean()) {
    claim.verdict = (*verdict)->boolean() ? Claim::Verdict::is_true : Claim::Verdict::is_false;
  } else if (verdict) {
    claim.verdict = static_cast<Claim::Verdict>(reader.read_word(*verdict, kVerdictWords).value_or(0));
  }
  const Run run = reader.read_run(object, {});
  if (!run.scenario.empty()) claim.run = run;
  reader.each(object, "values",
              [&](const Spot& value) { claim.measurements.push_back(read_measurement(reader, value, run)); });
  claim.figure = reader.text_at(object, "figure");
  fill_figure(reader, spot, claim);
  return claim;
}

}  // namespace

Claim::Measurement read_measurement(FileReader& reader, const Spot& spot, const Run& around) {
  const auto keys =
      with_run_keys({{"of"}, {"at"}, {"until"}, {"after"}, {"is", KeyKind::any, kIsHelp, true}});
  const ObjectReader object(reader, spot, keys);
  Claim::Measurement value;
  if (!object) return value;
  value.run = reader.read_run(object, around);
  if (!object.find("scenario") && !object.find("variant") && !object.find("set") && !object.find("seed"))
    value.run.overrides = around.overrides;
  if (value.run.scenario.empty()) reader.error(spot, say(kValueWithoutRun), say(kValueWithoutRunHint));
  value.is_wait = object.find("until").has_value();
  if (value.is_wait == object.find("of").has_value()) reader.error(spot, say(kValueOfWhat));
  value.text = reader.word_at(object, value.is_wait ? "until" : "of");
  value.after = reader.word_at(object, "after");
  if (const auto at = object.find("at")) value.at = reader.read_time(*at);
  if (const auto is = object.find("is")) value.value = read_value(reader, *is);
  return value;
}

std::vector<Claim> read_claims(const std::string& file, const UserText& advice, Problems& problems) {
  const auto tree = read_json_file(file, problems);
  if (!tree) return {};
  FileReader reader(file, problems);
  reader.advice = advice;
  const Spot root(*tree);
  const KeyInfo keys[] = {{"claims", KeyKind::any, kClaimsHelp, true}};
  std::vector<Claim> claims;
  std::set<std::int64_t> numbers;
  reader.each(ObjectReader(reader, root, keys), "claims", [&](const Spot& spot) {
    const std::size_t errors = reader.errors();
    claims.push_back(read_claim(reader, spot));
    if (reader.errors() == errors && !numbers.insert(claims.back().number).second)
      reader.error(spot, say(kClaimNumberTwice, claims.back().number));
  });
  return claims;
}

}  // namespace netsplit::course
