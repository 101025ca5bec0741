"""Describe a trace of a gallery to the templates of its index, its lessons and its lectures."""

import re
from functools import cached_property
from urllib.parse import quote

from attrs import frozen

from seatrial.checker.trace.file import SCRIPTED
from seatrial.checker.trace.replay import Replay
from seatrial.render.bilingual import Bilingual, Caption, text_pair
from seatrial.render.html.view import Page
from seatrial.render.narration.narrative import Narrative
from seatrial.render.outage import is_outage
from seatrial.render.pictures.diagram import THUMBNAIL, Diagram
from seatrial.render.pictures.layout import lay_out
from seatrial.support.text import as_typed
from seatrial.teaching.topics import Topic, topics_of

REAL_BUG, DOCUMENTED_BUG, CLAIM, CORRECT_RUN = SOURCES = (
    "a bug found in real software",
    "a bug that a paper or manual warns about",
    "a claim",
    "a run of the correct protocol",
)

MAX_NARROW_HOSTS = 3
MAX_NARROW_ENTRIES = 5
"""Maximum number of two-character log entries, such as ``v1``, that fit in a narrow picture."""


@frozen
class GalleryEntry:
    """A trace in the gallery. `topic` is the heading it is listed under."""

    topic: str
    name: str
    replayed: Replay
    narrative: Narrative
    claim: Caption | None = None
    play: tuple[str, str | None] | None = None
    """The URL of the trace's play page, and its encoded run unless that page is `Live`."""
    has_page: bool = True
    """False in homework, if the trace shows the solution of an exercise."""

    @property
    def live_url(self) -> str | None:
        """The URL of the trace in a live player, to which a step number is appended, or None."""
        return self.play[0] if self.play and self.play[1] is None else None

    def href_at(self, step: int) -> str:
        """Return the URL that shows a step: in the live player if there is one, or on the trace's page."""
        return f"{self.live_url or f'{self.href}#step-'}{step}"

    @property
    def page(self) -> str:
        """File name of the trace's page."""
        return f"{self.name}.html"

    @property
    def href(self) -> str:
        """URL of the trace's page."""
        return quote(self.page)

    @property
    def description(self) -> str | Bilingual:
        """The claim, or else the title of the run, or the description of the mutant or scenario."""
        if self.claim is not None:
            return self.claim.statement
        if is_outage(self.narrative.captions):
            return Page(self.narrative).headline
        return self.narrative.title or self.narrative.bug or self.narrative.scenario_summary

    @property
    def source(self) -> str:
        """The trace's origin, one of `SOURCES`."""
        if self.narrative.mutant is None:
            return CORRECT_RUN if self.claim is None else CLAIM
        cites_issue = re.search(r"#\d", self.narrative.bug_cites)
        return REAL_BUG if cites_issue else DOCUMENTED_BUG

    @property
    def labels(self) -> dict[str, str]:
        """The displayed name of each process, by its id."""
        return {process.id: as_typed(process.name) for process in self.narrative.processes}

    @property
    def is_wide(self) -> bool:
        """Whether any row of hosts, or else any log, is too long for a narrow picture."""
        if (picture := self.narrative.moments[-1].picture) is not None:
            return any(len(row) > MAX_NARROW_HOSTS for row in picture.rows)
        figures = (state.figure for state in self.narrative.moments[-1].states)
        widths = (sum(max(len(box.text), 2) for box in figure.boxes) for figure in figures if figure)
        return any(width > 2 * MAX_NARROW_ENTRIES for width in widths)

    @property
    def is_script(self) -> bool:
        """Whether it is a scripted run that violates nothing."""
        return self.narrative.property == SCRIPTED

    @property
    def background(self) -> frozenset[str]:
        """The processes that a picture leaves out."""
        return frozenset(process.id for process in self.narrative.processes if process.background)

    @property
    def ending(self) -> Bilingual:
        """The outcome, as on the trace's page."""
        return Page(self.narrative).ending

    @cached_property
    def topics(self) -> list[Topic]:
        return topics_of(self.narrative)

    @property
    def search_terms(self) -> dict[str, object]:
        """The texts by which ``search.js`` finds the trace, in both languages."""
        narrative = self.narrative
        details = (
            self.ending,
            self.claim and self.claim.why,
            self.topic,
            narrative.property,
            narrative.property_description,
            narrative.bug_cites,
            narrative.scenario,
            *(as_typed(caption.text) for caption in narrative.captions),
        )
        exemplified = (topic.names for topic in self.topics if topic.example == self.name)
        return {
            "id": narrative.id,
            "name": self.name,
            "steps": len(narrative.steps()),
            "title": [self.name, text_pair(self.description), *exemplified],
            "topics": [topic.names for topic in self.topics],
            "text": [text_pair(text) for text in details if text],
        }

    @property
    def picture(self) -> Diagram:
        """The thumbnail diagram."""
        return lay_out(Page(self.narrative).run(), THUMBNAIL)
