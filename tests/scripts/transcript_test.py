"""Tests tests/support/transcript.py, with `echo` as the program."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parents[1] / "support/transcript.py"


class TranscriptTest(unittest.TestCase):
    def play(self, text, write="0", program="/bin/echo"):
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "a_test.txt")
            file.write_bytes(text if isinstance(text, bytes) else text.encode())
            command = [sys.executable, SCRIPT, program, file]
            done = subprocess.run(command, capture_output=True, text=True, env={**os.environ, "NETSPLIT_WRITE": write})
            self.output, self.text = done.stdout + done.stderr, file.read_text(errors="replace")
            return done.returncode

    def test_commands_share_a_folder_and_can_have_several_lines(self):
        self.assertEqual(self.play("# Two.\n$ cat >a <<E\n> año\n>\n> $ x\n> E\n\n$ cat a\n  año\n\n  $ x\n"), 0)
        self.assertEqual(self.output, "2 passed, 0 failed\n")

    def test_a_difference_names_its_line_and_changes_nothing(self):
        text = "\n$ ./netsplit new\n  old\n"
        self.assertEqual(self.play(text), 1)
        self.assertRegex(self.output, r"(?s)a_test.txt:2: .*\n-old\n\+new\n.*--write")
        self.assertEqual(self.text, text)

    def test_wildcards_hide_neither_other_lines_nor_the_exit_code(self):
        self.assertEqual(self.play("$ seq 10 14\n  [...]\n  [..]2\n  [...]\n"), 0)
        self.assertEqual(self.play("$ seq 10 14\n  [...]\n  [..]2\n"), 1)
        self.assertEqual(self.play("$ false\n  [...]\n"), 1)
        self.assertEqual(self.play("$ false\n  [...]\n  [exit 1]\n"), 0)

    def test_write_keeps_comments_and_matching_wildcards(self):
        text = "# One.\n$ echo 3 s; echo new; exit 2\n  [..] s\n  old\n\n# Two.\n$ pwd\n"
        self.assertEqual(self.play(text, write="1"), 0)
        self.assertEqual(self.text, text.replace("  old", "  new\n  [exit 2]") + "  $PWD\n")
        self.assertEqual(self.play(self.text), 0)

    def test_write_keeps_omitted_lines_between_matching_ones(self):
        text = "$ seq 60\n  [...]\n  30\n  [...]\n  59\n  61\n"
        self.assertEqual(self.play(text, write="1"), 0)
        self.assertEqual(self.text, text.replace("61", "60"))

    def test_write_does_not_hide_a_mistake_in_the_file(self):
        for text, cause in (("$ netsplt\n", "did not find"), ("$ :\n  $ ls\n", "is indented"), ("$ :\n  a [...]\n", "alone")):
            self.assertEqual(self.play(text, write="1"), 1)
            self.assertIn(cause, self.output)
            self.assertEqual(self.text, text)

    def test_a_crash_fails_behind_a_pipe_and_is_never_stored(self):
        for ending in ("exit 4", "ulimit -c 0; kill -SEGV $$", "kill -KILL $$"):
            for rest in ("| cat", "; true", "|| echo"):
                text = f"$ ./netsplit -c '{ending}' {rest}\n  [...]\n$ true\n"
                self.assertEqual(self.play(text, write="1", program="/bin/bash"), 1)
                self.assertRegex(self.output, r":1: netsplit crashed.*\n1 passed, 1 failed")
                self.assertEqual(self.text, text)

    def test_a_failed_expectation_and_a_closed_pipe_are_no_crash(self):
        self.assertEqual(
            self.play("$ ./netsplit -c 'exit 1' | cat\n$ ./netsplit -c yes | head -n 1\n  y\n", program="/bin/bash"), 0
        )

    def test_an_intended_crash_is_written_as_the_exit_code(self):
        self.assertEqual(self.play("$ ./netsplit -c 'exit 4' | cat\n  [exit 4]\n", program="/bin/bash"), 0)
        self.assertEqual(self.play("$ ./netsplit -c 'echo no >&2; kill -KILL $$'\n  no\n  [exit 137]\n", program="/bin/bash"), 0)

    def test_exit_code_0_may_be_written(self):
        self.assertEqual(self.play("$ true\n  [exit 0]\n"), 0)
        self.assertEqual(self.play("$ false\n  [...]\n  [exit 0]\n"), 1)

    def test_write_adds_only_a_missing_exit_code(self):
        for text, code in (("$ seq 9; exit 3\n  [...]\n", 3), ("$ echo '[exit 5]'\n  [exit 5]\n", 0)):
            self.assertEqual(self.play(text, write="1"), 0)
            self.assertEqual(self.text, f"{text}  [exit {code}]\n")
            self.assertEqual(self.play(self.text), 0)

    def test_a_file_from_windows_gives_the_same_result(self):
        self.assertEqual(self.play("\ufeff$ cat <<E \r\n> a\r\n> E \r\n  a  \r\n"), 0)

    def test_a_malformed_file_fails_with_the_cause(self):
        for text, cause in (("", "no command"), ("$ echo a\na\n", ":2: expected"), (b"$ echo \xf1\n", "not UTF-8")):
            self.assertEqual(self.play(text, write="1"), 1)
            self.assertIn(cause, self.output)


if __name__ == "__main__":
    unittest.main()
