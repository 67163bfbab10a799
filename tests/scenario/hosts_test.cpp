// Machines on which nodes run: a name for all of their nodes.

#include "sim/base/node_names.hpp"
#include "tests/scenario/world.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using namespace netsplit::tests;

namespace {

/// The nodes that a text means in a scenario with that group; one node too many if it is an error.
NodeSet on_hosts(const std::string& group, std::string_view text) {
  const NodeNames names = node_names(good(R"("nodes": {"n": {"stack": ["pulse"], )" + group + "}}"));
  const auto read = parse_selection(text, names);
  return !read ? NodeSet{kNobody} : read->resolve(1);
}

}  // namespace

TEST_CASE("a group's nodes stand on its hosts by turns, and a host is a node set") {
  const std::string group = R"("names": "a..e", "host": "h1, h2")";
  CHECK(on_hosts(group, "host h1") == NodeSet{NodeId{0}, NodeId{2}, NodeId{4}});
  CHECK(on_hosts(group, "all but host h1") == NodeSet{NodeId{1}, NodeId{3}});
  CHECK(on_hosts(group, "host h3") == NodeSet{kNobody});
  CHECK(on_hosts(R"("names": "a..c", "host": "h")", "host h").size() == 3);
}

TEST_CASE("a node may still be called host") {
  CHECK(on_hosts(R"("names": "guest, host", "host": "h1")", "host") == NodeSet{NodeId{1}});
}

TEST_CASE("what is no name of a host is an error that says so") {
  CHECK_FALSE(wrong(R"("nodes": {"n": {"stack": ["pulse"], "host": "-"}})").empty());
  CHECK_FALSE(wrong(R"("nodes": {"n": {"stack": ["pulse"], "host": 3}})").empty());
  CHECK(wrong(R"("nodes": {"n": {"names": "a, b", "stack": ["pulse"], "host": "h1..h3"}})")
            .find("3 machines for 2 nodes") != std::string::npos);
  CHECK(
      wrong(
          R"("nodes": {"n": {"stack": ["pulse"], "host": "h1"}}, "timeline": [{"at": "1s", "crash": "h1"}])")
          .find("Write \"host h1\"") != std::string::npos);
}
