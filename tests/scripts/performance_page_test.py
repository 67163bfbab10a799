"""Tests `./netsplit bench --page` on a small page. Usage: performance_page_test.py PROGRAM"""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[2]
PROGRAM = sys.argv.pop(1)
PAGE = """| kept | `no-such-command` | 7 s |
<!-- measured by ./netsplit bench --page -->
Machine: unknown.
| a batch | `{}` | old | old |
<!-- end of the measurements -->
The end.
"""


class PerformancePageTest(unittest.TestCase):
    def measure(self, command, *flags):
        page = Path(self.enterContext(tempfile.TemporaryDirectory()), "page.md")
        page.write_text(PAGE.format(command))
        words = [SOURCES / "tests/bench/performance_page.py", PROGRAM, page, *flags]
        done = subprocess.run(words, capture_output=True, env={**os.environ, "NETSPLIT_HOME": str(SOURCES)})
        return done.returncode, page.read_text()

    def test_write_replaces_only_the_measurements(self):
        code, page = self.measure("batch two-halves --seeds 1..2 -o runs.sqlite", "--write")
        self.assertEqual(code, 0)
        self.assertRegex(page, r"^\| kept .* 7 s \|\n.*\nMachine: \d+ cores.*\n.*` \| [\d.]+ s \| \d+ MB \|\n.*\nThe end.\n$")

    def test_the_page_is_unchanged_without_write_or_after_a_failure(self):
        self.assertEqual(self.measure("run two-halves"), (0, PAGE.format("run two-halves")))
        self.assertEqual(self.measure("run missing", "--write"), (1, PAGE.format("run missing")))


if __name__ == "__main__":
    unittest.main()
