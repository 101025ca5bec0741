"""Properties: what must hold in every state or at every step; and witnesses, which must be reachable.

A property is a function that returns None or a *finding*, a sentence: what violates it, "n1 and n2 both
lead term 2", or how a witness was reached. Its docstring is the property's sentence. What must eventually
happen is in `seatrial.core.liveness`.
"""

from collections.abc import Callable, Hashable
from enum import Enum, StrEnum
from functools import cache, lru_cache
from types import ModuleType
from typing import Any, TypeVar

from attrs import field, frozen

from seatrial.core.rule import sentence_of

Finding = str | None

T = TypeVar("T")

SEEN_AT_ONCE = 1 << 12
"""For so many local states it is remembered what is seen of them: several properties may see the same."""


class Kind(StrEnum):
    """When a property must hold."""

    ALWAYS = "always"
    """In every reachable state."""
    STEP = "step"
    """In every step of a process, from the local state before to the one after."""
    SOMETIMES = "sometimes"
    """In some reachable state: a guard against holding vacuously."""
    LIVENESS = "liveness"
    """In the end, in every fair run: `seatrial.core.liveness` states such properties."""


class Shape(Enum):
    """What a property is about: the arguments of its function."""

    ONE = "one"
    """One process: ``check(local)``."""
    PAIR = "pair"
    """Any two different processes, in both orders, be their local states equal or not: ``check(a, b)``."""
    ALL = "all"
    """The processes as a whole: ``check(locals)``, a tuple in the order of the system."""
    MESSAGE = "message"
    """One message in flight: ``check(message)``."""
    STEP = "step"
    """One process's step: ``check(before, after)``."""


@frozen
class Property:
    """A named, cited statement about a model; `of` is the class of local (or payload) that it speaks of.

    A property of pairs, or of all processes, may have a function `sees`, which reduces a local state to what
    the property needs. An engine then evaluates it once for all local states that look the same.
    """

    name: str
    sentence: str
    cites: str
    kind: Kind
    shape: Shape
    of: type
    check: Callable[..., Finding] = field(eq=False)
    sees: Callable[[Any], Hashable] | None = field(default=None, eq=False)
    itself: bool = False
    """Of a property over pairs: whether it must hold of a process and itself, ``check(a, a)``, too."""

    skips: Callable[..., bool] | None = field(default=None, eq=False, kw_only=True)
    """Of a step property: whether ``skips(before, after)`` is no step for it, and so does not exercise it."""

    def __call__(self, *arguments: Any) -> Finding:
        return self.check(*arguments)

    @property
    def is_witness(self) -> bool:
        """Return whether it is a witness: it must be reachable."""
        return self.kind is Kind.SOMETIMES


Decorator = Callable[[Callable[..., Finding]], Property]


Sees = Callable[[Any], Hashable] | None
"""From a local state to what a property sees of it, a value of the same class."""


def always(shape: Shape, of: type, *, cites: str, sees: Sees = None, itself: bool = False) -> Decorator:
    """State what holds in every reachable state: the function returns the message of a violation, or None."""
    return _stating(Kind.ALWAYS, shape, of, cites, sees, itself=itself)


def each_step(of: type, *, cites: str) -> Decorator:
    """State what holds between the local states before and after each step of a process."""
    return _stating(Kind.STEP, Shape.STEP, of, cites)


def sometimes(
    shape: Shape, of: type, *, cites: str = "", sees: Sees = None, itself: bool = False
) -> Decorator:
    """State what must be reachable, a witness; with `Shape.STEP`, in a step. The function says how it was."""
    return _stating(Kind.SOMETIMES, shape, of, cites, sees, itself=itself)


def _stating(
    kind: Kind, shape: Shape, of: type, cites: str, sees: Sees = None, *, itself: bool = False
) -> Decorator:
    sees = sees and _remembered(sees)

    def state(check: Callable[..., Finding]) -> Property:
        name = check.__name__.replace("_", "-")
        asked = check if sees is None else _seeing(check, shape, sees)
        return Property(name, sentence_of(check), cites, kind, shape, of, asked, sees, itself)

    return state


@cache
def _remembered(sees: Callable[[Any], Hashable]) -> Callable[[Any], Hashable]:
    """Return a function that remembers what it saw last: the same one for all that see with this one."""
    return lru_cache(SEEN_AT_ONCE)(sees)


def _seeing(
    check: Callable[..., Finding], shape: Shape, sees: Callable[[Any], Any]
) -> Callable[..., Finding]:
    """Return a function that asks a property about what it sees of its arguments."""
    if shape is Shape.ALL:
        return lambda local_states: check(tuple(map(sees, local_states)))
    return lambda *given: check(*map(sees, given))


def properties_in(*modules: ModuleType) -> tuple[Property, ...]:
    """Return the properties stated in modules, in the order in which they are written."""
    return stated_in(modules, Property)


def stated_in(modules: tuple[ModuleType, ...], what: type[T]) -> tuple[T, ...]:
    """Return what modules state of one class, in the order in which it is written."""
    return tuple(thing for module in modules for thing in vars(module).values() if isinstance(thing, what))
