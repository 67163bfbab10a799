// The command line, the window and the browser give one answer for one input.

#include "gui/model/catalogue/cluster_answer.hpp"

#include <regex>

#include "gui/web/live/live_cluster.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

namespace cluster_answer_test {

using namespace netsplit;
namespace support = netsplit::tests;
using config::Field;
using gui::answer_files;
using gui::ClusterAnswer;
using gui::LiveCluster;

struct Case {
  std::string command;
  std::vector<std::string> paths;
  advice::TypedFields typed;
};

/// The parts of a report that name no field: the verdict, the lines, the steps, the cells and the faults that
/// fit.
std::vector<std::string> results_in(const std::string& html) {
  const std::pair<std::string, std::string> parts[] = {
      {"<h1>", "</h1>"}, {"<pre>", "</pre>"}, {"class=\"cell ", "</"}, {"class=\"ties\"", "</small>"}};
  std::vector<std::string> found;
  for (const auto& [open, close] : parts)
    for (std::size_t at = html.find(open); at != std::string::npos; at = html.find(open, at + 1))
      found.push_back(html.substr(at, html.find(close, at) - at));
  return found;
}

/// The first flag or command of netsplit in a text. Empty if there is none.
std::string flag_in(const std::string& text) {
  // These belong to the programs of the steps.
  const std::regex flag(
      R"((^|[^-\w])--(?!force|replace|version|wait|since|erl|remsh)[a-z]+|`(review|replay|compare)|\./netsplit|review --|\.md\b)");
  std::smatch found;
  return std::regex_search(text, found, flag) ? found.str() + found.suffix().str().substr(0, 40) : "";
}

/// Asks as the page's first worker does. Returns the conclusion, or the refusal.
Json browser_answer(const Case& one) {
  LiveCluster cluster({});
  Json flags = Json::object();
  for (const auto& [field, value] : one.typed) flags.add(std::string(key_of(field)), value);
  for (const Json& question :
       {Json{{"step", "read"}, {"paths", one.paths}}, Json{{"step", "begin"}, {"flags", flags}}})
    if (Json answer = cluster.answer(question); answer.find("refusal") != nullptr) return answer;
  return cluster.answer({{"step", "conclude"}, {"language", "en"}});
}

support::Ended command_answer(const Case& one, const std::string& folder) {
  std::vector<std::string> words{one.command, "-q", "--out", folder};
  words.insert(words.end(), one.paths.begin(), one.paths.end());
  for (const auto& [field, value] : one.typed)
    words.push_back("--" + std::string(key_of(field)) + (value.empty() ? "" : "=" + value));
  return support::call(words);
}

TEST_CASE("ten inputs give the same answer in all three front ends", "[slow]") {
  const support::Folder folder;
  const std::string data = support::source_dir() + "/docs/examples/",
                    split = support::source_dir() + "/docs/examples/split";
  const std::string ticks = folder.file("release/vm.args", "-kernel net_ticktime 10\n");
  folder.file("release/README.md", "Notes on the release.\n");
  // Its strategy differs from the default, so the review also hunts.
  const std::string oldest = folder.file(
      "oldest.conf",
      support::text_of(data + "night/application.conf") +
          "pekko.cluster.split-brain-resolver { active-strategy = keep-oldest, stable-after = 20s }\n");
  const Case cases[] = {
      {"review", {ticks}, {{Field::nodes, "3"}}},
      {"review", {folder / "release"}, {{Field::nodes, "4"}, {Field::longest_pause, "5"}}},
      {"review",
       {folder.file("sys.config", "[{kernel, [{dist_auto_connect, once}]}].\n")},
       {{Field::nodes, "2"}}},
      {"review", {data + "night/application.conf"}, {{Field::nodes, "2"}, {Field::lease, ""}}},
      {"review", {oldest}, {{Field::nodes, "3"}, {Field::failover, "60"}}},
      {"review", {folder.file("repmgr.conf", "conninfo='connect_timeout=2'\n")}, {{Field::nodes, "2"}}},
      {"replay", {split}, {}},
      {"replay", {split}, {{Field::ended, "04:39:30"}}},
      {"replay", {data + "night"}, {}},
      {"replay", {data + "night/cart-0.log"}, {{Field::nodes, "3"}, {Field::excerpt, ""}}}};
  for (const Case& one : cases) {
    INFO(one.command << " " << one.paths.front());
    const support::Folder out;
    const support::Ended ended = command_answer(one, out.path());
    REQUIRE((ended.code == 0 || ended.code == 1));
    const std::vector<std::string> expected = results_in(support::text_of(out / "report.html"));
    CHECK(expected.size() > 3);
    const ClusterAnswer window = answer_files(one.paths, {one.typed});
    CHECK(results_in(window.html) == expected);
    Json browser = browser_answer(one);
    CHECK(browser["file"].text() == window.html);
    CHECK_THAT(flag_in(to_json_text(window.page)), Catch::Matchers::Equals(""));
    const std::string& shown = browser["html"].text();
    CHECK_THAT(flag_in(shown.substr(shown.find("<main>"))), Catch::Matchers::Equals(""));
  }
}

TEST_CASE("an error in a form names its field, and no flag or command") {
  const support::Folder folder;
  const std::string ticks = folder.file("vm.args", "-kernel net_ticktime 10\n");
  const std::string night = support::source_dir() + "/docs/examples/night",
                    settings = night + "/application.conf";
  const std::pair<Case, std::string> cases[] = {
      {{"", {ticks}, {{Field::nodes, "1"}}}, "try “Members” = 3"},
      {{"", {ticks}, {{Field::nodes, "3"}, {Field::longest_pause, "1h"}}}, "“Longest pause”: write a time"},
      {{"", {settings}, {{Field::nodes, "2"}, {Field::zones, "3"}}}, "at most “Zones” = 2"},
      {{"", {night}, {{Field::ended, "noon"}}}, "“The fault ended at”: \"noon\" is not a time"},
      {{"", {folder.file("picture.png", "\x89PNG")}, {}}, "or a settings file such as application.conf"},
      {{"",
        {folder.file("own.conf",
                     "akka.cluster.downing-provider-class = my.Own\nakka.cluster.roles = ${ROLES}\n")},
        {}},
       "describe your cluster"},
      {{"", {settings, ticks}, {}}, "Choose the files of one cluster"}};
  for (const auto& [one, expected] : cases) {
    const std::string message = answer_files(one.paths, {one.typed}).message;
    INFO(message);
    CHECK(support::has(message, expected));
    CHECK_THAT(flag_in(message), Catch::Matchers::Equals(""));
    CHECK(browser_answer(one)["refusal"].text() == message);
  }
}

TEST_CASE("a page leaves out the fields of its form, which gets their assumed values") {
  const support::Folder folder;
  const std::string ticks = folder.file("vm.args", "-kernel net_ticktime 10\n");
  const ClusterAnswer answer =
      answer_files({ticks}, {{{Field::nodes, "2"}}, {Field::nodes, Field::longest_pause}});
  CHECK(answer.page.find("fields") == nullptr);
  CHECK(answer.assumed == std::map<Field, std::string>{{Field::longest_pause, "25 s"}});
  // The saved report has no form.
  CHECK(support::has(answer.html, "Longest pause"));
  CHECK(support::has(answer_files({ticks}, {}).message, "How many members"));
}

}  // namespace cluster_answer_test
