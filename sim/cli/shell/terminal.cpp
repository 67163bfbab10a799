#include "sim/cli/shell/terminal.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <sstream>
#include <system_error>

#include "sim/base/characters.hpp"
#include "sim/base/display.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/run/process/crash_handler.hpp"
#include "sim/scenario/problem_text.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kFlagOneOf{"{} is not a possible value", "{} no es un valor posible"};
constexpr Text kStdoutFailed{"standard output cannot be written: {}",
                             "no se puede escribir en la salida estándar: {}"};

std::string_view environment(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? std::string_view{} : std::string_view(value);
}

/// The first of the locale's variables that is set, in the order that POSIX gives them.
std::string_view locale_of(const char* category) {
  for (const char* name : {"LC_ALL", category, "LANG"})
    if (const auto value = environment(name); !value.empty()) return value;
  return {};
}

bool speaks_utf8(std::string_view locale) {
  return locale.find("UTF-8") != std::string_view::npos || locale.find("utf8") != std::string_view::npos ||
         locale.find("utf-8") != std::string_view::npos;
}

/// The values of a flag that may stand anywhere, before the verb too.
std::vector<std::string_view> values_anywhere(const std::vector<std::string>& arguments,
                                              std::string_view flag) {
  std::vector<std::string_view> found;
  for (std::size_t i = 0; i < arguments.size() && arguments[i] != "--"; ++i) {
    const std::string_view argument = arguments[i];
    if (argument == flag && i + 1 < arguments.size()) found.push_back(arguments[i + 1]);
    if (argument.size() > flag.size() && argument.substr(0, flag.size()) == flag &&
        argument[flag.size()] == '=')
      found.push_back(argument.substr(flag.size() + 1));
  }
  return found;
}

bool given_anywhere(const std::vector<std::string>& arguments, std::string_view flag) {
  for (const std::string& argument : arguments) {
    if (argument == "--") break;
    if (argument == flag) return true;
  }
  return false;
}

Language language_of(const std::vector<std::string>& arguments) {
  Language language = locale_of("LC_MESSAGES").substr(0, 2) == "es" ? Language::spanish : Language::english;
  for (const std::string_view value : values_anywhere(arguments, "--lang")) {
    if (value != "en" && value != "es")
      throw BadInput("--lang", say(kFlagOneOf, shown(value)), say(sentence::flag_choices, "en, es"));
    language = value == "es" ? Language::spanish : Language::english;
  }
  return language;
}

bool colour_of(const std::vector<std::string>& arguments) {
  std::string_view wish = "auto";
  for (const std::string_view value : values_anywhere(arguments, "--color")) {
    if (value != "auto" && value != "always" && value != "never")
      throw BadInput("--color", say(kFlagOneOf, shown(value)),
                     say(sentence::flag_choices, "auto, always, never"));
    wish = value;
  }
  if (wish != "auto") return wish == "always";
  return isatty(STDOUT_FILENO) != 0 && environment("NO_COLOR").empty() && environment("TERM") != "dumb";
}

volatile std::sig_atomic_t noted_signal = 0;

extern "C" void note_signal(int signal) {
  noted_signal = signal;
  end_soon(signal);
}

void write_all(int file, std::string_view text) {
  while (!text.empty()) {
    const ssize_t written = write(file, text.data(), text.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0 && errno == EPIPE) return;
    if (written < 0 && file == STDERR_FILENO) return;
    if (written < 0) throw OutputError(say(kStdoutFailed, std::generic_category().message(errno)));
    text.remove_prefix(static_cast<std::size_t>(written));
  }
}

}  // namespace

Terminal Terminal::of(const std::vector<std::string>& arguments) {
  Terminal terminal;
  terminal.program = shell_word(terminal.program);
  terminal.language = language_of(arguments);
  if (const auto given = values_anywhere(arguments, "--lang"); !given.empty())
    terminal.language_flag = " --lang " + std::string(given.back());
  terminal.colour = colour_of(arguments);
  const bool on_terminal = isatty(STDOUT_FILENO) != 0;
  terminal.ascii =
      given_anywhere(arguments, "--ascii") || (on_terminal && !speaks_utf8(locale_of("LC_CTYPE")));
  terminal.progress = isatty(STDERR_FILENO) != 0 && environment("TERM") != "dumb";
  return terminal;
}

void prepare_streams() {
  // A closed standard stream would give its number to the first file that is opened.
  for (const int file : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    if (fcntl(file, F_GETFD) == -1 && errno == EBADF) [[maybe_unused]]
      const int opened = open("/dev/null", O_RDWR);
  std::signal(SIGPIPE, SIG_DFL);
  // A file that grows beyond its limit is an error like a full disk.
  std::signal(SIGXFSZ, SIG_IGN);
}

namespace {

/// Bytes of the colour that the text begins with, 0 if it begins with none.
std::size_t colour_length(std::string_view text) {
  if (text.substr(0, 2) != "\x1b[") return 0;
  const std::size_t end = text.find_first_not_of("0123456789;", 2);
  return end != std::string_view::npos && text[end] == 'm' ? end + 1 : 0;
}

/// Users' texts cannot steer the terminal: of control characters only ends of lines, tabs and our colours
/// pass.
std::string harmless(const Terminal& terminal, std::string_view text) {
  std::string result;
  std::size_t copied = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if ((text[i] >= ' ' && text[i] <= '~') || text[i] == '\n' || text[i] == '\t') continue;
    const std::string_view rest = text.substr(i);
    const std::size_t control = control_length(rest), length = std::max(control, character_length(rest));
    const std::size_t colour = terminal.colour ? colour_length(rest) : 0;
    if (colour != 0 || (control == 0 && length != 0)) {
      i += std::max(colour, length) - 1;
      continue;
    }
    result.append(text, copied, i - copied);
    result += printable(rest.substr(0, std::max<std::size_t>(length, 1)));
    copied = i + std::max<std::size_t>(length, 1);
    i = copied - 1;
  }
  result.append(text, copied, std::string_view::npos);
  return result;
}

/// The line of its file that a problem is in, with a mark below the place. Empty if only the line is known,
/// and for lines that are too long for a page.
std::string quoted_line(const Problem& problem) {
  if (!problem.show_column || !problem.place.known()) return {};
  constexpr std::size_t kLargestQuotedFile = 4'000'000;
  std::istringstream in(read_text_file(problem.file, {kLargestQuotedFile}).value_or(""));
  std::string line;
  for (std::uint32_t l = 0; l < problem.place.line; ++l)
    if (!std::getline(in, line)) return {};
  std::replace_if(line.begin(), line.end(), [](char c) { return c == '\t' || c == '\r'; }, ' ');
  line.erase(line.find_last_not_of(' ') + 1);
  constexpr std::size_t kMostColumns = 90;
  if (display_width(line) > kMostColumns) return {};
  std::size_t at = 0;
  for (std::uint32_t c = 1; c < problem.place.column && at < line.size(); ++c)
    at += std::max<std::size_t>(character_length(std::string_view(line).substr(at)), 1);
  const std::string number = fmt::to_string(problem.place.line);
  return "  " + number + " | " + printable(line) + "\n  " + std::string(number.size(), ' ') + " | " +
         std::string(display_width(printable(line.substr(0, at))), ' ') + "^\n";
}

}  // namespace

void print(const Terminal& terminal, std::string_view text) {
  const std::string safe = harmless(terminal, text);
  write_all(STDOUT_FILENO, terminal.ascii ? to_ascii(safe) : safe);
}

void print_bytes(std::string_view text) { write_all(STDOUT_FILENO, text); }

void complain(const Terminal& terminal, std::string_view text) {
  std::string line = program_name() + ": ";
  line += text;
  line += '\n';
  write_all(STDERR_FILENO, terminal.ascii ? to_ascii(line) : line);
}

void complain(const Terminal& terminal, const Problems& problems) {
  std::string text = marked_text(problems, terminal.language, quoted_line);
  if (!text.empty() && text.back() != '\n') text += '\n';
  write_all(STDERR_FILENO, terminal.ascii ? to_ascii(text) : text);
}

Interrupts::Interrupts() {
  noted_signal = 0;
  struct sigaction action = {};
  action.sa_handler = note_signal;
  action.sa_flags = static_cast<int>(SA_RESETHAND);
  sigemptyset(&action.sa_mask);
  sigaction(SIGINT, &action, nullptr);
  // Schedulers and `timeout` send SIGTERM to a process and to its group: the second one says nothing new.
  action.sa_flags = 0;
  sigaction(SIGTERM, &action, nullptr);
}

Interrupts::~Interrupts() {
  no_end();
  std::signal(SIGINT, SIG_DFL);
  std::signal(SIGTERM, SIG_DFL);
}

int Interrupts::signal() { return noted_signal; }

}  // namespace netsplit::cli
