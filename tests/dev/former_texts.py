#!/usr/bin/env python3
"""Writes sim/scenario/former_texts.tsv: texts of shipped scenarios that were edited since commit 527c6886.

Run it after you edit `about`, `sources`, `hint`, `fails` or another text of a shipped scenario. Results and reports of that
commit name a hash that covers these texts. Needs the git history.
"""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

SOURCES = Path(__file__).resolve().parents[2]
RELEASE = "527c6886"
TEXTS = {"title", "about", "sources", "says", "hint", "fails", "bookmarks", "words"}
TEXTS |= {"headline", "subject"}


def edited(then: Any, now: Any, pointer: str, is_text: bool) -> dict[str, Any] | None:
    """The former texts by pointer; None if something else has changed too."""
    if then == now:
        return {}
    if is_text:
        return {pointer: then}
    # A text or a variant that was added since has no former value.
    if isinstance(then, dict) and isinstance(now, dict) and list(then) == [k for k in now if k in then]:
        members = [(key.replace("~", "~0").replace("/", "~1"), then[key], now[key], key in TEXTS) for key in then]
    elif isinstance(then, list) and isinstance(now, list) and len(then) == len(now):
        members = [(str(i), a, b, False) for i, (a, b) in enumerate(zip(then, now))]
    else:
        return None
    texts: dict[str, Any] = {}
    for name, a, b, text in members:
        found = edited(a, b, f"{pointer}/{name}", text)
        if found is None:
            return None
        texts |= found
    return texts


def main() -> None:
    if subprocess.run(["git", "-C", str(SOURCES), "cat-file", "-e", RELEASE], capture_output=True).returncode != 0:
        sys.exit(f"netsplit: this clone has no commit {RELEASE}; fetch the whole history")
    rows = []
    for path in sorted((SOURCES / "scenarios").rglob("*.json")):
        name = path.relative_to(SOURCES)
        old = subprocess.run(["git", "-C", str(SOURCES), "show", f"{RELEASE}:{name}"], capture_output=True, text=True)
        if old.returncode == 0:
            then = json.loads(old.stdout)
            texts = edited(then, json.loads(path.read_text()), "", False)
            if texts:
                by_pointer = json.dumps(texts, ensure_ascii=False, separators=(",", ":"))
                rows.append(f"{then['name']}\t{by_pointer}\n")
    (SOURCES / "sim" / "scenario" / "former_texts.tsv").write_text("".join(rows))


if __name__ == "__main__":
    main()
