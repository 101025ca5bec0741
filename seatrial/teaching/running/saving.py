"""Save a timed run as a trace or as a test. Neither needs the clock."""

from contextlib import suppress
from itertools import pairwise
from textwrap import indent
from typing import Any

from seatrial.checker.fuzzing.execution import Violated
from seatrial.core.console import Call
from seatrial.core.network import Messages
from seatrial.core.system import Action
from seatrial.scenarios.raft.display.console import RaftConsole
from seatrial.teaching.running.timeline import Setup, Timeline
from seatrial.teaching.story import Story, statements


def story_until(timeline: Timeline, time: int) -> Story:
    """Repeat a run on a `Cluster` up to any violation, without the heartbeats that changed nothing."""
    actions: list[Action] = []
    lengths: dict[Messages, int] = {}  # of the run, at each state of the network since the last other change
    end = timeline.index_at(time) + 1
    for before, after in pairwise(timeline.moments[:end]):
        if after.action is None:
            continue
        actions.append(after.action)
        if (before.servers, before.cuts) != (after.servers, after.cuts):
            lengths.clear()
        length = lengths.setdefault(after.state.messages, len(actions))
        if length < len(actions):
            del actions[length:]
            lengths = {messages: earlier for messages, earlier in lengths.items() if earlier <= length}
    story = Story(timeline.setup.scenario, **_keywords(timeline.setup))
    with suppress(Violated):
        for action in actions:
            story.run.take_first([action], str(action))
    return story


def _keywords(setup: Setup) -> dict[str, Any]:
    settings = {name.replace("-", "_"): value for name, value in setup.settings.items()}
    return {**settings, "in_flight": None, "mutant": setup.mutant}


def source_until(timeline: Timeline, time: int) -> str:
    """Return a pytest file that repeats a run, and asserts its violation or its last state."""
    story = story_until(timeline, time)
    arguments = ", ".join(f"{name}={value!r}" for name, value in _keywords(timeline.setup).items())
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
