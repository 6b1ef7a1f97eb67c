"""A node that reports its cost, with a client for each of its interfaces."""

import base64
import json
import os
import re
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterable
from contextlib import ExitStack
from dataclasses import dataclass
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import count, islice
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
sys.path += [str(HERE.parents[1] / "cluster"), str(HERE.parents[1] / "dynamodb")]
import harness  # noqa: E402
import wire  # noqa: E402
from endpoints import PORT, Endpoint, Json, isolate_clients  # noqa: E402

__all__ = ["Json", "harness", "isolate_clients", "wire"]

ADDRESS = "127.0.0.1"
LOGIN = ("admin", "a long secret")
ROWS_RESULT, HAS_MORE_PAGES = 2, 2
CLASS_PATH = f"{harness.ROOT}/tools/target/lib/*"


@dataclass
class Cost:
    """The memory is what the node allocates, plus the largest resident set of each tool that has run."""
    nanos: float = 0
    memory: float = 0


def build(work: Path) -> list[str]:
    """Returns the node's command. C1 compiles early and alone, so the code is as fast at both sizes."""
    harness.run("javac", "-proc:none", "-cp", CLASS_PATH, "-d", work, HERE / "MeteredNode.java")
    return ["java", f"@{harness.ROOT}/conf/jvm.options", "-Xmx1g", *harness.SHORT_LIVED.split(),
            "-XX:CompileThresholdScaling=0.1", "-XX:-UseDynamicNumberOfCompilerThreads",
            "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
            "-cp", f"{work}:{CLASS_PATH}", "MeteredNode"]


def is_compiler(thread: Path) -> bool:
    try:
        return "Compiler" in (thread / "comm").read_text()
    except OSError:  # it has ended
        return False


class Handler(BaseHTTPRequestHandler):
    """The endpoint of triggers."""
    protocol_version = "HTTP/1.1"

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


class Node:
    """A method that returns an int returns the size of its result. Each raises AssertionError on an error."""

    def __init__(self, cleanup: ExitStack, work: Path, launcher: list[str], is_secure: bool,
                 has_archive: bool) -> None:
        self.cleanup, self.work, self.is_secure = cleanup, work, is_secure
        self.size = 0
        self.memory: dict[str, Any] = {}  # what a dimension notes for its features
        self.numbers = count()
        self.tools = Cost()
        for folder in ("lake", "backups"):
            (work / folder).mkdir(parents=True)
        settings = ["start_admin=true", "storage_port=7000", "start_metrics=true", f"dynamodb_port={PORT}",
                    "commitlog_sync=periodic", f"backup_location=file://{work}/backups",
                    f"dynamodb_export_locations=file://{work}/lake",
                    f"dynamodb_import_locations=file://{work}/lake"]
        settings += ["authenticator=PasswordAuthenticator"] * is_secure
        settings += ["archive_retention=0s"] * (not has_archive)
        self.server = harness.Server(cleanup, work, ADDRESS)
        self.server.launcher = launcher
        self.server.spawn(*(f"--set={each}" for each in settings)).ready()
        threads = Path(f"/proc/{self.server.process.pid}/task").iterdir()
        self.compilers = [each / "schedstat" for each in threads if is_compiler(each)]
        control = cleanup.enter_context(socket.socket(socket.AF_UNIX))
        control.connect(f"{self.server.data}.socket")
        self.control = control.makefile("rw")
        self.headers = {"Content-Type": "application/json"}
        if is_secure:
            self.embedded(f"CREATE ROLE {LOGIN[0]} WITH SUPERUSER = true AND LOGIN = true"
                          f" AND PASSWORD = '{LOGIN[1]}'")
            self.headers["Authorization"] = "Basic " + base64.b64encode(":".join(LOGIN).encode()).decode()
        self.connection = self.connect()
        self.api = Endpoint(ADDRESS, self.access_key(LOGIN[0]) if is_secure else None)
        self.cql("CREATE KEYSPACE k")

    def ask(self, line: str) -> str:
        print(line, file=self.control, flush=True)
        return self.control.readline().strip()

    def cost(self) -> Cost:
        """Includes the threads that have ended, as those of exports do, but not the JIT compiler."""
        allocated = int(self.ask(""))
        compiling = sum(int(each.read_text().split()[0]) for each in self.compilers)
        nanos = time.clock_gettime_ns(~self.server.process.pid << 3 | 2)  # see clock_getcpuclockid(3)
        return Cost(nanos - compiling + self.tools.nanos, allocated + self.tools.memory)

    def fresh(self, prefix: str = "x") -> str:
        return f"{prefix}{next(self.numbers):05}"

    def embedded(self, statement: str) -> int:
        response = self.ask(statement)
        assert response.isdigit(), response
        return int(response)

    def connect(self, login: tuple[str, str] = LOGIN) -> wire.Connection:
        connection = wire.Connection(ADDRESS, login=login if self.is_secure else None)
        self.cleanup.callback(connection.close)
        return connection

    def access_key(self, role: str) -> tuple[str, str]:
        """The result has the key's id and its secret in its first two columns."""
        key, secret = self.console(f"CREATE ACCESS KEY FOR {role}")["rows"][0][:2]
        return key, secret

    def cql(self, statement: str, page_rows: int = 100, connection: wire.Connection | None = None) -> int:
        """Reads all pages."""
        size, state = 0, b""
        while True:
            flags = bytes([0x0c if state else 0x04])
            response = (connection or self.connection).request(
                wire.QUERY, wire.sized(statement.encode()) + wire.short(wire.QUORUM) + flags
                + wire.int32(page_rows) + state)
            assert response.error is None, (statement[:100], response.message)
            body = response.body
            size += len(body)
            if body[3] != ROWS_RESULT or not body[7] & HAS_MORE_PAGES:
                return size
            state = body[12:16 + int.from_bytes(body[12:16])]
            if " CHANGES OF " in statement and len(body) < 1000:  # a feed always has a next page
                return size

    def run(self, *statements: str) -> int:
        return sum(map(self.cql, statements))

    def load(self, statements: Iterable[str]) -> None:
        """Sends statements that do not depend on each other, many at a time."""
        bodies = (wire.sized(each.encode()) + wire.short(wire.ONE) + b"\0" for each in statements)
        while some := list(islice(bodies, 100)):
            for response in self.connection.pipeline(wire.QUERY, some):
                assert response.error is None, response.message

    def http(self, method: str, path: str, body: object = None, port: int = 7199) -> bytes:
        connection = HTTPConnection(ADDRESS, port, timeout=120)
        connection.request(method, path, None if body is None else json.dumps(body).encode(), self.headers)
        response = connection.getresponse()
        text = response.read()
        connection.close()
        assert response.status == 200, (path, response.status, text[:200])
        return text

    def get(self, path: str) -> int:
        return len(self.http("GET", f"/v1/{path}"))

    def post(self, path: str, **body: object) -> int:
        return len(self.http("POST", f"/v1/{path}", body))

    def console(self, statement: str, page_rows: int = 100) -> Json:
        """Returns the last page."""
        page: Json = {}
        while not page or page.get("paging_state"):
            request = dict(statement=statement, page_size=page_rows, paging_state=page.get("paging_state"))
            page = json.loads(self.http("POST", "/console/cql", {k: v for k, v in request.items() if v}))
        return page

    def dynamo(self, operation: str, **request: object) -> Json:
        return self.api.ok(operation, **request)

    def pages(self, operation: str, following: str, start: str, **request: object) -> None:
        """Follows the member `following` of each response, which the next request has as `start`."""
        while position := self.dynamo(operation, **request).get(following):
            request[start] = position

    def tool(self, *arguments: object) -> int:
        """Runs a subcommand of `helenus`."""
        variables = os.environ | {"HELENUS_JVM_OPTS": harness.SHORT_LIVED}
        if self.is_secure:
            variables |= {"HELENUS_USERNAME": LOGIN[0], "HELENUS_PASSWORD": LOGIN[1]}
        with (self.work / "tool.out").open("w+") as output:
            process = subprocess.Popen([harness.HELENUS, *map(str, arguments)], cwd=self.work, stdout=output,
                                       stderr=output, stdin=subprocess.DEVNULL, env=variables)
            deadline = threading.Timer(harness.DEADLINE_SECONDS, process.kill)
            deadline.start()
            _, status, used = os.wait4(process.pid, 0)
            deadline.cancel()
            output.seek(0)
            text = output.read()
        assert status == 0, (arguments, re.sub(r"\s+", " ", text[-300:]))
        self.tools.nanos += (used.ru_utime + used.ru_stime) * 1e9
        self.tools.memory += used.ru_maxrss * 1024
        return len(text)

    def trigger(self, table: str) -> None:
        """Delivers all changes of a table."""
        self.cql("CREATE KEYSPACE IF NOT EXISTS triggers")
        with ThreadingHTTPServer((ADDRESS, 0), Handler) as server:
            threading.Thread(target=server.serve_forever, args=(0.01,)).start()
            try:
                self.tool("trigger", table, "--name", self.fresh(), "--until-caught-up", "--batch-size", 500,
                          "--endpoint", f"http://{ADDRESS}:{server.server_port}/")
            finally:
                server.shutdown()

    @staticmethod
    def until(condition: Callable[[], object]) -> None:
        """Polls less and less often, so that the polls are a small part of the cost."""
        pause = 0.02
        while not condition():
            assert pause < 20, "the operation has not ended"
            time.sleep(pause)
            pause *= 1.3
