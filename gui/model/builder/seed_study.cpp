#include "gui/model/builder/seed_study.hpp"

#include <algorithm>
#include <utility>

#include "gui/model/edit/setup.hpp"
#include "sim/base/bytes.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kStudyLimits{"give 1 to {0} values, separated by commas, and 2 to {1} seeds",
                            "indique de 1 a {0} valores, separados por comas, y de 2 a {1} semillas"};
constexpr Text kStudyRefused{"with the value {0}: {1}", "con el valor {0}: {1}"};
constexpr Text kStudyUnfinished{"the run has too many events", "la ejecución tiene demasiados eventos"};
constexpr Text kStudyFailed{"failed requests", "peticiones fallidas"},
    kStudyWaiting{"requests that still wait", "peticiones que siguen sin respuesta"},
    kStudyEndsIn{"runs that end with: {}", "ejecuciones que acaban con: {}"},
    kStudyUnmet{"runs with a failed or untested expectation",
                "ejecuciones con alguna expectativa incumplida o sin probar"},
    kStudyOnlyOk{"successful requests only", "solo las peticiones con éxito"};

std::shared_ptr<const Blueprint> study_blueprint(const Draft& draft, const std::string& value,
                                                 std::uint64_t seed) {
  Problems problems;
  auto blueprint = draft.with({.seed = seed}).blueprint(problems);
  if (!blueprint) throw BadInput("--values", say(kStudyRefused, shown(value), first_reason(problems)));
  if (const auto& refusals = blueprint->scenario.refusals; !refusals.empty())
    throw BadInput("--values", say(kStudyRefused, shown(value), refusals.front()));
  return blueprint;
}

/// Visits the members of a figure that travel between workers.
void each_part(auto& figure, const auto& visit) {
  visit(figure.column.name);
  visit(figure.column.title.en);
  visit(figure.column.title.es);
  visit(figure.column.kind);
  visit(figure.column.unit);
  visit(figure.value);
}

}  // namespace

SeedStudy::SeedStudy(const Draft& draft, const Field& setting, std::vector<std::string> values,
                     std::size_t seeds)
    : setting_(setting.label), values_(std::move(values)), seeds_(seeds) {
  if (values_.empty() || values_.size() > kMostStudyValues || seeds < 2 || seeds > kMostStudySeeds)
    throw BadInput("--values", say(kStudyLimits, kMostStudyValues, kMostStudySeeds));
  for (const std::string& value : values_) {
    drafts_.emplace_back(draft).edit([&](Json& tree) { setting.write(tree, value); });
    study_blueprint(drafts_.back(), value, 1);
  }
}

std::vector<SeedStudy::Figure> SeedStudy::figures_of(const Simulation& run) {
  using Kind = StudyColumn::Kind;
  const RunEnding ending = netsplit::ending_of(run);
  std::vector<Figure> figures;
  const auto add = [&](const RunEnding::Amount& amount, Kind kind) {
    const batch::MeasureEntry& entry = ending.entry(amount);
    const UserText remark =
        entry.meaning.role == MetricRole::response_time && !entry.meaning.may_lack_answer()
            ? say(kStudyOnlyOk)
            : UserText{};
    figures.push_back({{entry.name,
                        with_remark(entry.meaning.kind == batch::MeasureKind::state_time ? plain_name(entry)
                                                                                         : heading_of(entry),
                                    remark),
                        kind, entry.unit},
                       static_cast<double>(amount.value)});
  };
  for (const RunEnding::Amount& harm : ending.harms) add(harm, Kind::harm);
  for (const RunEnding::Amount& anomaly : ending.anomalies)
    if (anomaly.value > 0) add(anomaly, Kind::harm);
  if (ending.requests.ended() > 0)
    figures.push_back({{"failed", say(kStudyFailed), Kind::failures}, ending.requests.failed_share()});
  if (ending.requests.waiting > 0)
    figures.push_back({{"waiting", say(kStudyWaiting), Kind::other, Unit::none},
                       static_cast<double>(ending.requests.waiting)});
  if (ending.main && ending.main->value)
    add({ending.main->measure, ending.main->is_only_start ? 0 : *ending.main->value}, Kind::main);
  if (ending.main) {
    const auto sources = ending_sources(run.blueprint());
    const batch::MeasureSource& main = sources[ending.main->measure];
    for (std::uint32_t m = 0; m < sources.size() && main.entry.meaning.role == MetricRole::response_time; ++m)
      if (sources[m].kind == main.kind && sources[m].of == main.of && sources[m].statistic == Statistic::mean)
        if (const auto mean = batch::measure(sources[m], run)) add({m, *mean}, Kind::main);
  }
  for (const auto& amount : {ending.outage, ending.killed_members})
    if (amount) add(*amount, Kind::other);
  for (const RunEnding::Amount& state : ending.bad_states)
    figures.push_back({{ending.entry(state).name, say(kStudyEndsIn, plain_name(ending.entry(state)))}, 1});
  const auto& stated = run.blueprint().scenario.expectations;
  if (const bool fails =
          !failed_expectations(run, stated.size()).empty() || untested_expectations(run, stated.size()) > 0;
      fails || !std::ranges::all_of(stated, &ExpectationSpec::is_invariant))
    figures.push_back({{"unmet", say(kStudyUnmet)}, fails ? 1.0 : 0.0});
  return figures;
}

std::string SeedStudy::run(std::size_t number) const {
  INVARIANT(number < total(), "a study has a run for each value and seed");
  const std::size_t row = number % values_.size();
  Simulation simulation(study_blueprint(drafts_[row], values_[row], 1 + number / values_.size()));
  if (simulation.run() != Simulation::State::finished)
    throw BadInput("--values", say(kStudyRefused, shown(values_[row]), say(kStudyUnfinished)));
  const std::vector<Figure> figures = figures_of(simulation);
  ByteWriter bytes;
  bytes.put(figures.size());
  for (const Figure& figure : figures) each_part(figure, [&](const auto& part) { bytes.put(part); });
  return bytes.take();
}

void SeedStudy::take(std::string_view figures) {
  INVARIANT(done() < total(), "a study takes each run once");
  ByteReader bytes(figures);
  std::size_t count = 0;
  bytes.get(count);
  for (Figure& figure : runs_.emplace_back(count)) each_part(figure, [&](auto& part) { bytes.get(part); });
}

std::vector<StudyColumn> SeedStudy::columns() const {
  const std::size_t rows = values_.size(), complete = done() - done() % rows;
  std::vector<StudyColumn> all;
  for (std::size_t run = 0; run < complete; ++run)
    for (const Figure& figure : runs_[run])
      if (!std::ranges::contains(all, figure.column.name, &StudyColumn::name)) all.push_back(figure.column);
  for (StudyColumn& column : all) {
    column.samples.resize(rows);
    // An ending lists a harm only if there is one. The other two kinds can be unknown.
    const bool is_zero_if_absent =
        column.kind == StudyColumn::Kind::harm || column.kind == StudyColumn::Kind::other;
    for (std::size_t run = 0; run < complete; ++run) {
      const auto found =
          std::ranges::find_if(runs_[run], [&](const Figure& one) { return one.column.name == column.name; });
      if (found != runs_[run].end()) column.samples[run % rows].push_back(found->value);
      else if (is_zero_if_absent) column.samples[run % rows].push_back(0);
    }
  }
  const auto place = [](const StudyColumn& column) {
    const bool is_flat =
        std::ranges::count(column.samples, column.samples.front()) == std::ssize(column.samples);
    return std::pair(is_flat && column.kind != StudyColumn::Kind::harm, column.kind);
  };
  std::stable_sort(all.begin(), all.end(), [&](const auto& a, const auto& b) { return place(a) < place(b); });
  return all;
}

}  // namespace netsplit::gui::builder
