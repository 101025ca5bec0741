"""Write a failing run as a few lines for `Cluster`, and try whether they reproduce the failure."""

import json
import re
from collections.abc import Iterator, Sequence
from typing import Any

from seatrial.checker.added import find_function
from seatrial.checker.case import Case
from seatrial.checker.fuzzing.chunks import shrink_list
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.incidents import settling_procedure
from seatrial.core.console import SETTLE, Call
from seatrial.core.errors import WrongUsage
from seatrial.core.system import Action
from seatrial.registry.local import PREFIX, LocalName
from seatrial.scripting.cluster import Cluster

REPRODUCES = "These lines reproduce the failure in a test:"
OTHER_RUN = "The saved trace is a different run with other incidents, which fails in the same way."
NEEDS_TRACE = "The failure depends on a race, so only the saved trace reproduces it."


def story_of(case: Case, failed: str, runs: Sequence[Sequence[Action]], *, is_importable: bool) -> list[str]:
    """Return notes with `Cluster` calls that reproduce a failure, or that say the trace is needed.

    Args:
        case: The user's model. It must have a `settling_procedure`.
        failed: The name of the property or goal.
        runs: Runs that fail it, from the case's initial state. The first is the one in the trace.
        is_importable: Whether the user's property still fails when it is imported by name, without the
            test's fixtures. If so, the story refers to it by its import path.

    Raises:
        Violated: The initial state fails already, so there is no story.
    """
    teller = _Teller(case, failed, is_importable=is_importable)
    start = case.start.actions if case.start else ()
    stories = [teller.calls_in([*start, *run]) for run in runs]
    variants = (variant for story in stories for variant in _variants(story))
    calls = next(filter(teller.reproduce, variants), None)
    if calls is not None:
        shrink_list(calls, teller.reproduce)
        story = _block(REPRODUCES, teller.reproduce(calls))
        return [story] if _incidents(calls) == _incidents(stories[0]) else [story, OTHER_RUN]
    if not _incidents(stories[0]):
        return [NEEDS_TRACE]
    return [_block(f"{NEEDS_TRACE} Its incidents are:", teller.lines_of(stories[0]))]


def _incidents(calls: Sequence[Call]) -> list[Call]:
    return [call for call in calls if call != SETTLE]


def _block(sentence: str, lines: Sequence[str]) -> str:
    """Return a sentence and some indented lines, which a blank line sets apart from the next note."""
    return "\n    ".join([f"{sentence}\n", *lines]) + "\n"


def _variants(calls: list[Call]) -> Iterator[list[Call]]:
    """Yield a story with its own pauses, with one after each incident, and with none between them."""
    incidents = _incidents(calls)
    yield [*calls, SETTLE]
    yield [SETTLE, *(call for incident in incidents for call in (incident, SETTLE))]
    yield [SETTLE, *incidents, SETTLE]


class _Teller:
    """Tries stories on a new `Cluster` with the user's settings."""

    def __init__(self, case: Case, failed: str, *, is_importable: bool) -> None:
        procedure = settling_procedure(case)
        assert procedure is not None
        self._procedure = procedure
        self._failed = failed
        scenario = case.scenario
        self._goal = next((goal for goal in scenario.settled_goals() if goal.name == failed), None)
        values = case.values
        keywords: dict[str, Any] = {
            (item.label or item.name).replace("-", "_"): case.shown_parameters[item.name]
            for item in scenario.parameters
            if item.name in case.parameters and values[item.name] != item.default_value(values)
        }
        self._correct = Cluster(case.name, **keywords)
        if case.mutant:
            keywords["mutant"] = case.mutant
        if sources := [prop.source for prop in case.checked if prop.name == failed and prop.source]:
            keywords["properties"] = (
                sources if is_importable else [LocalName.of(find_function(sources[0]), failed)]
            )
        self._faulty = Cluster(case.name, **keywords)
        named = (f"{name}={_literal(value)}" for name, value in keywords.items())
        self._first_line = f"cluster = Cluster({', '.join([_literal(case.name), *named])})"

    def calls_in(self, actions: Sequence[Action]) -> list[Call]:
        """Return the verbs for the incidents of a run, with `SETTLE` wherever other actions occur."""
        calls: list[Call] = []
        for action in actions:
            if action.kind in self._procedure.incidents:
                calls.append(self._procedure.call_of(self._correct.view, action))
            elif calls[-1:] != [SETTLE]:
                calls.append(SETTLE)
        return calls

    def lines_of(self, calls: Sequence[Call]) -> list[str]:
        lines = (f"cluster.{call.verb}({', '.join(map(_literal, call.arguments))})" for call in calls)
        return [self._first_line, *lines]

    def reproduce(self, calls: Sequence[Call]) -> list[str]:
        """Return the lines of a story if it fails in the same way, or else an empty list.

        For a goal, they end with an assertion that holds with the correct rules.
        """
        try:
            faulty = _after(self._faulty, calls)
            assertion = self._goal and self._assertion(faulty, _after(self._correct, calls))
        except Violated as error:
            return self.lines_of(calls) if error.violation.property == self._failed else []
        except WrongUsage:  # a verb is not possible
            return []
        return [*self.lines_of(calls), assertion] if assertion else []

    def _assertion(self, faulty: Cluster, correct: Cluster) -> str | None:
        """Return a line that tells two clusters apart, if only the correct one meets the goal."""
        assert self._goal is not None
        if self._goal(correct._run.locals) or not self._goal(faulty._run.locals):  # noqa: SLF001  # no view has these
            return None
        for source in self._procedure.observations.get(self._failed, ()):
            expected, found = (eval(source, {"cluster": cluster}) for cluster in (correct, faulty))  # noqa: S307  # the scenario's constant
            if found != expected:
                return f"assert {source} == {_literal(expected)}"
        return None


def _after(start: Cluster, calls: Sequence[Call]) -> Cluster:
    cluster = start.copy()
    for call in calls:
        getattr(cluster, call.verb)(*call.arguments)
    return cluster


def _literal(value: Any) -> str:
    """Return the source of a value. A mutant or property that cannot be imported gets its variable's name."""
    if isinstance(value, list | tuple):
        items = ", ".join(map(_literal, value))
        return f"[{items}]" if isinstance(value, list) else f"({items})"
    if not isinstance(value, str):
        return repr(value)
    if value.startswith(PREFIX):
        return re.sub(r"\W", "_", value.removeprefix(PREFIX))
    return json.dumps(value, ensure_ascii=False)
