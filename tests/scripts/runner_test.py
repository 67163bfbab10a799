"""Tests `./netsplit test` with the real CMake, ninja and ctest, in a project whose tests are small scripts."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[2]
GROUPS = {"sanitizers", "sweeps", "web", "packages", "tools"}
# A test has 3 cases. It exits with the code in the file NAME.code, or with 0.
PROJECT = """
cmake_minimum_required(VERSION 4.4)
project(small NONE)
option(NETSPLIT_GUI "" OFF)
option(NETSPLIT_TESTS "" OFF)
option(NETSPLIT_WERROR "" OFF)
enable_testing()
include(tests/tiers.cmake)
function(small name tier)
  add_custom_target(${name}_tests COMMAND touch ${name}.built)
  declare_test(${name} ${tier} ${ARGN} BUILDS ${name}_tests COMMAND sh -c
    "touch ${name}.ran && echo 'All tests passed (9 assertions in 3 test cases)' && exit $(cat ../../${name}.code || echo 0)")
endfunction()
small(net quick FOLDER net)
small(story quick FOLDER story)
small(story.slow slow FOLDER story)
small(browser slow FOLDER gui/web/browser)
foreach(group sanitizers sweeps web packages tools release)
  small(${group} ${group})
endforeach()
"""
# An acceptance test prints the file NAME.count, or passes 2 cases.
ACCEPTANCE = """
add_custom_target(netsplit COMMAND touch netsplit.compiled)
function(accepted name tier kind)
  declare_test(${name} ${tier} ACCEPTANCE ${kind} BUILDS netsplit COMMAND sh -c
    "touch ${name}.built ${name}.ran && ! cat ../../${name}.count && echo '2 passed, 0 failed'")
endfunction()
accepted(golden slow golden)
accepted(first quick transcripts)
accepted(second quick transcripts)
"""


class RunnerTest(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.home / "clone"
        for folder in ("sim/launcher", "tests/dev"):
            shutil.copytree(SOURCES / folder, self.root / folder)
        (self.root / "gui").mkdir()
        for file in ("netsplit", "CMakePresets.json", "tests/tiers.cmake"):
            shutil.copy(SOURCES / file, self.root / file)
        self.write("CMakeLists.txt", PROJECT)

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def call(self, *words):
        environment = {"PATH": os.environ["PATH"], "NETSPLIT_NO_APT": "1", "LC_ALL": "C.UTF-8", "CXX": os.environ.get("CXX", "")}
        environment["HOME"] = str(self.home)
        command = ["./netsplit", *words]
        done = subprocess.run(
            command, cwd=self.root, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )
        self.output = done.stdout
        return done.returncode

    def commit(self):
        self.write(".gitignore", "build\n*.code\n")
        commit = "git init -q && git add . && git -c user.name=a -c user.email=a commit -qm a && git rev-parse --short=10 HEAD"
        return subprocess.check_output(commit, shell=True, cwd=self.root, env={"PATH": os.environ["PATH"]}, text=True).strip()

    def expect(self, words, tests, code=0):
        """Checks that exactly these tests are built and run."""
        self.assertEqual(self.call("test", *words.split()), code, self.output)
        for ending in ("built", "ran"):
            files = list(self.root.glob(f"build/release/*.{ending}"))
            self.assertEqual({file.stem for file in files}, set(tests), self.output)
            for file in files:
                file.unlink()

    def test_the_default_announces_counts_and_ends_with_ctest(self):
        self.write("CMakeLists.txt", PROJECT + "small(window slow NEEDS window no-such-package)")
        self.expect("", ["net", "story"])
        self.assertRegex(self.output, r"^netsplit: building the simulator and the quick tests")
        self.assertRegex(
            self.output, r"test cases run: 6\n.* 3 of the slow tests.*\n.*--all\)\n100% tests passed.*\s+Total Test.*\n$"
        )
        self.expect("--all quick slow", [], code=2)
        self.expect("--slow", [], code=2)
        self.assertIn("no-such-package", self.output)

    def test_a_developer_builds_the_tests_of_ci_in_the_users_folder_with_warnings(self):
        self.assertEqual(self.call("build", "test"), 0, self.output)
        built = {file.stem for file in self.root.glob("build/release/*.built")}
        self.assertEqual(built, {"net", "story", "story.slow", "browser"})
        self.assertIn("NETSPLIT_WERROR:BOOL=ON", (self.root / "build/release/CMakeCache.txt").read_text())

    def test_a_folder_selects_its_lowest_tier(self):
        self.expect("tests/story/ --lang es", ["story"])
        self.expect("story --slow", ["story.slow"])
        self.expect("-j 1 sim/net browser", ["net", "browser"])

    def test_the_slow_tests_of_a_folder_include_its_sweeps_but_no_other_group(self):
        more = ("net.all sweeps FOLDER net", "story.all sweeps FOLDER story", "app web FOLDER gui/web/browser")
        self.write("CMakeLists.txt", PROJECT + "".join(f"small({words})\n" for words in more))
        self.expect("net story --slow", ["net.all", "story.slow", "story.all"])
        self.expect("browser", ["browser"])

    def test_the_group_release_runs_only_by_its_name(self):
        self.expect("--all release", ["release"])
        self.expect("--all -N", [])
        self.assertIn("release\n", self.output)

    @unittest.skipUnless(shutil.which("git"), "git is not installed")
    def test_only_sweeps_take_their_seed_from_the_commit_and_a_failure_prints_its_command(self):
        drawn = 'declare_test({0}.drawn {0} COMMAND sh -c "echo {0} has seed $NETSPLIT_SEED. && false")\n'
        self.write("CMakeLists.txt", PROJECT + drawn.format("slow") + drawn.format("sweeps"))
        seed = int(self.commit()[:5], 16) + 1
        self.expect("--all -R drawn", [], code=8)
        self.assertIn("slow has seed .", self.output)
        self.assertIn(f"sweeps has seed {seed}.", self.output)
        printed = re.search("to repeat the failed tests: (.*)", self.output)[1]
        self.write("sim/new.cpp", "")
        self.commit()
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.home), "NETSPLIT_NO_APT": "1"}
        repeated = subprocess.run(printed, shell=True, cwd=self.root, env=environment, capture_output=True, text=True)
        self.assertRegex(repeated.stdout, rf"(?s)sweeps has seed {seed}\..* 2 tests failed out of 2")

    def test_a_name_selects_groups_only_if_nothing_else_matches(self):
        self.expect("-R ^s", ["story", "story.slow"])
        self.expect("-R web", ["web"])
        self.expect("--all -R ^s[aw]", ["sanitizers", "sweeps"])

    def test_flags_of_ctest_change_neither_the_selection_nor_the_count(self):
        self.expect("net -Q --output-junit own.xml", ["net"])
        self.assertIn("test cases run: 3", self.output)
        self.expect("-N", [])
        self.assertEqual(self.output, "net\nstory\n")

    def test_a_mistake_runs_nothing_and_names_the_choices(self):
        for words, hint in (
            ("stroy", "net story"),
            ("web", "--all web"),
            ("--all x", "sweeps"),
            ("-R x", "-N"),
            ("--slwo", "--help"),
            ("-acceptance", "--help"),
            ("-slow", "--help"),
            ("acceptance", "--acceptance"),
        ):
            self.expect(words, [], code=2)
            self.assertIn(hint, self.output)

    def test_all_repeats_only_what_has_not_passed_with_these_sources(self):
        everything = GROUPS | {"net", "story", "story.slow", "browser"}
        self.write("web.code", "1")
        self.write("tools.code", "77")
        self.expect("--all", everything, code=8)
        self.assertTrue(self.output.endswith("groups: 5 passed, 1 failed, 1 skipped\n"), self.output)
        self.write("web.code", "0")
        self.expect("--all", ["web", "tools"])
        self.expect("--all web", ["web"])
        self.write("sim/new.cpp", "")
        self.expect("--all --status", [])
        self.assertRegex(self.output, r"\nweb .* its inputs have changed")
        self.expect("--all", everything)

    def test_a_page_of_the_manual_cancels_only_the_tests_that_read_it(self):
        self.expect("--all", GROUPS | {"net", "story", "story.slow", "browser"})
        self.write("docs/guides/hunt.md", "")
        self.write("sim/protocols/raft/README.md", "")
        self.expect("--all", ["net", "story", "story.slow", "browser"])
        self.write("docs/docker.md", "")
        self.write("tests/net/new_test.txt", "")
        self.expect("--all", GROUPS - {"sanitizers"} | {"net", "story", "story.slow", "browser"})

    def test_another_clone_with_the_same_files_finds_the_records(self):
        self.expect("--all web", ["web"])
        self.root = Path(shutil.copytree(self.root, self.home / "other", ignore=shutil.ignore_patterns("build")))
        self.expect("--all --status", [])
        self.assertRegex(self.output, r"\nweb .* passed\n")
        self.write("sim/programs/labs/basics.md", "")
        self.expect("--all --status", [])
        self.assertRegex(self.output, r"\nweb .* its inputs have changed")

    def test_acceptance_counts_each_kind_and_ends_with_ctest(self):
        self.write("CMakeLists.txt", PROJECT + ACCEPTANCE)
        self.expect("--acceptance", ["golden", "first", "second"])
        self.assertRegex(
            self.output, r"\n +2 +0  golden runs\n +4 +0  commands in transcripts\n\n100% tests passed.*\s+Total.*\n$"
        )
        self.expect("--all --status", [])
        self.assertRegex(self.output, r"\nacceptance .* passed\n")
        self.write("second.count", "5 passed, 1 failed\n")
        self.expect("--acceptance", ["golden", "first", "second"], code=8)
        self.assertRegex(self.output, r"\n +7 +1  commands in transcripts\n")

    def test_the_steps_of_ci_run_each_test_once_and_record_both_tiers(self):
        self.write("CMakeLists.txt", PROJECT + ACCEPTANCE)
        self.expect("-LE acceptance", ["net", "story"])
        self.expect("--all --status", [])
        self.assertRegex(self.output, r"\nquick +- +not run")
        steps = re.findall(r"^step test ?(.*)", (SOURCES / ".ci/run").read_text(), re.MULTILINE)
        for step, tests in zip(steps, (["golden", "first", "second"], ["net", "story", "story.slow", "browser"]), strict=True):
            self.expect(step, tests)
        self.expect("--all", GROUPS)
        self.expect("", ["net", "story", "first", "second"])

    def test_ci_runs_every_step_after_a_failure_and_names_the_failed_ones(self):
        shutil.copytree(SOURCES / ".ci", self.root / ".ci")
        self.write("netsplit", '#!/bin/sh\necho "$*"\ncase "$*" in fmt* | *--acceptance) exit 8 ;; esac\n')
        done = subprocess.run([self.root / ".ci/run"], capture_output=True, text=True)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(
            done.stdout, r"(?s)two-halves\n.*test --acceptance\n.*fmt --check\n.*tidy --new\n.*test --all quick slow"
        )
        self.assertEqual(done.stderr, "failed step: ./netsplit fmt --check\nfailed step: ./netsplit test --acceptance\n")

    def test_only_acceptance_runs_without_catch2(self):
        self.write("CMakeLists.txt", PROJECT + ACCEPTANCE + 'set(Catch2_DIR Catch2_DIR-NOTFOUND CACHE PATH "" FORCE)')
        self.expect("--acceptance", ["golden", "first", "second"])
        self.expect("", [], code=2)
        self.assertIn("does not find Catch2", self.output)

    def test_an_acceptance_test_cannot_build_anything_but_the_program(self):
        self.write("CMakeLists.txt", PROJECT + "small(unit quick ACCEPTANCE golden)")
        self.expect("--acceptance", [], code=2)
        self.assertIn("may build only netsplit", self.output)

    def test_a_part_of_a_tier_is_not_recorded(self):
        self.expect("-E net", ["story"])
        self.expect("net", ["net"])
        self.expect("--all --status", [])
        self.assertRegex(self.output, r"\nquick +- +not run")

    @unittest.skipUnless(shutil.which("git"), "git is not installed")
    def test_a_failure_keeps_the_commit_of_the_last_pass(self):
        head = self.commit()
        self.expect("--all web", ["web"])
        self.write("web.code", "1")
        self.expect("--all web", ["web"], code=8)
        self.expect("--all --status", [])
        self.assertRegex(self.output, rf"\nweb +{head} .* failed")


if __name__ == "__main__":
    unittest.main()
