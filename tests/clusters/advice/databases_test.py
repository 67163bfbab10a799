#!/usr/bin/env python3
"""The advice for PostgreSQL and Redis agrees with their manuals, and Patroni's synchronous mode survives storms.

Usage: databases_test.py PROGRAM [CLASS]
"""

import json
import os
import pty
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))
from seeds import FIRST_SEED  # noqa: E402

PROGRAM = str(Path(sys.argv.pop(1)).resolve())
DATA = Path(__file__).resolve().parents[2] / "data"
SECRET = "not-for-output"


def call(*words):
    return subprocess.run([PROGRAM, *map(str, words)], capture_output=True, text=True, check=False)


def advice(cluster):
    return json.loads(call("review", "--system", *cluster.split(), "--json", "-q").stdout)


class Files(unittest.TestCase):
    def review(self, name, text, *flags):
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, name)
            file.write_text(text)
            ended = call("review", file, "--nodes", 3, "--json", "--details", "-q", "--out", folder, *flags)
            pages = "".join(page.read_text() for page in Path(folder).glob("*.html"))
        self.assertNotIn(SECRET, ended.stdout + ended.stderr + pages)
        return ended

    def test_a_restarted_replica_does_not_initialise_the_store(self):
        steps = [{"at": "500ms", "crash": "agent1"}, {"at": "30s", "crash": "db2, db3", "for": "100ms"}]
        sets = "--set", "/timeline=" + json.dumps(steps), "--set", '/expect=[{"never": "db2.primary or db3.primary"}]'
        ended = call("run", DATA / "patroni-storm.json", "-q", *sets)
        self.assertEqual(ended.returncode, 0, ended.stdout + ended.stderr)

    def test_asynchronous_patroni_loses_writes_and_its_run_shows_that(self):
        ended = self.review("patroni.yml", (DATA.parents[1] / "docs/examples/patroni.yml").read_text())
        found = json.loads(ended.stdout)
        self.assertEqual((ended.returncode, found["finding"]), (1, "writes-lost"))
        self.assertIn("synchronous_mode: true", found["fix"])
        risk = found["risks"][0]
        sets = [word for one in risk["set"] for word in ("--set", one)]
        self.assertIn(
            "confirmed writes lost", " ".join(call("run", risk["scenario"], "--seed", risk["seed"], *sets).stdout.split())
        )

    def test_quorum_commit_loses_a_write_in_most_runs_without_its_agent(self):
        scenario = "cluster#agent-dies.primary&nodes=3&system=postgres"
        quorum = "--set", "patroni.synchronous-mode=true", "--set", "patroni.quorum-commit=true"
        for watchdog, losses in ("false", range(11, 21)), ("true", [0]):
            flags = *quorum, "--set", f"patroni.watchdog={watchdog}", "--json"
            runs = [json.loads(call("run", scenario, "--seed", seed, *flags).stdout) for seed in range(1, 21)]
            self.assertIn(sum(run["metrics"]["writes.missing"]["value"] > 0 for run in runs), losses)

    def test_less_idle_traffic_gives_the_same_outage(self):
        def totals(*sets):
            scenario = "cluster#crash.primary&nodes=3&system=postgres"
            runs = [json.loads(call("run", scenario, "--seed", seed, "--json", *sets).stdout) for seed in range(1, 11)]
            return sum(run["counters"]["events"] for run in runs), sum(run["metrics"]["probe.outage"]["value"] for run in runs)

        events, outage = totals()
        all_events, exact = totals("--set", "raft.few-heartbeats=false", "--set", "register-client.calm-interval=0s")
        self.assertLess(events, all_events / 2)
        self.assertAlmostEqual(outage / exact, 1, delta=0.04)

    def test_the_calm_probe_adds_no_outage_to_a_report(self):
        for system in "postgres", "redis":
            report = json.loads(call("run", f"cluster#crash.primary&nodes=3&system={system}", "--json").stdout)
            self.assertLess(report["metrics"]["writes.outage"]["value"], 1.1 * report["metrics"]["probe.outage"]["value"])

    def test_the_stated_limits_hold_in_each_phase_of_a_long_loop(self):
        # 1 of 180 pauses of 23 s and 5 of 90 cuts of 12 s cause a failover.
        text = "bootstrap:\n  dcs: {ttl: 40, loop_wait: 20, retry_timeout: 10, synchronous_mode: true}\n"
        answer = " ".join(json.loads(self.review("patroni.yml", text, "--zones", 3).stdout)["facts"])
        pause, cut = re.search(r"A pause of (\d+) s causes no failover.* A cut of (\d+) s", answer).groups()
        self.assertIn(int(pause), range(16, 21))
        self.assertIn(int(cut), range(8, 11))

    def test_a_later_outage_is_no_remedy_for_the_loss_of_etcd(self):
        text = "bootstrap:\n  dcs: {ttl: 60, loop_wait: 5, retry_timeout: %d, synchronous_mode: true}\n"
        for retry in 20, 27:
            found = json.loads(self.review("patroni.yml", text % retry, "--zones", 3).stdout)
            risk = next(risk for risk in found["risks"] if risk["fault"] == "arbiters-die")
            self.assertEqual((risk["harm"], risk["removed-by"]), ("down until repaired", "failsafe_mode = true"))

    def test_a_terminal_gets_a_first_result_before_the_answer(self):
        screen, terminal = pty.openpty()
        command = [PROGRAM, "review", DATA.parents[1] / "docs/examples/patroni.yml", "--nodes", "3"]
        shown = b""
        with subprocess.Popen(command, stdout=terminal, stderr=terminal, env={**os.environ, "TERM": "xterm"}) as review:
            os.close(terminal)
            while b"remedies." not in shown:
                shown += os.read(screen, 1)
            review.kill()
        os.close(screen)
        self.assertRegex(" ".join(shown.decode().split()), r"First result: your settings fail the test")
        self.assertNotIn(b"Not safe", shown)

    def test_the_fix_for_redis_passes_its_own_review(self):
        text = f"requirepass {SECRET}\nappendonly yes\n"
        fix = json.loads(self.review("redis.conf", text, "--may-lose", "15s").stdout)["fix"]
        self.assertEqual(fix, ["# redis.conf", "min-replicas-to-write 1"])
        self.assertEqual(self.review("redis.conf", text + "\n".join(fix), "--may-lose", "15s").returncode, 0)

    def test_repmgr_stays_split(self):
        text = f"conninfo='host=a password={SECRET} connect_timeout=2'\nfailover=automatic\n"
        self.assertEqual(json.loads(self.review("repmgr.conf", text).stdout)["finding"], "still-split")

    def test_a_quorum_above_the_sentinels_gets_the_fix(self):
        text = f"sentinel monitor shop 10.0.0.1 6379 4\nsentinel auth-pass shop {SECRET}\n"
        self.assertIn("Set it to 2", self.review("sentinel.conf", text).stdout)

    def test_a_wrong_value_is_named_but_not_quoted(self):
        for name, text, cause in (
            ("patroni.yml", f"ttl: {SECRET}\n", "ttl needs a whole number"),
            ("patroni.yml", f"loop_wait: 5\npassword: [{SECRET}\n", "not valid YAML"),
            ("patroni.yml", "loop_wait: 5\npause: true\n", "does not model"),
            ("patroni.yml", "loop_wait: 5\nttl: {{ ttl }}\n", "template"),
            ("patroni.yml", f'password: "{SECRET}\nloop_wait: 5\n', "quote"),
            ("repmgr.conf", f"failover={SECRET}\n", "manual, automatic"),
        ):
            ended = self.review(name, text)
            self.assertEqual(ended.returncode, 2)
            self.assertIn(cause, ended.stderr)


class Patroni(unittest.TestCase):
    def holds(self, steps, *conditions, seed=1, **parameters):
        expect = [{"finally": one} if isinstance(one, str) else one for one in conditions]
        sets = [f"patroni.{name.replace('_', '-')}={value}" for name, value in parameters.items()]
        sets += ["/timeline=" + json.dumps(steps), "/expect=" + json.dumps(expect), "/length=3min"]
        sets.append('/on-purpose=["model-limit"]')
        ended = call("run", DATA / "patroni-storm.json", "-q", "--seed", seed, *(word for one in sets for word in ("--set", one)))
        self.assertIn(ended.returncode, (0, 1), ended.stderr)
        return ended.returncode == 0

    def test_with_quorum_commit_a_failover_needs_both_replicas(self):
        promoted = "db2.primary or db3.primary"
        self.assertTrue(self.holds([{"at": "30s", "crash": "host h1"}], promoted, "writes.missing == 0", quorum_commit="true"))
        for second in ("agent2", "agent3"):
            steps = [{"at": "30s", "crash": f"db1, agent1, {second}", "how": "process"}]
            self.assertTrue(self.holds(steps, {"never": promoted}, quorum_commit="true"))

    def test_with_quorum_commit_a_former_primary_can_win_with_its_unconfirmed_writes(self):
        others = "db3, agent1..agent3, etcd1..etcd3"
        steps = [{"at": "57.71s", "cut": f"db1 - db2, {others}", "for": "30s"}]
        steps += [{"at": "90s", "cut": f"db2 - db1, {others}", "for": "30s"}]
        self.assertTrue(self.holds(steps, "writes.missing > 0", seed=19, quorum_commit="true", watchdog="true"))
        self.assertTrue(self.holds(steps, "writes.missing == 0", seed=19, watchdog="true"))

    def test_a_server_with_a_new_disk_does_not_start_as_the_primary(self):
        steps = [{"at": "30s", "crash": "db1", "disk": "lost", "for": "5s"}]
        self.assertTrue(self.holds(steps, "db2.primary or db3.primary", "writes.missing == 0"))

    def test_writes_that_no_server_has_are_missing_without_a_primary_too(self):
        steps = [{"at": "30s", "cut": "db1 - db2, db3"}, {"at": "100s", "crash": "db1", "disk": "lost", "for": "5s"}]
        self.assertTrue(self.holds(steps, "not (db1.primary or db2.primary or db3.primary)", "writes.missing > 5"))
        self.assertTrue(self.holds(steps, "writes.missing == 0", synchronous_mode_strict="true"))

    def test_timers_are_corrected_unless_a_setting_keeps_them(self):
        steps, early = [{"at": "30s", "crash": "host h1"}], {"never": "db2.primary or db3.primary", "until": "50s"}
        self.assertTrue(self.holds(steps, early, ttl="8s", retry_timeout="3s"))
        self.assertFalse(self.holds(steps, early, ttl="8s", retry_timeout="3s", adjusts_timers="false"))

    def test_an_agent_that_gave_up_its_key_may_take_it_again_at_once(self):
        steps = [{"at": "30s", "crash": "agent2, agent3"}, {"at": "30s", "do": "primary-replica.kill", "on": "db1"}]
        gives_up = {"eventually": "not agent1.has-key", "from": "30s", "until": "35s"}
        leads = {"always": "db1.primary", "from": "45s"}
        self.assertTrue(self.holds(steps, gives_up, leads, primary_start_timeout="1s"))


class Prices(unittest.TestCase):
    def test_the_synchronous_mode_names_its_outage_and_what_a_lost_disk_costs(self):
        found = advice("postgres --nodes 3 --zones 3 --exhaustive")
        self.assertEqual(
            found["lines"].splitlines()[1:],
            ["synchronous_mode: true", "failsafe_mode: true", "postgresql:", "  use_pg_rewind: true"],
        )
        self.assertGreater(found["longest-outage-seconds"], found["failover-seconds"] + 10)
        self.assertRegex(found["answer"], r"If the link to a replica breaks, the outage lasts up to [67]\d s")
        lost = {
            row["label"]: [bool(row["faults"][fault]["lost-seconds"]) for fault in ("disk-lost", "alone-then-disk-lost")]
            for row in found["rows"]
        }
        self.assertEqual(lost["Patroni (sync, failsafe)"], [False, True])
        self.assertEqual(lost["Patroni (sync, strict, failsafe)"], [False, False])
        self.assertIn("Patroni (quorum, failsafe)", lost)

    def test_a_stated_limit_has_a_margin_and_its_outage(self):
        found = advice("redis --nodes 3 --zones 3 --may-lose 15s")
        limit, outage = map(int, re.search(r"cut of (\d+) s.*stop writes for (\d+) s", found["answer"]).groups())
        self.assertLessEqual(limit, 0.8 * found["cut-survived-seconds"])
        self.assertGreater(outage, 10)


class Layouts(unittest.TestCase):
    def test_three_failure_domains_get_the_synchronous_mode(self):
        for cluster in ("3 --zones 3", "2 --arbiter-zones 1,1,1", "2 --zones 2 --arbiter-zones 1,2,3"):
            self.assertEqual(advice(f"postgres --nodes {cluster}")["recommended"], "Patroni (sync, failsafe)")

    def test_an_accepted_loss_allows_asynchronous_replication(self):
        for system, setting in (("postgres", "Patroni (async, failsafe, watchdog)"), ("redis", "Sentinel (min-replicas 1)")):
            self.assertEqual(advice(f"{system} --nodes 3 --zones 3 --may-lose 30s")["recommended"], setting)

    def test_the_answer_says_what_is_missing(self):
        for cluster, missing in (
            ("postgres --nodes 2", "third machine"),
            ("redis --nodes 2", "third machine"),
            ("postgres --nodes 3 --zones 2", "third site"),
            ("redis --nodes 3 --zones 2", "third site"),
            ("redis --nodes 3 --zones 3", "no setting prevents all loss"),
        ):
            found = advice(cluster)
            self.assertIsNone(found["recommended"], cluster)
            self.assertIn(missing, found["answer"])


class Storms(unittest.TestCase):
    def finds(self, condition, runs, *flags):
        ended = call(
            "hunt", DATA / "patroni-storm.json", "--vary", "series", "--break", condition, "--runs", runs, "-q", "-o", "-", *flags
        )
        self.assertIn(ended.returncode, (0, 1), ended.stderr)
        return ended.returncode == 0

    def test_only_the_synchronous_mode_keeps_all_writes(self):
        self.assertTrue(self.finds("never db2.primary or db3.primary", 10))
        self.assertTrue(self.finds("kept", 100, "--set", "patroni.synchronous-mode=false"))
        self.assertFalse(self.finds("kept", 1000, "--seed", FIRST_SEED))


if __name__ == "__main__":
    unittest.main()
