"""The interface between a scenario and the search over sequences of failures and repairs."""

from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from enum import Flag, auto
from typing import Any, ClassVar, Generic, Literal, Protocol, TypeVar

from attrs import field, frozen

from seatrial.core.note import Note
from seatrial.core.property import Property
from seatrial.core.verbs import Script

HealthT = TypeVar("HealthT")


@frozen
class Incident:
    """A failure or a repair, given as the scripting verb and the arguments that cause it.

    `category` is host, zone, partition, condition or program. A failure that `is_counted` contributes to
    statements such as "survives any 2 hosts". `budget` is the parameter that can limit such incidents.
    """

    verb: str
    arguments: tuple[Any, ...]
    text: str
    category: str
    is_repair: bool = False
    is_counted: bool = True
    budget: str | None = None


@frozen
class Duration:
    """A range of seconds, with the names of the timers that it is derived from."""

    low: int
    high: int
    timers: tuple[str, ...]

    def __add__(self, other: "Duration") -> "Duration":
        return Duration(self.low + other.low, self.high + other.high, self.timers + other.timers)


@frozen
class Effect:
    """A cell of the table of failures.

    Attributes:
        heading: The heading of its column.
        status: For requests ``ok``, ``pause``, ``no-room`` or ``fails``. For a workload ``ok``, ``reduced``
            or ``down``.
        text: The cell as it is printed.
        seconds: How long it lasts. None if it is ``ok``, or lasts until a repair.
        serving: For a workload, the fewest replicas that serve.
        cause: Why requests fail, in one of the row's failures.
        is_total: Whether every request fails, reads too.
        missing: For each goal that counts the replicas of this workload, how many it lacks.
    """

    heading: str
    status: Literal["ok", "pause", "no-room", "fails", "reduced", "down"]
    text: str
    seconds: Duration | None = None
    serving: int | None = None
    cause: str | None = field(default=None, eq=False)
    is_total: bool = field(default=False, eq=False, repr=False)
    missing: Mapping[str, int] = field(factory=dict, eq=False, repr=False)


@frozen
class ExplainedNote(Note):
    """A note whose `details` say the same at length, for ``--verbose`` and for documents."""

    details: tuple[str, ...] = field(kw_only=True)

    def statements(self) -> Sequence[str]:
        return self.details


@frozen
class Diagnosis:
    """Sentences on the `cause` of an outage, on its `remedy`, and on the `layout` that they refer to."""

    cause: str | None = None
    remedy: str | None = None
    layout: tuple[str, ...] = ()


@frozen
class Availability:
    """A sentence that says why a system takes no requests, or why it still does."""

    text: str
    is_outage: bool


@frozen
class Course(Generic[HealthT]):
    """One outcome of a failure: the system's health before it, right after it, and after settling.

    `unmet` maps each goal that fails in the end to the reason. The healths may come from different runs,
    which agree only on the `part` and on what belongs to no part; see `FailureModel.parts`.
    """

    before: HealthT
    during: HealthT
    after: HealthT
    unmet: Mapping[str, str]
    part: Any


@frozen
class Division:
    """How a check divides the user's parameters between a search over events and random runs.

    Attributes:
        events: The length of the search's sequences, 0 if the parameters allow no event, or None for any.
        parameters: The parameter values that the search accepts.
        uncovered: The parameters that allow more than the search tries. They are left to random runs.
        exceeded: The names of the budgets of failures that allow more events than the sequences have.
    """

    events: int | None
    parameters: Mapping[str, object]
    uncovered: tuple[str, ...] = ()
    exceeded: tuple[str, ...] = ()


class Merging(Flag):
    """The differences that keep settled states apart, besides those that decide the built-in goals."""

    COARSE = 0
    LEADERS = auto()
    """Which hosts lead."""
    HOSTS = auto()
    """The names of hosts and zones."""
    PODS = auto()
    """The names that the pods have among them."""
    HISTORY = auto()
    """Everything else about one part."""
    COMBINATIONS = auto()
    """Which states the `FailureModel.parts` have at the same time."""

    DETAILED = LEADERS | HOSTS
    NONE = LEADERS | HOSTS | PODS | HISTORY
    """Nothing is merged within a part."""


class Reader(Protocol):
    """Finds the coarsest `merging` with which one of the user's properties has the same results."""

    merging: Merging

    def observe(self, views: Sequence[Any]) -> None:
        """Run the property on the views of a state or a step, and make `merging` finer if needed."""

    def is_separable(self, observed: Sequence[Sequence[Any]]) -> bool:
        """Return whether the property passes in every combination of the `observed` views' parts."""


class FailureModel(Protocol):
    """The scenario's part of a search over events: it lists incidents, settles the system and checks goals.

    Settling may involve choices, such as which server is elected. `proceed` takes one and returns the next
    alternatives, so that the search can try them all. A goal is checked by a *trial*, such as a write.

    Args:
        script: The run, which the search rewinds.
        memo: A set that lasts for the whole search, for the model's own use.
    """

    goals: ClassVar[Mapping[str, Property]]
    """The conditions that a settled state should meet, by name. Each judges the state after its trial."""

    interim_goal: ClassVar[Property]
    """A goal that is judged right after each incident too. It decides the verdict only if it is selected."""

    budgets: ClassVar[tuple[str, ...]]
    """The parameters that the number of incidents replaces."""

    at_once: ClassVar[str]
    """The parameter that limits the faults in force at one time. `incidents` obeys it."""

    def __init__(self, script: Script, memo: set[Hashable]) -> None: ...

    @staticmethod
    def parameters_for(
        values: Mapping[str, Any], given: Collection[str], events: int, *, is_new: bool = True
    ) -> dict[str, Any]:
        """Return the parameters that a search must change. Raises WrongUsage if it would ignore one.

        Only bounds change, unless the system `is_new`, that is, it does not continue a story.
        """

    @staticmethod
    def divide(given: Mapping[str, object], *, is_new: bool) -> Division:  # noqa: ARG004  # a default
        """Return the search over events for a user who has given these parameters, but no length."""
        return Division(1, given)

    @staticmethod
    def limits(values: Mapping[str, Any], given: Collection[str]) -> Mapping[str, int]:
        """Return the most incidents that a sequence may have of each `Incident.budget`."""

    @staticmethod
    def reader(merging: Merging, passes: Callable[..., bool]) -> Reader:
        """Return a reader that begins with a merging. `passes` runs the property on some views."""

    @staticmethod
    def parts(states: tuple[Any, ...], merging: Merging) -> Sequence[Hashable]:
        """Return the parts of the system that do not affect each other, given its initial local states.

        The search visits each state of each part, but not each combination of them.
        """

    @staticmethod
    def max_starts(values: Mapping[str, Any]) -> int | None:
        """Return the most `other_starts` that are worth trying. With more, the search is incomplete."""

    @staticmethod
    def hidden(states: tuple[Any, ...]) -> tuple[Any, ...]:
        """Return initial local states that the user's properties do not see before `begin` has ended."""

    @staticmethod
    def state_budget(_values: Mapping[str, Any], /) -> int:
        """Return the number of states that a search of all states visits in a few seconds."""
        return 10_000

    @staticmethod
    def room_after(_values: Mapping[str, Any], _given: Collection[str], _states: Any, /) -> dict[str, Any]:
        """Return the capacities to raise so that goals can be checked after a story ends in these states.

        For example, the new pod of a trial needs a node with room for it.
        """
        return {}

    @staticmethod
    def is_usual(_states: Any, /) -> bool:
        """Return whether the coarse `key` can merge the states one incident after these local states."""
        return False

    @staticmethod
    def categories_for(
        _given: Collection[str], selected: Collection[str] | None, /
    ) -> Collection[str] | None:
        """Return the categories of incidents to search, or None for all. Raises WrongUsage for a typo."""
        return selected

    @classmethod
    def caveats(cls, values: Mapping[str, Any], *, is_new: bool) -> Sequence[Note]:
        """Return what the answer assumes, and what the search leaves out."""

    @staticmethod
    def diagnose(
        _values: Mapping[str, Any], _view: Any, _outage: Sequence[Incident] | None, _goal: str | None, /
    ) -> Diagnosis:
        """Explain an outage, given its incidents, the goal that fails, and the view of the failing state.

        Without an outage, the view is that of the first settled state.
        """
        return Diagnosis()

    @staticmethod
    def availability(_view: Any, /) -> Availability | None:
        """Explain whether the system works in a state. Returns None if there is nothing to explain."""
        return None

    @staticmethod
    def remarks(values: Mapping[str, Any], interruption: Sequence[Incident]) -> Sequence[str]:  # noqa: ARG004  # a default
        """Return sentences for a report without an outage.

        `interruption` has the incidents after which the `interim_goal` fails, if there are any.
        """
        return ()

    @staticmethod
    def other_starts(values: Mapping[str, Any], events: int, merging: Merging) -> Iterator[dict[str, Any]]:
        """Yield changes to the parameters that give other initial states, and change nothing else.

        The model may leave out those that `merging` would merge.
        """

    @staticmethod
    def effects(courses: Sequence[Course[Any]], values: Mapping[str, Any]) -> Mapping[str, Effect]:
        """Return the worst effects of the courses that a failure can take, by column.

        A column is absent if no course is about its part.
        """

    @staticmethod
    def incident_texts(states: tuple[Any, ...]) -> Sequence[str]:  # noqa: ARG004  # a default
        """Return the texts of the incidents that these local states allow, regardless of budgets."""
        return ()

    def begin(self) -> Sequence[Hashable]:
        """Like `proceed`, for the choices that lead from an initial state to the first settled ones."""

    def preludes(self, incidents: Sequence[Incident]) -> Mapping[Hashable, Sequence[Incident]]:
        """Return extra choices for `proceed` before an incident, each with the incidents that it affects.

        They vary something that `key` omits, such as which member leads.
        """

    def symmetry_class(self) -> Hashable:
        """Return a value that is equal after incidents which differ only in the names of hosts and zones."""

    def is_interim(self, choices: Sequence[Hashable]) -> bool:
        """Return whether the state in which these choices are due counts as right after the incident."""

    def health(self) -> Hashable:
        """Return a summary of the current state, from which `effects` and `interruption` are computed."""

    def interruption(self, health: Any) -> str | None:
        """Return why the `interim_goal` fails in a state with this health, if it does."""

    def incidents(self) -> Sequence[Incident]:
        """Return the incidents that can happen now. The model has a method for each verb."""

    def settle(self) -> None:
        """Let time pass, with the default for every choice."""

    def proceed(self, choice: Any) -> Sequence[Hashable]:
        """Make a choice, or start settling if it is None, and continue until the next choice is due.

        Returns the alternatives of that choice. There are none once the system has settled.
        """

    def focus(self, parts: Sequence[Any]) -> None:
        """Let `proceed` take the default of each choice that affects none of these parts."""

    def affects(self, choices: Sequence[Any], part: Any) -> bool:
        """Return whether it matters to a part which of these alternatives is taken."""

    def key(self, choices: Sequence[Any], merging: Merging, part: Any) -> Hashable:
        """Return a key for one part of the current state, by which to merge states with the same future.

        `choices` are the alternatives that `proceed` has just returned. With a coarse `merging`,
        states with equal keys agree only on the goals, and only if the case has no mutant and does not start
        after a story.
        """

    def final_key(self, choices: Sequence[Any], part: Any) -> Hashable:
        """Like a coarse `key`, for states after which no incident follows."""

    def unmet_goals(self, *, is_detailed: bool) -> Iterator[tuple[str, str]]:
        """Try each of the `goals`, and yield the name of each that fails, with the reason.

        At each yield, the run ends with the steps that show the failure. Unless `is_detailed`, the model may
        skip choices that matter only with a mutant or after a story.
        """

    def leave_mark(self) -> None:
        """Write a value before an incident, if possible, so that the properties can notice its loss."""
