#!/usr/bin/env python3
"""Replays the logs of real clusters, whose faults are known. docs/trust/validation.md describes the recordings.

Usage: real_logs_test.py PROGRAM [CLASS…]
"""

import csv
import gzip
import io
import json
import random
import re
import subprocess
import sys
import tarfile
import tempfile
import unittest
import zipfile
from datetime import datetime, timedelta
from pathlib import Path

PROGRAM = str(Path(sys.argv.pop(1)).resolve())
FOLDER = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory()))
DATA = Path(__file__).resolve().parents[2] / "data"
subprocess.run(["tar", "xzf", DATA / "incidents.tar.gz", "-C", FOLDER], check=True)
KINDS = {"split": "cut", "link": "cut", "one-way": "cut", "kill": "crash", "term": "leave", "overload": "pause"}


def truth_of(name):
    return json.loads((FOLDER / f"{name}.truth.json").read_text())


def replay(name, *words):
    settings = FOLDER / name / ("vm.args" if name.startswith("erlang") else "application.conf")
    ended = subprocess.run(
        [PROGRAM, "replay", "-q", "--json", "--config", settings, *words], capture_output=True, text=True, check=False
    )
    assert ended.returncode in (0, 1), ended.stderr
    return json.loads(ended.stdout)


def seconds(time):
    return sum(float(part) * unit for part, unit in zip(time.split("T")[-1].rstrip("Z").split(":"), (3600, 60, 1)))


def effects(kind, these, those):
    pairs = {(x, y) for x in these for y in those or [x] if kind != "start"}
    return {(KINDS.get(kind, kind), *way) for pair in pairs for way in ([pair] if kind == "one-way" else [pair, pair[::-1]])}


def hits(answer, truth):
    """Says for each explanation whether it has the true faults and nodes, and starts within 5 s."""
    letters = {host: letter for letter, host in truth["addresses"].items()}
    real = set().union(*(effects(fault["kind"], *fault["nodes"].partition("|")[::2]) for fault in truth["faults"]))

    def is_true(faults):
        found = set().union(
            *(effects(fault["kind"], *([letters.get(n, n) for n in fault[side]] for side in ("nodes", "to"))) for fault in faults)
        )
        start = min(seconds(fault["spans"][0]["start"]) for fault in faults)
        is_timed = faults[0]["kind"] == "loss" or abs(start - seconds(truth["first-fault-at"])) < 5
        return is_timed and found in (real, real | {(kind, y, x) for kind, x, y in real})

    # A starting JVM really has brief pauses.
    def lasting(faults):
        return [
            f
            for f in faults
            if KINDS.get(f["kind"], f["kind"]) != "pause"
            or not all(s["end"] and seconds(s["end"]) - seconds(s["start"]) < 3 for s in f["spans"])
        ] or faults

    return [any(is_true(lasting(tie["faults"])) for tie in one["ties"]) for one in answer["explanations"]]


def scores(product, key):
    names = sorted(f"{product}/{folder.name}" for folder in (FOLDER / product).iterdir() if folder.is_dir())
    found = [hits(replay(name, *(FOLDER / name / f"{n}.log" for n in truth_of(name)[key])), truth_of(name)) for name in names]
    listed, alone, wrong = sum(map(any, found)), found.count([True]), sum(bool(one) and not any(one) for one in found)
    print(f"{product}, {key}: of {len(names)}, {listed} listed, {alone} alone, {wrong} wrong")
    return listed, alone, wrong


class PekkoScore(unittest.TestCase):
    def test_the_true_fault_is_listed(self):
        listed, alone, _ = scores("pekko", "addresses")
        self.assertGreaterEqual(listed, 24)
        self.assertGreaterEqual(alone, 20)
        self.assertGreaterEqual(scores("pekko", "one-side")[0], 22)


class Claims(unittest.TestCase):
    def test_erlang_gets_no_false_certainty(self):
        self.assertEqual(scores("erlang", "addresses")[0], 11)
        self.assertEqual(scores("erlang", "one-side")[2], 0)

    def test_each_timeout_of_erlang_has_its_row(self):
        for folder in (FOLDER / "erlang").glob("*/vm.args"):
            name = f"erlang/{folder.parent.name}"
            hosts = truth_of(name)["addresses"]
            rows = [row for row in replay(name, folder.parent, "--details")["timeline"] if row["kind"] == "timeout"]
            shown = {
                (
                    row["time"][11:19],
                    *(hosts.get(n, n) for n in re.match(r"(\S+) hears no tick from (\S+),", row["says"]).groups()),
                )
                for row in rows
            }
            logged = {
                (time, hosts[log.stem], peer)
                for log in folder.parent.glob("*.log")
                for time, peer in re.findall(r"(\d\d:\d\d:\d\d)\.\S+ \S+\s\*\* Node '.@(\S+)' not", log.read_text())
            }
            self.assertEqual(shown, logged, name)

    def test_the_true_end_of_a_cut_is_in_its_range(self):
        for name in ("pekko/heal-8", "pekko/heal-15", "pekko/heal-22", "erlang/cut-heals"):
            truth, span = truth_of(name), replay(name, FOLDER / name)["explanations"][0]["ties"][0]["faults"][0]["spans"][0]
            end = seconds(truth["first-fault-at"]) + truth["faults"][0]["for"]
            self.assertTrue(seconds(span["earliest-end"]) <= end <= seconds(span["latest-end"]), name)

    def test_the_summary_names_two_singletons(self):
        name = "pekko/pause-60-oldest"
        self.assertIn("Two singletons existed for 14 s", replay(name, FOLDER / name)["outcome"][1])

    def test_review_gives_the_same_ending(self):
        """The incident is a pause of the oldest of three members for 60 s."""
        name = "pekko/pause-60-oldest"
        unchanged = replay(name, FOLDER / name)["what-if"][0]
        self.assertEqual([ending["ending"] for ending in unchanged["endings"]], ["two-singletons"])
        pause = {"kind": "pause", "per-member-year": 1, "steps": [{"pause": "{hit}", "for": "60s"}]}
        (FOLDER / "faults.json").write_text(json.dumps({"format": 1, "faults": {"long-pause": pause}}))
        words = ["review", FOLDER / name / "application.conf", "--nodes", "3", "--faults", FOLDER / "faults.json"]
        reviewed = subprocess.run([PROGRAM, *words, "-q", "--json"], capture_output=True, text=True, check=False)
        self.assertIn(reviewed.returncode, (0, 1), reviewed.stderr)
        harms = {risk["fault"]: risk["harm"] for risk in json.loads(reviewed.stdout)["risks"]}
        self.assertEqual(harms["long-pause"], "two singletons")

    def test_an_end_that_contradicts_the_logs_gives_no_advice(self):
        name = "pekko/heal-22"
        self.assertEqual(replay(name, FOLDER / name, "--ended", "05:04:46")["what-if"][0]["endings"][0]["lost"], 1)
        self.assertEqual(replay(name, FOLDER / name, "--ended", "05:04:32")["what-if"], [])


class States(unittest.TestCase):
    """The logs of clusters of 5 to 15 members. A member is named after its file."""

    ZONE_A, ZONE_B, ZONE_C = ({f"{zone}{n}" for n in range(1, 6)} for zone in "abc")
    SMALL_A, SMALL_B, SMALL_C = ({f"{zone}{n}" for n in range(1, 4)} for zone in "abc")

    @classmethod
    def setUpClass(cls):
        subprocess.run(["tar", "xzf", DATA / "split-incidents.tar.gz", "-C", FOLDER], check=True)

    def replayed(self, name, clusters, faults):
        """Checks each cluster with the hosts of its singletons, and the kinds and nodes of the first explanation."""
        answer = replay(name, FOLDER / name)
        files = {re.search(r"Cluster Node \[\S+@([\d.]+)", log.read_text())[1]: log.stem for log in (FOLDER / name).glob("*.log")}
        stated = [
            [{files[host] for host in one[key]} for key in ("members", "singletons-on")] for one in answer["state"]["clusters"]
        ]
        self.assertCountEqual(stated, clusters)
        real = set().union(*(effects(*fault) for fault in faults))
        found = [
            set().union(*(effects(f["kind"], *([files[n] for n in f[side]] for side in ("nodes", "to"))) for f in tie["faults"]))
            for tie in answer["explanations"][0]["ties"]
        ]
        self.assertIn(real, found)
        answer["text"] = " ".join(answer["text"].split())
        return answer

    def test_a_seed_node_that_restarts_in_a_cut_founds_a_second_cluster(self):
        answer = self.replayed("5-restart-cut", [[{*"ab"}, {"a"}], [{*"cde"}, {"c"}]], [("split", "ab", "cde")])
        self.assertTrue(answer["text"].startswith("When the logs end, there are TWO clusters, and each runs a singleton."))
        self.assertNotIn("stable-after", answer["text"])
        self.assertGreaterEqual(len(answer["other-incidents"]), 4)
        for start in answer["other-incidents"]:
            earlier = replay("5-restart-cut", FOLDER / "5-restart-cut", "--from", start)
            self.assertEqual(earlier["state"], answer["state"])
            self.assertNotIn("loses packets", " ".join(one["says"] for one in earlier["explanations"]))

    def test_a_singleton_outlasts_the_last_line_of_its_host(self):
        faults = [("link", "a", "bde"), ("one-way", "c", "bde")]
        answer = self.replayed("5-two-cuts", [[{"c"}, {"c"}], [{*"bde"}, {"b"}]], faults)
        self.assertNotIn("No singleton ran", answer["text"])

    def test_a_longer_wait_delays_the_failover_twice(self):
        rest = self.SMALL_B | self.SMALL_C
        answer = self.replayed("9-zone-cut", [[rest, {"b1"}]], [("split", self.SMALL_A, rest)])
        self.assertEqual(answer["better"], {"change": "stable-after = 55s", "is-rejected": False})
        now, changed = map(int, re.search(r"a member crashes\D+(\d+) s\D+(\d+) s", answer["text"]).groups())
        self.assertGreaterEqual(changed - now, 70)

    def test_a_crash_during_a_cut_counts_as_an_indirect_connection(self):
        faults = [("split", self.SMALL_C, self.SMALL_A | self.SMALL_B), ("crash", ["b1"], [])]
        answer = self.replayed("9-cut-then-crash", [], faults)
        self.assertIn("took 127.11.2.11 for indirectly connected", answer["text"])
        self.assertNotRegex(answer["text"], "unstable|quarantined|stay unreachable")

    def test_one_isolated_member_of_fifteen(self):
        rest = (self.ZONE_A | self.ZONE_B | self.ZONE_C) - {"a1"}
        self.replayed("15-member-cut", [[rest, {"a2"}]], [("split", ["a1"], rest)])

    def test_three_crashes(self):
        answer = self.replayed("15-crashes-apart", [], [("crash", [node], []) for node in ("a5", "b5", "c5")])
        self.assertEqual([one["is-lost"] for one in answer["state"]["unknown"]], [True] * 3)
        self.assertIn("check whether they still run", answer["text"])

    def test_a_cut_that_heals_too_late(self):
        rest = self.ZONE_A | self.ZONE_B
        self.replayed("15-heal-18", [[rest, {"a1"}]], [("split", self.ZONE_C, rest)])

    def test_three_sides(self):
        faults = [("split", self.ZONE_A, self.ZONE_B | self.ZONE_C), ("link", self.ZONE_B, self.ZONE_C)]
        self.assertIn("the network splits into 3 sides", self.replayed("15-three-way", [], faults)["text"])

    def test_the_survivors_of_each_earlier_recording_are_the_one_cluster(self):
        for folder in (path for path in (FOLDER / "pekko").iterdir() if path.is_dir()):
            name = f"pekko/{folder.name}"
            truth, state = truth_of(name), replay(name, folder, "--from", "2030-01-01T00:00:00")["state"]
            survivors = [{truth["addresses"][letter] for letter in truth["survivors"]}] if truth["survivors"] else []
            self.assertEqual([set(one["members"]) for one in state["clusters"]], survivors, name)


def records_of(name):
    for log in sorted((FOLDER / name).glob("*.log")):
        for time, text in re.findall(r"(\d\d:\d\d:\d\d\.\d{3})\S* (.*)", log.read_text()):
            yield datetime.fromisoformat(f"2026-12-31T{time}+00:00"), log.stem, text


def as_csv(rows, draw):
    text = io.StringIO()
    writer = csv.DictWriter(text, draw.sample(["Message", "@timestamp", "kubernetes.pod.name"], 3), delimiter=draw.choice(",;\t"))
    writer.writeheader()
    writer.writerows({"@timestamp": time, "kubernetes.pod.name": host, "Message": line + "\n"} for time, host, line in rows)
    return text.getvalue()


def in_layouts(rows, draw):
    objects = [{"log": line, "time": time, "host": {"name": host}} for time, host, line in rows]
    yield as_csv(rows[::-1], draw)
    yield json.dumps(objects[::-1])
    yield json.dumps({"hits": {"hits": [{"_source": one} for one in objects]}}, indent=2)
    yield "".join(json.dumps({"log": json.dumps({"msg": line}), "ts": time, "pod": host}) + "\n" for time, host, line in rows)
    yield json.dumps(
        {
            "result": [
                {"stream": {"pod": pod}, "values": [[time, line] for time, host, line in rows if host == pod]} for pod in "abcd"
            ]
        }
    )
    yield json.dumps(
        {"results": [[{"field": f, "value": v} for f, v in zip(("@timestamp", "@logStream", "@message"), row)] for row in rows]}
    )
    yield "".join(
        json.dumps({"time": time, "_HOSTNAME": host, "MESSAGE": list(b"\x1b[0m" + line.encode())}) + "\n"
        for time, host, line in rows
    )
    for form in (
        "{0} {1} app[7]: {2}",
        "<14>1 {0} {1} app 7 - - {2}",
        "[pod/{1}/app] {0} {2}",
        '{0} {{pod="{1}"}} {2}',
        "{1}  | {0} {2}",
    ):
        yield "".join(form.format(*row) + "\n" for row in rows)
    for form in ("%a %Y-%m-%d %H:%M:%S.%f UTC", "%s.%f"):  # journalctl -o short-full, short-unix
        yield "".join(f"{in_form(time, form)} {host} app[7]: {line}\n" for time, host, line in rows)
    yield json.dumps(
        [{"message": line, "date": time, "host": "node-1", "tags": ["env:test", f"pod_name:{host}"]} for time, host, line in rows]
    )
    text = io.StringIO()
    csv.writer(text).writerows(
        [("labels", "Time", "Line"), *((json.dumps({"app": "shop", "pod": host}), time, line) for time, host, line in rows)]
    )
    yield text.getvalue()
    # Cloud Logging, and the portal of Azure
    yield json.dumps(
        [{"textPayload": line, "resource": {"labels": {"pod_name": host}}, "timestamp": time} for time, host, line in rows]
    )
    text = io.StringIO()
    csv.writer(text).writerows(
        [
            ("TimeGenerated [UTC]", "PodName", "LogMessage"),
            *((in_form(time, "%m/%d/%Y, %I:%M:%S.%f %p"), host, line) for time, host, line in rows),
        ]
    )
    yield text.getvalue()


def in_form(time, form):
    moment = datetime.fromisoformat(time)
    return moment.strftime(form.replace("%s", str(int(moment.timestamp()))))


def saved(text, draw):
    file, data = FOLDER / "export", text.encode(draw.choice(["utf-8", "utf-8-sig", "utf-16"]))
    file.write_bytes(draw.choice([data, gzip.compress(data)]))
    with zipfile.ZipFile(FOLDER / "logs.zip", "w", zipfile.ZIP_DEFLATED) as zipped, tarfile.open(
        FOLDER / "logs.tgz", "w:gz"
    ) as tarred:
        zipped.write(file, "año/export")
        tarred.add(file, "./export")
    return FOLDER / draw.choice(["export", "logs.zip", "logs.tgz"])


def essence(answer):
    return (
        [re.sub(r" \(\S+:\d+\)", "", fact) for fact in answer["outcome"]],  # without the file and line
        [one["says"] for one in answer["explanations"]],
        answer["observations"],
        [(row["change"], row["endings"]) for row in answer["what-if"]],
    )


class Layouts(unittest.TestCase):
    def test_repeats_other_lines_and_the_layout_change_nothing(self):
        draw = random.Random(1)
        for name in ("pekko/heal-15", "pekko/pause-60-oldest", "erlang/cut-heals"):
            clean, records = essence(replay(name, FOLDER / name)), []
            for time, host, line in records_of(name):
                records += [(time + timedelta(milliseconds=20 * copy), host, line) for copy in range(draw.choice([1, 1, 2, 4]))]
                records += [
                    (time, host, 'ERROR mail to "ana@example.org" failed, due 09:00:00; body={"host": "x"}')
                ] * draw.randrange(2)
            rows = [
                (time.isoformat(timespec="microseconds"), host, line)
                for time, host, line in sorted(records, key=lambda record: record[0])
            ]
            for text in in_layouts(rows, draw):
                with self.subTest(name=name, layout=text[:70]):
                    self.assertEqual(essence(replay(name, saved(text, draw))), clean)


def rows_of(name):
    return [
        (time.isoformat(timespec="microseconds"), host, line) for time, host, line in sorted(records_of(name), key=lambda r: r[0])
    ]


class Doubts(unittest.TestCase):
    """With less evidence, the answer is the same, or says what it cannot judge."""

    NAMES = ("pekko/pause-60-oldest", "pekko/heal-15", "pekko/kill-one")

    def assert_same_or_in_doubt(self, answer, clean):
        overlaps = [[fact for fact in one["outcome"] if fact.startswith("Two singletons")] for one in (answer, clean)]
        if overlaps[0] != overlaps[1]:
            self.assertRegex(
                " ".join(answer["text"].split()),
                "cannot tell whether two singletons|are incomplete|more may have failed|not enough",
            )
        self.assertNotEqual(answer["finding"], "no-fault")

    def test_several_nodes_in_one_source(self):
        draw = random.Random(2)
        for name in self.NAMES:
            clean, rows = replay(name, FOLDER / name), rows_of(name)
            writers = {
                (row["time"], row["kind"]): row["says"] for row in clean["timeline"] if row["kind"].startswith("singleton")
            }
            for shared in ("ab", "ac", "abc"):
                with self.subTest(name=name, shared=shared):
                    merged = [(time, "node-1" if host in shared else host, line) for time, host, line in rows]
                    answer = replay(name, saved(as_csv(merged[:: draw.choice([1, -1])], draw), draw))
                    self.assertEqual(
                        [one["says"] for one in answer["explanations"]], [one["says"] for one in clean["explanations"]]
                    )
                    self.assertIn("node-1 has the lines of", " ".join(answer["assumed"]))
                    if answer["outcome"] != clean["outcome"]:
                        self.assertIn("cannot tell whether two singletons", " ".join(answer["outcome"]))
                    for row in answer["timeline"]:
                        if row["kind"].startswith("singleton") and "unnamed" not in row["says"]:
                            self.assertIn(row["says"], writers.values())

    def test_files_that_are_cut_short(self):
        draw, name = random.Random(3), self.NAMES[0]
        clean = replay(name, FOLDER / name)
        objects = [{"time": time, "pod": host, "log": line} for time, host, line in rows_of(name)]
        lines = "".join(json.dumps(one) + "\n" for one in objects).encode()
        for layout, data in {"array": json.dumps(objects).encode(), "lines": lines, "gzip": gzip.compress(lines)}.items():
            for share in (draw.uniform(low, low + 0.2) for low in (0.3, 0.55, 0.75)):
                # A file that ends between two lines looks whole.
                part = data[: int(share * len(data))].rstrip(b"}\n")
                (FOLDER / "part").write_bytes(part)
                done = subprocess.run([PROGRAM, "replay", "-q", "--json", FOLDER / "part"], capture_output=True, text=True)
                with self.subTest(layout=layout, share=share):
                    self.assertRegex(done.stderr, "cut short|damaged")
                    if done.returncode != 2:
                        self.assert_same_or_in_doubt(json.loads(done.stdout), clean)


if __name__ == "__main__":
    unittest.main()
