"""Give hosts simulated sockets, and answer their name lookups."""

import _socket
import errno
import socket
from collections.abc import Callable
from importlib import import_module
from typing import Any

from seatrial.aio.isolation.imports import value_dispatcher
from seatrial.aio.isolation.patches import Patches, dispatcher
from seatrial.aio.kernel.current import refuse
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.sockets import ANY, Socket, resolve
from seatrial.aio.kernel.tcp import TcpSocket
from seatrial.aio.kernel.udp import UdpSocket

_CLASSES: dict[int, type[Socket]] = {TcpSocket.type: TcpSocket, UdpSocket.type: UdpSocket}

_NONBLOCKING, _CLOSE_ON_EXEC = (int(getattr(socket, name, 0)) for name in ("SOCK_NONBLOCK", "SOCK_CLOEXEC"))

_PROTOCOLS = {socket.SOCK_STREAM: socket.IPPROTO_TCP, socket.SOCK_DGRAM: socket.IPPROTO_UDP}


def _new_socket(  # noqa: PLR0917  # the socket's signature
    loop: HostLoop,
    _: object,
    cls: type,
    family: int = -1,
    type: int = -1,  # noqa: A002
    proto: int = -1,
    fileno: object = None,
) -> Socket:
    loop.begin_system_call()
    if family == socket.AF_INET6:
        # As on a machine without IPv6, which programs expect.
        raise OSError(errno.EAFNOSUPPORT, "Address family not supported: IPv6 is not simulated")
    kind = socket.SOCK_STREAM if type == -1 else int(type) & ~(_NONBLOCKING | _CLOSE_ON_EXEC)
    if cls is not socket.socket or family not in {-1, socket.AF_INET} or kind not in _CLASSES or fileno:
        refuse(
            "creates a real socket", "only new TCP and UDP sockets for IPv4 are simulated; use one of those"
        )
    sock = _CLASSES[kind](loop, max(proto, 0))
    if type != -1 and type & _NONBLOCKING:
        sock.settimeout(0.0)
    return sock


def _getaddrinfo(  # noqa: PLR0917  # the function's signature
    loop: HostLoop,
    _: object,
    host: str | bytes | None,
    port: str | bytes | int | None,
    family: int = 0,
    type: int = 0,  # noqa: A002
    proto: int = 0,
    flags: int = 0,
) -> list[Any]:
    name, service = (value.decode() if isinstance(value, bytes) else value for value in (host, port))
    if name is None:
        name = ANY if flags & socket.AI_PASSIVE else "localhost"
    if family not in {socket.AF_UNSPEC, socket.AF_INET} or ":" in str(name):
        raise socket.gaierror(socket.EAI_FAMILY, "IPv6 is not simulated")
    is_named = isinstance(service, str) and service and not service.isdigit()
    number = socket.getservbyname(str(service)) if is_named else int(service or 0)
    address = resolve(loop.network, str(name))
    canonical = name if flags & socket.AI_CANONNAME else ""
    return [
        (socket.AF_INET, kind, protocol, canonical, (address, number))
        for kind, protocol in _PROTOCOLS.items()
        if type in {0, kind} and proto in {0, protocol}
    ]


def _host_entry(loop: HostLoop, _: object, name: str) -> tuple[str, list[str], list[str]]:
    address = resolve(loop.network, name)
    machine = loop.network.by_address.get(address)
    if machine is None and not address.startswith("127.0."):
        raise socket.herror(1, "Unknown host")
    return "localhost" if machine is None else machine.name, [], [address]


def _getnameinfo(loop: HostLoop, original: Callable[..., Any], address: Any, flags: int) -> tuple[str, str]:
    host, service = original(address, flags & ~socket.NI_NAMEREQD | socket.NI_NUMERICHOST)
    machine = loop.network.by_address.get(host)
    return host if machine is None or flags & socket.NI_NUMERICHOST else machine.name, service


def patch_sockets(patches: Patches) -> None:
    """Replace the constructor of `socket.socket`, and the resolver."""
    patches.set(socket.socket, "__new__", staticmethod(dispatcher(socket.socket.__new__, _new_socket)))
    patches.function(_socket, "getaddrinfo", _getaddrinfo)
    patches.function(_socket, "getnameinfo", _getnameinfo)
    patches.function(_socket, "gethostname", lambda loop, _: loop.machine.name, value_dispatcher)
    patches.function(import_module("platform"), "node", lambda loop, _: loop.machine.name, value_dispatcher)
    patches.function(_socket, "gethostbyname", lambda loop, _, name: resolve(loop.network, name))
    patches.function(_socket, "gethostbyname_ex", _host_entry)
    patches.function(_socket, "gethostbyaddr", _host_entry)
