#include "sim/scenario/problem.hpp"

#include "sim/base/ascii.hpp"
#include "sim/base/characters.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/problem_text.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace netsplit {
namespace {

constexpr Text kWarning{"warning", "aviso"};
constexpr Text kAndMore{"… and {} more", "… y {} más"};

/// Longer pointers are cut when a problem is kept: 100 problems must stay small.
constexpr std::size_t kPointerShown = 400;

bool begins_a_code_point(char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }

/// The control character as JSON would escape it.
std::string control_escape(std::string_view character) {
  if (character == "\n") return "\\n";
  if (character == "\r") return "\\r";
  if (character == "\t") return "\\t";
  // A byte of ASCII has its code; the first byte of two or three has the upper bits.
  unsigned code = static_cast<unsigned char>(character[0]) &
                  (0xFFU >> (character.size() == 1 ? 1 : character.size() + 1));
  for (const char c : character.substr(1)) code = code << 6U | (static_cast<unsigned char>(c) & 0x3FU);
  return fmt::format("\\u{:04X}", code);
}

/// Whether a text ends in a word. Behind a value or a command a full stop would be copied with it.
bool ends_in_word(std::string_view text) {
  const std::string_view last = text.substr(text.find_last_of(' ') + 1);
  if (last.empty()) return false;
  if (last.size() > 2 && std::string_view("\"`").find(last.back()) != std::string_view::npos) return true;
  if (last.ends_with("»")) return true;
  return std::all_of(last.begin(), last.end(), [](char c) { return is_letter(c) || (c & 0x80) != 0; });
}

/// The hint as a sentence. What it begins with may be a command or a name: only a word gets a capital.
std::string sentence_of(std::string hint) {
  const auto is_small = [](char c) { return c >= 'a' && c <= 'z'; };
  const std::size_t begin = hint.starts_with("¿") ? std::string_view("¿").size() : 0;
  const std::string first = hint.substr(begin, hint.find(' ', begin) - begin);
  const bool is_word =
      !first.empty() && is_small(first.front()) && first != "netsplit" &&
      std::all_of(first.begin(), first.end(), [&](char c) { return is_small(c) || (c & 0x80) != 0; });
  if (is_word) hint[begin] = static_cast<char>(hint[begin] - 'a' + 'A');
  if (ends_in_word(hint)) hint += '.';
  return hint;
}

/// A line each, sorted; errors begin with `mark`. `more` may be empty.
std::string text_of(const Problems& problems, Language language, std::string_view mark,
                    const MoreOfProblem& more) {
  const std::vector<Problem> kept = problems.sorted();
  std::string text;
  for (const Problem& problem : kept) {
    if (problem.severity == Severity::error) text += mark;
    text += problem.to_text(language) + '\n';
    if (more) text += more(problem);
  }
  if (problems.count() > kept.size())
    text += format(language, kAndMore, problems.count() - kept.size()) + '\n';
  return text;
}

}  // namespace

Problem problem_of(std::string file, const ReadError& error, Severity severity) {
  return {std::move(file), Place{error.line, 0}, {}, error.message, error.hint, severity};
}

BadInput::BadInput(std::string file, const ReadError& error)
    : BadInput([&] {
        Problems problems;
        problems.add(problem_of(std::move(file), error));
        return problems;
      }()) {}

std::string printable(std::string_view text) {
  std::string result;
  result.reserve(text.size());
  while (!text.empty()) {
    const std::size_t control = control_length(text), length = std::max(control, character_length(text));
    if (control != 0) result += control_escape(text.substr(0, control));
    else if (length != 0) result += text.substr(0, length);
    else result += fmt::format("\\x{:02X}", static_cast<unsigned>(static_cast<unsigned char>(text[0])));
    text.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return result;
}

std::string cut_short(std::string_view text, std::size_t most) {
  std::size_t points = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (begins_a_code_point(text[i]) && points++ == most) return std::string(text.substr(0, i)) + "…";
  }
  return std::string(text);
}

std::string shown(std::string_view text, std::size_t most) {
  return '"' + printable(cut_short(text, most)) + '"';
}

std::string Problem::to_text(Language language) const {
  std::string line = severity == Severity::error ? "" : format(language, kWarning) + ": ";
  const std::size_t begin = line.size();
  line += printable(file);
  if (place.known()) line += fmt::format(":{}", place.line);
  if (place.known() && show_column) line += fmt::format(":{}", place.column);
  if (!pointer.empty()) line += (line.size() == begin ? "" : " ") + printable(pointer);
  if (line.size() != begin) line += ": ";
  return line + reason_text(*this, language);
}

std::string reason_text(const Problem& problem, Language language) {
  const std::string text = printable(problem.message.in(language));
  if (problem.hint.empty()) return text;
  return text + (text.ends_with('.') ? " " : ". ") + sentence_of(printable(problem.hint.in(language)));
}

void Problems::add(Problem problem) {
  ++(problem.severity == Severity::error ? errors_ : warnings_);
  if (problem.severity == Severity::mistake) ++mistakes_;
  if (full()) return;
  problem.pointer = cut_short(problem.pointer, kPointerShown);
  kept_.push_back(std::move(problem));
}

void Problems::add(const Problems& others) {
  errors_ += others.errors_;
  warnings_ += others.warnings_;
  mistakes_ += others.mistakes_;
  for (const Problem& problem : others.kept_) {
    if (!full()) kept_.push_back(problem);
  }
}

bool Problems::refuse_mistakes() {
  constexpr Text kIfMeant{"If you mean that, add \"on-purpose\": [\"{}\"]",
                          "Si es a propósito, añada \"on-purpose\": [\"{}\"]"};
  constexpr Text kTwoHints{"{}. {}", "{}. {}"};
  std::set<std::string_view> offered;
  for (Problem& problem : kept_) {
    if (problem.severity != Severity::mistake) continue;
    problem.severity = Severity::error;
    if (problem.on_purpose.empty() || !offered.insert(problem.on_purpose).second) continue;
    const UserText offer = say(kIfMeant, problem.on_purpose);
    problem.hint = problem.hint.empty() ? offer : say(kTwoHints, problem.hint, offer);
  }
  errors_ += mistakes_;
  warnings_ -= mistakes_;
  return std::exchange(mistakes_, 0) != 0;
}

std::vector<Problem> Problems::sorted() const {
  std::vector<std::string> files;
  for (const Problem& problem : kept_) {
    if (std::find(files.begin(), files.end(), problem.file) == files.end()) files.push_back(problem.file);
  }
  const auto rank = [&files](const Problem& problem) {
    return std::find(files.begin(), files.end(), problem.file) - files.begin();
  };
  std::vector<Problem> result = kept_;
  std::stable_sort(result.begin(), result.end(), [&rank](const Problem& a, const Problem& b) {
    const auto ra = rank(a), rb = rank(b);
    return ra != rb ? ra < rb : a.place < b.place;
  });
  return result;
}

std::string Problems::to_text(Language language) const { return text_of(*this, language, "", {}); }

std::string marked_text(const Problems& problems, Language language, const MoreOfProblem& more) {
  return text_of(problems, language, "error: ", more);
}

BadInput::BadInput(Problems problems)
    : std::runtime_error(problems.to_text(Language::english)), problems_(std::move(problems)) {}

BadInput::BadInput(std::string where, UserText message, UserText hint)
    : BadInput([&] {
        Problem problem;
        problem.file = std::move(where);
        problem.message = std::move(message);
        problem.hint = std::move(hint);
        Problems problems;
        problems.add(std::move(problem));
        return problems;
      }()) {}

}  // namespace netsplit
