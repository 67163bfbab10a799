#include "tests/cli/program.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

TEST_CASE("check runs the base and every variant, and lists nothing if all is as expected") {
  const Folder folder;
  const Ended ended = call({"check", folder.file("small.json", small_scenario())});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(ended.out == "2 runs of 1 scenario: all as expected\n");
  CHECK(ended.err.empty());
}

TEST_CASE("check finds the files below a directory, in order, and fails with the worst of them") {
  const Folder folder;
  folder.file("set/b.json", small_scenario());
  folder.file("set/a/deep.json", replaced(small_scenario(), "\"timeout\": \"3s\"", "\"timeout\": \"20s\""));
  folder.file("set/notes.txt", "no scenario");
  const Ended failed = call({"check", folder / "set"});
  CHECK(failed.code == 1);
  CHECK(begins(unwrapped(failed.out), "FAILED a/deep expectation 1 should hold, but failed: "));
  CHECK(has(unwrapped(failed.out),
            "Its variant “patient” passed. That variant predicts that expectation 1 fails."));
  CHECK(has(failed.out, "\n1 of 4 runs failed."));
  CHECK(has(failed.out, "Why: ./netsplit why " + (folder / "set/a/deep.json") + " 1\n"));
  folder.file("set/c.json", "{\n  \"length\": 12\n}\n");
  const Ended bad = call({"check", folder / "set"});
  CHECK(bad.code == 2);
  CHECK(has(bad.err, "c.json:2"));
  CHECK(has(bad.out, "\nFAILED  c                   cannot be read: "));
  CHECK(has(bad.out, "\n2 of 5 runs failed."));
  CHECK(call({"check", folder / "nowhere.json"}).code == 2);
  std::filesystem::create_directory(folder / "empty");
  CHECK(call({"check", folder / "empty"}).code == 2);
}

TEST_CASE("other JSON files of a directory are left out") {
  const Folder folder;
  folder.file("set/a.JSON", small_scenario());
  folder.file("set/scenario.schema.json", "{\"$id\": \"x\", \"properties\": {}}");
  folder.file("set/.vscode/settings.json", "{\n  // mine\n  \"editor.tabSize\": 2,\n}");
  folder.file("set/run.json", R"({"length": "1s", "fingerprint": "0000 0000 0000 0000"})");
  const Ended ended = call({"check", folder / "set"});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(ended.out == "2 runs of 1 scenario: all as expected\n");
  CHECK(ended.err.empty());
  folder.file("none/plan.json", R"({"scenarios": ["a.json"]})");
  CHECK(call({"check", folder / "none"}).code == 2);
}

TEST_CASE("nothing checked is not passed") {
  const Folder folder;
  const std::string empty = folder.file("empty.json", "[]");
  for (const std::vector<std::string>& command : std::vector<std::vector<std::string>>{
           {"verify", "--golden", folder.file("empty.tsv", "# file\n")},
           {"verify", "--golden", source_dir() + "/tests/golden/scenarios.tsv", "--seeds", "0"},
           {"conform", empty},
           {"validate", empty}}) {
    const Ended ended = call(command);
    INFO(command[0] << "\n" << ended.out << ended.err);
    CHECK(ended.code == 2);
  }
}

TEST_CASE("a user's text cannot steer the terminal") {
  const Folder folder;
  const std::string nasty = R"(nice\u001b]0;title\u0007\u001b[31m\u009b31m)";
  const std::string file =
      folder.file("n.json", R"({"name": ")" + nasty + R"(", "about": ")" + nasty +
                                R"(", "length": "5s", "nodes": {"m": {"count": 2, "stack": ["heartbeat"]}},
    "expect": [{"name": ")" + nasty +
                                R"(", "always": "m1.up", "hint": ")" + nasty + R"("}]})");
  for (const std::string verb : {"run", "check", "describe"}) {
    const Ended ended = call({verb, file});
    INFO(ended.out << ended.err);
    CHECK(has(ended.out + ended.err, verb == "check" ? "as expected" : "nice"));
    for (const std::string bad : {"\x1b", "\x07", "\xC2\x9B"}) CHECK_FALSE(has(ended.out + ended.err, bad));
  }
}

TEST_CASE("check says which expectation was not as expected") {
  const Folder folder;
  const std::string slow = replaced(small_scenario(), "\"timeout\": \"3s\"", "\"timeout\": \"20s\"");
  CHECK(has(unwrapped(call({"check", folder.file("slow.json", slow)}).out),
            "FAILED slow expectation 1 should hold, but failed: "));
}

TEST_CASE("check takes one variant, another seed and other values, as run does") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  CHECK(has(call({"check", file}).out, "2 runs"));
  const Ended one = call({"check", file, "--variant", "patient", "--seed", "9"});
  INFO(one.out << one.err);
  CHECK(has(one.out, "1 run of 1 scenario"));
  const Ended slow = call({"check", file, "--variant", "patient", "--set", "heartbeat.timeout=3s"});
  INFO(slow.out);
  CHECK(has(slow.out, "FAILED  small  variant patient  expectation"));
  CHECK(has(unwrapped(call({"check", file, "--set", "timeout=3s"}).out),
            "with your --set in place of this variant's timeout=15s, expectation"));
  CHECK(has(slow.out, "why " + file + " 1 --variant patient --set heartbeat.timeout=3s\n"));
  CHECK(call({"check", file, "--variant", "none"}).code == 2);
}

TEST_CASE("check names every trouble of a variant whose value --set replaces") {
  const Folder folder;
  const std::string idle =
      replaced(small_scenario(), R"("for": "10s"}])",
               R"("for": "10s"}, {"name": "idle", "at": "30500ms", "cut": "a - b", "for": "1ms"}])");
  const std::string file = folder.file("idle.json", replaced(idle, R"(, "fails": ["noticed"])", ""));
  const std::string out =
      unwrapped(call({"check", file, "--strict", "--variant", "patient", "--set", "timeout=16s"}).out);
  INFO(out);
  CHECK(has(out, "timeout=15s"));
  CHECK(has(out, "expectation 1"));
  CHECK(has(out, "«idle»"));
}

TEST_CASE("--static reads and types, and does not run") {
  const Folder folder;
  const std::string slow = replaced(small_scenario(), "\"timeout\": \"3s\"", "\"timeout\": \"20s\"");
  CHECK(call({"check", "--static", folder.file("slow.json", slow)}).code == 0);
  const std::string wrong = replaced(small_scenario(), "c in b.suspects", "c in b.suspect");
  const Ended ended = call({"check", "--static", folder.file("wrong.json", wrong)});
  CHECK(ended.code == 2);
  CHECK(has(ended.err, "wrong.json:10"));
  CHECK(has(ended.err, "suspects"));
}

TEST_CASE("--junit writes every verdict as XML, with names that XML can carry") {
  const Folder folder;
  const std::string file =
      folder.file("a<b>&\".json", replaced(small_scenario(), "patient", "slow & \\\"patient\\\""));
  const Ended ended = call({"check", file, "--junit", folder / "out.xml"});
  INFO(ended.err);
  CHECK(ended.code == 0);
  const std::string xml = text_of(folder / "out.xml");
  CHECK(begins(xml, "<?xml"));
  CHECK(has(xml, "tests=\"2\" failures=\"0\""));
  CHECK(has(xml, "a&lt;b&gt;&amp;&quot;.json"));
  CHECK(has(xml, "name=\"slow &amp; &quot;patient&quot;\""));
  const std::string late = replaced(small_scenario(), "\"timeout\": \"3s\"", "\"timeout\": \"20s\"");
  call({"check", folder.file("late.json", late), "--junit", folder / "late.xml"});
  const std::string failed = text_of(folder / "late.xml");
  CHECK(has(failed, "not 1</failure>"));  // GitLab shows the text, Jenkins the attribute
  CHECK(has(failed, "name=\"base\""));
  CHECK(call({"check", file, "--junit", folder / "nowhere/out.xml"}).code == 2);
}

TEST_CASE("a CI shows each file as a class in the package of its folder") {
  const Folder folder;
  folder.file("a/v1.2/b.json", small_scenario());
  CHECK(call({"check", "a", "--junit", "out.xml"}, {.from = folder.path()}).code == 0);
  CHECK(has(text_of(folder / "out.xml"), R"(classname="a.v1_2.b" name="base" file="a/v1.2/b.json")"));
}

TEST_CASE("each file of the corpus of bad input is refused with a message, and nothing is run") {
  for (const auto& entry : std::filesystem::directory_iterator(source_dir() + "/tests/data/corpus")) {
    if (entry.path().extension() != ".json") continue;
    const Ended ended = call({"run", entry.path().string()});
    INFO(entry.path().string() << "\n" << ended.err);
    CHECK(ended.code == 2);
    CHECK(ended.out.empty());
    CHECK(has(ended.err, entry.path().filename().string()));
  }
}
