#!/usr/bin/env python3
"""Measures the runs that a page lists: performance_page.py PROGRAM PAGE [--write]

The page is the only list of these runs. Their rows stand between the comments BEGIN and END.
"""

import argparse
import os
import platform
import re
import shlex
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

BEGIN, END = "<!-- measured by ./netsplit bench --page -->\n", "<!-- end of the measurements -->"
ROW = re.compile(r"\| (?P<work>[^|]+) \| `(?P<command>[^`]+)` \|")
ROUNDS = 3
LONG_SECONDS = 10


class Cost(NamedTuple):
    seconds: float
    kibibytes: int


def measure_once(program: Path, command: str) -> Cost:
    with tempfile.TemporaryDirectory() as there:
        Path(there, "tests").symlink_to(Path(__file__).resolve().parents[1])
        # A direct child would inherit Python's peak memory.
        words = ["time", "-f", "%U %S %M", "-o", "cost", str(program), *shlex.split(command)]
        done = subprocess.run(words, cwd=there, check=False, capture_output=True, text=True)
        if done.returncode != 0:
            sys.exit(f"{done.stdout}{done.stderr}netsplit: `{command}` exited with {done.returncode}. The page is unchanged.")
        user, system, memory = Path(there, "cost").read_text(encoding="utf-8").split()
    return Cost(float(user) + float(system), int(memory))


def measured_cells(program: Path, command: str) -> str:
    costs = [measure_once(program, command)]
    if costs[0].seconds < LONG_SECONDS:
        costs += [measure_once(program, command) for _ in range(ROUNDS - 1)]
    seconds = statistics.median(cost.seconds for cost in costs)
    megabytes = statistics.median(cost.kibibytes for cost in costs) * 1024 / 1e6
    decimals = 2 if seconds < 1 else 1 if seconds < 10 else 0
    return f"{seconds:.{decimals}f} s | {megabytes:.0f} MB"


def machine(program: Path) -> str:
    models = re.findall(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text(encoding="utf-8")) or [platform.machine()]
    cache = (program.resolve().parents[1] / "CMakeCache.txt").read_text(encoding="utf-8")
    compiler = re.findall(r"CMAKE_CXX_COMPILER:\w+=(.*)", cache)[0]
    version = subprocess.check_output([compiler, "--version"], text=True).splitlines()[0]
    system = platform.freedesktop_os_release()["PRETTY_NAME"]
    return f"Machine: {len(os.sched_getaffinity(0))} cores of {models[0]}, {system}, {version}."


def main() -> None:
    parser = argparse.ArgumentParser(prog="netsplit bench --page", usage="./netsplit bench --page [--write]")
    parser.add_argument("program", type=Path)
    parser.add_argument("page", type=Path)
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    before, _, rest = options.page.read_text(encoding="utf-8").partition(BEGIN)
    table, end, after = rest.partition(END)
    if not end:
        sys.exit(f"netsplit: {options.page} needs a table between {BEGIN.strip()} and {END}")
    measured = ""
    for line in table.splitlines():
        if row := ROW.match(line):
            line = f"{row[0]} {measured_cells(options.program, row['command'])} |"
        elif line.startswith("Machine:"):
            line = machine(options.program)
        print(line, flush=True)
        measured += line + "\n"
    if options.write:
        options.page.write_text(before + BEGIN + measured + END + after, encoding="utf-8")


if __name__ == "__main__":
    main()
