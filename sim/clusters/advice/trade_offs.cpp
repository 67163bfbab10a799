// The sentences about limits, prices and demands that conflict.

#include <fmt/ranges.h>

#include "sim/base/display.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kInRuns{"{} in {}", "{} de {}"};
constexpr Text kFailoverTakes{"Failover takes up to {}.", "El relevo tarda hasta {}."};
constexpr Text kWriteTakes{"A write takes {}.", "Una escritura tarda {}."},
    kSlowerWrites{"a write takes {}", "una escritura tarda {}"};
constexpr Text kInRolloutOnly{"During a rollout (--surge), {}.", "Durante un despliegue (--surge), {}."},
    kLongerOutage{"an outage of {}: {}", "una parada de {}: {}"};
constexpr Text kMoreOften{"{} more often: {}", "{} más a menudo: {}"},
    kWorseInMore{"worse in {0} more {0:fault|faults}", "peor en {0} {0:fallo|fallos} más"},
    kNoPrice{"none in the tested faults", "ninguno con los fallos probados"},
    kLongerRestart{"{} s more outage in “{}”", "{} s más sin servicio en «{}»"},
    kShorterLimit{"{} after a pause over {}", "{} tras una pausa de más de {}"};
constexpr Text kConflicts{"{} conflicts with {}. ", "{} es incompatible con {}. "};
constexpr Text kTheAssumedPause{"the assumed pauses of {} (--longest-pause)",
                                "las pausas supuestas, de {} (--longest-pause)"},
    kTheMinimum{"the shortest {} that the manual allows for this size",
                "el menor {} que el manual admite para este tamaño"},
    kTheGivenSettings{"the settings that you gave", "los ajustes que ha indicado"},
    kTheSafety{"safety", "la seguridad"};
constexpr Text kWithSetting{"The closest setting is {}: {}.", "El ajuste más cercano es {}: {}."},
    kIsFastEnough{" With {}, it takes {}", " Con {} tarda {}"},
    kButThen{", but this fails: {}", ", pero falla esto: {}"}, kButLoses{", but {}", ", pero {}"},
    kButDoubles{", but that is safe only if no pause exceeds {}, and the test has a margin: {}",
                ", pero solo es seguro si ninguna pausa supera los {}, y la prueba lleva un margen: {}"},
    kMeetsPause{" It meets --longest-pause {}s.", " Cumple --longest-pause {}s."};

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

std::string Wording::times(std::size_t row) const {
  const Assessment& own = advice_.rows[row];
  if (own.candidate.availability == Availability::needs_operator) return "";
  std::vector<std::string> sentences;
  const Terms& terms = terms_of(advice_.study);
  sentences.push_back(format(language_, own.lost ? terms.loses : terms.loses_none, at_most(own.lost)));
  if (own.latency) sentences.push_back(format(language_, kWriteTakes, latency(own)));
  if (own.failover) sentences.push_back(format(language_, kFailoverTakes, at_most(own.failover)));
  sentences.insert(sentences.end(), {outages(row), limits(row)});
  if (!own.candidate.caveat.empty())
    sentences.push_back(format(language_, kInRolloutOnly, own.candidate.caveat));
  std::erase(sentences, "");
  return fmt::to_string(fmt::join(sentences, " "));
}

std::string Wording::missed(std::size_t row) const {
  const Assessment& own = advice_.rows[row];
  if (own.missed.empty()) return "";
  const Demand demand = *own.missed.rbegin();
  return format(language_, terms_of(advice_.study).missed[static_cast<std::size_t>(demand)],
                demand == Demand::failover ? at_most(own.failover)
                                           : duration_text(advice_.study.goal.at(demand), language_));
}

std::string Wording::price(std::size_t from, std::size_t to, std::size_t named) const {
  // In seconds. Smaller differences can come from the seeds.
  constexpr double kLeastDelay = 3, kLeastRestartDelay = 30;
  const Assessment &before = advice_.rows[from], &after = advice_.rows[to];
  const Terms& terms = terms_of(advice_.study);
  std::vector<std::string> parts;
  if (!after.is_available())
    parts.push_back(
        format(language_, terms.unavailable[static_cast<std::size_t>(after.candidate.availability)]));
  if (before.failover && after.failover > *before.failover + kLeastDelay)
    parts.push_back(format(language_, terms.missed[0], at_most(after.failover)));
  if (const auto& longest = after.longest_outage;
      longest &&
      longest->outcome.outage > std::max(after.failover.value_or(0),
                                         before.longest_outage ? before.longest_outage->outcome.outage : 0) +
                                    kLeastRestartDelay)
    parts.push_back(
        format(language_, kLongerOutage, at_most(longest->outcome.outage), title(longest->fault)));
  if (after.writes_slower_than(before)) parts.push_back(format(language_, kSlowerWrites, latency(after)));
  if (after.pause_doubling && before.pause_doubling > *after.pause_doubling + kLeastDelay)
    parts.push_back(format(language_, kShorterLimit, ending({.ending = Ending::unsafe_for_a_while}),
                           at_least(after.pause_doubling)));
  const std::vector<std::size_t> worse = worse_faults(before, after, advice_.study);
  for (std::size_t w = 0; w < std::min(named, worse.size()); ++w) {
    const Cell& cell = after.cells[worse[w]];
    parts.push_back(cell.ending() == before.cells[worse[w]].ending() && !cell.worst->lost
                        ? format(language_, kMoreOften, ending(*cell.worst), title(worse[w]))
                        : ending(*cell.worst) + ": " + title(worse[w]));
  }
  if (worse.size() > named) parts.push_back(format(language_, kWorseInMore, worse.size() - named));
  for (std::size_t f = 0; f < after.cells.size() && parts.empty(); ++f)
    if (const double more = after.cells[f].outage - before.cells[f].outage;
        advice_.study.faults[f].kind == FaultKind::restart && before.cells[f].worst &&
        more > kLeastRestartDelay)
      parts.push_back(format(language_, kLongerRestart, static_cast<int>(more), title(f)));
  // A setting that stops the service in place of a split brain ends no fault worse.
  for (std::size_t f = 0; f < after.cells.size() && parts.empty(); ++f)
    if (advice_.study.faults[f].must_survive && after.cells[f].awaits_repair && before.cells[f].worst &&
        !before.cells[f].awaits_repair)
      parts.push_back(ending(*after.cells[f].worst) + ": " + title(f));
  return parts.empty() ? format(language_, kNoPrice) : fmt::to_string(fmt::join(parts, "; "));
}

std::string Wording::conflict() const {
  const Study& study = advice_.study;
  const auto flag = [&](Demand demand) {
    return fmt::format("--{} {}", kDemandFlags[static_cast<std::size_t>(demand)],
                       config::time_value(study.goal.at(demand)));
  };
  const auto tested_or = [&](const Text& other) {
    return terms_of(study).tested_settings.empty() ? other : terms_of(study).tested_settings;
  };
  const std::string closest =
      format(language_, kWithSetting, setting(focus_.candidate), missed(advice_.focus));
  if (*focus_.missed.rbegin() != Demand::failover)
    return format(language_, kConflicts, flag(*focus_.missed.rbegin()), tested_or(kTheGivenSettings)) +
           closest;
  const std::size_t row = *fast_row(advice_);
  const Assessment& fast = advice_.rows[row];
  std::string other = format(language_, fast.is_safe() ? tested_or(kTheSafety) : kTheSafety),
              flaw = format(language_, kButThen, objection(row));
  if (fast.missed.contains(Demand::failover)) {
    other = format(language_,
                   tested_or(study.has_own_timeouts || advice_.usual ? kTheMinimum : kTheGivenSettings),
                   terms_of(study).timeout);
    if (const std::string key = subject_of(study.system).slowing_key(fast.candidate); !key.empty())
      other = key;
    if (fast.is_safe()) flaw.clear();
  } else if (!fast.missed.empty()) {
    other = flag(*fast.missed.rbegin());
    flaw = format(language_, kButLoses, missed(row));
  } else if (rules_of(study).has_pause_limit && fast.unsafe &&
             study.faults[fast.unsafe->fault].kind == FaultKind::pause) {
    other = study.goal.contains(Demand::pause)
                ? flag(Demand::pause)
                : format(language_, kTheAssumedPause, duration_text(study.longest_pause));
    flaw = format(language_, kButDoubles, at_least(fast.pause_doubling),
                  duration_text(safe_pause(study.longest_pause)));
  }
  std::string text = format(language_, kConflicts, flag(Demand::failover), other) + closest;
  if (row == advice_.focus) return text;
  text += format(language_, kIsFastEnough, difference(row), at_most(fast.failover)) + flaw + ".";
  const bool fails_by_pause = fast.unsafe ? study.faults[fast.unsafe->fault].kind == FaultKind::pause
                                          : fast.missed.contains(Demand::pause);
  if (!rules_of(study).has_pause_limit || !fast.pause_survived || !fails_by_pause ||
      fast.missed.contains(Demand::failover))
    return text;
  const double margin = in_seconds(safe_pause(std::chrono::seconds{1}));
  return text +
         format(language_, kMeetsPause,
                static_cast<int>(std::min(*fast.pause_survived, fast.pause_doubling.value_or(1e9) / margin)));
}

}  // namespace netsplit::advice
