#!/usr/bin/env python3
"""How much sooner a batch ends with two processes than with one, on a machine where others work too.

Usage: two_cores.py PROGRAM SCENARIO RUNS [ROUNDS]

Wall clocks lie there. So what a process waited for a core (/proc/PID/schedstat) is taken off, and what ran side by side is
shared out evenly over the cores; reading, the disk and the last rows' way to it count as long as they take. The last figure
is the share of time in which both processes simulate.
"""
import os
import statistics
import subprocess
import sys
import tempfile
import time


def cpu_and_waiting(pid: int | str) -> tuple[float, float]:
    """Seconds on a core, and seconds in the queue for one."""
    with open(f"/proc/{pid}/schedstat") as file:
        cpu, waiting, _ = map(int, file.read().split())
    return cpu / 1e9, waiting / 1e9


def measure(command: list[str], jobs: int) -> tuple[float, float]:
    """Seconds that the batch takes where nobody else works, and the share of time in which all processes simulate."""
    begin = time.monotonic()
    batch = subprocess.Popen(command + ["-j", str(jobs)], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    simulating, first, last, now, looks, full = {}, None, None, (0.0, 0.0), 0, 0
    while batch.poll() is None:
        try:
            now = cpu_and_waiting(batch.pid)
            with open(f"/proc/{batch.pid}/task/{batch.pid}/children") as file:
                children = file.read().split()
            simulating.update({child: cpu_and_waiting(child)[0] for child in children})
        except (OSError, ValueError):  # one of them has just ended
            continue
        looks += 1
        full += len(children) == jobs
        if children:
            last = (time.monotonic(), *now)
            first = first or last
        time.sleep(0.0005)
    if first is None or last is None:
        sys.exit("the batch started no process. Check the scenario, or use more runs")
    alone = (first[0] - begin - first[2]) + (time.monotonic() - last[0] - (now[1] - last[2]))
    work, writing = sum(simulating.values()), last[1] - first[1]
    # With one process the rows are written on the other core.
    return alone + ((work + writing) / jobs if jobs > 1 else work), full / looks


def main() -> None:
    program, scenario, runs = sys.argv[1:4]
    rounds = int(sys.argv[4]) if len(sys.argv) > 4 else 5
    taken: dict[int, list[tuple[float, float]]] = {1: [], 2: []}
    for _ in range(rounds):
        for jobs, results in taken.items():
            with tempfile.TemporaryDirectory() as folder:
                results.append(
                    measure(
                        [program, "batch", scenario, "--seeds", f"1..{runs}", "-q", "-o", os.path.join(folder, "runs.sqlite")],
                        jobs,
                    )
                )
    one, two = (statistics.median(seconds for seconds, _ in taken[jobs]) for jobs in (1, 2))
    both = statistics.median(share for _, share in taken[2])
    print(
        f"{runs} runs: {one:.2f} s with one process, {two:.2f} s with two: {one / two:.2f} times; both simulate {both:.0%} of the time"
    )


if __name__ == "__main__":
    main()
