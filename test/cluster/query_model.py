"""Random writes and SELECTs with OR, IS NULL, lower(), upper() and ORDER BY, and their expected results."""

import itertools
import operator
import struct
from collections.abc import Callable
from dataclasses import dataclass
from random import Random
from typing import Any

from cassandra.murmur3 import murmur3

Row = dict[str, Any]

DEFINITION = ("(k int, c int, d int, s int STATIC, a int, b int, v int, t text, e set<int>,"
              " PRIMARY KEY (k, c, d)) WITH CLUSTERING ORDER BY (c ASC, d DESC) AND read_repair = 'NONE'")
INDEXED, REGULAR = "sabe", "abvte"
TEXTS = ["", "ab", "Ab", "AB", "abc", "b", "Éa", "éA"]
COMPARISONS: dict[str, Callable[[Any, Any], bool]] = {
    "=": operator.eq, "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge,
    "!=": operator.ne, "<>": operator.ne,
}
RANGES = ["<", "<=", ">", ">="]


def token(k: int) -> int:
    return int(murmur3(struct.pack(">i", k)))


def literal(value: object) -> str:
    return "null" if value is None else repr(value)


@dataclass
class Condition:
    text: str  # with a marker for each value
    values: list[Any]
    matches: Callable[[Row], bool]
    has_keys: bool = False  # whether every branch names partitions


def both(*parts: Condition) -> Condition:
    return Condition(" AND ".join(part.text for part in parts), [v for part in parts for v in part.values],
                     lambda row: all(part.matches(row) for part in parts),
                     any(part.has_keys for part in parts))


def either(*parts: Condition) -> Condition:
    return Condition(f"({' OR '.join(part.text for part in parts)})",
                     [v for part in parts for v in part.values],
                     lambda row: any(part.matches(row) for part in parts),
                     all(part.has_keys for part in parts))


@dataclass
class Query:
    text: str
    values: list[Any]
    expected: list[tuple[Any, ...]]

    def with_literals(self) -> str:
        return self.text.replace("?", "%s") % tuple(map(literal, self.values))


class Table:
    """The model of one table. Its statements must be applied in the order in which they are drawn."""

    def __init__(self, name: str, random: Random, partitions: int, clusterings: int) -> None:
        self.name, self.random = name, random
        self.sizes = {"k": partitions, "c": clusterings, "d": 3}
        self.rows: dict[tuple[int, int, int], Row] = {}
        self.statics: dict[int, int | None] = {}
        self.scanned: list[Row] = []  # empty after a write

    def value(self, column: str) -> Any:
        if column == "t":
            return self.random.choice(TEXTS)
        return self.random.randrange(self.sizes.get(column, 4))

    def write(self) -> str:
        self.scanned = []
        k, c, d = map(self.value, "kcd")
        kind = self.random.random()
        if kind < 0.1 or k == 0:  # partition 0 never has rows
            self.statics[k] = None if kind < 0.02 else self.value("s")
            return f"UPDATE {self.name} SET s = {literal(self.statics[k])} WHERE k = {k}"
        if kind < 0.22:
            prefix = (k, c) if kind < 0.13 else (k, c, d)
            self.rows = {key: row for key, row in self.rows.items() if key[:len(prefix)] != prefix}
            return f"DELETE FROM {self.name} WHERE " + " AND ".join(map("{} = {}".format, "kcd", prefix))
        cells = {"k": k, "c": c, "d": d}
        for column in self.random.sample(REGULAR, 3):
            value = {self.value("e"), self.value("e")} if column == "e" else self.value(column)
            cells[column] = None if self.random.random() < 0.1 else value
        self.rows.setdefault((k, c, d), {}).update(cells)
        return (f"INSERT INTO {self.name} ({', '.join(cells)})"
                f" VALUES ({', '.join(map(literal, cells.values()))})")

    def scan(self) -> list[Row]:
        rows = list(self.rows.values())
        with_rows = {row["k"] for row in rows}
        rows += [{"k": k} for k, s in self.statics.items() if s is not None and k not in with_rows]
        rows.sort(key=lambda row: (token(row["k"]), row.get("c"), -row.get("d", 0)))
        return [dict.fromkeys("cd" + REGULAR) | row | {"s": self.statics.get(row["k"])} for row in rows]

    # Conditions

    def compare(self, column: str, *symbols: str) -> Condition:
        symbol, value = self.random.choice(symbols or list(COMPARISONS)), self.value(column)
        return Condition(f"{column} {symbol} ?", [value],
                         lambda row: row[column] is not None and COMPARISONS[symbol](row[column], value),
                         column == "k" and symbol == "=")

    def among(self, column: str, negated: bool = False) -> Condition:
        values = [self.value(column) for _ in range(self.random.randint(2, 4))]
        return Condition(f"{column} {'NOT ' * negated}IN ({', '.join('?' * len(values))})", values,
                         lambda row: row[column] is not None and (row[column] in values) != negated,
                         column == "k" and not negated)

    def null_test(self, columns: str = "kcs" + REGULAR) -> Condition:
        column, negated = self.random.choice(columns), self.random.random() < 0.5
        return Condition(f"{column} IS {'NOT ' * negated}NULL", [],
                         lambda row: (row[column] is None) != negated)

    def function(self) -> Condition:
        function = self.random.choice([str.lower, str.upper])
        prefix = function(self.random.choice("aé"))
        like = Condition("t LIKE ?", [prefix + "%"], lambda row: row["t"].startswith(prefix))
        inner = self.random.choice([self.compare("t"), self.among("t"), like])
        return Condition(f"{function.__name__}(t){inner.text[1:]}", inner.values,
                         lambda row: row["t"] is not None and inner.matches({"t": function(row["t"])}))

    def tuples(self) -> Condition:
        symbol, bound = self.random.choice(list(COMPARISONS)), (self.value("c"), self.value("d"))
        return Condition(f"(c, d) {symbol} (?, ?)", list(bound), lambda row: (
            row["c"] is not None and COMPARISONS[symbol]((row["c"], row["d"]), bound)))

    def tokens(self) -> Condition:
        symbol, bound = self.random.choice(RANGES), token(self.value("k"))
        return Condition(f"token(k) {symbol} ?", [bound],
                         lambda row: COMPARISONS[symbol](token(row["k"]), bound))

    def indexed(self, column: str) -> Condition:
        if column != "e":
            return self.compare(column, "=", "=", self.random.choice(RANGES))
        value = self.value("e")
        return Condition("e CONTAINS ?", [value], lambda row: value in (row["e"] or ()))

    def choose(self, *rules: Callable[[], Condition]) -> Condition:
        return self.random.choice(rules)()

    def some(self, *rules: Callable[[], Condition], most: int = 3) -> Condition:
        return either(*(self.choose(*rules) for _ in range(self.random.randint(2, most))))

    def slices(self) -> Condition:
        return self.choose(lambda: self.compare("c"), lambda: self.among("c"), self.tuples,
                           lambda: both(self.compare("c", "="), self.compare("d", "=", "=", ">")))

    def partitions(self) -> Condition:
        return self.choose(lambda: self.compare("k", "="), lambda: self.among("k"))

    def by_key(self) -> Condition:
        return self.choose(self.partitions, lambda: both(self.partitions(), self.slices()),
                           lambda: both(self.partitions(), self.some(self.slices)))

    def by_index(self) -> Condition:
        return both(*map(self.indexed, self.random.sample(INDEXED, self.random.randint(1, 3))))

    def bounded(self) -> Condition:
        """Needs no ALLOW FILTERING."""
        return self.choose(lambda: self.some(self.by_key),
                           lambda: self.some(self.by_index, most=self.random.choice([3, 3, 3, 20])),
                           lambda: self.some(self.by_key, self.by_index),
                           lambda: both(self.choose(self.by_index, self.partitions),
                                        self.some(self.by_index)))

    def tree(self, depth: int) -> Condition:
        if depth > 0:
            parts = [self.tree(self.random.randrange(depth)) for _ in range(2)]
            return either(*parts) if self.random.random() < 0.5 else both(*parts)
        column = self.random.choice("kcdsabvt")
        return self.choose(lambda: self.compare(column), lambda: self.among(column, column in "dv"),
                           self.null_test, self.function, self.tuples, self.by_index, self.partitions,
                           lambda: either(self.tokens(), self.null_test()))

    def filtered(self) -> Condition:
        return self.choose(
            lambda: self.some(lambda: self.tree(2)),
            lambda: both(self.tree(3), self.choose(self.null_test, self.function)),
            lambda: both(self.bounded(), self.choose(self.tokens, lambda: self.tree(1))))

    # Queries

    def query(self) -> Query:
        form = self.random.choice(["rows"] * 4 + ["top", "merged"] * 2 + ["count", "groups", "distinct"])
        filters = self.random.random() < 0.5
        if form == "distinct":
            filters = True
            where = self.some(self.partitions, lambda: self.indexed("s"), lambda: self.null_test("ks"))
        elif form == "merged":
            where = self.choose(lambda: self.among("k"), self.by_key, lambda: self.some(self.by_key))
            where = both(where, self.null_test()) if filters else where
        else:
            where = self.filtered() if filters else self.bounded()
        self.scanned = self.scanned or self.scan()
        rows = list(filter(where.matches, self.scanned))
        if where.has_keys and form != "top":
            rows.sort(key=lambda row: row["k"])
        selected, clauses, expected = self.shape(form, rows)
        if form == "top" or self.random.random() < 0.3:
            limit = self.random.choice([1, 2, 5, 12, 1000])
            clauses, expected = f"{clauses} LIMIT {limit}", expected[:limit]
        return Query(f"SELECT {selected} FROM {self.name} WHERE {where.text} {clauses}"
                     + " ALLOW FILTERING" * filters, where.values, expected)

    def shape(self, form: str, rows: list[Row]) -> tuple[str, str, list[tuple[Any, ...]]]:
        """The select list, the clauses after WHERE, and the result."""
        if form == "count":
            return "count(*), count(v)", "", [(len(rows), sum(row["v"] is not None for row in rows))]
        if form == "distinct":
            return "DISTINCT k, s", "", [(first["k"], first["s"]) for first, *_ in groups(rows, "k")]
        clauses, selected = "", self.random.choice(["kcd", "kcdsvt"])
        reverse = form == "merged" and self.random.random() < 0.5
        if reverse:
            rows = [row for partition in groups(rows, "k") for row in reversed(partition)]
        if form == "groups" or form == "merged" and self.random.random() < 0.2:
            key, selected = self.random.choice(["k", "kc"]), "kcn"
            rows = [group[0] | {"n": len(group)} for group in groups(rows, key)]
            clauses = "GROUP BY " + ", ".join(key)
        order: dict[str, bool] = {}
        if form == "top":
            columns = [self.random.choice("ksavt"), *self.random.sample("bcd", self.random.randint(0, 2))]
            order = {column: self.random.random() < 0.5 for column in columns}
        elif form == "merged":
            order = self.random.choice([{"c": reverse}, {"c": reverse, "d": not reverse}])
        if order:
            clauses += " ORDER BY " + ", ".join(column + " DESC" * down for column, down in order.items())
        if form != "top" and self.random.random() < 0.2:
            clauses += " PER PARTITION LIMIT 2"
            rows = [row for partition in groups(rows, "k") for row in partition[:2]]
        for column, down in reversed(order.items()):
            nulls = [row for row in rows if row[column] is None]
            rows = sorted((row for row in rows if row[column] is not None), key=operator.itemgetter(column),
                          reverse=down)
            rows = nulls + rows if form == "merged" and not reverse else rows + nulls
        return (", ".join(selected).replace("n", "count(*)"), clauses,
                [tuple(row[column] for column in selected) for row in rows])


def groups(rows: list[Row], columns: str) -> list[list[Row]]:
    return [list(group) for _, group in itertools.groupby(rows, operator.itemgetter(*columns))]
