"""Simulated TCP, with the errors that Linux gives.

Lost packets are sent again, so loss and partitions only delay bytes. Until a connection breaks, its bytes are
never dropped or reordered.
"""

import errno
import socket
import sys
from collections import deque
from collections.abc import Iterable
from enum import Enum
from operator import index
from typing import Any

from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.network import IS_SERVING, MAX_LATENCY, MIN_LATENCY, Link
from seatrial.aio.kernel.sockets import ANY, BUFFER, LOCALHOST, Address, Socket, os_error

FIRST_RETRY, LAST_RETRY = 0.2, 1.0
"""The seconds until a lost packet is sent again. The wait doubles from the first to the last."""

CONNECT_TIMEOUT = 127.0
"""The seconds after which a connection attempt times out. This is Linux's default."""

_KEEP_ALIVE = socket.SOL_SOCKET, socket.SO_KEEPALIVE
_IDLE = socket.IPPROTO_TCP, getattr(socket, "TCP_KEEPIDLE", getattr(socket, "TCP_KEEPALIVE", -1))
_INTERVAL = socket.IPPROTO_TCP, socket.TCP_KEEPINTVL
_PROBES = socket.IPPROTO_TCP, socket.TCP_KEEPCNT

_KEEP_ALIVE_DEFAULTS: dict[tuple[int, int], int] = {_KEEP_ALIVE: 0, _IDLE: 7200, _INTERVAL: 75, _PROBES: 9}
"""Linux's defaults."""


class Signal(Enum):
    """A segment without data."""

    ACCEPTED = "SYN-ACK"
    END = "FIN"
    RESET = "RST"


ACCEPTED, END, RESET = Signal

Segment = bytes | Signal


class TcpSocket(Socket):
    """One end of a connection, or a listening socket.

    Attributes:
        link: The link to the peer, from the start of a connection attempt.
        unread: The bytes that it has sent and the peer's program has not read.
        backlog: The connections that wait to be accepted, if it listens.
    """

    type = socket.SOCK_STREAM

    def __init__(self, loop: HostLoop, proto: int = 0) -> None:
        super().__init__(loop, proto)
        self.peer: TcpSocket | None = None
        self.link: Link[HostLoop] | None = None
        self.backlog: deque[TcpSocket] | None = None
        self.unread = 0
        self._inbox = b""
        self._outbox: deque[tuple[float, float, Segment]] = deque()  # with the times of arrival and sending
        self.is_connected = self._is_reset = self._has_sent_end = self._has_received_end = False
        self._last_heard = loop.world.now
        self._keep_alive_timer = 0

    def is_readable(self) -> bool:
        return bool(self._inbox or self.backlog) or self._has_received_end or self._is_reset

    def is_writable(self) -> bool:
        return self._is_reset or (self.is_connected and self.unread < BUFFER)

    def getpeername(self) -> Address:
        if not self.is_closed and (self._is_reset or not self.is_connected):
            raise os_error(errno.ENOTCONN)
        return super().getpeername()

    # Opening

    def listen(self, _backlog: int = 0) -> None:
        if self.local is None:
            self.bind((ANY, 0))
        if self.backlog is None:
            self.backlog = deque()

    def accept(self) -> tuple["TcpSocket", Address | None]:
        if self.is_closed or self.backlog is None:
            raise os_error(errno.EBADF if self.is_closed else errno.EINVAL)
        if not self.backlog:
            raise self.would_block()
        connection = self.backlog.popleft()
        IS_SERVING.set(True)
        return connection, connection.remote

    def connect(self, address: Any) -> None:
        if self.is_closed or self.link is not None:
            in_use = errno.EISCONN if self.is_connected else errno.EALREADY
            raise os_error(errno.EBADF if self.is_closed else in_use)
        self.require_nonblocking()
        host, port = self.parse(address)
        machine = self.machine
        world = self.machine.world
        self.link = self.loop.network.links[machine, self.route(host)]
        self.remote = LOCALHOST if host == ANY else host, port
        self.local = self.source_address(host), self.local[1] if self.local else machine.free_port(self.type)
        world.at(world.now + self.link.latency(), self._request, world.now)
        raise BlockingIOError(errno.EINPROGRESS, "Operation now in progress")

    def connect_ex(self, address: Any) -> int:
        try:
            self.connect(address)
        except OSError as error:
            return error.errno or 0
        return 0

    def _request(self, started: float) -> None:
        """Handle the arrival of this socket's connection request at the remote machine."""
        if self.is_closed:
            return
        link = self.link
        remote = self.remote
        world = self.machine.world
        assert link is not None
        assert remote is not None
        target = link.destination
        back = self.loop.network.links[target, self.machine]
        if link.drops() or back.is_cut:
            if world.now - started < CONNECT_TIMEOUT:
                world.at(world.now + LAST_RETRY, self._request, started)
            else:
                self._fail(errno.ETIMEDOUT)
            return
        bound: list[Any] = target.ports.get((self.type, remote[1]), [])
        for listener in bound:
            if listener.backlog is not None and listener.listens_on(remote[0]):
                other = self.peer = TcpSocket(listener.loop, listener.proto)
                other.peer = self
                other.link = back
                other.local = remote
                other.remote = self.local
                other.is_connected = True
                other.post(ACCEPTED)
                for key, value in listener.options.items():
                    if key in _KEEP_ALIVE_DEFAULTS:
                        other.setsockopt(*key, value)
                listener.backlog.append(other)
                listener.notify()
                return
        if world.timeline is not None:
            text = f"connection refused: nothing listens on {remote[0]}:{remote[1]}"
            world.note("lost", target.name, text, self.machine.name, started)
        world.at(world.now + back.latency(), self._fail, errno.ECONNREFUSED)

    # Sending

    def send(self, data: Any, _flags: int = 0) -> int:
        if self.machine.on_write is not None:
            self.crash_point()
        self.require_usable()
        link = self.link
        if self._is_reset or self._has_sent_end or link is None:
            raise os_error(errno.EPIPE)
        if self.unread >= BUFFER or not self.is_connected:
            raise self.would_block()
        chunk = (data if type(data) is bytes else bytes(memoryview(data)))[: BUFFER - self.unread]
        self.unread += len(chunk)
        if link.split and len(chunk) > 1 and link.random.random() < link.split:
            middle = link.random.randrange(1, len(chunk))
            self.post(chunk[:middle])
            self.post(chunk[middle:])
        elif chunk:
            self.post(chunk)
        return len(chunk)

    def sendmsg(self, buffers: Iterable[Any], *_: object) -> int:
        return self.send(b"".join(buffers))

    def sendall(self, data: Any, flags: int = 0) -> None:
        if self.send(data, flags) < memoryview(data).nbytes:
            raise self.would_block()

    def post(self, segment: Segment) -> None:
        """Queue a segment for the peer. An iteration's writes arrive together, unless split."""
        world = self.machine.world
        link = self.link
        outbox = self._outbox
        assert link is not None
        if not outbox:
            arrival = world.now + link.latency()
            world.at(arrival, self._transmit, FIRST_RETRY)
        elif link.split:  # after the previous piece, but the gaps must not add up to a backlog
            latest = world.now + MAX_LATENCY + link.delay
            arrival = max(world.now + link.latency(), min(outbox[-1][0], latest) + MIN_LATENCY)
        else:
            arrival = outbox[-1][0] if outbox[-1][1] == world.now else world.now + link.latency()
        outbox.append((arrival, world.now, segment))

    def _transmit(self, retry: float) -> None:
        """Deliver the segments that are due. If the link drops them, try again after `retry` seconds."""
        world = self.machine.world
        link = self.link
        peer = self.peer
        outbox = self._outbox
        if not outbox or link is None or peer is None:
            return
        if link.drops():
            world.at(world.now + retry, self._transmit, min(2 * retry, LAST_RETRY))
            return
        while outbox and outbox[0][0] <= world.now:
            _, sent, segment = outbox.popleft()
            peer.receive(segment, link, sent)
        if outbox:
            world.at(outbox[0][0], self._transmit, FIRST_RETRY)
        peer.notify()

    # Receiving

    def receive(self, segment: Segment, link: Link[HostLoop], sent: float) -> None:
        """Take a segment from the network."""
        self._last_heard = self.machine.world.now
        if self.is_closed or self._is_reset:
            if segment is not END and segment is not RESET and not self._outbox_has_reset():
                self.post(RESET)
        elif isinstance(segment, bytes):
            self._inbox += segment
            self.loop.network.note_arrival(link, segment, sent)
        elif segment is ACCEPTED:
            self.is_connected = True
            if _KEEP_ALIVE in self.options:
                self._restart_keep_alive()
        elif segment is END:
            self._has_received_end = True
        else:
            self.machine.world.note(
                "message", self.machine.name, "(connection reset)", link.source.name, sent
            )
            self._break(errno.EPIPE if self._has_received_end else errno.ECONNRESET)

    def recvfrom(self, size: int, flags: int = 0) -> tuple[bytes, None]:
        return self.recv(size, flags), None

    def recv(self, size: int, flags: int = 0) -> bytes:
        if self.is_closed:
            raise os_error(errno.EBADF)
        if data := self._inbox[:size]:
            if not flags or not flags & socket.MSG_PEEK:
                self._inbox = self._inbox[size:]
                if self.peer is not None:
                    self.peer.acknowledge(len(data))
            return data
        if self.error and not self._has_received_end:
            raise self.take_error()
        if self._has_received_end or self._is_reset or not size:
            return b""
        raise os_error(errno.ENOTCONN) if self.link is None else self.would_block()

    def acknowledge(self, size: int) -> None:
        """Free room for more data, because the peer's program has read some."""
        self.unread -= size
        if self.writer is not None:
            self.loop.process.changed[self] = None
            self.loop.wake()

    # Keep-alive

    def setsockopt(self, level: int, option: int, value: Any, *_: object) -> None:
        if (level, option) not in _KEEP_ALIVE_DEFAULTS:
            super().setsockopt(level, option, value)
            return
        number = int.from_bytes(value, sys.byteorder) if isinstance(value, bytes) else index(value)
        if number < 1 and (level, option) != _KEEP_ALIVE:
            raise os_error(errno.EINVAL)
        super().setsockopt(level, option, number)
        self._restart_keep_alive()

    def _setting(self, key: tuple[int, int]) -> int:
        return int(self.options.get(key, _KEEP_ALIVE_DEFAULTS[key]))

    def _restart_keep_alive(self) -> None:
        self._keep_alive_timer += 1
        if self.is_connected and self._setting(_KEEP_ALIVE):
            world = self.machine.world
            due = max(world.now, self._last_heard + self._setting(_IDLE))
            world.at(due, self._probe, self._keep_alive_timer, self._last_heard, 0)

    def _probe(self, timer: int, last_heard: float, unanswered: int) -> None:
        """Send a keep-alive probe, unless data has arrived since `last_heard`.

        Events cannot be cancelled, so `timer` is a serial number by which an outdated probe is ignored.
        """
        world = self.machine.world
        peer = self.peer
        if timer != self._keep_alive_timer or self.is_closed or self._is_reset or peer is None:
            return
        assert self.link is not None
        assert peer.link is not None
        if self._outbox:  # a connection with data to send is not idle
            self._last_heard = world.now
        if self._last_heard > last_heard:
            self._restart_keep_alive()
        elif unanswered >= self._setting(_PROBES):
            world.note("lost", peer.machine.name, "(keep-alive timed out)", self.machine.name, world.now)
            self._fail(errno.ETIMEDOUT)
        elif self.link.drops() or peer.link.drops():
            world.at(world.now + self._setting(_INTERVAL), self._probe, timer, last_heard, unanswered + 1)
        else:
            if peer.is_closed or peer._is_reset:  # noqa: SLF001
                peer.post(RESET)
            self._last_heard = world.now
            self._restart_keep_alive()

    # Closing

    def shutdown(self, how: int) -> None:
        self.getpeername()  # raises unless it is connected
        if how != socket.SHUT_WR:
            self._has_received_end = True
            self.loop.process.changed[self] = None
        if how != socket.SHUT_RD and not self._has_sent_end:
            self._has_sent_end = True
            self.post(END)

    def close(self) -> None:
        if self.is_closed:
            return
        self.release()
        for waiting in self.backlog or ():
            waiting.options[socket.SOL_SOCKET, socket.SO_LINGER] = b"\1"
            waiting.close()
        peer = self.peer
        if peer is None:
            return
        linger = self.options.get((socket.SOL_SOCKET, socket.SO_LINGER))
        if peer.is_closed and not peer.machine.is_silent:
            self.peer = peer.peer = None  # nobody is left to tell
        elif self._is_reset:
            pass
        elif self._inbox or (isinstance(linger, bytes) and linger.rstrip(b"\0") == b"\1"):
            self.post(RESET)
        elif not self._has_sent_end:
            self.post(END)

    def vanish(self) -> None:
        self._outbox.clear()
        self.release()

    def reset(self) -> None:
        """Break an established connection at both ends, as a firewall might. Data in flight is lost."""
        for end in (self, self.peer):
            if end is not None and self.peer is not None and not end._is_reset:  # noqa: SLF001
                end._break(errno.ECONNRESET)  # noqa: SLF001
                end.loop.process.changed[end] = None
                end.loop.wake()

    def _outbox_has_reset(self) -> bool:
        return bool(self._outbox) and self._outbox[-1][2] is RESET

    def _break(self, error: int) -> None:
        self.error = error
        self._is_reset = True
        self._outbox.clear()

    def _fail(self, error: int) -> None:
        self._break(error)
        self.notify()
