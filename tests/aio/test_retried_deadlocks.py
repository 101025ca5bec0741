"""A deadlock whose timeout the program catches fails a test, unless the work is retried and gets through."""

import asyncio
import logging
from contextlib import closing, suppress

import pytest
from simulated import booting, fuzzed, passing, run

from seatrial import CheckFailed, Rejected, client_operation, operation
from seatrial.aio.plan import Call, Fault, Plan

DEADLOCK = "a timeout hides a deadlock"


class Bank:
    def __init__(self, kind=asyncio.Lock, size=2):
        self.locks = [kind() for _ in range(size)]
        self.is_open = True

    def pair(self, n):
        return self.locks[n], self.locks[(n + 1) % len(self.locks)]

    async def move(self, first, second):
        async with first:
            if self.is_open:
                await asyncio.sleep(0.1)
                async with second:
                    pass

    async def with_wait_for(self, n):
        with suppress(TimeoutError):
            await asyncio.wait_for(self.move(*self.pair(n)), 1)
            return True

    async def with_timeout(self, n):
        try:
            async with asyncio.timeout(1):
                await self.move(*self.pair(n))
        except TimeoutError:
            logging.getLogger().warning("timed out")
            return False
        return True

    async def with_timed_acquire(self, n):
        first, second = self.pair(n)
        async with first:
            if not self.is_open:
                return True
            await asyncio.sleep(0.1)
            try:
                await asyncio.wait_for(second.acquire(), 1)
            except TimeoutError:
                return None
            second.release()
            return True


ATTEMPTS = [Bank.with_wait_for, Bank.with_timeout, Bank.with_timed_acquire]


async def once(attempt, bank, n):
    return await attempt(bank, n)


async def reject(attempt, bank, n):
    if not await attempt(bank, n):
        raise Rejected


async def in_the_background(attempt, bank, n):
    bank.task = asyncio.create_task(attempt(bank, n))


async def read_afterwards(attempt, bank, n):
    await attempt(bank, n)
    for lock in bank.locks:
        async with lock:
            pass


async def all_in_one_operation(attempt, bank, n):
    if n == 0:
        await asyncio.gather(*(attempt(bank, index) for index in range(len(bank.locks))))


async def give_up(attempt, bank, n):
    for _ in range(3):
        await asyncio.sleep(2 - asyncio.get_running_loop().time() % 2)  # so they collide again
        await attempt(bank, n)


async def retry(attempt, bank, n, pause=0.5):
    while not await attempt(bank, n):  # noqa: ASYNC110
        await asyncio.sleep(pause * (n + 1))


async def retry_after_the_run(attempt, bank, n):
    await retry(attempt, bank, n, pause=20)


async def retry_in_the_background(attempt, bank, n):
    bank.task = asyncio.create_task(retry_after_the_run(attempt, bank, n))


async def retry_in_order(attempt, bank, n):
    if not await attempt(bank, n):
        first, second = sorted(bank.pair(n), key=bank.locks.index)
        async with first, second:
            pass


async def retry_with_less_to_do(attempt, bank, n):
    for _ in range(2):
        await attempt(bank, n)
        bank.is_open = False


def transfers(policy, attempt=Bank.with_timeout, kind=asyncio.Lock, size=2, **settings):
    async def boot(self, host):
        return Bank(kind, size)

    @operation(n=range(size))
    async def transfer(self, host, n):
        await policy(attempt, host.app, n)

    return booting(boot, hosts=1, transfer=transfer, **settings)


def crossing(size=2):
    return [Call(1 + n / 100, "transfer", "n1", {"n": str(n)}) for n in range(size)]


@pytest.mark.slow
@pytest.mark.parametrize("attempt", ATTEMPTS)
@pytest.mark.parametrize(
    "policy", [once, reject, in_the_background, read_afterwards, all_in_one_operation, give_up]
)
def test_a_deadlock_that_is_not_retried_fails(policy, attempt):
    failure = run(transfers(policy, attempt), *crossing()).failure
    assert DEADLOCK == failure.title
    assert "does not retry" in failure.message


@pytest.mark.slow
@pytest.mark.parametrize("attempt", ATTEMPTS)
@pytest.mark.parametrize(
    "policy", [retry, retry_after_the_run, retry_in_the_background, retry_in_order, retry_with_less_to_do]
)
def test_a_retry_that_gets_through_passes(policy, attempt):
    assert {} == passing(transfers(policy, attempt), *crossing()).warnings


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "size"), [(asyncio.Lock, 3), (asyncio.Semaphore, 2)])
def test_other_cycles_need_a_retry_too(kind, size):
    assert DEADLOCK == run(transfers(once, kind=kind, size=size), *crossing(size)).failure.title
    passing(transfers(retry, kind=kind, size=size), *crossing(size))


def test_another_operation_is_no_retry():
    assert DEADLOCK == run(transfers(once), *crossing(), Call(4, "transfer", "n1", {"n": "0"})).failure.title


def test_a_timeout_without_a_cycle_needs_no_retry():
    passing(transfers(once), *crossing()[:1] * 12)


def test_may_hang_allows_giving_up():
    passing(transfers(once, may_hang=["transfer"]), *crossing())


def test_a_crash_may_prevent_the_retry():
    passing(transfers(retry_after_the_run), *crossing(), Fault(3, "crash", ("n1",), 1))


@pytest.mark.slow
@pytest.mark.parametrize(("stagger", "title"), [(0, DEADLOCK), (1, None)])
def test_a_periodic_task_must_get_through_some_time(stagger, title):
    async def repeat(bank, n):
        while True:
            await bank.with_timeout(n)
            await asyncio.sleep(0.5 + n * stagger)

    async def boot(self, host):
        bank = Bank()
        return [asyncio.create_task(repeat(bank, n)) for n in range(2)]

    failure = run(booting(boot, hosts=1)).failure
    assert title == (failure and failure.title)


def served(*, client_retries):
    async def boot(self, host):
        bank = Bank()

        async def serve(reader, writer):
            with closing(writer):
                writer.write(b"1" if await bank.with_timeout(int(await reader.readexactly(1))) else b"0")

        return await asyncio.start_server(serve, host.address, 80)

    async def ask(host, n):
        reader, writer = await asyncio.open_connection(host.name, 80)
        with closing(writer):
            writer.write(b"%d" % n)
            return await reader.readexactly(1) == b"1"

    @client_operation(n=[0, 1])
    async def transfer(self, host, n):
        await (retry if client_retries else once)(ask, host, n)

    return booting(boot, hosts=1, transfer=transfer, faults=[])


def test_a_client_may_retry_for_a_server():
    passing(served(client_retries=True), *crossing())


@pytest.mark.slow
def test_a_later_request_does_not_hide_a_deadlock_in_a_server(monkeypatch, tmp_path):
    steps = [*crossing(), Call(4, "transfer", "n1", {"n": "0"})]
    test = served(client_retries=False)
    passing(test, *steps)
    monkeypatch.setattr("seatrial.aio.fuzz.draw_plan", lambda *_: Plan(1).with_steps(steps))
    with pytest.raises(CheckFailed, match="timeout hides a deadlock"):
        fuzzed(test, 1, traces=tmp_path)


@pytest.mark.parametrize(("waits", "title"), [(True, None), (False, DEADLOCK)])
def test_a_worker_retries_only_for_an_operation_that_waits_for_it(waits, title):
    async def boot(self, host):
        bank = Bank()
        bank.queue = asyncio.Queue()

        async def work():
            while await bank.queue.get():
                await bank.move(*bank.locks)
                bank.queue.task_done()

        bank.worker = asyncio.create_task(work())
        return bank

    @operation(n=range(2))
    async def transfer(self, host, n):
        if not await host.app.with_timeout(n):
            host.app.queue.put_nowait("transfer")
            if waits:
                await host.app.queue.join()

    failure = run(booting(boot, hosts=1, transfer=transfer), *crossing()).failure
    assert title == (failure and failure.title)
