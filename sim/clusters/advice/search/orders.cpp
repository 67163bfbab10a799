#include "sim/clusters/advice/search/orders.hpp"

#include <algorithm>
#include <memory>
#include <numeric>
#include <optional>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/clusters/advice/search/early_end.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/run/shared_start.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/reader.hpp"

namespace netsplit::advice {
namespace {

/// The steps that form the cluster. They stand before the trial's own.
std::size_t forming_steps(const Json& scenario, const Trial& trial) {
  const Json* const timeline = scenario.find("timeline");
  if (timeline == nullptr || !timeline->is_array()) return 0;
  const auto& steps = timeline->items();
  const auto own = std::ranges::find_if(steps, [&](const Json& step) {
    const Json* const name = step.find("name");
    return name != nullptr && *name == Json(trial.step);
  });
  return own == steps.end() ? 0 : static_cast<std::size_t>(own - steps.begin());
}

/// Makes the rows of one order. A simulation runs with one setting, and consults the strategies of the
/// others. Those that decide differently get a later simulation.
class OrderRunner {
 public:
  OrderRunner(const RunOrder& order, const batch::Prepared& prepared, const Study& study,
              const Registry& registry)
      : seed_(order.seed),
        prepared_(prepared),
        study_(study),
        registry_(registry),
        maker_(prepared, registry),
        result_{std::vector<batch::Row>(order.rows())} {
    std::size_t first_row = 0;
    for (const TrialOrder& one : order.trials) {
      trials_.push_back({&one, first_row, std::vector<std::size_t>(one.settings.size())});
      std::iota(trials_.back().open.begin(), trials_.back().open.end(), std::size_t{0});
      first_row += one.settings.size();
    }
  }

  RunResult run() {
    for (OpenTrial& trial : trials_)
      while (!trial.open.empty())
        if (std::optional<Chain> chain = chain_from(trial)) simulate(*chain);
    return std::move(result_);
  }

 private:
  struct OpenTrial {
    const TrialOrder* order;
    std::size_t first_row;
    /// The positions of the settings without a row. The last one runs next.
    std::vector<std::size_t> open;
  };
  struct Run {
    OpenTrial* trial;
    std::shared_ptr<const Blueprint> blueprint;
    std::optional<SimTime> last_step;
    /// The run may be copied before this time.
    SimTime calm_until;
  };
  /// Runs that begin as copies of each other, the shortest calm start first.
  struct Chain {
    /// Its strategy consults the rivals. The protocols of all runs are copies of its own.
    std::shared_ptr<const Blueprint> first;
    std::size_t shared_steps;
    /// By open setting but the last: whether it has decided like that one.
    std::shared_ptr<std::vector<bool>> agrees;
    std::vector<Run> runs;
  };

  const Json& tree_of(const OpenTrial& trial) const {
    return prepared_.scenarios[trial.order->trial.index()].tree;
  }

  void close(OpenTrial& trial, std::size_t setting, const batch::Row& row) {
    result_.rows[trial.first_row + setting] = row;
    std::erase(trial.open, setting);
  }
  void refuse(OpenTrial& trial, std::size_t setting, const Problems& problems) {
    close(trial, setting, batch::broken_row(0, {{}, 0, "", seed_, problems.to_text(Language::english)}));
  }

  /// If the setting is refused, it gets a broken row.
  std::optional<Scenario> read(OpenTrial& trial, std::size_t setting) {
    Problems problems;
    auto scenario = read_scenario(tree_of(trial), prepared_.plan.scenarios[trial.order->trial.index()].path,
                                  registry_, {seed_, trial.order->settings[setting], ""}, problems);
    if (!scenario) refuse(trial, setting, problems);
    return scenario;
  }

  /// Requires the scenario of the trial's last open setting. If it is refused, it gets a broken row.
  std::optional<Run> plan_run(OpenTrial& trial, Scenario scenario, std::size_t shared_steps) {
    std::optional<SimTime> last_step;
    if (!trial.order->is_whole)
      last_step = last_step_of(scenario, study_.fault_of(trial.order->trial), rules_of(study_));
    Problems problems;
    auto blueprint = make_blueprint(std::move(scenario), seed_, prepared_.plan.limits, problems);
    if (!blueprint) {
      refuse(trial, trial.open.back(), problems);
      return {};
    }
    const SimTime calm =
        std::min(end_of_shared_start(*blueprint, shared_steps), last_step.value_or(kForever));
    return Run{&trial, std::move(blueprint), last_step, calm};
  }

  /// Collects the trials that have the same open settings as `head`. Nothing if one of its own is refused.
  std::optional<Chain> chain_from(OpenTrial& head) {
    std::vector<Scenario> scenarios;
    for (const std::size_t setting : head.open) {
      std::optional<Scenario> scenario = read(head, setting);
      if (!scenario) return {};
      scenarios.push_back(std::move(*scenario));
    }
    const std::size_t shared_steps = forming_steps(tree_of(head), study_.trials[head.order->trial]);
    auto agrees =
        subject_of(study_.system).consult(scenarios.back(), {scenarios.data(), scenarios.size() - 1}, seed_);
    const std::optional<Run> own = plan_run(head, std::move(scenarios.back()), shared_steps);
    if (!own) return {};
    Chain chain{own->blueprint, shared_steps, std::move(agrees), {*own}};
    for (OpenTrial& other : trials_) {
      if (&other == &head || other.open != head.open) continue;
      std::optional<Scenario> scenario = read(other, other.open.back());
      const auto run = scenario ? plan_run(other, std::move(*scenario), shared_steps) : std::nullopt;
      if (run && can_share_start(*chain.first, *run->blueprint, shared_steps)) chain.runs.push_back(*run);
    }
    std::stable_sort(chain.runs.begin(), chain.runs.end(),
                     [](const Run& a, const Run& b) { return a.calm_until < b.calm_until; });
    return chain;
  }

  /// Gives at least one setting its row. If a run breaks off in its calm start, the later ones stay open.
  void simulate(const Chain& chain) {
    std::unique_ptr<Simulation> next;
    try {
      next = std::make_unique<Simulation>(chain.first);
    } catch (...) {
      OpenTrial& trial = *chain.runs.front().trial;
      return close(trial, trial.open.back(), batch::broken_row(0, locate_exception(nullptr, seed_)));
    }
    const Duration quiet = subject_of(study_.system).quiet_time(*chain.first);
    std::vector<bool> agreed = *chain.agrees;
    for (const Run& run : chain.runs) {
      const std::unique_ptr<Simulation> simulation = std::exchange(next, nullptr);
      if (!simulation) return;
      *chain.agrees = agreed;
      const batch::Row row = maker_.make(*simulation, [&](Simulation& own) {
        if (own.shared_blueprint() != run.blueprint) own.continue_as(run.blueprint, chain.shared_steps);
        if (&run != &chain.runs.back()) {
          if (run.calm_until > kStart) own.run(~std::uint64_t{0}, run.calm_until - Duration{1});
          next = std::make_unique<Simulation>(own);
          agreed = *chain.agrees;
        }
        if (!run.last_step) own.run();
        else run_until_rest(own, *run.last_step, quiet);
      });
      take(*run.trial, row, *chain.agrees);
    }
  }

  void take(OpenTrial& trial, const batch::Row& row, const std::vector<bool>& agrees) {
    INVARIANT(agrees.size() + 1 == trial.open.size(), "a run has consulted all other open settings");
    ++result_.simulations;
    result_.events += row.events;
    const std::vector<std::size_t> open = trial.open;
    for (std::size_t s = 0; s < open.size(); ++s)
      if (s == agrees.size() || agrees[s]) close(trial, open[s], row);
  }

  std::uint64_t seed_;
  const batch::Prepared& prepared_;
  const Study& study_;
  const Registry& registry_;
  batch::RowMaker maker_;
  RunResult result_;
  std::vector<OpenTrial> trials_;
};

}  // namespace

std::size_t RunOrder::rows() const {
  std::size_t sum = 0;
  for (const TrialOrder& one : trials) sum += one.settings.size();
  return sum;
}

bool RunResult::has_finished() const {
  return std::ranges::count(rows, batch::Row::Ending::finished, &batch::Row::ending) == std::ssize(rows);
}

std::string calm_start_of(const Json& scenario, const Trial& trial) {
  Json start = Json::object();
  for (const JsonMember& member : scenario.members())
    if (member.key != "name" && member.key != "title" && member.key != "about" && member.key != "length")
      start.add(member.key, member.value);
  if (const Json* const timeline = scenario.find("timeline"); timeline != nullptr && timeline->is_array())
    start["timeline"].items().resize(forming_steps(scenario, trial));
  return to_json_text(start);
}

RunResult carry_out(const RunOrder& order, const batch::Prepared& prepared, const Study& study,
                    const Registry& registry) {
  return OrderRunner(order, prepared, study, registry).run();
}

}  // namespace netsplit::advice
