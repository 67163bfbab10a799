#!/usr/bin/env python3
"""Typical wrong answers to the shipped exercises lose points, and a solution loses none. Usage: PROGRAM"""
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = str(Path(sys.argv.pop(1)).resolve())
EXERCISES = ROOT / "sim/programs/exercises"

STRATEGY = """from netsplit import Strategy, param, run
class MyStrategy(Strategy):
    name = "my-strategy"
    role = param("text", "", "only members with this role count")
    def decide(self, view):
        counted = [m for m in view.members if not self.role or self.role in m.roles]
        lead = sum(1 if m.reachable else -1 for m in counted)
        tie = max(counted, key=lambda m: m.age).reachable
        return ("down-unreachable" if lead > 0 or lead == 0 and tie else "down-reachable"), "my rule"
run(MyStrategy)
"""


class Exercises(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def netsplit(self, *words):
        environment = {**os.environ, "NETSPLIT_HOME": str(ROOT)}
        return subprocess.run([PROGRAM, *map(str, words)], cwd=self.home, env=environment, text=True, capture_output=True).stdout

    def failed(self, exercise, source, seed=1):
        (self.home / "mine.py").write_text(source)
        report = self.netsplit("run", EXERCISES / f"{exercise}.json", "--program", "python3 mine.py", "--seed", seed, "--json")
        return [one["name"] for one in json.loads(report)["expectations"] if not one["as-stated"]]

    def check(self, exercise, solution, mistakes):
        for seed in 1, 2, 3:
            self.assertEqual(self.failed(exercise, solution, seed), [])
        for right, wrong, expectation in mistakes:
            with self.subTest(right=right, wrong=wrong):
                self.assertIn(right, solution)
                self.assertIn(expectation, self.failed(exercise, solution.replace(right, wrong)))

    def test_strategy(self):
        oldest = "max(counted, key=lambda m: m.age)"
        mistakes = [
            ("lead > 0 or lead == 0 and tie", "tie", "majority"),
            ("lead > 0 or lead == 0 and tie", "lead > 0 or tie", "one-cluster"),
            ("lead > 0", "lead < 0", "majority"),
            (" and tie", "", "one-cluster"),
            (" or lead == 0 and tie", "", "oldest"),
            (oldest, "counted[0]", "oldest"),
            (oldest, "counted[-1]", "oldest"),
            ("max(", "min(", "oldest"),
            (" if not self.role or self.role in m.roles", "", "by-role"),
            ("not self.role or self.role in m.roles]", "self.role in m.roles] or view.members[:1]", "majority"),
        ]
        self.check("strategy", STRATEGY, mistakes)

    def test_heartbeat(self):
        solution = (ROOT / "sim/programs/templates/my_protocol.py").read_text().replace("my-protocol", "my-heartbeat")
        mistakes = [
            ('self.after(self.timeout, "silence", peer)\n        if', "if", "accurate"),
            ("self.send(self.others,", "self.send(self.others[0],", "accurate"),
            ("self.suspects.add(peer)", "self.suspects.update(self.others)", "accurate"),
            ("self.suspects.add(peer)", "pass", "complete"),
            ("self.suspects.remove(peer)", "pass", "forgiving"),
            ('    self.mark("restore"', 'self.mark("restore"', "marked"),
            ('self.after(self.timeout, "silence", peer)\n        if', 'self.after("2s", "silence", peer)\n        if', "patient"),
            (
                'self.after(self.timeout, "silence", peer)\n        if',
                'self.after("3s", "silence", peer)\n        if',
                "configured",
            ),
            ("self.suspects.add(peer)", "self.suspects = {peer}", "again"),
            ("self.suspects.remove(peer)", "self.suspects.remove(peer); self.timer_silence = lambda peer: None", "again"),
            ("self.suspects.remove(peer)", "self.suspects.clear()", "one-by-one"),
        ]
        self.check("heartbeat", solution, mistakes)

    def test_tsae(self):
        mistakes = [
            ("range(has[author], ", "range(has[author] + 1, ", "pull"),
            ("range(has[author], ", "range(", "frugal"),
            ("range(has[author], ", "range(max(has[author] - 1, 0), ", "frugal"),
            ("if first:", "if False:", "push"),
            ("at == len(self.log[author])", "at < 2", "once"),
            ("self.save(log=self.log)", "pass", "durable"),
            ("self.save(log=self.log)", "self.save(log={**self.log, **dict.fromkeys(self.others, [])})", "kept"),
            ("in self.log.items() for at", "in self.log.items() if author == self.me for at", "relay"),
            ("if first:", "if first or random.random() < 0.8:", "ends"),
        ]
        self.check("tsae", (EXERCISES / "tsae_solution.py").read_text(), mistakes)

    def test_the_steps_of_each_skeleton_are_in_spanish_too(self):
        for exercise in "heartbeat", "tsae", "strategy":
            for language, extension in ("python", "py"), ("elixir", "exs"):
                self.netsplit("new", "exercise", exercise, "--language", language, "--lang", "es", "--dir", language)
                english, spanish = [
                    (folder / f"{exercise}.{extension}").read_text() for folder in (EXERCISES, self.home / language)
                ]
                self.assertEqual(re.findall(r"Paso (\d)", spanish), re.findall(r"Step (\d)", english))


unittest.main()
