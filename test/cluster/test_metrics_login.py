"""The metrics port as another host sees it, and the Prometheus configuration of monitor.md.

The node has a private address, which exists only in a network namespace of this test.
"""

import json
import os
import socket
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from harness import HTTP, ROOT, Server, helenus, run, wait_until, workspace

NODE = "10.0.0.1"  # the manual's first target
PROMETHEUS = "127.0.0.1:9090"
SUPERUSER = "the superuser's passphrase"
SCRAPER = "a long random password"
MANUAL = (ROOT / "tools/manual/operate/monitor.md").read_text()


def test_beyond_loopback() -> None:
    helenus("version")  # a build may need the real network
    run("unshare", "--map-root-user", "--net", sys.executable, __file__)


def example(language: str) -> str:
    return MANUAL.split(f"```{language}")[1].split("```")[0]


def get(path: str, *options: str, scheme: str = "http", port: int = 9180) -> tuple[str, str]:
    """The status and the body."""
    url = f"{scheme}://{NODE}:{port}{path}"
    output = run("curl", "-s", "--noproxy", "*", "-w", "%{http_code}", *options, url)
    return output[-3:], output[:-3]


def check_start(node: Server) -> None:
    """Polls from the moment that the port opens."""
    def is_ready() -> bool:
        assert node.is_running(), node.output.read_text()
        with suppress(ConnectionError), socket.create_connection((NODE, 9180)):
            assert get("/metrics") in (("503", "not ready\n"), ("401", "the node requires authentication\n"))
            probe = get("/health/ready")
            assert probe in (("503", "not ready\n"), ("200", "ready\n"))
            return probe[0] == "200"
        return False

    wait_until("the node is ready", is_ready)
    node.ready()


def check_prometheus(work: Path) -> None:
    (work / "prometheus.yml").write_text(example("yaml") + "global: {scrape_interval: 1s}\n")
    (work / "helenus-password").write_text(SCRAPER + "\n")
    (work / "alerts.yaml").symlink_to(ROOT / "conf/monitoring/alerts.yaml")

    def has_scraped() -> bool:
        with suppress(OSError), HTTP.open(f"http://{PROMETHEUS}/api/v1/query?query=helenus_ready") as reply:
            return bool(json.load(reply)["data"]["result"])
        return False

    options = [f"--config.file={work}/prometheus.yml", f"--storage.tsdb.path={work}/tsdb"]
    options += [f"--web.listen-address={PROMETHEUS}", "--log.level=error"]
    with subprocess.Popen(["prometheus", *options]) as prometheus:
        try:
            wait_until("Prometheus has scraped the node", has_scraped)
        finally:
            prometheus.terminate()


def main() -> None:
    os.environ.update(HELENUS_BUILDING="1", PATH=os.environ["PATH"] + ":/usr/sbin:/sbin")
    run("sh", "-ec", f"ip link set lo up; ip address add {NODE}/32 dev lo")
    with workspace() as (work, cleanup):
        os.environ["HELENUS_SUPERUSER_PASSWORD"] = SUPERUSER
        node = Server(cleanup, work, NODE)
        settings = f"--set=metrics_address={NODE}", "--set=dynamodb_port=8000"
        check_start(node.spawn(*settings))
        (work / "ca.pem").symlink_to(node.data / "ca.pem")
        os.environ.update(HELENUS_USERNAME="cassandra", HELENUS_PASSWORD=SUPERUSER)
        other = f"CREATE ROLE app WITH LOGIN = true AND PASSWORD = '{SCRAPER}';"
        helenus("shell", NODE, "-e", example("cql") + other)

        def scrape(login: str) -> tuple[str, str]:
            return get("/metrics", "--cacert", str(work / "ca.pem"), "-u", login, scheme="https")

        assert "helenus_info" in scrape(f"prometheus:{SCRAPER}")[1]
        assert scrape("prometheus:wrong")[0] == "401"
        assert scrape(f"app:{SCRAPER}") == (
            "403", "User app has no SELECT permission on <all mbeans> or any of its parents\n")
        assert "helenus_info" in get("/metrics", "--interface", "127.0.0.1")[1]
        check_prometheus(work)

        helenus("shell", NODE, "-e", "REVOKE SELECT ON ALL MBEANS FROM prometheus")
        assert scrape(f"prometheus:{SCRAPER}")[0] == "403"

        node.stop()
        node.spawn(*settings, "--set=min_free_space_per_drive=64TiB").ready()
        wait_until("the node rejects writes", lambda: get("/health/ready")[0] == "503")
        assert get("/health/live") == ("200", "live\n")
        assert get("/health/ready") == ("503", "not ready\n")
        assert get("/", port=8000) == ("503", "unhealthy")  # the DynamoDB API's health check
        for path, port in ("/health/ready", 9180), ("/", 8000):
            assert "rejects writes" in get(path, "--interface", "127.0.0.1", port=port)[1]


if __name__ == "__main__":
    main()
