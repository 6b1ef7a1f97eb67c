"""A private network with a namespace for each node, so that partitions affect no other process."""

import os
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

from harness import HELENUS, Server, helenus, run

PREFIX = "127.0.34."
UNUSED_MAC = "02:00:00:00:ff:ff"


def is_in_private_network() -> bool:
    return os.environ.get("HELENUS_NAMESPACE_PID") == str(os.getpid())


def enter_private_network(prefix: str = PREFIX) -> None:
    """Restarts the script in a network namespace that has only a bridge, at the address 254."""
    if not is_in_private_network():
        helenus("version")  # a build may need the real network
        os.environ.update(HELENUS_NAMESPACE_PID=str(os.getpid()), HELENUS_BUILDING="1",
                          PATH=os.environ["PATH"] + ":/usr/sbin:/sbin")
        os.execvp("unshare", ["unshare", "--map-root-user", "--net", sys.executable, *sys.argv])
    # Without an address of its own, a bridge changes it whenever a port is added.
    run("sh", "-ec", "ip link add name hub address 02:00:00:00:00:01 type bridge")
    run("sh", "-ec", configuration("hub", prefix + "254"))


def configuration(device: str, address: str) -> str:
    """Routes loopback addresses over the device: from those, the admin port accepts plain HTTP."""
    return f"""ip link set lo up
        ip address del 127.0.0.1/8 dev lo
        ip address add 127.0.0.1/32 dev lo
        echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
        ip address add {address}/24 dev {device} scope global
        ip link set {device} up"""


class Host:
    """A network namespace on the bridge. It is held by a process that exits with the script."""

    def __init__(self, cleanup: ExitStack, address: str) -> None:
        self.address = address
        holder = cleanup.enter_context(subprocess.Popen(
            ["unshare", "--net", "sh", "-c", "echo; exec cat"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        assert holder.stdout and holder.stdout.readline(), "cannot create a network namespace"
        self.pid = holder.pid
        self.enter = ["nsenter", "--net", "--target", str(holder.pid)]
        run("sh", "-ec", f"""ip link add name v{holder.pid} type veth peer name eth0 netns {holder.pid}
            ip link set v{holder.pid} master hub up""")
        run(*self.enter, "sh", "-ec", configuration("eth0", address))

    def drop_packets_to(self, other: "Host") -> None:
        run(*self.enter, "ip", "neighbour", "replace", other.address, "lladdr", UNUSED_MAC, "dev", "eth0")

    def heal(self) -> None:
        run(*self.enter, "ip", "neighbour", "flush", "dev", "eth0", "nud", "permanent")


class HostedServer(Server):
    """A server on a host of its own."""

    def __init__(self, cleanup: ExitStack, work: Path, address: str) -> None:
        self.host = Host(cleanup, address)
        super().__init__(cleanup, work, address)
        self.launcher = [*self.host.enter, HELENUS]


@contextmanager
def partition(victim: HostedServer, others: Sequence[HostedServer]) -> Iterator[None]:
    """Clients still reach both sides."""
    for other in others:
        victim.host.drop_packets_to(other.host)
        other.host.drop_packets_to(victim.host)
    yield
    for node in victim, *others:
        node.host.heal()
