#!/usr/bin/python3
"""Compares a node's CPU time for a backup, a restore and cold reads with that of a release.

Both nodes use a store in memory, and take turns. The first rounds warm them up. The times include threads
that have ended, and exclude the JIT compilers.
"""

import argparse
import os
import random
from collections import defaultdict
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from harness import HELENUS, Server, admin, cpu_seconds, release_launcher, run, say, wait_until, workspace
from slow_store import MIB, SlowStore

from cassandra.cluster import Cluster
from cassandra.concurrent import execute_concurrent_with_args

ROW_BYTES = 32 << 10
JVM = "-Xms768m -Xmx768m -XX:-UseDynamicNumberOfCompilerThreads"


class Subject:
    """One build's node and store."""

    def __init__(self, cleanup: ExitStack, work: Path, address: str, launcher: str) -> None:
        self.address, self.launcher = address, launcher
        self.seconds: defaultdict[str, float] = defaultdict(float)
        self.store = SlowStore(cleanup, address, 0, float("inf"))
        self.node = Server(cleanup, work, address)
        self.node.launcher = [launcher]
        settings = [f"backup_location={self.store.location}", "backup_throughput=0MiB/s",
                    "archive_retention=0s", "auto_snapshot=false", "cold_storage_cache_size=4MiB",
                    "block_cache_size=0", "read_request_timeout=30s"]
        self.node.spawn(*(f"--set={each}" for each in settings), HELENUS_JVM_OPTS=JVM).ready()
        self.session = cleanup.enter_context(Cluster([address], protocol_version=4)).connect()
        self.session.default_timeout = 60
        self.session.execute("CREATE KEYSPACE k WITH replication = "
                             "{'class': 'SimpleStrategy', 'replication_factor': 1}")

    def cpu(self) -> float:
        pid = self.node.process.pid
        compilers = [thread for thread in Path(f"/proc/{pid}/task").iterdir() if is_compiler(thread)]
        nanos = sum(int((thread / "schedstat").read_text().split()[0]) for thread in compilers)
        return cpu_seconds([pid]) - nanos / 1e9

    @contextmanager
    def timed(self, job: str) -> Iterator[None]:
        before = self.cpu()
        yield
        self.seconds[job] += self.cpu() - before

    def round(self, name: str, rows: int, reads: int) -> None:
        session = self.session
        session.execute("CREATE TABLE k.t (id int PRIMARY KEY, v blob) "
                        "WITH compaction = {'class': 'TimeWindowCompactionStrategy'}")
        insert = session.prepare("INSERT INTO k.t (id, v) VALUES (?, ?) USING TIMESTAMP 1000000")
        execute_concurrent_with_args(session, insert, [(i, os.urandom(ROW_BYTES)) for i in range(rows)], 8)
        admin(self.address, None, "flush", {"keyspace": "k"})
        with self.timed("backup"):
            admin(self.address, None, "backups", {"name": name})
        session.execute("DROP TABLE k.t")
        with self.timed("restore"):
            run(self.launcher, "backup", "restore", "--host", self.address, "--name", name, "--table", "k.t")
        session.execute("ALTER TABLE k.t WITH cold_storage = {'after': '1d'}")
        wait_until("the table is cold", self.is_cold)
        select = session.prepare("SELECT writetime(v) FROM k.t WHERE id = ?")
        keys = [(key,) for key in random.Random(1).choices(range(rows), k=reads)]
        with self.timed("cold reads"):
            results = execute_concurrent_with_args(session, select, keys, 4)
        assert all(result.one() for _, result in results)
        session.execute("DROP TABLE k.t")
        self.store.objects.clear()

    def is_cold(self) -> bool:
        admin(self.address, None, "flush", {"keyspace": "k"})
        counts = admin(self.address, None, "cold-storage/move", {})["tables"][0]["sstables"]
        return counts["cold"] == sum(counts.values()) > 0


def is_compiler(thread: Path) -> bool:
    try:
        return "Compiler" in (thread / "comm").read_text()
    except OSError:  # the thread has ended
        return False


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--release", default="2.0", help="as for release.sh")
    parser.add_argument("--network", default="127.0.123.")
    parser.add_argument("--mib", type=int, default=64, help="the size of the table")
    parser.add_argument("--reads", type=int, default=2000, help="in each round")
    parser.add_argument("--warm-up", type=int, default=2, help="rounds")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    launchers = release_launcher(options.release), HELENUS
    for name in [name for name in os.environ if name.startswith("AWS_")]:
        del os.environ[name]
    os.environ.update(AWS_ACCESS_KEY_ID="dummy", AWS_SECRET_ACCESS_KEY="dummy",
                      AWS_EC2_METADATA_DISABLED="true")
    with workspace() as (work, cleanup):
        old, new = (Subject(cleanup, work, f"{options.network}{number}", launcher)
                    for number, launcher in enumerate(launchers, 1))
        for number in range(options.warm_up + options.rounds):
            for subject in old, new:
                if number <= options.warm_up:
                    subject.seconds.clear()
                subject.round(f"b{number}", options.mib * MIB // ROW_BYTES, options.reads)
            totals = (f"{job} {before:.2f} s, now {new.seconds[job]:.2f} s ({new.seconds[job] / before:.2f})"
                      for job, before in old.seconds.items())
            say(("warm-up: " if number < options.warm_up else "so far: ") + "; ".join(totals))


if __name__ == "__main__":
    main()
