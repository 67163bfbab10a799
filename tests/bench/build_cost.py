#!/usr/bin/env python3
"""Measures the processor time that a build of the program needs: build_cost.py BUILD_FOLDER [PROTOCOL...]

Compiles each unit once, without a compiler cache, and prints the sum for each name of a unit. With names of protocols, it
compiles the sources of each protocol as one unit instead. It builds only the precompiled headers.
"""

import argparse
import difflib
import os
import re
import shlex
import signal
import subprocess
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NoReturn

SOURCES = Path(__file__).resolve().parents[2]
PROTOCOLS = SOURCES / "sim" / "protocols"


def fail(message: str) -> NoReturn:
    print(f"netsplit: {message}", file=sys.stderr)
    sys.exit(2)


def ninja(build: Path, *arguments: str) -> str:
    done = subprocess.run(["ninja", "-C", str(build), *arguments], check=False, capture_output=True, text=True)
    if done.returncode != 0:
        fail(f"ninja failed:\n{done.stdout}{done.stderr}")
    return done.stdout


def prepare(build: Path) -> None:
    """Updates the list of sources and the precompiled headers. The compiler would use an outdated header without notice."""
    ninja(build, "build.ninja")
    for unit, command in compilations(build).items():
        if name_of(unit) == "headers":
            ninja(build, command[command.index("-o") + 1])


def compilations(build: Path) -> dict[Path, list[str]]:
    """The commands that compile the program, by source file."""
    lines = ninja(build, "-t", "commands", "netsplit").splitlines()
    commands = (shlex.split(line) for line in lines if " -c " in line)
    return {Path(command[command.index("-c") + 1]): command for command in commands}


def name_of(unit: Path) -> str:
    """The unit's name in sim/cmake/parts.cmake. For a single source, its folder in sim/, or "generated" if CMake writes it."""
    if unit.name.startswith("cmake_pch"):
        return "headers"
    if named := re.fullmatch(r"unity_(.+)_\d+_cxx\.cxx", unit.name):
        return named[1]
    return unit.relative_to(SOURCES / "sim").parts[0] if unit.is_relative_to(SOURCES / "sim") else "generated"


def seconds(build: Path, command: list[str], source: Path) -> float:
    """User and system time of a compiler run whose output is discarded."""
    words = list(command)
    with tempfile.TemporaryDirectory() as there:
        for flag, value in (("-c", str(source)), ("-o", f"{there}/output"), ("-MF", os.devnull)):
            words[words.index(flag) + 1] = value
        process = subprocess.Popen(words, cwd=build, env={**os.environ, "CCACHE_DISABLE": "1"})
        _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        fail(f"{source.stem} does not compile")
    return float(usage.ru_utime + usage.ru_stime)


def measure_program(build: Path) -> None:
    prepare(build)
    units = {source: command for source, command in compilations(build).items() if source.exists()}
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        times = list(pool.map(lambda unit: seconds(build, units[unit], unit), units))
    by_name: defaultdict[str, list[float]] = defaultdict(list)
    for unit, time in zip(units, times):
        by_name[name_of(unit)].append(time)
    print(f"{'name':18}{'units':>6}{'seconds':>9}")
    for name, spent in sorted(by_name.items(), key=lambda row: -sum(row[1])):
        print(f"{name:18}{len(spent):6}{sum(spent):9.1f}")
    print(f"{'all':18}{len(times):6}{sum(times):9.1f}")


def measure_protocols(build: Path, names: list[str]) -> None:
    folders = [PROTOCOLS / Path(name).name.replace("-", "_") for name in names]
    known = [folder.name for folder in PROTOCOLS.iterdir() if (folder / f"{folder.name}.hpp").exists()]
    for name, folder in zip(names, folders):
        if folder.name not in known:
            similar = difflib.get_close_matches(folder.name, known, n=1, cutoff=0.7)
            hint = f"Did you mean {similar[0]}?" if similar else "A protocol NAME has the file sim/protocols/NAME/NAME.hpp."
            fail(f"there is no protocol {name}. {hint}")
    prepare(build)
    command = next(command for unit, command in compilations(build).items() if name_of(unit) == "basic_family")
    with tempfile.TemporaryDirectory() as there:
        for name, folder in zip(names, folders):
            unit = Path(there, f"{folder.name}.cpp")
            unit.write_text("".join(f'#include "{source}"\n' for source in sorted(folder.glob("*.cpp"))))
            print(f"{name:24}{seconds(build, command, unit):6.1f} s", flush=True)


if __name__ == "__main__":
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)  # `| head` must not cause a traceback.
    parser = argparse.ArgumentParser(prog="netsplit bench build", usage="./netsplit bench build [NAME...]")
    parser.add_argument("names", nargs="*", default=[])
    options = parser.parse_args(sys.argv[2:])
    if options.names:
        measure_protocols(Path(sys.argv[1]), options.names)
    else:
        measure_program(Path(sys.argv[1]))
