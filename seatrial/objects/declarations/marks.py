"""The decorators that mark methods as actions, and the lookup of actions through wrappers and overrides."""

from collections import ChainMap, defaultdict
from collections.abc import Callable, Iterator, Mapping
from functools import WRAPPER_ASSIGNMENTS, partial, partialmethod, wraps
from inspect import Parameter, currentframe, isgeneratorfunction
from types import CodeType, FunctionType, ModuleType, UnionType
from typing import Any, NamedTuple, TypeVar, overload
from weakref import WeakKeyDictionary

from seatrial.core.errors import WrongUsage
from seatrial.objects.inspection.bytecode import default_values, enclosing_variables
from seatrial.objects.inspection.origin import is_internal, original_code, user_location
from seatrial.objects.state.scope import per_check
from seatrial.support.annotations import signature

M = TypeVar("M", bound=Callable[..., Iterator[str | None] | None])

MAY, WILL, TIMEOUT, INITIALLY = "may", "will", "timeout", "initially"

NOTHING: Any = None
"""The default for the method that a decorator takes, which shows that it was written with parentheses."""

VARIADIC = frozenset({Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD})

_DESCRIPTORS = {staticmethod: "__func__", classmethod: "__func__", property: "fget", partialmethod: "func"}
"""The attribute in which each descriptor keeps its function."""

_LOCAL_TYPES: WeakKeyDictionary[FunctionType, dict[str, Any]] = WeakKeyDictionary()

_DEFINITIONS: dict[tuple[str, str], list[Any]] = defaultdict(list)


class Mark(NamedTuple):
    """Identifies one use of a decorator such as `may`: its name, and the code of the innermost function."""

    mode: str
    code: CodeType


def may(method: M = NOTHING) -> M:
    """Mark an action that a process may take whenever it is enabled, or never.

    Args:
        method: A method of a `Process`. Its parameters are nondeterministic choices: annotate each with bool,
            a Literal, an Enum or a process class. With ``yield``, the method is a thread.

    Returns:
        A marked copy of the method.

    Raises:
        WrongUsage: If the decorator is not applied directly to a method. From the check, if that is not a
            method of a `Process` or `Shared` class.

    Example:
        >>> class Switch(Process):
        ...     on = False
        ...     @may
        ...     def turn(self, on: bool):
        ...         self.on = on
    """
    return _marked(method, MAY)  # type: ignore[no-any-return]


@overload
def will(method: M) -> M: ...
@overload
def will(*, strong: bool) -> Callable[[M], M]: ...
def will(method: Any = NOTHING, *, strong: bool | None = None) -> Any:
    """Mark an action that a process eventually takes if it stays enabled (weak fairness).

    With ``@will(strong=True)``, it is enough that the action is enabled again and again (strong fairness).
    For the argument, result and exceptions, see `may`.

    Example:
        >>> class Worker(Process):
        ...     done = False
        ...     @will
        ...     def finish(self):
        ...         self.done = True
    """
    if method is NOTHING and strong is not None:
        return partial(will, strong=strong)
    return _marked(method, WILL, strong=bool(strong))


def timeout(method: M = NOTHING) -> M:
    """Mark an action like `will`, but enable it only while no message can be delivered.

    For the argument, result and exceptions, see `may`.

    Example:
        >>> class Client(Process):
        ...     waiting = True
        ...     @timeout
        ...     def give_up(self):
        ...         self.waiting = False
    """
    return _marked(method, TIMEOUT)  # type: ignore[no-any-return]


def initially(method: M = NOTHING) -> M:
    """Mark a method that completes the initial state. It can send messages, and call `choose` and `require`.

    These methods run once, before any step, in the order of the processes. Each combination of their choices
    and arguments gives an initial state. For the argument, result and exceptions, see `may`.

    Example:
        >>> from seatrial import choose
        >>> class Node(Process):
        ...     counter = 0
        ...     @initially
        ...     def start_anywhere(self):
        ...         self.counter = choose(range(4))
    """
    if isgeneratorfunction(method):
        raise WrongUsage(f"@initially {method.__qualname__} runs in one step; remove its yield")
    return _marked(method, INITIALLY)  # type: ignore[no-any-return]


def _marked(method: Any, mode: str, *, strong: bool = False) -> Any:
    """Return a copy of a method that is marked with a mode such as ``"may"``.

    It is a copy because ``finish = may(Worker.finish)`` must not change `Worker`.
    """
    if method is NOTHING:
        raise WrongUsage(f"@{mode}() has parentheses; write @{mode}")
    if not _is_method(method):
        raise WrongUsage(
            f"@{mode} takes a method, not {method!r}; write @{mode} directly above a def ({user_location()})"
        )
    marked: Any
    if isinstance(method, FunctionType):
        marked = FunctionType(
            method.__code__, method.__globals__, None, method.__defaults__, method.__closure__
        )
        for attribute in (*WRAPPER_ASSIGNMENTS, "__kwdefaults__"):
            setattr(marked, attribute, getattr(method, attribute))
        vars(marked).update(vars(method))
    else:

        @wraps(method, updated=())
        def call(self: Any, /, *args: Any, **kwargs: Any) -> Any:
            return method.__get__(self, type(self))(*args, **kwargs)

        if isinstance(method, partialmethod):
            call.__doc__ = method.func.__doc__
        marked = call
    marked.does = mode  # read by `_mode_of_layer`
    marked.is_strongly_fair = strong
    namespaces = _enclosing_namespaces(marked.__qualname__)
    _LOCAL_TYPES[marked] = dict(ChainMap(*map(_types_in, namespaces)))
    mark = mark_of(marked)
    # A test may patch a class for a while with ``may(step)``, where ``step`` is a plain function or a lambda.
    is_call = ChainMap(*namespaces, marked.__globals__).get(marked.__name__) is method
    if not is_call and marked.__name__ != "<lambda>":
        definitions_in_scope(mark.code.co_filename, mark.code.co_qualname).append(mark)
    return marked


def definitions_in_scope(file: str, qualified_name: str) -> list[Any]:
    """Return the registry of one module or function: its process classes and unused action decorators.

    The list is mutable, and in order of definition. `qualified_name` is that of any definition in that scope.
    A `Mark` stays in it even if nothing refers to its function any more.
    """
    return _DEFINITIONS[file, qualified_name.rpartition("<locals>")[0]]


def mark_of(marked: Any) -> Mark:
    """Return which decorator, such as `may`, has produced a function, and the code that it decorates."""
    functions = [layer for layer in _layers(marked, marked.__name__) if isinstance(layer, FunctionType)]
    return Mark(marked.does, original_code(functions[-1].__code__))


def owner_of(code: CodeType) -> str:
    """Return the qualified name of the class in whose body a function is defined, or ""."""
    parent = code.co_qualname.rpartition(".")[0]
    return "" if parent.endswith("<locals>") else parent


def _enclosing_namespaces(qualified_name: str) -> list[dict[str, Any]]:
    """Return the variables of the classes and functions around a method that is being defined."""
    found = []
    frame = currentframe()
    while frame is not None:
        if qualified_name.startswith(f"{frame.f_code.co_qualname}."):
            found.append(frame.f_locals)
        frame = frame.f_back
    return found


def _types_in(namespace: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: value
        for name, value in namespace.items()
        if isinstance(value, type | UnionType | ModuleType) or type(value).__module__ == "typing"
    }


def local_types_of(cls: type, name: str) -> Mapping[str, Any]:
    """Return the types that are local to the class and functions around an action, for its annotations."""
    found = _types_in(vars(cls))
    for _, layer in marks_of(cls, name):
        found = _LOCAL_TYPES.get(layer, {}) | found
    return found


def _is_method(value: object) -> bool:
    return hasattr(type(value), "__get__")


def _layers(method: Any, name: str, seen: tuple[Any, ...] = ()) -> list[Any]:
    """Return a method and the functions that it wraps, outermost first."""
    attributes = getattr(method, "__dict__", {})
    if "__wrapped__" in attributes:
        return [method, *_layers(attributes["__wrapped__"], name, seen)]
    for descriptor, attribute in _DESCRIPTORS.items():
        if isinstance(method, descriptor):
            return [method, *_layers(getattr(method, attribute), name, seen)]
    if _is_definition(method, name):
        return [method]
    # Without functools.wraps, the original is in the wrapper's closure, defaults or attributes.
    held = [*attributes.values()]
    if isinstance(method, FunctionType):
        held += default_values(method)
        held += enclosing_variables(method).values()
    seen = (*seen, method)
    for value in held:
        if _is_method(value) and not any(value is other for other in seen):
            inner = _layers(value, name, seen)
            if _is_definition(inner[-1], name) or any(map(_mode_of_layer, inner)):
                return [method, *inner]
    return [method]


def _is_definition(method: object, name: str) -> bool:
    return isinstance(method, FunctionType) and method.__code__.co_name == name


def _mode_of_layer(layer: object) -> str | None:
    return getattr(layer, "does", None) if isinstance(layer, FunctionType) else None


def definitions_of(cls: type, name: str) -> Iterator[tuple[type, Any]]:
    """Yield (class, function) for each definition of a method in the MRO, and for each decorator on it.

    The most derived class comes first, and within it the outermost wrapper.
    """
    for base in cls.__mro__:
        if name in vars(base):
            if not _is_method(vars(base)[name]):  # ``finish = None`` removes an inherited action
                return
            for layer in _layers(vars(base)[name], name):
                yield base, layer


def marks_of(cls: type, name: str) -> list[tuple[type, Any]]:
    """Return the definitions of a method that have a decorator such as `may`, each with its class.

    The most derived one comes first, and is in effect.
    """
    return [(base, layer) for base, layer in definitions_of(cls, name) if _mode_of_layer(layer)]


def marks_in_effect(*classes: type) -> set[Mark]:
    """Return a `Mark` for each method of some classes or their bases that has a decorator such as `may`.

    If a method has several, only the outermost counts.
    """
    bases = {base for cls in classes for base in cls.__mro__[:-1] if not is_internal(base.__module__)}
    return {mark_of(layer) for base in bases for name in vars(base) for _, layer in marks_of(base, name)[:1]}


def mode_of(cls: type, name: str) -> str | None:
    """Return the name of a method's decorator ("may", "will", "timeout" or "initially"), or else None."""
    return next((_mode_of_layer(layer) for _, layer in marks_of(cls, name)), None)


def is_strong(cls: type, name: str) -> bool:
    """Return whether an action is strongly fair."""
    return any(getattr(layer, "is_strongly_fair", False) for _, layer in marks_of(cls, name)[:1])


@per_check
def action_methods(cls: type) -> Mapping[str, Any]:
    """Return the methods of a class that have `may`, `will`, `timeout` or `initially`, by name.

    They are in order of definition, with those of base classes first.
    """
    names = (name for base in reversed(cls.__mro__[:-1]) for name in vars(base) if mode_of(base, name))
    return {name: getattr(cls, name) for name in names if mode_of(cls, name)}


def initial_methods(cls: type) -> list[str]:
    """Return the names of the `initially` methods of a class."""
    return [name for name in action_methods(cls) if mode_of(cls, name) == INITIALLY]


def step_methods(cls: type) -> list[str]:
    """Return the names of the methods of a class that have `may`, `will` or `timeout`."""
    return [name for name in action_methods(cls) if mode_of(cls, name) != INITIALLY]


@per_check
def parameters_of(cls: type, name: str) -> Mapping[str, Parameter]:
    """Return the named parameters of an action after ``self``.

    A wrapper or override with ``*args`` or ``**kwargs`` also takes the parameters of the function behind it.
    """
    found: dict[str, Parameter] = {}
    skipped, fixed, by_position = 1, set[str](), True
    for _, layer in definitions_of(cls, name):
        if isinstance(layer, partialmethod):
            skipped += len(layer.args)
            fixed.update(layer.keywords)
        if not isinstance(layer, FunctionType):
            continue
        own = signature(layer, follow_wrapped=False).parameters.values()
        for index, parameter in enumerate(own):
            is_bound = index < skipped and parameter.kind is not Parameter.KEYWORD_ONLY
            if not (is_bound or parameter.name in fixed or parameter.kind in VARIADIC):
                kind = parameter.kind if by_position else Parameter.KEYWORD_ONLY
                found.setdefault(parameter.name, parameter.replace(kind=kind))
        variadic = VARIADIC.intersection(parameter.kind for parameter in own)
        if not variadic:
            break
        by_position &= Parameter.VAR_POSITIONAL in variadic
    return found


@per_check
def accepts_arguments(method: FunctionType, count: int) -> bool:
    """Return whether a method can be called with `count` positional arguments after ``self``."""
    try:
        signature(method, follow_wrapped=False).bind(None, *range(count))
    except TypeError:
        return False
    return True


def call_action(process: object, name: str, arguments: Mapping[str, Any]) -> Any:
    """Call an action with arguments given by name. Parameters that are left out get their defaults."""
    method = getattr(process, name)
    if not arguments:
        return method()
    positional, keywords = [], dict(arguments)
    for key, parameter in parameters_of(type(process), name).items():
        if parameter.kind is not Parameter.KEYWORD_ONLY:
            positional.append(keywords.pop(key, parameter.default))
    return method(*positional, **keywords)
