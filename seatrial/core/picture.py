"""`Picture`, the drawing of a whole state as rows of hosts, which `Description.picture` returns."""

from collections.abc import Container, Iterable, Sequence
from itertools import pairwise
from typing import Any, Literal

from attrs import evolve, field, frozen

Wire = Literal["connected", "cut", "unused"]
"""The state of a host's connection to the row above or below it."""


def _hashable(items: Iterable[Any]) -> tuple[Any, ...]:
    """Accept a list too, although drawings are cached by host."""
    return tuple(items)


def _hashable_rows(rows: Iterable[Iterable[Any]]) -> tuple[tuple[Any, ...], ...]:
    return tuple(map(tuple, rows))


@frozen
class Part:
    """A program or a workload within a `Host`.

    Args:
        name: The label, which identifies it on its host from one state to the next.
        notes: Short lines below the name.
        shape: A ``workload`` is rounded. One that is ``absent``, because it is only on record, is dashed.
        is_down: Whether to strike it out.
        stands_out: Whether to mark it with a star; see `Picture.star`.
        is_alarming: Whether to emphasize the notes.
        kind: The kind of program, which selects its colour.
        ids: The names by which a `Route` refers to it.
    """

    name: str
    notes: tuple[str, ...] = field(default=(), converter=_hashable)
    shape: Literal["program", "workload", "absent"] = "program"
    is_down: bool = False
    stands_out: bool = False
    is_alarming: bool = False
    kind: Literal["agent", "gateway", "controller", "store"] = "agent"
    ids: tuple[str, ...] = field(default=(), converter=_hashable)


@frozen
class Host:
    """A box with the parts that run on one machine.

    Args:
        name: The label, which identifies it from one state to the next.
        parts: Its contents, from top to bottom.
        note: A line below the name.
        is_down: Whether to cross it out.
        above: Its connection to the row above, if any.
        below: Its connection to the row below, or in the last row to its neighbours.
        target: The name by which a play page finds the box, if it can be clicked.
        zone: The name of its `Zone`, if any. In one row, either all hosts have a zone, or none.
        log: The text and epoch of each log entry, and whether it is committed. All logs form one grid.
        ids: The names by which a `Route` refers to a host that has no parts.
    """

    name: str
    parts: tuple[Part, ...] = field(default=(), converter=_hashable)
    note: str = ""
    is_down: bool = False
    above: Wire | None = None
    below: Wire | None = None
    target: str = ""
    zone: str = ""
    log: tuple[tuple[str, int, bool], ...] = ()
    ids: tuple[str, ...] = field(default=(), converter=_hashable)

    @property
    def is_cut_off(self) -> bool:
        """Whether one of its connections is cut."""
        return "cut" in {self.above, self.below}


def wire_target(target: str, side: Literal["above", "below"]) -> str:
    """Return the name by which a play page finds a wire of the host with this `Host.target`."""
    return f"{target} {side}"


@frozen
class Zone:
    """A column of a `Picture`, with the hosts that fail together.

    Args:
        name: The value of `Host.zone` for its hosts.
        is_down: Whether to mark it as lost.
        target: The name by which a play page finds its heading, if that can be clicked.
    """

    name: str
    is_down: bool = False
    target: str = ""


@frozen
class Fact:
    """A line below the hosts.

    Args:
        text: The line.
        is_alarming: Whether to emphasize it.
        is_lost_quorum: Whether it reports a lost quorum. A figure then shows each running ``store``.
        name: The name by which a screen of a lecture can show this line.
    """

    text: str
    is_alarming: bool = False
    is_lost_quorum: bool = False
    name: str = ""


@frozen
class Route:
    """The path that a request has taken, as `Part.ids`. With one stop, a component acts without a request.

    Args:
        stops: The components on the path, starting with the sender.
        actor: The component to mark, if any.
        is_routine: Whether it is background traffic, such as a heartbeat.
        label: The request, in words, if the route carries one from its sender.
        is_refused: Whether the request fails at the last stop.
        number: The number to write on a route of one hop, if any.
    """

    stops: tuple[str, ...] = field(converter=_hashable)
    actor: str = ""
    is_routine: bool = False
    label: str = field(default="", eq=False)
    is_refused: bool = False
    number: int = 0


def requests_in(routes: Iterable[Route]) -> list[list[Route]]:
    """Group the routes of successive steps by request, and return the numbered hops of each.

    Routine requests are left out. Hops that leave the same component, as in replication, share a number.
    """
    requests: list[list[Route]] = []
    hops: list[Route] = []
    for route in routes:
        if route.label and route.is_routine:
            hops = []
            continue
        is_continued = bool(hops) and (hops[0].label, hops[0].stops[0]) == (route.label, route.stops[0])
        if route.label and not is_continued and len(route.stops) > 1:
            hops = [Route(route.stops[:2], label=route.label, number=1)]
            requests.append(hops)
        for source, target in pairwise(route.stops):
            numbers = {hop.stops[1]: hop.number for hop in hops}
            if source in numbers and target not in numbers:
                hops.append(Route((source, target), label=hops[0].label, number=numbers[source] + 1))
        if route.is_refused and hops and hops[0].stops[0] == route.stops[0]:
            hops[-1] = evolve(hops[-1], is_refused=True)
            hops = []
    return requests


def skip_missing_stops(hops: Iterable[Route], drawn: Container[str]) -> list[Route]:
    """Return the numbered hops of a request for a picture that has only the `drawn` stops.

    A hop from a missing stop, such as a load balancer, starts where the request came from instead. The
    numbers of the remaining hops have no gaps.
    """
    came_from: dict[str, str] = {}
    numbers: dict[int, int] = {}
    kept = []
    for hop in hops:
        source = came_from.get(hop.stops[0], hop.stops[0])
        target = hop.stops[-1]
        if target not in drawn:
            came_from[target] = source
        elif source in drawn:
            number = numbers.setdefault(hop.number, len(numbers) + 1)
            kept.append(evolve(hop, stops=(source, *hop.stops[1:]), number=number))
    return kept


def main_routes(routes: Sequence[Route]) -> tuple[Route, ...]:
    """Return the routes to draw for several steps, with the senders marked that began them.

    A routine one is kept only if it starts on another route, as the replication of a write does.
    """
    reached = {stop for route in routes if not route.is_routine for stop in route.stops}
    paths = set[tuple[str, ...]]()
    for route in routes:
        if route.stops[0] in reached:
            reached.update(route.stops)
            paths.add(route.stops)
    receivers = {stop for path in paths for stop in path[1:]}
    return tuple(Route(path, "" if path[0] in receivers else path[0]) for path in sorted(paths))


@frozen
class Picture:
    """A state of a whole system.

    Args:
        rows: The hosts, from top to bottom.
        facts: Statements about the whole state.
        star: The meaning of `Part.stands_out`, for the legend.
        workload: The name for a part of that shape, for the legend.
        absent: The meaning of that shape, for the legend.
        zones: The columns in which the hosts are grouped, from left to right.
        client: The name of a sender of requests outside the hosts, which a `Route` also uses.
        routes: The requests that led to the state. They are ignored when pictures are compared.

    Example:
        >>> client, server = Host("client", below="cut"), Host("server", (Part("db"),), above="connected")
        >>> picture = Picture(((client,), (server,)), (Fact("the client gets no answer", is_alarming=True),))
    """

    rows: tuple[tuple[Host, ...], ...] = field(converter=_hashable_rows)
    facts: tuple[Fact, ...] = field(default=(), converter=_hashable)
    star: str = ""
    workload: str = ""
    absent: str = ""
    zones: tuple[Zone, ...] = field(default=(), converter=_hashable)
    client: str = ""
    routes: tuple[Route, ...] = field(default=(), converter=_hashable, eq=False)
