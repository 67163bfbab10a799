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
#include "sim/clusters/advice/subject.hpp"
#include "sim/words/text_page.hpp"
#include "sim/words/text_table.hpp"

namespace netsplit::cli {
namespace {

using batch::Direction;

constexpr Text kOtherKinds{"these files describe different kinds of systems",
                           "estos archivos describen sistemas de distinto tipo"},
    kOtherKindsHint{"compare two studies of one cluster, or two batches of scenarios",
                    "compare dos estudios de un mismo clúster, o dos lotes de escenarios"},
    kStudyHasMeasures{"a study has fixed measures", "un estudio tiene medidas fijas"};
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
    kNoLongerRun{"Only {} has: {}. That fails --strict.", "Solo {} tiene: {}. Eso hace fallar --strict."},
    kOnlyInFile{"Only {} has: {}.", "Solo {} tiene: {}."};
constexpr Text kShiftHeadings[] = {{"measure", "medida"},
                                   {"before", "antes"},
                                   {"after", "después"},
                                   {"difference", "diferencia"},
                                   {"beyond chance?", "¿más que azar?"}};
/// By Direction.
constexpr Text kDirectionTitles[] = {
    {"No difference", "Sin diferencia"}, {"Better", "Mejor"}, {"Worse", "Peor"}};
constexpr std::string_view kDirectionSigns[] = {"    ", "  * ", "  ! "};
constexpr std::string_view kDirectionKeys[] = {"same", "better", "worse"};
constexpr Text kYesInSeeds{"yes, {} of {}", "sí, {} de {}"}, kYesApart{"yes", "sí"},
    kNotBeyondChance{"no", "no"}, kNewHarm{"new harm", "daño nuevo"},
    kUnlistedFaults{"{0} {0:fault|faults}: --details", "{0} {0:fallo|fallos}: --details"};
constexpr Text kEqualLeftOut{
    "! is worse, and * better. Equal measures are left out. ± is the 95 % interval of the difference. A “yes” needs more, because many measures are tested.",
    "! es peor, y * mejor. Se omiten las medidas iguales. ± es el intervalo del 95 % de la diferencia. Un «sí» exige más, porque se prueban muchas medidas."},
    kPairedRuns{
        "Runs with the same seed are compared. The count gives the seeds that changed in that direction.",
        "Se comparan ejecuciones con la misma semilla. La cuenta indica cuántas semillas cambiaron en ese sentido."},
    kUnpairedRuns{"Where few seeds have both values, the test has no pairs.",
                  "Donde pocas semillas tienen ambos valores, la prueba no usa pares."},
    kMeansOfPlaces{"A value is the mean over the places that the fault can hit.",
                   "Cada valor es la media entre los lugares a los que puede afectar el fallo."},
    kNewHarmCounts{
        "A harm or a failed expectation that no run had before counts, even if it may be chance.",
        "Un daño o una expectativa fallida que antes no tenía ninguna ejecución cuenta, aunque pueda deberse al azar."},
    kHarmsDecide{"The gravest harm that has changed decides.",
                 "Decide el daño más grave de los que han cambiado."},
    kFewSeeds{"With {0} {0:seed|seeds}, even a large difference may be chance.",
              "Con {0} {0:semilla|semillas}, incluso una gran diferencia puede deberse al azar."},
    kWatchWorse{"Watch a run that got worse, before and after:",
                "Vea una ejecución que ha empeorado, antes y después:"},
    kWatchAfter{"Watch a run that got worse:", "Vea una ejecución que ha empeorado:"};

/// Files of the same kind have the same measures.
std::tuple<bool, bool, bool> kind_of_results(const ComparedFile& file) {
  if (!file.advice) return {};
  const advice::Rules& rules = advice::rules_of(file.advice->study);
  return {true, rules.has_membership, rules.has_primary};
}

/// The keys of --columns. Throws BadInput if a file lacks one.
std::vector<std::string> wanted_columns(const Arguments& arguments, const ComparedFile& before,
                                        const ComparedFile& after) {
  const std::string list = arguments.value("--columns").value_or("");
  if (!list.empty() && after.advice) throw BadInput("--columns", say(kStudyHasMeasures));
  std::vector<std::string> keys;
  for (const ComparedFile* file : {&before, &after}) {
    Problems problems;
    keys.clear();
    for (const batch::Column& column : batch::columns_of(list, file->prepared, problems))
      keys.push_back(column.key);
    if (problems.has_errors()) throw BadInput(std::move(problems));
  }
  return keys;
}

class BeforeAfter {
 public:
  BeforeAfter(const Arguments& arguments, const Terminal& terminal)
      : terminal_(terminal),
        language_(terminal.language),
        registry_(registry_with(terminal.programs)),
        before_{arguments.words()[0], batch::stored_batch(arguments.words()[0], registry_)},
        after_{arguments.words()[1], batch::stored_batch(arguments.words()[1], registry_)} {
    const auto first = open_whole(before_, arguments), second = open_whole(after_, arguments);
    if (kind_of_results(before_) != kind_of_results(after_))
      throw BadInput("compare", say(kOtherKinds), say(kOtherKindsHint));
    const std::vector<std::string> wanted = wanted_columns(arguments, before_, after_);
    const auto examined = [&](const ComparedFile& file, const batch::StoredBatch& own,
                              const batch::StoredBatch& other) {
      return file.advice ? advice::examined_faults(*file.advice, file.prepared, language_)
                         : batch::examined_in(own, other, wanted, language_);
    };
    const batch::StoredBatch then{before_.prepared, *first}, now{after_.prepared, *second};
    const std::vector<batch::Examined> former = examined(before_, then, now),
                                       later = examined(after_, now, then);
    changes_ = batch::changes_between(former, later);
    if (changes_.empty()) throw BadInput("compare", say(kNothingShared), say(kNothingSharedHint));
    std::ranges::stable_sort(changes_, std::greater{}, [](const batch::Change& change) {
      return std::pair(change.direction, change.gravity);
    });
    only_before_ = unmatched(former);
    only_after_ = unmatched(later);
    plans_ = plan_changes(before_, after_, language_);
  }

  bool has_worse() const { return count(Direction::worse) > 0; }
  /// What no longer runs may have got worse.
  bool passes() const { return !has_worse() && only_before_.empty(); }

  std::string text(bool is_whole) const {
    TextPage page(terminal_.colour);
    const auto listed = [](const std::vector<std::string>& phrases) {
      return fmt::to_string(fmt::join(phrases, "; "));
    };
    const auto paragraph = [&](const std::string& words, Ink ink = Ink::plain) {
      page.wrapped(printable(words), 0, ink);
    };
    paragraph(answer(), Ink::bold);
    if (!plans_.changed.empty() || (only_before_.empty() && only_after_.empty()))
      paragraph(format(language_, kChangedList,
                       plans_.changed.empty() ? format(language_, kNothingChanged) : listed(plans_.changed)));
    if (!plans_.same.empty()) paragraph(format(language_, kSameList, listed(plans_.same)));
    if (!only_before_.empty()) paragraph(format(language_, kNoLongerRun, before_.path, listed(only_before_)));
    if (!only_after_.empty()) paragraph(format(language_, kOnlyInFile, after_.path, listed(only_after_)));
    if (!any_shift([](const batch::Shift&) { return true; })) return page.text();
    page.line("");
    add_table(is_whole, page);
    page.line("");
    paragraph(method());
    if (has_worse()) paragraph(format(language_, commands().size() > 1 ? kWatchWorse : kWatchAfter));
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
      faults.push({{"name", change.key},
                   {"title", change.title},
                   {"direction", key_of(change.direction)},
                   {"measures", measures}});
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
    constexpr std::size_t kLongestHeading = 32;
    const bool is_share = shift.column.is_flag || shift.column.unit == Unit::proportion;
    const auto value = [&](double number) {
      return is_share ? percent_text(number, language_) : batch::value_text(number, shift.column, language_);
    };
    const bool is_time = shift.column.unit == Unit::duration,
               is_brief = is_time && std::max(shift.before, shift.after) < 1;
    const double scale = is_share ? 100 : is_brief ? 1000 : 1, mean = shift.difference.mean;
    // A tiny interval would only add digits.
    constexpr double kLeastInterval = 1e-3;
    const double half_width =
        shift.difference.half_width < kLeastInterval * std::fabs(mean) ? 0 : shift.difference.half_width;
    std::string verdict = format(language_, shift.is_new_harm ? kNewHarm : kNotBeyondChance);
    if (shift.is_significant)
      verdict = shift.is_paired ? format(language_, kYesInSeeds, shift.agreeing, shift.difference.count)
                                : format(language_, kYesApart);
    const std::string_view unit = is_share ? " %" : is_brief ? " ms" : is_time ? " s" : "";
    return {std::string(kDirectionSigns[static_cast<std::size_t>(shift.direction)]) +
                shorten(printable(shift.column.heading.in(language_)), kLongestHeading),
            value(shift.before), value(shift.after),
            fmt::format("{}{}{}", mean < 0 ? "-" : "+",
                        batch::estimate_text(scale * std::fabs(mean), scale * half_width, language_), unit),
            verdict};
  }

  /// If some measures are better and others worse, it names the one that decides.
  std::string title_of(const batch::Change& change) const {
    constexpr Text kDecidedBy{"{} (decided by: {})", "{} (decide: {})"};
    const auto has = [&](Direction direction) {
      return std::ranges::contains(change.shifts, direction, &batch::Shift::direction);
    };
    const auto decides = [&](const batch::Shift& shift) {
      return shift.direction == change.direction && shift.gravity == change.gravity;
    };
    if (change.direction == Direction::same || !has(Direction::better) || !has(Direction::worse))
      return change.title;
    return format(language_, kDecidedBy, change.title,
                  std::ranges::find_if(change.shifts, decides)->column.heading);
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
      page.wrapped("  " + printable(title_of(change)), 2);
      for (std::size_t s = 0; s < change.shifts.size(); ++s) add_row();
    }
  }

  std::string method() const {
    constexpr std::uint64_t kEnoughSeeds = 5;
    const std::uint64_t seeds =
        std::min(before_.prepared.plan.seeds.count(), after_.prepared.plan.seeds.count());
    std::vector<std::string> sentences{format(language_, kEqualLeftOut)};
    if (any_shift([](const batch::Shift& shift) { return shift.is_paired; }))
      sentences.push_back(format(language_, kPairedRuns));
    if (any_shift([](const batch::Shift& shift) { return !shift.is_paired; }))
      sentences.push_back(format(language_, kUnpairedRuns));
    if (any_shift([](const batch::Shift& shift) { return shift.is_new_harm && !shift.is_significant; }))
      sentences.push_back(format(language_, kNewHarmCounts));
    if (any_shift([](const batch::Shift& shift) { return shift.gravity != batch::Gravity::none; }))
      sentences.push_back(format(language_, kHarmsDecide));
    if (after_.advice) sentences.push_back(format(language_, kMeansOfPlaces));
    if (seeds < kEnoughSeeds) sentences.push_back(format(language_, kFewSeeds, seeds));
    return fmt::to_string(fmt::join(sentences, " "));
  }

  /// Empty unless something got worse.
  std::vector<std::string> commands() const {
    if (!has_worse()) return {};
    const batch::Shift& shift = *std::ranges::max_element(
        changes_.front().shifts, {},
        [](const batch::Shift& one) { return std::pair(one.direction, one.gravity); });
    // A fault of a study has several scenarios. Both commands take the one that got worse.
    const std::size_t worse = after_.prepared.configuration_of(shift.run_after).scenario;
    const auto same = std::ranges::find(before_.prepared.scenarios, after_.prepared.scenarios[worse].name,
                                        &batch::ScenarioEntry::name);
    const auto command = [&](const batch::Prepared& prepared, std::size_t scenario, std::uint64_t run) {
      return advice::command_for(terminal_.program + " gui", prepared.plan.scenarios[scenario].path,
                                 prepared.overrides_of(run));
    };
    const std::string later = command(after_.prepared, worse, shift.run_after);
    if (same == before_.prepared.scenarios.end()) return {later};
    const std::string former =
        command(before_.prepared, static_cast<std::size_t>(same - before_.prepared.scenarios.begin()),
                shift.run_before);
    // The path of an edited scenario no longer leads to its former text.
    return former == later ? std::vector{later} : std::vector{former, later};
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
  // The reader then says what is wrong with a missing or damaged file.
  const auto is_meant = [](const std::string& word) {
    return word.ends_with(".sqlite") || batch::is_results_file(word);
  };
  return arguments.words().size() == 2 && std::ranges::all_of(arguments.words(), is_meant);
}

int compare_before_after(const Arguments& arguments, const Terminal& terminal) {
  constexpr Text kNotWithTwoFiles{
      "two results files take only --columns, --details, --json and --strict",
      "dos archivos de resultados solo admiten --columns, --details, --json y --strict"};
  for (const Flag& flag : std::ranges::find(commands(), "compare", &Command::word)->flags)
    if (arguments.has(flag.name) &&
        !std::ranges::contains(
            std::array{"--columns", "--jobs", "--details", "--json", "--strict", "--quiet"}, flag.name))
      throw BadInput(std::string(flag.name), say(kNotWithTwoFiles));
  const BeforeAfter compared(arguments, terminal);
  if (arguments.has("--json")) print_bytes(to_report_json(compared.json()));
  else print(terminal, compared.text(arguments.has("--details")));
  return arguments.has("--strict") && !compared.passes() ? exit_code::not_as_stated : exit_code::as_stated;
}

}  // namespace netsplit::cli
