#!/usr/bin/env python3
"""Storms with default settings find planted bugs within 2000 runs. Usage: PROGRAM"""
import os
import subprocess
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = str(Path(sys.argv.pop(1)).resolve())
BUGS = {
    "commit": ["counts-votes", "old-vote", "unsaved-decision"],
    "paxos": ["last-value", "unsaved-promise", "old-promise", "accept-keeps-promise"],
}


class Storms(unittest.TestCase):
    def test_each_bug_is_found_and_none_is_invented(self):
        for name, bugs in BUGS.items():
            for bug in *bugs, "none":
                with self.subTest(name=name, bug=bug):
                    words = f"hunt {name}.json --set {name}.bug={bug} --break invariants --vary storm --runs 2000 -o -".split()
                    environment = {**os.environ, "NETSPLIT_HOME": str(ROOT)}
                    done = subprocess.run(
                        [PROGRAM, *words, f"--program=python3 {name}.py"],
                        cwd=ROOT / "tests/data/bugs",
                        env=environment,
                        capture_output=True,
                    )
                    self.assertEqual(done.returncode, int(bug == "none"), done.stderr)


unittest.main()
