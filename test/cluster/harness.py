"""Runs real nodes for the Python scripts of this folder. Needs python3-cassandra."""

import configparser
import logging
import os
import signal
import ssl
import subprocess
import sys
import tempfile
import time
import warnings
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

with warnings.catch_warnings(action="ignore"):
    from cassandra.auth import PlainTextAuthProvider
    from cassandra.cluster import Cluster
    from cassandra.policies import RoundRobinPolicy

warnings.filterwarnings("ignore")
logging.getLogger("cassandra").setLevel(logging.CRITICAL)

ROOT = Path(__file__).resolve().parents[2]
DEADLINE_SECONDS = 120
BEGIN = time.monotonic()


def say(text: str) -> None:
    print(f"{time.monotonic() - BEGIN:5.1f} s  {text}", flush=True)


def run(*command: object, stdin: str = "") -> str:
    """Returns the standard output of a command that must succeed."""
    done = subprocess.run(list(map(str, command)), input=stdin, capture_output=True, text=True, timeout=400)
    assert done.returncode == 0, (command, done.stdout, done.stderr)
    return done.stdout


def wait_until(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + DEADLINE_SECONDS
    while not condition():
        assert time.monotonic() < deadline, f"not within {DEADLINE_SECONDS} s: {what}"
        time.sleep(0.2)


@contextmanager
def workspace() -> Iterator[tuple[Path, ExitStack]]:
    """A temporary directory, and a stack of cleanups that also runs on SIGTERM."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    run(ROOT / "tools/bin/helenus", "version")  # builds what is missing, with the user's Maven repository
    with ExitStack() as cleanup:
        work = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        os.environ.update(
            HOME=str(work),  # `helenus cluster` remembers its directory there
            HELENUS_BUILDING="1",  # no launcher builds from here on
            HELENUS_JVM_OPTS="-Xmx256m -XX:TieredStopAtLevel=1",
        )
        yield work, cleanup


class SecureCluster:
    """Nodes of `helenus cluster` in dc1, with TLS and passwords. Tools log in to the latest one."""

    def __init__(self, cleanup: ExitStack, directory: Path, nodes: list[str], *settings: str,
                 checkout: Path = ROOT) -> None:
        self.cleanup, self.directory, self.nodes, self.checkout = cleanup, directory, nodes, checkout
        self.authority = directory / "security/ca.pem"
        self.running = cleanup.enter_context(ExitStack())
        self.running.callback(self.command, "stop")
        self.command("start", "--secure", "--nodes", f"dc1:{len(nodes)}", "--first-address", nodes[0],
                     *(f"--set={each}" for each in settings))
        credentials = configparser.ConfigParser(interpolation=None)
        credentials.read(directory / "security/credentials")
        login = credentials["PlainTextAuthProvider"]
        self.superuser = login["username"], login["password"]
        os.environ.update(HELENUS_USERNAME=login["username"], HELENUS_PASSWORD=login["password"],
                          SSL_CERTFILE=str(self.authority))

    def helenus(self, *arguments: object) -> str:
        return run(self.checkout / "tools/bin/helenus", *arguments)

    def command(self, action: str, *arguments: str) -> None:
        self.helenus("cluster", action, *arguments, "--data", self.directory)

    def stop(self) -> None:
        self.running.close()

    def connect(self, login: tuple[str, str] | None = None, **options: object) -> Any:
        """A session of the superuser by default. The options are those of the driver's Cluster."""
        context = ssl.create_default_context(cafile=self.authority)
        context.check_hostname = False
        cluster = Cluster(
            self.nodes,
            ssl_context=context,
            auth_provider=PlainTextAuthProvider(*(login or self.superuser)),
            load_balancing_policy=RoundRobinPolicy(),
            protocol_version=4,
            connect_timeout=60,
            control_connection_timeout=60,
            **options,
        )
        session = self.cleanup.enter_context(cluster).connect(wait_for_all_pools=True)
        session.default_timeout = 60
        return session
