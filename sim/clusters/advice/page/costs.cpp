#include "sim/clusters/advice/page/costs.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "sim/base/invariant.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

/// A short answer shows so many rows that get better or stay bad, and counts the others.
constexpr std::size_t kMostGoodRows = 4;

/// By Trend.
constexpr Text kTrendTitles[] = {{"still bad", "sigue mal"},
                                 {"better", "mejora"},
                                 {"better and worse", "mejora y empeora"},
                                 {"worse", "empeora"}};
constexpr std::string_view kTrendKeys[] = {"still-bad", "better", "mixed", "worse"};
constexpr Text kLimitUpTo{"up to {}", "hasta {}"}, kLimitOver{"over {}", "más de {}"},
    kNoLimit{"none", "ninguna"}, kPauseGives{"a pause that can give {}", "una pausa que puede dar {}"};
constexpr Text kEachCommit{"each commit", "cada confirmación"};
/// By CommitPath.
constexpr Text kCommitPaths[] = {
    {"stays in memory", "se queda en memoria"},
    {"also goes to the primary's log file", "va además al archivo de registro del primario"},
    {"also waits for a replica", "espera además a una réplica"}};
constexpr Text kOutageIn{"the outage in {} faults (*)", "la parada en {} fallos (*)"},
    kDelayedFaults{"(*) These faults: {}.", "(*) Son estos fallos: {}."};

bool is_still_bad(const Comparison& one) {
  return one.trend() == Trend::same && one.changed.worst.ending >= Ending::degraded;
}

/// An outage without a failover looks like one with it.
Rank look_of(const Result& result) {
  return std::max(rank_of(result.usual.ending), result.usual.outage > 0 ? Rank::recovered : Rank::unharmed);
}

class CostTable {
 public:
  CostTable(const Advice& advice, const RowChange& change, Language language)
      : study_(advice.study),
        change_(change),
        from_(advice.rows[change.from]),
        to_(advice.rows[change.to]),
        words_(advice, language) {
    for (const Text& title : kTrendTitles)
      groups_.push_back({static_cast<Trend>(groups_.size()), words_(title)});
  }

  std::vector<Page::CostGroup> make(const std::vector<FaultIndex>& first) {
    add_doubling();
    const std::vector<Comparison> delayed = delayed_cases();
    const auto is_delayed = [&](const Comparison& one) {
      return std::ranges::contains(delayed, one.of, &Comparison::of);
    };
    for (const Comparison& one : worse_cases(from_, to_, study_))
      if (!is_delayed(one)) add_case(one);
    add_delay(delayed);
    std::vector<Comparison> others = compare(from_, to_, study_);
    std::ranges::stable_sort(others, std::greater{}, [&](const Comparison& one) {
      const Outcome& now = one.now.worst;
      return std::tuple(one.gain == Growth::ending,
                        now.ending >= Ending::degraded && std::ranges::contains(first, one.of.fault),
                        now.ending, study_.faults[one.of.fault].must_survive, now.lost);
    });
    for (const Comparison& one : others)
      if ((one.trend() == Trend::better && !has_doubling_row(one)) || is_still_bad(one)) add_case(one);
    add_commits();
    add_limits();
    for (Page::CostGroup& group : groups_)
      group.shown =
          group.trend >= Trend::mixed ? group.rows.size() : std::min(group.rows.size(), kMostGoodRows);
    std::rotate(groups_.begin(), groups_.begin() + 1, groups_.end());
    std::erase_if(groups_, [](const Page::CostGroup& group) { return group.rows.empty(); });
    return std::move(groups_);
  }

 private:
  void add(Trend trend, Page::Cost row) {
    // A cost must not look harmless.
    if (trend >= Trend::mixed) row.changed.rank = std::max(row.changed.rank, Rank::degraded);
    groups_[static_cast<std::size_t>(trend)].rows.push_back(std::move(row));
  }

  void add_case(const Comparison& one) {
    add(one.trend(), {words_.title(one.of),
                      {words_.result(one.now, one.changed), look_of(one.now)},
                      {words_.result(one.changed, one.now), look_of(one.changed)},
                      {one.of}});
  }

  /// A longer timeout delays the failover of many faults alike. Returns those, if there are enough for one
  /// row. That row has their longest outage, so the first fault that must be survived keeps a row of its own.
  std::vector<Comparison> delayed_cases() const {
    constexpr std::size_t kLeastDelayed = 3;
    std::vector<Comparison> cases = compare(from_, to_, study_);
    std::erase_if(cases, [&](const Comparison& one) {
      return one.loss != Growth::outage || (one.gain == Growth::ending && !has_doubling_row(one)) ||
             is_clearly_longer(one.changed.usual.outage, to_.failover.value_or(0));
    });
    const auto plain = std::ranges::find_if(
        cases, [&](const Comparison& one) { return study_.faults[one.of.fault].must_survive; });
    if (plain != cases.end()) cases.erase(plain);
    return rules_of(study_).has_one_timeout && cases.size() >= kLeastDelayed ? cases
                                                                             : std::vector<Comparison>{};
  }

  void add_delay(const std::vector<Comparison>& cases) {
    if (cases.empty()) return;
    Page::Cost row{words_(kOutageIn, cases.size())};
    double now = 0, changed = 0;
    std::vector<std::string> titles;
    for (const Comparison& one : cases) {
      now = std::max(now, one.now.worst.outage);
      changed = std::max(changed, one.changed.worst.outage);
      row.cases.push_back(one.of);
      titles.push_back(words_.title(one.of));
    }
    row.now = {words_(kLimitUpTo, words_.promised(now)), Rank::recovered};
    row.changed = {words_(kLimitUpTo, words_.promised(changed)), Rank::recovered};
    row.note = words_(kDelayedFaults, fmt::to_string(fmt::join(titles, "; ")));
    add(Trend::worse, std::move(row));
  }

  /// One limit stands for all pauses that give a split brain now.
  bool has_doubling_row(const Comparison& one) const {
    return study_.faults[one.of.fault].kind == FaultKind::pause && from_.pause_doubling &&
           one.now.worst.ending >= Ending::unsafe_for_a_while;
  }

  /// A missing limit is the best one.
  void add_limit(const std::string& title, const Text& form, std::optional<int> now,
                 std::optional<int> changed) {
    const auto cell = [&](std::optional<int> seconds) {
      return Page::CostCell{seconds ? words_(form, Wording::at_least(seconds)) : words_(kNoLimit)};
    };
    // Two searches for one limit can differ by a second.
    if (now == changed || (now && changed && std::abs(*now - *changed) <= 1)) return;
    add(!changed || (now && changed > now) ? Trend::better : Trend::worse, {title, cell(now), cell(changed)});
  }

  void add_doubling() {
    const auto limit = [](const Assessment& row) {
      return row.pause_doubling ? std::optional(with_margin(*row.pause_doubling)) : std::nullopt;
    };
    if (!from_.pause_doubling && !to_.pause_doubling) return;
    add_limit(words_(kPauseGives, words_.ending({.ending = Ending::unsafe_for_a_while})), kLimitOver,
              limit(from_), limit(to_));
  }

  void add_commits() {
    const Subject& subject = subject_of(study_.system);
    const CommitPath now = subject.commit_path(from_.candidate), changed = subject.commit_path(to_.candidate);
    const auto cell = [&](CommitPath path) {
      return Page::CostCell{words_(kCommitPaths[static_cast<std::size_t>(path)])};
    };
    if (now != changed)
      add(changed > now ? Trend::worse : Trend::better, {words_(kEachCommit), cell(now), cell(changed)});
  }

  void add_limits() {
    const Terms& terms = terms_of(study_);
    const auto add_kept = [&](const Text& title, const Limit& now, const Limit& changed) {
      if (now.failure && changed.failure) add_limit(words_(title), kLimitUpTo, now.stated, changed.stated);
    };
    const auto now = words_.limits(change_.from), changed = words_.limits(change_.to);
    add_kept(terms.pause_kept, now.first, changed.first);
    add_kept(terms.cut_kept, now.second, changed.second);
  }

  const Study& study_;
  RowChange change_;
  const Assessment &from_, &to_;
  Wording words_;
  /// By Trend, until make() puts them in the order of the page.
  std::vector<Page::CostGroup> groups_;
};

Json outcome_json(const Outcome& outcome, std::size_t runs, const Study& study) {
  const auto tidy = [](double seconds) { return std::round(seconds * 1e4) / 1e4; };
  return {{"ending", subject_of(study.system).ending_key(outcome)},
          {"outage-seconds", promised_seconds(outcome.outage, study)},
          {"measured-outage-seconds", tidy(outcome.outage)},
          {"lost-seconds", outcome.lost ? Json(promised_loss(*outcome.lost, study)) : Json()},
          {"measured-lost-seconds", outcome.lost ? Json(tidy(*outcome.lost)) : Json()},
          {"awaits-repair", outcome.awaits_repair},
          {"runs", runs}};
}

bool is_shown(const Case& one, const std::vector<Page::CostGroup>& groups) {
  return std::ranges::any_of(groups, [&](const Page::CostGroup& group) {
    return std::ranges::any_of(std::span(group.rows).first(group.shown),
                               [&](const Page::Cost& row) { return std::ranges::contains(row.cases, one); });
  });
}

}  // namespace

std::vector<Page::CostGroup> cost_table(const Advice& advice, const RowChange& change,
                                        const std::vector<FaultIndex>& first, Language language) {
  std::vector<Page::CostGroup> groups = CostTable(advice, change, language).make(first);
  for (const Comparison& one : compare(advice.rows[change.from], advice.rows[change.to], advice.study))
    INVARIANT(!one.gets_worse() || is_shown(one.of, groups), "each fault that gets worse has a row");
  return groups;
}

Json costs_json(const Advice& advice, const RowChange& change, const std::vector<Page::CostGroup>& groups,
                const batch::Prepared& prepared, Language language) {
  const Study& study = advice.study;
  const Wording words(advice, language);
  const auto cell = [&](const Result& own, const Result& other) {
    return outcome_json(own.usual, own.runs, study)
        .add("rare", own.rare ? outcome_json(*own.rare, own.rare_runs, study) : Json())
        .add("text", words.result(own, other))
        .add("set", source_of(own.worst, advice, prepared).overrides.sets);
  };
  Json entries = Json::array();
  for (const Comparison& one : compare(advice.rows[change.from], advice.rows[change.to], study)) {
    const std::vector<TrialIndex> trials = trials_in(one.of, study);
    Json scenarios = Json::array();
    for (const TrialIndex trial : trials) scenarios.push(prepared.plan.scenarios[trial.index()].path);
    const bool is_same = one.trend() == Trend::same && !is_still_bad(one);
    entries.push({{"fault", study.faults[one.of.fault].name},
                  {"hits-primary",
                   rules_of(study).has_primary ? Json(study.trials[trials.front()].hits_oldest) : Json()},
                  {"title", words.title(one.of)},
                  {"group", is_same ? "same" : kTrendKeys[static_cast<std::size_t>(one.trend())]},
                  {"is-shown", is_shown(one.of, groups)},
                  {"scenarios", scenarios},
                  {"now", cell(one.now, one.changed)},
                  {"changed", change.from == change.to ? Json() : cell(one.changed, one.now)}});
  }
  return entries;
}

}  // namespace netsplit::advice
