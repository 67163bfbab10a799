#include "sim/protocols/membership/gossip.hpp"
#include "tests/support/catch.hpp"

namespace netsplit {

TEST_CASE("a merged gossip shares a list of members only if that list has every change") {
  const UniqueAddress first{NodeId{0}}, second{NodeId{1}};
  Members members(2);
  members[0].id = first;
  members[1].id = second;
  const Gossip start(members, {}, {}, {});
  const Gossip one_down = start.with_down(first), other_down = start.with_down(second);

  CHECK(&start.merged(one_down).members() == &one_down.members());
  CHECK(&one_down.merged(start).members() == &one_down.members());
  const Gossip both = one_down.merged(other_down);
  CHECK(both.member(first)->status == MemberStatus::down);
  CHECK(both.member(second)->status == MemberStatus::down);

  Gossip changed = start.merged(one_down);
  changed.down_by(first, second);
  CHECK(one_down.member(second)->status == MemberStatus::joining);
}

}  // namespace netsplit
