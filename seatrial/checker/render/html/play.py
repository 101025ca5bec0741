"""A page on which a reader drives a system: its transition table, and a small engine that steps through it.

The page holds the model itself, so it needs neither a server nor a network. With a mutant it has the correct
protocol, too, within the same bounds: the page shows where the two decide differently. A `LivePage` has no
bounds: it begins with the initial state, and asks for what is missing.
"""

import json
from base64 import b64encode
from collections.abc import Mapping, Sequence
from typing import Any
from zlib import compress

from attrs import frozen
from numpy import base_repr

from seatrial.checker.case import Case, make_case
from seatrial.checker.render.html.drawing import Drawing, Texts
from seatrial.checker.render.html.page import render
from seatrial.checker.render.html.words import Said, both
from seatrial.checker.search.compiled.findings import Findings, findings_of
from seatrial.checker.search.compiled.kernels.program import PASSED
from seatrial.checker.search.compiled.transitions import TransitionTable, transition_table
from seatrial.checker.search.growing import GrowingTable, Growth
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Limits, Tell, untold
from seatrial.checker.trace.replay import Replay
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage, unknown
from seatrial.core.guard import no_failure
from seatrial.core.property import Property
from seatrial.core.text import say

MOST_STATES = 6_000_000
"""How many states are searched for a page."""

MOST_BYTES = 1_000_000
"""How large a page may be."""

SCRIPTS = ("engine.js", "run.js", "tell.js", "stage.js", "track.js", "flight.js", "play.js")


@frozen
class Goal:
    """What a reader is to do on a page: violate this property, or reach this witness.

    `text` says so. The page is part of another one, with this `title`, and leads `back` to it.
    """

    property: str
    text: Said
    title: Said
    back: str


def play_html(
    case: Case,
    language: str | None = None,
    tell: Tell = untold,
    goal: Goal | None = None,
    most: int = MOST_STATES,
) -> str:
    """Return the page of a case, which opens in the `language`; None is that of the reader.

    Up to so many states are searched for it.

    Raises WrongUsage if it has too many states within its bounds, or would be too large; and for a `goal`
    that cannot be reached there.
    """
    data = playable(case, tell, most)
    if goal is not None:
        names = [one["name"] for one in data["models"][0]["properties"]]
        if goal.property not in names:
            raise unknown(f"property to reach on the page of {case.name}", goal.property, names)
        data["goal"] = {"property": goal.property, "says": len(data["texts"]), "back": goal.back}
        data["texts"].append([goal.text.english, goal.text.chinese])
    page = _page(case, data, language, goal)
    if len(page) > MOST_BYTES:
        raise _too_large(case, f"its page has {len(page) / 1e6:.1f} MB, of 1 MB at most")
    return page


def _page(
    case: Case,
    data: Mapping[str, Json],
    language: str | None,
    goal: Goal | None = None,
    *,
    live: bool = False,
) -> str:
    title = say("Play {}", case.name if case.mutant is None else f"{case.name}, {case.mutant}")
    return render(
        "play.html.jinja",
        both(title) if goal is None else goal.title,
        language=language,
        more=(*SCRIPTS, "play.css"),
        asks=live,
        case=case,
        goal=goal,
        live=live,
        packed=b64encode(compress(json.dumps(data, separators=(",", ":")).encode(), 9)).decode(),
    )


def playable(case: Case, tell: Tell = untold, most: int = MOST_STATES) -> dict[str, Any]:
    """Return the models of a page: that of the case, and with a mutant the correct one behind it.

    `growths` are what their tables have, each with the number of its model.
    """
    texts = Texts()
    cases = cases_of(case)
    tables = [_table_of(one, tell, most) for one in cases]
    models, growths = [], []
    for number, (one, table) in enumerate(zip(cases, tables, strict=True)):
        drawing = Drawing(one, texts)
        stated = (findings_of(each, table) for each in _stated(one))
        findings = [
            each
            for each in stated
            if each is not None and (any(each.said.values()) or not each.stated.is_witness)
        ]
        first = [table.numbers[place, local] for place, local in enumerate(one.system.initial_locals)]
        passes = any(PASSED in parts[1::2] for parts in table.parts)
        models.append(drawing.model(first, [each.stated for each in findings], table.bounds, passes=passes))
        growth = drawing.grown(_whole(table, findings), table.message_numbers)
        if number < len(cases) - 1:
            growth["correct"] = {
                "locals": [tables[1].numbers.get(each, -1) for each in table.numbers],
                "messages": [tables[1].message_numbers.get(each, -1) for each in table.messages],
            }
        growths.append([number, growth])
    return {"models": models, "growths": growths, "texts": texts.in_both()}


def run_in_address(again: Replay) -> str:
    """Return a replayed run as the address of its page has it: each step's place among those of its state."""
    offered = (
        [action for action, *_ in again.system.actions(state)]
        for state in states_of(again.system, again.run[:-1])
    )
    places = (actions.index(action) for actions, action in zip(offered, again.run, strict=True))
    return ".".join(base_repr(place, 36).lower() for place in places)


def cases_of(case: Case) -> list[Case]:
    """Return the cases of a page: the given one, and behind a mutant the correct protocol."""
    return [case] if case.mutant is None else [case, make_case(case.scenario, case.parameters)]


def _stated(case: Case) -> tuple[Property, ...]:
    return (*case.scenario.properties, no_failure)


def _table_of(case: Case, tell: Tell, most: int) -> TransitionTable:
    if case.system.quotient is not None:
        raise WrongUsage(
            f"{case.name} does not fit a file: its numbers grow without end (expected no -o, which plays it "
            "without bounds)"
        )
    with case.confirming():
        table = transition_table(case.system, case.scenario.properties, Limits(states=most), tell)
    if table is None:
        raise _too_large(
            case, f"it has more than {most:,} states within these bounds, or more than fit in memory"
        )
    return table


def _too_large(case: Case, why: str) -> WrongUsage:
    bounds = ", ".join(
        f"{one.option} {case.parameters[one.name]}"
        for one in case.scenario.parameters
        if case.parameters[one.name]
    )
    return WrongUsage(
        f"{case.name} does not fit a file: {why} (expected lower bounds than {bounds}; or no -o, "
        "which plays it without bounds)"
    )


def _whole(table: TransitionTable, findings: Sequence[Findings]) -> Growth:
    """Return all that a table has."""
    return Growth(
        locals=[*table.numbers],
        messages=table.messages,
        actions=[*zip(table.actions, table.parts, strict=True)],
        menu=table.menu,
        reactions=[[local, *one] for local, answers in enumerate(table.reactions) for one in answers],
        classes=[one.classes for one in findings],
        said=[{key: said for key, said in one.said.items() if said is not None} for one in findings],
    )


class LivePage:
    """A page whose tables grow as its readers go on: whatever the protocol allows can be played."""

    def __init__(self, case: Case) -> None:
        self._texts = Texts()
        self._case, cases = case, cases_of(case)
        self._drawings = [Drawing(one, self._texts) for one in cases]
        self.tables = [GrowingTable(one.system, _stated(one)) for one in cases]
        self._models: list[Json] = []
        for one, drawing, table in zip(cases, self._drawings, self.tables, strict=True):
            first = [
                table.number_local(place, local) for place, local in enumerate(one.system.initial_locals)
            ]
            self._models.append(drawing.model(first, _stated(one), {}, passes=True))
            table.look(one.system.initial())
        self._growths: list[Json] = []
        self._grow()

    def html(self, language: str | None = None) -> str:
        """Return the page, with all that is known by now."""
        return _page(self._case, self.data(), language, live=True)

    def data(self) -> dict[str, Json]:
        """Return what the page begins with, as `playable` does."""
        return {"models": self._models, **self._since(0, 0)}

    def answer(self, asked: Any) -> dict[str, Json]:
        """Look at the `states` that a page asks about, in one `model`; return what is new to it.

        The page `has` so many growths and texts. Raises LookupError, TypeError or ValueError for what no page
        asks.
        """
        table = self.tables[asked["model"]]
        for locals_, messages in asked["states"]:
            table.look(table.state_of(locals_, messages))
        self._grow()
        growths, texts = asked["has"]
        return self._since(growths, texts)

    def _since(self, growths: int, texts: int) -> dict[str, Json]:
        return {"growths": self._growths[growths:], "texts": self._texts.in_both(texts)}

    def _grow(self) -> None:
        for number, (drawing, table) in enumerate(zip(self._drawings, self.tables, strict=True)):
            new = table.grown()
            growth = drawing.grown(new, table.message_numbers)
            if number < len(self.tables) - 1:
                correct = self.tables[-1]
                growth["correct"] = {
                    "locals": [correct.number_local(*one) for one in new.locals],
                    "messages": [correct.number_message(one) for one in new.messages],
                }
            self._growths.append([number, growth])
