"""Which clients may send a password without TLS, on each port, and which superuser passwords a node refuses.

All addresses exist only in a network namespace of this test.
"""

import os
import socket
import ssl
import struct
import sys
from pathlib import Path

from harness import Server, helenus, run, wait_until, workspace

PUBLIC, PRIVATE = "11.0.0.1", "10.0.0.1"
PASSWORD = "the superuser's passphrase"
REFUSAL = f"Logins without TLS are refused from the public address {PUBLIC}"
ERROR, STARTUP, AUTHENTICATE = 0, 1, 3
BULK_FAILED, BULK_START, BULK_STARTED, BULK_LOGIN, BULK_LOGGED_IN = 8, 13, 14, 15, 16


def test_beyond_loopback() -> None:
    helenus("version")  # a build may need the real network
    run("unshare", "--map-root-user", "--net", sys.executable, __file__)


def startup(source: str, authority: Path | None = None) -> tuple[int, str]:
    """The opcode and the text of the response to STARTUP."""
    connection = socket.create_connection((PUBLIC, 9042), 60, (source, 0))
    if authority:
        context = ssl.create_default_context(cafile=authority)
        connection = context.wrap_socket(connection, server_hostname=PUBLIC)
    with connection, connection.makefile("rb") as reader:
        body = b"\0\1\0\x0bCQL_VERSION\0\x053.0.0"
        connection.sendall(struct.pack(">BBhBi", 4, 0, 0, STARTUP, len(body)) + body)
        opcode, length = struct.unpack(">4xBi", reader.read(9))
        return opcode, reader.read(length).decode(errors="replace")


def crc32c(data: bytes) -> int:
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


class BulkConnection:
    """Never asks for TLS, which the bulk tool does whenever a node offers it."""

    def __init__(self, source: str) -> None:
        self.socket = socket.create_connection((PUBLIC, 7000), 60, (source, 0))
        self.reader = self.socket.makefile("rb")
        self.socket.sendall(b"HELN" + bytes([1, 1, 99, 0]))  # streaming, in the newest version
        self.reader.read(8)

    def send(self, kind: int, payload: bytes) -> tuple[int, str]:
        frame = struct.pack(">IB", len(payload), kind) + payload
        self.socket.sendall(frame + struct.pack(">I", crc32c(frame)))
        length, response = struct.unpack(">IB", self.reader.read(5))
        return response, self.reader.read(length + 4).decode(errors="replace")


def check_bulk_loads() -> None:
    kind, text = BulkConnection(PUBLIC).send(BULK_START, b"\0\0")
    assert kind == BULK_FAILED and REFUSAL in text, text

    login = {"HELENUS_USERNAME": "cassandra", "HELENUS_PASSWORD": PASSWORD}
    helenus("shell", PUBLIC, "-e", "CREATE USER loader WITH PASSWORD 'open-sesame'", code=0, **login)
    idle = BulkConnection(PRIVATE)
    assert idle.send(BULK_START, b"\0\0")[0] == BULK_STARTED
    assert idle.send(BULK_LOGIN, b"\0\6loader\0\x0bopen-sesame")[0] == BULK_LOGGED_IN
    helenus("shell", PUBLIC, "-e", "DROP ROLE loader", code=0, **login)
    assert idle.reader.read(1) == b""


def get(url: str, source: str, authority: Path) -> str:
    """The whole response."""
    return run("curl", "-si", "--noproxy", "*", "--interface", source, "--cacert", authority,
               "-u", f"cassandra:{PASSWORD}", url)


def check_ports(authority: Path) -> None:
    opcode, text = startup(PUBLIC)
    assert opcode == ERROR and REFUSAL in text, text
    assert startup(PUBLIC, authority)[0] == AUTHENTICATE
    assert startup(PRIVATE)[0] == AUTHENTICATE
    for target in f"{PUBLIC}:7199/v1/info", f"{PUBLIC}:9180/metrics":
        refused = get(f"http://{target}", PUBLIC, authority)
        assert refused.startswith("HTTP/1.1 403") and REFUSAL in refused, refused
        assert "www-authenticate" not in refused.lower(), refused
        assert get(f"https://{target}", PUBLIC, authority).startswith("HTTP/1.1 200")
        assert get(f"http://{target}", PRIVATE, authority).startswith("HTTP/1.1 200")


def main() -> None:
    os.environ.update(HELENUS_BUILDING="1", PATH=os.environ["PATH"] + ":/usr/sbin:/sbin")
    run("sh", "-ec", f"ip link set lo up; ip address add {PUBLIC} dev lo; ip address add {PRIVATE} dev lo")
    with workspace() as (work, cleanup):
        node = Server(cleanup, work, PUBLIC)
        options = ["--set=authenticator=PasswordAuthenticator", f"--set=admin_address={PUBLIC}"]
        node.spawn(*options, HELENUS_SUPERUSER_PASSWORD="cassandra")
        wait_until("the node exits", lambda: not node.is_running())
        assert "HELENUS_SUPERUSER_PASSWORD cannot be the superuser's password" in node.output.read_text()

        node.spawn(*options, HELENUS_SUPERUSER_PASSWORD=PASSWORD).ready()
        check_bulk_loads()
        check_ports(node.data / "ca.pem")
        node.stop()

        # The variable is not checked once the superuser exists.
        node.spawn(*options, "--set=allow_cleartext_passwords=true", HELENUS_SUPERUSER_PASSWORD="x").ready()
        assert startup(PUBLIC)[0] == AUTHENTICATE


if __name__ == "__main__":
    main()
