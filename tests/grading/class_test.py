#!/usr/bin/env python3
"""A scripted class hands in its files. The expected points follow from docs/teaching/grade.md. Usage: PROGRAM [TEST]"""
import csv
import json
import math
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest
import unittest.mock
import zipfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = str(Path(sys.argv.pop(1)).resolve())
COURSE = str(ROOT / "docs/examples/class")


def rows_of(path):
    with open(path, encoding="utf-8-sig", newline="") as file:
        return list(csv.reader(file))


def save(path, rows, encoding="utf-8-sig", delimiter=","):
    with open(path, "w", encoding=encoding, newline="") as file:
        csv.writer(file, delimiter=delimiter).writerows(rows)


class Assignment(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def netsplit(self, *words, typed="", student=0, code=0):
        environment = {
            **os.environ,
            "XDG_STATE_HOME": str(self.home / f"state{student}"),
            "LC_ALL": "C.UTF-8",
            "NETSPLIT_HOME": str(ROOT),
        }
        done = subprocess.run(
            [PROGRAM, *map(str, words)], input=typed, cwd=self.home, env=environment, text=True, capture_output=True
        )
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join((done.stdout + done.stderr).split())

    def assign(self, lessons, names):
        self.names = names
        head = ["Identificador", "Nombre completo", "Calificación", "Calificación máxima", "Última modificación (calificación)"]
        rows = [[f"Participante{700 + i}", name, "", "10,00", "-", ""] for i, name in enumerate(names)]
        save(self.home / "class.csv", [head + ["Comentarios de retroalimentación"], *rows])
        self.netsplit("assign", COURSE, "--lessons", lessons, "--students", "class.csv", "-o", ".", "--secret", "test")
        self.sheets = sorted((self.home / "sheets").iterdir())

    def hand_in(self, student, typed, name="answers.csv", language="en"):
        file = self.home / "answers" / f"{self.names[student]}_{700 + student}_assignsubmission_file" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        self.netsplit(
            "course",
            COURSE,
            "--assignment",
            self.sheets[student],
            "--answers",
            file,
            "--lang",
            language,
            typed=typed,
            student=student,
        )
        return file

    def points(self):
        return [float(row[2]) for row in rows_of(self.home / "marks.csv")[1:]]


class Forty(Assignment):
    def answers(self, student, longer=0, later=0):
        pause = float(re.search(r"pauses for ([\d.]+)", self.sheets[student].read_text())[1])
        key = json.loads((self.home / "key.json").read_text())["students"][student]
        node, at = [setting.split("=")[1] for setting in key["versions"][1]["set"][-2:]]
        return f"{'abcdefgh'[math.ceil(pause) - 1 + longer]}\n{node}\n1\n{int(at[:-1]) + later}\n"

    def test_mistakes_cost_only_their_own_points(self):
        self.assign("1..2", ["=Ana <i>", "José Muñoz", "José Muñoz"] + [f"Student {n}" for n in range(3, 40)])
        for student in range(40):
            self.netsplit("course", COURSE, "1", typed="2\n" if student == 3 else "2\n50\n", student=student)
            self.assertNotRegex(self.sheets[student].read_text(), "timeline|seed")
        files = [self.hand_in(student, self.answers(student)) for student in range(40)]
        expected = [7.0] * 40
        expected[3] = 6.5
        for student, points, mistake in (2, 5, {"longer": 1}), (4, 4, {"longer": -1}), (5, 6, {"later": 3}), (6, 7, {"later": 2}):
            self.hand_in(student, self.answers(student, **mistake))
            expected[student] = points
        save(files[4], [[*row[:5], "right" if i else row[5], *row[6:]] for i, row in enumerate(rows_of(files[4]))])
        save(files[1], rows_of(files[1]), "utf-16", ";")
        files[7].rename(self.home / "answers/final version.txt")
        self.hand_in(8, self.answers(8, longer=-1), "answers (1).csv")
        save(files[9], rows_of(files[9])[:-2])
        files[10].write_text("")
        save(files[15], [[line] for line in files[15].read_text("utf-8-sig").splitlines()], delimiter=";")
        save(
            files[16].with_name("answers (1).csv"),
            [[*row[:4], "" if i else row[4], *row[5:]] for i, row in enumerate(rows_of(files[16]))],
        )
        shutil.copy(files[12], files[11])
        files[13].unlink()
        self.hand_in(14, "", language="es")
        for student, points in (8, 4), (9, 5), (10, 0), (11, 0), (13, 0):
            expected[student] = points

        printed = self.netsplit("grade", "answers", "--moodle", "class.csv")
        self.assertEqual(self.points(), expected)
        self.assertEqual(re.findall(r"- student (\d+),", printed), ["9", "11", "12", "14"])
        worksheet = rows_of(self.home / "moodle.csv")
        self.assertEqual([row[2] for row in worksheet[1:]], [f"{points / 7 * 10:.2f}" if points else "" for points in expected])
        listed = rows_of(self.home / "class.csv")
        listed[1][1] = "'=Ana <i>"
        self.assertEqual([row[:2] + row[3:5] for row in worksheet], [row[:2] + row[3:5] for row in listed])
        self.assertEqual(rows_of(self.home / "marks.csv")[1][1], "'=Ana <i>")
        self.assertNotIn("Ana <i>", (self.home / "marks.html").read_text())

    def test_a_table_in_another_encoding_leaves_only_its_student_unmarked(self):
        shutil.copytree(Path(COURSE) / "answers", self.home / "answers")
        grade = ["grade", "answers", "--key", f"{COURSE}/key.json", "-o", "."]
        self.netsplit(*grade)
        clean = rows_of(self.home / "marks.csv")
        bruno = self.home / "answers/02-bruno-munoz.csv"
        # The file's name does not show its owner.
        bruno.with_name("final.csv").write_bytes(bruno.read_text("utf-8-sig").encode("cp1252"))
        bruno.unlink()
        (self.home / "answers/Ana Ruiz.pdf").write_bytes(b"%PDF\x00\xff")
        self.assertIn("this is not text in UTF-8", " ".join(self.netsplit(*grade).split()))
        column = clean[0].index("points")
        totals = [row[column] for row in rows_of(self.home / "marks.csv")[1:]]
        self.assertEqual(totals, [clean[1][column], "", clean[3][column]])

    def test_a_grade_of_the_teacher_stays(self):
        self.assign("1..2", ["Ana"])
        self.hand_in(0, self.answers(0))
        rows = rows_of(self.home / "class.csv")
        rows[1][2] = "9,50"
        save(self.home / "class.csv", rows)
        self.assertIn("already has another grade", self.netsplit("grade", "answers", "--moodle", "class.csv"))
        self.assertEqual(rows_of(self.home / "moodle.csv"), rows)

    def test_only_names_get_from_a_list_into_the_sheets(self):
        assign = ("assign", COURSE, "--lessons", "1", "--students", "list.csv", "-o", ".")
        (self.home / "list.csv").write_text("12345678Z;Ruiz Gil, Ana\n")
        self.assertIn("--name-column", self.netsplit(*assign, code=2))
        (self.home / "list.csv").write_text("Grupo A, 2027\nDNI;Apellido1;Apellido2;Nombre\n12345678Z;Ruiz;Gil;Ana\n")
        self.netsplit(*assign)
        self.assertEqual(os.listdir(self.home / "sheets"), ["01-ana-ruiz-gil.json"])

    def test_a_hand_in_keeps_its_answers_on_a_second_computer(self):
        self.assign("1..2", ["Ana"])
        file = self.hand_in(0, self.answers(0))
        filled = rows_of(file)
        self.assertIn("it crashed", [row[4] for row in filled])
        self.netsplit("course", COURSE, "--assignment", self.sheets[0], "--answers", file, student=1)
        self.assertEqual([row[4] for row in rows_of(file)], [row[4] for row in filled])

    def test_only_the_teacher_can_read_the_key_and_the_marks(self):
        self.addCleanup(os.umask, os.umask(0o022))
        self.assign("1..2", ["Ana"])
        self.hand_in(0, self.answers(0))
        self.netsplit("grade", "answers")
        self.assertEqual([(self.home / name).stat().st_mode & 0o777 for name in ("key.json", "marks.csv")], [0o600] * 2)

    def test_edited_marks_are_replaced_only_by_force(self):
        self.assign("1..2", ["Ana"])
        self.hand_in(0, self.answers(0))
        self.netsplit("grade", "answers")
        self.netsplit("grade", "answers")
        edited = (self.home / "marks.csv").read_bytes() + b"after appeal"
        (self.home / "marks.csv").write_bytes(edited)
        self.assertIn("was edited", self.netsplit("grade", "answers", code=2))
        self.assertEqual((self.home / "marks.csv").read_bytes(), edited)
        self.netsplit("grade", "answers", "--force")

    def test_an_edited_worksheet_is_replaced_only_by_force(self):
        self.assign("1..2", ["Ana"])
        self.hand_in(0, self.answers(0))
        grade = ("grade", "answers", "--moodle", "class.csv")
        self.netsplit(*grade)
        self.netsplit(*grade)
        rows = rows_of(self.home / "moodle.csv")
        rows[1][2] = "9,50"
        save(self.home / "moodle.csv", rows)
        self.assertIn("was edited", self.netsplit(*grade, code=2))
        self.assertEqual(rows_of(self.home / "moodle.csv"), rows)
        self.netsplit(*grade, "--force")
        self.assertNotEqual(rows_of(self.home / "moodle.csv"), rows)

    def test_a_late_student_changes_no_other_sheet(self):
        self.assign("1", ["Ana"])
        before = self.sheets[0].read_text()
        self.assign("1", ["Ana", "Bruno"])
        self.assertEqual((len(self.sheets), self.sheets[0].read_text()), (2, before))
        refusal = self.netsplit("assign", COURSE, "--lessons", "2", "--students", "class.csv", "-o", ".", code=2)
        self.assertIn("key of another assignment", refusal)


class Identity(Assignment):
    def deal(self, text, code=0, course=COURSE, lessons="1"):
        (self.home / "list.csv").write_text(text)
        return self.netsplit(
            "assign", course, "--lessons", lessons, "--students", "list.csv", "-o", ".", "--secret", "x", code=code
        )

    def test_similar_names_are_two_people_and_a_repetition_changes_nothing(self):
        self.deal("María García López\nLuis Peña\n")
        self.assertIn("2 new sheets", self.deal("María García López\nLuis Peña\nMaría López García\nLuis Pena\n"))
        key = (self.home / "key.json").read_text()
        self.deal("Pena, Luis\nMARÍA  LÓPEZ GARCÍA\nMaría García López\nLuis Pen\u0303a\n")
        self.assertEqual((self.home / "key.json").read_text(), key)

    def test_a_number_tells_namesakes_apart(self):
        first = "Identifier,Full name\nParticipant 1,Wei Zhang\n"
        self.deal(first)
        for expected in "1 new sheet", "0 new sheets":
            self.assertIn(expected, self.deal(first + "Participant 2,Wei Zhang\n"))
        self.assertIn("Wei Zhang (#2)", (self.home / "sheets/02-wei-zhang.json").read_text())
        self.assertIn("correct the name in key.json", self.deal(first.replace("Zhang", "Li"), code=2))

    def test_namesakes_may_swap_their_sheets_and_both_are_counted(self):
        self.assign("1", ["Wei Zhang", "Wei Zhang"])
        self.sheets.reverse()
        for student in 0, 1:
            self.netsplit("course", COURSE, "1", typed="2\n50\n", student=student)
            pause = float(re.search(r"pauses for ([\d.]+)", self.sheets[student].read_text())[1])
            file = self.hand_in(student, "abcdefgh"[math.ceil(pause) - 1] + "\n")
            file.write_text(re.sub(r" \(#.\)", "", file.read_text()))
        self.assertIn("with the same name", self.netsplit("grade", "answers"))
        self.assertEqual(self.points(), [4, 4])
        self.assertIn("of 2 right", self.netsplit("course", COURSE, "--collect", "answers"))
        shutil.copy(file, str(file).replace("_701_", "_700_"))
        self.netsplit("grade", "answers")
        self.assertEqual(self.points(), [4, 0])

    def test_a_grade_goes_only_to_its_own_row(self):
        self.names = ["Ana García López", "Ana López García", "Eva Ruiz Gil"]
        self.deal("\n".join(self.names))
        self.sheets = sorted((self.home / "sheets").iterdir())
        for student, typed in enumerate(["2\n50\n", "2\n\n", "2\n50\n"]):
            self.netsplit("course", COURSE, "1", typed=typed, student=student)
            self.hand_in(student, "")
        listed = ["Ana López García", "García López, Ana", "Eva Gil Ruiz"]
        rows = [[f"Participant {i}", name, "Submitted - 2 hours late", "", "4"] for i, name in enumerate(listed)]
        save(self.home / "class.csv", [["Identifier", "Full name", "Status", "Grade", "Maximum Grade"], *rows])
        self.assertIn("handed in late", self.netsplit("grade", "answers", "--moodle", "class.csv"))
        self.assertEqual([row[3] for row in rows_of(self.home / "moodle.csv")[1:]], ["0.50", "1.00", ""])

    def test_a_zip_file_is_read_in_memory_and_within_limits(self):
        self.assign("1", ["José Muñoz"])
        self.netsplit("course", COURSE, "1", typed="2\n50\n")
        file = self.hand_in(0, "")
        with zipfile.ZipFile(self.home / "all.zip", "w") as packed:
            packed.write(file, file.relative_to(self.home / "answers"))
            packed.writestr(str(self.home / "año.txt"), "x")
        self.assertIn("año.txt", self.netsplit("grade", "all.zip"))
        self.assertEqual((self.points(), (self.home / "año.txt").exists()), ([1], False))
        (self.home / "cut.zip").write_bytes((self.home / "all.zip").read_bytes()[:-100])
        self.assertIn("damaged", self.netsplit("grade", "cut.zip", code=2))
        with zipfile.ZipFile(self.home / "large.zip", "w", zipfile.ZIP_DEFLATED) as packed:
            for number in range(26):
                packed.writestr(f"{number}.csv", "a" * 4_000_000)
        self.assertIn("more than 100 MB", self.netsplit("grade", "large.zip", code=2))

    def test_an_unopened_lesson_earns_nothing_and_a_sheet_hides_the_seed(self):
        lesson = {"title": "T", "scenario": "two-halves"}
        exercise = {"program": "Write it.", "scenario": "two-halves"}
        lessons = [
            {**lesson, "name": "a", "set": {"timeout": "4s"}},
            {**lesson, "name": "b"},
            {**lesson, "name": "c", "exercise": exercise},
        ]
        (self.home / "course.json").write_text(json.dumps({"format": 2, "name": "c", "title": "C", "lessons": lessons}))
        self.deal("Ana\n", course="course.json", lessons="1..3")
        self.assertNotIn("seed", (self.home / "sheets/01-ana.json").read_text())
        self.netsplit("course", "b", typed="1\na\n" * 9)
        (self.home / "helper.py").write_text("")
        (self.home / "mine.py").write_text("import helper\n")
        self.assertIn("must not import", self.netsplit("course", "--assignment", "sheets/01-ana.json", typed="mine.py\n"))
        self.netsplit("grade", "01-ana.csv")
        self.assertEqual(rows_of(self.home / "marks.csv")[1][4:7], ["0", "1", "0"])


class Lists(Assignment):
    def read(self, text, code, *flags):
        (self.home / "list.csv").write_text(text)
        (self.home / "key.json").unlink(missing_ok=True)
        return self.netsplit("assign", COURSE, "--lessons", "1", "--students", "list.csv", "-o", ".", *flags, code=code)

    def test_these_are_read(self):
        for text in (
            "Alumnos\nAna Muñoz\nLuis Peña",
            "1. Ana Muñoz\n2. Luis\u00a0Peña",
            "Nombre del alumno,Grupo\nAna Muñoz,A\nLuis Peña,B",
            'Identificador,"Nom complet",Estat\nParticipant 1,Ana Muñoz,x\nParticipant 2,Luis Peña,x',
            "•\tAna Muñoz\n•\tLuis Peña",
            "Ap. Paterno,Ap. Materno,Nombre(s)\nMuñoz,,Ana\n,Peña,Luis",
            "| Name of the student | Group |\n|---|---|\n| Ana Muñoz | A |\n| Luis Peña | B |",
            "First Name,Last Name\nAna,Muñoz\nLuis,Peña\nAl,Kent_PreviewUser",
            "Nom;Prénom\nMuñoz;Ana\nPeña;Luis",
            "Name:,Networks\nLast name,First name,Username\nMuñoz,Ana,am\nPeña,Luis,lp",
        ):
            self.assertIn('2 students, from "Ana Muñoz" to "Luis Peña"', self.read(text, 0))
        for text in "Name\nMuñoz, Ana\nPeña, Luis", "Apellidos, Nombre;Grupo\nMuñoz, Ana;A\nPeña, Luis;A":
            self.assertIn('2 students, from "Muñoz, Ana" to "Peña, Luis"', self.read(text, 0))

    def test_these_are_refused(self):
        for text, cause in (
            ("Ana Muñoz,A\nLuis Peña,B", "two columns"),
            ("Ana Muñoz\tA\nLuis Peña\tB", "no column has a known title"),
            ("Name,Group\nMuñoz, Ana,A", "more cells"),
            ("Identifier,Izena\nP1,Ana Muñoz\nP2,Luis Peña", "title is not known"),
            ("Student,Group\n10234,A\n10235,B", "are no names"),
            ("Ana MuÃ±oz", "garbled"),
        ):
            self.assertIn(cause, self.read(text, 2))

    def test_a_row_unlike_the_others_is_reported_and_is_no_student(self):
        google = "Last Name,First Name,Email Address,Lab 1\nDate,,,1-Mar-2027\nPoints,,,10\n"
        canvas = "Student,ID,SIS Login ID,Section,Lab 1\n    Points Possible,,,,10.00\n"
        for text, odd in (
            (google + "Muñoz,Ana,a@x.edu,\nKing,Al,k@x.edu,\nPeña,Luis,l@x.edu,", ["Date, 1-Mar-2027", "Points, 10"]),
            (
                canvas + f"Ana Muñoz,501,s1,A,\nAl King,502,s2,A,\nLuis Peña,503,s3,A,\nTest Student,504,{'5e' * 20},A,",
                ["Points Possible, 10.00", "Test Student"],
            ),
            ("Redes II\n\nAna Muñoz\nAl King\nLuis Peña\nTotal: 3", ["Redes II", "Total: 3"]),
            ("Lista de la tarde\nAna Muñoz\nTalde B\nAl King\nLuis Peña", ["Lista de la tarde", "Talde B"]),
            ("Name;Grade\nAna Muñoz;7,5\nAl King;\nLuis Peña;9\nBatezbestekoa;8,25", ["Batezbestekoa"]),
        ):
            printed = self.read(text, 0)
            self.assertIn('3 students, from "Ana Muñoz" to "Luis Peña"', printed)
            self.assertEqual(printed.count("is no student"), len(odd), printed)
            for row in odd:
                self.assertIn('"' + row, printed)

    def test_unusual_students_count(self):
        for text in (
            'Student,ID,SIS Login ID\n"Ruiz, Ana",501,s1\n"King, Jr., Martin",502,s2\n"Peña, Luis",503,s3',
            "Ruiz, Ana\nKing, Jr., Martin\nPeña, Luis",
            "Name,Email,Number\nAna Ruiz,a@x.edu,1001\nLuis Peña,l@x.edu,1002\nSukarno,s@x.edu,1003",
            "Name,Email,Number\nAna Ruiz,a@x.edu,1001\nLuis Peña,l@x.edu,1002\nAl Late,,",
            "Ana Class\nLuis Total\nAl Lab",
            "bell hooks\nAna Ruiz\nAl King",
            "王伟\nAna Ruiz\nAl King",
            "Ana Ruiz\nAl King\nSukarno",
        ):
            printed = self.read(text, 0)
            self.assertIn("has 3 students", printed)
            self.assertNotIn("is no student", printed)
        self.assertIn('several values: "Dropped", "Enrolled"', self.read("Name,Status\nAna Ruiz,Dropped\nAl King,Enrolled", 0))

    def test_an_uncertain_column_is_shown_and_can_be_named(self):
        for text, column in (
            ("Taldea;Izena\nA;Ana Muñoz\nB;Luis Peña", "izena"),
            ("Abizena,Izena\nMuñoz,Ana\nPeña,Luis", "Izena,Abizena"),
            ("1234\tMuñoz\tAna\n1235\tPeña\tLuis", "3,2"),
        ):
            self.assertRegex(self.read(text, 2), "begins.* 1 2 .*Muñoz.*--name-column")
            self.assertIn('2 students, from "Ana Muñoz" to "Luis Peña"', self.read(text, 0, "--name-column", column))
            for wrong in "9", "Nombre":
                self.assertIn("there is no column", self.read(text, 2, "--name-column", wrong))

    def test_the_printed_flag_keeps_whole_names_and_a_second_column_of_names_is_reported(self):
        text = "Sukarno\nRuiz, Ana\nKing, Jr., Martin\nLee, Bo"
        self.assertIn("add --name-column 1.", self.read(text, 0))
        self.assertIn('4 students, from "Sukarno" to "Lee, Bo"', self.read(text, 0, "--name-column", "1"))
        self.assertIn("Column 3 has other names", self.read("Name,,Name\nAna Ruiz,,Jo Kim\nBo Lee,,Al Roy", 0))
        self.assertIn("only one row", self.read("Ana Ruiz; Bo Lee; Jo Kim", 0, "--name-column", "1"))

    def test_a_roster_of_github_gives_its_identifiers(self):
        roster = "identifier,github_username,github_id,name\ns1@x.edu,lg,9001,Wei\ns2@x.edu,co,9002,coder99"
        self.assertIn('from "s1@x.edu" to "s2@x.edu"', self.read(roster, 0))
        self.assertIn('from "Wei" to "coder99"', self.read(roster, 0, "--name-column", "name"))


class Programs(Assignment):
    def hand_in_all(self, programs):
        self.assign("program", [f"Student {n}" for n in range(len(programs))])
        for student, (extension, source) in enumerate(programs):
            (self.home / f"mine{extension}").write_text(source)
            self.hand_in(student, f"mine{extension}\n")

    def solution(self, extension=".py"):
        return (ROOT / f"sim/programs/templates/my_protocol{extension}").read_text().replace("my-protocol", "my-heartbeat")

    def test_a_bad_program_costs_only_its_own_points(self):
        skeleton = (ROOT / "sim/programs/exercises/heartbeat.py").read_text()
        endless = re.sub(r"(def start\(.*\n)", r"\1        while True: pass\n", self.solution())
        greedy = "data = bytearray(2_000_000_000)\n" + self.solution()
        self.hand_in_all([(".py", source) for source in (self.solution(), skeleton, endless, greedy, "def (")])
        self.assertIn("5 students have work that is not marked", self.netsplit("grade", "answers"))
        self.assertEqual([row[2] for row in rows_of(self.home / "marks.csv")[1:]], [""] * 5)
        self.netsplit("grade", "answers", "--programs", "--no-sandbox")
        self.assertEqual(self.points(), [3, 0, 0, 0, 0])

    def test_each_shipped_exercise_can_be_dealt_and_no_skeleton_earns_points(self):
        (self.home / "class.txt").write_text("Ana\n")
        dealt = self.netsplit(
            "assign", "--lessons", "one-server..erlang-big-message", "--students", "class.txt", "-o", "all", "--secret", "test"
        )
        self.assertIn("1 new sheet", dealt)
        self.netsplit(
            "assign", "--lessons", "processes,logs,static-quorum", "--students", "class.txt", "-o", ".", "--secret", "test"
        )
        (self.home / "answers").mkdir()
        # The key of a release without labs.
        key = json.loads((self.home / "key.json").read_text())
        self.assertEqual([lesson["lesson"] for lesson in key["assigned"] if lesson.pop("stages", False)], ["logs"])
        (self.home / "key.json").write_text(json.dumps(key))
        for tsae, points in ("tsae", 0), ("tsae_solution", 3):
            typed = "".join(f"{ROOT}/sim/programs/exercises/{name}.py\n" for name in ("heartbeat", tsae, "strategy"))
            self.netsplit("course", "--assignment", "sheets/01-ana.json", "--answers", "answers/ana.csv", typed=typed)
            self.assertNotIn("crashed", self.netsplit("grade", "answers", "--programs", "--no-sandbox"))
            self.assertEqual(self.points(), [points])

    def test_a_lab_earns_the_stages_before_its_first_failure(self):
        (self.home / "class.txt").write_text("Ana\nLuis\n")
        self.netsplit("assign", "--lessons", "mnesia", "--students", "class.txt", "-o", ".", "--secret", "test")
        (self.home / "answers").mkdir()
        right = (ROOT / "tests/labs/solutions/cart_solution.py").read_text()
        for name, source in {"01-ana": right, "02-luis": right.replace(", count=self.count", "")}.items():
            (self.home / "mine.py").write_text(source)
            self.netsplit("course", "--assignment", f"sheets/{name}.json", "--answers", f"answers/{name}.csv", typed="mine.py\n")
        self.netsplit("grade", "answers", "--programs", "--no-sandbox")
        self.assertEqual(self.points(), [3, 2.4])
        files = {"".join(file.suffixes): file.read_text() for file in (self.home / "feedback").glob("02-luis-*")}
        self.assertEqual(sorted(files), [".json", ".jsonl", ".result.json", ".svg", ".txt"])
        self.assertIn("crashes", files[".txt"])
        hidden = json.loads((self.home / "key.json").read_text())["students"][0]["versions"][0]["seed"]
        self.assertNotIn(str(hidden)[:9], "".join(files.values()))
        # Feedback stays until the program is marked again.
        (self.home / "mine.py").write_text("raise SystemExit(1)")
        (self.home / "answers/02-luis.csv").unlink()
        self.netsplit("course", "--assignment", "sheets/02-luis.json", "--answers", "answers/02-luis.csv", typed="mine.py\n")
        for flags, left in (((), 5), (("--programs", "--no-sandbox"), 0)):
            self.netsplit("grade", "answers", "--student", "Luis", *flags)
            self.assertEqual(len(list((self.home / "feedback").iterdir())), left)

    def test_a_broken_check_costs_no_points(self):
        shutil.copytree(ROOT / "sim/programs/labs/cart", self.home / "own/basket")
        lesson = {"name": "one", "title": "One", "scenario": "two-halves", "before": "A", "after": "B"}
        lesson["exercise"] = {"program": "Write it.", "lab": "basket"}
        (self.home / "own/course.json").write_text(json.dumps({"format": 2, "name": "own", "title": "Own", "lessons": [lesson]}))
        (self.home / "class.txt").write_text("Ana\n")
        self.netsplit("assign", "own", "--lessons", "1", "--students", "class.txt", "-o", ".")
        (self.home / "answers").mkdir()
        typed = f"{ROOT}/tests/labs/solutions/cart_solution.py\n"
        self.netsplit("course", "own", "--assignment", "sheets/01-ana.json", "--answers", "answers/ana.csv", typed=typed)
        check = self.home / "own/basket/cart_check.py"
        for broken in check.read_text().replace("after.cart", "after.kart"), "def (":
            check.write_text(broken)
            printed = self.netsplit("grade", "answers", "--programs", "--no-sandbox")
            self.assertIn("1 student has work that is not marked", printed)
            self.assertNotIn("only with --programs", printed)

    def test_an_old_bwrap_gets_no_size_and_a_refusal_names_apparmor(self):
        self.hand_in_all([(".py", self.solution())])
        (self.home / "bwrap").write_text(f'#!/bin/sh\necho "$@" >{self.home}/flags\nexit 1\n')
        (self.home / "bwrap").chmod(0o755)
        self.enterContext(unittest.mock.patch.dict(os.environ, PATH=f"{self.home}:{os.environ['PATH']}"))
        self.assertIn("AppArmor", self.netsplit("grade", "answers", "--programs", code=2))
        self.assertRegex((self.home / "flags").read_text(), "^--unshare-all(?!.*--size)")

    def test_the_sandbox_hides_the_key_and_the_network(self):
        server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        spies = [f"open({str(self.home / 'key.json')!r})\n", f"import socket\nsocket.create_connection({server.getsockname()})\n"]
        self.hand_in_all([(".exs", self.solution(".exs"))] + [(".py", spy + self.solution()) for spy in ["", *spies]])
        self.netsplit("grade", "answers", "--programs", "--no-sandbox")
        self.assertEqual(self.points(), [3, 3, 3, 3])
        if subprocess.run("bwrap --unshare-all --ro-bind / / --dev /dev true", shell=True, capture_output=True).returncode != 0:
            self.assertIn("--no-sandbox", self.netsplit("grade", "answers", "--programs", code=2))
            self.skipTest("bwrap cannot run here")
        self.netsplit("grade", "answers", "--programs")
        self.assertEqual(self.points(), [3, 3, 0, 0])


unittest.main()
