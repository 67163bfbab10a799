#include "sim/run/process/crash_message.hpp"

#include <unistd.h>

#include <array>
#include <cstddef>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/fixed_text.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/run/called.hpp"
#include "sim/run/process/crash_handler.hpp"

namespace netsplit {
namespace {

constexpr Text kBrokeOff{
    "the run crashed at {0}, after {1} {1:event|events}, at node {2}, seed {3}, in {4}: {5}",
    "la ejecución abortó a los {0}, tras {1} {1:evento|eventos}, en el nodo {2}, semilla {3}, en {4}: {5}"};
constexpr Text kInterruptedInEvent{
    "interrupted at {0}, after {1} {1:event|events}, at node {2}, seed {3}, in {4}: {5}",
    "interrumpido a los {0}, tras {1} {1:evento|eventos}, en el nodo {2}, semilla {3}, en {4}: {5}"};
constexpr Text kBrokeOffOutside{
    "the program crashed outside a run, perhaps because of an error above, or because a protocol damaged its memory: {0}",
    "el programa abortó fuera de una ejecución, quizá por un error anterior o porque un protocolo dañó su memoria: {0}"};

/// As docs/reference/exit-codes.md has them.
constexpr int kCheckFailed = 4, kInterrupted = 128;

/// All that can be put into words before anything has happened.
struct Prepared {
  Language language = Language::english;
  std::string program, broke_off, interrupted, outside, closing;
  std::array<std::string, static_cast<std::size_t>(Mishap::Kind::killed) + 1> kinds;
};
// For a signal handler, which gets no arguments.
Prepared* prepared = nullptr;

/// Puts the words together and ends the program, without allocating: times and counts are shorter than the 15
/// characters that a std::string has room for in itself.
void say_last_words(const Mishap& mishap) {
  const Whereabouts& at = mishap.at;
  const std::string time = duration_text(at.time.time_since_epoch(), prepared->language);
  const std::string events = count_text(static_cast<std::int64_t>(at.events));
  FixedText<20> seed;
  seed.add_number(at.seed);
  const std::string_view kind = prepared->kinds[static_cast<std::size_t>(mishap.kind)];
  const bool is_interrupted = mishap.kind == Mishap::Kind::ended;
  FixedText<6000> text;
  text.add(prepared->program);
  if (mishap.in_run)
    text.add(is_interrupted ? prepared->interrupted : prepared->broke_off,
             {time, events, at.node.empty() ? "?" : at.node.view(), seed.view(), at.code.view(), kind});
  else text.add(prepared->outside, {kind});
  text.add("\n").add(prepared->closing).add("\n");
  std::string_view rest = text.view();
  while (!rest.empty()) {
    const ssize_t written = ::write(STDERR_FILENO, rest.data(), rest.size());
    if (written <= 0) break;
    rest.remove_prefix(static_cast<std::size_t>(written));
  }
  _exit(is_interrupted ? kInterrupted + mishap.signal : kCheckFailed);
}

}  // namespace

std::string failure_text(const RunFailure& failure, Language language) {
  return format(language, kBrokeOff, duration_text(failure.time.time_since_epoch(), language),
                count_text(static_cast<std::int64_t>(failure.events)),
                failure.node.empty() ? "?" : failure.node, failure.seed,
                failure.code.empty() ? "netsplit" : failure.code, failure.says(language));
}

void prepare_last_words(const LastWords& words) {
  const auto in_terminal = [&](std::string_view text) {
    return words.ascii ? to_ascii(text) : std::string(text);
  };
  auto* const next = new Prepared;
  next->language = words.language;
  next->program = program_name() + ": ";
  next->broke_off = in_terminal(kBrokeOff.in(words.language));
  next->interrupted = in_terminal(kInterruptedInEvent.in(words.language));
  next->outside = in_terminal(kBrokeOffOutside.in(words.language));
  next->closing = in_terminal(words.closing);
  for (std::size_t k = 0; k < next->kinds.size(); ++k)
    next->kinds[k] = in_terminal(says(static_cast<Mishap::Kind>(k)).in(words.language));
  delete std::exchange(prepared, next);
  watch_for_mishaps(say_last_words);
}

}  // namespace netsplit
