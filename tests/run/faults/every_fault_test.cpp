// Runs every shipped protocol under every verb of the timeline. No run may end in a failed CHECK.

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>

#include "sim/base/fingerprint.hpp"
#include "sim/run/library.hpp"
#include "sim/run/replay_line.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/scenario/verbs.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/sweep.hpp"

namespace every_fault_test {

using namespace netsplit;

/// {a} and {b} are two nodes. `alter` and `forge` are missing, because they change a field
/// (docs/reference/limits.md).
constexpr const char* kSteps[] = {
    R"("split": "{a} | rest", "for": "{time}")",
    R"("split": "{a} | rest", "in-flight": "hold", "for": "{time}")",
    R"("cut": "{a} -> rest", "for": "{time}")",
    R"("split": "{a} | rest", "how": "reject", "for": "{time}")",
    R"("cut": "{a} -> rest", "how": "reject", "for": "{time}")",
    R"("reset": "all")",
    R"("reset": "{a} -> rest")",
    R"("crash": "{a}", "for": "{time}")",
    R"("crash": "{a}", "identity": "new", "for": "{time}")",
    R"("crash": "{a}, {b}", "how": "process", "for": "{time}")",
    R"("crash": "{a}", "disk": "lost", "for": "{time}")",
    R"("crash": "all", "for": "{time}")",
    R"("pause": "{a}", "for": "{time}")",
    R"("skew": "{a}", "drift": "20%", "step": "-{time}")",
    R"("skew": "{a}", "drift": "-20%", "step": "{time}")",
    R"("slow": "{a}", "factor": 50, "for": "{time}")",
    R"("degrade": "all", "loss": "20%", "duplicate": "20%", "extra-delay": {{"uniform": ["0s", "{time}"]}})",
    R"("hold": "{a} -> rest", "for": "{time}")",
    R"("intrude": "replay", "by": "{a}", "on": "all", "chance": "20%", "lag": {{"uniform": ["0s", "{time}"]}})",
    R"("intrude": "replay", "by": "{a}", "on": "all", "chance": "20%")",
    R"("leave": "{a}", "for": "{time}")",
    R"("move": "{a}", "away": "{time}")",
    R"("resize": "{a}", "to": "{size}", "away": "{time}")",
    R"("churn": "{a}, {b}", "up": {{"exponential": {{"mean": "{time}"}}}}, "down": "{time}")",
    R"("weather": "data-centre", "on": "all", "speed": 100000)",
    "{set}",
    "{set}, \"one-by-one\": \"{time}\"",
    "{do}"};

constexpr std::uint64_t kMostEvents = 20'000;

/// A scenario, and the time that its first events cover.
struct Subject {
  std::string file;
  Overrides overrides;
  std::shared_ptr<const Blueprint> blueprint;
  Duration horizon{0};
};

/// A value in JSON. The reader refuses those that do not fit.
std::string random_value(const FieldInfo& field, const std::string& node, Stream& random) {
  const auto one_of = [&](const std::vector<std::string>& values) {
    return values[random.below(values.size())];
  };
  switch (field.type) {
    case FieldType::flag: return one_of({"true", "false"});
    case FieldType::integer: return one_of({"0", "1", "2", "7", "100"});
    case FieldType::duration:
    case FieldType::law: return json_quoted(one_of({"0s", "10ms", "1s", "1h"}));
    case FieldType::rate: return json_quoted(one_of({"0/s", "100/s"}));
    case FieldType::proportion: return json_quoted(one_of({"0%", "100%"}));
    case FieldType::bytes: return json_quoted(one_of({"0B", "1MB"}));
    case FieldType::money: return json_quoted(one_of({"0USD", "5USD"}));
    case FieldType::word: return json_quoted(one_of(field.words));
    case FieldType::choice: return json_quoted(field.choices[random.below(field.choices.size())].name);
    case FieldType::nodes: return json_quoted(one_of({"all", node}));
    default: return json_quoted(node);
  }
}

/// The keys of a `set` step and of a `do` step on some layer. Each is empty if the layer offers nothing for
/// it.
std::pair<std::string, std::string> random_operations(const Scenario& scenario, const std::string& node,
                                                      Stream& random) {
  const Group& group = scenario.groups[random.below(scenario.groups.size())];
  if (group.stack.empty()) return {};  // A router has nothing to set or to call.
  const StackEntry& layer = group.stack[random.below(group.stack.size())];
  const std::string& on = random.below(2) == 0 ? group.name : scenario.node_names[group.first.index()];
  std::string set, call;
  if (const auto& fields = layer.protocol->parameters; !fields.empty()) {
    const FieldInfo& field = fields[random.below(fields.size())];
    set = fmt::format(R"("set": "{}.{}", "on": "{}", "to": {})", layer.name, field.name, on,
                      random_value(field, node, random));
  }
  if (const auto& commands = layer.protocol->commands; !commands.empty()) {
    const CommandInfo& command = commands[random.below(commands.size())];
    call = fmt::format(R"("do": "{}.{}", "on": "{}")", layer.name, command.name, on);
    for (const FieldInfo& field : command.fields)
      if (field.required || random.below(2) == 0)
        call += fmt::format(R"(, "{}": {})", field.name, random_value(field, node, random));
  }
  return {set, call};
}

std::string random_step(const char* form, const Subject& subject, Stream& random) {
  const Scenario& scenario = subject.blueprint->scenario;
  const auto node = [&] {
    const Group& group = scenario.groups[random.below(scenario.groups.size())];
    return scenario.node_names[group.first.index() + random.below(group.count)];
  };
  const auto time = [&](std::int64_t part) {
    return fmt::format("{}ns",
                       1 + random.below(static_cast<std::uint64_t>(subject.horizon.count() / part + 1)));
  };
  const std::string a = node(), b = node(), at = time(2), length = time(random.below(2) == 0 ? 3 : 100);
  const auto [set, call] = random_operations(scenario, b, random);
  const std::string verb = fmt::format(fmt::runtime(form), fmt::arg("set", set), fmt::arg("do", call),
                                       fmt::arg("a", a), fmt::arg("b", b), fmt::arg("time", length),
                                       fmt::arg("size", scenario.cost->sizes.back().name));
  return fmt::format(R"(/timeline/-={{"at": "{}", {}}})", at, verb);
}

/// Adds nodes that have the lower layers of some group, with default parameters, and any protocol above them.
std::string odd_group(const Scenario& scenario, const Registry& registry, Stream& random) {
  const Group& model = scenario.groups[random.below(scenario.groups.size())];
  Json stack = Json::array();
  for (std::size_t i = 0, left_out = random.below(2); i + left_out < model.stack.size(); ++i)
    stack.push(model.stack[i].protocol->name);
  stack.push(registry.all()[random.below(registry.all().size())]->name);
  return "/nodes/odd=" + to_json_text(Json{{"count", 2}, {"stack", stack}});
}

class Trials {
 public:
  void run_all(const std::string& file, const std::string& variant, std::uint64_t seeds) {
    Subject subject{file, {{}, {"/bookmarks=[]"}, variant}, nullptr};
    const auto plain = read(file, subject.overrides);
    REQUIRE(plain);
    if (plain->scenario.timeline.empty()) subject.overrides.sets.emplace_back("/timeline=[]");
    if (!plain->scenario.cost || plain->scenario.cost->sizes.empty())
      subject.overrides.sets.emplace_back("/cost/sizes=aws-m7i");
    subject.blueprint = read(file, subject.overrides);
    REQUIRE(subject.blueprint);
    Simulation calm(subject.blueprint);
    calm.run(kMostEvents / 2, plain->end());
    subject.horizon = calm.now() - kStart;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed)
      for (const char* form : kSteps) run_one(subject, form, seed);
  }

  std::shared_ptr<const Blueprint> read(const std::string& file, const Overrides& overrides) const {
    Problems ignored;
    return ScenarioFile(file).with_only(overrides.variant).blueprint(registry, overrides, {}, ignored);
  }

  Registry registry = make_registry();
  /// Protocols with the verbs that they have met.
  std::set<std::pair<std::string, std::string_view>> met;

 private:
  /// The step, and up to two others. Steps that the reader refuses together are drawn again.
  void run_one(const Subject& subject, const char* form, std::uint64_t seed) {
    const Scenario& scenario = subject.blueprint->scenario;
    Stream random(combine(hash_name(scenario.name + scenario.variant + form), seed));
    for (int attempt = 0; attempt < 10; ++attempt) {
      Overrides overrides = subject.overrides;
      overrides.seed = seed;
      overrides.sets.push_back(random_step(form, subject, random));
      for (auto more = random.below(3); more > 0; --more)
        overrides.sets.push_back(random_step(kSteps[random.below(std::size(kSteps))], subject, random));
      if (random.below(3) == 0) overrides.sets.push_back(odd_group(scenario, registry, random));
      const auto blueprint = read(subject.file, overrides);
      if (!blueprint) continue;
      INFO(replay_line("./netsplit", subject.file, overrides, seed));
      Simulation simulation(blueprint);
      CHECK_NOTHROW(simulation.run(kMostEvents, blueprint->end()));
      for (const auto& protocol : subject.blueprint->protocols)
        met.emplace(protocol->name, word_of(blueprint->scenario.timeline[scenario.timeline.size()].verb));
      return;
    }
  }
};

template <class... Verbs>
std::vector<VerbTraits> all_traits(const std::variant<Verbs...>&) {
  return {Verbs::traits...};
}

TEST_CASE("the steps of this test have every verb that is no repair") {
  // The end of a step's `for` does the repair. `leave` with `for` also joins.
  for (const Verb& verb : blank_verbs()) {
    if (traits_of(verb).role == VerbRole::repair || effect_of(verb) == VerbEffect::adds_nodes) continue;
    INFO("add a step with " << word_of(verb) << " to kSteps");
    CHECK(std::ranges::any_of(
        kSteps, [&](std::string_view step) { return step.substr(1).starts_with(word_of(verb)); }));
  }
}

TEST_CASE("no shipped protocol crashes under any fault", "[slow][sweep]") {
  Trials trials;
  for (const auto& file : tests::swept_scenarios())
    trials.run_all(file.string(), "", tests::sweeps_all() ? 3 : 1);
  trials.run_all(tests::source_dir() + "/tests/data/shard-controller.json", "", 3);
  // Some protocols run only in variants.
  const auto is_new = [&](const auto& protocol) { return !trials.met.contains({protocol->name, "split"}); };
  for (const std::string& name : shipped_scenario_names()) {
    const std::string file = tests::source_dir() + "/scenarios/" + name + ".json";
    Problems ignored;
    const Scenario base = load_scenario(file, trials.registry, {}, ignored).value_or(Scenario());
    for (const VariantSpec& variant : base.variants)
      if (tests::sweeps_all() ||
          std::ranges::any_of(trials.read(file, {{}, {}, variant.name})->protocols, is_new))
        trials.run_all(file, variant.name, 1);
  }
  for (const std::string& protocol : trials.registry.names())
    for (const VerbTraits& verb : all_traits(Verb{})) {
      INFO(protocol << " never met " << verb.word);
      if (verb.role == VerbRole::fault) CHECK(trials.met.contains({protocol, verb.word}));
    }
}

}  // namespace every_fault_test
