#!/usr/bin/env python3
"""A real S3 server for tests: SeaweedFS on loopback, behind a proxy that injects faults on request.

    test/s3/server.py DIRECTORY      serves until SIGTERM, or until its standard input ends if that is a pipe
    test/s3/server.py --install      only installs SeaweedFS, from conda-forge with micromamba

When the bucket `helenus` works, it prints `S3 is ready: http://127.0.0.1:PORT`. The access key is `helenus`
and the secret key `helenus-secret`. A `weed` on the PATH is used if there is one.

    POST /_faults?kind=KIND[&count=N][&every=N][&method=PUT][&path=REGEX]    replaces the fault
    GET /_requests     one line for each request since the last call: method, path, bytes sent and received

A fault hits `count` matching requests (default: all), or only every Nth of them. Kinds: none, error (500),
throttle (503), denied (403), expired (400), down (closes the connection), hang (never responds), truncate
(half of the response's body), lose (closes the connection after the server has executed the request).
"""

import collections
import fcntl
import getpass
import http.client
import json
import os
import re
import shutil
import signal
import socket
import socketserver
import stat
import subprocess
import sys
import threading
import time
import urllib.parse
from pathlib import Path

VERSION = "4.18"
HOST = "127.0.0.1"
BUCKET, ACCESS_KEY, SECRET_KEY = "helenus", "helenus", "helenus-secret"
ERRORS = {"error": (500, "InternalError"), "throttle": (503, "SlowDown"), "denied": (403, "AccessDenied"),
          "expired": (400, "ExpiredToken")}
KINDS = {"none", "down", "hang", "truncate", "lose", *ERRORS}
START_SECONDS = 180
GRPC_OFFSET = 10000  # each part of SeaweedFS also listens on its port plus this


def install() -> str:
    if found := shutil.which("weed"):
        return found
    home = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "helenus" / f"seaweedfs-{VERSION}"
    home.parent.mkdir(parents=True, exist_ok=True)
    with open(f"{home}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (home / "installed").exists():
            if not shutil.which("micromamba"):
                sys.exit("SeaweedFS is needed: put `weed`, or `micromamba` to install it, on the PATH")
            shutil.rmtree(home, ignore_errors=True)
            command = ["micromamba", "create", "-y", "-q", "-p", str(home), "-c", "conda-forge"]
            subprocess.run([*command, f"seaweedfs={VERSION}"], check=True, stdout=sys.stderr)
            (home / "installed").touch()
    return str(home / "bin" / "weed")


class Faults:
    """The current fault, and the requests seen."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.rule = {"kind": "none"}
        self.matched = 0
        self.requests: collections.deque[str] = collections.deque(maxlen=1_000_000)

    def replace(self, rule: dict[str, str]) -> None:
        with self.lock:
            self.rule, self.matched = rule, 0

    def next(self, method: str, path: str) -> str:
        with self.lock:
            if self.rule.get("method", method) != method or not re.search(self.rule.get("path", ""), path):
                return "none"
            self.matched += 1
            hits, between = divmod(self.matched, int(self.rule.get("every", 1)))
            return self.rule["kind"] if not between and hits <= int(self.rule.get("count", hits)) else "none"


class Proxy(socketserver.ThreadingTCPServer):
    daemon_threads = True
    request_queue_size = 256

    def __init__(self, upstream: int) -> None:
        super().__init__((HOST, 0), Exchange)
        self.upstream = upstream
        self.faults = Faults()


class Exchange(socketserver.StreamRequestHandler):
    """One request. Its bytes pass unchanged, because the signature covers the Host header."""

    server: Proxy
    timeout = 120

    def handle(self) -> None:
        try:
            head = []
            while (line := self.rfile.readline()).strip():
                head.append(line)
            if head:
                length = re.search(rb"(?im)^content-length: *(\d+)", b"".join(head))
                self.dispatch(head, self.rfile.read(int(length[1]) if length else 0))
        except OSError:
            pass  # the client has given up

    def dispatch(self, head: list[bytes], body: bytes) -> None:
        method, path, _ = head[0].decode().split()
        faults = self.server.faults
        if path.startswith("/_faults"):
            rule = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(path).query))
            if rule.get("kind") not in KINDS:
                return self.respond(400, f"kind must be one of {sorted(KINDS)}\n")
            faults.replace(rule)
            return self.respond(200, "")
        if path == "/_requests":
            return self.respond(200, "".join(faults.requests.popleft() for _ in range(len(faults.requests))))
        kind = faults.next(method, path)
        response = self.forward(head, body) if kind in ("none", "truncate", "lose") else b""
        content = response.partition(b"\r\n\r\n")[2]
        faults.requests.append(f"{method} {path} {len(body)} {len(content)}\n")
        if kind in ERRORS:
            status, code = ERRORS[kind]
            text = f"<Error><Code>{code}</Code><Message>Injected fault</Message></Error>"
            self.respond(status, "" if method == "HEAD" else text)
        elif kind == "hang":
            self.rfile.read()
        elif kind == "truncate":
            self.wfile.write(response[:len(response) - (len(content) + 1) // 2])
        elif kind == "none":
            self.wfile.write(response)

    def forward(self, head: list[bytes], body: bytes) -> bytes:
        with socket.create_connection((HOST, self.server.upstream), self.timeout) as upstream:
            upstream.sendall(b"".join(head) + b"Connection: close\r\n\r\n" + body)
            # SeaweedFS can be slow to close, so the response's own length must tell its end.
            with http.client.HTTPResponse(upstream, method=head[0].split()[0].decode()) as response:
                response.begin()
                content = response.read()
        headers = {name: value for name, value in response.getheaders() if name != "Transfer-Encoding"}
        headers.setdefault("Content-Length", str(len(content)))
        lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
        return f"HTTP/1.1 {response.status} {response.reason}\r\n{lines}\r\n".encode() + content

    def respond(self, status: int, text: str) -> None:
        head = f"HTTP/1.1 {status} -\r\nContent-Length: {len(text)}\r\nConnection: close\r\n\r\n"
        self.wfile.write((head + text).encode())


def free_ports(count: int) -> list[int]:
    """Below the ephemeral range, so that no outgoing connection takes one before the server binds it.

    They stay locked in the file in which the Java tests reserve their ports (Reserved.java).
    """
    locks = os.open(f"/tmp/helenus-ports-{getpass.getuser()}.lock", os.O_CREAT | os.O_WRONLY, 0o644)
    ports: list[int] = []
    for port in range(12000 + os.getpid() % 500 * 16, 22000):
        with socket.socket() as plain, socket.socket() as grpc:
            try:
                for probe, each in ((plain, port), (grpc, port + GRPC_OFFSET)):
                    fcntl.lockf(locks, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, each)
                    probe.bind((HOST, each))
            except OSError:
                continue
        ports.append(port)
        if len(ports) == count:
            break
    return ports


def start(weed: str, directory: Path, ports: dict[str, int]) -> subprocess.Popen[bytes]:
    identity = {"name": "test", "actions": ["Admin", "Read", "Write", "List"],
                "credentials": [{"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY}]}
    (directory / "s3.json").write_text(json.dumps({"identities": [identity]}))
    options = [f"-ip={HOST}", "-dir=.", "-s3", "-s3.config=s3.json", "-s3.port.iceberg=0",
               "-master.telemetry=false", "-master.electionTimeout=1s", "-master.volumeSizeLimitMB=1024",
               "-volume.max=64", "-volume.preStopSeconds=0",
               *(f"-{name}={port}" for name, port in ports.items())]
    with open(directory / "weed.log", "ab") as log:
        return subprocess.Popen([weed, "server", *options], cwd=directory, stdin=subprocess.DEVNULL,
                                stdout=log, stderr=log,
                                env={"PATH": os.environ["PATH"], "HOME": str(directory)})


def await_bucket(server: subprocess.Popen[bytes], directory: Path, port: int) -> None:
    def put(path: str) -> bool:
        command = ["curl", "-sf", "--noproxy", "*", "-m", "20", "-X", "PUT",
                   "--aws-sigv4", "aws:amz:us-east-1:s3", "-u", f"{ACCESS_KEY}:{SECRET_KEY}",
                   "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                   *(["--data-binary", "x" * 4096] if "/" in path else []), f"http://{HOST}:{port}/{path}"]
        return subprocess.run(command, stdout=subprocess.DEVNULL).returncode == 0

    deadline = time.monotonic() + START_SECONDS
    while server.poll() is None and time.monotonic() < deadline:
        put(BUCKET)
        if put(f"{BUCKET}/.ready"):  # the first object waits for a volume
            return
        time.sleep(0.3)
    sys.exit("SeaweedFS did not start:\n" + (directory / "weed.log").read_text()[-4000:])


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    weed = install()
    if sys.argv[1] == "--install":
        return
    directory = Path(sys.argv[1]).resolve()
    directory.mkdir(parents=True, exist_ok=True)
    names = ["master.port", "volume.port", "filer.port", "s3.port"]
    ports = dict(zip(names, free_ports(len(names))))
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    server = start(weed, directory, ports)
    try:
        await_bucket(server, directory, ports["s3.port"])
        proxy = Proxy(ports["s3.port"])
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        print(f"S3 is ready: http://{HOST}:{proxy.server_address[1]}", flush=True)
        if stat.S_ISFIFO(os.fstat(0).st_mode):
            sys.stdin.read()
        else:
            sys.exit(f"SeaweedFS exited with {server.wait()}")
    finally:
        server.kill()
        server.wait()


if __name__ == "__main__":
    main()
