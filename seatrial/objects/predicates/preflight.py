"""Inspect a property's code before the search: reject what cannot work, and find the processes it reads."""

import ast
import gc
import inspect
import sys
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from functools import partial
from importlib.util import find_spec
from operator import attrgetter
from pathlib import Path
from types import MethodType, ModuleType, SimpleNamespace
from typing import Any

from attrs import evolve

from seatrial.core.errors import ModelError, suggest_name
from seatrial.objects.inspection.bytecode import Body, reachable
from seatrial.objects.inspection.instructions import ATTRIBUTE_LOADS, Op
from seatrial.objects.inspection.origin import is_process, is_user_class, is_user_module
from seatrial.objects.predicates.binding import IN_FLIGHT
from seatrial.objects.process import Participant
from seatrial.objects.system import System, thread_labels
from seatrial.support.syntax import definition_nodes

_HOLDERS = (dict, list, tuple, set, frozenset, partial, attrgetter, MethodType, SimpleNamespace)


class Preflight:
    """A static analysis of a property function and its helpers."""

    def __init__(self, function: Callable[..., Any], system: System) -> None:
        self._system = system
        self.bodies = Body.of(function, _model_classes(system))
        self._reachable, strings = _code_and_strings(function, self.bodies)
        self._attributes = {pair for body in self._reachable for pair in _attribute_reads(body)}
        ops = [op for body in self._reachable for op in body.instructions]
        self.attributes = {op.value for op in ops if isinstance(op.value, str)} | strings
        """The names and strings in the code and its data, among them the attributes that it reads."""
        if any(_imports_mention(body, IN_FLIGHT) for body in self._reachable):
            self.attributes.add(IN_FLIGHT)
        self.assigned = [op.value for op in ops if op.kind is Op.STORE_ATTRIBUTE]
        """The attributes that the code assigns. They count as read, as a write may or may not change them."""
        if {"setattr", "__setattr__", "__getattribute__"}.intersection(op.loaded for op in ops):
            self.assigned.append("__dict__")

    def validate(self, processes: Collection[str]) -> None:
        """Raise ModelError for a mistake in the code that would let the property pass without checking.

        Examples are a generator function, and a comparison of a thread's ``at`` with a label that does not
        exist. `processes` are those that the property takes.
        """
        check_runs_as_written(self.bodies, self._reachable)
        classes = self._system.classes
        labels = [
            thread_labels(classes[name]) for name in processes if "at" in self._system.start[name].names_
        ]
        if labels and all(labels):  # otherwise `at` may be an ordinary field
            known = sorted({label for cls in classes.values() for label in thread_labels(cls)})
            for label in sorted({label for body in self._reachable for label in _labels_tested(body)}):
                if label not in known:
                    raise ModelError(f"no thread is ever at {label!r} ({suggest_name(label, known)})")

    def scope(self, processes: Sequence[str]) -> tuple[str, ...]:
        """Return these processes and those that the property may read through their fields.

        An example is the lock in ``client.lock.free``. This is an estimate. Reading a process outside it is
        refused, so it cannot change a verdict.
        """
        system, found = self._system, list(processes)
        for name in found:
            reached = set[str]()
            for field, following in self._attributes:
                if field in system.wired_peers[name]:
                    reached.update(system.wired_peers[name][field])
                elif field in system.start[name].names_:
                    reached.update(
                        other
                        for other, state in system.start.items()
                        if following in state.names_ or hasattr(system.classes[other], following)
                    )
            found.extend([other for other in system.participants if other in reached and other not in found])
        return tuple(found)


def check_runs_as_written(bodies: Sequence[Body], helpers: Sequence[Body]) -> None:
    """Raise ModelError if calling a property would not run its body, or would skip its assertions."""
    lazy = inspect.CO_GENERATOR | inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR
    if bodies and bodies[0].code.co_flags & lazy:
        raise ModelError("a generator or coroutine does not run when called; use a plain def with return")
    if sys.flags.optimize and any(map(_lost_assertions, helpers)):
        raise ModelError("python -O removes its assert statements; run without -O and PYTHONOPTIMIZE")


def _code_and_strings(function: object, bodies: Sequence[Body]) -> tuple[list[Body], set[str]]:
    """Return all code that a function may run, and the strings in the objects that it can reach."""
    found, strings, classes = list(reachable(bodies)), set[str](), bodies[0].classes if bodies else ()
    pending, seen, scanned = [function], dict[int, object](), 0
    while pending or scanned < len(found):
        pending += [value for body in found[scanned:] for value in body.variables.values()]
        scanned, functions = len(found), list[object]()
        for value in _held_by(pending, seen):
            if type(value) is str:
                strings.add(value)
            elif is_user_class(type(value)) and not isinstance(value, type):
                classes += tuple(filter(is_user_class, type(value).__mro__))
            functions += [value] if callable(value) else []
        classes = tuple(dict.fromkeys(classes))
        held = [body for value in functions for body in Body.of(value, classes) if body.is_user_code]
        # Code that was already found may call methods of the classes that are new.
        for body in reachable([*(evolve(body, classes=classes) for body in found), *held]):
            if body not in found:
                found.append(body)
    return found, strings


def _imports_mention(body: Body, word: str) -> bool:
    """Return whether a function imports a module of the user whose source contains a word.

    The module is read, not run.
    """
    for index, op in enumerate(body.instructions):
        if op.kind is not Op.IMPORT:
            continue
        level, members = (other.value for other in body.instructions[index - 2 : index])
        module = "." * level + op.value
        for name in (module, *(f"{module.removesuffix('.')}.{member}" for member in members or ())):
            with suppress(ImportError, ValueError, OSError):
                spec = find_spec(name, body.function.__globals__.get("__package__"))
                origin = spec and spec.has_location and spec.origin
                is_own = origin and is_user_module({"__name__": name, "__file__": origin})
                if is_own and word.encode() in Path(str(origin)).read_bytes():
                    return True
                if name == module and not (is_own and spec and spec.submodule_search_locations):
                    break  # its members are not modules
    return False


def _held_by(pending: list[Any], seen: dict[int, object]) -> Iterator[object]:
    """Yield the values in the work list `pending` and, recursively, those that they contain.

    This empties the list. Values in `seen` are skipped, and new ones are added to it.
    """
    while pending:
        value = pending.pop()
        if id(value) in seen or isinstance(value, type | ModuleType) or is_process(value):
            continue
        seen[id(value)] = value
        yield value
        if is_user_class(type(value)) or isinstance(value, _HOLDERS):
            pending += gc.get_referents(value)


def _model_classes(system: System) -> tuple[type, ...]:
    """Return the user's classes whose methods a property may call: of processes and of what they contain."""
    values: list[Any] = list(system.participants.values())
    seen = set(map(id, values))
    for value in values:
        if isinstance(value, dict | list | tuple):
            children = [*(value.values() if isinstance(value, dict) else value)]
        elif isinstance(value, type) or not is_user_class(type(value)):
            continue
        else:
            module = getattr(sys.modules.get(type(value).__module__), "__dict__", {})
            children = [*getattr(value, "__dict__", {}).values()]
            children += [
                cls for cls in module.values() if isinstance(cls, type) and not issubclass(cls, Participant)
            ]
        values.extend([child for child in children if id(child) not in seen])
        seen.update(map(id, children))
    classes = (cls for value in values for cls in (value if isinstance(value, type) else type(value)).__mro__)
    return tuple(cls for cls in dict.fromkeys(classes) if is_user_class(cls))


def _attribute_reads(body: Body) -> Iterator[tuple[str, str]]:
    """Yield a pair for each attribute read: ``("a", "b")`` for ``x.a.b``, and ``("a", "")`` for ``x.a``.

    An attribute that is only passed to `len` is left out.
    """
    ops = body.instructions
    for index, op in enumerate(ops):
        if op.kind in ATTRIBUTE_LOADS:
            following = ops[index + 1]
            callee = body.callee(index + 1 + (following.kind is Op.PREPARE_CALL))
            if callee is None or callee.loaded != "len":
                yield op.value, following.value if following.kind in ATTRIBUTE_LOADS else ""


def _labels_tested(body: Body) -> Iterator[str]:
    """Yield the thread labels in tests such as ``thread.at in {"inside"}``.

    A misspelled label in a set cannot be noticed at run time, because the lookup only compares hashes.
    """
    ops = body.instructions
    for index, op in enumerate(ops):
        if op.kind is not Op.CONTAINS and not (op.kind is Op.COMPARE and op.value in {"==", "!="}):
            continue
        middle = body.start(index - 1)
        sides = ops[body.start(middle - 1) : middle], ops[middle:index]
        for subject, other in (sides, sides[::-1]):
            attributes = {part.value for part in subject if part.kind in ATTRIBUTE_LOADS}
            if attributes != {"at"} or subject[-1].kind not in {Op.ATTRIBUTE, Op.MAKE_SET}:
                continue
            literal = (Op.CONSTANT, Op.GLOBAL, Op.CELL, Op.MAKE_SET, Op.EXTEND_SET)
            if not all(part.kind in literal for part in other):
                continue
            for part in other:
                value = part.value if part.kind is Op.CONSTANT else body.variables.get(part.loaded)
                if isinstance(value, set | frozenset | dict):
                    yield from (label for label in value if isinstance(label, str))
                elif isinstance(value, str) and Op.MAKE_SET in {subject[-1].kind, other[-1].kind}:
                    yield value


def _lost_assertions(body: Body) -> bool:
    """Return whether a function has ``assert`` statements that ``python -O`` would remove.

    Those that pytest has rewritten are not removed.
    """
    is_rewritten = "@pytest_ar" in body.function.__globals__
    return not is_rewritten and any(isinstance(node, ast.Assert) for node in definition_nodes(body.code))
