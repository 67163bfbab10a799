#!/usr/bin/env python3
"""Tests `grade --lab`, and the output of `lab` for autograders. Usage: PROGRAM [TEST]"""
import csv
import io
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree
import zipfile
from pathlib import Path

from mistake import below, solution

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = str(Path(sys.argv.pop(1)).resolve())
HAS_BWRAP = subprocess.run("bwrap --unshare-all --ro-bind / / --dev /dev true", shell=True, capture_output=True).returncode == 0

RIGHT = solution("cart")
SAME_TAGS = RIGHT.replace("{self.me}", "")  # fails stage 1
LOCAL_REMOVALS = RIGHT.replace("self.removed |= removed", "pass")  # fails stage 2
SPLIT = {
    "src/main.py": "from cart_logic import MyCart\nfrom netsplit import run\nopen('notes.txt')\nrun(MyCart)\n",
    "src/cart_logic.py": RIGHT.replace("run(MyCart)", ""),
    "src/notes.txt": "notes",
    "src/netsplit.py": "raise SystemExit('an old copy')",
    ".venv/bin/my_cart.py": "raise SystemExit",
    "report.pdf": "%PDF\0",
}


def zipped(files):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def rows_of(path):
    with open(path, encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


class Case(unittest.TestCase):
    def setUp(self):
        """The lab `short` has the first two stages of the cart, with 2 and 3 points."""
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "sim/programs/labs/cart", self.home / "short")
        lab = json.loads((self.home / "short/lab.json").read_text())
        lab["stages"] = [
            {**stage, "runs": 1, "cases": stage["cases"][:1], "points": n} for n, stage in enumerate(lab["stages"][:2], 2)
        ]
        self.write({"short/lab.json": json.dumps(lab)})

    def write(self, files, folder="."):
        for name, content in files.items():
            path = self.home / folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content.encode() if isinstance(content, str) else content)

    def netsplit(self, *words, code=0):
        environment = {**os.environ, "NETSPLIT_HOME": str(ROOT), "LC_ALL": "C.UTF-8"}
        done = subprocess.run([PROGRAM, *map(str, words)], cwd=self.home, env=environment, text=True, capture_output=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done


class Folders(Case):
    def grade(self, place, *flags):
        done = self.netsplit("grade", place, "--lab", "short", *flags, *([] if HAS_BWRAP else ["--no-sandbox"]))
        self.printed, self.progress = " ".join(done.stdout.split()), done.stderr
        return {row["name"]: row["points"] for row in rows_of(self.home / "in-marks/marks.csv")}

    def test_thirty_programs_are_marked_with_one_command(self):
        files = {f"student-{n}.py": [RIGHT, SAME_TAGS, LOCAL_REMOVALS][n % 3] for n in range(17)}
        expected = {f"student-{n}": "502"[n % 3] for n in range(17)}
        for name, content, points in (
            ("empty.py", " \n", ""),
            ("gopher.go", "package main", ""),
            ("broken.py", "def (", "0"),
            ("ana.py", RIGHT, "5"),
            ("ana (1).py", LOCAL_REMOVALS, "2"),
            ("=Muñoz.PY", ("# Muñoz\n" + RIGHT).replace("\n", "\r\n").encode("utf-16"), "5"),
            ("alchemist.exs", solution("cart", extension="exs"), "5"),
            ("misnamed.py", RIGHT.replace('"my-cart"', '"cart"'), ""),
            ("packed.zip", zipped(SPLIT), "5"),
            # Its handler never returns, so the command takes long enough to print its progress.
            ("endless.py", RIGHT.replace("self.count += 1", "while True: pass"), "0"),
        ):
            files[name] = content
            expected[("'" if name[0] == "=" else "") + Path(name).stem] = points
        self.write(files, "in")
        self.write(SPLIT, "in/team 1")
        self.write({"my_cart.py": LOCAL_REMOVALS, "old.py": RIGHT}, "in/team 2")
        self.write({"first.py": LOCAL_REMOVALS, "second.py": RIGHT}, "in/team 3")
        expected.update({"team 1": "5", "team 2": "2", "team 3": ""})

        self.assertEqual((self.grade("in"), len(expected)), (expected, 30))
        self.assertRegex(self.progress, r"Marked \d+ of 30 programs")
        for remark in '"empty.py" is empty', 'has only "gopher.go"', '"ana (1).py" has the same name', "SyntaxError":
            self.assertIn(remark, self.printed)
        feedback = {file.name: file.read_text() for file in (self.home / "in-marks/feedback").iterdir()}
        self.assertIn("should not show tea", feedback["student-2.txt"])
        self.assertIsNone(json.loads(feedback["empty.result.json"])["points"])
        seed = (self.home / "in-marks/seed.txt").read_text()
        self.assertNotIn(seed[:10], "".join(feedback.values()))
        self.grade("in", "--student", "student 2")
        self.assertIn("student-2: 2 of 5 points", self.printed)
        self.assertEqual((self.home / "in-marks/feedback/student-2.txt").read_text(), feedback["student-2.txt"])

    def test_the_downloads_of_canvas_and_blackboard_give_one_row_for_each_student(self):
        attempt = "Lab 1_aruiz_attempt_2027-01-03-10-00-00"
        files = {
            "kimjo_LATE_1236_99004_main.py": SPLIT["src/main.py"],
            "kimjo_LATE_1236_99005_cart_logic-1.py": SPLIT["src/cart_logic.py"],
            "kimjo_LATE_1236_99006_notes.txt": "",
            attempt + ".txt": "Name: Ana Ruiz",
            attempt + "_cart.py": LOCAL_REMOVALS,
            attempt + "_copy.zip": zipped({"cart.py": LOCAL_REMOVALS}),
            "Mu_oz.zip": zipped(SPLIT)[:-50],
            "Thumbs.db": "",
        }
        # Windows writes the names in its own code page.
        self.write({"in.zip": zipped({"in/" + name: text for name, text in files.items()}).replace(b"Mu_oz", b"Mu\xa4oz")})
        self.assertEqual(self.grade("in.zip"), {"aruiz": "2", "kimjo 1236": "5", "Muñoz": ""})
        self.assertIn('"Muñoz.zip" is damaged', self.printed)

    def test_the_skeletons_name_decides_only_among_whole_programs_at_the_top(self):
        main = "from my_cart import MyCart\nfrom netsplit import run\nrun(MyCart)\n"
        self.write({"my_cart.py": SPLIT["src/cart_logic.py"], "main.py": main}, "in/ana")
        self.write({"my_cart.py": SPLIT["src/cart_logic.py"], "main.py": main + "("}, "in/bo")
        self.write({"old/my_cart.py": SAME_TAGS, "final.py": RIGHT}, "in/eva")
        self.assertEqual(self.grade("in"), {"ana": "5", "bo": "0", "eva": ""})
        self.assertRegex(self.printed, "main.py: .*SyntaxError")

    def test_a_store_is_marked_on_its_students_raft_in_any_language(self):
        shutil.rmtree(self.home / "short")
        shutil.copytree(ROOT / "sim/programs/labs/store", self.home / "short")
        lab = json.loads((self.home / "short/lab.json").read_text())
        lab["stages"] = [{**lab["stages"][n], "runs": 1, "cases": [], "points": points} for n, points in ((0, 2), (-1, 3))]
        store, raft = solution("store", extension="java"), solution("raft", extension="java")
        # The classes are read-only when the program runs.
        writes = 'if (new java.io.File("/classes/new").mkdir()) return; Netsplit.run('
        self.write(
            {
                "short/lab.json": json.dumps(lab),
                "in/alone.py": solution("store"),
                "in/typo.java": store.replace("propose(get);", "propose(got);"),
            }
        )
        self.write({"a.py": solution("store"), "b.py": below("store")}, "in/python")
        self.write({"src/MyStore.java": store.replace("Netsplit.run(", writes), "src/MyRaft.java": raft}, "in/java")
        self.write({"my_store.py": solution("store"), "MyRaft.java": raft + "}"}, "in/broken raft")
        self.assertEqual(self.grade("in"), {"alone": "2", "typo": "0", "python": "5", "java": "5", "broken raft": "2"})
        feedback = {file.name: file.read_text() for file in (self.home / "in-marks/feedback").iterdir()}
        self.assertRegex(feedback["typo.result.json"], r"typo\.java:\d+: cannot find symbol.*variable got")
        self.assertRegex(feedback["typo.errors.txt"], r"cannot find symbol\n.*propose\(got\);\n +\^\n")
        self.assertIn("needs your program my-raft", feedback["alone.result.json"])
        (broken,) = (text for name, text in feedback.items() if name.startswith("broken") and name.endswith(".result.json"))
        self.assertRegex(broken, r"MyRaft\.java:\d+: ")
        self.assertRegex((self.home / "in-marks/marks.html").read_text(), r"MyRaft\.java:\d+: ")

    def test_a_second_lab_leaves_the_marks_of_the_first(self):
        self.write({"my_cart.py": RIGHT, "my_broadcast.py": "def ("}, "in/ana")
        self.grade("in")
        first = {path: path.read_bytes() for path in (self.home / "in-marks").rglob("*") if path.is_file()}
        self.netsplit("grade", "in", "--lab", "broadcast", *([] if HAS_BWRAP else ["--no-sandbox"]))
        self.assertEqual({path: path.read_bytes() for path in first}, first)
        tables = sorted(self.home.glob("**/marks.csv"))
        self.assertEqual([path.stat().st_mode & 0o777 for path in tables], [0o600] * 2)

    def test_one_repository_serves_the_whole_term(self):
        skeleton = (ROOT / "sim/programs/labs/cart/my_cart.py").read_text()
        others = {"my_broadcast.py": solution("broadcast"), "my_tsae.py": "def ("}
        self.write({**others, "work.py": RIGHT, "my_cart.py": "# Ana\n" + skeleton}, "in/ana")
        self.write({"4-cart/a.py": LOCAL_REMOVALS, "4-cart/old/a.py": SAME_TAGS, "my_cart.py": SAME_TAGS + "#"}, "in/bo")
        self.write({"my_broadcast.py": solution("broadcast"), "my_cart.py": skeleton}, "in/eva")
        self.write({"my_broadcast.py": solution("broadcast")}, "in/li")
        self.write({"work.py": RIGHT + "(", "my_cart.py": skeleton}, "in/max")
        self.write({"backup/cart/my_cart.py": SAME_TAGS, "term/labs/cart/my_cart.py": RIGHT}, "in/gil")
        self.assertEqual(self.grade("in"), {"ana": "5", "bo": "2", "eva": "0", "gil": "", "li": "", "max": "0"})
        self.assertIn('"my_broadcast.py" declares my-broadcast', self.printed)
        self.assertRegex(self.printed, r"max: .*SyntaxError")
        self.assertNotIn("broadcast_solution", self.printed)
        self.assertNotIn("ana: several", self.printed)
        self.assertIn("eva: the only program for this lab is the untouched skeleton", self.printed)

    def test_equal_programs_are_listed_and_keep_their_points(self):
        own = RIGHT.replace("self.count += 1", "self.count += 2")
        renamed = "# By Bo.\n" + own.replace("peer", "other").replace("gossip", "rumour").replace("\n\n", "\n")
        self.write({"ana.py": own, "bo.py": renamed, "eva.py": RIGHT.replace("count", "n"), "li.py": LOCAL_REMOVALS}, "in")
        self.assertEqual(self.grade("in"), {"ana": "5", "bo": "5", "eva": "5", "li": "2"})
        remarks = [row["remarks"] for row in rows_of(self.home / "in-marks/marks.csv")]
        self.assertIn('"ana.py" equals a file of bo. This costs no points', remarks[0])
        self.assertIn('"bo.py" equals a file of ana.', remarks[1])
        self.assertIn("equals the public solution cart_solution.py", remarks[2])
        self.assertEqual(remarks[3], "")
        self.assertRegex(self.printed, r"points, of 5 students 5 \S+ 3 2 \S+ 1")

    def test_the_seed_of_another_version_gets_a_warning(self):
        self.write({"in/ana.py": RIGHT})
        self.grade("in")
        self.assertNotIn("did not draw the seed", self.printed)
        (self.home / "in-marks/seed-version.txt").write_text("0.5.0\n")
        self.grade("in")
        self.assertIn("did not draw the seed", self.printed)
        (self.home / "in-marks/seed-version.txt").unlink()
        self.grade("in")
        self.assertIn("did not draw the seed", self.printed)

    def test_one_late_student_and_an_empty_folder(self):
        self.write({"in.zip": zipped({"ana/" + name: text for name, text in SPLIT.items()})})
        self.assertEqual(self.grade("in.zip"), {"ana": "5"})
        (self.home / "in/bo").mkdir(parents=True)
        self.assertEqual(self.grade("in"), {"bo": ""})

    def worksheet(self, people):
        rows = [f"Participant {number},{name},{group},,10" for number, name, group in people]
        self.write({"sheet.csv": "\n".join(["Identifier,Full name,Group,Grade,Maximum Grade", *rows])})

    def moodle_grades(self):
        return [row["Grade"] for row in rows_of(self.home / "in-marks/moodle.csv")]

    def test_moodles_zip_file_fills_its_worksheet(self):
        files = {
            "Wei Zhang_1_assignsubmission_file/my_cart.py": RIGHT,
            "Wei Zhang_2_assignsubmission_file_/cart.py": LOCAL_REMOVALS,
            "Wei Zhang_2_assignsubmission_onlinetext_/onlinetext.html": "<p>Hello</p>",
            "Ana Ruiz_3_assignsubmission_file_work.zip": zipped({**SPLIT, "../../escape.py": ""}),
            "Al King_4_assignsubmission_file/cart.docx": "PK\0",
        }
        self.write({"in.zip": zipped(files)})
        self.worksheet((n, name, "") for n, name in enumerate(["Wei Zhang", "Wei Zhang", "Ana Ruiz", "Al King", "Eva Gil"], 1))
        self.grade("in.zip", "--moodle", "sheet.csv")
        self.assertEqual(self.moodle_grades(), ["10.00", "4.00", "10.00", "", ""])
        self.assertIn("Eva Gil is in the worksheet, but has no program", self.printed)
        self.assertNotIn("same name", self.printed)

    def test_a_group_gets_one_grade_although_its_number_is_that_of_a_student(self):
        files = {"Red_3_assignsubmission_file/a.py": RIGHT, "Blue_1_assignsubmission_file/a.py": LOCAL_REMOVALS}
        self.write({"in.zip": zipped({"course/" + name: text for name, text in files.items()})})
        self.worksheet([(1, "Ana Ruiz", "Red"), (2, "Al King", "Red"), (3, "Eva Gil", "Blue")])
        self.grade("in.zip", "--moodle", "sheet.csv")
        self.assertEqual(self.moodle_grades(), ["10.00", "10.00", "4.00"])

    def test_a_group_is_found_although_moodle_has_changed_its_name(self):
        self.write(
            {"in.zip": zipped({"NorthSouth_7_assignsubmission_file/a.py": RIGHT, "RD_8_assignsubmission_file/a.py": RIGHT})}
        )
        self.worksheet([(1, "Ana Ruiz", "North/South"), (2, "Al King", "R&D"), (3, "Eva Gil", "R&D")])
        self.grade("in.zip", "--moodle", "sheet.csv")
        self.assertEqual(self.moodle_grades(), ["10.00", "10.00", "10.00"])
        self.worksheet([(1, "Ana Ruiz", "North/South"), (2, "Al King", "NorthSouth")])
        self.grade("in.zip", "--moodle", "sheet.csv")
        self.assertEqual(self.moodle_grades(), ["", ""])

    def test_the_marks_are_no_student_and_a_program_cannot_read_the_seed(self):
        self.write({"ana.py": RIGHT, "spy.py": f"open({str(self.home / 'in/marks/seed.txt')!r})\n" + RIGHT}, "in")
        for _ in range(2):
            self.netsplit("grade", "in", "--lab", "short", "-o", "in/marks", *([] if HAS_BWRAP else ["--no-sandbox"]))
        is_confined = HAS_BWRAP or os.geteuid() == 0
        self.assertEqual([row["points"] for row in rows_of(self.home / "in/marks/marks.csv")], ["5", "0" if is_confined else "5"])


class Autograders(Case):
    def test_json_and_junit_have_each_stage(self):
        self.write({"mine.py": LOCAL_REMOVALS.replace("self.count += 1", 'self.count += 1; print("\\uffff")')})
        result = json.loads(
            self.netsplit("lab", "cart", "--program", "python3 mine.py", "--json", "--junit", "r.xml", code=1).stdout
        )
        self.assertEqual((result["points"], result["max-points"]), (1, 5))
        self.assertEqual([stage["status"] for stage in result["stages"]], ["passed", "failed"] + ["not-run"] * 3)
        self.assertRegex(result["stages"][1]["feedback"], "should not show tea.*Hint")
        self.assertIn("command remove", result["stages"][1]["events"])
        self.assertEqual(list(self.home.glob("*.failure.*")), [])
        cases = ElementTree.parse(self.home / "r.xml").findall(".//testcase")
        self.assertEqual([[part.tag for part in case] for case in cases], [[], ["failure"]] + [["skipped"]] * 3)
        self.assertIn(result["stages"][1]["events"].replace("\uffff", "\ufffd"), cases[1][0].text)
        self.assertIn("\ufffd", cases[1][0].text)
        self.assertEqual({case.get("time") for case in cases}, {"0"})
        self.write({"mine.py": "def ("})
        self.netsplit("lab", "cart", "--program", "python3 mine.py", "--junit", "r.xml", code=2)
        self.assertIn("SyntaxError", ElementTree.parse(self.home / "r.xml").find(".//failure").text)

    def test_the_scripts_for_gradescope_write_its_results(self):
        self.assertIn("has not run on Gradescope", " ".join(self.netsplit("lab", "short", "--gradescope", "made").stdout.split()))
        # A ZIP file may lose the modes of its files.
        top = self.home / "autograder"
        shutil.copytree(self.home / "made", top / "source", copy_function=shutil.copyfile)
        shutil.copy(self.home / "made/run_autograder", top)
        shutil.rmtree(self.home / "short")
        self.home.chmod(0o755)
        bare = {"PATH": "/usr/sbin:/usr/bin:/bin"}
        subprocess.run(["bash", top / "source/setup.sh"], env=bare, check=True)
        spy = f"open({str(top / 'source/seed.txt')!r})\n" + RIGHT
        for files, scores, says in (
            (SPLIT, [2, 3], "Passed 2 of 2"),
            ({"my_cart.py": LOCAL_REMOVALS}, [2, 0], "should not show tea"),
            ({"main.go": "package main"}, [0, 0], "not marked"),
            *([({"my_cart.py": spy}, [0, 0], "PermissionError")] if os.geteuid() == 0 else []),
        ):
            shutil.rmtree(top / "submission", ignore_errors=True)
            self.write(files, "autograder/submission")
            subprocess.run([top / "run_autograder"], env=bare, check=True, capture_output=True)
            results = json.loads((top / "results/results.json").read_text())
            self.assertEqual([(test["score"], test["max_score"]) for test in results["tests"]], list(zip(scores, [2, 3])))
            self.assertEqual(results["score"], sum(scores))
            self.assertIn(says, json.dumps(results))
            self.assertEqual((results["output_format"], results["test_output_format"]), ("text", "text"))
        self.write({"my_cart.py": "import time\ntime.sleep(5)\n" + RIGHT}, "autograder/submission")
        subprocess.run([top / "run_autograder"], env={**bare, "NETSPLIT_GRADER_SECONDS": "1"}, check=True, capture_output=True)
        self.assertIn("did not finish within 1 s", json.loads((top / "results/results.json").read_text())["output"])

    def test_an_autograder_has_the_files_that_a_check_imports(self):
        self.netsplit("lab", "snapshots", "--gradescope", "made")
        self.assertIn("class RaftCheck", (self.home / "made/netsplit-lab/raft_check.py").read_text())

    def test_an_autograder_replaces_only_an_earlier_one_and_keeps_its_seed(self):
        self.assertIn("has other files", self.netsplit("lab", "cart", "--gradescope", "short", code=2).stderr)
        seeds = set()
        for _ in range(2):
            self.netsplit("lab", "cart", "--gradescope", "made")
            seeds.add((self.home / "made/seed.txt").read_text())
        self.assertEqual(len(seeds), 1)


unittest.main()
