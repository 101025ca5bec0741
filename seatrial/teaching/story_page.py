"""Build the play page on which a click runs a story's verb, such as crashing a host.

A `LiveStory` runs the verbs on demand. An offline page carries the graph of all short sequences of failures.
Both describe a state to ``story.js`` in the same way.
"""

import shlex
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Self

from attrs import evolve

from seatrial.checker.case import Case, make_case
from seatrial.checker.narration.description import Describer
from seatrial.checker.search.verdict import ProgressCallback, ignore_progress
from seatrial.checker.trace.file import serialize
from seatrial.core.console import SETTLE, Call, Console, Control
from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import Incident
from seatrial.core.picture import Route
from seatrial.registry.catalogue import find_scenario
from seatrial.render.bilingual import text_pair, to_bilingual
from seatrial.support.text import Identifier, joined, say
from seatrial.teaching.picture_table import draw_bilingual
from seatrial.teaching.story import (
    Story,
    encode_move,
    given_parameters,
    require_console,
    statements,
    story_header,
)

if TYPE_CHECKING:
    from seatrial.teaching.play import Goal

DEFAULT_DEPTH = 2
ASSETS = ("unpack.js", "format.js", "links.js", "pictures.js", "connection.js", "story.js", "story.css")


class LiveStory:
    """A page whose moves run on the server. It accepts only the moves that it has listed for a state."""

    def __init__(self, case: Case) -> None:
        self._case = case
        self._console = require_console(case)
        self._stories: dict[tuple[str, ...], Story] = {}

    @classmethod
    def of(cls, scenario: str) -> Self:
        """Return the page that ``seatrial play`` opens for a scenario without options."""
        return cls(make_case(scenario, find_scenario(scenario).play_parameters))

    def html(self, language: str | None = None, site: Mapping[str, Any] | None = None) -> str:
        """Render the page. With the `site` of ``connection.js``, the moves run in the browser."""
        data = {} if site is None else {"site": site, "first": self.respond({"moves": []})}
        return _page(self._case, data, language)

    def respond(self, request: Any) -> dict[str, Any]:
        """Return the state after some ``moves``, or what the page ``wants``: its ``trace`` or its ``steps``.

        Raises LookupError or TypeError for a malformed request, and WrongUsage if a verb is refused.
        """
        moves = tuple(request["moves"])
        story = self._follow(moves)
        if request.get("wants") == "trace":
            return {"trace": serialize(story.trace)}
        if request.get("wants") == "steps":
            return {"controls": [_encode_control(control) for control in self._steps(story)]}
        console = self._console(story.view, story.run.locals)
        violation = story.run.violation
        start = len(self._follow(moves[:-1]).run.actions)
        routes = Describer(self._case.scenario).routes_since(story.run.system, story.run.actions, start)
        return {
            **_encode_state(console, is_exact=True, routes=routes),
            "controls": [] if violation else [_encode_control(control) for control in console.controls()],
            "events": _sentence(console.events(self._follow(moves[:-1]).view)),
            "violation": violation and [violation.property, text_pair(violation.message)],
        }

    def _follow(self, moves: tuple[str, ...]) -> Story:
        if not self._stories:
            self._stories[()] = Story.begin(self._case)
        path: tuple[str, ...] = ()
        for move in moves:
            story = self._stories[path]
            path = (*path, move)
            if path not in self._stories:
                self._stories[path] = story.after(self._find(story, move).calls)
        return self._stories[path]

    def _find(self, story: Story, move: str) -> Control:
        for controls in (self._console(story.view, story.run.locals).controls(), self._steps(story)):
            for control in controls:
                if encode_move(control.calls) == move:
                    return control
        raise LookupError(move)

    def _steps(self, story: Story) -> Iterator[Control]:
        actions = {} if story.run.violation else {str(action): action for action in story.run.enabled()}
        for text, action in actions.items():
            label = self._case.scenario.description.reword(text)
            yield Control(label, (Call("take", (text,)),), group=Identifier(action.kind))


def story_html(
    case: Case,
    language: str | None = None,
    *,
    depth: int = DEFAULT_DEPTH,
    categories: Sequence[str] = ("host", "zone", "partition", "condition"),
    goal: "Goal | None" = None,
    given: Collection[str] = (),
    on_progress: ProgressCallback = ignore_progress,
) -> str:
    """Render an offline page with every sequence of up to `depth` failures and repairs.

    With a `goal`, the player is to find a smallest outage. Raises WrongUsage if there is none.
    """
    from seatrial.checker.sequences import graph_of  # noqa: PLC0415  # a live page needs no search

    console_type = require_console(case)
    graph = graph_of(case, depth, categories, given, on_progress)
    for state in graph.states:
        if state.violation is not None:  # the graph is incomplete
            raise WrongUsage(f"{case.name} violates {state.violation.property}; omit -o to play it live")
    consoles = [console_type(state.run.view, state.run.locals) for state in graph.states]
    lines: dict[str, int] = {}  # pictures share most of their lines
    states = []
    for state, console in zip(graph.states, consoles, strict=True):
        encoded = _encode_state(console, is_exact=False)
        encoded["picture"] = [
            [lines.setdefault(line, len(lines)) for line in svg.split("\n")] for svg in encoded["picture"]
        ]
        states.append({**encoded, "controls": [], "outage": state.outage and text_pair(state.outage)})
    for source, incident, target, _ in graph.edges:
        states[source]["controls"].extend(
            {
                **_encode_control(control),
                "to": target,
                "isFailure": not incident.is_repair,
                "events": _sentence(consoles[target].events(consoles[source].view)),
            }
            for control in _controls_for(incident, consoles[source])
        )
    fewest = _fewest_failures(states, depth)
    if goal is not None and fewest is None:
        raise WrongUsage(f"{case.name} has no outage within a depth of {depth}; raise it")
    data = {
        "states": states,
        "lines": list(lines),
        "depth": depth,
        "fewest": fewest if goal else None,
        "command": _command(case),
    }
    return _page(case, data, language, goal)


def _controls_for(incident: Incident, console: Console) -> list[Control]:
    """Return the console's controls for an incident, or else a button. Time passes after each."""
    call = Call(incident.verb, incident.arguments)
    group = say("More failures and repairs")
    matching = [control for control in console.controls() if control.calls == (call,)]
    controls = matching or [Control(incident.text, (call,), group=group)]
    return [evolve(item, calls=(call, SETTLE), group=group if item.group else "") for item in controls]


def _fewest_failures(states: Sequence[dict[str, Any]], depth: int) -> int | None:
    reached = {(0, 0)}
    for _ in range(depth):
        reached |= {
            (control["to"], count + control["isFailure"])
            for index, count in reached
            for control in states[index]["controls"]
        }
    return min((count for index, count in reached if states[index]["outage"]), default=None)


def _command(case: Case) -> str:
    words = ["seatrial", "play", case.name]
    options = {parameter.name: parameter.option for parameter in case.scenario.parameters}
    for name, value in given_parameters(case).items():
        words += [options[name], "none" if value is None else str(value)]
    if case.mutant is not None:
        words += ["--mutant", case.mutant]
    return shlex.join(words)


def _page(case: Case, data: dict[str, Any], language: str | None, goal: "Goal | None" = None) -> str:
    from seatrial.render.html.page import pack_data, render  # noqa: PLC0415  # a browser needs no Jinja

    data = {**data, "header": story_header(case), "opening": statements(require_console(case).opening)}
    return render(
        "story.html.jinja",
        to_bilingual("Play {}", case.name) if goal is None else goal.title,
        language=language,
        assets=ASSETS,
        allow_fetch="states" not in data,
        case=case,
        goal=goal,
        depth=data.get("depth"),
        is_site="site" in data,
        packed=pack_data(data),
    )


def _encode_state(console: Console, *, is_exact: bool, routes: Sequence[Route] = ()) -> dict[str, Any]:
    return {
        "picture": draw_bilingual(evolve(console.picture(), routes=routes)),
        "terminal": [text_pair(line) for line in console.terminal()],
        "assertions": list(console.assertions(is_exact=is_exact)),
    }


def _encode_control(control: Control) -> dict[str, Any]:
    return {
        "move": encode_move(control.calls),
        "text": text_pair(control.text),
        "target": control.target,
        "group": text_pair(control.group),
        "code": statements(control.calls),
    }


def _sentence(events: Iterable[str]) -> list[str]:
    return text_pair(joined("; ", events))
