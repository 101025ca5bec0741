"""Save a timed run as a trace or as a test. Neither needs the clock."""

from textwrap import indent
from typing import Any

from attrs import evolve

from seatrial.checker.search.verdict import Violation
from seatrial.checker.stepping.bounds import least_case
from seatrial.checker.trace.file import SCRIPTED, Trace
from seatrial.checker.trace.replay import replay
from seatrial.core.console import Call
from seatrial.core.faults import Cut, OneWay
from seatrial.core.network import Messages
from seatrial.core.system import Action
from seatrial.render.regression_test import trace_pytest
from seatrial.scenarios.raft.display.console import RaftConsole
from seatrial.teaching.running.timeline import Timeline
from seatrial.teaching.story import Story, statements


def trace_until(timeline: Timeline, time: int) -> Trace:
    """Return the run up to `time` as a trace. It names the newest violation, or else is a scripted trace."""
    script = timeline.setup.script
    moment = timeline.moments[timeline.index_at(time)]
    if script is not None and moment.step == len(script.run):
        return script.trace
    actions = _actions_until(timeline, time)
    given = timeline.setup.build(_settings(timeline, actions))
    case, taken, is_unbounded = least_case(given, timeline.case, timeline.setup.build, actions)
    violation = Violation(SCRIPTED, "", taken)
    if moment.violations:
        newest = moment.violations[0]
        violation = Violation(newest.prop.name, newest.message, taken)
    return evolve(case.trace_of(violation), unbounded=is_unbounded)


def _actions_until(timeline: Timeline, time: int) -> list[Action]:
    """Return the steps of a run, without the heartbeats that changed nothing."""
    actions: list[Action] = []
    lengths: dict[Messages, int] = {}  # of the run, at each state of the network since the last other change
    end = timeline.index_at(time) + 1
    for moment in timeline.moments[:end]:
        if moment.action is None:
            continue
        actions.append(moment.action)
        if moment.changed_at == moment.time:
            lengths.clear()
        length = lengths.setdefault(moment.state.messages, len(actions))
        if length < len(actions):
            del actions[length:]
            lengths = {messages: earlier for messages, earlier in lengths.items() if earlier <= length}
    return actions


def _settings(timeline: Timeline, actions: list[Action]) -> dict[str, Any]:
    """Return the scenario parameters that these actions need, other than the bounds on faults and sizes."""
    settings = dict(timeline.setup.settings)
    if timeline.case.parameters.get("in-flight", 0) is None:
        settings["in-flight"] = None
    events = [action.parts[0][1] for action in actions]
    if any(isinstance(event, Cut) and isinstance(event.link, OneWay) for event in events):
        settings["one-way"] = 1
    return settings


def source_until(timeline: Timeline, time: int) -> str:
    """Return a pytest file that repeats a run, and asserts its violation or its last state.

    It is a story, unless the run began as a trace or goes on after a violation.
    """
    actions = _actions_until(timeline, time)
    settings = {name.replace("-", "_"): value for name, value in _settings(timeline, actions).items()}
    keywords = {**settings, "mutant": timeline.setup.mutant}
    story = None
    if timeline.setup.script is None:
        calls = (Call("take", (str(action),)) for action in actions)
        story = Story(timeline.setup.scenario, **keywords).after(calls)  # it ends at the first violation
    if story is None or len(story.steps) < len(actions):
        return trace_pytest(replay(trace_until(timeline, time)), "story") + "\n"
    arguments = ", ".join(f"{name}={value!r}" for name, value in keywords.items())
    lines = [f'cluster = Cluster("{timeline.setup.scenario}", {arguments})']
    lines += statements(Call("take", (step,)) for step in story.steps)
    if story.run.violation is None:
        imports = "from seatrial import Cluster"
        conditions = RaftConsole(story.view, story.run.locals).assertions(is_exact=True)
        lines += [f"assert {condition}" for condition in conditions]
    else:
        imports = "import pytest\n\nfrom seatrial import CheckFailed, Cluster"
        last = lines.pop()
        lines += [f'with pytest.raises(CheckFailed, match="{story.run.violation.property}"):', f"    {last}"]
    body = indent("\n".join(lines), "    ")
    return f"{imports}\n\n\ndef test_story():\n{body}\n"
