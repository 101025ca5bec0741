"""The input of a check: the user's question, and the functions that show its progress."""

from collections.abc import Callable, Collection, Mapping
from enum import Enum, auto

from attrs import evolve, frozen

from seatrial.checker.case import CaseSettings
from seatrial.checker.search.checkpoint import CheckpointOpener
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, ProgressCallback, Result, ignore_progress


class Extent(Enum):
    """How far a check goes beyond its first search."""

    ONE_SEARCH = auto()
    FURTHER_SEARCHES = auto()
    DEFAULT_DEEPENING = auto()
    """Then raise the bounds and the fault budgets that the user has not set."""
    REQUESTED_DEEPENING = auto()
    """Then raise every parameter that sets a bound or a fault budget."""

    @property
    def deepens(self) -> bool:
        return self in {Extent.DEFAULT_DEEPENING, Extent.REQUESTED_DEEPENING}


@frozen(kw_only=True)
class Question:
    """The settings of a check. `request.question_of` builds it, and documents the other attributes.

    Attributes:
        settings: The model to check.
        extent: Which phases may run.
        limits: The limits that the user has set. Those on states and depth apply to each search. Those on
            time and memory end the later phases, and leave the verdict of the first search.
        first_limits: The limits of the first search, which may have a default.
        events: The length of the sequences of failures to search, instead of all states.
        categories: With `events`, the categories of those failures, or None for the usual ones.
        is_plain_command: Whether this is a command without parameters. Releases have deepened its mutant
            until the time limit, and failed for any violation, so it must not find less.
        chooses_mode: Whether the check itself chooses between states, events and random runs; see `modes`.
        asks_for_all_states: Whether a search of all states follows that choice, because there is a limit.
        may_reduce: Whether further searches may use the scenario's reductions.
        may_reduce_first: Whether a reduction may replace the first search, and that may be postponed.
        processes: How many searches with a reduction may run at once.
    """

    settings: CaseSettings
    extent: Extent = Extent.FURTHER_SEARCHES
    limits: Limits = Limits()
    first_limits: Limits = Limits()
    engine: Engine = Engine()
    never: Collection[str] = ()
    events: int | None = None
    categories: Collection[str] | None = None
    fair: bool = True
    open_checkpoint: CheckpointOpener | None = None
    is_plain_command: bool = False
    chooses_mode: bool = False
    asks_for_all_states: bool = False
    may_reduce: bool = True
    may_reduce_first: bool = True
    processes: int = 1
    is_strict: bool = False

    @property
    def given(self) -> Mapping[str, object]:
        """The parameters that the user has set."""
        return self.settings.given

    @property
    def fills_time_limit(self) -> bool:
        """Whether deepening goes on until the user's time limit, beyond its usual work."""
        return bool(self.limits.seconds) and (
            self.is_plain_command or self.extent is Extent.REQUESTED_DEEPENING
        )

    @property
    def may_search_events(self) -> bool:
        return self.events is not None or self.chooses_mode

    @property
    def is_restricted(self) -> bool:
        """Whether the user has asked for just one search of their chosen scenario."""
        return self.extent is Extent.ONE_SEARCH and self.settings.asked is None

    @property
    def allows_deepening(self) -> bool:
        """Whether none of the user's options rules out ``--deepen``."""
        return self.open_checkpoint is None and self.events is None and self.settings.start_from is None

    @property
    def later_limits(self) -> Limits:
        """The limits after the first search. With a checkpoint, the one on memory only sizes its store."""
        return self.limits if self.open_checkpoint is None else evolve(self.limits, memory=None)


@frozen(kw_only=True)
class Listener:
    """The functions that show the progress of a check.

    Attributes:
        on_search_start: Called with the number of a search, and how many are expected if that is known.
        on_progress: Called periodically during a search.
        on_search_end: Called with the result of a search, and whether it was the one that the user asked for.
        on_notice: Called with a message for the user between two searches.
    """

    on_search_start: Callable[[int, int | None], None] = lambda _number, _total: None
    on_progress: ProgressCallback = ignore_progress
    on_search_end: Callable[[Result, bool], None] = lambda _result, _is_first: None
    on_notice: Callable[[str], None] = lambda _: None
