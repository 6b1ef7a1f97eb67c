"""Sinks that copy a topic of a table with COLUMNS. A copy maps (p, c) to the row's values that are not null,
and (p, None) to the static column."""

from typing import Any

COLUMNS = "(p int, c int, s int STATIC, a int, b int, e set<int>, l list<int>, PRIMARY KEY (p, c))"
Copy = dict[tuple[int, int | None], dict[str, Any]]


def upsert(copy: Copy, row: dict[str, Any]) -> None:
    for name in row.keys() - {"p"}:
        values = copy.setdefault((row["p"], None if name == "s" else row.get("c")), {})
        if row[name] is None or row[name] == []:
            values.pop(name, None)
        else:
            values[name] = list(row[name]) if name in "el" else row[name]
    if not copy.get((row["p"], None)):
        copy.pop((row["p"], None), None)


def table_rows(session: Any, table: str) -> Copy:
    copy: Copy = {}
    for row in session.execute(f"SELECT * FROM {table}"):
        upsert(copy, row)
    return copy


def deletes(event: Any, p: int, c: int | None) -> bool:
    if event["op"] == "t":
        return True
    if event["before"]["p"] != p or event["before"]["c"] not in (None, c):
        return False
    bounds = event["range"]
    return not bounds or (
        c is not None
        and (not bounds["lower"] or c + bounds["lower_inclusive"] > bounds["lower"]["c"])
        and (not bounds["upper"] or c - bounds["upper_inclusive"] < bounds["upper"]["c"]))


def apply(copy: Copy, event: Any) -> None:
    if event["op"] in "td":
        for key in [key for key in copy if deletes(event, *key)]:
            del copy[key]
        return
    row = {name: value for name, value in event["after"].items() if name not in event["unchanged"]}
    old = copy.get((row["p"], row.get("c")), {})
    added, removed = event["added"] or {}, event["removed"] or {}
    elements = {*old.get("e", []), *(added.get("e") or [])} - {*(removed.get("e") or [])}
    upsert(copy, {"e": sorted(elements), "l": old.get("l", []) + (added.get("l") or [])} | row)


def in_order(events: list[Any]) -> Copy:
    """Applies each event as it arrives."""
    copy: Copy = {}
    for event in (each for each in events if each):
        apply(copy, event)
    return copy


def by_position(events: list[Any]) -> Copy:
    """Follows the manual's rule for topics with several partitions. Static columns are left out."""
    copy: Copy = {}
    positions: dict[Any, str] = {}
    deletions = []
    for event in (each for each in events if each):
        row = event["after"] or event["before"] or {"c": None}
        if row["c"] is not None:
            apply(copy, event)
            positions[row["p"], row["c"]] = event["source"]["position"]
        elif event["op"] in "td":
            deletions.append(event)
    return {key: row for key, row in without_statics(copy).items() if not any(
        deletes(each, *key) and positions[key] < each["source"]["position"] for each in deletions)}


def compacted(records: list[Any]) -> Copy:
    """Keeps the last value of each row's key, as log compaction does."""
    last = {str(each["key"]): each["value"] for each in records if each["key"]["c"] is not None}
    return without_statics(in_order(list(last.values())))


def without_statics(copy: Copy) -> Copy:
    return {key: row for key, row in copy.items() if key[1] is not None}
