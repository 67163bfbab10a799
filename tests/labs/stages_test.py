#!/usr/bin/env python3
"""Solutions pass the shipped labs, and typical mistakes fail. Usage: PROGRAM SEEDS [CLASS…]"""
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = str(Path(sys.argv.pop(1)).resolve())
SEEDS = [4227458133569162 + 7919 * n for n in range(int(sys.argv.pop(1)))]
SOLUTIONS = ROOT / "tests/labs/solutions"

# A line of the solution, its wrong form, and a stage that must fail.
MISTAKES = {
    "broadcast": [
        ("[text for text in texts if text not in self.delivered]", "texts", "loss"),
        ('"texts", texts=news)', '"texts", texts=news); self.on_ack(peer, news)', "loss"),
        ("self.on_ack(peer, texts)", "[self.on_ack(other, texts) for other in self.others]", "relay"),
        ('self.send(peer, "texts", texts=news)', '[self.send(peer, "texts", texts=[text]) for text in news]', "budget"),
        (" if text not in self.known[peer]", "", "budget"),
        ("self.save(delivered=self.delivered)", "pass", "storm"),
    ],
    "cart": [
        ("{self.me}{self.count}", "{self.count}", "add"),
        ("self.removed |= removed", "pass", "remove"),
        ("if tag not in self.removed", "if item not in [self.added[gone] for gone in self.removed]", "partition"),
        ("self.removed |= removed", "self.removed = removed", "loss"),
        (", count=self.count", "", "storm"),
        ('self.saved.get("removed", set())', "set()", "storm"),
    ],
    "tsae": [
        ("if any(", "if all(", "purge"),
        ("self.summaries[self.me][self.me] + 1", "sum(entry[0] == self.me for entry in self.log) + 1", "purge"),
        ("number == self.summaries[self.me][author] + 1", "[author, number, text] not in self.log", "loss"),
        ("news=news)", "news=news); self.summaries[peer].update(self.summaries[self.me])", "loss"),
        ("for replica in self.others:", "for replica in [peer]:", "bridge"),
        (" log=self.log,", "", "storm"),
    ],
    "primary-backup": [
        ("if self.me != self.nodes[0]:", "if True:", "serve"),
        (" and operation not in self.executed", "", "loss"),
        ("self.execute(until, answers", "self.execute(len(self.log), answers", "loss"),
        (
            "self.on_put(client, operation, key, 0)",
            'self.send(client, "get_ok", operation=operation, value=self.data.get(key, 0))',
            "mistake",
        ),
        ("        if self.primary:\n            return\n", "", "mistake"),
        ("execute(until, ", "execute(len(self.log), ", "late"),
        ("self.save(promoted=True)", "pass", "storm"),
    ],
    "raft": [
        (" and self.voted in (None, peer)", "", "votes"),
        ("len(set(self.votes))", "len(self.votes)", "votes"),
        ("self.see(term) and granted", "(self.see(term) or True) and granted", "votes"),
        ("self.save(voted=candidate)", "pass", "votes"),
        ("entries\n            self.save(log=self.log)", "entries", "leaders"),
        (" and is_recent", "", "leaders"),
        ("if self.log[previous:end] != entries:", "if True:", "leaders"),
        (" or self.term_at(previous) != previous_term", "", "leaders"),
        (" and self.term_at(stored) == self.term", "", "leaders"),
    ],
}


def solution(lab, extension="py"):
    return (SOLUTIONS / f"{lab.replace('-', '_')}_solution.{extension}").read_text()


class Lab(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def netsplit(self, *words):
        environment = {**os.environ, "NETSPLIT_HOME": str(ROOT)}
        return subprocess.run([PROGRAM, *map(str, words)], cwd=self.home, env=environment, text=True, capture_output=True)

    def check(self, code, lab, source, *flags, interpreter="python3"):
        (self.home / "mine").write_text(source)
        done = self.netsplit("lab", lab, "--program", interpreter + " mine", *flags)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertNotIn("ends with an error", done.stdout)
        return done.stdout


class Python(Lab):
    def test_solutions_pass(self):
        for lab in MISTAKES:
            for seed in SEEDS:
                with self.subTest(lab=lab, seed=seed):
                    self.check(0, lab, solution(lab), "-q", "--seed", seed)

    def test_mistakes_fail(self):
        for lab, mistakes in MISTAKES.items():
            for right, wrong, stage in mistakes:
                with self.subTest(lab=lab, right=right):
                    self.assertEqual(solution(lab).count(right), 1)
                    source = solution(lab).replace(right, wrong)
                    lines = [self.check(1, lab, source, "-q", "--stage", stage, "--seed", seed) for seed in SEEDS]
                    print(lab, stage, "fails in the runs", *(line.split(": run ")[1].split()[0] for line in lines))

    def test_a_reduced_run_repeats_and_a_solution_passes_it(self):
        for lab, mistakes in MISTAKES.items():
            right, wrong, stage = mistakes[-1]
            with self.subTest(lab=lab):
                self.check(1, lab, solution(lab).replace(right, wrong), "--stage", stage)
                self.assertIn("<svg", (self.home / f"{lab}.failure.svg").read_text())
                check = next((ROOT / "sim/programs/labs" / lab).glob("*_check.py"))
                run = "run", f"{lab}.failure.json", "--json", "--program", "python3 mine", "--program", f"python3 '{check}'"
                self.assertIn('"verdict": "failed"', self.netsplit(*run).stdout)
                (self.home / "mine").write_text(solution(lab))
                self.assertIn('"verdict": "held"', self.netsplit(*run).stdout)


class BothLanguages(Lab):
    def test_solutions_in_elixir_pass(self):
        for lab in "broadcast", "cart":
            self.check(0, lab, solution(lab, "exs"), "-q", interpreter="elixir")

    def test_each_skeleton_starts_and_earns_nothing(self):
        for lab in MISTAKES:
            for language, interpreter in ("python", "python3"), ("elixir", "elixir"):
                with self.subTest(lab=lab, language=language):
                    self.netsplit("new", "lab", lab, "--language", language, "--lang", "es", "--dir", lab + language)
                    source = next((self.home / (lab + language)).iterdir()).read_text()
                    self.assertNotRegex(source, "[Ss]tep")
                    self.assertIn("Passed 0 of", self.check(1, lab, source, "-q", "-j1", interpreter=interpreter))


unittest.main()
