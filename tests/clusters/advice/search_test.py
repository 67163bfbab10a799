#!/usr/bin/env python3
"""The search agrees with the whole grid, and its remedies and limits hold with other seeds.

Usage: search_test.py PROGRAM [CLASS]
"""

import json
import random
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = str(Path(sys.argv.pop(1)).resolve())
RESOLVER = 'pekko.cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"'
ENDINGS = ["all-stay", "some-left", "few-left", "cut-off", "undecided", "all-stop", "two-singletons", "two-clusters"]


def answer(*words):
    ended = subprocess.run([PROGRAM, *map(str, words), "--json", "-q"], capture_output=True, text=True, check=False)
    assert ended.returncode in (0, 1), ended.stderr
    return json.loads(ended.stdout)


def split_brains(advice):
    return {risk["fault"] for risk in advice["risks"] if risk["worst"].startswith("two-")}


class Grid(unittest.TestCase):
    def test_the_search_gives_the_answer_of_the_whole_grid(self):
        for cluster in (
            "9 --zones 3",
            "2 --lease",
            "3 --longest-pause 2s",
            "4 --zones 2",
            "3 --failover 30s --longest-pause 8s",
            "3 --zones 3 --seed-nodes 2 --longest-cut 20s",
        ):
            with self.subTest(cluster):
                words = ["review", "--nodes", *cluster.split()]
                found, whole = answer(*words), answer(*words, "--exhaustive")
                for key in ("recommended", "best", "finding", "application.conf"):
                    self.assertEqual(found[key], whole[key])
                self.assertEqual(split_brains(found), split_brains(whole))
                for row, full in zip(found["rows"], whole["rows"]):
                    if row["minutes-a-year"] is not None:
                        self.assertEqual(row["unsafe-in"], full["unsafe-in"], row["label"])
                print(f"{cluster}: {found['recommended']}, {found['events']} of {whole['events']} events")
                if cluster.startswith("9"):
                    self.assertLessEqual(3 * found["events"], whole["events"])


def drawn_lines(draw):
    strategy = draw.choice(["keep-majority", "keep-oldest", "static-quorum", "down-all"])
    return [
        RESOLVER,
        f"pekko.cluster.split-brain-resolver {{ active-strategy = {strategy}, static-quorum.quorum-size = 2 }}",
        f"pekko.cluster.split-brain-resolver.stable-after = {draw.choice([5, 7, 10, 15, 20, 30])}s",
        *draw.sample(
            [
                "pekko.cluster.down-removal-margin = 3s",
                "pekko.cluster.failure-detector.acceptable-heartbeat-pause = 8s",
                "pekko.cluster.split-brain-resolver.down-all-when-unstable = off",
                "pekko.management.cluster.bootstrap.contact-point-discovery { required-contact-point-nr = 1, contact-with-all-contact-points = off }",
                'pekko.cluster.seed-nodes = ["a", "b"]',
            ],
            draw.randint(0, 2),
        ),
    ]


def endings_with(file, cluster, faults):
    """Runs the faults with the file's settings, and with seeds that the review has not used."""
    strategy, timeout = (re.findall(rf"{key} = ([\w-]+)", file.read_text())[-1] for key in ("active-strategy", "stable-after"))
    if strategy == "static-quorum":
        strategy += "(quorum-size=" + re.findall(r"quorum-size = (\d+)", file.read_text())[-1] + ")"
    words = [
        "--strategies",
        strategy,
        "--set",
        f"stable-after={timeout}",
        "--splits",
        ",".join([*faults, "crash"]),
        "--seeds",
        "1001..1005",
    ]
    return answer("review", *cluster, "--config", file, *words)["rows"][0]["faults"]


class Remedies(unittest.TestCase):
    def test_a_pasted_remedy_removes_its_risk(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        file, checked = folder / "application.conf", 0
        for case in range(6):
            draw = random.Random(case)
            lines, cluster = drawn_lines(draw), ["--nodes", draw.choice("334")]
            file.write_text("\n".join(lines))
            review = answer("review", file, *cluster)
            without_table = re.sub(r"(?m)^ +now +with the change\n(.+\n)+", "", review["text"])
            self.assertLessEqual(len(re.sub(r"(?ms)^On a running.*^To undo.*?\n(?! )", "", without_table).splitlines()), 50)
            before = review["advice"]["rows"][0]["faults"]
            if "seed-nodes" in file.read_text():
                cluster += ["--workload", "stateful-set", "--surge", "1"]
            for remedy in sorted({tuple(risk["remedy-lines"]) for risk in review["risks"]} - {()}):
                file.write_text("\n".join([*lines, *remedy]))
                faults = [
                    risk["fault"] for risk in review["risks"] if tuple(risk["remedy-lines"]) == remedy and risk["fault"] in before
                ]
                ready = [word for line in remedy if "rollout wait" in line for word in ("--min-ready", line.split()[-1])]
                after = endings_with(file, [*cluster, *ready], faults)
                for fault in faults:
                    with self.subTest(lines=lines, cluster=cluster, remedy=remedy, fault=fault):
                        self.assertLess(ENDINGS.index(after[fault]["worst"]), ENDINGS.index(before[fault]["worst"]))
                    checked += 1
        print(f"{checked} remedies")
        self.assertGreater(checked, 30)


class Shortcuts(unittest.TestCase):
    def test_shared_and_shortened_runs_end_like_whole_ones(self):
        for more in (
            [],
            ["--set", "phi-accrual.acceptable-heartbeat-pause=25s", "--splits", "crash,member-cut,healing-cut,pause,flaps"],
        ):
            words = ["review", "--nodes", 3, "--strategies", "keep-majority,keep-oldest", *more]
            short, whole = answer(*words), answer(*words, "--exhaustive")
            compared = [(row, full) for row, full in zip(short["rows"], whole["rows"]) if row["minutes-half-width"] is not None]
            self.assertGreater(len(compared), 2)
            for row, full in compared:
                self.assertEqual(row["minutes-by-seed"], full["minutes-by-seed"])
                for fault, cell in row["faults"].items():
                    for key in "worst", "mean-outage-seconds", "failover-seconds", "members-left":
                        self.assertEqual(cell[key], full["faults"][fault][key], (row["label"], fault, key))
            self.assertLess(short["events"], 0.8 * whole["events"])

    def test_each_limit_has_a_good_side_and_a_bad_side(self):
        advice = answer("review", "--nodes", 3, "--splits", "crash,brief-pause,brief-cut", "--strategies", "keep-majority")
        for fault, key, harm in (
            ("brief-pause", "pause-survived", "members.killed"),
            ("brief-cut", "cut-survived", "members.killed"),
            ("brief-pause", "two-singletons-pause", "double-authority.seconds"),
        ):
            for more in (-1, 2):
                seconds = advice[f"{key}-seconds"] + more
                words = f"compare cluster#{fault}.oldest&nodes=3 --set /timeline/1/delay={seconds}s --set /length=2min --seeds 501..510 --columns {harm}"
                self.assertEqual(answer(*words.split())["rows"][0]["columns"][harm]["mean"] > 0, more > 0, words)


if __name__ == "__main__":
    unittest.main()
