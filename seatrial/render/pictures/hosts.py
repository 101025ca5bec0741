"""Draw a `Picture`: rows of hosts, the wires between them, and what changed since an earlier picture."""

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache

from attrs import evolve, frozen

from seatrial.core.picture import Fact, Host, Part, Picture, Wire, wire_target
from seatrial.core.scenario import Box, Figure
from seatrial.render.language import localize
from seatrial.render.pictures.blocks import (
    NORMAL,
    SMALL,
    Block,
    beside,
    circle,
    cross,
    flow,
    line,
    overlay,
    rectangle,
    stack,
    text,
)
from seatrial.render.pictures.detail import hosts_of
from seatrial.render.pictures.measure import text_width
from seatrial.render.pictures.routes import arrow, with_routes
from seatrial.render.pictures.states import LogGrid, draw_box, labelled
from seatrial.render.pictures.zones import PADDING, Column, ZoneGrid
from seatrial.support.text import Identifier, clauses, say

MIN_WIDTH, NARROW_HOST_WIDTH, MIN_HOST_WIDTH, MAX_HOST_WIDTH = 289, 89.6, 139.5, 220
"""Limits on the widths of a picture and of a host, so that pictures of different states look alike."""

LANDSCAPE_STRETCH = 2.05
"""A picture that is this much wider has room for two columns of parts in each host."""

GAP, INSET, HEADER = 10, 5, 22
WIRE = 14
"""The length of the wire from a host to the line that joins its row."""

HOP_LENGTH = 46
"""The length of a straight arrow, with room for its number."""

STAR = "★"


def picture_width(picture: Picture, *, is_narrow: bool = False) -> float:
    """Return the width that a picture needs. If it `is_narrow`, a host has room only for its longest word."""
    widths = [max(map(_narrowest, row)) if is_narrow else MIN_HOST_WIDTH for row in picture.rows]
    rows = (len(row) * (width + GAP) - GAP for row, width in zip(picture.rows, widths, strict=True))
    return max(MIN_WIDTH, *rows, ZoneGrid(picture, max(widths, default=0), GAP).width)


def _narrowest(host: Host) -> float:
    widths = [NARROW_HOST_WIDTH, text_width(host.name, NORMAL, is_bold=True) + 2 * INSET]
    widths += (text_width(word, SMALL, is_bold=True) + 2 * INSET for word in host.note.split())
    for part in host.parts:
        is_program = part.shape == "program"
        margins = 2 * INSET + (4 if is_program else 14) + (8 if part.stands_out else 0)
        words = " ".join((part.name, *part.notes)).split()
        widths += (
            text_width(word, SMALL, is_bold=part.is_alarming or not is_program) + margins for word in words
        )
    return min(max(widths), MIN_HOST_WIDTH)


def landscape_width(picture: Picture) -> float:
    """Return the width at which a picture of few, tall hosts fills a wide screen, or 0 for any other."""
    is_tall = any(_count_programs(host) > 4 for host in hosts_of(picture))
    width = picture_width(picture)
    return width * LANDSCAPE_STRETCH if is_tall and width < 4 * MIN_HOST_WIDTH else 0


def draw_pictures(pictures: Sequence[Picture], previous: Picture | None, language: str) -> list[Block]:
    """Draw a sequence of pictures with equal row heights, marking what changed in each.

    The first is compared with `previous`, and every other with the one before it.
    """
    width = max(map(picture_width, pictures))
    return draw_changes(zip(pictures, [previous, *pictures], strict=False), language, width)


def draw_changes(
    changes: Iterable[tuple[Picture, Picture | None]], language: str, width: float
) -> list[Block]:
    """Draw each (picture, previous) pair as one block that marks the changes since `previous`.

    If all pictures have the same number of rows, corresponding rows get the same height.
    """
    painters = [_Painter(picture, before, width, language) for picture, before in changes]
    heights = [painter.heights() for painter in painters]
    if len({len(row) for row in heights}) == 1:
        heights = [list(map(max, zip(*heights, strict=True)))] * len(painters)
    return [painter.draw(rows) for painter, rows in zip(painters, heights, strict=True)]


def picture_legend(
    pictures: Sequence[Picture], language: str, *, marks_changes: bool = True
) -> Iterator[tuple[Block, str]]:
    """Yield a sample and the meaning of each symbol in the pictures that is not labelled in place."""
    hosts = [host for picture in pictures for host in hosts_of(picture)]
    parts, first = [part for host in hosts for part in host.parts], pictures[0]
    shapes = {part.shape for part in parts}
    routes = [route for picture in pictures for route in picture.routes]
    entries = (
        (any(len(route.stops) > 1 for route in routes), arrow([(0, 4), (26, 4)]), say("request")),
        (any(route.actor for route in routes), rectangle(26, 14, "actor"), say("acting component")),
        (any(part.stands_out for part in parts), text(STAR, 20, SMALL), first.star),
        (any(host.log for host in hosts), draw_box(Box("", is_final=True)), say("committed entry")),
        ("workload" in shapes, rectangle(26, 14, "part workload", rx=7), first.workload),
        ("absent" in shapes, rectangle(26, 14, "part absent", rx=7), first.absent),
        (
            any("unused" in {host.above, host.below} for host in hosts),
            line(0, 1, 26, 1, "idle"),
            say("unused link"),
        ),
        (any(host.is_cut_off for host in hosts), cross(10, 10, "cross"), say("cut link")),
        (
            marks_changes and len({*pictures}) > 1,
            _marked(rectangle(26, 14, "part fresh")).at(0, 2),
            say("just changed"),
        ),
    )
    return ((sample, localize(meaning, language)) for is_used, sample, meaning in entries if is_used)


@frozen
class _Painter:
    picture: Picture
    previous: Picture | None
    width: float
    language: str

    def heights(self) -> list[float]:
        """Return the minimum height of each row of hosts."""
        return [max(self._host(host, self._width(row)).height for host in row) for row in self.picture.rows]

    def draw(self, heights: Sequence[float]) -> Block:
        rows, blocks = self.picture.rows, list[Block]()
        for index, (row, height) in enumerate(zip(rows, heights, strict=True)):
            following = rows[index + 1] if index + 1 < len(rows) else ()
            blocks += (self._row(row, height).named(f"row {index}"), self._wires(row, following))
        body = self._in_zones(stack(blocks)) if self.picture.zones else stack(blocks)
        if self.picture.client and self.picture.client not in body.areas:
            body = stack((self._client().named("row -1").at(INSET, 0), body), GAP)
        body = with_routes(body, self.picture.routes)
        facts = stack(map(self._fact, self.picture.facts), 2)
        return overlay(stack((body, self._logs(), facts), GAP), Block(self.width)).grouped("picture")

    def _client(self) -> Block:
        name = self._text(self.picture.client, self.width, SMALL, "bold").at(GAP, 1)
        return overlay(rectangle(name.width + INSET, 20, "part", rx=4), name).named(self.picture.client)

    def _beside_client(self, row: Sequence[Host], hosts: Block) -> Block | None:
        """Return a row's `hosts` with the client's box on their left, if the first hop ends in that row.

        Returns None otherwise, or if there is no room.
        """
        ids = [name for host in row for name in host.ids]
        if not any(route.number == 1 and route.stops[-1] in ids for route in self.picture.routes):
            return None
        pair = beside((self._client(), hosts), HOP_LENGTH, centred=True)
        return pair if pair.width <= self.width else None

    def _logs(self) -> Block:
        hosts = hosts_of(self.picture)
        if not any(host.log for host in hosts):
            return Block()
        figures = {host.name: Figure("", boxes=tuple(Box(*entry) for entry in host.log)) for host in hosts}
        grid = LogGrid.of(figures.values(), self.language)
        return labelled([("", grid.indices()), *((name, grid.row(log)) for name, log in figures.items())])

    def _row(self, row: Sequence[Host], height: float) -> Block:
        width = self._width(row)
        if row[0].zone:
            return overlay(
                *(self._host(host, width, height).at(x - width / 2, 0) for x, host in self._centres(row))
            )
        hosts = beside((self._host(host, width, height) for host in row), GAP)
        hosts = self._beside_client(row, hosts) or hosts
        hosts = hosts.at((self.width - hosts.width) / 2, 0)
        if not self.picture.zones:
            return hosts
        # The row belongs to no zone, so it interrupts their columns.
        gap = rectangle(self.width + 2, hosts.height + 2 * PADDING, "paper").at(-1, -PADDING)
        return evolve(hosts, width=self.width, elements=(*gap.elements, *hosts.elements))

    @property
    def _grid(self) -> ZoneGrid:
        """The columns of the zones, stretched to the width of the picture."""
        narrowest = ZoneGrid(self.picture, MIN_HOST_WIDTH, GAP)
        return evolve(narrowest, host_width=MIN_HOST_WIDTH + (self.width - narrowest.width) / narrowest.slots)

    def _in_zones(self, hosts: Block) -> Block:
        """Draw a column with a heading behind the hosts of each zone."""
        columns = list(self._grid.columns())
        top = max(self._heading(column).height for column in columns)
        body = hosts.at(0, top + PADDING)
        frames = (
            rectangle(column.width, body.height + PADDING, "zone").at(column.left, 0) for column in columns
        )
        return overlay(*frames, *(self._heading(column, top).at(column.left, 0) for column in columns), body)

    def _heading(self, column: Column, height: float = 0) -> Block:
        """Draw the heading of a zone's column. It is white on black if the zone is down."""
        zone = column.zone
        kind = "bold inverse" if zone.is_down else "bold"
        name = self._text(say("zone {}", Identifier(zone.name)), column.width - 2 * PADDING, SMALL, kind)
        box = rectangle(
            column.width, max(height, name.height + PADDING), "banner" if zone.is_down else "zone"
        )
        return overlay(box, name.at(PADDING, 2)).grouped("heading", target=zone.target)

    def _width(self, row: Sequence[Host]) -> float:
        if row[0].zone:
            return self._grid.host_width
        whole = self._before(row[0])  # this picture may omit programs
        has_columns = _count_programs(whole) > 2
        is_wide = len(row) == 1 and (not (row[0].parts or whole.parts) or has_columns)
        widest = self.width if is_wide or self.width == landscape_width(self.picture) else MAX_HOST_WIDTH
        return min(widest, (self.width + GAP) / len(row) - GAP)

    def _text(self, message: str, width: float, size: float = SMALL, kind: str = "") -> Block:
        return text(localize(message, self.language), width, size, kind)

    def _before(self, host: Host) -> Host:
        """Return a host as it was in the previous picture, or itself if there is none."""
        rows = self.previous.rows if self.previous else ()
        return next((old for row in rows for old in row if old.name == host.name), host)

    def _host(self, host: Host, width: float, height: float = 0) -> Block:
        old = self._before(host)
        texts = [host.name, host.note, *(part.name for part in _gone(old, host))]
        texts += [message for part in host.parts for message in (part.name, *part.notes)]
        wording = tuple(localize(message, self.language) for message in texts)
        return _cached_host(host, old, (width, height), self.language, wording)

    def draw_host(self, host: Host, old: Host, width: float, height: float) -> Block:
        inner = width - 2 * INSET
        is_changed = (old.is_down, old.is_cut_off, old.note) != (host.is_down, host.is_cut_off, host.note)
        if not (host.parts or old.parts or host.is_down or host.zone):
            return self._label(host, width, is_changed=is_changed)
        header = self._header(host, width)
        note = self._text(host.note, inner, SMALL, "bad bold") if host.note else Block()
        column = inner / 2 - GAP if width > MAX_HOST_WIDTH else inner
        parts = flow(self._parts(host, old, column), inner, 2 * GAP, 3, centred=False)
        body = stack((note, parts), 3).at(INSET, header.height + 3)
        height = max(height, body.height + INSET)
        kind = "host dead" if host.is_down else "host apart" if host.is_cut_off else "host"
        box = overlay(rectangle(width, height, kind, rx=6), header, body)
        return (_marked(box) if is_changed else box).grouped("machine", target=host.target)

    def _label(self, host: Host, width: float, *, is_changed: bool) -> Block:
        """Draw a host without parts on one line."""
        name = self._text(host.name, width - 2 * GAP, SMALL, "bold")
        content = beside((name, self._text(host.note, width - name.width - 3 * GAP)), GAP).at(GAP, 2)
        kind = "host fresh" if is_changed else "host"
        box = overlay(rectangle(content.width + GAP, content.height + 3, kind, rx=6), content).named(
            *host.ids
        )
        return (_marked(box) if is_changed else box).grouped("machine", target=host.target)

    def _header(self, host: Host, width: float) -> Block:
        """Write the name and the status. A host that is down has them in white on black."""
        status = say("DOWN") if host.is_down else say("CUT OFF") if host.is_cut_off else ""
        kind = "bold inverse" if host.is_down else "bold"
        name = self._text(host.name, width - 2 * INSET, NORMAL, kind).at(INSET, 1)
        word = self._text(status, width, SMALL, kind if host.is_down else "bold bad")
        top = 3 if name.width + word.width + INSET < width else HEADER - 3
        label = overlay(name, word.at(width - word.width - INSET, top), Block(0, HEADER))
        if not host.is_down:
            return label
        left = width - word.width - INSET - 15
        mark = cross(9, 9, "crossed").at(left, 7) if name.width < left else Block()
        return overlay(rectangle(width, label.height, "banner", rx=6), mark, label)

    def _parts(self, host: Host, old: Host, width: float) -> Iterator[Block]:
        """Yield a box for each program and workload of a host, and for each workload that has just left it.

        When the host itself fails or recovers, its programs are not marked as changed.
        """
        is_comparable = old.is_down == host.is_down
        for part in host.parts:
            is_changed = part not in old.parts and (is_comparable or part.shape != "program")
            yield self._part(part, width, is_changed=is_changed)
        for part in _gone(old, host):
            gone = evolve(part, notes=(say("gone"),), shape="absent", is_down=True, is_alarming=False)
            yield self._part(gone, width, is_changed=True)

    def _part(self, part: Part, width: float, *, is_changed: bool) -> Block:
        is_program = part.shape == "program"
        margin = 4 if is_program else 7
        inner = width - 2 * margin
        kind = "" if is_program else "bold"
        room = width - margin if is_program else inner
        name = self._text(part.name, room, SMALL, f"{kind} struck" if part.is_down else kind)
        if part.stands_out:
            star = text(STAR, 20, SMALL)
            name = overlay(name, star.at(inner - text_width(STAR, SMALL) + 6, 0))
        notes = [self._text(note, room, SMALL, "bad bold" if part.is_alarming else "") for note in part.notes]
        if notes and name.width + GAP + notes[0].width <= inner and not part.stands_out:
            name = beside((name, notes.pop(0)), GAP)
        content = stack((name, *notes)).at(margin, 0 if is_program else 1)
        style = f"part {part.kind if is_program else part.shape}"
        if part.is_down and is_program:
            style += " halted"
        if is_changed:
            style += " fresh"
        border = rectangle(width, content.height + 2, style, rx=4 if is_program else 9)
        box = Block(width, border.height, (*border.elements, *content.elements)).named(*part.ids)
        return (_marked(box) if is_changed else box).grouped("component")

    def _wires(self, upper: Sequence[Host], lower: Sequence[Host]) -> Block:
        """Draw the wires from the hosts of two adjacent rows to a horizontal line between them.

        `lower` is empty below the last row.
        """
        down = [(x, host.below) for x, host in self._centres(upper) if host.below]
        up = [(x, host.above) for x, host in self._centres(lower) if host.above]
        ends = [x for x, _ in (*down, *up)]
        if not ends:
            return Block(0, GAP if lower else 0)
        used = [x for x, wire in (*down, *up) if wire != "unused"]
        return overlay(
            line(min(ends), WIRE, max(ends), WIRE, "idle") if len(used) < len(ends) else Block(),
            line(min(used), WIRE, max(used), WIRE, "wire") if used else Block(),
            *(_wire(x, wire) for x, wire in down),
            *(_wire(x, wire).at(0, WIRE) for x, wire in up),
            *(
                _handle(x, wire_target(host.target, "below"))
                for x, host in self._centres(upper)
                if host.target and host.below
            ),
            *(
                _handle(x, wire_target(host.target, "above")).at(0, WIRE)
                for x, host in self._centres(lower)
                if host.target and host.above
            ),
            Block(0, 2 * WIRE if lower else WIRE),
        )

    def _centres(self, row: Sequence[Host]) -> Iterator[tuple[float, Host]]:
        if row and row[0].zone:
            yield from self._grid.centres(row)
            return
        for index, host in enumerate(row):
            yield self.width / 2 + (index - (len(row) - 1) / 2) * (self._width(row) + GAP), host

    def _fact(self, fact: Fact) -> Block:
        is_changed = self.previous is not None and fact not in self.previous.facts
        content = self._text(fact.text, self.width - 2 * GAP, SMALL, "bad bold" if fact.is_alarming else "")
        kind = "part fresh" if is_changed else "alarm" if fact.is_alarming else ""
        border = (
            rectangle(self.width, content.height + 3, kind, rx=4) if kind else Block(0, content.height + 3)
        )
        box = overlay(border, content.at(GAP, 1))
        return (_marked(box) if is_changed else box).grouped("fact")


@lru_cache(maxsize=512)
def _cached_host(
    host: Host, old: Host, size: tuple[float, float], language: str, _wording: tuple[str, ...]
) -> Block:
    """Draw a host's box, with a cache.

    `_wording` is only part of the key, because texts that are equal in English may have different
    translations.
    """
    return _Painter(Picture(()), None, 0, language).draw_host(host, old, *size)


def _count_programs(host: Host) -> int:
    return sum(part.shape == "program" for part in host.parts)


def _wire(x: float, wire: Wire) -> Block:
    if wire == "cut":
        return cross(11, 11, "cross").at(x - 5.5, (WIRE - 11) / 2).grouped("severed")
    return line(x, 0, x, WIRE, "wire" if wire == "connected" else "idle")


def _handle(x: float, target: str) -> Block:
    """Draw an invisible rectangle that makes a wire clickable."""
    area = rectangle(3 * WIRE, WIRE, "", fill="none", pointer_events="all", rx=4)
    return area.grouped("handle", target=target).at(x - area.width / 2, 0)


def _marked(block: Block) -> Block:
    """Put the dot that marks a change on the top left corner, without changing the size."""
    return evolve(block, elements=(*block.elements, *circle(0, 1, 4.5, "mark").elements))


def changes_between(previous: Picture, picture: Picture) -> Iterator[tuple[str, str]]:
    """Yield the name of each host that has changed, and the change in words."""
    before = {host.name: host for host in hosts_of(previous)}
    for host in hosts_of(picture):
        old = before.get(host.name, host)
        if old.is_down != host.is_down:
            yield host.name, say("down") if host.is_down else say("up")
            continue
        if old.is_cut_off != host.is_cut_off:
            yield host.name, say("cut off") if host.is_cut_off else say("reconnected")
        if host.note and host.note != old.note:
            yield host.name, host.note
        for part in host.parts:
            if part not in old.parts:
                status = say("down") if part.is_down else picture.star if part.stands_out else None
                yield host.name, say("{}: {}", part.name, clauses(status, *part.notes) or say("up"))
        for part in _gone(old, host):
            yield host.name, say("{}: {}", part.name, say("gone"))


def _gone(old: Host, host: Host) -> list[Part]:
    """Return the workloads that have left a host."""
    names = {part.name for part in host.parts}
    return [part for part in old.parts if part.name not in names and part.shape != "program"]
