"""Formats the tables of README.md."""

from collections.abc import Iterable


def number(value: float) -> str:
    return f"{value:,.0f}" if value >= 9.95 else f"{value:.1f}"


def table(header: Iterable[str], rows: Iterable[Iterable[object]]) -> str:
    lines = ["| " + " | ".join(map(str, cells)) + " |" for cells in (header, *rows)]
    return "\n".join([lines[0], "|---|" + "--:|" * (lines[0].count("|") - 2), *lines[1:]])
