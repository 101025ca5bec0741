"""A background task that dies for good fails a run, and so does a logged programming error."""

import asyncio
import logging
import traceback
from contextlib import suppress

import pytest
from hypothesis.stateful import invariant
from simulated import booting, fuzzed, passing, run, texts

from seatrial import CheckFailed, ModelWarning, after_recovery, operation
from seatrial.aio.plan import Call, Fault

pytestmark = pytest.mark.slow

LOG = logging.getLogger(__name__)

CRASH = Fault(0.5, "crash", ("n2",), 1)


async def beat(host, port=80):
    await asyncio.sleep(1)
    _, writer = await asyncio.open_connection(host.peers[0].name, port)
    writer.write(b"\0\1\2alive\n")
    writer.close()


async def serve(reader, writer):
    while True:
        await reader.readuntil()


@operation
async def status(self, host):
    pass


def program(start, **settings):
    """Return a test whose hosts keep what ``start(host)`` returns. A coroutine becomes a task."""

    async def boot(self, host):
        await asyncio.start_server(serve, host.address, 80)
        started = start(host)
        return asyncio.create_task(started) if asyncio.iscoroutine(started) else started

    return booting(boot, **{"hosts": 2, "seconds": 3, "status": status, **settings})


async def heartbeat(host):
    while True:
        await beat(host)


async def with_a_flag(host):
    while host.peers:
        await beat(host)


async def with_the_handler_outside(host):
    try:
        while True:
            await beat(host)
    except OSError:
        LOG.exception("heartbeat failed")


async def gathering(host):
    await asyncio.gather(heartbeat(host), asyncio.sleep(1000))


async def in_a_group(host):
    async with asyncio.TaskGroup() as group:
        group.create_task(heartbeat(host))


async def with_a_break(host):
    while True:
        try:
            await beat(host)
        except OSError:
            LOG.exception("heartbeat failed")
            break


async def until_stopped(host):
    while True:
        await beat(host)
        with suppress(TimeoutError):
            await asyncio.wait_for(asyncio.Event().wait(), 0.1)
            return


async def staggered(host):
    tasks = [asyncio.create_task(heartbeat(host))]
    await asyncio.sleep(0.01)
    return [*tasks, asyncio.create_task(heartbeat(host.peers[0]))]


async def wrapped(host):
    async def guarded(coroutine):
        await coroutine

    tasks = [asyncio.create_task(guarded(heartbeat(host)))]
    await asyncio.sleep(3)
    return [*tasks, asyncio.create_task(guarded(asyncio.sleep(0)))]


async def rescheduled(host):
    await beat(host)
    host.app = asyncio.create_task(rescheduled(host))


def swallowed(host):
    return asyncio.gather(heartbeat(host), return_exceptions=True)


def forgotten(host):
    asyncio.create_task(heartbeat(host))  # noqa: RUF006


def logged_by_a_callback(host):
    task = asyncio.create_task(heartbeat(host))
    task.add_done_callback(lambda done: LOG.error("failed: %s", done.exception()))


def logged_later(host):
    asyncio.get_running_loop().call_later(0.2, logged_by_a_callback, host)


def from_a_timer(host):
    asyncio.get_running_loop().call_later(0.2, forgotten, host)


@pytest.mark.parametrize(
    "start",
    [
        heartbeat,
        with_a_flag,
        with_the_handler_outside,
        gathering,
        in_a_group,
        with_a_break,
        until_stopped,
        staggered,
        wrapped,
        rescheduled,
        swallowed,
        forgotten,
        logged_by_a_callback,
        from_a_timer,
        logged_later,
    ],
)
def test_a_task_that_dies_for_good_fails(start):
    failure = run(program(start), CRASH).failure
    assert failure.title.startswith("the background task")
    assert ("n1", True) == (failure.host, "ConnectionRefusedError" in failure.message)
    passing(program(start))


@pytest.mark.parametrize("start", [heartbeat, with_a_flag, with_the_handler_outside])
def test_tolerates_does_not_hide_the_death_of_a_main_loop(start):
    for error in (ConnectionRefusedError, ConnectionError):
        failure = run(program(start, tolerates=[error]), CRASH).failure
        assert "dies" in failure.title
        assert "return without logging it" in failure.message


def test_the_default_faults_find_a_dead_task(tmp_path):
    with pytest.raises(CheckFailed, match="The background task heartbeat dies"):
        fuzzed(program(heartbeat), 100, traces=tmp_path)


async def catching(host):
    while True:
        try:
            await beat(host)
        except OSError:
            LOG.exception("heartbeat failed")


async def supervised(host):
    while True:
        await asyncio.wait([asyncio.create_task(heartbeat(host))])
        await asyncio.sleep(30)


async def a_task_for_each_beat(host):
    while True:
        asyncio.create_task(beat(host))  # noqa: RUF006
        await asyncio.sleep(1)


async def reconnecting(host):
    async def again():
        await asyncio.sleep(1)
        await reconnecting(host)

    try:
        await heartbeat(host)
    except OSError:
        LOG.exception("heartbeat failed")
        host.app = asyncio.create_task(again())


async def a_few_times(host):
    sent = 0
    while sent < 3:
        await beat(host)
        sent += 1


async def until_it_succeeds(host):
    while True:
        with suppress(TimeoutError):
            return await beat(host)


async def awaited_and_handled(host):
    task = asyncio.create_task(heartbeat(host))
    with suppress(OSError):
        await task
    await asyncio.Future()


@pytest.mark.parametrize(
    "start",
    [
        beat,
        catching,
        supervised,
        reconnecting,
        a_task_for_each_beat,
        a_few_times,
        until_it_succeeds,
        awaited_and_handled,
    ],
)
def test_other_tasks_may_end_with_a_network_error(start):
    assert {} == passing(program(start), CRASH).warnings


def fallback_warning(test):
    (warning,) = passing(test, CRASH).warnings.values()
    assert "is taken for its fallback" in warning
    return warning


async def handing_over(host, start):
    try:
        await heartbeat(host)
    except OSError:
        LOG.warning("falling back")
        await asyncio.sleep(0.1)
        start()


async def handing_over_in_the_loop(host, start):
    while True:
        try:
            await beat(host)
        except OSError:
            start()
            LOG.warning("falling back")
            return


async def handing_over_and_raising(host, start):
    try:
        await heartbeat(host)
    except OSError:
        start()
        raise


async def handing_over_by_a_timer(host, start):
    await handing_over(host, lambda: asyncio.get_running_loop().call_later(20, start))


async def catching_in_a_subtask(host):
    await asyncio.gather(catching(host))


@pytest.mark.parametrize(
    "first", [handing_over, handing_over_in_the_loop, handing_over_and_raising, handing_over_by_a_timer]
)
def test_a_task_may_hand_over_to_another_loop(first):
    def followed_by(second):
        return program(lambda host: first(host, lambda: asyncio.create_task(second(host))))

    assert "The task catching is" in fallback_warning(followed_by(catching))
    assert "The task catching is" in fallback_warning(followed_by(catching_in_a_subtask))
    assert "dies" in run(followed_by(lambda host: asyncio.sleep(30)), CRASH).failure.title
    assert "dies" in run(followed_by(heartbeat), Fault(0.5, "crash", ("n2",), 30)).failure.title


async def by_a_callback(host, second):
    host.app = asyncio.create_task(heartbeat(host))
    host.app.add_done_callback(lambda task: task.exception() and asyncio.create_task(second(host)))


async def after_a_group(host, second):
    try:
        async with asyncio.TaskGroup() as group:
            host.app = group.create_task(heartbeat(host))
    except* OSError:
        LOG.warning("falling back")
    await second(host)


@pytest.mark.parametrize("start", [by_a_callback, after_a_group])
def test_other_code_may_start_the_fallback(start):
    assert "heartbeat dies or hands over" in fallback_warning(program(lambda host: start(host, catching)))
    assert "dies" in run(program(lambda host: start(host, lambda _: asyncio.sleep(30))), CRASH).failure.title


async def by_the_task(host, second):
    await handing_over(host, lambda: asyncio.create_task(second(host)))


@pytest.mark.parametrize(
    ("start", "dead", "fallback"),
    [
        (by_the_task, "by_the_task", "report"),
        (by_a_callback, "heartbeat", "report"),
        (after_a_group, "heartbeat", "after_a_group"),
    ],
)
def test_an_unrelated_loop_does_not_hide_a_death(start, dead, fallback):
    async def report(host):
        while True:
            LOG.info("still up")
            await asyncio.sleep(5)

    warning = fallback_warning(program(lambda host: start(host, report)))
    assert warning.startswith(f"the background task {dead} dies")
    assert "ConnectionRefusedError" in warning
    assert f"The task {fallback} is taken for its fallback, and waits in report" in warning


async def flushing(host, seconds=1):
    pending = ["a", "b"]
    while pending:
        await asyncio.create_task(asyncio.sleep(seconds, pending.pop()))


async def alerting(host):
    writer = None
    while writer is None:
        try:
            _, writer = await asyncio.open_connection(host.peers[0].name, 80)
        except OSError:
            LOG.warning("cannot send the alert")
            await asyncio.sleep(1)
    writer.close()


@pytest.mark.parametrize("clean_up", [flushing, alerting])
def test_a_loop_in_the_cleanup_does_not_hide_a_death(clean_up):
    async def start(host):
        try:
            await heartbeat(host)
        except OSError:
            LOG.exception("heartbeat failed")
            await clean_up(host)

    assert "start dies" in run(program(start), CRASH).failure.title


def test_a_loop_that_ends_later_is_no_fallback():
    test = program(lambda host: by_the_task(host, lambda _: flushing(host, 20)))
    assert "by_the_task dies" in run(test, CRASH).failure.title


def test_a_loop_that_leads_to_a_restart_gets_no_warning():
    async def recover(host):
        await flushing(host, 20)
        await heartbeat(host)

    assert {} == passing(program(lambda host: by_the_task(host, recover)), CRASH).warnings


def test_a_loop_that_sleeps_is_a_fallback_only_if_its_condition_works():
    async def idle(host):
        while host.peers:  # noqa: ASYNC110
            await asyncio.sleep(5)

    async def poll(host):
        while not await beat(host):  # noqa: ASYNC110
            await asyncio.sleep(5)

    assert "dies" in run(program(lambda host: by_the_task(host, idle)), CRASH).failure.title
    assert "The task poll is" in fallback_warning(program(lambda host: by_the_task(host, poll)))


async def locking_each_beat(host, lock):
    while True:
        async with lock:
            await beat(host)


async def locking_at_first(host, lock):
    async with lock:
        await asyncio.sleep(0.2)
    await heartbeat(host)


@pytest.mark.parametrize("first", [locking_each_beat, locking_at_first])
def test_the_next_holder_of_a_mutex_is_no_fallback(first):
    async def start(host):
        lock = asyncio.Lock()
        host.app = asyncio.create_task(first(host, lock))
        await asyncio.sleep(0.1)
        while True:
            async with lock:
                await asyncio.sleep(60)

    assert "dies" in run(program(start), CRASH).failure.title


def test_a_loop_that_only_sleeps_is_no_fallback():
    async def idle(host):
        while True:  # noqa: ASYNC110
            await asyncio.sleep(3600)

    assert "dies" in run(program(lambda host: after_a_group(host, idle)), CRASH).failure.title


@pytest.mark.quick
def test_a_fallback_that_dies_is_blamed():
    def start(host):
        return handing_over_and_raising(host, lambda: asyncio.create_task(heartbeat(host)))

    result = run(program(start), Fault(0.5, "crash", ("n2",), 3))
    assert "the background task heartbeat dies" == result.failure.title


def test_a_task_from_before_the_exception_is_no_fallback():
    async def with_a_helper(host):
        host.app = asyncio.create_task(catching(host))
        await with_the_handler_outside(host)

    assert "with_a_helper dies" in run(program(with_a_helper), CRASH).failure.title


def test_the_next_operation_may_restart_a_task():
    @operation
    async def restart(self, host):
        if host.app.done():
            host.app = asyncio.create_task(heartbeat(host))

    assert 0 < passing(program(heartbeat, restart=restart), CRASH).counts["", "tolerated"]


@pytest.mark.parametrize("steps_down", [False, True])
def test_a_later_task_fails_if_the_condition_of_its_loop_still_holds(steps_down):
    async def lead(host):
        state = {"is_leader": True}
        asyncio.get_running_loop().call_later(2, state.update, {"is_leader": not steps_down})
        while state["is_leader"]:
            await beat(host)
            await asyncio.sleep(0.1)

    @operation
    async def elect(self, host):
        host.app = host.app or asyncio.create_task(lead(host))

    result = run(program(lambda host: None, elect=elect), Call(0.1, "elect", "n1", {}), CRASH)
    titles = [*result.warnings] if steps_down else [result.failure.title]
    assert ["the background task lead dies"] == titles


class CorruptError(Exception):
    pass


@pytest.mark.parametrize("error", [ConnectionResetError, TimeoutError, CorruptError, RuntimeError])
def test_a_task_that_logs_its_death_fails_unless_it_has_stopped_or_the_error_is_tolerated(error):
    async def sweep(*, stops):
        stopped = asyncio.Event()
        try:
            while not stopped.is_set():
                await asyncio.sleep(1)
                raise error  # noqa: TRY301
        except Exception:
            LOG.exception("the sweeper failed")
            if stops:
                stopped.set()

    failure = run(program(lambda host: sweep(stops=False))).failure
    assert "the background task sweep dies" == failure.title
    assert f"add {error.__name__} to tolerates" in failure.message
    passing(program(lambda host: sweep(stops=True)))
    passing(program(lambda host: sweep(stops=False), tolerates=[error]))


def logging_with(report, error=AttributeError, **settings):
    details = {"name": "typo"} if error is AttributeError else {}  # as after a failed lookup

    async def loop(host):
        while True:
            try:
                await beat(host)
                raise error("typo", **details)  # noqa: TRY301
            except Exception as caught:  # noqa: BLE001
                report(caught)

    return program(loop, **settings)


@pytest.mark.parametrize(
    "report",
    [LOG.exception, LOG.debug, print, traceback.print_exception, lambda error: LOG.warning("failed")],
)
def test_a_logged_programming_error_fails(report):
    failure = run(logging_with(report)).failure
    assert "the program logs AttributeError" == failure.title
    assert "AttributeError to tolerates" in failure.message


def test_another_logged_exception_is_a_warning():
    with pytest.warns(ModelWarning, match=r"logs CorruptError: typo, raised at .*test_background_tasks.py:"):
        summary = fuzzed(logging_with(LOG.exception, CorruptError), 2)
    assert "1 warning, such as a logged CorruptError" in summary


def test_expected_exceptions_may_be_logged():
    assert {} == passing(logging_with(LOG.info, KeyError)).warnings
    assert {} == passing(logging_with(LOG.exception, KeyError, tolerates=[KeyError])).warnings


def test_a_connection_that_is_always_refused_is_a_warning():
    async def to_the_wrong_port(host):
        while True:
            try:
                await beat(host, 81)
            except OSError as error:
                LOG.warning("no answer: %s", error)

    (warning,) = passing(program(to_the_wrong_port)).warnings.values()
    assert "again and again in a run without faults" in warning


@pytest.mark.parametrize("mark", [after_recovery, invariant()])
def test_a_test_with_only_checks_is_not_vacuous(mark):
    check = mark(lambda self: all(not host.app.done() for host in self.live))
    assert "faults that are off: power" in fuzzed(program(catching, status=None, runs=check), 2)


@pytest.mark.parametrize(
    ("decode", "text"),
    [
        (lambda self, data: {"kind": data[1]}, "{'kind': 1}"),
        (lambda self, data: object(), "<object object at 0x…>"),
        (lambda self, data: None, r"(9 bytes) \x00\x01\x02alive\n"),
        (lambda self, data: {}[1], r"undecoded: (9 bytes) \x00\x01\x02alive\n (KeyError: 1)"),
    ],
)
def test_a_test_decodes_its_messages(decode, text):
    assert [text, text] == texts(passing(program(beat, describe_message=decode)), "message")
