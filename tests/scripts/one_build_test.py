"""Configures a user's build as ./netsplit does for run, test and gui, and compares the compile commands. It compiles nothing."""

import os
import re
import shlex
import subprocess
import tempfile
import unittest
from collections import Counter
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[2]


class OneBuildTest(unittest.TestCase):
    def setUp(self):
        self.build = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def configure(self, *options):
        command = ["cmake", "-S", SOURCES, "-B", self.build, "--preset", "release", *(f"-DNETSPLIT_{o}" for o in options)]
        environment = {**os.environ, "PATH": f"{self.build}/later:{os.environ['PATH']}", "CXX": os.environ.get("CXX", "g++")}
        first = [] if (self.build / "CMakeCache.txt").exists() else ["-DCCACHE=CCACHE-NOTFOUND"]
        subprocess.run(command + first, check=True, stdout=subprocess.DEVNULL, env=environment)

    def compilations(self, *targets):
        """Returns pairs of a source and the command that compiles it."""
        pairs = set()
        for line in subprocess.check_output(["ninja", "-C", self.build, "-t", "commands", *targets], text=True).splitlines():
            if " -MF " in line:
                unit = Path(shlex.split(line)[-1])
                sources = re.findall(r'#include "(.*)"', unit.read_text()) if unit.parent.name == "Unity" else [str(unit)]
                pairs |= {(source, line) for source in sources}
        return pairs

    def targets_of(self, *tiers):
        rows = [line.split("\t") for line in (self.build / "tests.tsv").read_text().splitlines()]
        return {target for row in rows if row[1] in tiers for target in row[3].split()}

    def test_no_source_is_compiled_twice(self):
        self.configure()
        compiled = self.compilations("netsplit_first")
        self.assertNotIn(str(SOURCES / "sim/protocols/raft/raft.cpp"), dict(compiled))
        self.configure("FIRST_FAMILIES=basic;stores")
        compiled |= self.compilations("netsplit_first")
        self.assertIn(str(SOURCES / "sim/protocols/raft/raft.cpp"), dict(compiled))
        program = self.compilations("all")

        self.configure("TESTS=ON", "TESTS_ON_DEMAND=ON", "CONFIGURATIONS=ON")
        self.assertEqual(self.compilations("all"), program)
        compiled |= program | self.compilations(*self.targets_of("quick"))
        (self.build / "later").mkdir()
        (self.build / "later/ccache").touch(0o755)
        self.configure("GUI=ON")
        compiled |= self.compilations("netsplit_first", "netsplit_gui", *self.targets_of("quick", "slow"))

        counts = Counter(source for source, _ in compiled if Path(source).is_relative_to(SOURCES))
        self.assertEqual([source for source, count in counts.items() if count > 1], [])


if __name__ == "__main__":
    unittest.main()
