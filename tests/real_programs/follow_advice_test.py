#!/usr/bin/env python3
"""Follows netsplit's printed steps on running clusters of the real programs, which have data and no watchdog.

Usage: follow_advice_test.py PROGRAM [CLASS]
"""

import json
import re
import subprocess
import sys
import unittest
from pathlib import Path

import real_clusters
from real_clusters import SECRET, wait_until

PROGRAM = str(Path(sys.argv.pop(1)).resolve())


def product(name, *command):
    return f"{name}-" + re.search(r"\d+\.\d+\.\d+", subprocess.check_output(command, text=True))[0]


class Operator(unittest.TestCase):
    def ask(self, *words):
        """Returns the JSON answer, whose commands must all be in the printed one."""
        printed, as_json = (
            subprocess.run([PROGRAM, *map(str, words), "-q", *flag], capture_output=True, text=True) for flag in ([], ["--json"])
        )
        self.assertIn(printed.returncode, (0, 1), printed.stderr)
        self.assertNotIn(SECRET, printed.stdout + printed.stderr + as_json.stdout)
        print(printed.stdout)
        answer = json.loads(as_json.stdout)
        for step in (answer["steps"] or {"list": []})["list"]:
            for command in step["commands"]:
                self.assertIn(f"     {command}\n", printed.stdout)
        return answer

    def follow(self, cluster, steps, undoes=False):
        """Returns False if a condition has stopped the operator."""
        for step in steps["list"]:
            if (step["kind"] == "undo") != undoes or not step["commands"]:
                continue
            nodes = cluster.nodes(step["on"])
            self.assertTrue(nodes, step)
            for node in nodes:

                def holds():
                    outputs = [cluster.run(node, command) for command in step["commands"]]
                    print(node, step["commands"], outputs)
                    # A change must succeed in each of its commands.
                    parts = outputs if step["kind"] == "change" else ["".join(outputs)]
                    return all(text in part for text in step["shows"] for part in parts)

                if step["kind"] == "check":
                    wait_until(holds, step["text"])
                elif not holds():
                    self.assertEqual(step["kind"], "condition", step)
                    return False
        return True


class Redis(Operator):
    def begin(self, master):
        self.redis = real_clusters.Redis(self, master)
        self.flags = "--may-lose", "15s", "--product", product("redis", "redis-server", "--version")
        self.redis.run(
            self.redis.servers[0], "seq 1000 | sed 's/.*/SET key& value/' | redis-cli; redis-cli WAIT 2 0; redis-cli SAVE"
        )

    def review(self):
        self.redis.run(self.redis.servers[0], "redis-cli CONFIG GET '*' > redis.conf")
        return self.ask(
            "review", self.redis.folder / "redis.conf", self.redis.folder / f"{self.redis.sentinels[0]}.conf", *self.flags
        )

    def restart_and_check(self):
        redis = self.redis
        for port in redis.servers[::-1]:
            redis.stop(port)
            redis.start_server(port)
            wait_until(redis.is_whole, "two replicas after a restart")
        for port in redis.servers:
            wait_until(lambda: redis.run(port, "redis-cli DBSIZE").strip() == "1000", "1000 keys")
            values = redis.run(port, "redis-cli CONFIG GET appendonly; redis-cli CONFIG GET min-replicas-to-write")
            self.assertEqual(values.split(), ["appendonly", "yes", "min-replicas-to-write", "1"])
        for port in redis.sentinels:
            self.assertIn(f"{redis.master} 127.0.0.1 {redis.servers[0]} 2", (redis.folder / f"{port}.conf").read_text())
        wait_until(lambda: redis.run(redis.servers[0], "redis-cli SET last value").strip() == "OK", "a write")
        self.assertIs(self.review()["safe"], True)

    def undo_and_check(self, steps):
        redis = self.redis
        self.assertTrue(self.follow(redis, steps, undoes=True))
        for port in redis.servers:
            values = redis.run(port, "redis-cli CONFIG GET appendonly; redis-cli CONFIG GET min-replicas-to-write")
            self.assertEqual(values.split(), ["appendonly", "no", "min-replicas-to-write", "0"])
            self.assertNotIn("appendonly yes", (redis.folder / f"{port}.conf").read_text())
        for port in redis.sentinels:
            self.assertIn(f"{redis.master} 127.0.0.1 {redis.servers[0]} 3", (redis.folder / f"{port}.conf").read_text())

    def test_the_steps_of_compare_keep_the_data(self):
        self.begin("mymaster")
        steps = self.ask("review", "--system", "redis", "--nodes", 3, "--zones", 3, *self.flags)["steps"]
        self.assertTrue(self.follow(self.redis, steps))
        self.restart_and_check()
        self.undo_and_check(steps)

    def test_the_steps_of_review_keep_the_data(self):
        self.begin("shop")
        answer = self.review()
        self.assertEqual((answer["safe"], answer["settings"]["not-understood"]), (False, []))
        self.assertTrue(self.follow(self.redis, answer["steps"]))
        self.restart_and_check()
        self.undo_and_check(answer["steps"])


class Patroni(Operator):
    def check_data(self):
        self.rows += 1
        self.assertEqual(self.patroni.sql("INSERT INTO orders VALUES (0); SELECT count(*) FROM orders"), str(self.rows))

    def test_each_answer_leaves_a_primary_with_all_data(self):
        patroni = self.patroni = real_clusters.Patroni(self)
        version = "--product", product("patroni", "patroni", "--version")
        compare = "review", "--system", "postgres", "--nodes", 3, "--zones", 3, *version
        self.rows = 1000
        patroni.sql("CREATE TABLE orders AS SELECT generate_series(1, 1000)")
        before = patroni.settings()

        def review(live):
            return self.ask("review", patroni.folder / "db0.yml", live, "--nodes", 3, *version)

        with self.subTest("the fix of a review passes the next review, and can be undone"):
            patroni.run(0, "patronictl -c db0.yml edit-config --force -p synchronous_commit=local")
            wait_until(lambda: patroni.sql("SHOW synchronous_commit") == "local", "synchronous_commit")
            patroni.run(0, "patronictl -c db0.yml show-config > live.yml")
            answer = review(patroni.folder / "live.yml")
            self.assertIs(answer["safe"], False)
            self.assertTrue(self.follow(patroni, answer["steps"]))
            self.check_data()
            self.assertIs(review(patroni.write("config.json", patroni.get(0, "/config")))["safe"], True)
            self.follow(patroni, answer["steps"], undoes=True)
            self.assertNotIn("synchronous_mode", patroni.settings())
            self.check_data()
            patroni.run(0, "patronictl -c db0.yml edit-config --force -s postgresql=null")
            # GET /config answers from Patroni's copy of the store, which its next loop renews.
            wait_until(lambda: patroni.settings() == before, "the former settings")

        with self.subTest("a host without a watchdog stops the operator before any change"):
            answer = self.ask(*compare, "--may-lose", "30s")
            if "watchdog" in answer["lines"] and "usable" not in patroni.shell("test -w /dev/watchdog && echo usable"):
                self.assertFalse(self.follow(patroni, answer["steps"]))
                self.assertEqual(patroni.settings(), before)

        for goal in (["--failover", "35s"], []):
            with self.subTest("the steps of compare", goal=goal):
                answer = self.ask(*compare, *goal)
                self.assertNotIn("watchdog", answer["lines"])
                self.assertTrue(self.follow(patroni, answer["steps"]))
                for key, value in re.findall(r"^(\w+): (\w+)", answer["lines"], re.M):
                    self.assertEqual(str(patroni.settings()[key]).lower(), value)
                self.assertRegex(patroni.sql("SELECT sync_state FROM pg_stat_replication"), r"\b(sync|quorum)\b")
                self.check_data()

        old = patroni.primaries()
        patroni.stop(f"db{old[0]}")
        wait_until(
            lambda: patroni.primaries() not in ([], old) and patroni.sql("SELECT pg_is_in_recovery()") == "f", "a failover"
        )
        self.check_data()


class Erlang(Operator):
    def change_and_undo(self, nodes, file):
        def wait_for(seconds):
            # Each query starts a VM, so the node pauses before it answers.
            query = "timer:sleep(5000), [rpc:call(N, net_kernel, get_net_ticktime, []) || N <- [node() | nodes()]]."
            wait_until(lambda: nodes.erlang("a", query) == f"[{seconds},{seconds},{seconds}]", f"a tick time of {seconds} s")

        nodes.erlang(
            "a", "register(watcher, spawn(fun() -> net_kernel:monitor_nodes(true), receive {nodedown, _} -> ok end end))."
        )
        steps = self.ask("review", file, "--nodes", 3)["risks"][0]["remedy-steps"]
        (check,) = (step for step in steps["list"] if step["kind"] == "check")
        self.assertIn("b@", nodes.run("a", check["commands"][0]))
        self.assertTrue(self.follow(nodes, {"list": [step for step in steps["list"] if step is not check]}))
        wait_for(60)
        self.assertTrue(self.follow(nodes, {"list": [check]}))
        self.assertTrue(self.follow(nodes, steps, undoes=True))
        wait_for(8)
        self.assertEqual(nodes.erlang("a", "is_pid(whereis(watcher))."), "true")

    def test_a_new_tick_time_and_its_undo_keep_all_connections(self):
        erlang = real_clusters.Erlang(self, "-kernel net_ticktime 8")
        self.change_and_undo(erlang, erlang.write("vm.args", "-kernel net_ticktime 8\n"))

    def test_elixir_gets_the_same_steps_in_its_own_syntax(self):
        elixir = real_clusters.Elixir(self, "-kernel net_ticktime 8")
        self.change_and_undo(elixir, elixir.write("config.exs", "import Config\nconfig :kernel, net_ticktime: 8\n"))


if __name__ == "__main__":
    unittest.main()
