"""Bind the parameters of a property to processes, messages and scenario parameters, before the search."""

import re
import sys
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property, partial
from inspect import Parameter
from itertools import product, repeat
from operator import call, itemgetter
from types import SimpleNamespace, UnionType
from typing import Any, Union, get_args, get_origin, get_type_hints

from attrs import frozen

from seatrial.core.errors import ModelError, suggest_name
from seatrial.objects.declarations.fields import classes_by_name
from seatrial.objects.declarations.marks import VARIADIC
from seatrial.objects.inspection.bytecode import layers
from seatrial.objects.message import InFlight
from seatrial.objects.process import Participant, Process, Shared
from seatrial.objects.system import System
from seatrial.support.annotations import signature

BEFORE, AFTER, MESSAGE, MESSAGES = "<before>", "<after>", "<message>", "<messages>"
"""Placeholders for arguments: a process before and after a step, one message, and all messages."""

NETWORKS = (MESSAGE, MESSAGES, (BEFORE, MESSAGES), (AFTER, MESSAGES))
"""The keys that stand for messages, not for processes, in the mapping of states that a `Check` takes."""

IN_FLIGHT = "in_flight"
"""The attribute of a whole system that has its messages."""

_PLACEHOLDER = re.compile(r".|.*\d")
"""Names such as ``a`` and ``n1``, which say nothing about the role of a process."""


@frozen(eq=False)
class Fixed:
    """An argument that is the same in every state: a scenario parameter or a default."""

    value: Any


@frozen
class Group:
    """An argument that is a collection of processes."""

    names: tuple[str, ...]
    container: type = list


@frozen(eq=False)
class WholeSystem:
    """An argument that is the whole system, before or after a step according to `side`.

    `groups` has the process names for each keyword that was passed to `System`.
    """

    side: str
    groups: Mapping[str, str | tuple[str, ...]]
    has_messages: bool


Argument = str | Group | Fixed | WholeSystem


@frozen
class Binding:
    """One assignment of arguments, such as processes, to the parameters of a property.

    The first `positional` arguments are passed by position.
    """

    arguments: Mapping[str, Argument]
    positional: int

    @cached_property
    def singles(self) -> tuple[str, ...]:
        """The names of the processes that are passed as single arguments, not inside a collection."""
        return tuple(value for value in self.arguments.values() if isinstance(value, str))

    @cached_property
    def processes(self) -> tuple[str, ...]:
        """The names of all processes in the arguments, without repeats."""
        return tuple(name for name in self.names if name not in {MESSAGE, MESSAGES})

    @cached_property
    def names(self) -> tuple[str, ...]:
        """The names of all processes and message placeholders in the arguments, without repeats.

        Those in `singles` keep their relative order.
        """
        names, singles = list[str](), self.singles
        for value in self.arguments.values():
            if isinstance(value, Group):
                names += [name for name in value.names if name not in singles]
            elif isinstance(value, str):
                names.append(value)
            elif isinstance(value, WholeSystem) and value.has_messages:
                names.append(MESSAGES)
        return tuple(dict.fromkeys(names))

    @cached_property
    def has_messages(self) -> bool:
        return self.names != self.processes

    @cached_property
    def _getters(self) -> list[Callable[[Mapping[Any, Any]], Any]]:
        return [*map(_getter, self.arguments.values())]

    def fill(self, objects: Mapping[Any, Any]) -> tuple[tuple[Any, ...], dict[str, Any]]:
        """Return the positional and keyword arguments for the property, given its processes by name."""
        values, count = tuple(map(call, self._getters, repeat(objects))), self.positional
        if count == len(values):
            return values, {}
        return values[:count], dict(zip([*self.arguments][count:], values[count:], strict=True))


class _SystemView(SimpleNamespace):
    """The ``before`` or ``after`` argument of a step property, with an attribute for each process or list."""

    def __getattr__(self, name: str) -> Any:
        if name == IN_FLIGHT:
            raise ModelError(
                f"it reads {name} in code that could not be found before the search, so messages were not "
                f"recorded; mention before.{name} in the property itself, or pass it to the helper"
            )
        if name.startswith("__"):
            raise AttributeError(name)
        raise ModelError(f"the System has no {name} ({suggest_name(name, [*vars(self), IN_FLIGHT])})")


def _getter(argument: Argument) -> Callable[[Mapping[Any, Any]], Any]:
    """Return a function that builds the value of an argument from a mapping of processes and messages."""
    if isinstance(argument, Group):
        return _collector(argument.container, argument.names)
    if isinstance(argument, WholeSystem):
        side = argument.side
        getters: dict[str, Callable[[Any], Any]] = {}
        if argument.has_messages:
            getters[IN_FLIGHT] = lambda objects: [*objects[side, MESSAGES]]
        for group, names in argument.groups.items():
            is_single = isinstance(names, str)
            getters[group] = (
                itemgetter((side, names)) if is_single else _collector(list, product([side], names))
            )
        return lambda objects: _SystemView(**{name: get(objects) for name, get in getters.items()})
    if isinstance(argument, Fixed):
        return lambda _: argument.value
    if argument == MESSAGES:
        return lambda objects: [*objects[MESSAGES]]
    return (lambda objects: objects[MESSAGE][0]) if argument == MESSAGE else itemgetter(argument)


def _collector(container: type, keys: Iterable[Any]) -> Callable[[Mapping[Any, Any]], Any]:
    keys = tuple(keys)
    if len(keys) < 2:  # `itemgetter` would not return a tuple
        return lambda objects: container([objects[key] for key in keys])
    get = itemgetter(*keys)
    return lambda objects: container([*get(objects)])


class Binder:
    """Matches the parameters of a property function with processes, messages and scenario parameters.

    It goes by their names and annotations, and raises ModelError for a parameter that matches nothing.
    """

    def __init__(self, function: Callable[..., Any], system: System, values: Mapping[str, Any]) -> None:
        self._system, self._values = system, values
        self._function = function
        supplied = function.keywords if isinstance(function, partial) else {}
        self._parameters = {
            name: parameter
            for name, parameter in signature(function).parameters.items()
            if name not in supplied
        }
        self._positional = sum(p.kind <= Parameter.POSITIONAL_OR_KEYWORD for p in self._parameters.values())
        self._hints = {name: self._resolve(parameter) for name, parameter in self._parameters.items()}
        self.warnings: list[str] = []
        """Parameters whose name and annotation disagree, each with the reading chosen and a remedy."""

    def bindings(self, goal: Binding | None = None) -> list[Binding]:
        """Return every assignment of arguments to the parameters in which no process is passed twice.

        For an ``after=`` function, `goal` has the arguments of its property. A parameter with the same name
        gets the same argument.
        """
        ranges = [self._from_goal(name, goal) or self._candidates(name) for name in self._parameters]
        found = (
            Binding(dict(zip(self._parameters, choice, strict=True)), self._positional)
            for choice in product(*ranges)
        )
        if ranges.count([MESSAGE]) + ranges.count([MESSAGES]) > 1:
            raise ModelError("it has several parameters for messages; use one, of the type list[InFlight]")
        return [binding for binding in found if len(set(binding.singles)) == len(binding.singles)]

    def transition_binding(self, attributes: Collection[str]) -> Binding | None:
        """Return the arguments for a property ``f(before: System, after: System)``, or None for other forms.

        `attributes` are the names that its code mentions. It gets the messages only if ``in_flight`` is one.
        """
        sides = _in_time_order([name for name, hint in self._hints.items() if hint is System])
        if not sides:
            return None
        system = self._system
        groups = {group: group if names == (group,) else names for group, names in system.groups.items()}
        has_messages = IN_FLIGHT in attributes and IN_FLIGHT not in groups
        wholes = dict(zip(sides, (BEFORE, AFTER), strict=False))
        arguments = {
            name: WholeSystem(wholes[name], groups, has_messages)
            if name in wholes
            else self._candidates(name)[0]
            for name in self._parameters
        }
        if len(sides) != 2 or not all(isinstance(value, WholeSystem | Fixed) for value in arguments.values()):
            raise ModelError(
                "a step property of the whole system takes (before: System, after: System) and scenario "
                "parameters; read processes from those, as in before.lock"
            )
        return Binding(arguments, self._positional)

    def step_binding(self) -> tuple[Binding, Collection[str]]:
        """Return the arguments for a property ``f(before, after)``, and the processes that it applies to.

        Raises ModelError if the parameters do not have that form.
        """
        everyone = tuple(self._system.participants)
        if (
            any(parameter.kind is Parameter.VAR_POSITIONAL for parameter in self._parameters.values())
            and not self._positional
        ):
            return Binding({BEFORE: BEFORE, AFTER: AFTER}, 2), everyone
        names = [name for name, parameter in self._parameters.items() if parameter.kind not in VARIADIC]
        sides = [
            name
            for name in names
            if len(names) == 2 or name not in self._values or self._instances(self._hints[name])
        ][:2]
        sides = _in_time_order(sides)
        usage = (
            "each_step supports one process before and after a step, and scenario parameters; write "
            "(before: Server, after: Server), or (before: System, after: System) to relate several processes"
        )
        hints = [self._hints[name] for name in sides]
        if len(sides) < 2 or InFlight in hints or any(map(_collection, hints)):
            raise ModelError(usage)
        ranges = [set(found) for found in map(self._instances, hints) if found is not None]
        if len(ranges) == 2 and any(ranges) and not set.intersection(*ranges):
            raise ModelError(usage)
        arguments: dict[str, Argument] = {}
        for name in names:
            match [(BEFORE, AFTER)[sides.index(name)]] if name in sides else self._candidates(name):
                case [argument] if name in sides or isinstance(argument, Fixed):
                    arguments[name] = argument
                case _:
                    raise ModelError(usage)
        return Binding(arguments, self._positional), set.union(*ranges) if ranges else everyone

    def _from_goal(self, name: str, goal: Binding | None) -> Sequence[Argument]:
        """Return a list with the argument that an ``after=`` function's parameter shares with its property.

        `goal` has the property's arguments. The list is empty if none has this name, or if the parameter
        should keep its own default.
        """
        argument = None if goal is None else goal.arguments.get(name)
        if argument is None:
            return []
        if isinstance(argument, Fixed) and self._parameters[name].default is not Parameter.empty:
            return []
        instances = self._instances(self._hints[name])
        if instances is not None and not self._user_classes([argument]) & self._user_classes(instances):
            raise ModelError(
                f"{name} has different types in the property and in after=; use the same annotation for the "
                "same process, or different names for different processes"
            )
        return [argument]

    def _user_classes(self, names: Collection[Argument]) -> set[type]:
        classes = (cls for name, cls in self._system.classes.items() if name in names)
        return {base for cls in classes for base in cls.__mro__} - {*Process.__mro__, Shared}

    def _candidates(self, name: str) -> Sequence[Argument]:
        """Return every argument that a parameter can take, by its annotation, its name or its default.

        Raises ModelError if there is none.
        """
        parameter, hint = self._parameters[name], self._hints[name]
        if parameter.kind in VARIADIC:
            raise ModelError(
                f"cannot bind {parameter}; name each parameter, and use functools.wraps in decorators"
            )
        if InFlight in _alternatives(hint):
            return [MESSAGE]
        if (collection := _collection(hint)) is not None and collection[1] is InFlight:
            if collection[0] is not list:
                raise ModelError(f"messages are passed in a list; annotate {name} with list[InFlight]")
            return [MESSAGES]
        if hint is System:
            raise ModelError(
                f"only each_step takes a System; replace {name} with the processes that it reads"
            )
        if (instances := self._instances(hint)) is not None:
            return self._annotated(name, instances)
        if (group := self._group(name)) is not None:
            return [group]
        if name in self._system.participants and not self._is_number(name):
            return [name]
        if name in self._values or parameter.default is not parameter.empty:
            return [Fixed(self._values.get(name, parameter.default))]
        raise ModelError(
            f"{name} is not a process or a scenario parameter "
            f"({suggest_name(name, [*self._system.groups, *self._values])}); rename it, or annotate it "
            "with a "
            "process class"
        )

    def _is_number(self, name: str) -> bool:
        return name in self._values and self._hints[name] in (int, bool)

    def _named(self, name: str) -> tuple[str, ...]:
        return (name,) if name in self._system.participants else self._system.groups.get(name, ())

    def _names_all(self, instances: Iterable[str]) -> bool:
        """Return whether each of these processes, or its list, is named by a parameter of the function."""
        roles = (name for name in self._parameters if not _PLACEHOLDER.fullmatch(name))
        return {process for name in roles for process in self._named(name)}.issuperset(instances)

    def _annotated(self, name: str, instances: tuple[str, ...]) -> Sequence[str]:
        """Return the processes that the parameter `name` ranges over, given those that match its annotation.

        This adds a warning if the parameter's name suggests other processes.
        """
        if not instances and name in self._system.participants:  # as after redefining a class in a notebook
            return [name]
        if not instances:
            raise ModelError(
                f"no process matches the annotation of {name}; add one to the System, or change it"
            )
        if not self._named(name) or instances == (name,):
            return instances
        listed = ", ".join(instances)
        if name in instances and self._names_all(instances):
            self.warnings.append(
                f"{listed} are bound by name, because the parameters name them all; remove the annotations "
                "to confirm that, or rename the parameters to check every order"
            )
            return [name]
        self.warnings.append(
            f"{name} is also a name in the System, but its annotation makes it each of {listed}; rename the "
            "parameter to confirm that, or remove the annotation to bind it by name"
        )
        return instances

    def _group(self, name: str) -> Group | None:
        container, element = _collection(self._hints[name]) or (list, None)
        instances = self._instances(element)
        if name not in self._system.groups or name in self._system.participants or self._is_number(name):
            return None if instances is None else Group(instances, container)
        members = self._system.groups[name]
        if instances is not None and not self._names_all(set(instances) - set(members)):
            self.warnings.append(
                f"{name} is the list of that name in the System, not all of {', '.join(instances)}; remove "
                "the annotation to confirm that, or rename the parameter to get them all"
            )
        return Group(members, container)

    def _instances(self, hint: Any) -> tuple[str, ...] | None:
        """Return the names of the processes that match an annotation, or None if it describes no process."""
        origins = (get_origin(option) or option for option in _alternatives(hint))
        classes = [cls for cls in origins if isinstance(cls, type) and cls not in {object, Any}]
        found = tuple(
            name
            for name, process in self._system.participants.items()
            if any(_matches(process, cls) for cls in classes)
        )
        return found if found or any(Participant in cls.__mro__ for cls in classes) else None

    def _resolve(self, parameter: Parameter) -> Any:
        """Evaluate an annotation. A string may name any class in the system, even a local one."""
        if parameter.annotation is parameter.empty:
            return None
        functions = layers(self._function)
        namespace = functions[-1].__globals__ if functions else {}
        classes = self._system.classes.values()
        bases = [base for cls in classes for base in cls.__mro__]
        local = {
            name: cls
            for name, cls in classes_by_name(classes).items()
            if not any(namespace.get(name) is base for base in bases)
        }
        # These may have been imported inside a function, or only for type checkers.
        fallback = {"InFlight": InFlight, "System": System, **vars(sys.modules[Sequence.__module__])}
        holder = SimpleNamespace(__annotations__={"hint": parameter.annotation})
        try:
            return get_type_hints(holder, fallback | namespace, local)["hint"]
        except (NameError, AttributeError, SyntaxError, TypeError) as error:
            raise ModelError(
                f"cannot evaluate the annotation of {parameter.name} ({error}); name a process class of the "
                "System, or remove the annotation"
            ) from None


def _in_time_order(sides: list[str]) -> list[str]:
    """Return two parameter names in the order before, after.

    They are swapped only if they are ``after, before`` or ``new, old``.
    """
    return sides[::-1] if sides in (["after", "before"], ["new", "old"]) else sides


def _matches(process: Participant, cls: type) -> bool:
    if getattr(cls, "_is_protocol", False) and not getattr(cls, "_is_runtime_protocol", False):
        return cls in type(process).__mro__
    return cls.__module__ != Sequence.__module__ and isinstance(process, cls)


def _alternatives(hint: Any) -> Iterator[Any]:
    """Yield the members of a union, looking through ``type`` aliases, NewTypes and bounded TypeVars."""
    inner = [getattr(hint, name, None) for name in ("__value__", "__supertype__", "__bound__")]
    options = get_args(hint) if get_origin(hint) in {Union, UnionType} else tuple(filter(None, inner))
    if not options:
        yield hint
    for option in options:
        yield from _alternatives(option)


def _collection(hint: Any) -> tuple[type, Any] | None:
    """Return the container and the element type of an annotation such as ``Sequence[Node]``."""
    for option in _alternatives(hint):
        origin, arguments = get_origin(option), get_args(option)
        for container in (list, tuple, set, frozenset):
            is_standard = getattr(origin, "__module__", None) in {"builtins", Sequence.__module__}
            if arguments and is_standard and issubclass(container, origin):
                return container, arguments[0]
    return None
