"""Draw the routes of requests as arrows that run beside and between the boxes, and so cross no text."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from attrs import evolve

from seatrial.core.picture import Route, skip_missing_stops
from seatrial.render.pictures.blocks import SMALL, Area, Block, circle, overlay, rectangle, svg_element, text

LANE, CHANNEL = 8.0, 6.0
"""The distances of a vertical line from its component, and of a horizontal line from its row."""

BADGE = 8.5
"""The radius of the circle around the number of a hop."""

Point = tuple[float, float]


def with_routes(hosts: Block, routes: Sequence[Route]) -> Block:
    """Draw routes over the rows of a picture, without changing its size."""
    rows = [area for name, area in hosts.areas.items() if name.startswith("row ")]
    arrows = overlay(*draw_routes(routes, hosts.areas, rows))
    return evolve(hosts, elements=(*hosts.elements, *arrows.elements))


def draw_routes(routes: Sequence[Route], areas: Mapping[str, Area], rows: Sequence[Area]) -> Iterator[Block]:
    """Yield an outline for each acting component, an arrow for each hop, and the hops' numbers.

    `areas` locates the components by id, and `rows` the rows of hosts. A stop without an area is skipped.
    """
    for area in dict.fromkeys(areas[route.actor] for route in routes if route.actor in areas):
        yield _outline(area, "actor")
    hops = skip_missing_stops((route for route in routes if route.number), areas)
    unnumbered = (route for route in routes if not route.number)
    paths = ([areas[stop] for stop in route.stops if stop in areas] for route in (*unnumbered, *hops))
    for source, target in dict.fromkeys(hop for path in paths for hop in pairwise(path)):
        yield arrow(_corners(source, target, rows))
    for hop in hops:
        yield _badge(hop, areas[hop.stops[0]], areas[hop.stops[-1]])


def _badge(hop: Route, source: Area, target: Area) -> Block:
    """Draw a hop's number in a circle, on a straight arrow or else inside the target's box.

    A target that refuses the request also gets a red outline.
    """
    left = target.right - 4 * BADGE  # which leaves room for a star
    if _is_next_to(source, target):
        left = source.right + BADGE
    kind = "refused" if hop.is_refused else "tip"
    label = text(str(hop.number), 2 * BADGE, SMALL, "bold inverse", centred=True)
    badge = overlay(circle(BADGE, BADGE, BADGE, kind), label).at(left, target.top + 1)
    return overlay(_outline(target, "fatal"), badge) if hop.is_refused else badge


def _outline(area: Area, kind: str) -> Block:
    return rectangle(area.right - area.left, area.bottom - area.top, kind, rx=4).at(area.left, area.top)


def _is_next_to(source: Area, target: Area) -> bool:
    """Return whether a straight arrow fits between two boxes of one row, with nothing else between them."""
    return abs(source.top - target.top) < BADGE and 4 * BADGE < target.left - source.right < 6 * BADGE


def arrow(points: Sequence[Point]) -> Block:
    """Draw an arrow whose last segment is horizontal."""
    x, y = points[-1]
    back = -7 if points[-2][0] < x else 7
    shaft = "L".join(f"{px:.0f} {py:.0f}" for px, py in (*points[:-1], (x + back, y)))
    head = svg_element("path", "tip", d=f"M{x:.0f} {y:.0f}l{back} -4.5v9z")
    return Block(x, y + 4, (svg_element("path", "request", d=f"M{shaft}"), head))


def _corners(source: Area, target: Area, rows: Sequence[Area]) -> list[Point]:
    """Return the points of an arrow between two boxes that runs in the gaps between rows and boxes.

    It leaves on the right and arrives on the left, unless it stays in its column or passes a row.
    """
    if _is_next_to(source, target):
        y = (source.top + source.bottom) / 2
        return [(source.right, y), (target.left, y)]
    first, last = (sum(row.top <= area.top + 1 for row in rows) - 1 for area in (source, target))
    start, end = source.top + 14, target.top + 7
    if first == last and source.left == target.left:
        edge, lane = (source.left, -LANE) if end < start else (source.right, LANE)
        return [(edge, start), (edge + lane, start), (edge + lane, end), (edge, end)]
    leaving = rows[first].top - CHANNEL if last < first else rows[first].bottom + CHANNEL
    arriving = leaving
    edge, lane = source.right, source.right + LANE
    detour = []
    fills_row = source.bottom >= rows[first].bottom - 1
    if abs(last - first) > 1 or (fills_row and target.left < source.left):
        edge, lane = source.left, source.left - LANE
    if abs(last - first) > 1:
        arriving = rows[last].bottom + CHANNEL if last < first else rows[last].top - CHANNEL
        detour = [(-3.0, leaving), (-3.0, arriving)]
    entry = [(target.left - LANE, arriving), (target.left - LANE, end), (target.left, end)]
    return [(edge, start), (lane, start), (lane, leaving), *detour, *entry]
