#!/usr/bin/env python3
"""Each system is judged alone, and nothing passes untested. Usage: systems_test.py PROGRAM"""

import itertools
import json
import random
import re
import subprocess
import sys
import tempfile
import unittest
from dataclasses import dataclass, field
from pathlib import Path

PROGRAM = str(Path(sys.argv.pop(1)).resolve())


@dataclass
class System:
    nodes: dict
    # Steps without their time.
    commands: list = field(default_factory=list)
    # A condition that holds at the end of a run without faults.
    holds: str = ""


def group(count, *stack, **more):
    return {"count": count, "stack": list(stack), **more}


def client(servers):
    return group(1, {"register-client": {"servers": servers, "rate": "2/s"}})


def command(name, on, **fields):
    return {"do": name, "on": on, **fields}


# Each function puts the prefix `p` before the names of its groups.


def paxos(p):
    return System({p + "px": group(3, "paxos")}, [command("paxos.propose", p + "px1", value=p + "tea")], f"{p}px1.decided")


def commit(p):
    return System(
        {p + "tc": group(3, "two-phase-commit")},
        [command("two-phase-commit.begin", p + "tc1")],
        f"all of {p}tc: outcome == commit",
    )


def clocks(p):
    commands = [command("clock-sync.sync", p + "ck2"), command("clock-sync.write", p + "ck1")]
    return System({p + "ck": group(2, {"clock-sync": {"poll": "5s"}})}, commands, f"all of {p}ck: synchronised")


def snapshot(p):
    return System(
        {p + "gs": group(3, "global-snapshot")}, [command("global-snapshot.start", p + "gs1")], f"all of {p}gs: finished"
    )


def swim(p):
    return System({p + "sw": group(3, "swim")}, [], f"distinct(members of {p}sw) == 1")


def balancer(p):
    return System(
        {
            p + "web": group(2, "server"),
            p + "lb": group(1, {"load-balancer": {"targets": p + "web"}}),
            p + "us": group(1, {"load": {"targets": p + "lb", "rate": "2/s"}}),
        }
    )


def raft(p):
    return System({p + "rf": group(3, "raft", "raft-store"), p + "rc": client(p + "rf")}, [], f"exactly 1 of {p}rf: leader")


def backup(p):
    return System(
        {p + "pb": group(2, "heartbeat", "primary-backup"), p + "pc": client(p + "pb")}, [], f"exactly 1 of {p}pb: primary"
    )


def pekko(p):
    stack = ["phi-accrual", "membership", {"split-brain": {"strategy": "keep-majority"}}, "singleton"]
    return System({p + "ak": group(3, *stack)}, [], f"exactly 1 of {p}ak: instance")


def quorum(p):
    return System({p + "qs": group(3, "quorum-store"), p + "qc": client(p + "qs")})


def redis(p):
    host = f"{p}r1..{p}r3"
    nodes = {
        p + "rd": group(3, {"primary-replica": {"engine": "redis"}}, host=host),
        p + "se": group(3, {"sentinel": {"quorum": 2}}, host=host),
        p + "dc": client(p + "rd"),
    }
    return System(nodes, [], f"exactly 1 of {p}rd: primary")


def postgres(p):
    host = f"{p}h1..{p}h2"
    nodes = {
        p + "pg": group(2, "primary-replica", host=host),
        p + "mg": group(2, {"repmgr": {"failover": "automatic"}}, host=host),
        p + "gc": client(p + "pg"),
    }
    return System(nodes, [], f"exactly 1 of {p}pg: primary")


def erlang(p):
    commands = [command("beam.ping", p + "vm2", to=p + "vm1"), command("beam.register", p + "vm1", process="job", scope="global")]
    return System({p + "vm": group(2, "beam")}, commands, f"all of {p}vm: connections > 0")


def rumour(p):
    return System({p + "go": group(3, "heartbeat", "gossip", "status-news")})


def tsae(p):
    return System(
        {p + "ts": group(2, "tsae")}, [command("tsae.write", p + "ts1", text=p)], f"distinct(tsae.digest of {p}ts) == 1"
    )


def board(p):
    return System(
        {p + "nb": group(2, "reliable-broadcast", "notice-board")},
        [command("notice-board.post", p + "nb1", text=p)],
        f"distinct(order of {p}nb) == 1",
    )


def actors(p):
    return System(
        {
            p + "ac": group(1, "actor-system", {"actor": {"path": "carts"}}),
            p + "cl": group(1, {"actor-client": {"at": p + "ac1", "path": "carts", "rate": "2/s"}}),
        }
    )


def shards(p):
    return System({p + "sh": group(2, {"sharded-store": {"keys": 20}}), p + "sc": client(p + "sh")}, [], f"none of {p}sh: moving")


FAMILIES = [
    paxos,
    commit,
    clocks,
    snapshot,
    swim,
    balancer,
    raft,
    backup,
    pekko,
    quorum,
    redis,
    postgres,
    erlang,
    rumour,
    tsae,
    board,
    actors,
    shards,
]
# The families that have clients, with the name of their history.
HISTORIES = dict.fromkeys([raft, backup, quorum, redis, postgres, shards], "register") | {balancer: "request"}


def scenario(*systems, commands_at="1s"):
    """Puts the systems side by side. Each has its own `system` if there are several."""
    whole = {"length": "20s", "nodes": {}, "timeline": [], "expect": []}
    for number, system in enumerate(systems):
        own = {"system": f"s{number}"} if len(systems) > 1 else {}
        whole["nodes"] |= {name: one | own for name, one in system.nodes.items()}
        whole["timeline"] += [{"at": commands_at, **step} for step in system.commands]
        whole["expect"] += [{"finally": system.holds}] if system.holds else []
    return whole


def sentence(expectation):
    return expectation["says"]["en"] if expectation.get("says") else expectation["claim"]


class Systems(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def netsplit(self, tree, command, *words):
        (self.folder / "s.json").write_text(json.dumps(tree))
        return subprocess.run([PROGRAM, command, "s.json", *words], cwd=self.folder, capture_output=True, text=True, check=False)

    def report(self, tree):
        done = self.netsplit(tree, "run", "--json")
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return json.loads(done.stdout)

    def assert_healthy(self, tree):
        report = self.report(tree)
        self.assertEqual([harm["words"]["en"] for harm in report["harm"]], [])
        self.assertEqual([sentence(one) for one in report["expectations"] if one["verdict"] != "held"], [])

    def test_two_systems_without_a_fault_do_no_harm(self):
        for first, second in itertools.combinations_with_replacement(FAMILIES, 2):
            with self.subTest(first=first.__name__, second=second.__name__):
                self.assert_healthy(scenario(first("a"), second("b")))

    def test_different_families_need_no_key(self):
        for first, second in itertools.combinations(FAMILIES, 2):
            tree = scenario(first("a"), second("b"))
            for group in tree["nodes"].values():
                del group["system"]
            with self.subTest(first=first.__name__, second=second.__name__):
                self.assert_healthy(tree)

    def test_a_command_may_come_at_the_start(self):
        for family in FAMILIES:
            with self.subTest(family=family.__name__):
                self.assert_healthy(scenario(family("a"), commands_at="0s"))

    def test_a_fault_leaves_the_verdicts_of_the_other_system(self):
        for family in FAMILIES:
            struck, spared = family("a"), family("b")
            struck.holds = ""
            tree = scenario(struck, spared)
            first = next(iter(struck.nodes))
            tree["timeline"].append({"at": "3s", "crash": first})
            with self.subTest(family=family.__name__):
                verdicts = [one for one in self.report(tree)["expectations"] if not sentence(one).startswith("s0: ")]
                self.assertEqual([sentence(one) for one in verdicts if one["verdict"] != "held"], [])

    def test_an_idle_fault_leaves_the_verdicts_of_the_other_system(self):
        tree = scenario(raft("a"), backup("b"))
        tree["timeline"] += [{"at": "3s", "crash": "any 1 of arf that is down"}]
        verdicts = {one["claim"]: one["verdict"] for one in self.report(tree)["expectations"]}
        self.assertNotEqual(verdicts[raft("a").holds], "held")
        self.assertEqual(verdicts[backup("b").holds], "held")

    def test_each_store_reports_the_writes_that_its_disks_took_along(self):
        cluster = ["phi-accrual", "membership", "replicated-data"]
        entities = [*cluster, "singleton", "sharding"]
        stores = {
            "raft": {"db": group(3, "raft", "raft-store")},
            "quorum": {"db": group(3, "quorum-store")},
            "shards": {"db": group(3, "sharded-store")},
            "replicas": {"db": group(3, "primary-replica")},
            "data": {"db": group(3, *cluster[:2], {"replicated-data": {"durable": True}})},
            "entities": {
                "db": group(3, *entities, {"journal": {"store": "disk1"}}, "entity-store"),
                "disk": group(1, "journal-store"),
            },
        }
        for (name, nodes), disk in itertools.product(stores.items(), ["kept", "lost"]):
            tree = {"length": "60s", "nodes": nodes | {"app": client("db")}, "expect": [{"finally": "writes.missing == 0"}]}
            tree["on-purpose"] = ["short-run"]
            tree["timeline"] = [
                {"at": "40s", "crash": "app"},
                {"at": "45s", "crash": ", ".join(nodes), "disk": disk, "for": "14s"},
            ]
            with self.subTest(store=name, disk=disk):
                self.assertEqual(self.report(tree)["expectations"][0]["verdict"], "held" if disk == "kept" else "failed")

    def test_later_writes_do_not_hide_erased_ones(self):
        for family, disk in itertools.product([raft, quorum], ["kept", "lost"]):
            tree = scenario(family("a")) | {"expect": [{"finally": "writes.missing == 0"}]}
            servers, app = tree["nodes"]
            tree["nodes"][app]["stack"][0]["register-client"] |= {"keys": 1, "write-share": 1}
            for tree["timeline"] in (
                [{"at": "8s", "crash": servers, "disk": disk, "for": "3s"}],
                [{"at": "8s", "crash": servers}, {"at": "11s", "restart": servers, "disk": disk}],
            ):
                self.assertEqual(self.report(tree)["expectations"][0]["verdict"], "held" if disk == "kept" else "failed")

    def test_requests_that_wait_at_the_end_count_in_a_percentile(self):
        nodes = {"web": group(1, "server"), "us": group(1, {"load": {"targets": "web", "rate": "3/s", "patience": "60s"}})}
        tree = {"length": "10s", "nodes": nodes, "timeline": [{"at": "6s", "crash": "web1"}]}
        report = self.report(tree | {"expect": [{"finally": "p99(request.latency) < 1s"}]})
        self.assertEqual(report["expectations"][0]["verdict"], "failed")

    def test_a_checker_without_its_kind_of_operation_is_untested(self):
        for share, metric in itertools.product([0, 1], ["reads.stale", "writes.missing"]):
            tree = scenario(quorum("a")) | {"expect": [{"finally": f"{metric} == 0"}]}
            tree["nodes"]["aqc"]["stack"][0]["register-client"]["write-share"] = share
            self.assertEqual(self.netsplit(tree, "run", "-q").returncode, int(share == (metric == "reads.stale")), metric)
        tree = scenario(balancer("a")) | {"expect": [{"finally": "request.not-ok == 0"}]}
        self.assertEqual(
            [self.netsplit(tree, "run", "-q", "--set", f"load.history={on}").returncode for on in ("true", "false")], [0, 1]
        )

    def test_a_timeout_counts_in_the_period_of_its_request(self):
        nodes = {"web": group(2, "server"), "us": group(1, {"load": {"targets": "web", "rate": "3/s"}})}
        tree = {"length": "30s", "nodes": nodes, "timeline": [{"name": "x", "at": "5s", "crash": "web1", "for": "5s"}]}
        for metric in "load.response", "request.latency":
            tree["expect"] = [{"finally": f"p95({metric} {period}) < 2s"} for period in ("during x", "from 12s until 20s")]
            self.assertEqual([one["verdict"] for one in self.report(tree)["expectations"]], ["failed", "held"])
            reason = self.netsplit(tree, "why", "1").stdout
            self.assertRegex(reason, "▸.*web1 is down")
            self.assertNotIn("bottleneck", reason)

    def test_a_client_of_two_systems_gets_a_warning(self):
        tree = scenario(raft("a"), raft("b"))
        tree["nodes"]["lost"] = group(1, "register-client")
        self.assertIn("sends to the systems s0 and s1", self.netsplit(tree, "run", "-q").stderr)

    def test_a_note_that_never_arrives_is_harm(self):
        stack = ["reliable-broadcast", {"total-order-broadcast": {"sequencer": "n1"}}, "notice-board"]
        for posted, crash, harms in [("5s", True, 1), ("5s", False, 0), ("19999ms", False, 0)]:
            steps = [{"at": posted, **command("notice-board.post", "n2", text="hello")}] + [{"at": "2s", "crash": "n1"}] * crash
            report = self.report(
                {"length": "20s", "nodes": {"n": group(3, *stack)}, "network": {"delay": "20ms"}, "timeline": steps}
            )
            self.assertEqual([harm["words"]["en"] for harm in report["harm"]], ["1 note never reached every board"] * harms)

    def test_compare_recommends_no_row_that_misses_what_another_meets(self):
        draw = random.Random(2)
        recommendations = 0
        for family in FAMILIES:
            system = family("a")
            tree = scenario(system) | {"params": {"delay": "1ms"}, "network": {"delay": "$delay"}, "seed": draw.randrange(1000)}
            tree["timeline"].append({"at": "8s", "pause": next(iter(system.nodes)) + "1", "for": f"{draw.randint(50, 900)}ms"})
            if family in HISTORIES:
                tree["expect"] = [{"finally": f"p50({HISTORIES[family]}.latency) < {draw.choice([30, 150, 500])}ms"}]
            elif system.holds:
                tree["expect"] = [{"eventually": system.holds, "by": f"{draw.choice([1030, 1150, 1500, 9000])}ms"}]
            else:
                tree["expect"] = [{"finally": "messages.sent > 0"}, {"finally": f"messages.in-flight < {draw.randint(1, 4)}"}]
            delays = [f"{delay}ms" for delay in draw.sample([1, 5, 40, 120, 300], 3)]
            flags = ["--over", "delay=" + ",".join(delays), "--seeds", "1..3", *draw.choice([[], ["--minimize", "delay"]])]
            with self.subTest(scenario=json.dumps(tree), flags=flags):
                runs = {
                    delay: [self.netsplit(tree, "run", "-q", "--set", f"delay={delay}", "--seed", seed) for seed in "123"]
                    for delay in delays
                }
                good = [delay for delay in delays if all(run.returncode == 0 for run in runs[delay])]
                compared = self.netsplit(tree, "compare", *flags)
                self.assertIn(compared.returncode, (0, 1), compared.stderr)
                if good and (advised := re.search(r"Use delay=(\w+)", compared.stdout)):
                    self.assertIn(advised[1], good, compared.stdout)
                    recommendations += 1
        self.assertGreater(recommendations, 3)

    def test_no_command_passes_a_history_without_a_success(self):
        draw = random.Random(1)
        for family, other in zip(itertools.cycle(HISTORIES), draw.sample(FAMILIES, len(FAMILIES))):
            system = family("a")
            tree = scenario(system, other("b"))
            *servers, client = system.nodes
            tree["seed"] = draw.randrange(1000)
            faults = [{"cut": f"{client} - {', '.join(servers)}"}, {"crash": ", ".join(servers)}]
            tree["timeline"].append({"at": "0s", **draw.choice(faults)})
            check = "p99(request.latency) < 1h" if family is balancer else "register.linearizable"
            if family is not balancer and HISTORIES.get(other) == "register":
                check += "-in-s0"
            with self.subTest(scenario=json.dumps(tree)):
                self.assert_no_command_passes(tree | {"expect": [{"finally": check}]})

    def test_no_command_passes_a_protocol_that_got_no_command(self):
        for family in FAMILIES:
            tree = scenario(family("a")) | {"timeline": [], "expect": []}
            # clock-sync polls without a command.
            if family is not clocks and family("a").commands and self.report(tree)["expectations"]:
                with self.subTest(family=family.__name__):
                    self.assert_no_command_passes(tree)

    def assert_no_command_passes(self, tree):
        tree = tree | {"params": {"delay": "1ms"}, "network": {"delay": "$delay"}}
        self.assertEqual(self.netsplit(tree, "run").returncode, 1)
        self.assertEqual(self.netsplit(tree, "run", "-q").returncode, 1)
        self.assertEqual(self.netsplit(tree, "check").returncode, 1)
        compared = self.netsplit(tree, "compare", "--over", "delay=1ms,2ms", "--seeds", "1..2")
        self.assertTrue(compared.returncode == 1 or compared.stdout.count(" 0/2 ") == 2, compared.stdout)
        # With 0, the hunt has found a failure.
        self.assertIn(self.netsplit(tree, "hunt", "--break", "1", "--runs", "3").returncode, (0, 2))


if __name__ == "__main__":
    unittest.main()
