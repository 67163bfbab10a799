#!/usr/bin/env python3
"""The manual is short, and its site has no broken link, loads nothing from elsewhere, and searches from a disk."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path
from urllib.parse import quote, unquote

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "docs/site/build.py"


class Manual(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.home = Path(cls.enterClassContext(tempfile.TemporaryDirectory())).resolve()
        cls.site = cls.home / "my manual"
        subprocess.run([BUILD, cls.site], check=True)
        cls.pages = {page: page.read_text("utf-8") for page in cls.site.rglob("*.html")}

    def search(self, words):
        flags = ["--headless", "--disable-gpu", "--disable-background-networking", "--disable-component-update", "--dump-dom"]
        flags += [f"--user-data-dir={self.home / 'browser'}"] + (["--no-sandbox"] if os.geteuid() == 0 else [])
        address = f"{(self.site / 'search.html').as_uri()}?q={quote(words)}"
        shown = subprocess.run(["chromium", *flags, address], capture_output=True, encoding="utf-8", check=True).stdout
        self.assertNotIn("Searching…", shown)
        return re.findall(r'<li><a href="([^"#]*)', shown)

    def test_the_written_pages_have_at_most_82_500_words(self):
        texts = [page.read_text("utf-8") for page in ROOT.glob("docs/**/*.md")]
        written = [text for text in texts if not text.split("\n")[0].endswith(("(generated)", "(página generada)"))]
        self.assertEqual(len(texts) - len(written), 7)
        self.assertLessEqual(sum(len(text.split()) for text in written), 82_500)

    def test_the_program_names_only_pages_that_exist(self):
        sources = [ROOT / "netsplit", *ROOT.glob("sim/**/*.*"), *ROOT.glob("gui/**/*.*"), *ROOT.glob("scenarios/**/*.json")]
        pattern = re.compile(rb"(?<![\w/])docs/(?:[a-z]+/){0,2}[\w-]+\.md")
        code = [re.sub(rb"(?m)^ *//.*", b"", file.read_bytes()) for file in sources if file.suffix != ".md"]
        named = {name.decode() for text in code for name in pattern.findall(text)}
        self.assertIn("docs/install.md", named)
        self.assertEqual([name for name in named if not (ROOT / name).exists()], [])

    def test_each_link_leads_to_a_file_and_a_heading_of_the_site(self):
        broken = set()
        for page, text in self.pages.items():
            for tag, address in re.findall(r'<(\w+) [^<>]*?\b(?:href|src|srcset|action)="([^"]*)"', text):
                if address.startswith("data:") or (tag == "a" and "://" in address):
                    continue
                path, _, anchor = unquote(address).partition("#")
                target = (page.parent / path).resolve() if path else page
                is_inside = target.is_relative_to(self.site) and target.is_file()
                if not is_inside or (anchor and f'id="{anchor}"' not in self.pages.get(target, "")):
                    broken.add(f"{page.relative_to(self.site)}: {address}")
        self.assertGreater(len(self.pages), 100)
        self.assertEqual(broken, set())

    def test_no_table_or_code_block_is_left_as_text(self):
        self.assertEqual([page for page, text in self.pages.items() if re.search(r"\| ?--- ?\||(?m:^```)", text)], [])

    def test_the_search_finds_guides_protocols_and_spanish_pages(self):
        self.assertIn("how-do-i.html", self.search("slow disk")[:3])
        self.assertIn("sim/protocols/raft/index.html", self.search("snapshot_catchup_entries")[:3])
        self.assertIn("es/practicas.html", self.search("practicas")[:3])
        self.assertEqual(self.search("zzzq:^~"), [])

    def test_the_first_page_has_the_logo_and_no_command_that_builds_it(self):
        self.assertIn('class="logo"', self.pages[self.site / "index.html"])
        self.assertNotIn("--manual", self.pages[self.site / "index.html"])

    def test_another_folder_is_not_emptied(self):
        self.assertNotEqual(subprocess.run([BUILD, self.home], capture_output=True).returncode, 0)
        self.assertTrue(self.site.exists())


unittest.main()
