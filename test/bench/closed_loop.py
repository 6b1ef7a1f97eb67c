"""Clients with one request in flight each, without retries. They take little CPU from the servers.

They speak native protocol v5, because v4 reports an unknown outcome and a plain timeout alike."""

import functools
import selectors
import socket
import struct
import time
import zlib
from collections.abc import Iterator
from dataclasses import dataclass, field

STARTUP, QUERY, RESULT, PREPARE, EXECUTE = 1, 7, 8, 9, 10
QUORUM, ALL = 4, 5
UNAVAILABLE, WRITE_TIMEOUT, SYNTAX_ERROR = 0x1000, 0x1100, 0x2000
WARNING_FLAG = 8
RESPONSE_SECONDS = 60

Requests = Iterator[tuple[str, tuple[int, ...]]]


def frame(opcode: int, body: bytes) -> bytes:
    return struct.pack(">BBhBi", 5, 0, 0, opcode, len(body)) + body


@functools.cache
def segment_header(length: int) -> bytes:
    """Of a self-contained segment, with its CRC-24."""
    header, crc = (length | 1 << 17).to_bytes(3, "little"), 0x875060
    for byte in header:
        crc ^= byte << 16
        for _ in range(8):
            crc = crc << 1 ^ (0x1974F0B if crc & 0x800000 else 0)
    return header + crc.to_bytes(3, "little")


def after_strings(body: bytes, offset: int, count: int) -> int:
    for _ in range(count):
        offset += 2 + int.from_bytes(body[offset:offset + 2])
    return offset


class Connection:
    def __init__(self, address: str) -> None:
        self.address = address
        self.socket = socket.create_connection((address, 9042), RESPONSE_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")
        self.prepared: dict[str, bytes] = {}
        self.socket.sendall(frame(STARTUP, b"\0\1\0\x0bCQL_VERSION\0\x053.0.0"))
        self.input.read(9)

    def send(self, opcode: int, body: bytes) -> None:
        payload = frame(opcode, body)
        crc = zlib.crc32(b"\xfa\x2d\x55\xca" + payload)
        self.socket.sendall(segment_header(len(payload)) + payload + crc.to_bytes(4, "little"))

    def receive(self) -> tuple[int, bytes]:
        """Returns the opcode and the body."""
        header = self.input.read(6)
        if not header:
            raise ConnectionError(f"{self.address} closed the connection")
        payload = self.input.read((int.from_bytes(header[:3], "little") & 0x1FFFF) + 4)
        start = after_strings(payload, 11, int.from_bytes(payload[9:11])) if payload[1] & WARNING_FLAG else 9
        return payload[4], payload[start:-4]

    def request(self, opcode: int, cql: str, options: bytes) -> bytes:
        self.send(opcode, struct.pack(">i", len(cql)) + cql.encode() + options)
        opcode, body = self.receive()
        if opcode != RESULT:
            raise RuntimeError(f"{self.address}: {cql}: {body[6:]!r}")
        return body

    def query(self, cql: str, level: int) -> bytes:
        return self.request(QUERY, cql, struct.pack(">HI", level, 0))

    def prepare(self, cql: str) -> None:
        body = self.request(PREPARE, cql, bytes(4))
        self.prepared[cql] = body[4:after_strings(body, 4, 2)]  # the ids of the statement and its result

    def execute(self, cql: str, values: tuple[int, ...]) -> None:
        """Does not wait for the response."""
        self.send(EXECUTE, self.prepared[cql] + struct.pack(">HIH", QUORUM, 1, len(values))
                  + b"".join([struct.pack(">ii", 4, value) for value in values]))

    def close(self) -> None:
        self.input.close()
        self.socket.close()


@dataclass
class Tally:
    """Latencies include errors. A failed request is certainly not applied."""

    commit_times: list[float] = field(default_factory=list)
    latencies: list[float] = field(default_factory=list)
    windows: list[tuple[float, float]] = field(default_factory=list)
    failed: int = 0
    unknown: int = 0
    last_error: str = ""

    def add(self, sent: float, opcode: int, body: bytes) -> None:
        now = time.monotonic()
        self.latencies.append(now - sent)
        if opcode == RESULT:
            if b"[applied]" in body and not body.endswith(b"\0\0\0\1\0\0\0\1\1"):  # one row, of only `true`
                self.failed += 1
                self.last_error = "the condition did not hold"
            else:
                self.commit_times.append(now)
            return
        code = int.from_bytes(body[:4])
        self.last_error = body[6:after_strings(body, 4, 1)].decode()
        if code >= SYNTAX_ERROR:
            raise RuntimeError(self.last_error)
        if code == UNAVAILABLE or code == WRITE_TIMEOUT and b"\0\3CAS" in body[-8:]:
            self.failed += 1
        else:
            self.unknown += 1

    def errors(self) -> int:
        return self.failed + self.unknown

    def rate(self) -> float:
        """Leaves out the wait for the last responses, in which most clients are idle."""
        commits = sum(begin <= each <= end for begin, end in self.windows for each in self.commit_times)
        return commits / sum(end - begin for begin, end in self.windows)

    def millis(self, percentile: int) -> float:
        return sorted(self.latencies)[(len(self.latencies) - 1) * percentile // 100] * 1e3


@dataclass
class Client:
    connection: Connection
    requests: Requests
    tally: Tally
    sent: float = 0


class Load:
    def __init__(self, clients: list[Client]) -> None:
        self.clients = clients
        self.selector = selectors.DefaultSelector()
        for client in clients:
            self.selector.register(client.connection.socket, selectors.EVENT_READ, client)
            self.send(client)

    def send(self, client: Client) -> None:
        if request := next(client.requests, None):
            client.sent = time.monotonic()
            client.connection.execute(*request)
        else:
            self.selector.unregister(client.connection.socket)

    def run(self, seconds: float) -> None:
        """Ends early if all requests have their response. Otherwise it leaves some in flight."""
        end = time.monotonic() + seconds
        while self.selector.get_map() and (left := end - time.monotonic()) > 0:
            for key, _ in self.selector.select(left):
                client = key.data
                client.tally.add(client.sent, *client.connection.receive())
                self.send(client)

    def abandon(self, address: str) -> None:
        for client in self.clients:
            if client.connection.address == address:
                self.selector.unregister(client.connection.socket)

    def finish(self) -> None:
        """Waits for the requests in flight."""
        for client in self.clients:
            client.requests = iter(())
        self.run(RESPONSE_SECONDS)
        if waiting := len(self.selector.get_map()):
            raise TimeoutError(f"{waiting} requests have no response after {RESPONSE_SECONDS} s")
        self.selector.close()
