#include "sim/explain/explainer.hpp"

#include <algorithm>
#include <exception>
#include <map>
#include <optional>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/causes/why_record.hpp"
#include "sim/explain/duration_study.hpp"
#include "sim/explain/explanation_lines.hpp"
#include "sim/explain/overdue.hpp"
#include "sim/explain/remedies.hpp"
#include "sim/explain/rerun_text.hpp"
#include "sim/explain/reruns.hpp"
#include "sim/explain/run_difference.hpp"
#include "sim/explain/short_answer.hpp"
#include "sim/explain/watched_run.hpp"
#include "sim/report/expectation_notes.hpp"
#include "sim/run/setup/without_step.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/story/cause_graph.hpp"

namespace netsplit {
namespace {

constexpr Text kCutShort{"The run was stopped at {}, so this answer is incomplete.",
                         "La ejecución se detuvo a los {}, así que esta respuesta está incompleta."};
constexpr Text kNoSuchSubject{"this run has no subject {}", "en esta ejecución no existe {}"};
constexpr Text kSubjectOfOtherRun{
    "give the same scenario, --seed, --variant and --set as for the report",
    "indique el mismo escenario y las mismas opciones --seed, --variant y --set que en el informe"};

/// Adapts a caller's callback to one repeated run.
std::function<bool()> with_share(const KeepGoing& keep_going, std::function<double()> share) {
  if (!keep_going) return {};
  return [&keep_going, share = std::move(share)] { return keep_going({true, share()}); };
}

RerunResult::Outcome rerun_outcome(Verdict verdict) {
  if (verdict == Verdict::not_reached) return RerunResult::Outcome::not_reached;
  return verdict == Verdict::held ? RerunResult::Outcome::held : RerunResult::Outcome::failed;
}

}  // namespace

/// The run and its repetitions. Each kind of subject has one work() and one explain().
class Explainer::Runs {
 public:
  Runs(std::shared_ptr<const Blueprint> blueprint, const ExplainerOptions& options)
      : options_(options),
        run_(std::move(blueprint), options.finds_reasons,
             {.rows = options.finds_reasons ? StoryLimits{}.rows : 0,
              .thins_spreads = options.thins_spreads}) {
    for (const Bookmark& bookmark : simulation().blueprint().scenario.bookmarks)
      if (options.finds_reasons && !bookmark.tables.empty()) stops_.push_back(&bookmark);
    std::stable_sort(stops_.begin(), stops_.end(),
                     [](const Bookmark* a, const Bookmark* b) { return a->at < b->at; });
  }

  WatchedRun& run() { return run_; }
  bool is_cut_short() const { return is_cut_short_; }
  const std::vector<ShownMoment>& tables() const { return tables_; }

  bool play(const KeepGoing& keep_going) {
    if (run_.is_over()) return true;
    const auto goes_on = [&] { return !keep_going || keep_going({false, run_.share()}); };
    while (tables_.size() < stops_.size()) {
      const Bookmark& stop = *stops_[tables_.size()];
      if (!run_.play(goes_on, kStart + stop.at)) return false;
      if (simulation().state() == Simulation::State::out_of_events || simulation().now() != kStart + stop.at)
        break;
      tables_.push_back(show_tables(stop, simulation()));
    }
    return run_.play(goes_on);
  }

  void stop() {
    is_cut_short_ = is_cut_short_ || !run_.is_over();
    run_.stop();
  }

  void require(const WhySubject& subject) const {
    bool exists = true;
    if (const auto* const index = std::get_if<ExpectationIndex>(&subject))
      exists = index->value < simulation().blueprint().scenario.expectations.size();
    if (const auto* const fault = std::get_if<FaultId>(&subject))
      exists = fault->index() < simulation().receipts().size();
    if (const auto* const line = std::get_if<MarkLine>(&subject))
      exists = !line->marks.empty() &&
               *std::max_element(line->marks.begin(), line->marks.end()) < story().marks().size();
    if (!exists) throw BadInput("why", say(kNoSuchSubject, subject_key(subject)), say(kSubjectOfOtherRun));
  }

  bool work(ExpectationIndex index, const KeepGoing& keep_going) {
    if (!needs_reruns(index)) return true;
    if (!studies_.contains(index.value) && !begin_study(index, keep_going)) return false;
    Study& study = studies_.at(index.value);
    const auto goes_on = with_share(keep_going, [&] { return study.search ? study.search->share() : 0; });
    if ((study.calm && !study.calm->play(goes_on)) || !study.durations.play(goes_on)) return false;
    if (!study.search)
      study.search.emplace(simulation(), index, ladders_of(index), most_events(), options_.expectations);
    return study.search->play(goes_on);
  }

  Explanation explain(ExpectationIndex index) {
    const std::size_t e = index.value;
    if (!analyses_.contains(e)) analyses_[e] = causes::analyse(simulation(), story(), e);
    const causes::Analysis& analysis = analyses_[e];
    const VerdictsKey key = key_of(index);
    const auto found = verdicts_.find(key);
    if (!studies_.contains(e)) {
      Explanation so_far = describe_expectation(simulation(), story(), e, analysis);
      if (needs_reruns(index)) so_far.progress = found == verdicts_.end() ? 0 : found->second.share() / 2;
      return so_far;
    }
    const OtherRuns& others = found->second;
    const Study& study = studies_.at(e);
    Explanation answer = expectation_details(simulation(), story(), e, analysis);
    answer.causes = needed_steps(simulation(), e, others);
    answer.blamed = key.first.empty() ? std::nullopt : others.to_blame(e);
    if (missed_deadline(simulation(), e)) answer.late_by = lateness(simulation(), patient_->simulation(), e);
    for (const OtherRuns::One& one : others.runs())
      answer.reruns.push_back(
          {simulation().step_of(one.fault).name, rerun_outcome(one.judgements[e].verdict)});
    std::vector<UserText> findings = without_each_fault(simulation(), e, others);
    // The first one names the causes. The changes of the number then add little.
    for (; !answer.causes.empty() && findings.size() > 1; findings.erase(findings.begin() + 1))
      answer.lines.push_back({.text = findings[1], .begins_paragraph = true, .is_minor = true});
    if (answer.late_by)
      findings.insert(findings.begin(),
                      say(kOverdueSentence, overdue_text(simulation(), patient_->simulation(), e)));
    const CalmRun* const calm = study.calm && study.calm->is_finished() ? &*study.calm : nullptr;
    put_answer_first(answer, {std::move(findings), study.durations.divided_time(), calm}, simulation(),
                     story());
    study.durations.add_to(answer);
    if (!study.search || !study.search->is_over()) {
      answer.progress = (1 + (study.search ? study.search->share() : 0)) / 2;
      return answer;
    }
    answer.remedies = study.search->remedies();
    if (study.search->has_tried()) add_remedy_lines(answer);
    if (wants_remedies(index)) add_review_line(answer, simulation().blueprint());
    return answer;
  }

  bool work(const MarkLine& line, const KeepGoing& keep_going) {
    return compare(faults_before(line), keep_going);
  }

  Explanation explain(const MarkLine& line) const {
    const std::vector<FaultId> faults = faults_before(line);
    Explanation answer{.subject = line, .progress = share_compared(faults)};
    std::vector<const RunDifference*> differences;
    if (!answer.progress)
      for (const FaultId fault : faults) differences.push_back(&differences_.at(fault));
    add_mark_findings(answer, line, differences, simulation(), story());
    add_mark_events(answer, line, simulation(), story());
    return answer;
  }

  bool work(FaultId fault, const KeepGoing& keep_going) {
    return !can_remove(fault) || compare({fault}, keep_going);
  }

  Explanation explain(FaultId fault) const {
    Explanation answer = describe_fault(simulation(), story(), fault);
    const Deeds* marks_without = nullptr;
    if (const auto found = differences_.find(fault); found != differences_.end()) {
      add_difference(answer, found->second, simulation());
      if (found->second.marks) marks_without = &*found->second.marks;
    } else if (can_remove(fault)) {
      answer.progress = share_compared({fault});
    }
    add_consequences(answer, fault, marks_without, simulation(), story());
    return answer;
  }

  bool work(const Record& record, const KeepGoing& keep_going) {
    if (!search_ || !search_->is_about(record)) search_.emplace(simulation(), story(), record);
    return search_->play(with_share(keep_going, [&] { return search_->progress().value_or(1); }));
  }

  Explanation explain(const Record& record) const {
    const std::optional<double> progress = search_ && search_->is_about(record) ? search_->progress() : 0;
    if (progress) return {.subject = record, .progress = progress};
    Explanation answer = explain(search_->chain());
    answer.subject = record;
    return answer;
  }

  static bool work(const WhyChain&, const KeepGoing&) { return true; }
  Explanation explain(const WhyChain& chain) const {
    return describe_chain(chain, story(), simulation().blueprint());
  }

  RunReport report(ReportOptions options, const KeepGoing& keep_going) {
    options.interrupted = options.interrupted || is_cut_short_;
    RunReport report = make_report(simulation(), story(), options);
    report.shown = tables_;
    if (!may_repeat()) return report;
    UserText note = note_if_broken([&] {
      add_late_reasons(report, keep_going);
      add_fault_costs(report, keep_going);
    });
    if (!note.empty()) report.notes.push_back(std::move(note));
    return report;
  }

 private:
  /// The expectations whose causes the runs must find, and the limit of events.
  using VerdictsKey = std::pair<std::vector<std::size_t>, std::uint64_t>;
  /// The further runs for one expectation, in the order in which they are played.
  struct Study {
    Study(const WatchedRun& run, ExpectationIndex index, std::uint64_t most_events)
        : durations(run, index, most_events) {}
    std::optional<CalmRun> calm;
    DurationStudy durations;
    std::optional<RemedySearch> search;
  };

  const Simulation& simulation() const { return run_.simulation(); }
  const Story& story() const { return run_.story(); }
  bool may_repeat() const { return options_.finds_reasons && !is_cut_short_; }
  std::uint64_t most_events() const { return options_.is_brief ? kMostEventsBesides : kMostEventsAsked; }

  bool needs_reruns(ExpectationIndex index) const {
    return may_repeat() && simulation().judge().judgements()[index.value].verdict != Verdict::not_reached;
  }

  bool wants_remedies(ExpectationIndex index) const {
    return options_.finds_remedies &&
           simulation().judge().judgements()[index.value].verdict == Verdict::failed;
  }

  /// Repeats the run without each fault, and analyses it. Returns false if it was paused.
  bool begin_study(ExpectationIndex index, const KeepGoing& keep_going) {
    const std::size_t e = index.value;
    const OtherRuns& others = play_verdicts(key_of(index), keep_going);
    if (!others.is_over()) return false;
    const auto blamed = key_of(index).first.empty() ? std::nullopt : others.to_blame(e);
    const bool has_failed = simulation().judge().judgements()[e].verdict == Verdict::failed;
    const auto needed = needed_steps(simulation(), e, others);
    auto analysis = analyse(e,
                            {has_failed ? needed : std::vector<FaultId>(), blamed ? &*blamed : nullptr,
                             weighty_steps(simulation(), e, others)},
                            keep_going);
    if (!analysis) return false;
    Study& study =
        studies_.try_emplace(e, missed_deadline(simulation(), e) ? *patient_ : run_, index, most_events())
            .first->second;
    if (const auto steps = disturbing_steps(simulation(), needed);
        !steps.empty() && simulation().counters().events <= most_events())
      study.calm.emplace(simulation(), steps);
    study.durations.close_gaps(*analysis);
    analyses_[e] = std::move(*analysis);
    return true;
  }

  /// Requires that the other runs of the study are over, because they decide which lines are highlighted.
  std::vector<RemedyLadder> ladders_of(ExpectationIndex index) {
    if (!wants_remedies(index)) return {};
    const Blueprint& blueprint = simulation().blueprint();
    std::vector<LayerParameter> named = settings_of_steps(explain(index).steps, story(), blueprint);
    for (LayerParameter& timer : studies_.at(index.value).durations.settings())
      named.push_back(std::move(timer));
    return remedy_ladders(blueprint, analyses_.at(index.value).levers, named, !options_.is_brief);
  }

  VerdictsKey key_of(ExpectationIndex index) const {
    const bool is_open = std::ranges::contains(open_expectations(simulation(), story()), index.value);
    return {is_open ? std::vector{index.value} : std::vector<std::size_t>(), most_events()};
  }

  const OtherRuns& play_verdicts(const VerdictsKey& key, const KeepGoing& keep_going) {
    OtherRuns& others = verdicts_.try_emplace(key, simulation(), key.first, key.second).first->second;
    others.play(with_share(keep_going, [&] { return others.share(); }));
    return others;
  }

  bool play_without_deadlines(const KeepGoing& keep_going) {
    if (!patient_) patient_.emplace(without_deadlines(simulation().blueprint()), true, StoryLimits{});
    return patient_->play(with_share(keep_going, [&] { return patient_->share(); }));
  }

  bool can_remove(FaultId fault) const {
    const Receipt& receipt = simulation().receipts()[fault.index()];
    return may_repeat() && receipt.begun != 0 && receipt.touched() &&
           fault.index() < simulation().blueprint().steps.size();
  }

  /// The faults that may have caused a line. None if their runs would exceed the limit of events.
  std::vector<FaultId> faults_before(const MarkLine& line) const {
    std::vector<FaultId> faults;
    for (const Receipt& receipt : simulation().receipts())
      if (can_remove(receipt.fault) && receipt.first_begin <= story().marks()[line.marks.front()].time)
        faults.push_back(receipt.fault);
    if (simulation().counters().events * faults.size() > most_events()) faults.clear();
    return faults;
  }

  /// The share of these faults' runs that is done. Nothing if all are.
  std::optional<double> share_compared(const std::vector<FaultId>& faults) const {
    const auto done = std::count_if(faults.begin(), faults.end(),
                                    [&](FaultId fault) { return differences_.contains(fault); });
    if (done == std::ssize(faults)) return {};
    const bool is_playing = other_ && std::ranges::contains(faults, removed_);
    return (static_cast<double>(done) + (is_playing ? other_->share() : 0)) /
           static_cast<double>(faults.size());
  }

  /// Repeats the run without each of these faults, and keeps the differences.
  bool compare(const std::vector<FaultId>& faults, const KeepGoing& keep_going) {
    for (const FaultId fault : faults) {
      if (differences_.contains(fault)) continue;
      try {
        if (std::exchange(removed_, fault) != fault || !other_)
          other_.emplace(
              without(simulation().blueprint(), fault, simulation().receipts()[fault.index()].last_end));
        if (!other_->play(with_share(keep_going, [&] { return share_compared(faults).value_or(1); })))
          return false;
        differences_.emplace(fault, difference_between(run_, *other_, fault, options_.expectations));
      } catch (const CheckFailed&) {
        differences_.emplace(fault, RunDifference{fault});
      }
      other_.reset();
    }
    return true;
  }

  /// Adds the cost of each fault, and the faults that a failure needs.
  void add_fault_costs(RunReport& report, const KeepGoing& keep_going) {
    const std::vector<std::size_t> open = open_expectations(simulation(), story());
    // With several faults, the recorded events may lead to one that the failure does not need.
    const auto is_in_doubt = [&](const RunReport::Expected& e) {
      return simulation().receipts().size() > 1 && !e.why.empty() && !e.is_explained;
    };
    if (open.empty() && simulation().judge().measured().operations().size() == 0 &&
        std::none_of(report.expected.begin(), report.expected.end(), is_in_doubt))
      return;
    const OtherRuns& others = play_verdicts({open, kMostEventsBesides}, keep_going);
    add_other_runs(simulation(), story(), others, report);
    for (RunReport::Expected& e : report.expected)
      if (is_in_doubt(e)) e.further_causes = further_causes(e.chain, simulation(), e.number - 1, others);
  }

  /// Returns nothing if it was paused.
  std::optional<causes::Analysis> analyse(std::size_t e, causes::Confirmed confirmed,
                                          const KeepGoing& keep_going) {
    const bool is_missed = missed_deadline(simulation(), e);
    const auto play_detailed = [&] {
      return detailed_->play(with_share(keep_going, [&] { return detailed_->share(); }));
    };
    if ((is_missed && !play_without_deadlines(keep_going)) || (detailed_ && !play_detailed())) return {};
    causes::Analysis analysis = causes::analyse(simulation(), story(), e, confirmed);
    if (analysis.first_unrecorded && simulation().counters().events <= most_events()) {
      const StoryLimits limits = limits_around(*analysis.first_unrecorded, *story().graph());
      if (!detailed_ || detailed_->story().graph()->from != limits.rows_from)
        detailed_.emplace(simulation().shared_blueprint(), true, limits);
      if (!play_detailed()) return {};
      analysis = causes::analyse(detailed_->simulation(), detailed_->story(), e, confirmed);
    }
    // A state that came too late is explained by what brought it about in the end.
    if (!is_missed || !lateness(simulation(), patient_->simulation(), e)) return analysis;
    confirmed.deadline = simulation().judge().judgements()[e].witness->time;
    return analysis_of_lateness(std::move(analysis), *patient_, e, confirmed);
  }

  /// Adds the reasons that need a run without deadlines, or a larger graph.
  void add_late_reasons(RunReport& report, const KeepGoing& keep_going) {
    if (simulation().counters().events > kMostEventsBesides) return;
    for (RunReport::Expected& e : report.expected) {
      const bool is_missed = missed_deadline(simulation(), e.number - 1);
      if (e.is_explained || (!is_missed && !e.lacks_rows)) continue;
      const auto analysis = analyse(e.number - 1, {}, keep_going);
      if (!analysis) return;
      if (!analysis->chain.is_only_meanwhile) set_reason(e, *analysis);
      if (!is_missed) continue;
      e.late_by = lateness(simulation(), patient_->simulation(), e.number - 1);
      e.late = overdue_text(simulation(), patient_->simulation(), e.number - 1);
    }
  }

  ExplainerOptions options_;
  WatchedRun run_;
  bool is_cut_short_ = false;
  /// The bookmarks with tables in the order of time, and the tables of those that the run has reached.
  std::vector<const Bookmark*> stops_;
  std::vector<ShownMoment> tables_;
  /// Runs without each fault that keep only verdicts. They need no story, and are faster than `other_`.
  std::map<VerdictsKey, OtherRuns> verdicts_;
  /// The run without deadlines.
  std::optional<WatchedRun> patient_;
  /// The unfinished run without `removed_`.
  std::optional<WatchedRun> other_;
  FaultId removed_ = kNoFault;
  std::map<FaultId, RunDifference> differences_;
  std::optional<RecordCauses> search_;
  /// The run with a larger cause graph, if the first one was too small.
  std::optional<WatchedRun> detailed_;
  std::map<std::size_t, causes::Analysis> analyses_;
  std::map<std::size_t, Study> studies_;
};

Explainer::Explainer(std::shared_ptr<const Blueprint> blueprint, const ExplainerOptions& options)
    : runs_(std::make_unique<Runs>(std::move(blueprint), options)) {}
Explainer::~Explainer() = default;

void Explainer::observe(Observer& observer) { runs_->run().observe(observer); }
bool Explainer::play(const KeepGoing& keep_going) { return runs_->play(keep_going); }
void Explainer::stop() { runs_->stop(); }
bool Explainer::is_over() const { return runs_->run().is_over(); }
const Simulation& Explainer::simulation() const { return runs_->run().simulation(); }
const Story& Explainer::story() const { return runs_->run().story(); }
const std::vector<ShownMoment>& Explainer::tables() const { return runs_->tables(); }

bool Explainer::work(const WhySubject& subject, const KeepGoing& keep_going) {
  if (!play(keep_going)) return false;
  runs_->require(subject);
  return std::visit([&](const auto& one) { return runs_->work(one, keep_going); }, subject);
}

Explanation Explainer::explain(const WhySubject& subject) const {
  if (!is_over()) return {.subject = subject, .progress = 0};
  runs_->require(subject);
  Explanation answer = std::visit([&](const auto& one) { return runs_->explain(one); }, subject);
  answer.is_cut_short = runs_->is_cut_short();
  if (answer.is_cut_short)
    answer.lines.push_back({.text = say(kCutShort, time_text(simulation().now(), simulation().blueprint())),
                            .begins_paragraph = true});
  put_details_last(answer);
  return answer;
}

RunReport Explainer::report(const ReportOptions& options, const KeepGoing& keep_going) {
  if (!play(keep_going)) stop();
  return runs_->report(options, keep_going);
}

RunReport run_and_report(std::shared_ptr<const Blueprint> blueprint, const ReportOptions& options) {
  return Explainer(std::move(blueprint)).report(options);
}

}  // namespace netsplit
