"""Find the processes that a scenario function creates in vain, and the faults that it allows in vain.

A parameter may leave a process out on purpose, or bound a fault that the model's own action injects. To tell,
the function is called again with another value.
"""

from collections.abc import Iterator
from contextlib import suppress
from contextvars import Context

from seatrial.core.encoding import encode
from seatrial.core.errors import ModelError
from seatrial.objects.declarations.fields import fields_of, may_be_wired
from seatrial.objects.declarations.marks import action_methods
from seatrial.objects.inspection.bytecode import Body, defined_at, reachable
from seatrial.objects.inspection.instructions import Op
from seatrial.objects.process import NEW, Participant, Process, role_of
from seatrial.objects.review._ignored import Doubt, Ignored
from seatrial.objects.state.survey import ModelSurvey
from seatrial.objects.state.values import get_fields
from seatrial.objects.system import System
from seatrial.support.cleanup import with_cleanup


@with_cleanup
def _variant(system: System, name: str, value: int) -> System | None:
    """Build a system again with another value of one parameter. Return None if the scenario rejects it."""
    scenario, parameters, mutant, _ = system.build
    with suppress(Exception, ModelError, SystemExit):
        return Context().run(scenario.system, {**parameters, name: value}, mutant, system.scope)  # type: ignore[no-any-return]
    return None


def omitted_processes(system: System) -> Iterator[Ignored]:
    """Yield the processes that were created but not passed to `System`, unless a parameter decides that."""
    created = system.build.created
    omitted = {place: process for process, place in created if role_of(process) == NEW}
    for name, value in system.build.parameters.items():
        for other in (value + 1, value + len(omitted), 0):
            variant = _variant(system, name, other) if omitted else None
            if variant is not None and len(variant.build.created) == len(created):
                for (process, place), (twin, _) in zip(created, variant.build.created, strict=True):
                    if role_of(process) == NEW != role_of(twin):
                        omitted.pop(place, None)
    for place, process in omitted.items():
        is_doubtful = action_methods(type(process)) and _is_wired(process) and not _has_condition(system)
        yield Ignored(
            f"a {type(process).__name__} is created, but it is not in the System and so takes no step; pass "
            f"it to System, or do not create it ({place})",
            Doubt.SAFETY if is_doubtful else Doubt.NONE,
        )


def _is_wired(process: Participant) -> bool:
    """Return whether a process refers to another, or has a field for one."""
    values = ModelSurvey(get_fields(process).values()).values()
    return any(map(may_be_wired, fields_of(type(process)).values())) or any(
        isinstance(value, Participant) for value in values
    )


def _has_condition(system: System) -> bool:
    """Return whether the scenario function has a condition, by which a global flag may omit a process."""
    bodies = reachable(Body.of(system.build.scenario.make, ()))
    return any(
        op.kind in {Op.BRANCH, Op.JUMP_IF_TRUE} and not op.is_loop
        for body in bodies
        for op in body.instructions
    )


def idle_faults(system: System) -> Iterator[Ignored]:
    """Yield the faults that have a budget or a parameter, but cannot occur."""
    place = defined_at(system.build.scenario.make)
    for fault, budget in system.faults.items():
        if budget and (need := _unmet_need(system, fault)):
            yield Ignored(f"{fault} has no effect without {need}; add one, or remove the option{place}")
        elif system.build.parameters.get(fault) and is_idle_parameter(system, fault):
            yield Ignored(f"the parameter {fault} has no effect; pass {fault}={fault} to System{place}")


def _unmet_need(system: System, fault: str) -> str | None:
    """Return what a system lacks for a kind of fault to affect it, or None."""
    processes = sum(issubclass(cls, Process) for cls in system.classes.values())
    if fault in {"crashes", "stops"}:
        return None if processes else "a Process"
    if fault in {"cuts", "partitions"} and processes < 2:
        return "a second Process"
    return None if any(system.handlers.values()) else "a message handler"


def is_idle_parameter(system: System, name: str) -> bool:
    """Return whether a parameter is named after a fault, but neither allows one nor changes the system."""
    if name not in system.faults or name in _outline(system)[0]:
        return False
    without = _variant(system, name, 0)
    with_fault = _variant(system, name, system.build.parameters.get(name) or 1)
    return without is not None and with_fault is not None and _outline(without) == _outline(with_fault)


def _outline(system: System) -> tuple[dict[str, float], object]:
    """Return the faults that can occur in a system, and the rest of what a parameter could change."""
    faults = {
        fault: count for fault, count in system.faults.items() if count and not _unmet_need(system, fault)
    }
    states = [encode(state.snapshots_of_()) for state in system.start.values()]
    return faults, (states, system.classes, system.limits)
