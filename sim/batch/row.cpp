#include "sim/batch/row.hpp"

#include "sim/run/simulation.hpp"
#include "sim/scenario/reader.hpp"

namespace netsplit::batch {
namespace {

void judge(const Simulation& simulation, Row& row) {
  const auto& judgements = simulation.judge().judgements();
  row.as_stated = row.ending == Row::Ending::finished;
  for (const Judgement& j : judgements) {
    VerdictEntry entry{j.verdict, j.as_stated, j.points, {}};
    if (j.verdict == Verdict::held && j.took() > Duration{0}) entry.took = j.took();
    row.points += j.points;
    row.points_of += j.of;
    row.as_stated = row.as_stated && j.as_stated;
    row.verdicts.push_back(entry);
  }
  for (const Receipt& receipt : simulation.receipts()) row.idle_faults += receipt.touched() ? 0 : 1;
}

/// Curves are mostly flat: only where a column changes.
void sample(const Simulation& simulation, Row& row) {
  const Judge& judge = simulation.judge();
  const std::size_t columns = judge.plan().sample_of.size();
  for (std::size_t c = 0; c < columns; ++c) {
    std::optional<std::int64_t> before;
    for (std::size_t r = 0; r < judge.sample_rows(); ++r) {
      const SampledValue sampled = judge.sample(r, c);
      std::optional<std::int64_t> value;
      if (sampled.known) value = sampled.value;
      if (r > 0 && value == before) continue;
      row.samples.push_back({static_cast<std::uint32_t>(c),
                             SimTime{judge.plan().sample_every * static_cast<std::int64_t>(r)}, value});
      before = value;
    }
  }
}

}  // namespace

Row broken_row(std::uint64_t id, RunFailure failure) {
  const UserText reason = reason_of(failure);
  failure.what = reason.en;
  failure.spanish = reason.es;
  Row row;
  row.id = id;
  row.ending = Row::Ending::check_failed;
  row.events = failure.events;
  row.ended = failure.time;
  row.failure = std::move(failure);
  return row;
}

void RowMaker::turn_to(std::uint64_t configuration) {
  if (configuration == configuration_) return;
  configuration_ = configuration;
  sources_.clear();
  before_ = nullptr;
  const Configuration& c = prepared_.configurations[configuration];
  Problems ignored;  // it was read before
  scenario_ = read_scenario(with_one_variant(prepared_.scenarios[c.scenario].tree, c.overrides.variant),
                            prepared_.plan.scenarios[c.scenario].path, registry_, c.overrides, ignored);
}

void RowMaker::measure_run(const Simulation& simulation, Row& row) {
  if (sources_.empty()) {
    std::vector<MeasureSource> offered = measure_sources(simulation.blueprint(), prepared_.plan.measures);
    offered.push_back(false_suspicions_source());
    for (MeasureSource& source : offered) {
      const auto known = prepared_.measure_by_name.find(source.entry.name);
      if (known != prepared_.measure_by_name.end()) sources_.emplace_back(known->second, std::move(source));
    }
  }
  for (const auto& [id, source] : sources_) {
    const auto value = measure(source, simulation);
    const bool is_usual = prepared_.measures[id].is_zero_if_absent ? value == std::int64_t{0} : !value;
    if (!is_usual) row.values.emplace_back(id, value);
  }
}

Row RowMaker::make(std::uint64_t id) {
  turn_to(id / prepared_.plan.seeds.count());
  return run(id, prepared_.seed_of(id), [](Simulation& simulation) { simulation.run(); });
}

Row RowMaker::make(Scenario scenario, std::uint64_t seed, const Driver& drive) {
  configuration_ = ~std::uint64_t{0};
  sources_.clear();
  before_ = nullptr;
  scenario_ = std::move(scenario);
  return run(0, seed, drive);
}

Row RowMaker::make(Simulation& simulation, const Driver& drive) {
  configuration_ = ~std::uint64_t{0};
  sources_.clear();
  return finish(0, simulation, drive);
}

Row RowMaker::run(std::uint64_t id, std::uint64_t seed, const Driver& drive) {
  Problems problems;
  std::shared_ptr<const Blueprint> blueprint;
  if (scenario_) {
    Scenario scenario = *scenario_;
    scenario.seed = seed;
    blueprint = make_blueprint(std::move(scenario), seed, prepared_.plan.limits, problems, before_.get());
    if (blueprint) before_ = blueprint;
  }
  if (!blueprint) {
    Row row;
    row.id = id;
    row.ending = Row::Ending::not_made;
    row.failure = RunFailure{{}, 0, "", seed, problems.to_text(Language::english)};
    return row;
  }
  try {
    Simulation simulation(std::move(blueprint));
    return finish(id, simulation, drive);
  } catch (...) {
    return broken_row(id, locate_exception(nullptr, seed));
  }
}

Row RowMaker::finish(std::uint64_t id, Simulation& simulation, const Driver& drive) {
  Row row;
  row.id = id;
  try {
    drive(simulation);
    if (simulation.state() == Simulation::State::out_of_events) row.ending = Row::Ending::out_of_events;
    if (simulation.state() != Simulation::State::finished) simulation.finish();
    row.fingerprint = simulation.fingerprint();
    row.events = simulation.counters().events;
    row.ended = simulation.now();
    judge(simulation, row);
    sample(simulation, row);
    measure_run(simulation, row);
  } catch (...) {
    return broken_row(id, locate_exception(&simulation, simulation.blueprint().seed));
  }
  return row;
}

}  // namespace netsplit::batch
