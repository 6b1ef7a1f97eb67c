"""An S3 store in memory, on loopback, with a latency for each request and a rate limit for each connection.

It checks no signatures. test/s3/server.py is the store for tests of the protocol.
"""

import collections
import email.utils
import http.server
import re
import threading
import time
import urllib.parse
from contextlib import ExitStack
from typing import Any

MIB = 1 << 20
Response = tuple[int, bytes, dict[str, str]]


class SlowStore(http.server.ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, cleanup: ExitStack, address: str, latency: float, bytes_per_second: float) -> None:
        super().__init__((address, 0), Handler)
        self.latency, self.bytes_per_second = latency, bytes_per_second
        self.objects: dict[str, bytes] = {}
        self.parts: dict[tuple[str, str], bytes] = {}
        self.lock = threading.Lock()
        # Requests for SSTables by method: those in flight, and the most at any time.
        self.running: collections.Counter[str] = collections.Counter()
        self.peak: collections.Counter[str] = collections.Counter()
        self.location = f"s3://bucket/p?endpoint=http://{address}:{self.server_port}"
        threading.Thread(target=self.serve_forever, daemon=True).start()
        cleanup.callback(self.server_close)
        cleanup.callback(self.shutdown)

    def handle_error(self, request: Any, client_address: Any) -> None:
        """A node that is killed resets its connections."""

    def listing(self, prefix: str, one_level: bool) -> str:
        objects = {key: value for key, value in self.objects.copy().items() if key.startswith(prefix)}
        deep = {key for key in objects if one_level and "/" in key[len(prefix):]}
        now = time.strftime("%FT%TZ", time.gmtime())
        files = "".join(f"<Contents><Key>{key}</Key><Size>{len(objects[key])}</Size>"
                        f"<LastModified>{now}</LastModified></Contents>"
                        for key in sorted(objects.keys() - deep))
        folders = "".join(f"<CommonPrefixes><Prefix>{key[:key.index('/', len(prefix)) + 1]}</Prefix>"
                          "</CommonPrefixes>" for key in deep)
        return f"<ListBucketResult><IsTruncated>false</IsTruncated>{files}{folders}</ListBucketResult>"


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: SlowStore

    def log_message(self, *_: Any) -> None:
        pass

    def write(self, key: str, query: dict[str, str], body: bytes) -> Response:
        store, document = self.server, ""
        if "uploads" in query:
            document = "<InitiateMultipartUploadResult><UploadId>u</UploadId></InitiateMultipartUploadResult>"
        elif "partNumber" in query:
            store.parts[key, query["partNumber"]] = body
        elif self.command == "POST":
            numbers = re.findall("<PartNumber>(.*?)<", body.decode())
            store.objects[key] = b"".join(store.parts.pop((key, number)) for number in numbers)
            document = "<CompleteMultipartUploadResult></CompleteMultipartUploadResult>"
        elif self.command == "DELETE":
            store.objects.pop(key, None)
        elif self.headers["If-None-Match"] and key in store.objects:
            return 412, b"", {}
        else:
            store.objects[key] = body
        return 200, document.encode(), {}

    def read(self, key: str, query: dict[str, str]) -> Response:
        if "list-type" in query:
            return 200, self.server.listing(query["prefix"], "delimiter" in query).encode(), {}
        if "object-lock" in query:
            return 404, b"<Error><Code>ObjectLockConfigurationNotFoundError</Code></Error>", {}
        content = self.server.objects.get(key)
        if content is None:
            return 404, b"<Error><Code>NoSuchKey</Code></Error>", {}
        if not self.headers["Range"]:
            return 200, content, {}
        first, last = map(int, self.headers["Range"].removeprefix("bytes=").split("-"))
        part = content[first:last + 1]
        return 206, part, {"Content-Range": f"bytes {first}-{first + len(part) - 1}/{len(content)}"}

    def serve(self) -> None:
        store, (path, _, text) = self.server, self.path.partition("?")
        key, query = path.removeprefix("/bucket/"), dict(urllib.parse.parse_qsl(text, True))
        counted = int("/sstables/" in path)
        with store.lock:
            store.running[self.command] += counted
            store.peak[self.command] = max(store.peak[self.command], store.running[self.command])
        body = self.rfile.read(int(self.headers["Content-Length"] or 0))
        is_read = self.command in ("GET", "HEAD")
        status, content, headers = self.read(key, query) if is_read else self.write(key, query, body)
        sent = b"" if self.command == "HEAD" else content
        time.sleep(store.latency + (len(body) + len(sent)) / store.bytes_per_second)
        with store.lock:
            store.running[self.command] -= counted
        self.send_response(status)
        headers |= {"Content-Length": str(len(content)), "ETag": '"e"',
                    "Last-Modified": email.utils.formatdate(usegmt=True)}
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(sent)

    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = serve
