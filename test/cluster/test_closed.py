"""With only the documented variables, a node gives another host nothing without credentials.

Each node has a network namespace and an address beyond loopback. This script is the other host.
"""

import base64
import os
import socket
import ssl
import subprocess
import sys
import urllib.error
import urllib.request
from contextlib import ExitStack, closing, suppress
from pathlib import Path

import wire
from harness import HELENUS, HTTP, ROOT, helenus, run, wait_until, workspace
from private_network import HostedServer, enter_private_network

NETWORK = "10.34.0."
PASSWORD = "Closed-by-Default-27"
LOGIN = "cassandra", PASSWORD
ROW = "a-private-value"
# These ports are off or on loopback by default.
ALL_PORTS = "--set=dynamodb_port=8000", "--set=admin_address=0.0.0.0", "--set=metrics_address=0.0.0.0"


class Container(HostedServer):
    def __init__(self, cleanup: ExitStack, work: Path, address: str) -> None:
        super().__init__(cleanup, work, address)
        self.launcher = [*self.host.enter, "env", f"PATH={ROOT}/tools/bin:{os.environ['PATH']}",
                         "HELENUS_CONTAINER=true", f"HELENUS_DATA={self.data}",
                         str(ROOT / "tools/src/dist/entrypoint.sh")]

    def arguments(self, *options: str) -> list[str]:
        return ["helenus", "server", *options]


class ConfiguredServer(HostedServer):
    """Has only a settings file, as the service of the Debian package."""

    def arguments(self, *options: str) -> list[str]:
        return ["server", *options]


def refusal(node: HostedServer) -> str:
    assert node.process.wait(120) != 0
    return node.output.read_text()


def http(url: str, headers: dict[str, str] | None = None, body: bytes | None = None) -> tuple[int, str]:
    try:
        response = HTTP.open(urllib.request.Request(url, body, headers or {}), timeout=120)
    except urllib.error.HTTPError as error:
        response = error
    with response:
        return response.status, response.read().decode()


def internode_response(address: str, uses_tls: bool) -> bytes:
    """What the port sends to a peer without a certificate, apart from a TLS alert."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with socket.create_connection((address, 7000), timeout=120) as plain:
        with suppress(ssl.SSLError, ConnectionError):
            peer = context.wrap_socket(plain) if uses_tls else plain
            peer.sendall(bytes(64))
            response = peer.recv(4096)
            return b"" if response.startswith(b"\x15\x03") else response
    return b""


def check_ports(address: str, authority: Path) -> None:
    for trusted in None, authority:
        with closing(wire.Connection(address, trusted)) as stranger:
            for table in "k.t", "system.local":
                assert stranger.query(f"SELECT * FROM {table}").error is not None
        with closing(wire.Connection(address, trusted, LOGIN)) as superuser:
            assert ROW.encode() in superuser.query("SELECT * FROM k.t").body
        assert internode_response(address, trusted is not None) == b""

    status, text = http(f"http://{address}:8000/", {"X-Amz-Target": "DynamoDB_20120810.ListTables",
                                                    "Content-Type": "application/x-amz-json-1.0"}, b"{}")
    assert status == 400 and "MissingAuthenticationToken" in text, text

    context = ssl.create_default_context(cafile=authority)
    https = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                        urllib.request.HTTPSHandler(context=context))
    login = {"Authorization": "Basic " + base64.b64encode(":".join(LOGIN).encode()).decode()}
    for path, content in ("7199/v1/info", "datacenter1"), ("9180/metrics", "helenus_"):
        status, text = http(f"http://{address}:{path}")
        assert status in (401, 403) and content not in text, (path, status, text)
        with https.open(urllib.request.Request(f"https://{address}:{path}", None, login)) as response:
            assert content in response.read().decode()

    for probe in "live", "ready":
        expected = 200, f"{probe}\n"
        wait_until(f"{address} is {probe}", lambda: http(f"http://{address}:9180/health/{probe}") == expected)


def join_with_setup(node: ConfiguredServer, seed: str, secret: Path) -> None:
    """The node has founded a cluster on loopback, as after the installation of the Debian package."""
    settings = node.data.with_name("helenus.yaml")
    settings.write_text(f"data_file_directories: [{node.data}]\n")
    node.spawn(f"--config={settings}").ready().stop()
    run(*node.host.enter, HELENUS, "security", "setup", f"--config={settings}", f"--address={node.address}",
        f"--seeds={seed}", f"--secret-file={secret}")
    node.spawn(f"--config={settings}").ready()


def main() -> None:
    enter_private_network(NETWORK)
    with workspace() as (work, cleanup):
        first, second = HostedServer(cleanup, work, NETWORK + "1"), Container(cleanup, work, NETWORK + "2")
        for node in first.spawn(), second.spawn():
            assert "HELENUS_SUPERUSER_PASSWORD" in refusal(node)
            assert not (node.data / "metadata").exists()

        first.spawn(*ALL_PORTS, HELENUS_SUPERUSER_PASSWORD=PASSWORD).ready()
        assert "Generated the cluster's secret" in (first.data / "logs/helenus.log").read_text()
        authority, secret = first.data / "ca.pem", first.data / "cluster-secret"
        with closing(wire.Connection(first.address, authority, LOGIN)) as superuser:
            superuser.execute("CREATE KEYSPACE k")
            superuser.execute("CREATE TABLE k.t (v text PRIMARY KEY)")
            superuser.execute(f"INSERT INTO k.t (v) VALUES ('{ROW}')")

        # They keep trying for half a minute, while the other checks run.
        strangers = [
            HostedServer(cleanup, work, NETWORK + "8").spawn(
                f"--seeds={first.address}", HELENUS_ALLOW_UNAUTHENTICATED_ACCESS="true"),
            HostedServer(cleanup, work, NETWORK + "9").spawn(
                f"--seeds={first.address}", HELENUS_SUPERUSER_PASSWORD=PASSWORD,
                HELENUS_CLUSTER_SECRET="the-secret-of-some-other-cluster-27")]
        variables = dict(HELENUS_SUPERUSER_PASSWORD=PASSWORD, CASSANDRA_SEEDS=first.address,
                         HELENUS_CLUSTER_SECRET=secret.read_text().strip())
        second.spawn(*ALL_PORTS, **variables).ready()
        for node in first, second:
            check_ports(node.address, authority)
        third = ConfiguredServer(cleanup, work, NETWORK + "3")
        join_with_setup(third, first.address, secret)

        for node in strangers:
            assert "seed" in refusal(node).rpartition("did not start")[2], node.output.read_text()
            assert not (node.data / "data/k").exists()
        # As "docker exec" runs it.
        inside = [*second.launcher, "env", *(f"{name}={value}" for name, value in variables.items())]
        members = [line.split()[:2] for line in run(*inside, "nodetool", "status").splitlines()
                   if line[4:].startswith(NETWORK)]
        assert sorted(members) == [["UN", node.address] for node in (first, second, third)], members
        select = "-e", "SELECT v FROM k.t"
        assert ROW in run(*inside, "cqlsh", *select)
        # The container's password goes to no other host.
        assert "requires a user name" in helenus("shell", first.address, *select, code=1,
                                                 HELENUS_CONTAINER="true", **variables)


def test_a_stranger_gets_nothing_and_cannot_join() -> None:
    subprocess.run([sys.executable, __file__], check=True, timeout=900)


if __name__ == "__main__":
    main()
