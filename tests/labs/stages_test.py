#!/usr/bin/env python3
"""Solutions pass the shipped labs, and a wrong program for each rule fails. Usage: PROGRAM SEEDS [CLASS…]"""
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from rules import RULES, solution

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = str(Path(sys.argv.pop(1)).resolve())
SEEDS = [4227458133569162 + 7919 * n for n in range(int(sys.argv.pop(1)))]
# Solutions with ticks take longer, and a wrong program that fails in a directed case does so with any seed.
FEW = 3


class Lab(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def netsplit(self, *words, typed=""):
        environment = {**os.environ, "NETSPLIT_HOME": str(ROOT)}
        return subprocess.run(
            [PROGRAM, *map(str, words)], input=typed, cwd=self.home, env=environment, text=True, capture_output=True
        )

    def check(self, code, lab, source, *flags, interpreter="python3"):
        (self.home / "mine").write_text(source)
        done = self.netsplit("lab", lab, "--program", interpreter + " mine", *flags)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertNotIn("ends with an error", done.stdout)
        return done.stdout


class Solutions(Lab):
    def test_solutions_pass(self):
        for lab in RULES:
            for seed in SEEDS:
                with self.subTest(lab=lab, seed=seed):
                    self.check(0, lab, solution(lab), "-q", "--seed", seed)

    def test_solutions_with_ticks_and_records_pass(self):
        for lab in RULES:
            for seed in SEEDS[:FEW]:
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
        for lab, mistakes in RULES.items():
            for mistake in mistakes:
                with self.subTest(lab=lab, rule=mistake.rule):
                    runs = []
                    for seed in SEEDS:
                        line = self.check(1, lab, mistake.source(lab), "-q", "-j1", "--stage", mistake.stage, "--seed", seed)
                        runs.append(int(line.split(": run ")[1].split()[0]))
                        if len(runs) == FEW and max(runs) - min(runs) < FEW:
                            break
                    print(f"{lab}, {mistake.rule}: {mistake.stage} fails in the runs", *runs, flush=True)


class Feedback(Lab):
    def test_a_reduced_run_repeats_and_a_solution_passes_it(self):
        for lab, mistakes in RULES.items():
            with self.subTest(lab=lab):
                printed = self.check(1, lab, mistakes[-1].source(lab), "--stage", mistakes[-1].stage)
                self.assertIn("<svg", (self.home / f"{lab}.failure.svg").read_text())
                run = shlex.split(re.search(r" (run \S+failure.json .*)", printed)[1]) + ["--json"]
                self.assertIn('"verdict": "failed"', self.netsplit(*run).stdout)
                (self.home / "mine").write_text(solution(lab))
                self.assertIn('"verdict": "held"', self.netsplit(*run).stdout)

    def test_requests_and_replies_show_their_operation(self):
        source = solution("primary-backup").replace(" and operation not in self.executed", "")
        printed = self.check(1, "primary-backup", source, "--stage", "loss")
        self.assertRegex(printed, r"→ a: put\(key=0, value=\d+, operation=\d+\)")
        self.assertRegex(printed, r"sends put-ok\(operation=\d+\)")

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
        self.assertRegex(session, r"(?s)mine\(\d+\)on_stored.*\('state', 0, 'Entry'\).*commit = 1")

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


class BothLanguages(Lab):
    def test_solutions_in_elixir_pass(self):
        for lab in "broadcast", "cart":
            self.check(0, lab, solution(lab, extension="exs"), "-q", interpreter="elixir")

    def test_each_skeleton_starts_and_earns_nothing(self):
        for lab in RULES:
            for language, interpreter in ("python", "python3"), ("elixir", "elixir"):
                with self.subTest(lab=lab, language=language):
                    self.netsplit("new", "lab", lab, "--language", language, "--lang", "es", "--dir", lab + language)
                    source = next((self.home / (lab + language)).iterdir()).read_text()
                    self.assertNotRegex(source, "[Ss]tep")
                    self.assertIn("Passed 0 of", self.check(1, lab, source, "-q", "-j1", interpreter=interpreter))


unittest.main()
