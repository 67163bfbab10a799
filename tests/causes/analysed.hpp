#pragma once
// A finished run with the causes of its first expectation.

#include <functional>
#include <map>
#include <string>
#include <utility>

#include "sim/causes/analysis.hpp"
#include "sim/story/story.hpp"
#include "tests/support/run_text.hpp"

namespace netsplit::test {

class Analysed : private Observer, private causes::Listener {
 public:
  using NoteTest = std::function<bool(const causes::Note&)>;

  /// The story does not get the notes that `is_hidden` selects.
  explicit Analysed(const std::string& scenario, const StoryLimits& limits = {}, NoteTest is_hidden = {})
      : simulation(simulation_from(scenario)), story(simulation, limits), is_hidden_(std::move(is_hidden)) {
    simulation.observe(this);
    simulation.run();
    simulation.observe(nullptr);
    story.settle();
    analysis = causes::analyse(simulation, story, 0);
  }

  const Judgement& judgement() const { return simulation.judge().judgements().front(); }
  bool has_failed() const { return judgement().verdict == Verdict::failed; }
  /// The first number that the expectation read.
  std::int64_t value() const { return judgement().witness->readings.at(0).value.value().number; }

  Simulation simulation;
  Story story;
  causes::Analysis analysis;
  /// The time of each record, as the trace has it.
  std::map<std::pair<RecordKind, EventId>, SimTime> traced;

 private:
  void on(const Record& record) override {
    traced.emplace(std::pair(record.kind, record.event), record.time);
    story.on(record);
  }
  bool asks_since_when() const override { return true; }
  causes::Listener* listener() override { return this; }
  void on(const causes::Note& note) override {
    if (!is_hidden_ || !is_hidden_(note)) recorder_->on(note);
  }
  causes::RowId current_row() const override { return recorder_->current_row(); }

  NoteTest is_hidden_;
  causes::Listener* recorder_ = story.listener();
};

}  // namespace netsplit::test
