#!/usr/bin/env python3
"""Injects faults into real clusters, before and after the steps of a review, and compares the results with its table.

Usage: real_faults_test.py PROGRAM [CLASS]

Each fault gets a new cluster, and the clusters of a test run at the same time. docs/trust/validation.md has the method.
"""

import json
import os
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor

from follow_advice_test import PROGRAM, Operator, product
from real_hosts import Layout, PatroniHosts, RedisHosts, enclose, lack_of_namespaces

WITNESS = Layout((1, 2), (1, 2, 3), (1, 2, 3), ("--nodes", "2", "--arbiter-zones", "1,1,1"))
FIVE_SENTINELS = Layout((1, 2, 3, 4, 5), (1, 2, 3, 4, 5), (1, 2), ("--nodes", "5", "--zones", "3"))
THREE_STORES = Layout((1, 2, 3, 4, 5), (1, 3, 5), (1, 2), ("--nodes", "5", "--zones", "3"))

# By the name in the catalogue, and the place that the fault hits.
FAULTS = {
    ("crash", "primary"): lambda hosts: hosts.crash([1]),
    ("crash", "replica"): lambda hosts: hosts.crash([2]),
    ("member-cut", "primary"): lambda hosts: hosts.cut([1]),
    ("zone-crash", "primary"): lambda hosts: hosts.crash(hosts.layout.first_zone),
    ("zone-cut", "primary"): lambda hosts: hosts.cut(hosts.layout.first_zone),
    ("agent-dies", "primary"): lambda hosts: hosts.kill([1], "agent"),
    ("arbiters-die", "primary"): lambda hosts: hosts.kill(hosts.layout.arbiters[:2], "arbiter"),
}

# A promised time may exceed the real one by this factor, plus so many seconds. It covers the worst phase of the timers.
PESSIMISM, SPARE_SECONDS = 1.25, 15
# On a busy machine, a real agent needs time to start. A real loss may exceed the table's by so many seconds.
LOSS_SECONDS = 2
LAG_SECONDS = 1


class Faults(Operator):
    def review(self, hosts, flags):
        words = [PROGRAM, "review", *hosts.saved_settings(), *hosts.layout.flags, *flags, "--json", "-q"]
        ended = subprocess.run(words, cwd=hosts.folder / "h1", capture_output=True, text=True)
        self.assertIn(ended.returncode, (0, 1), ended.stderr)
        answer = json.loads(ended.stdout)
        print(answer["text"])
        self.assertEqual(answer["settings"]["not-understood"], [])
        return answer

    def compare(self, start, flags, faults, changes, repeats=1):
        """`start` makes a cluster. The fix must have exactly the keys in `changes`. The worst of the repeats counts."""
        answer = self.review(start(), flags)
        self.doCleanups()
        self.assertEqual(len([line for line in answer["fix"] if not line.startswith("#")]), len(changes), answer["fix"])
        for key in changes:
            self.assertIn(key, " ".join(answer["fix"]))

        def trial(fault, column):
            os.nice(-10)  # Other work on the machine must not delay the timers. This thread's children inherit it.
            hosts = start()
            self.assertTrue(column == "now" or self.follow(hosts, answer["steps"]))
            return hosts.measure(FAULTS[fault])

        cases = [(fault, column) for fault in faults for column in (["now", "changed"] if changes else ["now"])]
        with ThreadPoolExecutor(len(cases) * repeats) as pool:
            trials = {case: [pool.submit(trial, *case) for _ in range(repeats)] for case in cases}
        for (fault, column), futures in trials.items():
            with self.subTest(fault=fault, column=column):
                runs = [future.result() for future in futures]
                print(f"{fault}, {column}: measured {runs}", flush=True)
                # The row of a replica comes before that of a host without a server.
                row = next(
                    row for row in answer["table"] if (row["fault"], row["hits-primary"]) == (fault[0], fault[1] == "primary")
                )
                cell = {key: value for key, value in row[column].items() if key != "set"}
                print(f"{fault}, {column}: promised {cell}", flush=True)
                self.check(cell, runs, self.unpromised_loss(answer, fault, column))

    def unpromised_loss(self, answer, fault, column):
        """The loss that the answer names as not tested. The runs have no load, so their replicas never lag."""
        return LAG_SECONDS

    def check(self, cell, runs, unpromised_loss):
        """Each run must be within the usual or the rare outcome. The usual one must be near the worst run."""
        outcomes = [one for one in (cell, cell["rare"]) if one]
        outages = [run.outage for run in runs if not run.awaits_repair]
        losses = [run.lost for run in runs if run.lost is not None]
        if len(outages) < len(runs):
            self.assertTrue(any(one["awaits-repair"] for one in outcomes), "writes stopped until the repair")
        else:
            self.assertFalse(cell["awaits-repair"], "writes resumed before the repair")
        if outages:
            self.assertLessEqual(max(outages), max(one["outage-seconds"] for one in outcomes))
            self.assertLessEqual(cell["outage-seconds"], PESSIMISM * max(outages) + SPARE_SECONDS)
        if promised := [one["lost-seconds"] for one in outcomes if one["lost-seconds"] is not None]:
            self.assertLessEqual(max(losses, default=0), max(promised) + LOSS_SECONDS)
            self.assertLessEqual(cell["lost-seconds"] or 0, PESSIMISM * max(losses, default=0) + SPARE_SECONDS)
        elif losses:
            self.assertLess(max(losses), unpromised_loss)


class Redis(Faults):
    SENTINEL = "sentinel down-after-milliseconds shop 10000\n"

    def setUp(self):
        self.flags = "--may-lose", "15s", "--product", product("redis", "redis-server", "--version")

    def test_two_hosts_and_a_witness(self):
        self.compare(
            lambda: RedisHosts(self, WITNESS, "appendonly yes\n", self.SENTINEL),
            self.flags,
            [("crash", "primary"), ("crash", "replica"), ("member-cut", "primary")],
            ["min-replicas-to-write"],
        )

    def test_five_hosts_in_three_zones(self):
        self.compare(
            lambda: RedisHosts(self, FIVE_SENTINELS, "appendonly yes\n", self.SENTINEL),
            self.flags,
            [("crash", "primary"), ("zone-crash", "primary"), ("zone-cut", "primary")],
            ["min-replicas-to-write", "parallel-syncs"],
        )

    def test_a_silent_replica_holds_up_the_others(self):
        # Two of three orders of the replicas show it, so six clusters miss it once in 729 times.
        self.compare(
            lambda: RedisHosts(self, FIVE_SENTINELS, "appendonly yes\nmin-replicas-to-write 2\n", self.SENTINEL),
            self.flags,
            [("zone-cut", "primary")],
            ["parallel-syncs"],
            repeats=6,
        )


class Patroni(Faults):
    TIMERS = "ttl: 20, loop_wait: 5, retry_timeout: 7, postgresql: {use_pg_rewind: true}"

    def setUp(self):
        self.flags = "--product", product("patroni", "patroni", "--version")

    def unpromised_loss(self, answer, fault, column):
        is_synchronous = column == "changed" or not answer["fix"]
        has_old_restart = fault[0] == "agent-dies" and any("3.1.2" in line for line in answer["assumed"])
        return 0 if is_synchronous and not has_old_restart else LAG_SECONDS

    def test_two_hosts_and_a_witness(self):
        self.compare(
            lambda: PatroniHosts(self, WITNESS, self.TIMERS),
            self.flags,
            [("crash", "primary"), ("crash", "replica"), ("agent-dies", "primary")],
            ["synchronous_mode"],
        )

    def test_five_hosts_in_three_zones(self):
        # Before 3.0.3, a former leader overwrites the leader key after this cut, but only through etcd's API v3.
        uses_v2 = tuple(map(int, self.flags[1].removeprefix("patroni-").split("."))) < (3, 0, 3)
        self.compare(
            lambda: PatroniHosts(self, THREE_STORES, self.TIMERS, uses_v2=uses_v2),
            self.flags,
            [("zone-cut", "primary")],
            ["synchronous_mode", "synchronous_node_count"],
        )

    def lose_etcd_behind(self, restapi):
        dcs = self.TIMERS + ", synchronous_mode: true, failsafe_mode: true"
        self.compare(lambda: PatroniHosts(self, WITNESS, dcs, restapi), self.flags, [("arbiters-die", "primary")], [])

    def test_an_allowlist_without_the_servers(self):
        self.lose_etcd_behind("allowlist: [127.0.0.1]")

    def test_an_allowlist_with_the_servers(self):
        self.lose_etcd_behind("allowlist: [127.0.0.1, 10.0.0.0/24]")


if __name__ == "__main__":
    if reason := lack_of_namespaces():
        print(f"skipped: {reason}")
        sys.exit(77)
    enclose(sys.orig_argv)
    unittest.main()
