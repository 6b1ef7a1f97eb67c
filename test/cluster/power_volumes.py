"""Volumes for a node's data directory, some of which can lose power. Mounting them needs root."""

import fcntl
import os
import subprocess
from contextlib import ExitStack
from pathlib import Path

from harness import run

DEVICE_BYTES = 4 << 30
# Without lazy initialization, no kernel thread fills the device's memory later.
FORMAT_OPTIONS: dict[str, list[str]] = {
    "ext4": ["-N", "16384", "-J", "size=16", "-E", "lazy_itable_init=0,lazy_journal_init=0"], "xfs": []}


def why_unavailable(file_system: str) -> str:
    """Empty if this host lets the test mount the file system."""
    if subprocess.run(["unshare", "--mount", "true"], capture_output=True).returncode:
        return "mounting needs root, with CAP_SYS_ADMIN"
    if file_system in FORMAT_OPTIONS:
        device = subprocess.run(["losetup", "--find"], capture_output=True, text=True).stdout.strip()
        if not os.access(device, os.W_OK):
            return "this host has no loop devices"
    if file_system in Path("/proc/filesystems").read_text().split():
        return ""
    loading = subprocess.run(f"modprobe {file_system}", shell=True, capture_output=True)
    return f"this kernel has no {file_system}" if loading.returncode else ""


class Volume:
    """A tmpfs or an overlay. It has no device of its own, so only the node's process can be lost."""

    can_lose_power = False

    def __init__(self, cleanup: ExitStack, path: Path, file_system: str) -> None:
        self.path, self.file_system = path, file_system
        self.mounted = cleanup.enter_context(ExitStack())
        path.mkdir()
        self.create()

    def create(self) -> None:
        options = f"size={DEVICE_BYTES}"
        if self.file_system == "overlay":
            layers = {name: Path(f"{self.path}.{name}") for name in ("lowerdir", "upperdir", "workdir")}
            for layer in layers.values():
                layer.mkdir()
            options = ",".join(f"{name}={layer}" for name, layer in layers.items())
        self.mount("-o", options, self.file_system)

    def mount(self, *source: str) -> None:
        run("mount", "-t", self.file_system, *source, self.path)
        self.mounted.callback(run, "umount", self.path)

    def cut_power(self) -> None:
        """The node may be running."""

    def restore_power(self) -> None:
        """The node must have exited."""


class DeviceVolume(Volume):
    """Ext4 or XFS on a loop device, whose blocks are a file in memory.

    Sealing that file fails all later writes of the device at once, also the rest of one that has begun, and
    what is only in the page cache is lost. Every completed write remains, as on a device without a volatile
    cache; the simulation covers devices that have one."""

    can_lose_power = True

    def create(self) -> None:
        blocks = self.new_blocks()
        os.ftruncate(self.blocks, DEVICE_BYTES)
        run(f"mkfs.{self.file_system}", "-q", *FORMAT_OPTIONS[self.file_system], blocks)
        self.attach(blocks)

    def new_blocks(self) -> str:
        self.blocks = os.memfd_create(self.path.name, os.MFD_ALLOW_SEALING | os.MFD_CLOEXEC)
        self.mounted.callback(os.close, self.blocks)
        return f"/proc/{os.getpid()}/fd/{self.blocks}"

    def attach(self, blocks: str) -> None:
        device = run("losetup", "--find", "--show", blocks).strip()
        try:
            self.mount(device)
        finally:
            run("losetup", "--detach", device)  # takes effect when it is unmounted

    def cut_power(self) -> None:
        fcntl.fcntl(self.blocks, fcntl.F_ADD_SEALS, fcntl.F_SEAL_WRITE)

    def restore_power(self) -> None:
        sealed = f"/proc/{os.getpid()}/fd/{self.blocks}"
        with self.mounted.pop_all():
            copy = self.new_blocks()  # a seal cannot be removed
            run("cp", "--sparse=always", sealed, copy)
        self.attach(copy)


def mount_volume(cleanup: ExitStack, path: Path, file_system: str) -> Volume:
    return (DeviceVolume if file_system in FORMAT_OPTIONS else Volume)(cleanup, path, file_system)
