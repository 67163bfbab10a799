#!/usr/bin/env python3
"""Runs the same work on netsplit and on ns-3, alternately: peers_page.py PROGRAM BUILD_FOLDER PAGE [--write]"""

import argparse
import json
import os
import shlex
import statistics
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

from performance_page import Cost, machine, measure_once

HERE = Path(__file__).resolve().parent / "peers"
BEGIN, END = "<!-- measured by ./netsplit bench --peers -->\n", "<!-- end of the comparison -->"
ROUNDS = 5
LIBRARIES = {"ns3_gossip": ["core"], "ns3_transfer": ["applications", "point-to-point", "internet", "network", "core"]}
GOSSIP = "run tests/bench/peers/push.json --set /nodes/n/count={} --set /length={}"


class Work(NamedTuple):
    title: str
    command: str  # netsplit's
    peer: str
    words: str  # the peer's. The last one is the amount of work, which it must print.


def build(name: str, folder: Path) -> Path:
    """The headers of ns-3 3.37 do not compile as C++20, and those of 3.44 need it."""
    libraries = [f"-lns3-{library}" for library in LIBRARIES[name]]
    program, errors = folder / name, ""
    for standard in "c++17", "c++20":
        command = [os.environ.get("CXX", "g++"), f"-std={standard}", "-O2", str(HERE / f"{name}.cpp"), "-o", str(program)]
        done = subprocess.run(command + libraries, capture_output=True, text=True, check=False)
        if done.returncode == 0:
            return program
        errors = done.stderr
    sys.exit(f"{errors}netsplit: {name}.cpp does not compile with this version of ns-3")


def gossip(program: Path, nodes: int, length: str) -> Work:
    """ns-3 draws other random numbers, so it stops after as many messages as netsplit sends."""
    command = GOSSIP.format(nodes, length)
    report = subprocess.check_output([program, *shlex.split(command), "--json"], cwd=HERE.parents[2])
    messages = json.loads(report)["counters"]["sent"]
    title = f"gossip among {nodes:_} nodes, {messages:_} messages".replace("_", " ")
    return Work(title, command, "ns3_gossip", f"{nodes} {messages}")


def median(costs: list[Cost]) -> Cost:
    return Cost(statistics.median(cost.seconds for cost in costs), statistics.median_low(cost.kibibytes for cost in costs))


def cell(cost: Cost) -> str:
    return f"{cost.seconds:.2f} s, {cost.kibibytes * 1024 / 1e6:.0f} MB"


def row(work: Work, program: Path, peer: Path) -> str:
    if subprocess.check_output([peer, *work.words.split()], text=True).strip() != work.words.split()[-1]:
        sys.exit(f"netsplit: {peer.name} {work.words} did not do all its work. The page is unchanged.")
    runs = (peer, work.words), (program, work.command + " -q"), (program, work.command)
    rounds = [[measure_once(*run) for run in runs] for _ in range(ROUNDS)]
    theirs, quiet, reported = (median(list(costs)) for costs in zip(*rounds))
    # `time` counts hundredths of a second.
    ratios = [f"{theirs.seconds / max(own.seconds, 0.01):.1f}" for own in (quiet, reported)]
    return f"| {work.title} | {cell(theirs)} | {cell(quiet)} | {ratios[0]} | {cell(reported)} | {ratios[1]} |"


def main() -> None:
    parser = argparse.ArgumentParser(prog="netsplit bench --peers", usage="./netsplit bench --peers [--write]")
    for name in "program", "folder", "page":
        parser.add_argument(name, type=Path)
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    before, _, rest = options.page.read_text(encoding="utf-8").partition(BEGIN)
    _, end, after = rest.partition(END)
    if not end:
        sys.exit(f"netsplit: {options.page} needs {BEGIN.strip()} and {END}")
    options.folder.mkdir(parents=True, exist_ok=True)
    peers = {name: build(name, options.folder) for name in LIBRARIES}
    transfer = Work("50 MB over TCP", "run tests/data/tcp/transfer.json", "ns3_transfer", "50000000")
    lines = [
        machine(options.program),
        "",
        "| work | ns-3 | netsplit with `-q` | ratio | with its report | ratio |",
        "|---" * 6 + "|",
    ]
    print(*lines, sep="\n", flush=True)
    for work in gossip(options.program, 10_000, "19.44s"), gossip(options.program, 100_000, "22.28s"), transfer:
        lines.append(row(work, options.program, peers[work.peer]))
        print(lines[-1], flush=True)
    if options.write:
        options.page.write_text(before + BEGIN + "\n" + "\n".join(lines) + "\n\n" + END + after, encoding="utf-8")


if __name__ == "__main__":
    main()
