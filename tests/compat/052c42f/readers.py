#!/usr/bin/env python3
"""What programs of that version read, and what its users have stored: keys of reports and traces, views and tables of
results files, plans, findings, tables. Python's standard library is enough.

    readers.py NETSPLIT
"""

import csv
import json
import os
import pathlib
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree

STORED = pathlib.Path(__file__).resolve().parent / "stored"
NETSPLIT = None


def undo(file):
    """The settings that undo the corrected results of a scenario. docs/trust/compatibility.md lists them."""
    membership = ["--set", "membership.quarantine-notice=false", "--set", "membership.transport=datagrams"]
    membership += ["--set", "membership.stops-layers-first=false"]
    if "3-2" in file:
        return [*membership, "--set", "register.wait-for-margin=false"]
    return membership if file == "finding.json" else []


def is_sentence(value):
    return isinstance(value, dict) and set(value) == {"en", "es"}


def missing(old, new, where=""):
    """What of the old value the new one does not have: names may be added, sentences may be said better."""
    if is_sentence(old):
        said = is_sentence(new) and bool(new["en"]) == bool(old["en"]) and bool(new["es"]) == bool(old["es"])
        return None if said else f"{where}: no sentence"
    if isinstance(old, dict):
        if not isinstance(new, dict):
            return f"{where}: no object"
        for name, value in old.items():
            if name not in new:
                return f"{where}: no {name}"
            found = missing(value, new[name], f"{where}/{name}")
            if found:
                return found
        return None
    if isinstance(old, list):
        if not isinstance(new, list):
            return f"{where}: no list"
        rest = iter(new)
        for position, entry in enumerate(old):
            if not any(missing(entry, other) is None for other in rest):
                return f"{where}/{position}: not there, or not in this order: {json.dumps(entry)[:200]}"
        return None
    return None if old == new and isinstance(new, type(old)) else f"{where}: {new!r}, not {old!r}"


def of_one_instant(happened):
    """That version told in one line what several nodes did at one instant, whatever led each of them to it; and the lines of an
    instant in the order of their names, not as they came."""
    lines = {}
    for line in happened:
        known = lines.setdefault((line["t"], line["name"]), line)
        if known is not line:
            known["nodes"] = sorted({*known["nodes"], *line["nodes"]})
            known["marks"] += line["marks"]
            if not known["because"]["en"] or not line["because"]["en"] or known["because"] != line["because"]:
                known["because"] = {"en": "", "es": ""}
    return [lines[key] for key in sorted(lines)]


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

    def netsplit(self, *words, code=0):
        environment = {**os.environ, "LC_ALL": "C"}
        ended = subprocess.run([NETSPLIT, *words], cwd=self.here, env=environment, capture_output=True, encoding="utf-8", stdin=subprocess.DEVNULL)
        self.assertEqual(ended.returncode, code, " ".join(words) + "\n" + ended.stderr)
        return ended.stdout

    def rows(self, file, query):
        with sqlite3.connect(self.here / file) as results:
            results.row_factory = sqlite3.Row
            return [dict(row) for row in results.execute(query)]

    def assert_has(self, old, new):
        self.assertIsNone(missing(old, new))


class Reports(Users):
    def test_a_stored_report_is_what_the_same_run_reports_now(self):
        for report in sorted(self.here.glob("*.report.json")):
            old = json.loads(report.read_text())
            new = json.loads(self.netsplit("run", old["file"], *undo(old["file"]), "--json", code=0 if old["all-as-stated"] else 1))
            # The hash covers no texts now. `verify` knows the old one.
            for name in ("netsplit", "replay", "scenario-hash"):
                self.assertIsInstance(new[name], type(old.pop(name)))
            for told in (old, new):
                told["happened"] = of_one_instant(told["happened"])
            with self.subTest(report.name):
                self.assert_has(old, new)

    def test_a_stored_report_verifies(self):
        for report in sorted(self.here.glob("*.report.json")):
            self.netsplit("verify", report.name, *undo(report.name))

    def test_its_names_are_those_of_the_page(self):
        names = """format netsplit file scenario variant about seed scenario-hash fingerprint replay ending length ended
            all-as-stated points points-of groups network lanes happened marks-not-kept faults expectations counters lost-share
            head-of-line longest-wait configuration-disagreement bytes bill traffic topology-changes latency""".split()
        report = json.loads(self.netsplit("run", "allotments.json", "--json"))
        self.assertEqual([name for name in report if name in names], names)
        self.assertEqual(report["format"], 1)


class Traces(Users):
    def test_the_lines_of_a_stored_trace_come_again(self):
        self.netsplit("run", "allotments.json", "--trace", "now.jsonl", "--quiet")
        now = [json.loads(line) for line in (self.here / "now.jsonl").read_text().splitlines()]
        old = [json.loads(line) for line in (self.here / "allotments.some.jsonl").read_text().splitlines()]
        self.assertGreater(len(old), 60)
        self.assert_has(old, now)

    def test_why_is_a_walk_from_cause_to_cause(self):
        self.netsplit("run", "allotments.json", "--trace", "now.jsonl", "--quiet")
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

    def assert_same_runs(self, file, before):
        """The last six runs are of arena/3-2, whose events have been corrected. Their verdicts stay, and undo() restores the rest."""
        verdicts = lambda rows: [list(row.values())[:5] for row in rows]
        now = self.rows(file, self.SAME)
        self.assertEqual(now[:6], before[:6])
        self.assertEqual(verdicts(now), verdicts(before))
        self.netsplit("batch", "arena-3-2.json", *undo("arena-3-2.json"), "--seeds", "1..6", "-o", "undone.sqlite", "-q")
        self.assertEqual([{**row, "id": row["id"] + 6} for row in self.rows("undone.sqlite", self.SAME)], before[6:])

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

    def test_a_stored_batch_that_was_ended_early_goes_on(self):
        before = self.rows("results.sqlite", self.SAME)
        with sqlite3.connect(self.here / "results.sqlite") as results:
            for table in ("value", "verdict", "sample", "failure"):
                results.execute(f"DELETE FROM {table} WHERE run >= 4")
            results.execute("DELETE FROM run WHERE id >= 4")
        results.close()
        self.netsplit("batch", "results.sqlite", "-q")
        self.assert_same_runs("results.sqlite", before)

    def test_a_stored_results_file_alone_is_run_again(self):
        shutil.rmtree(self.here / "scenarios")
        self.netsplit("batch", "results.sqlite", "-o", "again.sqlite", "-q")
        self.assert_same_runs("again.sqlite", self.rows("results.sqlite", self.SAME))


class Help(Users):
    def test_every_flag_that_help_named_is_still_taken(self):
        """With a flag behind it that never was: the complaint is about the first one that is not known."""
        taken = 0
        for page in (self.here / "help.txt").read_text(encoding="utf-8").split("=== ")[1:]:
            verb = page.split("\n", 1)[0]
            flags = re.findall(r"^  (-\w|  )[, ] (--[a-z-]+)(?: (\S+))?(?:  |$)", page, re.MULTILINE)
            for letter, name, value in flags:
                for flag in {letter.strip(), name} - {"", "-h", "--help"}:
                    with self.subTest(verb=verb, flag=flag):
                        words = [verb, flag, *([{"--lang": "en", "--color": "never"}.get(flag, "1")] if value else []), "--never-was"]
                        ended = subprocess.run([NETSPLIT, *words], cwd=self.here, capture_output=True, encoding="utf-8")
                        self.assertEqual(ended.returncode, 2)
                        self.assertIn("--never-was", ended.stderr)
                        taken += 1
            if verb:
                self.netsplit(verb, "--help")
                self.netsplit(verb, "-h")
        self.assertGreater(taken, 100)


class Stored(Users):
    def test_scenarios_still_say_the_same(self):
        for name, hash_ in json.loads((self.here / "hashes.json").read_text()).items():
            self.netsplit("verify", name, "--fingerprint", hash_["fingerprint"], *(undo(name) or ["--scenario-hash", hash_["scenario-hash"]]))

    def test_a_hunts_finding_still_breaks(self):
        self.assertIn("two-clusters", self.netsplit("run", "finding.json", code=1))

    def test_a_golden_table_is_still_true(self):
        """A table has no place for settings, so the rows of corrected results are repeated one by one."""
        rows = (self.here / "golden-table.tsv").read_text().splitlines(keepends=True)
        (self.here / "unchanged.tsv").write_text("".join(row for row in rows if not undo(row)))
        self.netsplit("verify", "--golden", "unchanged.tsv")
        for file, _, seed, fingerprint, events, hash_ in (row.split() for row in rows if undo(row)):
            undone = json.loads(self.netsplit("run", file, "--seed", seed, *undo(file), "--json"))
            self.assertEqual((undone["fingerprint"].replace(" ", ""), undone["counters"]["events"]), (fingerprint, int(events)))
            today = json.loads(self.netsplit("run", file, "--seed", seed, "--json"))
            self.netsplit("verify", file, "--seed", seed, "--fingerprint", today["fingerprint"], "--scenario-hash", hash_)

    def test_the_plan_of_a_comparison_gives_its_table_again(self):
        self.netsplit("compare", "--plan", "comparison/plan.json", "--out", "now", "-q")
        old, now = (list(csv.DictReader((self.here / folder / "table.csv").read_text(encoding="utf-8").splitlines())) for folder in ("comparison", "now"))
        self.assertTrue(old)
        for row in old:
            for name in ("half_width", "best", "worst"):  # What is concluded from the values may be concluded better.
                self.assertIn(name, now[0])
                del row[name]
        self.assert_has(old, now)

    def test_verdicts_are_there_for_a_ci(self):
        self.netsplit("check", "two-halves.json", "--junit", "now.xml")
        old, now = (xml.etree.ElementTree.parse(self.here / file).getroot() for file in ("check.xml", "now.xml"))
        shape = lambda root: [(part.tag, part.get("name")) for part in root.iter()]
        self.assertEqual(shape(now), shape(old))


if __name__ == "__main__":
    NETSPLIT = os.path.abspath(sys.argv.pop(1))
    unittest.main()
