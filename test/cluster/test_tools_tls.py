"""The tools use TLS unasked beyond loopback. The test reads all packets of its own network namespace."""

import base64
import os
import socket
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from harness import Server, helenus, run, wait_until, workspace

NODES = ["10.0.0.1", "10.0.0.2", "10.0.0.3"]
OPEN = "10.0.0.9"
PASSWORD = "the superuser's passphrase"
CARD = "card-4111-1111"
SECRETS = [PASSWORD.encode(), base64.b64encode(f"cassandra:{PASSWORD}".encode())]
ALL_PROTOCOLS = socket.htons(3)
SCHEMA = """CREATE KEYSPACE k WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': %s};
    CREATE TABLE k.t (id int PRIMARY KEY, v text);"""


def test_beyond_loopback() -> None:
    helenus("version")  # a build may need the real network
    run("unshare", "--map-root-user", "--net", sys.executable, __file__)


@contextmanager
def leaks() -> Iterator[set[bytes]]:
    """Collects the secrets that cross the network in plain text."""
    found: set[bytes] = set()
    end = os.urandom(16)

    def read() -> None:
        while end not in (packet := tap.recv(1 << 17)):
            found.update(secret for secret in SECRETS if secret in packet)

    with socket.socket(socket.AF_PACKET, socket.SOCK_RAW, ALL_PROTOCOLS) as tap:
        tap.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 24)
        reader = threading.Thread(target=read, daemon=True)
        reader.start()
        yield found
        with socket.socket(type=socket.SOCK_DGRAM) as marker:
            wait_until("the tap is read", lambda: marker.sendto(end, (OPEN, 9)) and not reader.is_alive())


def start(node: Server, *settings: str) -> Server:
    options = [f"--set={each}" for each in (f"admin_address={node.address}", "num_tokens=4", *settings)]
    return node.spawn(f"--seeds={NODES[0]}", *options, HELENUS_SUPERUSER_PASSWORD=PASSWORD,
                      HELENUS_CLUSTER_SECRET="0123456789abcdef" * 4).ready()


def use_tools(work: Path, host: str) -> None:
    """Each kind of connection: the shell, a session with all nodes, streaming, and the admin port."""
    (work / "in.csv").write_text("id,v\n" + "".join(f"{key},{CARD}\n" for key in range(50)))
    helenus("bulk", "import", "--host", host, "--table", "k.t", "--input", work / "in.csv")
    assert CARD in helenus("shell", host, "-e", "COPY k.t TO STDOUT")
    assert "UN" in helenus("node", "-h", f"{host}:9042", "status")


def check_verification(work: Path, authority: Path) -> None:
    query = ("shell", NODES[0], "-e", "SELECT v FROM k.t")
    other = work / "other.pem"
    run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=other", "-out", other,
        "-keyout", work / "other.key")
    with leaks() as found:
        assert CARD in helenus(*query, SSL_CERTFILE=str(authority))
        assert "is not trusted" in helenus(*query, code=1, SSL_CERTFILE=str(other))
        assert "is not trusted" in helenus(*query, "--ssl", code=1)
        assert "is not trusted" in helenus("node", "-h", NODES[0], "status", code=1, SSL_CERTFILE=str(other))
        assert "is not trusted" in helenus("bulk", "import", "--host", f"{NODES[0]}:7000", "--table", "k.t",
                                           "--input", work / "in.csv", code=1, SSL_CERTFILE=str(other))
    assert not found
    (work / "plain").write_text("[connection]\nssl = false\n")
    with leaks() as found:
        helenus(*query, "--cqlshrc", work / "plain")
        helenus("node", "-h", NODES[0], "--cqlshrc", work / "plain", "status")
    assert found == set(SECRETS)


def main() -> None:
    os.environ.update(HELENUS_BUILDING="1", PATH=os.environ["PATH"] + ":/usr/sbin:/sbin")
    run("sh", "-ec", f"ip link set lo up; for a in {' '.join(NODES)} {OPEN}; do ip a add $a/32 dev lo; done")
    with workspace() as (work, cleanup):
        plain = Server(cleanup, work, OPEN).spawn(
            "--set=allow_unauthenticated_access=true", f"--set=admin_address={OPEN}")
        nodes = [Server(cleanup, work, address) for address in NODES]
        start(nodes[0], "dynamodb_port=8000")
        start(nodes[1], "client_encryption_options.enabled=true")
        start(nodes[2])
        authority = nodes[0].data / "ca.pem"
        plain.ready()
        helenus("shell", OPEN, "-e", SCHEMA % 1)
        use_tools(work, OPEN)

        run("curl", "-sf", "--noproxy", "*", "--cacert", authority, f"https://{NODES[0]}:8000")

        os.environ.update(HELENUS_USERNAME="cassandra", HELENUS_PASSWORD=PASSWORD)
        with leaks() as found:
            helenus("shell", NODES[0], "-e", SCHEMA % 2)
            helenus("migrate", "--from", OPEN, "--to", NODES[0], "--checkpoint", work / "progress",
                    HELENUS_TO_USERNAME="cassandra", HELENUS_TO_PASSWORD=PASSWORD)
            use_tools(work, NODES[1])
            nodes[2].stop()
            assert CARD in helenus("bulk", "export", "--host", NODES[0], "--table", "k.t", "--output", "-",
                                   "--consistency", "ONE")
        assert not found

        start(nodes[2], "client_encryption_options.enabled=false", "client_encryption_options.optional=false")
        use_tools(work, NODES[0])
        with leaks() as found:
            use_tools(work, NODES[2])
        assert found == set(SECRETS)
        for node in plain, *nodes:
            log = (node.data / "logs/helenus.log").read_text()
            assert "Closed the connection" not in log and "Refused a bulk load" not in log, log
        check_verification(work, authority)


if __name__ == "__main__":
    main()
