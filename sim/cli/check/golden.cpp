#include "sim/cli/check/golden.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/encoding.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/run/same_state.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kGoldenUnreadable{"unreadable", "ilegible"};
constexpr Text kVerifyEvents{"number of events", "el número de eventos"};
constexpr Text kGoldenResumed{"fingerprint from a snapshot", "la huella desde una copia"};
constexpr Text kGoldenState{"state from a snapshot", "el estado desde una copia"};
constexpr Text kGoldenRun{"{0} {1} seed {2}", "{0} {1} semilla {2}"};
constexpr Text kGoldenMissing{"this table does not exist", "no existe esa tabla"};
constexpr Text kGoldenBadLine{
    "expected file, variant, seed, fingerprint, events and hash, separated by tabs",
    "se esperaban archivo, variante, semilla, huella, eventos y hash, separados por tabuladores"};
constexpr Text kGoldenWritten{"{0} {0:run|runs} written to {1}\n",
                              "{0} {0:ejecución|ejecuciones} {0:escrita|escritas} en {1}\n"};

namespace fs = std::filesystem;

constexpr std::string_view kTableHeader = "# file\tvariant\tseed\tfingerprint\tevents\tscenario-hash";

std::vector<std::string_view> split_at_tabs(std::string_view line) {
  std::vector<std::string_view> cells;
  for (std::size_t tab = 0; tab != std::string_view::npos;) {
    tab = line.find('\t');
    cells.push_back(line.substr(0, tab));
    if (tab != std::string_view::npos) line.remove_prefix(tab + 1);
  }
  return cells;
}

bool read_number(std::string_view text, std::uint64_t& number, int base) {
  const auto read = parse_number<std::uint64_t>(text, base);
  number = read.value_or(0);
  return read.has_value();
}

bool read_row(std::string_view line, GoldenRow& row) {
  const auto cells = split_at_tabs(line);
  if (cells.size() != 6 || cells[0].empty() || cells[1].empty()) return false;
  row.file = cells[0];
  row.variant = cells[1];
  return read_number(cells[2], row.seed, 10) && read_number(cells[3], row.fingerprint, 16) &&
         read_number(cells[4], row.events, 10) && read_number(cells[5], row.scenario_hash, 16);
}

std::string to_line(const GoldenRow& row) {
  return fmt::format("{}\t{}\t{}\t{:016x}\t{}\t{:016x}\n", row.file, row.variant, row.seed, row.fingerprint,
                     row.events, row.scenario_hash);
}

Overrides overrides_of_row(const GoldenRow& row) {
  return {row.seed, {}, row.variant == "base" ? "" : row.variant};
}

void run_on(Simulation& simulation) {
  try {
    simulation.run();
  } catch (const CheckFailed& error) {
    throw RunFailed(locate_failure(simulation, error));
  }
}

class Replay {
 public:
  explicit Replay(const Terminal& terminal) : terminal_(terminal) {}

  /// Says what differs. False if anything does. The snapshot is made when `left` eighths of the run are to
  /// come.
  bool run(const ScenarioFile& file, const GoldenRow& row, std::uint64_t left) {
    Problems problems;
    const auto blueprint = file.blueprint(registry_, overrides_of_row(row), {}, problems);
    if (!blueprint) {
      complain(terminal_, problems);
      return differs(row, sentence::verify_scenario, kGoldenUnreadable.in(terminal_.language),
                     hex_groups(row.scenario_hash));
    }
    bool same = file.has_hash(row.scenario_hash, overrides_of_row(row), blueprint->scenario) ||
                equal(row, sentence::verify_scenario, blueprint->scenario.hash, row.scenario_hash);
    Simulation simulation(blueprint);
    simulation.run(row.events - row.events * left / 8, blueprint->end());
    Simulation snapshot = simulation;
    run_on(simulation);
    run_on(snapshot);
    if (simulation.counters().events != row.events)
      same = differs(row, kVerifyEvents, fmt::to_string(simulation.counters().events),
                     fmt::to_string(row.events));
    if (!equal(row, sentence::verify_fingerprint, simulation.fingerprint(), row.fingerprint)) same = false;
    if (!equal(row, kGoldenResumed, snapshot.fingerprint(), row.fingerprint)) same = false;
    if (const auto state = different_state(simulation, snapshot))
      same = differs(row, kGoldenState, state->other, state->first);
    return same;
  }

 private:
  bool equal(const GoldenRow& row, const Text& what, std::uint64_t found, std::uint64_t expected) {
    return found == expected || differs(row, what, hex_groups(found), hex_groups(expected));
  }
  bool differs(const GoldenRow& row, const Text& what, std::string_view found, const std::string& expected) {
    const Language language = terminal_.language;
    print(terminal_, format(language, sentence::golden_mismatch,
                            say(kGoldenRun, printable(row.file), printable(row.variant), row.seed), what,
                            found, expected) +
                         "\n");
    return false;
  }

  const Terminal& terminal_;
  Registry registry_ = registry_with(terminal_.programs);
};

/// The rows of one variant, one for each seed.
void add_rows(const ScenarioFile& file, const std::string& name, const std::string& variant,
              std::uint64_t first_seed, std::uint64_t seeds, const Registry& registry, std::string& text,
              std::size_t& rows) {
  for (std::uint64_t seed = first_seed; seed != first_seed + seeds; ++seed) {
    GoldenRow row{name, variant, seed};
    Problems problems;
    const auto blueprint = file.blueprint(registry, overrides_of_row(row), {}, problems);
    if (!blueprint) throw BadInput(std::move(problems));
    Simulation simulation(blueprint);
    run_on(simulation);
    row.fingerprint = simulation.fingerprint();
    row.events = simulation.counters().events;
    row.scenario_hash = blueprint->scenario.hash;
    text += to_line(row);
    ++rows;
  }
}

}  // namespace

std::vector<GoldenRow> read_golden(const std::string& table) {
  const auto text = read_text_file(table, {.takes_pipes = true});
  if (!text && text.error().kind == ReadError::Kind::missing) throw BadInput(table, say(kGoldenMissing));
  if (!text) throw BadInput(table, text.error());
  std::vector<GoldenRow> rows;
  Problems problems;
  std::string_view rest = *text;
  for (std::uint32_t number = 1; !rest.empty(); ++number) {
    const std::string_view line = take_line(rest);
    if (line.empty() || line[0] == '#') continue;
    GoldenRow row;
    row.line = number;
    if (read_row(line, row)) rows.push_back(std::move(row));
    else problems.add({table, {number, 1}, "", say(kGoldenBadLine)});
  }
  if (problems.has_errors()) throw BadInput(std::move(problems));
  if (rows.empty()) throw BadInput(table, say(sentence::nothing_to_check));
  return rows;
}

fs::path golden_root(const std::string& table) {
  std::error_code none;
  const fs::path above = fs::absolute(table).parent_path().parent_path().parent_path();
  return fs::is_directory(above / "scenarios", none) ? above : fs::current_path();
}

int replay_golden(const std::string& table, std::uint64_t seeds, const Terminal& terminal) {
  const fs::path root = golden_root(table);
  const Interrupts interrupts;
  Replay replay(terminal);
  std::map<std::pair<std::string, std::string>, std::uint64_t> replayed;
  std::map<std::string, ScenarioFile> files;
  std::size_t passed = 0, failed = 0;
  const std::vector<GoldenRow> rows = read_golden(table);
  for (const GoldenRow& row : rows) {
    if (Interrupts::signal() != 0) break;
    const std::uint64_t before = replayed[{row.file, row.variant}]++;
    if (before >= seeds) continue;
    auto file = files.find(row.file);
    if (file == files.end()) file = files.emplace(row.file, ScenarioFile((root / row.file).string())).first;
    // What is left runs twice. Late with the first seed: a slow build replays no other.
    ++(replay.run(file->second, row, 1 + before % 3 * 3) ? passed : failed);
  }
  print(terminal, format(terminal.language, sentence::check_closing, passed, failed) + "\n");
  if (Interrupts::signal() != 0) return exit_code::interrupted(Interrupts::signal());
  return failed == 0 ? exit_code::as_stated : exit_code::not_as_stated;
}

int write_golden(const std::string& table, std::uint64_t seeds, const Terminal& terminal) {
  const fs::path root = golden_root(table);
  const Registry registry = registry_with(terminal.programs);
  std::string text(kTableHeader);
  text += '\n';
  std::size_t rows = 0;
  const std::vector<std::string> scenarios = scenario_files({(root / "scenarios").string()});
  for (const std::string& path : scenarios) check_not_input("--golden", table, path);
  for (const std::string& path : scenarios) {
    const ScenarioFile file(path);
    Problems problems;
    const auto base = file.blueprint(registry, {}, {}, problems);
    if (!base) throw BadInput(std::move(problems));
    const std::string name = fs::path(path).lexically_relative(root.lexically_normal()).generic_string();
    add_rows(file, name, "base", base->seed, seeds, registry, text, rows);
    for (const VariantSpec& variant : base->scenario.variants)
      add_rows(file.with_only(variant.name), name, variant.name, base->seed, seeds, registry, text, rows);
  }
  write_file(table, text);
  print(terminal, format(terminal.language, kGoldenWritten, rows, printable(table)));
  return exit_code::as_stated;
}

}  // namespace netsplit::cli
