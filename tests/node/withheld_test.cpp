// The states that marks declare as withheld.

#include "sim/node/withheld.hpp"

#include <set>
#include <string>

#include "tests/support/catch.hpp"

namespace withheld_test {
namespace {

using namespace netsplit;

TEST_CASE("each state that a shipped mark withholds is a field or a mark of a shipped protocol") {
  const Registry registry = make_registry();
  std::set<std::string> fields{std::string(kReplies)};
  for (const auto& protocol : registry.all()) {
    for (const ObservationInfo& field : protocol->observations) fields.insert(field.name);
    for (const MarkInfo& mark : protocol->marks) fields.insert(mark.name);
  }
  std::size_t count = 0;
  for (const auto& protocol : registry.all())
    for (const MarkInfo& mark : protocol->marks) {
      const auto all = read_withheld(mark);
      INFO(protocol->name << " " << mark.name << ": " << mark.withholds);
      CHECK(all.has_value());
      for (const Withheld& one : all.value_or(std::vector<Withheld>{})) {
        CHECK(fields.contains(one.state));
        ++count;
      }
    }
  CHECK(count > 50);
}

TEST_CASE("an entry names its place, and an unknown place is an error") {
  MarkInfo mark;
  mark.withholds = "primary, not peers.members";
  const std::vector<Withheld> all = read_withheld(mark).value_or(std::vector<Withheld>{});
  REQUIRE(all.size() == 2);
  CHECK((all[0].at == Withheld::At::any && all[0].state == "primary" && !all[0].is_end));
  CHECK((all[1].at == Withheld::At::peers && all[1].state == "members" && all[1].is_end));
  mark.withholds = "server.primary";
  CHECK_FALSE(read_withheld(mark).has_value());
}

}  // namespace
}  // namespace withheld_test
