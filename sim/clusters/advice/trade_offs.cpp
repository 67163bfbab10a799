// The sentences about limits, prices and demands that conflict.

#include <fmt/ranges.h>

#include <cmath>

#include "sim/base/display.hpp"
#include "sim/clusters/advice/comparison.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kInRuns{"{} of {} runs", "{} de {} ejecuciones"};
constexpr Text kInsteadOf{"{} instead of {}", "{} en vez de {}"},
    kRarely{"{}, or {} in {}", "{}, o {} en {}"}, kRareResult{"{}; {} in {}", "{}; {} en {}"},
    kNoEffect{"no effect", "sin efecto"}, kOnlyFailover{"a failover", "un relevo"};
constexpr Text kLongerOutage{"the outage lasts {} instead of {} {}", "la parada dura {} en vez de {} {}"},
    kShorterLimit{"only pauses of up to {} are safe", "solo son seguras las pausas de hasta {}"},
    kCommitsUseDisk{"each write also goes to a disk", "cada escritura va también al disco"},
    kCommitsWait{"each commit waits for a replica", "cada confirmación espera a una réplica"};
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

/// The longest failover after the faults that a cluster must survive, without the rare runs.
std::optional<double> usual_failover(const Assessment& row, const Study& study) {
  std::optional<double> longest;
  for (const Comparison& one : compare(row, row, study))
    if (study.faults[one.of.fault].must_survive) longest = std::max(longest, one.now.usual.failover);
  return longest;
}

}  // namespace

std::string Wording::count(const Cell& cell) const {
  return cell.ending() < Ending::degraded || cell.like_worst == cell.runs
             ? ""
             : format(language_, kInRuns, cell.like_worst, cell.runs);
}

std::string Wording::result_part(const Outcome& own, const Outcome& other, const std::string& share) const {
  const Subject& subject = subject_of(advice_.study.system);
  const bool is_harmless = own.ending < Ending::degraded;
  const bool times_differ = is_clearly_longer(waiting_time(own), waiting_time(other)) ||
                            is_clearly_longer(waiting_time(other), waiting_time(own));
  std::string outage;
  if (own.awaits_repair) outage = own.has_stopped ? "" : format(language_, subject.terms().endless_outage);
  // A loss must not hide an outage that the neighbouring cell shows.
  else if (waiting_time(own) > 0 && (is_harmless || own.needs_copy || times_differ || other.awaits_repair ||
                                     (subject.rules().has_primary && other.ending < Ending::degraded)))
    outage = format(language_, subject.terms().outage, promised(waiting_time(own)));
  // The others' reaction to a crash is the result of a system without a service.
  const bool only_time_differs = is_harmless && !outage.empty() && own.ending == other.ending &&
                                 own.left == other.left && subject.rules().has_resolver;
  const std::string harm = only_time_differs ? "" : subject.harm(own, advice_.study).in(language_);
  if (harm.empty() && outage.empty())
    return format(language_, own.ending == Ending::recovered ? kOnlyFailover : kNoEffect);
  if (harm.empty()) return outage + share;
  return harm + share + (outage.empty() ? "" : ", " + outage);
}

std::string Wording::result(const Result& own, const Result& other) const {
  const bool has_share = own.usual.ending >= Ending::degraded && own.like_usual + own.rare_runs < own.runs;
  std::string usual =
      result_part(own.usual, other.usual,
                  has_share ? " (" + format(language_, kInRuns, own.like_usual, own.runs) + ")" : "");
  if (!own.rare) return usual;
  return format(language_, kRareResult, usual, result_part(*own.rare, own.usual, ""),
                format(language_, kInRuns, own.rare_runs, own.runs));
}

std::string Wording::failover_clause(RowIndex row) const {
  const Study& study = advice_.study;
  const Assessment& own = advice_.rows[row];
  if (!own.failover) return "";
  const double usual = usual_failover(own, study).value_or(*own.failover);
  const Text& takes = terms_of(study).missed[static_cast<std::size_t>(Demand::failover)];
  for (const Comparison& one : compare(own, own, study))
    if (one.now.rare && one.now.rare->failover == own.failover && is_clearly_longer(*own.failover, usual))
      return format(language_, kRarely, format(language_, takes, promised(usual)), promised(own.failover),
                    format(language_, kInRuns, one.now.rare_runs, one.now.runs));
  return format(language_, takes, promised(own.failover));
}

std::string Wording::missed(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  if (own.missed.empty()) return "";
  const Demand demand = *own.missed.rbegin();
  return format(language_, terms_of(advice_.study).missed[static_cast<std::size_t>(demand)],
                demand == Demand::failover ? promised(own.failover)
                                           : duration_text(advice_.study.goal.at(demand), language_));
}

std::string Wording::worse_clause(const Comparison& one) const {
  const Subject& subject = subject_of(advice_.study.system);
  // If the usual runs have changed, a rare run of the present settings must not hide that.
  const bool is_usual = has_more_harm(one.changed.usual, one.now.usual);
  const Outcome& now = is_usual ? one.now.usual : one.now.worst;
  Outcome changed = is_usual ? one.changed.usual : one.changed.worst;
  if (has_more_harm(changed, now) && !ends_worse(changed, now))
    return format(language_, kLongerOutage, promised(waiting_time(changed)), promised(waiting_time(now)),
                  condition(one.of));
  if (changed.awaits_repair && !now.awaits_repair && changed.ending <= now.ending &&
      subject.rules().has_primary)
    changed.ending = changed.has_stopped ? Ending::stopped : Ending::stalled;
  const bool is_certain = one.changed.like_usual == one.changed.runs;
  const std::string clause =
      subject.consequence(changed, is_certain, advice_.study).in(language_) + " " + condition(one.of);
  return has_more_harm(changed, now) ? clause : format(language_, kMoreOften, clause);
}

std::vector<std::string> Wording::price_clauses(RowIndex from, RowIndex to, std::size_t named,
                                                std::optional<FaultIndex> said) const {
  const Study& study = advice_.study;
  const Subject& subject = subject_of(study.system);
  const Assessment &before = advice_.rows[from], &after = advice_.rows[to];
  std::vector<Comparison> worse = worse_cases(before, after, study);
  std::erase_if(worse, [&](const Comparison& one) { return one.of.fault == said; });
  std::vector<std::string> clauses;
  if (!after.is_available()) clauses.push_back(unavailable(after.candidate));
  if (const auto now = usual_failover(before, study), changed = usual_failover(after, study);
      now && changed && is_clearly_longer(*changed, *now)) {
    clauses.push_back(
        format(language_, kInsteadOf,
               format(language_, subject.terms().missed[static_cast<std::size_t>(Demand::failover)],
                      promised(changed)),
               promised(now)));
    // That clause stands for the cases that only wait for such a failover.
    std::erase_if(worse, [&](const Comparison& one) {
      return one.loss == Growth::outage && !is_clearly_longer(waiting_time(one.changed.usual), *changed);
    });
  }
  if (const CommitPath path = subject.commit_path(after.candidate);
      path > subject.commit_path(before.candidate))
    clauses.push_back(format(language_, path == CommitPath::replicated ? kCommitsWait : kCommitsUseDisk));
  if (after.pause_doubling && before.pause_doubling &&
      is_clearly_longer(*before.pause_doubling, *after.pause_doubling))
    clauses.push_back(format(language_, kShorterLimit, safe_limit(after)));
  for (std::size_t w = 0; w < std::min(named, worse.size()); ++w) clauses.push_back(worse_clause(worse[w]));
  if (worse.size() > named) clauses.push_back(format(language_, kWorseInMore, worse.size() - named));
  return clauses;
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
      {opening, best, format(language_, kIsFastEnough, difference(row), promised(fast.failover)), flaw});
}

}  // namespace netsplit::advice
