"""Run the same generated programs on real asyncio over loopback and on a simulated host, and compare.

    python tests/aio/loopback_differential.py FIRST END

It needs only attrs, so that any Python can run it.
"""

import asyncio
import socket
import struct
import sys
from contextlib import suppress
from functools import partial
from random import Random

from seatrial.aio.isolation.sandbox import dispose, isolated_run, sandbox
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.network import Network
from seatrial.aio.kernel.world import World

LOOPBACK = "127.0.0.1"


# Programs for the event loop. They log the number of the iteration in which each thing happens.

SIMPLE = (
    "log",
    "yield",
    "soon",
    "due",
    "set",
    "wait",
    "cancel",
    "put",
    "get",
    "raise",
    "threadsafe",
    "later",
)
NESTED = ("spawn", "gather", "group", "timeout", "wait_for", "shield", "lock", "finally")


def loop_program(random, depth=3):
    kinds = SIMPLE + NESTED * (depth > 0)
    steps = (random.choice(kinds) for _ in range(random.randint(1, 6)))
    return [
        (kind, random.randrange(3), [loop_program(random, depth - 1) for _ in range(2 * (kind in NESTED))])
        for kind in steps
    ]


class LoopInterpreter:
    def __init__(self):
        self.loop = asyncio.get_running_loop()
        self.log, self.timers, self.tasks, self.iteration, self.serial = [], [], [], 0, 0
        self.events, self.queue, self.lock = (
            [asyncio.Event() for _ in range(3)],
            asyncio.Queue(1),
            asyncio.Lock(),
        )
        self.start = self.loop.time()

    def note(self, *what):
        self.log.append((self.iteration, *what))

    async def block(self, program, path):
        try:
            for index, (kind, number, parts) in enumerate(program):
                here = f"{path}.{index}"
                blocks = [partial(self.block, part, f"{here}{'ab'[side]}") for side, part in enumerate(parts)]
                await (self.nested(kind, number, *blocks) if parts else self.simple(kind, number, here))
                self.note(here, kind)
        except BaseException as error:
            self.note(path, type(error).__name__)
            raise

    async def simple(self, kind, number, here):
        self.serial += 1
        offset = number * 1e-2 + self.serial * 1e-6  # no two timers are due at once
        calls = {
            "yield": lambda: asyncio.sleep(0),
            "soon": lambda: self.loop.call_soon(self.note, here, "callback"),
            "threadsafe": lambda: self.loop.call_soon_threadsafe(self.note, here, "callback"),
            "due": lambda: self.loop.call_at(self.start - offset, self.note, here, "timer"),
            "later": lambda: self.timers.append((offset, here)),
            "set": self.events[number].set,
            "wait": self.events[number].wait,
            "cancel": lambda: self.tasks[-1 - number % len(self.tasks)].cancel(),
            "put": partial(self.queue.put, here),
            "get": self.queue.get,
            "raise": lambda: 1 / number,
            "log": lambda: None,
        }
        if asyncio.iscoroutine(result := calls[kind]()):
            await result

    async def nested(self, kind, number, first, second):
        if kind == "spawn":
            self.spawn(first())
        elif kind == "gather":
            await asyncio.gather(self.spawn(first()), self.spawn(second()), return_exceptions=bool(number))
        elif kind == "group":
            async with asyncio.TaskGroup() as group:  # of several tasks, it would cancel them in any order
                self.tasks.append(group.create_task(first()))
                await second()
        elif kind == "timeout":
            with suppress(TimeoutError):
                async with asyncio.timeout(0):
                    await first()
        elif kind == "wait_for":
            await asyncio.wait_for(self.spawn(first()), 1000 * number)
        elif kind == "shield":
            await asyncio.shield(self.spawn(first()))
        elif kind == "lock":
            async with self.lock:
                await first()
        else:
            try:
                await first()
            finally:
                await second()

    def spawn(self, coroutine):
        self.tasks.append(asyncio.create_task(coroutine))
        return self.tasks[-1]


async def run_loop_program(seed, _settle):
    random, state, fired = Random(seed), LoopInterpreter(), []
    state.loop.set_exception_handler(lambda *_: None)
    for name in "xyz":
        state.spawn(state.block(loop_program(random), name))
    while state.iteration < 60 or not all(task.done() for task in state.tasks):
        state.iteration += 1
        for task in state.tasks if state.iteration >= 60 else ():
            task.cancel()
        await asyncio.sleep(0)
    start, done = state.loop.time(), asyncio.Event()
    for index, (offset, name) in enumerate(state.timers):
        timer = state.loop.call_at(start + offset / 10, fired.append, name)
        if index % 3 == 2:
            timer.cancel()
    state.loop.call_at(start + 0.004, done.set)
    await done.wait()
    return [*state.log, fired, [task.cancelled() or type(task.exception()).__name__ for task in state.tasks]]


# Programs for transports. After each step, both worlds wait until nothing more happens.


class Recorder(asyncio.Protocol):
    """Logs its callbacks. Where a stream is cut into pieces is unspecified, so adjacent data is joined."""

    def __init__(self, ends, *, stays_open=False):
        self.log, self.stays_open, self.transport = [], stays_open, None
        ends.append(self)

    def connection_made(self, transport):
        self.transport = transport
        self.log.append(("made", transport.get_extra_info("sockname")[0]))

    def data_received(self, data):
        if self.log and isinstance(self.log[-1], bytes):
            self.log[-1] += data
        else:
            self.log.append(bytes(data))

    def eof_received(self):
        self.log.append("eof")
        return self.stays_open

    def datagram_received(self, data, address):
        self.log.append(("datagram", data, address[0]))

    def error_received(self, error):
        self.log.append(("error", error.errno))

    def connection_lost(self, error):
        self.log.append(("lost", type(error).__name__))


class BufferedRecorder(Recorder, asyncio.BufferedProtocol):
    buffer = None

    def get_buffer(self, _hint):
        self.buffer = bytearray(7)
        return self.buffer

    def buffer_updated(self, size):
        self.data_received(self.buffer[:size])


def reset(transport):
    transport.get_extra_info("socket").setsockopt(
        socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0)
    )
    transport.abort()


TCP_STEPS = {
    **dict.fromkeys(("write", "write again"), lambda transport, data: transport.write(data)),
    "writelines": lambda transport, data: transport.is_closing() or transport.writelines([data, b"|", data]),
    "write and close": lambda transport, data: (transport.write(data), transport.close()),
    "write_eof": lambda transport, _: transport.write_eof(),
    "close": lambda transport, _: transport.close(),
    "abort": lambda transport, _: transport.abort(),
    "reset": lambda transport, _: transport.is_closing() or reset(transport),
    "pause": lambda transport, _: transport.pause_reading(),
    "resume": lambda transport, _: transport.resume_reading(),
}


async def attempt(log, name, function, *arguments):
    try:
        if asyncio.iscoroutine(result := function(*arguments)):
            result = await result
    except (OSError, RuntimeError, ValueError, EOFError, asyncio.LimitOverrunError) as error:
        log.append((name, type(error).__name__, getattr(error, "errno", None)))
        return None
    log.append((name, result if isinstance(result, bytes) else None))
    return result


def take_logs(ends):
    logs = [(end.log[:], end.transport and end.transport.is_closing()) for end in ends]
    for end in ends:
        end.log.clear()
    return logs


async def run_tcp_program(seed, settle):
    random, loop, log, near, far = Random(seed), asyncio.get_running_loop(), [], [], []

    def protocol(ends):
        return partial(random.choice((Recorder, BufferedRecorder)), ends, stays_open=random.random() < 0.6)

    server = await loop.create_server(protocol(far), LOOPBACK, 0)
    port = server.sockets[0].getsockname()[1]
    for index in range(14):
        draw = random.random()
        if not near or draw < 0.1:
            await attempt(log, "connect", loop.create_connection, protocol(near), LOOPBACK, port)
        elif draw < 0.14 and server.is_serving():
            await attempt(log, "bind again", loop.create_server, protocol(far), LOOPBACK, port)
        elif draw < 0.18:
            server.close()
        else:
            name, end = random.choice([*TCP_STEPS]), random.choice(near[-2:] + far[-2:])
            await attempt(log, name, TCP_STEPS[name], end.transport, b"%d;" % index * random.randint(1, 9))
        await settle()
        log.append(take_logs(near + far))
    server.close()
    for end in near + far:
        end.transport.is_closing() or end.transport.abort()
    await settle()
    return log


async def run_udp_program(seed, settle):
    random, loop, log, ends, addresses = Random(seed), asyncio.get_running_loop(), [], [], []
    for index in range(4):
        remote = {"remote_addr": random.choice(addresses)} if index > 1 else {}
        transport, _ = await loop.create_datagram_endpoint(partial(Recorder, ends), (LOOPBACK, 0), **remote)
        addresses.append(transport.get_extra_info("sockname"))
    for index in range(12):
        sender, target, draw = random.randrange(4), random.choice(addresses), random.random()
        transport, data = ends[sender].transport, b"%d" % index * random.choice((1, 1, 1, 0, 500, 70_000))
        if draw < 0.2:
            transport.close()
        elif not transport.is_closing():
            await attempt(
                log, "sendto", transport.sendto, data, None if sender > 1 and draw < 0.9 else target
            )
        await settle()
        log.append(take_logs(ends))
    for end in ends:
        end.transport.close()
    await settle()
    return log


async def run_stream_program(seed, settle):
    random, log, ends, tasks = Random(seed), [], [], {}
    server = await asyncio.start_server(lambda *end: ends.append(end), "localhost", 0, family=socket.AF_INET)
    connection = await asyncio.open_connection(*server.sockets[0].getsockname(), limit=64)
    await settle()
    ends.append(connection)
    logs = [[], []]

    async def write(writer, data):
        writer.write(data)
        await writer.drain()

    for index in range(12):
        side, size = random.randrange(2), random.choice((1, 5, 20))
        (reader, writer), data = ends[side], b"%d" % index * size + random.choice((b"", b"\n"))
        reads = {"read": partial(reader.read, size), "line": reader.readline, "all": reader.read}
        reads["exactly"] = partial(reader.readexactly, size)
        others = {"write": partial(write, writer, data), "eof": writer.write_eof, "close": writer.close}
        name = random.choice([*reads, *others, "write", "write", "write"])
        if name in others:
            await attempt(logs[side], name, others[name])
        elif side not in tasks or tasks[side].done():
            tasks[side] = asyncio.create_task(attempt(logs[side], name, reads[name]))
        await settle()
        log.append([[*entries] for entries in logs])
    server.close()
    for side, (_, writer) in enumerate(ends):
        writer.close()
        await attempt(logs[side], "wait_closed", writer.wait_closed)
        await settle()
    return [*log, logs]


PROGRAMS = {
    "loop": run_loop_program,
    "tcp": run_tcp_program,
    "udp": run_udp_program,
    "streams": run_stream_program,
}


def really(program, seed, patience):
    async def settle():
        for _ in range(4):  # Linux delivers on loopback at once, unless it is very busy
            await asyncio.sleep(patience)
            for _ in range(10):
                await asyncio.sleep(0)

    return asyncio.run(program(seed, settle))


def simulated(directory, program, seed):
    with isolated_run(directory, seed):
        world = World(seed, 100, is_recorded=False)
        loop = HostLoop(Network(world, ["n1"], directory), "n1")
        task = loop.create_task(program(seed, partial(asyncio.sleep, 1)))
        loop.wake()
        world.run_until(1000)
        dispose([loop])
    assert world.refusal is None, world.refusal
    return task.result()


def differences(kind, seeds):
    """Yield the first difference of each program that has one."""
    with sandbox() as directory:
        logs = {seed: simulated(directory, PROGRAMS[kind], seed) for seed in seeds}
    for seed, log in logs.items():
        for patience in (0, 0.002, 0.05):
            if (real := really(PROGRAMS[kind], seed, patience)) == log:
                break
        else:
            index = next(index for index, entry in enumerate(real) if log[index : index + 1] != [entry])
            yield f"{kind} {seed}, entry {index}:\n  real      {real[index]}\n  simulated {log[index]}"


if __name__ == "__main__":
    seeds = range(*map(int, sys.argv[1:]))
    found = [text for kind in PROGRAMS for text in differences(kind, seeds)]
    sys.stdout.write(
        "\n".join([*found, f"{len(PROGRAMS) * len(seeds)} programs, {len(found)} differences\n"])
    )
    sys.exit(bool(found))
