"""Summaries of traces: the slice is checked by an independent replay, and Figure 8's phases are pinned."""

import json
import re
from collections.abc import Sequence
from functools import cache
from itertools import pairwise
from pathlib import Path

import pytest
from attrs import evolve
from markdown_it import MarkdownIt
from narratives import STORED, TRACES, stored_replay, trace_of

from seatrial import Process, System, choose, initially, may, require, scenario
from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.liveness.validation import validate_lasso, without_fairness
from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import SCRIPTED, make_trace
from seatrial.checker.trace.replay import Replay, replay
from seatrial.core.liveness import LivenessProperty
from seatrial.core.system import GlobalState
from seatrial.examples import gossip, primary_backup, two_phase_commit
from seatrial.render.narration.folding import MAX_CHAPTERS
from seatrial.render.narration.slicing import slice_of
from seatrial.render.narration.summary import MAX_PHASES, Summary, summarize
from seatrial.render.summary import number_ranges, summary_markdown, summary_text

pytestmark = pytest.mark.slow

FIGURE_8 = "zoo/commit-old-term-by-count"


@cache
def stored(name: str) -> tuple[Replay, Summary]:
    replayed = stored_replay(name)
    return replayed, summarize(replayed)


def run_alone(replayed: Replay, numbers: Sequence[int]) -> list[GlobalState] | None:
    """Return the states of a run of these steps, each chosen among the enabled actions, or None."""
    states = [replayed.system.initial()]
    for number in numbers:
        enabled = {action: after for action, after, _ in replayed.system.actions(states[-1])}
        if replayed.run[number - 1] not in enabled:
            return None
        states.append(enabled[replayed.run[number - 1]])
    return states


def assert_is_true_summary(replayed: Replay, summary: Summary) -> None:
    """The kept steps alone have the trace's outcome, and the phases show the states of that run."""
    system, trace, kept = replayed.system, replayed.trace, summary.kept
    assert list(range(1, len(replayed.run) + 1)) == sorted(kept + summary.omitted)
    assert sorted(kept) == [number for phase in summary.phases for number in phase.numbers]
    most = MAX_CHAPTERS if summary.is_folded else MAX_PHASES
    assert 1 <= len(summary.phases) <= max(most, len(trace.captions))  # a script chooses its own phases
    states = run_alone(replayed, kept)
    assert states is not None
    done = 0
    for phase in summary.phases:
        done += len(phase.steps)
        assert phase.title
        assert states[done].locals == phase.local_states
        figures = list(map(replayed.scenario.description.figure, states[done].locals))
        assert figures == [state.figure for state in phase.states]
    prop = next(iter(replayed.scenario.named(trace.property)), None)
    if replayed.finding is None or replayed.undetermined or trace.property == SCRIPTED:
        assert () == summary.omitted
    elif prop is None:
        assert system.is_deadlocked(states[-1])
    elif isinstance(prop, LivenessProperty):
        assert trace.loop is not None
        loop = list(range(trace.loop + 1, len(replayed.run) + 1))
        assert loop == [number for phase in summary.phases if phase.repeats for number in phase.numbers]
        prop, run = prop if trace.fair else without_fairness(prop), [replayed.run[n - 1] for n in kept]
        assert "violated" == validate_lasso(system, prop, run, len(run) - len(loop)).status
    else:
        if trace.scenario.startswith("seatrial.properties.raft.figures:") and not summary.omitted:
            states = states[: replayed.seen_after + 1]  # the paper's panels go on after the finding
        inspector = Inspector([prop])
        found = (*inspector.of_state(states[-1]), *inspector.of_step(states[-2:][0], states[-1]))
        assert replayed.finding in [observation.message for observation in found]


def differing_in_kind() -> set[str]:
    """Return the first stored trace for each family of scenarios, kind of ending, and use of captions."""
    first: dict[object, str] = {}
    for name in STORED:
        trace = json.loads((TRACES / f"{name}.json").read_bytes())
        family = re.split(r"[-+:]", trace["scenario"])[0]
        features = [trace.get(key) not in (None, []) for key in ("mutant", "loop", "captions", "settled")]
        first.setdefault((family, trace["property"] == SCRIPTED, *features), name)
    return set(first.values())


@pytest.mark.parametrize("name", sorted(differing_in_kind()))
def test_stored_trace(name: str) -> None:
    assert_has_a_verified_summary(name)


@pytest.mark.deep
@pytest.mark.parametrize("name", STORED)
def test_every_stored_trace(name: str) -> None:
    assert_has_a_verified_summary(name)


def assert_has_a_verified_summary(name: str) -> None:
    """The summary also renders in both formats."""
    replayed, summary = stored(name)
    assert_is_true_summary(replayed, summary)
    assert summary.is_verified or replayed.undetermined
    for render in (summary_text, summary_markdown):
        assert summary.id in render(summary)


def test_figure_8_has_five_panels() -> None:
    """The deliveries that only the bound forces are gone, and so is a vote that is never counted."""
    _, summary = stored(FIGURE_8)
    assert ("ST-6EB5ZGRGYS", (3, 5, 9, 16), ("in-flight",)) == (summary.id, summary.omitted, summary.exceeded)
    assert [
        ("n1 wins the election of term 1; n1 stores v1", (1, 2, 4, 6), [[1], [], []]),
        ("n2 wins the election of term 2; n2 stores v2", (7, 8, 10, 11, 12), [[1], [2], []]),
        ("n1 wins the election of term 3", (13, 14, 15, 17), [[1], [2], []]),
        ("n3 stores v1; n1 commits v1", (18, 19, 20, 21, 22, 23), [[1], [2], [1]]),
        ("n2 wins the election of term 4", (24, 25, 26), [[1], [2], [1]]),
    ] == [
        (
            phase.title,
            phase.numbers,
            [[box.epoch for box in s.figure.boxes] for s in phase.states if s.figure],
        )
        for phase in summary.phases
    ]
    assert [23] == [step.number for phase in summary.phases for step in phase.steps if step.is_faulty]


def test_figure_8_needs_every_kept_step() -> None:
    """Without any one of them, a later step is disabled or the property holds."""
    replayed, summary = stored(FIGURE_8)
    inspector = Inspector([prop for prop in replayed.scenario.properties if prop.name == summary.property])
    for dropped in summary.kept:
        states = run_alone(replayed, [number for number in summary.kept if number != dropped])
        assert states is None or not inspector.of_state(states[-1]), dropped


def test_text_says_what_is_omitted() -> None:
    """It names the omitted steps, the run that the states are from, and the bound that this run exceeds."""
    assert [
        "Omitted steps: 3, 5, 9, 16.",
        "Replayed alone, the kept steps have the same outcome. The states shown are from that run.",
        "That run exceeds the bound on in-flight.",
    ] == summary_text(stored(FIGURE_8)[1]).splitlines()[-3:]


def test_chinese() -> None:
    """Titles, steps and states are translated."""
    text = summary_text(stored(FIGURE_8)[1], "zh-TW")
    assert "(c) n1 贏得任期 3 的選舉" in text
    assert not re.search("wins|votes|leader of", text)


def test_markdown_keeps_step_numbers_and_escapes_text() -> None:
    """A parser finds the original numbers, and no markup in a title."""
    _, summary = stored(FIGURE_8)
    first = evolve(summary.phases[0], title="<b>*x*</b>")
    html = MarkdownIt().render(summary_markdown(evolve(summary, phases=(first, *summary.phases[1:]))))
    assert list(summary.kept) == [int(number) for number in re.findall(r"<strong>(\d+)\.", html)]
    assert "<h2>(a) &lt;b&gt;*x*&lt;/b&gt;</h2>" in html


def test_number_ranges() -> None:
    """Only three or more numbers in a row are abbreviated."""
    assert "1, 2, 4, 6-8" == number_ranges([1, 2, 4, 6, 7, 8])


def test_trace_that_does_not_reproduce_keeps_everything() -> None:
    """There is no outcome to verify a shorter run against."""
    replayed = evolve(stored(FIGURE_8)[0], finding=None, seen_after=None)
    summary = summarize(replayed)
    assert ((), False) == (summary.omitted, summary.is_verified)
    assert "cannot be verified" in summary_text(summary)


def test_slice_is_valid_when_the_effort_runs_out() -> None:
    """The steps dropped so far stay dropped."""
    reduced = slice_of(stored(FIGURE_8)[0], max_effort=80)
    assert (True, False, 25) == (reduced.is_verified, reduced.is_minimal, len(reduced.numbers))


def test_deadlock() -> None:
    """A deadlock has no property, and is verified as such."""
    replayed = replay(trace_of("dining:scenario", "dining:LeftFirst", deadlock=True))
    assert_is_true_summary(replayed, summarize(replayed))


@pytest.mark.parametrize(
    ("model", "mutant"),
    [
        (gossip.gossip, gossip.Silent),
        (two_phase_commit.two_phase_commit, two_phase_commit.Silent),
        (primary_backup.primary_backup, primary_backup.Confident),
    ],
    ids=["loop", "stop", "choices"],
)
def test_example(model, mutant) -> None:
    """Python systems need no description."""
    replayed = replay(check(model, mutant=mutant).trace)
    summary = summarize(replayed)
    assert_is_true_summary(replayed, summary)
    assert summary.is_verified


class Climber(Process):
    height = 0
    goal = 0

    @initially
    def plan(self):
        self.goal = choose([2, 3])

    @may
    def climb(self):
        require(self.height < self.goal)
        self.height += choose(range(1, self.height + 2))


class Clock(Process):
    hour = 0

    @may
    def tick(self):
        self.hour = (self.hour + 1) % 12


@scenario
def climbing():
    return System(climber=Climber(), clock=Clock())


@climbing.always
def stays_low(climber):
    return climber.height < 3


def padded(ticks: int) -> Replay:
    """Return the shortest counterexample of `climbing`, with irrelevant steps after each of its own."""
    case, shortest = make_case(climbing, {}), replay(check(climbing).trace)
    state, run = case.system.initial(), []
    for index, wanted in enumerate(shortest.run):
        for is_tick in [True] * (ticks if index else 0) + [False]:
            action, state = next(
                (action, after)
                for action, after, _ in case.system.actions(state)
                if (action.kind == "tick" if is_tick else str(action) == str(wanted))
            )
            run.append(action)
    violation = Violation(shortest.trace.property, shortest.trace.finding, tuple(run))
    return replay(make_trace(case.name, case.parameters, None, case.system, violation))


@pytest.mark.parametrize("ticks", [1, 500])
def test_initial_choice_stays_and_noise_goes(ticks: int) -> None:
    """The second climb is a choice that is on offer only after the first."""
    replayed = padded(ticks)
    summary = summarize(replayed)
    assert_is_true_summary(replayed, summary)
    assert [ticks + 1] * 2 == [second - first for first, second in pairwise(summary.kept)]
    assert (1, True) == (summary.kept[0], summary.is_minimal)


def test_audit_trace(run, tmp_path: Path) -> None:
    """The model of an audit trace has only the actions of that trace."""
    cluster = Path(__file__).parents[2] / "examples" / "cluster.json"
    run("audit", cluster, "--drain", "north-1,north-2", "--traces", tmp_path / "traces")
    replayed = replay(min((tmp_path / "traces").iterdir()))
    summary = summarize(replayed)
    assert_is_true_summary(replayed, summary)
    assert summary.is_verified
