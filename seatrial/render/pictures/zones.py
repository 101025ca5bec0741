"""Arrange the hosts of a `Picture` in one column per zone."""

from collections.abc import Iterator, Sequence

from attrs import frozen

from seatrial.core.picture import Host, Picture, Zone

PADDING = 6
"""The space between the frame of a zone and its hosts."""


@frozen
class Column:
    """The horizontal extent of a zone."""

    zone: Zone
    left: float
    width: float


@frozen
class ZoneGrid:
    """The horizontal layout of a picture with one column per zone, for hosts of equal width."""

    picture: Picture
    host_width: float
    gap: float

    @property
    def slots(self) -> int:
        """The number of hosts that fit side by side."""
        return sum(map(self._slots_in, self.picture.zones))

    @property
    def width(self) -> float:
        return max((column.left + column.width for column in self.columns()), default=0)

    def columns(self) -> Iterator[Column]:
        left = 0.0
        for zone in self.picture.zones:
            width = self._span(self._slots_in(zone)) + 2 * PADDING
            yield Column(zone, left, width)
            left += width + self.gap

    def centres(self, row: Sequence[Host]) -> Iterator[tuple[float, Host]]:
        """Yield (x of the centre, host) for the hosts of a row, from left to right."""
        for column in self.columns():
            hosts = [host for host in row if host.zone == column.zone.name]
            left = column.left + (column.width - self._span(len(hosts))) / 2
            for index, host in enumerate(hosts):
                yield left + index * (self.host_width + self.gap) + self.host_width / 2, host

    def _slots_in(self, zone: Zone) -> int:
        return max(1, *(sum(host.zone == zone.name for host in row) for row in self.picture.rows))

    def _span(self, hosts: int) -> float:
        return hosts * (self.host_width + self.gap) - self.gap
