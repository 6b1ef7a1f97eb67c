#!/usr/bin/python3
"""Restarts, balances and replaces nodes with passwords, under four drivers. Needs python3-cassandra.

    test/cluster/scaling.py [--first-address IP]

One of six nodes is decommissioned. `helenus rolling` restarts the others, two of them with disks of twice
the size. After `nodetool balance` the disks must be equally full, and the drivers must route to replicas.
Then a node is killed, and a spare replaces it.

steady_clients.py has the load. During the restart, no request of the Java and Python drivers may fail.
The other two may lose the request that is in flight when a connection ends, but see no other error."""

import argparse
import ipaddress
import re
import subprocess
from pathlib import Path
from typing import Any

from harness import HELENUS, Server, admin, helenus, say, wait_until, workspace
from steady_clients import DRIVERS, LOGIN, LOST_CONNECTION, SteadyClients, use_login

SETTINGS = ("authenticator=PasswordAuthenticator", "write_request_timeout=5s", "cas_contention_timeout=4s",
            "counter_write_request_timeout=9s", "read_request_timeout=9s", "auto_replace_after=3s")
ROWS = ("--rows", "30k", "--value-size", "500", "--replication", "3")
ROUTED_KEYS = 60

parser = argparse.ArgumentParser()
parser.add_argument("--first-address", type=ipaddress.ip_address, default="127.0.49.1")
first_address = parser.parse_args().first_address
disk_gib: dict[Server, int] = {}


def launch(node: Server, *settings: str) -> Server:
    own = (f"admin_address={node.address}", f"data_disk_usage_max_disk_size={disk_gib.get(node, 1)}GiB")
    return node.spawn("--seeds", f"{first_address},{first_address + 1}", "--dc", "dc1",
                      *(f"--set={each}" for each in SETTINGS + own + settings))


def nodetool(*arguments: str) -> str:
    return helenus("node", "--host", first_address, *arguments)


def get(path: str) -> Any:
    return admin(str(first_address), LOGIN, path)


def restart_all() -> None:
    """This script is the service manager: it restarts a node when the command has created its marker."""
    rolling = subprocess.Popen([HELENUS, "rolling", "--host", str(first_address), "--return-timeout", "120",
                                "--exec", f"touch {work}/{{}}.restart"])
    cleanup.callback(rolling.kill)

    def supervise() -> bool:
        for node in nodes:
            marker = work / f"{node.address}.restart"
            if marker.exists():
                marker.unlink()
                assert node.stop(60) == 0
                launch(node)
        return rolling.poll() is not None

    wait_until("the rolling restart ends", supervise, 500)
    assert rolling.returncode == 0
    clients.report("restarted")
    for driver in DRIVERS:
        for _, _, error in clients.results(driver, "failed"):
            assert driver in ("node", "go") and re.search(LOST_CONNECTION, error), (driver, error)


def routes_to_replicas(driver: str, after: int, metadata: Any) -> bool:
    reads = clients.reads(driver)[after:][-ROUTED_KEYS:]
    return len(reads) == ROUTED_KEYS and all(
        coordinator in [host.address for host in metadata.get_replicas("ks", key.to_bytes(4))]
        for key, coordinator in reads)


def balance() -> None:
    assert "would shift" in nodetool("balance", "--plan")
    print(nodetool("balance"))
    counts = {driver: len(clients.reads(driver)) for driver in DRIVERS}
    with clients.connect() as fresh:
        fresh.connect()
        for driver in ("java", "python", "go"):  # the Node.js driver never rebuilds its token map
            wait_until(f"{driver} routes to replicas",
                       lambda: routes_to_replicas(driver, counts[driver], fresh.metadata), 90)
    wait_until("cleanup", lambda: not list(work.glob("*/metadata/cleanup-pending")))
    # The drivers' own tables and Paxos state are small, and mostly in memtables.
    loads = {node: sum(file.stat().st_size for file in node.data.glob("data/bench/*/*.sst"))
             for node in nodes}
    mean = sum(loads.values()) / sum(disk_gib.get(node, 1) for node in nodes)
    fullest = max(loads[node] / disk_gib.get(node, 1) for node in nodes) / mean
    clients.report(f"balanced: the fullest disk has {fullest:.3f} times the mean")
    assert fullest <= 1.05, loads
    assert not get("balance")["shifts"]


def replace_by_spare(spare: Server) -> None:
    wait_until("the spare is listed", lambda: "is a spare" in str(get("status")["notices"]))
    nodes.pop().kill()
    nodes.append(spare.ready())
    wait_until("the replacement ends", lambda: not get("status")["operations"])
    assert [node["address"] for node in get("status")["datacenters"][0]["nodes"]] == [
        node.address for node in nodes]
    helenus("bench", "verify", "--host", spare.address, "--consistency", "ONE", *ROWS)
    clients.report("replaced")


work: Path
with workspace() as (work, cleanup):
    use_login()
    *nodes, unused = [Server(cleanup, work, str(first_address + i)) for i in range(7)]
    for started in [launch(each) for each in nodes]:
        started.ready()
    nodetool("decommission", nodes[-1].address)
    nodes.pop().kill()
    helenus("bench", "load", "--host", first_address, "--consistency", "ALL", *ROWS)
    clients = SteadyClients(cleanup, work, nodes[0])
    say("five nodes are loaded")
    disk_gib.update({nodes[1]: 2, nodes[3]: 2})
    restart_all()
    launch(unused, "spare=true")
    balance()
    clients.verify_writes()
    replace_by_spare(unused)
