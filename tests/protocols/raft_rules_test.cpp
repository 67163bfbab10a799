// Single rules in which etcd-io/raft goes beyond the paper. Source: raft.go, stepCandidate,
// handleAppendEntries and stepLeader.

#include <algorithm>
#include <vector>

#include "sim/protocols/raft/server.hpp"
#include "tests/support/catch.hpp"

namespace raft_rules_test {
namespace {

using namespace netsplit;

constexpr NodeId kSelf{0}, kB{1}, kC{2}, kD{3}, kE{4};

struct OneServer final : raft::Host {
  explicit OneServer(const raft::Configuration& members, bool has_pre_vote = false) {
    raft::Snapshot first;
    first.configuration = members;
    server =
        raft::Server(*this, kSelf, {std::chrono::milliseconds{100}, std::chrono::seconds{1}, has_pre_vote},
                     {.log = raft::Log(first)});
  }

  LocalTime now() const override { return {}; }
  Duration draw_election_timeout() override { return std::chrono::seconds{1}; }
  void send(NodeId, raft::Message message) override { sent.push_back(std::move(message)); }
  void mark(const raft::Mark&) override {}
  void allow_read(const raft::ReadAnswer&) override { ++reads; }

  /// Returns whether it then follows.
  bool refuse(NodeId from, bool is_pre_vote = false) {
    server.receive(*this, from, raft::Vote{server.persistent().term, false, is_pre_vote});
    return std::holds_alternative<raft::Follower>(server.role());
  }

  raft::Server server;
  std::vector<raft::Message> sent;
  int reads = 0;
};

TEST_CASE("etcd: a candidate follows as soon as a majority refuses") {
  for (const bool is_pre_vote : {false, true}) {
    OneServer one({{kSelf, kB, kC}}, is_pre_vote);
    one.server.time_out(one);
    CHECK(!one.refuse(kB, is_pre_vote));
    CHECK(!one.refuse(kB, is_pre_vote));
    CHECK(!one.refuse(kC, !is_pre_vote));
    CHECK(one.refuse(kC, is_pre_vote));
  }
}

TEST_CASE("etcd: in a joint configuration, the refusal of either majority is enough") {
  for (const NodeId last : {kC, kE}) {
    OneServer one({.voters = {kSelf, kB, kC}, .old_voters = {kSelf, kD, kE}});
    one.server.time_out(one);
    CHECK(!one.refuse(kB));
    CHECK(!one.refuse(kD));
    CHECK(one.refuse(last));
    CHECK(one.server.persistent().vote == kSelf);
  }
}

TEST_CASE("etcd: a follower that knows a leader ignores candidates for the ticks of one timeout") {
  OneServer one({{kSelf, kB, kC}});
  one.server.set_rules({.election_timeout = std::chrono::seconds{1}, .checks_quorum = true});
  one.server.assume(one, raft::Follower{kB});
  one.server.receive(one, kC, raft::RequestVote{.term = 1});
  CHECK(one.sent.empty());
  one.server.shift_election(-std::chrono::seconds{1});
  one.server.receive(one, kC, raft::RequestVote{.term = 1});
  CHECK(one.sent.size() == 1);
}

TEST_CASE("etcd: an append from before the commit index is answered with that index") {
  OneServer one({{kSelf, kB, kC}});
  raft::Log log = one.server.log();
  for (int entry = 0; entry < 3; ++entry) log.append({.term = 1});
  one.server.receive(one, kB, raft::Append{1, {}, 3, log.after({}, 3)});
  one.server.receive(one, kB, raft::Append{1, {}, 0, log.after({}, 1)});
  CHECK(std::get<raft::Appended>(one.sent.back()).index == 3);
}

TEST_CASE("etcd: a single voter answers a read without asking its learners") {
  OneServer one({.voters = {kSelf}, .learners = {kB}});
  one.server.time_out(one);
  one.server.receive(one, kSelf, raft::Vote{1, true, false});
  one.server.receive(one, kSelf, raft::Appended{1, true, 1});
  one.sent.clear();
  one.server.read(one, OperationId{1});
  CHECK(one.reads == 1);
  CHECK(one.sent.empty());
}

}  // namespace
}  // namespace raft_rules_test
