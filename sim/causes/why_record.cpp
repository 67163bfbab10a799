#include "sim/causes/why_record.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/causes/path_text.hpp"
#include "sim/causes/silence_text.hpp"
#include "sim/run/run_briefly.hpp"
#include "sim/story/cause_recorder.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kMessageArrived{"The message arrived at {}.", "El mensaje llegó a los {}."};
constexpr Text kMessageNeverArrived{"The message did not arrive: it was {}.", "El mensaje no llegó: {}."};
constexpr Text kMessageHeld{"The message was {}.", "El mensaje {}."};
constexpr Text kMessageInTransit{"The message was still in transit at the end of the run.",
                                 "El mensaje seguía en camino al terminar la ejecución."};
constexpr Text kNoEarlierCause{"No earlier cause is recorded.", "No hay registrada ninguna causa anterior."};

/// The time from which a graph has about RecordTrail::kMostRecords rows up to the record.
SimTime first_time_kept(const Simulation& simulation, SimTime wanted) {
  constexpr std::uint64_t kRowsOfEvent = 3;
  const auto parts =
      static_cast<std::int64_t>(1 + kRowsOfEvent * simulation.counters().events / RecordTrail::kMostRecords);
  return wanted - std::min(wanted - kStart, (simulation.now() - kStart) / parts);
}

UserText outcome_of_message(const SentMessage& message, const Story& story, const Blueprint& blueprint) {
  using Fate = SentMessage::Fate;
  if (message.fate == Fate::under_way) return say(kMessageInTransit);
  if (message.fate == Fate::delivered) return say(kMessageArrived, time_text(message.ended, blueprint));
  return say(message.fate == Fate::dropped ? kMessageNeverArrived : kMessageHeld,
             fate_of(message, story, blueprint));
}

/// What became of the missing messages. Empty unless the node marked something because of them.
WhyChain why_missing(const Record& missing, const Simulation& simulation, const Story& story) {
  for (const std::uint32_t position : story.marks_of(missing.cause)) {
    const ToldMark& mark = story.marks()[position];
    if (mark.node != missing.node || !mark.reason.absence || mark.reason.absence->silent != missing.other)
      continue;
    WhyChain chain = why_mark(simulation, story, position);
    chain.steps.front() = {
        .sentence = silence_account(*mark.reason.absence, story, simulation.blueprint()).what,
        .time = mark.time};
    chain.steps.front().event = chain.steps.front().sentence;
    return chain;
  }
  return {};
}

}  // namespace

WhyChain why_stopped(const Simulation& simulation, const Story& story, const Trouble& trouble, SimTime at) {
  WhyChain chain = why_trouble(simulation, story, trouble, at);
  const FaultId fault = chain.steps.front().fault;
  const std::vector<std::uint32_t> marks = story.marks_of(trouble.event);
  if (fault != kNoFault) {
    const SimTime begin = story.span_of(fault, chain.steps.front().time).first;
    const UserText begins = fault_begins(fault, simulation.blueprint(), story.occurrence_of(fault, begin));
    chain.steps.push_back({.sentence = begins, .brief = begins, .time = begin, .event = begins});
  } else if (trouble.kind == Trouble::Kind::exited && !marks.empty()) {
    const WhyChain exit = why_mark(simulation, story, marks.back());
    chain.steps.append_range(exit.steps);
  }
  return chain;
}

class RecordCauses::Repetition final : public Observer, private causes::Listener {
 public:
  Repetition(const Simulation& original, const Story& story, const Record& wanted)
      : original_(original),
        story_(story),
        wanted_(wanted),
        simulation_(original.shared_blueprint()),
        recorder_(simulation_, first_time_kept(original, wanted.time), 4 * RecordTrail::kMostRecords) {
    simulation_.observe(this);
  }

  bool is_about(const Record& record) const {
    const auto identity = [](const Record& r) {
      return std::tie(r.time, r.kind, r.event, r.cause, r.node, r.other, r.layer, r.index, r.about, r.a, r.b);
    };
    return identity(record) == identity(wanted_);
  }

  std::optional<double> progress() const {
    if (is_over_) return {};
    return static_cast<double>(ns(simulation_.now())) / static_cast<double>(ns(wanted_.time) + 1);
  }

  void play_briefly() {
    constexpr std::uint64_t kEventsPerSlice = 4096;
    try {
      const SimTime end = std::min(wanted_.time + Duration{1}, simulation_.blueprint().end());
      is_over_ = run_briefly(simulation_, kEventsPerSlice, end) != Simulation::State::running ||
                 simulation_.now() > wanted_.time;
    } catch (const CheckFailed&) {
      // The first run has ended in the same way.
      is_over_ = true;
    }
  }

  WhyChain chain() const {
    if (text_.empty()) return {};
    WhyChain chain =
        wanted_.kind == RecordKind::missing ? why_missing(wanted_, original_, story_) : WhyChain{};
    if (chain.steps.empty()) add_path(chain);
    chain.steps.insert(chain.steps.begin(),
                       {.sentence = text_, .brief = text_, .time = wanted_.time, .event = text_});
    chain.what = {};
    if (chain.steps.size() == 1) chain.besides = say(kNoEarlierCause);
    if (const SentMessage* const sent = story_.messages().find(wanted_.event);
        sent != nullptr && wanted_.kind == RecordKind::sent)
      chain.besides = joined(outcome_of_message(*sent, story_, original_.blueprint()), " ", chain.besides);
    return chain;
  }

 private:
  void add_path(WhyChain& chain) const {
    causes::Walker walker(original_, story_, recorder_.graph());
    causes::Cause cause = row_ == causes::kNoRow
                              ? causes::Cause{}
                              : walker.history_of(row_, story_.position_of(wanted_.behind));
    // The record has its own sentence. That of a lost message's row adds the fate.
    std::erase_if(cause.stages, [&](const causes::Stage& stage) {
      return stage.span.row == row_ && walker.at(row_).record == wanted_.kind &&
             wanted_.kind != RecordKind::dropped;
    });
    std::vector<FaultId> steps;
    if (cause.end != causes::Cause::End::mark) add_fault(steps, cause.fault);
    if (wanted_.kind != RecordKind::sent) add_fault(steps, wanted_.fault);
    const auto events = causes::PathText(original_, story_, walker).events(cause, steps, wanted_.time);
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
      if (event->time > wanted_.time) continue;
      chain.steps.push_back(
          {.sentence = event->text, .brief = event->text, .time = event->time, .event = event->text});
      for (const UserText& remark : event->remarks) chain.steps.push_back({.sentence = remark});
    }
  }

  void on(const Record& record) override {
    const causes::RowId before = recorder_.graph().rows.size();
    recorder_.on(record, record.kind == RecordKind::mark ? marks_++ : marks_);
    if (!text_.empty() || !is_about(record)) return;
    text_ = record_text(record, BlueprintNames(original_.shared_blueprint()));
    const bool is_in_handler = record.kind == RecordKind::indication || record.kind == RecordKind::request;
    row_ = recorder_.graph().rows.size() > before ? recorder_.graph().rows.size() - 1
           : is_in_handler                        ? recorder_.current_row()
                                                  : recorder_.graph().row_of(record.event);
  }
  causes::Listener* listener() override { return this; }
  void on(const causes::Note& note) override { recorder_.on(note); }
  causes::RowId current_row() const override { return recorder_.current_row(); }

  const Simulation& original_;
  const Story& story_;
  Record wanted_;
  Simulation simulation_;
  causes::Recorder recorder_;
  std::uint32_t marks_ = 0;
  /// The wanted record, once the run has reached it.
  UserText text_;
  causes::RowId row_ = causes::kNoRow;
  bool is_over_ = false;
};

RecordCauses::RecordCauses(const Simulation& simulation, const Story& story, const Record& wanted)
    : run_(std::make_unique<Repetition>(simulation, story, wanted)) {}
RecordCauses::~RecordCauses() = default;

bool RecordCauses::play(const std::function<bool()>& keep_going) {
  while (progress()) {
    if (keep_going && !keep_going()) return false;
    run_->play_briefly();
  }
  return true;
}

std::optional<double> RecordCauses::progress() const { return run_->progress(); }
bool RecordCauses::is_about(const Record& record) const { return run_->is_about(record); }
WhyChain RecordCauses::chain() const { return run_->chain(); }

RecordTrail::RecordTrail(const Simulation& simulation, const Story& story, RecordTest matches)
    : simulation_(simulation), story_(story), matches_(std::move(matches)) {}

void RecordTrail::on(const Record& record) {
  if (found_ || !matches_(record)) return;
  found_ = record;
  found_->body = nullptr;
  found_->because = nullptr;
}

WhyChain RecordTrail::chain() const {
  RecordCauses causes(simulation_, story_, *found_);
  causes.play();
  return causes.chain();
}

}  // namespace netsplit
