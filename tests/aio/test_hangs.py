"""An operation that can never finish fails a run. One that only waits does not."""

import asyncio
import re
from collections import defaultdict
from contextlib import asynccontextmanager, closing, suppress
from math import inf

import pytest
from hypothesis import strategies as st
from simulated import booting, fuzzed, passing, run

from seatrial import CheckFailed, FuzzAsyncio, WrongUsage, after_recovery, client_operation, operation
from seatrial.aio.plan import Call, Fault

pytestmark = pytest.mark.slow


class Transfers(FuzzAsyncio):
    hosts = 1
    faults = ()

    async def boot(self, host):
        return [asyncio.Lock(), asyncio.Lock()]

    @operation(source=[0, 1])
    async def transfer(self, host, source):
        async with host.app[source]:
            await asyncio.sleep(0.01)
            async with host.app[1 - source]:
                pass


CROSSING = Call(1, "transfer", "n1", {"source": "0"}), Call(1.001, "transfer", "n1", {"source": "1"})


def test_a_deadlock_fails_and_shows_where_each_task_waits(tmp_path):
    with pytest.raises(CheckFailed, match="The operation transfer never finishes") as failed:
        fuzzed(Transfers, 100, traces=tmp_path)
    assert "0 faults and 2 operations" in str(failed.value)
    assert failed.match(r"n1: 2 tasks in transfer, test_hangs.py:\d+: async with host.app\[1 - source\]:")


@pytest.mark.quick
def test_a_heartbeat_does_not_hide_a_deadlock():
    class Busy(Transfers):
        async def boot(self, host):
            host.app = await super().boot(host)
            while True:  # noqa: ASYNC110
                await asyncio.sleep(0.1)

    assert "the operation transfer never finishes" == run(Busy, *CROSSING).failure.title


def test_a_check_that_hangs_shows_where_the_tasks_wait():
    class Checked(Transfers):
        @after_recovery
        async def works(self, host):
            await self.transfer(host, 0)

    assert "n1: 2 tasks in transfer" in run(Checked, *CROSSING).failure.message


def test_may_hang_names_operations():
    assert (
        2 == passing(type("T", (Transfers,), {"may_hang": ["transfer"]}), *CROSSING).counts["", "unfinished"]
    )
    with pytest.raises(WrongUsage, match="did you mean"):
        run(type("T", (Transfers,), {"may_hang": ["transfers"]}))


async def ask(name, line):
    reader, writer = await asyncio.open_connection(name, 80)
    with closing(writer):
        writer.write(line)
        return await reader.readuntil()


class Forwarding(FuzzAsyncio):
    """Each server holds its lock while it asks the other."""

    hosts = 2
    patience = None

    async def boot(self, host):
        lock = asyncio.Lock()

        async def serve(reader, writer):
            line = await reader.readuntil()
            async with lock:
                await asyncio.sleep(0.1)
                if line == b"write\n":
                    await ask(host.peers[0].name, b"copy\n")
            writer.write(b"ok\n")

        return await asyncio.start_server(serve, host.address, 80)

    @client_operation
    async def write(self, host):
        async with asyncio.timeout(self.patience):
            await ask(host.name, b"write\n")


WRITES = Call(1, "write", "n1", {}), Call(1, "write", "n2", {})


@pytest.mark.parametrize(
    ("patience", "title"),
    [(None, "the operation write never finishes"), (1, "a task waits forever for a lock")],
)
def test_a_deadlock_between_servers_fails_even_if_clients_time_out(patience, title):
    failure = run(type("T", (Forwarding,), {"patience": patience}), *WRITES).failure
    assert title == failure.title
    assert 2 == failure.message.count("async with lock:")


def test_a_client_may_wait_for_a_reply_that_a_reboot_has_lost():
    result = passing(Forwarding, WRITES[0], Fault(1.05, "reboot", ("n1",), 0.5))
    assert 1 == result.counts["", "unfinished"]


@pytest.mark.parametrize("fault", [Fault(1.05, "reset", ("n1",)), Fault(1.05, "crash", ("n1",), 0.5)])
def test_a_request_must_end_when_its_connection_breaks(fault):
    class Forgetful(Forwarding):
        @client_operation
        async def write(self, host):
            reply = asyncio.Future()
            with suppress(ConnectionError, asyncio.IncompleteReadError):
                reply.set_result(await ask(host.name, b"copy\n"))
            await reply

    assert "await reply" in run(Forgetful, WRITES[0], fault).failure.traceback


def test_a_client_may_wait_for_a_lost_datagram():
    class Signal(FuzzAsyncio):
        hosts = 2

        async def boot(self, host):
            received = asyncio.Event()
            loop = asyncio.get_running_loop()
            transport, _ = await loop.create_datagram_endpoint(asyncio.DatagramProtocol, (host.address, 53))
            return transport, received

        @operation
        async def write(self, host):
            host.app[0].sendto(b"?", (host.peers[0].address, 53))
            await host.app[1].wait()

    assert 1 == passing(Signal, Fault(0.5, "cut", ("n1", "n2"), 1), WRITES[0]).counts["", "unfinished"]
    assert "never finishes" in run(Signal, WRITES[0]).failure.title


@pytest.mark.parametrize("keys", [range(1000), st.text()], ids=["list", "strategy"])
def test_an_operation_may_wait_for_another(keys):
    class Queues(FuzzAsyncio):
        hosts = 1
        faults = ()
        never = ("put",)

        async def boot(self, host):
            return defaultdict(asyncio.Queue)

        @operation(key=keys)
        async def get(self, host, key):
            return await host.app[key].get()

        @operation(key=keys)
        async def put(self, host, key, value):
            host.app[key].put_nowait(value)

    gets = [Call(1, "get", "n1", {"key": str(key)}) for key in (500, 500, 501, 502, 503, 504, 505, 506)]
    result = passing(Queues, Call(0.5, "put", "n1", {"key": "3", "value": "1"}), *gets)
    assert (8, 1) == (result.counts["", "unfinished"], result.counts["put", "started"])


@pytest.mark.parametrize("pauses", [[30], [7200], [1] * 40])
def test_an_operation_may_be_slow(pauses):
    class Slow(Transfers):
        @operation
        async def write(self, host):
            for seconds in pauses:
                await asyncio.sleep(seconds)

    assert 1 == passing(Slow, WRITES[0]).counts["", "unfinished"]


def test_an_operation_must_not_poll_forever():
    class Polling(Transfers):
        @operation
        async def write(self, host):
            while host.app:  # noqa: ASYNC110
                await asyncio.sleep(1)

    assert "the operation write never finishes" == run(Polling, WRITES[0]).failure.title


def test_an_operation_may_wait_for_a_batch():
    class Batches(Transfers):
        transfer = None

        async def boot(self, host):
            return asyncio.Barrier(20)

        @operation
        async def write(self, host):
            await host.app.wait()

    assert 1 == passing(Batches, WRITES[0]).counts["", "unfinished"]


@pytest.mark.parametrize("kind", [asyncio.Lock, asyncio.Semaphore])
def test_a_leaked_lock_is_found_behind_a_context_manager(kind):
    @asynccontextmanager
    async def leaking(lock):
        await lock.acquire()
        yield

    async def work(lock):
        async with leaking(lock):
            pass

    class Leak(Transfers):
        transfer = None

        async def boot(self, host):
            return kind()

        @operation
        async def write(self, host):
            await asyncio.wait([asyncio.create_task(work(host.app))], timeout=1)

    assert "await lock.acquire()" in run(Leak, WRITES[0], WRITES[0]).failure.message


def test_workers_may_take_turns_at_a_lock_but_not_take_it_twice():
    async def work(lock, wait):
        while True:
            async with lock:
                await wait(lock)

    def pool(wait):
        async def boot(self, host):
            lock = asyncio.Lock()
            return [asyncio.create_task(work(lock, wait)) for _ in range(3)]

        return booting(boot, hosts=1)

    assert {} == passing(pool(lambda lock: asyncio.Future())).warnings
    assert "a task waits forever for a lock" == run(pool(lambda lock: work(lock, None))).failure.title


def test_background_tasks_must_not_acquire_locks_in_opposite_orders():
    async def work(first, second):
        await first.acquire()
        await asyncio.sleep(0.1)
        await second.acquire()

    async def boot(self, host):
        locks = asyncio.Lock(), asyncio.Lock()
        return [asyncio.create_task(work(*order)) for order in (locks, reversed(locks))]

    assert "a task waits forever for a lock" == run(booting(boot, hosts=1)).failure.title


LOSS = Fault(2, "reboot", ("n2",), 0.5)


def writing(function, kind=asyncio.Lock, **settings):
    """Return a test whose operation calls a function with the lock of its host."""

    async def boot(self, host):
        return kind()

    @operation
    async def write(self, host):
        await function(host.app)

    return booting(boot, hosts=2, write=write, **settings)


async def join(task):
    await task


async def join_in_a_group(task):
    async with asyncio.TaskGroup() as group:
        group.create_task(join(task))


async def relock(lock):
    await lock.acquire()
    try:
        await relock(lock)
    finally:
        lock.release()


async def lock_in_a_subtask(lock):
    async with lock:
        await asyncio.create_task(lock_in_a_subtask(lock))


class Pool:
    def __iter__(self):
        yield asyncio.current_task()


JOINS = {
    "iterable": lambda task: asyncio.wait(Pool()),
    "task": lambda task: asyncio.create_task(join(task)),
    "shield": asyncio.shield,
    "gather": lambda task: asyncio.gather(join(task), asyncio.sleep(0)),
    "wait": lambda task: asyncio.wait([task, asyncio.Future()]),
    "group": join_in_a_group,
}


@pytest.mark.parametrize("name", JOINS)
def test_a_cycle_of_tasks_fails_after_a_lost_message(name):
    test = writing(lambda lock: JOINS[name](asyncio.current_task()))
    assert "tasks wait for each other in a cycle" == run(test, WRITES[0], LOSS).failure.title


@pytest.mark.parametrize("kind", [asyncio.Lock, asyncio.Condition, lambda: asyncio.BoundedSemaphore(2)])
@pytest.mark.parametrize("function", [relock, lock_in_a_subtask])
def test_a_cycle_through_a_lock_fails_after_a_lost_message(function, kind):
    assert "a task waits forever for a lock" == run(writing(function, kind), WRITES[0], LOSS).failure.title


def test_an_earlier_loss_does_not_excuse_a_deadlock_between_servers():
    result = run(type("T", (Forwarding,), {"patience": 1}), Fault(0.1, "reboot", ("n2",), 0.1), *WRITES)
    assert "a task waits forever for a lock" == result.failure.title


async def hold_until_a_reply(lock):
    async with lock:
        await asyncio.Future()


async def send_within_a_window(window):
    for _ in range(2):
        await window.acquire()  # a reply would release it


async def race_with_a_reply(lock):
    await asyncio.wait([asyncio.current_task(), asyncio.Future()], return_when=asyncio.FIRST_COMPLETED)


@pytest.mark.parametrize("function", [hold_until_a_reply, send_within_a_window, race_with_a_reply])
def test_a_wait_that_a_lost_reply_would_end_is_no_cycle(function):
    assert {} == passing(writing(function, asyncio.Semaphore), WRITES[0], WRITES[0], LOSS).warnings


@pytest.mark.parametrize("kind", [asyncio.Lock, asyncio.Semaphore])
def test_a_standby_gets_a_warning(kind):
    class Standby(writing(None, kind)):
        @operation
        async def write(self, host):
            await host.app.acquire()

    (warning,) = passing(Standby, WRITES[0], WRITES[0]).warnings.values()
    assert "may_hang = ['write']" in warning


async def leak_by_returning(lock):
    await lock.acquire()
    if hasattr(lock, "was_used"):
        lock.release()
    lock.was_used = True


async def leak_by_raising(lock):
    await lock.acquire()
    raise ConnectionError


async def leak_by_forgetting(lock):
    await lock.acquire()
    await asyncio.sleep(0.1)


@pytest.mark.parametrize("function", [leak_by_forgetting, leak_by_returning, leak_by_raising])
def test_an_operation_behind_a_leak_is_no_standby(function):
    assert "the operation write never finishes" == run(writing(function), WRITES[0], WRITES[0]).failure.title


def test_background_tasks_behind_several_leaked_locks_are_no_standbys():
    async def boot(self, host):
        locks = [asyncio.Lock(), asyncio.Lock()]
        for lock in locks:
            await lock.acquire()
        return [asyncio.create_task(hold_until_a_reply(lock)) for lock in locks]

    assert "a task waits forever for a lock" == run(booting(boot, hosts=1)).failure.title


def test_a_task_from_boot_that_waits_for_its_own_lock_is_no_standby():
    async def take(lock):
        await lock.acquire()

    async def take_twice(lock):
        await take(lock)
        await take(lock)

    async def boot(self, host):
        return asyncio.create_task(take_twice(asyncio.Lock()))

    assert "a task waits forever for a lock" == run(booting(boot, hosts=1)).failure.title


async def campaign(lock):
    await lock.acquire()
    lock.has_leader = True
    return "elected"


async def lead(lock):
    async with lock:
        while True:  # noqa: ASYNC110
            await asyncio.sleep(100)


@pytest.mark.parametrize(("function", "never"), [(campaign, []), (lead, ["write"])])
def test_a_standby_in_the_program_gets_a_warning(function, never):
    assert 1 == len(passing(writing(function, never=never), WRITES[0], WRITES[0]).warnings)


@pytest.mark.parametrize("leaks", [False, True])
def test_a_leak_behind_a_timeout_fails(leaks):
    async def request(semaphore):
        await asyncio.wait_for(semaphore.acquire(), 0.15)
        await asyncio.sleep(0.1)
        if not (leaks and hasattr(semaphore, "was_used")):
            semaphore.release()
        semaphore.was_used = True

    failure = run(writing(request, asyncio.Semaphore), *[WRITES[0]] * 3, LOSS).failure
    assert ("a timeout hides a leaked lock" if leaks else None) == (failure and failure.title)


def test_a_consumer_that_times_out_is_no_leak():
    async def produce_and_consume(items):
        items.release()
        await items.acquire()
        await asyncio.wait_for(items.acquire(), 0.1)

    test = writing(produce_and_consume, lambda: asyncio.Semaphore(0), never=["write"])
    assert {} == passing(test, WRITES[0], LOSS).warnings


def test_a_standby_may_record_its_name():
    class Standby(writing(None)):
        @operation
        async def write(self, host):
            await host.app.acquire()
            host.app.leader = host.name
            return host.name

    assert 1 == len(passing(Standby, WRITES[0], WRITES[0]).warnings)


@pytest.mark.parametrize("operation_name", ["write", "read"])
def test_an_operation_that_handles_data_is_no_standby(operation_name):
    class Leak(writing(None)):
        stored = 0

        @operation
        async def write(self, host, value):
            await host.app.acquire()
            self.stored = value

        @operation
        async def read(self, host):
            await host.app.acquire()
            return self.stored

    call = Call(1, operation_name, "n1", {"value": "1"} if operation_name == "write" else {})
    failure = run(Leak, call, call).failure
    assert f"the operation {operation_name} never finishes" == failure.title
    assert f"may_hang = ['{operation_name}']" in failure.message


def test_a_standby_may_return_the_number_of_its_host():
    class Standby(writing(None)):
        @operation
        async def write(self, host):
            await host.app.acquire()
            return host.index

    assert 1 == len(passing(Standby, *WRITES, *WRITES).warnings)


def test_standbys_on_several_hosts_may_overwrite_one_record():
    class Standby(writing(None)):
        @operation
        async def write(self, host):
            await host.app.acquire()
            self.leader = host.name

    assert 1 == len(passing(Standby, *WRITES, *WRITES).warnings)


@pytest.mark.parametrize(
    ("name", "start"),
    [
        ("wait", lambda: asyncio.create_task(asyncio.Event().wait())),
        ("get", lambda: asyncio.ensure_future(asyncio.Queue().get())),
        ("sleep", lambda: asyncio.shield(asyncio.sleep(inf))),
        ("acquire", lambda: asyncio.gather(asyncio.Semaphore(0).acquire())),
        ("wait_for", lambda: asyncio.create_task(asyncio.wait_for(asyncio.Queue().get(), 10**9))),
    ],
)
def test_a_task_without_a_line_of_its_own_is_named_by_its_creation(name, start):
    message = run(writing(lambda _: start()), WRITES[0]).failure.message
    assert re.search(rf"task in asyncio's {name}, created in <lambda>, test_hangs.py:\d+: ", message)


def test_a_leak_names_the_line_that_created_a_bare_acquire():
    async def start_to_acquire(lock):
        await asyncio.wait([asyncio.create_task(lock.acquire())], timeout=1)

    failure = run(writing(start_to_acquire), WRITES[0], WRITES[0]).failure
    assert "created in start_to_acquire, test_hangs.py:" in failure.message.splitlines()[0]
    assert "" == failure.place  # which identifies the failures that are already saved


def test_a_boot_that_hangs_shows_where_it_waits():
    async def boot(self, host):
        await asyncio.Event().wait()

    assert "in boot, test_hangs.py:" in run(booting(boot)).failure.message


def test_a_cycle_through_a_condition_from_before_the_run():
    condition = asyncio.Condition()
    test = writing(lambda _: relock(condition))
    assert "a task waits forever for a lock" == run(test, WRITES[0], LOSS).failure.title


def test_wait_accepts_a_generator_only_if_asyncio_does():
    async def accepts_generator():
        with suppress(TypeError):
            return bool(await asyncio.wait(asyncio.create_task(asyncio.sleep(0)) for _ in range(2)))
        return False

    expected = asyncio.run(accepts_generator())

    async def compare(lock):
        assert expected == await accepts_generator()

    passing(writing(compare), WRITES[0])


def test_a_deadlock_lists_only_the_tasks_in_its_cycle():
    bystander = Call(2, "transfer", "n1", {"source": "0"})
    cycle, _, others = run(Transfers, *CROSSING, bystander).failure.message.partition("It has waited")
    assert cycle.startswith("This is a deadlock")
    assert "host.app[1 - source]" in cycle
    assert "host.app[source]" not in cycle
    assert "host.app[source]" in others
