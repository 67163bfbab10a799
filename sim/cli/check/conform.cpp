// netsplit conform FILE…: cases of a reference implementation's own tests, run against this project's code.

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/conformance/cases.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kConformSection{"section", "sección"};
constexpr Text kConformFailed{"FAILED", "FALLA"}, kConformSkipped{"skipped", "omitido"};
constexpr Text kConformListSkipped{"--skipped lists the skipped cases, with the reason.\n",
                                   "--skipped enumera los casos omitidos, con el motivo.\n"};
constexpr Text kConformColumns{"  passed   failed  skipped", "  pasados fallados omitidos"};

using clusters::CaseResult;
using clusters::Outcome;

struct Counts {
  std::string section;
  std::size_t passed = 0, failed = 0, skipped = 0;
  void add(Outcome outcome) {
    ++(outcome == Outcome::passed ? passed : outcome == Outcome::failed ? failed : skipped);
  }
};

/// By section, in the order in which they came.
std::vector<Counts> counted(const std::vector<CaseResult>& results) {
  std::vector<Counts> all;
  for (const CaseResult& result : results) {
    const auto known =
        std::find_if(all.begin(), all.end(), [&](const Counts& c) { return c.section == result.section; });
    Counts& counts = known == all.end() ? all.emplace_back(Counts{result.section}) : *known;
    counts.add(result.outcome);
  }
  return all;
}

std::string table_of(const std::vector<CaseResult>& results, Language language) {
  const std::vector<Counts> sections = counted(results);
  std::size_t width = 8;
  for (const Counts& c : sections) width = std::max(width, c.section.size());
  std::string table =
      fmt::format("{:<{}} {}\n", kConformSection.in(language), width, kConformColumns.in(language));
  for (const Counts& c : sections)
    table +=
        fmt::format("{:<{}} {:>8} {:>8} {:>8}\n", printable(c.section), width, c.passed, c.failed, c.skipped);
  return table;
}

/// One line for each case that failed; with `all` also for those that were skipped.
std::string details_of(const std::vector<CaseResult>& results, bool all, Language language) {
  std::string lines;
  for (const CaseResult& result : results) {
    if (result.outcome == Outcome::passed || (result.outcome == Outcome::skipped && !all)) continue;
    const std::string_view mark =
        (result.outcome == Outcome::failed ? kConformFailed : kConformSkipped).in(language);
    lines += fmt::format("  {} {} {}: {}\n", mark, printable(result.section), printable(result.id),
                         printable(result.detail.in(language)));
  }
  return lines;
}

int conform(const Arguments& arguments, const Terminal& terminal) {
  std::vector<CaseResult> results;
  const Interrupts interrupts;
  for (const std::string& path : arguments.words()) {
    Problems problems;
    const auto json = read_json_file(example_path(path), problems);
    if (problems.has_errors() || !json) throw BadInput(std::move(problems));
    const auto of_file = clusters::run_cases(*json, path == "-" ? "stdin" : path, problems,
                                             [] { return Interrupts::signal() == 0; });
    if (of_file.empty() && Interrupts::signal() == 0)
      problems.add({path, {}, {}, say(sentence::nothing_to_check), {}});
    if (problems.has_errors()) throw BadInput(std::move(problems));
    results.insert(results.end(), of_file.begin(), of_file.end());
  }
  Counts all;
  for (const CaseResult& result : results) all.add(result.outcome);
  print(terminal, table_of(results, terminal.language));
  print(terminal, details_of(results, arguments.has("--skipped"), terminal.language));
  if (all.skipped != 0 && !arguments.has("--skipped"))
    print(terminal, std::string(kConformListSkipped.in(terminal.language)));
  print(terminal,
        format(terminal.language, sentence::validate_closing, all.passed, all.failed, all.skipped) + "\n");
  if (Interrupts::signal() != 0) return exit_code::interrupted(Interrupts::signal());
  return all.failed == 0 ? exit_code::as_stated : exit_code::not_as_stated;
}

}  // namespace

Command conform_command() {
  Command command;
  command.word = "conform";
  command.about = {
      "Run the test cases of a reference implementation against netsplit's own code.",
      "Ejecuta los casos de prueba de una implementación de referencia con el código de netsplit."};
  command.usage = "FILE… [flags]";
  command.more = {
      "FILE has conformance cases, like those in docs/examples/conformance: a list \"cases\", each with a "
      "\"kind\", or \"sections\". The output counts the results by section and lists the failed cases. "
      "A case is skipped if netsplit does not support its kind, or something in it. Exit code: 0 if no "
      "case failed, 1 if one did.",
      "FILE tiene casos de conformidad, como los de docs/examples/conformance: una lista \"cases\", cada "
      "uno con un \"kind\", o \"sections\". La salida cuenta los resultados por sección y enumera los "
      "casos fallidos. Un caso se omite si netsplit no admite su kind o algo de su contenido. Código "
      "de salida: 0 si no falló ningún caso, 1 si falló alguno."};
  command.flags = {{"--skipped",
                    "",
                    "",
                    {"also list the skipped cases, with the reason",
                     "enumera también los casos omitidos, con el motivo"}}};
  command.examples = {{"conform docs/examples/conformance/sbr-basic.json",
                       {"the split brain resolver's cases", "los casos del split brain resolver"}}};
  command.least_words = 1;
  command.most_words = kAnyNumber;
  command.act = conform;
  return command;
}

}  // namespace netsplit::cli
