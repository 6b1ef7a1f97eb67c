"""The operator's commands. Each gets a node to work on, which is not the victim of the round's fault."""

import copy
import itertools
import time
from collections.abc import Callable
from pathlib import Path

from harness import helenus, say, wait_until
from soaktest.client import DEADLINE_SECONDS, Failed, eventually
from soaktest.load import Load, replication
from soaktest.model import require
from soaktest.nodes import Node, Nodes

KEYSPACE: dict[str, object] = {"keyspace": "soak"}


class Operator:
    def __init__(self, nodes: Nodes, load: Load, work: Path) -> None:
        self.nodes, self.load, self.work, self.scratch = nodes, load, work, load.scratch
        self.numbers = itertools.count(1)

    def resize(self, node: Node) -> None:
        """A bootstrap and a decommission, which leave the first node with a comparable share of the data."""
        self.load.viewed.has_moved_ranges = True
        self.nodes.add()

        def decommission() -> None:
            if node.address in self.nodes.first.ring():
                node.request("decommission", {})

        eventually(decommission)
        self.nodes.discard(node)

    def replace(self, node: Node) -> None:
        self.load.viewed.has_lost_node = True
        self.nodes.discard(node)
        wait_until(f"{node.address} is down", lambda: self.nodes.first.ring()[node.address][0] == "DOWN",
                   DEADLINE_SECONDS)
        self.nodes.add(f"replace_address={node.address}")

    def change_replication(self, node: Node) -> None:
        self.load.viewed.has_moved_ranges = True
        for factor in 2, 3:
            self.nodes.cql(f"ALTER KEYSPACE soak WITH {replication(factor)}")
            wait_until("the replication change ends", self.is_replication_stable, DEADLINE_SECONDS)

    def is_replication_stable(self) -> bool:
        states = {task["name"]: task["state"] for task in self.nodes.first.admin("tasks")["tasks"]}
        return states["replication_change"] == "idle"

    def alter(self, node: Node) -> None:
        for table in "plain", "feed", "transactions":
            self.nodes.cql(f"ALTER TABLE soak.{table} ADD IF NOT EXISTS extra text")
            self.nodes.cql(f"ALTER TABLE soak.{table} DROP IF EXISTS extra")

    def truncate(self, node: Node) -> None:
        with self.scratch.stopped():
            self.nodes.cql("TRUNCATE soak.scratch")
            self.scratch.cells.truncate()

    def recreate(self, node: Node) -> None:
        with self.scratch.stopped():
            self.nodes.cql("DROP TABLE IF EXISTS soak.scratch")
            self.scratch.cells.truncate()
            self.scratch.create()
            self.nodes.await_schema()

    def bulk_load(self, node: Node) -> None:
        with self.scratch.stopped():
            rows = {(p, c): v for p, c, v in (self.scratch.draw() for _ in range(200))}
            file = self.work / "rows.csv"
            file.write_text("p,c,v\n" + "".join(f"{p},{c},{v}\n" for (p, c), v in rows.items()))
            with self.scratch.cells.writing(rows):
                self.nodes.tool("bulk", "import", "--table", "soak.scratch", "--input", str(file))

    def repair(self, node: Node) -> None:
        node.admin("repair", KEYSPACE | {"full": True})

    def compact(self, node: Node) -> None:
        for each in node, self.nodes.first:
            for command in "flush", "cleanup", "compact":
                each.admin(command, KEYSPACE)

    def move_cold(self, node: Node) -> None:
        for each in node, self.nodes.first:
            for command in "flush", "repair":
                each.admin(command, KEYSPACE | {"tables": ["cold"]})
            each.admin("cold-storage/move", {})
            say(f"  SSTables of {each.address}: {each.admin('cold-storage')['tables'][0]['sstables']}")

    def rotate_key(self, node: Node) -> None:
        node.keys.append(node.keys.pop(0))
        node.kill().start()
        self.nodes.tool("node", "reencrypt", node=node)

    def backup(self, node: Node) -> None:
        name = f"--name=soak{next(self.numbers)}"
        with self.scratch.stopped():
            self.nodes.tool("backup", "create", name)
            helenus("backup", "verify", name, "--from", f"file://{self.work}/store")
            self.nodes.cql("DROP TABLE IF EXISTS soak.scratch")
            self.nodes.tool("backup", "restore", name, "--table", "soak.scratch")
            self.nodes.await_schema()
            for member in self.nodes.members:
                self.await_restore(member, "scratch")
            eventually(self.scratch.verify)
        self.nodes.tool("backup", "delete", name)

    def restore(self, node: Node) -> None:
        """Restores a table to a moment after which its clients went on writing."""
        self.await_restorable(time.time_ns() // 10**6, is_exact=False)
        with self.load.rows.stopped():
            expected, moment = copy.deepcopy(self.load.rows.cells), time.time_ns() // 10**6 + 50
            time.sleep(0.1)
        time.sleep(2)
        self.await_restorable(moment, is_exact=True)

        def begin() -> None:
            self.nodes.cql("DROP TABLE IF EXISTS soak.restored")
            self.nodes.first.client.execute(
                f"RESTORE TABLE soak.restored FROM TABLE soak.plain WITH restore_timestamp = '{moment}'")

        eventually(begin)
        self.await_restore(self.nodes.first, "restored")
        expected.check(self.nodes.cql("SELECT p, c, v FROM soak.restored"))
        self.nodes.cql("DROP TABLE IF EXISTS soak.restored")

    def await_restorable(self, moment: int, is_exact: bool) -> None:
        """Waits for a window with the moment or, unless it is exact, with any later one."""
        def require_window() -> None:
            windows = self.nodes.cql("SELECT table_name, toUnixTimestamp(earliest), toUnixTimestamp(latest)"
                                     " FROM system_views.restorable_windows WHERE keyspace_name = 'soak'")
            if not any(table == "plain" and moment <= latest and (earliest <= moment or not is_exact)
                       for table, earliest, latest in windows):
                raise Failed(f"{moment} is not restorable", windows)

        eventually(require_window)

    def await_restore(self, node: Node, table: str) -> None:
        def require_completed() -> None:
            rows = node.client.execute("SELECT status, message FROM system_views.restores"
                                       f" WHERE keyspace_name = 'soak' AND table_name = '{table}'", "ONE")
            status = rows[0][0] if rows else None
            require(status != "failed", f"the restore of {table} failed: {rows}")
            if status != "completed":
                raise Failed("restore not completed", rows)

        eventually(require_completed)


OPERATIONS: dict[str, Callable[[Operator, Node], None]] = {
    operation.__name__.replace("_", "-"): operation
    for operation in (Operator.resize, Operator.replace, Operator.change_replication, Operator.alter,
                      Operator.truncate, Operator.recreate, Operator.bulk_load, Operator.repair,
                      Operator.compact, Operator.move_cold, Operator.rotate_key, Operator.backup,
                      Operator.restore)}
