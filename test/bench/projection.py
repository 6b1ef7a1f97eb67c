#!/usr/bin/python3
"""The CPU time of three nodes for reading one small column at QUORUM, from rows of different sizes:

    projection.py [--network 127.0.0] [--rounds N] [--reads N] [--helenus LAUNCHER]

Each table has 16 rows with an int and one other column: a blob of 100 bytes, a blob of 1 MiB, or a map of
1,024 values of 1 KiB. That column is flushed before the int is written. Rounds alternate between the tables;
the first third is warm-up. JIT compiler threads are not counted. Needs Debian's Python driver. Fails if a
value is wrong, or if a large row costs more than twice a small one."""

import argparse
import logging
import os
import statistics
import subprocess
import sys
import tempfile
import warnings
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from nodes import LAUNCHER, cpu_nanos, nanos_since, start_node

with warnings.catch_warnings(action="ignore"):
    from cassandra import ConsistencyLevel
    from cassandra.cluster import Cluster
    from cassandra.concurrent import execute_concurrent_with_args

warnings.filterwarnings("ignore")
logging.getLogger("cassandra").setLevel(logging.CRITICAL)

ROWS = 16
IN_FLIGHT = 64
RATIO_MAX = 2
TABLES = {
    "small": ("blob", os.urandom(100)),
    "large_blob": ("blob", os.urandom(1 << 20)),
    "large_map": ("map<int, blob>", {key: os.urandom(1 << 10) for key in range(1 << 10)}),
}


def prepare(session: Any, text: str, level: int) -> Any:
    statement = session.prepare(text)
    statement.consistency_level = level
    return statement


def fill(session: Any, helenus: str, addresses: list[str]) -> None:
    session.execute(
        "CREATE KEYSPACE bench WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}"
    )
    for table, (column_type, value) in TABLES.items():
        session.execute(f"CREATE TABLE bench.{table} (k int PRIMARY KEY, v int, other {column_type})")
        insert = prepare(session, f"INSERT INTO bench.{table} (k, other) VALUES (?, ?)", ConsistencyLevel.ALL)
        for key in range(ROWS):
            session.execute(insert, (key, value))
    for address in addresses:
        subprocess.run([helenus, "node", "--host", address, "flush"], check=True, stdout=subprocess.DEVNULL)
    for table in TABLES:
        update = prepare(session, f"UPDATE bench.{table} SET v = ? WHERE k = ?", ConsistencyLevel.ALL)
        for key in range(ROWS):
            session.execute(update, (key, key))


def micros_per_read(session: Any, select: Any, pids: list[int], reads: int) -> float:
    keys = [(i % ROWS,) for i in range(reads)]
    before = cpu_nanos(pids)
    results = execute_concurrent_with_args(session, select, keys, concurrency=IN_FLIGHT)
    nanos = nanos_since(before, pids)
    if [tuple(rows.one()) for _, rows in results] != keys:
        sys.exit(f"Wrong values from {select.query_string}")
    return nanos / 1000 / reads


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--network", default="127.0.0")
    parser.add_argument("--rounds", type=int, default=30)
    parser.add_argument("--reads", type=int, default=4000, help="per table and round")
    parser.add_argument("--helenus", default=LAUNCHER)
    options = parser.parse_args()
    addresses = [f"{options.network}.{node}" for node in (1, 2, 3)]
    with ExitStack() as stack:
        work = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        pids = [start_node(stack, options.helenus, work, address, addresses[0]) for address in addresses]
        session = stack.enter_context(Cluster(addresses, protocol_version=4, compression=False)).connect()
        fill(session, options.helenus, addresses)
        selects = {
            table: prepare(session, f"SELECT v FROM bench.{table} WHERE k = ?", ConsistencyLevel.QUORUM)
            for table in TABLES
        }
        rounds = [
            {table: micros_per_read(session, selects[table], pids, options.reads) for table in TABLES}
            for _ in range(options.rounds)
        ]
    del rounds[:options.rounds // 3]
    ratios = {table: statistics.median(each[table] / each["small"] for each in rounds) for table in TABLES}
    for table, ratio in ratios.items():
        print(f"{table:<12}{statistics.median(each[table] for each in rounds):>10.1f} µs{ratio:>8.2f}")
    sys.exit(0 if max(ratios.values()) <= RATIO_MAX else 1)


main()
