#!/usr/bin/env python3
"""review reads files as their programs do, and gives no pass for what it has not understood.

Usage: readers_test.py PROGRAM [CLASS]
"""

import json
import random
import re
import string
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = str(Path(sys.argv.pop(1)).resolve())
DATA = Path(__file__).resolve().parents[2] / "data/advice"


def call(*words, folder=DATA):
    return subprocess.run([PROGRAM, *map(str, words)], cwd=folder, capture_output=True, text=True, check=False)


def one_line(text):
    return " ".join(text.split())


class Reviews(unittest.TestCase):
    def review(self, files, faults="blip.json", flags="--nodes 3", **texts):
        """`texts` are further files. Two underscores in a name stand for a dot."""
        with tempfile.TemporaryDirectory() as folder:
            for name, text in texts.items():
                Path(folder, name.replace("__", ".")).write_text(text)
            paths = [Path(folder, name) if Path(folder, name).exists() else name for name in files.split()]
            ended = call("review", *paths, "--faults", faults, *flags.split(), "--json", "--details", "-q")
        self.assertIn(ended.returncode, (0, 1), ended.stderr)
        answer = json.loads(ended.stdout)
        return answer | {
            "code": ended.returncode,
            "errors": ended.stderr,
            "text": one_line(answer["text"]),
            "set": answer["settings"]["parameters"],
            "unread": [note["key"] for note in answer["settings"]["not-understood"]],
        }


class Precedence(Reviews):
    def test_patronis_local_file_wins_in_either_order(self):
        for files in ("show-config.yml patroni-local.yml", "patroni-local.yml show-config.yml"):
            answer = self.review(files, "cut.json")
            self.assertEqual(answer["finding"], "writes-lost")
            self.assertEqual(
                answer["fix"], ["# patronictl edit-config", "postgresql:", "  parameters:", "    synchronous_commit: true"]
            )
            self.assertIn("patroni.yml and ALTER SYSTEM override the store", answer["text"])

    def test_live_settings_replace_all_of_bootstrap(self):
        self.assertEqual(self.review("merge.yml live.yml", live__yml="ttl: 30\nloop_wait: 10\n")["set"], [])

    def test_a_watchdog_in_the_store_has_no_effect(self):
        self.assertEqual(self.review("live.yml", live__yml="ttl: 30\nloop_wait: 10\nwatchdog:\n  mode: required\n")["set"], [])

    def test_an_include_counts_at_its_line(self):
        for files in ("sentinel.conf redis.conf local.conf", "local.conf redis.conf sentinel.conf"):
            answer = self.review(files)
            self.assertIn("primary-replica.appendonly=false", answer["set"])
            self.assertEqual([one for one in answer["set"] if "min-replicas" in one] + answer["unread"], [])
        first = self.review("main.conf local.conf", main__conf="include local.conf\nappendonly yes\n")
        self.assertNotIn("primary-replica.appendonly=false", first["set"])
        ended = call("review", "sentinel.conf", "redis.conf", "--nodes", 3)
        self.assertEqual((ended.returncode, "a review needs each included file" in ended.stderr), (2, True))

    def test_merge_keys_and_aliases_are_resolved(self):
        self.assertIn("patroni.synchronous-commit=false", self.review("merge.yml")["set"])
        text = "x-a: &a {ttl: 50, loop_wait: 4}\nx-b: &b {ttl: 60, retry_timeout: &r 7}\n"
        text += "bootstrap:\n  dcs:\n    loop_wait: *r\n    <<: [*a, *b]\n"
        self.assertEqual(
            self.review("a.yml", a__yml=text)["set"], ["patroni.loop-wait=7s", "patroni.retry-timeout=7s", "patroni.ttl=50s"]
        )

    def test_a_repeated_section_replaces_the_first(self):
        text = "loop_wait: 10\npostgresql:\n  use_pg_rewind: true\npostgresql:\n  use_slots: true\n"
        self.assertEqual(self.review("a.yml", a__yml=text)["set"], [])

    def test_repmgr_fences_by_default_and_no_count_turns_that_off(self):
        text = (DATA / "repmgr-fence.conf").read_text()
        answers = [
            self.review("repmgr.conf", "cut.json", repmgr__conf=text + more)
            for more in ("", "child_nodes_connected_min_count=1", "child_nodes_connected_min_count=0")
        ]
        for answer in answers:
            self.assertEqual((answer["set"], answer["answer"], answer["code"]), (answers[1]["set"], answers[1]["answer"], 1))
            self.assertNotIn("child_nodes_connected_min_count=0", answer["text"])


class Counts(Reviews):
    def test_one_member_of_etcd_is_a_single_point_of_failure(self):
        text = (DATA / "one-etcd.yml").read_text()
        for form in (text, text.replace("hosts:\n    - ", "hosts: "), text.replace("hosts:\n    - ", "host: ")):
            self.assertEqual(self.review("a.yml", "crash.json", a__yml=form)["finding"], "single-point-of-failure")
        self.assertIs(self.review("one-etcd.yml", "crash.json", "--nodes 3 --arbiter-zones 1,1,1")["safe"], True)

    def test_a_placeholder_gives_no_number(self):
        for hosts in ("__ETCD_HOSTS__", "ETCD_HOSTS", "${HOSTS}"):
            answer = self.review("a.yml", a__yml=f"scope: a\netcd3:\n  hosts: {hosts}\n")
            self.assertIn("Arbiters: 3,", answer["text"])

    def test_two_sentinels_on_one_host_are_a_single_point_of_failure(self):
        text = SERVER + SENTINEL + "".join(f"sentinel known-sentinel shop 10.0.0.2 {port} a\n" for port in (5001, 5002))
        answer = self.review("a.conf", "crash.json", "--nodes 3 --may-lose 15s", a__conf=text)
        self.assertEqual(answer["finding"], "single-point-of-failure")

    def test_a_missing_file_is_not_called_a_key(self):
        answer = self.review("a.conf", flags="--nodes 3 --env A=1", a__conf=SENTINEL)
        self.assertRegex(answer["text"], r"^No verdict on these files: netsplit lacks settings.*Name redis.conf too")
        self.assertIn("--env: this flag does not apply", answer["errors"])

    def test_a_rewritten_file_gives_the_sentinels_and_the_servers(self):
        files, texts = "rewritten-sentinel.conf a.conf", {"a__conf": "appendonly yes\nmin-replicas-to-write 1\n"}
        answer = self.review(files, "crash.json", "--may-lose 15s", **texts)
        self.assertEqual((answer["finding"], answer["cluster"]), ("single-point-of-failure", "Redis: 3 members"))
        self.assertEqual(self.review(files, flags="--nodes 4", **texts)["unread"], ["known-replica"])
        self.assertEqual(self.review(files, flags="--arbiter-zones 1,1,1", **texts)["unread"], ["known-sentinel"])

    def test_several_data_centres_get_the_review_of_one(self):
        with tempfile.NamedTemporaryFile("w", suffix=".json") as faults:
            json.dump(
                {"faults": {"dies": {"kind": "crash", "per-year": 1, "must-survive": True, "steps": [{"crash": "{hit}"}]}}},
                faults,
            )
            faults.flush()
            answer = self.review("multi-dc.conf", faults.name, "--nodes 6 --zones east,west")
            self.assertRegex(answer["answer"], r'^This review covers only the data centre "east", with 3 members.*are safe')
            self.assertRegex(self.review("multi-dc.conf", faults.name)["answer"], "^This review covers only one data centre")


class Wrappers(Reviews):
    def test_live_settings_are_read(self):
        self.assertEqual(self.review("rest-config.json")["set"], ["patroni.synchronous-mode=true"])
        self.assertIn("primary-replica.min-replicas-to-write=1", self.review("redis-6380.conf")["set"])
        self.assertIs(self.review("wd-disabled.yml")["safe"], True)

    def test_a_chart_with_the_synchronous_mode_loses_nothing(self):
        answer = self.review("chart-values.yaml", "agent-dies.json", "")
        self.assertEqual((answer["safe"], answer["errors"]), (True, ""))

    def test_an_operators_timers_are_read_and_its_store_is_listed(self):
        answer = self.review("operator.yaml", flags="")
        self.assertLess({"patroni.ttl=120s", "patroni.loop-wait=30s"}, set(answer["set"]))
        self.assertEqual(answer["unread"], ["spec.patroni"])

    def test_settings_in_a_variable_are_read_but_get_no_pass(self):
        for file in ("spilo-compose.yml", "spilo.yaml"):
            answer = self.review(file)
            self.assertEqual(("patroni.synchronous-mode=true" in answer["set"], answer["safe"]), (True, None))
            self.assertIn("patronictl show-config", answer["errors"])

    def test_keys_of_a_playbook_are_listed(self):
        answer = self.review("group-vars.yml")
        self.assertEqual(len(answer["unread"]), 4)
        self.assertIn("patronictl show-config", answer["text"])

    def test_a_harmless_key_at_the_wrong_level_is_harmless(self):
        text = "restapi:\n  listen: a\ncreate_replica_methods: [basebackup]\npostgresql:\n  slots: {a: {type: physical}}\n"
        self.assertEqual(self.review("a.yml", a__yml=text)["unread"], [])

    def test_lines_that_stop_the_program_are_named(self):
        errors = self.review("a.conf", a__conf="appendonly yes # why\nsentinel monitor shop db1 6379 2\n")["errors"]
        self.assertRegex(errors, r"(?s)a.conf:1: Redis has no comments.*a.conf:2: .*resolve-hostnames")
        answer = self.review("repmgr.conf", repmgr__conf="conninfo='host=a'\nreplication_type=streaming\n")
        self.assertEqual(answer["unread"], ["replication_type"])

    def test_citus_turns_the_synchronous_mode_on(self):
        answer = self.review("citus.yml")
        self.assertEqual(("patroni.quorum-commit=true" in answer["set"], answer["unread"]), (True, ["citus"]))

    def test_a_refusal_names_its_true_cause(self):
        with tempfile.TemporaryDirectory() as folder:
            for name, text, cause in (
                ("values.yaml", (DATA / "redis-values.yaml").read_text(), "redis-cli CONFIG GET"),
                ("comma.yaml", (DATA / "comma.yaml").read_text(), "not valid YAML"),
                (
                    "patroni.yml.j2",
                    "scope: {{ name }}\n{% if a %}\nrestapi:\n  listen: a\n{% endif %}\n",
                    "patronictl show-config",
                ),
                (
                    "compose.yml",
                    "services:\n  db:\n    image: patroni\n    environment:\n      ETCD_INITIAL_CLUSTER: a\n",
                    "patronictl show-config",
                ),
                (
                    "bomb.yml",
                    "loop_wait: 1\na0: &a0 [x]\n" + "".join(f"a{n + 1}: &a{n + 1} [{f'*a{n}, ' * 9}x]\n" for n in range(39)),
                    "more than",
                ),
                ("live.yml", "ttl: 30\nloop_wait: 10\nstandby_cluster: {host: a, port: 1}\n", "cluster that this one follows"),
                ("cycle.yml", "loop_wait: 1\na: &a {<<: *a}\n", "levels"),
            ):
                Path(folder, name).write_text(text)
                ended = call("review", name, "--nodes", 3, folder=folder)
                self.assertEqual(ended.returncode, 2, name)
                self.assertIn(cause, ended.stderr)
                self.assertNotIn("Akka", ended.stderr)


class Verdicts(Reviews):
    def test_patroni_4_corrects_its_timers_and_has_quorum_commit(self):
        self.assertIn("loop_wait = 1 s and retry_timeout = 9 s", self.review("ttl20.yml")["text"])
        self.assertIn("patroni.adjusts-timers=false", self.review("ttl20.yml", flags="--nodes 3 --product patroni-3.0")["set"])
        self.assertIs(self.review("quorum.yml", "cut.json")["safe"], True)
        former = self.review("quorum.yml", "cut.json", "--nodes 3 --product patroni-3.0")
        self.assertEqual((former["safe"], former["fix"][1:]), (False, ["synchronous_mode: true"]))

    def test_a_timer_that_outlasts_the_faults_is_suspected(self):
        self.assertIn("no other server", self.review("a.yml", "crash.json", a__yml="ttl: 200\nloop_wait: 10\n")["text"])

    def test_a_rare_loss_has_its_remedy_and_a_manual_failover_its_price(self):
        self.assertEqual(self.review("quorum.yml", "agent-dies.json")["risks"][0]["removed-by"], "synchronous_mode = true")
        answer = self.review("repmgr.conf", "crash.json", repmgr__conf="conninfo='connect_timeout=2'\nfailover=automatic\n")
        self.assertIn("until the fault is repaired", answer["risks"][0]["price"])

    def test_a_remedy_that_no_new_seeds_confirmed_is_not_named(self):
        # Only 2 of 21 such cuts lose writes, so new seeds could be free of a loss by chance.
        answer = self.review("../../../docs/examples/patroni.yml", "short-cut.json")
        (risk,) = answer["risks"]
        self.assertLess(10 * risk["runs-with-harm"], risk["runs"])
        self.assertEqual((risk["unsafe"], risk["removed-by"], risk["remedy-lines"], risk["price"]), (True, None, [], None))
        self.assertIn("synchronous_mode: true", answer["fix"])
        self.assertIn("no new seeds have confirmed it", answer["text"])
        self.assertNotIn("removes this", answer["text"])

    def test_two_writers_are_named_and_the_lag_follows_the_files_timer(self):
        answer = self.review(
            "sentinel.conf a.conf", "cut.json", "--nodes 3 --may-lose 15s", a__conf="appendonly yes\nmin-replicas-to-write 1\n"
        )
        self.assertIn("two writers (a host is cut off for 2 min)", answer["answer"])
        self.assertEqual(answer["risks"][0]["remedy-lines"], ["# redis.conf", "min-replicas-max-lag 3"])
        self.assertIn("redis-cli CONFIG SET min-replicas-max-lag 3", answer["text"])
        self.assertIn("appendfsync everysec", answer["text"])


class Pekko(unittest.TestCase):
    def answer(self, command):
        return json.loads(call(*command.split(), "--json", "-q").stdout)

    def test_the_verdict_names_the_hunted_cuts_beside_the_shared_fault(self):
        verdict = self.answer("review forty.conf --nodes 4 --longest-pause 40s")["answer"]
        self.assertIn("most pods are cut off and evicted", verdict)
        self.assertRegex(verdict, r"the links between .* fail for .* after that begins, the links between .* fail for")

    def test_a_fix_names_its_restart_and_the_split_brain_that_it_adds(self):
        quorum = "-Dpekko.cluster.split-brain-resolver."
        answer = self.answer(
            f"review forty.conf --nodes 5 {quorum}active-strategy=static-quorum {quorum}static-quorum.quorum-size=2"
        )
        self.assertEqual(answer["steps"]["apply"], "full-restart")
        self.assertIn("two clusters. The change adds this risk", one_line(answer["text"]))

    def test_the_example_of_the_manual_gets_its_value_and_a_note(self):
        found = self.answer("review --nodes 10 --zones 3 --failover 30s --longest-pause 5s")
        self.assertIn("stable-after = 10s", found["application.conf"])
        self.assertIn("During a rollout (--surge)", found["answer"])
        self.assertEqual(found["steps"]["apply"], "full-restart")


RESOLVER = "pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider\n"
SERVER, SENTINEL = "appendonly yes\n", "sentinel monitor shop 10.0.0.1 6379 2\n"
# Each file passes without the line that has KEY.
KINDS = [
    ("patroni.yml", "scope: a\nbootstrap:\n  dcs:\n    synchronous_mode: true\n" + place)
    for place in (
        "    KEY: 1\n",
        "KEY: 1\n",
        "watchdog: {KEY: 1}\n",
        "postgresql: {KEY: 1}\n",
        "postgresql: {parameters: {KEY: 1}}\n",
        "etcd3: {KEY: 1}\n",
    )
] + [
    ("live.yml", "synchronous_mode: true\nsynchronous_KEY: 1\nttl: 30\n"),
    ("edited.yml", "ttl: 30\nsynchronous_mode: true\nKEY: 1\n"),
    # A running server has printed this file, so the key's name must be about a failover.
    ("config.json", '{"loop_wait": 10,\n"failover_KEY": 1,\n"synchronous_mode": true}\n'),
    ("values.yaml", "patroni:\n  bootstrap:\n    dcs:\n      synchronous_mode: true\n      KEY: 1\n"),
    (
        "map.yaml",
        "kind: ConfigMap\ndata:\n  patroni.yml: |\n    scope: a\n    bootstrap:\n      dcs:\n        ttl: 30\n        KEY: 1\n",
    ),
    ("repmgr.conf", "conninfo='host=a'\nfailover=manual\nKEY=1\n"),
    ("redis.conf", SERVER + "KEY 1\n"),
    ("sentinel.conf", SERVER + SENTINEL + "sentinel KEY shop 1\n"),
    ("application.conf", RESOLVER + "pekko.cluster.split-brain-resolver.KEY = 1\n"),
    ("application.conf", RESOLVER + "pekko.cluster.failure-detector.KEY = 1\n"),
    ("application.conf", RESOLVER + "pekko.cluster.KEY = 1\n"),
    ("application.conf", RESOLVER + "pekko.management.cluster.bootstrap.KEY = 1\n"),
    ("jvm.options", "-D" + RESOLVER.replace(" ", "") + "-Dpekko.cluster.split-brain-resolver.KEY=1\n"),
    ("vm.args", "-kernel net_ticktime 60\n-kernel inet_dist_listen_min 9100 KEY 1\n"),
    ("sys.config", "[{kernel, [\n{KEY, 1},\n{net_ticktime, 60}]}].\n"),
    ("config.exs", "import Config\nconfig :kernel,\n  KEY: 1,\n  net_ticktime: 60\n"),
]


class UnknownKeys(unittest.TestCase):
    def test_one_unknown_key_prevents_a_pass(self):
        chance = random.Random(112)
        with tempfile.TemporaryDirectory() as folder:
            fault = {"kind": "crash", "per-year": 1, "steps": [{"crash": "{hit}", "for": "1s"}]}
            Path(folder, "faults.json").write_text(json.dumps({"faults": {"blip": fault}}))

            def review(name, text):
                Path(folder, name).write_text(text)
                return call(
                    "review",
                    name,
                    "--nodes",
                    3,
                    "--may-lose" if "appendonly" in text else "--jobs",
                    "15s" if "appendonly" in text else 1,
                    *([] if "kernel" in text else ["--faults", "faults.json"]),
                    "--json",
                    "-q",
                    folder=folder,
                )

            for name, text in KINDS:
                with self.subTest(text):
                    known = json.loads(review(name, re.sub(r".*KEY.*\n", "", text)).stdout)
                    self.assertIs(known["safe"], True)
                    for _ in range(3):
                        key = "".join(chance.choices(string.ascii_lowercase, k=chance.randint(4, 12)))
                        ended = review(name, text.replace("KEY", key))
                        answer = json.loads(ended.stdout)
                        self.assertEqual((ended.returncode, answer["safe"], answer["passes-strict"]), (1, None, False))
                        self.assertIn(key, answer["answer"])
                        self.assertNotRegex(answer["text"] + json.dumps(answer["page"]), r"\b[Ss]afe\b")


if __name__ == "__main__":
    unittest.main()
