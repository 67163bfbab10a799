// Writes the claims of a course as tables in Markdown.

#include <fmt/format.h>

#include <filesystem>
#include <set>

#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/course/documents.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kClaimsHead{
    "# {0}: statements and figures (generated)\n\n"
    "{1} generates this page. The course makes {2} {2:statement|statements}, and a run gives a figure for {3} of them.\n"
    "{5} measures and prints the figure of statement N. {4} measures every figure again.\n",
    "# {0}: afirmaciones y cifras (página generada)\n\n"
    "Esta página se genera con {1}. El curso hace {2} {2:afirmación|afirmaciones}, y {3} tienen una cifra medida en una ejecución.\n"
    "{5} mide e imprime la cifra de la afirmación N. {4} vuelve a medir todas las cifras.\n"};
constexpr Text kClaimsColumns{"| # | statement | verdict | run | figure |",
                              "| n.º | afirmación | veredicto | ejecución | cifra |"};
constexpr Text kOtherClaims{"Statements of no lesson", "Afirmaciones que no están en ninguna lección"};

/// A command that names the course from the current folder, as Markdown.
std::string course_line(const Course& course, std::string_view flag) {
  const std::filesystem::path folder = std::filesystem::path(course.file).parent_path();
  std::string word = course.file;
  for (const std::string& shorter : {folder.string(), folder.filename().string()})
    if (std::error_code none; std::filesystem::equivalent(find_course(shorter), course.file, none))
      word = shorter;
  return markdown_code(one_line(fmt::format("netsplit course {} {}", shell_file(word), flag)));
}

std::string claim_row(const Claim& claim, Language language) {
  std::string verdict = fmt::format("**{}**", name_of(claim.verdict).in(language));
  if (!claim.note.empty()) verdict += ". " + markdown_cell(claim.note.in(language));
  std::string run;
  // In a table, a bar ends a cell even inside code.
  if (claim.run)
    for (const char c : markdown_code(one_line(run_words(*claim.run))))
      run += c == '|' ? "\\|" : std::string(1, c);
  const std::string figure = markdown_cell(claim.figure.in(language));
  return fmt::format("| {} | {} | {} | {} | {} |\n", claim.number, markdown_cell(claim.says.in(language)),
                     verdict, run.empty() ? "–" : run, figure.empty() ? "–" : figure);
}

}  // namespace

std::string claims_document(const Course& course, Language language) {
  std::string text = format(language, kClaimsHead, markdown_cell(course.title.in(language)),
                            course_line(course, "--claims"), course.claims.size(), figures_in(course),
                            course_line(course, "--check"), course_line(course, "--statement N"));
  std::set<std::size_t> listed;
  const auto add_table = [&](const std::string& heading, const std::vector<std::size_t>& claims) {
    if (claims.empty()) return;
    text += fmt::format("\n## {}\n\n{}\n|---|---|---|---|---|\n", markdown_cell(heading),
                        kClaimsColumns.in(language));
    for (const std::size_t claim : claims) text += claim_row(course.claims[claim], language);
    listed.insert(claims.begin(), claims.end());
  };
  for (const Lesson& lesson : course.lessons) add_table(heading_of(lesson).in(language), lesson.claims);
  std::vector<std::size_t> others;
  for (std::size_t i = 0; i < course.claims.size(); ++i)
    if (!listed.contains(i)) others.push_back(i);
  add_table(std::string(kOtherClaims.in(language)), others);
  return text;
}

}  // namespace netsplit::course
