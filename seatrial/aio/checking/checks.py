"""Evaluate the invariants of a test, and its checks after recovery."""

from asyncio import current_task
from contextvars import ContextVar
from inspect import isawaitable

from seatrial.aio.api import Host
from seatrial.aio.checking.failure import Failure
from seatrial.aio.checking.outcome import Outcome
from seatrial.aio.checking.stacks import describe_tasks
from seatrial.aio.checking.tolerance import IN_CHECK
from seatrial.aio.definition import Check, Definition
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.plan import CLIENT
from seatrial.histories.report import brief

_CHECK_TASK = ContextVar[object]("check_task", default=None)


def is_on_client() -> bool:
    """Return whether the running code is on the client's loop."""
    return current.loop is not None and current.loop.machine.name == CLIENT


def is_client_check() -> bool:
    """Return whether the running task is a check after recovery on the client, not a task that it started."""
    return is_on_client() and current_task(current.loop) is _CHECK_TASK.get()


class Checks:
    """The checks of one run.

    Attributes:
        evaluated: The invariants whose preconditions have held at least once.
    """

    def __init__(self, definition: Definition, test: object, observer: HostLoop, outcome: Outcome) -> None:
        self._definition = definition
        self._test = test
        self._observer = observer
        self._world = observer.world
        self._outcome = outcome
        self.evaluated: set[str] = set()

    def check_invariants(self) -> None:
        """Evaluate the invariants on the client. This is called after each iteration of an event loop."""
        loop = current.loop
        test = self._test
        current.loop = self._observer
        assert loop is not None
        for check in self._definition.invariants:
            try:
                if not check.preconditions or self._applies(check):
                    self.evaluated.add(check.name)
                    if (verdict := check.function(test)) is not None:
                        self._judge(check, verdict)
            except KeyboardInterrupt:
                raise
            except BaseException as error:  # noqa: BLE001  # also pytest.fail
                self._outcome.fail_from(loop.machine.name, f"the invariant {check.name} is violated", error)
        if self._world.on_inspect is not None:
            self._world.on_inspect(loop)
        current.loop = loop

    def check_recovery(self, check: Check, host: Host | None) -> None:
        """Run an ``after_recovery`` check on `host`, or on the client if that is None.

        The simulation advances until the check ends. The run fails if that takes more than
        ``recovery_seconds``.
        """
        name = CLIENT if host is None else host.name
        world = self._world
        loop = self._observer.network.machines[name].loop
        title = f"{check.name} fails after recovery"

        async def evaluate() -> None:
            IN_CHECK.set(True)
            _CHECK_TASK.set(current_task())
            try:
                verdict = check.function(self._test, *([host] if check.takes_host else []))
                self._judge(check, await verdict if isawaitable(verdict) else verdict)
            except (GeneratorExit, KeyboardInterrupt):
                raise
            except BaseException as error:  # noqa: BLE001  # also pytest.fail
                self._outcome.fail_from(name, title, error)

        if world.is_stopped or loop is None:
            return
        world.note("check", name, f"after recovery: {check.name}")
        task = loop.spawn(evaluate())
        seconds = self._definition.recovery_seconds
        deadline = world.now + seconds
        stride = 1e-3
        with world.around_check(loop):
            while not task.done() and not world.is_stopped and world.now < deadline:
                world.run_until(min(deadline, world.now + stride))
                stride *= 2
        if not task.done():
            message = f"it has not finished after {seconds:g} s\n{describe_tasks(world.loops)}"
            self._outcome.fail(Failure(round(world.now, 6), name, title, message))

    def _applies(self, check: Check) -> bool:
        return all(condition(self._test) for condition in check.preconditions)

    def _judge(self, check: Check, verdict: object) -> None:
        if verdict is False:
            raise AssertionError("it returned False")
        if verdict is not None and verdict is not True:
            self._world.refuse(f"{check.name} returned {brief(repr(verdict))}; use assert, or return a bool")
