#!/usr/bin/env python3
"""Opens what the users of that version have stored: reports, traces, results files, plans, findings and tables. New files
must have the same keys and columns. Python's standard library is enough.

    readers.py NETSPLIT
"""

import csv
import json
import os
import pathlib
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree

STORED = pathlib.Path(__file__).resolve().parent / "stored"
NETSPLIT = None
# allotments.json sends a message to a port that nobody serves, which leaves its pass untested.
UNTESTED = (1,)


class Users(unittest.TestCase):
    """Each test has a folder with a copy of all that was stored."""

    def setUp(self):
        self.folder = tempfile.TemporaryDirectory()
        self.addCleanup(self.folder.cleanup)
        self.here = pathlib.Path(self.folder.name) / "stored"
        shutil.copytree(STORED, self.here)
        for file in self.here.rglob("*"):
            file.chmod(0o755 if file.is_dir() else 0o644)
        # Where the scenarios of the stored results and reports were.
        for path, name in {"scenarios/netsplits/two-halves.json": "two-halves.json", "scenarios/arena/3-2.json": "arena-3-2.json"}.items():
            (self.here / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(self.here / name, self.here / path)

    def netsplit(self, *words, codes=(0,)):
        environment = {**os.environ, "LC_ALL": "C"}
        ended = subprocess.run([NETSPLIT, *words], cwd=self.here, env=environment, capture_output=True, encoding="utf-8", stdin=subprocess.DEVNULL)
        self.assertIn(ended.returncode, codes, " ".join(words) + "\n" + ended.stderr)
        return ended.stdout

    def rows(self, file, query):
        with sqlite3.connect(self.here / file) as results:
            results.row_factory = sqlite3.Row
            return [dict(row) for row in results.execute(query)]


class Reports(Users):
    def test_a_new_report_has_the_keys_of_a_stored_one(self):
        for report in sorted(self.here.glob("*.report.json")):
            old = json.loads(report.read_text())
            new = json.loads(self.netsplit("run", old["file"], "--json", codes=(0, 1)))
            for part in ("happened", "faults", "expectations"):
                self.assertLessEqual(set(old[part][0]), set(new[part][0]), part)
            self.assertLessEqual(set(old["counters"]), set(new["counters"]))
            self.assertLessEqual(set(old), set(new))

    def test_verify_repeats_a_stored_report_and_names_its_build(self):
        for report in sorted(self.here.glob("*.report.json")):
            self.assertIn("run by netsplit 0.1.0", self.netsplit("verify", report.name, codes=(0, 1)))

    def test_its_names_are_those_of_the_page(self):
        names = """format netsplit file scenario variant about seed scenario-hash fingerprint replay ending length ended
            all-as-stated points points-of groups network lanes happened marks-not-kept faults expectations counters lost-share
            head-of-line longest-wait configuration-disagreement bytes bill traffic topology-changes latency""".split()
        report = json.loads(self.netsplit("run", "allotments.json", "--json", codes=UNTESTED))
        self.assertEqual([name for name in report if name in names], names)
        self.assertEqual(report["format"], 1)


class Traces(Users):
    def test_a_new_trace_has_the_keys_of_a_stored_one(self):
        self.netsplit("run", "allotments.json", "--trace", "now.jsonl", "--quiet", codes=UNTESTED)
        now = [json.loads(line) for line in (self.here / "now.jsonl").read_text().splitlines()]
        old = [json.loads(line) for line in (self.here / "allotments.some.jsonl").read_text().splitlines()]
        self.assertGreater(len(old), 60)
        keys_of = lambda lines: {(line["kind"], key) for line in lines for key in line}
        self.assertLessEqual(keys_of(old), keys_of(now))

    def test_why_is_a_walk_from_cause_to_cause(self):
        self.netsplit("run", "allotments.json", "--trace", "now.jsonl", "--quiet", codes=UNTESTED)
        now = [json.loads(line) for line in (self.here / "now.jsonl").read_text().splitlines()]
        # What scheduled an event came before it: its number is lower.
        by_event = {line["event"]: line for line in now if line["cause"] < line["event"]}
        mark = next(line for line in now if line["kind"] == "mark" and line["mark"] == "depose")
        steps = 0
        while mark.get("cause") in by_event:
            mark = by_event[mark["cause"]]
            steps += 1
        self.assertGreater(steps, 1)


class Results(Users):
    VIEWS = {
        "runs": """id scenario variant configuration seed ending as_stated points points_of idle_faults events ended fingerprint
            messages.sent messages.cut writes.acknowledged-lost p99(register.latency) two-primaries.seconds up(replica)""",
        "summary": "configuration scenario variant runs as_stated points messages.sent writes.acknowledged-lost",
        "expectations": "configuration number name claim runs held failed not_reached as_stated mean_time_to_hold",
        "failures": "id scenario configuration seed what replay",
        "batch": "version plan_hash plan runs",
        "scenario": "id path name text",
        "configuration": "id scenario variant label scenario_hash",
        "setting": "configuration name value",
        "filled": "scenario alternative field value why",
        "measure": "id name unit if_absent better help",
        "expectation": "configuration number name mode claim points meant_to_fail",
        "sampled": "configuration number what",
        "run": "id configuration seed ending as_stated points points_of idle_faults events ended_ns fingerprint",
        "value": "run measure value",
        "verdict": "run number verdict as_stated points took_ns",
        "sample": "run number at_ns value",
        "failure": "run at_ns node what replay",
    }
    SAME = "SELECT id, seed, ending, as_stated, points, events, ended, fingerprint, \"messages.sent\" FROM runs ORDER BY id"

    def test_views_and_tables_have_their_columns_in_old_files_and_new_ones(self):
        self.netsplit("batch", "two-halves.json", "--over", "timeout=2s,3s", "--seeds", "1..2", "-o", "new.sqlite", "-q")
        for file in ("results.sqlite", "new.sqlite"):
            for name, columns in self.VIEWS.items():
                with self.subTest(file=file, name=name):
                    self.rows(file, f"SELECT {', '.join(json.dumps(column) for column in columns.split())} FROM {name}")
        found = self.rows("new.sqlite", 'SELECT timeout, seed, "writes.acknowledged-lost", "p99(register.latency)" AS late FROM runs WHERE as_stated')
        self.assertEqual([row["seed"] for row in found], [1, 2, 1, 2])
        self.assertTrue(all(0 < row["late"] < 60 for row in found), "in seconds")

    def test_a_stored_results_file_opens_and_is_complete(self):
        self.assertIn("two halves", self.netsplit("compare", "results.sqlite"))
        before = self.rows("results.sqlite", self.SAME)
        self.netsplit("batch", "results.sqlite", "-q")
        self.assertEqual(self.rows("results.sqlite", self.SAME), before)
        self.assertEqual(len(before), 12)

    def test_an_unfinished_batch_is_not_continued_and_still_opens(self):
        with sqlite3.connect(self.here / "results.sqlite") as results:
            for table in ("value", "verdict", "sample", "failure"):
                results.execute(f"DELETE FROM {table} WHERE run >= 4")
            results.execute("DELETE FROM run WHERE id >= 4")
        results.close()
        before = self.rows("results.sqlite", self.SAME)
        self.netsplit("batch", "results.sqlite", "-q", codes=(2,))
        self.assertEqual(self.rows("results.sqlite", self.SAME), before)
        self.assertIn("two halves", self.netsplit("compare", "results.sqlite", codes=(0, 1)))

    def test_a_stored_results_file_alone_is_run_again(self):
        shutil.rmtree(self.here / "scenarios")
        self.netsplit("batch", "results.sqlite", "-o", "again.sqlite", "-q")
        planned = "SELECT id, scenario, variant, seed FROM runs ORDER BY id"
        self.assertEqual(self.rows("again.sqlite", planned), self.rows("results.sqlite", planned))


class Stored(Users):
    def test_scenarios_keep_their_hashes(self):
        for name, stored in json.loads((self.here / "hashes.json").read_text()).items():
            today = json.loads(self.netsplit("run", name, "--json", codes=(0, 1)))
            self.netsplit("verify", name, "--fingerprint", today["fingerprint"], "--scenario-hash", stored["scenario-hash"])

    def test_a_hunts_finding_runs(self):
        self.assertIn("two-clusters", self.netsplit("run", "finding.json", codes=(0, 1)))

    def test_a_golden_table_is_read(self):
        self.netsplit("verify", "--golden", "golden-table.tsv", codes=(0, 1))

    def test_plans_members_and_cases_are_read(self):
        self.netsplit("batch", "--plan", "plan.json", "-o", "planned.sqlite", "-q")
        self.assertTrue(self.rows("planned.sqlite", "SELECT id FROM runs"))
        self.assertIn("keep-majority", self.netsplit("decide", "--all", "members.json"))
        self.netsplit("conform", "cases.json")
        self.netsplit("validate", "published.json", "--only", "md1", "--quick")

    def test_the_plan_of_a_comparison_gives_a_table_with_its_columns(self):
        self.netsplit("compare", "--plan", "comparison/plan.json", "--out", "now", "-q")
        old, now = (list(csv.DictReader((self.here / folder / "table.csv").read_text(encoding="utf-8").splitlines())) for folder in ("comparison", "now"))
        self.assertLessEqual(set(old[0]), set(now[0]))
        self.assertGreaterEqual(len(now), len(old))

    def test_verdicts_are_there_for_a_ci(self):
        self.netsplit("check", "two-halves.json", "--junit", "now.xml")
        old, now = (xml.etree.ElementTree.parse(self.here / file).getroot() for file in ("check.xml", "now.xml"))
        shape = lambda root: [(part.tag, part.get("name")) for part in root.iter()]
        self.assertEqual(shape(now), shape(old))


if __name__ == "__main__":
    NETSPLIT = os.path.abspath(sys.argv.pop(1))
    unittest.main()
