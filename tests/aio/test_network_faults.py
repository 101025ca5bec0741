"""What each fault does to TCP and UDP, and libraries that create their own sockets."""

import asyncio
import select
import socket
from itertools import combinations

import pytest
from simulated import booting, on_one_host, passing

from seatrial.aio.kernel.tcp import LAST_RETRY
from seatrial.aio.plan import Fault

pytestmark = pytest.mark.slow


def datagrams(*faults):
    """Let every host send 50 numbered datagrams to each other one, and return what arrives on each link."""
    arrived = {(source, target): [] for source in "123" for target in "123" if source != target}

    async def boot(self, host):
        class Receiver(asyncio.DatagramProtocol):
            def datagram_received(self, data, address):
                arrived[address[0][-1], host.name[-1]].append(int(data))

        loop = asyncio.get_running_loop()
        host.app, _ = await loop.create_datagram_endpoint(Receiver, (host.address, 9))
        await asyncio.sleep(1)
        for number in range(50):
            for peer in host.peers:
                host.app.sendto(b"%d" % number, (peer.name, 9))
            await asyncio.sleep(0.01)

    passing(booting(boot), *faults)
    return {">".join(link): numbers for link, numbers in arrived.items()}


def disturbed(arrived):
    return sorted(link for link, numbers in arrived.items() if numbers != [*range(50)])


LINKS_OF_N1 = ["1>2", "1>3", "2>1", "3>1"]


@pytest.mark.parametrize(
    ("fault", "links", "holds"),
    [
        (Fault(0, "cut", ("n1", "n2"), 3), ["1>2"], lambda numbers: not numbers),
        (Fault(0, "partition", ("n1",), 3), LINKS_OF_N1, lambda numbers: not numbers),
        (Fault(0, "loss", ("n1",), 3, 0.3), LINKS_OF_N1, lambda numbers: 25 < len(numbers) < 45),
        (
            Fault(0, "duplicate", ("n1",), 3, 0.3),
            LINKS_OF_N1,
            lambda numbers: len(numbers) > 50 == len({*numbers}),
        ),
        (Fault(0, "delay", ("n1",), 3, 0.3), LINKS_OF_N1, lambda numbers: sorted(numbers) == [*range(50)]),
        (Fault(0, "partition", ("n1",), 0.5), [], None),
    ],
)
def test_faults_of_datagrams(fault, links, holds):
    arrived = datagrams(fault)
    assert links == disturbed(arrived)
    assert all(holds(arrived[link]) for link in links)


def test_a_link_stays_down_until_its_last_fault_ends():
    assert ["1>2"] == disturbed(
        datagrams(Fault(0, "cut", ("n1", "n2"), 3), Fault(0.1, "partition", ("n1",), 0.2))
    )


MESSAGE = b"0123456789"


def stream(*faults, delay=0.1):
    """Let n1 write to n2 twenty times from 1 s on. Return the timed reads of n2, and how both end."""
    reads, endings = [], {}

    async def boot(self, host):
        async def serve(reader, writer):
            while data := await reader.read(100):
                reads.append((self.now, data))
            writer.close()

        async def send():
            reader, writer = await asyncio.open_connection("n2", 9)
            for _ in range(20):
                writer.write(MESSAGE)
                await writer.drain()
                await asyncio.sleep(delay)
            writer.write_eof()
            await reader.read()

        async def report(coroutine):
            try:
                await coroutine
                endings[host.name] = "done"
            except OSError as error:
                endings[host.name] = type(error).__name__, round(self.now)

        host.app = await asyncio.start_server(lambda *ends: report(serve(*ends)), host.address, 9)
        if host.name == "n1":
            await asyncio.sleep(1)
            await report(send())

    passing(booting(boot, hosts=2, recovery_seconds=20), *faults)
    return reads, endings


@pytest.mark.parametrize(
    "fault",
    [
        Fault(0, "loss", ("n1",), 3, 0.6),
        Fault(0, "delay", ("n1",), 3, 0.5),
        Fault(0, "split", ("n1",), 3, 0.6),
        Fault(1.5, "cut", ("n1", "n2"), 3),
        Fault(0.5, "cut", ("n2", "n1"), 3),
        Fault(1.5, "pause", ("n2",), 3),
    ],
)
def test_a_stream_is_disturbed_but_complete(fault):
    reads, endings = stream(fault)
    assert (MESSAGE * 20, {"n1": "done", "n2": "done"}) == (b"".join(data for _, data in reads), endings)
    assert any(data != MESSAGE for _, data in reads) or reads[0][0] > fault.at + fault.seconds
    if fault.kind in {"cut", "pause"}:
        assert not [time for time, _ in reads if fault.at < time < fault.at + fault.seconds]


@pytest.mark.parametrize("kinds", [*combinations(["split", "delay", "loss", "partition"], 2)], ids="+".join)
def test_a_busy_stream_catches_up_soon_after_the_repair(kinds):
    async def boot(self, host):
        async def discard(reader, _writer):
            while await reader.read(1000):
                pass

        host.app = await asyncio.start_server(discard, port=9)
        await asyncio.sleep(0.5)
        _, writer = await asyncio.open_connection(host.peers[0].name, 9)
        while self.now < 3:
            writer.write(b"message")
            await asyncio.sleep(0.02)
        writer.close()

    faults = [Fault(1, kind, ("n1",), 2, 0.6) for kind in kinds]
    result = passing(booting(boot, hosts=2, recovery_seconds=1000), *faults)
    assert 2.9 < max(event.time for event in result.events if event.kind == "message") < 3 + LAST_RETRY + 0.01


def test_a_reset_breaks_both_ends():
    broken = "ConnectionResetError", 2
    assert {"n1": broken, "n2": broken} == stream(Fault(2.05, "reset", ("n2",)))[1]


def test_a_crash_is_noticed_at_once_and_a_reboot_only_afterwards():
    assert {"n1": ("ConnectionResetError", 2)} == stream(Fault(2.05, "crash", ("n2",), 6))[1]
    name, time = stream(Fault(2.05, "reboot", ("n2",), 6))[1]["n1"]
    assert ("ConnectionResetError", True) == (name, 8 <= time <= 9)


def test_a_connection_attempt_is_refused_or_times_out():
    assert {"n1": ("ConnectionRefusedError", 1)} == stream(Fault(0.5, "crash", ("n2",), 6))[1]
    assert {"n1": ("TimeoutError", 128)} == stream(Fault(0.5, "partition", ("n2",), 200))[1]


def test_a_writer_waits_for_a_slow_reader():
    async def transfer(host):
        accepted = asyncio.Queue()
        await asyncio.start_server(lambda *ends: accepted.put_nowait(ends), None, 9)
        _, writer = await asyncio.open_connection("localhost", 9)
        reader, _other = await accepted.get()
        writer.write(data := bytes(range(256)) * 20_000)
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(writer.drain(), 60)
        writer.close()
        return data == await reader.read()

    assert on_one_host(transfer)


def test_localhost_is_each_host_itself():
    outcomes = []

    async def boot(self, host):
        await asyncio.start_server(lambda _, writer: writer.write(host.name.encode()), "127.0.0.1", 9)
        reader, _writer = await asyncio.open_connection("localhost", 9)
        outcomes.append(await reader.read(9) == host.name.encode())
        with pytest.raises(ConnectionRefusedError):
            await asyncio.open_connection(host.peers[0].address, 9)

    passing(booting(boot))
    assert [True] * 3 == outcomes


def test_names():
    async def look_up(host):
        with pytest.raises(socket.gaierror, match="elsewhere is no simulated host"):
            await asyncio.open_connection("elsewhere", 80)
        infos = await asyncio.get_running_loop().getaddrinfo("db", "80", type=socket.SOCK_STREAM)
        name = socket.gethostname()
        return [info[4] for info in infos], name, socket.gethostbyname(name), socket.getfqdn(host.address)

    assert ([("127.77.0.1", 80)], "db", "127.77.0.1", "db") == on_one_host(look_up, hosts=["db"])


@pytest.mark.parametrize(("address", "expected"), [("255.255.255.255", "n1 n2 n3"), ("224.0.0.251", "n1 n2")])
def test_broadcast_and_multicast(address, expected):
    received = []

    async def boot(self, host):
        host.app = sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        sock.setblocking(False)  # noqa: FBT003
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
        if host.name != "n3":
            sock.setsockopt(
                socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton("224.0.0.251") + bytes(4)
            )
        sock.bind(("", 9))
        await asyncio.sleep(1)
        if host.name == "n1":
            sock.sendto(b"hello", (address, 9))
        assert (b"hello", ("127.77.0.1", 9)) == await asyncio.get_running_loop().sock_recvfrom(sock, 99)
        received.append(host.name)

    passing(booting(boot))
    assert expected.split() == sorted(received)


def test_a_socket_on_localhost_reaches_no_other_host():
    async def boot(self, host):
        receiver, sender = (socket.socket(type=socket.SOCK_DGRAM) for _ in range(2))
        receiver.setsockopt(
            socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton("224.0.0.251") + bytes(4)
        )
        receiver.bind(("", 9))
        sender.bind(("127.0.0.1", 0))
        with pytest.raises(OSError, match="Invalid argument"):
            sender.sendto(b"", (host.peers[0].name, 9))
        await asyncio.sleep(1)
        sender.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_LOOP, host.name == "n1")
        sender.sendto(b"hello", ("224.0.0.251", 9))

    result = passing(booting(boot))
    assert [("n1", "n1")] == [
        (event.source, event.host) for event in result.events if event.kind == "message"
    ]


def test_an_idle_connection_can_be_polled():
    async def poll(host):
        loop, listener, sock = asyncio.get_running_loop(), socket.create_server(("", 9)), socket.socket()
        sock.setblocking(False)  # noqa: FBT003
        await loop.sock_connect(sock, ("n1", 9))
        found = [select.select([sock], [sock], [], 0) == ([], [sock], [])]
        listener.accept()[0].close()
        await asyncio.sleep(1)
        found.append(select.select([sock], [], [], 0)[0] == [sock])
        if hasattr(select, "poll"):
            (poller := select.poll()).register(sock, select.POLLIN)
            found.append(poller.poll(0) == [(sock.fileno(), select.POLLIN)])
        return found

    assert all(on_one_host(poll))


@pytest.mark.skipif(not hasattr(socket, "TCP_KEEPIDLE"), reason="the option has another name")
@pytest.mark.parametrize(
    ("is_on", "fault", "expected"),
    [
        (True, Fault(1.5, "reboot", ("n1",), 0.1), [(ConnectionResetError, 3)]),
        (True, Fault(1.5, "reboot", ("n1",), 9), [(TimeoutError, 7)]),
        (True, Fault(1.5, "partition", ("n1",), 2), []),
        (True, Fault(1.5, "pause", ("n1",), 9), []),
        (False, Fault(1.5, "reboot", ("n1",), 9), []),
    ],
)
def test_keep_alive_notices_a_silent_peer(is_on, fault, expected):
    errors = []

    async def boot(self, host):
        host.app = await asyncio.get_running_loop().create_server(asyncio.Protocol, host.address, 80)
        if host.name == "n2":
            await asyncio.sleep(1)
            reader, writer = await asyncio.open_connection("n1", 80)
            sock = writer.get_extra_info("socket")
            sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, is_on)
            for option in (socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT):
                sock.setsockopt(socket.IPPROTO_TCP, option, 2)
            try:
                await reader.read()
            except OSError as error:
                errors.append((type(error), round(self.now)))

    passing(booting(boot, hosts=2), fault)
    assert expected == errors
