"""Reduce a picture to what is new in it, so that a figure of many states is legible."""

from attrs import evolve

from seatrial.core.picture import Host, Part, Picture


def hosts_of(picture: Picture) -> list[Host]:
    """Return the hosts of all rows, from top to bottom."""
    return [host for row in picture.rows for host in row]


def essentials(picture: Picture, *, is_brief: bool = False) -> Picture:
    """Return a picture without the routine agents of each node, such as the kubelet.

    An agent stays if it is alarming, is down while its host is up, lies on a request's route, or is its
    host's only part. A worker also keeps the agents that a route can name. With `is_brief`, those are omitted
    too, and controllers are treated like agents.
    """
    stops = {stop for route in picture.routes for stop in route.stops}

    def matters(host: Host, part: Part) -> bool:
        omitted = {"agent", "controller"} if is_brief else {"agent"}
        if part.kind not in omitted or part.shape != "program" or part.is_alarming:
            return True
        is_worker = all(other.kind == "agent" for other in host.parts)
        is_needed = part.is_down != host.is_down or bool(stops & {*part.ids})
        return is_needed or len(host.parts) == 1 or (not is_brief and is_worker and bool(part.ids))

    def reduced(host: Host) -> Host:
        return evolve(host, parts=[part for part in host.parts if matters(host, part)])

    return evolve(picture, rows=tuple(tuple(map(reduced, row)) for row in picture.rows))


def only_changes(picture: Picture, previous: Picture) -> Picture:
    """Return a picture without the parts that `previous` already shows.

    A store without a quorum keeps its surviving members, so that the reader can count them.

    Workloads, failures and the components on a request's route always stay.
    """
    before = {host.name: host for host in hosts_of(previous)}
    stops = {stop for route in picture.routes for stop in (route.actor, *route.stops)}
    hosts = hosts_of(picture)
    if before.keys() != {host.name for host in hosts}:
        return picture
    lacks_quorum = any(fact.is_lost_quorum for fact in picture.facts)

    def matters(host: Host, part: Part) -> bool:
        if lacks_quorum and part.kind == "store" and not part.is_down:
            return True
        if part.shape != "program" or part.is_alarming or part.is_down != host.is_down or stops & {*part.ids}:
            return True
        return part not in before[host.name].parts and bool(part.notes or not host.is_down)

    def reduced(host: Host) -> Host:
        return evolve(host, parts=[part for part in host.parts if matters(host, part)])

    def is_quiet(host: Host) -> bool:
        is_needed = reduced(host).parts or host.is_down or host.log or stops & {*host.ids}
        return host == before[host.name] and not is_needed

    rows = [tuple(map(reduced, row)) for row in picture.rows]
    wires = {host.name: (host.above, host.below) for host in before.values()}
    if all(wires[host.name] == (host.above, host.below) and not host.is_cut_off for host in hosts):
        active = [row for row, full in zip(rows, picture.rows, strict=True) if not all(map(is_quiet, full))]
        rows = [tuple(evolve(host, above=None, below=None) for host in row) for row in active or rows]
    facts = picture.facts
    if {*previous.facts} <= {*facts}:  # or else the reader could not tell which one no longer holds
        facts = tuple(fact for fact in facts if fact.is_alarming or fact not in previous.facts)
    client = picture.client if picture.client in stops else ""
    return evolve(picture, rows=tuple(rows), facts=facts, client=client)
