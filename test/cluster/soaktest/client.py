"""A CQL client with the driver's codec but without its retries, so that each request has one outcome."""

import collections
import io
import socket
import ssl
import struct
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar

from cassandra import ConsistencyLevel, protocol

from harness import say

T = TypeVar("T")
Rows = list[tuple[Any, ...]]

# Only a hang should reach this limit, not a slow machine.
DEADLINE_SECONDS = 400
PAGE_ROWS = 17
VERSION = 4
WARNING_FLAG = 8
# Any other error is a violation, even during a fault.
TRANSIENT = {0x1000: "unavailable", 0x1001: "overloaded", 0x1002: "bootstrapping", 0x1003: "truncate error",
             0x1100: "write timeout", 0x1200: "read timeout", 0x1300: "read failure", 0x1500: "write failure"}


class Failed(Exception):
    """An error that a fault or a slow machine can cause."""

    def __init__(self, kind: str, detail: object) -> None:
        super().__init__(f"{kind}: {detail}")
        self.kind = kind
        self.may_apply = kind not in ("unavailable", "not connected")


def eventually(action: Callable[[], T]) -> T:
    """Checks liveness: a request may fail during a fault, but not forever. Wrong results are not retried."""
    deadline, attempts = time.monotonic() + DEADLINE_SECONDS, 0
    while True:
        attempts += 1
        try:
            return action()
        except Failed as error:
            assert time.monotonic() < deadline, f"still failing after {DEADLINE_SECONDS} s: {error}"
            if attempts % 15 == 0:
                say(f"  waiting: {error}"[:500])
            time.sleep(1)


def receive(connection: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        if not (part := connection.recv(size - len(data))):
            raise ConnectionError("closed by the node")
        data += part
    return data


def exchange(connection: socket.socket, request: Any) -> Any:
    connection.sendall(protocol.ProtocolHandler.encode_message(request, 0, VERSION, None, False))
    _, flags, _, opcode, size = struct.unpack(">BBhBi", receive(connection, 9))
    body = io.BytesIO(receive(connection, size))
    if flags & WARNING_FLAG:
        protocol.read_stringlist(body)
    response = protocol.ProtocolHandler.decode_message(VERSION, {}, 0, 0, opcode, body.read(), None, None)
    if isinstance(response, protocol.ErrorMessage):
        # A paused node still counts as up. Any other failure of the snapshot is a violation.
        if "automatic snapshot failed" in response.message and "did not respond in time" in response.message:
            raise Failed("unavailable", response.message)
        assert response.code in TRANSIENT, (connection.getpeername(), getattr(request, "query", ""), response)
        raise Failed(TRANSIENT[response.code], response.message)
    return response


class Client:
    """A thread-safe pool of connections to one node."""

    def __init__(self, address: str, authority: Path, login: tuple[str, str]) -> None:
        self.address, self.login = address, login
        self.tls = ssl.create_default_context(cafile=authority)
        self.idle: collections.deque[socket.socket] = collections.deque()

    def borrow(self, seconds: float) -> socket.socket:
        try:
            return self.idle.pop()
        except IndexError:
            pass
        try:
            plain = socket.create_connection((self.address, 9042), seconds)
            connection = self.tls.wrap_socket(plain, server_hostname=self.address)
            exchange(connection, protocol.StartupMessage("3.0.0", {}))
            exchange(connection, protocol.AuthResponseMessage("\0" + "\0".join(self.login)))
            return connection
        except OSError as error:
            raise Failed("not connected", error) from None

    def execute(self, cql: str, level: str = "QUORUM", seconds: float = DEADLINE_SECONDS) -> Rows:
        """Returns all pages. The client's timestamp orders a delayed write before later ones."""
        request = protocol.QueryMessage(cql, ConsistencyLevel.name_to_value[level], fetch_size=PAGE_ROWS,
                                        timestamp=time.time_ns() // 1000)
        connection = self.borrow(seconds)
        connection.settimeout(seconds)
        rows: Rows = []
        try:
            while True:
                response = exchange(connection, request)
                rows += response.parsed_rows or []
                request.paging_state = response.paging_state
                if not response.paging_state:
                    return rows
        except OSError as error:
            connection.close()
            raise Failed("no response", error) from None
        finally:
            if connection.fileno() >= 0:
                self.idle.append(connection)
