"""Run client operations, record their outcomes, and check the history."""

import asyncio
import re
from collections import Counter
from inspect import signature
from typing import Any, NamedTuple
from weakref import ref

from seatrial.aio.api import Host, Rejected
from seatrial.aio.checking.outcome import Outcome
from seatrial.aio.checking.tolerance import Tolerance
from seatrial.aio.definition import Definition, Operation
from seatrial.aio.isolation.output import describe_exception
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.network import Network
from seatrial.aio.kernel.waits import REQUEST, Request
from seatrial.aio.plan import CLIENT
from seatrial.core.errors import CheckFailed
from seatrial.histories.check import check_history
from seatrial.histories.history import RecordedHistory
from seatrial.histories.report import HistoryReport, brief

MAX_STATES = 100_000
"""The limit on the search through one history. Unlike a time limit, it gives the same verdict everywhere."""

_CLIENT = re.compile(r"\(client '(#\d+)', events? \d+(?: to \d+)?")
"""Matches a reference to an operation in a message of `check_history`.

The event numbers in it are removed, because a timeline numbers its events differently.
"""

Ending = tuple[Any, BaseException | None]
"""The result of an operation, or its exception."""


class Pending(NamedTuple):
    """An operation that has started."""

    name: str
    host: Host
    arguments: dict[str, Any]
    started: float
    loop: HostLoop
    task: asyncio.Task[Ending]

    def has_ended(self) -> bool:
        """Return whether it has finished, or its program has crashed."""
        return self.task.done() or not self.loop.is_alive


class Operations:
    """Starts the operations of one run, and records their outcomes.

    Attributes:
        counts: The number of calls, by operation and by ``"started"``, ``"succeeded"`` or ``"rejected"``.
        errors: For each operation, a description of its last exception.
    """

    def __init__(
        self, definition: Definition, test: object, network: Network[HostLoop], outcome: Outcome
    ) -> None:
        self._definition = definition
        self._test = test
        self._network = network
        self._outcome = outcome
        self._tolerance = Tolerance(definition)
        self._history = None if definition.specification is None else RecordedHistory()
        self._tasks: dict[asyncio.Task[Ending], Pending] = {}
        self._calls = 0
        self._moments: list[tuple[float, int]] = []  # for each event of the history
        self.counts = Counter[tuple[str, str]]()
        self.errors: dict[str, str] = {}

    def start(
        self, operation: Operation, host: Host, arguments: dict[str, Any]
    ) -> "asyncio.Task[Ending] | None":
        """Start an operation on its machine. Return its task, or None if the machine is down."""
        loop = self._network.machines[CLIENT if operation.is_remote else host.name].loop
        if loop is None or not (operation.is_remote or host.is_up):
            return None
        task = loop.spawn(self._perform(loop, operation, host, arguments))
        self._tasks[task] = Pending(operation.name, host, arguments, loop.world.now, loop, task)
        task.add_done_callback(self._tasks.pop)
        return task

    async def call(self, operation: Operation, host: Host, /, *args: Any, **kwargs: Any) -> Any:
        """Run an operation that the test's own code awaits, as in ``await self.put(host, "x", 0)``.

        A call from a check is recorded like a planned call. A call from another operation is only part of
        that operation, and is not recorded.
        """
        if REQUEST.get() is not None:
            return await operation.function(self._test, host, *args, **kwargs)
        if not isinstance(host, Host):
            raise TypeError(f"{operation.name} takes a host first, such as self.cluster[0]")
        bound = signature(operation.function).bind(self._test, host, *args, **kwargs)
        task = self.start(operation, host, dict([*bound.arguments.items()][2:]))
        if task is None:
            raise ConnectionRefusedError(f"{host.name} is down")
        waiter = asyncio.get_running_loop().create_future()
        task.add_done_callback(lambda _: None if waiter.done() else waiter.set_result(None))
        await waiter
        result, error = task.result()
        if error is not None:
            raise error
        return result

    async def _perform(
        self, loop: HostLoop, operation: Operation, host: Host, arguments: dict[str, Any]
    ) -> Ending:
        name = operation.name
        history = self._history
        world = loop.world
        machine = loop.machine.name
        self._calls += 1
        self.counts[name, "started"] += 1
        client = f"#{self._calls}"
        if history is not None or world.timeline is not None:
            values = operation.values_of(arguments)
            if history is not None:
                history.call(client, name, *values)
                self._note_moment()
            if world.timeline is not None:
                target = f" on {host.name}" if operation.is_remote else ""
                text = brief(f"{name}({', '.join(map(repr, values))})")
                world.note("call", machine, f"{client} {text}{target}")
        REQUEST.set(request := Request(name))
        try:
            result = await operation.function(self._test, host, **arguments)
        except (GeneratorExit, KeyboardInterrupt, SystemExit):
            raise
        except BaseException as error:  # noqa: BLE001  # also pytest.fail, and a future that was cancelled
            loop.require_alive()
            self._on_exception(machine, client, name, error)
            request.has_failed = True
            request.has_timed_out = isinstance(error, TimeoutError)
            return None, error
        finally:
            request.ended = world.now
        loop.require_alive()  # it may have caught the exception that ends a crashed program
        if asyncio.iscoroutine(result):
            result.close()
            world.refuse(f"the operation {name} returns a coroutine that it has not awaited; add await")
        self.counts[name, "succeeded"] += 1
        if world.waits.holds_of(ref(asyncio.current_task(loop))):
            request.result = repr(result)
            index = [*self._definition.hosts, machine].index(machine)
            is_own_id = machine in request.result or request.result in {str(index), str(index + 1)}
            request.returns_data = not (is_own_id or isinstance(result, bool | None))
        if history is not None:
            history.returns(client, result)
            self._note_moment()
        if world.timeline is not None:
            world.note("outcome", machine, f"{client} returns {brief(repr(result))}")
        return result, None

    def _on_exception(self, machine: str, client: str, name: str, error: BaseException) -> None:
        world = self._network.world
        text = brief(describe_exception(error))
        is_rejected = isinstance(error, Rejected)
        if is_rejected or (unexpected := self._tolerance.unexpected(error)) is None:
            self.counts[name, "rejected"] += is_rejected
            if self._history is not None:
                record = self._history.fails if is_rejected else self._history.times_out
                record(client)
                self._note_moment()
            effect = "no effect" if is_rejected else "an unknown outcome"
            world.note("outcome", machine, f"{client} has {effect}: {text}")
        else:
            self._outcome.fail_with(f"the operation {name}", unexpected)
        self.errors[name] = text

    def unfinished(self) -> list[Pending]:
        """Return the operations that still wait, although their program is running."""
        return [pending for pending in self._tasks.values() if not pending.has_ended()]

    def _note_moment(self) -> None:
        world = self._network.world
        self._moments.append((world.now, len(world.timeline or ()) + 1))

    def explain(self, report: HistoryReport) -> tuple[str, float, int]:
        """Return a linearizability violation's message, its time, and the timeline's length then."""
        heading, _, reason = report.message.partition("\n")
        key = "" if report.key is None else f"{heading.removeprefix('VIOLATED: ').replace('the', 'The', 1)}\n"
        text = _CLIENT.sub(r"(\1", key + reason).replace(", timed out)", ", unknown outcome)")
        return text, *self._moments[(report.event or 0) - 1]

    def check_history(self) -> HistoryReport | None:
        """Return the verdict on the history, if the test has a specification."""
        if self._history is None:
            return None
        specification = self._definition.specification
        key = self._definition.history_key
        try:
            return check_history(
                self._history, specification, key=key, time_limit=None, max_states=MAX_STATES
            )
        except CheckFailed as failed:
            return failed.report  # type: ignore[no-any-return]
