"""What can happen in a system of objects: the engine's actions, faults, bounds and symmetries."""

from collections.abc import Iterator, Mapping
from enum import Enum
from itertools import product
from json import dumps
from typing import Any, Literal, get_args, get_origin, get_type_hints

from seatrial.core import system as core
from seatrial.core.encoding import encode, words
from seatrial.core.errors import WrongUsage, expected
from seatrial.core.faults import ENVIRONMENT, budget
from seatrial.core.liveness import Fairness
from seatrial.core.network import Network
from seatrial.core.process import Bound, ProcessId
from seatrial.core.system import Action, ActionKind
from seatrial.objects.faults import Surroundings, arrival, faults_of, parts_of
from seatrial.objects.marks import MAY, TIMEOUT, deeds_of, mode_of
from seatrial.objects.process import Process, messages_of
from seatrial.objects.reaction import Do, Reactions
from seatrial.objects.snapshot import Freezer
from seatrial.objects.system import State, System
from seatrial.objects.values import Truth, Who


def compiled(system: System) -> core.System:
    """Return a system of objects as the engines take it."""
    has_environment = any(system.faults.values())
    limits = dict(system.limits)
    in_flight, copies = limits.pop("messages", limits.pop("in-flight", None)), limits.pop("copies", None)
    return core.System(
        processes=(*map(ProcessId, system.places), *([ENVIRONMENT] if has_environment else [])),
        initial_locals=(*system.start.values(), *([Surroundings()] if has_environment else [])),
        react=Reactions(system).react,
        kinds=(*_deliveries(system), *_deeds(system), *faults_of(system)),
        network=Network(bag=not system.merge_messages, capacity=in_flight, copies=copies),
        bounds=(
            *(_bound(system, name, limit) for name, limit in limits.items()),
            *(budget(name, limit) for name, limit in system.faults.items() if limit),
        ),
        symmetries=_interchangeable(system),
    )


def _deliveries(system: System) -> Iterator[ActionKind]:
    """Yield the arrival of a message: it goes before time-outs, if there are any."""
    kinds = {type(place) for place in system.places.values()}
    if any(map(messages_of, kinds)):
        has_timeouts = any(mode_of(kind, method) == TIMEOUT for kind in kinds for method in deeds_of(kind))
        yield ActionKind(
            "deliver", "a message arrives", about=lambda one: arrival(system, one), urgent=has_timeouts
        )


TAKEN = {"deliver", "crash", "stop", "lose", "duplicate", "cut", "heal", "partition", "reunite"}
"""The kinds of action that every system can have."""


def kinds_of_deeds(system: System) -> Mapping[tuple[str, str], str]:
    """Return for each process and method that it does of its own accord what kind of action that is.

    The name is the method's; with that of its class, if another class does something else by that name.
    """
    owners: dict[str, set[type]] = {}
    owner: dict[tuple[str, str], type] = {}
    for name, place in system.places.items():
        for method in deeds_of(type(place)):
            first = next(
                one for one in reversed(type(place).__mro__) if hasattr(vars(one).get(method), "does")
            )
            owner[name, method] = first
            owners.setdefault(method, set()).add(first)

    def kind(method: str, of: type) -> str:
        is_clear = len(owners[method]) == 1 and method.replace("_", "-") not in TAKEN
        return (method if is_clear else f"{of.__name__}.{method}").replace("_", "-")

    return {(name, method): kind(method, of) for (name, method), of in owner.items()}


def fairness_of(system: System) -> Fairness:
    """Return what a run owes: messages arrive, and what is not marked `may` is done."""
    kinds = {type(place) for place in system.places.values()}
    does = {
        kind: mode_of(type(system.places[name]), method)
        for (name, method), kind in kinds_of_deeds(system).items()
    }
    owed = sorted(kind for kind, how in does.items() if how != MAY)
    if any(map(messages_of, kinds)):
        return Fairness("messages arrive, and a process does what it will do", ("deliver", *owed))
    return Fairness("a process does what it will do", tuple(owed))


def _deeds(system: System) -> Iterator[ActionKind]:
    """Yield what processes do of their own accord, a kind for each name of a method."""
    kinds: dict[str, list[Action]] = {}
    kind_of, patient = kinds_of_deeds(system), set[str]()
    for name, one in system.places.items():
        for method, does in deeds_of(type(one)).items():
            kind = kind_of[name, method]
            if mode_of(type(one), method) == TIMEOUT:
                patient.add(kind)
            for chosen in _choices(system, name, does):
                said = f" ({', '.join(words(value) for _, value in chosen)})" if chosen else ""
                stops = getattr(does, "stops", {None: ""})  # a thread has an action for each of its steps
                for at, text in stops.items():
                    parts = parts_of(system, name, Do(method, chosen, at=at))
                    sentence = f"{name} goes on: {text}" if text else f"{name} {_said(does)}{said}"
                    # It is owed to each process that it can be done with, whatever else the outside chooses.
                    whom = [value for _, value in chosen if isinstance(value, Who)]
                    unit = (name, method, *whom) if len(whom) < len(chosen) else None
                    kinds.setdefault(kind, []).append(Action(kind, parts, sentence=sentence, unit=unit))
    for kind, actions in kinds.items():
        yield ActionKind(
            kind, f"a process: {kind.replace('-', ' ')}", tuple(actions), patient=kind in patient
        )


def _said(method: Any) -> str:
    """Return what a method does as a sentence: its docstring, or its name: “lets the lease expire”."""
    if method.__doc__:
        return str(method.__doc__).strip().splitlines()[0].rstrip(".")
    verb, _, rest = method.__name__.partition("_")
    if verb.endswith("y") and verb[-2:-1] not in "aeou":
        verb = f"{verb[:-1]}ie"
    ending = "es" if verb.endswith(("s", "sh", "ch", "x", "o")) else "s"
    return f"{verb}{ending} {rest.replace('_', ' ')}".strip()


def _choices(system: System, name: str, method: Any) -> Iterator[tuple[tuple[str, Any], ...]]:
    """Yield the arguments that the outside can choose: each has a type with few values."""
    hints = get_type_hints(method)
    _, *arguments = method.__code__.co_varnames[: method.__code__.co_argcount]
    ranges: list[list[Any]] = []
    for argument in arguments:
        kind = hints.get(argument)
        if kind is bool:
            ranges.append([False, True])
        elif get_origin(kind) is Literal:
            ranges.append(list(get_args(kind)))
        elif isinstance(kind, type) and issubclass(kind, Enum):
            ranges.append(list(kind))
        elif isinstance(kind, type) and issubclass(kind, Process):
            ranges.append(
                [one for other, one in system.places.items() if isinstance(one, kind) and other != name]
            )
        else:
            raise WrongUsage(
                f"{method.__qualname__} is done of its own accord, and nothing says what {argument} can be "
                "(expected bool, Literal, an Enum or a class of process as its type)"
            )
    freezer = Freezer()
    for values in product(*ranges):
        yield tuple(
            (argument, freezer.freeze(value)) for argument, value in zip(arguments, values, strict=True)
        )


def _bound(system: System, name: str, limit: int) -> Bound:
    """Return the bound on the size or value of a field, by the name of a process, a list or a class."""
    of, _, field = name.rpartition(".")
    kinds = {one: [base.__name__ for base in type(place).__mro__] for one, place in system.places.items()}
    whom = system.groups.get(of) or tuple(one for one in kinds if one == of or of in kinds[one])
    if not whom:
        known = expected(of, (*system.groups, "messages", "copies"))
        raise WrongUsage(f"the limit on {name} is on nobody ({known})")
    declared = system.start[whom[0]].names_
    if field not in declared:
        raise WrongUsage(f"the limit on {name}: {of} has no {field} ({expected(field, declared)})")

    def measure(local: State) -> int:
        return _size(getattr(local, field)) if local.place_ in whom else 0

    return Bound(name, limit, State, measure)


def _size(value: Any) -> int:
    """Return a number itself, and of what has items how many."""
    if value is None or isinstance(value, Enum):
        return int(value is Truth.YES)
    number = getattr(value, "member", value)
    if isinstance(number, int):
        return number
    parts = [getattr(value, name) for name in ("pairs", "items") if hasattr(value, name)]
    return sum(map(len, parts)) if parts else len(getattr(value, "text", value))


def _interchangeable(system: System) -> tuple[tuple[ProcessId, ...], ...]:
    """Return the lists whose members differ in their names only, for `--symmetry`."""
    said = {name: encode(state) for name, state in system.start.items()}
    text = dumps([{**one, "place_": ""} for one in said.values()])

    def are_alike(group: tuple[str, ...]) -> bool:
        starts = {dumps({**said[name], "place_": ""}) for name in group}
        return len(group) > 1 and len(starts) == 1 and not any(f'"{name}"' in text for name in group)

    return tuple(tuple(map(ProcessId, group)) for group in system.groups.values() if are_alike(group))
