#!/usr/bin/python3
"""Hands token ranges over in steps, on nodes with passwords and under four drivers. Needs python3-cassandra.

    test/cluster/handover.py [--first-address IP] [PART...]

Four nodes have three replicas. The parts are these, by default all:

    take-back  a join is paused and taken back
    resize     a join is paused and resumed, and a node is decommissioned
    replace    two nodes are killed and replaced: at another address, and at the same one

No request may fail, except while the drivers find out about a killed node. The Go and Node.js drivers, which
do not retry, may also lose a request that they send while a leaving node closes its connections.

After each operation at most 1 % of the reads may go to a node that is no replica. The Node.js driver never
rebuilds its token map by itself, so it has that target only with the manual's listener. Without it, it shows
how any driver would route during a join if the new tokens were published only at the end."""

import argparse
import ipaddress
import re
import shutil
from bisect import bisect_left
from collections.abc import Callable
from pathlib import Path
from typing import Any

from harness import HTTP, Server, admin, helenus, say, wait_until, workspace
from steady_clients import DRIVERS, LOGIN, LOST_CONNECTION, NODE_REBUILDING, SteadyClients, use_login

from cassandra.murmur3 import murmur3  # after steady_clients, which silences the driver's warnings

SETTINGS = ("authenticator=PasswordAuthenticator", "write_request_timeout=3s", "cas_contention_timeout=2s",
            "counter_write_request_timeout=5s", "read_request_timeout=9s", "handover_steps=4")
ROWS = ("--rows", "10k", "--value-size", "500", "--replication", "3")
PARTS = ("take-back", "resize", "replace")
SAMPLE = 100  # reads

parser = argparse.ArgumentParser()
parser.add_argument("--first-address", type=ipaddress.ip_address, default="127.0.116.1")
parser.add_argument("parts", nargs="*", default=PARTS)
options = parser.parse_args()
if not set(options.parts) <= set(PARTS):
    parser.error(f"the parts are {', '.join(PARTS)}")
first_address = options.first_address
disturbed: set[tuple[int, str]] = set()  # the keys, by driver, at which a node has left or was killed


def launch(node: Server, *settings: str) -> Server:
    own = (f"admin_address={node.address}", f"metrics_address={node.address}")
    return node.spawn("--seeds", str(first_address), "--dc", "dc1",
                      *(f"--set={each}" for each in SETTINGS + own + settings))


def nodetool(*arguments: str, host: object = first_address, code: int = 0) -> str:
    return helenus("node", "--host", host, *arguments, code=code)


def get(path: str, host: object = first_address) -> Any:
    return admin(str(host), LOGIN, path)


def members() -> dict[str, Any]:
    return {node["address"]: node for node in get("status")["datacenters"][0]["nodes"]}


def handover(host: object = first_address) -> Any:
    return next(iter(get("operations/handovers", host)["handovers"]), None)


def await_share(percent: int) -> None:
    wait_until(f"{percent} % are handed over",
               lambda: (now := handover()) and now["handed_over_percent"] >= percent)


def pause_at(percent: int) -> None:
    await_share(percent)
    admin(str(first_address), LOGIN, "operations/pause", {})  # nodetool may take a whole step to start


def routing() -> Callable[[], dict[str, int]]:
    """Counts each driver's forwarded reads among its latest SAMPLE; empty until it has sent so many more."""
    replicas = {int(each["end_token"]): [replica["address"] for replica in each["replicas"]]
                for each in get("ring/ranges?keyspace=ks")["ranges"]}
    ends = sorted(replicas)
    before = {driver: len(clients.reads(driver)) for driver in clients.drivers}

    def is_forwarded(key: int, coordinator: str) -> bool:
        return coordinator not in replicas[ends[bisect_left(ends, murmur3(key.to_bytes(4))) % len(ends)]]

    def count() -> dict[str, int]:
        reads = {driver: clients.reads(driver)[start:][-SAMPLE:] for driver, start in before.items()}
        if any(len(each) < SAMPLE for each in reads.values()):
            return {}
        return {driver: sum(is_forwarded(*read) for read in each) for driver, each in reads.items()}

    return count


def measure_paused(joiner: Server) -> None:
    wait_until("the drivers use the joining node", lambda: all(
        joiner.address in [node for _, node in clients.reads(driver)[-SAMPLE:]]
        for driver in clients.drivers if driver != "node"))
    forwarded = routing()
    wait_until("a sample of reads", forwarded)
    say(f"{handover()['handed_over_percent']:.0f} % handed over; forwarded of {SAMPLE} reads: {forwarded()}")


def finish(operation: str, has_left: bool = False) -> None:
    wait_until(f"the {operation} ends", lambda: not get("status")["operations"])
    assert list(members()) == sorted(node.address for node in nodes) and not handover()
    forwarded = routing()
    last: dict[str, int] = {}

    def is_direct() -> bool:
        last.update(forwarded())
        return bool(last) and all(count <= SAMPLE // 100 for each, count in last.items() if each != "node")

    try:
        wait_until("the drivers route to replicas", is_direct, 60)
    finally:
        clients.report(f"after the {operation}, forwarded of {SAMPLE} reads: {last}")
    for driver in clients.drivers:
        for _, key, error in clients.results(driver, "failed"):
            if has_left and driver not in ("java", "python") and re.search(LOST_CONNECTION, error):
                disturbed.add((int(key), driver))
            assert (int(key), driver) in disturbed, (driver, key, error)


def check_estimates(serving: list[Server]) -> None:
    """Spark and Hadoop split their scans by these ranges, so each token must be in exactly one."""
    with clients.connect() as cluster:
        session = cluster.connect(wait_for_all_pools=True)
        rows = [row for node in serving for row in session.execute(
            "SELECT * FROM system.table_estimates WHERE keyspace_name = 'ks' AND table_name = 'lwt'",
            host=cluster.metadata.get_host(node.address))]
    for kind in "primary", "local_primary":
        starts, ends = zip(*sorted((int(row.range_start), int(row.range_end))
                                   for row in rows if row.range_type == kind))
        assert starts == (-2**63, *ends[:-1]) and ends[-1] == -2**63, (kind, starts, ends)


def check_reports(joiner: Server) -> None:
    """What an operator sees of a paused join."""
    assert "Paused the bootstrap of node " + joiner.address in nodetool("pausehandover")
    for node in *nodes, joiner:
        wait_until(f"{node.address} reports freed space", lambda: handover(node.address)["freed_bytes"] > 0)
    line = (rf"Handover for the bootstrap of {joiner.address}: [1-9]\d% of the token ranges,"
            r" [\d.]+ \w+ freed on the old replicas, about .* left, paused")
    status, netstats = nodetool("status"), nodetool("netstats", host=joiner.address)
    print(status, netstats, sep="\n")
    assert re.search(line, status) and f"UJ  {joiner.address}" in status
    assert re.search(line, netstats) and "Mode: JOINING" in netstats
    owns = {address: node["owns_percent"] for address, node in members().items()}
    assert round(sum(owns.values())) == 300 and 0 < owns[joiner.address] < 55, owns
    HTTP.open(f"http://{joiner.address}:9180/health/ready", timeout=60).close()
    assert get("safestop", joiner.address)["safe"]
    check_estimates([*nodes, joiner])


def take_back(joiner: Server) -> None:
    launch(joiner)
    pause_at(45)
    joiner.ready()
    measure_paused(joiner)
    assert "shows this as a decommission" in nodetool("abortbootstrap")
    finish("take-back", has_left=True)
    joiner.kill()
    helenus("bench", "verify", "--host", first_address, "--consistency", "ONE", *ROWS)


def join(joiner: Server) -> None:
    launch(joiner)
    pause_at(1)
    joiner.ready()
    check_reports(joiner)
    share = handover()["handed_over_percent"]
    measure_paused(joiner)
    assert handover()["handed_over_percent"] == share
    assert "Resumed the bootstrap" in nodetool("resumehandover", host=nodes[1].address)
    nodes.append(joiner)
    finish("join")
    assert get("info", joiner.address)["mode"] == "NORMAL"


def decommission(node: Server) -> None:
    nodetool("decommission", host=node.address)
    nodes.remove(node)
    finish("decommission", has_left=True)
    node.kill()


def replace(dead: Server, new: Server) -> None:
    first_keys = {driver: clients.reads(driver)[-1][0] for driver in clients.drivers}
    nodes.remove(dead.kill())
    wait_until("all nodes see it down", lambda: all(
        each["status"] == "DOWN" for node in nodes for each in get("status", node.address)["datacenters"][0][
            "nodes"] if each["address"] == dead.address))
    counts = {driver: len(clients.reads(driver)) for driver in clients.drivers}
    wait_until("the drivers go on", lambda: all(len(clients.reads(each)) > n for each, n in counts.items()))
    for driver, key in first_keys.items():
        disturbed.update((each, driver) for each in range(key, clients.reads(driver)[-1][0]))
    shutil.rmtree(dead.data)
    nodes.append(launch(new, "replace_address=" + dead.address))
    await_share(1)
    new.ready()
    finish("replacement at " + ("the same address" if new is dead else "another address"))


work: Path
with workspace() as (work, cleanup):
    use_login()
    *nodes, taken_back, added, replacement = [Server(cleanup, work, str(first_address + i)) for i in range(7)]
    for started in [launch(each) for each in nodes]:
        started.ready()
    helenus("bench", "load", "--host", first_address, "--consistency", "ALL", "--concurrency=8", *ROWS)
    assert "is in progress" in nodetool("pausehandover", code=1)
    clients = SteadyClients(cleanup, work, nodes[0], (*DRIVERS, NODE_REBUILDING))
    say("four nodes are loaded")
    if "take-back" in options.parts:
        take_back(taken_back)
    if "resize" in options.parts:
        join(added)
        decommission(nodes[3])
    if "replace" in options.parts:
        replace(nodes[2], replacement)
        replace(nodes[1], nodes[1])
    helenus("bench", "verify", "--host", first_address, "--consistency", "ONE", *ROWS)
    clients.verify_writes(disturbed)
    say("all rows are there")
