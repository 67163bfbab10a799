"""Tests that the caches of CI serve a second clone, and that they hide no warning and no finding."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[2]


class CachesTest(unittest.TestCase):
    def setUp(self):
        self.top = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.root = self.top / "one"
        (self.root / "build").mkdir(parents=True)
        shutil.copy(SOURCES / ".clang-tidy", self.root)
        self.write("a.hpp", "#pragma once\nint one();\n")
        self.write("a.cpp", '#include "a.hpp"\nint one() { return 1; }\n')
        self.write("b.cpp", "int two() { return 2; }\n")

    def write(self, name, text):
        (self.root / name).write_text(text)

    def call(self, *command):
        environment = {"PATH": os.environ["PATH"], "XDG_CACHE_HOME": self.top, "CCACHE_DIR": self.top / "ccache"}
        done = subprocess.run(command, cwd=self.root, env=environment, capture_output=True, text=True)
        self.output = done.stdout + done.stderr
        return done.returncode

    def lint(self, code, text, flags=""):
        entries = [{"file": str(f), "command": f"c++ -I{self.root} {flags} -o x.o -c {f}"} for f in self.root.glob("*.cpp")]
        self.write("build/compile_commands.json", json.dumps(entries))
        self.assertEqual(self.call(SOURCES / "tests/tidy/lint.py", ".", "build", *self.root.glob("*pp")), code, self.output)
        self.assertIn(text, self.output)

    def test_a_clone_at_another_path_is_not_linted_again(self):
        self.lint(0, "2 to check")
        self.root = shutil.copytree(self.root, self.top / "two", copy_function=shutil.copy)
        self.lint(0, "0 to check")

    def test_a_finding_in_a_header_fails_every_time(self):
        self.lint(0, "2 to check")
        self.write("a.hpp", "int BadName();  // NOLINT\n")
        self.lint(0, "1 to check")
        self.write("a.hpp", "int BadName();\n")
        self.lint(1, "BadName")
        self.lint(1, "BadName")

    def test_only_the_failed_source_of_a_unit_is_linted_again(self):
        self.write("b.cpp", "int BadName();\n")
        self.lint(1, "BadName")
        self.lint(1, "1 to check")

    def test_other_flags_or_checks_end_a_pass(self):
        self.lint(0, "2 to check")
        self.lint(0, "2 to check", flags="-DOTHER")
        self.write(".clang-tidy", "Checks: modernize-use-trailing-return-type\n")
        self.lint(1, "trailing return type")

    def test_sources_that_clash_in_a_unit_pass(self):
        self.write("b.cpp", "int one() { return 2; }\n")
        self.lint(0, "2 to check")

    def test_a_cached_warning_fails_the_build(self):
        strict, compiler = SOURCES / "sim/cmake/fail_on_warning.sh", ["ccache", "c++", "-Wall", "-c"]
        self.write("b.cpp", "void two() { int unused; }\n")
        self.assertEqual(self.call("env", "LC_ALL=C.UTF-8", *compiler, "b.cpp"), 0)
        self.assertEqual(self.call(strict, *compiler, "b.cpp"), 1)
        self.assertIn("error: (NETSPLIT_WERROR) unused variable", self.output)
        self.call("ccache", "--print-stats")
        self.assertIn("\ncache_miss\t1\n", self.output)
        self.assertEqual(self.call(strict, *compiler, "a.cpp"), 0)
        self.assertNotEqual(self.call(strict, *compiler, "missing.cpp"), 0)


if __name__ == "__main__":
    if not (shutil.which("ccache") and shutil.which("clang-tidy-22")):
        print("skipped: ccache or clang-tidy-22 is not installed")
        sys.exit(77)
    unittest.main()
