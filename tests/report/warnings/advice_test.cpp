// Advice about timing: given where it is due, and only there.

#include <fmt/format.h>

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "sim/run/library.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;

namespace {

std::string advice_on(const std::string& text, Language language = Language::english) {
  Problems problems;
  const auto json = read_json(text, "test.json", problems);
  REQUIRE(json);
  auto scenario = read_scenario(*json, "test.json", make_registry(), {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(scenario);
  const auto blueprint = make_blueprint(std::move(*scenario), 1, {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(blueprint);
  const Problems advice = advice_for(*blueprint);
  CHECK_FALSE(advice.has_errors());
  return advice.to_text(language);
}

/// A cluster of so many nodes under a resolver with these settings.
std::string cluster(int nodes, const std::string& settings, const std::string& more = "") {
  return fmt::format(R"({{"name": "x", "length": "5min", "nodes": {{
    "n": {{"names": "n1..n{}", "stack": ["phi-accrual", "membership", {{"split-brain": {{{}}}}}]}}{}}}}})",
                     nodes, settings, more);
}

std::string stable(int nodes, const std::string& after) {
  return advice_on(cluster(nodes, fmt::format(R"("stable-after": "{}")", after)));
}

std::string quorum(int nodes, int quorum, const std::string& more = "") {
  return advice_on(
      cluster(nodes, fmt::format(R"("strategy": {{"static-quorum": {{"quorum-size": {}}}}})", quorum), more));
}

bool tells(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("stable-after is held against the reference's table, between two sizes against the larger one") {
  struct Row {
    int nodes;
    const char *enough, *short_of;
  };
  for (const Row& row : std::vector<Row>{{2, "7s", "6999ms"},
                                         {5, "7s", "6999ms"},
                                         {6, "10s", "9s"},
                                         {10, "10s", "9s"},
                                         {11, "13s", "12s"},
                                         {21, "17s", "16s"},
                                         {100, "20s", "19s"},
                                         {101, "30s", "29s"},
                                         {1200, "30s", "29s"}}) {
    INFO(row.nodes);
    CHECK(stable(row.nodes, row.enough).empty());
    CHECK(tells(stable(row.nodes, row.short_of), "the reference recommends at least"));
  }
  CHECK(stable(1, "1s").empty());
  CHECK(stable(5, "5s") ==
        "warning: test.json:2: split-brain of n: stable-after 5 s is short for 5 members: the reference "
        "recommends at "
        "least 7 "
        "s, so that a change reaches all members before one of them decides\n");
}

TEST_CASE("stable-after means nothing where no strategy waits for it") {
  for (const char* strategy : {R"("manual")", R"("none")"})
    CHECK(advice_on(cluster(5, fmt::format(R"("stable-after": "1s", "strategy": {})", strategy))).empty());
}

TEST_CASE("a quorum that nobody can have, or two sides, is told of") {
  CHECK(tells(quorum(5, 6), "more than the 5 members"));
  CHECK(quorum(5, 5).empty());
  CHECK(quorum(5, 3).empty());
  CHECK(tells(quorum(5, 2), "at most half of the 5 members"));
  CHECK(tells(quorum(4, 2), "at most half of the 4 members"));
  CHECK(quorum(4, 3).empty());
  CHECK(tells(advice_on(cluster(5, R"("strategy": {"static-quorum": {"quorum-size": 2, "role": "n1..n4"}})")),
              "at most half of the 4 members"));
  CHECK(advice_on(cluster(5, R"("strategy": {"static-quorum": {"quorum-size": 2, "role": "n1..n3"}})"))
            .empty());
}

TEST_CASE("nodes that are yet to join make a quorum possible, and none dangerous") {
  const std::string later = R"(, "later": {"names": "m1..m4", "absent": true,
      "stack": ["phi-accrual", "membership", {"split-brain": {"strategy": {"static-quorum": {"quorum-size": 3}}}}]})";
  CHECK(quorum(3, 4, later).empty());
  CHECK(tells(quorum(3, 8, later), "more than the 7 members"));
}

TEST_CASE("stable-after gets a warning under auto-down, which ignores it") {
  CHECK(tells(advice_on(cluster(5, R"("strategy": "auto-down", "stable-after": "1s")")),
              "auto-down does not wait for stable-after, but for 10 s"));
  CHECK(advice_on(cluster(5, R"("strategy": "auto-down")")).empty());
}

TEST_CASE("advice speaks Spanish") {
  CHECK(tells(advice_on(cluster(5, R"("stable-after": "5s")"), Language::spanish),
              "la referencia recomienda al menos 7 s"));
}

TEST_CASE("no scenario that is shipped needs advice, but for those that show what comes of not taking it") {
  const std::set<std::string> lessons = {"all the same", "few shards", "quorum of 5, 1|2", "on its own disk"};
  std::size_t read = 0;
  for (const auto& file :
       std::filesystem::recursive_directory_iterator(netsplit::tests::source_dir() + "/scenarios")) {
    if (file.path().extension() != ".json") continue;
    const ScenarioFile scenario(file.path().string());
    std::vector<std::string> variants = {""};
    for (std::size_t v = 0; v < variants.size(); ++v) {
      Problems problems;
      const auto blueprint = scenario.blueprint(make_registry(), {{}, {}, variants[v]}, {}, problems);
      INFO(file.path().string() << " " << variants[v] << "\n" << problems.to_text(Language::english));
      REQUIRE(blueprint);
      if (v == 0)
        for (const VariantSpec& variant : blueprint->scenario.variants) variants.push_back(variant.name);
      CHECK(advice_for(*blueprint).to_text(Language::english) == "");
      CHECK(risky_settings(*blueprint).empty() != lessons.contains(variants[v]));
      ++read;
    }
  }
  CHECK(read > 100);
}
