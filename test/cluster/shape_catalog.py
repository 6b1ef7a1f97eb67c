"""The shapes of stored_shapes.py. Each fills a table (k int, c int, v int, ...) and knows its rows."""

import random
import struct
from collections.abc import Iterable, Iterator, Sequence
from functools import cache

from wire import collection, int32, sized

Row = list[bytes]
# A statement, and the values of each of its executions.
Writes = tuple[str, Iterable[Row]]
POOL_BYTES = 17 << 20
# The column v, which is indexed and is the key of the view, is c modulo this.
GROUPS = 7


@cache
def pool() -> bytes:
    return random.Random(1).randbytes(POOL_BYTES)


def blob(number: int, size: int) -> bytes:
    """Incompressible bytes that differ by number."""
    start = number * 1_000_003 % (POOL_BYTES - size)
    return pool()[start:start + size]


def row(k: int, c: int, *rest: bytes) -> Row:
    return [int32(k), int32(c), int32(c % GROUPS), *rest]


class Shape:
    """By default, `count` rows that are spread over four flushes. All rows of a shape are equally long."""

    columns = {"b": "blob"}
    indexed = "v"
    flushes = 4
    # A deletion that makes the rows small enough to be read, before each check.
    thinning: str | None = None

    def __init__(self, heap_bytes: int, share: float) -> None:
        self.heap_bytes = heap_bytes
        self.count = max(1, round(self.full_count() * share))
        self.names = ", ".join(["k", "c", "v", *self.columns])
        self.insert = f"INSERT INTO s.t ({self.names}) VALUES (?, ?, ?{', ?' * len(self.columns)})"

    def full_count(self) -> int:
        raise NotImplementedError

    def row(self, number: int) -> Row:
        return row(0, number, blob(number, 16))

    def live(self) -> Sequence[int]:
        """The numbers of the rows that a scan returns."""
        return range(self.count)

    def files(self) -> Iterator[list[Writes]]:
        """The writes between two flushes."""
        flushes = min(self.flushes, self.count)
        for first in range(flushes):
            yield [(self.insert, map(self.row, range(first, self.count, flushes)))]

    def search(self) -> tuple[str, Row, Iterable[int]]:
        """A clause that needs the index, its values, and the numbers of the rows that it finds."""
        return "WHERE v = ?", [int32(0)], (number for number in self.live() if number % GROUPS == 0)


class Cells(Shape):
    """40 cells of 1/32 of the heap, in 20 overlapping SSTables"""

    def full_count(self) -> int:
        return 40

    def row(self, number: int) -> Row:
        return row(number % 2, number, blob(number, min(self.heap_bytes // 32, 15 << 20)))

    def files(self) -> Iterator[list[Writes]]:
        for first in range(0, self.count, 2):
            yield [(self.insert, map(self.row, range(first, min(first + 2, self.count))))]


class Overwrites(Cells):
    """one such cell with a version in each of 40 SSTables"""

    def row(self, number: int) -> Row:
        return row(0, 0, super().row(self.count - number)[-1])

    def live(self) -> Sequence[int]:
        return [0]

    def files(self) -> Iterator[list[Writes]]:
        for number in reversed(range(self.count)):
            yield [(self.insert, [self.row(number)])]


class Partition(Shape):
    """a partition larger than the heap"""

    ROW_BYTES = 4096

    def full_count(self) -> int:
        return self.heap_bytes * 11 // 10 // self.ROW_BYTES

    def row(self, number: int) -> Row:
        return row(0, number, blob(number, self.ROW_BYTES))


class Collection(Partition):
    """a map larger than the heap; no query can return that, so every 101st element is checked"""

    columns = {"m": "map<int, blob>"}
    thinning = "DELETE m FROM s.t USING TIMESTAMP 2 WHERE k = 0 AND c = 0"
    SAMPLED = 101

    def element(self, number: int) -> Row:
        return [int32(number), blob(number, self.ROW_BYTES)]

    def row(self, number: int) -> Row:
        kept = range(0, self.count, self.SAMPLED)
        return row(0, 0, int32(len(kept)) + b"".join(sized(part) for n in kept for part in self.element(n)))

    def live(self) -> Sequence[int]:
        return [0]

    def files(self) -> Iterator[list[Writes]]:
        for first in range(self.flushes):
            yield [("UPDATE s.t USING TIMESTAMP ? SET v = 0, m[?] = ? WHERE k = 0 AND c = 0",
                    ([(1 if n % self.SAMPLED else 3).to_bytes(8), *self.element(n)]
                     for n in range(first, self.count, self.flushes)))]


class Tombstones(Shape):
    """2,000,000 row tombstones in a partition"""

    def full_count(self) -> int:
        return 2_000_000

    def live(self) -> Sequence[int]:
        return range(0, self.count, 1000)

    def files(self) -> Iterator[list[Writes]]:
        yield [(self.insert, map(self.row, range(0, self.count, 500)))]
        for first in range(self.flushes):
            yield [("DELETE FROM s.t WHERE k = 0 AND c IN ?",
                    ([collection([int32(c) for c in range(n + 1, n + 1000)])]
                     for n in self.live()[first::self.flushes]))]


class Ranges(Shape):
    """100,000 range tombstones in a partition, written in random order"""

    def full_count(self) -> int:
        return 100_000

    def live(self) -> Sequence[int]:
        return range(0, 10 * self.count, 210)

    def files(self) -> Iterator[list[Writes]]:
        yield [(self.insert, map(self.row, range(0, 10 * self.count, 105)))]
        starts = random.Random(1).sample(range(0, 10 * self.count, 10), self.count)
        for first in range(2):
            yield [("DELETE FROM s.t WHERE k = 0 AND c > ? AND c < ?",
                    ([int32(start), int32(start + 9)] for start in starts[first::2]))]


class Columns(Shape):
    """500 rows of 2,000 columns"""

    def __init__(self, heap_bytes: int, share: float) -> None:
        self.columns = {f"c{number}": "int" for number in range(round(2000 * share))}
        self.cells = [int32(number) for number in range(len(self.columns) + self.full_count())]
        super().__init__(heap_bytes, 1)

    def full_count(self) -> int:
        return 500

    def row(self, number: int) -> Row:
        return row(number, number, *self.cells[number:number + len(self.columns)])


class Files(Shape):
    """2,000 overlapping SSTables; the rows are 10,000 at any size, because each page seeks in each file"""

    def __init__(self, heap_bytes: int, share: float) -> None:
        super().__init__(heap_bytes, 1)
        self.flushes = round(2000 * share)

    def full_count(self) -> int:
        return 10_000

    def row(self, number: int) -> Row:
        return [int32(number), int32(0), int32(number % 499), blob(number, 100)]

    def search(self) -> tuple[str, Row, Iterable[int]]:
        return "WHERE v = ?", [int32(0)], range(0, self.count, 499)


class Vectors(Shape):
    """a vector index larger than the heap, at one byte for each dimension"""

    DIMENSIONS = 2048
    columns = {"e": f"vector<float, {DIMENSIONS}>"}
    indexed = "e"

    def __init__(self, heap_bytes: int, share: float) -> None:
        super().__init__(heap_bytes, share)
        draw, floats = random.Random(1), self.count + self.DIMENSIONS
        self.floats = struct.pack(f">{floats}f", *(draw.uniform(-1, 1) for _ in range(floats)))

    def full_count(self) -> int:
        return self.heap_bytes * 21 // 20 // self.DIMENSIONS

    def row(self, number: int) -> Row:
        return row(number, number, self.floats[4 * number:4 * (number + self.DIMENSIONS)])

    def search(self) -> tuple[str, Row, Iterable[int]]:
        return "ORDER BY e ANN OF ? LIMIT 1", self.row(self.count // 2)[-1:], [self.count // 2]


SHAPES: dict[str, type[Shape]] = {
    shape.__name__.lower(): shape
    for shape in (Cells, Overwrites, Partition, Collection, Tombstones, Ranges, Columns, Files, Vectors)}
