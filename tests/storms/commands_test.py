#!/usr/bin/env python3
"""No valid file ends a command with an internal error. Usage: commands_test.py PROGRAM SEEDS [FAMILY…]"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import generate

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from seeds import seeds  # noqa: E402

PROGRAM = str(Path(sys.argv[1]).resolve())
SEEDS, FAMILIES = seeds(int(sys.argv[2])), sys.argv[3:] or list(generate.FAMILIES)
ROOT = Path(__file__).resolve().parents[2]


class Commands(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def netsplit(self, *words):
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, capture_output=True, text=True)
        self.assertIn(done.returncode, [0, 1], f"{' '.join(words)}: {done.stderr}")
        # A report survives a failed check in its explanation, and quotes it in a note.
        self.assertNotIn("CHECK(", done.stdout + done.stderr, " ".join(words))
        return done

    def try_all_commands(self, scenario, turn):
        """Returns the number of failed expectations. `turn` selects the one to explain and to hunt, and the language."""
        (self.folder / "s.json").write_text(json.dumps(scenario))
        language = ["--lang", "es" if turn % 2 else "en"]
        judged = json.loads(self.netsplit("run", "s.json", "--json").stdout)["expectations"]
        failed = [str(one["number"]) for one in judged if one["verdict"] == "failed" and not one["as-stated"]]
        self.netsplit("run", "s.json", "--details", "--diagram", "run.svg", *language)
        self.netsplit("show", "s.json", "--at", scenario["length"], "--details", *language)
        self.netsplit("compare", "s.json", "--over", "/network/delay=1ms,20ms", "--seeds", "1..2", "-j1", *language)
        self.netsplit("page", "s.json", "--recorded", "-o", "page.html", *language)
        if failed:
            chosen = failed[turn % len(failed)]
            self.netsplit("why", "s.json", chosen, "--diagram", "why.svg", *language)
            hunt = ["--break", chosen, "--runs", "2", "-j1", "-o", "h.json", "--diagram", "hunt.svg"]
            if self.netsplit("hunt", "s.json", *hunt, *language).returncode == 0:
                self.netsplit("run", "h.json", "-q")
        return len(failed)

    def test_generated_files(self):
        failed = 0
        for turn, (family, seed) in enumerate((family, seed) for family in FAMILIES for seed in SEEDS):
            with self.subTest(f"tests/storms/generate.py probes {family} {seed}"):
                failed += self.try_all_commands(generate.probes(family, seed), turn)
        self.assertGreater(failed, len(FAMILIES) * len(SEEDS))

    def test_a_comparison_of_two_sums_fails_while_a_request_is_open(self):
        scenario = json.loads((ROOT / "tests/data/open-request.json").read_text())
        self.assertEqual(self.try_all_commands(scenario, 0), 1)

    def test_a_hunt_keeps_the_plain_text_of_the_tutorial(self):
        self.assertEqual(self.netsplit("hunt", str(ROOT / "docs/tutorial.json"), "--break", "calm", "-o", "h.json").returncode, 0)
        self.assertIsInstance(json.loads((self.folder / "h.json").read_text())["expect"][0]["says"], str)


unittest.main(argv=sys.argv[:1])
