"""Tests which files `./netsplit tidy --new` gives to clang-tidy, and that no finding in them is lost."""

import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[2]
# It runs the real tests/dev/tidy.sh. The launcher's functions and the linters of other languages do nothing.
LAUNCHER = """here=$PWD builds=$PWD/build jobs=1 arguments=("$@")
. sim/launcher/tools.sh
say() { echo "$*" >&2; }
refuse() { say "$1"; exit 2; }
need() { :; }; build() { :; }; count_jobs() { :; }; with_large_pages() { "$@"; }
. tests/dev/tidy.sh
"""


class LintTest(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        for name in ".clang-tidy", "sim/launcher/tools.sh", "tests/dev/tidy.sh", "tests/dev/new_files.sh", "tests/tidy/lint.py":
            self.write(name, "")
            shutil.copy(SOURCES / name, self.root / name)
        for name in "notebooks", "scripts", "pages":
            (self.root / f"tests/tidy/{name}.sh").symlink_to(shutil.which("true"))
        self.write(".gitignore", "build\n")
        self.write("sim/old.cpp", "int OldName();\n")
        self.call("git", "init", "-q")
        first = self.commit()
        selection = (SOURCES / "tests/dev/new_files.sh").read_text()
        self.write("tests/dev/new_files.sh", selection.replace("first_commit=052c42f", f"first_commit={first}"))
        self.write("tests/tidy/linted", first)
        self.write("sim/a.hpp", "#pragma once\nint one();\n")
        self.write("sim/a.cpp", '#include "sim/a.hpp"\nint one() { return 1; }\n')
        self.write("sim/b.cpp", "int two() { return 2; }\n")
        self.commit()

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def call(self, *command):
        done = subprocess.run(command, cwd=self.root, env={"PATH": os.environ["PATH"]}, capture_output=True, text=True)
        self.output = done.stdout + done.stderr
        return done.returncode

    def commit(self):
        self.call("sh", "-c", "git add . && git -c user.name=a -c user.email=a commit -qm a && git rev-parse HEAD")
        return self.output.strip()

    def lint(self, code, text, *flags):
        entries = [{"file": str(f), "command": f"g++ -I{self.root} -o x.o -c {f}"} for f in self.root.glob("sim/*.cpp")]
        self.write("build/dev/compile_commands.json", json.dumps(entries))
        self.assertEqual(self.call("bash", "-c", LAUNCHER, "netsplit", "--new", *flags), code, self.output)
        self.assertIn(text, self.output)

    def test_only_new_files_that_changed_since_the_record_are_linted(self):
        self.lint(0, "2 to check")
        self.lint(0, "2 to check", "--write")
        self.write("sim/old.cpp", "int OtherOldName();\n")
        self.lint(0, "0 to check")
        self.write("sim/b.cpp", "int three();\n")
        self.commit()
        self.write("sim/c.cpp", "int four();\n")
        self.lint(0, "2 to check")

    def test_a_finding_in_a_header_fails_and_is_never_recorded(self):
        self.lint(0, "2 to check", "--write")
        self.write("sim/a.hpp", "int BadName();\n")
        self.lint(2, "commit your changes", "--write")
        self.commit()
        self.lint(1, "BadName", "--write")
        self.lint(1, "BadName")

    def test_an_unknown_record_lints_all_new_files(self):
        self.write("tests/tidy/linted", "1234" * 10)
        self.lint(0, "2 to check")

    def test_sources_that_clash_in_a_unit_pass(self):
        self.write("sim/b.cpp", "int one() { return 2; }\n")
        self.lint(0, "dividing a unit")


if __name__ == "__main__":
    unittest.main()
