"""Generates requests in which one or two places are repeated, nested or enlarged a thousandfold.

Each rule of the grammar asks `size` for the extent of its places. A request is generated twice from one seed:
first with every place small, to learn which places it has, and then with one or two of them large.
Some requests are sent together with others.
"""

import json
import random
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace

import admin_grammar
from admin_grammar import Route
from wire import collection, int32

COLUMNS = ("k int, c int, v blob, t text, n varint, d decimal, i int, l list<int>, s set<int>, "
           "m map<int, blob>, f frozen<list<blob>>, u frozen<tuple<blob, blob>>")
WIDE_COLUMNS, VIEWS = 1000, 8
SIBLINGS, VECTORS, DIMENSIONS = 20, 200, 256
INDEXED = ["t", "i", "n", "l", "s", "keys(m)"]

# The table, and how many times over it stores a write.
TABLES = {"plain": 1, "feed": 2, "tx": 3, "viewed": 1 + VIEWS, "indexed": 2, "wide": 1}

# Partitions that reads, conditions and some writes address, and about how many bytes each has.
SMALL, LARGE_VALUES, MANY_ROWS, LARGE_COLLECTIONS = 1, 2, 3, 4
STORED_BYTES = {SMALL: 100, LARGE_VALUES: 500_000, MANY_ROWS: 100_000, LARGE_COLLECTIONS: 300_000}
FIRST_WRITTEN_KEY = 100
KEY_BYTES = 60_000
# Above this many combinations of two IN lists, a node reads whole partitions.
LOOKUPS_MAX = 1 << 18

# How many other requests are sent together with every fifth one.
BESIDE_MAX = 3

# How a statement is sent. With "prepare" each copy has its own text, and is not executed.
FORMS = ["query", "query", "query", "execute", "execute", "traced", "unpaged", "prepare"]


def schema() -> Iterator[str]:
    wide = "".join(f", w{i} blob" for i in range(WIDE_COLUMNS))
    extras = {"feed": " WITH cdc = {'enabled': true}", "tx": " WITH transactional_mode = 'full'"}
    for table in TABLES:
        yield (f"CREATE TABLE g.{table} ({COLUMNS}{wide if table == 'wide' else ''}, PRIMARY KEY (k, c))"
               + extras.get(table, ""))
    for i in range(VIEWS):
        yield (f"CREATE MATERIALIZED VIEW g.view{i} AS SELECT * FROM g.viewed "
               "WHERE k IS NOT NULL AND c IS NOT NULL PRIMARY KEY (c, k)")
    for column in INDEXED:
        yield f"CREATE INDEX ON g.indexed ({column}) USING 'sai'"
    yield "CREATE TABLE g.counts (k int, c int, i counter, PRIMARY KEY (k, c))"
    yield f"CREATE TABLE g.siblings ({COLUMNS}, PRIMARY KEY (k, c)) WITH conflict_resolution = 'siblings'"
    for _ in range(SIBLINGS):
        yield f"INSERT INTO g.siblings (k, c, v, t, n, d) VALUES (1, 0, 0x{'00' * 5000}, 'a', 7, 1.5)"
    yield f"CREATE TABLE g.vectors (k int PRIMARY KEY, e vector<float, {DIMENSIONS}>)"
    yield "CREATE INDEX ON g.vectors (e) USING 'sai'"
    for k in range(VECTORS):
        yield f"INSERT INTO g.vectors (k, e) VALUES ({k}, {[float(k + i) for i in range(DIMENSIONS)]})"
    function = "CREATE FUNCTION g.{} RETURNS NULL ON NULL INPUT RETURNS text LANGUAGE java AS $$ {} $$"
    yield function.format("twice(a text)", "return a + a;")
    yield function.format("joined(a text, b text)", "return a + b;")
    yield "CREATE AGGREGATE g.all_joined(text) SFUNC joined STYPE text INITCOND ''"
    yield ("CREATE TABLE g.checked (k int PRIMARY KEY, j text CHECK JSON, r text CHECK REGEXP() = '(a|b)*c', "
           "t text CHECK LENGTH() < 1000000 AND OCTET_LENGTH() != 3, n varint CHECK n > 0)")
    yield "CREATE TYPE g.pair (x blob, y blob)"
    yield ("CREATE TABLE g.keyed (a blob, b int, c blob, e int, z blob STATIC, v blob, s set<int>, p pair, "
           "PRIMARY KEY ((a, b), c, e))")
    row, many = "UPDATE g.keyed SET v = 0x01 WHERE a = 0x01 AND", ", ".join(map(str, range(1000)))
    yield f"{row} b = {SMALL} AND c = 0x01 AND e = 0"
    yield f"{row} b = {LARGE_VALUES} AND c = 0x{'01' * KEY_BYTES} AND e = 0"
    yield f"{row} b = {MANY_ROWS} AND c = 0x01 AND e IN ({many})"
    yield f"UPDATE g.keyed SET z = 0x{'01' * 400_000} WHERE a = 0x01 AND b = {MANY_ROWS}"


def stored_rows(table: str) -> Iterator[tuple[str, list[bytes]]]:
    insert = f"INSERT INTO g.{table} (k, c, v, t, n, d, i) VALUES (?, 0, ?, 'a\"b', 7, 1.5, 1)"
    yield insert, [int32(SMALL), b"x"]
    yield insert, [int32(LARGE_VALUES), bytes(500_000)]
    yield insert, [int32(LARGE_COLLECTIONS), b"x"]
    yield (f"UPDATE g.{table} SET v = 0x01, t = 'a', n = 7, d = 1.5, i = 1 "
           f"WHERE k = {MANY_ROWS} AND c IN ?", [collection([int32(c) for c in range(1000)])])
    numbers = collection([int32(i) for i in range(5000)])
    yield f"UPDATE g.{table} SET l = ?, s = ? WHERE k = {LARGE_COLLECTIONS} AND c = 0", [numbers, numbers]


@dataclass
class Request:
    """One of: a statement; `entries` times that statement in a BATCH message; a request to the admin port."""

    text: str = ""
    named: dict[str, bytes] = field(default_factory=dict)
    entries: int = 0
    path: str = ""
    method: str = "POST"
    copies: int = 1  # sent at once
    form: str = "query"  # see FORMS
    connections: int = 1  # over which the copies are spread
    touched: int = 0  # the stored bytes that it may read or write
    large: tuple[str, ...] = ()
    before: list[str] = field(default_factory=list)  # statements whose cost is not measured
    after: list[str] = field(default_factory=list)
    beside: list["Request"] = field(default_factory=list)  # sent at the same time, on a connection each


class Grammar:
    def __init__(self, seed: int, large: tuple[str, ...], routes: Sequence[Route]) -> None:
        self.random, self.large, self.routes = random.Random(seed), large, routes
        self.places: set[str] = set()
        self.request = Request(large=large)
        self.table = self.random.choice(list(TABLES))
        self.value_bytes = 0  # of the row that is being written

    def size(self, place: str, small: int, large: int) -> int:
        self.places.add(place)
        return large if place in self.large else small

    def choose(self, *rules: Callable[[], str]) -> str:
        return self.random.choice(rules)()

    def repeat(self, place: str, item: Callable[[int], str], separator: str = ", ") -> str:
        return separator.join(map(item, range(self.size(place, 1, 1000))))

    def marker(self, name: str, value: bytes) -> str:
        self.request.named[name] = value
        return ":" + name

    def nest(self, term: str, *wrappers: str) -> str:
        wrapper = self.random.choice(wrappers)
        for _ in range(self.size("nesting", self.random.randint(0, 1), self.random.choice([18, 40, 95]))):
            term = wrapper.replace("#", term)
        return term

    # Terms

    def blob(self) -> str:
        size = self.size("value", 100, 100_000)
        self.value_bytes += size
        term = self.choose(lambda: self.marker("v", bytes(size)), lambda: self.marker("v", bytes(size)),
                           lambda: "0x" + "00" * size)
        return self.nest(term, "text_as_blob(blob_as_text(#))", "text_as_blob(to_json(blob_as_text(#)))")

    def digits(self) -> str:
        count = self.size("digits", 5, self.random.choice([5000, 2_000_000]))
        self.value_bytes += count
        return "7" * count

    def number(self) -> str:
        term = self.choose(self.digits, lambda: self.marker("n", b"\x01" * len(self.digits())),
                           lambda: f"from_json('{self.digits()}')")
        return term + self.random.choice([" + ", " * "]).join([""] + ["99999"] * self.size("operands", 0, 90))

    def decimal(self) -> str:
        return self.choose(lambda: f"{self.digits()}.5", lambda: f"1e{self.size('exponent', 2, 999_999_999)}",
                           lambda: f"from_json('\"{self.digits()}\"')")

    def numbers(self, name: str, place: str, first: int = 0, large: int = 10_000) -> tuple[str, int]:
        """A list as a marker or as a literal without its brackets, and its length."""
        items = range(first, first + self.size(place, 2, large))
        if self.random.random() < 0.6:
            return self.marker(name, collection([int32(i) for i in items])), len(items)
        return ", ".join(map(str, items)), len(items)

    def elements(self, brackets: str) -> str:
        text, count = self.numbers("e", "elements")
        self.value_bytes += 40 * count
        return text if text[0] == ":" else brackets[0] + text + brackets[1]

    def among(self, column: str, place: str, first: int) -> tuple[str, int]:
        text, count = self.numbers(column + "list", place, first)
        return f"{column} IN {text if text[0] == ':' else f'({text})'}", count

    def stored_key(self) -> int:
        key = self.size("stored", SMALL, self.random.choice([LARGE_VALUES, MANY_ROWS, LARGE_COLLECTIONS]))
        self.request.touched += STORED_BYTES[key]
        return key

    # Writes

    def assignments(self) -> str:
        def repeated(item: Callable[[int, str], str], term: str, before: str = "", after: str = "") -> str:
            self.value_bytes *= self.size("assignments", 1, 1000)
            return before + self.repeat("assignments", lambda i: item(i, term)) + after

        if self.table == "wide":
            return repeated(lambda i, term: f"w{i} = {term}", self.blob())
        return self.choose(
            lambda: f"v = {self.blob()}",
            lambda: f"v = {self.blob()}",
            lambda: f"n = {self.number()}",
            lambda: f"d = {self.decimal()}",
            lambda: f"s = {self.elements('{}')}",
            lambda: repeated(lambda _, term: f"l = l + {term}", self.elements("[]")),
            lambda: repeated(lambda _, term: f"l = l - {term}", self.elements("[]")),
            lambda: repeated(lambda i, term: f"m[{i}] = {term}", self.blob()),
            lambda: repeated(lambda i, term: f"{i}: {term}", self.blob(), "m = {", "}"),
            lambda: repeated(lambda _, term: term, self.blob(), "f = [", "]"))

    def written(self, rows: int) -> None:
        self.request.touched += rows * (self.value_bytes + 200) * TABLES.get(self.table, 1)
        self.value_bytes = 0

    def where_written(self) -> tuple[str, int]:
        keys, key_count = self.among("k", "keys", FIRST_WRITTEN_KEY)
        rows, row_count = self.among("c", "clustering keys", 0)
        return f"WHERE {keys} AND {rows}", key_count * row_count

    def update(self) -> str:
        assignments, (where, rows) = self.assignments(), self.where_written()
        self.written(rows)
        return f"UPDATE g.{self.table} SET {assignments} {where}"

    def delete(self) -> str:
        where, rows = self.where_written()
        cells = self.choose(lambda: "", lambda: self.repeat("assignments", lambda i: f"m[{i}]"))
        self.value_bytes = 10 * len(cells)
        self.written(rows)
        return f"DELETE {cells} FROM g.{self.table} {where}"

    def counters(self) -> str:
        where, rows = self.where_written()
        self.written(rows)
        return f"UPDATE g.counts SET {self.repeat('assignments', lambda _: 'i = i + 1')} {where}"

    def one_row(self) -> str:
        assignments = self.assignments()
        self.written(1)
        return f"UPDATE g.{self.table} SET {assignments} WHERE k = {FIRST_WRITTEN_KEY - 1} AND c = 0"

    def insert_json(self) -> str:
        row = self.choose(lambda: f'"n": {self.digits()}', lambda: f'"d": "{self.digits()}"',
                          lambda: f'"l": {[0] * self.size("elements", 2, 1_000_000)}')
        self.value_bytes = 10 * len(row)
        self.written(1)
        return f"INSERT INTO g.{self.table} JSON '{{\"k\": {FIRST_WRITTEN_KEY - 2}, \"c\": 0, {row}}}'"

    def conditional(self) -> str:
        condition = self.choose(lambda: f"v != {self.blob()}", lambda: f"l = {self.elements('[]')}",
                                lambda: f"n > {self.number()}", lambda: self.among("i", "elements", 0)[0],
                                lambda: "l CONTAINS 4999", lambda: "l[4999] = 4999")
        conditions = self.repeat("conditions", lambda _: condition, " AND ")
        return f"UPDATE g.{self.table} SET i = 1 WHERE k = {self.stored_key()} AND c = 0 IF {conditions}"

    def batch(self) -> str:
        statement = self.choose(self.update, self.one_row, self.conditional)
        count = self.size("entries", 2, 1000)
        self.request.touched *= count
        if self.random.random() < 0.5:
            self.request.entries = count
            return statement
        return f"BEGIN UNLOGGED BATCH {'; '.join([statement] * self.fitting(count, statement))} APPLY BATCH"

    @staticmethod
    def fitting(count: int, text: str) -> int:
        return max(1, min(count, 8_000_000 // len(text)))

    def transaction(self) -> str:
        self.table = "tx"
        key = self.stored_key()
        read = f"SELECT * FROM g.tx WHERE k = {key} AND c = 0"
        lets = self.repeat("lets", lambda i: f"LET r{i} = ({read});", " ")
        returned = self.repeat("selectors", lambda _: "r0.v")
        conditions = self.repeat("conditions", lambda _: "r0.v IS NOT NULL", " AND ")
        write = self.choose(self.update, self.one_row,
                            lambda: "UPDATE g.tx SET v = r0.v WHERE k = 97 AND c = 0")
        count = self.fitting(self.size("entries", 1, 1000), write)
        self.request.touched *= count * self.size("lets", 1, 1000)
        return (f"BEGIN TRANSACTION {lets} SELECT {returned}; IF {conditions} THEN {f'{write}; ' * count}"
                "END IF COMMIT TRANSACTION")

    # Reads

    def selector(self) -> str:
        def column() -> str:
            return self.random.choice(["v", "v", "t", "l", "s", "n", "d"])

        return self.choose(
            column, column,
            lambda: f"{self.random.choice(['max', 'min', 'count'])}({column()})",
            lambda: self.nest(column(), "to_json(#)", "[#]", "(#, 1)", "to_json([#, t])"),
            lambda: self.nest("n", "(# * n)", "(# + n)"),
            lambda: f"collection_{self.random.choice(['count', 'max', 'sum'])}(l)",
            lambda: f"[{self.repeat('parts', lambda _: 'v')}]",
            lambda: f"{self.random.choice(['writetime', 'ttl'])}({column()})",
            lambda: f"(blob){self.blob()}",
            lambda: self.random.choice(["s[4999]", "s[4998..]", "maxwritetime(l)", "mask_hash(v)"]),
            lambda: self.random.choice(["to_json(#)", "cast(# AS text)", "# * #", "# / n"]).replace(
                "#", f"(varint){self.digits()}"),
            lambda: self.random.choice(["to_json(#)", "cast(# AS varint)", "round(#)", "# + d", "# % d"])
            .replace("#", f"(decimal){self.decimal()}"),
            lambda: f"to_json(blob_as_varint({self.random.choice(['v', self.blob().replace('00', '01')])}))")

    def selectors(self) -> str:
        selector = self.selector()
        count = self.fitting(self.size("selectors", 1, 1000), selector)
        return self.random.choice(["", "", "JSON "]) + ", ".join([selector] * count)

    def select(self) -> str:
        key = self.stored_key()
        keys = self.choose(lambda: f"k = {key}", lambda: f"k IN ({self.repeat('keys', lambda _: str(key))})")
        rest = self.choose(lambda: "", lambda: "GROUP BY k, c", lambda: "ORDER BY c DESC",
                           lambda: "AND " + self.among("c", "clustering keys", 0)[0])
        return f"SELECT {self.selectors()} FROM g.{self.table} WHERE {keys} {rest}"

    def select_missing(self) -> str:
        (keys, key_count), (rows, row_count) = self.among("k", "keys", -20_000), self.among("c", "rows", 0)
        self.request.touched += 200 * min(key_count * row_count, LOOKUPS_MAX)
        return f"SELECT {self.selectors()} FROM g.{self.table} WHERE {keys} AND {rows}"

    def filtered(self) -> str:
        relation = self.choose(
            lambda: "l CONTAINS 4999", lambda: "s CONTAINS 1", lambda: f"v > {self.blob()}",
            lambda: self.among("i", "elements", 0)[0], lambda: f"n < {self.number()}")
        relations = " AND ".join([relation] * self.fitting(self.size("conditions", 1, 1000), relation))
        return f"SELECT c FROM g.{self.table} WHERE k = {self.stored_key()} AND {relations} ALLOW FILTERING"

    def virtual(self) -> str:
        selector = self.nest("key", "to_json(#)", "[#]")
        return f"SELECT {self.repeat('selectors', lambda _: selector)} FROM system.local"

    def changes(self) -> str:
        self.request.touched += sum(STORED_BYTES.values()) * 10
        return f"SELECT {self.selectors()} FROM CHANGES OF g.feed LIMIT 3"

    def all_columns(self) -> str:
        """Short statements whose plans have every column of the table."""
        self.table = self.random.choice([self.table, "wide"])
        count = self.size("entries", 1, 5000)
        self.request.touched += count * 20 * (WIDE_COLUMNS if self.table == "wide" else 10)
        row = self.marker("j", f'{{"k": {FIRST_WRITTEN_KEY - 4}, "c": 0}}'.encode())
        insert = f"INSERT INTO g.{self.table} JSON {row} DEFAULT {self.random.choice(['NULL', 'UNSET'])};"
        return self.random.choice([f"BEGIN BATCH {insert * count} APPLY BATCH", f"DESCRIBE g.{self.table}",
                                   f"SELECT * FROM g.{self.table} WHERE k = {SMALL}",
                                   "SELECT * FROM system_schema.columns"])

    def names(self) -> str:
        name = "x" * self.size("name", 1, 200)
        markers = [self.marker(f"{name}{i}", int32(i)) for i in range(self.size("markers", 2, 20_000))]
        ending = self.random.choice(["", "", " AND", f" AND {name} = 1", f" /* {name * 5000} */", " '"])
        return f"SELECT c AS {name} FROM g.plain WHERE k = {SMALL} AND c IN ({', '.join(markers)}){ending}"

    # Composite and long keys, and static columns

    def key(self, name: str) -> str:
        size = self.size(f"key {name}", 1, KEY_BYTES)
        self.value_bytes += size
        return self.marker(name, b"\x02" * size)

    def keyed_write(self) -> str:
        (keys, key_count), (rows, row_count) = self.among("b", "keys", 0), self.among("e", "rows", 0)
        where = f"WHERE a = {self.key('a')} AND {keys} AND c = {self.key('c')}"

        def with_elements() -> str:
            self.value_bytes *= self.size("elements", 2, 10_000)  # each is stored with its row's key
            return f"UPDATE g.keyed SET s = {self.elements('{}')} {where} AND {rows}"

        statement = self.choose(
            with_elements,
            lambda: f"UPDATE g.keyed SET z = {self.blob()}, p = {{x: {self.blob()}}} {where} AND {rows}",
            lambda: f"UPDATE g.keyed SET {self.repeat('assignments', lambda _: 's = s + {}')} {where} "
                    f"AND {rows}",
            lambda: f"DELETE FROM g.keyed {where} AND e > 0",
            lambda: f"SELECT v FROM g.keyed {where} AND {rows}")
        self.written(key_count * row_count)
        return statement

    def keyed_read(self) -> str:
        key = self.size("stored", SMALL, self.random.choice([LARGE_VALUES, MANY_ROWS]))
        self.request.touched += 500_000
        where = f"WHERE a = 0x01 AND b = {key}"
        if self.random.random() < 0.3:
            condition = self.random.choice(["v = 0x02", "z = 0x02 AND v = 0x01", "EXISTS"])
            update = f"UPDATE g.keyed SET v = 0x01 {where} AND c = 0x01 AND e = # IF {condition};"
            updates = self.repeat("entries", lambda i: update.replace("#", str(i)), " ")
            return f"BEGIN BATCH {updates} APPLY BATCH"
        selector = self.random.choice(["c", "z", "count(c)", "count(z)", "token(a, b)", "p.x"])
        rest = self.choose(
            lambda: "", lambda: "GROUP BY a, b, c, e", lambda: "AND z > 0x00 ALLOW FILTERING",
            lambda: "AND (c, e) IN (" + self.repeat("rows", lambda i: f"({self.key('c')}, {i})") + ")")
        return f"SELECT {self.repeat('selectors', lambda _: selector)} FROM g.keyed {where} {rest}"

    # Features with state or tables of their own

    def siblings(self) -> str:
        self.request.touched += SIBLINGS * 5000
        self.table = "siblings"
        context = "0x" + "01" * self.size("context", 13, 1_000_000)
        return self.choose(
            lambda: f"SELECT {self.selectors()} FROM g.siblings WHERE k = 1",
            lambda: f"SELECT {self.repeat('selectors', lambda _: 'context()')} FROM g.siblings WHERE k = 1",
            lambda: f"DELETE FROM g.siblings USING CONTEXT {context} WHERE k = 2 AND c = 0",
            self.update)

    def nearest(self) -> str:
        self.request.touched += VECTORS * DIMENSIONS * 4
        count = self.size("elements", DIMENSIONS, 100_000)
        wanted = self.choose(lambda: self.marker("e", b"\x3f\x80\0\0" * count), lambda: str([1.0] * count))
        selector = self.random.choice(["e", "to_json(e)", "similarity_cosine(e, e)"])
        return (f"SELECT {self.repeat('selectors', lambda _: selector)} FROM g.vectors "
                f"ORDER BY e ANN OF {wanted} LIMIT {self.size('rows', 1, 1000)}")

    def functions(self) -> str:
        text = self.choose(lambda: "t", lambda: f"blob_as_text({self.blob()})", lambda: "to_json(v)")
        call = self.random.choice(["#", "g.all_joined(#)"]).replace(
            "#", self.nest(f"g.twice({text})", "g.twice(#)", "g.joined(#, t)"))
        calls = [call] * self.fitting(self.size("selectors", 1, 1000), call)
        return f"SELECT {', '.join(calls)} FROM g.{self.table} WHERE k = {self.stored_key()}"

    def definition(self) -> str:
        self.request.after += [f"DROP {kind} IF EXISTS g.made" for kind in ("TABLE", "TYPE", "FUNCTION")]
        kind = self.nest("int", "frozen<list<#>>", "frozen<tuple<#, int>>", "frozen<map<int, #>>")
        columns = self.repeat("columns", lambda i: f"c{i} {kind}")
        arguments = self.repeat("columns", lambda i: f"c{i} list<{kind}>")
        create = f"CREATE TABLE IF NOT EXISTS g.made (k int, {columns}, PRIMARY KEY (k"
        return self.choose(
            lambda: f"{create})) WITH comment = '{'x' * self.size('value', 10, 1_000_000)}'",
            lambda: f"{create}, {self.repeat('columns', lambda i: f'c{i}')}))",
            lambda: f"CREATE TYPE IF NOT EXISTS g.made ({columns})",
            lambda: (f"CREATE OR REPLACE FUNCTION g.made ({arguments}) CALLED ON NULL INPUT RETURNS int "
                     f"LANGUAGE java AS $$ int n = 0; {'n++;' * self.size('lines', 1, 9000)} return n; $$"))

    def derived(self) -> str:
        """A write to a table with many views or indexes."""
        views, indexes = self.size("views", 1, 100), self.size("indexes", 1, 100)
        columns = "".join(f", w{i} text" for i in range(indexes))
        self.request.before += [f"CREATE TABLE g.made (k int, c int, v blob{columns}, PRIMARY KEY (k, c))"]
        self.request.before += [f"CREATE INDEX ON g.made (w{i}) USING 'sai'" for i in range(indexes)]
        self.request.before += [f"CREATE MATERIALIZED VIEW g.made{i} AS SELECT k, c, v FROM g.made "
                                "WHERE k IS NOT NULL AND c IS NOT NULL PRIMARY KEY (c, k)"
                                for i in range(views)]
        self.request.after += [f"DROP MATERIALIZED VIEW g.made{i}" for i in range(views)]
        self.request.after += ["DROP TABLE g.made"]
        value, (keys, rows) = self.blob(), self.among("k", "keys", 0)
        self.request.touched += rows * ((self.value_bytes + 200) * (1 + views) + 100 * indexes)
        texts = "".join(f", w{i} = 'a'" for i in range(indexes))
        return f"UPDATE g.made SET v = {value}{texts} WHERE {keys} AND c = 0"

    # Cassandra 6's syntax

    def relations(self, *patterns: str) -> str:
        """Many relations of one or two kinds, in which # is a number that differs each time."""
        kinds = [self.random.choice(patterns) for _ in range(self.random.choice([1, 1, 2]))]
        return " AND ".join(kinds[i % len(kinds)].replace("#", str(i))
                            for i in range(self.size("relations", 2, self.random.choice([3000, 20_000]))))

    def exclusions(self) -> str:
        """Restrictions that cut many holes in the range of a partition's rows."""
        key = self.stored_key()
        where = self.choose(
            lambda: self.relations("c != #", "c != #", "c NOT IN (#, -#)", "(c) != (#)"),
            lambda: self.among("c", "rows", 0)[0].replace(" IN ", " NOT IN "),
            lambda: f"c BETWEEN 0 AND 500 AND {self.relations('c != #')}")
        if self.random.random() < 0.25:
            self.request.touched += 200 * (where.count(",") + where.count("AND") + 10_000 * (":" in where))
            self.request.touched *= TABLES[self.table]
            return f"DELETE FROM g.{self.table} WHERE k = {FIRST_WRITTEN_KEY - 5} AND {where}"
        order = self.random.choice(["", "ORDER BY c DESC"])
        return f"SELECT c FROM g.{self.table} WHERE k = {key} AND {where} {order}"

    def negated_filters(self) -> str:
        relations = self.relations("i != -#", "i NOT IN (-#)", "s NOT CONTAINS -#", "l NOT CONTAINS -#",
                                   "m NOT CONTAINS KEY #", "l[#] != -1", "m[#] != 0x01", "t LIKE '%#%'")
        hints = self.choose(lambda: "", lambda: " WITH excluded_indexes = {"
                            + self.repeat("hints", lambda _: "indexed_i_idx") + "}")
        return (f"SELECT c FROM g.{self.table} WHERE k = {self.stored_key()} AND {relations} "
                f"ALLOW FILTERING{hints if self.table == 'indexed' else ''}")

    def patterns(self) -> str:
        pattern = self.random.choice(["%#", "#%", "%#%"]).replace("#", "a" * self.size("value", 1, 100_000))
        function = self.random.choice(["length(t)", "octet_length(v)", "format_bytes(i)", "format_time(n)"])
        return (f"SELECT {self.repeat('selectors', lambda _: function)} FROM g.{self.table} "
                f"WHERE k = {self.stored_key()} AND t LIKE '{pattern}' ALLOW FILTERING")

    def constrained(self) -> str:
        size = self.size("value", 2, self.random.choice([100, 200_000]))
        assignment = self.choose(
            lambda: f"j = '{'[' * size}{']' * size}'", lambda: f"j = '{[0] * size}'",
            lambda: f"j = '{self.digits()}'", lambda: f"r = '{'ab' * size}{self.random.choice('cd')}'",
            lambda: f"t = '{'x' * size}'", lambda: f"n = {self.number()}")
        keys, rows = self.among("k", "keys", 0)
        self.request.touched += rows * (len(assignment) + 200)
        return f"UPDATE g.checked SET {assignment} WHERE {keys}"

    def annotated(self) -> str:
        self.request.after += ["DROP TABLE IF EXISTS g.made"]
        text = "x" * self.size("value", 10, 1_000_000)
        create = "CREATE TABLE IF NOT EXISTS g.made (k int PRIMARY KEY, "
        if self.random.random() < 0.3:
            self.request.before += [create + "v text)"]
            kind = self.random.choice(["COMMENT", "SECURITY LABEL"])
            return f"{kind} ON {self.random.choice(['TABLE g.made', 'COLUMN g.made.v'])} IS '{text}'"
        return self.choose(
            lambda: f"CREATE TABLE IF NOT EXISTS g.made LIKE g.{self.table} WITH comment = '{text}'",
            lambda: f"{create}v int CHECK {self.relations('v != #')})",
            lambda: f"{create}v text CHECK {self.relations('LENGTH() != #', 'OCTET_LENGTH() != #')})",
            lambda: f"{create}v text CHECK REGEXP() = '{self.nest(text, '(#)*', '(#|y){9}')}')",
            lambda: create + self.repeat("columns", lambda i: f"c{i} int NOT NULL CHECK c{i} > 0") + ")")

    # OR, IS NULL, lower(), upper() and sorting

    def alternatives(self) -> str:
        leaf = self.random.choice(["c = #", "i = #", "i > #", "v IS NULL", "lower(t) = '#'", "(c) > (#)",
                                   "upper(t) LIKE '%#%'", "s CONTAINS -#", "l IS NULL", "token(k) = #"])
        count = self.size("branches", 2, self.random.choice([250, 10_000]))
        leaves = [leaf.replace("#", str(i)) for i in range(count)]
        where = self.choose(
            lambda: " OR ".join(leaves),
            lambda: " AND ".join(f"({each} OR c < 5)" for each in leaves),
            lambda: f"({' OR '.join(leaves)}) AND {self.relations('c != #', 'i = #')}",
            lambda: f"({' OR '.join(leaves)}) AND {self.among('c', 'rows', 0)[0]}")
        where = self.nest(where, "(#) OR c = 1", "(# OR i = 2) AND c > 0")
        return (f"{self.random.choice(['', '', 'EXPLAIN '])}SELECT c FROM g.{self.table} "
                f"WHERE k = {self.stored_key()} AND ({where}) ALLOW FILTERING")

    def key_alternatives(self) -> str:
        rows, count = self.among("c", "rows", 0)
        branches = self.size("branches", 2, 250)
        self.request.touched += 200 * count * branches
        leaf = self.random.choice([f"k = -# AND {rows}", "i = -#", f"i = -# OR k = -# AND {rows}"])
        return "SELECT c FROM g.indexed WHERE " + " OR ".join(
            leaf.replace("#", str(i + 1)) for i in range(self.fitting(branches, leaf)))

    def ordered(self) -> str:
        column = self.random.choice(["c DESC", "v", "t DESC, n, d", "f, u"])
        selected = self.choose(self.selectors, lambda: self.nest("t", "lower(upper(#))"))
        return (f"SELECT {selected} FROM g.{self.table} WHERE k IN (0, {self.stored_key()}) ORDER BY "
                f"{self.repeat('orderings', lambda _: column)} LIMIT {self.size('rows', 1, 2_000_000_000)}")

    def statement(self) -> str:
        return self.choose(
            self.update, self.update, self.update, self.delete, self.counters, self.insert_json,
            self.conditional, self.batch, self.batch, self.transaction, self.select, self.select, self.select,
            self.select_missing, self.filtered, self.virtual, self.changes,
            lambda: "EXPLAIN " + self.select(),
            self.siblings, self.nearest, self.functions, self.definition, self.derived,
            self.all_columns, self.names, self.keyed_write, self.keyed_write,
            self.keyed_read, self.keyed_read, self.exclusions, self.exclusions, self.negated_filters,
            self.negated_filters, self.patterns, self.constrained, self.annotated,
            self.alternatives, self.alternatives, self.key_alternatives, self.ordered)

    def console(self) -> str:
        self.request.path = self.random.choice(["/console/split", "/console/cql", "/v1/flush"])
        if self.request.path == "/console/split":
            return json.dumps({"text": "a;" * self.size("statements", 500, 500_000)})
        if self.request.path == "/v1/flush":
            return '{"keyspace": [' + ",".join(["{}"] * self.size("elements", 300, 300_000)) + "]}"
        return json.dumps({"statement": self.select()})

    def admin(self) -> str:
        route = self.random.choice(self.routes)
        self.request.method, self.request.path = route.method, route.path
        self.request.touched += admin_grammar.TOUCHED_BYTES * (route.method != "GET")
        return json.dumps(admin_grammar.body(route, self.random, self.size), separators=(",", ":"))

    def generate(self) -> Request:
        kind = self.random.random()
        self.request.text = (self.console if kind < 0.06 else self.admin if kind < 0.2 else self.statement)()
        is_read = self.request.text.startswith("SELECT")
        self.request.form = self.random.choice(FORMS)
        many = 1000 if self.request.form == "prepare" and not self.request.path else 60 if is_read else 12
        self.request.copies = self.size("copies", 1, many)
        self.request.connections = min(self.request.copies, self.random.choice([1, 1, 12]))
        return self.request


def generate(seed: int, routes: Sequence[Route]) -> Request:
    request = generate_one(seed, routes)
    if seed % 5 == 0:
        others = [generate_one(seed * 1000 + i, routes) for i in range(1, BESIDE_MAX + 1)]
        request.beside = [replace(other, connections=1) for other in others
                          if not other.before and not other.after]
    return request


def generate_one(seed: int, routes: Sequence[Route]) -> Request:
    small = Grammar(seed, (), routes)
    small.generate()
    places = sorted(small.places)
    chooser = random.Random(-seed)
    large = chooser.sample(places, min(len(places), chooser.choice([1, 2, 2, 2])))
    return Grammar(seed, tuple(large), routes).generate()


# Requests that ended or stalled a node: their large places, and patterns for their form and text, small and
# large. Their seeds are searched, because every change of the grammar changes what a seed generates.
KNOWN = {
    "many_keys": (("value", "keys"), r"execute UPDATE g\.plain SET v = :v WHERE k IN", ""),
    "aggregates": (("selectors", "stored"), r"query SELECT m..\(v\) FROM g", rf"k = {LARGE_VALUES} "),
    "console": (("statements", "copies"), r'query \{"text"', ""),
    "nested_json": (("nesting", "copies"), r"query SELECT to_json\(key\)", r"SELECT (to_json\(){40}key"),
    "long_literal": (("digits",), r"query UPDATE g\.plain SET d = 7", " 7{1000000}"),
    "many_columns": (("value", "assignments"), r"execute UPDATE g\.wide SET w0 = :v WHERE k IN", ""),
    "long_clustering": (("key c", "rows"), r"query UPDATE g\.keyed SET z", ""),
    "prepared": (("markers", "copies"), r"prepare SELECT c AS x .*\)$", ""),
    "named_values": (("markers", "copies"), r"execute SELECT c AS x .*\)$", ""),
    "not_equal": (("relations",), r"query SELECT c FROM g\.plain WHERE k = 1 AND c != 0 AND c != 1 ",
                  "c != 19999 "),
    "repeated_table": (("items",), r'\w+ \{"keyspace":"g","tables":\["plain","plain"\]\}/v1/flush', ""),
}


def known(name: str, routes: Sequence[Route]) -> Request:
    places, small_pattern, large_pattern = KNOWN[name]
    routes = [route for route in routes if route.path in small_pattern] or routes
    for seed in range(100_000):
        small = Grammar(seed, (), routes).generate()
        if not small.entries and re.match(small_pattern, f"{small.form} {small.text}{small.path}"):
            large = Grammar(seed, places, routes).generate()
            if large.form == small.form and re.search(large_pattern, large.text):
                return large
    raise AssertionError(f"the grammar no longer generates the request '{name}'")
