"""A steady load through the Java, Python, Node.js and Go drivers. Needs python3-cassandra.

The drivers have their default settings, except for longer timeouts and gocql's token-aware policy. Each runs
the STATEMENTS of its environment with the keys 0, 1, 2 and so on, and prints "ok NUMBER KEY COORDINATOR" or
"failed NUMBER KEY ERROR" for each."""

import os
import re
import signal
import subprocess
import warnings
from collections.abc import Container
from contextlib import ExitStack
from pathlib import Path
from typing import Any

with warnings.catch_warnings(action="ignore"):
    from cassandra import ConsistencyLevel
    from cassandra.auth import PlainTextAuthProvider
    from cassandra.cluster import Cluster

from harness import ROOT, USER_HOME, Server, helenus, say, wait_until

DRIVERS = ("java", "python", "node", "go")
# The Node.js driver with the manual's listener, which rebuilds its token map.
NODE_REBUILDING = "node-rebuilding"
LOGIN = ("cassandra", "admin password")
TABLES = ("lwt (k int, d text, PRIMARY KEY ((k, d)))",
          "counts (k int, d text, n counter, PRIMARY KEY (k, d))",
          "txn (k int, d text, PRIMARY KEY ((k, d))) WITH transactional_mode = 'full'")
STATEMENTS = ("SELECT k FROM counts WHERE k = ?",
              "INSERT INTO lwt (k, d) VALUES (?, '{0}') IF NOT EXISTS",
              "UPDATE counts SET n = n + 1 WHERE k = ? AND d = '{0}'",
              "BEGIN TRANSACTION INSERT INTO txn (k, d) VALUES (?, '{0}');"
              " INSERT INTO txn (k, d) VALUES (-1, '{0}'); COMMIT TRANSACTION -- batch")
LOST_CONNECTION = "closed|EOF|reset|ECONNRESET|EPIPE|broken pipe|context canceled"


def use_login() -> None:
    """Makes LOGIN the superuser of new clusters, and the login of tools and drivers."""
    os.environ.update(HELENUS_SUPERUSER_PASSWORD=LOGIN[1], HELENUS_USERNAME=LOGIN[0],
                      HELENUS_PASSWORD=LOGIN[1])


class SteadyClients:
    """Creates the keyspace `ks` with three replicas in dc1, and starts the drivers."""

    def __init__(self, cleanup: ExitStack, work: Path, contact: Server,
                 drivers: tuple[str, ...] = DRIVERS) -> None:
        self.work, self.address, self.drivers = work, contact.address, drivers
        helenus("shell", self.address, "--request-timeout", "60", "-e",
                "CREATE KEYSPACE ks WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};"
                + "".join(f"CREATE TABLE ks.{table};" for table in TABLES))
        for driver in drivers:
            command = (contact.java_client("Steady.java") if driver == "java"
                       else [str(ROOT / f"test/drivers/{driver.split('-')[0]}/run.sh"), "--steady"])
            variables = os.environ | USER_HOME | {"STATEMENTS": "|".join(STATEMENTS).format(driver)}
            if driver == NODE_REBUILDING:
                variables["REBUILD_TOKEN_MAP"] = "yes"
            with open(work / f"{driver}.out", "w") as out, open(work / f"{driver}.err", "w") as err:
                process = subprocess.Popen([*command, self.address], stdout=out, stderr=err,
                                           process_group=0, env=variables)
            cleanup.callback(os.killpg, process.pid, signal.SIGKILL)
        wait_until("all drivers send requests", lambda: all(self.results(each, "ok") for each in drivers))

    def connect(self) -> Any:
        return Cluster([self.address], auth_provider=PlainTextAuthProvider(*LOGIN), protocol_version=4,
                       connect_timeout=60, control_connection_timeout=60)

    def results(self, driver: str, outcome: str) -> list[tuple[str, str, str]]:
        output = (self.work / f"{driver}.out").read_text()
        return re.findall(rf"^{outcome} (\d) (\d+) (.*)\n", output, re.MULTILINE)

    def reads(self, driver: str) -> list[tuple[int, str]]:
        """The key and coordinator of each successful read. Only the reads have a routing key."""
        return [(int(key), node) for number, key, node in self.results(driver, "ok") if number == "0"]

    def report(self, phase: str) -> None:
        say(phase + "; failed so far: " + ", ".join(
            f"{driver} {len(self.results(driver, 'failed'))} of {len(self.results(driver, '(?:ok|failed)'))}"
            for driver in self.drivers))

    def verify_writes(self, repeatable: Container[tuple[int, str]] = ()) -> None:
        """Every acknowledged write is there, and no increment was applied twice, except for the keys that
        a driver may have sent again because their coordinator was killed."""
        acknowledged = {driver: self.results(driver, "ok") for driver in self.drivers}
        with self.connect() as cluster:
            session = cluster.connect("ks")
            session.default_consistency_level, session.default_timeout = ConsistencyLevel.QUORUM, 60
            for number, table in enumerate(("lwt", "counts", "txn"), 1):
                stored = {(row.k, row.d) for row in session.execute(f"SELECT k, d FROM {table}")}
                wanted = {(int(key), driver) for driver in self.drivers
                          for each, key, _ in acknowledged[driver] if each == str(number)}
                assert wanted and wanted <= stored, (table, wanted - stored)
            counts = session.execute("SELECT k, d, n FROM counts")
            assert {row.n for row in counts if (row.k, row.d) not in repeatable} == {1}
