"""Cached traces, replays and narratives for tests, and a strategy for random runs."""

from collections.abc import Iterable, Sequence
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from hypothesis import strategies as st

from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.file import Trace, encode_action, load, trace_id
from seatrial.checker.trace.replay import Replay, replay
from seatrial.checker.trace.step import steps_of
from seatrial.render.narration.narrative import Narrative
from seatrial.render.narration.narrator import narrate

TRACES = Path(__file__).parents[2] / "seatrial" / "traces"
"""The directory of committed traces, from which the gallery is built."""

ZOO_MUTANTS = tuple(path.stem for path in sorted(TRACES.glob("zoo/*.json")))
"""The mutants that have a committed trace."""

STORED = tuple(f"{path.parent.name}/{path.stem}" for path in sorted(TRACES.glob("*/*.json")))
"""Every committed trace, such as ``zoo/vote-twice``."""

REPRESENTATIVE = {
    *("vote-twice", "ack-before-fsync", "commit-old-term-by-count", "direct-config-switch", "local-read"),
    *("stale-snapshot-installed", "learner-refuses-vote", "candidate-ignores-same-term-append"),
    *("write-on-one-disk", "trust-cache-after-restart", "first-endpoint-only", "must-be-odd"),
}
"""The traces that quick tests render: safety violations, lassos, a stall and a witness, from both models."""

shares_narratives = pytest.mark.xdist_group("narratives")
"""Sends the slow sweeps to one worker, which then replays and narrates each trace only once."""


def each_trace(names: Iterable[str]) -> pytest.MarkDecorator:
    """Run a test for each of these committed traces. Only the representative ones are in the quick tier."""
    marks = [pytest.mark.slow, shares_narratives]
    return pytest.mark.parametrize(
        "name",
        [
            pytest.param(name, marks=[] if name.rpartition("/")[2] in REPRESENTATIVE else marks)
            for name in names
        ],
    )


@cache
def trace_of(
    scenario: str,
    mutant: str | None = None,
    property_name: str | None = None,
    *,
    deadlock: bool = False,
    **parameters: int,
) -> Trace:
    """Run a check and return its trace."""
    options = {name.replace("_", "-"): value for name, value in parameters.items()}
    report = check(scenario, options, mutant=mutant, property=property_name, limits=Limits(deadlock=deadlock))
    assert report.trace is not None
    return report.trace


@cache
def zoo_trace(name: str) -> Trace:
    """Load the committed trace of a zoo mutant."""
    return load(TRACES / "zoo" / f"{name}.json")


@cache
def stored_replay(name: str) -> Replay:
    """Replay one of `STORED`."""
    return replay(load(TRACES / f"{name}.json"))


@cache
def stored_narrative(name: str) -> Narrative:
    """Return the narrative of one of `STORED`."""
    return narrate(stored_replay(name))


def zoo_replay(name: str) -> Replay:
    """Replay the committed trace of a mutant."""
    return stored_replay(f"zoo/{name}")


def zoo_narrative(name: str) -> Narrative:
    """Return the narrative of a mutant's committed trace."""
    return stored_narrative(f"zoo/{name}")


def narrate_trace(trace: Trace) -> Narrative:
    """Replay a trace and return its narrative."""
    return narrate(replay(trace))


def replay_of_run(scenario: str, run: Sequence[Any], **parameters: int | None) -> Replay:
    """Wrap a run of an unmutated scenario in a `Replay` that has no violation."""
    case = make_case(scenario, {name.replace("_", "-"): value for name, value in parameters.items()})
    invariant = next(prop for prop in case.checked if prop.kind.value != "sometimes")
    actions = tuple(map(encode_action, run))
    trace = Trace(
        id=trace_id(case.name, case.parameters, None, actions),
        scenario=case.name,
        parameters=case.parameters,
        mutant=None,
        property=invariant.name,
        finding="nothing",
        actions=actions,
        steps=steps_of(case.system, run),
    )
    return Replay(trace, case.scenario, case.system, tuple(run), None, None)


@st.composite
def runs(draw: st.DrawFn, system: Any, max_steps: int = 40) -> list[Any]:
    """Draw a run of a system, within its bounds."""
    state, run = system.initial(), []
    for _ in range(draw(st.integers(0, max_steps))):
        enabled = [(action, after) for action, after, exceeded in system.actions(state) if not exceeded]
        if not enabled:
            break
        action, state = draw(st.sampled_from(enabled))
        run.append(action)
    return run
