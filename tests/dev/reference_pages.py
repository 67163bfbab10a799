#!/usr/bin/env python3
"""Compares the generated blocks of four pages in docs/reference with what the program prints: reference_pages.py PROGRAM

With NETSPLIT_WRITE=1, it rewrites the blocks instead. The commands come from sim/launcher/help.en, which stored_help.sh writes.
"""

import difflib
import itertools
import os
import re
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGES = ROOT / "docs/reference"
BLOCK = re.compile(r"^<!-- generated: (.*?) -->\n.*?^<!-- end -->", re.DOTALL | re.MULTILINE)
# The first words of the sections of `describe PROTOCOL` that have metrics.
KINDS = {"Properties": "property", "Measures": "measure", "Totals": "total", "Operations": "history"}

Blocks = dict[str, str]


def output(program: Path, *words: str) -> str:
    environment = {**os.environ, "NETSPLIT_HOME": str(ROOT), "LC_ALL": "C.UTF-8"}
    return subprocess.check_output([str(program), *words, "--color=never"], cwd=ROOT, env=environment, encoding="utf-8")


def entries(text: str, indent: str = "") -> dict[str, str]:
    """Reads a list of names and descriptions. A description continues on lines that are indented further."""
    found = re.findall(rf"^{indent}(\S+)(.*(?:\n{indent} .*)*)", text, re.MULTILINE)
    return {name: re.sub(r"[|*<]", r"\\\g<0>", " ".join(about.split())) for name, about in found}


def table(headings: list[str], rows: Iterable[Iterable[str]]) -> str:
    return "\n".join(f"| {' | '.join(row)} |" for row in [headings, ["---"] * len(headings), *rows])


def sections(level: str, bodies: dict[str, str]) -> str:
    """Returns a line of links, and then a section for each name."""
    links = " · ".join(f"[{name}](#{name})" for name in bodies)
    return "\n\n".join([links, *(f"{level} {name}\n\n{body}" for name, body in bodies.items())])


def commands() -> Blocks:
    _, *parts = re.split(r"^=== (.*)\n", (ROOT / "sim/launcher/help.en").read_text("utf-8"), flags=re.MULTILINE)
    # The page "run --all" follows the page "run", and replaces it.
    helps = {name.removesuffix(" --all"): f"```text\n{text}```" for name, text in sorted(zip(parts[::2], parts[1::2]))}
    overview = helps.pop("main")
    return {"commands": f"{overview}\n\n{sections('##', helps)}"}


def protocols(program: Path) -> Blocks:
    """The marker of each block names its protocols. The block "other protocols" gets the rest."""
    abouts = entries(output(program, "list", "protocols"))

    def catalogue(names: list[str]) -> str:
        rows = []
        for name in names:
            if name not in abouts:
                sys.exit(f"protocols.md: {name} is not a protocol, or is in two groups")
            folder = "replicated_register" if name == "register" else name.replace("-", "_")  # `register` is a C++ keyword.
            rows.append([f"[`{name}`](../../sim/protocols/{folder}/README.md)", abouts.pop(name)])
        return table(["protocol", "description"], rows)

    markers = BLOCK.findall((PAGES / "protocols.md").read_text("utf-8"))
    blocks = {marker: catalogue(marker.split()[1:]) for marker in markers if marker.startswith("protocols ")}
    return blocks | {"other protocols": f"## Others\n\n{catalogue(list(abouts))}" if abouts else ""}


def metrics_of(program: Path, protocol: str, abouts: dict[str, str]) -> list[tuple[str, str, str]]:
    """Returns the name, kind and description of each metric."""
    rows = []
    for word, body in re.findall(r"^(\w+).*\n((?: .*\n)+)", output(program, "describe", protocol), re.MULTILINE):
        if kind := KINDS.get(word):
            for name, about in entries(body, "  ").items():
                if kind == "history":
                    name, about = name.rstrip(":"), f"operations: {about}"
                elif kind == "property":  # Its line also has its definition.
                    about = abouts[name]
                rows.append((f"{protocol}.{name}" if kind == "measure" else name, kind, about))
    return rows


def metrics(program: Path) -> Blocks:
    abouts = entries(output(program, "list", "metrics"))
    declared = {
        name: metrics_of(program, name, abouts) for name in sorted(output(program, "list", "protocols", "--names").split())
    }
    kinds = {name: kind for rows in declared.values() for name, kind, _ in rows}
    if missing := set(KINDS.values()) - set(kinds.values()):
        sys.exit(f"`describe` has no section for {sorted(missing)}; update KINDS in {__file__}")

    # The list begins with the general metrics. The page explains the endings of histories and properties only once.
    general = list(itertools.takewhile(lambda name: name not in kinds and not name.endswith(".invoked"), abouts))
    endings = (".invoked", ".ok", ".failed", ".unknown", ".not-ok", ".latency", ".seconds", ".after")
    rest = [name for name in abouts if name not in general and name not in kinds and not name.endswith(endings)]

    def plain(names: Iterable[str]) -> str:
        return table(["metric", "meaning"], ([f"`{name}`", abouts[name]] for name in names))

    tables = {
        protocol: table(["metric", "kind", "meaning"], ([f"`{name}`", kind, about] for name, kind, about in sorted(rows)))
        for protocol, rows in declared.items()
        if rows
    }
    return {
        "general metrics": plain(sorted(general)),
        "metrics of histories": plain(rest),
        "metrics of protocols": sections("###", tables),
    }


def scenarios(program: Path) -> Blocks:
    folders: dict[str, list[list[str]]] = {}
    for name, about in entries(output(program, "list", "scenarios", "--details")).items():
        if "/" in name:  # The files of `new scenario` have no folder, and are not shipped.
            folders.setdefault(name.split("/")[0], []).append([f"[`{name}`](../../scenarios/{name}.json)", about])
    return {"scenarios": sections("###", {name: table(["scenario", "description"], rows) for name, rows in folders.items()})}


def main(program: Path, write: bool) -> int:
    pages = {
        "commands": commands(),
        "metrics": metrics(program),
        "protocols": protocols(program),
        "scenarios": scenarios(program),
    }
    code = 0
    for name, blocks in pages.items():
        page = PAGES / f"{name}.md"
        old = page.read_text("utf-8")
        if unmatched := set(BLOCK.findall(old)) ^ set(blocks):
            sys.exit(f"{page}: these generated blocks are missing or unknown: {sorted(unmatched)}")
        new = BLOCK.sub(lambda found: f"<!-- generated: {found[1]} -->\n\n{blocks[found[1]]}\n\n<!-- end -->", old)
        if new == old:
            continue
        if write:
            page.write_text(new, "utf-8")
        else:
            sys.stdout.writelines(difflib.unified_diff(old.splitlines(True), new.splitlines(True), page.name, "the program", n=0))
            print(f"{page} is out of date. To rewrite it: NETSPLIT_WRITE=1 {sys.argv[0]} {program}")
            code = 1
    return code


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    sys.exit(main(Path(sys.argv[1]).resolve(), os.environ.get("NETSPLIT_WRITE") == "1"))
