"""Execute one plan: boot the hosts, inject the faults, run the operations, and check the results.

A run has these phases, and stops at its first failure or refusal:

1. ``before_run`` is called on a fresh copy of the test, and the hosts boot.
2. The faults and calls start at their planned times. Invariants are checked after each iteration.
3. After the end of the plan, the programs get ``recovery_seconds`` without faults.
4. The ``after_recovery`` checks run, and the history is checked for linearizability.
5. If an operation or a task looks stuck, the run goes on to confirm that. See `liveness.overtime`.
6. If nothing else has failed, a bug that the program has survived does, such as a logged ``TypeError``.
"""

import re
import sys
from ast import literal_eval, parse
from asyncio import Task
from collections import deque
from contextlib import ExitStack
from contextvars import copy_context
from copy import copy, deepcopy
from decimal import getcontext, setcontext
from functools import lru_cache, partial
from pathlib import Path
from typing import Any, Protocol

from seatrial.aio.api import Host
from seatrial.aio.checking.assertions import Assertions
from seatrial.aio.checking.checks import Checks
from seatrial.aio.checking.failure import Failure
from seatrial.aio.checking.logged import LoggedExceptions
from seatrial.aio.checking.operations import Operations
from seatrial.aio.checking.outcome import Outcome, Result
from seatrial.aio.checking.raft_monitor import RaftMonitor
from seatrial.aio.checking.stacks import describe_tasks
from seatrial.aio.checking.tolerance import IN_CHECK, Tolerance
from seatrial.aio.checking.unawaited import MAX_ORIGINS, judge_unawaited
from seatrial.aio.definition import Definition
from seatrial.aio.execution._shared_files import SharedFiles
from seatrial.aio.execution.aim import AimedFaults
from seatrial.aio.execution.faults import FaultInjector
from seatrial.aio.execution.messages import decoded_text
from seatrial.aio.isolation.environment import environment
from seatrial.aio.isolation.exceptions import unretrieved_exceptions
from seatrial.aio.isolation.generators import outside_generators
from seatrial.aio.isolation.origins import with_user_line
from seatrial.aio.isolation.output import describe_exception
from seatrial.aio.isolation.private import PrivateImports
from seatrial.aio.isolation.sandbox import dispose, isolated_run
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.machine import Machine
from seatrial.aio.kernel.network import Network
from seatrial.aio.kernel.world import World
from seatrial.aio.liveness.background import BackgroundTasks
from seatrial.aio.liveness.hangs import Hangs
from seatrial.aio.liveness.overtime import Overtime, Suspect
from seatrial.aio.liveness.standbys import without_standbys
from seatrial.aio.liveness.timeouts import Timeouts
from seatrial.aio.liveness.watchdog import Watchdog
from seatrial.aio.plan import CLIENT, Call, Fault, Plan
from seatrial.aio.restoring.module_state import module_state
from seatrial.aio.restoring.registries import Ending
from seatrial.core.errors import WrongUsage
from seatrial.histories.report import brief

BOOT_SPREAD = 0.01
"""The hosts first start within this many seconds of each other."""

RESTART_SECONDS = 1.0
"""How long a supervisor takes to restart a program that has exited."""

NOT_LINEARIZABLE = "the history is not linearizable"

_VARIABLE = re.compile(r"(?<=0x)[0-9a-fA-F]{8,16}\b|(?<=\bTask-)\d+")
"""Matches the addresses of objects and the numbers of tasks, which differ between equal runs."""

_parse = lru_cache(maxsize=1024)(partial(parse, mode="eval"))
"""Parses the text of an argument, with a cache. Only the tree is cached, so each call gets new objects."""


class Monitor(Protocol):
    """An observer of one run. It starts just after ``before_run``, and stops once the verdict is known."""

    def start(self, world: World[HostLoop]) -> None: ...

    def stop(self, world: World[HostLoop]) -> None: ...


def run_plan(
    directory: Path,
    definition: Definition,
    plan: Plan,
    *,
    is_recorded: bool = False,
    monitor: Monitor | None = None,
) -> Result:
    """Execute a plan, restore the user's modules, and return the result.

    Args:
        directory: The directory for the hosts' disks, from `sandbox`, which must be active.
        definition: The test.
        plan: The faults and calls to execute.
        is_recorded: Whether to record the timeline in `Result.events`.
        monitor: An optional observer of the run.

    Raises:
        WrongUsage: The program does something that is not simulated, or the test is invalid.
    """

    def execute() -> Ending:
        state = module_state(definition)
        with state.restoring(), isolated_run(directory, plan.seed):
            outcome = _Simulation(directory, definition, plan, is_recorded=is_recorded).execute(monitor)
            state.restore()  # releases the run's objects while their finalizers are still isolated
            return outcome

    separated = partial(module_state(definition).registries.separate, execute)
    result, refusal = separated()
    if refusal is not None:
        raise WrongUsage(with_user_line(refusal, lambda: separated()[1], definition.test.boot))
    return result


class _Simulation:
    def __init__(self, directory: Path, definition: Definition, plan: Plan, *, is_recorded: bool) -> None:
        self._definition = definition
        self._plan = plan
        self._directory = directory
        self._tolerance = Tolerance(definition)
        world: World[HostLoop] = World(plan.seed, definition.log_level, is_recorded=is_recorded)
        self._world = world
        network = self._network = Network(world, [*definition.hosts, CLIENT], directory)
        self._test = world.test = _fresh_copy(definition.test)
        self._imports = PrivateImports()
        self._faults = FaultInjector(network, self._boot, plan, self._test)
        self._hosts = {
            name: Host(network.machines[name], index, self._imports)
            for index, name in enumerate(definition.hosts)
        }
        for host in self._hosts.values():
            host.peers = tuple(other for other in self._hosts.values() if other is not host)
        self._observer = HostLoop(network, CLIENT)
        self._outcome = Outcome(self._observer, self._tolerance)
        self._result = self._outcome.result
        self._operations = Operations(definition, self._test, network, self._outcome)
        self._test.cluster = tuple(self._hosts.values())
        for name, operation in definition.operations.items():
            setattr(self._test, name, partial(self._operations.call, operation))
        self._assertions = Assertions(world, self._tolerance, self._outcome)
        self._background = BackgroundTasks(self._tolerance)
        self._timeouts = Timeouts(definition, plan, world)
        self._logged = LoggedExceptions(plan, self._tolerance, self._outcome)
        self._checks = Checks(definition, self._test, self._observer, self._outcome)
        network.describe = partial(decoded_text, self._test.describe_message)
        world.on_error = self._on_error
        world.on_exit = self._on_exit
        world.on_assertion = self._assertions.add
        world.on_task = self._background.on_start
        world.on_retrieved = self._background.on_retrieved
        world.on_logged = self._on_logged
        sys.set_coroutine_origin_tracking_depth(1 if plan.faults else MAX_ORIGINS)  # for judge_unawaited
        world.on_unawaited = partial(
            judge_unawaited,
            definition=definition,
            outcome=self._outcome,
            wrapped=self._background.wrapped.values(),
        )
        world.on_contention = self._timeouts.on_contention
        if "tempfile" not in definition.shared_globals:
            files = SharedFiles(definition, self._result)
            world.on_read = files.on_read
            world.on_change = files.on_change
        self._context = copy_context()  # of before_run and the invariants
        self._aimed = AimedFaults(world, self._faults.inject)
        self._raft: RaftMonitor | None = None
        if definition.has_raft_view:
            self._raft = RaftMonitor(
                definition,
                self._test.raft_view,
                self._hosts,
                self._observer,
                self._outcome,
                on_event=self._aimed.on_event,
            )
        if definition.invariants or definition.has_raft_view:
            world.after_iteration = partial(self._context.run, self._check_iteration)
        self._boot_errors: dict[str, str] = {}
        self._watchdog = Watchdog(world, definition.stall_seconds, self._outcome)

    def execute(self, monitor: Monitor | None) -> Ending:
        """Execute the plan, and return the result together with the message of a refusal, if any."""
        try:
            with ExitStack() as cleanup:
                self._watchdog.call(partial(self._simulate, monitor, cleanup))
                current.loop = None
                self._result.seconds = self._world.now
                if not self._world.is_stopped:
                    self._result.counts["", "unfinished"] = len(self._operations.unfinished())
                    self._check_history()
                self._summarize()
                if not self._world.is_stopped:
                    self._check_progress()
                self._outcome.fail_if_deferred()
            self._record_events()
        finally:
            self._world.is_stopped = True
            try:
                self._watchdog.call(partial(dispose, self._network.loops()))
            finally:
                self._imports.close()
        return self._result, self._world.refusal

    def _randomness(self) -> object:
        """Return a value that changes whenever the test's own code draws a random number."""
        process = self._observer.process
        return process.random.getstate(), process.entropy.getstate(), outside_generators.draws

    def _simulate(self, monitor: Monitor | None, cleanup: ExitStack) -> None:
        world = self._world
        random = self._world.random("boot")
        randomness = self._randomness()
        self._context.run(self._observer.call_as_host, self._test.before_run)
        self._observer.process.context = self._context.copy()
        self._context.run(IN_CHECK.set, True)  # noqa: FBT003  # the value
        module_state(self._definition).keep_setup(
            lambda: len([*vars(self._test), *self._directory.rglob("*")]),
            is_random=randomness != self._randomness(),
        )
        if "os.environ" not in self._definition.shared_globals and not environment.is_shared:
            environment.separate(self._observer)
        if monitor is not None:
            monitor.start(world)
            cleanup.callback(monitor.stop, world)
        for name in self._hosts:
            self._boot(self._network.machines[name], delay=BOOT_SPREAD * random.random())
        for step in self._plan.steps:
            world.at(step.at, self._start_call if isinstance(step, Call) else self._start_fault, step)
        world.run_until(self._plan.end + self._definition.recovery_seconds)
        self._report_hidden_exceptions()
        for host in self._hosts.values():
            if not host.is_up:
                waiting = f"boot has neither returned nor set host.app\n{describe_tasks(world.loops)}"
                reason = self._boot_errors.get(host.name, waiting)
                self._outcome.fail(
                    Failure(round(world.now, 6), host.name, "a host is not up after recovery", reason)
                )
        for check in self._definition.recovery_checks:
            for subject in self._hosts.values() if check.takes_host else (None,):
                self._checks.check_recovery(check, subject)
        self._report_hidden_exceptions()

    # Steps

    def _boot(self, machine: Machine[HostLoop], delay: float = 0.0) -> None:
        async def boot() -> None:
            try:
                app = await self._test.boot(host)
            except (GeneratorExit, KeyboardInterrupt):
                raise
            except BaseException as error:  # noqa: BLE001  # the program ends, whatever the reason
                self._on_exit(loop, error)
            else:
                host.app = host.app if app is None else app

        loop = HostLoop(self._network, machine.name)
        host = self._hosts[machine.name]
        loop.pause_until(self._world.now + delay)
        loop.process.context = self._observer.process.context.copy()
        loop.process.context.run(setcontext, loop.process.context.run(getcontext).copy())  # it is mutable
        loop.process.main = loop.spawn(boot(), loop.process.context)

    def _start_fault(self, fault: Fault) -> None:
        if not fault.trigger:
            self._faults.inject(fault)
        elif self._raft is not None:
            self._aimed.add(fault, self._raft.leader())

    def _start_call(self, call: Call) -> None:
        arguments = {
            name: int(text) if text.isdecimal() else literal_eval(_parse(text))
            for name, text in call.arguments.items()
        }
        self._operations.start(self._definition.operations[call.operation], self._hosts[call.host], arguments)

    # Checks

    def _check_iteration(self) -> None:
        if self._raft is not None:
            self._raft.observe()
        self._checks.check_invariants()

    def _check_history(self) -> None:
        report = self._operations.check_history()
        if report is not None:
            self._result.counts["history", report.verdict] += 1
            if report.verdict == "violated":
                message, self._world.now, length = self._operations.explain(report)
                del (self._world.timeline or [])[length:]  # nothing later can explain the result
                self._outcome.fail(Failure(round(self._world.now, 6), CLIENT, NOT_LINEARIZABLE, message))

    def _check_progress(self) -> None:
        """Fail the run if a background task has died, or if an operation or a task is stuck.

        Suspects are confirmed in overtime, during which invariants, exceptions and events are ignored.
        """
        world = self._world
        operations = self._operations.unfinished()
        world.on_contention = lambda: None
        for failure in self._timeouts.deadlocks():
            self._outcome.defer(failure)
        self._result.unclear_deadlock = self._timeouts.first_unclear_cycle()
        back_offs = [*self._timeouts.back_offs()]
        suspects = [*self._background.suspects()]
        suspects += Hangs(self._definition, world, self._background.is_from_boot).suspects(operations)
        suspects += self._timeouts.leaks()
        if not (suspects or back_offs):
            return
        # Overtime is not part of the reported run, so the clock and the timeline are put back afterwards.
        end = world.now
        timeline = world.timeline
        world.timeline = None
        world.after_iteration = None
        self._outcome.is_overtime = True
        overtime = Overtime(self._definition, self._plan, world, self._start_call)
        confirmed: list[Suspect] = []

        def confirm() -> None:
            for suspect in overtime.outlast(back_offs):  # first, since new operations could pass for retries
                self._outcome.defer(suspect.failure)
            confirmed.extend(without_standbys(overtime.confirm(suspects), self._test, world, overtime))

        self._watchdog.call(confirm)
        current.loop = None
        world.now = end
        world.timeline = timeline
        for suspect in confirmed:
            failure = suspect.failure
            if suspect.excuse and (warning := suspect.excuse()):
                self._result.warnings[f"{failure.title} or hands over"] = warning
            elif suspect.is_certain:
                self._outcome.fail(failure)
            elif suspect.is_proven and suspect.is_proven():
                self._outcome.defer(failure)
            else:
                self._result.warnings[failure.title] = (
                    f"{failure.title} at {failure.place}: {failure.message}"
                )

    # Exceptions

    def _on_logged(self, loop: HostLoop, error: BaseException) -> None:
        if not self._world.is_stopped and not self._outcome.is_overtime and not IN_CHECK.get():
            self._logged.add(loop, error)
            self._background.on_logged(loop, error)

    def _on_error(self, loop: HostLoop, context: dict[str, Any]) -> None:
        """Handle an error that asyncio reports, such as an uncaught exception. It may fail the run."""
        error = context.get("exception")
        if (
            self._world.is_stopped
            or self._outcome.is_overtime
            or (isinstance(error, SystemExit) and not loop.is_alive)
        ):
            return
        if not isinstance(error, BaseException):
            self._world.note("log", loop.machine.name, f"ERROR {context.get('message')}")
        elif (unexpected := self._tolerance.unexpected(error)) is None:
            self._result.counts["", "tolerated"] += 1
            self._result.errors[""] = text = brief(describe_exception(error))
            self._world.note("log", loop.machine.name, f"ERROR uncaught {text}")
            if isinstance(task := context.get("future"), Task):
                self._background.on_uncaught(loop, task, error)
        else:
            title = f"a task or callback raises {type(unexpected).__name__}"
            self._outcome.fail_from(loop.machine.name, title, unexpected, is_late="future" in context)

    def _on_exit(self, loop: HostLoop, error: BaseException) -> None:
        """Handle a program that exits, or whose ``boot`` raises.

        The program is restarted if the exception is tolerated. Otherwise the run fails.
        """
        machine = loop.machine
        if not loop.is_alive:
            return
        unexpected = self._tolerance.unexpected(error, may_be_cancelled=False)
        if unexpected is not None or machine.name == CLIENT:
            self._outcome.fail_with(
                "the program" if loop.process.is_booted else "boot", unexpected or error, machine.name
            )
        elif not self._world.is_stopped:
            self._boot_errors[machine.name] = text = f"the program exits with {describe_exception(error)}"
            self._on_error(loop, {"exception": error})
            self._faults.crash(machine, brief(text), RESTART_SECONDS)

    def _report_hidden_exceptions(self) -> None:
        """Report the assertion errors that were caught, and the exceptions that are still left in futures."""
        if self._world.is_stopped:
            return
        current.loop = None
        self._assertions.judge_all()
        for loop, future in unretrieved_exceptions(self._world):
            self._on_error(loop, {"exception": future.exception(), "future": future})

    def _summarize(self) -> None:
        result = self._result
        world = self._world
        result.iterations = world.iterations
        result.counts += self._operations.counts
        result.counts.update((name, "evaluated") for name in self._checks.evaluated)
        result.counts.update((kind, "aimed") for kind in self._aimed.released)
        result.counts["", "messages"] += self._network.messages
        result.errors |= self._operations.errors
        machines = self._network.machines.values()
        result.counts["", "native files"] += any(machine.has_spared_native_files for machine in machines)

    def _record_events(self) -> None:
        for event in self._world.timeline or ():
            text = event.text.replace(str(self._directory), "<disks>")
            self._result.events.append(
                event._replace(text=text if event.kind == "message" else _VARIABLE.sub("…", text))
            )


def _fresh_copy(test: Any) -> Any:
    """Copy a test for one run, with its own copies of the collections that its class defines."""
    fresh = copy(test)
    for name in dir(type(test)):
        value = getattr(type(test), name, None)
        if (
            isinstance(value, list | set | dict | deque)
            and not name.startswith(("__", "pytest"))
            and name not in vars(test)
        ):
            try:
                setattr(fresh, name, deepcopy(value))
            except TypeError:  # it contains a module, for example
                setattr(fresh, name, copy(value))
    return fresh
