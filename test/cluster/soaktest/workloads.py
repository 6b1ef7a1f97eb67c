"""One workload for each feature. Each has a table of bounded size, and checks every result that it reads."""

import collections
import itertools
import os
import random
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager

from harness import say
from soaktest.client import DEADLINE_SECONDS, Failed, Rows
from soaktest.model import Cells, Counts, Key, Value, require
from soaktest.nodes import Nodes

COLUMNS = "(p int, c int, v int, padding blob, PRIMARY KEY (p, c))"
PARTITIONS, WIDTH = 12, 40
# Shorter than most faults, so that clients go on through other coordinators.
REQUEST_SECONDS = 3


class Workload(ABC):
    definition = COLUMNS
    clients = 1

    def __init__(self, nodes: Nodes, name: str, seed: float) -> None:
        self.nodes, self.table, self.rng = nodes, f"soak.{name}", random.Random(seed)
        self.locks = [threading.Lock() for _ in range(self.clients)]
        self.seconds = REQUEST_SECONDS
        self.values = itertools.count(1)
        self.cells = Cells()

    def create(self) -> None:
        self.nodes.cql(f"CREATE TABLE IF NOT EXISTS {self.table} {self.definition}")

    @contextmanager
    def stopped(self) -> Iterator[None]:
        """Holds the clients back. Requests in the block wait for as long as the node takes."""
        with ExitStack() as held:
            for lock in self.locks:
                held.enter_context(lock)
            self.seconds = DEADLINE_SECONDS
            yield
            self.seconds = REQUEST_SECONDS

    def cql(self, statement: str, level: str = "QUORUM") -> Rows:
        return self.rng.choice(self.nodes.members).client.execute(statement, level, self.seconds)

    def change(self, statement: str, changes: Mapping[Key, Value]) -> None:
        with self.cells.writing(changes):
            self.cql(statement)

    def draw(self) -> tuple[int, int, int]:
        return self.rng.randrange(PARTITIONS), self.rng.randrange(WIDTH), next(self.values)

    def insert(self, p: int, c: int, v: int) -> str:
        padding = os.urandom(300).hex()
        return f"INSERT INTO {self.table} (p, c, v, padding) VALUES ({p}, {c}, {v}, 0x{padding})"

    def select(self, restriction: str = "", level: str = "QUORUM") -> Rows:
        return self.cql(f"SELECT p, c, v FROM {self.table} {restriction}", level)

    @abstractmethod
    def write(self) -> None:
        """Sends one random write, and records its outcome."""

    def read(self) -> None:
        p, order = self.rng.randrange(PARTITIONS), self.rng.choice(["ASC", "DESC"])
        rows = self.select(f"WHERE p = {p} ORDER BY c {order}")
        require(rows == sorted(rows, reverse=order == "DESC"), f"not in {order} order: {rows}")
        self.cells.check(rows, lambda key: key[0] == p)

    def verify(self) -> None:
        """Checks the whole table while it has no clients. Raises Failed for what has yet to converge."""
        self.cells.check(self.select())

    def corrupt(self) -> None:
        """Changes the table without the model's knowledge, which verify() must notice."""
        self.cql(self.insert(0, 0, -1))


class PlainRows(Workload):
    definition = COLUMNS + " WITH gc_grace_seconds = 120"

    def write(self) -> None:
        p, c, v = self.draw()
        if self.rng.random() < 0.85:
            self.change(self.insert(p, c, v), {(p, c): v})
            return
        deletions = [(f"AND c = {c}", range(c, c + 1)), (f"AND c >= {c} AND c < {c + 5}", range(c, c + 5)),
                     ("", range(WIDTH))]
        restriction, deleted = self.rng.choices(deletions, [10, 4, 1])[0]
        self.change(f"DELETE FROM {self.table} WHERE p = {p} {restriction}", {(p, i): None for i in deleted})


class Collections(Workload):
    definition = """(p int PRIMARY KEY, m map<int, int>)
        WITH compaction = {'class': 'LeveledCompactionStrategy'}"""

    def write(self) -> None:
        p, c, v = self.draw()
        updates: list[tuple[str, dict[Key, Value]]] = [
            (f"m[{c}] = {v}", {(p, c): v}),
            (f"m = m - {{{c}}}", {(p, c): None}),
            (f"m = {{{c}: {v}}}", {(p, i): v if i == c else None for i in range(WIDTH)})]
        assignment, changes = self.rng.choices(updates, [20, 6, 1])[0]
        self.change(f"UPDATE {self.table} SET {assignment} WHERE p = {p}", changes)

    def select(self, restriction: str = "", level: str = "QUORUM") -> Rows:
        rows = self.cql(f"SELECT p, m FROM {self.table} {restriction}", level)
        return [(p, c, v) for p, elements in rows for c, v in (elements or {}).items()]

    def read(self) -> None:
        p = self.rng.randrange(PARTITIONS)
        self.cells.check(self.select(f"WHERE p = {p}"), lambda key: key[0] == p)

    def corrupt(self) -> None:
        self.cql(f"UPDATE {self.table} SET m[0] = -1 WHERE p = 0")


class Batches(Workload):
    """A logged batch writes one value to a group of three partitions."""

    def write(self) -> None:
        p, c, v = self.draw()
        changes = {(p // 3 * 3 + i, c): v for i in range(3)}
        self.change(f"BEGIN BATCH {'; '.join(self.insert(*key, v) for key in changes)} APPLY BATCH", changes)

    def verify(self) -> None:
        rows = self.select()
        self.cells.check(rows)
        sizes = collections.Counter(v for _, _, v in rows)
        if partial := [row for row in rows if sizes[row[2]] != 3]:
            raise Failed("partly applied batches", partial)


class Indexed(PlainRows):
    """Values repeat, so that rows move between the terms of an index."""

    TERMS = 10
    definition = COLUMNS

    def create(self) -> None:
        super().create()
        self.nodes.cql(f"CREATE INDEX IF NOT EXISTS ON {self.table} (v) USING 'sai'")

    def draw(self) -> tuple[int, int, int]:
        p, c, v = super().draw()
        return p, c, v % self.TERMS

    def read(self) -> None:
        v = self.rng.randrange(self.TERMS)
        rows = self.select(f"WHERE v = {v}")
        require(all(row[2] == v for row in rows), f"the index returned {rows} for {v}")
        self.cells.check(rows, lambda key: self.cells.possible[key] == {v})


class Viewed(PlainRows):
    """A base table and its view. The manual lists when only `viewcheck --repair` makes them equal."""

    definition = COLUMNS + " WITH gc_grace_seconds = 600"
    has_lost_node = has_moved_ranges = False

    def create(self) -> None:
        super().create()
        self.nodes.cql(
            f"CREATE MATERIALIZED VIEW IF NOT EXISTS soak.by_value AS SELECT p, c, v FROM {self.table}"
            " WHERE v IS NOT NULL AND p IS NOT NULL AND c IS NOT NULL PRIMARY KEY (v, p, c)")

    def draw(self) -> tuple[int, int, int]:
        p, c, v = super().draw()
        return p, c % 10, v % 7

    def verify(self) -> None:
        super().verify()
        different = set(self.select(level="ALL")) ^ set(self.cql("SELECT p, c, v FROM soak.by_value", "ALL"))
        if different:
            unknown = {key for key, _ in self.cells.unknown}
            if self.has_lost_node or self.has_moved_ranges and all(row[:2] in unknown for row in different):
                say(f"  running viewcheck --repair for {different}")
                self.nodes.first.request("views/check", dict(keyspace="soak", view="by_value", repair=True))
            raise Failed("the view differs from its base table", different)
        self.has_lost_node = self.has_moved_ranges = False


class Cold(Workload):
    """A time series in cold storage. Its write timestamps are old, so an SSTable can move at once."""

    TTL = 180
    definition = COLUMNS + f""" WITH default_time_to_live = {TTL} AND gc_grace_seconds = 30
        AND cold_storage = {{'after': '1s'}} AND compaction = {{'class': 'TimeWindowCompactionStrategy',
        'compaction_window_unit': 'MINUTES', 'compaction_window_size': 1,
        'expired_sstable_check_frequency_seconds': 10}}"""

    def __init__(self, nodes: Nodes, name: str, seed: float) -> None:
        super().__init__(nodes, name, seed)
        self.expiries: collections.deque[tuple[float, Key]] = collections.deque()

    def write(self) -> None:
        p, _, v = self.draw()
        now = time.time()
        self.expiries.append((now + self.TTL - 2, (p, v)))  # nodes round to seconds
        self.change(f"{self.insert(p, v, v)} USING TIMESTAMP {int((now - 65) * 1e6)}", {(p, v): v})

    def select(self, restriction: str = "", level: str = "QUORUM") -> Rows:
        rows = super().select(restriction, level)
        while self.expiries and self.expiries[0][0] < time.time():
            self.cells.allow(self.expiries.popleft()[1], None)
        return rows


class Siblings(Workload):
    """Each version is a cell of the model, which a write with its context deletes."""

    definition = "(p int PRIMARY KEY, v int) WITH conflict_resolution = 'siblings'"

    def versions(self, p: int) -> Rows:
        rows = self.cql(f"SELECT v, context() FROM {self.table} WHERE p = {p}")
        self.cells.check([(p, v, v) for v, _ in rows], lambda key: key[0] == p)
        return rows

    def write(self) -> None:
        p, _, v = self.draw()
        seen = self.versions(p) if self.rng.random() < 0.6 else []
        changes: dict[Key, Value] = {(p, old): None for old, _ in seen}
        changes[p, v] = v
        using = f"USING CONTEXT 0x{seen[0][1].hex()}" if seen else ""
        self.change(f"INSERT INTO {self.table} (p, v) VALUES ({p}, {v}) {using}", changes)

    def read(self) -> None:
        self.versions(self.rng.randrange(PARTITIONS))

    def verify(self) -> None:
        self.cells.check(self.cql(f"SELECT p, v, v FROM {self.table}"))

    def corrupt(self) -> None:
        self.cql(f"INSERT INTO {self.table} (p, v) VALUES (0, -1)")


class Feed(Workload):
    """The consumer must get each acknowledged write once and in order, and any other at most once."""

    definition = COLUMNS + " WITH cdc = {'enabled': true, 'ttl': 600}"

    def __init__(self, nodes: Nodes, name: str, seed: float) -> None:
        super().__init__(nodes, name, seed)
        self.since = ""
        self.due: dict[int, list[int]] = collections.defaultdict(list)

    def write(self) -> None:
        p, c, v = self.draw()
        self.change(f"INSERT INTO {self.table} (p, c, v) VALUES ({p}, {c}, {v})", {(p, c): v})
        self.due[p].append(v)

    def read(self) -> None:
        for p, c, v, operation, position in self.cql(
                f"SELECT p, c, v, operation(), position() FROM CHANGES OF {self.table} {self.since}"
                " WITH HEARTBEAT"):
            self.since = f"SINCE 0x{position.hex()}"
            if ((p, c), v) in self.cells.unknown:
                self.cells.unknown.remove(((p, c), v))
            elif operation != "heartbeat":
                require(self.due[p][:1] == [v], f"the feed has {operation} {p, c, v}, expected {self.due[p]}")
                self.due[p].pop(0)

    def verify(self) -> None:
        super().verify()
        self.read()
        if any(self.due.values()):
            raise Failed("missing from the feed", self.due)

    def corrupt(self) -> None:
        self.cql(f"DELETE FROM {self.table} WHERE p = -1")  # shows only in the feed
        self.write()


class Counting(Workload):
    """Two clients contend for a few numbers."""

    KEYS = list(range(5))
    clients = 2

    def __init__(self, nodes: Nodes, name: str, seed: float) -> None:
        super().__init__(nodes, name, seed)
        self.counts = Counts()

    def verify(self) -> None:
        self.read()


class Counters(Counting):
    definition = "(p int PRIMARY KEY, n counter)"

    def write(self) -> None:
        p = self.rng.choice(self.KEYS)
        self.counts.increment([p], lambda: self.cql(f"UPDATE {self.table} SET n = n + 1 WHERE p = {p}") == [])

    def read(self) -> None:
        self.counts.check(self.KEYS, lambda: self.cql(f"SELECT p, n FROM {self.table}"), is_serial=False)

    def corrupt(self) -> None:
        unknown = self.counts.high[0] - self.counts.low[0]
        self.cql(f"UPDATE {self.table} SET n = n - {unknown + 1} WHERE p = 0")


class Lwts(Counting):
    definition = "(p int PRIMARY KEY, n int)"

    def __init__(self, nodes: Nodes, name: str, seed: float) -> None:
        super().__init__(nodes, name, seed)
        self.replaced: set[Key] = set()

    def number(self, p: int) -> int:
        select = f"SELECT p, n FROM {self.table} WHERE p = {p}"
        rows = self.counts.check([p], lambda: self.cql(select, "SERIAL"), is_serial=True)
        return rows[0][1] if rows else 0

    def swap(self, p: int, old: int) -> bool:
        update = f"UPDATE {self.table} SET n = {old + 1} WHERE p = {p} IF n = {old or 'null'}"
        applied = self.cql(update)[0][0]
        if applied:
            with self.counts.lock:
                require((p, old) not in self.replaced, f"two LWTs replaced {old} in partition {p}")
                self.replaced.add((p, old))
        return applied

    def write(self) -> None:
        p = self.rng.choice(self.KEYS)
        old = self.number(p)
        self.counts.increment([p], lambda: self.swap(p, old))

    def read(self) -> None:
        self.number(self.rng.choice(self.KEYS))

    def verify(self) -> None:
        for p in self.KEYS:
            self.number(p)

    def corrupt(self) -> None:
        self.cql(f"UPDATE {self.table} SET n = -1 WHERE p = 0 IF n != -1")


class Transactions(Counting):
    """Transfers keep the sum of all balances at zero. Each account counts its transfers."""

    definition = "(p int PRIMARY KEY, n int, balance int) WITH transactional_mode = 'full'"

    def create(self) -> None:
        super().create()
        for p in self.KEYS:
            self.nodes.cql(f"INSERT INTO {self.table} (p, n, balance) VALUES ({p}, 0, 0) IF NOT EXISTS")

    def write(self) -> None:
        accounts, amount = self.rng.sample(self.KEYS, 2), self.rng.randrange(1, 1000)
        transfer = f"""BEGIN TRANSACTION
            UPDATE {self.table} SET n += 1, balance -= {amount} WHERE p = {accounts[0]};
            UPDATE {self.table} SET n += 1, balance += {amount} WHERE p = {accounts[1]};
            COMMIT TRANSACTION"""
        self.counts.increment(accounts, lambda: self.cql(transfer) == [])

    def read(self) -> None:
        select = f"SELECT p, n, balance FROM {self.table} WHERE p IN {tuple(self.KEYS)}"
        rows = self.counts.check(self.KEYS, lambda: self.cql(select), is_serial=True)
        require(sum(row[2] for row in rows) == 0, f"the balances do not add up: {rows}")

    def corrupt(self) -> None:
        self.cql(f"BEGIN TRANSACTION UPDATE {self.table} SET balance += 1 WHERE p = 0; COMMIT TRANSACTION")
