"""Starts ./netsplit with old tools and a stand-in for micromamba, and checks what it fetches and what it then uses."""

import platform
import shutil
import unittest

from systems_test import CMAKE, System

# It copies the prepared environment of the package, and fails after half of it if the file `broken` exists.
MANAGER = """echo "${0##*/} $*" >>"$HOME/fetched"
package=$(printf %s "$8" | sed 's/[_=].*//')
mkdir -p "$4/bin"
[ ! -e "$HOME/broken" ] || { echo 'critical: no network'; exit 1; }
cp -r "$HOME/channel/$package/." "$4"
"""
GXX = f"gxx_impl_linux-{platform.machine().replace('x86_', '')}=16"
COMPILER = 'echo "$*" >"$HOME/arguments"; case "$*" in *" -v") echo " $0/collect2 -L/usr/lib" >&2 ;; *-dumpversion) echo 16.2.0 ;; *-E*) /bin/cat ;; esac'


class Tools(System):
    def setUp(self):
        super().setUp()
        self.stand_in("g++", 'if [ "$1" = -dumpversion ]; then echo 12; else /bin/cat; fi')
        self.stand_in("cmake", "echo cmake version 3.25.1")
        self.stand_in("node", "echo v18.20.4")
        self.stand_in("em++", "echo 3.1.6")
        self.stand_in("npm", ":")
        for name, script in (
            (f"gxx/bin/{platform.machine()}-conda-linux-gnu-g++", COMPILER),
            ("cmake/bin/cmake", CMAKE),
            ("nodejs/bin/node", "echo v26.1.0"),
            ("nodejs/bin/npm", ":"),
            ("emscripten/bin/em++", "echo 4.0.9"),
            ("emscripten/bin/em-config", 'echo "$(dirname -- "$0")/../binaryen"'),
            ("emscripten/lib/emscripten-4.0.9/.emscripten", "BINARYEN_ROOT = 'here'"),
            ("binaryen/bin/wasm-opt", "echo wasm-opt version 121"),
        ):
            self.stand_in(f"../channel/{name}", script)

    def fetched(self):
        """Returns the packages since the last call."""
        file = self.home / "fetched"
        lines = file.read_text().splitlines() if file.exists() else []
        file.unlink(missing_ok=True)
        for line in lines:
            self.assertIn(" --override-channels -c conda-forge ", line)
        return [line.split()[-1] for line in lines]

    def succeeds(self, command, **variables):
        self.assertEqual(self.call(command, **variables), 0, self.message)

    def test_a_build_fetches_only_its_old_tools_and_only_once(self):
        self.stand_in("micromamba", MANAGER)
        self.succeeds("./netsplit build")
        self.assertRegex(self.message, r"g\+\+ 16 \(installed: 12\)\. Fetching it from conda-forge with micromamba: about \d+ MB")
        self.assertEqual(self.fetched(), [GXX, "cmake=4.4"])
        self.assertTrue((self.home / "jobs").exists())
        self.succeeds("./netsplit build", NETSPLIT_NO_APT="1")
        self.succeeds("./netsplit setup nodejs")
        self.assertEqual(self.fetched(), ["nodejs=26"])
        self.assertFalse((self.home / "installed").exists())

    def test_mamba_and_conda_work_too_and_need_not_be_in_path(self):
        self.stand_in("../miniforge/conda", MANAGER)
        self.succeeds("./netsplit setup cmake", CONDA_EXE=f"{self.home}/miniforge/conda")
        self.stand_in("mamba", MANAGER)
        self.succeeds("./netsplit setup nodejs --lang es")
        self.assertIn("de conda-forge con mamba", self.message)
        self.assertEqual(self.fetched(), ["cmake=4.4", "nodejs=26"])

    def test_a_new_tool_in_path_comes_before_a_fetched_one(self):
        self.stand_in("micromamba", MANAGER)
        self.succeeds("./netsplit setup cmake")
        self.assertIn("export PATH=", self.message)
        self.stand_in("cmake", "echo cmake version 4.10.0")
        self.succeeds("./netsplit setup cmake")
        self.assertNotIn("export PATH=", self.message)

    def test_the_printed_path_gives_a_compiler_whose_movable_programs_name_no_folder_of_the_user(self):
        self.stand_in("micromamba", MANAGER)
        self.succeeds("./netsplit setup g++", XDG_CACHE_HOME=f"{self.home}/Ana's caché, new")
        export = self.message[self.message.index("export PATH=") :]
        for flags, has_path in ("", True), ("'-Wl,-rpath,$ORIGIN/../lib'", False):
            self.succeeds(f"bash <<'END'\n{export}g++ a.o {flags}\nEND")
            self.assertEqual(f"-rpath={self.home}/Ana's caché, new/" in (self.home / "arguments").read_text(), has_path)
        # CMake splits the linker's line as a shell does.
        self.succeeds(f"bash <<'END'\n{export}g++ -v\nEND")
        self.assertRegex(self.message, r'^ "/.*, new/.*/collect2" -L')

    def test_a_moved_home_keeps_its_compiler_and_a_relative_cache_is_ignored(self):
        self.stand_in("micromamba", MANAGER)
        self.succeeds("./netsplit setup gcc Node.js", XDG_CACHE_HOME="relative")
        self.assertEqual(self.fetched(), [GXX, "nodejs=26"])
        (self.home / ".cache").rename(self.home / "moved")
        self.succeeds("./netsplit setup g++", XDG_CACHE_HOME=f"{self.home}/moved")
        self.assertEqual(self.fetched(), [])

    def test_an_old_compiler_in_cxx_is_named_as_the_cause(self):
        self.stand_in("micromamba", MANAGER)
        self.assertEqual(self.call("./netsplit setup g++", CXX="env g++"), 2)
        self.assertIn('CXX is "env g++", which is g++ 12', self.message)

    def test_no_apt_forbids_fetching(self):
        self.stand_in("micromamba", MANAGER)
        self.assertEqual(self.call("./netsplit run x", NETSPLIT_NO_APT="1"), 2)
        self.assertIn("missing: g++ 16 (installed: 12), CMake 4.4 (installed: 3.25.1) (NETSPLIT_NO_APT", self.message)
        self.assertEqual(self.fetched(), [])

    def test_without_a_package_manager_one_message_names_all_tools_and_the_way(self):
        for command, tools in ("run x", r"CMake 4.4 \(installed: 3.25.1\)"), (
            "page --app -o site",
            r"emscripten 4 \(installed: 3.1.6\)",
        ):
            self.assertEqual(self.call(f"./netsplit {command}"), 2)
            self.assertRegex(
                self.message, rf"^netsplit: [^\n]*g\+\+ 16 \(installed: 12\), .*{tools}\. With micromamba.*\n.*install.sh\)\n$"
            )
        self.assertFalse((self.home / "installed").exists() or (self.home / "jobs").exists())

    def test_a_failed_fetch_is_not_used_and_is_repeated(self):
        self.stand_in("micromamba", MANAGER)
        self.write("broken", "")
        self.assertEqual(self.call("./netsplit build"), 2)
        self.assertRegex(self.message, r"no network\n.*could not fetch g\+\+")
        (self.home / "broken").unlink()
        self.succeeds("./netsplit build")
        self.assertEqual(self.fetched(), [GXX] * 2 + ["cmake=4.4"])

    def test_an_emptied_cache_is_filled_again_before_a_command(self):
        self.stand_in("micromamba", MANAGER)
        self.stand_in("../build/release/netsplit", ":")
        self.succeeds("./netsplit list")
        shutil.rmtree(self.home / ".cache")
        self.succeeds("./netsplit list")
        self.assertEqual(self.fetched(), [GXX, "cmake=4.4"] * 2)

    def test_the_simulator_for_browsers_needs_no_new_gcc_but_a_binaryen_that_links(self):
        self.stand_in("micromamba", MANAGER)
        self.stand_in("em++", "echo 4.0.9")
        self.stand_in("em-config", 'echo "$HOME"')
        self.stand_in("wasm-opt", "echo wasm-opt version 117")
        self.call("./netsplit build web")
        self.assertEqual(self.fetched(), ["emscripten=4.0.9", "binaryen=121", "cmake=4.4"])
        self.succeeds("./netsplit setup emscripten")


if __name__ == "__main__":
    unittest.main()
