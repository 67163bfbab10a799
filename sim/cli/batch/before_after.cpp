#include "sim/cli/batch/before_after.hpp"

#include <fmt/ranges.h>
#include <array>

#include <algorithm>
#include <cmath>
#include <ranges>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/batch/table_words.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/batch/plan_changes.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/clusters/advice/examined.hpp"
#include "sim/clusters/advice/risks.hpp"
#include "sim/words/text_page.hpp"
#include "sim/words/text_table.hpp"

namespace netsplit::cli {
namespace {

using batch::Direction;

constexpr Text kOnlyOneStudy{"only one of these files is the study of a cluster",
                             "solo uno de estos archivos es el estudio de un clúster"},
    kOnlyOneStudyHint{"compare two files of review -o, or two batches of scenarios",
                      "compare dos archivos de review -o, o dos lotes de escenarios"};
constexpr Text kNothingShared{"these files share no scenario with the same setting",
                              "estos archivos no comparten ningún escenario con el mismo ajuste"},
    kNothingSharedHint{"run the same scenarios twice, and change a setting with --set",
                       "ejecute dos veces los mismos escenarios y cambie un ajuste con --set"};
constexpr Text kLacksRows{"{0} of its {1} runs {0:is|are} missing or did not finish",
                          "{0} de sus {1} ejecuciones {0:falta o no terminó|faltan o no terminaron}"},
    kLacksRowsHint{"to continue the batch: {} batch {}", "para continuar el lote: {} batch {}"};

constexpr Text kAfterChange{
    "After the change, {0} {0:fault ends|faults end} better, {1} {1:ends|end} worse, and {2} {2:shows|show} no difference.",
    "Tras el cambio, {0} {0:fallo acaba|fallos acaban} mejor, {1} {1:acaba|acaban} peor y {2} no {2:muestra|muestran} diferencias."};
constexpr Text kChangedList{"Changed: {}.", "Ha cambiado: {}."},
    kNothingChanged{"nothing in the plan", "nada en el plan"}, kSameList{"The same: {}.", "Sigue igual: {}."},
    kOnlyInFile{"Only {} has: {}.", "Solo {} tiene: {}."};
constexpr Text kShiftHeadings[] = {{"measure", "medida"},
                                   {"before", "antes"},
                                   {"after", "después"},
                                   {"difference", "diferencia"},
                                   {"more than chance?", "¿más que azar?"}};
/// By Direction.
constexpr Text kDirectionTitles[] = {
    {"No difference", "Sin diferencia"}, {"Better", "Mejor"}, {"Worse", "Peor"}};
constexpr std::string_view kDirectionKeys[] = {"same", "better", "worse"};
constexpr Text kYesInSeeds{"yes, {} of {}", "sí, {} de {}"}, kYesApart{"yes", "sí"},
    kNotBeyondChance{"no", "no"}, kNewHarm{"new harm", "daño nuevo"},
    kUnlistedFaults{"{0} {0:fault|faults}: --details", "{0} {0:fallo|fallos}: --details"};
constexpr Text kEqualLeftOut{
    "Measures that are equal are left out. ± is the 95 % interval of the difference.",
    "Se omiten las medidas iguales. ± es el intervalo del 95 % de la diferencia."},
    kPairedRuns{
        "Runs with the same seed are compared. “{0} of {0}” counts the seeds that changed in that direction.",
        "Se comparan ejecuciones con la misma semilla. «{0} de {0}» cuenta las semillas que cambiaron en ese sentido."},
    kUnpairedRuns{"Where the seeds differ, the test has no pairs.",
                  "Donde las semillas difieren, la prueba no usa pares."},
    kNewHarmCounts{
        "A harm that no run had before counts as worse, even if it may be chance.",
        "Un daño que antes no tenía ninguna ejecución cuenta como peor, aunque pueda deberse al azar."},
    kHarmsDecide{
        "A split brain, lost data or a full stop outweighs the other measures.",
        "Un cerebro dividido, la pérdida de datos o una parada total pesan más que las demás medidas."},
    kFewSeeds{"With {0} {0:seed|seeds}, even a large difference may be chance.",
              "Con {0} {0:semilla|semillas}, incluso una gran diferencia puede deberse al azar."},
    kWatchWorse{"Watch a run that got worse, before and after:",
                "Vea una ejecución que ha empeorado, antes y después:"};

class BeforeAfter {
 public:
  BeforeAfter(const Arguments& arguments, const Terminal& terminal)
      : terminal_(terminal),
        language_(terminal.language),
        registry_(registry_with(terminal.programs)),
        before_{arguments.words()[0], batch::stored_batch(arguments.words()[0], registry_)},
        after_{arguments.words()[1], batch::stored_batch(arguments.words()[1], registry_)} {
    const auto first = open_whole(before_, arguments), second = open_whole(after_, arguments);
    if (before_.advice.has_value() != after_.advice.has_value())
      throw BadInput("compare", say(kOnlyOneStudy), say(kOnlyOneStudyHint));
    const auto examined = [&](const ComparedFile& file, const batch::StoredBatch& own,
                              const batch::StoredBatch& other) {
      return file.advice ? advice::examined_faults(*file.advice, file.prepared, language_)
                         : batch::examined_in(own, other, language_);
    };
    const batch::StoredBatch then{before_.prepared, *first}, now{after_.prepared, *second};
    const std::vector<batch::Examined> former = examined(before_, then, now),
                                       later = examined(after_, now, then);
    changes_ = batch::changes_between(former, later);
    if (changes_.empty()) throw BadInput("compare", say(kNothingShared), say(kNothingSharedHint));
    std::ranges::stable_sort(changes_, std::greater{}, [](const batch::Change& change) {
      return std::pair(change.direction, change.has_moved_harm);
    });
    only_before_ = unmatched(former);
    only_after_ = unmatched(later);
    plans_ = plan_changes(before_, after_, language_);
  }

  bool has_worse() const { return count(Direction::worse) > 0; }

  std::string text(bool is_whole) const {
    TextPage page(terminal_.colour);
    const auto listed = [](const std::vector<std::string>& phrases) {
      return fmt::to_string(fmt::join(phrases, "; "));
    };
    const auto paragraph = [&](const std::string& words, Ink ink = Ink::plain) {
      page.wrapped(printable(words), 0, ink);
    };
    paragraph(answer(), Ink::bold);
    paragraph(format(language_, kChangedList,
                     plans_.changed.empty() ? format(language_, kNothingChanged) : listed(plans_.changed)));
    if (!plans_.same.empty()) paragraph(format(language_, kSameList, listed(plans_.same)));
    if (!only_before_.empty()) paragraph(format(language_, kOnlyInFile, before_.path, listed(only_before_)));
    if (!only_after_.empty()) paragraph(format(language_, kOnlyInFile, after_.path, listed(only_after_)));
    if (!any_shift([](const batch::Shift&) { return true; })) return page.text();
    page.line("");
    add_table(is_whole, page);
    page.line("");
    paragraph(method());
    if (has_worse()) paragraph(format(language_, kWatchWorse));
    for (const std::string& command : commands()) page.line("  " + printable(command));
    return page.text();
  }

  Json json() const {
    Json faults = Json::array();
    for (const batch::Change& change : changes_) {
      Json measures = Json::array();
      for (const batch::Shift& shift : change.shifts)
        measures.push(
            {{"measure", shift.column.key},
             {"before", shift.before},
             {"after", shift.after},
             {"half-width", shift.difference.count > 1 ? Json(shift.difference.half_width) : Json()},
             {"paired", shift.is_paired},
             {"p", shift.chance},
             {"significant", shift.is_significant},
             {"direction", key_of(shift.direction)}});
      faults.push({{"name", change.key}, {"direction", key_of(change.direction)}, {"measures", measures}});
    }
    return {{"format", 1},         {"answer", answer()},          {"changed", plans_.changed},
            {"same", plans_.same}, {"only-before", only_before_}, {"only-after", only_after_},
            {"faults", faults},    {"watch", commands()}};
  }

 private:
  static std::string_view key_of(Direction direction) {
    return kDirectionKeys[static_cast<std::size_t>(direction)];
  }

  /// A missing run could hide a loss.
  std::unique_ptr<batch::Store> open_whole(ComparedFile& file, const Arguments& arguments) const {
    auto store = open_store(file.path, file.prepared, arguments, terminal_, true);
    const auto finished =
        std::ranges::count(store->runs(), batch::Row::Ending::finished, &batch::RunFacts::ending);
    if (const std::uint64_t rows = file.prepared.rows(); static_cast<std::uint64_t>(finished) < rows)
      throw BadInput(printable(file.path), say(kLacksRows, rows - static_cast<std::uint64_t>(finished), rows),
                     say(kLacksRowsHint, terminal_.program, shell_file(file.path)));
    if (auto study = advice::study_of(file.prepared.plan))
      file.advice = advice::advice_for(std::move(*study), file.prepared, *store);
    return store;
  }

  std::vector<std::string> unmatched(const std::vector<batch::Examined>& subjects) const {
    std::vector<std::string> keys;
    for (const batch::Examined& subject : subjects)
      if (!std::ranges::contains(changes_, subject.key, &batch::Change::key)) keys.push_back(subject.key);
    return keys;
  }

  std::ptrdiff_t count(Direction direction) const {
    return std::ranges::count(changes_, direction, &batch::Change::direction);
  }

  bool any_shift(auto is) const {
    return std::ranges::any_of(
        changes_, [&](const batch::Change& change) { return std::ranges::any_of(change.shifts, is); });
  }

  std::string answer() const {
    return format(language_, kAfterChange, count(Direction::better), count(Direction::worse),
                  count(Direction::same));
  }

  std::vector<std::string> cells_of(const batch::Shift& shift) const {
    constexpr std::size_t kLongestHeading = 26;
    const bool is_share = shift.column.is_flag || shift.column.unit == Unit::proportion;
    const auto value = [&](double number) {
      return is_share ? percent_text(number, language_) : batch::value_text(number, shift.column, language_);
    };
    const double scale = is_share ? 100 : 1, mean = shift.difference.mean;
    // A tiny interval would only add digits.
    constexpr double kLeastInterval = 1e-3;
    const double half_width =
        shift.difference.half_width < kLeastInterval * std::fabs(mean) ? 0 : shift.difference.half_width;
    std::string verdict = format(language_, shift.is_new_harm ? kNewHarm : kNotBeyondChance);
    if (shift.is_significant)
      verdict = shift.is_paired ? format(language_, kYesInSeeds, shift.agreeing, shift.difference.count)
                                : format(language_, kYesApart);
    const std::string_view unit = is_share ? " %" : shift.column.unit == Unit::duration ? " s" : "";
    return {"    " + shorten(printable(shift.column.heading.in(language_)), kLongestHeading),
            value(shift.before), value(shift.after),
            fmt::format("{}{}{}", mean < 0 ? "-" : "+",
                        batch::estimate_text(scale * std::fabs(mean), scale * half_width, language_), unit),
            verdict};
  }

  void add_table(bool is_whole, TextPage& page) const {
    constexpr std::ptrdiff_t kMostWithoutDifference = 5;
    const bool lists_all = is_whole || count(Direction::same) <= kMostWithoutDifference;
    const auto is_listed = [&](const batch::Change& change) {
      return lists_all || change.direction != Direction::same;
    };
    TextRows rows(1);
    for (const Text& heading : kShiftHeadings) rows[0].push_back(format(language_, heading));
    rows[0][0].insert(0, "    ");
    for (const batch::Change& change : changes_ | std::views::filter(is_listed))
      for (const batch::Shift& shift : change.shifts) rows.push_back(cells_of(shift));
    const std::vector<std::size_t> widths = column_widths(rows);
    auto row = rows.begin();
    const auto add_row = [&] {
      const std::string line =
          aligned_row(*row++, widths, [&](std::size_t c) { return c == 0 || c + 1 == widths.size(); });
      page.line(trimmed_end(line, " "));
    };
    add_row();
    std::optional<Direction> last;
    for (const batch::Change& change : changes_) {
      const bool is_first = std::exchange(last, change.direction) != change.direction;
      if (is_first)
        page.line(format(language_, kDirectionTitles[static_cast<std::size_t>(change.direction)]), Ink::bold);
      if (is_first && !is_listed(change))
        page.line("  " + format(language_, kUnlistedFaults, count(change.direction)));
      if (!is_listed(change)) continue;
      page.wrapped("  " + printable(change.title), 2);
      for (std::size_t s = 0; s < change.shifts.size(); ++s) add_row();
    }
  }

  std::string method() const {
    constexpr std::uint64_t kEnoughSeeds = 5;
    const std::uint64_t seeds =
        std::min(before_.prepared.plan.seeds.count(), after_.prepared.plan.seeds.count());
    std::vector<std::string> sentences{format(language_, kEqualLeftOut)};
    if (any_shift([](const batch::Shift& shift) { return shift.is_paired; }))
      sentences.push_back(format(language_, kPairedRuns, seeds));
    if (any_shift([](const batch::Shift& shift) { return !shift.is_paired; }))
      sentences.push_back(format(language_, kUnpairedRuns));
    if (any_shift([](const batch::Shift& shift) { return shift.is_new_harm && !shift.is_significant; }))
      sentences.push_back(format(language_, kNewHarmCounts));
    if (std::ranges::any_of(changes_, &batch::Change::has_moved_harm))
      sentences.push_back(format(language_, kHarmsDecide));
    if (seeds < kEnoughSeeds) sentences.push_back(format(language_, kFewSeeds, seeds));
    return fmt::to_string(fmt::join(sentences, " "));
  }

  /// Empty unless something got worse.
  std::vector<std::string> commands() const {
    if (!has_worse()) return {};
    const batch::Shift& shift = *std::ranges::max_element(
        changes_.front().shifts, {},
        [](const batch::Shift& one) { return std::pair(one.direction, one.is_harm); });
    const auto command = [&](const batch::Prepared& prepared, std::uint64_t run) {
      return advice::command_for(terminal_.program + " gui",
                                 prepared.plan.scenarios[prepared.configuration_of(run).scenario].path,
                                 prepared.overrides_of(run));
    };
    return {command(before_.prepared, shift.run_before), command(after_.prepared, shift.run_after)};
  }

  const Terminal& terminal_;
  Language language_;
  Registry registry_;
  ComparedFile before_, after_;
  /// The worst direction first.
  std::vector<batch::Change> changes_;
  std::vector<std::string> only_before_, only_after_;
  PlanChanges plans_;
};

}  // namespace

bool names_two_results(const Arguments& arguments) {
  return arguments.words().size() == 2 && std::ranges::all_of(arguments.words(), batch::is_results_file);
}

int compare_before_after(const Arguments& arguments, const Terminal& terminal) {
  constexpr Text kNotWithTwoFiles{"two results files take only --details, --json and --strict",
                                  "dos archivos de resultados solo admiten --details, --json y --strict"};
  for (const Flag& flag : std::ranges::find(commands(), "compare", &Command::word)->flags)
    if (arguments.has(flag.name) &&
        !std::ranges::contains(std::array{"--details", "--json", "--strict", "--quiet"}, flag.name))
      throw BadInput(std::string(flag.name), say(kNotWithTwoFiles));
  const BeforeAfter compared(arguments, terminal);
  if (arguments.has("--json")) print_bytes(to_report_json(compared.json()));
  else print(terminal, compared.text(arguments.has("--details")));
  return arguments.has("--strict") && compared.has_worse() ? exit_code::not_as_stated : exit_code::as_stated;
}

}  // namespace netsplit::cli
