"""Prints Gradescope's results.json. Usage: RESULT ERRORS, where RESULT has the JSON of `netsplit lab --json`."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any


def test_of(stage: dict[str, Any]) -> dict[str, Any]:
    return {
        "number": str(stage["number"]),
        "name": stage["title"],
        "score": stage["points"],
        "max_score": stage["max-points"],
        "status": "passed" if stage["status"] == "passed" else "failed",
        "output": "\n".join(text for text in (stage.get("events"), stage["feedback"]) if text),
    }


def results_of(result: Path, errors: Path) -> dict[str, Any]:
    """Gradescope requires a score, so work that was not marked gets 0 and the reason."""
    if not result.exists():
        return {"score": 0, "output": errors.read_text(encoding="utf-8", errors="replace")}
    lab = json.loads(result.read_text(encoding="utf-8"))
    return {"score": lab["points"] or 0, "output": lab["summary"], "tests": [test_of(stage) for stage in lab["stages"]]}


json.dump(results_of(Path(sys.argv[1]), Path(sys.argv[2])), sys.stdout, indent=1)
