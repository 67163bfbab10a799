// "a suspects a" is no sentence: plain text says "node a" for names that read as words, and files have them
// bare.

#include <string>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

using netsplit::tests::call;
using netsplit::tests::Folder;

namespace {

std::string pair_of(const std::string& one, const std::string& other) {
  return R"({"length": "20s", "nodes": {"member": {"names": ")" + one + ", " + other +
         R"(", "stack": ["heartbeat"]}}, "timeline": [{"name": "cut", "at": "5s", "split": ")" + one + " | " +
         other + R"("}], "expect": [{"never": ")" + other + " in " + one + R"(.suspects"}]})";
}

bool shows(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("plain text says that a name is a node's where it reads as a word in English") {
  const Folder folder;
  const std::string like_words = folder.file("a.json", pair_of("a", "b")),
                    others = folder.file("n.json", pair_of("n1", "n2"));
  const std::string text = call({"run", like_words}).out;
  INFO(text);
  CHECK(shows(text, "node a suspects node b"));
  CHECK(shows(call({"why", like_words, "1"}).out, "node a suspects node b"));
  CHECK(shows(call({"run", others}).out, "n1 suspects n2"));
}

TEST_CASE("JSON and traces have bare names in English") {
  const Folder folder;
  const std::string file = folder.file("a.json", pair_of("a", "b"));
  CHECK(shows(call({"run", file, "--json"}).out, "a suspects b"));
  call({"run", file, "--trace", folder / "trace"});
  CHECK_FALSE(shows(netsplit::tests::text_of(folder / "trace"), "«"));
}
