"""Threads: actions with ``yield`` between their atomic steps.

A generator has no snapshot, so the method is replaced by one that takes a single step and keeps the position
and the live variables in fields.
"""

from collections.abc import Callable, Collection, Iterator
from contextvars import ContextVar
from dataclasses import field
from functools import wraps
from inspect import CO_VARARGS, CO_VARKEYWORDS, isgeneratorfunction
from itertools import pairwise
from types import FunctionType
from typing import Any

from seatrial.core.errors import ModelError
from seatrial.objects.declarations.marks import definitions_of, mode_of
from seatrial.objects.inspection.bytecode import closure_cells
from seatrial.objects.inspection.instructions import Op, instructions_of, results_of
from seatrial.objects.inspection.origin import original_code
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.survey import ModelSurvey
from seatrial.objects.state.values import Unset
from seatrial.objects.threads.loans import SharedReferenceEncoder, SharedReferenceResolver
from seatrial.objects.threads.resumable import CALL, START, Frame, Resumable, Suspension, compile_helper
from seatrial.objects.threads.syntax import generated_name, thread_error
from seatrial.support.annotations import class_annotations

DONE = "done"
"""The position of a thread that has returned."""

UNSET = Unset.UNSET

_POSITION = generated_name("position")
"""The variable that numbers the thread's own ``yield``, while `at` has a label inside ``yield from``."""

_IS_RUNNING = ContextVar("is_running", default=False)

Variables = dict[str, Any]
Advance = Callable[[Any, str, Variables], tuple[str | None, Variables]]
"""Runs one step of a thread: maps the process, a label and variables to the next label and variables."""


def make_thread(cls: type) -> None:
    """If a class has a generator action, replace it with a method that runs from one ``yield`` to the next.

    The class gains a field ``at`` for the position, and one for each local variable to keep. The new method
    has the attributes `stops`, the text of the next statement by label, and `fields`, the initial values.
    Raises WrongUsage if the generator cannot be resumed.
    """
    threads = {}
    for name in dict.fromkeys(name for base in cls.__mro__[:-1] for name in vars(base)):
        generators = [layer for _, layer in definitions_of(cls, name) if isgeneratorfunction(layer)]
        if generators and mode_of(cls, name):
            threads[name] = generators[0]
    if not threads:
        return
    name, *others = threads
    code = threads[name].__code__
    if others:
        raise thread_error(
            code, f"{cls.__name__} has `yield` in {name} and {others[0]}; use one process per thread"
        )
    taken = set(_attribute_names(cls))
    if "at" in taken:
        raise thread_error(
            code, f"a thread keeps its position in `at`; rename the attribute {cls.__name__}.at"
        )
    method = getattr(cls, name)
    if _is_step(method):
        if taken.isdisjoint(method.fields):
            return
        method = method.__wrapped__
    step = _make_step(method, threads[name], taken)
    for field_name, value in step.fields.items():
        cls.__annotations__[field_name] = "object"
        setattr(cls, field_name, field(default=value, init=False))
    setattr(cls, name, step)


def link_threads(processes: Collection[object], shared: type, survey: ModelSurvey) -> None:
    """Give the threads of a system the information that requires an analysis of the whole model.

    This records which fields of instances of the class `shared` may be reassigned. It also adds the ``yield``
    labels of helper generators to each thread that uses ``yield from``. `survey` has the model's code.
    """
    for process in processes:
        if isinstance(process, shared):  # a `Loan` cannot refer to a field that may be reassigned
            reassigned = SCOPE.get().reassigned.setdefault(type(process), set())
            reassigned.update(filter(survey.may_assign, vars(process)))
    bases = {base for process in processes for base in type(process).__mro__}
    for step in (step for base in bases for step in _steps(base) if step.delegates):
        for code, namespace in survey.generators:
            for stop in getattr(compile_helper(code, namespace), "stops", ()):
                if stop.label != DONE and (stop.is_named or step.is_wrapped):
                    step.stops.setdefault(stop.label, stop.text if stop.is_named else f"{step.__name__}()")


def _is_step(method: object) -> bool:
    """Return whether a method is one that `make_thread` has put in place of a generator."""
    return isinstance(method, FunctionType) and method.__globals__ is globals()


def _steps(cls: type) -> list[Any]:
    return [*filter(_is_step, vars(cls).values())]


def _attribute_names(cls: type) -> Iterator[str]:
    """Yield the names that a class declares or assigns in a constructor, except the fields of its thread."""
    for base in cls.__mro__:
        generated = {name for step in _steps(base) for name in step.fields}
        yield from {*vars(base), *class_annotations(base)} - generated
        for method in vars(base).values():
            if isinstance(method, FunctionType) and method.__code__.co_filename != "<string>":
                for load, store in pairwise(instructions_of(method.__code__)):
                    is_own = load.loaded in method.__code__.co_varnames[:1]
                    if store.kind is Op.STORE_ATTRIBUTE and is_own and "init" in method.__name__:
                        yield store.value


def _make_step(method: Any, generator: FunctionType, taken: set[str]) -> Any:
    """Return a method that runs a thread from one ``yield`` to the next, and keeps its variables in fields.

    `method` is the action, and `generator` the function behind its decorators. `taken` has the attribute
    names that those fields must avoid.
    """
    is_wrapped = _is_wrapper(method)
    if is_wrapped:
        inner = getattr(compile_helper(original_code(generator.__code__), generator.__globals__), "stops", ())
        stops = {START: f"{generator.__name__}()", **{stop.label: stop.text for stop in inner}}
        advance, variables = _advance_through_wrapper(method), [CALL]
    else:
        advance, stops, variables = _advance_directly(method)
    fields = {
        name: generated_name(f"local_{name}") if name in taken or name == "at" else name for name in variables
    }

    @wraps(method)
    def step(process: Any) -> Any:
        if _IS_RUNNING.get():  # as in ``yield from super().run()``
            return method(process)
        values, redeem = vars(process), SharedReferenceResolver().convert
        saved = {name: redeem(values[key]) for name, key in fields.items() if values[key] is not UNSET}
        values.update(dict.fromkeys(fields.values(), UNSET))
        del redeem  # it would keep dead closures alive
        token = _IS_RUNNING.set(True)
        try:
            label, kept = advance(process, values["at"], saved)
        finally:
            _IS_RUNNING.reset(token)
        if label not in stops and (label != DONE or kept):
            raise ModelError(f"a helper yields the reserved or unknown label {label!r}; rename or remove it")
        lending = SharedReferenceEncoder(process)
        values.update({fields[name]: lending.convert(value) for name, value in kept.items()}, at=label)
        lending.refuse_generators()
        return None

    initial = {"at": next(iter(stops)), **dict.fromkeys(fields.values(), UNSET)}
    vars(step).update(stops=stops, fields=initial, delegates=CALL in variables, is_wrapped=is_wrapped)
    return step


def _is_wrapper(method: Any) -> bool:
    """Return whether a method returns the generator of another function, as a decorator's wrapper does."""
    if not isinstance(method, FunctionType) or method.__code__.co_flags & (CO_VARARGS | CO_VARKEYWORDS):
        return True
    return not isgeneratorfunction(method) and (
        hasattr(method, "__wrapped__")
        or any(op.kind is not Op.CONSTANT for op in results_of(method.__code__))
    )


def _advance_directly(method: FunctionType) -> tuple[Advance, dict[str, str], list[str]]:
    """Compile a generator method into a function that runs it from one ``yield`` to the next.

    Return that function, the text of the next statement by ``yield`` label, and the variables to save.
    """
    code = original_code(method.__code__)
    resumable = Resumable(code, method.__globals__, is_thread=True)
    closure = closure_cells(method)
    positions: dict[str, int] = {}
    for position, stop in enumerate(resumable.stops, 1):
        if stop.label == DONE or positions.setdefault(stop.label, position) != position:
            raise thread_error(code, f"the label {stop.label!r} is already in use; choose another", stop.node)

    def advance(process: object, label: str, saved: Variables) -> tuple[str | None, Variables]:
        result = resumable.resume(process, saved.pop(_POSITION, 0) or positions[label], saved, closure)
        if type(result) is not Suspension:
            return DONE, {}
        result.variables.pop(resumable.receiver, None)
        if CALL in result.variables:
            result.variables[_POSITION] = result.position
        return resumable.label(result), result.variables

    variables = resumable.variables + [_POSITION] * resumable.delegates
    return advance, {stop.label: stop.text for stop in resumable.stops}, variables


def _advance_through_wrapper(method: Any) -> Advance:
    """Return a function that runs a decorated generator method from one ``yield`` to the next."""

    def advance(process: object, label: str, saved: Variables) -> tuple[str | None, Variables]:
        frame = saved.get(CALL)
        if frame is None:
            generator = method(process)
            if generator is None:  # the wrapper did not start the thread
                return label, {}
            frame = Frame(generator)
        return (frame.label(), {CALL: frame}) if frame.advance() else (DONE, {})

    return advance
