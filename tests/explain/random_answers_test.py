"""Holds the answers of `why` against the runs of random scenarios. Usage: PROGRAM SEEDS [FAMILY…]"""

import collections
import copy
import json
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = str(ROOT / "tests/storms"), str(ROOT / "tests/support")
import generate  # noqa: E402
from seeds import seeds  # noqa: E402

PROGRAM = str(Path(sys.argv[1]).resolve())
SEEDS, FAMILIES = seeds(int(sys.argv[2])), sys.argv[3:] or list(generate.FAMILIES)


def refusal_names():
    """The marks that withhold a state, by the sources. To take a role from the others is no refusal."""
    refuses = collections.defaultdict(list)
    for source in (ROOT / "sim/protocols").glob("*/*.hpp"):
        for struct in re.findall(r"(?ms)^struct \w+ \{.*?^\};", source.read_text()):
            name, withheld = re.search(r'\bname = "([^"]+)"', struct), re.search(r'\bwithholds =\s+"([^"]+)"', struct)
            if name and "Text says" in struct:
                entries = withheld[1].split(", ") if withheld else []
                refuses[name[1]].append(any(not entry.startswith("others.") for entry in entries))
    return {name for name, declarations in refuses.items() if all(declarations)}


REFUSALS = refusal_names()


def marks_of(subject):
    return set(subject.removeprefix("marks:").split(",")) if subject and subject.startswith("marks:") else set()


def three_times_as_long(scenario):
    """Stretches all that follows the first fault. Commands keep their pace."""
    longer = copy.deepcopy(scenario)
    first = min(float(step["at"][:-1]) for step in longer["timeline"] if "do" not in step or "name" in step)

    def move(owner, key):
        if re.fullmatch(r"[\d.]+s", str(owner.get(key))) and float(owner[key][:-1]) >= first:
            owner[key] = f"{first + 3 * (float(owner[key][:-1]) - first):.3f}s"

    move(longer, "length")
    for step in longer["timeline"]:
        move(step, "at")
        if "for" in step:
            step["for"] = f"{3 * float(step['for'][:-1]):.3f}s"
    for expectation in longer["expect"]:
        for key in "at", "by", "from":
            move(expectation, key)
    return longer


class Answers(unittest.TestCase):
    def setUp(self):
        self.file = Path(self.enterContext(tempfile.TemporaryDirectory())) / "s.json"
        self.seen = collections.Counter()

    def netsplit(self, verb, scenario, *words):
        self.file.write_text(json.dumps(scenario))
        done = subprocess.run([PROGRAM, verb, self.file, *map(str, words), "--json"], capture_output=True, text=True)
        self.assertIn(done.returncode, [0, 1], f"{verb} {words}: {done.stderr}")
        return json.loads(done.stdout)

    def check_refusals(self, answer, expectation, happened):
        listed = set().union(*(marks_of(step["subject"]) for step in answer["answer"]["steps"]))
        is_counted = any(line["kind"] == "omitted" for line in answer["lines"])
        in_details = {line["t"] for line in answer["lines"] if line["kind"] == "event" and is_counted}
        failure = min(expectation["decided"], answer["answer"]["steps"][-1]["t"] if listed else expectation["decided"])
        for line in [line for line in happened if line["name"] in REFUSALS and line["until"] <= failure]:
            for node in [node for node in line["nodes"] if re.search(rf"\b{node}\.", expectation["claim"])]:
                kind = [other for other in happened if other["name"] == line["name"] and node in other["nodes"]]
                is_shown = any(marks_of(one["subject"]) & listed for one in kind) or any(
                    one["t"] <= time <= one["until"] for one in kind for time in in_details
                )
                self.assertTrue(is_shown, line["says"]["en"])
                self.seen["refusals"] += 1

    def check_lines(self, answer, happened):
        steps = answer["answer"]["steps"]
        self.assertLessEqual(len(steps), 10)
        self.assertEqual([step["t"] for step in steps], sorted(step["t"] for step in steps))
        highlighted = [step["text"] for step in steps if step["highlighted"]]
        self.assertIn(answer["answer"]["sentence"], highlighted or [None])
        recorded = set().union(*(marks_of(line["subject"]) for line in happened))
        if decisions := set().union(*(marks_of(step["subject"]) for step in steps)):
            self.assertLessEqual(decisions, recorded)
            self.assertEqual([line for line in answer["lines"] if line["text"]["en"].startswith("Gap")], [])
            self.seen["lists"] += 1

    def check_remedies(self, answer, scenario, number):
        texts = [line["text"]["en"] for line in answer["lines"]]
        printed = [found[1] or found[2] for text in texts if (found := re.match(r"With (--set .*), it holds|  (--set .*)", text))]
        self.assertEqual(len(printed), sum(run["outcome"] == "held" for run in answer["reruns"] if "set" in run))
        for flags in printed:
            for file in scenario, three_times_as_long(scenario):
                verdict = self.netsplit("run", file, "-q", *shlex.split(flags))["expectations"][number - 1]["verdict"]
                self.assertEqual(verdict, "held", f"{flags}, length {file['length']}")
            self.seen["remedies"] += 1

    def test_answers_agree_with_their_runs(self):
        for family in FAMILIES:
            for seed in SEEDS:
                scenario = generate.probes(family, seed)
                report = self.netsplit("run", scenario, "--details")
                failed = [one for one in report["expectations"] if one["verdict"] == "failed"]
                failed.sort(key=lambda one: not re.search(r"\b[a-z]+\d+\.", one["claim"]))
                for expectation in failed[:2]:
                    with self.subTest(f"tests/storms/generate.py probes {family} {seed}, expectation {expectation['number']}"):
                        answer = self.netsplit("why", scenario, expectation["number"])
                        self.check_lines(answer, report["happened"])
                        self.check_refusals(answer, expectation, report["happened"])
                        self.check_remedies(answer, scenario, expectation["number"])
        print(dict(self.seen))
        for kind in ("lists", "refusals", "remedies") if len(sys.argv) == 3 else ():
            self.assertGreater(self.seen[kind], 0, kind)


unittest.main(argv=sys.argv[:1])
