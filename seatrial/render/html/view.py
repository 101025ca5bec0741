"""The view model of a trace page: headings, diagrams, steps and property statuses."""

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from typing import Any

from seatrial.checker.description.views import StateView
from seatrial.checker.search.verdict import DEADLOCK
from seatrial.checker.trace.file import SCRIPTED
from seatrial.checker.trace.trust import is_own_name
from seatrial.core.property import PropertyKind
from seatrial.render import phrases
from seatrial.render.bilingual import Bilingual, Caption, bilingual_sentence, to_bilingual
from seatrial.render.html.pictures import StepPicture, step_pictures
from seatrial.render.html.states import States
from seatrial.render.narration.narrative import Narrative, PropertyStatus
from seatrial.render.outage import what_happened
from seatrial.render.pictures.diagram import (
    SYMBOL_WIDTHS,
    Diagram,
    DiagramRun,
    legend_of,
    violating_step,
    whole_run,
)
from seatrial.render.pictures.layout import lay_out, lay_out_beside
from seatrial.render.steps import StepView, steps_of
from seatrial.support.text import Text, as_typed, say

HOLDS, FAILS, NEVER = "1", "0", "2"
"""A property's status at one step. NEVER marks the end of a loop that violates a liveness property."""


class Page:
    """The values that ``trace.html.jinja`` renders."""

    def __init__(
        self, narrative: Narrative, claim: Caption | None = None, play: tuple[str, str | None] | None = None
    ) -> None:
        self.narrative, self.claim, self.play = narrative, claim, play
        self.names = frozenset(process.id for process in narrative.processes)
        self.last = narrative.moments[-1].number

    @cached_property
    def steps(self) -> tuple[StepView, ...]:
        return tuple(steps_of(self.narrative, self.narrative.moments, self.narrative.flights))

    @cached_property
    def states(self) -> States:
        return States(self.narrative)

    @cached_property
    def pictures(self) -> tuple[StepPicture, ...]:
        return tuple(step_pictures(self.narrative))

    # Summary

    @property
    def title(self) -> Bilingual:
        """The headline, followed by the name of the mutant or scenario."""
        name = self.narrative.mutant or self.narrative.scenario
        chinese = None if self.headline.chinese is None else f"{self.headline.chinese} — {name}"
        return Bilingual(f"{self.headline.english} — {name}", chinese)

    @property
    def headline(self) -> Bilingual:
        """The claim or the first sentence of the bug's description, or else what happened."""
        if self.claim is not None:
            return self.claim.statement
        if self.narrative.title:
            return to_bilingual(as_typed(self.narrative.title))
        is_violation = not (self.is_script or self.is_witness)
        if is_violation and self.narrative.reproduces and not self.narrative.bug:
            # The description of the property would state the opposite.
            return self.sentence(what_happened(self.narrative.captions, self.narrative.headline))
        fallback = self.message if self.is_script else self.narrative.property
        text = to_bilingual(self.narrative.bug or self.narrative.property_description or fallback)
        if not self.narrative.bug:
            return text
        chinese = None if text.chinese is None else text.chinese.partition("。")[0] + "。"
        return Bilingual(text.english.partition(". ")[0].rstrip(".") + ".", chinese)

    @property
    def is_script(self) -> bool:
        """Whether the trace is a scripted run that violates nothing."""
        return self.narrative.property == SCRIPTED

    @property
    def is_witness(self) -> bool:
        """Whether the trace reaches a witness, and violates nothing."""
        return not self.is_script and self.narrative.property_kind is PropertyKind.SOMETIMES

    @property
    def is_failure(self) -> bool:
        """Whether the run violates a property, or ends in an outage."""
        availability = self.narrative.availability
        return not (self.is_script or self.is_witness) or bool(availability and availability.is_outage)

    @property
    def ending(self) -> Bilingual:
        """The outcome: a script's last phase, or the message, with its step if that is not the last."""
        narrative = self.narrative
        if self.is_script and narrative.captions:
            caption = narrative.captions[-1].text
            return to_bilingual(as_typed(caption.rstrip(".") if caption.endswith(".") else caption))
        if self.is_script:
            return to_bilingual("The run ends, and no safety property is violated")
        status = narrative.moments[-1].status_of(narrative.property)
        if self.is_witness and status and status.since not in {None, self.last}:
            return to_bilingual(say("Step {}: {}", status.since, self.message))
        return self.sentence(self.message)

    @property
    def is_built_in(self) -> bool:
        """Whether the model is seatrial's own. A user's model may have a bug without any mutant."""
        return is_own_name(self.narrative.scenario)

    @property
    def is_contrast(self) -> bool:
        """Whether the trace supports a true claim by violating another statement."""
        return self.claim is not None and self.claim.colour == "true" and self.violating_step is not None

    def captions(self, number: int) -> list[Text]:
        """Return the caption of the phase that a step is in, if any."""
        return [as_typed(caption.text) for caption in self.narrative.captions if caption.start < number][-1:]

    @property
    def message(self) -> str:
        """The violation message, or the recorded one if the trace no longer reproduces."""
        return phrases.trace_message(self.narrative.headline, reproduces=self.narrative.reproduces)

    def sentence(self, text: str) -> Bilingual:
        return bilingual_sentence(text, self.names)

    @property
    def stale_notice(self) -> str | None:
        return phrases.stale_notice(self.narrative)

    @property
    def outcome(self) -> str:
        """The phrase that introduces the property's name."""
        narrative = self.narrative
        if not narrative.reproduces:
            return "This trace was recorded for"
        if narrative.property_kind is PropertyKind.SOMETIMES:
            return "This reaches the witness"
        if narrative.property_kind is not PropertyKind.LIVENESS:
            return "This violates"
        if narrative.undetermined:
            return "This is inconclusive for the liveness property"
        return "This violates the liveness property"

    @property
    def initial_partitions(self) -> Iterator[str]:
        return phrases.initial_partitions(self.narrative)

    @property
    def loop_description(self) -> str | None:
        return phrases.describe_ending(self.narrative)

    @property
    def prevented(self) -> Iterable[str]:
        """The distinct actions that the correct rule would enable in the loop."""
        return dict.fromkeys(action.description for action in self.narrative.prevented)

    # Diagrams

    @property
    def violating_step(self) -> int | None:
        """The violating step. None for liveness properties and witnesses."""
        return violating_step(self.narrative)

    def run(self) -> DiagramRun:
        return whole_run(self.narrative)

    @cached_property
    def diagram(self) -> Diagram:
        return lay_out(self.run())

    @property
    def legend(self) -> list[tuple[str, int, str]]:
        """The name, width and meaning of each symbol in the diagram."""
        return [(name, SYMBOL_WIDTHS[name], meaning) for name, meaning in legend_of(self.diagram)]

    def two_diagrams(self) -> tuple[Diagram, Diagram | None] | None:
        """Lay out both runs from where they diverge. The second is None if the correct one is blocked."""
        narrative, divergence = self.narrative, self.narrative.divergence
        if divergence is None:
            return None
        shared, rest = narrative.moments[divergence.at - 1], narrative.moments[divergence.at :]
        mutated = DiagramRun(
            narrative.processes, (shared, *rest), narrative.flights, violating_step=self.violating_step
        )
        if not divergence.moments:
            return lay_out(mutated), None
        correct = DiagramRun(narrative.processes, (shared, *divergence.moments), divergence.flights)
        return lay_out_beside(mutated, correct)

    def paired_steps(self) -> Iterator[tuple[StepView, StepView | None]]:
        """Pair each step from the divergence on with the correct protocol's version of it."""
        divergence = self.narrative.divergence
        assert divergence is not None, "there is a divergence"
        correct: dict[int, StepView] = {}
        if divergence.moments:
            moments = (self.narrative.moments[divergence.at - 1], *divergence.moments)
            steps = steps_of(self.narrative, moments, divergence.flights)
            correct = {view.moment.number: view for view in steps}
        for view in self.steps[divergence.at :]:
            if divergence.stopped_at is None or view.moment.number <= divergence.stopped_at:
                yield view, correct.get(view.moment.number)

    # Properties

    def violated(self, view: StepView) -> Iterator[PropertyStatus]:
        """Yield the properties that a step violates, including deadlock."""
        yield from (status for status in view.violated if self._is_shown(status.property))
        narrative = self.narrative
        if view.moment.number == self.last and narrative.property == DEADLOCK and narrative.reproduces:
            yield PropertyStatus(DEADLOCK, PropertyKind.ALWAYS, holds=False, message=narrative.message)

    def statuses(self, *, witnesses: bool) -> list[tuple[int, PropertyStatus, str, str | None]]:
        """Return each property's index, final status, status history and final message."""
        return [
            (index, status, self._history(index), self._message(index, self.last))
            for index, status in enumerate(self.narrative.moments[-1].statuses)
            if (status.kind is PropertyKind.SOMETIMES and self.claim is None) is witnesses
            if self._is_shown(status.property)
        ]

    def _is_shown(self, name: str) -> bool:
        """Return whether to show a property. A claim's page shows only the checked one."""
        return self.claim is None or name == self.narrative.property

    def _history(self, index: int) -> str:
        """Return a property's status history, one character per step."""
        narrative = self.narrative
        history = [HOLDS if moment.statuses[index].holds else FAILS for moment in narrative.moments]
        is_violated = narrative.property_kind is PropertyKind.LIVENESS and narrative.loop is not None
        is_target = narrative.moments[-1].statuses[index].property == narrative.property
        if is_violated and is_target and narrative.reproduces:
            history[-1] = NEVER
        return "".join(history)

    # For the script

    def data(self, script: str) -> Mapping[str, Any]:
        """Return the JSON data for ``script.js``."""
        moments, flights = self.narrative.moments, list(self.narrative.flights)
        if self.narrative.divergence is not None:
            flights += self.narrative.divergence.flights
        distinct: dict[tuple[Any, ...], int] = {}
        states = [
            [
                distinct.setdefault((self.states.values(index, state), *_figure(state)), len(distinct))
                for index, state in enumerate(moment.states)
            ]
            for moment in moments
        ]
        texts = [text for values, *figure in distinct for text in (*values, *figure) if isinstance(text, str)]
        indices = {process.id: index for index, process in enumerate(self.narrative.processes)}
        return {
            **frame_data(self.title, script),
            "translations": _translations([*texts, *(flight.text for flight in flights)]),
            "lanes": [
                (indices[lane.process], self.narrative.name(lane.process)) for lane in self.diagram.lanes
            ],
            "hosts": self.narrative.moments[0].picture is not None,
            "drawn": [*distinct],
            "states": states,
            "start": self.narrative.start,
            "play": self.play,
            "statuses": [self._encode_status(index) for index in range(len(moments[0].statuses))],
        }

    def _encode_status(self, index: int) -> tuple[str, str, dict[int, tuple[str, str | None]]]:
        """Return a property's kind, status history and messages by step."""
        by_step = ((number, self._message(index, number)) for number in range(self.last + 1))
        messages = {number: to_bilingual(message) for number, message in by_step if message is not None}
        encoded = {number: (text.english, text.chinese) for number, text in messages.items()}
        return self.narrative.moments[0].statuses[index].kind.value, self._history(index), encoded

    def _message(self, index: int, number: int) -> str | None:
        """Return a property's violation or witness message at a step."""
        if number == self.last and self._history(index)[number] == NEVER:
            return "The loop never satisfies it."
        status = self.narrative.moments[number].statuses[index]
        return status.message if not status.holds or status.kind is PropertyKind.SOMETIMES else None


def _figure(state: StateView) -> tuple[Any, ...]:
    """Encode whether a process is down, and its summary or figure."""
    figure = state.figure
    if figure is None:
        return state.down, state.summary
    boxes = tuple((box.text, box.epoch, box.is_final) for box in figure.boxes)
    return state.down, figure.role, figure.era, figure.epoch, figure.note, boxes, figure.stands_out


def frame_data(title: Bilingual, script: str) -> dict[str, Any]:
    """Return the data that every page needs: its title and the translations for its script."""
    messages = re.findall(r'\bgettext\("([^"]+)"', script)
    return {
        "messages": {message: to_bilingual(message).chinese for message in messages},
        "title": [title.english, title.chinese or title.english],
    }


def _translations(texts: Iterable[str | None]) -> Mapping[str, str | None]:
    """Map texts to their translations, or None if missing. Identical translations are omitted."""
    pairs = ((text, to_bilingual(text).chinese) for text in dict.fromkeys(texts) if text)
    return {text: translation for text, translation in pairs if text != translation}
