"""Follows change feeds through the Python driver; test_changes.py describes what it prints."""

import logging
import os
import ssl
import sys
import time
import warnings
from concurrent.futures import ThreadPoolExecutor

with warnings.catch_warnings(action="ignore"):
    from cassandra import ConsistencyLevel, OperationTimedOut, ReadTimeout, Unavailable
    from cassandra.auth import PlainTextAuthProvider
    from cassandra.cluster import Cluster, NoHostAvailable

warnings.filterwarnings("ignore")
logging.getLogger("cassandra").setLevel(logging.CRITICAL)


def follow(table: str, mode: str) -> None:
    cql = f"SELECT p, n, operation(), position() FROM CHANGES OF {table} SINCE ? WITH HEARTBEAT"
    statement = session.prepare(cql) if mode == "prepared" else cql.replace("?", "%s")
    position = None
    while True:
        try:
            for p, n, operation, after in session.execute(statement, (position,)):
                if position is None:
                    os.write(1, f"{table} {mode} ready\n".encode())
                position = after
                if operation == "heartbeat":
                    continue
                if p < 0:
                    return
                os.write(1, f"{table} {mode} {p} {n} {time.time_ns() // 1_000_000}\n".encode())
        except (NoHostAvailable, OperationTimedOut, ReadTimeout, Unavailable) as error:
            print(error, file=sys.stderr)
        time.sleep(0.05)


session = Cluster(
    [sys.argv[1]],
    auth_provider=PlainTextAuthProvider(os.environ["HELENUS_USERNAME"], os.environ["HELENUS_PASSWORD"]),
    ssl_context=ssl.create_default_context(cafile=os.environ["SSL_CERTFILE"]),
    protocol_version=5,
    connect_timeout=60,
    control_connection_timeout=60,
).connect()
session.default_consistency_level = ConsistencyLevel.QUORUM
session.default_fetch_size = 3
with ThreadPoolExecutor(2) as pool:
    for name in ("two.events", "three.events"):
        list(pool.map(follow, [name, name], ["prepared", "plain"]))
session.cluster.shutdown()
