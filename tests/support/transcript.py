#!/usr/bin/env python3
"""Runs the commands of a transcript and compares their output: transcript.py PROGRAM FILE

With NETSPLIT_WRITE=1, it stores the present output in FILE instead. docs/developing/test.md describes the format.
"""

import difflib
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[2]
INDENT = "  "
ANY_TEXT, ANY_LINES = "[..]", "[...]"
# Batches and hunts print these lines only if the machine is slow.
PROGRESS = re.compile((SOURCES / "tests/support/progress_lines.txt").read_text(encoding="utf-8").strip())

# Exit code 4, and death by any signal but those that a command sends on purpose.
CRASH_CODES = [4] + [128 + number for number in range(1, 32) if number not in (signal.SIGINT, signal.SIGPIPE, signal.SIGTERM)]
# A pipe or a later command hides the exit code, so the wrapper notes a crash in a file. The subshell keeps the program's name.
# The wrapper's own report of a signal has a process id, so it is discarded.
WRAPPER = """#!/bin/bash
exec {{errors}}>&2 2>/dev/null
(exec -a ./netsplit {program} "$@" 2>&$errors {{errors}}>&-)
code=$?
case $code in {codes}) echo $code >{crash_file} ;; esac
exit $code
"""


@dataclass
class Case:
    """A command. Its expected output is lines[begin:end] of the file."""

    line: int
    command: str
    begin: int
    expected: list[str] = field(default_factory=list)

    @property
    def end(self) -> int:
        return self.begin + len(self.expected)


def advice_for(line: str) -> str:
    if line.startswith(INDENT):
        return "output must follow its command. Commands are not indented, and comments go above them"
    if line.startswith("\t"):
        return "indent output by two spaces, not by a tab"
    if line[0] in "$>" and line[1:2].strip():
        return f'write a space after "{line[0]}"'
    return 'expected "$ COMMAND", "# COMMENT", or output below a command, indented by two spaces'


def likely_mistake(case: Case, output: list[str]) -> str:
    """Names a mistake in the file that storing the output would hide. Returns "" if there is none."""
    if output[-1:] == ["[exit 127]"]:
        return "bash did not find a command. If that is intended, write the output yourself"
    if output[-1:] != case.expected[-1:] and any(output[-1:] == [f"[exit {code}]"] for code in CRASH_CODES):
        return f"netsplit crashed. If that is intended, write {output[-1]} yourself"
    for line in (line for line in case.expected if line not in output):
        if line.startswith("$ "):
            return f'"{line}" is indented, so it counts as output. Remove the indentation or the line'
        if ANY_LINES in line and line != ANY_LINES:
            return f"{ANY_LINES} must be alone on its line. Within a line, write {ANY_TEXT}"
    return ""


def read_cases(path: Path, lines: list[str]) -> list[Case]:
    cases: list[Case] = []
    case = None
    for index, line in enumerate(map(str.rstrip, lines)):
        if line.startswith("$ "):
            case = Case(index + 1, line[2:], index + 1)
            cases.append(case)
        elif case and index == case.begin and (line + " ").startswith("> "):
            case.command += "\n" + line[2:]
            case.begin += 1
        elif case and line.startswith(INDENT):
            case.expected += [""] * (index - case.end) + [line.removeprefix(INDENT)]
        elif line.startswith("#"):
            case = None
        elif line:
            sys.exit(f"{path}:{index + 1}: {advice_for(line)}")
    if not cases:
        sys.exit(f'{path}: the file has no command. A command begins with "$ "')
    return cases


def line_matches(pattern: str, line: str) -> bool:
    return re.fullmatch(".*".join(map(re.escape, pattern.split(ANY_TEXT))), line) is not None


def without_exit(lines: list[str]) -> list[str]:
    return lines[:-1] if lines and lines[-1].startswith("[exit ") else lines


def matches(expected: list[str], output: list[str]) -> bool:
    # No wildcard may hide the exit code.
    if output != without_exit(output) and expected[-1:] != output[-1:]:
        return False
    if expected[-1:] == ["[exit 0]"] != output[-1:]:
        expected = expected[:-1]
    reached = {0}  # The numbers of output lines that the patterns so far can cover.
    for pattern in expected:
        if pattern == ANY_LINES and reached:
            reached = set(range(min(reached), len(output) + 1))
        else:
            reached = {n + 1 for n in reached if n < len(output) and line_matches(pattern, output[n])}
    return len(output) in reached


def with_wildcards(expected: list[str], output: list[str]) -> list[str]:
    """Returns the output, but keeps each [..] that still matches, and each [...] between lines that still match."""
    printed = without_exit(output)
    if matches(without_exit(expected), printed):
        return without_exit(expected) + output[len(printed) :]
    patterns = [pattern for pattern in expected if ANY_TEXT in pattern and pattern.strip() != ANY_TEXT]
    lines = []
    for line in output:
        kept = next((pattern for pattern in patterns if line_matches(pattern, line)), None)
        if kept is not None:
            patterns.remove(kept)
        lines.append(kept or line)
    shortened = []
    for _, begin, end, new_begin, new_end in difflib.SequenceMatcher(None, expected, lines, autojunk=False).get_opcodes():
        shortened += [ANY_LINES] if expected[begin:end] == [ANY_LINES] else lines[new_begin:new_end]
    return next((form for form in (shortened, lines) if matches(form, output)), output)


def prepare(folder: Path, program: Path, crash_file: Path) -> None:
    """Copies the data that commands read, so that no command can change the repository by accident."""
    for data in ("scenarios", "docs/courses", "docs/examples", "sim/programs", "tests/data", "tests/compat"):
        shutil.copytree(SOURCES / data, folder / data)
    wrapper = folder / "netsplit"
    words = {"program": shlex.quote(str(program)), "crash_file": shlex.quote(str(crash_file))}
    wrapper.write_text(WRAPPER.format(codes="|".join(map(str, CRASH_CODES)), **words), encoding="utf-8")
    wrapper.chmod(0o755)


def run(command: str, folder: Path, crash_file: Path) -> list[str]:
    """Returns the printed lines and the exit code. If any call of netsplit crashed, its code replaces that of the command."""
    crash_file.write_text("", encoding="utf-8")
    done = subprocess.run(
        ["bash", "-c", command],
        cwd=folder,
        env={"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "TERM": "dumb", "HOME": str(folder), "NETSPLIT_HOME": str(folder)},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        errors="backslashreplace",
        check=False,
    )
    text = done.stdout.replace(str(folder), "$PWD").expandtabs().rstrip()
    lines = [line.rstrip() for line in text.split("\n") if text and not PROGRESS.fullmatch(line)]
    code = int(crash_file.read_text(encoding="utf-8") or done.returncode)
    # Printed text must not pass for the exit code.
    return lines + ([f"[exit {code}]"] if code or lines != without_exit(lines) else [])


def main(program: Path, path: Path, writes: bool) -> int:
    try:
        lines = path.read_text(encoding="utf-8-sig").rstrip("\n").split("\n")
    except UnicodeDecodeError:
        sys.exit(f"{path}: the file is not UTF-8. Save it as UTF-8")
    cases = read_cases(path, lines)
    with tempfile.TemporaryDirectory() as name:
        folder, crash_file = Path(name).resolve() / "home", Path(name).resolve() / "crash"
        prepare(folder, program, crash_file)
        outputs = [(case, run(case.command, folder, crash_file)) for case in cases]
    wrong = [(case, with_wildcards(case.expected, output)) for case, output in outputs if not matches(case.expected, output)]
    for case, output in wrong:
        print(f"{path}:{case.line}: $ {case.command}")
        print("\n".join(difflib.unified_diff(case.expected, output, "expected", "printed", lineterm="")))
    mistakes = [f"{path}:{case.line}: {mistake}" for case, output in wrong if (mistake := likely_mistake(case, output))]
    if mistakes:
        print("\n".join(mistakes))
    elif wrong and writes:
        print(f"rewriting {path}")
        for case, output in reversed(wrong):
            lines[case.begin : case.end] = [(INDENT + line).rstrip() for line in output]
        path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    elif wrong:
        print(f"If the printed output is right, store it: ./netsplit test {os.path.relpath(path.parent, SOURCES)} --write")
    failed = 0 if writes and not mistakes else len(wrong)
    print(f"{len(cases) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    sys.exit(main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]), os.environ.get("NETSPLIT_WRITE") == "1"))
