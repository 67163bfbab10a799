#!/usr/bin/env python3
"""Gives each reader its sample in several encodings, whole and damaged. The result must be the clean one, or the one message.

Usage: encodings_test.py PROGRAM. NETSPLIT_SEED chooses the places of the damage.
"""

import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = str(Path(sys.argv.pop(1)).resolve())
SEED = int(os.environ.get("NETSPLIT_SEED", "1"))
MESSAGE = "this is not text in UTF-8"
ENCODINGS = ["utf-8", "utf-16-le", "utf-16-be"]
GML = 'graph [\n node [ id 0 label "Logroño" ]\n node [ id 1 label "b" ]\n edge [ source 0 target 1 ]\n]\n'
GRAPHML = '<graphml><graph edgedefault="undirected">\n<node id="Logroño"/><node id="b"/>\n<edge source="Logroño" target="b"/>\n</graph></graphml>\n'
ON_GRAPH = """{"on-purpose": ["ambiguous-topology"], "length": "2s", "nodes": {"n": {"count": 2, "stack": ["heartbeat"]}},
 "network": {"delay": "5ms", "topology": {"graphml": "%s"}}}\n"""
SMALL = '{"name": "año", "length": "2s",\n "nodes": {"n": {"count": 2, "stack": ["heartbeat"]}}}\n'
FILES = {
    "small.json": SMALL,
    "plan.json": '{"scenarios": ["small.json"],\n "seeds": "1..2"}\n',
    "ring.gml": GML,
    "gml.json": ON_GRAPH % "ring.gml",
    "ring.graphml": GRAPHML,
    "graphml.json": ON_GRAPH % "ring.graphml",
    "application.conf": '# año\ninclude "more.conf"\n',
    "more.conf": '# año\npekko.cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"\n'
    "pekko.cluster.split-brain-resolver.active-strategy = keep-oldest\n",
    "vm.args": "# año\n-kernel net_ticktime 20\n",
}
GRADE = "grade class/answers --key class/key.json -o marks"
# The sample, and the command that reads it.
READERS = [
    ("small.json", "run small.json -q"),
    ("small.json", "compare small.json --seeds 1 -q --json"),
    ("plan.json", "compare --plan plan.json -q --json"),
    ("report.json", "verify report.json"),
    ("golden.tsv", "verify --golden golden.tsv"),
    ("ring.gml", "run gml.json"),
    ("ring.graphml", "run graphml.json"),
    ("members/a.json", "decide --all members/a.json"),
    ("application.conf", "decide --config application.conf members/a.json"),
    ("more.conf", "decide --config application.conf members/a.json"),
    ("vm.args", "review vm.args --nodes 2 -q"),
    ("night/cart-0.log", "decide --all night/cart-0.log"),
    ("conformance/shards.json", "conform conformance/shards.json"),
    ("class/course.json", "course class --check"),
    ("class/students.txt", "assign class --lessons 1 --students class/students.txt --secret s -o week"),
    ("class/answers/02-bruno-munoz.csv", GRADE),
    ("class/answers/02-bruno-munoz.csv", "course class --collect class/answers"),
    ("class/key.json", GRADE),
]


def observed(result):
    return re.findall(r'"kind": "[\w-]+"', result[1])


class Readers(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "docs/examples", self.home, dirs_exist_ok=True)
        for name, text in FILES.items():
            (self.home / name).write_text(text, encoding="utf-8")
        (self.home / "scenarios").mkdir()
        (self.home / "scenarios/small.json").write_text(SMALL, encoding="utf-8")
        self.netsplit("verify --golden golden.tsv --write --seeds 1")
        (self.home / "report.json").write_text(self.netsplit("run small.json --json")[1], encoding="utf-8")

    def netsplit(self, command):
        for folder in "marks", "week":
            shutil.rmtree(self.home / folder, ignore_errors=True)
        environment = {**os.environ, "LC_ALL": "C.UTF-8", "XDG_STATE_HOME": str(self.home / "state")}
        ended = subprocess.run([PROGRAM, *command.split()], cwd=self.home, env=environment, capture_output=True, encoding="utf-8")
        return ended.returncode, re.sub(r" in [\d.]+ m?s\b", "", ended.stdout + ended.stderr)

    def has_message(self, printed):
        return MESSAGE in " ".join(printed.split())

    def test_each_reader_gives_the_clean_result_or_the_message(self):
        draw = random.Random(SEED)
        for name, command in READERS:
            file = self.home / name
            saved = file.read_bytes()
            # Without its line feed, the last byte would be a part of the content.
            text = saved.decode("utf-8-sig").removesuffix("\n") + "\n"
            clean = self.netsplit(command)
            self.assertEqual(clean[0], 1 if command.startswith("review vm.args") else 0, f"{command}\n{clean[1]}")
            for encoding in ENCODINGS:
                whole = ("\ufeff" + text).encode(encoding)
                at = draw.randrange(4, len(whole))
                damaged = {"no last byte": whole[:-1], f"a stray byte at {at}": whole[:at] + b"\xff" + whole[at:]}
                if encoding != "utf-8":
                    damaged["no mark"] = text.encode(encoding)
                for damage, data in {"": whole, **damaged}.items():
                    with self.subTest(command=command, file=name, encoding=encoding, damage=damage, seed=SEED):
                        file.write_bytes(data)
                        result = self.netsplit(command)
                        if not damage or not self.has_message(result[1]):
                            self.assertEqual(result, clean)
            file.write_bytes(saved)

    def test_the_message_names_the_line(self):
        (self.home / "small.json").write_bytes(("\r\n" + SMALL).encode("cp1252"))
        code, printed = self.netsplit("run small.json")
        self.assertEqual(code, 2)
        self.assertIn(f"small.json:2: {MESSAGE}. Save the file as UTF-8", printed)

    def test_a_log_that_changes_its_encoding_gets_the_message(self):
        lines = (self.home / "split/c.log").read_text(encoding="utf-8").splitlines()
        first, rest = "\r\n".join(lines[:10]) + "\r\n", "\r\n".join(lines[10:]) + "\r\n"
        for data in first.encode("utf-16") + rest.encode(), first.encode() + rest.encode("utf-16-le"):
            (self.home / "c.log").write_bytes(data)
            self.assertIn(f"c.log:11: {MESSAGE}", self.netsplit("decide --all c.log")[1])

    def test_a_long_log_in_utf_16_keeps_its_lines(self):
        clean = self.netsplit("replay night --json -q")
        log = self.home / "night/cart-0.log"
        text = log.read_text(encoding="utf-8")
        # The filler is longer than a block, and has an emoji on each border at an even offset.
        log.write_bytes(("\ufeff" + text + " " * (len(text) % 2) + "😀" * 100_000 + ".\n").encode("utf-16-le")[:-1])
        result = self.netsplit("replay night --json -q")
        self.assertGreater(len(observed(clean)), 5)
        self.assertEqual((result[0], observed(result)), (clean[0], observed(clean)))


if __name__ == "__main__":
    unittest.main()
