#!/usr/bin/python3
"""Checks the links of all Markdown files, and the pages that other files cite. Uses no network.

    test/manual/links.py [PATH...]     only what starts in these files or directories"""

import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from urllib.parse import unquote

from pages import BLOCK, ROOT

MANUAL = ROOT / "tools/manual"
UPGRADE = MANUAL / "operate/upgrade.md"
CODE_SPAN = re.compile(r"(`+)(?:(?!\n\n).)+?\1", re.S)
HEADING = re.compile(r"^#+ +(.*)", re.M)
LINK = re.compile(r"""(?:\]\(|^\[[^]\n]+\]: +|\b(?:src|href)=")([^\s)"]+)""", re.M)
# In code, a Markdown link is test data or part of a generated page, which is checked as a page.
CITATION = re.compile(r"(?<!\]\()(?<![\w.$%{}*/-])([\w.${}/-]*\w\.md)\b(?:#([\w-]+))?")
HASH = re.compile(r"\b[0-9a-f]{7,40}\b")

Problems = Iterator[tuple[int, str]]  # the offset in the file, and what is wrong there


def git(*arguments: str) -> list[str]:
    return subprocess.check_output(["git", "-C", str(ROOT), *arguments], text=True).splitlines()


def without(pattern: re.Pattern[str], text: str) -> str:
    """Blanks the matches, so that offsets stay."""
    return pattern.sub(lambda match: " " * len(match[0]), text)


@cache
def anchors(page: Path) -> Counter[str]:
    """The anchors of a page's headings, as GitHub derives them."""
    headings = HEADING.findall(without(BLOCK, page.read_text()))
    return Counter(re.sub(r"\]\(.*?\)|[^\w -]", "", text.lower()).replace(" ", "-") for text in headings)


def target_problem(target: Path, anchor: str) -> str:
    if not target.exists():
        return "no such file"
    if anchor and target.suffix == ".md":
        if anchors(target)[anchor] != 1:
            return "several headings have this anchor" if anchors(target)[anchor] else "no such heading"
        if target.is_relative_to(MANUAL) and ("--" in anchor or not anchor.isascii()):
            return "MkDocs derives another anchor; use plain words in the heading"
    return ""


def broken_links(page: Path, text: str) -> Problems:
    for match in LINK.finditer(without(CODE_SPAN, without(BLOCK, text))):
        name, _, anchor = unquote(match[1]).partition("#")
        is_url = re.match(r"\w+:", name)
        target = (page.parent / name).resolve() if name else page
        if page.is_relative_to(MANUAL) and (is_url or target.is_dir() or not target.is_relative_to(MANUAL)):
            yield match.start(), f"{match[1]}: not a file of the manual"
        elif not is_url and (problem := target_problem(target, anchor)):
            yield match.start(), f"{match[1]}: {problem}"


def broken_citations(file: Path, text: str) -> Problems:
    """A cited path may be relative to the manual, to one of its parts, or to a directory above the file."""
    bases = [MANUAL, *MANUAL.glob("*/"), *(parent for parent in file.parents if parent.is_relative_to(ROOT))]
    for match in CITATION.finditer(text):
        name = re.sub(r"^\$[^/]*/", "", re.sub(r"^(.*/)?manual/", "tools/manual/", match[1]))
        if not re.search(r"[${]|^//", name):  # neither computed nor a URL
            problems = [target_problem(base / name.lstrip("/"), match[2]) for base in bases]
            if all(problems):
                yield match.start(), f"{match[0]}: {max(problems, key=len)}"


@cache
def commits() -> str:
    return "".join("\n" + commit for commit in git("rev-list", "HEAD"))


def named_commits(text: str) -> Problems:
    for match in HASH.finditer(text):
        if "\n" + match[0] in commits():
            yield match.start(), f"{match[0]}: name the release, not its commit"


def check(file: Path) -> list[str]:
    text = file.read_text(errors="replace")
    if file.suffix == ".md":
        problems = [*broken_links(file, text), *broken_citations(file, without(LINK, text))]
        if file != UPGRADE:
            problems += named_commits(text)
    else:
        problems = list(broken_citations(file, text)) if ".md" in text else []
    return ["%s:%d: %s" % (file.relative_to(ROOT), text.count("\n", 0, offset) + 1, problem)
            for offset, problem in sorted(problems)]


def main() -> bool:
    paths = [str(Path(argument).resolve()) for argument in sys.argv[1:]]
    files = git("grep", "-lI", "--untracked", "-e", "", "--", *paths)
    problems = [problem for name in files for problem in check(ROOT / name)]
    print(*problems, f"links: {len(problems)} problems in {len(files)} files", sep="\n")
    return not problems


if __name__ == "__main__":
    sys.exit(not main())
