#!/usr/bin/env python3
"""Each system is judged alone, and nothing passes untested. Usage: systems_test.py PROGRAM"""

import itertools
import json
import random
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from families import FAMILIES, backup, quorum, raft, redis, scenario, shards

PROGRAM = str(Path(sys.argv.pop(1)).resolve())


def sentence(expectation):
    return expectation["says"]["en"] if expectation.get("says") else expectation["claim"]


class Systems(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def netsplit(self, tree, command, *words):
        (self.folder / "s.json").write_text(json.dumps(tree))
        return subprocess.run([PROGRAM, command, "s.json", *words], cwd=self.folder, capture_output=True, text=True, check=False)

    def report(self, tree):
        done = self.netsplit(tree, "run", "--json")
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return json.loads(done.stdout)

    def assert_healthy(self, tree):
        report = self.report(tree)
        self.assertEqual([harm["words"]["en"] for harm in report["harm"]], [])
        self.assertEqual([sentence(one) for one in report["expectations"] if one["verdict"] != "held"], [])

    def test_two_systems_without_a_fault_do_no_harm(self):
        for first, second in itertools.combinations_with_replacement(FAMILIES, 2):
            with self.subTest(first=first.__name__, second=second.__name__):
                self.assert_healthy(scenario(first("a"), second("b")))

    def test_different_families_need_no_key(self):
        for first, second in itertools.combinations(FAMILIES, 2):
            tree = scenario(first("a"), second("b"))
            for group in tree["nodes"].values():
                del group["system"]
            with self.subTest(first=first.__name__, second=second.__name__):
                self.assert_healthy(tree)

    def test_a_command_may_come_at_the_start(self):
        for family in FAMILIES:
            with self.subTest(family=family.__name__):
                self.assert_healthy(scenario(family("a"), commands_at="0s"))

    def test_a_fault_leaves_the_verdicts_of_the_other_system(self):
        for family in FAMILIES:
            struck, spared = family("a"), family("b")
            struck.holds = ""
            tree = scenario(struck, spared)
            first = next(iter(struck.nodes))
            tree["timeline"].append({"at": "3s", "crash": first})
            with self.subTest(family=family.__name__):
                verdicts = [one for one in self.report(tree)["expectations"] if not sentence(one).startswith("s0: ")]
                self.assertEqual([sentence(one) for one in verdicts if one["verdict"] != "held"], [])

    def test_no_command_passes_a_history_without_a_success(self):
        draw = random.Random(1)
        for family in [raft, backup, quorum, redis, shards] * 2:
            system = family("a")
            tree = scenario(system, draw.choice(FAMILIES)("b"))
            servers, client = next(iter(system.nodes)), list(system.nodes)[-1]
            tree["seed"] = draw.randrange(1000)
            tree["timeline"].append({"at": "0s", **draw.choice([{"cut": f"{client} - {servers}"}, {"crash": servers}])})
            tree["expect"] = [{"finally": "register.linearizable"}]
            tree["params"] = {"delay": "1ms"}
            tree["network"] = {"delay": "$delay"}
            if sum("register-client" in json.dumps(group) for group in tree["nodes"].values()) > 1:
                tree["expect"] = [{"finally": "register.linearizable-in-s0"}]
            with self.subTest(scenario=json.dumps(tree)):
                self.assertEqual(self.netsplit(tree, "run").returncode, 1)
                self.assertEqual(self.netsplit(tree, "run", "-q").returncode, 1)
                self.assertEqual(self.netsplit(tree, "check").returncode, 1)
                compared = self.netsplit(tree, "compare", "--over", "delay=1ms,2ms", "--seeds", "1..2")
                self.assertEqual(compared.returncode, 1, compared.stdout)
                self.assertEqual(self.netsplit(tree, "hunt", "--break", "1", "--runs", "3").returncode, 2)


if __name__ == "__main__":
    unittest.main()
