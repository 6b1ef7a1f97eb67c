"""A gateway that makes the bucket of test/s3/server.py as strict as a locked one on AWS. Needs openssl.

One loopback port is the HTTPS proxy, STS and the store. The store has a virtual host name behind the
proxy. It demands temporary credentials, checksums and a KMS key, and refuses deletions. A session expires
after `session_requests` requests, earlier than STS has announced."""

import base64
import collections
import hashlib
import hmac
import http.client
import http.server
import re
import socket
import ssl
import threading
import urllib.parse
import uuid
from contextlib import ExitStack, closing, suppress
from datetime import datetime, timedelta, timezone
from pathlib import Path

from harness import run

HOST, KMS_KEY, WEB_TOKEN = "helenus.s3.test", "alias/backups", "service-account-token"
LOCATION = f"s3://helenus/backups?endpoint=https://s3.test&addressing=virtual&kms_key={KMS_KEY}"


def authorization(method: str, target: str, headers: dict[str, str], key: str, secret: str) -> str:
    """Signature Version 4 over all the headers."""
    path, _, query = target.partition("?")
    pairs = sorted(urllib.parse.parse_qsl(query, keep_blank_values=True))
    names, date = ";".join(sorted(headers)), headers["x-amz-date"]
    request = "\n".join([method, path, urllib.parse.urlencode(pairs, quote_via=urllib.parse.quote),
                         *(f"{name}:{headers[name]}" for name in sorted(headers)), "", names,
                         headers["x-amz-content-sha256"]])
    scope = f"{date[:8]}/us-east-1/s3/aws4_request"
    text = f"AWS4-HMAC-SHA256\n{date}\n{scope}\n{hashlib.sha256(request.encode()).hexdigest()}"
    digest = f"AWS4{secret}".encode()
    for part in *scope.split("/"), text:
        digest = hmac.digest(digest, part.encode(), "sha256")
    return f"AWS4-HMAC-SHA256 Credential={key}/{scope}, SignedHeaders={names}, Signature={digest.hex()}"


class LockedStore(http.server.ThreadingHTTPServer):
    request_queue_size = 256

    def __init__(self, cleanup: ExitStack, directory: Path, endpoint: str) -> None:
        super().__init__(("127.0.0.1", 0), Exchange)
        self.upstream = endpoint.removeprefix("http://")
        self.session_requests = 200
        self.requests: collections.Counter[str] = collections.Counter()  # by session token
        self.refusals: collections.Counter[str] = collections.Counter()
        certificate, key, token = (directory / name for name in ("store.pem", "store.key", "token"))
        token.write_text(WEB_TOKEN)
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=store",
            "-addext", f"subjectAltName=DNS:{HOST},IP:127.0.0.1", "-keyout", key, "-out", certificate)
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(certificate, key)
        address = f"127.0.0.1:{self.server_port}"
        self.variables = dict(
            AWS_ACCESS_KEY_ID="", AWS_SECRET_ACCESS_KEY="", AWS_ROLE_ARN="arn:aws:iam::1:role/backup",
            AWS_WEB_IDENTITY_TOKEN_FILE=str(token), AWS_ENDPOINT_URL_STS=f"https://{address}",
            AWS_CA_BUNDLE=str(certificate), https_proxy=f"http://user:p%40ss@{address}", no_proxy="")
        threading.Thread(target=self.serve_forever, daemon=True).start()
        cleanup.enter_context(self)
        cleanup.callback(self.shutdown)


class Exchange(http.server.BaseHTTPRequestHandler):
    server: LockedStore
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self) -> None:
        # The client has given up, or the upstream's fault is passed on as a closed connection.
        with suppress(OSError, http.client.HTTPException):
            if self.request.recv(1, socket.MSG_PEEK) == b"C":  # CONNECT
                self.handle_one_request()
            with self.server.tls.wrap_socket(self.request, server_side=True) as self.request:
                self.setup()
                super().handle()

    def log_message(self, format: str, *arguments: object) -> None:
        pass

    def do_CONNECT(self) -> None:
        login = "Basic " + base64.b64encode(b"user:p@ss").decode()
        self.respond(200 if self.headers["Proxy-Authorization"] == login else 407, b"")

    def dispatch(self) -> None:
        length = int(self.headers.get("Content-Length", 0))
        body = self.rfile.read(length)
        if len(body) < length:  # a node was killed during an upload, which is no wrong checksum
            raise http.client.IncompleteRead(body)
        if self.headers["Host"] != HOST:
            return self.issue_session(dict(urllib.parse.parse_qsl(body.decode())))
        names = re.findall(r"SignedHeaders=([^,]*)", self.headers["Authorization"])[0].split(";")
        signed = {name: self.headers[name] for name in names}
        refusal = self.refusal(signed, body)
        self.refuse(*refusal) if refusal else self.forward(signed, body)

    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = dispatch

    def issue_session(self, form: dict[str, str]) -> None:
        if form.get("WebIdentityToken") != WEB_TOKEN:
            return self.refuse(400, "InvalidIdentityToken")
        token, action = uuid.uuid4().hex, form["Action"]
        expiry = datetime.now(timezone.utc) + timedelta(hours=1)
        self.respond(200, f"<{action}Response><{action}Result><Credentials><AccessKeyId>session</AccessKeyId>"
                          f"<SecretAccessKey>secret-{token}</SecretAccessKey><SessionToken>{token}"
                          f"</SessionToken><Expiration>{expiry:%FT%TZ}</Expiration></Credentials>"
                          f"</{action}Result></{action}Response>".encode())

    def refusal(self, signed: dict[str, str], body: bytes) -> tuple[int, str] | None:
        token = signed.get("x-amz-security-token", "")
        expected = authorization(self.command, self.path, signed, "session", f"secret-{token}")
        if self.headers["Authorization"] != expected:
            return 403, "SignatureDoesNotMatch"
        self.server.requests[token] += 1
        if self.server.requests[token] > self.server.session_requests:
            return 400, "ExpiredToken"
        checksum = base64.b64encode(hashlib.md5(body).digest()).decode()
        if self.command == "PUT" and signed.get("content-md5") != checksum:
            return 400, "InvalidRequest"
        is_part = "uploadId=" in self.path
        key = KMS_KEY if self.command in ("PUT", "POST") and not is_part else None
        if signed.get("x-amz-server-side-encryption-aws-kms-key-id") != key:
            return 400, "InvalidArgument"
        if "Proxy-Authorization" in self.headers:
            return 400, "ProxyPasswordLeaked"
        return (403, "AccessDenied") if self.command == "DELETE" and not is_part else None

    def forward(self, signed: dict[str, str], body: bytes) -> None:
        target = "/helenus" + self.path
        headers = {name: value for name, value in signed.items()
                   if not name.startswith(("x-amz-security-token", "x-amz-server-side-encryption"))}
        headers["host"] = self.server.upstream
        headers["authorization"] = authorization(self.command, target, headers, "helenus", "helenus-secret")
        with closing(http.client.HTTPConnection(self.server.upstream, timeout=120)) as upstream:
            upstream.request(self.command, target, body, headers)
            response = upstream.getresponse()
            self.respond(response.status, response.read(), **dict(response.getheaders()))

    def refuse(self, status: int, code: str) -> None:
        self.server.refusals[code] += 1
        self.respond(status, f"<Error><Code>{code}</Code></Error>".encode())

    def respond(self, status: int, body: bytes, **headers: str) -> None:
        self.send_response_only(status)
        for name, value in {"Content-Length": str(len(body)), **headers, "Connection": "keep-alive"}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)
