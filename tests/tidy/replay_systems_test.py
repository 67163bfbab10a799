#!/usr/bin/env python3
"""The shared code of `replay` reads a System, and never asks whether the cluster is Akka's or Erlang's."""

import re
import unittest
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[2] / "sim/clusters/incident"
# The interface, the selection, and the implementations.
OWN_FILES = re.compile(r"system\.[ch]pp|(akka|erlang)_\w+\.[ch]pp")
COMMENT_OR_TEXT = re.compile(r"""//.*|'(?:[^'\\]|\\.)'|"(?:[^"\\\n]|\\.)*\"""")
QUESTION = re.compile(
    r"(?i:erlang|akka|pekko|rabbitmq)|is_classic|Family::|strategy\.empty\(\)|\b(system|subject)\s*[=!]=\s*(&|\"|\w+::)"
)


def questions(text):
    """Returns the numbers of the lines whose code names a system, or tests for one."""
    code = COMMENT_OR_TEXT.sub(lambda match: '""' if match[0].startswith('"') else "", text)
    return [number for number, line in enumerate(code.splitlines(), 1) if QUESTION.search(line)]


class Systems(unittest.TestCase):
    def test_no_shared_file_asks_for_the_system(self):
        shared = [path for path in sorted(FOLDER.rglob("*.[ch]pp")) if not OWN_FILES.fullmatch(path.name)]
        self.assertGreater(len(shared), 20)
        found = [f"{path.name}:{line}" for path in shared for line in questions(path.read_text(encoding="utf-8"))]
        self.assertEqual(found, [], "declare the difference in sim/clusters/incident/system.hpp")

    def test_the_rule_finds_its_faults(self):
        for code in (
            "if (incident.is_erlang) return;",
            "logs.family == config::Family::rabbitmq",
            "incident.system == &other",
            'system.subject != "pekko"',
            "if (parameters.strategy.empty()) return 60;",
        ):
            self.assertEqual(questions(code), [1], code)
        self.assertEqual(questions('say("Erlang logs nothing");  // as in Akka\nif (system.logs.shows_starts) return;'), [])


if __name__ == "__main__":
    unittest.main()
