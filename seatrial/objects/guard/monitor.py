"""Detect impure behaviour in a model's code while it runs.

A search assumes that a step gives the same result whenever it runs in the same state. That is false if the
step reads a clock, draws a random number or changes a global. Such code often sits in a helper or a library,
so inspecting the step itself is not enough.

A `Monitor` therefore calls the function under a profile hook (`sys.setprofile`), which Python notifies of
every call. The hook refuses impure C functions such as `time.time`. When it sees Python code for the first
time, it instruments that code and adds the globals that the code names to an `ExternalState`. After the call,
the monitor compares those objects with their earlier contents. For example, a step that runs
``SEEN.append(x)`` on a global list is refused, and the list is restored.

A run counts only if the model's code was instrumented while it ran. If the hook finds a function too late for
that, it sets `Attempt.must_repeat`, and the caller discards the run and starts again.
"""

import builtins
import gc
import sys
from collections.abc import Callable, Hashable
from enum import Enum
from inspect import getargvalues, unwrap
from random import Random
from types import CodeType, FrameType, FunctionType
from typing import Any

from seatrial.core.errors import ModelError
from seatrial.objects.guard.external import ExternalState
from seatrial.objects.inspection.origin import (
    add_model_package,
    is_generated,
    is_internal,
    is_process,
    is_user_class,
    is_user_code,
    is_user_module,
    location,
)
from seatrial.objects.runtime.attempt import Attempt
from seatrial.objects.runtime.instrument import is_instrumented
from seatrial.objects.runtime.purity import (
    CHOICE_REMEDY,
    GLOBAL_RANDOM,
    PURE_OWNERS,
    impure_name,
    is_exempt,
    refuse_call,
)
from seatrial.objects.runtime.sorting import sort_key
from seatrial.objects.state.identity import is_same
from seatrial.objects.state.layout import layout_of
from seatrial.objects.state.reducers import REBUILT
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.survey import ModelSurvey

_SEED = Random.seed.__code__

CACHED_RESULTS: dict[Any, Any] = {}
"""The results of cached methods since a system was last built."""


class Monitor:
    """Calls one action, handler, property or scenario function, and detects side effects and impure calls."""

    def __init__(self, function: Callable[..., Any]) -> None:
        self._function = function
        self._classes: set[type] = set()
        self._surveys: dict[type, ModelSurvey] = {}
        self._attempt = Attempt(is_same)
        self._is_seeded: dict[Random, bool] = {}
        self._stale_caches: list[Any] = []
        self._pending_error: ModelError | None = None
        self._discovered: set[tuple[CodeType, str, str]] = set()
        code = getattr(unwrap(function), "__code__", None)
        self.location = location(code) if code else ""
        add_model_package(str(getattr(function, "__module__", None)))
        self._reset()

    def _reset(self) -> None:
        """Forget all watched objects, and start watching again from the function alone."""
        self._external = ExternalState()
        self._external.add(self._function, "object that it is bound to")
        self._classes.clear()
        self._discovered.clear()
        self._hook = self._make_hook()

    def call(self, attempt: Attempt, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
        """Call the function, and return its result. `attempt` receives the record of the run.

        Raises ModelError if the function is impure, whatever else it returns or raises.
        """
        if not self._external.is_unchanged() and self._external.undo_changes(restore=False):
            self._reset()  # the program changed something between two calls
        if not self._classes.issuperset(map(type, args)):
            self._add_classes(args)
        if self._external.caches:
            self._external.refresh_caches()
        if attempt.is_setup:
            CACHED_RESULTS.clear()
        self._attempt, attempt.external_ids = attempt, self._external.objects.keys()
        profiler, was_gc_enabled, was_running = sys.getprofile(), gc.isenabled(), attempt.is_running
        try:
            gc.disable()  # unrelated finalizers must not be attributed to the model
            attempt.is_running = True
            sys.setprofile(self._hook)
            return self._function(*args, **kwargs)
        finally:
            sys.setprofile(None)
            attempt.is_running = was_running
            if was_gc_enabled:
                gc.enable()
            if profiler is not None:
                _restore_profiler(profiler)
            self._finish(attempt)

    def insist_on(self, error: ModelError) -> None:
        """Make the next call raise `error` again, if an outside object may have changed irreversibly.

        Repeating the call might not reproduce the error then, for example after an iterator was exhausted.
        """
        if not self._external.is_restorable:
            self._pending_error = error

    def _add_classes(self, values: Any) -> None:
        """Start watching the classes of some arguments, including those of processes in a list."""
        for value in values:
            self._classes.add(type(value))
            self._external.add(type(value), "")
            if type(value) is list:
                self._add_classes(filter(is_process, value))
            elif is_process(value):  # decorated methods share their code, so the hook notices only the first
                for base in type(value).__mro__:
                    for member in list(vars(base).values()):
                        if type(member) is FunctionType and member.__code__.co_name != member.__name__:
                            self._external.add(member, "")

    def _finish(self, attempt: Attempt) -> None:
        """Raise ModelError if the call that has just ended was impure, or changed an outside object.

        This also undoes such changes, and clears the caches whose entries may be wrong in another state.
        """
        self._is_seeded.clear()
        if self._external.may_bypass_attributes:
            attempt.may_bypass_attributes = True
        name = None
        while self._stale_caches:
            wrapper, external = self._stale_caches.pop()
            wrapper.cache_clear()
            name = name or external.undo_changes()
        if not (attempt.is_setup or name or self._external.is_unchanged()):
            name = self._external.undo_changes()
        error, self._pending_error = attempt.model_error or self._pending_error, None
        if error:
            raise error
        if name and not attempt.is_setup:
            subject = name if " " in name else f"global {name}"
            raise ModelError(
                f"it changes the {subject}, which is not part of the state; {self._remedy(name)}"
            )

    def _remedy(self, name: str) -> str:
        """Return the advice for a step that has changed the outside object with this label."""
        if name == "numpy.random":
            return CHOICE_REMEDY
        if name.startswith("cached result"):
            return "change a copy of it, or remove the decorator"
        is_lookup = self._external.has_defaultdict(name)
        alternative = "read a defaultdict with .get()" if is_lookup else "memoize with functools.cache"
        return f"keep it in a field of a process or of a Shared object, or {alternative}"

    def _make_hook(self) -> Callable[[FrameType, str, Any], None]:
        """Return the profile hook. It handles new code, C calls and the results of cached functions."""
        codes, caches = self._external.codes, self._external.caches

        def hook(frame: FrameType, event: str, argument: Any) -> None:
            if event == "return":
                if caches and id(frame.f_code) in caches:
                    self._on_result(frame, argument)
            elif event == "c_call":
                owner = argument.__self__
                is_pure = type(owner) in PURE_OWNERS or owner is sys or owner is builtins or owner is set
                if not is_pure or argument is input:
                    self._on_c_call(frame, argument)
            elif event == "call" and id(frame.f_code) not in codes:
                self._on_new_code(frame)

        return hook

    def _on_c_call(self, frame: FrameType, function: Any) -> None:
        """Raise ModelError if a call of a C function is impure. A seeded random generator is allowed."""
        owner = function.__self__
        if issubclass(type(owner), Random) and (owner is not GLOBAL_RANDOM or self._attempt.is_setup):
            if function.__name__ == "setstate":
                self._is_seeded[owner] = True
            elif function.__name__ != "seed" and not self._is_seeded.get(owner, owner is not GLOBAL_RANDOM):
                refuse_call(f"random.{function.__name__}", frame, "use a seeded generator: random.Random(1)")
        elif not self._attempt.is_setup and (name := impure_name(function)):
            refuse_call(name, frame)

    def _on_new_code(self, frame: FrameType) -> None:
        """Handle the first call of a code object: watch its globals, and instrument it if needed."""
        code, external = frame.f_code, self._external
        if code is _SEED:
            self._is_seeded[frame.f_locals["self"]] = frame.f_locals["a"] is not None  # `a` is the seed
        elif (
            self._attempt.is_setup
            and code.co_qualname == "System.__init__"
            and is_internal(frame.f_globals["__name__"])
        ):
            sys.setprofile(None)  # the initial state is complete, and validating it under the hook is slow
        elif code.co_name == "<module>":
            if frame.f_globals.get("__file__") == code.co_filename:
                external.codes[id(code)] = code
                external.caches[id(code)] = None  # makes `_on_result` watch the module once it is imported
        elif not is_user_code(code, frame.f_globals) or (self._attempt.is_setup and is_generated(code)):
            external.add_library_code(code, frame.f_globals)
        elif id(code) in REBUILT:
            external.add_code(code, frame.f_globals)
            external.add(None, "")  # visits what `add_code` queued
        elif not is_exempt(frame):
            identity = code, code.co_filename, code.co_qualname
            if identity in self._discovered and not external.find_functions(code):
                return  # recompiled in every call, as by eval()
            functions = external.find_functions(code) or _functions_of(frame)
            external.add(tuple(functions), "")
            external.codes[id(code)] = code
            if identity not in self._discovered and not is_instrumented(code) and not is_generated(code):
                self._attempt.must_repeat = True  # this frame still runs without instrumentation
            self._discovered.add(identity)

    def _on_result(self, frame: FrameType, result: Any) -> None:
        """Start watching a module whose import has ended, or the result that a cached function returns."""
        code = frame.f_code
        wrapper = self._external.caches[id(code)]
        if wrapper is None:
            del self._external.caches[id(code)]
            name = frame.f_globals["__name__"]
            if name == "numpy" or (is_user_module(frame.f_globals)):
                self._external.add(sys.modules.get(name), name)
            return
        names, rest, keywords, variables = getargvalues(frame)
        arguments = (*map(variables.get, [*names, rest or ""]), *variables.get(keywords or "", {}).items())
        external = self._external
        if takes_state := self._is_mutable(arguments):
            self._check_constant(code, arguments, result)
        if takes_state or self._attempt.choices:  # the result may be wrong for the next attempt
            external = ExternalState()
            self._stale_caches.append((wrapper, external))
        external.add(result, f"cached result of {code.co_name}")

    def _is_mutable(self, argument: Any) -> bool:
        """Return whether a cached function's argument is, or contains, a process or a mutable instance."""
        if is_process(argument):
            return True
        if isinstance(argument, tuple | frozenset):
            return any(map(self._is_mutable, layout_of(type(argument)).native.__iter__(argument)))
        if (
            not is_user_class(type(argument))
            or isinstance(argument, type | Enum)
            or id(argument) in SCOPE.get().constants
        ):
            return False
        layout = layout_of(type(argument))
        return not layout.is_frozen or any(map(self._is_mutable, layout.attributes(argument).values()))

    def _cache_key(self, argument: Any) -> object:
        """Return a key that identifies a cached function's argument in all states, however it has changed."""
        if is_process(argument) or not self._is_mutable(argument):
            return sort_key(argument)
        cls, layout = type(argument), layout_of(type(argument))
        if isinstance(argument, tuple | frozenset):
            return layout.native(map(self._cache_key, layout.native.__iter__(argument)))
        attributes = layout.attributes(argument)
        if layout.is_frozen:
            return cls, self._cache_key(tuple(attributes.values()))
        if layout.is_hashed_by_value and any("__eq__" in vars(base) for base in cls.__mro__[:-1]):
            return cls, hash(argument)
        if cls not in self._surveys:
            self._surveys[cls] = ModelSurvey([cls, self._function, *self._classes])
        return cls, frozenset(
            (name, sort_key(value))
            for name, value in attributes.items()
            if isinstance(value, Hashable)
            and not (self._is_mutable(value) or self._surveys[cls].may_assign(name))
        )

    def _check_constant(self, code: CodeType, arguments: tuple[Any, ...], result: Any) -> None:
        """Record a ModelError if a cached function gives different results for the same mutable arguments.

        Its cached result would then depend on the path by which a state is reached.
        """
        value = sort_key(result)
        if CACHED_RESULTS.setdefault((code, self._cache_key(arguments)), value) != value:
            self._attempt.model_error = ModelError(
                f"the cache of {code.co_name} is not part of the state, but its result varies; "
                f"remove the decorator or use functools.cached_property ({location(code)})"
            )


def _restore_profiler(profiler: Any) -> None:
    """Reinstall the profiler that was active before the monitor replaced it with its hook."""
    if callable(profiler):
        sys.setprofile(profiler)
    elif hasattr(profiler, "enable"):  # cProfile on Python 3.11
        profiler.enable()


def _functions_of(frame: FrameType) -> list[Any]:
    """Return the functions that have the code of a frame.

    Scanning the heap takes long in a large process, so it is avoided for the usual case: the generated
    constructor of a named tuple, which is the only function with its code.
    """
    code = frame.f_code
    if code.co_varnames[:1] == ("_cls",) and "_tuple_new" in frame.f_globals:
        cls = frame.f_locals["_cls"]
        if isinstance(cls, type):
            for base in cls.__mro__:
                function = getattr(vars(base).get("__new__"), "__func__", None)
                if type(function) is FunctionType and function.__code__ is code:
                    return [function]
    return [value for value in gc.get_referrers(code) if type(value) is FunctionType]
