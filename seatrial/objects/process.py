"""The base classes of a model: `Process` and `Shared`."""

import sys
import threading
from collections.abc import Callable, Mapping
from contextvars import ContextVar
from copy import deepcopy
from dataclasses import MISSING
from functools import cache, cached_property, partial, wraps
from types import MemberDescriptorType
from typing import TYPE_CHECKING, Any, Self, TypeVar

from seatrial.core.errors import ModelError, WrongUsage, suggest_name
from seatrial.objects.declarations.arguments import name_processes
from seatrial.objects.declarations.build import BUILD
from seatrial.objects.declarations.field_types import Durable as Durable  # noqa: PLC0414  # public here
from seatrial.objects.declarations.fields import (
    UNKNOWN,
    Slot,
    Unknown,
    class_attribute,
    class_location,
    constructor_of,
    declare,
    defaults_of,
    fields_of,
    may_be_wired,
    user_bases,
)
from seatrial.objects.declarations.marks import action_methods
from seatrial.objects.declarations.usage import is_passing_self
from seatrial.objects.inspection.origin import user_location
from seatrial.objects.runtime.attempt import guards, postpone, skipping
from seatrial.objects.state.scope import per_check
from seatrial.objects.state.snapshot import PLAIN, copy_defaults
from seatrial.objects.state.values import Named, get_fields
from seatrial.objects.threads.thread import make_thread
from seatrial.support.annotations import class_annotations

T = TypeVar("T")


class StepDisabled(BaseException):
    """Raised by `require` to abandon a step."""


class Unreadable(BaseException):
    """Raised when the ``__str__`` or ``__repr__`` of another process reads one of its private fields."""


class _Step(threading.local):
    """The step that is running. Between steps, `outbox` is None."""

    outbox: list[Any] | None = None
    references: Mapping[str, Any]
    is_disabled = False
    choices: list[Any]
    """The option that each remaining call of `choose` must return, last first."""
    options: list[Any]
    """The `Options` of each call of `choose` after `choices` ran out. Such a call returns the first."""
    is_formatting = False


STEP = _Step()


def require(condition: object) -> None:
    """Disable the current step unless `condition` is true.

    A disabled step has no effect, and its message stays in flight. An ``except`` clause does not change that.

    Args:
        condition: The guard of the running action or message handler.

    Example:
        >>> class Lock(Process):
        ...     free = True
        ...     def acquire(self):
        ...         require(self.free)
        ...         self.free = False
    """
    if not condition:
        STEP.is_disabled = True
        if not (skipping and postpone(StepDisabled)):
            raise StepDisabled


guards.add(require)


def remote(process: T) -> T:
    """Get a reference through which every call sends a message, even from a process to itself.

    Args:
        process: A process, or its name.

    Returns:
        The reference.

    Raises:
        WrongUsage: From the check, if the process is unknown or no action or handler is running.

    Example:
        >>> class Client(Process):
        ...     def retry(self, attempts):
        ...         if attempts:
        ...             remote(self).retry(attempts - 1)
    """
    if STEP.outbox is None:
        raise ModelError("only an action or a handler can send a message; send it from an @initially method")
    name = _process_name(process)
    if name not in STEP.references:
        raise ModelError(
            f"it sends to {process!r}, an unknown process ({suggest_name(name, STEP.references)})"
        )
    return STEP.references[name]  # type: ignore[no-any-return]


MUTANT: ContextVar[type | None] = ContextVar("mutant", default=None)
"""The class that replaces its base class while a system is built."""

RESERVED = frozenset({
    "name_", "is_stopped", "reader_", "writer_", "role_", "defaults_",
    "names_", "place_", "is_stopped_", "links_", "system_", "has_aliases_", "borrowed_", "shown_",
    "snapshots_of_", "field_order_",
})  # fmt: skip
"""The attributes of every process and of its frozen state."""

WHOLE_OBJECT = frozenset({"__dict__", "__getattribute__", "__getstate__", "__reduce__", "__reduce_ex__"})
"""Attributes that give access to every field."""

NEW, ACTING, REFERENCE, VIEW = "new", "acting", "reference", "view"
"""The roles of an instance: under construction, in its own step, seen by others, or given to a property."""


class Participant(Named):
    """The common base of processes and shared objects.

    Attribute access depends on the instance's *role*: under construction, in its own step, seen by another
    process, or given to a property. It goes through the functions in `reader_` and `writer_`. During the
    instance's own step these are the methods of `object`, so no Python code runs.
    """

    __slots__ = ("defaults_", "is_stopped", "reader_", "role_", "writer_")

    is_stopped: bool
    """Whether the process has stopped permanently. For use in properties."""
    role_: str

    if TYPE_CHECKING:
        at: Any
        """The position of the thread: the label of its ``yield``, such as "inside", or "yield 2"."""

        def __lt__(self, other: Any) -> bool: ...
        def __le__(self, other: Any) -> bool: ...

    def __init_subclass__(cls, **keywords: Any) -> None:
        super().__init_subclass__(**keywords)
        if cls.__module__ != __name__:
            cls.__annotations__ = class_annotations(cls)  # a plain dict, to which a thread adds its fields
            make_thread(cls)
        declare(cls, sys._getframe(1))  # noqa: SLF001  # a documented API

    def __new__(cls: Any, /, *_: Any, **__: Any) -> Any:
        actual = _with_mutant(cls, MUTANT.get())
        _prepare(actual)
        process: Participant = object.__new__(actual)
        object.__setattr__(process, "defaults_", {})
        set_role(process, NEW, partial(_read_new, process), partial(_write_new, process))
        if build := BUILD.get():
            build.created[id(process)] = process, user_location()
        return process

    def __init__(self, /, *args: Any, **kwargs: Any) -> None:
        cls: Any = type(self)
        if _has_mixin_constructor(cls):
            super().__init__(*args, **kwargs)
        else:
            if args:
                args, kwargs = name_processes(cls, args, kwargs)
            constructor_of(cls)(self, *args, **kwargs)

    def _set_class(self, cls: type) -> None:
        if role_of(self) is not NEW:
            raise ModelError(
                f"it assigns the __class__ of {name_of(self)}, which is not part of the state; keep the role "
                "in a field, as a value or as an object whose methods do the work"
            )
        _prepare(cls)
        vars(object)["__class__"].__set__(self, cls)

    if not TYPE_CHECKING:
        __class__ = property(type, _set_class)
    del _set_class

    def __delattr__(self, name: str) -> None:
        if self.role_ is REFERENCE:
            setattr(self, name, None)  # refused
        vars(self)  # loads every field
        super().__delattr__(name)

    def __repr__(self) -> str:
        return type(self).__name__ if role_of(self) is NEW else name_of(self)

    __str__ = __repr__

    def __eq__(self, other: object) -> bool:
        """Compare processes by name. A property's two copies of one process are compared by fields."""
        if self is other:
            return True
        if role_of(self) is NEW:
            return NotImplemented
        if isinstance(other, str) and hasattr(type(other), "name_"):  # a process in an `InFlight`
            return str.__eq__(other, name_of(self))
        if isinstance(other, Participant):
            if role_of(other) is NEW or name_of(self) != name_of(other):
                return False
            return vars(self) == vars(other) if role_of(self) is role_of(other) is VIEW else True
        if isinstance(other, str) and other == name_of(self):
            raise ModelError(
                f"the process {other} is compared with its name {other!r}, which is never equal to it; "
                "use str(process) to compare names"
            )
        return NotImplemented

    def __hash__(self) -> int:
        return object.__hash__(self) if role_of(self) is NEW else hash(name_of(self))

    def __copy__(self) -> Self:
        return _copy(self, dict)  # type: ignore[no-any-return]

    def __deepcopy__(self, memo: dict[int, Any]) -> Self:
        return _copy(self, partial(deepcopy, memo=memo), memo)  # type: ignore[no-any-return]


# Python binds a special method through its descriptor, and that of a slot yields the slot's value.
_reader, _writer, _role = (vars(Participant)[slot] for slot in ("reader_", "writer_", "role_"))
Participant.__getattribute__ = _reader  # type: ignore[method-assign]
Participant.__setattr__ = _writer  # type: ignore[method-assign]

name_of: Callable[[Participant], str] = vars(Named)["name_"].__get__
role_of: Callable[[Participant], str] = _role.__get__
set_reader, _set_writer, _set_role = _reader.__set__, _writer.__set__, _role.__set__


def set_role(
    process: Participant, role: str, reader: Callable[[str], Any], writer: Callable[[str, Any], None]
) -> None:
    """Route the attribute reads and writes of a process through `reader` and `writer`, and record its role.

    The role is `NEW`, `ACTING`, `REFERENCE` or `VIEW`.
    """
    _set_role(process, role)
    set_reader(process, reader)
    _set_writer(process, writer)


def _process_name(value: object) -> str:
    return Participant.__repr__(value) if isinstance(value, Participant) else str(value)


def _copy(process: Participant, copy_fields: Callable[[Any], Any], memo: dict[int, Any] | None = None) -> Any:
    """Implement ``copy`` and ``deepcopy`` for a process. `copy_fields` copies its ``__dict__``.

    Only a process that is not in a system yet is copied. Any other is returned itself, as a class would be,
    except that copying ``self`` or a shared object directly raises ModelError.
    """
    if role_of(process) is not NEW:
        if role_of(process) is not REFERENCE and _is_copied_for_its_fields(process):
            raise ModelError(f"{name_of(process)} itself cannot be copied; copy the fields that you need")
        return process
    clone = Participant.__new__(type(process))
    if build := BUILD.get():  # a template need not be in the system
        build.created.pop(id(process), None)
    if memo is not None:
        memo[id(process)] = clone
    get_fields(clone).update(copy_fields(get_fields(process)))
    return clone


def _is_copied_for_its_fields(process: Participant) -> bool:
    """Return whether the model calls `copy` directly on ``self`` or on a shared object.

    Such a caller expects a copy of the fields, unlike one that copies a container with a process in it.
    """
    # Skip this function, `_copy`, ``__copy__`` or ``__deepcopy__``, and the function of the `copy` module.
    caller = sys._getframe(4)  # noqa: SLF001  # a documented API
    if caller.f_globals.get("__name__") in {"copy", "dataclasses"}:  # the process is inside a container
        return False
    return isinstance(process, Shared) or is_passing_self(caller)


# Construction


def mutant_base(mutant: type) -> type:
    """Return the process class that a mutant, which is a subclass with a deliberate bug, replaces."""
    return next((base for base in mutant.__bases__ if issubclass(base, Participant)), mutant.__bases__[0])


@cache
def _with_mutant(cls: Any, mutant: Any) -> Any:
    """Return the class to instantiate in place of `cls` while a system is built with a mutant, or with None.

    That is the mutant for its own base class. A subclass of that base gets a new class that also inherits
    from the mutant. Any other class is returned unchanged.
    """
    if mutant is None or issubclass(cls, mutant):
        return cls
    if cls in mutant.__bases__:
        return mutant
    base = mutant_base(mutant)
    if not issubclass(cls, base) or base not in user_bases(cls):
        return cls
    namespace = {"__module__": cls.__module__, "__qualname__": cls.__qualname__, "__doc__": cls.__doc__}
    return type(cls)(cls.__name__, (cls, mutant), namespace)


def _has_own_constructor(cls: type) -> bool:
    """Return whether a class defines an ``__init__`` that no dataclass or `Protocol` generated."""
    code = getattr(vars(cls).get("__init__"), "__code__", None)
    return code is not None and not code.co_qualname.startswith(("__create_fn__", "_no_init"))


@cache
def _has_mixin_constructor(cls: type) -> bool:
    """Return whether a base that follows `Participant` in the MRO has a hand-written ``__init__``."""
    bases = cls.__mro__
    return any(map(_has_own_constructor, bases[bases.index(Named) :]))


@cache
def _prepare(cls: Any) -> None:
    """Validate a process class, and install its constructor and special methods.

    This happens when it is first instantiated, after its decorators have run.
    """
    for base in user_bases(cls):
        for name in (*vars(base), *class_annotations(base)):
            value = class_attribute(cls, name)
            _refuse_reserved(cls, name)
            if isinstance(value, Participant):
                raise WrongUsage(
                    f"the default of {cls.__name__}.{name} is a process; write `{name}: "
                    f"{type(value).__name__}` and pass the process to System{class_location(cls)}"
                )
            if isinstance(value, MemberDescriptorType):
                setattr(cls, name, Slot())
    provider = _constructor_provider(cls.__mro__)
    if provider is not cls and not _has_own_constructor(provider):
        _inject(cls, "__init__", _inherited_constructor(cls))
    _adapt_special_methods(cls)


def _refuse_reserved(cls: type, name: str) -> None:
    if name in RESERVED:
        raise WrongUsage(f"{cls.__name__}.{name} is a reserved name; rename it{class_location(cls)}")


_replaced: dict[type, dict[str, Any]] = {}
"""The attributes that `_inject` has set on each class, with their earlier values or MISSING."""


def _inject(cls: type, name: str, value: object) -> None:
    """Set an attribute of a class, and remember its earlier value for `_user_namespace`."""
    if class_attribute(cls, name) is not value:
        _replaced.setdefault(cls, {}).setdefault(name, vars(cls).get(name, MISSING))
        setattr(cls, name, value)


def _user_namespace(cls: type) -> dict[str, Any]:
    """Return ``vars(cls)`` as the user wrote it, without the methods that seatrial has added or replaced."""
    namespace = vars(cls) | _replaced.get(cls, {})
    return {name: value for name, value in namespace.items() if value is not MISSING}


def _constructor_provider(bases: tuple[type, ...]) -> Any:
    return next(base for base in bases if "__init__" in _user_namespace(base))


def _inherited_constructor(cls: type) -> Callable[..., None]:
    """Return an ``__init__`` for a process class that defines none.

    It calls the nearest inherited one if that is hand-written. One that a dataclass generated lacks the
    fields of this class, so `Participant.__init__` is called instead.
    """

    def construct(process: Participant, /, *args: Any, **kwargs: Any) -> None:
        bases = type(process).__mro__
        provider = _constructor_provider(bases[bases.index(cls) :])
        (provider if _has_own_constructor(provider) else Participant).__init__(process, *args, **kwargs)

    return construct


def _ordering(compare: Callable[[str, str], bool]) -> Callable[[Participant, object], Any]:
    def by_name(process: Participant, other: object) -> Any:
        if _has_own_order(type(process)):
            return NotImplemented
        return compare(_process_name(process), _process_name(other))

    return by_name


ORDERINGS = {name: _ordering(getattr(str, name)) for name in ("__lt__", "__le__", "__gt__", "__ge__")}
"""The comparison methods that order processes by name. A class gets them only when it is first instantiated.

`functools.total_ordering` would otherwise build on them.
"""


def _has_own_order(cls: type) -> bool:
    return any(getattr(cls, name) not in {ours, getattr(object, name)} for name, ours in ORDERINGS.items())


def _adapt_special_methods(cls: type) -> None:
    """Install a process class's comparison, formatting and attribute-access methods.

    The user's own take precedence over those of `Participant`. They are wrapped where necessary, so that they
    cannot expose the fields to another process.
    """
    written = {name: value for base in user_bases(cls) for name, value in _user_namespace(base).items()}
    for name in written.keys() & {"__eq__", "__hash__", "__repr__", "__str__", *ORDERINGS}:
        _inject(cls, name, written[name])  # it may be in a mixin that follows Process
    if not _has_own_order(cls):
        for name, method in ORDERINGS.items():
            _inject(cls, name, method)
    for name, slot in (("__getattribute__", _reader), ("__setattr__", _writer)):
        if name in written:
            _inject(cls, name, _with_roles(written[name], slot))
    for name in ("__repr__", "__str__"):
        if getattr(cls, name) is not Participant.__repr__:
            _inject(cls, name, _named_when_remote(getattr(cls, name)))


def _with_roles(method: Any, slot: Any) -> Any:
    """Wrap a user's ``__getattribute__`` or ``__setattr__``, so that other processes cannot reach the fields.

    The user's method could otherwise bypass `Participant` by calling `object` directly. `slot` is the
    descriptor of the process's `reader_` or `writer_`.
    """

    @wraps(method)
    def access(process: Participant, name: str, *value: Any) -> Any:
        role = role_of(process)
        if role is REFERENCE or name in RESERVED or (value and value[0] is UNKNOWN):
            return slot.__get__(process)(name, *value)
        if role is not ACTING and not value:
            slot.__get__(process)("__dict__")  # the hook may read any field
        return method(process, name, *value)

    return access


def _named_when_remote(method: Any) -> Any:
    """Wrap a user's ``__str__`` or ``__repr__``, so that another process can always format this one.

    If the method reads a private field on behalf of another process, the wrapper returns the name instead.
    """

    @wraps(method)
    def text(process: Participant) -> Any:
        if role_of(process) is not REFERENCE or STEP.is_formatting:
            return method(process)
        try:
            STEP.is_formatting = True
            return method(process)
        except Unreadable:
            return name_of(process)
        finally:
            STEP.is_formatting = False

    return text


def fill_default(process: Participant, name: str) -> None:
    """Give a field its own copy of the default, if it has one."""
    cls = type(process)
    options, defaults = fields_of(cls)[name].options, object.__getattribute__(process, "defaults_")
    if options is not None and options.default_factory is not MISSING:
        get_fields(process)[name] = options.default_factory()
        return
    if not defaults:  # copied together, so that aliases among them are kept
        defaults.update(defaults_of(cls))
        if not all(type(value) in {*PLAIN, bool} for value in defaults.values()):
            defaults.update(copy_defaults(cls, dict(defaults)))
    if name in defaults:
        get_fields(process)[name] = defaults[name]


def _read_new(process: Participant, name: str) -> Any:
    """Read an attribute of a process under construction, filling in its default on first use."""
    cls, values = type(process), object.__getattribute__(process, "__dict__")
    if name == "__dataclass_fields__" and (build := BUILD.get()):  # a template for `dataclasses.replace`
        build.created.pop(id(process), None)
    if name in WHOLE_OBJECT:
        for field in fields_of(cls):
            if values.get(field) is UNKNOWN:
                fill_default(process, field)
    if name in fields_of(cls) and values.get(name, UNKNOWN) is UNKNOWN:
        fill_default(process, name)
        if values.get(name, UNKNOWN) is UNKNOWN:
            if not may_be_wired(fields_of(cls)[name]):
                raise AttributeError(f"{cls.__name__}.{name} has no value yet")
            raise ModelError(
                f"{cls.__name__}.{name} is used before System fills it in; pass it as an argument, or use it "
                "in an @initially method"
            )
    return object.__getattribute__(process, name)


def _write_new(process: Participant, name: str, value: Any) -> None:
    _refuse_reserved(type(process), name)
    if value is UNKNOWN:
        get_fields(process).setdefault(name, value)
    else:
        object.__setattr__(process, name, value)


def missing_attribute(error: BaseException) -> str | None:
    """Return a message with a spelling suggestion for an AttributeError on a process, and else None."""
    if not isinstance(error, AttributeError) or not isinstance(error.obj, Participant):
        return None
    names = [*map(str, object.__getattribute__(error.obj, "__dict__")), *handler_names(type(error.obj))]
    return f"{_process_name(error.obj)} has no {error.name} ({suggest_name(str(error.name), names)})"


def as_model_error(error: BaseException) -> BaseException:
    """Convert an AttributeError about a process to a `ModelError`, and return other errors unchanged."""
    description = missing_attribute(error)
    return error if description is None else ModelError(description)


class Process(Participant):
    """A participant with private fields, which communicates by messages.

    Calling a method of another process sends it a message. Methods marked `may`, `will` or `timeout` are
    actions, which the process takes by itself. A field has a default, or is annotated with a process class,
    as in ``lock: Lock`` or ``peers: list["Server"]``, and is then filled in by the `System`.

    As with a dataclass, the constructor takes the fields as arguments. A positional argument skips a field
    that `System` would fill in, unless it is a process or a collection that suits that field.

    Example:
        >>> class Server(Process):
        ...     pinged = False
        ...     def ping(self):
        ...         self.pinged = True
        >>> class Client(Process):
        ...     server: Server
        ...     @may
        ...     def call(self):
        ...         self.server.ping()
        >>> system = System(client=Client(), server=Server())
    """

    def send(self, to: object, message: object) -> None:
        """Send any value as a message: shorthand for ``remote(to).receive(message, self)``.

        `to` is a process or its name, and must define ``receive(self, message, sender)``.
        """
        remote(to).receive(message, self)  # type: ignore[attr-defined]


class Shared(Participant):
    """An object that several processes access directly within their steps, such as memory.

    Fields, constructor arguments and actions work as in `Process`. It never crashes.

    Example:
        >>> class Memory(Shared):
        ...     turn = 0
        >>> class Thread(Process):
        ...     memory: Memory
        ...     @may
        ...     def pass_turn(self):
        ...         self.memory.turn = 1 - self.memory.turn
        >>> system = System(memory=Memory(), threads=[Thread(), Thread()])
    """


def is_method(value: object) -> bool:
    """Return whether a class attribute is an instance method, however it is decorated."""
    if isinstance(value, staticmethod | classmethod | cached_property | Unknown):
        return False
    return hasattr(type(value), "__get__") and not hasattr(type(value), "__set__")


@per_check
def handler_names(cls: type) -> tuple[str, ...]:
    """Return the names of the methods that other processes can call."""
    names = {name for base in user_bases(cls) for name in vars(base) if not name.startswith("_")}
    names -= {*action_methods(cls), *fields_of(cls)}
    return tuple(sorted(name for name in names if is_method(class_attribute(cls, name))))
