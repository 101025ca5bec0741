"""Build the play page on which a click runs a story's verb, such as crashing a host.

A `LiveStory` runs the verbs on demand. An offline page carries the graph of all short sequences of failures.
Both describe a state to ``story.js`` in the same way.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Any, Self

from attrs import evolve, frozen

from seatrial.checker.case import Case, make_case
from seatrial.checker.description.describer import Describer
from seatrial.checker.search.verdict import ProgressCallback, ignore_progress
from seatrial.checker.trace.file import serialize
from seatrial.checker.trace.link import damaged_link, decode_link
from seatrial.checker.trace.replay import Replay
from seatrial.core.console import SETTLE, Call, Console, Control, Refusal
from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import Incident
from seatrial.core.picture import Route, requests_in
from seatrial.registry.catalogue import find_scenario
from seatrial.render.bilingual import text_pair, to_bilingual
from seatrial.stored.corrections import current_model
from seatrial.support.text import Identifier, joined, say
from seatrial.teaching._answers import cite_run, replay_linked
from seatrial.teaching._scene import encode_omitted, encode_scene
from seatrial.teaching.origin import Origin, with_shape
from seatrial.teaching.story import (
    Story,
    console_in,
    encode_move,
    play_command,
    require_console,
    statements,
    story_header,
)

if TYPE_CHECKING:
    from seatrial.teaching.play import Goal

DEFAULT_DEPTH = 2
MAX_ORIGINS = 16
ASSETS = (
    "unpack.js",
    "format.js",
    "links.js",
    "checksum.js",
    "cluster.js",
    "connection.js",
    "story.js",
    "story.css",
    "presented.css",
)


@frozen
class _Place:
    """A state of the page, with the one `before` it, and the `refusal` of the move between them."""

    story: Story
    before: Story
    refusal: Refusal | None = None


class LiveStory:
    """A page whose moves run on the server. It accepts only the moves that it has listed for a state.

    A link can name the `trace` by its id, even if that is not built in. `command` starts the server again.
    """

    def __init__(self, case: Case, trace: Replay | None = None, command: str = "") -> None:
        self._command = command
        self._case = case
        self._trace = trace
        require_console(case)
        self._origin = lru_cache(MAX_ORIGINS)(self._load_origin)
        self._places: dict[tuple[Story, str], _Place] = {}

    @classmethod
    def of(cls, scenario: str, trace: Replay | None = None) -> Self:
        """Return the page that ``seatrial play`` opens for a scenario without options."""
        return cls(make_case(scenario, find_scenario(scenario).play_parameters), trace)

    def html(self, language: str | None = None, site: Mapping[str, Any] | None = None) -> str:
        """Render the page. With the `site` of ``connection.js``, the moves run in the browser."""
        data = {} if site is None else {"site": site, "first": self.respond({"moves": [], "wants": "scene"})}
        return _page(self._case, data, language, command=self._command)

    def preview(self, trace: str) -> dict[int, Any]:
        """Return the scene at each stop of a trace, which a static site shows while Python loads."""
        request = {"trace": trace, "moves": [], "wants": "scene"}
        return {
            step: self.respond({**request, "step": step}) for step in self._origin(trace, None, None).stops
        }

    def respond(self, request: Any) -> dict[str, Any]:
        """Return the state after some ``moves``, or what the page ``wants`` of it.

        The moves start at the ``step`` of a ``trace``, or in a ``cluster`` of another shape, and may run on
        an earlier ``model``. These are fields of a link. Raises LookupError or TypeError for a malformed
        request, and WrongUsage for a bad link.
        """
        wants = request["wants"] if "wants" in request else "scene"  # it may be no object
        if wants == "fields":
            return decode_link(str(request["link"]))
        moves = request["moves"]
        origin = self._origin(request.get("trace"), request.get("cluster"), request.get("model"))
        step = origin.stops[0] if request.get("step") is None else request["step"]
        if step not in range(len(origin.stories)):
            raise WrongUsage(say("this run has only {} steps", len(origin.stories) - 1))
        is_single = bool(request.get("isSingle")) or step not in origin.stops
        earlier = [step - 1] if is_single else [stop for stop in origin.stops if stop < step]
        place = _Place(origin.stories[step], origin.stories[max([0, *earlier])])
        for move in moves:
            place = self._after(place.story, move)
        story = place.story
        match wants:
            case "trace":
                cited = origin.cited if story is origin.stories[-1] else None
                return {"trace": serialize((cited or story).trace)}
            case "citation":
                return {"citation": cite_run((story if moves else origin.cited or story).trace)}
            case "opening":
                return {"header": story_header(origin.case), "opening": statements(origin.opening(step))}
            case "steps":
                return {"controls": [_encode_control(control) for control in self._steps(story)]}
            case "scene":
                state = _encode_place(place, is_start=not moves and not earlier)
                if not moves:
                    state |= origin.encode_step(step, is_single=is_single)
                    state["scene"]["omitted"] = encode_omitted(console_in(story).picture())
                return {**state, "about": origin.encode(), "step": step}
            case unknown:
                raise LookupError(unknown)

    def _load_origin(self, trace: str | None, cluster: str | None, model: str | None) -> Origin:
        if trace is None:
            return Origin.healthy(self._case if cluster is None else with_shape(self._case, cluster), model)
        if cluster is not None:
            raise damaged_link()
        return Origin.citing(replay_linked(str(trace), self._trace), model)

    def _after(self, story: Story, move: str) -> _Place:
        if (story, move) not in self._places:
            after, refusal = story.attempt(self._find(story, move).calls)
            self._places[story, move] = _Place(after, story, refusal)
        return self._places[story, move]

    def _find(self, story: Story, move: str) -> Control:
        for controls in (console_in(story).controls(), self._steps(story)):
            for control in controls:
                if encode_move(control.calls) == move:
                    return control
        raise LookupError(move)

    def _steps(self, story: Story) -> Iterator[Control]:
        actions = {} if story.run.violation else {str(action): action for action in story.run.enabled()}
        for text, action in actions.items():
            label = story.run.case.scenario.description.reword(text)
            yield Control(label, (Call("take", (text,)),), group=Identifier(action.kind))


def _encode_place(place: _Place, *, is_start: bool) -> dict[str, Any]:
    """Describe a state. At the start, the cluster's own work of settling is left out."""
    run = place.story.run
    console = console_in(place.story)
    describer = Describer(run.case.scenario)
    start = place.before.run.length
    state = place.before.run.state
    routes = [] if place.refusal is None else [place.refusal.route]
    for action in run.actions[start:]:
        result = run.system.step(state, action)
        assert result is not None, "the story has taken this step"
        routes += describer.routes(state, result[0], action)
        state = result[0]
    requests = requests_in(routes)
    if is_start:
        client = console.picture().client
        requests = [hops for hops in requests if hops[0].stops[0] == client]
    violation = run.violation
    return {
        **_encode_state(console, is_exact=True, requests=requests),
        "controls": [] if violation else [_encode_control(control) for control in console.controls()],
        "events": _sentence([] if is_start else console.events(place.before.view)),
        "refusal": place.refusal and text_pair(place.refusal.reason),
        "violation": violation and [violation.property, text_pair(violation.message)],
    }


def story_html(
    case: Case,
    language: str | None = None,
    *,
    depth: int = DEFAULT_DEPTH,
    categories: Sequence[str] = ("host", "zone", "partition", "condition", "program"),
    goal: "Goal | None" = None,
    given: Collection[str] = (),
    on_progress: ProgressCallback = ignore_progress,
) -> str:
    """Render an offline page with every sequence of up to `depth` failures and repairs.

    With a `goal`, the player is to find a smallest outage, and only one that fails the goal counts. Raises
    WrongUsage if there is none.
    """
    data = story_graph(
        case, depth, categories, goal.property if goal else None, given=given, on_progress=on_progress
    )
    return _page(case, data, language, goal)


def story_graph(
    case: Case,
    depth: int,
    categories: Sequence[str],
    goal: str | None,
    *,
    given: Collection[str] = (),
    on_progress: ProgressCallback = ignore_progress,
) -> dict[str, Any]:
    """Return the data of `story_html`: the ``states``, and the ``fewest`` failures that solve the goal."""
    # Imported late, because a live page needs no search.
    from seatrial.checker.sequences.graph import failure_model_of, graph_of  # noqa: PLC0415

    console_type = require_console(case)
    graph = graph_of(case, depth, categories, given, on_progress)
    for state in graph.states:
        if state.violation is not None:  # the graph is incomplete
            raise WrongUsage(f"{case.name} violates {state.violation.property}; omit -o to play it live")
    consoles = [console_type(state.run.view, state.run.locals) for state in graph.states]
    states = []
    for state, console in zip(graph.states, consoles, strict=True):
        encoded = _encode_state(console, is_exact=False)
        outage = state.outage
        is_solved = bool(outage)
        if goal and goal in failure_model_of(case).goals:
            is_solved = goal in state.failures
            outage = state.failures[goal].message if is_solved else outage
        states.append(
            {**encoded, "controls": [], "outage": outage and text_pair(outage), "isSolved": is_solved}
        )
    for source, incident, target, *_ in graph.edges:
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
        raise WrongUsage(
            f"{case.name} has no outage within a depth of {depth} that solves the task; raise its events"
        )
    return {
        "states": states,
        "depth": depth,
        "fewest": fewest if goal else None,
        "command": play_command(case),
    }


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
    return min((count for index, count in reached if states[index]["isSolved"]), default=None)


def _page(
    case: Case, data: dict[str, Any], language: str | None, goal: "Goal | None" = None, command: str = ""
) -> str:
    from seatrial.render.html.page import pack_data, render  # noqa: PLC0415  # a browser needs no Jinja

    data = {
        **data,
        "model": current_model(),
        "header": story_header(case),
        "opening": statements(require_console(case).opening),
    }
    return render(
        "story.html.jinja",
        to_bilingual("Play {}", case.name) if goal is None else goal.title,
        language=language,
        assets=ASSETS,
        allow_fetch="states" not in data,
        case=case,
        goal=goal,
        depth=data.get("depth"),
        command=command,
        is_site="site" in data,
        packed=pack_data(data),
    )


def _encode_state(
    console: Console, *, is_exact: bool, requests: Sequence[Sequence[Route]] = ()
) -> dict[str, Any]:
    return {
        "scene": encode_scene(console.picture(), requests),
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
