// The verb `compare` as a shell calls it.

#include <algorithm>
#include <string>
#include <vector>

#include "sim/base/display.hpp"
#include "tests/batch/batches.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

namespace {

/// All but the line that says how long it took.
std::string without_time(const std::string& text) {
  std::string kept;
  for (std::size_t at = 0; at < text.size();) {
    const auto end = text.find('\n', at) + 1;
    const std::string line = text.substr(at, end - at);
    if (!has(line, "runs in ") && !has(line, "again: ")) kept += line;
    at = end;
  }
  return kept;
}

}  // namespace

TEST_CASE("compare gives its answer first, and keeps the method for --details") {
  const Folder folder;
  const Ended ended =
      call({"compare", folder.file("cut.json", drawn_cut()), "--over", "timeout=4s,2s", "--seeds", "1..8"});
  INFO(ended.out << ended.err);
  CHECK(begins(ended.out, "Use timeout=2s for this scenario. It is better in “time until noticed”: "));
  CHECK(ended.out.find("\n2s  ") < ended.out.find("\n4s  "));
  CHECK_FALSE(has(ended.out, "±"));
  CHECK(ended.out.ends_with("--details\n"));
}

TEST_CASE("a scenario gives compare its variants, seeds and columns, and flags replace them") {
  const Folder folder;
  const std::string scenario = folder.file(
      "sizes.json", R"json({"length": "10s", "params": {"size": "large"}, "cost": {"sizes": "aws-m7i"},
    "nodes": {"users": {"stack": [{"load": {"rate": "50/s", "targets": "web"}}]},
              "web": {"size": "$size", "stack": [{"server": {"queue": {"bounded": {"places": 5}}}}]}},
    "variants": {"bigger": {"set": {"size": "4xlarge"}}},
    "compare": {"seeds": 3, "columns": {"p50(request.per-second)": "pace", "cost.hourly": "rent", "points": "marks"}}})json");
  const Ended own = call({"compare", scenario});
  INFO(own.out << own.err);
  for (const char* part : {"mean of 3 runs", "bigger", "pace", "rent", "marks"}) CHECK(has(own.out, part));
  const Ended flags =
      call({"compare", scenario, "--variant", "base", "--seeds", "1..2", "--columns", "messages.sent"});
  CHECK(has(flags.out, "mean of 2 runs"));
  for (const char* part : {"bigger", "rent"}) CHECK_FALSE(has(flags.out, part));
}

TEST_CASE("compare ranks the choices within each condition, and never the conditions") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut());
  const Ended alone = call({"compare", scenario, "--over", "/network/delay=1ms,900ms", "--seeds", "1..8"});
  INFO(alone.out << alone.err);
  CHECK(begins(alone.out, "No recommendation. The rows ran under different conditions (delay)."));
  for (const char* mark : {"  best", "  worst"}) CHECK_FALSE(has(alone.out, mark));
  const Ended both = call({"compare", scenario, "--over", "timeout=2s,4s", "--over",
                           "/network/delay=1ms,90ms", "--seeds", "1..8"});
  INFO(both.out << both.err);
  CHECK(begins(both.out, "Use timeout=2s at every value of delay that was run."));
  CHECK(both.out.find("  best\n") < both.out.rfind("  best\n"));
}

TEST_CASE("compare prefers the fix of a lesson to the failure that the lesson expects") {
  const Ended ended = call({"compare", source_dir() + "/scenarios/fallacies/1-reliable.json", "--variant",
                            "base", "--variant", "retry", "--variant", "retry, idempotent", "--variant",
                            "if it were true", "--seeds", "1..12"});
  INFO(ended.out << ended.err);
  CHECK(begins(ended.out, "Use “retry, idempotent” for this scenario."));
  CHECK(has(ended.out, "because the conditions differ: “if it were true”."));
}

TEST_CASE("with few seeds, a short latency does not win over an expectation that always fails") {
  const auto answer = [](const char* seeds) {
    return call({"compare", source_dir() + "/scenarios/fallacies/4-secure.json", "--over",
                 "protection=none,tls", "--seeds", seeds})
        .out;
  };
  CHECK_FALSE(begins(answer("1..4"), "Use protection=none"));
  CHECK(begins(answer("1..10"), "Use protection=tls "));
}

TEST_CASE("some failures in twenty runs do not make the faster timeout win") {
  const Ended ended =
      call({"compare", source_dir() + "/docs/tutorial.json", "--over", "timeout=3s,4s", "--seeds", "1..20"});
  INFO(ended.out << ended.err);
  CHECK(begins(ended.out, "Use timeout=4s"));
}

TEST_CASE("a faster variant of a cluster does not win if it fails an expectation") {
  const Ended ended = call({"compare", source_dir() + "/scenarios/sharding/5-persisted.json", "--variant",
                            "base", "--variant", "nothing written down", "--seeds", "1..10"});
  INFO(ended.out << ended.err);
  CHECK_FALSE(begins(ended.out, "Use “nothing written down”"));
  CHECK(has(ended.out, "“remembers”"));
}

TEST_CASE("the answer about all strategies fits a page in both languages") {
  for (const char* language : {"en", "es"}) {
    const Ended ended = call({"compare", source_dir() + "/scenarios/arena/3-2.json", "--strategies", "all",
                              "--seeds", "1..3", "--lang", language});
    INFO(ended.out << ended.err);
    CHECK(has(ended.out.substr(0, ended.out.find('\n')), "keep-oldest "));
    CHECK(std::count(ended.out.begin(), ended.out.end(), '\n') <= 36);
    for (std::size_t at = 0; at < ended.out.size(); at = ended.out.find('\n', at) + 1)
      CHECK(netsplit::display_width(ended.out.substr(at, ended.out.find('\n', at) - at)) <= 80);
  }
}

TEST_CASE("compare --details prints its method, its plan and how to see it again") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut());
  const Ended ended = call({"compare", scenario, "--over", "timeout=2s,4s", "--seeds", "1..8", "--details"});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(has(ended.out, "\ndrawn cut\nEach row is the mean of 8 runs.\n"));
  CHECK(has(ended.out, "8/8"));
  CHECK(has(ended.out, "Student's t"));
  CHECK(has(ended.out, " lower with 2s than with 4s. It is better with 8 of 8 seeds."));
  CHECK(has(ended.out, ", in row 4s with seed "));
  CHECK(has(ended.out, "To use the best row, write this in the scenario: {\"params\":{\"timeout\":\"2s\"}}"));
  CHECK(has(ended.out, "again: ./netsplit compare " + scenario + " --over timeout=2s,4s --seeds 1..8"));
  CHECK(without_time(
            call({"compare", scenario, "--over", "timeout=2s,4s", "--seeds", "1..8", "--details", "-j", "3"})
                .out) == without_time(ended.out));
}

TEST_CASE(
    "the command of the worst seed has a line of its own, however long it is and the program is called") {
  const Folder folder;
  const std::string scenario = folder.file(std::string(90, 'd') + "/cut.json", drawn_cut());
  for (const char* program : {"./netsplit", "netsplit"}) {
    Calling calling;
    calling.called = program;
    const Ended ended =
        call({"compare", scenario, "--over", "timeout=2s,4s", "--seeds", "1..4", "--details"}, calling);
    INFO(ended.out << ended.err);
    const std::string begin = "\n    " + std::string(program) + " run " + scenario + " --seed ";
    const auto at = ended.out.find(begin);
    REQUIRE(at != std::string::npos);
    const std::string line = ended.out.substr(at + 1, ended.out.find('\n', at + 1) - at - 1);
    CHECK(has(line, " --set timeout=4s"));
  }
}

TEST_CASE("compare refuses a column that a run has many values of, beside one that is there") {
  const Folder folder;
  const std::string scenario = folder.file("bank.json", R"({"length": "5s", "nodes": {
      "store": {"stack": ["phi-accrual", "membership", "register"]}, "client": {"stack": ["register-client"]}}})");
  const Ended ended = call({"compare", scenario, "--seeds", "1..2", "--columns",
                            "register.invoked,register.put.latency", "--lang", "en"});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 2);
  CHECK(has(ended.err, "Write p95(register.put.latency)"));
}

TEST_CASE("compare judges by the statistics that the scenario's expectations limit") {
  const Ended ended = call({"compare", source_dir() + "/scenarios/actors/bulkhead.json", "--variant", "base",
                            "--variant", "one dispatcher", "--seeds", "1..5", "--details"});
  INFO(ended.out << ended.err);
  REQUIRE(ended.code == 0);
  // Payments and reports share a history, and its latency knows only what was answered.
  CHECK_FALSE(has(ended.out, "latency"));
  CHECK(has(ended.out, "outcome"));
  CHECK(has(ended.out, "“base” is better in “payments are quick”"));
}

TEST_CASE("compare shows a results file as it is, whole or not") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "r.sqlite";
  // One of them has a warning.
  const std::vector<std::string> words = {scenario, "--over", "timeout=1s,2s,4s", "--seeds", "1..8"};
  std::vector<std::string> batch = {"batch"}, compare = {"compare"};
  batch.insert(batch.end(), words.begin(), words.end());
  compare.insert(compare.end(), words.begin(), words.end());
  batch.insert(batch.end(), {"-o", path});
  REQUIRE(call(batch).code == 0);
  std::filesystem::remove(scenario);
  const std::string shown = call({"compare", path}).out;
  folder.file("cut.json", drawn_cut());
  CHECK(without_time(shown) == without_time(call(compare).out));
  CHECK(has(call({"compare", path, "--columns", "points,took(1)"}).out, "time until noticed"));
  CHECK(call({"compare", path, "--columns", "pionts"}).code == 2);
  CHECK(call({"compare", path, "--seeds", "1..3"}).code == 2);
}

TEST_CASE("compare writes its report where it is told, in both languages") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), out = folder / "report";
  const Ended ended =
      call({"compare", scenario, "--over", "timeout=2s,4s", "--seeds", "1..4", "--out", out, "--lang", "es"});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(has(ended.out, "la media de 4 ejecuciones"));
  for (const char* name : {"table.csv", "table.md", "table.tex", "figure.svg", "report.html", "plan.json"})
    CHECK(std::filesystem::file_size(out + "/" + name) > 50);
  CHECK(has(text_of(out + "/report.html"), "mejor"));
  CHECK(has(text_of(out + "/report.html"), " --lang es"));
  CHECK_FALSE(has(text_of(out + "/table.tex"), "mejor"));
  CHECK(call({"compare", "--plan", out + "/plan.json"}).code == 0);
  CHECK(call({"compare", scenario, "--out", scenario}).code == 2);
}

TEST_CASE("compare warns if a list of values looks like a number with a decimal comma") {
  const Folder folder;
  const std::string scenario = folder.file("small.json", small_scenario());
  const auto said = [&](const std::string& values) {
    return call({"compare", scenario, "--seeds", "1..1", "--over", "/network/loss=" + values}).err;
  };
  CHECK(has(said("1,5%"), "write 1.5%"));
  CHECK(has(said("0,5%"), "write 0.5%"));
  CHECK_FALSE(has(said("0,5%,10%"), "two values"));
  CHECK_FALSE(has(said("1%,5%"), "two values"));
}

TEST_CASE("compare draws lines against an axis of numbers") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), out = folder / "report";
  const auto with = [&](const std::string& x) {
    return call({"compare", scenario, "--over", "timeout=2s,4s", "--over",
                 "n/heartbeat.monitor=all,pair=ring(k=1)", "--seeds", "1..3", "--out", out, "--x", x});
  };
  const Ended ended = with("timeout");
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(has(ended.out, "pair"));
  CHECK(has(text_of(out + "/figure.svg"), ">pair<"));
  CHECK(has(text_of(out + "/report.html"), "3 seeds"));
  CHECK(has(with("monitor").err, "Without --x"));
  CHECK(with("monitor").code == 2);
  CHECK(has(call({"compare", scenario, "--over", "timeout=2s,4s", "--x", "timeout"}).err, "--out DIR"));
}

TEST_CASE("several scenarios give a matrix of one value a cell") {
  const Folder folder;
  const std::string one = folder.file("one.json", drawn_cut());
  const std::string two = folder.file("two.json", replaced(drawn_cut(), "drawn cut", "another cut"));
  const Ended ended =
      call({"compare", one, two, "--over", "timeout=2s,15s", "--seeds", "1..4", "--cell", "took(1)"});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(has(ended.out, "scenario"));
  CHECK(has(ended.out, "\ndrawn cut"));
  CHECK(has(ended.out, "\nanother cut"));
  CHECK(has(ended.out, "not in time"));
  CHECK(has(ended.out, "~"));
  CHECK(call({"compare", one, two, "--cell", "nothing"}).code == 2);
}

TEST_CASE("the matrix marks where a bad property held, and shows how many nodes are left if that differs") {
  const std::string scenarios = source_dir() + "/scenarios/netsplits/";
  const Ended bad =
      call({"compare", scenarios + "two-halves.json", scenarios + "bridge.json", "--seeds", "1..2"});
  INFO(bad.out << bad.err);
  CHECK(has(bad.out, "x: harm with some seed"));
  CHECK(has(bad.out, "points: mean over 2 seeds."));
  CHECK(has(bad.out, "7 x\n"));
  CHECK(has(bad.out, " 9\n"));
  const Folder folder;
  // It comes back, or the run ends before: the seed draws when it crashed.
  const std::string half =
      folder.file("half.json", replaced(drawn_cut(), "\"split\": \"a | b..c\", \"for\": \"5s\"",
                                        "\"crash\": \"c\", \"for\": \"16s\""));
  const std::string other = folder.file("other.json", drawn_cut());
  const Ended left = call({"compare", half, other, "--seeds", "1..8"});
  INFO(left.out << left.err);
  CHECK(has(left.out, "n up: mean over 8 seeds."));
}

TEST_CASE("what stands above a matrix keeps to a hundred columns, its marks whole") {
  const std::string scenarios = source_dir() + "/scenarios/netsplits/";
  for (const std::string language : {"en", "es"}) {
    const Ended ended = call({"compare", scenarios + "two-halves.json", scenarios + "bridge.json", "--seeds",
                              "1..2", "--lang", language});
    INFO(ended.out << ended.err);
    const std::size_t begin = ended.out.find(language == "es" ? "puntos: " : "points: "),
                      end = ended.out.find("\n\n", begin);
    REQUIRE(end != std::string::npos);
    std::vector<std::string> lines = {""};
    for (const char c : ended.out.substr(begin, end - begin)) {
      if (c == '\n') lines.emplace_back();
      else lines.back() += c;
    }
    for (const std::string& line : lines) CHECK(netsplit::display_width(line) <= 100);
    CHECK(begins(lines[0], language == "es" ? "puntos: media de 2 semillas.   ~: "
                                            : "points: mean over 2 seeds.   ~: "));
    CHECK(lines.back().ends_with(language == "es" ? "x: daño con alguna semilla" : "x: harm with some seed"));
  }
}

TEST_CASE(
    "a comparison of strategies says when each decided, whom it killed, and who never had two clusters") {
  const std::string arena = source_dir() + "/scenarios/arena/";
  const std::vector<std::string> flags = {"--strategies", "keep-majority,auto-down,none", "--seeds", "1..2",
                                          "--details"};
  std::vector<std::string> one = {"compare", arena + "3-2.json"},
                           many = {"compare", arena + "3-2.json", arena + "4-1.json"};
  one.insert(one.end(), flags.begin(), flags.end());
  many.insert(many.end(), flags.begin(), flags.end());
  const Ended table = call(one);
  INFO(table.out << table.err);
  CHECK(has(table.out, "decided"));
  CHECK(has(table.out, "killed"));
  CHECK(has(table.out, "never"));
  CHECK(has(table.out, "undecided"));
  const Ended matrix = call(many);
  INFO(matrix.out << matrix.err);
  CHECK(has(matrix.out, "“two clusters” occurred with: auto-down.\n"));
}

TEST_CASE("the terminal and the files of compare give the same answer, which is never harm or waiting") {
  const std::string scenario = source_dir() + "/scenarios/arena/3-2.json";
  const Folder folder;
  const Ended ended = call({"compare", scenario, "--strategies", "none,auto-down,keep-oldest", "--seeds",
                            "1..3", "--out", folder / "o"});
  INFO(ended.out << ended.err);
  const auto row = [&](const std::string& name) {
    const auto at = ended.out.find("\n" + name) + 1;
    return ended.out.substr(at, ended.out.find('\n', at) - at);
  };
  CHECK(has(row("keep-oldest "), " best"));
  CHECK(has(row("auto-down "), " worst"));
  CHECK_FALSE(has(row("none "), " best"));
  for (const std::string& text :
       {ended.out, text_of(folder / "o/report.html"), text_of(folder / "o/table.md")}) {
    CHECK(has(text, "keep-oldest did best for this scenario."));
    CHECK(has(text, "With none, an operator must decide"));
  }
  const Ended matrix =
      call({"compare", scenario, source_dir() + "/scenarios/arena/1-1-1.json", "--strategies",
            "keep-majority,keep-oldest,none", "--seeds", "1..3", "--lang", "es"});
  INFO(matrix.out << matrix.err);
  CHECK(has(matrix.out, "\nejecuciones buenas "));
  CHECK(begins(matrix.out, "No hay recomendación. keep-majority es mejor en «nodos vivos»"));
  CHECK(has(matrix.out, "- Con none debe decidir un operador"));
}

TEST_CASE("compare warns of a setting once, as run does, and does not recommend it") {
  const Ended ended =
      call({"compare", source_dir() + "/scenarios/arena/3-2.json", "--over", "stable-after=1s,3s,7s,20s",
            "--set", "strategy=keep-oldest", "--seeds", "1..4", "--details"});
  INFO(ended.out << ended.err);
  CHECK(has(ended.out, "\nwarning: 1s: split-brain of member: stable-after 1 s is short for 5 members"));
  CHECK(has(ended.out, "\nwarning: 3s: split-brain of member: stable-after 3 s is short for 5 members"));
  std::size_t warnings = 0;
  for (auto at = ended.out.find("warning: "); at != std::string::npos;
       at = ended.out.find("warning: ", at + 1))
    ++warnings;
  CHECK(warnings == 2);
  CHECK(begins(ended.out, "Use stable-after=7s"));
}

TEST_CASE("a metric that takes time to find out is measured when a column asks for it") {
  const std::vector<std::string> words = {"compare",   source_dir() + "/scenarios/netsplits/two-halves.json",
                                          "--seeds",   "1..2",
                                          "--columns", "register.linearizable,reads.stale,p99(network.wait)"};
  const Ended ended = call(words);
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(has(ended.out, "0/2"));
}

TEST_CASE("names with signs of markup are text in each file that compare writes") {
  const Folder folder;
  const std::string named =
      replaced(replaced(drawn_cut(), "drawn cut", "<b>bold</b> | *cut* 50%"), "\"15s\"", "\"2500ms\"");
  const std::string scenario = folder.file(
      "signs.json",
      replaced(named, "\"patient\": {", R"x("<none>": {"set": {"timeout": "2s"}}, "x_1 & [y](z)": {)x"));
  const Ended ended =
      call({"compare", scenario, "--variant", "<none>", "--variant", "x_1 & [y](z)", "--seeds", "1..8",
            "--columns", "took(1)", "--out", folder / "out", "--lang", "en"});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  const std::string markdown = text_of(folder / "out/table.md");
  INFO(markdown);
  CHECK(has(markdown, "## \\<b>bold\\</b> \\| \\*cut\\* 50%"));
  CHECK(has(markdown, "| \\<none> |"));
  CHECK(has(markdown, "Use “\\<none>”"));
  CHECK(has(markdown, "\\<none> than with x_1 \\& \\[y\\](z). "));
  CHECK(has(markdown, ", in row x_1 \\& \\[y\\](z) "));
  CHECK(has(markdown, "`./netsplit run "));
  const std::string page = text_of(folder / "out/report.html"), picture = text_of(folder / "out/figure.svg");
  for (const std::string& text : {page, picture}) {
    CHECK_FALSE(has(text, "<b>"));
    CHECK_FALSE(has(text, "<none>"));
    CHECK(has(text, "&lt;b&gt;bold"));
    CHECK(has(text, "&lt;none&gt;"));
  }
  CHECK(has(text_of(folder / "out/table.tex"), "x\\_1 \\& [y](z)"));
  CHECK(has(text_of(folder / "out/table.csv"), "<b>bold</b> | *cut* 50%,<none>,"));
}

TEST_CASE("a file whose variant is called base is refused, in compare as in run") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", replaced(drawn_cut(), "\"patient\"", "\"base\""));
  for (const char* verb : {"run", "compare", "check"}) {
    const Ended ended = call({verb, scenario, "--lang", "en"});
    INFO(verb << "\n" << ended.out << ended.err);
    CHECK(ended.code == 2);
    CHECK(has(unwrapped(ended.out + ended.err), "means the scenario without a variant"));
  }
}
