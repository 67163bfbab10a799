"""Starts ./netsplit with stand-ins for other systems, and checks its messages and the number of its compilers."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[2]
GB = 10**9
# It reads the system's files from a folder of the test.
CAT = """[ "$1" != -- ] || shift
case $1 in /proc/* | /sys/* | /etc/*) set -- "$HOME/root$1" ;; esac
exec /bin/cat -- "$@"
"""
# A build with more compilers than the file `most` allows prints the file `failure`.
CMAKE = """[ "$1" != --version ] || exec echo cmake version 4.4.0
if [ "$1" = --preset ]; then : >"$4/build.ninja"; exit; fi
echo "$4" >>"$HOME/jobs"
[ ! -f "$HOME/most" ] || [ "$4" -le "$(/bin/cat "$HOME/most")" ] || { /bin/cat "$HOME/failure"; exit 1; }
"""
KILLED = "g++: fatal error: Killed signal terminated program cc1plus"


class System(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        for folder in ("sim/launcher", "sim/cmake", "tests/dev"):
            shutil.copytree(SOURCES / folder, self.home / folder)
        shutil.copy(SOURCES / "netsplit", self.home)
        for name, script in (("cat", CAT), ("cmake", CMAKE), ("ninja", ":"), ("nproc", "echo 16"), ("id", "echo 1000")):
            self.stand_in(name, script)
        self.stand_in("g++", 'if [ "$1" = -dumpversion ]; then echo 16.2.0; else /bin/cat; fi')
        for name in ("sudo", "apt-get"):
            self.stand_in(name, 'touch "$HOME/installed"; exit 1')

    def write(self, name, text):
        (self.home / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home / name).write_text(f"{text}\n")

    def stand_in(self, name, script):
        file = os.path.normpath(f"bin/{name}")
        self.write(file, f"#!/bin/sh\n{script}")
        (self.home / file).chmod(0o755)

    def call(self, command, **variables):
        environment = {"PATH": f"{self.home}/bin:/usr/bin:/bin", "HOME": str(self.home), "LC_ALL": "C.UTF-8", **variables}
        done = subprocess.run(command, shell=True, cwd=self.home, env=environment, input="", capture_output=True, text=True)
        self.message = done.stderr
        return done.returncode


class Messages(System):
    def refused(self, command, pattern, **variables):
        self.assertEqual(self.call(command, **variables), 2, self.message)
        self.assertRegex(self.message, pattern)
        self.assertFalse((self.home / "installed").exists() or (self.home / "jobs").exists())

    def without_libraries(self, release):
        self.write("root/etc/os-release", release)
        self.stand_in("g++", '[ "$1" = -dumpversion ] && echo 16.2.0')

    def test_macos_is_sent_to_docker_or_the_browser(self):
        self.stand_in("uname", "echo Darwin")
        # dash knows less syntax than bash 3.2, so it shows that the refusal comes before any newer syntax.
        for shell in ("bash", "dash"):
            for words in ("run netsplits/two-halves", "test --acceptance", "--help"):
                self.refused(f"{shell} ./netsplit {words}", r"^netsplit: [^\n]*macOS.*docker.md.*browser.md\).\n$")
        self.refused("./netsplit run x --lang es", "no funciona en macOS")
        self.refused("./netsplit run x", "no funciona en macOS", LC_ALL="", LANG="es_ES.UTF-8")
        self.refused("./netsplit run x --lang=en", "does not run on macOS", LC_ALL="", LANG="es_ES.UTF-8")

    def test_git_bash_is_sent_to_wsl(self):
        self.stand_in("uname", "echo MINGW64_NT-10.0-22631")
        self.refused("./netsplit run x", "only in WSL")

    def test_an_old_bash_or_another_shell_is_named(self):
        self.refused("dash ./netsplit run x", "needs bash 4.4")
        for version in ("3.2.57(1)-release", "4.2.46(2)-release"):
            self.refused("dash ./netsplit run x", "needs bash 4.4", BASH_VERSION=version)

    def test_ubuntu_22_04_is_sent_to_conda_or_the_archive(self):
        for release in (
            'PRETTY_NAME="Ubuntu 22.04.5 LTS"\nID=ubuntu\nVERSION_CODENAME=jammy\nUBUNTU_CODENAME=jammy',
            'PRETTY_NAME="Linux Mint 21.3"\nID=linuxmint\nVERSION_CODENAME=virginia\nUBUNTU_CODENAME=jammy',
        ):
            self.without_libraries(release)
            name = re.escape(release.split('"')[1])
            self.refused("./netsplit run x", rf"(?s)^netsplit: {name} lacks .*portable archive.*env create -f ")

    def test_a_missing_compiler_in_cxx_is_named_and_a_launcher_works(self):
        self.refused("./netsplit run x", r'^netsplit: CXX is "g\+\+-99", which does not start', CXX="g++-99")
        self.assertEqual(self.call("./netsplit build", CXX="env g++"), 0, self.message)

    def test_a_later_version_is_compared_by_its_numbers(self):
        self.stand_in("cmake", CMAKE.replace("4.4.0", "4.10.0"))
        self.assertEqual(self.call("./netsplit build"), 0, self.message)

    def test_ubuntu_24_04_installs_its_packages(self):
        self.without_libraries("ID=ubuntu\nVERSION_CODENAME=noble\nUBUNTU_CODENAME=noble")
        self.call("./netsplit run x")
        self.assertTrue((self.home / "installed").exists(), self.message)

    def test_fedora_gets_one_dnf_line_for_each_command(self):
        self.without_libraries("ID=fedora\nVERSION_ID=43")
        for command in ("run x", "test --acceptance", "test", "gui"):
            self.refused(f"./netsplit {command}", r": sudo dnf install glibc-devel boost-devel( [\w-]+-devel)+\n")
        self.refused("./netsplit setup no-such-package", "no Fedora package .*: no-such-package")

    def test_a_java_before_17_is_named_as_the_cause(self):
        start = f"sh {SOURCES}/sim/programs/modules/netsplit_java.sh compile my.jar My.java"
        for version, is_old in (("1.8.0_412", True), ("11.0.24", True), ("17.0.15", False), ("25", False)):
            first = "Picked up JAVA_TOOL_OPTIONS: -Dx=1"
            self.stand_in("java", f"""[ "$1" != -version ] || printf '{first}\\nopenjdk version "{version}" 2024-07-16\\n' >&2""")
            self.assertEqual(self.call(start), 2 if is_old else 0)
            self.assertEqual(f"Java {version} is too old: netsplit needs JDK 17" in self.message, is_old, self.message)


class Compilers(System):
    def jobs(self, code=0, **variables):
        """Returns the number of compilers in each attempt of one build."""
        self.assertEqual(self.call("./netsplit build", **variables), code, self.message)
        counts = [int(word) for word in (self.home / "jobs").read_text().split()]
        (self.home / "jobs").unlink()
        return counts

    def available(self, size):
        self.write("root/proc/meminfo", f"MemTotal: 99999999 kB\nMemFree: 1000 kB\nMemAvailable:   {size // 1024} kB")

    def group(self, folder, files):
        for name, text in files.items():
            self.write(f"root/sys/fs/cgroup/{folder}/{name}", text)

    def test_the_cores_and_the_available_memory_both_limit_the_compilers(self):
        self.assertEqual(self.jobs(), [16])
        for size, count in ((64 * GB, 16), (9 * GB, 4), (5 * GB, 2), (3 * GB, 1), (GB, 1)):
            self.available(size)
            self.assertEqual(self.jobs(), [count])

    def test_a_limit_of_cgroup_2_counts_also_in_a_parent_and_cached_files_are_free(self):
        self.available(64 * GB)
        self.write("root/proc/self/cgroup", "0::/user.slice/job")
        self.group("user.slice/job", {"memory.max": "max", "memory.current": GB})
        self.assertEqual(self.jobs(), [16])
        cached = f"anon {GB}\nactive_file {2 * GB}\ninactive_file {4 * GB}"
        self.group("user.slice", {"memory.max": 8 * GB, "memory.current": 7 * GB, "memory.stat": cached})
        self.assertEqual(self.jobs(), [3])
        self.group("user.slice/job", {"memory.high": GB // 2})
        self.assertEqual(self.jobs(), [1])

    def test_a_container_with_cgroup_1_shows_its_limit_at_the_root(self):
        self.available(64 * GB)
        self.write("root/proc/self/cgroup", "5:cpu,cpuacct:/docker/ab12\n4:memory:/docker/ab12\n0::/")
        self.group("memory", {"memory.limit_in_bytes": 9223372036854771712, "memory.usage_in_bytes": GB})
        self.assertEqual(self.jobs(), [16])
        self.group("memory", {"memory.limit_in_bytes": 5 * GB, "memory.usage_in_bytes": GB // 10})
        self.assertEqual(self.jobs(), [2])

    def test_the_variable_of_cmake_overrides_both(self):
        self.available(GB)
        self.assertEqual(self.jobs(CMAKE_BUILD_PARALLEL_LEVEL="24"), [24])
        self.assertEqual(self.jobs(CMAKE_BUILD_PARALLEL_LEVEL=""), [1])
        for value in ("0", "two", "-1", "2.5"):
            self.assertEqual(self.call("./netsplit build", CMAKE_BUILD_PARALLEL_LEVEL=value), 2)
            self.assertIn("Set it to a number", self.message)

    def test_the_build_continues_with_fewer_compilers_after_one_was_killed(self):
        self.write("most", 5)
        for failure in (
            KILLED,
            "x86_64-conda-linux-gnu-c++: fatal error: Killed signal terminated program cc1plus",
            "g++: error fatal: Terminado (killed) señal terminó el programa cc1plus",
            "clang: error: unable to execute command: Killed",
            "em++: error: '/usr/bin/clang++-14 -c a.cpp' failed (received SIGKILL (-9))",
            "collect2: fatal error: ld terminated with signal 9 [Killed]",
            "cc1plus: out of memory allocating 65536 bytes after a total of 901120 bytes",
            "virtual memory exhausted: Cannot allocate memory",
        ):
            self.write("failure", failure)
            self.assertEqual(self.jobs(), [16, 8, 4], failure)
            self.assertRegex(self.message, r"(?s)ran out of memory.*continuing with 4 at a time instead of 8")

    def test_the_build_stops_if_a_single_compiler_is_killed(self):
        self.write("most", 0)
        self.write("failure", KILLED)
        self.assertEqual(self.jobs(code=2), [16, 8, 4, 2, 1])
        self.assertIn("only one compiler was running", self.message)

    def test_an_ordinary_error_is_not_blamed_on_the_memory(self):
        self.write("most", 0)
        self.write("failure", "sim/gcc.cpp:3:1: error: 'Killed' was not declared\n    3 | Killed out_of_memory;")
        self.assertEqual(self.jobs(code=2), [16])
        self.assertIn("was not declared", self.message)

    def test_ci_shows_every_error_and_the_cause_of_a_failed_link(self):
        self.write("most", 0)
        errors = "".join(f"a.cpp:{line}:1: error: wrong\n" + "note\n" * 9 for line in range(15))
        self.write("failure", errors + "ld: a.o: undefined reference to `f()'\ncollect2: error: ld returned 1 exit status")
        self.jobs(code=2, CI="true")
        self.assertEqual(self.message.count("error: wrong"), 15)
        self.assertIn("undefined reference", self.message)


class Conda(unittest.TestCase):
    def test_an_active_base_provides_packages_only_if_the_user_names_it(self):
        home = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        base = home / "miniforge3"
        for folder in ("bin", "condabin", "conda-meta", "lib/cmake/fmt"):
            (base / folder).mkdir(parents=True)
        (base / "lib/cmake/fmt/fmtConfig.cmake").write_text('message(FATAL_ERROR "the fmt of conda")')
        environment = {**os.environ, "PATH": f"{base}/bin:{base}/condabin:{os.environ['PATH']}", "CONDA_PREFIX": str(base)}

        def configure(*words):
            command = ["cmake", "--preset", "release", "-B", tempfile.mkdtemp(dir=home), *words]
            return subprocess.run(command, cwd=SOURCES, env=environment, capture_output=True, text=True)

        ignored = configure()
        self.assertEqual(ignored.returncode, 0, ignored.stderr)
        self.assertIn("the fmt of conda", configure(f"-DCMAKE_PREFIX_PATH={base}").stderr)


if __name__ == "__main__":
    unittest.main()
