"""The computed parts of a lesson: its panels and their SVG export, its proofs and its quiz's choices."""

from collections import Counter

from attrs import frozen
from markupsafe import Markup

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.lemma import Lemma
from seatrial.registry.catalogue import lemmas
from seatrial.render.bilingual import HTML_LANGUAGES, Bilingual, to_bilingual
from seatrial.render.language import ENGLISH, localize
from seatrial.render.narration.narrative import Moment, Narrative
from seatrial.render.pictures.blocks import document, draw_legend
from seatrial.render.pictures.hosts import picture_legend
from seatrial.render.pictures.links import network_svg, networks_of
from seatrial.render.pictures.strip import picture_series
from seatrial.render.svg.panels import moments_svg, with_requests
from seatrial.support.text import Identifier, say
from seatrial.teaching.course import Lesson, Picture, Theorem, Walkthrough, match_pictures, quiz_answer

MAX_CHOICES = 5

LEGEND_WIDTH = 900
"""The width available to a legend, in SVG units. It affects only the layout."""


@frozen
class Panel:
    """A picture of a lesson and its step.

    `drawings` has an SVG per language, if the scenario draws its states. Otherwise `network` shows the links,
    if the walkthrough cuts one.
    """

    picture: Picture
    moment: Moment
    drawings: tuple[Markup, ...] = ()
    network: Markup | None = None


@frozen
class DrawnWalkthrough:
    """The panels of a walkthrough, and the legend of their drawings in each language."""

    panels: tuple[Panel, ...]
    by_epoch: bool
    legends: tuple[Markup, ...] = ()


def draw_walkthrough(walkthrough: Walkthrough, narrative: Narrative) -> DrawnWalkthrough:
    """Match and draw the pictures of a walkthrough. Raises WrongUsage if one has no match."""
    matched = [*match_pictures(walkthrough, narrative)]
    moments = with_requests(narrative, [moment for _, moment in matched])
    drawn = [moment.picture for moment in moments if moment.picture is not None]
    if not drawn:
        networks = networks_of(narrative.processes, [(moment.states, moment.cuts) for moment in moments])
        rings = (_inline(network_svg(network, ENGLISH)) for network in networks)
        rows = tuple(Panel(*pair, network=next(rings, None)) for pair in matched)
        return DrawnWalkthrough(rows, walkthrough.by_epoch)
    changes = list(zip(drawn, [None, *drawn], strict=False))
    series = [picture_series(changes, language, has_legend=False) for language in HTML_LANGUAGES]
    panels = (Panel(*pair, tuple(_inline(svgs[at]) for svgs in series)) for at, pair in enumerate(matched))
    legends = (
        document(
            draw_legend(picture_legend(drawn, language), LEGEND_WIDTH),
            localize(say("Legend"), language),
            language,
            has_classes=False,
        )
        for language in HTML_LANGUAGES
    )
    return DrawnWalkthrough(tuple(panels), walkthrough.by_epoch, tuple(map(_inline, legends)))


def _inline(svg: str) -> Markup:
    return Markup(svg)  # noqa: S704  # the XML writer has escaped all text


def walkthrough_svg(title: Bilingual, walkthrough: Walkthrough, narrative: Narrative, language: str) -> str:
    """Return the pictures of a walkthrough as an SVG file for a slide."""
    heading = Identifier(f"{_in_language(title, language)} ({narrative.id})")
    matched = [*match_pictures(walkthrough, narrative)]
    panels = [(moment, Identifier(_in_language(picture.text, language))) for picture, moment in matched]
    labels = [picture.label for picture, _ in matched]
    labels = labels if any(labels) else []
    return moments_svg(narrative, panels, heading, language, labels=labels, by_epoch=walkthrough.by_epoch)


def _in_language(pair: Bilingual, language: str) -> str:
    return pair.english if language == ENGLISH else pair.chinese or pair.english


def lemma_of(theorem: Theorem) -> Lemma:
    """Return a theorem's lemma. Raises WrongUsage if there is none."""
    known = {lemma.name: lemma for lemma in lemmas()}  # not `find_lemma`, which can import a module
    lemma = known.get(theorem.lemma)
    if lemma is None:
        raise unknown_name("lemma", theorem.lemma, known)
    return lemma


def prove_theorem(theorem: Theorem, *, has_instances: bool = True) -> str:
    """Prove a theorem's lemma, and return its notation. Raises WrongUsage if Z3 does not prove it.

    With `has_instances`, the notation ends with the lemma's values for some small numbers.
    """
    from seatrial.checker.proof.exposition import exposition_of  # noqa: PLC0415  # as below
    from seatrial.checker.proof.lemmas import ProofOutcome, prove  # noqa: PLC0415  # Z3 is slow to import

    proof = prove(lemma_of(theorem))
    if proof.outcome is not ProofOutcome.PROVED:
        raise WrongUsage(f"the lemma {proof}; a lesson can list only lemmas that are proved")
    exposition = exposition_of(proof)
    sections = (exposition.definitions, exposition.statement, exposition.instances if has_instances else ())
    return "\n\n".join("\n".join(lines) for lines in sections if lines)


def quiz_choices(lesson: Lesson, narrative: Narrative) -> list[tuple[Moment, Bilingual]]:
    """Return up to `MAX_CHOICES` steps with their texts: the answer, and others from all parts of the run.

    Raises WrongUsage if the answer cannot be offered.
    """
    answer, _ = quiz_answer(lesson.question, narrative)
    candidates = {moment.number: text for moment, text in _possible_choices(lesson, narrative)}
    counts = Counter(candidates.values())
    wrong = [step for step in candidates if step != answer]
    unambiguous = [step for step in wrong if counts[candidates[step]] == 1]
    wanted = min(len(wrong), MAX_CHOICES - 1)
    if len(unambiguous) >= wanted:
        wrong = unambiguous
    chosen = {answer, *(wrong[int((index + 0.5) * len(wrong) / wanted)] for index in range(wanted))}
    return [(narrative.moments[step], text) for step, text in candidates.items() if step in chosen]


def _possible_choices(lesson: Lesson, narrative: Narrative) -> list[tuple[Moment, Bilingual]]:
    quiz = lesson.question
    if quiz.phase is None:
        return [(moment, to_bilingual(moment.summary)) for moment in narrative.steps()]
    walkthroughs = (walkthrough for walkthrough in lesson.watch if walkthrough.trace == quiz.trace)
    pictures = [pair for walkthrough in walkthroughs for pair in match_pictures(walkthrough, narrative)]
    if quiz.phase not in {picture.phase for picture, _ in pictures}:
        raise WrongUsage(f"the lesson {lesson.name} asks for the phase {quiz.phase!r}; add a picture of it")
    return [(moment, picture.text) for picture, moment in pictures]
