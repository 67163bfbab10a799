#!/usr/bin/env python3
"""Names, the language, the order of rows and idle time change no ending and no recommendation.

Usage: invariance_test.py PROGRAM. Names are keys of random draws, so each fault is far from the limit that decides its result.
"""

import json
import random
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = str(Path(sys.argv.pop(1)).resolve())
CASES = 16
GROUPS = ["west", "east", "member", "newcomer", "client", "lease", "two-sites", "strategy", "zz"]
STEPS = ["crash", "halves", "oldest-alone", "fault", "rollout", "double-trouble", "a-twice"]


def web(draw, servers, users, third):
    nodes = {
        servers: {"names": f"s1..s{draw.randint(2, 5)}", "stack": [{"server": {"service": "2ms"}}]},
        third: {"names": "lb", "stack": [{"load-balancer": {"targets": servers, "timeout": "200ms", "transport": "datagrams"}}]},
        users: {"near": "lb", "stack": [{"load": {"targets": "lb", "rate": "20/s", "patience": "2s"}}]},
    }
    faults = [[{"at": "5s", verb: "s1", "for": f"{draw.randint(3, 6)}s"}] for verb in ("crash", "pause")]
    return nodes, faults, 15, ("load.rate", users), ("load-balancer.retries", ["0", "4"])


def database(draw, servers, users, _):
    nodes = {
        servers: {"names": "s1..s3", "stack": [{"primary-replica": {"rewinds": draw.random() < 0.5}}]},
        users: {"count": 3, "stack": [{"register-client": {"rate": "10/s"}}]},
    }
    steps = [
        {"at": "5s", "cut": "s1 - s2..s3", "for": "10s"},
        {"at": f"{draw.randint(8, 10)}s", "crash": "s1"},
        {"at": "12s", "do": "primary-replica.promote", "on": "s2"},
        {"at": "13s", "do": "primary-replica.follow", "on": "s3", "primary": "s2"},
    ]
    return nodes, [steps], 40, ("register-client.rate", users), ("primary-replica.replication", ["async", "sync(replicas=1)"])


def cluster(draw, members, _, __):
    size = draw.choice([3, 5])
    nodes = {members: {"names": f"s1..s{size}", "stack": ["phi-accrual", "membership", "split-brain", "singleton"]}}
    faults = [[{"at": "30s", "crash": f"s{size}"}], [{"at": "30s", "split": f"s{draw.randint(1, size)} | rest"}]]
    return nodes, faults, 150, None, ("split-brain.strategy", ["keep-majority", "down-all", draw.choice(["auto-down", "none"])])


def heartbeats(draw, servers, _, __):
    nodes = {servers: {"names": f"s1..s{draw.randint(2, 4)}", "stack": ["heartbeat", "primary-backup"]}}
    faults = [[{"at": "10s", "split": "s1 | rest", "for": f"{draw.randint(6, 8)}s"}], [{"at": "10s", "crash": "s1"}]]
    return nodes, faults, 60, None, ("heartbeat.timeout", ["3s", "15s", "30s"])


def netsplit(*words):
    done = subprocess.run([PROGRAM, *map(str, words), "--json"], capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        raise AssertionError(done.stderr)
    return json.loads(done.stdout)


def verdicts(case, disguise, folder):
    """`case` draws the system. `disguise` draws everything that must not matter."""
    noise = random.Random(f"{case} {disguise}")
    groups = noise.sample(GROUPS, 3) if disguise else ["east", "west", "zz"]
    nodes, faults, length, load, (setting, values) = (web, database, cluster, heartbeats)[case % 4](random.Random(case), *groups)
    flags = ["--lang", noise.choice(["en", "es"])]
    files = []
    for steps, name in zip(faults, noise.sample(STEPS, 2)):
        names = [*noise.sample([step for step in STEPS if step != name], len(steps) - 1), name]
        timeline = [{"at": f"{length - 3}s", "set": load[0], "on": load[1], "to": "0/s"}] if load else []
        timeline += [{"name": own, **step} for own, step in zip(names, steps)]
        scenario = {
            "name": name,
            "length": f"{length * (1 + disguise)}s",
            "settle": disguise == 1,
            "nodes": nodes,
            "timeline": timeline,
        }
        files.append(folder / f"{name}.json")
        files[-1].write_text(json.dumps(scenario))
    endings = [
        netsplit("run", file, "--set", f"{setting}={value}", *flags)["outcome"]["kind"] for file in files for value in values
    ]
    noise.shuffle(values)
    noise.shuffle(files)
    answer = netsplit("compare", *files, "--over", f"{setting}={','.join(values)}", "--seeds", "1..5", *flags)
    return endings, answer["recommended"]


class Invariance(unittest.TestCase):
    def test_disguises_change_no_verdict(self):
        kinds = set()
        for case in range(CASES):
            with self.subTest(case=case), tempfile.TemporaryDirectory() as folder:
                first, *others = (verdicts(case, disguise, Path(folder)) for disguise in range(3))
                self.assertEqual(others, [first, first])
                self.assertEqual(first[1], ["4", "sync 1", "keep-majority", "15s"][case % 4])
                kinds.update(first[0])
        self.assertEqual(kinds, {"well", "degraded", "bad-state", "stopped", "data-lost", "violation"})

    def test_a_longer_run_does_not_win(self):
        with tempfile.TemporaryDirectory() as folder:
            strategies = ["--strategies", "keep-majority,lease-majority", "--seeds", "1..5"]
            netsplit(
                "review", "--nodes", "3", "--splits", "crash", "--strategies", "down-all", "--seeds", "1..1", "--out", folder
            )
            answer = netsplit("compare", f"{folder}/splits/crash.other.json", *strategies)
        first, second = (row["columns"]["one-cluster.seconds"]["mean"] for row in answer["rows"])
        self.assertGreater(second, 1.01 * first)
        self.assertIsNone(answer["best"])


if __name__ == "__main__":
    unittest.main()
