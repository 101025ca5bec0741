"""UDP. Datagrams may be lost, duplicated and reordered."""

import errno
import socket
from collections import deque
from collections.abc import Iterable
from typing import Any

from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.machine import Machine
from seatrial.aio.kernel.network import SUBNET, Link
from seatrial.aio.kernel.sockets import ANY, LOCALHOST, Address, Socket, os_error

MAX_DATAGRAM = 65507

MAX_QUEUED = 256
"""The most datagrams that a socket queues, about as many as on Linux by default. Further ones are dropped."""

BROADCAST = frozenset({"255.255.255.255", f"{SUBNET}255"})


def _is_multicast(host: str) -> bool:
    return 224 <= int(host.partition(".")[0]) < 240


class UdpSocket(Socket):
    """A datagram socket."""

    type = socket.SOCK_DGRAM

    def __init__(self, loop: HostLoop, proto: int = 0) -> None:
        super().__init__(loop, proto)
        self._inbox: deque[tuple[bytes, Address]] = deque()
        self._groups = set[str]()
        self._remote_groups = set[str]()  # those that it has joined not only on loopback

    def is_readable(self) -> bool:
        return bool(self._inbox or self.error)

    def can_bind(self, host: str) -> bool:
        return super().can_bind(host) or host in BROADCAST or _is_multicast(host)

    def is_shared(self) -> bool:
        return super().is_shared() or bool(self.options.get((socket.SOL_SOCKET, socket.SO_REUSEADDR)))

    def setsockopt(self, level: int, option: int, value: Any, *_: object) -> None:
        super().setsockopt(level, option, value)
        if level == socket.IPPROTO_IP and option == socket.IP_ADD_MEMBERSHIP:
            self._groups.add(socket.inet_ntoa(value[:4]))
            if socket.inet_ntoa(value[4:8]) != LOCALHOST:
                self._remote_groups.add(socket.inet_ntoa(value[:4]))
        elif level == socket.IPPROTO_IP and option == socket.IP_DROP_MEMBERSHIP:
            for groups in (self._groups, self._remote_groups):
                groups.discard(socket.inet_ntoa(value[:4]))

    def connect(self, address: Any) -> None:
        """Set the peer. It may be outside the simulation: programs do that to learn their own address."""
        self.remote = self.parse(address)
        if self.local is None:
            self.bind((ANY, 0))
        self.local = self.source_address(self.remote[0]), self.getsockname()[1]

    def send(self, data: Any, _flags: int = 0) -> int:
        if self.remote is None:
            raise os_error(errno.EDESTADDRREQ)
        return self.sendto(data, self.remote)

    def sendto(self, data: Any, *flags_and_address: Any) -> int:
        if self.machine.on_write is not None:
            self.crash_point()
        self.require_usable()
        network = self.loop.network
        payload = data if type(data) is bytes else bytes(memoryview(data))
        host, port = self.parse(flags_and_address[-1])
        if len(payload) > MAX_DATAGRAM or not port:
            raise os_error(errno.EMSGSIZE if port else errno.EINVAL)
        if host in BROADCAST and not self.options.get((socket.SOL_SOCKET, socket.SO_BROADCAST)):
            raise os_error(errno.EACCES)
        is_for_all = host not in network.by_address and (host in BROADCAST or _is_multicast(host))
        targets = self._neighbours(host) if is_for_all else (self.route(host),)
        if self.local is None:
            self.bind((ANY, 0))
        source = (self.source_address(host), self.getsockname()[1])
        world = network.world
        for target in targets:
            link = network.links[self.machine, target]
            if link.drops():
                self._lose(target, payload, world.now)
                continue
            for _ in range(2 if link.duplicate and link.random.random() < link.duplicate else 1):
                world.at(
                    world.now + link.latency(), self._arrive, link, payload, source, (host, port), world.now
                )
        return len(payload)

    def _lose(self, target: Machine[HostLoop], data: bytes, sent: float) -> None:
        world = target.world
        world.last_silent_loss = world.now
        if world.timeline is not None:
            world.note("lost", target.name, self.loop.network.describe(data), self.machine.name, sent)

    def sendmsg(
        self, buffers: Iterable[Any], _ancillary: object = (), _flags: int = 0, address: Any = None
    ) -> int:
        data = b"".join(buffers)
        return self.send(data) if address is None else self.sendto(data, address)

    def _neighbours(self, host: str) -> list[Machine[HostLoop]]:
        """Return the machines that a broadcast or multicast reaches."""
        interface = self.options.get((socket.IPPROTO_IP, socket.IP_MULTICAST_IF))
        is_local = self.getsockname()[0] == LOCALHOST or interface == socket.inet_aton(LOCALHOST)
        returns = host in BROADCAST or self.options.get((socket.IPPROTO_IP, socket.IP_MULTICAST_LOOP), 1)
        return [
            machine
            for machine in self.loop.network.machines.values()
            if (returns not in {0, b"\0", b"\0\0\0\0"} if machine is self.machine else not is_local)
        ]

    def recvfrom(self, size: int, flags: int = 0) -> tuple[bytes, Address]:
        self.require_usable()
        if not self._inbox:
            raise self.would_block()
        data, source = self._inbox[0] if flags & socket.MSG_PEEK else self._inbox.popleft()
        return data[:size], source

    def deliver(self, data: bytes, source: Address) -> None:
        """Queue a datagram for the program."""
        if len(self._inbox) < MAX_QUEUED:
            self._inbox.append((data, source))
            self.notify()
        else:
            self.machine.world.last_silent_loss = self.machine.world.now

    def accepts(self, host: str, source: Address) -> bool:
        """Return whether a datagram for an address of this machine goes to this socket."""
        if self.remote not in {None, source}:
            return False
        if host == self.machine.address or not _is_multicast(host):
            return self.listens_on(host)
        groups = self._groups if self.machine_at(source[0]) is self.machine else self._remote_groups
        return self.listens_on(host) and host in groups

    def _arrive(
        self, link: Link[HostLoop], data: bytes, source: Address, destination: Address, sent: float
    ) -> None:
        host, port = destination
        machine = link.destination
        if link.is_cut and self.loop.network.cuts_in_flight:
            self._lose(machine, data, sent)
            return
        bound: list[Any] = machine.ports.get((self.type, port), [])
        receivers = [sock for sock in bound if sock.accepts(host, source)]
        is_unicast = self.machine_at(host) is not None
        if not receivers and not machine.is_booted:
            machine.world.last_silent_loss = machine.world.now
        if receivers:
            self.loop.network.note_arrival(link, data, sent)
            for receiver in receivers[-1:] if is_unicast else receivers:
                receiver.deliver(data, source)
        elif is_unicast:
            if machine.world.timeline is not None:
                text = f"{self.loop.network.describe(data)} (nothing listens on UDP port {port})"
                machine.world.note("lost", machine.name, text, self.machine.name, sent)
            back = self.loop.network.links[machine, self.machine]
            if self.remote == destination and not machine.is_silent and not back.drops():
                machine.world.at(machine.world.now + back.latency(), self._on_unreachable)

    def _on_unreachable(self) -> None:
        self.error = errno.ECONNREFUSED
        self.notify()
