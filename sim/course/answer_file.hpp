#pragma once
// The table of answers that a student hands in. Pages write the same table (gui/model/replay/answers.js).

#include <string>
#include <vector>

#include "sim/course/quiz.hpp"

namespace netsplit::course {

/// The eight columns, and the words of the column "verdict".
namespace answer_words {
inline constexpr Text who{"name", "nombre"}, scenario{"scenario", "escenario"},
    asked_at{"asked at", "instante"}, question{"question", "pregunta"}, answer{"answer", "respuesta"},
    verdict{"verdict", "veredicto"}, right_answer{"right answer", "respuesta correcta"},
    run{"run", "ejecución"};
inline constexpr Text right{"right", "correcta"}, wrong{"wrong", "incorrecta"},
    unanswered{"not answered", "sin responder"},
    afterwards{"answered after the run showed the result", "respondida después de ver el resultado"};
}  // namespace answer_words

/// CSV with a byte order mark, and a row for each question. In Spanish, semicolons separate the cells.
std::string answer_table(const std::string& who, const Quiz& quiz, const Guesses& guesses, Language language);

/// A row of such a table.
struct SavedAnswer {
  std::string who, scenario, question;
  /// Empty if the student gave none.
  std::string answer;
  /// Both are empty if the student had not seen the run that far.
  std::string right_answer;
  std::optional<bool> is_right;
  /// The student had already seen the result.
  bool is_late = false;
  std::optional<std::uint64_t> fingerprint;
};

/// Reads a table in either language, also after a spreadsheet has saved it. Any other file gives a warning
/// and no rows.
std::vector<SavedAnswer> read_answer_table(const std::string& file, Problems& problems);

}  // namespace netsplit::course
