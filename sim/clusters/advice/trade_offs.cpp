// The sentences about limits, prices and demands that conflict.

#include <fmt/ranges.h>

#include <cmath>

#include "sim/base/display.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kInRuns{"{} of {} runs", "{} de {} ejecuciones"};
constexpr Text kWriteTakes{"a write takes {} instead of {}", "una escritura tarda {} en vez de {}"},
    kInsteadOf{"{} instead of {}", "{} en vez de {}"};
constexpr Text kLongerOutage{"the outage lasts {} {}", "la parada dura {} {}"},
    kLongerRestart{"the outage is {} s longer {}", "la parada dura {} s más {}"},
    kShorterLimit{"only pauses of up to {} are safe", "solo son seguras las pausas de hasta {}"};
constexpr Text kMoreOften{"{}, which was rarer before", "{}, lo que antes era menos frecuente"},
    kWorseInMore{"{0} more {0:fault ends|faults end} worse",
                 "{0} {0:fallo más acaba|fallos más acaban} peor"},
    kNoPrice{"the change makes no tested fault worse", "el cambio no empeora ningún fallo probado"};
constexpr Text kConflicts{"{} conflicts with {}.", "{} es incompatible con {}."};
constexpr Text kTheAssumedPause{"the assumed pauses of {}", "las pausas supuestas, de {}"},
    kTheMinimum{"the shortest {} that the manual allows for this size",
                "el menor {} que el manual admite para este tamaño"},
    kTheGivenSettings{"the settings that you gave", "los ajustes que ha indicado"},
    kTheSafety{"safety", "la seguridad"};
constexpr Text kWithSetting{"The best safe setting is {}. With it, {}.",
                            "El mejor ajuste seguro es {}. Con él, {}."},
    kIsFastEnough{"With {}, a failover takes {}.", "Con {}, un relevo tarda {}."},
    kButThen{"But {}.", "Pero {}."},
    kOnlyIfBrief{
        "Use that only if no member ever pauses for more than {}. To get its lines and steps, {}.",
        "Úselo solo si ningún miembro se queda en pausa nunca más de {}. Para obtener sus líneas y sus pasos, {}."};

}  // namespace

std::string Wording::count(const Cell& cell) const {
  return cell.ending() < Ending::degraded || cell.like_worst == cell.runs
             ? ""
             : format(language_, kInRuns, cell.like_worst, cell.runs);
}

std::string Wording::harm(const Cell& cell) const {
  if (!cell.worst) return "-";
  return ending(*cell.worst) + (count(cell).empty() ? "" : " (" + count(cell) + ")");
}

std::string Wording::latency(const Assessment& row) const {
  return amount(1000 * row.latency.value_or(0)) + " ms";
}

std::string Wording::failover_clause(RowIndex row, std::optional<RowIndex> before) const {
  const std::optional<double> own = advice_.rows[row].failover,
                              former = before ? advice_.rows[*before].failover : std::nullopt;
  if (!own) return "";
  const std::string clause = format(
      language_, terms_of(advice_.study).missed[static_cast<std::size_t>(Demand::failover)], at_most(own));
  return former && std::fabs(*own - *former) > kLeastDelay
             ? format(language_, kInsteadOf, clause, at_most(former))
             : clause;
}

std::string Wording::write_clause(const Assessment& own, const Assessment& before) const {
  return format(language_, kWriteTakes, latency(own), latency(before));
}

std::string Wording::missed(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  if (own.missed.empty()) return "";
  const Demand demand = *own.missed.rbegin();
  return format(language_, terms_of(advice_.study).missed[static_cast<std::size_t>(demand)],
                demand == Demand::failover ? at_most(own.failover)
                                           : duration_text(advice_.study.goal.at(demand), language_));
}

std::string Wording::worse_clause(RowIndex from, RowIndex to, FaultIndex fault) const {
  const Cell &before = advice_.rows[from].cells[fault], &after = advice_.rows[to].cells[fault];
  const std::string clause = consequence(after) + " " + condition(fault);
  return after.ending() == before.ending() && !after.worst->lost ? format(language_, kMoreOften, clause)
                                                                 : clause;
}

std::vector<std::string> Wording::price_clauses(RowIndex from, RowIndex to, std::size_t named) const {
  // In seconds. Smaller differences can come from the seeds.
  constexpr double kLeastRestartDelay = 30;
  const Assessment &before = advice_.rows[from], &after = advice_.rows[to];
  const IdVector<FaultIndex, Fault>& faults = advice_.study.faults;
  std::vector<std::string> clauses;
  if (!after.is_available()) clauses.push_back(unavailable(after.candidate));
  if (before.failover && after.failover > *before.failover + kLeastDelay)
    clauses.push_back(failover_clause(to, from));
  if (const auto& longest = after.longest_outage;
      longest &&
      longest->outcome.outage > std::max(after.failover.value_or(0),
                                         before.longest_outage ? before.longest_outage->outcome.outage : 0) +
                                    kLeastRestartDelay)
    clauses.push_back(
        format(language_, kLongerOutage, at_most(longest->outcome.outage), condition(longest->fault)));
  if (after.writes_slower_than(before)) clauses.push_back(write_clause(after, before));
  if (after.pause_doubling && before.pause_doubling > *after.pause_doubling + kLeastDelay)
    clauses.push_back(format(language_, kShorterLimit, safe_limit(after)));
  const std::vector<FaultIndex> worse = worse_faults(before, after, advice_.study);
  for (std::size_t w = 0; w < std::min(named, worse.size()); ++w)
    clauses.push_back(worse_clause(from, to, worse[w]));
  if (worse.size() > named) clauses.push_back(format(language_, kWorseInMore, worse.size() - named));
  if (!clauses.empty()) return clauses;
  for (const FaultIndex f : faults.ids())
    if (const double more = after.cells[f].outage - before.cells[f].outage;
        faults[f].kind == FaultKind::restart && before.cells[f].worst && more > kLeastRestartDelay)
      return {format(language_, kLongerRestart, static_cast<int>(more), condition(f))};
  // A setting that stops the service in place of a split brain ends no fault worse.
  for (const FaultIndex f : faults.ids())
    if (faults[f].must_survive && after.cells[f].awaits_repair && before.cells[f].worst &&
        !before.cells[f].awaits_repair)
      return {consequence(after.cells[f]) + " " + condition(f)};
  return {};
}

std::string Wording::price(RowIndex from, RowIndex to, std::size_t named) const {
  const std::vector<std::string> clauses = price_clauses(from, to, named);
  return as_sentences(clauses.empty() ? std::vector{format(language_, kNoPrice)} : clauses);
}

std::string Wording::conflict() const {
  const Study& study = advice_.study;
  const auto demanded = [&](Demand demand) {
    return study.names.with_value(field_of(demand), config::time_value(study.goal.at(demand))).in(language_);
  };
  const auto tested_or = [&](const Text& other) {
    return terms_of(study).tested_settings.empty() ? other : terms_of(study).tested_settings;
  };
  const std::string best = format(language_, kWithSetting, setting(focus_.candidate), missed(advice_.focus));
  if (*focus_.missed.rbegin() != Demand::failover)
    return as_paragraph(
        {format(language_, kConflicts, demanded(*focus_.missed.rbegin()), tested_or(kTheGivenSettings)),
         best});
  const RowIndex row = *fast_row(advice_);
  const Assessment& fast = advice_.rows[row];
  const bool fails_by_pause = fast.unsafe ? study.faults[fast.unsafe->fault].kind == FaultKind::pause
                                          : fast.missed.contains(Demand::pause);
  const bool has_pause_limit = rules_of(study).has_pause_limit && fails_by_pause;
  std::string other = format(language_, fast.is_safe() ? tested_or(kTheSafety) : kTheSafety),
              flaw = format(language_, kButThen, objections(row).front());
  if (fast.missed.contains(Demand::failover)) {
    other = format(language_,
                   tested_or(study.has_own_timeouts || advice_.is_review() ? kTheMinimum : kTheGivenSettings),
                   terms_of(study).timeout);
    if (const std::string key = subject_of(study.system).slowing_key(fast.candidate); !key.empty())
      other = key;
    if (fast.is_safe()) flaw.clear();
  } else if (!fast.missed.empty()) {
    other = demanded(*fast.missed.rbegin());
    flaw = format(language_, kButThen, missed(row));
  } else if (has_pause_limit) {
    other = study.goal.contains(Demand::pause)
                ? demanded(Demand::pause)
                : study.names
                      .noted(say(kTheAssumedPause, duration_text(study.longest_pause)), Field::longest_pause)
                      .in(language_);
  }
  if (has_pause_limit && fast.pause_survived && !fast.missed.contains(Demand::failover)) {
    const double margin = in_seconds(safe_pause(std::chrono::seconds{1}));
    const int seconds =
        static_cast<int>(std::min(*fast.pause_survived, fast.pause_doubling.value_or(1e9) / margin));
    flaw = format(language_, kOnlyIfBrief, at_least(seconds),
                  study.names.instruction(Field::longest_pause, fmt::format("{}s", seconds)));
  }
  const std::string opening = format(language_, kConflicts, demanded(Demand::failover), other);
  if (row == advice_.focus) return as_paragraph({opening, best});
  return as_paragraph(
      {opening, best, format(language_, kIsFastEnough, difference(row), at_most(fast.failover)), flaw});
}

}  // namespace netsplit::advice
