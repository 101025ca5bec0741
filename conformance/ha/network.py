"""Cut links between hosts by dropping packets, in a network namespace that has only loopback."""

import os
import shutil
import socket
import subprocess
from collections.abc import Iterable
from pathlib import Path

from conformance.ha.hosts import ADDRESS, GROUP
from conformance.programs import SetupError

PACKAGES = {"haproxy": "haproxy", "nft": "nftables", "ip": "iproute2", "unshare": "util-linux"}


def find_tool(name: str) -> str:
    if path := shutil.which(name):
        return path
    raise SetupError(f"The stories need {name}, which is not on the PATH. Install {PACKAGES[name]}.")


def current_namespace() -> int:
    return Path("/proc/self/ns/net").stat().st_ino


def isolating_command() -> list[str]:
    """Return a prefix that gives a command its own network, and ends its descendants with it."""
    return [find_tool("unshare"), "--net", "--pid", "--kill-child"]


def require_isolation() -> None:
    """Check that this machine can run stories."""
    for name in PACKAGES:
        find_tool(name)
    trial = subprocess.run([*isolating_command(), "true"], capture_output=True, check=False)
    if os.geteuid() or trial.returncode:
        raise SetupError("The stories need a network namespace. Run as root, or give --no-stories.")


class Network:
    """The firewall of this process's namespace, which must differ from the harness's outer one."""

    def __init__(self, outer_namespace: int) -> None:
        interfaces = [name for _, name in socket.if_nameindex()]
        if interfaces != ["lo"] or current_namespace() == outer_namespace:
            raise SetupError(
                "Refusing to set firewall rules outside a private network namespace. Use `make conformance`."
            )
        self.cuts: set[tuple[str, str]] = set()
        subprocess.run([find_tool("ip"), "link", "set", "lo", "up"], check=True)
        self._apply()

    def cut(self, links: Iterable[tuple[str, str]]) -> None:
        for first, second in links:
            self.cuts |= {(first, second), (second, first)}
        self._apply()

    def heal(self) -> None:
        self.cuts.clear()
        self._apply()

    def _apply(self) -> None:
        # A server is known by its group and a kubelet by its source address, which the balancer preserves.
        # Packets are dropped on arrival, since a drop on departure is reported to the sender.
        commands = [
            "add table ip story",
            "flush table ip story",
            "add chain ip story departure { type filter hook output priority 0; }",
            "add chain ip story arrival { type filter hook input priority 0; }",
        ]
        commands += [
            f"add rule ip story departure ct state new meta skgid {group} ct mark set {group}"
            for group in GROUP.values()
        ]
        commands += [
            f"add rule ip story arrival ct {origin} ct original ip daddr {ADDRESS[server]} drop"
            for client, server in sorted(self.cuts)
            for origin in (f"mark {GROUP[client]}", f"original ip saddr {ADDRESS[client]}")
        ]
        subprocess.run([find_tool("nft"), "-f", "-"], input="\n".join([*commands, ""]), text=True, check=True)
