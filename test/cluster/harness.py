"""Runs real nodes for all Python tests and benchmarks."""

import base64
import configparser
import json
import logging
import os
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.request
import warnings
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any, Self

warnings.filterwarnings("ignore")
logging.getLogger("cassandra").setLevel(logging.CRITICAL)

ROOT = Path(__file__).resolve().parents[2]
HELENUS = str(ROOT / "tools/bin/helenus")
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))
# The environment of programs that keep a cache in the user's home, which workspace() replaces.
USER_HOME = {"HOME": str(Path.home())}
# For JVMs that live for a minute; short_lived in .ci/steps.sh has the same flags.
SHORT_LIVED = ("-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining"
               " -XX:-BytecodeVerificationRemote -XX:ArchiveRelocationMode=0")
DEADLINE_SECONDS = 120
BEGIN = time.monotonic()


def say(text: str) -> None:
    print(f"{time.monotonic() - BEGIN:5.1f} s  {text}", flush=True)


def run(*command: object, stdin: str = "", seconds: int = 400) -> str:
    """Returns the standard output of a command that must succeed."""
    done = subprocess.run(list(map(str, command)), input=stdin, capture_output=True, text=True,
                          timeout=seconds)
    assert done.returncode == 0, (command, done.stdout, done.stderr)
    return done.stdout


def release_checkout(release: str) -> Path:
    """A built checkout of a release, a commit or a directory; see release.sh."""
    command = [str(ROOT / "test/cluster/release.sh"), release]
    return Path(subprocess.check_output(command, env=os.environ | USER_HOME, text=True, timeout=3600).strip())


def release_launcher(release: str) -> str:
    return str(release_checkout(release) / "tools/bin/helenus")


def helenus(*arguments: object, code: int = 0, **variables: str) -> str:
    """Returns the standard output and error of a command that must exit with the code."""
    done = subprocess.run([HELENUS, *map(str, arguments)], capture_output=True, text=True, timeout=400,
                          env=os.environ | variables)
    assert done.returncode == code, (arguments, done.stdout, done.stderr)
    return done.stdout + done.stderr


def wait_until(what: str, condition: Callable[[], object], seconds: int = DEADLINE_SECONDS) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, f"not within {seconds} s: {what}"
        time.sleep(0.1)


def admin(address: str, login: tuple[str, str] | None, path: str, body: object = None,
          seconds: int = 240) -> Any:
    """Sends a request to a node's admin port: a POST if it has a body."""
    headers = {"Content-Type": "application/json"}
    if login:
        headers["Authorization"] = "Basic " + base64.b64encode(":".join(login).encode()).decode()
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"http://{address}:7199/v1/{path}", data, headers)
    with HTTP.open(request, timeout=seconds) as response:
        return json.load(response)


def cpu_seconds(pids: Iterable[int]) -> float:
    """The user and system time of whole processes."""
    stats = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids]
    return sum(int(each[11]) + int(each[12]) for each in stats) / os.sysconf("SC_CLK_TCK")


def cpu_nanos(pids: Iterable[int]) -> dict[Path, int]:
    """CPU time without the JIT compilers. It is by thread, because threads end during a measurement."""
    nanos = {}
    for pid in pids:
        for thread in Path(f"/proc/{pid}/task").iterdir():
            with suppress(OSError):
                if "Compiler" not in (thread / "comm").read_text():
                    nanos[thread] = int((thread / "schedstat").read_text().split()[0])
    return nanos


def nanos_since(before: dict[Path, int], pids: Iterable[int]) -> int:
    return sum(after - before.get(thread, 0) for thread, after in cpu_nanos(pids).items())


@contextmanager
def workspace(keep_on_failure: bool = False, small_jvms: bool = True) -> Iterator[tuple[Path, ExitStack]]:
    """A temporary directory, and a stack of cleanups that also runs on SIGTERM."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    helenus("version")  # builds what is missing, with the user's Maven repository
    with ExitStack() as removal, ExitStack() as cleanup:
        work = Path(tempfile.mkdtemp(prefix="helenus-"))
        removal.callback(shutil.rmtree, work)
        os.environ.update(
            HOME=str(work),  # `helenus cluster` remembers its directory there
            HELENUS_BUILDING="1",  # no launcher builds from here on
        )
        if small_jvms:
            os.environ["HELENUS_JVM_OPTS"] = f"-Xmx256m {SHORT_LIVED}"
        try:
            yield work, cleanup
        except Exception:
            for log in sorted(work.glob("**/logs/helenus.log")):
                print(f"==> {log}", *log.read_text(errors="replace").splitlines()[-10:], sep="\n", flush=True)
            if keep_on_failure:
                removal.pop_all()
                say(f"the nodes' files are in {work}")
            raise


def start_s3(cleanup: ExitStack, directory: Path) -> str:
    """Starts test/s3/server.py and returns its endpoint. Later processes have its credentials only."""
    server = subprocess.Popen([ROOT / "test/s3/server.py", directory], text=True, stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, env=os.environ | USER_HOME)
    cleanup.enter_context(server)  # closes its input, which ends it
    assert server.stdout
    endpoint = server.stdout.readline().removeprefix("S3 is ready: ").strip()
    assert endpoint.startswith("http://127."), "SeaweedFS did not start"
    for name in [name for name in os.environ if name.startswith("AWS_")]:
        del os.environ[name]
    os.environ.update(AWS_ACCESS_KEY_ID="helenus", AWS_SECRET_ACCESS_KEY="helenus-secret",
                      AWS_EC2_METADATA_DISABLED="true", AWS_CONFIG_FILE=os.devnull,
                      AWS_SHARED_CREDENTIALS_FILE=os.devnull)
    return endpoint


def java_client(node_pid: int, source: str) -> list[str]:
    """The command that runs a Java source file of this folder with the driver, on the node's JDK."""
    return [os.readlink(f"/proc/{node_pid}/exe"), "-Xmx256m", *SHORT_LIVED.split(),
            "-XX:+UseSerialGC", "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
            "-Dslf4j.internal.verbosity=ERROR", "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow", "-cp", f"{ROOT}/tools/target/lib/*",
            f"{ROOT}/test/cluster/{source}"]


class Server:
    """One `helenus server`, for nodes that need settings of their own. It can be launched repeatedly."""

    def __init__(self, cleanup: ExitStack, work: Path, address: str) -> None:
        self.address, self.data, self.output = address, work / address, work / f"{address}.out"
        self.process: Any = None
        self.launcher = [HELENUS]
        cleanup.callback(self.kill)

    def arguments(self, *options: str) -> list[str]:
        return ["server", "--data", str(self.data), "--address", self.address, *options]

    def spawn(self, *options: str, **variables: str) -> Self:
        """Returns before the node is ready."""
        with self.output.open("w") as output:
            self.process = subprocess.Popen(self.launcher + self.arguments(*options), stdout=output,
                                            stderr=output, stdin=subprocess.DEVNULL,
                                            env=os.environ | variables)
        return self

    def ready(self, seconds: int = DEADLINE_SECONDS) -> Self:
        """Returns when the node serves clients. A join that takes steps goes on after that."""
        def is_ready() -> bool:
            assert self.is_running(), f"{self.address} exited: {self.output.read_text()}"
            return "Helenus is ready" in self.output.read_text()

        wait_until(f"{self.address} is ready", is_ready, seconds)
        return self

    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def stop(self, seconds: int = DEADLINE_SECONDS) -> int:
        """Sends SIGTERM, and returns the exit code."""
        self.process.terminate()
        return self.process.wait(seconds)

    def kill(self) -> Self:
        if self.is_running():
            self.process.kill()
            self.process.wait()
        return self

    def java_client(self, source: str) -> list[str]:
        return java_client(self.process.pid, source)


class LocalCluster:
    """The nodes of `helenus cluster`. Use it in a workspace, because the command writes to HOME."""

    def __init__(self, cleanup: ExitStack, directory: Path, checkout: Path = ROOT) -> None:
        self.cleanup, self.directory, self.checkout = cleanup, directory, checkout
        self.running = cleanup.enter_context(ExitStack())

    def helenus(self, *arguments: object) -> str:
        return run(self.checkout / "tools/bin/helenus", *arguments)

    def command(self, action: str, *arguments: str) -> None:
        self.helenus("cluster", action, *arguments, "--data", self.directory)

    def launch(self, datacenters: str, first_address: str, *options: str) -> Self:
        """Returns when all nodes are ready. The data centres are given as `a:3,b:3`."""
        self.running.callback(self.command, "stop")
        self.command("start", "--nodes", datacenters, "--first-address", first_address, *options)
        return self

    def stop(self) -> None:
        self.running.close()

    def pids(self) -> list[int]:
        return [node["pid"] for node in json.loads((self.directory / "cluster.json").read_text())["nodes"]]


class SecureCluster(LocalCluster):
    """Nodes of `helenus cluster`, in dc1 by default, with TLS and passwords. Tools use the latest one."""

    def __init__(self, cleanup: ExitStack, directory: Path, nodes: list[str], *settings: str,
                 checkout: Path = ROOT, datacenters: str = "") -> None:
        super().__init__(cleanup, directory, checkout)
        self.datacenters = datacenters or f"dc1:{len(nodes)}"
        self.nodes, self.authority = nodes, directory / "security/ca.pem"
        self.start(*settings)
        credentials = configparser.ConfigParser(interpolation=None)
        credentials.read(directory / "security/credentials")
        login = credentials["PlainTextAuthProvider"]
        self.superuser = login["username"], login["password"]
        os.environ.update(HELENUS_USERNAME=login["username"], HELENUS_PASSWORD=login["password"],
                          SSL_CERTFILE=str(self.authority))

    def start(self, *settings: str) -> None:
        self.launch(self.datacenters, self.nodes[0], "--secure",
                    *(f"--set={each}" for each in settings))

    def admin(self, node: str, path: str, body: object = None) -> Any:
        return admin(node, self.superuser, path, body)

    def connect(self, login: tuple[str, str] | None = None, **options: object) -> Any:
        """A session of the superuser by default. The options are those of the driver's Cluster."""
        # Imported here, so that scripts without sessions do not need python3-cassandra.
        with warnings.catch_warnings(action="ignore"):
            from cassandra.auth import PlainTextAuthProvider
            from cassandra.cluster import Cluster
            from cassandra.policies import RoundRobinPolicy

        context = ssl.create_default_context(cafile=self.authority)
        context.check_hostname = False
        defaults: dict[str, object] = dict(
            contact_points=self.nodes,
            ssl_context=context,
            auth_provider=PlainTextAuthProvider(*(login or self.superuser)),
            load_balancing_policy=RoundRobinPolicy(),
            protocol_version=4,
            connect_timeout=60,
            control_connection_timeout=60,
        )
        cluster = Cluster(**defaults | options)
        session = self.cleanup.enter_context(cluster).connect(wait_for_all_pools=True)
        session.default_timeout = 60
        return session
