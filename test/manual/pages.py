"""Reads the examples of a Markdown page. test/README.md describes the fences and comments."""

import re
import textwrap
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BLOCK = re.compile(r"^(?: *<!-- ([^\n]*) -->\n)? *```(\w*)\n(.*?)^ *```$", re.M | re.S)
EXECUTABLE = ("sh", "cql", "yaml")


@dataclass
class Example:
    line: int
    language: str
    text: str
    file: str = ""  # the block is saved under this name instead of being run
    output: list[str] = field(default_factory=list)
    opens_shell: bool = False  # the later CQL blocks are typed into this command


@dataclass
class Page:
    path: Path
    has_own_nodes: bool
    needs_cluster: bool
    examples: list[Example]


def read(path: Path) -> Page:
    """Raises ValueError for a block that nothing would run, unless a comment gives the reason."""
    text = path.read_text()
    examples: list[Example] = []
    last = None
    for match in BLOCK.finditer(text):
        comment, language, body = match[1] or "", match[2], textwrap.dedent(match[3])
        line = text.count("\n", 0, match.start(2)) + 1
        if language == "ebnf" or (language == "text" and comment == "illustration"):
            continue
        if comment.startswith("run by "):
            if path.name not in (ROOT / comment.removeprefix("run by ")).read_text():
                raise ValueError(f"{path}:{line}: is not {comment}, which does not read this page")
            last = None
        elif comment in ("needs other hosts", "ci:quickstart", "ci:test"):
            last = None
        elif comment.startswith("file: "):
            examples.append(Example(line, language, body, comment.removeprefix("file: ")))
            last = None
        elif language in EXECUTABLE:
            last = Example(line, language, body, opens_shell=comment == "opens the shell")
            examples.append(last)
        elif language == "text" and last:
            last.output += body.splitlines()
        else:
            raise ValueError(f"{path}:{line}: nothing runs or compares this '{language}' block")
    has_own_nodes = "<!-- starts its own nodes -->" in text
    return Page(path, has_own_nodes, "<!-- needs the shared cluster -->" in text, examples)


def normalized(line: str) -> str:
    """Ignores the widths of columns."""
    return re.sub("-{3,}", "---", " ".join(line.split()))


def matches(shown: list[str], printed: str) -> bool:
    """Whether the lines were printed consecutively. "..." is any text, or alone any number of lines."""
    pattern = "".join(
        r"(?:.*\n)*?" if line == "..." else ".*".join(map(re.escape, line.split("..."))) + "\n"
        for line in map(normalized, shown) if line)
    lines = "".join(line + "\n" for line in map(normalized, printed.splitlines()) if line)
    return re.search("^" + pattern, lines, re.M) is not None
