// A registry describes a shipped protocol at its first use.

#include "sim/node/registry.hpp"

#include "sim/base/invariant.hpp"
#include "tests/support/catch.hpp"

namespace registry_test {

using namespace netsplit;

int descriptions = 0;

template <char Name>
ProtocolInfo counted() {
  ++descriptions;
  ProtocolInfo info;
  info.name = std::string(1, Name);
  return info;
}

TEST_CASE("a registry describes only the protocols that are asked for, and each once") {
  descriptions = 0;
  Registry registry;
  registry.add_lazily("b", counted<'b'>);
  registry.add_lazily("a", counted<'a'>);
  CHECK(registry.names() == std::vector<std::string>{"a", "b"});
  CHECK(registry.find("c") == nullptr);
  CHECK(descriptions == 0);
  CHECK(registry.find("a") == registry.find("a"));
  CHECK(descriptions == 1);
  CHECK(registry.names() == std::vector<std::string>{"a", "b"});
  REQUIRE(registry.all().size() == 2);
  CHECK(registry.all().front()->name == "b");
  CHECK(descriptions == 2);
}

TEST_CASE("a user's protocol replaces one that has not been described") {
  Registry registry;
  registry.add_lazily("a", counted<'a'>);
  registry.add_lazily("b", counted<'b'>);
  ProtocolInfo own = counted<'a'>();
  own.history = "mine";
  registry.add_own(own);
  CHECK(registry.find("a")->history == "mine");
  CHECK(registry.find("b")->name == "b");
  CHECK(registry.all().size() == 2);
}

TEST_CASE("a registry notices a protocol under another name than its own") {
  Registry registry;
  registry.add_lazily("a", counted<'b'>);
  CHECK_THROWS_AS(registry.find("a"), CheckFailed);
}

}  // namespace registry_test
