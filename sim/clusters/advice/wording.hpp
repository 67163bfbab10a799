#pragma once
// The sentences of the advice. The text, the JSON report and the picture share them.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/batch/statistics.hpp"
#include "sim/clusters/advice/risks.hpp"

namespace netsplit::advice {

struct Case;
struct Comparison;
struct Result;

class Wording {
 public:
  /// The advice must outlive the object.
  Wording(const Advice& advice, Language language)
      : advice_(advice), focus_(advice.rows[advice.focus]), language_(language) {}

  /// "Use keep-majority with stable-after = 20s."
  std::string headline() const;
  /// What the winner achieves, or what the cluster needs.
  std::string explanation() const;
  /// The faults that the winner survives, and the writes that it loses. May be empty.
  std::string promise() const;
  /// The same without the faults that it survives.
  std::string caveats() const;
  /// Says why the row was not chosen. Empty for the winner.
  std::string objection(RowIndex row) const;
  /// Names the settings in which a row differs from the focus.
  std::string difference(RowIndex row) const;
  /// "keep-majority with stable-after = 20s"
  std::string setting(const Candidate& candidate) const;

  // Short forms, for the cells of tables.

  /// "all stop", "3 of 9 left".
  std::string ending(const Outcome& outcome) const;
  /// "8 left · 48 s", "all stop · 3 of 9 runs".
  std::string cell(const Cell& cell) const;
  /// "all stop · 27 %". The share counts each run by the chance of its placement.
  std::string cell(const EqualRuns& runs) const;
  /// That share. Empty if all runs end alike, or if none ends badly.
  std::string share(const EqualRuns& runs) const;
  /// "two clusters for 142 s", "all stop".
  std::string brief_harm(const Outcome& outcome) const;
  /// "3 of 9 runs". Empty if all runs end alike, or if none ends badly.
  std::string count(const Cell& cell) const;
  /// "no writes for 36 s", "no effect; all stop in 1 of 40 runs". It leaves out parts that say nothing beside
  /// `other`, which is the result in the neighbouring cell.
  std::string result(const Result& own, const Result& other) const;

  // Clauses, in lower case and without a full stop.

  /// "if a zone dies"
  std::string condition(FaultIndex fault) const;
  std::string condition(const Case& one) const;
  /// "the whole cluster can stop". Requires a cell with a run.
  std::string consequence(const Cell& cell) const;
  /// The condition and the consequence of a row's fault. One limit stands for all pauses with a split brain.
  std::pair<std::string, std::string> risk_parts(RowIndex row, FaultIndex fault) const;
  /// "if a zone dies, the whole cluster can stop"
  std::string risk(RowIndex row, FaultIndex fault) const;
  /// Names the first demand that the row misses. May be empty.
  std::string missed(RowIndex row) const;
  /// Says how a row's outage differs from the winner's: "3.9 ± 1.0 minutes more outage a year".
  std::string outage_clause(RowIndex row) const;
  /// Says why the user's system lacks the candidate.
  std::string unavailable(const Candidate& candidate) const;
  /// The consequence and the condition of a case that gets worse.
  std::string worse_clause(const Comparison& one) const;
  /// The pause and the cut that a row's members survive, each with its outage.
  std::vector<std::string> limit_clauses(RowIndex row) const;
  /// What gets worse on the way from one row to another. It names so many faults, and counts the others.
  /// It leaves out the fault `said`.
  std::vector<std::string> price_clauses(RowIndex from, RowIndex to, std::size_t named = 1,
                                         std::optional<FaultIndex> said = {}) const;

  // Sentences.

  std::string price(RowIndex from, RowIndex to, std::size_t named = 1) const;
  /// Says that a risk of the row has no remedy.
  std::string without_remedy(RowIndex row, FaultIndex fault) const;
  /// Empty for a system without writes.
  std::string lost_writes(RowIndex row) const;
  /// Names a fault that is only shown, and that loses writes. May be empty.
  std::string loss_aside(RowIndex row) const;
  /// The failover of a row, its longest outage, and its limits.
  std::string main_times(RowIndex row) const;
  /// The outages that main_times() leaves out. May be empty.
  std::string further_times(RowIndex row) const;
  /// The writes that a row loses, and both of those.
  std::string times(RowIndex row) const;
  /// Lists each kind of split brain with its faults: "two clusters (a zone dies; a cut)". It leaves out the
  /// faults of `named`, and the pauses that a limit stands for. May be empty.
  std::string split_brains(RowIndex row, const std::vector<FaultIndex>& named = {}) const;
  /// For each fault that is only shown: its title, and how each setting that met it has ended.
  std::vector<std::pair<std::string, std::vector<std::string>>> shown_faults() const;
  /// Says how often each row wins under other rates. Empty without a winner.
  std::string firmness() const;
  /// The split brains after restarts, with their remedies.
  std::vector<std::string> discovery_advice() const;
  std::vector<std::string> assumed() const;
  std::vector<std::string> not_tested() const;
  /// "27 faults, 3465 runs."
  std::string effort() const;

  std::string title(FaultIndex fault) const {
    return printable(advice_.study.faults[fault].title.in(language_));
  }
  std::string title(const Case& one) const;
  /// The pause and the cut that a row's members survive. Their `stated` is 0 if it is not known.
  std::pair<Limit, Limit> limits(RowIndex row) const;
  /// With one decimal: "12.2".
  std::string amount(double value) const;
  /// "15.8 ± 2.1". One seed gives no interval.
  std::string amount(double value, const batch::Estimate& estimate) const;
  /// The length of a split brain, rounded up: "2 ms", "142 s".
  static std::string split_time(double seconds);
  /// Whole seconds, rounded up or down. "-" for nothing.
  static std::string at_most(std::optional<double> seconds);
  static std::string at_least(std::optional<double> seconds);
  /// An outage with its margin. "-" for nothing.
  static std::string promised(std::optional<double> seconds, const Study& study);
  std::string promised(std::optional<double> seconds) const { return promised(seconds, advice_.study); }
  /// The same for the time of lost writes.
  static std::string loss(std::optional<double> seconds, const Study& study);
  /// The longest pause that an answer calls safe. It has a margin. Requires Assessment::pause_doubling.
  static std::string safe_limit(const Assessment& row) {
    return at_least(with_margin(row.pause_doubling.value()));
  }
  template <class... A>
  std::string operator()(const Text& text, const A&... arguments) const {
    return format(language_, text, arguments...);
  }

 private:
  std::string achievements() const;
  std::string needs() const;
  std::string conflict() const;
  std::string closest() const;
  std::string choice(const Comparison& price) const;
  /// Empty for a row without a failover.
  std::string failover_clause(RowIndex row) const;
  /// One outcome of result(). `share` follows its ending.
  std::string result_part(const Outcome& own, const Outcome& other, const std::string& share) const;
  std::vector<std::string> objections(RowIndex row) const;
  /// A clause like risk(), for one run.
  std::string shown_by(const Evidence& evidence) const;
  /// Names a few titles, and counts the others.
  std::string some_of(std::vector<std::string> titles) const;

  const Advice& advice_;
  const Assessment& focus_;
  Language language_;
};

const Text& no_remedy_text(NoRemedy why);

/// Gives each clause a capital and a full stop. It skips empty ones.
std::string as_sentences(const std::vector<std::string>& clauses);
/// Joins the sentences that are not empty.
std::string as_paragraph(const std::vector<std::string>& sentences);

}  // namespace netsplit::advice
