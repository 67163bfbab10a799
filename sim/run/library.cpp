#include "sim/run/library.hpp"

#include <algorithm>
#include <iterator>

#include "sim/base/parse_number.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/identity.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {
namespace {

/// Remembers at which node the last thing happened.
class LastNode final : public Observer {
 public:
  void on(const Record& record) override {
    if (record.node != kNobody) node = record.node;
  }
  NodeId node = kNobody;
};

/// `found` gets the errors, the warnings and the mistakes, and must be empty.
std::shared_ptr<const Blueprint> checked_blueprint(const Json& tree, const std::string& path,
                                                   const Registry& registry, const Overrides& overrides,
                                                   const RunLimits& limits, Problems& found,
                                                   std::optional<std::uint64_t> seed) {
  auto scenario = read_despite_errors(tree, path, registry, overrides, found);
  if (!scenario) return nullptr;
  if (found.has_errors()) return check_conditions(*scenario, found), nullptr;
  if (seed) scenario->seed = *seed;
  const std::uint64_t drawn_by = scenario->seed;
  auto blueprint = make_blueprint(std::move(*scenario), drawn_by, limits, found);
  if (blueprint) found.add(model_mistakes(*blueprint));
  return blueprint;
}

}  // namespace

std::shared_ptr<const Blueprint> blueprint_of(const Json& tree, const std::string& path,
                                              const Registry& registry, const Overrides& overrides,
                                              const RunLimits& limits, Problems& problems,
                                              std::optional<std::uint64_t> seed) {
  Problems found;
  auto blueprint = checked_blueprint(tree, path, registry, overrides, limits, found, seed);
  if (found.refuse_mistakes()) blueprint = nullptr;
  problems.add(found);
  return blueprint;
}

std::shared_ptr<const Blueprint> blueprint_despite_mistakes(const Json& tree, const std::string& path,
                                                            const Registry& registry,
                                                            const Overrides& overrides,
                                                            const RunLimits& limits, Problems& problems,
                                                            std::optional<std::uint64_t> seed) {
  Problems found;
  auto blueprint = checked_blueprint(tree, path, registry, overrides, limits, found, seed);
  problems.add(found);
  std::vector<UserText> refusals;
  for (const Problem& problem : found.sorted())
    if (problem.severity == Severity::mistake) refusals.push_back(with_remedy(problem.message, problem.hint));
  if (!blueprint || refusals.empty()) return blueprint;
  const auto marked = std::make_shared<Blueprint>(*blueprint);
  marked->scenario.refusals = std::move(refusals);
  marked->limits.max_events = 0;
  return marked;
}

ScenarioFile::ScenarioFile(const std::string& path) : path_(path == "-" ? "stdin" : path) {
  try {
    const std::string file = scenario_path(path);
    if (path != "-") path_ = file;
    tree_ = read_json_file(file, problems_);
  } catch (const BadInput& error) {
    problems_.add(error.problems());
  }
}

std::shared_ptr<const Blueprint> ScenarioFile::blueprint(const Registry& registry, const Overrides& overrides,
                                                         const RunLimits& limits, Problems& problems) const {
  problems.add(problems_);
  if (!tree_) return nullptr;
  if (!problems.has_errors()) return blueprint_of(*tree_, path_, registry, overrides, limits, problems);
  // One attempt reports all errors.
  if (const auto scenario = read_despite_errors(*tree_, path_, registry, overrides, problems))
    check_conditions(*scenario, problems);
  return nullptr;
}

bool ScenarioFile::has_hash(std::uint64_t hash, const Overrides& overrides, const Scenario& scenario) const {
  return tree_ && is_hash_of(hash, *tree_, overrides, scenario);
}

ScenarioFile ScenarioFile::with_only(std::string_view variant) const {
  const auto is_other = [&](const JsonMember& member) { return member.key != variant; };
  Json tree = Json::object();
  tree.set_place(tree_->place());
  for (const JsonMember& member : tree_->members()) {
    if (member.key != "variants") {
      tree.members().push_back(member);
      continue;
    }
    Json own = Json::object();
    own.set_place(member.value.place());
    std::remove_copy_if(member.value.members().begin(), member.value.members().end(),
                        std::back_inserter(own.members()), is_other);
    tree.members().push_back({member.key, member.key_place, std::move(own)});
  }
  return ScenarioFile(path_, std::move(tree));
}

RunFailure locate_failure(const Simulation& failed, const CheckFailed& error) {
  const Blueprint& blueprint = failed.blueprint();
  const Whereabouts at = whereabouts(failed);
  const UserText says = error.says();
  RunFailure failure{at.time, at.events, std::string(at.node.view()),
                     at.seed, says.en,   std::string(at.code.view()),
                     says.es};
  if (!failure.node.empty()) return failure;
  LastNode last;
  try {
    Simulation again(failed.shared_blueprint());
    again.observe(&last);
    again.run(failure.events + 1, blueprint.end());
  } catch (const CheckFailed&) {
    if (last.node != kNobody) failure.node = blueprint.node_name(last.node);
  }
  return failure;
}

RunFailure locate_exception(const Simulation* failed, std::uint64_t seed) {
  try {
    fail_by_exception();
  } catch (const CheckFailed& error) {
    if (failed != nullptr) return locate_failure(*failed, error);
    const UserText says = error.says();
    return {{}, 0, "", seed, says.en, "", says.es};
  }
}

UserText reason_of(const RunFailure& failure) {
  const bool tells_line = failure.what.substr(0, 6) == "CHECK(";
  const std::string place = failure.code.empty() || tells_line ? "" : failure.code + ": ";
  return {place + failure.what, place + failure.says(Language::spanish)};
}

std::optional<std::uint64_t> read_fingerprint(std::string_view text) {
  std::string digits;
  for (const char c : text)
    if (c != ' ') digits += c;
  return digits.size() == 16 ? parse_number<std::uint64_t>(digits, 16) : std::nullopt;
}

}  // namespace netsplit
