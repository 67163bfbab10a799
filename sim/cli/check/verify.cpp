// netsplit verify: repeats earlier runs, and compares scenario and fingerprint.

#include <fmt/format.h>

#include <filesystem>
#include <limits>

#include "sim/base/characters.hpp"
#include "sim/base/display.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/plan.hpp"
#include "sim/batch/store.hpp"
#include "sim/cli/check/golden.hpp"
#include "sim/cli/check/verify_results.hpp"
#include "sim/cli/check/verify_versions.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/json_source.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kVerifyNotAReport{"this is not a report of `run --json`: {} is missing",
                                 "esto no es un informe de `run --json`: falta {}"};
constexpr Text kVerifyBadFingerprint{"{} is not a fingerprint, which has 16 hexadecimal digits",
                                     "{} no es una huella, que tiene 16 dígitos hexadecimales"};
constexpr Text kVerifySame{"ok  {0}: same fingerprint, {1}, after {2} {2:event|events}\n",
                           "bien  {0}: la misma huella, {1}, tras {2} {2:evento|eventos}\n"};
constexpr Text kVerifySetIgnored{"--set has no effect with --golden", "--set no tiene efecto con --golden"};
constexpr Text kVerifyWhat{
    "there is nothing to verify. Name a report, a results file, a scenario with --fingerprint, or a "
    "table with --golden",
    "no hay nada que comprobar. Indique un informe, un archivo de resultados, un escenario con "
    "--fingerprint, o una tabla con --golden"};

/// The fingerprint that a run is expected to have.
struct Claimed {
  std::string file;
  Overrides overrides;
  RunLimits limits;
  std::uint64_t fingerprint = 0;
  std::optional<std::uint64_t> scenario_hash;
  std::optional<FileWriter> writer;
  /// The run ended there, by hand or for its limit; else it went to its end.
  std::optional<std::uint64_t> events;
};

const Json& wanted(const Json& report, std::string_view name, JsonKind kind, const std::string& path) {
  const Json* found = report.find(name);
  if (found == nullptr || found->kind() != kind) throw BadInput(path, say(kVerifyNotAReport, shown(name)));
  return *found;
}

std::uint64_t hash_of(const std::string& text, const std::string& where) {
  const auto value = read_fingerprint(text);
  if (!value) throw BadInput(where, say(kVerifyBadFingerprint, shown(text)));
  return *value;
}

/// A report of `run --json` says how to repeat its run.
Claimed read_report(const std::string& path, const Terminal& terminal) {
  Problems problems;
  const auto bytes = read_json_bytes(path, problems);
  if (!bytes) throw BadInput(std::move(problems));
  // The oldest reports have the bytes of a file's name, which may be no UTF-8.
  const bool has_bytes_as_names = bytes->starts_with('{') && !decode_text(*bytes);
  const auto report = read_json(has_bytes_as_names ? json_with_path_texts(*bytes) : *bytes, path, problems);
  if (!report || problems.has_errors()) throw BadInput(std::move(problems));
  const auto text_at = [&](std::string_view name) {
    return wanted(*report, name, JsonKind::string, path).text();
  };
  Claimed claimed;
  const Json* commit = report->find("commit");
  claimed.writer = {text_at("netsplit"), commit != nullptr && commit->is_string() ? commit->text() : ""};
  claimed.fingerprint = hash_of(text_at("fingerprint"), path);
  claimed.scenario_hash = hash_of(text_at("scenario-hash"), path);
  if (const Json* programs = report->find("programs")) {
    batch::Plan plan;
    std::vector<std::string> none;
    batch::read_plan({{"programs", *programs}}, path, plan, none, problems);
    problems.add(batch::check_programs(plan, terminal.programs));
    if (problems.has_errors()) throw BadInput(std::move(problems));
  }
  std::vector<std::string> replay = words_of_line(text_at("replay"));
  if (replay.size() < 3 || replay[1] != "run") throw BadInput(path, say(kVerifyNotAReport, shown("replay")));
  const Arguments arguments = parse(run_command(), {replay.begin() + 2, replay.end()});
  claimed.file = has_bytes_as_names ? path_of_text(arguments.words()[0]) : arguments.words()[0];
  claimed.overrides = overrides_of(arguments);
  claimed.limits = limits_of(arguments);
  if (text_at("ending") != "finished") {
    const Json* events = report->at("/counters/events");
    if (events == nullptr || !events->is_integer() || events->integer() < 0)
      throw BadInput(path, say(kVerifyNotAReport, shown("counters")));
    claimed.events = static_cast<std::uint64_t>(events->integer());
  }
  return claimed;
}

Claimed read_flags(const Arguments& arguments) {
  Claimed claimed;
  claimed.file = arguments.words()[0];
  claimed.overrides = overrides_of(arguments);
  claimed.limits = limits_of(arguments);
  claimed.fingerprint = hash_of(*arguments.value("--fingerprint"), "--fingerprint");
  if (const auto hash = arguments.value("--scenario-hash"))
    claimed.scenario_hash = hash_of(*hash, "--scenario-hash");
  return claimed;
}

/// Runs as far as the stored run went. Returns the signal that interrupted it, or 0.
int repeat_run(Simulation& simulation, const Claimed& claimed, const Terminal& terminal) {
  if (!claimed.events) return run_to_end(simulation, terminal);
  while (simulation.counters().events < *claimed.events &&
         simulation.run(*claimed.events - simulation.counters().events, simulation.blueprint().end()) ==
             Simulation::State::running) {
  }
  return 0;
}

Overrides with_further(Overrides overrides, const Overrides& further) {
  overrides.sets.insert(overrides.sets.end(), further.sets.begin(), further.sets.end());
  if (further.seed) overrides.seed = further.seed;
  if (!further.variant.empty()) overrides.variant = further.variant;
  return overrides;
}

/// `further` changes the run, but not the scenario whose hash is compared.
int verify_run(const Claimed& claimed, const Overrides& further, const Terminal& terminal) {
  const ScenarioFile file = scenario_file(claimed.file);
  const auto blueprint = load(file, claimed.overrides, claimed.limits, terminal);
  const Overrides overrides = with_further(claimed.overrides, further);
  Problems problems;
  const auto changed = file.blueprint(registry_with(terminal.programs), overrides, claimed.limits, problems);
  if (!changed) throw BadInput(std::move(problems));
  Simulation simulation(changed);
  if (const int signal = repeat_run(simulation, claimed, terminal); signal != 0)
    return exit_code::interrupted(signal);

  const Language language = terminal.language;
  bool same = true;
  const auto compare = [&](const Text& what, const std::string& found, const std::string& expected) {
    if (found == expected) return;
    same = false;
    print(terminal,
          format(language, sentence::golden_mismatch, printable(claimed.file), what, found, expected) + "\n");
  };
  // The hash in a report of 0.1.0 can cover texts that were edited since. An equal run is then enough.
  const bool has_texts_in_hash =
      claimed.writer && claimed.writer->version == "0.1.0" && simulation.fingerprint() == claimed.fingerprint;
  if (claimed.scenario_hash && !has_texts_in_hash &&
      !file.has_hash(*claimed.scenario_hash, claimed.overrides, blueprint->scenario))
    compare(sentence::verify_scenario, hex_groups(blueprint->scenario.hash),
            hex_groups(*claimed.scenario_hash));
  compare(sentence::verify_fingerprint, hex_groups(simulation.fingerprint()),
          hex_groups(claimed.fingerprint));
  if (same)
    print(terminal,
          format(language, kVerifySame, printable(claimed.file), hex_groups(simulation.fingerprint()),
                 count_text(static_cast<std::int64_t>(simulation.counters().events))));
  if (claimed.writer) print(terminal, other_build_line(*claimed.writer, language));
  if (claimed.writer && !same) print(terminal, changes_line(*claimed.writer, language));
  return same ? exit_code::as_stated : exit_code::not_as_stated;
}

int verify(const Arguments& arguments, const Terminal& terminal) {
  if (const auto table = arguments.value("--golden")) {
    if (!arguments.words().empty()) throw BadInput("verify", say(kVerifyWhat));
    if (arguments.has("--set")) complain(terminal, std::string(kVerifySetIgnored.in(terminal.language)));
    constexpr std::uint64_t kMost = 1'000'000, kSeedsWritten = 3;
    const bool writes = arguments.has("--write");
    std::uint64_t seeds = writes ? kSeedsWritten : kMost;
    if (const auto given = arguments.value("--seeds")) seeds = whole_number("--seeds", *given, kMost);
    if (seeds == 0) throw BadInput("--seeds", say(sentence::nothing_to_check));
    if (!writes) return replay_golden(*table, seeds, terminal);
    check_output_path(arguments, "--golden", *table, FileKind::golden);
    return write_golden(*table, seeds, terminal);
  }
  if (arguments.words().empty()) throw BadInput("verify", say(kVerifyWhat));
  if (batch::is_results_file(arguments.words()[0])) return verify_results(arguments, terminal);
  if (arguments.has("--fingerprint")) return verify_run(read_flags(arguments), {}, terminal);
  return verify_run(read_report(arguments.words()[0], terminal), overrides_of(arguments), terminal);
}

}  // namespace

Command verify_command() {
  Command command;
  command.word = "verify";
  command.about = {"Repeat earlier runs and check that their fingerprints match.",
                   "Repite ejecuciones anteriores y comprueba que sus huellas coinciden."};
  command.usage = "REPORT.json | RESULTS.sqlite | FILE --fingerprint \"…\" | --golden TABLE";
  command.more = {
      "REPORT.json is the output of `run --json`. RESULTS.sqlite is the file of a batch; all its runs "
      "are repeated. A golden table has a fingerprint for each shipped scenario, variant and seed; "
      "each run is also continued from a snapshot. Exit code: 0 if everything matches, 1 if not.",
      "REPORT.json es la salida de `run --json`. RESULTS.sqlite es el archivo de un lote; se repiten "
      "todas sus ejecuciones. Una tabla de referencia tiene una huella por cada escenario incluido, "
      "variante y semilla; cada ejecución se continúa además desde una copia. Código de salida: 0 si "
      "todo coincide, 1 si no."};
  command.flags = {
      {"--fingerprint",
       "",
       "HEX",
       {"the fingerprint that the run of a scenario must have",
        "la huella que debe tener la ejecución de un escenario"}},
      {"--scenario-hash",
       "",
       "HEX",
       {"the hash that the scenario must have", "el hash que debe tener el escenario"}},
      {"--golden",
       "",
       "TABLE",
       {"repeat the runs of a golden table", "repite las ejecuciones de una tabla de referencia"}},
      {"--jobs",
       "-j",
       "N",
       {"for a results file: run N processes at a time. Default: one per core",
        "con un archivo de resultados: ejecuta N procesos a la vez. Por defecto, uno por núcleo"}},
      {"--quiet", "-q", "", {"show no progress", "no muestra el progreso"}},
      {"--seeds",
       "",
       "N",
       {"with --golden: use at most N seeds of each scenario and variant",
        "con --golden: usa como mucho N semillas de cada escenario y variante"}},
      {"--write",
       "",
       "",
       {"with --golden: write a new table of all scenarios in scenarios/. Default: 3 seeds each",
        "con --golden: escribe una tabla nueva con todos los escenarios de scenarios/. Por defecto, 3 "
        "semillas de cada uno"}}};
  for (const Flag& flag : scenario_flags()) command.flags.push_back(flag);
  command.examples = {{"run scenarios/netsplits/two-halves.json --json > run.json",
                       {"first write a report …", "primero escribir un informe …"}},
                      {"verify run.json", {"… then repeat its run", "… y después repetir su ejecución"}},
                      {"verify --golden tests/golden/scenarios.tsv --seeds 1",
                       {"check all shipped scenarios", "comprobar todos los escenarios incluidos"}}};
  command.most_words = 1;
  command.act = verify;
  return command;
}

}  // namespace netsplit::cli
