"""`kill -9` under pipelined writes to two tables, of which only one is flushed."""

import random
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from itertools import count, islice

import pytest
import wire
from harness import Server, admin, helenus, say, wait_until, workspace

from cassandra.cluster import Cluster

pytestmark = pytest.mark.extended

ADDRESS = "127.0.157.1"
TABLES = ("flushed", "unflushed")
ENCRYPTION = "transparent_data_encryption_options"
KILLS, WRITERS, WRITES_PER_FLUSH = 3, 3, 1000
# Around the sizes from which a record is written through the file, in pieces, and by itself.
SIZES = (10,) * 150 + (500,) * 40 + (8_000, 8_120, 8_200, 20_000, 125_000, 140_000)


def row(key: int) -> tuple[str, bytes]:
    """The second table is rare, so that a segment often has it only in the middle of a record."""
    draw = random.Random(key)
    return TABLES[draw.random() < 0.02], draw.randbytes(draw.choice(SIZES))


def write_until_killed(keys: Iterator[int], acknowledged: list[int]) -> None:
    draw = random.Random(next(keys))
    with suppress(ConnectionError), closing(wire.Connection(ADDRESS)) as connection:
        inserts = {table: connection.request(
            wire.PREPARE, wire.sized(f"INSERT INTO k.{table} (k, v) VALUES (?, ?)".encode())).prepared_id
            for table in TABLES}
        while True:
            burst, frames = list(islice(keys, draw.choice((1, 8, 100)))), []
            for stream, key in enumerate(burst):
                table, value = row(key)
                body = inserts[table] + wire.options([wire.int32(key), value])
                frames.append(wire.HEADER.pack(4, 0, stream, wire.EXECUTE, len(body)) + body)
            connection.socket.sendall(b"".join(frames))
            for _ in burst:
                response = connection.receive()
                assert response.error is None, response.message
                acknowledged.append(burst[response.stream])


def kill_under_load(node: Server, keys: Iterator[int], acknowledged: list[int]) -> None:
    with ThreadPoolExecutor(WRITERS) as pool:
        writers = [pool.submit(write_until_killed, keys, acknowledged) for _ in range(WRITERS)]
        try:
            for _ in range(3):
                admin(ADDRESS, None, "flush?keyspace=k&tables=flushed", {})
                goal = len(acknowledged) + WRITES_PER_FLUSH
                wait_until("writes are acknowledged", lambda: len(acknowledged) >= goal)
        finally:
            node.kill()
            for writer in writers:
                writer.result()


def stored_keys() -> Iterator[int]:
    with Cluster([ADDRESS], protocol_version=4, schema_metadata_enabled=False) as cluster:
        session = cluster.connect()
        for table in TABLES:
            for key, value in session.execute(f"SELECT k, v FROM k.{table}", timeout=60):
                assert (table, value) == row(key)
                yield key


@pytest.mark.parametrize(("mode", "setting"), [
    ("batch", "commitlog_access=mapped"), ("group", "commitlog_access=memory_segment"),
    ("periodic", "commitlog_access=mapped"), ("periodic", "commitlog_access=memory_segment"),
    ("batch", f"{ENCRYPTION}.enabled=true"), ("periodic", f"{ENCRYPTION}.enabled=true")])
def test_acknowledged_writes_survive(mode: str, setting: str) -> None:
    with workspace() as (work, cleanup):
        options = ["--set=commitlog_segment_size=1MiB", f"--set=commitlog_sync={mode}", f"--set={setting}"]
        if setting.startswith(ENCRYPTION):
            helenus("encryption", "keygen", work / "key")
            options.append(f"--set={ENCRYPTION}.key_file={work / 'key'}")
        node = Server(cleanup, work, ADDRESS).spawn(*options).ready()
        with closing(wire.Connection(ADDRESS)) as connection:
            connection.execute("CREATE KEYSPACE k WITH replication ="
                               " {'class': 'SimpleStrategy', 'replication_factor': 1}")
            for table in TABLES:
                connection.execute(f"CREATE TABLE k.{table} (k int PRIMARY KEY, v blob)")
        keys = count()
        acknowledged: list[int] = []
        for _ in range(KILLS):
            kill_under_load(node, keys, acknowledged)
            say(f"killed after {len(acknowledged)} acknowledged writes")
            node.spawn(*options).ready()
        assert not set(acknowledged) - set(stored_keys())
