#!/usr/bin/env python3
"""Builds the manual as a static site with a search: build.py FOLDER

The site has docs/, the pages of the protocols, and each file that they link to.
"""

import html
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
DOCS = ROOT / "docs"
KEPT_SUFFIXES = {".md", ".png", ".svg", ".gif", ".jpg", ".pdf"}
FENCE = re.compile(r"(^ *```.*?^ *```$)", re.DOTALL | re.MULTILINE)
LINK = re.compile(r"\[((?:[^\[\]\n]|\[[^\]\n]*\])*)\]\(([^)\s:]+)\)")
ITEM = re.compile(r" *([-*]|\d+\.) ")


def place_of(source: Path) -> Path:
    """Returns a file's path in the site. Source code gets the suffix .txt, so that a browser shows it."""
    if source == ROOT / "README.md":
        return Path("overview.md")
    place = source.relative_to(DOCS if source.is_relative_to(DOCS) else ROOT)
    place = Path(*(part.lstrip(".") for part in place.parts))  # MkDocs skips hidden files.
    return place if place.suffix in KEPT_SUFFIXES else place.with_name(place.name + ".txt")


def for_python_markdown(text: str) -> str:
    """Unlike GitHub, it needs a blank line before a list, four spaces for an inner list, and plain bars in code."""
    lines: list[str] = []
    is_in_list = False
    for line in text.split("\n"):
        if ITEM.match(line):
            if not is_in_list:
                lines.append("")
            line, is_in_list = re.sub(r"^ +", "    ", line), True
        elif line.startswith("|"):
            line = re.sub(r"`[^`]*`", lambda code: code[0].replace(r"\|", "|"), line).replace(r"\<", "&lt;")
        elif not line:
            is_in_list = False
        lines.append(line)
    return "\n".join(lines)


def convert(page: Path) -> tuple[str, list[Path]]:
    """Returns the text for MkDocs, and the files that it links to."""
    linked: list[Path] = []

    def address(path: str) -> str:
        """Empty for a folder without a page."""
        target = (page.parent / path).resolve() if path else page
        target = target / "README.md" if target.is_dir() else target
        if not target.is_file():
            return ""
        linked.append(target)
        return os.path.relpath(place_of(target), place_of(page).parent)

    def relink(link: re.Match[str]) -> str:
        path, mark, anchor = link[2].partition("#")
        if new := address(path):
            return f"[{link[1]}]({new}{mark}{re.sub('-+', '-', anchor)})"
        return link[1] if (page.parent / path).is_dir() else link[0]

    parts = FENCE.split(page.read_text("utf-8"))
    for i in range(0, len(parts), 2):
        text = re.sub(r'\b(src|srcset)="([^":]+)"', lambda image: f'{image[1]}="{address(image[2])}"', parts[i])
        parts[i] = for_python_markdown(LINK.sub(relink, text))
    for i in range(1, len(parts), 2):
        parts[i] = re.sub(f"(?m)^ {{{parts[i].index('`')}}}", "", parts[i])
    return "".join(parts), linked


def copy_pages(pages: list[Path], folder: Path) -> None:
    waiting = list(pages)
    while waiting:
        source = waiting.pop()
        copy = folder / place_of(source)
        if copy.exists():
            continue
        copy.parent.mkdir(parents=True, exist_ok=True)
        if source.suffix == ".md":
            text, linked = convert(source)
            copy.write_text(text, "utf-8")
            waiting += linked
        else:
            shutil.copyfile(source, copy)


def navigation(protocols: list[Path]) -> list[dict[str, list[str]]]:
    """Each section of docs/README.md is a group."""
    _, *sections = re.split(r"(?m)^## (.*)", (DOCS / "README.md").read_text("utf-8"))
    groups = {
        title: [(DOCS / path.partition("#")[0]).resolve() for _, path in LINK.findall(text)]
        for title, text in zip(sections[::2], sections[1::2])
    }
    groups |= {"Protocols": protocols, "Español": sorted(DOCS.glob("es/*.md"))}
    return [{title: [str(place_of(page)) for page in dict.fromkeys(pages)]} for title, pages in groups.items()]


def write_sections(search: Path) -> None:
    """A page on a disk can neither fetch JSON nor start a worker, so MkDocs's index becomes a script."""
    entries = json.loads((search / "search_index.json").read_text("utf-8"))["docs"]
    for entry in entries:
        entry["title"] = html.unescape(entry["title"]).replace("`", "")
    titles = {entry["location"]: entry["title"] for entry in entries}
    sections = [entry | {"page": titles[entry["location"].partition("#")[0]]} for entry in entries if "#" in entry["location"]]
    (search / "sections.js").write_text(f"globalThis.manualSections = {json.dumps(sections)};\n", "utf-8")
    for name in "search_index.json", "main.js", "worker.js":
        (search / name).unlink()


def build(site: Path) -> None:
    # MkDocs empties the folder.
    if site.exists() and not (site / "manual.css").exists() and (site.is_file() or any(site.iterdir())):
        sys.exit(f"netsplit: {site} exists and is not the manual. Name a new folder.")
    protocols = sorted(ROOT.glob("sim/protocols/*/README.md"))
    with tempfile.TemporaryDirectory() as name:
        scratch = Path(name)
        copy_pages([*DOCS.rglob("*.md"), *protocols], scratch / "docs")
        shutil.copytree(HERE / "theme", scratch / "theme")
        settings = (HERE / "mkdocs.yml").read_text("utf-8") + f"nav: {json.dumps(navigation(protocols))}\n"
        (scratch / "mkdocs.yml").write_text(settings, "utf-8")
        done = subprocess.run(["mkdocs", "build", "--strict", "-d", site], cwd=scratch, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"{done.stderr}netsplit: MkDocs could not build the manual")
    write_sections(site / "search")


if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    build(Path(sys.argv[1]).resolve())
