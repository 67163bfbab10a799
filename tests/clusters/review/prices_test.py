#!/usr/bin/env python3
"""Reviews random settings and layouts, and holds each answer against runs that a batch makes again.

Usage: prices_test.py PROGRAM CASES_OF_EACH_SYSTEM
"""

import json
import math
import random
import re
import sqlite3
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
SEEDS = seeds(int(sys.argv[2]))
del sys.argv[1:]
# docs/reference/database-advice.md defines the outage that counts as lasting.
LASTING_OUTAGE = 95
SINGLE_FAULTS = ("crash", "zone-crash", "member-cut", "zone-cut")
NO_SETTING, NO_OTHER = "No tested setting prevents that.", "No other tested setting prevents that."
LAYOUTS = ["2 --arbiter-zones 1,1,1", "3", "3 --zones 3", "2 --zones 2 --arbiter-zones 1,2,3", "3 --zones 2"]


def some_of(draw, lines):
    return [line for line in lines if draw.random() < 0.4]


def redis(draw):
    server = ["port 6379", *some_of(draw, ["appendonly yes", "min-replicas-to-write 2", "min-replicas-max-lag 20"])]
    sentinel = ["sentinel monitor shop 127.0.0.1 6379 2", f"sentinel down-after-milliseconds shop {draw.choice([5, 10, 30])}000"]
    return {
        "redis.conf": server,
        "sentinel.conf": sentinel,
    }, f"--nodes {draw.choice(LAYOUTS)} --may-lose {draw.choice([15, 40])}s"


def patroni(draw):
    timers = draw.choice([(30, 10, 10), (20, 5, 5), (20, 10, 10), (45, 10, 15)])
    lines = [f"{key}: {value}" for key, value in zip(("ttl", "loop_wait", "retry_timeout"), timers)]
    lines += some_of(draw, ["synchronous_mode: true", "failsafe_mode: true", "postgresql: {use_pg_rewind: true}"])
    return {"live.yml": lines}, f"--nodes {draw.choice(LAYOUTS)} --may-lose {draw.choice([0, 0, 25])}s"


def pekko(draw):
    lines = [
        'downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"',
        f"split-brain-resolver.active-strategy = {draw.choice(['keep-majority', 'keep-oldest', 'down-all'])}",
        f"split-brain-resolver.stable-after = {draw.choice([7, 10, 20])}s",
        *some_of(draw, ["down-removal-margin = 3s", "split-brain-resolver.down-all-when-unstable = off"]),
    ]
    return {"application.conf": ["pekko.cluster {", *lines, "}"]}, "--nodes " + draw.choice(["3", "4", "3 --zones 3"])


def call(folder, *words):
    ended = subprocess.run([PROGRAM, *map(str, words), "-q"], capture_output=True, text=True, check=False, cwd=folder)
    assert ended.returncode in (0, 1), ended.stderr
    return ended.stdout


def database_harms(run):
    outage, lost = run["probe.outage"], run["writes.missing-period"]
    return {
        "outage": 0 if outage >= LASTING_OUTAGE else outage,
        "lost": lost,
        "flags": {
            name
            for name, has in (
                ("loss", run["writes.missing"]),
                ("stop", outage >= LASTING_OUTAGE),
                ("split", run["two-primaries"]),
            )
            if has
        },
    }


def cluster_harms(run):
    names = {"two-clusters.seconds": "split", "double-authority.seconds": "double", "nobody-serves": "stop"}
    return {"outage": 0, "lost": 0, "flags": {flag for name, flag in names.items() if run[name]}}


def repeated(folder, table, side, harms_of):
    """Returns the harms of each run of each entry. Entries with the same settings and seeds share a batch."""
    batches, runs = defaultdict(list), {}
    for entry in table:
        cell = entry[side]
        batches[tuple(cell["set"]), cell["runs"] // len(entry["scenarios"])] += entry["scenarios"]
    for (sets, count), scenarios in batches.items():
        flags = [word for one in sets for word in ("--set", one)]
        call(folder, "batch", *scenarios, *flags, "--plan", "plan.json", "--seeds", f"1..{count}", "-o", "runs.sqlite", "--force")
        with closing(sqlite3.connect(Path(folder, "runs.sqlite"))) as results:
            results.row_factory = sqlite3.Row
            query = "SELECT runs.*, s.path FROM runs JOIN configuration c ON c.id = configuration JOIN scenario s ON s.id = c.scenario"
            for run in results.execute(query):
                runs.setdefault(run["path"], []).append(harms_of(run))
    return [[run for scenario in entry["scenarios"] for run in runs[scenario]] for entry in table]


def with_margin(seconds, goal=0):
    stated = math.ceil(1.05 * max(seconds, 1e-9) + 1)
    return min(stated, goal) if 0 < goal and seconds <= goal else stated


def worst(runs, harm):
    return max(run[harm] for run in runs)


def flags_of(runs):
    return set().union(*(run["flags"] for run in runs))


def gets_worse(now, changed):
    longer = [harm for harm in ("outage", "lost") if worst(changed, harm) > max(worst(now, harm) + 3, 1.1 * worst(now, harm))]
    # A lasting stop is worse than any outage, and two clusters are worse than two singletons.
    if "stop" in flags_of(now) and "outage" in longer:
        longer.remove("outage")
    return bool(longer or flags_of(changed) - flags_of(now) - ({"double"} if "split" in flags_of(now) else set()))


def table_columns(text):
    """Returns the words of each column of the printed table, and then those of its footnote."""
    found = re.search(r"(?m)^( +)now( +)with the change\n((?:.+\n)+)", text)
    rows, _, note = found[3].partition("\n(*) ")
    edges = 0, len(found[1]), len(found[1] + "now" + found[2]), None
    return [" ".join(" ".join(line[a:b] for line in rows.splitlines()).split()) for a, b in zip(edges, edges[1:])] + [
        " ".join(note.split())
    ]


class Prices(unittest.TestCase):
    seen = Counter()

    def check_figures(self, cell, runs):
        outages = {with_margin(run["outage"]) for run in runs}
        losses = {with_margin(run["lost"], self.may_lose) for run in runs if "loss" in run["flags"]}
        for seconds in re.findall(r"no writes for (\d+) s", cell["text"]):
            self.assertIn(int(seconds), outages, cell)
            self.seen["figures"] += 1
        for seconds in re.findall(r"(\d+) s of writes lost", cell["text"]):
            self.assertIn(int(seconds), losses, cell)
        self.assertEqual(" lost" in cell["text"], "loss" in flags_of(runs), cell)
        if "stop" not in flags_of(runs) and not cell["awaits-repair"]:
            longest = max(part["outage-seconds"] for part in (cell, cell["rare"] or cell))
            self.assertGreaterEqual(longest, worst(runs, "outage"), cell)

    def check_change(self, review, now, changed, is_database):
        titles, _, results, note = table_columns(review["text"])
        adds_single_point = False
        for entry, before, after in zip(review["table"], now, changed):
            if is_database:
                self.check_figures(entry["changed"], after)
            if gets_worse(before, after):
                self.assertIn(entry["group"], ("worse", "mixed"), entry)
                self.seen["worse"] += 1
            if entry["group"] == "better" and is_database:
                shorter = any(worst(after, harm) < worst(before, harm) for harm in ("outage", "lost"))
                count = [sum(len(run["flags"]) for run in runs) for runs in (before, after)]
                self.assertTrue(shorter or count[1] < count[0] or entry["now"]["ending"] != entry["changed"]["ending"], entry)
            if entry["group"] in ("worse", "mixed") and entry["title"] not in note:
                self.assertIn(entry["title"], titles)
                self.assertIn(entry["changed"]["text"], results)
            if entry["fault"] in SINGLE_FAULTS and entry["changed"]["ending"] != "split-vote":
                adds_single_point |= (
                    "stop" in flags_of(after) and "stop" not in flags_of(before) and not entry["now"]["awaits-repair"]
                )
        self.assertEqual(review["fix-is-choice"], adds_single_point)
        # If the layout must change first, the steps are only in the details.
        if review["advice"]["finding"] != "single-point-of-failure" or adds_single_point:
            self.assertEqual("On a running cluster" in review["text"], not adds_single_point)

    def check_missing_remedies(self, review):
        advice, text = review["advice"], " ".join(review["text"].split())
        claims = Counter()
        for risk in advice["risks"]:
            claim = risk["without-remedy"]
            if claim in (NO_SETTING, NO_OTHER):
                rows = advice["rows"][claim == NO_OTHER :]
                endings = {row["faults"][risk["fault"]]["worst"] for row in rows if risk["fault"] in row["faults"]}
                self.assertEqual(endings, {risk["worst"]}, risk)
                claims[claim] += 1
        for claim in NO_SETTING, NO_OTHER:
            self.assertLessEqual(text.count(claim), claims[claim])
            self.seen["claims"] += claims[claim]

    def check(self, system, seed):
        files, flags = system(random.Random(f"{system.__name__} {seed}"))
        is_database = system is not pekko
        self.may_lose = int(flags.split()[-1][:-1]) if is_database else 0
        with self.subTest(files=files, flags=flags), tempfile.TemporaryDirectory() as folder:
            for name, lines in files.items():
                Path(folder, name).write_text("\n".join(lines) + "\n")
            review = json.loads(call(folder, "review", *files, *flags.split(), "--json"))
            Path(folder, "plan.json").write_text(json.dumps({"measures": ["writes.missing-period"] if is_database else []}))
            harms_of = database_harms if is_database else cluster_harms
            now = repeated(folder, review["table"], "now", harms_of)
            for entry, runs in zip(review["table"], now):
                if is_database:
                    self.check_figures(entry["now"], runs)
                if review["safe"] and entry["fault"] in SINGLE_FAULTS:
                    self.assertLessEqual(flags_of(runs), {"loss"} if self.may_lose else set(), entry)
            if review["table"][0]["changed"]:
                self.check_change(review, now, repeated(folder, review["table"], "changed", harms_of), is_database)
            self.check_missing_remedies(review)

    def test_each_answer_agrees_with_its_runs(self):
        for seed in SEEDS:
            for system in redis, patroni, pekko:
                self.check(system, seed)
        print(dict(self.seen))
        # A few drawn cases need not have a change with a price.
        for kind in ("figures", "worse", "claims") if len(SEEDS) >= 5 else ("figures",):
            self.assertGreater(self.seen[kind], 0, kind)


if __name__ == "__main__":
    unittest.main()
