#!/usr/bin/env python3
"""Studies random layouts, and recomputes each claim of the answer from the stored runs.

Usage: study_test.py PROGRAM CASES
"""

import csv
import json
import math
import random
import re
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import unittest
from collections import Counter, defaultdict
from contextlib import closing
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))
from seeds import seeds  # noqa: E402

PROGRAM = str(Path(sys.argv[1]).resolve())
CASES = seeds(int(sys.argv[2]))
del sys.argv[1:]
SEEDS, STUDENT = 3, 4.3027
LAYOUTS = ["3", "3 --zones 3", "4 --zones 2 --lease", "5 --zones a=2,b=2,c=1", "3 --lease", "4"]
OTHER_FAULTS = ["brief-pause", "medium-cut", "member-link", "two-crashes", "rollout-crash", "cannot-send"]
STRATEGIES = ["keep-oldest", "static-quorum", "down-all", "lease-majority"]


def answer(folder, *words):
    ended = subprocess.run([PROGRAM, *words, "--json", "-q"], capture_output=True, text=True, check=False, cwd=folder)
    assert ended.returncode in (0, 1), ended.stderr
    return json.loads(ended.stdout)


def stored_runs(path):
    """Returns the runs of each setting. The flags of harm come from the measures, not from the table `outcome`."""
    query = """SELECT outcome.*, seed, "two-clusters.seconds" + "double-authority.seconds" > 0 AS splits,
               "nobody-serves" AS stops FROM outcome JOIN runs ON runs.id = outcome.run"""
    runs = defaultdict(list)
    with closing(sqlite3.connect(path)) as results:
        results.row_factory = sqlite3.Row
        for run in results.execute(query):
            runs[run["setting"]].append(dict(run))
    return runs


def by_seed(runs, value):
    return [sum(value(run) for run in runs if run["seed"] == seed) for seed in range(1, SEEDS + 1)]


def minutes(runs):
    return by_seed(runs, lambda run: run["per_year"] * run["outage"] / 60)


def interval(values):
    return statistics.mean(values), STUDENT * statistics.stdev(values) / math.sqrt(len(values))


def minus(first, second):
    return [one - other for one, other in zip(first, second)]


class Studies(unittest.TestCase):
    seen = Counter()

    def assert_close(self, stated, computed, digits=3):
        for one, other in zip(stated, computed, strict=True):
            self.assertAlmostEqual(one, other, delta=0.51 * 10**-digits + 1e-4 * abs(other))

    def check_row(self, row, runs, best, must_survive):
        self.assertEqual(Counter(run["fault"] for run in runs), Counter(run["fault"] for run in best))
        self.assert_close((row["minutes-a-year"], row["minutes-half-width"]), interval(minutes(runs)))
        more = interval(minus(minutes(runs), minutes(best)))
        self.assert_close((row["minutes-more"], row["minutes-more-half-width"]), more)
        if runs is best:
            return
        splits = any(run["splits"] for run in runs)
        stops = any(run["stops"] for run in runs if run["fault"] in must_survive)
        check = row["deciding-check"]
        self.seen[check] += 1
        if check == "safety":
            self.assertTrue(splits or "warning" in row["why-not"], row["why-not"])
        elif check == "single-point-of-failure":
            self.assertTrue(stops and not splits, row["why-not"])
        elif check == "outage":
            self.assertFalse(splits or stops, row["label"])
            if abs(more[0]) >= 0.05:
                self.assertIn("more outage" if more[0] > 0 else "less outage", row["why-not"])
                self.assertEqual("may be chance" in row["why-not"], abs(more[0]) <= more[1], row["why-not"])

    def check_reasons(self, study, runs, must_survive):
        best = next(row for row in study["rows"] if row["recommended"])
        own = runs[best["label"]]
        self.assertFalse(any(run["splits"] or (run["stops"] and run["fault"] in must_survive) for run in own))
        timeout = best["settings"]["split-brain.stable-after"]
        rivals = [
            row
            for row in study["rows"]
            if not row["recommended"]
            and row["availability"] == "available"
            and row["settings"]["split-brain.stable-after"] == timeout
        ]
        if not rivals:
            return
        passing = [row for row in rivals if row["deciding-check"] == "outage"]
        self.assertEqual(study["why"].startswith("no other"), not passing, study["why"])
        if "has less outage" in study["why"]:
            self.assertTrue(all(row["minutes-a-year"] >= best["minutes-a-year"] for row in passing))
        cheapest = min(rivals, key=lambda row: row["minutes-a-year"])
        price = interval(minus(minutes(own), minutes(runs[cheapest["label"]])))
        if found := re.match(r"([\d.]+) ± ([\d.]+) minutes more outage a year than ([\w -]+)", study["price"]):
            self.assert_close((float(found[1]), float(found[2])), price, digits=1)
            self.assertEqual(found[3], cheapest["strategy"])
            self.assertEqual("may be chance" in study["price"], price[0] <= price[1])
        else:
            self.assertLess(price[0], 0.05, study["price"])
        self.seen["price"] += 1

    def check_change(self, folder, flags, timeouts):
        """Two studies of one setting each, before and after a change."""
        runs = []
        for timeout in timeouts:
            one = ["--strategies", "keep-majority", "--set", f"stable-after={timeout}", "-o", f"{timeout}.sqlite"]
            answer(folder, "review", *flags, *one)
            runs += stored_runs(Path(folder, f"{timeout}.sqlite")).values()
        change = answer(folder, "compare", *(f"{timeout}.sqlite" for timeout in timeouts))
        self.assertIn(f"split-brain.stable-after, from {timeouts[0]} to {timeouts[1]}", change["changed"])
        for fault in change["faults"]:
            before, after = ([run for run in side if run["fault"] == fault["name"]] for side in runs)
            if any(run["splits"] for run in after) and not any(run["splits"] for run in before):
                self.assertEqual(fault["direction"], "worse", fault)
            for measure in fault["measures"]:
                rate = by_seed(before, lambda run: run["per_year"])[0]
                if measure["measure"] != "outage" or rate == 0:
                    continue
                then, now = ([60 * value / rate for value in minutes(side)] for side in (before, after))
                mean, half_width = interval(minus(now, then))
                self.assert_close((measure["after"] - measure["before"], measure["half-width"]), (mean, half_width))
                if measure["direction"] != "same":
                    self.assertGreater(mean if measure["direction"] == "worse" else -mean, half_width)
                    self.seen["moved"] += 1

    def check(self, case):
        draw = random.Random(case)
        faults = ["crash", "member-cut", *draw.sample(OTHER_FAULTS, 2)]
        flags = ["--nodes", *draw.choice(LAYOUTS).split(), "--splits", ",".join(faults), "--seeds", f"1..{SEEDS}"]
        timeouts = [f"{seconds}s" for seconds in (draw.choice([7, 10, 15]), draw.choice([20, 30]))]
        rows = [
            "--strategies",
            ",".join(["keep-majority", *draw.sample(STRATEGIES, 2)]),
            "--over",
            "stable-after=" + ",".join(timeouts),
        ]
        with self.subTest(flags=flags, rows=rows), tempfile.TemporaryDirectory() as folder:
            study = answer(folder, "review", *flags, *rows, "-o", "study.sqlite", "--out", "out")
            runs = stored_runs(Path(folder, "study.sqlite"))
            must_survive = {fault["name"] for fault in study["faults"] if fault["must-survive"]}
            for row in study["rows"]:
                self.check_row(row, runs[row["label"]], runs[study["best"]], must_survive)
            if study["recommended"]:
                self.check_reasons(study, runs, must_survive)
            # The search makes fewer runs, and gives the same answer.
            for other in answer(folder, "review", *flags, *rows), answer(folder, "review", "study.sqlite"):
                for key in "recommended", "why", "price", "minutes-a-year":
                    self.assertEqual(other[key], study[key])
            with Path(folder, "out/table.csv").open(encoding="utf-8") as table:
                exported = [(line["label"], float(line["minutes-a-year"])) for line in csv.DictReader(table)]
            self.assertEqual(exported, [(row["label"], row["minutes-a-year"]) for row in study["rows"]])
            self.check_change(folder, flags, draw.sample(timeouts, 2))

    def test_each_claim_agrees_with_the_stored_runs(self):
        for case in CASES:
            self.check(case)
        print(dict(self.seen))
        for kind in ("safety", "single-point-of-failure", "outage", "price", "moved") if len(CASES) >= 10 else ("moved",):
            self.assertGreater(self.seen[kind], 0, kind)


if __name__ == "__main__":
    unittest.main()
