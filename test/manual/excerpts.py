#!/usr/bin/python3
"""Checks that the manual's Maven and JUnit examples are excerpts of the projects of test/example.sh."""

import sys

import pages

PAGE = pages.ROOT / "tools/manual/start/embedding.md"


def main() -> None:
    patterns = ("test/example*/pom.xml", "test/example*/src/**/*.java")
    sources = [file.read_text() for pattern in patterns for file in pages.ROOT.glob(pattern)]
    blocks = pages.BLOCK.findall(PAGE.read_text())
    excerpts = [body for comment, _, body in blocks if comment == "run by test/manual/excerpts.py"]
    if not excerpts:
        sys.exit(f"{PAGE} has no excerpts")
    for excerpt in excerpts:
        if not any(pages.matches(excerpt.splitlines(), source) for source in sources):
            sys.exit(f"{PAGE}: no example project contains this block:\n{excerpt}")


if __name__ == "__main__":
    main()
