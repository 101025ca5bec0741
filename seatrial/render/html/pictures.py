"""The pictures of the whole system that a trace page shows with the selected step."""

from collections.abc import Hashable, Iterator, Sequence
from typing import TypeVar

from attrs import frozen
from markupsafe import Markup

from seatrial.checker.narration.narrative import Narrative
from seatrial.core.picture import Picture
from seatrial.render.bilingual import HTML_LANGUAGES
from seatrial.render.pictures.blocks import document
from seatrial.render.pictures.hosts import landscape_width
from seatrial.render.pictures.links import draw_network, networks_of
from seatrial.render.pictures.strip import picture_series

Key = TypeVar("Key", bound=Hashable)


@frozen
class StepPicture:
    """A drawing in English and in Chinese, and the numbers of the steps that it belongs to."""

    steps: tuple[int, ...]
    english: Markup
    chinese: Markup


def step_pictures(narrative: Narrative) -> Iterator[StepPicture]:
    """Yield each distinct picture of the hosts, or else of the network if a link is ever cut."""
    pictures = [moment.picture for moment in narrative.moments]
    if all(pictures):
        yield from _host_pictures([picture for picture in pictures if picture])
        return
    run = [(moment.states, moment.cuts) for moment in narrative.moments]
    for network, steps in _steps_by_key(networks_of(narrative.processes, run)).items():
        ring, title = draw_network(network), ", ".join(network.names)
        drawn = (document(ring, title, language, has_classes=False) for language in HTML_LANGUAGES)
        yield StepPicture(tuple(steps), *map(Markup, drawn))  # the XML writer has escaped all text


def _host_pictures(pictures: Sequence[Picture]) -> Iterator[StepPicture]:
    """Draw all states in one size and with one legend, so that the scale is the same in every step."""
    keys = [(new, old, new.routes) for new, old in zip(pictures, [pictures[0], *pictures], strict=False)]
    steps = _steps_by_key(keys)
    changes = [(new, old) for new, old, _ in steps]
    width = max(map(landscape_width, pictures))
    drawn = [picture_series(changes, language, has_legend=True, width=width) for language in HTML_LANGUAGES]
    for numbers, *svgs in zip(steps.values(), *drawn, strict=True):
        yield StepPicture(tuple(numbers), *map(Markup, svgs))


def _steps_by_key(keys: Sequence[Key]) -> dict[Key, list[int]]:
    steps: dict[Key, list[int]] = {}
    for number, key in enumerate(keys):
        steps.setdefault(key, []).append(number)
    return steps
