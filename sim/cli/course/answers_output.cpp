#include "sim/cli/course/answers_output.hpp"

#include "sim/base/display.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/course/csv.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kAnswersOfAnother{"this file has the answers of {}",
                                 "este archivo tiene las respuestas de {}"};
constexpr Text kAnswersOfAnotherHint{"name another file with --answers, or add --force to replace it",
                                     "indique otro archivo con --answers, o añada --force para sustituirlo"};

}  // namespace

void check_answers_output(const Arguments& arguments, const std::string& file) {
  check_writable("--answers", file);
  if (is_free_path(file)) return;
  check_replaceable(arguments, "--answers", file,
                    course::is_answer_table(read_text_file(file, {course::kLargestTable}).value_or("")));
}

std::vector<course::SavedAnswer> earlier_answers(const Arguments& arguments, const std::string& file,
                                                 const std::string& who) {
  if (arguments.has(kForceFlag.name)) return {};
  Problems ignored;
  std::vector<course::SavedAnswer> rows = course::read_answer_table(file, ignored);
  for (const course::SavedAnswer& row : rows)
    if (!row.who.empty() && row.who != course::plain_cell(who) && !row.given.answer.empty())
      throw BadInput("--answers " + printable(file), say(kAnswersOfAnother, shown(row.who)),
                     say(kAnswersOfAnotherHint));
  return rows;
}

}  // namespace netsplit::cli
