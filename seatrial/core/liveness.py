"""Liveness properties: what must eventually happen, and under which fairness.

Safety says that nothing bad happens; a system that does nothing is safe. Liveness says that something good
happens in every *fair* run. Fairness belongs to the property: without any, a run that stops violates every
liveness property that does not hold at once.
"""

from collections.abc import Callable, Hashable
from enum import Enum
from typing import Any, ClassVar

from attrs import field, frozen
from attrs.validators import deep_iterable, instance_of

from seatrial.core.property import Kind
from seatrial.core.rule import sentence_of

Lack = str | None
"""What is lacking, as a sentence ("no server leads"), or None where nothing is."""

Goal = Callable[[tuple[Any, ...]], Lack]


class When(Enum):
    """When the goal of a liveness property must be reached."""

    EVENTUALLY = "eventually"
    """At some time in every run (◇ goal)."""
    ALWAYS_EVENTUALLY = "always eventually"
    """Again and again, for ever (□◇ goal)."""
    LEADS_TO = "leads to"
    """At, or some time after, every moment at which the trigger is so (□ (trigger → ◇ goal))."""
    EVENTUALLY_ALWAYS = "eventually always"
    """From some time on, for ever (◇□ goal)."""


KINDS = deep_iterable(instance_of(str), instance_of(tuple))
"""Names of kinds of action, in a tuple: ``("deliver",)``."""


@frozen
class Fairness:
    """The actions that a run must eventually take, by their kind.

    *Weak*: an action that stays enabled is eventually taken. *Strong*: an action that is enabled again and
    again is eventually taken. An action in neither need never be taken. `words` says the same to a reader.
    """

    words: str
    weak: tuple[str, ...] = field(default=(), validator=KINDS)
    strong: tuple[str, ...] = field(default=(), validator=KINDS)
    per_action: bool = False
    """Whether weak fairness also applies to each action that is marked `fair`, whatever its kind."""


@frozen
class LivenessProperty:
    """A named, cited statement of what must eventually happen; `of` is the class of its local states.

    `lack` is called with the local states of that class, and returns what is missing for the goal, or None.
    For `When.LEADS_TO`, `trigger` returns what must lead to the goal, or None. Both get what the property
    `sees` of each state.
    """

    name: str
    sentence: str
    cites: str
    when: When
    of: type
    fairness: Fairness
    lack: Goal = field(eq=False)
    trigger: Goal | None = field(default=None, eq=False)
    sees: Callable[[Any], Hashable] | None = field(default=None, eq=False)
    family: str | None = None
    """The name of the property that this is an instance of, such as ``served`` for ``served-client1``."""
    kind: ClassVar[Kind] = Kind.LIVENESS
    is_witness: ClassVar[bool] = False


Sees = Callable[[Any], Hashable] | None
Decorator = Callable[[Goal], LivenessProperty]


def eventually(of: type, *, fairness: Fairness, cites: str, sees: Sees = None) -> Decorator:
    """State that the goal is reached at some time; the function returns what is missing for it, or None."""
    return _stating(When.EVENTUALLY, of, fairness=fairness, cites=cites, sees=sees)


def always_eventually(of: type, *, fairness: Fairness, cites: str, sees: Sees = None) -> Decorator:
    """State that the goal is reached again and again."""
    return _stating(When.ALWAYS_EVENTUALLY, of, fairness=fairness, cites=cites, sees=sees)


def leads_to(of: type, trigger: Goal, *, fairness: Fairness, cites: str, sees: Sees = None) -> Decorator:
    """State that whenever the trigger says something, the goal is reached then or later."""
    return _stating(When.LEADS_TO, of, fairness=fairness, cites=cites, sees=sees, trigger=trigger)


def eventually_always(of: type, *, fairness: Fairness, cites: str, sees: Sees = None) -> Decorator:
    """State that the goal is reached at some time, and never left again."""
    return _stating(When.EVENTUALLY_ALWAYS, of, fairness=fairness, cites=cites, sees=sees)


def _stating(
    when: When, of: type, *, fairness: Fairness, cites: str, sees: Sees, trigger: Goal | None = None
) -> Decorator:
    def state(lack: Goal) -> LivenessProperty:
        name = lack.__name__.replace("_", "-")
        return LivenessProperty(name, sentence_of(lack), cites, when, of, fairness, lack, trigger, sees)

    return state
