#!/usr/bin/env python3
"""Runs clang-tidy on sources and headers: lint.py ROOT BUILD_FOLDER FILE...

clang-tidy spends much of its time on headers, so sources with the same flags are checked in one unit.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cache
from pathlib import Path

CLANG_TIDY = "clang-tidy-22"
# These checks cost as much as all others together. `./netsplit tidy` includes them.
OPTIONS = ["--quiet", "--warnings-as-errors=*", "--checks=-clang-analyzer-*,-performance-unnecessary-value-param"]
# Larger units would leave a core idle at the end.
UNIT_BYTES = 500_000
INCLUDE = re.compile(rb'^[ \t]*#[ \t]*include[ \t]*["<]([^">]+)', re.MULTILINE)
FINDING = re.compile(r"^(/.+?):\d+:\d+: error: ", re.MULTILINE)
# In a header, `{}` after a member lets users omit it from a designated initialiser without a compiler warning.
ACCEPTED = re.compile(r"^/.+\.hpp:.*\[readability-redundant-member-init,.*\n( .*\n)*", re.MULTILINE)


@dataclass(frozen=True)
class Source:
    path: Path
    command: tuple[str, ...]  # Without input and output.
    configurations: tuple[Path, ...]  # Its .clang-tidy files, the outermost first.
    files: frozenset[Path]  # The source and the project's headers that it includes.


@cache
def gcc_folder(compiler: str) -> Path:
    """By itself, clang takes the system's C++ library, which can be older than that of the build's g++."""
    return Path(subprocess.check_output([compiler, "-print-libgcc-file-name"], text=True).strip()).parent


@cache
def includes_of(file: Path, root: Path) -> set[Path]:
    """Returns the project's headers, also those that an #if excludes."""
    names = INCLUDE.findall(file.read_bytes())
    candidates = (folder / name.decode() for name in names for folder in (file.parent, root))
    return {header.resolve() for header in candidates if header.is_file()}


class Linter:
    def __init__(self, root: Path, build: Path, wanted: set[Path]) -> None:
        self.root, self.build, self.wanted = root, build, wanted

    def describe(self, path: Path, command: tuple[str, ...]) -> Source:
        files, waiting = {path}, [path]
        while waiting:
            added = includes_of(waiting.pop(), self.root) - files
            files |= added
            waiting += added
        candidates = (folder / ".clang-tidy" for folder in reversed(path.parents))
        configurations = tuple(file for file in candidates if file.is_relative_to(self.root) and file.exists())
        return Source(path, command, configurations, frozenset(files))

    def sources(self) -> list[Source]:
        """Returns the wanted sources, and one more source for each wanted header that none of them includes."""
        commands = {}
        for entry in json.loads((self.build / "compile_commands.json").read_text(encoding="utf-8")):
            commands[Path(entry["file"])] = entry["command"].rpartition(" -o ")[0]
        split = cache(shlex.split)
        sources, uncovered = [], set(self.wanted)
        for path in sorted(filter(Path.exists, commands), key=lambda path: (path not in self.wanted, path)):
            if not uncovered or path.is_relative_to(self.build):
                continue
            source = self.describe(path, tuple(split(commands[path])))
            if source.files & uncovered:
                sources.append(source)
                uncovered -= source.files
        for path in sorted(uncovered):
            print(f"not compiled in this build, so not checked: {path.relative_to(self.root)}", file=sys.stderr)
        return sources

    def findings(self, unit: list[Source]) -> str:
        """Runs clang-tidy once. Returns its output if it fails."""
        reported = sorted(re.escape(str(file)) for file in self.wanted if any(file in source.files for source in unit))
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            for configuration in unit[0].configurations:
                folder /= "below"
                folder.mkdir()
                shutil.copy(configuration, folder)
            text = "".join(f'#include "{source.path}"  // NOLINT(bugprone-suspicious-include)\n' for source in unit)
            (folder / "unit.cpp").write_text(text, encoding="utf-8")
            command = [CLANG_TIDY, *OPTIONS, f"--header-filter=^({'|'.join(reported)})$", str(folder / "unit.cpp"), "--"]
            flags = [*unit[0].command[1:], "-Werror", "-Wno-shadow", f"--gcc-install-dir={gcc_folder(unit[0].command[0])}"]
            done = subprocess.run(command + flags, capture_output=True, text=True, errors="replace", check=False)
        if done.returncode == 1 and done.stdout:
            return ACCEPTED.sub("", done.stdout).strip()
        return f"{done.stderr}{CLANG_TIDY} exited with {done.returncode}" if done.returncode else ""

    def check(self, unit: list[Source]) -> bool:
        """Sources that are right alone can clash in a unit. Only the findings of a single source therefore count."""
        found = self.findings(unit)
        if found and len(unit) == 1:
            print(found, flush=True)
            return False
        blamed = set(map(Path, FINDING.findall(found)))
        if found and ("[clang-diagnostic-error]" in found or not blamed or not blamed <= self.wanted):
            print(f"clang-tidy: dividing a unit of {len(unit)} sources after: {found.splitlines()[0]}", flush=True)
            middle = len(unit) // 2
            return self.check(unit[:middle]) & self.check(unit[middle:])
        suspects = {next(source for source in unit if file in source.files) for file in blamed}
        return all([self.check([source]) for source in suspects])

    def run(self) -> bool:
        sources = self.sources()
        print(f"clang-tidy: {len(sources)} to check", flush=True)
        with ThreadPoolExecutor(int(os.environ.get("LINT_JOBS", len(os.sched_getaffinity(0))))) as pool:
            return all(list(pool.map(self.check, units_of(sources))))


def size_of(unit: list[Source]) -> int:
    return sum(source.path.stat().st_size for source in unit)


def units_of(sources: list[Source]) -> list[list[Source]]:
    """Returns the largest unit first."""
    kinds: defaultdict[object, list[list[Source]]] = defaultdict(lambda: [[]])
    for source in sorted(sources, key=lambda source: source.path):
        # Each program defines its own commands() or registry. The window's tests use names that protocols have too.
        program = source.path if source.path.name.endswith("_program.cpp") or source.path.parent.name == "failing" else None
        units = kinds[source.command, source.configurations, program, "/tests/gui/" in str(source.path)]
        if size_of(units[-1]) > UNIT_BYTES:
            units.append([])
        units[-1].append(source)
    return sorted((unit for units in kinds.values() for unit in units), key=size_of, reverse=True)


if __name__ == "__main__":
    paths = [Path(argument).resolve() for argument in sys.argv[1:]]
    sys.exit(0 if Linter(paths[0], paths[1], set(paths[2:])).run() else 1)
