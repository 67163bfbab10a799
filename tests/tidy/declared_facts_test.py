#!/usr/bin/env python3
"""The sources read facts from declarations, and keep one mechanism for each small job."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SOURCES = {
    str(p.relative_to(ROOT)): p.read_text(encoding="utf-8") for top in ("sim", "gui") for p in (ROOT / top).rglob("*.[ch]pp")
}
LAYERS = "base engine trace net node check scenario run words story causes report explain batch hunt"
CORE = ("gui/", *(f"sim/{layer}/" for layer in LAYERS.split()))

# These files list what earlier releases did, or what the start page and the search show.
CATALOGUES = {
    "sim/batch/stored_meanings.cpp",
    "sim/scenario/subjects.cpp",
    "gui/model/builder/recipes.cpp",
    "gui/model/catalogue/shelves.cpp",
}
OTHER_MEANINGS = {
    ("sim/batch/plan.hpp", "split-brain"),  # the axis of --strategies
    ("sim/scenario/read_nodes.cpp", "membership"),  # the service that a protocol provides
    ("sim/check/histories/bank.cpp", "bank"),  # a kind of history, as are the next four
    ("sim/check/final_state.cpp", "register"),
    ("sim/run/setup/expectations.cpp", "register"),
    ("sim/check/histories/register.cpp", "register"),
    ("gui/model/badges/state_badge_reads.cpp", "register"),
    ("gui/model/scene/card.cpp", "service"),  # a noun for a node
    ("gui/web/pages/embedded_assets.cpp", "service"),  # an icon
    ("gui/web/live/live_cluster.cpp", "orders"),  # the runs that a search orders
    ("gui/window/cluster/incident_lanes.cpp", "singleton"),  # the look of a band in a report
}
# These places tell two verbs of one effect apart.
SINGLE_VERBS = {
    ("sim/explain/rerun_text.cpp", "Resize"),  # a larger node can help requests
    ("sim/words/fault_text.cpp", "Split"),  # Spanish names a split and a cut by hand differently
    ("sim/words/fault_text.cpp", "Cut"),
    ("gui/model/builder/repair.cpp", "Split"),  # only a split needs two sides
    ("gui/model/recording/sides_text.cpp", "Split"),
    ("gui/model/badges/state_badge_facts.cpp", "Move"),  # only a move changes an address
    ("gui/model/catalogue/thumbnail.cpp", "Move"),
}

# The advice and the review. Only a system's own files, and the two that choose one, may tell the systems apart.
STUDIES = tuple(f"sim/clusters/{folder}/" for folder in ("advice", "review", "inquiry"))
OF_ONE_SYSTEM = re.compile(r"/(akka|database|erlang)(/|_review\.cpp)|/advice/systems\.cpp|/review/reviewed_system\.[ch]pp")
SYSTEM_TEST = re.compile(
    r"\bis_(?:database|erlang)\b|\bFamily::|\bFinding::(?:erlang|rabbitmq)\b|\breviewed_(?:akka|database|erlang)\b"
    r"|\bk(?:Erlang|Databases|Postgres|Repmgr|Redis)\b(?! =|\[\] =)|\bsystem\s*(?:[=!]=|\.starts_with)|[=!]=\s*[\w.]*\bsystem\b"
    r"|(?:!|if \(|&& |\|\| )[\w.]*\bmay_lose\b(?![.\w])|\bmay_lose(?:\.has_value| \?| &&| \|\|)"
    r'|#include "sim/clusters/advice/(?:akka|database|erlang)/'
)
OTHER_SYSTEM_TESTS = {
    "sim/clusters/advice/study.hpp": ["kPostgres", "kRepmgr", "kRedis"],  # the definition of kDatabases
    "sim/clusters/advice/study.cpp": ["if (study.may_lose"],  # stores the value if there is one
    "sim/clusters/advice/request.cpp": ["if (may_lose"],  # spells it if there is one
}

TOKEN = re.compile(r"""//.*|#include.*|R"(\w*)\((?s:.*?)\)\1"|'(?:[^'\\]|\\.)'|"((?:[^"\\\n]|\\.)*)\"""")
ENGLISH = r"(?:(?:\.|->)en\b|\.in\(Language::english\))"
COMPARISON = re.compile(
    rf"{ENGLISH}\)?\s*(?:[=!]=|\.(?:r?find\w*|starts_with|ends_with|contains|compare)\()|[=!]=\s*[\w.>()\[\]-]*{ENGLISH}(?!\.(?:size|empty))"
)


def declared_names():
    """The names of the protocols, and those of their states and totals that are no plain word."""
    names = set()
    for path, text in SOURCES.items():
        if path.startswith("sim/protocols/"):
            if Path(path).stem == Path(path).parent.name:
                names.update(re.findall(r'string_view name = "([\w-]+)";(?:(?!string_view name).)*?Text about', text, re.S))
            for table in re.findall(r"(?:properties|totals)\[\] = (.*?\});\n", text, re.S):
                names.update(re.findall(r'\{(?:\.name = )?"(\w+[.-][\w.-]+)"', table))
    return names


def names_in(text, names):
    """A literal with a blank is a sentence or a help text."""
    literals = {match[2] for match in TOKEN.finditer(text) if match[2] and " " not in match[2]}
    return {literal[: end.start()] for literal in literals for end in re.finditer(r"[.=]|$", literal)} & names


def english_comparisons(text):
    return sum(1 for statement in TOKEN.sub("", text).split(";") if COMPARISON.search(statement))


def system_tests(text):
    return SYSTEM_TEST.findall(re.sub(r"//.*", "", text))


class Sources(unittest.TestCase):
    maxDiff = None

    def test_the_core_names_no_protocol(self):
        names = declared_names()
        self.assertLess({"raft", "split-brain", "register", "two-clusters", "members.killed"}, names)
        core = [path for path in SOURCES if path.startswith(CORE) and path not in CATALOGUES]
        found = {(path, name) for path in core for name in names_in(SOURCES[path], names)}
        self.assertEqual(found, OTHER_MEANINGS, "declare the fact in the protocol, for example as a MetricRole")

    def test_readers_ask_for_the_effect_of_a_verb(self):
        readers = [path for path in SOURCES if not path.startswith(("sim/scenario/", "sim/run/"))]
        found = {(path, verb) for path in readers for verb in re.findall(r"holds_alternative<verbs::(\w+)", SOURCES[path])}
        self.assertEqual(found, SINGLE_VERBS, "use effect_of(), so that a new verb gets the right answer")

    def test_no_new_statement_compares_english_text(self):
        rows = (ROOT / "tests/tidy/english_comparisons.tsv").read_text(encoding="utf-8").splitlines()
        known = {path: int(count) for path, count in (row.split() for row in rows if not row.startswith("#"))}
        found = {path: count for path, text in SOURCES.items() if (count := english_comparisons(text))}
        self.assertEqual(found, known, "compare values instead. Only lower the counts in english_comparisons.tsv")

    def test_both_rules_find_their_faults(self):
        self.assertEqual(names_in('f("raft.pre-vote"); // "pod"\ng("a pod", \'"\', "drafts");', {"raft", "pod"}), {"raft"})
        for code in ("a.en == b;", "x != y->en;", 'text.en.starts_with("a");', 'a.in(Language::english) == "b";'):
            self.assertEqual(english_comparisons(code), 1, code)
        self.assertEqual(english_comparisons("a.en = b.en; a.end == b; n == a.en.size(); // a.en == b.en"), 0)

    def test_shared_code_of_a_study_asks_for_no_system(self):
        shared = [path for path in SOURCES if path.startswith(STUDIES) and not OF_ONE_SYSTEM.search(path)]
        found = {path: tests for path in shared if (tests := system_tests(SOURCES[path]))}
        self.assertEqual(found, OTHER_SYSTEM_TESTS, "add a fact to advice::Rules, or a function to Subject or ReviewedSystem")

    def test_the_rule_about_systems_finds_its_faults(self):
        for code in ("p.is_erlang()", 'study.system == "redis"', "kErlang", "!cluster.may_lose", "s.may_lose ? a : b"):
            self.assertEqual(len(system_tests(code)), 1, code)
        self.assertEqual(system_tests("subject_of(study.system).rules().takes(Field::may_lose); // is_erlang"), [])

    def test_small_jobs_have_one_place(self):
        for pattern, homes in {
            r"from_chars|std::sto[dil]": {"sim/base/parse_number.hpp", "gui/web/engine/decimal.cpp"},
            r"<svg xmlns|<text ": {"sim/base/svg.cpp"},
        }.items():
            self.assertEqual({path for path, text in SOURCES.items() if re.search(pattern, text)}, homes)


if __name__ == "__main__":
    unittest.main()
