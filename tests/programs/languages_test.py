"""Tests the modules, templates and exercises of one language. Usage: languages_test.py PROGRAM Python|Elixir|Java"""

import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = os.path.abspath(sys.argv.pop(1))


class Language:
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def netsplit(self, *words, code=0):
        environment = dict(os.environ, NETSPLIT_HOME=str(ROOT), LC_ALL="C.UTF-8", XDG_CACHE_HOME=str(self.folder / "cache"))
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, env=environment, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join((done.stderr + done.stdout).split())

    def flag(self, name):
        return f"--program={self.interpreter} '{name}{self.extension}'"

    def new(self, kind, name):
        self.netsplit("new", kind, name, "--language", type(self).__name__.lower())

    def probe(self, line, code):
        """Runs a program whose fifth line handles a command at node b."""
        (self.folder / f"probe{self.extension}").write_text(self.source.replace("LINE", line), encoding="utf-8")
        scenario = {"name": "probe", "length": "9s", "nodes": {"peer": {"names": "a..b", "stack": ["probe"]}}}
        scenario["timeline"] = [
            {"at": "1s", "set": "probe.greeting", "on": "b", "to": "a text of more than 16 bytes"},
            {"at": "2s", "do": "probe.go", "on": "b"},
        ]
        (self.folder / "probe.json").write_text(json.dumps(scenario))
        return self.netsplit("run", "probe.json", self.flag("probe"), code=code)

    def test_the_heartbeat_replaces_the_shipped_one(self):
        self.new("protocol", "heartbeat")
        self.netsplit("audit", "heartbeat.json", self.flag("heartbeat"))
        report = self.netsplit("run", "two-halves", "--strict", self.flag("heartbeat"))
        self.assertIn("replaces the shipped protocol heartbeat", report)
        self.assertIn("two primaries for 58 s", report)

    def test_a_skeleton_gets_hints_and_its_solution_passes(self):
        self.new("protocol", "my-heartbeat")
        self.new("strategy", "my-strategy")
        tsae = ROOT / "sim/programs/exercises/tsae_solution"
        for name, solution in {"heartbeat": "my-heartbeat", "strategy": "my-strategy", "tsae": tsae}.items():
            self.new("exercise", name)
            self.assertIn("(step 3)", self.netsplit("run", f"{name}.json", self.flag(name), code=1))
            self.assertRegex(self.netsplit("run", f"{name}.json", "-q", self.flag(solution)), "^ok ")

    def test_values_arrive_as_they_were_sent(self):
        output = self.probe(self.lines["send"], 0).lower()
        self.assertIn("equal: true", output)
        self.assertIn("node a at 3", output)
        self.assertIn("about 7", output)

    def test_an_ordered_channel_keeps_the_order_and_reports_a_crash(self):
        (self.folder / f"fifo{self.extension}").write_text(self.channel)
        scenario = {"length": "9s", "nodes": {"peer": {"names": "a..b", "stack": ["fifo"]}}}
        scenario["network"] = {"delay": {"uniform": ["1ms", "100ms"]}}
        scenario["timeline"] = [
            {"at": "1s", "do": "fifo.go", "on": "b"},
            {"at": "5s", "crash": "a", "for": "1s"},
            {"at": "7s", "do": "fifo.go", "on": "b"},
        ]
        (self.folder / "fifo.json").write_text(json.dumps(scenario))
        output = self.netsplit("run", "fifo.json", self.flag("fifo"))
        self.assertEqual("".join(re.findall(r"got (\d)", output))[:9], "123456789")
        self.assertRegex(output, r"node b at [5-7][.\d]* s: lost a")

    def test_a_print_appears_once_with_its_place(self):
        output = self.probe(self.lines["print"], 0)
        self.assertEqual(output.count(f"probe{self.extension}:5: node b at 2 s: a text of more than 16 bytes"), 1, output)

    def test_an_exception_names_its_place(self):
        self.assertRegex(self.probe(self.lines["raise"], 4), r"at 2 s.*node b.*probe\.\w+:5: .*oh no")

    def test_a_syntax_error_names_its_line(self):
        self.assertRegex(self.probe("x = )", 2), r'probe\.\w+(", line |:)5')

    def test_an_endless_loop_names_its_place(self):
        self.assertRegex(self.probe(self.lines["loop"], 4), r"at 2 s.*node b.*probe\.\w+:5: the handler does not return")

    def test_a_typical_mistake_is_named(self):
        for line, code, message in self.mistakes:
            self.assertIn(message, self.probe(line, code))

    def test_the_real_clock_gets_a_warning(self):
        self.assertRegex(self.probe(self.lines["clock"], 0), "node b at 2 s: the program does not repeat.*second answer")


class Python(Language, unittest.TestCase):
    interpreter, extension = "python3", ".py"
    mistakes = [
        ('self.saved["x"] = 1', 4, "write self.save(x="),
        ('self.send("a", "a_value", valeu=1)', 4, "probe.py:5: TypeError"),
        ('self.send("a", "a_value", value=Probe())', 4, "a Probe cannot be sent or saved"),
        ('self.save(x=__import__("collections").defaultdict(int))', 0, "a defaultdict arrives as a plain dict"),
        ('self.after(20_000, "late", 1)', 0, "a delay of 20000 ns"),
        ("self.leadng = True", 0, "Did you mean the field leading?"),
    ]
    source = """from netsplit import *; import time
VALUE = {1: (2.5, None), "$set": {"ñ\\n", frozenset([2**70])}, (1, 2): [{"$tuple": True}, "x" * 300_000]}
class Probe(Node):
    def do_go(self):
        LINE
    def on_a_value(self, peer, value): print("equal:", value == VALUE); self.after("1s", "late", 7)
    def timer_late(self, number): print("about", number)
    name, greeting, leading = "probe", param("text"), field("flag")
run(Probe)
"""
    channel = """from netsplit import *
class Fifo(Node):
    name, ordered_channels = "fifo", True
    def do_go(self):
        for number in range(1, 10): self.send("a", "count", number=number)
    def on_count(self, peer, number): print("got", number)
    def when_broken(self, peer): print("lost", peer)
run(Fifo)
"""
    lines = {
        "send": 'self.send("a", "a_value", value=VALUE)',
        "print": "print(self.greeting)",
        "raise": 'raise ValueError("oh no")',
        "loop": "while True: time.sleep(0.1)",
        "clock": "self.save(at=time.time_ns())",
    }

    def test_records_arrive_and_are_saved_with_their_types(self):
        records = """import dataclasses, enum, typing
Pair, Role, Bits = typing.NamedTuple("Pair", term=int, value=set), enum.IntEnum("Role", "A B"), enum.Flag("Bits", "X Y")
Box = dataclasses.make_dataclass("Box", ["pair", "role"], frozen=True)
VALUE = [Box(Pair(1, {2}), Role.B), {Role.A: Bits.X | Bits.Y}]
"""
        self.source = re.sub("VALUE = .*\n", records, self.source).replace("value == VALUE", "repr(value) == repr(VALUE)")
        self.assertIn("equal: True", self.probe('self.save(x=VALUE); self.send("a", "a_value", value=self.saved["x"])', 0))

    def test_the_guide_finds_and_explains_two_leaders(self):
        guide = (ROOT / "docs/extending/protocol.md").read_text(encoding="utf-8")
        for language, name in [("python", "leader.py"), ("json", "leader.json")]:
            (self.folder / name).write_text(re.search(f"```{language}\n(.*?)```", guide, re.S)[1])
        self.netsplit("run", "leader.json", self.flag("leader"))
        found = self.netsplit(
            "hunt", "leader.json", "--break=one-leader", "--vary=split", "-o", "found.json", self.flag("leader")
        )
        self.assertNotIn("warning", found)
        why = self.netsplit("why", "found.json", "one-leader", self.flag("leader"))
        self.assertRegex(why, "node a has the role .leading. from the start.*suspects node a.*node b takes the lead")

    def test_the_strategy_of_the_manual_joins_the_matrix(self):
        page = (ROOT / "docs/extending/programs.md").read_text("utf-8")
        (self.folder / "larger.py").write_text(re.search("```python\n(from netsplit import Strategy.*?)```", page, re.S)[1])
        self.assertRegex(
            self.netsplit("review", "--nodes", "3", "--splits", "crash", "--details", "-q", self.flag("larger"), code=1),
            " larger ",
        )


class Elixir(Language, unittest.TestCase):
    interpreter, extension = "elixir", ".exs"
    mistakes = [
        ("Netsplit.save(n, x: 1)", 0, "probe.exs:5: node b at 2 s: this action has no effect"),
        ('n = Netsplit.send_to(n, "a", :a_value, %URI{})', 4, "give the struct a key"),
        ("Process.send_after(self(), :x, 1)", 0, "probe.exs:5: Process.send_after is not simulated"),
    ]
    source = """Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))
defmodule Probe do
  @value %{1 => {2.5e30, nil}, ":a" => MapSet.new([:a, "ñ\\n", <<255>>, 2 ** 70]), s: %URI{port: 1}, b: [c: String.duplicate("x", 300_000)]}
  def handle({:command, :go, _}, n) do
    LINE
    n
  end
  def handle({:message, :a_value, _, body}, n), do: (IO.puts("equal: #{body.value === @value}"); Netsplit.arm(n, "1s", :late, 7))
  def handle({:timer, :late, number}, n), do: (IO.puts("about #{number}"); n)
  def handle(:start, n), do: n
end
Netsplit.run(Probe, name: "probe", params: [greeting: :text], commands: [go: []], messages: [:a_value], timers: [:late])
"""
    channel = """Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))
defmodule Fifo do
  def handle({:command, :go, _}, n), do: Enum.reduce(1..9, n, &Netsplit.send_to(&2, "a", :count, number: &1))
  def handle({:message, :count, _, body}, n), do: (IO.puts("got #{body.number}"); n)
  def handle({:broken, peer}, n), do: (IO.puts("lost #{peer}"); n)
  def handle(:start, n), do: n
end
Netsplit.run(Fifo, name: "fifo", ordered_channels: true, commands: [go: []], messages: [:count])
"""
    lines = {
        "send": 'n = Netsplit.send_to(n, "a", :a_value, value: @value)',
        "print": "IO.puts(n.greeting)",
        "raise": 'raise "oh no"',
        "loop": "Enum.each(Stream.cycle([100]), &Process.sleep/1)",
        "clock": "n = Netsplit.save(n, at: System.os_time())",
    }


class Java(Language, unittest.TestCase):
    interpreter, extension = "java", ".java"
    mistakes = [
        ('send("a", new Go());', 4, "probe.java:5: IllegalArgumentException: add the method on(String peer, Go message)"),
        ('save("x", new StringBuilder());', 4, "java.lang.StringBuilder cannot be sent or saved"),
        ('after("1s", "early");', 4, "the timer early needs a method"),
        ('after(20_000, "late", 1);', 0, "a delay of 20000 ns"),
        ("command(go);", 4, "probe.java:5: StackOverflowError"),
    ]
    source = """import java.util.*; import netsplit.Netsplit;
public class Probe extends Netsplit.Node {
  enum Role { A, B } record Go() {} record Pair(long term, Set<Role> roles) {} record AValue(Object value) {}
  void command(Go go) throws Exception {
    LINE
  }
  Object value = Map.of(1, Arrays.asList(2.5e30, null, 7L, 1L << 60), "$set", Set.of("ñ\\n\\"", "x".repeat(300_000)),
      new Pair(1, Set.of(Role.B)), new TreeMap<>(Map.of("k", true)));
  String greeting = "";
  void on(String peer, AValue got) { System.out.println("equal: " + value.equals(got.value())); after("1s", "late", 7); }
  void timerLate(long number) { System.out.println("about " + number); }
  protected void declare(Netsplit.Declaration it) { it.name("probe"); it.param("greeting"); }
  public static void main(String[] words) { Netsplit.run(Probe.class); }
}
"""
    channel = """import netsplit.Netsplit;
class Fifo extends Netsplit.Node {
  record Go() {} record Count(int number) {}
  void command(Go go) { for (int number = 1; number < 10; ++number) send("a", new Count(number)); }
  void on(String peer, Count count) { System.out.println("got " + count.number()); }
  protected void whenBroken(String peer) { System.out.println("lost " + peer); }
  protected void declare(Netsplit.Declaration it) { it.name("fifo"); it.orderedChannels(); }
  public static void main(String[] words) { Netsplit.run(Fifo.class); }
}
"""
    lines = {
        "send": 'save("x", value); send("a", new AValue(saved("x", null)));',
        "print": "System.out.println(greeting);",
        "raise": 'throw new Exception("oh no");',
        "loop": "while (true) Thread.sleep(100);",
        "clock": 'save("at", System.nanoTime());',
    }

    def test_the_shipped_sources_compile_without_a_warning(self):
        programs = ROOT / "sim/programs"
        # The files of one group have different classes.
        for group in ["modules/*", "labs/*/*", "templates/*"], ["exercises/[hs]*", "exercises/tsae", "../../tests/labs/*/*"]:
            files = {*programs.glob("modules/*.java"), *(file for one in group for file in programs.glob(one + ".java"))}
            subprocess.run(
                ["javac", "-Xlint:all", "-Werror", "--release", "17", "-encoding", "UTF-8", "-d", self.folder, *files], check=True
            )

    def test_a_program_is_compiled_again_only_when_one_of_its_files_changes(self):
        helper = self.folder / "Helper.java"
        helper.write_text('class Helper { static String word = "first"; }')
        self.assertIn("first", self.probe("System.out.println(Helper.word);", 0))
        (jar,) = self.folder.glob("cache/netsplit/java/*.jar")
        compiled = jar.stat().st_ino
        self.probe("System.out.println(Helper.word);", 0)
        self.assertEqual(jar.stat().st_ino, compiled)
        helper.write_text('class Helper { static String word = "other"; }')
        self.assertIn("other", self.probe("System.out.println(Helper.word);", 0))

    def test_a_file_that_speaks_the_line_protocol_by_itself_still_runs(self):
        source = r'package any; public class Own { public static void main(String[] words) { System.out.println("{\"netsplit\":1,\"name\":\"" + words[0] + "\"}"); } }'
        (self.folder / "mine.java").write_text(source)
        self.assertIn("own-name", self.netsplit("describe", "own-name", "--program", "java mine.java own-name"))

    def test_the_examples_of_the_manual_run_in_java_and_in_scala(self):
        page = (ROOT / "docs/extending/java.md").read_text("utf-8")
        for language in "java", "scala":
            (self.folder / f"Ping.{language}").write_text(re.search(f"```{language}\n(.*?)```", page, re.S)[1])
        scenario = {"length": "5500ms", "nodes": {"peer": {"names": "a..b", "stack": ["ping"]}}}
        scenario.update(timeline=[{"at": "2500ms", "crash": "a", "for": "100ms"}], expect=[{"finally": "a.heard == 5"}])
        (self.folder / "ping.json").write_text(json.dumps(scenario))
        self.netsplit("run", "ping.json", "--program", "java Ping.java")
        steps = "\n".join(re.findall(r"(?m)^    ((?:javac|scalac) .*)", page)).replace("sim/programs", str(ROOT / "sim/programs"))
        subprocess.run(["sh", "-ec", steps], cwd=self.folder, check=True)
        self.netsplit("run", "ping.json", "--program", re.search(r"--program '(scala .*)'", page)[1])


unittest.main()
