"""The interface between a scenario and the search over sequences of failures and repairs."""

from collections.abc import Collection, Hashable, Mapping, Sequence
from typing import Any, ClassVar, Protocol

from attrs import frozen

from seatrial.core.property import Property
from seatrial.core.verbs import Script


@frozen
class Incident:
    """A failure or a repair, as the call of a story's verb. `category` is host, zone or partition.

    A failure that `is_counted` is one of those in "survives any 2 hosts", or the like.
    """

    verb: str
    arguments: tuple[Any, ...]
    text: str
    category: str
    is_repair: bool = False
    is_counted: bool = True


@frozen
class Duration:
    """A range of seconds, with the names of the timers that it is derived from."""

    low: int
    high: int
    timers: tuple[str, ...]

    def __add__(self, other: "Duration") -> "Duration":
        return Duration(self.low + other.low, self.high + other.high, self.timers + other.timers)


class FailureModel(Protocol):
    """Takes a run from one settled state to the next.

    Args:
        script: The run, which the search rewinds.
        memo: A set that lasts for the whole search, for the model's own use.
    """

    goals: ClassVar[Mapping[str, Property]]
    """The conditions that a settled state should meet, by name. Each judges the state after its trial."""

    budgets: ClassVar[tuple[str, ...]]
    """The parameters that the number of incidents replaces."""

    limitations: ClassVar[tuple[str, ...]]
    """Lines for the report that say what the search leaves out."""

    def __init__(self, script: Script, memo: set[Hashable]) -> None: ...

    @staticmethod
    def parameters_for(
        values: Mapping[str, Any], given: Collection[str], events: int, *, is_new: bool = True
    ) -> dict[str, Any]:
        """Return the parameters that a search must change. Raises WrongUsage if it would ignore one.

        Only bounds change, unless the system `is_new`, that is, it does not continue a story.
        """

    def incidents(self) -> Sequence[Incident]:
        """Return the incidents that can happen now. The model has a method for each verb."""

    def settle(self) -> None:
        """Let time pass, with the default for every choice."""

    def proceed(self, choice: Any) -> Sequence[Hashable]:
        """Make a choice, or begin with None. Return the next alternatives, or none once it has settled."""

    def key(self, choices: Sequence[Any], *, is_detailed: bool) -> Hashable:
        """Return a value that is equal for states with the same future, in which `choices` are due.

        Unless it `is_detailed`, that holds only for the goals, the correct rules and the usual start.
        """

    def unmet_goal(self, goals: Sequence[str], *, is_detailed: bool) -> tuple[str, str] | None:
        """Return the first of some goals that fails, and why. The run then ends with the evidence.

        Unless it `is_detailed`, the model may skip choices that matter only with a mutant or after a story.
        """

    def leave_mark(self) -> None:
        """Store something that later states must still have, if that is possible."""
