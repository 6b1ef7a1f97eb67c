"""Streaming and hint replay survive peers that stop reading until they lose their connections.

The kernel of a paused node still acknowledges, but its receive window closes. After 30 s the sender, or its
kernel, closes the connection.
"""

import random
import signal
import socket
from pathlib import Path

import pytest
from harness import HTTP, Server, admin, wait_until, workspace
from wire import ONE, QUERY, Connection, int32, short, sized, values

pytestmark = pytest.mark.extended

SOURCE, HINTED, JOINING = "127.0.158.1", "127.0.158.2", "127.0.158.3"
STORAGE_PORT, ESTABLISHED = 7000, "01"
ANY = 0
HINTS_DELIVERED = 'helenus_hints_total{event="delivered"}'
ROWS, VALUE_BYTES = 120, 200_000


def value(k: int) -> bytes:
    return random.Random(k).randbytes(VALUE_BYTES)


def execute(connection: Connection, text: str, *bound: bytes) -> bytes:
    response = connection.request(QUERY, sized(text.encode()) + short(ONE) + b"\1" + values(bound))
    assert response.error is None, response.message
    return response.body


def write(connection: Connection, table: str) -> None:
    insert = sized(f"INSERT INTO ks.{table} (k, v) VALUES (?, ?)".encode()) + short(ANY) + b"\1"
    for response in connection.pipeline(QUERY, [insert + values([int32(k), value(k)]) for k in range(ROWS)]):
        assert response.error is None, response.message


def assert_has_rows(node: Server, *tables: str) -> None:
    """The node is the only one that runs."""
    connection = Connection(node.address)
    for table in tables:
        for k in range(ROWS):
            found = value(k) in execute(connection, f"SELECT v FROM ks.{table} WHERE k = ?", int32(k))
            assert found, (node.address, table, k)


def unsent_bytes(address: str) -> dict[str, int]:
    """The send queue of each established connection to a node's storage port, by its local end."""
    remote = f"{socket.inet_aton(address)[::-1].hex()}:{STORAGE_PORT:04x}".upper()
    sockets = [line.split() for name in ("tcp", "tcp6")
               for line in Path("/proc/net", name).read_text().splitlines()[1:]]
    return {each[1]: int(each[4].split(":")[0], 16) for each in sockets
            if each[2].endswith(remote) and each[3] == ESTABLISHED}


def metric(node: Server, sample: str) -> float:
    with HTTP.open(f"http://{node.address}:9180/metrics", timeout=60) as response:
        lines = response.read().decode().splitlines()
    return sum(float(line.split()[-1]) for line in lines if line.startswith(sample))


def test_the_stream_and_the_hints_arrive_whole() -> None:
    with workspace() as (work, cleanup):
        source, hinted, joining = (Server(cleanup, work, address) for address in (SOURCE, HINTED, JOINING))

        def launch(node: Server) -> Server:
            settings = (f"admin_address={node.address}", "auto_repair_enabled=false",
                        "hinted_handoff_throttle=2MiB", "stream_throughput_outbound=2MiB/s")
            return node.spawn("--seeds", SOURCE, *(f"--set={each}" for each in settings))

        launch(source).ready()
        launch(hinted).ready()
        client = Connection(SOURCE)
        execute(client, "CREATE KEYSPACE ks WITH replication = "
                        "{'class': 'NetworkTopologyStrategy', 'datacenter1': 3}")
        for table in ("streamed", "hinted", "before", "meanwhile"):
            execute(client, f"CREATE TABLE ks.{table} (k int PRIMARY KEY, v blob) WITH read_repair = 'NONE'")
        write(client, "streamed")
        hinted.stop()
        write(client, "hinted")
        admin(SOURCE, None, "hints/pause", {})
        launch(hinted).ready()
        launch(joining)
        wait_until("streaming has begun", lambda: any(
            each.stat().st_size > VALUE_BYTES
            for table in ("streamed", "hinted") for each in joining.data.glob(f"**/*{table}*/**/*")))
        write(client, "before")  # opens the connections for large messages
        admin(SOURCE, None, "hints/resume", {})
        wait_until("the hint replay has begun", lambda: metric(source, HINTS_DELIVERED) > 0)
        assert metric(joining, "helenus_streaming_remaining_bytes") > 0

        for node in (hinted, joining):
            node.process.send_signal(signal.SIGSTOP)
        assert metric(source, HINTS_DELIVERED) < ROWS
        write(client, "meanwhile")
        blocked = {address: {end for end, unsent in unsent_bytes(address).items() if unsent > VALUE_BYTES}
                   for address in (HINTED, JOINING)}
        assert all(blocked.values()), blocked
        wait_until("the connections are closed",
                   lambda: not any(ends & set(unsent_bytes(address)) for address, ends in blocked.items()))
        for node in (hinted, joining):
            node.process.send_signal(signal.SIGCONT)

        admin(SOURCE, None, "hints/throttle", {"kib_per_second": 0})
        admin(JOINING, None, "streams/throughput", {"bytes_per_second": 0})
        joining.ready()
        wait_until("streaming has ended", lambda: metric(joining, "helenus_streams") == 0)
        wait_until("the hints are replayed", lambda: not list(source.data.glob("**/*.hints")))
        source.stop()
        joining.stop()
        assert_has_rows(hinted, "hinted", "meanwhile")
        hinted.stop()
        assert_has_rows(launch(joining).ready(), "streamed", "meanwhile")
