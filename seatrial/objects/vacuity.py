"""Find the action kinds that a model cannot be expected to take, so that their absence is not vacuous.

Any public method can handle a message, so only the code that mentions it tells a handler from a helper. These
estimates decide between "holds" and "vacuous"; they never change what is explored.
"""

from collections.abc import Callable, Collection, Iterable
from inspect import unwrap
from itertools import pairwise
from types import FunctionType

from seatrial.objects.actions import kind_names
from seatrial.objects.choices import choices_of
from seatrial.objects.fields import class_attribute
from seatrial.objects.marks import step_methods
from seatrial.objects.origin import instructions_of
from seatrial.objects.process import Process
from seatrial.objects.snapshot import Freezer
from seatrial.objects.survey import ModelSurvey
from seatrial.objects.system import System
from seatrial.objects.usage import attributes_read, functions_of
from seatrial.objects.values import Who


def kinds_without_arguments(system: System) -> list[str]:
    """Return the action kinds that no process can take, such as those that need a peer where it has none."""
    names = kind_names(system)
    possible = {
        names[type(process), method]
        for name, process in system.participants.items()
        for method in step_methods(type(process))
        if next(choices_of(system, name, method), None) is not None
    }
    return sorted({*names.values()} - possible)


def expects_messages(system: System, observers: Iterable[Callable[..., object]]) -> bool:
    """Return whether some method looks like a message handler. `observers` are the properties."""
    classes = {type(process) for process in system.participants.values()}
    methods = {function for cls in classes for _, function in functions_of(cls)}
    impossible = kinds_without_arguments(system)
    idle = {unwrap(class_attribute(*key)) for key, kind in kind_names(system).items() if kind in impossible}
    local, sent, mentioned = _names_in(ModelSurvey(observers).functions() - methods), set[str](), set[str]()
    functions = ModelSurvey(classes).functions() | methods
    for function in functions:
        own, others = attributes_read(function)
        mentioned |= own | others
        local |= own if function in methods else own | others  # a free function may be given ``self``
        if function not in idle:
            sent |= others if function in methods else own | others
    sends_by_name = not {"remote", "send"}.isdisjoint(_names_in(functions))
    is_alone = sum(isinstance(process, Process) for process in system.participants.values()) == 1
    known = _known_to_others(system)

    def is_handler(process: str, name: str) -> bool:
        results = _results(class_attribute(type(system.participants[process]), name))
        if name not in sent:
            return not results and name not in local and name not in mentioned
        if results - {"CALL"}:  # a call may be the sending of another message
            return False
        return sends_by_name or (process in known if name in local else not is_alone)

    return any(is_handler(process, name) for process, names in system.handlers.items() for name in names)


def _names_in(functions: Iterable[FunctionType]) -> set[str]:
    return {
        name for function in functions for names in (*attributes_read(function), function.__code__.co_names)
        for name in names
    }  # fmt: skip


def _results(method: Callable[..., object]) -> set[str]:
    """Return the names of the instructions that compute a method's results other than None."""
    function = unwrap(method)
    ops = instructions_of(function.__code__) if isinstance(function, FunctionType) else []
    results = [op for op, following in pairwise(ops) if following.opname == "RETURN_VALUE"]
    results += [op for op in ops if op.opname == "RETURN_CONST"]
    return {
        op.opname.partition("_")[0] for op in results if "CONST" not in op.opname or op.argval is not None
    }


def _known_to_others(system: System) -> Collection[str]:
    """Return the processes that another one starts with in a field, or gets as the argument of an action."""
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
        known |= {*freezer.names, *(value.name for value in arguments if isinstance(value, Who))} - {name}
    return known
