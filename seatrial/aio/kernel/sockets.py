"""The base class of simulated TCP and UDP sockets, with addresses, options and descriptors. IPv4 only."""

import errno
import os
import socket
import sys
from asyncio import Handle
from collections.abc import Callable
from operator import index
from typing import Any, ClassVar, NoReturn, Self

from seatrial.aio.kernel.current import refuse
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.machine import Machine
from seatrial.aio.kernel.network import Network

Address = tuple[str, int]

ANY = "0.0.0.0"  # noqa: S104  # simulated

LOCALHOST = "127.0.0.1"

BUFFER = 2**20
"""The maximum number of bytes that a connection holds between the sender and the reading program."""

_REUSE_PORT = socket.SOL_SOCKET, getattr(socket, "SO_REUSEPORT", socket.SO_REUSEADDR)


def os_error(number: int) -> OSError:
    """Return the exception that a system call would raise."""
    return OSError(number, os.strerror(number))


def is_ipv4(text: str) -> bool:
    """Return whether a text is a dotted address."""
    parts = text.split(".")
    return len(parts) == 4 and all(part.isascii() and part.isdigit() and int(part) < 256 for part in parts)


def resolve(network: Network[HostLoop], name: str) -> str:
    """Return the IPv4 address of a name. Raises `socket.gaierror` like a real resolver."""
    if name in network.by_address or is_ipv4(name):
        return name
    special = {"": ANY, "<broadcast>": "255.255.255.255"}
    address = special.get(name) or network.resolve(name)
    if address is None:
        raise socket.gaierror(socket.EAI_NONAME, f"Name or service not known: {name} is no simulated host")
    return address


def _unsupported(name: str) -> Callable[..., NoReturn]:
    def method(*_: object, **__: object) -> NoReturn:
        refuse(f"calls {name} on a socket, which is not simulated", "use asyncio's streams or transports")

    return method


class Socket:
    """The part of `socket.socket` that asyncio and the libraries around it use.

    Attributes:
        reader: The callback for when it is readable.
        writer: The callback for when it is writable.
        error: The number of an error that the program has not seen yet, or 0.
    """

    type: ClassVar[socket.SocketKind]
    family = socket.AF_INET

    def __init__(self, loop: HostLoop, proto: int = 0) -> None:
        self.loop = loop
        self.machine = loop.machine
        self.proto = proto
        loop.process.last_descriptor = self.descriptor = loop.process.last_descriptor + 1
        loop.process.sockets[self.descriptor] = self
        self.local: Address | None = None
        self.remote: Address | None = None
        self.reader: Handle | None = None
        self.writer: Handle | None = None
        self.timeout: float | None = None
        self.options: dict[tuple[int, int], Any] = {}
        self.error = 0
        self.is_closed = False
        self.is_bound = False

    @property  # type: ignore[misc]
    def __class__(self) -> Any:
        return socket.socket  # for isinstance

    def __repr__(self) -> str:
        return f"<simulated socket, laddr={self.local}, raddr={self.remote}>"

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def is_readable(self) -> bool:
        """Return whether a read or an accept would not block."""
        raise NotImplementedError

    def is_writable(self) -> bool:
        """Return whether a write would not block."""
        return True

    def recvfrom(self, size: int, flags: int = 0) -> tuple[bytes, Any]:
        raise NotImplementedError

    def recv(self, size: int, flags: int = 0) -> bytes:
        return self.recvfrom(size, flags)[0]

    def recvfrom_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> tuple[int, Any]:
        with memoryview(buffer) as view, view.cast("B") as target:
            data, source = self.recvfrom(nbytes or len(target), flags)
            target[: len(data)] = data
        return len(data), source

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        return self.recvfrom_into(buffer, nbytes, flags)[0]

    def fileno(self) -> int:
        return -1 if self.is_closed else self.descriptor

    def setblocking(self, flag: bool) -> None:  # noqa: FBT001  # the socket's signature
        self.timeout = None if flag else 0.0

    def getblocking(self) -> bool:
        return self.timeout != 0

    def settimeout(self, value: float | None) -> None:
        self.timeout = value

    def gettimeout(self) -> float | None:
        return self.timeout

    def set_inheritable(self, _inheritable: bool) -> None:  # noqa: FBT001  # the socket's signature
        """Do nothing, because there are no child processes."""

    def get_inheritable(self) -> bool:
        return False

    def setsockopt(self, level: int, option: int, value: Any, *_: object) -> None:
        if self.is_closed:
            raise os_error(errno.EBADF)
        self.options[level, option] = value

    def getsockopt(self, level: int, option: int, buflen: int = 0) -> Any:
        if level == socket.SOL_SOCKET and option == socket.SO_ERROR:
            value = self.error
            self.error = 0
        else:
            defaults = {socket.SO_TYPE: self.type, socket.SO_SNDBUF: BUFFER, socket.SO_RCVBUF: BUFFER}
            value = self.options.get(
                (level, option), defaults.get(option, 0) if level == socket.SOL_SOCKET else 0
            )
        return value.to_bytes(buflen, sys.byteorder) if buflen and isinstance(value, int) else value

    def getsockname(self) -> Address:
        if self.is_closed:
            raise os_error(errno.EBADF)
        return self.local or (ANY, 0)

    def getpeername(self) -> Address:
        if self.is_closed or self.remote is None:
            raise os_error(errno.EBADF if self.is_closed else errno.ENOTCONN)
        return self.remote

    def bind(self, address: Any) -> None:
        if self.is_closed or self.local is not None:
            raise os_error(errno.EBADF if self.is_closed else errno.EINVAL)
        host, port = self.parse(address)
        if not self.can_bind(host):
            raise os_error(errno.EADDRNOTAVAIL)
        port = port or self.machine.free_port(self.type)
        for other in self.machine.ports.get((self.type, port), ()):
            if (host == ANY or other.listens_on(host)) and not (self.is_shared() and other.is_shared()):
                raise os_error(errno.EADDRINUSE)
        self.machine.ports.setdefault((self.type, port), []).append(self)
        self.local = (host, port)
        self.is_bound = True

    def close(self) -> None:
        self.release()

    def vanish(self) -> None:
        """Release the socket, and drop the data that has not reached its peer."""
        self.release()

    def crash_point(self) -> None:
        """Let a fault that waits for a write crash the program, if the socket's own program is sending."""
        if current.loop is self.loop:
            self.loop.crash_point("writing to a socket")

    def release(self) -> None:
        """Release the socket's port and descriptor, without telling a peer."""
        if self.is_closed:
            return
        self.is_closed = True
        self.reader = None
        self.writer = None
        self.loop.forget(self.descriptor)
        if self.is_bound and self.local is not None:
            key = self.type, self.local[1]
            self.machine.ports[key].remove(self)
            if not self.machine.ports[key]:
                del self.machine.ports[key]

    def parse(self, address: Any) -> Address:
        """Validate an address, and resolve its name."""
        if not isinstance(address, tuple) or len(address) != 2 or not isinstance(address[0], str):
            raise TypeError(f"AF_INET address must be a pair (host, port), not {address!r}")
        if not 0 <= index(address[1]) < 65536:
            raise OverflowError("port must be 0-65535.")
        return resolve(self.loop.network, address[0]), address[1]

    def can_bind(self, host: str) -> bool:
        """Return whether an address belongs to this machine."""
        return self.machine_at(host) is self.machine

    def machine_at(self, host: str) -> Machine[HostLoop] | None:
        """Return the machine with an address, or None. Loopback and wildcard addresses mean this machine."""
        machine = self.loop.network.by_address.get(host)
        is_local = machine is None and (host == ANY or host.startswith("127.0."))
        return self.machine if is_local else machine

    def route(self, host: str) -> Machine[HostLoop]:
        """Return the machine at an address, or refuse an address outside the simulation."""
        machine = self.machine_at(host)
        if machine is None:
            hosts = ", ".join(
                f"{other.name} is {other.address}" for other in self.loop.network.machines.values()
            )
            refuse(
                f"contacts {host}, which is outside the simulation",
                f"use host.address or host.name ({hosts}), and run a fake of any other service on a host",
            )
        if machine is not self.machine and self.local is not None and self.local[0] == LOCALHOST:
            raise os_error(errno.EINVAL)  # as Linux does, because no reply could return
        return machine

    def source_address(self, destination: str) -> str:
        """Return the source address of the packets that this socket sends to `destination`."""
        if self.local is not None and self.local[0] != ANY:
            return self.local[0]
        return LOCALHOST if destination == ANY or destination.startswith("127.0.") else self.machine.address

    def listens_on(self, host: str) -> bool:
        """Return whether it is bound to an address, or to all."""
        return self.local is not None and self.local[0] in {host, ANY}

    def is_shared(self) -> bool:
        """Return whether another socket may be bound to the same port."""
        return bool(self.options.get(_REUSE_PORT))

    def take_error(self) -> OSError:
        """Return the pending error, which is reported only once."""
        error = self.error
        self.error = 0
        return os_error(error)

    def require_usable(self) -> None:
        """Raise OSError if the socket is closed, or has a pending error."""
        if self.is_closed or self.error:
            raise os_error(errno.EBADF) if self.is_closed else self.take_error()

    def would_block(self) -> OSError:
        """Return the error for a call that cannot complete yet. Refuse the run if the socket is blocking."""
        self.require_nonblocking()
        return BlockingIOError(errno.EAGAIN, "Resource temporarily unavailable")

    def require_nonblocking(self) -> None:
        """Refuse a call that would wait."""
        if self.timeout != 0:
            refuse(
                "waits on a blocking socket, which would stop every host",
                "use asyncio's streams, or a client library for asyncio",
            )

    def notify(self) -> None:
        """Run the event loop if it is watching this socket, because data or an error has arrived.

        This runs the program's code, so call it only at the end of an event.
        """
        if self.reader is not None or self.writer is not None:
            self.loop.process.changed[self] = None
            self.loop.run()

    dup = _unsupported("dup")
    detach = _unsupported("detach")
    makefile = _unsupported("makefile")
    recvmsg = _unsupported("recvmsg")
    recvmsg_into = _unsupported("recvmsg_into")
    sendfile = _unsupported("sendfile")
