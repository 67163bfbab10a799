#!/usr/bin/env python3
"""A storm, and then calm: each system recovers. Usage: recovery_test.py PROGRAM SEEDS [FAMILY…]"""

import json
import subprocess
import sys
import unittest
from pathlib import Path

import generate

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from seeds import seeds  # noqa: E402

PROGRAM, SEEDS, FAMILIES = sys.argv[1], seeds(int(sys.argv[2])), sys.argv[3:] or list(generate.FAMILIES)
# Each of these storms has shown a model that never recovered.
REGRESSIONS = {"mnesia": [50], "swim": [4, 10], "sharding": [3, 29], "bank": [7], "status-news": [50, 278]}
# These read from asynchronous replicas, which lag without any fault.
READS_REPLICAS = ("read-back", "read-replicas")


def report(scenario):
    done = subprocess.run([PROGRAM, "run", "-", "--json"], input=json.dumps(scenario), capture_output=True, text=True)
    assert done.returncode in (0, 1), f"{scenario['name']}: {done.stderr}"
    return json.loads(done.stdout)


def protocols_of(scenario):
    layers = [layer for group in scenario["nodes"].values() for layer in group["stack"]]
    return {layer if isinstance(layer, str) else next(iter(layer)) for layer in layers}


class Recovery(unittest.TestCase):
    def test_each_shipped_protocol_is_in_a_family(self):
        shipped = subprocess.run([PROGRAM, "list", "protocols", "--names"], capture_output=True, text=True, check=True).stdout
        drawn = [protocols_of(generate.storm(family, seed)) for family in generate.FAMILIES for seed in range(1, 21)]
        self.assertEqual(set(shipped.split()), set().union(*drawn))

    def test_a_run_without_faults_has_no_harm_and_no_outage(self):
        for family in FAMILIES:
            for seed in SEEDS[:20]:
                with self.subTest(f"tests/storms/generate.py calm {family} {seed}"):
                    run = report(generate.calm(family, seed))
                    allowed = {"reads.stale"} if family in READS_REPLICAS else set()
                    self.assertEqual({harm["measure"] for harm in run["harm"]} - allowed, set())
                    self.assertEqual(run["outcome"]["outage"], 0)
                    self.assertIn(run["outcome"]["kind"], ["well", "degraded"])

    def test_each_system_recovers_when_its_faults_have_ended(self):
        for family in FAMILIES:
            tried, excused = sorted({*SEEDS, *REGRESSIONS.get(family, [])}), 0
            for seed in tried:
                with self.subTest(f"tests/storms/generate.py storm {family} {seed}"):
                    scenario = generate.storm(family, seed)
                    verdicts = zip(scenario["expect"], report(scenario)["expectations"])
                    failed = [stated for stated, judged in verdicts if judged["verdict"] == "failed"]
                    if any(stated.get("says") == generate.EXCUSE for stated in failed):
                        excused += 1
                    else:
                        self.assertEqual(failed, [])
            with self.subTest(f"most storms of {family} have no excuse"):
                self.assertLessEqual(excused, max(len(tried) / 2, 3))


unittest.main(argv=sys.argv[:1])
