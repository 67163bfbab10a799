// netsplit batch merge: the results of several machines in one file.

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/merge.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/batch/batch_part.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/clusters/advice/outcomes.hpp"
#include "sim/run/version.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kMergeUsage{"batch merge PART… -o ALL.sqlite", "batch merge PARTE… -o TOTAL.sqlite"};
constexpr Text kMergeAbsent{"this file does not exist or is still empty. The others are merged",
                            "este archivo no existe o aún está vacío. Se unen los demás"};
constexpr Text kMergeOtherBuild{"this file comes from another build of netsplit",
                                "este archivo es de otra compilación de netsplit"};
constexpr Text kMergeEnded{"interrupted: {} was not written", "interrumpido: no se ha escrito {}"};
constexpr Text kMergeDone{
    "Merged {0} {0:run|runs} from {1} {1:file|files} into {2}.\n",
    "{0} {0:ejecución|ejecuciones} de {1} {1:archivo reunida|archivos reunidas} en {2}.\n"};
constexpr Text kMergeAgain{"Next: {1} compare {0}\n", "Siguiente: {1} compare {0}\n"};
constexpr Text kMergeMissing{"{0} of {1} {1:run|runs} {0:is|are} missing.\n",
                             "{0:Falta|Faltan} {0} de {1} {1:ejecución|ejecuciones}.\n"};
constexpr Text kMergeMissingParts{
    "  They belong to {0:part|parts} {1} of {2}. Run {0:it|them} again (in Slurm: --array={1}), then "
    "merge again.\n",
    "  Son de {0:la parte|las partes} {1} de {2}. Vuelva a {0:ejecutarla|ejecutarlas} (en Slurm: "
    "--array={1}) y después a unirlo todo.\n"};
constexpr Text kMergeMissingHere{"  Or run them here: {0} batch {1}\n",
                                 "  O ejecútelas aquí: {0} batch {1}\n"};

void warn_of(const std::string& file, const Text& message, const Terminal& terminal) {
  Problems problems;
  problems.add({printable(file), {}, {}, say(message), {}, Severity::warning});
  complain(terminal, problems);
}

std::string missing_lines(const batch::Merged& merged, const std::string& path, const Terminal& terminal) {
  const Language language = terminal.language;
  const auto count = [](std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); };
  std::string text = format(language, kMergeMissing, count(merged.rows - merged.runs), count(merged.rows));
  if (!merged.unfinished.empty())
    text += format(language, kMergeMissingParts, merged.unfinished.size(), ranges_text(merged.unfinished),
                   merged.parts);
  return text + format(language, kMergeMissingHere, terminal.program, shell_file(path));
}

/// The results of another version stay as that version would have written them.
void add_outcomes(const std::string& path, const Terminal& terminal) {
  const batch::Prepared prepared = batch::stored_batch(path, registry_with(terminal.programs));
  if (prepared.plan.study.is_null() || prepared.version != version()) return;
  batch::Store store(path, prepared);
  advice::store_outcomes(prepared, store);
}

}  // namespace

int merge_parts(const Arguments& arguments, const Terminal& terminal) {
  check_only_flags(arguments, {"--output", "--force", "--quiet"});
  const std::vector<std::string> parts(arguments.words().begin() + 1, arguments.words().end());
  const auto output = arguments.value("--output");
  if (parts.empty() || !output)
    throw BadInput("batch merge", say(sentence::argument_missing),
                   say(sentence::argument_usage, say(kMergeUsage)));
  check_output_path(arguments, "--output", *output, FileKind::results);
  const Interrupts interrupts;
  ProgressBar bar(terminal, arguments.has("--quiet"));
  batch::MergeOptions options;
  options.force = arguments.has("--force");
  options.go_on = [&](std::uint64_t done, std::uint64_t total) {
    bar.show({done, total, done});
    return Interrupts::signal() == 0;
  };
  const batch::Merged merged = batch::merge(parts, *output, options);
  bar.clear();
  for (const std::string& file : merged.absent) warn_of(file, kMergeAbsent, terminal);
  if (!merged.other_build.empty()) warn_of(merged.other_build, kMergeOtherBuild, terminal);
  const Language language = terminal.language;
  if (merged.was_ended) {
    complain(terminal, format(language, kMergeEnded, printable(*output)));
    return exit_code::interrupted(Interrupts::signal());
  }
  std::string text = format(language, kMergeDone, count_text(static_cast<std::int64_t>(merged.runs)),
                            merged.files, shell_file(*output));
  const bool is_whole = merged.runs == merged.rows;
  if (is_whole) add_outcomes(*output, terminal);
  text += is_whole ? format(language, kMergeAgain, shell_file(*output), terminal.program)
                   : missing_lines(merged, *output, terminal);
  print(terminal, text);
  return is_whole ? exit_code::as_stated : exit_code::not_as_stated;
}

}  // namespace netsplit::cli
