#!/usr/bin/python3
"""Streams between releases, in both directions. Three nodes of the previous release keep two replicas of an
indexed table. A node of this checkout joins, another replaces a dead one, and the first leaves again. After
each step, every replica must return its rows, also by the index. The bulk tools of both releases load
into the mixed cluster. Last, a join that the previous release has started finishes after the upgrade."""

import argparse
import random
import re
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from harness import HELENUS, Server, admin, helenus, release_launcher, run, say, wait_until, workspace

from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
from cassandra.concurrent import execute_concurrent_with_args

ROWS = 3000
TAGS = 10
SECONDS = 300


def value(key: int) -> bytes:
    return random.Random(key).randbytes(4000)


class Scenario:
    def __init__(self, work: Path, cleanup: ExitStack, network: str, old: str) -> None:
        self.nodes = [Server(cleanup, work, f"{network}.{n}") for n in range(1, 7)]
        self.seed = self.nodes[0].address
        for node in self.nodes[:3]:
            node.launcher = [old]
            self.spawn(node).ready(SECONDS)

    def spawn(self, node: Server, *settings: str) -> Server:
        common = f"admin_address={node.address}", "auto_repair_enabled=false", "write_request_timeout=20s"
        return node.spawn("--seeds", self.seed, *(f"--set={each}" for each in common + settings))

    def load(self) -> None:
        with Cluster([self.seed]) as cluster:
            session = cluster.connect()
            session.execute("CREATE KEYSPACE k WITH replication ="
                            " {'class': 'SimpleStrategy', 'replication_factor': 2}")
            session.execute("CREATE TABLE k.t (k int PRIMARY KEY, tag int, v blob)")
            session.execute("CREATE INDEX ON k.t (tag) USING 'sai'")
            insert = session.prepare("INSERT INTO k.t (k, tag, v) VALUES (?, ?, ?)")
            insert.consistency_level = ConsistencyLevel.ALL
            execute_concurrent_with_args(session, insert, [(k, k % TAGS, value(k)) for k in range(ROWS)], 8)

    def check(self, step: str, members: int) -> None:
        """A coordinator that is a replica serves a read at ONE by itself."""
        with Cluster([self.seed]) as cluster:
            session = cluster.connect(wait_for_all_pools=True)
            assert len(cluster.metadata.all_hosts()) == members, cluster.metadata.all_hosts()
            read = session.prepare("SELECT v FROM k.t WHERE k = ?")
            read.consistency_level = ConsistencyLevel.ONE
            for first in range(0, ROWS, 100):
                reads: list[tuple[int, Any, Any]] = [
                    (k, host, session.execute_async(read, [k], host=host))
                    for k in range(first, first + 100)
                    for host in cluster.metadata.get_replicas("k", k.to_bytes(4, "big"))]
                for key, host, response in reads:
                    assert [row.v for row in response.result()] == [value(key)], f"{host} lacks row {key}"
            for host in cluster.metadata.all_hosts():
                found = session.execute("SELECT k FROM k.t WHERE tag = 3", host=host)
                assert sorted(row.k for row in found) == list(range(3, ROWS, TAGS)), f"the index on {host}"
        say(f"all replicas are complete after the {step}")

    def join(self) -> None:
        joiner = self.spawn(self.nodes[3], "stream_throughput_outbound=512KiB/s")

        def shows_progress() -> bool:
            log = joiner.data / "logs/helenus.log"
            assert "Helenus is ready" not in joiner.output.read_text(), "netstats showed no rate"
            return (log.exists() and "streaming about" in log.read_text()
                    and bool(re.search(r"iB/s.* left", helenus("node", "-h", joiner.address, "netstats"))))

        wait_until("the rate and the remaining time", shows_progress, SECONDS)
        joiner.ready(SECONDS)

    def bulk_load(self, work: Path, old: str) -> None:
        with Cluster([self.seed]) as cluster:
            session = cluster.connect()
            for table, tool in ("by_old", old), ("by_new", HELENUS):
                session.execute(f"CREATE TABLE k.{table} (k int PRIMARY KEY, v int)")
                rows = work / f"{table}.csv"
                rows.write_text("k,v\n" + "".join(f"{k},{k}\n" for k in range(ROWS)))
                run(tool, "bulk", "import", "--host", self.seed, "--table", f"k.{table}", "--input", rows)
                assert len(list(session.execute(f"SELECT k FROM k.{table}"))) == ROWS, table
        say("the bulk tools of both releases have loaded into both")

    def replace(self) -> None:
        self.spawn(self.nodes[4], f"replace_address={self.nodes[2].kill().address}").ready(SECONDS)

    def decommission(self) -> None:
        admin(self.nodes[3].address, None, "decommission", {}, SECONDS)

    def upgrade_during_join(self, old: str) -> None:
        joiner = self.nodes[5]
        current, joiner.launcher = joiner.launcher, [old]
        self.spawn(joiner, "stream_throughput_outbound=64KiB/s")
        log = joiner.data / "logs/helenus.log"
        wait_until("streaming", lambda: log.exists() and "streaming about" in log.read_text(), SECONDS)
        assert "Helenus is ready" not in joiner.output.read_text()
        joiner.kill()
        for node in *self.nodes[:2], joiner:
            if node is not joiner:
                node.stop()
            node.launcher = current
            self.spawn(node).ready(SECONDS)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--release", default="2.0", help="a release, a commit or a checkout")
    parser.add_argument("--network", default="127.0.59")
    options = parser.parse_args()
    old = release_launcher(options.release)
    with workspace() as (work, cleanup):
        scenario = Scenario(work, cleanup, options.network, old)
        scenario.load()
        scenario.join()
        scenario.check("join", 4)
        scenario.bulk_load(work, old)
        scenario.replace()
        scenario.check("replacement", 4)
        scenario.decommission()
        scenario.check("decommission", 3)
        scenario.upgrade_during_join(old)
        scenario.check("upgrade during a join", 4)


if __name__ == "__main__":
    main()
