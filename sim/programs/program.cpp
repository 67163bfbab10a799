#include "sim/programs/program.hpp"

#include <fmt/ranges.h>

#include <pthread.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/base/display.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/run/whereabouts.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kEnded{"the program ended with exit code {}{}", "el programa terminó con el código {}{}"};
constexpr Text kNeverDeclared{"the program ended without a declaration. Call run() in its last line",
                              "el programa terminó sin declarar nada. Llame a run() en su última línea"};
constexpr Text kNotStarted{
    "the shell cannot start this command. Install its interpreter, and name it as in --program 'python3 mine.py'{}",
    "no se puede iniciar esta orden. Instale su intérprete e indíquelo, como en --program 'python3 mine.py'{}"};
constexpr Text kSilent{
    "the program did not answer in time. Look for an endless loop, or for output that is not flushed",
    "el programa no respondió a tiempo. Busque un bucle infinito o una salida que se quede en el búfer"};
constexpr Text kStuck{
    "{}: the handler does not return. Look for an endless loop, and use a timer to wait",
    "{}: el manejador no termina. Busque un bucle infinito y, para esperar, use un temporizador"};
constexpr Text kHugeLine{"the program wrote a line of more than {} MiB",
                         "el programa escribió una línea de más de {} MiB"};
constexpr Text kStrayLine{
    "the program wrote a line that is no answer. Print to standard error instead: {}",
    "el programa escribió una línea que no es una respuesta. Imprima en la salida de error: {}"};
constexpr Text kBadEffect{"the effect {} is malformed: {}", "el efecto {} está mal formado: {}"};
constexpr Text kOtherVersion{
    "the program uses version {} of the line protocol, but this netsplit knows only version 1",
    "el programa usa la versión {} del protocolo de líneas, pero este netsplit solo conoce la versión 1"};
constexpr Text kEdited{"the program has changed since it was loaded. Run the command again",
                       "el programa ha cambiado desde que se cargó. Repita la orden"};
constexpr Text kAbandoned{"the program was not started again after {} failures. The last one was: {}",
                          "el programa no se volvió a iniciar tras {} fallos. El último fue: {}"};
constexpr Text kAtNode{"node {} at {}: ", "nodo {}, a los {}: "}, kJoined{"{}{}{}", "{}{}{}"};
constexpr Text kManyPrints{"further prints of the program are not shown",
                           "no se muestra el resto de lo que imprime el programa"};
constexpr Text kDoesNotRepeat{
    "the program does not repeat, so explanations and results may be wrong. Look for global variables, the real clock and unseeded random numbers.{}",
    "el programa no se repite, así que las explicaciones y los resultados pueden ser erróneos. Busque variables globales, el reloj real y números aleatorios sin semilla.{}"};
constexpr Text kTwoAnswers{"\n  event:         {}\n  first answer:  {}\n  second answer: {}",
                           "\n  evento:            {}\n  primera respuesta: {}\n  segunda respuesta: {}"};

constexpr std::size_t kMostPrints = 1000, kMostLosses = 3, kMostRememberedBytes = std::size_t{16} << 20U;
constexpr std::uint64_t kProbation = 1000;

std::mutex exchange_mutex;

/// "node b at 32.01 s: ". Empty outside a run.
UserText current_event() {
  if (running().simulation == nullptr) return {};
  const Whereabouts at = whereabouts(*running().simulation);
  const Duration time = at.time.time_since_epoch();
  return say(kAtNode, at.node.view(),
             UserText{duration_text(time, Language::english), duration_text(time, Language::spanish)});
}

/// Leaves out empty lines.
std::vector<std::string> printable_lines(std::string_view text, std::size_t most) {
  std::vector<std::string> lines;
  while (!text.empty() && lines.size() < most) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (!line.empty()) lines.push_back(excerpt(line));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return lines;
}

constexpr std::size_t kMostErrorLines = 30;

/// Returns an interpreter's error as the end of a one-line message. It drops the lines that only point at a
/// column.
std::string error_suffix(std::string_view text) {
  std::string all;
  for (const std::string& line : printable_lines(text, 12))
    if (line.find_first_not_of(" ^~|") != std::string::npos)
      all += (all.empty() ? ": " : " | ") + line.substr(line.find_first_not_of(' '));
  return all;
}

/// Returns an empty text if the key has none.
std::string text_at(const Line& object, const char* key) {
  const Line& value = part_of(object, key);
  return value.is_string() ? value.get<std::string>() : "";
}

/// The paths do not count, so a copy in another folder has the same hash.
std::uint64_t hash_of_program(Line declaration, const std::string& command, std::vector<std::string>& files) {
  namespace fs = std::filesystem;
  std::vector<std::string> words = words_of_line(command);
  for (const Line& file : part_of(declaration, "files")) words.push_back(file.get<std::string>());
  declaration.erase("files");
  Fingerprint hash;
  hash.add(declaration.dump());
  for (const std::string& word : words) {
    std::error_code error;
    const std::string path = fs::canonical(word, error).string();
    if (!fs::is_regular_file(path, error)) hash.add(word);
    else if (!std::ranges::contains(files, path)) files.push_back(path);
  }
  for (const std::string& path : files) {
    std::ifstream file(path, std::ios::binary);
    for (std::string line; std::getline(file, line);) hash.add(line);
  }
  return hash.value();
}

}  // namespace

std::unique_lock<std::mutex> lock_programs() {
  [[maybe_unused]] static const int registered = pthread_atfork(
      [] { exchange_mutex.lock(); }, [] { exchange_mutex.unlock(); }, [] { exchange_mutex.unlock(); });
  return std::unique_lock(exchange_mutex);
}

Program::Program(std::string command, LoadOptions options)
    : command_(std::move(command)), options_(std::move(options)) {
  declaration_ = start();
  hash_ = hash_of_program(declaration_, command_, files_);
}

Line Program::start() {
  process_ = std::make_unique<ChildProcess>(command_, programs_folder() + "/modules");
  first_id_ = next_id_;
  drops_.clear();
  long_handler_.clear();
  process_->write("");
  const bool is_first_start = declaration_.is_null();
  while (true) {
    const std::string text = next_line(3 * options_.patience);
    Line line = parse_line(text);
    if (note_long_handler(line)) continue;
    if (pass_on_warning(line)) continue;
    if (!line.contains("netsplit")) {
      if (is_first_start) show(line.contains("print") ? text_at(line, "print") : text, text_at(line, "at"));
      continue;
    }
    if (line["netsplit"] != 1) give_up(say(kOtherVersion, excerpt(line["netsplit"].dump())));
    if (const std::string errors = process_->take_errors(); is_first_start) show(errors, "");
    return line;
  }
}

void Program::ensure_process() {
  if (process_ && process_->is_own()) return;
  // Otherwise each run of a batch would wait for the same endless loop.
  if (losses_.size() >= kMostLosses) reject(kAbandoned, losses_.size(), losses_.back());
  if (std::vector<std::string> files; hash_of_program(start(), command_, files) != hash_)
    give_up(say(kEdited));
}

void Program::give_up(const UserText& why) {
  process_.reset();
  losses_.push_back(why);
  throw CheckFailed(why);
}

/// The program's own watch counts real time, so its report alone proves no endless loop.
bool Program::note_long_handler(const Line& line) {
  if (line.contains("timeout")) long_handler_ = excerpt(text_at(line, "timeout"));
  return line.contains("timeout");
}

std::string Program::next_line(Duration patience) {
  std::string line;
  switch (process_->read_line(line, long_handler_.empty() ? patience : patience / 2)) {
    case ChildProcess::Reading::line: return line;
    case ChildProcess::Reading::late:
      give_up(long_handler_.empty() ? say(kSilent) : say(kStuck, long_handler_));
    case ChildProcess::Reading::too_long: give_up(say(kHugeLine, kLongestLine >> 20U));
    case ChildProcess::Reading::ended: break;
  }
  const int code = process_->end();
  const std::string printed = process_->take_errors(), errors = error_suffix(printed);
  if (code == 126 || code == 127) give_up(say(kNotStarted, errors));
  if (const auto lines = printable_lines(printed, kMostErrorLines);
      code != 0 && declaration_.is_null() && lines.size() > 1)
    throw EndedAtStart(say(kEnded, code, errors), say(kEnded, code, ""),
                       fmt::format("{}\n", fmt::join(lines, "\n")));
  give_up(code == 0 && declaration_.is_null() ? say(kNeverDeclared) : say(kEnded, code, errors));
}

std::string Program::ask(const Question& question) {
  ensure_process();
  ++asked_;
  long_handler_.clear();
  process_->write(
      fmt::format("{}{{\"id\":{},{}\n", std::exchange(drops_, {}), question.id, question.event.substr(1)));
  std::string answer = next_line(options_.patience);
  for (; !answer.starts_with('['); answer = next_line(options_.patience)) {
    const Line line = parse_line(answer);
    if (note_long_handler(line)) continue;
    if (pass_on_warning(line)) continue;
    if (!line.contains("print")) give_up(say(kStrayLine, excerpt(answer)));
    if (question.shows_prints) show(text_at(line, "print"), text_at(line, "at"));
  }
  if (const std::string errors = process_->take_errors(); question.shows_prints) show(errors, "");
  check_repetition(question, answer);
  return answer;
}

void Program::check_repetition(const Question& question, const std::string& answer) {
  constexpr std::size_t kBytesPerEntry = 100, kContext = 150;
  const auto known = answers_.find(question.history);
  if (known == answers_.end()) {
    remembered_bytes_ += answer.size() + kBytesPerEntry;
    if (remembered_bytes_ < kMostRememberedBytes) answers_.emplace(question.history, answer);
  } else if (known->second != answer) {
    const auto same = static_cast<std::size_t>(
        std::mismatch(answer.begin(), answer.end(), known->second.begin(), known->second.end()).first -
        answer.begin());
    const std::size_t from = same - std::min(same, kContext);
    warn(kDoesNotRepeat, say(kTwoAnswers, excerpt(question.event), excerpt(known->second.substr(from)),
                             excerpt(answer.substr(from))));
  }
}

void Program::show(std::string_view text, const std::string& place) {
  for (const std::string& line : printable_lines(text, kMostPrints + 1)) {
    if (++printed_lines_ > kMostPrints) return warn(kManyPrints);
    if (options_.tell)
      options_.tell(Remark::printed,
                    say(kJoined, place.empty() ? "" : excerpt(place) + ": ", current_event(), line));
  }
}

bool Program::pass_on_warning(const Line& line) {
  constexpr std::size_t kMostWarnings = 10;
  if (!line.contains("warning")) return false;
  const std::string place = excerpt(text_at(line, "at")) + ": ", text = excerpt(text_at(line, "warning"));
  if (warned_.size() < kMostWarnings && warned_.insert(place + text).second && options_.tell)
    options_.tell(Remark::warning, say(kJoined, place, current_event(), text));
  return true;
}

void Program::warn(const Text& sentence, const UserText& detail) {
  if (warned_.emplace(sentence.en).second && options_.tell)
    options_.tell(Remark::warning, say(kJoined, "", current_event(), say(sentence, detail)));
}

std::uint64_t Program::new_id() {
  ensure_process();
  return next_id_++;
}

void Program::drop(std::uint64_t id) {
  if (knows(id)) drops_ += fmt::format("{{\"drop\":{}}}\n", id);
}

bool Program::is_on_probation() const { return asked_ < kProbation; }

bool Program::is_first(std::uint64_t key) {
  constexpr std::size_t kMostKeys = 100'000;
  return keys_.size() < kMostKeys && keys_.insert(key).second;
}

void for_each_effect(const std::string& answer, const std::function<void(const Line&)>& apply) {
  const Line effects = parse_line(answer);
  if (!effects.is_array()) reject(kStrayLine, excerpt(answer));
  for (const Line& effect : effects) {
    try {
      if (effect.at(0).get_ref<const std::string&>() == "error") throw CheckFailed(user_text(effect.at(1)));
      apply(effect);
    } catch (const Line::exception& error) {
      reject(kBadEffect, excerpt(effect.dump()), reason_of(error));
    }
  }
}

}  // namespace netsplit::programs
