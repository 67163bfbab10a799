#!/usr/bin/env python3
"""Checks that each value of sim/validate/papers.json stands in the table of docs/trust/published-values.md, and has not failed there.

`validate --quick` leaves out the long experiments. A changed value therefore needs a new table from the full command.
"""

import json
import math
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs/trust/published-values.md"


def table_entries():
    """Returns the verdict and the published values of each id. A row without an id continues the entry above it."""
    table = PAGE.read_text("utf-8").split("<!-- generated: validation -->")[1]
    entries = {}
    for row in [line for line in table.splitlines() if line.startswith("|")][2:]:
        name, _, _, published, _, _, verdict, *_ = (cell.strip() for cell in re.split(r"(?<!\\)\|", row)[1:])
        if name:
            rows = entries[name.strip("`")] = []
        rows.append((published, verdict))
    return entries


def numbers_in(value):
    if isinstance(value, (list, dict)):
        return [number for part in (value.values() if isinstance(value, dict) else value) for number in numbers_in(part)]
    return [float(value)]


def problem_of(entry, rows):
    if not rows:
        return "it is not in the table"
    if any("failed" in verdict for _, verdict in rows):
        return "it has failed"
    printed = sorted(float(re.sub(r"\s", "", published)) for published, _ in rows)
    values = sorted(numbers_in(entry["value"]))
    # The table has seven digits.
    if len(printed) != len(values) or not all(math.isclose(a, b, rel_tol=1e-6) for a, b in zip(printed, values)):
        return f"the file has {values}, but the table has {printed}"
    return None


if __name__ == "__main__":
    table = table_entries()
    entries = json.loads((ROOT / "sim/validate/papers.json").read_text("utf-8"))
    problems = [f"{entry['id']}: {problem}" for entry in entries if (problem := problem_of(entry, table.get(entry["id"])))]
    passed = len(entries) - len(problems)
    problems += [f"{name}: it is only in the table" for name in sorted(table.keys() - {entry["id"] for entry in entries})]
    if problems:
        print(
            *problems,
            "If the values are right, renew the table: ./netsplit validate --markdown docs/trust/published-values.md",
            sep="\n",
        )
    print(f"{passed} passed, {len(problems)} failed")
    sys.exit(1 if problems else 0)
