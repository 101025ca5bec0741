"""The pictures of the whole system that a trace page shows with the selected step."""

from collections.abc import Iterator
from typing import Any

from attrs import frozen
from markupsafe import Markup

from seatrial.render.bilingual import HTML_LANGUAGES
from seatrial.render.narration.narrative import Narrative
from seatrial.render.pictures.hosts import landscape_width
from seatrial.render.pictures.links import network_svg, networks_of
from seatrial.render.pictures.strip import picture_series


@frozen
class StepPicture:
    """A drawing in English and in Chinese, and the numbers of the steps that it belongs to."""

    steps: tuple[int, ...]
    english: Markup
    chinese: Markup


def step_pictures(narrative: Narrative) -> Iterator[StepPicture]:
    """Yield each distinct picture of the hosts, or else of the network if a link is ever cut."""
    pictures = [moment.picture for moment in narrative.moments if moment.picture]
    steps: dict[Any, list[int]] = {}
    if len(pictures) == len(narrative.moments):
        for number, picture in enumerate(pictures):
            steps.setdefault((picture, pictures[max(number - 1, 0)], picture.routes), []).append(number)
        changes = [(picture, previous) for picture, previous, _ in steps]
        width = max(map(landscape_width, pictures))
        drawn = [picture_series(changes, code, has_legend=True, width=width) for code in HTML_LANGUAGES]
    else:
        run = [(moment.states, moment.cuts) for moment in narrative.moments]
        for number, network in enumerate(networks_of(narrative.processes, run)):
            steps.setdefault(network, []).append(number)
        drawn = [[network_svg(network, code) for network in steps] for code in HTML_LANGUAGES]
    for numbers, *svgs in zip(steps.values(), *drawn, strict=True):
        yield StepPicture(tuple(numbers), *map(Markup, svgs))  # the XML writer has escaped all text
