// course --collect: what a class predicted, beside the truth.

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/cli/course/course_parts.hpp"
#include "sim/course/tally.hpp"
#include "sim/course/words.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kTallyNothing{"there are no answers here", "aquí no hay respuestas"};
constexpr Text kTallyNothingHint{"name a folder with the .csv files that the students saved",
                                 "indique una carpeta con los archivos .csv que guardaron los estudiantes"};
constexpr Text kTallyHeadline{
    "The most frequent mistake: {1} of {2} {2:student|students} answered «{3}». It is in «{0}», and the question was: {4}",
    "El error más frecuente: {1} de {2} {2:estudiante|estudiantes} {1:respondió|respondieron} «{3}». Está en «{0}», y la pregunta era: {4}"};
constexpr Text kTallyForeign{
    "The course does not have this run or question, so the verdicts are those of the files. The answers were given for an earlier version or for other settings.",
    "El curso no tiene esta ejecución o esta pregunta, así que los veredictos son los de los archivos. Las respuestas se dieron para una versión anterior o con otros ajustes."};
constexpr Text kTallyOthers{"other answers", "otras respuestas"};
constexpr Text kTallyBlank{"{} without an answer", "{} sin responder"};
constexpr Text kTallyLate{"{} answered after seeing the result",
                          "{0} {0:respondió|respondieron} después de ver el resultado"};

constexpr std::size_t kTallyBar = 20, kTallyRows = 8;

void print_headline(const std::vector<course::Tally>& tallies, const Dialogue& dialogue) {
  const course::Tally* worst = nullptr;
  const course::Tally::Count* mistake = nullptr;
  for (const course::Tally& one : tallies)
    for (const course::Tally::Count& count : one.counts) {
      if (count.is_right.value_or(true) || (mistake != nullptr && count.students <= mistake->students))
        continue;
      worst = &one;
      mistake = &count;
    }
  if (mistake != nullptr)
    dialogue.write(say(kTallyHeadline, worst->heading, mistake->students, worst->answered(), mistake->answer,
                       worst->question));
}

void print_question(const course::Tally& one, const Dialogue& dialogue) {
  const std::size_t all = one.answered();
  const auto row = [&](std::string_view sign, std::size_t students, const UserText& answer) {
    std::string bar;
    for (std::size_t i = 0; i < (students * kTallyBar + all - 1) / all; ++i) bar += "█";
    dialogue.write(answer, Ink::plain,
                   fmt::format("  {} {:>4} {} ", sign, students, pad_right(bar, kTallyBar)));
  };
  dialogue.paragraph(one.question);
  std::size_t others = all;
  for (std::size_t i = 0; i < std::min(one.counts.size(), kTallyRows); ++i) {
    const course::Tally::Count& count = one.counts[i];
    row(!count.is_right ? "?" : *count.is_right ? "✔" : "✘", count.students, count.answer);
    others -= count.students;
  }
  if (others > 0) row(" ", others, say(kTallyOthers));
  UserText sum;
  if (!one.truth.empty()) {
    dialogue.write(joined(say(course::words::it_was), ": ", one.truth), Ink::plain, "  ");
    sum = say(course::words::score, one.right(), all);
  }
  if (one.blank > 0) sum = joined(sum, "; ", say(kTallyBlank, one.blank));
  if (one.late > 0) sum = joined(sum, "; ", say(kTallyLate, one.late));
  if (!sum.empty()) dialogue.write(sum, Ink::plain, "  ");
}

}  // namespace

void print_tally(const course::Course& course, const std::vector<std::string>& places,
                 const Dialogue& dialogue) {
  Problems notes;
  const std::vector<course::Tally> tallies = course::tally(course, places, notes);
  if (!notes.empty()) complain(dialogue.terminal(), notes);
  if (tallies.empty()) throw BadInput("--collect", say(kTallyNothing), say(kTallyNothingHint));
  print_headline(tallies, dialogue);
  const course::Tally* before = nullptr;
  for (const course::Tally& one : tallies) {
    if (before == nullptr || before->heading.en != one.heading.en) {
      dialogue.paragraph(one.heading, Ink::bold);
      if (one.is_foreign) dialogue.write(say(kTallyForeign), Ink::yellow);
    }
    print_question(one, dialogue);
    before = &one;
  }
}

}  // namespace netsplit::cli
