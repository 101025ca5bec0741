"""Build the play page, on which the user chooses every step of a model.

A static page embeds the bounded model's transition table and needs no server. For a mutant it also embeds the
correct protocol, to show where the two differ. A `LivePage` is unbounded and fetches transitions on demand.
"""

from collections.abc import Mapping
from typing import Any

from attrs import frozen
from numpy import base_repr

from seatrial.checker.case import Case, make_case
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Limits, ProgressCallback, ignore_progress
from seatrial.checker.trace.replay import Replay
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.guard import no_failure
from seatrial.core.property import Property
from seatrial.render.bilingual import Bilingual, to_bilingual
from seatrial.render.html.page import pack_data, render
from seatrial.support.text import say
from seatrial.teaching._answers import cite_run
from seatrial.teaching.encoding import StringTable, TableEncoder
from seatrial.teaching.lazy_table import LazyTable
from seatrial.teaching.picture_table import draw_bilingual, tabulate_pictures
from seatrial.teaching.property_table import tabulate_property
from seatrial.teaching.step_link import StepLink
from seatrial.teaching.story import play_command
from seatrial.teaching.transition_table import TransitionTable, transition_table

MAX_STATES = 6_000_000
"""State limit for a static page. It bounds the time to build one; the page stores no global states."""

MAX_BYTES = 1_000_000
"""Size limit for a static page: a round figure for a file that is easy to hand out."""

SCRIPTS = (
    "engine.js",
    "network.js",
    "run.js",
    "format.js",
    "links.js",
    "pictures.js",
    "stage.js",
    "track.js",
    "flight.js",
    "unpack.js",
    "connection.js",
    "play.js",
)


@frozen
class Goal:
    """The property to violate or witness to reach, the instructions, and the lesson's title and URL.

    The page of a goal that `is_homework` searches for no solution.
    """

    property: str
    text: Bilingual
    title: Bilingual
    lesson_url: str
    is_homework: bool = False


def play_html(
    case: Case,
    language: str | None = None,
    on_progress: ProgressCallback = ignore_progress,
    goal: Goal | None = None,
    max_states: int = MAX_STATES,
) -> str:
    """Render a static play page. A `language` of None uses the browser's.

    Raises WrongUsage if the model exceeds `max_states`, the page is too large or `goal` is unreachable.
    """
    data = build_page_data(case, on_progress, max_states)
    data["command"] = play_command(case)
    if goal is not None:
        names = [prop["name"] for prop in data["models"][0]["properties"]]
        if goal.property not in names:
            raise unknown_name("property or witness", goal.property, names, owner=case.name)
        data["goal"] = {"property": goal.property, "description": len(data["texts"]), "back": goal.lesson_url}
        data["texts"].append([goal.text.english, goal.text.chinese])
    page = _page(case, data, language, goal)
    if len(page) > MAX_BYTES:  # the page can be played without its pictures
        data["models"] = [model | {"pictures": None} for model in data["models"]]
        page = _page(case, data, language, goal)
    if len(page) > MAX_BYTES:
        raise _too_large(case, f"the page would be {len(page) / 1e6:.1f} MB, and the limit is 1 MB")
    return page


def _page(
    case: Case,
    data: Mapping[str, Json],
    language: str | None,
    goal: Goal | None = None,
    *,
    live: bool = False,
    story_url: str = "",
    command: str = "",
) -> str:
    title = say("Play {}", case.name if case.mutant is None else f"{case.name}, {case.mutant}")
    return render(
        "play.html.jinja",
        to_bilingual(title) if goal is None else goal.title,
        language=language,
        assets=(*SCRIPTS, "play.css"),
        allow_fetch=live,
        case=case,
        goal=goal,
        live=live,
        story_url=story_url,
        command=command,
        packed=pack_data(data),
    )


def build_page_data(
    case: Case, on_progress: ProgressCallback = ignore_progress, max_states: int = MAX_STATES
) -> dict[str, Any]:
    """Return a static page's data. ``growths`` holds ``[model index, table entries]`` pairs."""
    texts = StringTable()
    cases = with_correct_variant(case)
    tables = [_build_table(variant, on_progress, max_states) for variant in cases]
    models = []
    deltas = []
    for number, (variant, table) in enumerate(zip(cases, tables, strict=True)):
        encoder = TableEncoder(variant, texts)
        evaluated = (tabulate_property(item, table) for item in _properties(variant))
        property_tables = [
            item
            for item in evaluated
            if item is not None and (any(item.results.values()) or not item.prop.is_witness)
        ]
        model = encoder.encode_model(table, [item.prop for item in property_tables], table.bounds)
        models.append(model | {"pictures": tabulate_pictures(variant, table, max_states, on_progress)})
        delta = table.take_delta()
        for item in property_tables:
            delta.classes.append(item.classes)
            delta.results.append({key: text for key, text in item.results.items() if text is not None})
        encoded = encoder.encode_delta(delta, table.message_numbers)
        if variant.mutant is not None:  # map its ids to those of the correct protocol
            encoded["correct"] = {
                "locals": [tables[1].local_numbers.get(item, -1) for item in delta.locals],
                "messages": [tables[1].message_numbers.get(item, -1) for item in table.messages],
            }
        deltas.append([number, encoded])
    return {"models": models, "growths": deltas, "texts": texts.bilingual()}


def encode_run(replayed: Replay) -> str:
    """Encode a run for a URL fragment, as each step's index among the enabled actions."""
    enabled = (
        [action for action, *_ in replayed.system.actions(state)]
        for state in states_of(replayed.system, replayed.run)[:-1]
    )
    indices = (actions.index(action) for actions, action in zip(enabled, replayed.run, strict=True))
    return ".".join(base_repr(index, 36).lower() for index in indices)


def with_correct_variant(case: Case) -> list[Case]:
    """Return the case, followed by the correct protocol if the case is a mutant."""
    return [case] if case.mutant is None else [case, make_case(case.scenario, case.parameters)]


def _properties(case: Case) -> tuple[Property, ...]:
    return (*case.scenario.properties, no_failure)


def _build_table(case: Case, on_progress: ProgressCallback, max_states: int) -> TransitionTable:
    if case.system.quotient is not None:
        raise WrongUsage(
            f"{case.name} does not fit in a file: its counters are unbounded. Omit -o to play it live."
        )
    with case.checking_determinism():
        table = transition_table(
            case.system, case.scenario.properties, Limits(states=max_states), on_progress
        )
    if table is None:
        raise _too_large(
            case, f"it has more than {max_states:,} states within these bounds, or more than fit in memory"
        )
    return table


def _too_large(case: Case, reason: str) -> WrongUsage:
    shown = case.scenario.display_values(case.parameters)
    bounds = ", ".join(
        f"{parameter.option} {shown[parameter.name]}"
        for parameter in case.scenario.parameters
        if case.parameters.get(parameter.name)
    )
    return WrongUsage(
        f"{case.name} does not fit in a file: {reason}. Lower the bounds ({bounds}), "
        "or omit -o to play it live."
    )


class LivePage:
    """An unbounded play page whose transition tables are computed on demand.

    `command` starts its server again.
    """

    def __init__(self, case: Case, command: str = "") -> None:
        self._command = command
        self._texts = StringTable()
        self._case = case
        cases = with_correct_variant(case)
        self._encoders = [TableEncoder(variant, self._texts) for variant in cases]
        self.tables = [LazyTable(variant.system, _properties(variant)) for variant in cases]
        self._models: list[Json] = []
        for variant, encoder, table in zip(cases, self._encoders, self.tables, strict=True):
            self._models.append(encoder.encode_model(table, _properties(variant), {}))
            table.expand(variant.system.initial())
        self._deltas: list[Json] = []
        self._collect_deltas()

    def html(self, language: str | None = None, story_url: str = "") -> str:
        """Render the page with the transitions computed so far, and a link to any page with verbs."""
        return _page(self._case, self.data(), language, live=True, story_url=story_url, command=self._command)

    def data(self) -> dict[str, Json]:
        """Return the page's initial data, in the format of `build_page_data`."""
        return {"models": self._models, **self._since(0, 0)}

    def respond(self, request: Any) -> dict[str, Json]:
        """Expand the requested ``states`` of a ``model``, and return the data that the page lacks.

        ``has`` counts the deltas and strings that the page already has. A request with the local states of a
        ``picture`` gets that instead, and one with a ``link`` its citation. Raises LookupError, TypeError or
        ValueError for a malformed request.
        """
        table = self.tables[request["model"]]
        if "link" in request:
            return {"citation": self._cite(request["link"])}
        if "picture" in request:
            state = table.state_of(request["picture"], ())
            return {"picture": [*draw_bilingual(self._case.scenario.description.picture(state.locals))]}
        for locals_, messages in request["states"]:
            table.expand(table.state_of(locals_, messages))
        self._collect_deltas()
        delta_count, text_count = request["has"]
        return self._since(delta_count, text_count)

    def _cite(self, link: str) -> Any:
        try:
            trace = StepLink.read(link).trace(self._case)
        except WrongUsage as error:
            reason = say(
                "To be cited, a run must stay within the bounds, and end in a violation or a witness."
            )
            raise WrongUsage(reason) from error
        return cite_run(trace)

    def _since(self, delta_count: int, text_count: int) -> dict[str, Json]:
        return {"growths": self._deltas[delta_count:], "texts": self._texts.bilingual(text_count)}

    def _collect_deltas(self) -> None:
        for number, (encoder, table) in enumerate(zip(self._encoders, self.tables, strict=True)):
            delta = table.take_delta()
            encoded = encoder.encode_delta(delta, table.message_numbers)
            if number < len(self.tables) - 1:  # a mutant: map its ids to those of the correct protocol
                correct = self.tables[-1]
                encoded["correct"] = {
                    "locals": [correct.number_local(*local) for local in delta.locals],
                    "messages": [correct.number_message(message) for message in delta.messages],
                }
            self._deltas.append([number, encoded])
