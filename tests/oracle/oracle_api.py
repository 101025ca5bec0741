"""The names that a model imports from ``seatrial``, implemented on plain Python objects."""

import builtins
import inspect
import sys
from collections import namedtuple
from copy import deepcopy
from functools import cache, partial, partialmethod, total_ordering
from pathlib import Path
from types import FunctionType, ModuleType
from typing import Annotated, ClassVar, TypeVar, get_args, get_origin, get_type_hints

FAULTS = ("crashes", "stops", "losses", "duplicates", "cuts", "partitions")

Durable = Annotated[TypeVar("T"), "durable"]
InFlight = namedtuple("InFlight", "method arguments source destination")  # noqa: PYI024  # untyped


class Disabled(BaseException):
    """A `require` failed."""


class Refused(BaseException):
    """The model did something that the semantics exclude."""


class Undecided(BaseException):
    """A step calls `choose` more often than its path says. The argument is the number of options."""


def require(condition):
    if not condition:
        raise Disabled


def choose(options):
    return _RUNNING[0].pick(options)


def set_running(execution):
    """Make an execution answer the calls of `choose`."""
    _RUNNING[:] = [execution]


def _mark(mode, function=None, *, strong=False):
    if function is None:
        return partial(_mark, mode, strong=strong)
    function.mode = "strong" if strong else mode
    return function


may, will, timeout, initially = (partial(_mark, mode) for mode in ("may", "will", "timeout", "initially"))
hints = cache(partial(get_type_hints, include_extras=True))
signature = cache(inspect.signature)
_SENTINELS, _RUNNING = {}, []


def clone(value, replacements=()):
    """Deep-copy a value. Sentinels keep their identity; `replacements` maps ids to the objects to use."""
    return deepcopy(value, _SENTINELS | dict(replacements))


@cache
def defaults(cls):
    """Return the class-level values that are fields."""
    found = {}
    for base in reversed(cls.__mro__):
        if base not in Process.__mro__:
            found |= vars(base)
    return {
        name: value
        for name, value in found.items()
        if not name.startswith("__")
        and not hasattr(value, "__get__")
        and get_origin(hints(cls).get(name)) is not ClassVar
    }


def member_class(hint):
    """Return the process or shared class in an annotation such as ``Node`` or ``list[Node]``, or None."""
    cls = get_args(hint)[0] if get_origin(hint) in {list, set, frozenset, tuple} else hint
    return cls if isinstance(cls, type) and issubclass(cls, Member) else None


@total_ordering
class Member:
    """A process or shared object. A reference to it is the object itself."""

    __slots__ = ("__dict__", "_execution", "_name")

    def __new__(cls, *args, **kwargs):
        self = super().__new__(cls)
        self._name = self._execution = None
        vars(self).update(clone(defaults(cls)))
        return self

    def __init__(self, *args, **kwargs):
        names = [name for name, hint in hints(type(self)).items() if not member_class(hint)]
        vars(self).update(zip(names, args, strict=False), **kwargs)

    def __deepcopy__(self, memo):
        return self

    def __str__(self):
        return self._name

    def __lt__(self, other):
        return self._name < other._name


class Shared(Member):
    pass


class Process(Member):
    def __getattribute__(self, name):
        if name[0] != "_" and self._execution and self._execution.running not in {None, self}:
            if not isinstance(getattr(type(self), name, None), FunctionType):
                raise Refused(f"access to the field {name} of another process")
            return partial(self._execution.post, self, name)
        return object.__getattribute__(self, name)

    def send(self, to, value):
        self._execution.post(self._execution.members.get(to, to), "receive", value, self)

    @property
    def at(self):
        return self._execution.threads[self._name].label


class System:
    def __init__(self, *, limits=(), ordered=False, merge_messages=False, fair_loss=False, **named):
        self.limits, self.ordered, self.merge_messages = dict(limits), ordered, merge_messages
        self.fair_loss, self.groups = fair_loss, named
        self.allowed = {fault: named.pop(fault, 0) for fault in FAULTS}
        self.members = {}
        for name, value in named.items():
            if isinstance(value, list):
                self.members |= {f"{name.removesuffix('s')}{i}": item for i, item in enumerate(value, 1)}
            else:
                self.members[name] = value
        self.named = named | self.members


class Scenario:
    def __init__(self, build):
        self.build, self.properties, self.never = build, [], []
        self.parameters = {name: parameter.default for name, parameter in signature(build).parameters.items()}

    def _add(self, kind, function=None, *, after=None):
        if function is None:
            return partial(self._add, kind, after=after)
        self.properties.append((kind, function, after))
        return function

    always = partialmethod(_add, "always")
    each_step = partialmethod(_add, "each_step")
    sometimes = partialmethod(_add, "sometimes")
    eventually = partialmethod(_add, "eventually")
    always_eventually = partialmethod(_add, "always_eventually")
    eventually_always = partialmethod(_add, "eventually_always")


scenario = Scenario


class _Nondeterministic:
    def __getattr__(self, name):
        raise Refused(f"a call of {name}")


def _import(name, *args):
    if name in {"random", "time"}:
        return _Nondeterministic()
    return sys.modules[__name__] if name.startswith("seatrial") else __import__(name, *args)


def load(path):
    """Execute a model file with this module in place of ``seatrial``. It supersedes the previous model."""
    module = sys.modules["oracle_model"] = ModuleType("oracle_model")
    module.__builtins__ = vars(builtins) | {"__import__": _import}
    exec(compile(Path(path).read_bytes(), path, "exec"), vars(module))  # noqa: S102  # a model is code
    _SENTINELS.clear()
    _SENTINELS.update({id(value): value for value in vars(module).values() if type(value) is object})
    return module
