"""A played story: its cluster, its link, and its source code as a pytest test.

The field ``story`` of a link is ``MOVE/MOVE``, which earlier releases also wrote after ``#story/``. A move is
calls joined by ``+``, a call is a verb and its arguments joined by ``:``, and each name in a group ends with
a comma: ``crash:w1+settle/partition:cp1,w1,``.
"""

import json
import shlex
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from typing import Any, Self
from urllib.parse import quote, unquote

from attrs import evolve

from seatrial.checker.case import Case, CaseSettings
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.start import follow
from seatrial.checker.stepping.run import Run
from seatrial.checker.trace.file import SCRIPTED, Trace
from seatrial.checker.trace.replay import NotPossible, replay_in
from seatrial.core.console import SETTLE, Call, Console, Refusal
from seatrial.core.errors import WrongUsage
from seatrial.core.system import Action
from seatrial.scripting.cluster import Cluster
from seatrial.stored.migrations import with_current_nouns

LINK_PREFIX = "#story/"


def console_of(case: Case) -> type[Console] | None:
    """Return the `Console` class with a case's buttons, or None if it cannot be played with verbs."""
    console = case.scenario.description.play_console(case.system.initial_locals)
    return console if isinstance(console, type) and not case.system.start_kind else None


def require_console(case: Case) -> type[Console]:
    """Return the console of a case, or raise WrongUsage."""
    console = console_of(case)
    if console is None:
        raise WrongUsage(f"{case.name} can only be played step by step; use the scenario of the page")
    return console


class Story(Cluster):
    """A `Cluster` whose verbs a player calls by clicking on a page.

    It equals the cluster that the test from `story_header` creates, so a saved test repeats the played run.
    """

    __slots__ = ()

    @classmethod
    def _empty(cls, case: Case) -> Self:
        """Return a story without steps on the case's own model, which may be an earlier one."""
        story = object.__new__(cls)
        settings = CaseSettings(case.scenario, case.name, {}, case.mutant)
        story._begin(settings, given_parameters(case))  # our own class
        choices = evolve(story._run.given.choices, ambiguous=case.choices.ambiguous)
        story._run.given = evolve(story._run.given, choices=choices)
        return story

    @classmethod
    def begin(cls, case: Case) -> Self:
        """Return a new story after the console's opening calls, ready for the player's first move."""
        return cls._empty(case).after(require_console(case).opening)

    @classmethod
    def along(cls, case: Case, run: Sequence[Action]) -> list[Self]:
        """Return the story before a run and after each of its steps. Raises WrongUsage if one fails."""
        stories = [cls._empty(case)]
        for action in follow(stories[0].run.system, run):
            story = stories[-1].copy()
            with suppress(Violated):
                story.run.take_first([action], f"take {action}")
            stories.append(story)
        if len(stories) <= len(run):
            raise WrongUsage(f"a script cannot take step {len(stories)} of this trace")
        return stories

    @property
    def run(self) -> Run:
        return self._run

    def after(self, calls: Iterable[Call]) -> Self:
        """Return a copy of this story on which the verbs in `calls` have run, up to the first violation."""
        story = self.copy()
        with suppress(Violated):
            for call in calls:
                getattr(story, call.verb)(*call.arguments)
        return story

    def attempt(self, calls: Sequence[Call]) -> tuple[Self, Refusal | None]:
        """Run the calls on a copy, like `after`, and return it with None.

        If they are not possible for a reason that the console explains, such as an outage of the API, return
        the unchanged story and that `Refusal`. Otherwise NotPossible propagates.
        """
        try:
            return self.after(calls), None
        except NotPossible:
            refusal = console_in(self).refusal(calls)
            if refusal is None:
                raise
            return self, refusal


def console_in(story: Story) -> Console:
    """Return the console for the current state of a story."""
    return require_console(story.run.case)(story.view, story.run.locals)


def given_parameters(case: Case) -> dict[str, Any]:
    """Return the parameters that a saved test must pass to rebuild a case, as users type them.

    Those that equal their default are left out, unless the case has a mutant or has fixed them.
    """
    given = case.scenario.display_values(case.parameters)
    if case.mutant is None:
        for name in list(given):
            rest = {other: value for other, value in given.items() if other != name}
            with suppress(WrongUsage):
                if case.scenario.complete(rest) == case.parameters:
                    given = rest
    return given | {name: case.chosen_parameters[name] for name in case.fixed}


def play_command(case: Case) -> str:
    """Return the command that opens the page of a case."""
    words = ["seatrial", "play", case.name]
    options = {parameter.name: parameter.option for parameter in case.scenario.parameters}
    given = given_parameters(case)
    if not given and case.mutant is None:  # `play` would then use its own defaults
        shown = case.scenario.display_values(case.parameters)
        given = {name: shown[name] for name in case.scenario.play_parameters}
    for name, value in given.items():
        words += [options[name], "none" if value is None else str(value)]
    if case.mutant is not None:
        words += ["--mutant", case.mutant]
    return shlex.join(words)


# Source code


def story_header(case: Case) -> str:
    """Return the first lines of a pytest test: its ``def``, and the creation of the case's `Cluster`."""
    arguments = [_literal(case.name)]
    if case.mutant is not None:
        arguments.append(f"mutant={_literal(case.mutant)}")
    for name, value in given_parameters(case).items():
        arguments.append(f"{name.replace('-', '_')}={_literal(value)}")
    return f"def test_story():\n    cluster = Cluster({', '.join(arguments)})\n"


def statements(calls: Iterable[Call]) -> list[str]:
    """Return a line of Python for each call."""
    return [f"cluster.{call.verb}({', '.join(map(_literal, call.arguments))})" for call in calls]


def _literal(value: object) -> str:
    return json.dumps(value, ensure_ascii=False) if isinstance(value, str | tuple | list) else repr(value)


# Links


def encode_move(calls: Sequence[Call]) -> str:
    """Encode the verb calls of one move for a link, as in ``crash:w1+settle``."""
    return "+".join(":".join([call.verb, *map(_encode_argument, call.arguments)]) for call in calls)


def _encode_argument(argument: str | Sequence[str]) -> str:
    if isinstance(argument, str):
        return quote(argument, safe="")
    return "".join(f"{_encode_argument(name)}," for name in argument)


def _decode_call(text: str) -> Call:
    verb, *arguments = text.split(":")
    if verb == "take":
        arguments = [quote(with_current_nouns(unquote(argument)), safe="") for argument in arguments]
    return Call(verb, tuple(map(_decode_argument, arguments)))


def _decode_argument(text: str) -> str | tuple[str, ...]:
    return tuple(map(unquote, text.removesuffix(",").split(","))) if "," in text else unquote(text)


def trace_from_story_link(link: str, case: Case) -> Trace:
    """Run the moves of a link, and return their trace. Raises WrongUsage if one is not possible.

    If the run ends with a settled cluster that fails a goal, the trace violates that goal.
    """
    verbs = {"take", *require_console(case).verbs}
    story = Story.begin(case)
    calls: list[Call] = []
    _, _, moves = link.partition(LINK_PREFIX)
    for move in filter(None, moves.split("/")):
        calls = [_decode_call(text) for text in move.split("+")]
        invalid = WrongUsage(f"invalid --run: {move} is not a move. Copy the link from the play page.")
        if any(call.verb not in verbs for call in calls):
            raise invalid
        try:
            story, _ = story.attempt(calls)
        except TypeError as error:  # the wrong number of arguments
            raise invalid from error
    trace = story.trace
    if trace.property == SCRIPTED and calls and calls[-1] == SETTLE:
        return next(_failed_goals(story, trace), trace)
    return trace


def _failed_goals(story: Story, trace: Trace) -> Iterator[Trace]:
    """Yield a story's trace as a violation of each goal that it fails. It gets no step, and so keeps its id.

    A replay confirms each failure, by making the request that the goal is about.
    """
    case, _, _ = story.run.recorded()
    scenario = case.scenario
    model = scenario.failure_model()
    if model is None:
        return
    for name in model.goals:
        forms = [goal for goal in scenario.settled_goals() if goal.name == name]
        for goal in reversed(forms):  # later forms are more specific
            if finding := goal(story.run.locals):
                failed = evolve(trace, property=name, finding=finding, settled=True)
                with_goal = evolve(scenario, properties=(*scenario.properties, goal))
                if replay_in(with_goal, case.system, failed).finding is not None:
                    yield failed
