#include "sim/hunt/single_steps.hpp"

#include "sim/hunt/edit/node_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/verbs.hpp"

#include <algorithm>

namespace netsplit::hunt {
namespace {

/// A step that acts more often stays as it is.
constexpr std::size_t kMostSingleSteps = 5000;

struct StepLog final : Observer {
  void on(const Record& record) override {
    if (record.kind == RecordKind::fault_begins || record.kind == RecordKind::crashed ||
        record.kind == RecordKind::restarted)
      records.push_back(record);
  }
  std::vector<Record> records;
};

Json crash_of_churn(const Record& crash, const StepLog& log, const Json& churn, const Blueprint& blueprint) {
  Json step = Json::object();
  step.add("at", text_of_time(crash.time - kStart)).add("crash", blueprint.node_name(crash.node));
  const Record* const end = log.records.data() + log.records.size();
  const Record* const back = std::find_if(&crash, end, [&](const Record& later) {
    return later.kind == RecordKind::restarted && later.node == crash.node;
  });
  if (back != end) step.add("for", text_of_time(std::max(back->time - crash.time, Duration{1})));
  if (const Json* disk = churn.find("disk")) step.add("disk", *disk);
  return step;
}

/// Nothing if that occurrence found no node.
std::optional<Json> occurrence_of(const Record& begin, const Json& written, const Blueprint& blueprint) {
  const Step& read = blueprint.step(begin.fault);
  // A step with a time precedes the events of its instant, but this one followed one of them.
  const bool follows_event = read.moment.kind == Moment::Kind::after_mark &&
                             blueprint.steps[begin.fault.index()].delay == Duration{0};
  Json step = Json::object(), details = written;
  step.add("at", text_of_time(begin.time - kStart + Duration{follows_event ? 1 : 0}));
  for (const std::string_view key : {"at", "after", "every", "times", "draw", "name"}) drop(details, key);
  if (!has_own_key(read.verb, "delay")) drop(details, "delay");
  for (const JsonMember& member : details.members()) step.add(member.key, member.value);

  auto sides = named_sides(begin.fault, static_cast<std::uint32_t>(begin.a), blueprint);
  if (!sides || sides->empty()) return step;
  if (const auto* const command = std::get_if<verbs::Do>(&read.verb)) {
    for (std::size_t i = 0; i < command->arguments.size(); ++i) {
      if ((*sides)[i + 1].empty()) return {};
      step.add(command->arguments[i].name, text_of_nodes((*sides)[i + 1], blueprint.scenario));
    }
    sides->resize(1);
  }
  const auto target = text_of_sides(read, *sides, blueprint.scenario);
  if (!target) return {};
  return step.add(std::string(key_of_target(read)), *target);
}

Json singles_of(const Step& read, const Json& written, const StepLog& log, const Simulation& run) {
  if (!is_compound(read)) return Json::array({written});
  const SimTime verdict = run.judge().judgements().front().decided.value_or(kForever);
  const bool is_churn = effect_of(read.verb) == VerbEffect::churns_nodes;
  Json singles = Json::array();
  for (const Record& record : log.records) {
    if (record.fault != read.id || record.time > verdict ||
        record.kind != (is_churn ? RecordKind::crashed : RecordKind::fault_begins))
      continue;
    if (is_churn) singles.push(crash_of_churn(record, log, written, run.blueprint()));
    else if (auto step = occurrence_of(record, written, run.blueprint())) singles.push(std::move(*step));
    if (singles.items().size() > kMostSingleSteps) return Json::array({written});
  }
  // The expectation or another step may name it.
  if (read.named && !singles.items().empty()) singles.items().front().add("name", read.name);
  return singles;
}

}  // namespace

bool is_compound(const Step& step) {
  return step.every || effect_of(step.verb) == VerbEffect::churns_nodes || selects_by_state(step.verb) ||
         step.moment.until != Duration::max();
}

std::optional<Json> single_steps(const Candidate& candidate, const Trials& trials) {
  StepLog log;
  return trials.inspect(candidate, &log, [&](const Simulation& run) {
    Json all = Json::array();
    for (const Step& step : run.blueprint().scenario.timeline)
      all.push(singles_of(step, timeline_of(candidate.tree)->items()[step.id.index()], log, run));
    return all;
  });
}

}  // namespace netsplit::hunt
