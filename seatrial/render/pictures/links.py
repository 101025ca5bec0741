"""Draw peers in a ring, with the links that work, the links that are cut and the peers that are down."""

from collections.abc import Iterator, Sequence
from itertools import combinations
from math import cos, pi, sin

from attrs import frozen

from seatrial.checker.description.views import ProcessView, StateView
from seatrial.render.language import localize
from seatrial.render.pictures.blocks import SMALL, Block, cross, document, line, overlay, rectangle, text
from seatrial.support.text import say

Cuts = Sequence[tuple[str, ...]]

NAME_WIDTH = 70
"""The width at which a peer's name is wrapped, since wide labels would hide the links."""


@frozen
class Network:
    """The names of the peers, and by index those that are down and the pairs that cannot communicate."""

    names: tuple[str, ...]
    down: frozenset[int]
    cut: frozenset[tuple[int, int]]


def networks_of(
    processes: Sequence[ProcessView], run: Sequence[tuple[Sequence[StateView], Cuts]]
) -> list[Network]:
    """Return the network in each state, or nothing if no link is ever cut.

    The peers are the processes that have a figure, or that are ever at the end of a cut link.
    """
    ends = {end for _, cuts in run for link in cuts for end in link}
    peers = [
        index
        for index, process in enumerate(processes)
        if process.id in ends or any(states[index].figure for states, _ in run)
    ]
    if not ends or len(peers) < 2:
        return []
    ids = [processes[index].id for index in peers]
    return [
        Network(
            tuple(processes[index].name for index in peers),
            frozenset(place for place, index in enumerate(peers) if states[index].down),
            frozenset(
                (a, b)
                for a, b in combinations(range(len(peers)), 2)
                if any({*link} <= {ids[a], ids[b]} for link in cuts)
            ),
        )
        for states, cuts in run
    ]


def draw_network(network: Network) -> Block:
    """Draw a network. A peer that is down has no working links."""
    count = len(network.names)
    peers = [_peer(name, is_down=index in network.down) for index, name in enumerate(network.names)]
    width, height = max(peer.width for peer in peers), max(peer.height for peer in peers)
    widest = max(_peer(name, is_down=False).width for name in network.names)
    radius = max(46, count * (widest + 42) / (2 * pi))
    angles = [2 * pi * index / count - (pi / 2 if count == 2 else 0) for index in range(count)]
    offsets = [(1.25 * radius * sin(angle), -radius * cos(angle)) for angle in angles]
    left, top = (min(values) for values in zip(*offsets, strict=True))
    points = [(x - left + width / 2, y - top + height / 2) for x, y in offsets]

    def links() -> Iterator[Block]:
        for a, b in combinations(range(count), 2):
            (x1, y1), (x2, y2) = points[a], points[b]
            if (a, b) in network.cut:
                mark = cross(8, 8, "cross").at((x1 + x2) / 2 - 4, (y1 + y2) / 2 - 4)
                yield overlay(line(x1, y1, x2, y2, "parted"), mark).grouped("severed")
            elif not {a, b} & network.down:
                yield line(x1, y1, x2, y2, "linked")

    placed = (
        peer.at(x - peer.width / 2, y - peer.height / 2) for peer, (x, y) in zip(peers, points, strict=True)
    )
    return overlay(*links(), *placed).grouped("network")


def network_svg(network: Network, language: str) -> str:
    """Return a network as an SVG file that a page can embed."""
    return document(draw_network(network), ", ".join(network.names), language, has_classes=False)


def network_legend(networks: Sequence[Network], language: str) -> Iterator[tuple[Block, str]]:
    """Yield a sample and the meaning of each kind of link."""
    if networks:
        yield line(0, 2, 26, 2, "linked"), localize(say("working link"), language)
        sample = overlay(line(0, 4, 26, 4, "parted"), cross(8, 8, "cross").at(9, 0))
        yield sample, localize(say("cut link"), language)


def _peer(name: str, *, is_down: bool) -> Block:
    content = f"× {name}" if is_down else name  # noqa: RUF001  # a cross, not a letter
    label = text(content, NAME_WIDTH, SMALL, "bold inverse" if is_down else "bold").at(6, 2)
    return overlay(rectangle(label.width + 5, label.height + 3, "banner" if is_down else "host", rx=8), label)
