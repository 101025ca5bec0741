"""Find the processes that a scenario function creates but does not use, and the faults that cannot occur."""

from collections.abc import Iterator
from itertools import pairwise

from seatrial.objects.declarations.fields import fields_of, may_be_wired
from seatrial.objects.declarations.marks import action_methods
from seatrial.objects.inspection.bytecode import Body, defined_at, reachable
from seatrial.objects.inspection.instructions import Op, all_instructions
from seatrial.objects.inspection.origin import location
from seatrial.objects.predicates.properties import property_functions
from seatrial.objects.process import NEW, Participant, Process, role_of
from seatrial.objects.state.survey import ModelSurvey
from seatrial.objects.state.values import get_fields
from seatrial.objects.system import System

LINK_FAULTS = frozenset({"cuts", "partitions"})


def omitted_processes(system: System) -> Iterator[str]:
    """Yield an error for each process that the scenario function created but forgot to pass to `System`.

    One that could not affect the others, or that may be meant for other values of the parameters, is a spare.
    """
    for process, place in system.build.created.values():
        if role_of(process) == NEW:
            bodies = list(reachable(Body.of(system.build.scenario.make, ())))
            has_variants = bool(system.build.parameters) or any(map(_may_select, bodies))
            is_forgotten = not has_variants or any(place in _unused_assignments(body) for body in bodies)
            if is_forgotten and _could_act_on_others(process):
                yield (
                    f"an instance of {type(process).__name__} is created, but it is not in the System and so "
                    f"takes no step; pass it to System, or do not create it ({place})"
                )


def _could_act_on_others(process: Participant) -> bool:
    """Return whether a process has an action, and refers to another process or has a field for one."""
    values = ModelSurvey(get_fields(process).values()).values()
    has_peer = any(isinstance(value, Participant) for value in values)
    has_field = any(map(may_be_wired, fields_of(type(process)).values()))
    return bool(action_methods(type(process))) and (has_peer or has_field)


def _may_select(body: Body) -> bool:
    """Return whether a function has a condition, index, slice or operator, so that it may omit a process."""
    return any(
        op.family == "binary" or (op.kind in {Op.BRANCH, Op.JUMP_IF_TRUE, Op.CHANGE_ITEM} and not op.is_loop)
        for op in body.instructions
    )


def _unused_assignments(body: Body) -> Iterator[str]:
    """Yield each line that assigns a local variable which is never read, except to set an attribute.

    Loop variables do not count, nor does unpacking, since both often have a placeholder such as ``_``.
    """
    unpacking = {op.span.lineno for op in body.instructions if op.family == "unpack"}
    pairs = list(pairwise(body.instructions))
    unused = set(body.code.co_varnames)
    for op, following in pairs:
        target = op.loaded if following.kind is Op.STORE_ATTRIBUTE else None
        unused -= set(op.variables_loaded) - {target}
    for op, following in pairs:
        line = following.span.lineno
        if unused.intersection(following.variables_stored) and not op.is_loop and line not in unpacking:
            yield location(body.code, line)


def idle_faults(system: System) -> Iterator[str]:
    """Yield an error for each fault that is asked for but cannot occur, such as a loss without messages."""
    for fault, budget in system.faults.items():
        need = _unmet_need(system, fault) if budget and not _is_too_small_for(system, fault) else None
        if system.build.parameters.get(fault, 0) not in {0, budget} and not _is_read(system, fault):
            need = f"System({fault}={fault})"
        if need:
            yield (
                f"the fault {fault} cannot occur without {need}; add that, or remove or rename "
                f"{fault}{defined_at(system.build.scenario.make)}"
            )


def _is_too_small_for(system: System, fault: str) -> bool:
    """Return whether a fault of links lacks only the peers that a longer list of processes would supply."""
    listed = (system.classes[name] for key, group in system.groups.items() for name in group if name != key)
    return fault in LINK_FAULTS and any(issubclass(cls, Process) for cls in listed)


def _is_read(system: System, parameter: str) -> bool:
    """Return whether the scenario function or a property reads a parameter.

    It may then mean something other than the fault of its name, as the partitions of a topic do. Other
    values would show its effect, but users do not expect the function to be called with those.
    """
    scenario = system.build.scenario
    return any(
        parameter in op.variables_loaded or op.loaded == "locals"
        for function in (scenario.make, *property_functions(scenario.definitions))
        for body in Body.of(function, ())
        for op in all_instructions(body.code)
    )


def is_idle_parameter(system: System, name: str) -> bool:
    """Return whether a scenario parameter is named after a fault, such as ``losses``, that cannot occur.

    That is so if the system lacks what the fault needs, or if a nonzero value did not reach `System`.
    """
    return name in system.faults and bool(
        _unmet_need(system, name) or (system.build.parameters.get(name) and not system.faults[name])
    )


def _unmet_need(system: System, fault: str) -> str | None:
    """Return what a system lacks for a kind of fault to affect it, or None."""
    processes = sum(issubclass(cls, Process) for cls in system.classes.values())
    if fault in {"crashes", "stops"}:
        return None if processes else "a Process"
    if fault in LINK_FAULTS and processes < 2:
        return "a second Process"
    return None if any(system.handlers.values()) else "a message handler"
