// Templates of `netsplit new strategy`: one decision function, and its test.

#include "sim/cli/new/templates.hpp"

namespace netsplit::cli {
namespace {

constexpr std::string_view kStrategyHeader = R"code(#pragma once
// @name@: the side of the member with the lowest address stays.
// Replace this rule with your own.
//
// After a split, each side calls the strategy independently, once nothing has changed for stable-after. The
// strategy sees only one node's view and cannot contact the other side. A correct rule never lets both sides
// stay, whatever the split.

@include@ <string_view>

@include@ "sim/protocols/split_brain/strategy.hpp"

namespace netsplit {

struct @Type@ {
  static constexpr std::string_view name = "@name@";
  static constexpr Text help{"the side of the member with the lowest address stays",
                             "se queda el lado del miembro con la dirección más baja"};

  /// The strategy's parameters. Each has a default, a type that gives its unit, and a line of help.
  NodeSet role;
  static void fields(Fields<@Type@>& f) { declare_role(f, &@Type@::role); }

  /// Called when a member is unreachable. The view provides:
  ///   view.members(role)            members with the role that are up or leaving, sorted by address
  ///   view.reachable_count(role)    how many of them are on this side
  ///   view.unreachable_count(role)  how many of them are unreachable
  ///   view.is_unreachable(member)   whether the member is on the other side
  ///   is_older(one, other)          whether `one` came up before `other`
  ///   view.all()                    members of any status, including joining and exiting
  Ruling decide(const ResolverView& view) const {
    // If only some nodes can reach a member, as with one broken cable, there are no two sides to choose from.
    if (view.has_indirectly_connected()) return indirectly_connected(Decision::down_indirectly_connected);
    const Members members = view.members(role);
    if (members.empty()) return nobody_counts();
    if (view.is_unreachable(members.front()))
      return {Decision::down_reachable, say(Text{"the lowest address is on the other side",
                                                 "la dirección más baja está en el otro lado"})};
    // The other side may have removed a leaving member already, and then sees a different lowest address. So
    // repeat the test without the leaving members, and stay only if the result is the same.
    const Members certain = view.members(role, {.without_leaving = true});
    if (certain.empty() || view.is_unreachable(certain.front())) return members_on_the_move();
    return {Decision::down_unreachable,
            say(Text{"the lowest address is on this side", "la dirección más baja está en este lado"})};
  }
};

}  // namespace netsplit
)code";

constexpr std::string_view kStrategyTest =
    R"code(@include@ "sim/protocols/split_brain/strategies/@folder@.hpp"

@include@ <cstdint>
@include@ <initializer_list>

@include@ "tests/support/catch.hpp"

using namespace netsplit;

namespace {

UniqueAddress at(std::uint32_t node) { return {.node = NodeId{node}, .address = 0, .uid = 0}; }

/// The view of one of five members that does not reach the `lost` ones.
ResolverView view_of(std::uint32_t self, std::initializer_list<std::uint32_t> lost) {
  ResolverView view(at(self));
  for (std::uint32_t n = 0; n < 5; ++n)
    view.put({.id = at(n), .up_number = static_cast<std::int32_t>(n) + 1, .status = MemberStatus::up});
  for (const std::uint32_t n : lost) view.set_unreachable(at(n), true);
  return view;
}

Decision decision_of(const ResolverView& view) { return @Type@{}.decide(view).decision; }

}  // namespace

TEST_CASE("@name@: of two sides exactly one stays") {
  REQUIRE(decision_of(view_of(0, {2, 3, 4})) == Decision::down_unreachable);
  REQUIRE(decision_of(view_of(2, {0, 1})) == Decision::down_reachable);
}

TEST_CASE("@name@: where nodes are indirectly connected there are no sides") {
  ResolverView view = view_of(0, {1});
  Reachability reachability;
  reachability.say(at(0), at(1), ReachabilityStatus::unreachable);
  reachability.say(at(1), at(0), ReachabilityStatus::unreachable);
  view.set_reachability(reachability);
  REQUIRE(decision_of(view) == Decision::down_indirectly_connected);
}

TEST_CASE("@name@: a side does not stay by a member that may be gone on the other one") {
  ResolverView view = view_of(0, {1, 2});
  view.put({.id = at(0), .up_number = 1, .status = MemberStatus::leaving});
  REQUIRE(decision_of(view) == Decision::down_all);
}
)code";

constexpr FileTemplate kStrategyFiles[] = {
    {"sim/protocols/split_brain/strategies/@folder@.hpp", kStrategyHeader},
    {"tests/protocols/strategy_@folder@_test.cpp", kStrategyTest},
};

}  // namespace

std::span<const FileTemplate> strategy_files() { return kStrategyFiles; }

}  // namespace netsplit::cli
