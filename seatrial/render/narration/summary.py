"""Summarize a trace: keep the steps that its outcome depends on, and group them into titled phases.

A phase ends with its key steps: the scenario's milestones, faults and repairs, the step that the correct
protocol would not take in the same way, and the last step. A long stretch without any is split where another
process takes over. All states are those of the reduced run, which consists of the kept steps alone.
"""

from collections.abc import Iterator, Mapping, Sequence
from enum import IntEnum
from itertools import pairwise

from attrs import frozen

from seatrial.checker.description.describer import Describer
from seatrial.checker.description.views import ProcessView, StateView
from seatrial.checker.monitoring.deviation import Deviation
from seatrial.checker.monitoring.monitor import build_correct, build_system
from seatrial.checker.search.runs import states_of
from seatrial.checker.trace.replay import Replay
from seatrial.core.picture import Picture
from seatrial.core.process import Local
from seatrial.core.property import PropertyKind
from seatrial.core.system import Action, GlobalState, System
from seatrial.registry.catalogue import find_mutant
from seatrial.render.narration.folding import captioned_spans, chapter_label
from seatrial.render.narration.narrative import Chapter, Moment, picture_after
from seatrial.render.narration.narrator import Narrator, chapters_of, explanations
from seatrial.render.narration.slicing import Slice, slice_of
from seatrial.support.text import as_typed, joined, say

MAX_PHASES = 6
"""As many panels as fit on a slide."""

MAX_TITLE_LENGTH = 64
"""A title names further key steps only while it stays this short."""

LONG_PHASE, LONG_PHASE_WITH_MILESTONES = 4, 10
"""A phase with more steps is split, even if no key step suggests where."""


Panels = Mapping[int, tuple[str, str]]
"""The label and the title of each panel of a published figure, by the panel's last step."""


@frozen
class KeptStep:
    """A step of a summary.

    Attributes:
        number: Its number in the full trace.
        text: A short description of its effect.
        actors: The processes that take it.
        is_faulty: Whether it is the first step in which the mutant differs from the correct protocol.
        deviations: For that step, the wrong results of the mutated rule.
    """

    number: int
    text: str
    actors: tuple[str, ...]
    is_faulty: bool = False
    deviations: tuple[Deviation, ...] = ()


@frozen
class Phase:
    """Consecutive kept steps, and the state of the reduced run after them.

    Attributes:
        label: ``a``, ``b`` and so on. In the run of a published figure, its label there or none.
        steps: Empty only if the outcome occurs in the initial state, or for a script's phase without steps.
        states: One per process, in the order of `Summary.processes`. ``changed`` refers to the whole phase.
        local_states: The values that `states` describes.
        cuts: Partitioned links as pairs, and isolated processes as 1-tuples.
        repeats: Whether the phase is part of a loop that repeats forever.
        picture: The scenario's drawing of `local_states`, if it has one.
        details: In a folded summary, the phase's events, unless `title` has them all.
    """

    label: str
    title: str
    steps: tuple[KeptStep, ...]
    states: tuple[StateView, ...]
    local_states: tuple[Local, ...]
    cuts: tuple[tuple[str, ...], ...] = ()
    repeats: bool = False
    picture: Picture | None = None
    details: tuple[str, ...] = ()

    @property
    def numbers(self) -> tuple[int, ...]:
        """The numbers of its steps in the full trace."""
        return tuple(step.number for step in self.steps)


@frozen(kw_only=True)
class Summary:
    """The result of `summarize`. Fields shared with `Narrative` or `Slice` have the same meaning.

    Attributes:
        length: The number of steps of the full trace.
        kept: The numbers of the steps in `phases`.
        omitted: The numbers of all other steps.
        is_folded: Whether the scenario's headlines tell the run, in place of its steps.
    """

    id: str
    property: str
    property_kind: PropertyKind | None
    message: str
    reproduces: bool
    stale_reason: str | None
    loop: int | None
    returns: str | None
    processes: tuple[ProcessView, ...]
    phases: tuple[Phase, ...]
    length: int
    kept: tuple[int, ...]
    omitted: tuple[int, ...]
    exceeded: tuple[str, ...]
    is_verified: bool
    is_minimal: bool
    title: str | None = None
    explanation: str = ""
    cause: str = ""
    initial_faults: str = ""
    named: tuple[str, ...] = ()
    is_folded: bool = False
    headline: str = ""


def summarize(replayed: Replay) -> Summary:
    """Return the summary of a replayed trace.

    Example:
        >>> from seatrial.checker.trace.replay import replay
        >>> summary = summarize(replay("ST-6EB5ZGRGYS"))
        >>> summary.omitted, len(summary.phases)
        ((3, 5, 9, 16), 5)
    """
    trace = replayed.trace
    reproduces = replayed.finding is not None
    panels = _figure_panels(replayed)
    whole = Slice(tuple(range(1, len(replayed.run) + 1)), replayed.run, is_verified=True, is_minimal=True)
    reduced = whole if panels else slice_of(replayed)
    loop = trace.loop if reproduces else None
    states = states_of(replayed.system, reduced.run)
    events = list(_events(replayed, reduced.numbers, reduced.run, states))
    return Summary(
        id=trace.id,
        property=trace.property,
        property_kind=replayed.kind,
        message=trace.finding,
        reproduces=reproduces,
        stale_reason=replayed.why_gone,
        loop=loop,
        returns=trace.returns,
        processes=tuple(map(Describer(replayed.scenario).process, replayed.system.processes)),
        phases=tuple(_phases(replayed, events, states, loop, panels)),
        is_folded=_is_folded(events),
        length=len(replayed.run),
        kept=reduced.numbers,
        omitted=tuple(sorted({*whole.numbers} - {*reduced.numbers})),
        exceeded=reduced.exceeded,
        is_verified=reduced.is_verified,
        is_minimal=reduced.is_minimal,
        title=trace.title,
        **explanations(replayed, reduced.run, states),
    )


@frozen
class _Event:
    """A kept step with the information that places and titles phases."""

    step: KeptStep
    milestone: str | None
    is_key: bool
    moment: Moment
    is_highlight: bool

    @property
    def headline(self) -> str:
        return self.milestone or self.step.text


def _is_folded(events: Sequence[_Event]) -> bool:
    """Return whether the scenario defines headlines, in which case `fold` groups the steps."""
    return any(event.moment.headlines is not None for event in events)


def _chapters(replayed: Replay, events: Sequence[_Event], loop: int | None) -> Sequence[Chapter]:
    """Group the kept steps by the scenario's headlines, by a script's captions, or else by key steps."""
    loop_start = len(events) if loop is None else sum(event.step.number <= loop for event in events)
    if _is_folded(events):
        faulty = next((index for index, event in enumerate(events) if event.step.is_faulty), None)
        moments = [event.moment for event in events]
        return chapters_of(replayed, moments, faulty, None if loop is None else loop_start)
    if replayed.trace.captions:
        spans = captioned_spans(replayed.trace.captions, len(events))
    else:
        spans = [(*span, "") for span in pairwise(_boundaries(events, loop_start))] or [(0, 0, "")]
    return [
        Chapter(start, end, as_typed(caption) if caption else _title(events[start:end]), (), end > loop_start)
        for start, end, caption in spans
    ]


def _figure_panels(replayed: Replay) -> Panels:
    """Return the panels of the published figure that the run matches, if any."""
    if replayed.trace.captions or replayed.trace.loop is not None:
        return {}
    run = [state.locals for state in states_of(replayed.system, replayed.run)]
    return dict(replayed.scenario.description.figure_panels(run))


def _figure_chapters(events: Sequence[_Event], panels: Panels) -> Iterator[tuple[str, Chapter]]:
    """Yield the labelled panels of a published figure, and then the rest of the run without a label."""
    for start, end in pairwise([0, *sorted({*panels, len(events)})]):
        label, title = panels.get(end) or ("", _title(events[start:end]))
        yield label, Chapter(start, end, title)


def _phases(
    replayed: Replay,
    events: Sequence[_Event],
    states: Sequence[GlobalState],
    loop: int | None,
    panels: Panels,
) -> Iterator[Phase]:
    describer = Describer(replayed.scenario)
    if panels:
        labelled = list(_figure_chapters(events, panels))
    else:
        chapters = _chapters(replayed, events, loop)
        labelled = [(chapter_label(index, len(chapters)), chapter) for index, chapter in enumerate(chapters)]
    for label, chapter in labelled:
        local_states = states[chapter.end].locals
        compared = zip(replayed.system.processes, local_states, states[chapter.start].locals, strict=True)
        in_phase = events[chapter.start : chapter.end]
        yield Phase(
            label=label,
            title=chapter.title,
            steps=tuple(event.step for event in in_phase),
            states=tuple(describer.state(*local) for local in compared),
            local_states=local_states,
            cuts=describer.cuts(local_states),
            repeats=chapter.repeats,
            picture=picture_after([event.moment for event in in_phase]) or describer.picture(local_states),
            details=chapter.details,
        )


def _events(
    replayed: Replay, numbers: Sequence[int], run: Sequence[Action], states: Sequence[GlobalState]
) -> Iterator[_Event]:
    """Describe each kept step, and mark the key steps. `numbers` are their numbers in the full trace."""
    scenario, system, monitor, faulty = replayed.scenario, replayed.system, None, None
    if replayed.trace.mutant is not None:
        parameters = replayed.parameters
        mutant = find_mutant(scenario, replayed.trace.mutant)[0]
        system, monitor = build_system(scenario, parameters, mutant)
        correct = build_correct(scenario, parameters, mutant)
        faulty = _first_difference(correct, run, states)
    moments, _ = Narrator(Describer(scenario), ()).describe_run(system, run, monitor)
    highlights = scenario.description.highlights([state.locals for state in states])
    repairs = {kind.name for kind in system.kinds if kind.repair}
    # A process or a link may go down or come back even if no action kind says so.
    outages = [
        (moment.cuts, *map(scenario.description.is_down, state.locals))
        for moment, state in zip(moments, states, strict=True)
    ]
    for index, (number, action, moment) in enumerate(zip(numbers, run, moments[1:], strict=True)):
        is_faulty = index == faulty
        step = KeptStep(
            number, moment.summary, moment.actors, is_faulty, moment.deviations if is_faulty else ()
        )
        milestone = highlights.get(index + 1) or _milestone(replayed, states[index], states[index + 1])
        is_fault = system.is_fault(action) or action.kind in repairs or outages[index] != outages[index + 1]
        is_key = milestone is not None or is_fault or is_faulty or index == len(run) - 1
        yield _Event(step, milestone, is_key, moment, index + 1 in highlights)


def _first_difference(correct: System, run: Sequence[Action], states: Sequence[GlobalState]) -> int | None:
    """Return the index of the first action that the correct protocol lacks or takes with another result."""
    if correct.initial() != states[0]:
        return None
    for index, (action, (before, after)) in enumerate(zip(run, pairwise(states), strict=True)):
        result = correct.step(before, action) if action in correct.candidates(before) else None
        if result is None or result[0] != after:
            return index
    return None


def _milestone(replayed: Replay, before: GlobalState, after: GlobalState) -> str | None:
    """Return the scenario's first milestone in a step."""
    description = replayed.scenario.description
    changes = zip(replayed.system.processes, before.locals, after.locals, strict=True)
    texts = (description.milestone(process, old, new) for process, old, new in changes if old != new)
    return next(filter(None, texts), None)


class _Split(IntEnum):
    """Places to split a phase, from the worst to the best. Only their order matters."""

    ANYWHERE = 0
    NEW_ACTION_KIND = 1
    NEW_ACTOR = 2
    BETWEEN_KEY_STEPS = 3
    AFTER_KEY_STEPS = 4
    AFTER_FAULTY_STEP = 5
    AFTER_HIGHLIGHT = 6


def _routine_split(last: _Event, following: _Event) -> _Split:
    """Return the priority of splitting a long phase between two steps, where no key step suggests a split."""
    if last.step.actors != following.step.actors:
        return _Split.NEW_ACTOR
    return _Split.NEW_ACTION_KIND if last.moment.kind != following.moment.kind else _Split.ANYWHERE


def _boundaries(events: Sequence[_Event], loop_start: int) -> list[int]:
    """Return the index at which each phase starts, followed by the number of steps.

    The split with the highest priority is applied until there are `MAX_PHASES` phases or no split is left.
    Among equal priorities, the split with the most steps on its shorter side wins.
    """
    has_milestones = any(event.milestone for event in events)
    long_phase = LONG_PHASE_WITH_MILESTONES if has_milestones else LONG_PHASE

    def splits(start: int, end: int) -> Iterator[tuple[_Split, int, int]]:
        """Yield (priority, steps on the shorter side, index) for each place to split a phase."""
        headlines = [event.headline for event in events[start:end] if event.is_key]
        is_crowded = len("; ".join(headlines)) > MAX_TITLE_LENGTH
        for index in range(start + 1, end):
            last, following, shorter = events[index - 1], events[index], min(index - start, end - index)
            if last.is_highlight:
                yield _Split.AFTER_HIGHLIGHT, shorter, index
            elif last.is_key and not following.is_key:
                yield (
                    _Split.AFTER_FAULTY_STEP if last.step.is_faulty else _Split.AFTER_KEY_STEPS,
                    shorter,
                    index,
                )
            elif last.is_key and is_crowded:
                yield _Split.BETWEEN_KEY_STEPS, shorter, index
            elif end - start > long_phase and shorter > 1:
                yield _routine_split(last, following), shorter, index

    boundaries = sorted({0, loop_start, len(events)})
    while len(boundaries) <= MAX_PHASES:
        best = max((split for phase in pairwise(boundaries) for split in splits(*phase)), default=None)
        if best is None:
            break
        boundaries = sorted([*boundaries, best[-1]])
    return boundaries


def _title(events: Sequence[_Event]) -> str:
    """Return a phase's title: the descriptions of its key steps, or else of its last step.

    If they exceed `MAX_TITLE_LENGTH`, the mutant's faulty step and the scenario's highlights stay, and later
    steps are preferred to earlier ones.
    """
    if not events:
        return say("the beginning")
    keys = [event for event in events if event.is_key] or [events[-1]]
    chosen = dict[str, int]()
    for event in sorted(
        keys, key=lambda event: (not event.step.is_faulty, not event.is_highlight, -event.step.number)
    ):
        if not chosen or event.is_highlight or len("; ".join([*chosen, event.headline])) <= MAX_TITLE_LENGTH:
            chosen.setdefault(event.headline, event.step.number)
    headlines = sorted(chosen, key=chosen.__getitem__)
    return joined("; ", headlines) if len(headlines) > 1 else headlines[0]
