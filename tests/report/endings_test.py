#!/usr/bin/env python3
"""The ending of a run, and what the clients measure. Usage: endings_test.py PROGRAM"""

import json
import sqlite3
import subprocess
import sys
import tempfile
import unittest
from contextlib import closing
from pathlib import Path

PROGRAM = str(Path(sys.argv.pop(1)).resolve())
ROOT = Path(__file__).resolve().parents[2]
PROMOTE = {"at": "10s", "do": "primary-replica.promote", "on": "b"}
CUT = {"at": "5s", "cut": "a - b", "for": "10s"}


def database(timeline, **settings):
    nodes = {"db": {"names": "a, b", "stack": [{"primary-replica": settings}]}}
    nodes.update({name: {"stack": [{"register-client": {"rate": "20/s", "write-share": "100%"}}]} for name in "xy"})
    return {"length": "100s", "nodes": nodes, "timeline": timeline}


def web(timeline):
    nodes = {
        "user": {"stack": [{"load": {"targets": "web", "rate": "100/s", "patience": "200ms"}}]},
        "web": {"stack": [{"server": {"service": "1ms"}}]},
    }
    return {"length": "20s", "nodes": nodes, "timeline": timeline}


class Endings(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def netsplit(self, *words):
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return done.stdout

    def report(self, scenario):
        (self.folder / "s.json").write_text(json.dumps(scenario))
        return json.loads(self.netsplit("run", "s.json", "--json"))

    def harm(self, scenario):
        return {harm["measure"]: harm["value"] for harm in self.report(scenario)["harm"]}

    def test_each_recipe_has_a_main_result_that_its_fault_makes_worse(self):
        recipes = sorted((ROOT / "sim/scenario/recipes").glob("*.json"))
        recipes = [recipe for recipe in recipes if recipe.stem != "rollout"]  # It has no fault.
        self.assertEqual(len(recipes), 10)
        for recipe in recipes:
            with self.subTest(recipe.name):
                scenario = json.loads(recipe.read_text())
                del scenario["expect"]
                faulty = self.report(scenario)["outcome"]["main"]
                scenario["timeline"] = [step for step in scenario["timeline"] if "do" in step]
                calm = self.report(scenario)["outcome"]["main"]
                self.assertEqual(faulty["measure"], calm["measure"])
                self.assertGreater(faulty["value"], 2 * calm["value"])

    def test_the_first_start_of_a_singleton_is_not_shown_as_a_failover(self):
        scenario = json.loads((ROOT / "sim/scenario/recipes/akka.json").read_text())
        scenario["params"]["strategy"] = "none"
        self.assertRegex(self.report(scenario)["outcome"]["words"]["en"], "^blocked for ")

    def test_the_start_up_is_no_part_of_the_outcome(self):
        nodes = {"s": {"count": 3, "stack": ["raft", "raft-store"]}, "user": {"stack": [{"register-client": {"rate": "50/s"}}]}}
        late = {"length": "30s", "nodes": nodes, "network": {"delay": "150ms"}}
        calm = self.report(late)
        self.assertGreater(calm["metrics"]["no-leader.seconds"]["value"], 0)
        self.assertEqual((calm["outcome"]["main"]["value"], calm["outcome"]["outage"]), (0, 0))
        # A fault that delays the start counts.
        cut = self.report({**late, "timeline": [{"at": "0s", "split": "s1 | s2 | rest", "for": "10s"}]})["outcome"]
        self.assertGreater(min(cut["main"]["value"], cut["outage"]), 9e9)

    def test_money_is_lost_only_if_nobody_completes_its_transfer(self):
        scenario = json.loads((ROOT / "scenarios/bank/in-flight.json").read_text())
        scenario = {key: scenario[key] for key in ("params", "nodes", "network")}
        # Without a resolver, the accounts of c stay unreachable until the end.
        del scenario["nodes"]["member"]["stack"][2]
        scenario.update(length="3min", timeline=[{"at": "60s", "crash": "c"}])
        waiting = self.report(scenario)
        self.assertEqual(waiting["harm"], [])
        self.assertGreater(waiting["metrics"]["money.in-transit"]["value"], 0)
        self.assertRegex(waiting["outcome"]["words"]["en"], r"\d+ requests still wait for an answer")
        # Without the client's retries, only the transfers that ran on c are lost.
        scenario["params"]["retries"] = False
        without_retries = self.harm(scenario).get("money.lost", 0)
        self.assertLess(without_retries, waiting["metrics"]["money.in-transit"]["value"] / 5)
        scenario["params"]["delivery"] = "at-most-once"
        self.assertEqual(list(self.harm(scenario)), ["money.lost"])

    def test_a_transfer_without_funds_is_no_failed_request(self):
        scenario = json.loads((ROOT / "scenarios/bank/in-flight.json").read_text())
        scenario["nodes"]["member"]["stack"][-1]["bank"]["opening"] = "5USD"
        run = self.report({"length": "1min", **{key: scenario[key] for key in ("params", "nodes")}})
        self.assertGreater(run["metrics"]["transfers.refused"]["value"], 10)
        self.assertEqual(run["outcome"]["kind"], "well")

    def test_the_outcome_counts_the_visits_that_timed_out(self):
        run = self.report(json.loads((ROOT / "tests/data/pekko-sharding/kill-one.json").read_text()))
        self.assertEqual(run["outcome"]["not-ok"], run["metrics"]["visits.given-up"]["value"])
        self.assertRegex(run["outcome"]["words"]["en"], r"^\d{3} of \d+ requests fail$")

    def test_the_outcome_says_whether_logs_differ_at_the_end(self):
        write = {"at": "1s", "do": "tsae.write", "on": "a", "text": "milk"}
        scenario = {"length": "2min", "nodes": {"site": {"names": "a..c", "stack": ["tsae"]}}, "timeline": [write]}
        self.assertRegex(self.report(scenario)["outcome"]["words"]["en"], "^logs differ for [^,]*$")
        scenario["timeline"].append({"at": "0s", "split": "c | rest"})
        self.assertEqual(self.report(scenario)["outcome"]["words"]["en"], "logs differ for 119 s, until the end")

    def test_two_sides_with_one_news_item_each_do_not_all_know(self):
        steps = [{"at": "0s", "split": "a, b | rest"}] + [
            {"at": "1s", "do": "gossip.tell", "on": on, "news": news} for on, news in (("a", 1), ("c", 2))
        ]
        nodes = {"n": {"names": "a..d", "stack": [{"gossip": {"style": "anti-entropy"}}]}}
        self.assertIsNone(self.report({"length": "60s", "nodes": nodes, "timeline": steps})["outcome"]["main"]["value"])

    def test_writes_are_missing_whether_or_not_the_old_primary_discards_them(self):
        steps = [CUT, {"at": "9s", "do": "primary-replica.follow", "on": "a", "primary": "b"}, PROMOTE]
        discarded = self.harm(database(steps))
        self.assertEqual(list(discarded), ["writes.acknowledged-lost"])
        self.assertAlmostEqual(discarded["writes.acknowledged-lost"], 4 * 40, delta=40)
        self.assertEqual(self.harm(database(steps, rewinds=False)), {"writes.missing": discarded["writes.acknowledged-lost"]})

    def test_a_second_primary_counts_only_if_it_acknowledges(self):
        split = self.harm(database([{"at": "5s", "split": "a, x | b, y"}, PROMOTE]))
        self.assertAlmostEqual(split["writes.second-primary"], 90 * 20, delta=150)
        self.assertIn("two-primaries.seconds", split)
        self.assertEqual(self.harm(database([{"at": "5s", "pause": "a"}, PROMOTE])), {})

    def test_a_compacted_log_that_was_erased_lacks_its_writes(self):
        scenario = database([])
        scenario["nodes"]["db"]["stack"] = ["heartbeat", {"primary-backup": {"durable": False}}]
        self.assertEqual(self.harm(scenario), {})
        scenario["timeline"] = [{"at": "10s", "crash": "db", "for": "2s"}]
        self.assertAlmostEqual(self.harm(scenario)["writes.missing"], 10 * 40, delta=60)

    def test_a_leader_without_a_majority_ends_badly_and_wins_nothing(self):
        nodes = {
            "s": {"count": 3, "stack": [{"raft": {"first-candidate": "s1"}}, "raft-store"]},
            "user": {"stack": ["register-client"]},
        }
        self.report({"length": "25s", "nodes": nodes, "timeline": [{"at": "10s", "crash": "s2..s3"}]})
        answer = json.loads(
            self.netsplit("compare", "s.json", "--over", "raft.election-timeout=1s,20s", "--seeds", "1..5", "--json")
        )
        self.assertEqual([row["bad-ends"] for row in answer["rows"]], [5, 5])
        self.assertIsNone(answer["recommended"])

    def test_an_outage_lasts_as_long_as_the_only_server_is_down(self):
        for steps, seconds in (
            ([], 0),
            ([{"at": "5s", "crash": "web", "for": "500ms"}], 0),
            ([{"at": "5s", "crash": "web", "for": "3s"}, {"at": "16s", "crash": "web"}], 7),
            ([{"at": "5s", "crash": "web"}, {"at": "9s", "set": "load.rate", "on": "user", "to": "0/s"}], 4.2),
        ):
            self.assertAlmostEqual(self.report(web(steps))["outcome"]["outage"] / 1e9, seconds, delta=0.1)

    def test_patient_clients_do_not_make_a_dead_service_better(self):
        self.report(web([{"at": "5s", "crash": "web"}]))
        answer = json.loads(self.netsplit("compare", "s.json", "--over", "load.patience=2s,40s", "--seeds", "1..5", "--json"))
        self.assertEqual(answer["answer"], "No recommendation. Every setting ended badly in every run.")

    def test_a_merge_refuses_the_part_of_another_version(self):
        self.report(web([]))
        for part in "01":
            self.netsplit("batch", "s.json", "--seeds", "1..2", "--part", f"{part}/2", "-o", f"{part}.db")
        with closing(sqlite3.connect(self.folder / "1.db")) as old:
            old.executescript("UPDATE batch SET version = '0.5.0'")
        with self.assertRaisesRegex(AssertionError, "written by netsplit 0.5.0"):
            self.netsplit("batch", "merge", "0.db", "1.db", "-o", "all.db")
        self.assertFalse((self.folder / "all.db").exists())
        self.netsplit("compare", "1.db")

    def test_a_file_without_meanings_gives_the_same_answer(self):
        self.netsplit("batch", "arena/3-2", "--strategies", "keep-majority,down-all", "--seeds", "1..2", "-o", "r.db")
        database_file = sqlite3.connect(self.folder / "r.db", isolation_level=None)
        self.addCleanup(database_file.close)
        first_recent = "SELECT id FROM measure WHERE name = 'writes.missing'"
        database_file.executescript(f"DELETE FROM measure WHERE id >= ({first_recent})")
        with_meanings = self.netsplit("compare", "r.db", "--json")
        database_file.execute("DROP TABLE meaning")
        self.assertEqual(self.netsplit("compare", "r.db", "--json"), with_meanings)


if __name__ == "__main__":
    unittest.main()
