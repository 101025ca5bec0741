"""Find the action kinds that a model cannot be expected to take, so that their absence is no cause for alarm.

Any public method can handle a message, so only the code that mentions it tells a handler from a helper. These
estimates decide between "holds" and "vacuous"; they never change what is explored.
"""

from collections import defaultdict, deque
from collections.abc import Callable, Collection, Iterable
from inspect import unwrap
from types import FunctionType

from seatrial.objects.declarations.fields import class_attribute
from seatrial.objects.declarations.marks import step_methods
from seatrial.objects.declarations.usage import attributes_read, functions_of
from seatrial.objects.inspection.instructions import Op, results_of
from seatrial.objects.process import Process
from seatrial.objects.state.snapshot import Freezer
from seatrial.objects.state.survey import ModelSurvey
from seatrial.objects.state.values import Who
from seatrial.objects.steps.actions import kind_names
from seatrial.objects.steps.choices import choices_of
from seatrial.objects.system import System

_CONTAINER_METHODS = {name for cls in (list, dict, set, deque) for name in dir(cls)}


def kinds_without_arguments(system: System) -> list[str]:
    """Return the names of the actions that can never run, because a parameter has no possible value.

    An example is a parameter that is annotated with a process class of which there is no other instance.
    """
    names = kind_names(system)
    possible = {
        names[cls, method]
        for name, cls in system.classes.items()
        for method in step_methods(cls)
        if next(choices_of(system, name, method), None) is not None
    }
    return sorted({*names.values()} - possible)


def kinds_without_peers(system: System) -> set[str]:
    """Return the names of the actions that, in every process, read a peer field that `System` left empty."""
    names, kinds = kind_names(system), defaultdict[str, list[bool]](list)
    for name, cls in system.classes.items():
        empty = {field for field, peers in system.wired_peers[name].items() if not peers}
        for method in step_methods(cls):
            function = unwrap(class_attribute(cls, method))
            fields = attributes_read(function)[0] if isinstance(function, FunctionType) else set()
            kinds[names[cls, method]].append(not empty.isdisjoint(fields))
    return {kind for kind, uses in kinds.items() if all(uses)}


def expects_messages(system: System, observers: Iterable[Callable[..., object]]) -> bool:
    """Guess whether a model is meant to send messages: whether a method looks like a message handler.

    `observers` are the scenario function and the properties. A method that only they call is not a handler.
    """
    classes = set(system.classes.values())
    methods = {function for cls in classes for _, function in functions_of(cls)}
    impossible = kinds_without_arguments(system)
    idle = {unwrap(class_attribute(*key)) for key, kind in kind_names(system).items() if kind in impossible}
    functions = ModelSurvey(classes).functions() | methods
    used, sent = _names_in(ModelSurvey(observers).functions() - methods) - _CONTAINER_METHODS, set[str]()
    for function in functions:
        own, others = attributes_read(function)
        used |= own | (others if function in idle else set())
        if function not in idle:
            strings = {value for value in function.__code__.co_consts if type(value) is str}  # for getattr
            sent |= others | strings if function in methods else own | others | strings
    # The receiver of such a call may be a container or a shared object, or be ``self`` in a free function.
    ambiguous = (
        _CONTAINER_METHODS.union(*(dir(cls) for cls in classes if not issubclass(cls, Process))) & used
    )
    ambiguous |= _names_in(functions - methods)
    sends_by_name = not {"remote", "send"}.isdisjoint(_names_in(functions))
    is_alone = sum(isinstance(process, Process) for process in system.participants.values()) == 1
    known = _known_to_others(system)

    def is_handler(process: str, name: str) -> bool:
        results = _results(class_attribute(system.classes[process], name))
        if name not in sent:
            return not results and name not in used
        if results - {"call"}:  # a call may be the sending of another message
            return False
        return sends_by_name or (process in known if name in ambiguous else not is_alone)

    return any(is_handler(process, name) for process, names in system.handlers.items() for name in names)


def _names_in(functions: Iterable[FunctionType]) -> set[str]:
    return {
        name for function in functions for names in (*attributes_read(function), function.__code__.co_names)
        for name in names
    }  # fmt: skip


def _results(method: Callable[..., object]) -> set[str]:
    """Return the opcode families, such as "call" or "load", that compute a method's non-None results."""
    function = unwrap(method)
    results = results_of(function.__code__) if isinstance(function, FunctionType) else []
    return {op.family for op in results if op.kind is not Op.CONSTANT or op.value is not None}


def _known_to_others(system: System) -> Collection[str]:
    """Return the processes that another process holds in an initial field or gets as an argument."""
    known = set[str]()
    for name, process in system.participants.items():
        freezer = Freezer()
        freezer.freeze([*vars(process).values()])
        arguments = (
            argument.value
            for method in step_methods(type(process))
            for choice in choices_of(system, name, method)
            for argument in choice
        )
        known |= {*freezer.processes, *(value.name for value in arguments if isinstance(value, Who))} - {name}
    return known
