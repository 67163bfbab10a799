#!/usr/bin/env python3
"""Runs the scenarios that state the results of real programs: experiments_test.py PROGRAM SERIES

docs/trust/validation.md has the method of each series. An experiment is a scenario with all its variants.
"""

import json
import shlex
import subprocess
import sys
import tempfile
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
    left_out: set = field(default_factory=set)
    variants: int = 0  # in all of its files, without their bases


SERIES = {
    # Heavy loss downed members in 3 of 5 real runs.
    "pekko": [Series("pekko", 26, 20, 12, left_out={"loss-30"}), Series("pekko/loss-30.json", 1, 40, 3)],
    "pekko-large": [Series("pekko-large", 28, 20, 12)],
    "sharding": [Series("pekko-sharding", 32, 20, 12)],
    # 27 of 30 pairs of real nodes lost the connection in the short cut.
    "erlang": [Series("erlang", 33, 20, variants=10), Series("real-systems/beam-short-cut.json", 1, 100, 75, 99)],
    "etcd": [Series("etcd", 7, 16, variants=5)],
    "etcd-faults": [Series("etcd-faults", 16, 20, 12)],
    "balancers": [Series("haproxy", 14, 20, 12), Series("nginx", 12, 20, 12)],
    "serf": [Series("serf", 20, 20, 12)],
    # The model lacks the StatefulSet's longer wait.
    "kubernetes": [Series("kubernetes", 32, 10, 6, left_out={"set-parallel-min-ready"})],
    "services": [Series("real-systems", 22, variants=2), Series("deploys", 12)],
    "databases": [Series("failover", 45, variants=20), Series("failover-incidents", 6)],
}


def failures_with(program, files, flags):
    """Returns the names of the files in which a variant is not as expected."""
    with tempfile.TemporaryDirectory() as folder:
        results = Path(folder) / "results.xml"
        done = subprocess.run([program, "check", *files, "--junit", results, *flags], capture_output=True, text=True)
        if done.returncode not in (0, 1):
            sys.exit(f"netsplit check {shlex.join(flags)} ended with {done.returncode}:\n{done.stdout}{done.stderr}")
        cases = list(ElementTree.parse(results).iter("testcase"))
    assert {Path(case.get("file")).name for case in cases} == {file.name for file in files}, "a scenario did not run"
    return {Path(case.get("file")).name for case in cases if len(case) > 0}


def output_of_check(program, file, flags):
    words = ["check", str(file), *flags]
    return f"$ ./netsplit {shlex.join(words)}\n{subprocess.run([program, *words], capture_output=True, text=True).stdout}"


def failures_of(program, series):
    path = DATA / series.path
    files = [file for file in ([path] if path.is_file() else sorted(path.glob("*.json"))) if file.stem not in series.left_out]
    if len(files) != series.size:
        sys.exit(f"{path} has {len(files)} experiments, not {series.size}. Update this test and docs/trust/validation.md.")
    variants = sum(len(json.loads(file.read_text("utf-8")).get("variants", {})) for file in files)
    if variants < series.variants:
        sys.exit(f"{path} has {variants} variants, but it had {series.variants}.")
    seeds = [("--seed", str(seed)) for seed in range(1, series.seeds + 1)] if series.seeds else [()]
    runs = {seed: failures_with(program, files, seed) for seed in seeds}
    least, most = series.least or len(seeds), series.most or len(seeds)
    failures = []
    for file in files:
        failed = [flags for flags, names in runs.items() if file.name in names]
        passed = len(seeds) - len(failed)
        if not json.loads(file.read_text("utf-8")).get("expect"):
            failures.append(f"{file} has no expectations")
        elif passed < least:
            example = output_of_check(program, file, failed[0])
            failures.append(f"{file}: {passed} of {len(seeds)} runs end as measured, but {least} must\n{example}")
        elif passed > most:
            failures.append(f"{file}: {passed} of {len(seeds)} runs end this way, but at most {most} may")
    return failures


if __name__ == "__main__":
    chosen = SERIES[sys.argv[2]]
    failures = [failure for series in chosen for failure in failures_of(sys.argv[1], series)]
    print(*failures, f"{sum(series.size for series in chosen) - len(failures)} passed, {len(failures)} failed", sep="\n")
    sys.exit(1 if failures else 0)
