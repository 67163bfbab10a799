#!/usr/bin/env python3
"""Solutions pass the shipped labs, and a wrong program for each rule fails.

Usage: [LABS=a,b] PROGRAM SEEDS [CLASS…]
"""
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from mistake import STACKED, below, solution
from rules import RULES

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from seeds import seeds  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = str(Path(sys.argv.pop(1)).resolve())
SEEDS = seeds(int(sys.argv.pop(1)))
# A wrong program that fails in a directed case does so with any seed. Solutions with ticks take longer.
FEW, FEWEST = 5, 1
LABS = {lab: RULES[lab] for lab in os.environ.get("LABS", ",".join(RULES)).split(",")}
LANGUAGES = {"python": "python3", "elixir": "elixir", "java": "java"}


class Lab(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def netsplit(self, *words, typed=""):
        environment = {**os.environ, "NETSPLIT_HOME": str(ROOT), "XDG_CACHE_HOME": str(self.home / "cache")}
        return subprocess.run(
            [PROGRAM, *map(str, words)], input=typed, cwd=self.home, env=environment, text=True, capture_output=True
        )

    def check(self, code, lab, source, *flags, interpreter="python3", below=None):
        extension = ".java" if interpreter == "java" else ""
        (self.home / f"mine{extension}").write_text(source)
        if below:
            (self.home / f"below{extension}").write_text(below)
            flags += "--program", f"java below{extension}" if extension else "python3 below"
        done = self.netsplit("lab", lab, "--program", f"{interpreter} mine{extension}", *flags)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertNotIn("ends with an error", done.stdout)
        return done.stdout


class Solutions(Lab):
    def test_solutions_pass(self):
        for lab in LABS:
            for seed in SEEDS:
                with self.subTest(lab=lab, seed=seed):
                    self.check(0, lab, solution(lab), "-q", "--seed", seed, below=below(lab))

    def test_solutions_with_ticks_and_records_pass(self):
        for lab in [lab for lab in LABS if lab not in STACKED]:
            for seed in SEEDS[:FEWEST]:
                with self.subTest(lab=lab, seed=seed):
                    self.check(0, lab, solution(lab, "ticks"), "-q", "--seed", seed)


class Mistakes(Lab):
    def test_the_table_quotes_each_step_and_each_number_of_the_task(self):
        for lab, mistakes in RULES.items():
            task = (ROOT / "sim/programs/labs" / lab / "task.md").read_text()
            quotes = [mistake.rule for mistake in mistakes]
            self.assertEqual([quote for quote in quotes if quote not in task], [])
            for step in re.findall(r"\*\*Step \d\.\*\* (.*)", task):
                for sentence in [step] + [one for one in step.split(". ") if re.search(r"\d|two minutes", one)]:
                    self.assertTrue(any(quote in sentence for quote in quotes), sentence)

    def test_each_wrong_program_fails_its_stage(self):
        for lab, mistakes in LABS.items():
            for mistake in mistakes:
                with self.subTest(lab=lab, rule=mistake.rule):
                    runs = []
                    for seed in SEEDS:
                        flags = "-q", "-j1", "--stage", mistake.stage, "--seed", seed
                        line = self.check(1, lab, mistake.source(lab), *flags, below=mistake.below(lab))
                        runs.append(int(line.split(": run ")[1].split()[0]))
                        if len(runs) == FEW and max(runs) - min(runs) < 3:
                            break
                    print(f"{lab}, {mistake.rule}: {mistake.stage} fails in the runs", *runs, flush=True)


class OwnLab(Lab):
    """A teacher's lab without scripted cases."""

    FOLDER = ROOT / "tests/data/paxos-lab"
    RIGHT = (FOLDER / "solution.py").read_text()
    FORGETS_PROMISE = RIGHT.replace("self.save(promised=ballot)", "pass")
    ACCEPT_IS_NO_PROMISE = RIGHT.replace("self.promised, self.accepted = ballot, [", "self.accepted = [").replace(
        "save(promised=ballot, accepted", "save(accepted"
    )

    def test_storms_find_the_classic_mistakes_of_paxos(self):
        for seed in SEEDS[:FEW]:
            for source in self.FORGETS_PROMISE, self.ACCEPT_IS_NO_PROMISE:
                self.assertIn("learn different values", self.check(1, self.FOLDER, source, "--with-check", "-q", "--seed", seed))

    def test_rounds_work_with_five_nodes_and_with_ordered_channels(self):
        ordered = self.RIGHT.replace("    badge =", "    ordered_channels = True\n    badge =")
        lowest = ordered.replace("max(self.promises.values()", "min(self.promises.values()")
        for source, right, nodes in (self.FORGETS_PROMISE, self.RIGHT, "a..e"), (lowest, ordered, "a..c"):
            (self.home / "mine").write_text(source)
            programs = "--program", "python3 mine", "--program", f"python3 {self.FOLDER / 'check.py'}"
            hunt = f"--break agreement --vary quick-rounds --runs 3000 --set /nodes/peer/names={nodes} -q -o found.json".split()
            done = self.netsplit("hunt", self.FOLDER / "paxos.json", *programs, *hunt)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            self.assertEqual(self.netsplit("run", "found.json", *programs).returncode, 1)
            (self.home / "mine").write_text(right)
            self.assertEqual(self.netsplit("run", "found.json", *programs).returncode, 0)


class Feedback(Lab):
    def test_a_log_that_the_check_cannot_read_earns_nothing(self):
        hidden = below("snapshots").replace("self.log.append([self.term, command])", "self.log.append([self.term, command, 0])")
        self.assertNotEqual(hidden, below("snapshots"))
        self.assertIn("log", self.check(1, "snapshots", solution("snapshots"), "--stage", "4", below=hidden))

    def test_a_reduced_run_repeats_and_a_solution_passes_it(self):
        for lab, (*_, mistake) in LABS.items():
            with self.subTest(lab=lab):
                printed = self.check(1, lab, mistake.source(lab), "--stage", mistake.stage, below=mistake.below(lab))
                self.assertIn("<svg", (self.home / f"{lab}.failure.svg").read_text())
                run = shlex.split(re.search(r" (run \S+failure.json .*)", printed)[1]) + ["--json"]
                self.assertIn('"verdict": "failed"', self.netsplit(*run).stdout)
                (self.home / "mine").write_text(solution(lab))
                (self.home / "below").write_text(below(lab) or "")
                self.assertIn('"verdict": "held"', self.netsplit(*run).stdout)

    def test_requests_and_replies_show_their_operation(self):
        source = solution("primary-backup").replace(" and operation not in self.executed", "")
        printed = self.check(1, "primary-backup", source, "--stage", "loss")
        self.assertRegex(printed, r"→ a: put\(key=0, value=\d+, operation=\d+\)")
        self.assertRegex(printed, r"sends put-ok\(operation=\d+\)")

    def test_the_excerpt_and_the_debugger_follow_the_operations_of_the_verdict(self):
        source = solution("store").replace("operation not in self.executed", "operation > max(self.executed, default=0)")
        printed = self.check(1, "store", source, "--stage", "reads")
        named = re.findall(r"(?m)^Operation (\d+), key (\d): .* to (\S+) s\)", printed)
        self.assertGreater(len(named), 1)
        self.assertIn(f"At {max(float(end) for *_, end in named):.3f} s", printed)
        numbers = {number for number, *_ in named}
        self.assertEqual(set(re.findall(r"operation (\d+) begins", printed)), numbers)
        self.assertEqual(set(re.findall(r'applies \["\w+",(\d+),', printed)), numbers)
        debug = shlex.split(re.search(r" (lab --debug .*)", printed)[1])
        session = self.netsplit(*debug, typed="c\n" * 50).stdout
        stops = re.findall(r"(?m)^ *(\S+) s  .*?(?:operation=|applied \['\w+', )(\d+).*\nThis is", session)
        self.assertEqual({number for _, number in stops}, numbers)
        other = re.search(r"(\S+) s  \w+: leader", session)[1]
        session = self.netsplit(*debug, "--at", other.replace(".", ","), typed="c\n" * 50).stdout
        self.assertEqual(set(re.findall(r"(?m)^ *(\S+) s  .*\nThis is", session)), {other})
        self.assertIn("Its nearest one is at", self.netsplit(*debug, "--at", "99s").stderr)
        self.assertIn("is no time", self.netsplit(*debug, "--at", "soon").stderr)

    def test_a_delay_without_a_unit_gets_a_warning(self):
        printed = self.check(1, "raft", solution("raft").replace(" * MILLISECOND", ""), "-q")
        self.assertIn("Numbers are nanoseconds", " ".join(printed.split()))

    def test_the_task_states_a_limit_that_grows_with_the_run(self):
        self.assertIn("250 events for each node", " ".join(self.netsplit("lab", "broadcast").stdout.split()))
        source = solution("broadcast", "ticks").replace('"50ms"', '"2ms"')
        # 250 events for each of 5 nodes in 9.1 s, which count as 10 s.
        self.assertIn("exceeds 12500 events", self.check(1, "broadcast", source, "-q", "--stage", "relay"))


class Debugger(Lab):
    def debug(self, printed, typed, *more):
        words = shlex.split(re.search(r" (lab --debug .*)", printed)[1])
        done = self.netsplit(*words, *more, typed=typed)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout + done.stderr

    def test_pdb_stops_at_the_event_that_broke_the_rule(self):
        source = solution("raft", "ticks").replace("2 * copies > len(self.nodes)", "copies > 1")
        printed = self.check(1, "raft", source, "--stage", "log")
        session = self.debug(printed, "p ('state', self.commit, type(self.log[0]).__name__)\nc\n")
        self.assertRegex(session, r"(?s)mine\(\d+\)on_stored.*\('state', 5, 'Entry'\).*commit = 6")

    def test_a_breakpoint_waits_for_the_replay_and_an_exception_stops_it(self):
        source = solution("cart").replace("self.added.update(added)", "breakpoint(); self.added.update(added + 1)")
        (self.home / "mine").write_text(source)
        printed = self.netsplit("lab", "cart", "--program", "python3 mine").stdout
        self.assertIn("a debugger cannot stop a simulated run", " ".join(printed.split()))
        session = self.debug(printed, "c\n" * 2 + "p ('peer', peer in self.others)\n" * 3)
        self.assertRegex(session, r"(?s)TypeError.*\('peer', True\)")

    def test_an_editor_needs_only_the_printed_variables(self):
        source = solution("cart").replace("self.removed |= removed", "pass")
        printed = self.check(1, "cart", source, "--stage", "remove")
        variables = dict(re.findall(r"(?m)^  (\w+)=(.*)", self.debug(printed, "c\n")))
        editor = "import runpy, sys; sys.settrace(lambda *_: None); runpy.run_path('mine', run_name='__main__')"
        done = subprocess.run([sys.executable, "-Bc", editor], cwd=self.home, env=variables, text=True, capture_output=True)
        self.assertRegex(done.stdout, r"(?s): start.*This is the last event")
        self.assertNotIn("Pdb", done.stdout)

    def test_a_wrong_node_or_file_is_refused(self):
        self.check(1, "cart", solution("cart").replace("{self.me}", ""))
        debug = "lab", "--program", "python3 mine", "--debug"
        self.assertIn("Choose from a, b, c", self.netsplit(*debug, "cart.failure.jsonl", "--node", "z").stderr)
        self.assertIn("not the file of a failing run's events", self.netsplit(*debug, "cart.failure.json").stderr)

    def test_elixir_repeats_a_node(self):
        source = solution("broadcast", extension="exs").replace('"500ms"', '"3500ms"')
        self.assertRegex(
            self.debug(self.check(1, "broadcast", source, interpreter="elixir"), ""), r"message texts .*\n.*sends ack"
        )


class Stacks(Lab):
    def test_a_stage_without_the_second_program_keeps_the_earlier_points(self):
        for second, reason in (None, "needs your program my-raft"), (solution("raft"), "cannot run on your program my-raft"):
            result = json.loads(self.check(1, "snapshots", solution("store"), "--json", below=second))
            self.assertEqual([stage["status"] for stage in result["stages"]], ["passed"] * 2 + ["not-run"] * 3)
            self.assertEqual(result["points"], 2)
            self.assertIn(reason, result["stages"][2]["feedback"])

    def test_the_programs_may_come_in_any_order(self):
        self.check(0, "snapshots", below("snapshots"), "-q", "--stage", "bounded", below=solution("store"))
        self.assertIn(
            "takes only one program",
            self.netsplit("lab", "raft", "--program", "python3 mine", "--program", "python3 below").stderr,
        )

    def test_the_rules_of_raft_know_the_logs_of_a_solution_with_snapshots(self):
        scenario = json.loads((ROOT / "sim/programs/labs/snapshots/scenario.json").read_text())
        scenario["expect"] = [{"always": "knows-logs"}, {"always": "keeps-entries"}]
        (self.home / "one.json").write_text(json.dumps(scenario))
        stage = {"name": "rounds", "below": "my-raft", "variant": "own", "runs": 6, "set": {"client/register-client.rate": "9/s"}}
        stage["storm"] = {"until": "4s", "scale": "400ms", "kinds": ["slow-rounds"]}
        check = os.path.relpath(ROOT / "sim/programs/labs/raft/snapshots_check.py", self.home)
        (self.home / "lab.json").write_text(json.dumps({"name": "x", "scenario": "one.json", "check": check, "stages": [stage]}))
        self.check(0, "lab.json", solution("store"), "--with-check", "-q", below=below("snapshots"))

    def test_a_stacked_raft_still_passes_its_own_lab(self):
        self.check(0, "raft", below("store"), "-q", "--stage", "log")

    def test_the_events_show_the_commands_and_hide_the_shipped_log(self):
        printed = self.check(1, "store", solution("store").replace(" and operation not in self.executed", ""), "--stage", "once")
        self.assertRegex(printed, r'(?s)proposes \["put",\d+,0,1000\].*applies \["put",\d+,0,1000\].*from 2000 back to 1000')
        self.assertNotIn("append", (self.home / "store.failure.txt").read_text())

    def test_a_log_may_apply_only_what_was_proposed(self):
        (self.home / "mine").write_text(solution("store"))
        (self.home / "below").write_text(below("store").replace("self.base][1])", "self.base])"))
        done = self.netsplit("lab", "store", "--stage", "own-raft", "--program", "python3 mine", "--program", "python3 below")
        self.assertIn("nobody has proposed the command", " ".join(done.stdout.split()))

    def test_the_debugger_repeats_either_program_alone(self):
        wrong = below("store").replace("elif self.leader:", "elif False:")
        self.check(1, "store", solution("store"), "--stage", "own-raft", below=wrong)
        for file, own, other in ("mine", "get(", "append("), ("below", "append(", "get("):
            session = self.netsplit(
                "lab", "--debug", "store.failure.jsonl", "--node", "a", "--program", "python3 " + file, typed="c\n"
            )
            self.assertIn(own, session.stdout)
            self.assertNotIn(other, session.stdout)


class JavaSolutions(Lab):
    def test_raft_and_the_store_pass(self):
        raft, store = solution("raft", extension="java"), solution("store", extension="java")
        for seed in SEEDS:
            self.check(0, "raft", raft, "-q", "--seed", seed, interpreter="java")
            self.check(0, "store", store, "-q", "--seed", seed, interpreter="java", below=raft)
        self.check(0, "snapshots", store, "-q", "--stage", "load", interpreter="java")

    def test_commit_and_paxos_pass(self):
        for lab in "commit", "paxos":
            for seed in SEEDS[:FEWEST]:
                self.check(0, lab, solution(lab, extension="java"), "-q", "--seed", seed, interpreter="java")


class Languages(Lab):
    def test_a_store_in_elixir_runs_on_a_raft_in_python(self):
        source = solution("store", extension="exs")
        self.check(0, "snapshots", source, "-q", "--stage", "behind", interpreter="elixir", below=below("snapshots"))

    def test_a_store_in_python_runs_on_a_log_in_elixir(self):
        """The log has one node, so it commits at once. Each command ends in a snapshot, which a restart installs."""
        (self.home / "log.exs").write_text(
            """Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))
defmodule Log do
  import Netsplit.Consensus
  def handle(:start, n), do: if(n.saved[:state], do: install(n, n.saved.state), else: n)
  def handle({:proposed, command}, n), do: n |> apply_command(command) |> ask_snapshot(1)
  def handle({:snapshot, 1, state}, n), do: Netsplit.save(n, state: state)
end
Netsplit.run(Log, name: "log", provides: "consensus", fields: [leading: :flag])
"""
        )
        (self.home / "mine").write_text(solution("store"))
        nodes = {"a": {"stack": ["log", "my-store"]}, "ana": {"stack": ["register-client"]}}
        expect = [{"finally": "register.linearizable"}, {"finally": "ana.done > 60"}]
        scenario = {"length": "20s", "nodes": nodes, "timeline": [{"at": "9s", "crash": "a", "for": "1s"}], "expect": expect}
        (self.home / "one.json").write_text(json.dumps(scenario))
        done = self.netsplit("run", "one.json", "--program", "python3 mine", "--program", "elixir log.exs")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_the_debugger_repeats_a_node_in_java(self):
        source = solution("store", extension="java").replace("if (executed.add(put.operation())) ", "")
        printed = self.check(1, "store", source, "--stage", "once", interpreter="java")
        session = self.netsplit(*shlex.split(re.search(r" (lab --debug .*)", printed)[1]))
        self.assertRegex(session.stdout, r"(?s)applied Put\[operation=\d+, key=0, value=1000\]\nThis is the last event.*data")

    def test_the_errors_of_javac_keep_their_lines(self):
        (self.home / "Mine.java").write_text(solution("store", extension="java").replace("propose(get);", "propose(got);"))
        errors = self.netsplit("lab", "store", "--program", "java Mine.java").stderr
        line, mark = re.search(r"(?m)^Mine.java:\d+: cannot find symbol\n(.*)\n( *)\^\n +symbol: +variable got", errors).groups()
        self.assertEqual(line.index("got"), len(mark))

    def test_solutions_in_elixir_pass(self):
        for lab in "broadcast", "cart", "commit", "paxos":
            self.check(0, lab, solution(lab, extension="exs"), "-q", interpreter="elixir")

    def test_each_skeleton_starts_and_earns_nothing(self):
        for lab in LABS:
            for language, interpreter in LANGUAGES.items():
                with self.subTest(lab=lab, language=language):
                    self.netsplit("new", "lab", lab, "--language", language, "--lang", "es", "--dir", lab + language)
                    source = next((self.home / (lab + language)).iterdir()).read_text()
                    self.assertNotRegex(source, "[Ss]tep")
                    self.assertIn("Passed 0 of", self.check(1, lab, source, "-q", "-j1", interpreter=interpreter))


unittest.main()
