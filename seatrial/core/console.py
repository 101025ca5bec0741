"""`Console`, with which ``seatrial play`` shows a scenario's verbs as a picture and buttons."""

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable, Sequence
from typing import Any, ClassVar

from attrs import frozen

from seatrial.core.picture import Picture, Route


@frozen
class Call:
    """A call of a story's verb. Each argument is a string, or a tuple of strings."""

    verb: str
    arguments: tuple[Any, ...] = ()


SETTLE = Call("settle")
HEAL = Call("heal")


@frozen
class Control:
    """Something that a player can click.

    Attributes:
        text: The label, such as "crash w1".
        calls: The verbs that it runs.
        target: The `Host.target` or `wire_target` of its shape in the picture. By default, it is a button.
        group: The title of the folded list that has its button, if any.
    """

    text: str
    calls: tuple[Call, ...]
    target: str = ""
    group: str = ""


@frozen
class Refusal:
    """The result of a request that fails: a sentence with the reason, and the route up to where it stops."""

    reason: str
    route: Route


class Console(ABC):
    """The picture, controls and status of one state, given its view and its local states."""

    verbs: ClassVar[Collection[str]]
    """The verbs that a link to a run may contain."""

    opening: ClassVar[tuple[Call, ...]] = ()
    """The calls before the player's first move."""

    is_default: ClassVar[bool] = False
    """Whether ``seatrial play`` starts with the verbs, because single steps are too many."""

    def __init__(self, view: Any, local_states: tuple[Any, ...]) -> None:
        self.view = view
        self.locals = local_states

    @abstractmethod
    def picture(self) -> Picture:
        """Return the picture, with a `Host.target` for each box that can be clicked."""

    @abstractmethod
    def controls(self) -> Iterable[Control]:
        """Return the player's choices."""

    @abstractmethod
    def events(self, old: Any) -> Iterable[str]:
        """Return a clause for each notable difference from an earlier view."""

    @abstractmethod
    def assertions(self, *, is_exact: bool) -> Iterable[str]:
        """Return Python conditions on ``cluster`` that hold in this state.

        Unless `is_exact`, they must also hold in the states that a search merges with this one.
        """

    def refusal(self, calls: Sequence[Call]) -> Refusal | None:  # noqa: ARG002  # for subclasses
        """Explain calls that were not possible in this state, if they are a request that has failed."""
        return None

    def terminal(self) -> Sequence[str]:
        """Return the lines of a status command and its output, if there is one."""
        return ()


def reconnecting(links: Collection[Collection[str]], cut: Iterable[Sequence[str]]) -> tuple[Call, ...]:
    """Return the calls that restore some of the `cut` links. ``heal`` alone would restore all."""
    restored = {frozenset(link) for link in links}
    return HEAL, *(Call("cut", tuple(link)) for link in cut if frozenset(link) not in restored)
