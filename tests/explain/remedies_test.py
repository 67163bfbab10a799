"""Applies each remedy of `why` as it is printed, also with the faults moved by seeded amounts."""

import json
import pathlib
import random
import re
import shlex
import subprocess
import sys
import unittest

PROGRAM = sys.argv.pop(1)
ROOT = pathlib.Path(__file__).parents[2]
DATA = ROOT / "tests/data/why"
# The file, the expectation, and a setting that one of its remedies must change.
CASES = [
    (DATA / "failsafe.json", 1, "patroni.retry-timeout"),
    (DATA / "sentinels-late.json", 1, "sentinel.down-after-milliseconds"),
    (DATA / "no-live-upstreams.json", 1, "load-balancer.outlier-detection.errors"),
    (DATA / "old-master-diverged.json", 1, "primary-replica.replication"),
    (DATA / "far-database.json", 1, "server.workers"),
    (ROOT / "docs/examples/not-synchronous.json", 2, "patroni.synchronous-mode"),
]
ACCIDENTS = ["primary-replica.silence", "primary-replica.appendonly", "server.dependency-timeout"]


def netsplit(*words):
    done = subprocess.run([PROGRAM, *map(str, words), "--lang", "en"], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), (words, done.returncode, done.stderr)
    return json.loads(done.stdout)


def printed_flags(answer):
    """The flags of each remedy, read from the text as a user would copy them."""
    texts = [line["text"]["en"] for line in answer["lines"]]
    found = [re.match(r"With (--set .*), it holds|  (--set .*)", text) for text in texts]
    return [shlex.split(match[1] or match[2]) for match in found if match]


def moved(path, seconds):
    scenario = json.loads(re.sub(r"(?m)^//.*", "", path.read_text()))
    times = [float(step["at"].removesuffix("s")) + seconds for step in scenario["timeline"]]
    return [word for i, time in enumerate(times) for word in ("--set", f"/timeline/{i}/at={time:.3f}s")]


def harms(report):
    return {harm["measure"] for harm in report["harm"]}


class RemediesTest(unittest.TestCase):
    def test_each_printed_remedy_holds_with_moved_faults_and_names_its_harm(self):
        draws = random.Random(117)
        for path, number, setting in CASES:
            answer = netsplit("why", path, number, "--json")
            remedies = [run for run in answer["reruns"] if "set" in run and run["outcome"] == "held"]
            settings = [remedy["setting"] for remedy in remedies]
            self.assertIn(setting, settings, path.name)
            self.assertFalse(set(settings) & set(ACCIDENTS), path.name)
            self.assertEqual(len(printed_flags(answer)), len(remedies), path.name)
            for remedy, flags in zip(remedies, printed_flags(answer)):
                named = harms(netsplit("run", path, "-q", "--json", *flags))
                if named - harms(netsplit("run", path, "-q", "--json")):
                    self.assertIsNotNone(remedy["price"], (path.name, flags))
                for seconds in (0, draws.uniform(-4, 0), draws.uniform(0, 5), draws.uniform(5, 10)):
                    with self.subTest(file=path.name, flags=flags, seconds=seconds):
                        report = netsplit("run", path, "-q", "--json", *moved(path, seconds), *flags)
                        self.assertEqual(report["expectations"][number - 1]["verdict"], "held")
                        known = named | harms(netsplit("run", path, "-q", "--json", *moved(path, seconds)))
                        self.assertLessEqual(harms(report), known)


if __name__ == "__main__":
    unittest.main()
