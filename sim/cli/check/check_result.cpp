#include "sim/cli/check/check_result.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/bytes.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kCheckSentence{"“{}”", "«{}»"};
constexpr Text kCheckViolated{"expectation {} should hold, but failed: ",
                              "la expectativa {} debía cumplirse, y no se cumplió: "};
constexpr Text kCheckHeld{"expectation {} is meant to fail, but held: ",
                          "el escenario prevé que falle la expectativa {}, pero se cumplió: "};
constexpr Text kCheckUntested{"expectation {} was not tested: ", "la expectativa {} no se probó: "};
constexpr Text kCheckFurther{"also not as expected: {}", "tampoco salen como se previó: {}"};
constexpr Text kCheckToFail{"{1:expectation|expectations} {0} {1:fails|fail}",
                            "que {1:falle la expectativa|fallen las expectativas} {0}"};
constexpr Text kCheckToHold{"{1:expectation|expectations} {0} {1:holds|hold}",
                            "que {1:se cumpla la expectativa|se cumplan las expectativas} {0}"};
constexpr Text kCheckBoth{"{0} and {1}", "{0} y {1}"};
constexpr Text kCheckPassed{"{1:Its variant|Its variants} {0} passed{2}.",
                            "{1:Su variante|Sus variantes} {0} {1:salió|salieron} bien{2}."};
constexpr Text kCheckSameSet{" with the same --set", " con el mismo --set"};
constexpr Text kCheckWants{" {1:That variant predicts|Those variants predict} that {0}.",
                           " {1:Esa variante prevé|Esas variantes prevén} {0}."};

}  // namespace

std::string to_bytes(const Checked& checked) {
  ByteWriter bytes;
  bytes.put(checked.passed);
  bytes.put(checked.code);
  bytes.put(checked.words);
  bytes.put(checked.reason);
  bytes.put(checked.sentence);
  bytes.put(checked.expectation);
  bytes.put(checked.answers);
  bytes.put(checked.is_violated);
  bytes.put(checked.notes);
  return bytes.take();
}

Checked checked_of(const std::string& text) {
  Checked checked;
  ByteReader bytes(text);
  bytes.get(checked.passed);
  bytes.get(checked.code);
  bytes.get(checked.words);
  bytes.get(checked.reason);
  bytes.get(checked.sentence);
  bytes.get(checked.expectation);
  bytes.get(checked.answers);
  bytes.get(checked.is_violated);
  bytes.get(checked.notes);
  return checked;
}

std::string quoted_sentence(const RunReport::Expected& stated, Language language) {
  return format(language, kCheckSentence,
                printable(stated.says.empty() ? stated.mode.in(language) + " " + stated.claim
                                              : stated.says.in(language)));
}

std::string wrong_lines(std::span<const std::size_t> wrong, std::span<const Judgement> judgements,
                        const std::vector<RunReport::Expected>& stated, Language language) {
  const std::size_t shown = std::min<std::size_t>(wrong.size(), 3);
  std::vector<std::string> lines;
  for (const std::size_t number : wrong.first(shown)) {
    const Verdict verdict = judgements[number - 1].verdict;
    const Text& tested = verdict == Verdict::held ? kCheckHeld : kCheckViolated;
    lines.push_back(format(language, verdict == Verdict::not_reached ? kCheckUntested : tested, number) +
                    quoted_sentence(stated[number - 1], language));
  }
  if (shown < wrong.size())
    lines.push_back(
        format(language, kCheckFurther, fmt::format("{}", fmt::join(wrong.subspan(shown), ", "))));
  return fmt::format("{}", fmt::join(lines, "\n"));
}

std::string expected_difference(const Scenario& base, const Scenario& variant, Language language) {
  if (base.expectations.size() != variant.expectations.size()) return "";
  std::vector<std::size_t> fail, hold;
  for (std::size_t e = 0; e < base.expectations.size(); ++e)
    if (const bool holds = variant.expectations[e].fails.empty(); holds != base.expectations[e].fails.empty())
      (holds ? hold : fail).push_back(e + 1);
  const auto words = [&](const Text& sentence, const std::vector<std::size_t>& numbers) {
    if (numbers.empty()) return std::string();
    return format(language, sentence, fmt::format("{}", fmt::join(numbers, ", ")), numbers.size());
  };
  if (fail.empty() || hold.empty()) return words(kCheckToFail, fail) + words(kCheckToHold, hold);
  return format(language, kCheckBoth, words(kCheckToFail, fail), words(kCheckToHold, hold));
}

std::string passed_variants_text(const std::vector<std::string>& names, const std::string& difference,
                                 bool has_settings, Language language) {
  constexpr std::string_view kIndent = "        ";
  std::string list;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string name = format(language, kCheckSentence, names[i]);
    if (i > 0 && i + 1 == names.size()) list = format(language, kCheckBoth, list, name);
    else list += (i == 0 ? "" : ", ") + name;
  }
  std::string text =
      format(language, kCheckPassed, list, names.size(), has_settings ? kCheckSameSet.in(language) : "");
  if (!difference.empty()) text += format(language, kCheckWants, difference, names.size());
  std::string lines;
  for (const std::string& line : lines_within(text, kPageWidth - kIndent.size()))
    lines.append(kIndent).append(line).append("\n");
  return lines;
}

}  // namespace netsplit::cli
