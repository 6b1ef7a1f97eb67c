"""The commands of the troubleshooting page find problems that have ended, on three secure nodes with RF 2."""

import random
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from harness import SecureCluster, helenus, wait_until, workspace

NODES = [f"127.0.103.{number}" for number in (41, 42, 43)]
ROLES = ["billing", "search", "web"]
KEYS = 2_000
MIXED_PER_SECOND = 40

pytestmark = pytest.mark.extended


class Shop:
    """Three applications with a mixed load. Each problem is a function that sends one batch of requests."""

    def __init__(self, cleanup: ExitStack, work: Path) -> None:
        self.cluster = SecureCluster(cleanup, work / "cluster", NODES, "metrics_history_interval=5s")
        self.random = random.Random(1)
        self.events = 0
        admin = self.cluster.connect()
        for statement in [
            "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
            "CREATE TABLE shop.users (id int PRIMARY KEY, city text)",
            "CREATE TABLE shop.events (id int, at int, body text, PRIMARY KEY (id, at))",
            "CREATE TABLE shop.jobs (queue int, id int, body text, PRIMARY KEY (queue, id))",
            *(f"CREATE ROLE {role} WITH LOGIN = true AND PASSWORD = 'open-sesame'" for role in ROLES),
            *(f"GRANT ALL ON KEYSPACE shop TO {role}" for role in ROLES),
        ]:
            admin.execute(statement)
        self.sessions = {role: self.cluster.connect((role, "open-sesame")) for role in ROLES}
        self.send("web", [f"INSERT INTO shop.users (id, city) VALUES ({k}, 'c{k}')" for k in range(KEYS)])
        self.send("web", [f"INSERT INTO shop.jobs (queue, id, body) VALUES (1, {k}, null)"
                          for k in range(800)])

    def send(self, role: str, statements: list[str]) -> None:
        for start in range(0, len(statements), 50):
            for each in [self.sessions[role].execute_async(text) for text in statements[start:start + 50]]:
                each.result()

    def key(self) -> int:
        return self.random.randrange(KEYS)

    def event(self, key: int, size: int) -> str:
        self.events += 1
        return f"INSERT INTO shop.events (id, at, body) VALUES ({key}, {self.events}, '{'x' * size}')"

    def run(self, seconds: int, problem: Callable[[], object]) -> None:
        for _ in range(seconds):
            end = time.monotonic() + 1
            for role in ROLES:
                self.send(role, [self.event(self.key(), 50) if i % 2 else
                                 f"SELECT city FROM shop.users WHERE id = {self.key()}"
                                 for i in range(MIXED_PER_SECOND // len(ROLES))])
            problem()
            time.sleep(max(0, end - time.monotonic()))  # paces the load

    def filtering(self) -> None:
        self.send("search", [f"SELECT id FROM shop.users WHERE city = 'c{self.key()}' ALLOW FILTERING"] * 3)

    def tombstones(self) -> None:
        self.send("billing", ["SELECT count(body) FROM shop.jobs WHERE queue = 1"] * 3)

    def hot_key(self) -> None:
        for role in ROLES:
            self.send(role, ["SELECT city FROM shop.users WHERE id = 1234"] * 15)

    def growing_partition(self) -> None:
        self.send("web", [self.event(777, 20_000) for _ in range(5)])

    def chatty_role(self) -> None:
        self.send("billing", [f"SELECT city FROM shop.users WHERE id = {self.key()}" for _ in range(400)])

    def other_setting(self) -> None:
        helenus("node", "--host", NODES[1], "settimeout", "read", "1234")


@pytest.fixture(scope="module")
def shop() -> Iterator[Shop]:
    with workspace() as (work, cleanup):
        yield Shop(cleanup, work)


def first_row(header: str, *command: str) -> str:
    lines = helenus("node", "--host", NODES[0], *command).splitlines()
    rows = [row for above, row in zip(lines, lines[1:]) if header in above]
    return rows[0] if rows else ""


@pytest.mark.parametrize("problem, header, command, expected", [
    (Shop.filtering, "Calls", "topstatements --sort rows_read", "WHERE city = ? ALLOW FILTERING"),
    (Shop.tombstones, "Calls", "topstatements --sort tombstones", "FROM shop.jobs"),
    (Shop.hot_key, "Peak/s", "hotpartitions --since 20s", "1234"),  # after the set-up of shop.jobs
    (Shop.growing_partition, "Unflushed", "largestpartitions shop events", "777"),
    (Shop.chatty_role, "Calls", "topstatements --by role --sort calls", "billing"),
])
def test_one_command_finds_the_problem(shop: Shop, problem: Any, header: str, command: str,
                                       expected: str) -> None:
    shop.run(12, lambda: problem(shop))
    shop.run(2, lambda: None)
    assert expected in first_row(header, *command.split())


def test_a_node_with_another_setting_is_found_also_after_its_reset(shop: Shop) -> None:
    shop.other_setting()
    differences = helenus("node", "--host", NODES[0], "diffsettings")
    assert any(NODES[1] in line and "1234" in line for line in differences.splitlines()), differences
    shop.cluster.connect().execute("ALTER SYSTEM RESET read_request_timeout")
    wait_until("the history has the change", lambda: "1234" in helenus("node", "--host", NODES[0], "history"))
