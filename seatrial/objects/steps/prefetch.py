"""Offer steps to other processes. They only run the model's methods: all bookkeeping stays in this one."""

import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from seatrial.core.parallel import Job, RunJob
from seatrial.core.process import UNDECIDED, Event, Receive
from seatrial.objects.guard.determinism import count_cached_results
from seatrial.objects.runtime.attempt import DetourError
from seatrial.objects.state.values import Reference
from seatrial.objects.steps.direct import DirectPath
from seatrial.objects.steps.events import Do
from seatrial.objects.steps.step import StepStates
from seatrial.objects.system import System

_Step = tuple[StepStates, Event]
_Results = Callable[[StepStates, Event], Any]


def prefetch(
    system: System, path: DirectPath, ask: Callable[[_Results], object], run_job: RunJob
) -> _Results:
    """Return `path.results`, with the steps that `ask` requests computed in advance."""
    found: dict[_Step, Any] = {}

    def note(states: StepStates, event: Event) -> None:
        if isinstance(event, Do | Receive):
            found[states, event] = UNDECIDED

    def results(states: StepStates, event: Event) -> Any:
        result = found.get((states, event), found)
        if result is UNDECIDED:
            raise DetourError
        return path.results(states, event) if result is found else result

    ask(note)
    steps = [*found]
    job = Job(
        partial(_run_steps, path), steps, _shared(system, steps), partial(_version, system), (Reference,)
    )
    found.update(zip(steps, run_job(job), strict=True))
    return results


def _run_steps(path: DirectPath, steps: Sequence[_Step]) -> list[Any]:
    results = [UNDECIDED] * len(steps)

    def run() -> None:
        for index, step in enumerate(steps):
            with suppress(DetourError):
                results[index] = path.results(*step)

    if path.runner.is_open:
        with suppress(DetourError):
            path.batch(run)
    return results


def _shared(system: System, steps: Sequence[_Step]) -> Iterator[object]:
    yield from (system, *map(type, system.start.values()))
    for constant in system.scope.constants.values():
        yield from (constant, constant.reference, constant.reference.target)
    for state in {state for states, _ in steps for state in states}:
        yield from (state, state.links_, *state.snapshots_of_())


def _version(system: System) -> object:
    """Count the records that the guard compares with later calls. They only grow during a search."""
    constants = system.scope.constants.values()
    sentinels = sum(constant.reference.contents is not None for constant in constants)
    return (
        count_cached_results(),
        len(constants),
        sentinels,
        system.count_constants_read(),
        len(system.scope.sent_orders),
        len(sys.modules),
    )
