// netsplit compare: prints the table of a new batch or of a results file. Several scenarios give a matrix.

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/comma_list.hpp"
#include "sim/base/display.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/figure.hpp"
#include "sim/batch/goal.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/batch/before_after.hpp"
#include "sim/cli/batch/compare.hpp"
#include "sim/cli/batch/comparison.hpp"
#include "sim/cli/batch/members_flags.hpp"
#include "sim/cli/batch/out_folder.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/inquiry/inquiry.hpp"
#include "sim/run/version.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr const char* kOutNames[] = {"table.csv", "table.md",    "table.tex", "figure.svg",
                                     "chart.svg", "report.html", "plan.json"};
constexpr Text kCompareOwnPlan{"plan.json there is the plan itself, and {0} would change it",
                               "el plan.json de ahí es el propio plan, y {0} lo cambiaría"};
constexpr Text kCompareXNeedsOut{"the picture needs a folder", "la figura necesita una carpeta"};
constexpr Text kCompareXNeedsOutHint{"write --out DIR: figure.svg is there then",
                                     "escriba --out DIR: ahí estará figure.svg"};
constexpr Text kOrAxis{"{} (an axis works too)", "{} (también vale un eje)"},
    kStoredOrAxis{"{} (an axis works too; a results file has only what its batch measured)",
                  "{} (también vale un eje; un archivo de resultados solo tiene lo que midió su lote)"};
constexpr Text kOneMeasure{"name one measure, such as messages.sent",
                           "indique una sola medida, como messages.sent"};
constexpr Text kCompareMore{"All measures, their intervals and the method: --details\n",
                            "Todas las medidas, sus intervalos y el método: --details\n"};
constexpr Text kNoStudyThere{"these results are no study of a cluster",
                             "estos resultados no son el estudio de un clúster"},
    kNoStudyThereHint{"to read them: {} compare {}", "para leerlos: {} compare {}"};
constexpr Text kComparePlan{"Plan {0} · netsplit {1} · again: {2}\n",
                            "Plan {0} · netsplit {1} · otra vez: {2}\n"};

/// Whether a flag asks for all runs of the plan, or for tables that need them.
bool wants_whole_grid(const Arguments& arguments) {
  constexpr std::string_view kFlags[] = {"--exhaustive", "--output", "--over", "--plan",
                                         "--columns",    "--cell",   "--x",    "--max-events"};
  return std::ranges::any_of(kFlags, [&](std::string_view flag) { return arguments.has(flag); });
}

/// Whether all runs are in the store, and this program can make more of the same kind.
bool can_add_runs(const batch::Prepared& prepared, const batch::Store& store, const Terminal& terminal) {
  const auto finished =
      std::ranges::count(store.runs(), batch::Row::Ending::finished, &batch::RunFacts::ending);
  return static_cast<std::uint64_t>(finished) == prepared.rows() && store.version() == version() &&
         batch::check_programs(prepared.plan, terminal.programs).empty();
}

/// An empty store gets a search. A complete store needs only the runs for limits and
/// remedies. Nothing if a run did not finish, or after a signal.
std::optional<advice::Advice> search_with_progress(const batch::Prepared& prepared, const Registry& registry,
                                                   const batch::Store& store, const Arguments& arguments,
                                                   const Terminal& terminal) {
  constexpr Text kSearching{"testing settings, limits and remedies: {} runs",
                            "probando ajustes, límites y remedios: {} ejecuciones"};
  advice::Study study = advice::study_of(prepared.plan).value();
  advice::SearchOptions options;
  if (!store.runs().empty()) options.grid = advice::stored_grid(study, prepared, store);
  const Interrupts interrupts;
  ProgressBar bar(terminal, arguments.has("--quiet"));
  const auto go_on = [&](std::uint64_t runs) {
    bar.show_line(format(terminal.language, kSearching, runs));
    return Interrupts::signal() == 0;
  };
  inquiry::Inquiry asked(prepared, std::move(study), options, registry,
                         {.jobs = jobs_of(arguments), .go_on = go_on});
  try {
    if (!asked.finish()) return {};
  } catch (const BadInput&) {
    return {};
  }
  return asked.search()->advice();
}

/// Returns the metrics among `keys` that the plan does not measure by default.
std::vector<std::string> unmeasured(std::string_view keys, const batch::Prepared& prepared) {
  std::vector<std::string> missing;
  for (const std::string_view key : split_at_commas(keys)) {
    Problems unknown;
    batch::columns_of(key, prepared, unknown);
    if (unknown.has_errors()) missing.emplace_back(key);
  }
  return missing;
}

/// Returns the flag's value, unless it names an axis.
std::string measure_in(std::string_view flag, const Arguments& arguments, const batch::Prepared& prepared) {
  const std::string name = arguments.value(flag).value_or("");
  if (split_at_commas(name).size() > 1) throw BadInput(std::string(flag), say(kOneMeasure));
  return batch::axis_called(name, prepared.plan) ? "" : name;
}

/// The same as the key of a column. Throws BadInput if it is not exactly one.
std::string column_in(const std::string& flag, const Arguments& arguments, const batch::Prepared& prepared) {
  if (!arguments.has(flag) || batch::axis_called(*arguments.value(flag), prepared.plan)) return "";
  Problems known;
  const auto columns = batch::columns_of(*arguments.value(flag), prepared, known);
  if (columns.size() != 1) throw BadInput(flag, say(kOneMeasure));
  return columns.front().key;
}

/// Prepares the batch of a comparison, including the metrics that its columns need.
batch::Prepared prepare(const Arguments& arguments, const Registry& registry, const Terminal& terminal,
                        const std::optional<MembersPlan>& members, const std::string& folder,
                        std::string& keys) {
  const auto results = results_word(arguments);
  if (results) check_stands_alone(arguments);
  batch::Prepared prepared = results ? batch::stored_batch(*results, registry)
                                     : prepared_of(arguments, registry, terminal, {}, members, folder);
  if (results) revise_study(arguments, prepared.plan);
  keys = arguments.value("--columns").value_or("");
  const std::string wanted =
      fmt::format("{},{},{},{}", keys, arguments.value("--cell").value_or(""),
                  measure_in("--x", arguments, prepared), measure_in("--minimize", arguments, prepared));
  auto missing = unmeasured(wanted, prepared);
  if (missing.empty()) return prepared;
  if (!results) {
    // The key may name an expensive metric, which is measured only on request.
    try {
      batch::Prepared measured = prepared_of(arguments, registry, terminal, missing, members, folder);
      missing = unmeasured(wanted, measured);
      if (missing.empty()) return measured;
      prepared = std::move(measured);
    } catch (const BadInput&) {
    }
  }
  Problems problems;
  for (const std::string& key : missing) {
    Problems unknown;
    if (key == arguments.value("--x")) batch::abscissa_of(key, prepared.plan, unknown);
    else batch::columns_of(key, prepared, unknown);
    for (Problem problem : unknown.sorted()) {
      if (key == arguments.value("--minimize")) {
        problem.file = "--minimize";
        problem.hint = say(results ? kStoredOrAxis : kOrAxis, problem.hint);
      }
      problems.add(std::move(problem));
    }
  }
  throw BadInput(std::move(problems));
}

/// Returns whether the input plan is the file that --out would write. That file then stays unchanged. Throws
/// BadInput if --out would replace another input, or if the batch differs from that plan.
bool keeps_plan(const Arguments& arguments, const batch::Prepared& prepared, const std::string& folder) {
  for (const char* name : kOutNames) {
    for (const std::string& word : arguments.words()) check_not_input("--out", folder + "/" + name, word);
    if (!describes_members(arguments))
      for (const batch::PlannedScenario& scenario : prepared.plan.scenarios)
        check_not_input("--out", folder + "/" + name, scenario.path);
  }
  for (const std::string_view flag : {"--members", "--faults", "--rates"})
    if (const auto input = arguments.value(flag))
      for (const batch::PlannedScenario& scenario : prepared.plan.scenarios)
        check_not_input("--out", scenario.path, *input, Input::other);
  const auto plan = arguments.value("--plan");
  const bool is_input = plan && replaces_input(folder + "/plan.json", *plan),
             is_own = is_comparison_folder(folder);
  for (const std::string_view name : kOutNames)
    if ((name != "plan.json" || !is_input) && (name != "chart.svg" || !prepared.plan.study.is_null()))
      check_replaceable(arguments, "--out", fmt::format("{}/{}", folder, name), is_own);
  if (!is_input) return false;
  for (const std::string_view flag :
       {"--over", "--strategies", "--seeds", "--set", "--variant", "--max-events"})
    if (arguments.has(flag)) throw BadInput("--out " + printable(folder), say(kCompareOwnPlan, flag));
  if (!arguments.words().empty())
    throw BadInput("--out " + printable(folder), say(kCompareOwnPlan, shown(arguments.words()[0])));
  return true;
}

/// Returns the version that wrote the results, with its commit.
std::string program_of(const batch::Prepared& prepared) {
  return printable(build_name(prepared.version, prepared.commit));
}

/// Returns the axis that --x selects.
std::optional<batch::Abscissa> abscissa(const Arguments& arguments, const batch::Prepared& prepared) {
  const auto name = arguments.value("--x");
  if (!name) return {};
  if (!arguments.has("--out")) throw BadInput("--x", say(kCompareXNeedsOut), say(kCompareXNeedsOutHint));
  if (std::string key = column_in("--x", arguments, prepared); !key.empty())
    return batch::Abscissa{0, {}, std::move(key)};
  Problems problems;
  auto x = batch::abscissa_of(*name, prepared.plan, problems);
  if (!x) throw BadInput(std::move(problems));
  return x;
}

/// Requires the name of an axis or of one column. Throws BadInput.
void check_is_cost(const std::string& name, const batch::Prepared& prepared) {
  constexpr Text kOneRow{"there is only one row. Add --over, or --variant for each variant",
                         "solo hay una fila. Añada --over, o un --variant por cada variante"};
  constexpr Text kNoCost{
      "{} is no cost. Name a number of which less is better, such as messages.sent or cost.total",
      "{} no es un coste. Indique un número que convenga reducir, como messages.sent o cost.total"};
  if (prepared.configurations_each() < 2) throw BadInput("--minimize", say(kOneRow));
  Problems known;
  const auto is_number = [](const std::string& value) { return batch::number_of(value).has_value(); };
  const auto is_cost = [](const batch::Column& column) {
    return !column.is_flag && column.meaning.kind != batch::MeasureKind::ok &&
           (column.better != Better::more || column.meaning.counts_nodes());
  };
  const auto axis = batch::axis_called(name, prepared.plan);
  if (axis ? !std::ranges::all_of(prepared.plan.axes[*axis].values, is_number)
           : !is_cost(batch::columns_of(name, prepared, known).front()))
    throw BadInput("--minimize", say(kNoCost, shown(name)));
}

ComparisonGoal goal_of(const Arguments& arguments, const batch::Prepared& prepared) {
  constexpr Text kNotForCluster{
      "a cluster has other goals: --failover, --longest-pause and --longest-cut",
      "un clúster tiene otros objetivos: --failover, --longest-pause y --longest-cut"};
  if (arguments.has("--minimize") && !prepared.plan.study.is_null())
    throw BadInput("--minimize", say(kNotForCluster));
  const std::string cost = column_in("--minimize", arguments, prepared);
  if (arguments.has("--minimize")) check_is_cost(*arguments.value("--minimize"), prepared);
  return {cost.empty() ? arguments.value("--minimize").value_or("") : cost,
          cost + "," + column_in("--x", arguments, prepared)};
}

struct ComparedRuns {
  BatchEnd end{};
  std::optional<advice::Advice> advice{};
};

/// If a run of the search breaks off, the batch repeats it and reports the failure.
ComparedRuns make_runs(const batch::Prepared& prepared, const Registry& registry, batch::Store& store,
                       const Arguments& arguments, const Terminal& terminal) {
  ComparedRuns made;
  const bool is_study = advice::study_of(prepared.plan).has_value(),
             is_stored = results_word(arguments).has_value();
  const auto search = [&] {
    made.advice = search_with_progress(prepared, registry, store, arguments, terminal);
    made.end.signal = Interrupts::signal();
  };
  if (is_study && !is_stored && !wants_whole_grid(arguments)) search();
  if (made.advice || made.end.signal != 0) return made;
  if (!is_stored)
    made.end = run_with_progress(prepared, registry, store, arguments, terminal,
                                 arguments.value("--output").value_or(""));
  if (is_study && can_add_runs(prepared, store, terminal)) search();
  return made;
}

int compare_rows(const Arguments& arguments, const Terminal& terminal, bool is_review) {
  if (arguments.has("--print-faults")) {
    print_bytes(
        advice::subject_of(advice::system_called(arguments.value("--system").value_or("pekko"))).catalogue());
    return exit_code::as_stated;
  }
  const Registry registry = registry_with(terminal.programs);
  const auto results = results_word(arguments);
  const std::string path = results ? *results : arguments.value("--output").value_or("");
  std::string keys;
  const auto out = arguments.value("--out");
  const auto members = members_plan(arguments, terminal);
  const std::string folder = out ? *out + "/splits" : "";
  const batch::Prepared prepared = prepare(arguments, registry, terminal, members, folder, keys);
  if (is_review && prepared.plan.study.is_null())
    throw BadInput(printable(path), say(kNoStudyThere),
                   say(kNoStudyThereHint, terminal.program, shell_file(path)));
  const auto x = abscissa(arguments, prepared);
  const ComparisonGoal goal = goal_of(arguments, prepared);
  const bool has_plan = out && keeps_plan(arguments, prepared, *out);
  if (out) check_folder(*out);
  if (out && members) {
    const bool is_own = is_comparison_folder(*out);
    // An interrupted comparison leaves its scenarios, but no report.
    for (const batch::PlannedScenario& scenario : prepared.plan.scenarios)
      check_replaceable(arguments, "--out", scenario.path,
                        is_own || read_file(scenario.path).value_or("") == scenario.text);
    write_scenarios(prepared.plan, folder);
  }
  const std::string head = members ? preface(*members, terminal.language) : "";
  const bool is_json = arguments.has("--json");
  if (!is_json && (prepared.plan.study.is_null() || arguments.has("--details"))) print(terminal, head);

  const auto store = open_store(path, prepared, arguments, terminal, results.has_value());
  auto [end, advice] = make_runs(prepared, registry, *store, arguments, terminal);
  if (end.signal != 0 && end.progress.done() == 0) return exit_code::interrupted(end.signal);

  Comparison comparison(prepared, *store, terminal, head);
  if (advice) comparison.set_advice(std::move(*advice));
  const ComparisonSpec own = own_comparison(prepared.plan, registry);
  comparison.make_tables(keys, own, goal);
  if (!results && end.signal == 0)
    comparison.test_assumptions(keys, own, goal, [&](const batch::Prepared& trial, batch::Store& in_memory) {
      return run_trial(trial, registry, in_memory, arguments, terminal);
    });
  if ((prepared.scenarios.size() > 1 && !comparison.has_advice()) || arguments.has("--cell"))
    comparison.make_matrix(arguments.value("--cell").value_or(""));
  const auto runs = store->runs();
  const auto as_stated =
      std::count_if(runs.begin(), runs.end(), [](const auto& run) { return run.as_stated; });
  std::string closing = filled_line(prepared, terminal);
  if (end.progress.total > 0) closing += closing_lines(end, static_cast<std::uint64_t>(as_stated), terminal);
  const std::string command = again_command(arguments, terminal, path, is_review ? "review" : "compare");
  if (is_json) print_bytes(to_report_json(comparison.json()));
  else comparison.show(arguments.has("--details"));
  if (arguments.has("--details") && !is_json) {
    comparison.show_details();
    print(terminal, closing + format(terminal.language, kComparePlan, hex_groups(prepared.hash),
                                     program_of(prepared), command));
  } else if (!is_json && !comparison.has_advice()) {
    print(terminal, format(terminal.language, kCompareMore));
  }
  if (!is_json) tell_failures(*store, prepared.rows(), terminal);
  if (out) make_folder(*out);
  if (out) comparison.write(*out, command, closing, x, !has_plan);
  const int code = code_of(end, *store);
  if (code != exit_code::as_stated) return code;
  return tell_untested(prepared, *store, terminal) || (is_review && !comparison.recommends())
             ? exit_code::not_as_stated
             : code;
}

int compare(const Arguments& arguments, const Terminal& terminal) {
  constexpr Text kStrictNeedsTwo{
      "this flag needs two results files: compare BEFORE AFTER --strict",
      "esta opción necesita dos archivos de resultados: compare ANTES DESPUÉS --strict"};
  if (names_two_results(arguments)) return compare_before_after(arguments, terminal);
  if (arguments.has("--strict")) throw BadInput("--strict", say(kStrictNeedsTwo));
  return compare_rows(arguments, terminal, false);
}

}  // namespace

int recommend_settings(const Arguments& arguments, const Terminal& terminal) {
  return compare_rows(arguments, terminal, true);
}

Command compare_command() {
  Command command;
  command.word = "compare";
  command.about = {"Find the best setting: run each one with the same random seeds, and compare.",
                   "Busca el mejor ajuste: ejecuta cada uno con las mismas semillas y los compara."};
  command.usage = "SCENARIO… | RESULTS [RESULTS] [flags]";
  command.more = {
      "Prints a recommendation, and a table with the best setting first. Harm decides first, then your expectations, bad ends "
      "and the other columns (docs/guides/compare.md). "
      "RESULTS is a file of `batch`: its runs are not repeated. Two such files give what got better and worse. Without -o no results are kept. For the settings of a real cluster, use `review`.",
      "Imprime una recomendación y una tabla que empieza por el mejor ajuste. Decide primero el daño, y luego sus expectativas, "
      "los finales malos y las demás columnas (docs/guides/compare.md). RESULTS es un archivo de `batch`: sus ejecuciones no se "
      "repiten. Con dos archivos así, se muestra qué ha mejorado y qué ha empeorado. Sin -o no se guardan los resultados. Para los ajustes de un clúster real, use `review`."};
  command.exit = {
      "0 compared, 1 a row is untested or --strict fails, 2 wrong input, 4 protocol crashed",
      "0 comparado, 1 hay una fila sin probar o falla --strict, 2 entrada incorrecta, 4 falló un protocolo"};
  command.flags = plan_flags();
  // A stored study takes these without new runs.
  for (const Flag& flag : members_flags())
    if (flag.name == "--rates" || flag.name == "--lease") command.flags.push_back(flag);
  const std::vector<Flag> own = {
      {"--details",
       "",
       "",
       {"also print all measures, their intervals, the warnings and the method",
        "imprime también todas las medidas, sus intervalos, los avisos y el método"}},
      {"--json",
       "",
       "",
       {"print the answer and the table as JSON", "imprime la respuesta y la tabla como JSON"}},
      {"--strict",
       "",
       "",
       {"with two results files: exit with 1 if a fault ends worse",
        "con dos archivos de resultados: sale con 1 si un fallo acaba peor"}},
      {"--minimize",
       "",
       "MEASURE",
       {"name the row with the least of this that meets the expectations",
        "indica la fila con el menor valor entre las que cumplen las expectativas"}},
      {"--columns",
       "",
       "LIST",
       {"the columns, separated by commas: metrics, as-stated, points, took(N), held(N), failed(HISTORY)",
        "las columnas, separadas por comas: métricas, as-stated, points, took(N), held(N), failed(HISTORIAL)"}},
      {"--cell",
       "",
       "METRIC",
       {"print a matrix of scenarios and settings with this column in its cells",
        "imprime una matriz de escenarios y ajustes con esta columna en sus celdas"}},
      {"--x",
       "",
       "NAME",
       {"with --out: draw lines over this measure, or over a setting with numbers",
        "con --out: dibuja líneas según esta medida, o según un ajuste numérico"}},
      {"--out",
       "",
       "DIR",
       {"write table.csv, table.md, table.tex, figure.svg, report.html and plan.json into this folder",
        "escribe en esta carpeta table.csv, table.md, table.tex, figure.svg, report.html y plan.json"}}};
  command.flags.insert(command.flags.end(), own.begin(), own.end());
  command.common_flags = {"--over",    "--strategies", "--seeds",    "--set",     "--variant", "--output",
                          "--details", "--json",       "--minimize", "--columns", "--out",     "--program"};
  command.examples = {{"compare two-halves --over 'timeout=2s..4s step 1s' --seeds 1..20",
                       {"three timeouts, twenty seeds each", "tres plazos, veinte semillas cada uno"}},
                      {"compare scenarios/netsplits --seeds 1..5 --cell points",
                       {"a matrix of scenarios", "una matriz de escenarios"}}};
  command.most_words = kAnyNumber;
  command.act = compare;
  return command;
}

}  // namespace netsplit::cli
