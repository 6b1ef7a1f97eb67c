"""Formats the tables of the benchmarks' pages."""

from collections.abc import Iterable


def number(value: float) -> str:
    return f"{value:,.0f}" if value >= 9.95 else f"{value:.1f}"


def table(header: Iterable[str], rows: Iterable[Iterable[object]], is_numeric: bool = True) -> str:
    lines = ["| " + " | ".join(map(str, cells)) + " |" for cells in (header, *rows)]
    alignment = "--:|" if is_numeric else "---|"
    return "\n".join([lines[0], "|---|" + alignment * (lines[0].count("|") - 2), *lines[1:]])
