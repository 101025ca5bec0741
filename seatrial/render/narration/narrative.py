"""The view model of a trace: protocol-independent text that every renderer displays.

`narrator.narrate` builds a `Narrative`. It has one `Moment` per state: moment 0 is the initial state, and
moment k follows step k. A `Flight` is one copy of a message, from sending to delivery or loss.
"""

import builtins
from collections.abc import Callable, Mapping, Sequence
from typing import Literal

import attrs
from attrs import frozen

from seatrial.checker.description.views import ProcessView, StateView
from seatrial.checker.monitoring.deviation import Deviation
from seatrial.checker.trace.file import Caption
from seatrial.checker.trace.step import Step
from seatrial.core.headline import Headline
from seatrial.core.incidents import Availability
from seatrial.core.picture import Picture, Route, main_routes
from seatrial.core.property import PropertyKind


@frozen
class PropertyStatus:
    """The status of a property at one point in a run.

    `holds` means not yet violated for a safety property, already reached for a witness, and that the goal is
    currently met for a liveness property. `message` is the latest message, and `since` the step of the first.
    """

    property: str
    kind: PropertyKind
    holds: bool
    message: str | None = None
    since: int | None = None


@frozen
class Flight:
    """One copy of a message, from its sending to its delivery or loss. Ids start at ``m1``.

    Attributes:
        sender: The process that sent it. It differs from `source` when sending on another's behalf.
        sent_after: The step that sent it.
        ended_at: The step that delivered or lost it, or None if it is still in flight.
        copy_of: For a duplicate created in step `copied_at`, the id of the original.
    """

    id: str
    label: str
    text: str
    source: str
    destination: str
    sender: str
    sent_after: int
    ended_at: int | None = None
    ending: Literal["received", "lost", "still"] = "still"
    copy_of: str | None = None
    copied_at: int | None = None


@frozen
class Moment:
    """A state of the run and the step that led to it. Messages are given by their `Flight` ids.

    Attributes:
        description: The exact description of the action.
        kind: The action kind, or ``initial``.
        actors: The processes that change state, send or receive. Background processes are listed only if
            there are no others. Empty if the network alone loses or duplicates a message.
        find_states: Returns `states`.
        others: The remaining participants.
        read: A message that was handled but, like a `duplicated` one, stays in flight.
        resent: Messages that were already in flight, on a network that keeps only one copy.
        cuts: Partitioned links as pairs, and isolated processes as 1-tuples.
        same_as: The first moment with the same global state, or None if the state is new.
        summary: A short summary of the step's effect.
        nonconformance: On the first step that the protocol's proof does not allow, the reason.
        picture: The scenario's drawing of the whole state, if it has one.
        headlines: The events of the step, or None if the scenario does not define any.
    """

    number: int
    description: str
    kind: str
    actors: tuple[str, ...]
    find_states: Callable[[], tuple[StateView, ...]] = attrs.field(eq=False, repr=False)
    statuses: tuple[PropertyStatus, ...]
    others: tuple[str, ...] = ()
    received: str | None = None
    lost: str | None = None
    duplicated: str | None = None
    read: str | None = None
    sent: tuple[str, ...] = ()
    resent: tuple[str, ...] = ()
    deviations: tuple[Deviation, ...] = ()
    cuts: tuple[tuple[str, ...], ...] = ()
    same_as: int | None = None
    summary: str = ""
    nonconformance: str = ""
    picture: Picture | None = None
    headlines: tuple[Headline, ...] | None = None

    @property
    def states(self) -> tuple[StateView, ...]:
        """The local states. They are formatted on demand, since each may repeat a log that keeps growing."""
        return self.find_states()

    def state(self, process: str) -> StateView:
        """Return the local state of a process."""
        return next(state for state in self.states if state.process == process)

    def status_of(self, name: str) -> PropertyStatus | None:
        """Return the status of the named property, or None."""
        return next((status for status in self.statuses if status.property == name), None)


def picture_after(steps: Sequence[Moment]) -> Picture | None:
    """Return the last step's picture, with the main request routes since the last failure or repair.

    Returns None if there are no steps, or if the scenario has no pictures.
    """
    last = steps[-1].picture if steps else None
    return last and attrs.evolve(last, routes=main_routes(routes_since_failure(steps)))


def routes_since_failure(steps: Sequence[Moment]) -> list[Route]:
    """Return the routes of the steps since a host last failed, was cut off or was repaired."""
    routes, faults = list[Route](), None
    for step in steps:
        if step.picture is None:
            return []
        current = [(host.is_down, host.is_cut_off) for row in step.picture.rows for host in row]
        if current != faults:
            routes, faults = [], current
        routes += step.picture.routes
    return routes


@frozen
class Chapter:
    """A range of steps, ``steps[start:end]``, with a one-sentence title.

    `details` lists the clauses about all its events, unless the title already has them. `repeats` is true if
    the steps belong to a loop that repeats forever.
    """

    start: int
    end: int
    title: str
    details: tuple[str, ...] = ()
    repeats: bool = False


@frozen
class Prevented:
    """An action that only the correct protocol enables, and the rule deviations that disable it."""

    number: int
    description: str
    deviations: tuple[Deviation, ...]


@frozen
class Difference:
    """A field, or the sent messages, in which the mutated and the correct run differ."""

    process: str
    subject: str
    mutated: str
    correct: str


@frozen
class Divergence:
    """The behaviour of the correct protocol on a mutant's actions.

    Attributes:
        at: The first step that differs.
        moments: The correct run from that step on; empty if the step is disabled.
        differences: The differences after that step.
        stopped_at: The first step that the correct protocol cannot take, if any, for `reason`.
    """

    at: int
    moments: tuple[Moment, ...]
    flights: tuple[Flight, ...]
    differences: tuple[Difference, ...] = ()
    stopped_at: int | None = None
    reason: str | None = None


@frozen(kw_only=True)
class Narrative:
    """Everything that a renderer displays. Fields shared with `Trace` have the same meaning.

    Attributes:
        property_cites: The source of the property. The rule and the bug each have one too.
        explanation: The scenario's explanation of the violation.
        cause: What keeps a run that repeats forever from its goal, if the scenario can tell.
        initial_faults: The faults that are in force before the first step.
        named: The ids of the processes that `message` refers to.
        timeline: The lines of the scenario's drawing of the run, if it has one.
        reproduces: Whether the current model still shows the violation. If not, see `stale_reason`.
        undetermined: Whether a bound prevents a verdict on the liveness property.
        exact_steps: The trace's steps, as `Describer.with_paths` returns them.
        find_command: Returns `command`.
        headline: `message` in the words for display.
        chapters: The run in a few sentences, if the scenario folds its traces.
        start: The step after which a cluster has started, and at which a page opens.
        availability: For a whole cluster, why it works or not after the last step.
        bug: The description of the mutant, which overrides `rule`.
    """

    id: str
    scenario: str
    scenario_summary: str
    parameters: Mapping[str, int | str | None]
    property: str
    property_description: str
    property_cites: str
    property_kind: PropertyKind | None
    message: str
    explanation: str
    reproduces: bool
    stale_reason: str | None
    undetermined: bool
    processes: tuple[ProcessView, ...]
    moments: tuple[Moment, ...]
    exact_steps: tuple[Step, ...]
    flights: tuple[Flight, ...]
    loop: int | None
    returns: str | None
    fair: bool
    find_command: Callable[[], str] = attrs.field(eq=False, repr=False)
    mutant: str | None = None
    bug: str | None = None
    bug_cites: str = ""
    rule: str | None = None
    rule_description: str = ""
    rule_cites: str = ""
    correct_source: tuple[str, ...] = ()
    mutated_source: tuple[str, ...] = ()
    divergence: Divergence | None = None
    prevented: tuple[Prevented, ...] = ()
    timeline: tuple[str, ...] = ()
    title: str | None = None
    captions: tuple[Caption, ...] = ()
    cause: str = ""
    initial_faults: str = ""
    named: tuple[str, ...] = ()
    headline: str = ""
    chapters: tuple[Chapter, ...] = ()
    other_rules: tuple[str, ...] = ()
    start: int = 0
    availability: Availability | None = None

    @builtins.property
    def command(self) -> str:
        """The command that reproduces the trace. Finding it may run a short search."""
        return self.find_command()

    def steps(self) -> tuple[Moment, ...]:
        """Return the moments that a step led to: all but the initial one."""
        return self.moments[1:]

    def flight(self, flight_id: str) -> Flight:
        """Return a flight by its id."""
        return self.flights[int(flight_id.removeprefix("m")) - 1]

    def name(self, process: str) -> str:
        """Return the display name of a process."""
        return next((info.name for info in self.processes if info.id == process), process)
