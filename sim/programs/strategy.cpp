#include "sim/programs/strategy.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/fingerprint.hpp"
#include "sim/programs/remedies.hpp"
#include "sim/run/simulation.hpp"
#include "sim/run/whereabouts.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kNoDecision{"the answer {} has no decision. The decisions are {}",
                           "la respuesta {} no contiene una decisión. Las decisiones son {}"};

/// The decisions that need no lease.
constexpr std::span<const std::string_view> kProgramDecisions(kDecisions, 4);

MemberFacts facts_in_run(NodeId node) {
  if (running().simulation == nullptr) return {fmt::format("n{}", node.value + 1)};
  const Blueprint& blueprint = running().simulation->blueprint();
  const Group& group = blueprint.scenario.groups[blueprint.group_of[node.index()].index()];
  return {blueprint.node_name(node), group.roles, group.zone};
}

Line members_in(const ResolverView& view, const FactsOfMember& facts_of) {
  const AddressSet indirect = view.indirectly_connected();
  Line members = Line::array();
  for (const Member& member : view.all()) {
    const MemberFacts facts = facts_of(member.id.node);
    members.push_back({{"name", facts.name},
                       {"status", std::string(word_of(member.status))},
                       {"reachable", !view.is_unreachable(member)},
                       {"indirect", contains(indirect, member.id)},
                       {"age", std::ranges::count_if(
                                   view.all(), [&](const Member& other) { return is_older(member, other); })},
                       {"roles", facts.roles},
                       {"zone", facts.zone}});
  }
  return members;
}

Ruling ask_for_ruling(Program& program, const std::string& event) {
  const auto lock = lock_programs();
  const std::uint64_t history = hash_name(event);
  const std::string answer = program.ask({event, 0, history, program.is_first(history)});
  if (program.is_on_probation()) program.ask({event, 0, history});
  std::optional<Ruling> ruling;
  for_each_effect(answer, [&](const Line& effect) {
    const auto decision = std::ranges::find(kProgramDecisions, effect.at(1).get<std::string>());
    if (effect[0] == "ruling" && decision != kProgramDecisions.end())
      ruling = {static_cast<Decision>(decision - kProgramDecisions.begin()), user_text(effect.at(2))};
  });
  if (!ruling) reject(kNoDecision, excerpt(answer), fmt::format("{}", fmt::join(kProgramDecisions, ", ")));
  return *ruling;
}

class ProgramStrategy final : public AnyStrategy::Held {
 public:
  explicit ProgramStrategy(const std::shared_ptr<Program>& program)
      : program_(program),
        name_(lasting_text(program->declaration().at("name")).en),
        help_(lasting_text(part_of(program->declaration(), "about"))),
        schema_(std::make_shared<const Schema>(parameter_schema(part_of(program->declaration(), "params")))),
        values_(schema_->defaults) {}

  std::shared_ptr<Held> copy() const override { return std::make_shared<ProgramStrategy>(*this); }
  ChoiceInfo about() const override { return {std::string(name_), help_, schema_->fields}; }
  std::string_view name() const override { return name_; }
  void* settings() override {
    program_->note_use();
    return &values_;
  }
  const void* settings() const override { return &values_; }
  std::vector<UserText> advise(const Surroundings& /*around*/) const override { return {}; }
  std::optional<LeaseTimes> lease_times() const override { return {}; }

  Decide decide(const FactsOfMember& given) const override {
    return [own = *this, facts_of = given ? given : FactsOfMember(facts_in_run)](const ResolverView& view) {
      const auto name_of = [&](NodeId node) { return facts_of(node).name; };
      const Line event{{"on", "decide"},
                       {"me", name_of(view.self().node)},
                       {"members", members_in(view, facts_of)},
                       {"params", own.schema_->to_line(own.values_, name_of)}};
      return ask_for_ruling(*own.program_, event.dump());
    };
  }

 private:
  std::shared_ptr<Program> program_;
  std::string_view name_;
  Text help_;
  std::shared_ptr<const Schema> schema_;
  Values values_;
};

}  // namespace

AnyStrategy declared_strategy(const std::shared_ptr<Program>& program) {
  return AnyStrategy(std::shared_ptr<AnyStrategy::Held>(std::make_shared<ProgramStrategy>(program)));
}

}  // namespace netsplit::programs
