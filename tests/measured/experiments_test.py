#!/usr/bin/env python3
"""Runs the scenarios that state the results of real programs: experiments_test.py PROGRAM SERIES

docs/trust/validation.md has the method of each series. An experiment is a scenario with all its variants.
"""

import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree

DATA = Path(__file__).resolve().parents[1] / "data"


@dataclass(frozen=True)
class Series:
    """`path` has `size` experiments. Each must end as measured in `least` to `most` of the seeds 1 to `seeds`."""

    path: str
    size: int
    seeds: int | None = None  # None: one run, with the seed of the file
    least: int | None = None  # None: all
    most: int | None = None
    flags: tuple = ()
    left_out: set = field(default_factory=set)


def pekko(*flags):
    # Heavy loss downed members in 3 of 5 real runs.
    return [Series("pekko", 26, 20, 12, flags=flags, left_out={"loss-30"}), Series("pekko/loss-30.json", 1, 40, 3, flags=flags)]


SERIES = {
    "pekko": pekko(),
    "pekko-reno": pekko("--set", '/network/streams={"congestion": "reno"}'),
    "sharding": [Series("pekko-sharding", 28, 20, 12)],
    # 27 of 30 pairs of real nodes lost the connection in the short cut.
    "erlang": [Series("erlang", 33, 20), Series("real-systems/beam-short-cut.json", 1, 100, 75, 99)],
    "etcd": [Series("etcd", 7, 16)],
    "services": [Series("real-systems", 22), Series("deploys", 12)],
    "databases": [Series("failover", 45), Series("failover-incidents", 6)],
}


def passes_with(program, file_names, flags):
    """Returns, for each scenario, whether all its variants are as expected."""
    with tempfile.TemporaryDirectory() as folder:
        results = Path(folder) / "results.xml"
        done = subprocess.run([program, "check", *file_names, "--junit", results, *flags], capture_output=True, text=True)
        if done.returncode not in (0, 1):
            sys.exit(f"netsplit check {' '.join(flags)} ended with {done.returncode}:\n{done.stdout}{done.stderr}")
        passes = {}
        for case in ElementTree.parse(results).iter("testcase"):
            name = Path(case.get("file")).stem
            passes[name] = passes.get(name, True) and case.find("failure") is None and case.find("error") is None
        return passes


def failures_of(program, series):
    path = DATA / series.path
    files = [file for file in ([path] if path.is_file() else sorted(path.glob("*.json"))) if file.stem not in series.left_out]
    if len(files) != series.size:
        sys.exit(f"{path} has {len(files)} experiments, not {series.size}. Update this test and docs/trust/validation.md.")
    seeds = [("--seed", str(seed)) for seed in range(1, series.seeds + 1)] if series.seeds else [()]
    passed = Counter()
    for seed in seeds:
        passed.update(name for name, passes in passes_with(program, files, [*seed, *series.flags]).items() if passes)
    least, most = series.least or len(seeds), series.most or len(seeds)
    return [
        f"{file}: {passed[file.stem]} of {len(seeds)} seeds end as measured, but {least} to {most} must"
        for file in files
        if not least <= passed[file.stem] <= most
    ]


if __name__ == "__main__":
    chosen = SERIES[sys.argv[2]]
    failures = [failure for series in chosen for failure in failures_of(sys.argv[1], series)]
    print(*failures, f"{sum(series.size for series in chosen) - len(failures)} passed, {len(failures)} failed", sep="\n")
    sys.exit(1 if failures else 0)
