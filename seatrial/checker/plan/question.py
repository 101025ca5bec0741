"""The input of a check: the `Question`, the `Resources` to answer it, and a `Listener` for progress."""

from collections.abc import Callable, Collection, Mapping
from enum import Enum
from functools import cached_property
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.case import CaseSettings, fixes_bounds
from seatrial.checker.search.checkpoint import CheckpointOpener
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, ProgressCallback, Result, ignore_progress
from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import ExtraSearch, Scenario
from seatrial.core.strategy import Strategy, strategy_of
from seatrial.registry.catalogue import find_listed
from seatrial.registry.modules import is_reference
from seatrial.stored.history import history_of


class Method(Enum):
    """A kind of stage. The values are those of ``--method``."""

    STATES = "states"
    EVENTS = "events"
    RANDOM = "random"


@frozen
class Question:
    """Everything that decides the plan of a check.

    Attributes:
        settings: The model to check.
        method: The only kind of stage to run, if the user has chosen one.
        deepen: True for ``--deepen``, which raises the bounds after a pass. False for ``--no-deepen``, which
            also leaves out the extra searches. With None, the bounds grow only for a mutant of the user's.
        events: The length of the sequences of failures to search, if the user has given one.
        categories: The categories of those failures, if the user has chosen some.
        never: Witnesses, properties, action kinds and goals that need not occur.
        deadlock: Whether a deadlock is a failure.
        fair: Whether liveness properties keep their fairness assumptions.
        resumes: Whether the main search is the one that a checkpoint holds.
        is_strict: Whether a remark that may be true of a correct model fails the check too.
        disabled: The action kinds that no random run injects.
        recovers: Whether random runs check the recovery from their faults.
    """

    settings: CaseSettings
    method: Method | None = None
    deepen: bool | None = None
    events: int | None = None
    categories: Collection[str] | None = None
    never: Collection[str] = ()
    deadlock: bool = False
    fair: bool = True
    resumes: bool = False
    is_strict: bool = False
    disabled: Collection[str] = ()
    recovers: bool = True

    @property
    def scenario(self) -> Scenario:
        return self.settings.scenario

    @property
    def strategy(self) -> Strategy:
        return strategy_of(self.scenario)

    @property
    def given(self) -> Mapping[str, object]:
        """The parameters that the user has set."""
        return self.settings.given

    @property
    def is_about_events(self) -> bool:
        """Whether the check tries sequences of failures, because the system has too many states to visit."""
        if self.events is not None or self.method is Method.EVENTS:
            return True
        asks_for_states = self.method is Method.STATES
        if self.method is None:
            asks_for_states = self.deepen is not None or self.resumes
        return not asks_for_states and has_events(self.scenario, self.given)

    @property
    def has_own_mutant(self) -> bool:
        """Whether there is a mutant that is not one of seatrial's own."""
        mutant = self.settings.mutant
        if isinstance(mutant, type):
            return self.scenario.find_mutation_test(mutant) is None
        return isinstance(mutant, str) and is_reference(mutant)

    @property
    def has_own_properties(self) -> bool:
        return bool(self.settings.properties) or any(prop.source for prop in self.scenario.all_properties)

    @property
    def has_own_code(self) -> bool:
        """Whether there is a mutant or a property of the user's. A starting run may bring either."""
        return self.has_own_mutant or self.has_own_properties or self.settings.start_from is not None

    @property
    def has_own_bounds(self) -> bool:
        """Whether the question is only about the bounds of a mutation test, a starting run or a witness."""
        settings = self.settings
        selected = (prop for name in settings.selected_names() for prop in self.scenario.named(name))
        has_witness = any(prop.is_witness for prop in selected)
        return fixes_bounds(self.scenario, settings.mutant, settings.start_from, has_witness=has_witness)

    @property
    def allows_other_searches(self) -> bool:
        """Whether other searches may join the main one."""
        return self.deepen is not False and self.settings.start_from is None

    @cached_property
    def values(self) -> Mapping[str, Any] | None:
        """The parameters of the main search, or None if they are invalid by themselves."""
        test = self.scenario.find_mutation_test(self.settings.mutant)
        return valid_values(self.scenario, {**(test.parameters if test else {}), **self.given})

    @cached_property
    def _reduced_searches(self) -> tuple[ExtraSearch, ...]:
        return () if self.values is None else self.strategy.reduced_searches(self.values)

    @cached_property
    def main_reduction(self) -> ExtraSearch | None:
        """The scenario's own way to do the main search, if it has one for these parameters."""
        values = self.values
        if values is None or not self.allows_other_searches or self.resumes or "in-flight" in self.given:
            return None
        # A reduction takes over only if the values that it needs agree with those that the user has set.
        for search in self._reduced_searches:
            own = search.parameters
            agrees = all(values[name] == own[name] for name in own if name in self.given)
            is_main = search.reduction and search.reduction.is_main
            if is_main and agrees and valid_values(self.scenario, {**values, **own}) is not None:
                return search
        return None

    @cached_property
    def has_extra_searches(self) -> bool:
        if self.has_own_bounds or self.values is None:
            return False
        return bool(self._reduced_searches or self.scenario.extra_searches(self.scenario))

    @property
    def may_be_large(self) -> bool:
        """Whether the main search may cost more than the extra ones. With the defaults, it does not."""
        has_cheaper_stages = self.allows_other_searches and self.has_extra_searches and not self.resumes
        return has_cheaper_stages and bool(self.given or self.main_reduction)

    @property
    def related(self) -> tuple[CaseSettings, ...]:
        """The settings for the other scenarios that have the features which the mutant changes."""
        return () if self.has_own_bounds else self.settings.related

    @property
    def deepens(self) -> bool:
        """Whether the bounds grow: on request, and by default for a mutant of the user's."""
        return self.allows_other_searches and bool(self.deepen or self.has_own_mutant)


def has_events(scenario: Scenario, given: Mapping[str, object]) -> bool:
    """Return whether a check of a scenario searches sequences of failures by default.

    That needs a listed scenario with a `FailureModel`, on its current model.
    """
    has_model = scenario.failure_model() is not None and not history_of(scenario).is_outdated(given)
    return has_model and bool(find_listed(scenario.name))


def valid_values(scenario: Scenario, given: Mapping[str, object]) -> dict[str, Any] | None:
    """Return the values of a scenario's parameters, or None if it refuses those that are given."""
    try:
        return scenario.complete(given)
    except WrongUsage:
        return None


@frozen
class Resources:
    """The limits of a check, and how its searches run.

    Attributes:
        limits: Those that the user has set. The ones on states and depth apply to each search.
        engine: The engine and its options. Only the main search uses its Ray cluster.
        open_checkpoint: Opens the checkpoint directory of the main search.
        processes: How many searches with a reduction may run at once.
        main_seconds: A default time limit for the main search alone.
    """

    limits: Limits = Limits()
    engine: Engine = Engine()
    open_checkpoint: CheckpointOpener | None = None
    processes: int = 1
    main_seconds: float | None = None

    @property
    def later_limits(self) -> Limits:
        """The limits beside the main search. With a checkpoint, the one on memory only sizes its store."""
        return self.limits if self.open_checkpoint is None else evolve(self.limits, memory=None)


@frozen(kw_only=True)
class Listener:
    """The functions that show the progress of a check.

    Attributes:
        on_search_start: Called with the number of a search, and how many are expected if that is known.
        on_progress: Called periodically during a search.
        on_search_end: Called with the result of a search, and whether it was the main one.
        on_notice: Called with a message for the user between two searches.
    """

    on_search_start: Callable[[int, int | None], None] = lambda _number, _total: None
    on_progress: ProgressCallback = ignore_progress
    on_search_end: Callable[[Result, bool], None] = lambda _result, _is_main: None
    on_notice: Callable[[str], None] = lambda _: None


NO_LISTENER = Listener()
