"""What makes a run fail, what makes a test vacuous, and which tests are refused."""

import asyncio
import os
import socket
import sys
from contextlib import suppress

import pytest
from hypothesis import seed, settings
from hypothesis import strategies as st
from hypothesis.database import InMemoryExampleDatabase
from hypothesis.stateful import invariant, precondition, rule
from simulated import booting, passing, run, texts

from seatrial import CheckFailed, FuzzAsyncio, Rejected, WrongUsage, after_recovery, operation
from seatrial.aio.execution.planner import draw_plan
from seatrial.aio.fuzz import define
from seatrial.aio.liveness.watchdog import STALLED
from seatrial.aio.plan import FAULTS, Call, Fault
from seatrial.testing import time_budget

pytestmark = pytest.mark.slow

FEW = settings(max_examples=5, derandomize=True, database=None)


class Register:
    value = None

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class Local(FuzzAsyncio):
    """One host with a register in its memory."""

    hosts, settings, faults = 1, FEW, ()

    async def boot(self, host):
        return Register()

    @operation
    async def write(self, host, value):
        host.app.write(value)

    @operation
    async def read(self, host):
        return host.app.read()


def variant(**members):
    return type("Variant", (Local,), members)


def raising(error):
    async def method(self, host):
        raise error

    return method


def wrapping(error, cause):
    error.__cause__ = cause
    return error


def fuzz(cls):
    cls().test_keeps_its_properties()
    return cls.fuzzed


@pytest.fixture(autouse=True)
def _working_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


WRITE, READ = Call(1, "write", "n1", {"value": "7"}), Call(3, "read", "n1", {})


@pytest.mark.quick
def test_a_lost_write_is_not_linearizable():
    test = variant(specification=Register)
    passing(test, WRITE, READ)
    failure = run(test, WRITE, Fault(2, "crash", ("n1",), 0.5), READ).failure
    assert "the history is not linearizable" == failure.title
    assert (3, True) == (
        round(failure.time),
        failure.message.startswith("No order explains read() → None (#2)."),
    )


@pytest.mark.parametrize(
    ("error", "title"),
    [
        (ConnectionResetError(), None),
        (TimeoutError(), None),
        (asyncio.CancelledError(), None),
        (ExceptionGroup("", [ConnectionError(), LookupError()]), None),
        (wrapping(OSError("no address"), ExceptionGroup("", [ConnectionRefusedError()])), None),
        (wrapping(OSError("no file"), FileNotFoundError()), "the operation write raises OSError"),
        (Rejected(), "the history is not linearizable"),
        (FileNotFoundError(2, "missing"), "the operation write raises FileNotFoundError"),
        (ExceptionGroup("", [ConnectionError(), ValueError()]), "the operation write raises ValueError"),
    ],
    ids=repr,
)
def test_the_exception_of_a_write_that_took_effect(error, title):
    @operation
    async def write(self, host, value):
        host.app.write(value)
        raise error

    failure = run(variant(write=write, specification=Register, tolerates=[LookupError]), WRITE, READ).failure
    assert title == (failure and failure.title)


def test_a_wrapped_network_error_suggests_tolerates():
    test = variant(read=operation(raising(wrapping(RuntimeError(), TimeoutError()))))
    assert run(test, READ).failure.message.endswith("add RuntimeError to tolerates.")
    test = variant(answers=after_recovery(raising(ConnectionResetError())))
    assert "A check tolerates no exception" in run(test).failure.message


def test_operations_that_hang_are_counted_unless_their_host_has_crashed():
    @operation
    async def write(self, host, value):
        await asyncio.Event().wait()

    steps = WRITE, Fault(2, "crash", ("n1",), 0.5), READ, Call(4, "write", "n1", {"value": "8"})
    assert 1 == passing(variant(write=write, may_hang=["write"]), *steps).counts["", "unfinished"]
    assert "still waiting after recovery: " in fuzz(variant(write=write, never=["write"]))


def test_a_base_class_does_not_tolerate_assertions():
    test = variant(read=operation(raising(AssertionError())), tolerates=[Exception])
    assert "the operation read raises AssertionError" == run(test, READ).failure.title


@pytest.mark.quick
def test_an_invariant_sees_a_state_that_lasts_one_iteration():
    @operation
    async def write(self, host, value):
        host.app.write(value)
        await asyncio.sleep(0)
        host.app.write(None)

    @invariant()
    def empty(self):
        return all(host.app.read() is None for host in self.live)

    failure = run(variant(write=write, empty=empty), WRITE).failure
    assert ("the invariant empty is violated", 1) == (failure.title, round(failure.time, 3))


def test_nothing_has_an_effect_after_a_hard_exit():
    found = []

    async def boot(self, host):
        found.append({file.name: file.read_text() for file in host.disk.iterdir()})
        if self.now < 1:
            with suppress(BaseException), (host.disk / "log").open("w") as log:
                try:
                    log.write("buffered")
                    os._exit(1)
                finally:
                    (host.disk / "clean").touch()

    passing(booting(boot, hosts=1, tolerates=[SystemExit]))
    assert [{}, {"log": ""}] == found


def test_a_program_that_exits_is_restarted_if_that_is_tolerated():
    async def boot(self, host):
        if self.now < 2:
            sys.exit(3)

    assert ["restarts"] * 2 == texts(passing(booting(boot, hosts=1, tolerates=[SystemExit])), "up")


@pytest.mark.parametrize(
    ("boot", "reason"),
    [
        (lambda *_: asyncio.Event().wait(), "neither returned"),
        (raising(ConnectionError("x")), "ConnectionError: x"),
    ],
)
def test_every_host_must_be_up_after_recovery(boot, reason):
    async def start(self, host):
        await boot(self, host)

    failure = run(booting(start)).failure
    assert ("a host is not up after recovery", True) == (failure.title, reason in failure.message)


@pytest.mark.quick
def test_checks_after_recovery():
    @after_recovery
    async def reads(self, host):
        assert (7, 7) == (round(self.now), await self.read(host))

    @after_recovery
    async def hangs(self):
        await asyncio.Event().wait()

    pause = Fault(1.5, "pause", ("n1",), 0.5)
    assert 1 == passing(variant(reads=reads), WRITE, pause).counts["read", "succeeded"]
    assert "reads fails after recovery" == run(variant(reads=reads), pause).failure.title
    assert run(variant(hangs=hangs)).failure.message.startswith("it has not finished after 5 s\n")


def test_an_endless_loop_is_interrupted():
    async def boot(self, host):
        while True:
            await asyncio.wait_for(asyncio.Event().wait(), 1) if self.now < 0 else None

    failure = run(booting(boot, stall_seconds=0.2)).failure
    assert (STALLED, True) == (failure.title, "in boot" in failure.traceback)


def test_runs_do_not_share_the_lists_of_the_class():
    async def boot(self, host):
        self.booted.append(host.name)
        assert len(self.booted) == 1
        return Register()

    assert "5 runs" in fuzz(variant(boot=boot, booted=[]))


@invariant()
@precondition(lambda _: False)
def unreachable(self):
    pass


VACUOUS = {
    "nothing": ({"read": None, "write": None}, "no operation succeeded, because there is none", None),
    "all fail": (
        {"write": None, "read": operation(raising(Rejected("busy")))},
        "no operation .* Rejected: busy",
        None,
    ),
    "one fails": ({"read": operation(raising(TimeoutError()))}, "read never succeeded", "read"),
    "precondition": ({"unreachable": unreachable}, "no run evaluated unreachable", "unreachable"),
    "no network": ({"hosts": 2}, "no message passed", "message"),
    "second exemption": (
        {"hosts": 2, "unreachable": unreachable, "never": ["unreachable"]},
        r"no message passed.* set never = \['message', 'unreachable'\]",
        None,
    ),
}


@pytest.mark.quick
@pytest.mark.parametrize("name", VACUOUS)
def test_vacuous(name):
    members, message, excuse = VACUOUS[name]
    with pytest.raises(CheckFailed, match=f"^vacuous: {message}"):
        fuzz(variant(**members))
    if excuse:
        assert "5 runs" in fuzz(variant(**members, never=[excuse]))


@pytest.mark.quick
def test_undecided_histories_are_no_pass(monkeypatch):
    monkeypatch.setattr("seatrial.aio.checking.operations.MAX_STATES", 1)
    with pytest.raises(CheckFailed, match="5 of 5 histories were too hard to check"):
        fuzz(variant(specification=Register))


def forgotten(self):
    assert self.live


async def generator(self, host):
    yield


async def returning_coroutine(self, host):
    return asyncio.sleep(1)


async def forgetful(self, host):
    self.read(host)


def taking_value():
    async def write(self, host, value):
        pass

    return write


INVALID = {
    "must say how a host starts": {"boot": lambda *_: None},
    "invalid Variant.hosts": {"hosts": ["a", "a"]},
    "invalid Variant.seconds": {"seconds": 0},
    "invalid Variant.faults": {"faults": "crash"},
    "no fault 'crashes'; did you mean crash": {"faults": ["crashes"]},
    "one host cannot have a partition": {"faults": ["partition"]},
    "no operation or fault 'wrte'": {"weights": {"wrte": 1}},
    "invalid Variant.tolerates": {"tolerates": ["OSError"]},
    "invalid Variant.max_job_seconds": {"max_job_seconds": 1e-9},
    "invalid Variant.settings": {"settings": {"max_examples": 5}},
    "invalid Variant.weights": {"weights": {"write": -1}},
    "invalid Variant.shared_globals": {"shared_globals": "fakes.DB"},
    "invalid Variant.specification": {"specification": Register()},
    "invalid Variant.history_key": {"specification": Register, "history_key": "key"},
    "before_run runs before there is an event loop": {"before_run": raising(None)},
    r"boot must take \(self, host\)": {"boot": taking_value()},
    "invalid Variant.traces": {"traces": None},
    "invalid Variant.log_level": {"log_level": "LOUD"},
    "no setting 'specificaton'; did you mean specification": {"specificaton": Register},
    "no setting 'max_examples'; did you mean settings": {"max_examples": 5},
    "dict has no method for the operation write": {"specification": dict},
    "history_key has no effect": {"history_key": len},
    "would ignore forgotten": {"forgotten": forgotten},
    "would ignore remove": {"remove": raising(None)},
    r"would ignore step \(@rule\)": {"step": rule()(lambda _: None)},
    "must be a plain method without yield": {"drain": after_recovery(generator)},
    "cannot await anything": {"late": invariant()(raising(None))},
    "write the operation as async def": {"read": operation(lambda _self, _host: None)},
    "write has no parameter 'valeu'": {"write": operation(valeu=[1])(taking_value())},
    "invalid value for write: 'abc'": {"write": operation(value="abc")(taking_value())},
    "which cannot be saved": {"write": operation(value=st.builds(object))(taking_value())},
    "returned 'wrong'; use assert": {"says": invariant()(lambda _: "wrong")},
    "returns a coroutine that it has not awaited": {"read": operation(returning_coroutine)},
    "calls a coroutine function without awaiting it": {"forgetful": after_recovery(forgetful)},
    "cannot have a precondition": {"write": operation(precondition(bool)(taking_value()))},
    "write must be a plain method": {"specification": type("Async", (Register,), {"write": raising(None)})},
    "live hides an attribute": {"live": []},
}


@pytest.mark.parametrize("message", INVALID)
def test_an_invalid_test_is_refused(message):
    with pytest.raises(WrongUsage, match=message):
        fuzz(variant(**INVALID[message]))


def test_plans_use_every_fault_in_small_subsets():
    definition = define(variant(hosts=3, faults=FAULTS, weights={"pause": 0})())
    plans = [draw_plan(definition, number, {}) for number in range(100)]
    kinds = [{fault.kind for fault in plan.faults} for plan in plans]
    assert (set(), {*FAULTS} - {"pause"}) == (kinds[0], set().union(*kinds))
    assert sum(len(used) <= 2 for used in kinds) > 30
    assert plans[5] == draw_plan(definition, 5, {})
    for plan in plans:
        values = [call.arguments["value"] for call in plan.calls if call.arguments]
        assert len(values) == len({*values})


def recording(log, fails=lambda _: False, **members):
    """Return a test that logs a random number of each run."""

    async def boot(self, host):
        log.append(os.urandom(8))
        assert not fails(log[-1])
        return Register()

    return variant(boot=boot, **members)


def test_hypothesis_chooses_the_seeds():
    first, again, other = [], [], []
    for log, number in (first, 1), (again, 1), (other, 2):
        fuzz(seed(number)(recording(log, settings=settings(max_examples=4, derandomize=False))))
    assert (4, True, False) == (len({*first}), first == again, first == other)


def test_a_failure_is_tried_first_the_next_time():
    options = settings(max_examples=50, derandomize=False, database=InMemoryExampleDatabase())
    first, second = [], []
    test = recording(first, lambda value: len(first) >= 4 and value == first[3], settings=options)
    test.__qualname__ = "<locals>.Variant"
    with pytest.raises(CheckFailed, match="raises AssertionError"):
        fuzz(test)
    test = recording(second, settings=settings(options, max_examples=2))
    test.__qualname__ = "<locals>.Variant"
    fuzz(test)
    assert first[3] == second[0]


def test_values_come_from_strategies():
    seen = set()

    @operation(value=st.tuples(st.binary(max_size=2), st.booleans()))
    async def write(self, host, value):
        seen.add(value)

    fuzz(variant(write=write))
    assert len(seen) > 1
    assert {(bytes, bool)} == {tuple(map(type, value)) for value in seen}


def test_strategies_do_not_make_runs_repeat():
    log, write = [], operation(value=st.integers())(taking_value())
    fuzz(recording(log, write=write, seconds=1, settings=settings(FEW, max_examples=40)))
    assert len({*log}) > 35


def test_a_time_budget_replaces_max_examples(monkeypatch):
    log = []
    monkeypatch.setattr("seatrial.aio.fuzz.clock", type("Clock", (), {"now": lambda: len(log)}))
    token = time_budget.TIME_BUDGET.set(12)
    try:
        assert "12 runs" in fuzz(recording(log))
    finally:
        time_budget.TIME_BUDGET.reset(token)


@pytest.mark.parametrize("longest", [0.002, 0.015, 1])
def test_max_job_seconds_is_the_slowest_disk(longest):
    definition = define(variant(max_job_seconds=longest)())
    assert longest == max(draw_plan(definition, number, {}).job_seconds for number in range(40))


def test_there_is_no_time_outside_a_run():
    with pytest.raises(AttributeError, match="now exists only during a run"):
        _ = Local().now


def test_a_check_must_pass_a_host_to_an_operation():
    async def reads(self):
        await self.read("n1")

    assert "read takes a host first" in run(variant(reads=after_recovery(reads))).failure.message


def test_an_address_without_a_port_fails():
    async def boot(self, host):
        with socket.socket() as listener:
            listener.bind(host.address)

    assert "AF_INET address must be a pair" in run(variant(boot=boot)).failure.message
