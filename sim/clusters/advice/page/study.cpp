#include "sim/clusters/advice/page/study.hpp"

#include <fmt/ranges.h>
#include <cmath>

#include <algorithm>
#include <set>

#include "sim/base/display.hpp"
#include "sim/batch/ranking.hpp"
#include "sim/clusters/advice/checks.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

// The checks, as clauses whose subject is a setting.
constexpr Text kIsAvailable{"is available", "está disponible"},
    kAvoidsSplit{"avoids a split brain", "evita un cerebro dividido"},
    kKeepsWrites{"keeps one primary and its writes", "conserva un solo primario y sus escrituras"},
    kOutlivesZone{"survives the loss of any member or zone",
                  "sobrevive tanto a la caída de un miembro como a la de una zona"},
    kOutlivesMember{"survives the loss of any member", "sobrevive a la caída de un miembro, sea cual sea"},
    kOutlivesAll{"survives each fault that it must", "sobrevive a todos los fallos exigidos"},
    kMeetsYourGoal{"meets your goal", "cumple su objetivo"},
    kStaysOne{"stays one cluster when pods restart", "mantiene un solo clúster cuando se reinician los pods"},
    kSplitsAsRarely{"splits in as few faults when pods restart",
                    "se divide en tan pocos fallos cuando se reinician los pods"};

constexpr Text kNoOtherStrategy{"no other strategy", "ninguna otra estrategia"},
    kNoAvailableStrategy{"no other available strategy", "ninguna otra estrategia disponible"},
    kNoOtherSetting{"no other tested setting", "ningún otro ajuste probado"};
constexpr Text kOnlyItDoes{"{} {}.", "{} {}."},
    kOnlyItDoesBoth{"{} both {}, and {}.", "{} cumple las dos condiciones: {}, y {}."},
    kOnlyItDoesAll{"{} does all this: it {}, and {}.", "{} lo cumple todo: {} y {}."},
    kOnlyAvailable{"your cluster can use no other of the tested strategies.",
                   "su clúster no puede usar ninguna otra de las estrategias probadas."},
    kLeastOutage{"it passes all checks, and {} that passes them has less outage.",
                 "supera todas las comprobaciones, y {} que las supere tiene menos parada."},
    kTiesWith{
        "it passes all checks. {} has the same outage, and is no closer to the defaults.",
        "supera todas las comprobaciones. {} tiene la misma parada, y no se acerca más a los valores por defecto."},
    kLeadByChance{"Its lead over {} may be chance.", "Su ventaja sobre {} puede deberse al azar."},
    kSavesTooLittle{
        "it passes all checks. {} passes them too, but does not clearly save a tenth of the outage.",
        "supera todas las comprobaciones. {} también, pero no ahorra con claridad la décima parte de la parada."};
constexpr Text kCostsMinutes{"{} minutes more outage a year than {}",
                             "{} minutos más de parada al año que {}"},
    kPerhapsChance{"{}, which may be chance", "{}, lo que puede deberse al azar"},
    kCostsNoOutage{"none in outage, because {} has less",
                   "no cuesta tiempo sin servicio, porque {} tiene menos"},
    kCostsReplica{"each commit waits for a replica", "cada confirmación espera a una réplica"},
    kCostsDisk{"each write also goes to a disk", "cada escritura va también al disco"};

constexpr Text kWhichStrategy{"Which strategy?", "¿Qué estrategia?"},
    kWhichSetting{"Which setting?", "¿Qué ajuste?"}, kWhichValue{"Which {}?", "¿Qué {}?"},
    kWhichTimeouts{"Which timeouts?", "¿Qué plazos?"},
    kChecksInOrder{"The checks count from left to right.",
                   "Las comprobaciones cuentan de izquierda a derecha."},
    kAllWith{"All with {}.", "Siempre con {}."};
constexpr Text kStrategyHeading{"strategy", "estrategia"}, kSettingHeading{"setting", "ajuste"},
    kStopsHeading{"stops|a year", "paradas totales|al año"}, kFailoverHeading{"fail-|over", "|relevo"},
    kSafePauseHeading{"safe|pause", "pausa|segura"}, kLostHeading{"lost|writes", "escrit.|perdidas"},
    kUsualTimeouts{"defaults", "por defecto"};
constexpr Text kNeedsPause{"unsafe: it needs a safe pause of {}",
                           "inseguro: hace falta una pausa segura de {}"},
    kIfThat{"if {}", "si {}"}, kNotThen{"not {}", "no, {}"}, kHasWarning{"warning: {}", "aviso: {}"};
constexpr Text kSafePauseTitle{"Longest safe pause", "Pausa segura más larga"},
    kFailoverTitle{"Longest failover", "Relevo más largo"},
    kNeededPause{"{} needed: {} plus a margin", "hacen falta {}: {} más un margen"};
constexpr Text kEqualRuns{
    "Each row had the same {0} {0:run|runs} of {1} {1:fault|faults}.",
    "Cada fila se probó con {0:la misma|las mismas} {0} {0:ejecución|ejecuciones} de {1} {1:fallo|fallos}."},
    kIntervals{
        "± is the 95 % interval over {}. A difference pairs the runs of each seed, so it can be more exact than its rows.",
        "± es el intervalo del 95 % entre {}. Cada diferencia empareja las ejecuciones de una misma semilla, así que puede ser más precisa que sus filas."},
    kSeedCount{"{} seeds", "{} semillas"}, kSeedFlag{"{} seeds (--seeds)", "{} semillas (--seeds)"},
    kSafePauseMeans{"A safe pause gives no split brain, but can cost the member.",
                    "Una pausa segura no causa un cerebro dividido, pero puede costar el miembro."},
    kOneSeedOnly{"One seed gives no interval, so each difference may be chance.",
                 "Una sola semilla no da ningún intervalo, así que toda diferencia puede deberse al azar."};

std::string timeouts_of(const Candidate& candidate) {
  std::vector<std::string> parts;
  parts.reserve(candidate.timeouts.size());
  for (const auto& [key, value] : candidate.timeouts) parts.push_back(fmt::format("{} = {}", key, value));
  return fmt::to_string(fmt::join(parts, ", "));
}

class StudyMaker {
 public:
  StudyMaker(const Advice& advice, Language language)
      : advice_(advice),
        study_(advice.study),
        rules_(rules_of(study_)),
        focus_(advice.rows[advice.focus]),
        words_(advice, language),
        language_(language) {}

  StudyView make() {
    add_timeouts();
    add_strategies();
    add_method();
    if (view_.empty()) return std::move(view_);
    for (const StudyTable::Row& row : view_.main_table().rows)
      if (!row.is_chosen && advice_.rows[row.index].is_available()) rivals_.push_back(&row);
    if (!rivals_.empty()) view_.rival = cheapest(rivals_).index;
    if (advice_.is_recommended()) {
      view_.why = why();
      view_.price = price();
    }
    return std::move(view_);
  }

 private:
  using Rows = std::vector<const StudyTable::Row*>;

  static const StudyTable::Row& cheapest(const Rows& rows) {
    return *std::ranges::min(rows, {}, &StudyTable::Row::minutes);
  }

  int needed_pause() const { return with_margin(in_seconds(safe_pause(study_.longest_pause))); }

  std::string check_clause(Check check) const {
    const auto is_own = [](const Fault& fault) { return fault.must_survive && !fault.is_clause; };
    const auto is_zone = [](const Fault& fault) { return fault.must_survive && fault.name == "zone-crash"; };
    switch (check) {
      case Check::availability: return words_(kIsAvailable);
      case Check::safety: return words_(rules_.has_primary ? kKeepsWrites : kAvoidsSplit);
      case Check::single_point:
        return words_(std::ranges::any_of(study_.faults, is_own)    ? kOutlivesAll
                      : std::ranges::any_of(study_.faults, is_zone) ? kOutlivesZone
                                                                    : kOutlivesMember);
      case Check::goal: return words_(kMeetsYourGoal);
      case Check::restarts:
      case Check::outage: break;
    }
    return words_(kStaysOne);
  }

  /// Empty if the row passes the check. Under the check's heading, the condition says enough.
  std::string flaw(RowIndex index, Check check, bool has_heading) const {
    const Assessment& row = advice_.rows[index];
    if (!fails(row, check)) return "";
    if (check == Check::availability) return words_.unavailable(row.candidate);
    if (check == Check::goal) return words_.missed(index);
    const std::optional<Evidence> evidence = evidence_of(advice_, index, check);
    if (!evidence) return words_(kHasWarning, row.candidate.warning);
    if (check == Check::safety && study_.faults[evidence->fault].kind == FaultKind::pause &&
        row.pause_doubling && with_margin(*row.pause_doubling) < needed_pause())
      return words_(kNeedsPause, Wording::at_least(needed_pause()));
    const std::string condition = study_.faults[evidence->fault].is_clause
                                      ? words_(kIfThat, words_.title(evidence->fault))
                                      : words_.condition(evidence->fault);
    return has_heading ? words_(kNotThen, condition) : words_.brief_harm(evidence->outcome) + " " + condition;
  }

  StudyTable::Row row_of(RowIndex index, std::string name) const {
    const Assessment& own = advice_.rows[index];
    const Check check = deciding_check(advice_, index);
    StudyTable::Row row{index, std::move(name), index == advice_.focus, check != Check::outage};
    const batch::Estimate outage = yearly_outage(own).value_or(batch::Estimate{});
    row.minutes = own.minutes_a_year;
    row.half_width = outage.half_width;
    row.outage = words_.amount(row.minutes);
    if (outage.count > 1) row.interval = "± " + words_.amount(outage.half_width);
    if (row.is_rejected) row.why_not = flaw(index, check, false);
    else if (!row.is_chosen) row.why_not = words_.outage_clause(index);
    return row;
  }

  void add_figure(StudyTable& table, const Text& heading, auto figure) const {
    table.headings.push_back(words_(heading));
    for (StudyTable::Row& row : table.rows) row.figures.push_back(figure(advice_.rows[row.index]));
  }

  void add_times(StudyTable& table) const {
    add_figure(table, kFailoverHeading, [&](const Assessment& row) { return words_.promised(row.failover); });
    if (rules_.has_primary)
      add_figure(table, kLostHeading, [&](const Assessment& row) { return Wording::loss(row.lost, study_); });
  }

  void add_checks(StudyTable& table) const {
    for (const Check check : kPassOrFail) {
      const auto tells = [&](const StudyTable::Row& row) {
        return deciding_check(advice_, row.index) == check ||
               fails(advice_.rows[row.index], check) != fails(focus_, check);
      };
      if (std::ranges::none_of(table.rows, tells)) continue;
      table.checks.push_back(check_clause(check));
      for (StudyTable::Row& row : table.rows) row.flaws.push_back(flaw(row.index, check, true));
    }
  }

  void add_strategies() {
    std::vector<RowIndex> rows = other_strategies(advice_);
    if (rows.empty()) return;
    rows.insert(rows.begin(), advice_.focus);
    StudyTable& table = view_.strategies;
    const std::string timeouts = timeouts_of(focus_.candidate);
    table.title = words_(rules_.has_membership ? kWhichStrategy : kWhichSetting);
    table.name_heading = words_(rules_.has_membership ? kStrategyHeading : kSettingHeading);
    for (const RowIndex r : rows) table.rows.push_back(row_of(r, advice_.rows[r].candidate.strategy));
    add_checks(table);
    table.about = as_paragraph({table.checks.empty() ? "" : words_(kChecksInOrder),
                                timeouts.empty() ? "" : words_(kAllWith, timeouts)});
    if (rules_.has_membership)
      add_figure(table, kStopsHeading,
                 [&](const Assessment& row) { return words_.amount(row.stops_a_year); });
    if (view_.timeouts.rows.empty()) add_times(table);
  }

  void add_timeouts() {
    const std::vector<RowIndex> rows = same_strategy(advice_);
    if (rows.size() < 2) return;
    StudyTable& table = view_.timeouts;
    const bool has_one_key = rules_.has_one_timeout && std::ranges::all_of(rows, [&](RowIndex r) {
                               return advice_.rows[r].candidate.timeouts.size() == 1;
                             });
    table.name_heading = has_one_key ? focus_.candidate.timeouts.front().first : words_(kSettingHeading);
    table.title = has_one_key ? words_(kWhichValue, table.name_heading) : words_(kWhichTimeouts);
    table.about = words_(kAllWith, focus_.candidate.strategy);
    for (const RowIndex r : rows) {
      const Assessment& own = advice_.rows[r];
      const std::string name =
          has_one_key ? own.candidate.timeouts.front().second : timeouts_of(own.candidate);
      StudyTable::Row& row = table.rows.emplace_back(row_of(r, name.empty() ? words_(kUsualTimeouts) : name));
      if (has_one_key) row.timeout = batch::time_of_label(name).transform(in_seconds);
      if (!rules_.has_pause_limit && own.failover) row.limit = promised_seconds(*own.failover, study_);
      if (rules_.has_pause_limit && own.pause_doubling) row.limit = with_margin(*own.pause_doubling);
    }
    // A repaired winner has been added after the rows of the plan.
    std::ranges::stable_sort(table.rows, {}, &StudyTable::Row::timeout);
    add_checks(table);
    add_times(table);
    view_.limit_title = words_(rules_.has_pause_limit ? kSafePauseTitle : kFailoverTitle);
    if (!rules_.has_pause_limit) return;
    add_figure(table, kSafePauseHeading,
               [](const Assessment& row) { return row.pause_doubling ? Wording::safe_limit(row) : "-"; });
    view_.needed = needed_pause();
    view_.needed_label = words_(kNeededPause, Wording::at_least(needed_pause()),
                                duration_text(study_.longest_pause, language_));
  }

  void add_method() {
    std::size_t runs = 0;
    for (const Cell& cell : focus_.cells) runs += cell.equal.count;
    if (view_.empty()) view_.method = words_.effort();
    else
      view_.method = as_paragraph(
          {words_(kEqualRuns, runs, study_.faults.size()),
           study_.seeds > 1
               ? words_(kIntervals,
                        words_(study_.names.is_command_line() ? kSeedFlag : kSeedCount, study_.seeds))
               : words_(kOneSeedOnly),
           view_.needed ? words_(kSafePauseMeans) : ""});
  }

  /// For a sentence.
  std::string name_of(const StudyTable::Row& row) const {
    return view_.strategies.rows.empty() ? words_.difference(row.index) : row.name;
  }

  std::string no_other() const {
    if (view_.strategies.rows.empty() || !rules_.has_membership) return words_(kNoOtherSetting);
    return words_(rivals_.size() + 1 < view_.strategies.rows.size() ? kNoAvailableStrategy
                                                                    : kNoOtherStrategy);
  }

  std::string why() const {
    if (rivals_.empty()) return words_(kOnlyAvailable);
    Rows passing = rivals_;
    std::erase_if(passing, [](const StudyTable::Row* row) { return row->is_rejected; });
    if (passing.empty()) return why_all_fail();
    const StudyTable::Row& next = cheapest(passing);
    if (std::fabs(next.minutes - focus_.minutes_a_year) < kLeastMinutes)
      return words_(kTiesWith, name_of(next));
    if (next.minutes < focus_.minutes_a_year) return words_(kSavesTooLittle, name_of(next));
    const auto lead = further_outage(advice_.rows[next.index], focus_);
    return as_paragraph({words_(kLeastOutage, no_other()),
                         !lead || may_be_chance(*lead) ? words_(kLeadByChance, name_of(next)) : ""});
  }

  /// Each rival fails one of the named checks.
  std::string why_all_fail() const {
    std::set<Check> checks;
    for (const StudyTable::Row* row : rivals_) checks.insert(deciding_check(advice_, row->index));
    std::vector<std::string> clauses;
    clauses.reserve(checks.size());
    for (const Check check : checks)
      clauses.push_back(check == Check::restarts && fails(focus_, check) ? words_(kSplitsAsRarely)
                                                                         : check_clause(check));
    const std::string last = clauses.back();
    clauses.pop_back();
    if (clauses.empty()) return words_(kOnlyItDoes, no_other(), last);
    return words_(clauses.size() == 1 ? kOnlyItDoesBoth : kOnlyItDoesAll, no_other(),
                  fmt::to_string(fmt::join(clauses, ", ")), last);
  }

  std::string price() const {
    if (rivals_.empty()) return "";
    const StudyTable::Row& rival = cheapest(rivals_);
    const auto more = further_outage(focus_, advice_.rows[rival.index]);
    std::string outage = words_(kCostsNoOutage, no_other());
    if (more && more->mean >= kLeastMinutes) {
      outage = words_(kCostsMinutes, words_.amount(more->mean, *more), name_of(rival));
      if (may_be_chance(*more)) outage = words_(kPerhapsChance, outage);
    }
    const Subject& subject = subject_of(study_.system);
    const CommitPath path = subject.commit_path(focus_.candidate);
    const bool is_slower = std::ranges::any_of(rivals_, [&](const StudyTable::Row* row) {
      return subject.commit_path(advice_.rows[row->index].candidate) < path;
    });
    return as_paragraph(
        {outage + ".",
         is_slower ? as_sentences({words_(path == CommitPath::replicated ? kCostsReplica : kCostsDisk)})
                   : ""});
  }

  const Advice& advice_;
  const Study& study_;
  const Rules& rules_;
  const Assessment& focus_;
  Wording words_;
  Language language_;
  StudyView view_;
  /// The other rows of the main table that the user's system has.
  Rows rivals_;
};

}  // namespace

bool StudyView::has_timeout_chart() const {
  return !timeouts.rows.empty() && std::ranges::all_of(timeouts.rows, [](const StudyTable::Row& row) {
    return row.timeout && row.limit;
  }) && timeouts.rows.front().timeout < timeouts.rows.back().timeout;
}

StudyView study_view(const Advice& advice, Language language) {
  if (advice.is_review() || advice.finding == Finding::incomplete) return {};
  return StudyMaker(advice, language).make();
}

}  // namespace netsplit::advice
