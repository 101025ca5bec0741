"""Translate a system of objects into the actions, bounds and symmetries that the engines search."""

from collections import defaultdict
from collections.abc import Hashable, Iterator, Mapping, Sequence
from json import dumps
from typing import Any

from seatrial.core import system as core
from seatrial.core.encoding import encode, format_value
from seatrial.core.liveness import Fairness
from seatrial.core.process import Local, ProcessId, with_batches
from seatrial.core.system import Action, ActionKind, Stutter
from seatrial.objects.declarations.marks import (
    MAY,
    TIMEOUT,
    action_methods,
    is_strong,
    marks_of,
    mode_of,
    step_methods,
)
from seatrial.objects.state.values import Who
from seatrial.objects.steps.anonymous import Mailbox, with_mailbox
from seatrial.objects.steps.branches import Branches
from seatrial.objects.steps.choices import choices_of
from seatrial.objects.steps.events import Do
from seatrial.objects.steps.faults import delivery_action, faults_of, parts_of
from seatrial.objects.steps.limits import field_bounds, network_of
from seatrial.objects.steps.reaction import Reactions
from seatrial.objects.steps.start import with_initial_states
from seatrial.objects.system import State, System
from seatrial.support.text import say

ANY_ACTION = "any-action"
RESERVED_KINDS = {"deliver", "crash", "stop", "lose", "duplicate", "cut", "heal", "partition", "reunite"}


def compile_system(system: System) -> core.System:
    """Translate a system of Python objects into the `core.System` that the search engines take."""
    initial: dict[str, Local] = {**system.start}
    if system.mailbox:
        initial[system.mailbox] = Mailbox()
    if any(system.faults.values()):
        initial[system.environment] = system.budgets.initial()
    reactions = system.reactions = Reactions(system)
    stutters: dict[Hashable, Stutter] = {}
    kinds = list(_method_kinds(system, reactions, stutters))
    if _has_messages(system):
        urgent = any(kind.waits_for_urgent for kind in kinds)
        kinds.insert(
            0,
            ActionKind(
                "deliver",
                "a message arrives",
                for_message=lambda message: delivery_action(system, message),
                urgent=urgent,
            ),
        )
    kinds += faults_of(system)
    if not kinds:  # nothing can happen, and the verdict needs a name for what is missing
        kinds.append(ActionKind(ANY_ACTION, "a method marked @may, @will or @timeout runs", required=True))
    reactions.branch_of = Branches(kinds, stutters).branch_of
    react = with_batches(reactions.react, reactions.react_all)
    compiled = core.System(
        processes=tuple(map(ProcessId, initial)),
        initial_locals=tuple(initial.values()),
        react=with_mailbox(react, merges=system.merge_messages) if system.mailbox else react,
        kinds=tuple(kinds),
        network=network_of(system),
        bounds=(*field_bounds(system), *system.budgets.bounds()),
        symmetries=_interchangeable(system),
        checks_purity=True,
        may_branch=True,
        reorder=reactions.reordered,
    )
    return with_initial_states(compiled, system, reactions)


def fairness_of(system: System) -> Fairness:
    """Return the fairness assumption for a system's liveness properties, with its description in words.

    Whether an action is fair is left to each `Action`, because a subclass or a mutant may change that.
    """
    description = say("enabled @will and @timeout actions are eventually taken")
    if any(is_strong(cls, method) for cls in system.classes.values() for method in action_methods(cls)):
        description = say("{}, the strong ones even if they are enabled only intermittently", description)
    description = say("{}; a @may action need never be taken", description)
    messages = say("messages arrive")
    if system.fair_loss:
        messages = say("no link loses every message" if system.ordered else "no message is lost every time")
    if _has_messages(system):
        description = say("{messages}, and {actions}", messages=messages, actions=description)
    return Fairness(description, per_action=True)


def _has_messages(system: System) -> bool:
    return any(system.handlers.values())


def kind_names(system: System) -> Mapping[tuple[type, str], str]:
    """Return the name that reports use for each action method, by (class, method name).

    That is the method's name with hyphens, qualified by the class that introduced it if it is ambiguous or
    reserved. These names are part of trace ids.
    """
    classes = set(system.classes.values())
    origins = {(cls, method): marks_of(cls, method)[-1][0] for cls in classes for method in step_methods(cls)}
    names = {}
    for (cls, method), origin in origins.items():
        is_ambiguous = any(name == method and other is not origin for (_, name), other in origins.items())
        name = f"{origin.__name__}.{method}" if is_ambiguous or method in RESERVED_KINDS else method
        names[cls, method] = name.replace("_", "-")
    # A kind waits for deliveries as a whole, so timeouts cannot share one with other actions.
    immediate = {name for key, name in names.items() if mode_of(*key) != TIMEOUT}
    return {
        key: f"{name}.timeout" if name in immediate and mode_of(*key) == TIMEOUT else name
        for key, name in names.items()
    }


def _method_kinds(
    system: System, reactions: Reactions, stutters: dict[Hashable, Stutter]
) -> Iterator[ActionKind]:
    """Yield an `ActionKind` for each name of a `may`, `will` or `timeout` method, with all its actions.

    This also fills in `stutters`. For each group of actions that fairness treats as one, it gets a test of
    whether one of them can run without changing anything.
    """
    names = kind_names(system)
    timeouts = {name for key, name in names.items() if mode_of(*key) == TIMEOUT}
    kinds = defaultdict[str, list[Action]](list)
    for process, cls in system.classes.items():
        for method in step_methods(cls):
            kind = names[cls, method]
            kinds[kind] += _actions(system, reactions, process, method, kind, stutters)
    for kind, actions in kinds.items():
        description = f"a process: {kind.replace('-', ' ')}"
        yield ActionKind(kind, description, tuple(actions), waits_for_urgent=kind in timeouts, required=True)


def _actions(  # noqa: PLR0917  # private
    system: System,
    reactions: Reactions,
    process: str,
    method: str,
    kind: str,
    stutters: dict[Hashable, Stutter],
) -> Iterator[Action]:
    """Yield the actions of one process's method: one per choice of arguments and, in a thread, per ``yield``.

    This also adds to `stutters` the tests of whether they can run without changing anything.
    """
    cls = system.classes[process]
    positions = getattr(action_methods(cls)[method], "stops", {None: ""})
    phrase, fair = _phrase(cls, method), mode_of(cls, method) != MAY
    strong = is_strong(cls, method)
    calls, events_by_unit = [], defaultdict[Hashable, list[Do]](list)
    for choice in choices_of(system, process, method):
        arguments = tuple((argument.name, argument.value) for argument in choice if not argument.implicit)
        suffix = f" ({', '.join(format_value(argument.value) for argument in choice)})" if choice else ""
        fairness_unit = (
            process,
            method,
            *(argument for argument in choice if isinstance(argument.value, Who)),
        )
        for position, statement in positions.items():
            event = Do(method, arguments, at=position)
            calls.append(
                (
                    event,
                    fairness_unit,
                    f"{process} continues: {statement}" if statement else f"{process} {phrase}{suffix}",
                )
            )
            events_by_unit[fairness_unit].append(event)
    stutters |= {
        unit: _stutter(system, reactions, process, events) for unit, events in events_by_unit.items()
    }
    for event, fairness_unit, description in calls:
        parts = parts_of(system, process, event)
        # With a single choice and weak fairness, having no effect is the same as being disabled.
        can_stutter = strong or len(events_by_unit[fairness_unit]) > len(positions)
        yield Action(
            kind,
            parts,
            description=description,
            unit=fairness_unit,
            fair=fair,
            strong=strong,
            stutter=stutters[fairness_unit] if can_stutter else None,
            bookkeeper=system.mailbox,
        )


def _stutter(system: System, reactions: Reactions, process: str, events: Sequence[Do]) -> Stutter:
    """Return a test of whether a process can run one of some actions without changing or sending anything."""
    involved = (process, *system.shared_objects[process])

    def project(local: Local) -> Hashable:
        return local if isinstance(local, State) and local.place_ in involved else None

    def is_possible(projections: tuple[Any, ...]) -> bool:
        states = {state.place_: state for state in projections if state is not None}
        if len(states) < len(involved):  # a step has failed
            return False
        local, *shared = (states[name] for name in involved)
        return any(reactions.has_no_effect(local, event, tuple(shared)) for event in events)

    return Stutter(project, is_possible)


def _phrase(cls: type, method: str) -> str:
    """Describe an action by the first line of its docstring, or by its name in the third person."""
    _, marked = marks_of(cls, method)[0]
    if docstring := (marked.__doc__ or "").strip():
        return docstring.splitlines()[0].rstrip(".")
    verb, _, rest = method.lstrip("_").partition("_")
    if verb.endswith("y") and verb[-2:-1] not in "aeou":
        verb = f"{verb[:-1]}ie"
    ending = "es" if verb.endswith(("s", "sh", "ch", "x", "o")) else "s"
    return f"{verb}{ending} {rest.replace('_', ' ')}".strip()


def _interchangeable(system: System) -> tuple[tuple[ProcessId, ...], ...]:
    """Return the lists of processes that are candidates for symmetry reduction.

    Their members have the same class and initial state. The search verifies that they also behave alike.
    """
    starts = {name: dumps({**encode(state), "place_": ""}) for name, state in system.start.items()}
    text = "".join(starts.values())

    def are_alike(group: tuple[str, ...]) -> bool:
        variants = {
            (
                system.classes[name],
                starts[name],
                system.shared_objects[name],
                system.budgets.signature(name),
            )
            for name in group
        }
        return len(group) > 1 and len(variants) == 1 and not any(dumps(name) in text for name in group)

    return tuple(tuple(map(ProcessId, group)) for group in system.groups.values() if are_alike(group))
