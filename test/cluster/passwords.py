#!/usr/bin/python3
"""Rotates a password on three secure nodes while clients log in continuously, with one node down for the
rotation. Then checks the delay after failed logins, an access key's times and the revocation of certificates.

    test/cluster/passwords.py [--first-address IP]      (the first of three; default: 127.0.0.1)"""

import argparse
import hashlib
import hmac
import ipaddress
import itertools
import os
import socket
import ssl
import struct
import threading
import time
import urllib.error
import urllib.request
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from typing import Any

from harness import ROOT, Server, admin, helenus, run, say, wait_until, workspace

parser = argparse.ArgumentParser()
parser.add_argument("--first-address", type=ipaddress.ip_address, default="127.0.0.1")
hosts = [str(parser.parse_args().first_address + i) for i in range(3)]
SUPERUSER = ("cassandra", "Super-Secret-27")
OLD = "Old-Secret-27"
ERROR, STARTUP, QUERY, AUTH_RESPONSE = 0, 1, 7, 15
CLIENTS = 4


class Refused(Exception):
    pass


class Connection:
    """One CQL connection. A driver would hide a failed login by trying another node."""

    def __init__(self, host: str, login: tuple[str, str], context: ssl.SSLContext) -> None:
        plain = socket.create_connection((host, 9042), 60)
        self.socket = context.wrap_socket(plain, server_hostname=host)
        self.reader = self.socket.makefile("rb")
        self.send(STARTUP, b"\0\1\0\x0bCQL_VERSION\0\x053.0.0")
        token = "\0".join(("", *login)).encode()
        self.send(AUTH_RESPONSE, struct.pack(">i", len(token)) + token)

    def send(self, opcode: int, body: bytes) -> None:
        self.socket.sendall(struct.pack(">BBhBi", 4, 0, 0, opcode, len(body)) + body)
        header = self.reader.read(9)
        if not header:
            raise ConnectionError("closed by the node")
        response = self.reader.read(struct.unpack(">i", header[5:])[0])
        if header[4] == ERROR:
            raise Refused(response[6:].decode(errors="replace"))

    def read(self, key: str) -> None:
        """Sends the key as a bound value, at consistency level ONE."""
        text = b"SELECT * FROM shop.orders WHERE id = ?"
        options = struct.pack(">hBhi", 1, 1, 1, len(key)) + key.encode()
        self.send(QUERY, struct.pack(">i", len(text)) + text + options)


def refusal(host: str, login: tuple[str, str], context: ssl.SSLContext) -> str:
    """Empty if the login succeeds."""
    try:
        Connection(host, login, context)
    except (Refused, OSError) as error:
        return repr(error)
    return ""


def admin_status(host: str, login: tuple[str, str]) -> int:
    try:
        admin(host, login, "status")
    except urllib.error.HTTPError as error:
        return error.code
    return 200


class Load:
    """Clients that log in for every request, on the CQL port and the admin port."""

    def __init__(self, cleanup: ExitStack, context: ssl.SSLContext) -> None:
        self.passwords = [OLD] * CLIENTS
        self.hosts = hosts
        self.logins: Counter[tuple[int, str, str]] = Counter()
        self.context, self.ended = context, threading.Event()
        pool = cleanup.enter_context(ThreadPoolExecutor(CLIENTS))
        cleanup.callback(self.ended.set)
        self.clients = [pool.submit(self.run, client) for client in range(CLIENTS)]

    def run(self, client: int) -> None:
        for turn in itertools.takewhile(lambda _: not self.ended.is_set(), itertools.count()):
            live, password = self.hosts, self.passwords[client]
            host = live[turn % len(live)]
            Connection(host, ("app", password), self.context).read(f"order-{client}")
            assert admin_status(host, ("app", password)) == 200
            self.logins[client, host, password] += 2

    def await_logins(self) -> None:
        """Returns when each client has made more logins on each of its nodes, with its present password."""
        wanted = {key: self.logins[key] + 20 for client, password in enumerate(self.passwords)
                  for host in self.hosts for key in [(client, host, password)]}

        def reached() -> bool:
            for client in self.clients:
                if client.done():
                    client.result()  # raises its failure
            return all(self.logins[key] >= count for key, count in wanted.items())

        wait_until("all clients have logged in", reached)

    def stop(self) -> None:
        self.ended.set()
        for client in self.clients:
            client.result()


def list_tables(host: str, key: Any, context: ssl.SSLContext) -> str:
    """Sends a signed DynamoDB request, and returns the body of its response."""
    stamp = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    scope = f"{stamp[:8]}/dc1/dynamodb/aws4_request"
    headers = {"host": f"{host}:8000", "x-amz-date": stamp, "x-amz-target": "DynamoDB_20120810.ListTables"}
    lines = ["POST", "/", "", *(":".join(each) for each in headers.items()), "", ";".join(headers),
             hashlib.sha256(b"{}").hexdigest()]
    digest = hashlib.sha256("\n".join(lines).encode()).hexdigest()
    text = "\n".join(["AWS4-HMAC-SHA256", stamp, scope, digest])
    signature = f"AWS4{key.secret_access_key}".encode()
    for part in [*scope.split("/"), text]:
        signature = hmac.digest(signature, part.encode(), "sha256")
    headers["authorization"] = (f"AWS4-HMAC-SHA256 Credential={key.access_key_id}/{scope},"
                                f" SignedHeaders={';'.join(headers)}, Signature={signature.hex()}")
    headers["content-type"] = "application/x-amz-json-1.0"
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                         urllib.request.HTTPSHandler(context=context))
    request = urllib.request.Request(f"https://{host}:8000/", b"{}", headers)
    try:
        return str(opener.open(request, timeout=60).read())
    except urllib.error.HTTPError as error:
        return str(error.read())


with workspace() as (work, cleanup):
    from cassandra.auth import PlainTextAuthProvider
    from cassandra.cluster import Cluster
    from cassandra.policies import WhiteListRoundRobinPolicy

    security = work / "security"
    settings = ["data_center=dc1", "dynamodb_port=8000", "audit_logging_options.enabled=true",
                "audit_logging_options.record_keys=true", "client_encryption_options.crl_file=crl.pem",
                "server_encryption_options.crl_file=crl.pem"]
    helenus("security", "init", "--dir", security, "--hosts", ",".join(hosts),
            *(f"--set={each}" for each in settings))
    helenus("security", "revoke", "--dir", security)
    helenus("security", "client", "--dir", security, "--name", "laptop")
    os.environ["HELENUS_SUPERUSER_PASSWORD"] = SUPERUSER[1]
    nodes = [Server(cleanup, work, host) for host in hosts]

    def spawn(node: Server) -> Server:
        return node.spawn("--config", str(security / f"{node.address}.yaml"),
                          f"--set=admin_address={node.address}")

    for each in [spawn(node) for node in nodes]:
        each.ready()
    tls = ssl.create_default_context(cafile=security / "ca.pem")
    session = cleanup.enter_context(Cluster(
        hosts[:1], ssl_context=tls, ssl_options={"server_hostname": hosts[0]},
        auth_provider=PlainTextAuthProvider(*SUPERUSER), protocol_version=4, connect_timeout=60,
        load_balancing_policy=WhiteListRoundRobinPolicy(hosts[:1]))).connect()
    session.default_timeout = 120
    replication = "{'class': 'NetworkTopologyStrategy', 'dc1': 2}"
    for statement in [f"CREATE KEYSPACE shop WITH replication = {replication}",
                      "CREATE TABLE shop.orders (id text PRIMARY KEY)",
                      f"CREATE ROLE app WITH LOGIN = true AND PASSWORD = '{OLD}'",
                      "ALTER ROLE app WITH VALID UNTIL '2999-01-01'",
                      "GRANT SELECT ON shop.orders TO app", "GRANT SELECT ON ALL MBEANS TO app"]:
        session.execute(statement)

    load = Load(cleanup, tls)
    load.await_logins()
    load.hosts = hosts[:2]
    load.await_logins()
    nodes[2].stop()
    new = session.execute("ALTER ROLE app WITH GENERATED PASSWORD AND OVERLAP = 1h").one().generated_password
    load.passwords[:2] = [new, new]
    load.await_logins()
    spawn(nodes[2]).ready()
    load.hosts = hosts
    load.await_logins()
    load.passwords[2:] = [new, new]
    load.await_logins()
    session.execute("ALTER ROLE app WITH OVERLAP = 0s")
    for host in hosts:
        assert "incorrect" in refusal(host, ("app", OLD), tls)
        assert admin_status(host, ("app", OLD)) == 401
    say(f"the password is rotated, after {load.logins.total()} logins without a failure")

    for typo in range(8):
        assert "incorrect" in refusal(hosts[0], ("app", f"typo-{typo}"), tls)
    before, begin = load.logins.total(), time.monotonic()
    assert "incorrect" in refusal(hosts[0], ("app", "typo"), tls)
    assert time.monotonic() - begin >= 1
    say(f"a wrong password now takes {time.monotonic() - begin:.1f} s;"
        f" the clients at its address made {load.logins.total() - before} logins meanwhile")
    load.await_logins()
    load.stop()

    key = session.execute("CREATE ACCESS KEY FOR app WITH VALID UNTIL '2999-01-01'").one()
    assert "TableNames" in list_tables(hosts[1], key, tls)
    wait_until("another node shows the key's use",
               lambda: session.execute("LIST ACCESS KEYS").one().last_used_at)
    session.execute(f"ALTER ACCESS KEY '{key.access_key_id}' WITH VALID UNTIL '2020-01-01'")
    assert all("ExpiredTokenException" in list_tables(host, key, tls) for host in hosts)
    say("the access key has a last use, and has expired on all nodes")

    laptop = ssl.create_default_context(cafile=security / "ca.pem")
    laptop.load_cert_chain(security / "clients/laptop.pem", security / "clients/laptop.key")
    connections = [Connection(host, ("app", new), laptop) for host in hosts]
    helenus("security", "revoke", "--dir", security, "--certificate", security / "clients/laptop.pem")
    for host, connection in zip(hosts, connections, strict=True):
        assert connection.reader.read(1) == b""
        assert refusal(host, ("app", new), laptop) and not refusal(host, ("app", new), tls)
    helenus("security", "revoke", "--dir", security, "--certificate", security / f"{hosts[2]}.pem")
    wait_until("the revoked node is down", lambda: f"DN  {hosts[2]}" in run(
        ROOT / "tools/bin/nodetool", "-h", hosts[0], "-u", SUPERUSER[0], "-pw", SUPERUSER[1], "status"))
    say("a client and a node are revoked")

    session.execute("CREATE ROLE leaver WITH LOGIN = true")
    for revocation in ["ALTER ROLE leaver WITH GENERATED PASSWORD", "ALTER ROLE leaver WITH LOGIN = false",
                       "DROP ROLE leaver"]:
        password = session.execute("ALTER ROLE leaver WITH LOGIN = true AND GENERATED PASSWORD").one()[0]
        connections = [Connection(host, ("leaver", password), tls) for host in hosts[:2]]
        session.execute(revocation)
        assert all(connection.reader.read(1) == b"" for connection in connections), revocation
    say("with a node down, each revocation closes the role's idle connections")

    statistics = str(list(session.execute("SELECT * FROM system_views.statements")))
    assert "shop" in statistics and new not in statistics and OLD not in statistics
    for node in nodes:
        node.stop()
        assert "id = 'order-0'" in (node.data / "audit/audit.jsonl").read_text()
    for file in [file for file in work.rglob("*") if file.is_file()]:
        content = file.read_bytes()
        assert new.encode() not in content and OLD.encode() not in content, file
    say("the audit logs have the keys, and no file has a password")
