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
    (DATA / "no-live-upstreams.json", 1, "load-balancer.healthy-panic-threshold"),
    (DATA / "old-master-diverged.json", 1, "primary-replica.replication"),
    (DATA / "far-database.json", 1, "server.workers"),
    (DATA / "lag-too-large.json", 1, "patroni.maximum-lag-on-failover"),
    (DATA / "witness-sees-primary.json", 1, "repmgr.primary-visibility-consensus"),
    (DATA / "retries-on-small-pool.json", 1, "service.pool"),
    (DATA / "retries-on-small-pool.json", 2, "service.pool"),
    (DATA / "busy-node-flaps.json", 1, "speed"),
    (DATA / "shards-stay-unassigned.json", 1, "sharding.remember-entities"),
    (DATA / "client-waits-for-dead-primary.json", 2, "register-client.patience"),
    (DATA / "probe-kills-busy-pod.json", 1, "server.workers"),
    (DATA / "probe-kills-busy-pod.json", 2, "server.workers"),
    (DATA / "post-sent-twice.json", 1, "orders.idempotent"),
    (DATA / "deaf-server.json", 1, "raft.pre-vote"),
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
    def test_a_setting_that_only_outwaits_the_fault_is_called_no_remedy(self):
        answer = netsplit("why", DATA / "probe-kills-busy-pod.json", 1, "--json")
        rejected = "--set pod.liveness-probe.failure-threshold=12 is no remedy"
        self.assertTrue(any(line["text"]["en"].startswith(rejected) for line in answer["lines"]))
        flags = "--set", "pod.liveness-probe.failure-threshold=12", "-q", "--json"
        longer = "--set", "/timeline/0/for=450s", "--set", "/length=20min"
        for more, verdict in ((), "held"), (longer, "failed"):
            report = netsplit("run", DATA / "probe-kills-busy-pod.json", *flags, *more)
            self.assertEqual(report["expectations"][0]["verdict"], verdict)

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
