#!/usr/bin/env python3
"""Draws server-cpu.svg from the tables of README.md beside it: draw.py [--check]

It uses the table that names Cassandra's configuration in each row. With --check
nothing is written; the exit code is 1 if the picture does not match the table."""

import html
import pathlib
import sys

HERE = pathlib.Path(__file__).parent
PICTURE = HERE / "server-cpu.svg"
HEADER = ["operation", "Helenus", "Cassandra", "its configuration", "ratio"]
OURS, THEIRS, TEXT = "#1f6feb", "#8c959f", "#1f2328"
WIDTH, LEFT, RIGHT, TOP, ROW, BAR = 880, 270, 70, 64, 46, 15


def cells(line: str) -> list[str]:
    return [cell.strip() for cell in line.strip().strip("|").split("|")]


def micros(cell: str) -> float:
    return float(cell.split()[0])


def operations(text: str) -> list[tuple[str, float, float]]:
    found: list[tuple[str, float, float]] = []
    inside = False
    for line in text.splitlines():
        if not line.startswith("|"):
            inside = False
        elif cells(line)[:5] == HEADER:
            inside = True
        elif inside and not line.startswith("|--"):
            name, ours, theirs = cells(line)[:3]
            found.append((name, micros(ours), micros(theirs)))
    return found


def text(x: float, y: float, words: str, more: str = "") -> str:
    return f'<text x="{x:g}" y="{y:g}"{more}>{html.escape(words)}</text>'


def bar(y: float, length: float, colour: str, label: str) -> list[str]:
    return [
        f'<rect x="{LEFT}" y="{y:g}" width="{max(length, 1):.1f}" height="{BAR}" fill="{colour}"/>',
        text(LEFT + length + 6, y + BAR - 3, label, ' font-size="12"'),
    ]


def picture(rows: list[tuple[str, float, float]]) -> str:
    height = TOP + len(rows) * ROW + 12
    scale = (WIDTH - LEFT - RIGHT) / max(max(ours, theirs) for _, ours, theirs in rows)
    lines = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" font-family="sans-serif"'
        f' font-size="14" fill="{TEXT}">',
        f'<rect width="{WIDTH}" height="{height}" fill="#ffffff"/>',
        text(16, 26, "Server CPU for each operation, in µs", ' font-size="17" font-weight="bold"'),
        f'<rect x="16" y="40" width="12" height="12" fill="{OURS}"/>',
        text(34, 51, "Helenus", ' font-size="12"'),
        f'<rect x="100" y="40" width="12" height="12" fill="{THEIRS}"/>',
        text(118, 51, "Apache Cassandra 5.0.6", ' font-size="12"'),
    ]
    for at, (name, ours, theirs) in enumerate(rows):
        y = TOP + at * ROW + 6
        lines.append(text(LEFT - 12, y + BAR + 5, name, ' text-anchor="end"'))
        lines += bar(y, ours * scale, OURS, f"{ours:g}")
        lines += bar(y + BAR + 2, theirs * scale, THEIRS, f"{theirs:g}")
    lines.append("</svg>")
    return "\n".join(lines) + "\n"


def main() -> int:
    drawn = picture(operations((HERE / "README.md").read_text(encoding="utf-8")))
    if sys.argv[1:] == ["--check"]:
        if not PICTURE.exists() or PICTURE.read_text(encoding="utf-8") != drawn:
            print(f"{PICTURE} is not what the tables say: run {__file__}", file=sys.stderr)
            return 1
    elif sys.argv[1:]:
        print(__doc__, file=sys.stderr)
        return 2
    else:
        PICTURE.write_text(drawn, encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
