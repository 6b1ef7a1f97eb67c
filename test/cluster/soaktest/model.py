"""What a read may return, given which writes were acknowledged, were refused or have an unknown outcome."""

import collections
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager

from soaktest.client import Failed, Rows

Key = tuple[int, int]
Value = int | None


class Violation(AssertionError):
    """A result that the model does not allow."""


def require(condition: object, message: str) -> None:
    if not condition:
        raise Violation(message)


class Cells:
    """The possible values of cells with one writer, by partition and position. None means absent."""

    def __init__(self) -> None:
        self.possible: dict[Key, set[Value]] = {}
        self.unknown: list[tuple[Key, Value]] = []

    def allow(self, key: Key, value: Value) -> None:
        self.possible.setdefault(key, {None}).add(value)

    @contextmanager
    def writing(self, changes: Mapping[Key, Value]) -> Iterator[None]:
        try:
            yield
        except Failed as error:
            if error.may_apply:
                self.unknown += changes.items()
                for key, value in changes.items():
                    self.allow(key, value)
            raise
        for key, value in changes.items():
            if value is None:
                self.possible.pop(key, None)
            else:
                self.possible[key] = {value}

    def truncate(self) -> None:
        """A write without a response may still be waiting for its coordinator."""
        self.possible.clear()
        for key, value in self.unknown:
            self.allow(key, value)

    def check(self, rows: Rows, was_read: Callable[[Key], bool] = lambda _: True) -> None:
        found = {(p, c): v for p, c, v in rows}
        require(len(found) == len(rows), f"duplicate rows in {rows}")
        for key in found.keys() | filter(was_read, self.possible):
            allowed = self.possible.get(key, {None})
            require(found.get(key) in allowed, f"{key} is {found.get(key)}, expected one of {allowed}")


class Counts:
    """The bounds of numbers that several clients increment."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.low: collections.Counter[int] = collections.Counter()
        self.high: collections.Counter[int] = collections.Counter()
        self.seen: collections.Counter[int] = collections.Counter()

    def increment(self, keys: list[int], is_applied: Callable[[], bool]) -> None:
        with self.lock:
            self.high.update(keys)
        try:
            applied = is_applied()
        except Failed as error:
            if not error.may_apply:
                with self.lock:
                    self.high.subtract(keys)
            raise
        with self.lock:
            if applied:
                self.low.update(keys)
            else:
                self.high.subtract(keys)

    def check(self, keys: list[int], read: Callable[[], Rows], is_serial: bool) -> Rows:
        """The rows begin with a key and its number. A serial read also bounds all later reads."""
        with self.lock:
            low = self.low | self.seen
        rows = read()
        found = {row[0]: row[1] for row in rows}
        with self.lock:
            for key in keys:
                number, high = found.get(key, 0), self.high[key]
                require(low[key] <= number <= high, f"{key} is {number}, expected {low[key]} to {high}")
                if is_serial:
                    self.seen[key] = max(self.seen[key], number)
        return rows
