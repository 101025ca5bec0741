"""Class decorators that declare the former fields of an attrs record, which released programs still use.

attrs gives an argument only one name, so they wrap the constructors that it generates for the record and its
subclasses. A call with today's arguments, the only ones that a type checker accepts, is passed on as it is.
"""

from collections.abc import Callable, Mapping
from functools import partial, wraps
from inspect import Parameter, signature
from typing import Any, TypeVar
from weakref import WeakSet

C = TypeVar("C", bound=type)
T = TypeVar("T")
Function = Callable[..., Any]
Arguments = tuple[Any, ...]


def former_fields(**names: str) -> Callable[[C], C]:
    """Return a class decorator that keeps renamed fields working under their old names.

    With ``@former_fields(old="new")``, both ``Record(old=1)`` and ``record.old`` refer to the field ``new``.
    """

    def decorate(record: C) -> C:
        apply_to_family(record, partial(add_aliases, names=names))
        _wrap_constructors(record, partial(accept_keywords, names=names))
        return record

    return decorate


def former_flag(
    name: str, translate: Callable[[Any, Arguments, dict[str, Any]], Arguments], position: int | None = None
) -> Callable[[C], C]:
    """Return a class decorator with which the constructor still accepts a removed boolean field.

    ``translate(instance, args, kwargs)`` updates the keywords, and returns the positional arguments.

    The flag `name` may be given by keyword, or at `position`.
    """

    def wrap(original: Function) -> Function:
        declared = signature(original)
        if name in declared.parameters:  # a subclass has such a field
            return original

        @wraps(original)
        def init(instance: Any, /, *args: Any, **kwargs: Any) -> None:
            args = translate(instance, args, kwargs)
            original(instance, *args, **kwargs)

        parameters = list(declared.parameters.values())
        positional = [item for item in parameters if item.kind is not Parameter.KEYWORD_ONLY]
        if position is None or len(positional) <= position:
            parameters.append(Parameter(name, Parameter.KEYWORD_ONLY, default=False))
        else:
            parameters.insert(1 + position, Parameter(name, Parameter.POSITIONAL_OR_KEYWORD, default=False))
        vars(init)["__signature__"] = declared.replace(parameters=parameters)
        return init

    def decorate(record: C) -> C:
        _before_construction(record, _wrap_constructors(record, wrap))
        return record

    return decorate


def _wrap_constructors(record: type, wrap: Callable[[Function], Function]) -> Callable[[type], None]:
    """Wrap each generated constructor of a family once. Return the function that does so for one class."""
    wrapped: WeakSet[type] = WeakSet()

    def wrap_generated(cls: type) -> None:
        if "__attrs_attrs__" in vars(cls) and cls not in wrapped:
            name = "__attrs_init__" if "__attrs_init__" in vars(cls) else "__init__"
            setattr(cls, name, wrap(vars(cls)[name]))
            wrapped.add(cls)

    # Python's hook sees the constructor only of a class with slots, and a subclass may replace attrs' hook.
    apply_to_family(record, wrap_generated)
    apply_to_family(record, wrap_generated, hook="__attrs_init_subclass__")
    return wrap_generated


def _before_construction(record: Any, prepare: Callable[[type], None]) -> None:
    """Call a function with the classes of each new instance, including those that no subclass hook saw."""

    @wraps(record.__init__)  # inspect.signature reads __new__ first
    def new(cls: type, /, *args: Any, **kwargs: Any) -> Any:
        for base in cls.__mro__:
            if issubclass(base, record):
                prepare(base)
        inherited = super(record, cls).__new__
        return inherited(cls) if inherited is object.__new__ else inherited(cls, *args, **kwargs)

    record.__new__ = staticmethod(new)


def apply_to_family(base: Any, apply: Callable[[Any], None], hook: str = "__init_subclass__") -> None:
    """Call `apply` on a class and on all its subclasses, including those that are defined later.

    Later subclasses are found by wrapping the class method that `hook` names.
    """
    own = vars(base).get(hook)

    def on_subclass(cls: Any, /, **keywords: Any) -> None:
        if previous := own.__get__(None, cls) if own else getattr(super(base, cls), hook, None):
            previous(**keywords)
        apply(cls)

    family = [base]
    for member in family:  # grows, if there are subclasses already
        apply(member)
        family.extend(member.__subclasses__())
    setattr(base, hook, classmethod(on_subclass))


def add_aliases(cls: Any, names: Mapping[str, str]) -> None:
    """Make each ``old: new`` pair in `names` refer to the same attribute of a class.

    The definition that comes first in the method resolution order wins, whichever name it has. Raises
    TypeError if one class defines the two differently.
    """
    for old, new in names.items():
        nearest = nearest_namespace(cls, old, new)
        if old not in nearest:
            # Share the descriptor instead of forwarding: an override under the old name may call super().
            setattr(cls, old, nearest[new])
        elif new not in nearest:
            setattr(cls, new, nearest[old])
        elif nearest[old] is not nearest[new]:
            raise TypeError(f"{cls.__name__}.{old} is now called {new}; rename your own {new} to keep both")


def nearest_namespace(cls: type, old: str, new: str) -> Mapping[str, Any]:
    """Return the namespace of the first class in the method resolution order that has either name."""
    return next(vars(base) for base in cls.__mro__ if old in vars(base) or new in vars(base))


def accept_keywords(function: Function, names: Mapping[str, str]) -> Function:
    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        for old, new in names.items():
            if old in kwargs:  # takes precedence, because attrs.evolve passes the new name too
                kwargs[new] = kwargs.pop(old)
        return function(*args, **kwargs)

    vars(call)["renamed_keywords"] = {**getattr(function, "renamed_keywords", {}), **names}
    return call


def call_override(method: Callable[..., T], *arguments: Any, added: Any) -> T:
    """Call a method. Omit the last argument, `added`, if an override for an earlier release lacks it."""
    try:
        signature(method).bind(*arguments, added)
    except TypeError:
        return method(*arguments)
    return method(*arguments, added)
