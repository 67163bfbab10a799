#include "sim/cli/check_result.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/bytes.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kCheckSentence{"“{}”", "«{}»"};
constexpr Text kCheckViolated{"expectation {} should hold, but failed: ",
                              "la expectativa {} debía cumplirse, y no se cumplió: "};
constexpr Text kCheckHeld{"expectation {} is meant to fail, but held: ",
                          "el escenario prevé que falle la expectativa {}, pero se cumplió: "};
constexpr Text kCheckUntested{"expectation {} was not tested: ", "la expectativa {} no se probó: "};
constexpr Text kCheckFurther{"also not as expected: {}", "tampoco salen como se previó: {}"};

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

}  // namespace netsplit::cli
