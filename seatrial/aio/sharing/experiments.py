"""Variations of `Duplicator` that show why a run fails when each host has its own variables.

Each class changes one aspect of the experiment. Comparing its result with that of a plain `Duplicator` shows
whether that aspect causes the failure.
"""

from collections import Counter
from typing import Any

from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.plan import CLIENT
from seatrial.aio.restoring.cells import Cell, Copies
from seatrial.aio.sharing.duplicator import CALLED_HOST, Duplicator


class RecordDuplicator(Duplicator):
    """Shows the client the variables of the first host that runs.

    The client's own copy of a record would stay empty, and a loop over an empty record checks nothing.
    """

    _first: HostLoop | None = None

    def _switch(self, loop: HostLoop | None) -> None:
        if loop is not None and loop.machine.name == CLIENT:
            super()._switch(self._first or loop)
        else:
            self._first = self._first or loop
            super()._switch(loop)


class DuplicatorControl(Duplicator):
    """Lets all programs share one set of copies, to show whether copying alone makes a run fail.

    That happens if the program also reaches an original object in a way that copying does not redirect, for
    example by its id.
    """

    _first: HostLoop | None = None

    def _switch(self, loop: HostLoop | None) -> None:
        self._first = self._first or loop
        super()._switch(None if loop is None else self._first)


class WithoutCopies(Duplicator):
    """Only swaps the content of the variables, for a program that fails if they are copied."""

    def _new_copies(self) -> Copies:
        return {}


class SteadyClient(Duplicator):
    """Keeps the client's variables in place for a check's own code, even after the check has read an app."""

    def _switch(self, loop: HostLoop | None) -> None:
        is_client = loop is not None and loop.world.running == CLIENT
        super()._switch(current.loop if is_client and CALLED_HOST.get() is None else loop)


class SharingHosts(SteadyClient):
    """Separates only the client from the hosts, to show whether that alone makes a run fail.

    All hosts share one set of copies. Such a run fails, for example, if a check passes its own connection to
    a host's method, and both use a global table of requests.
    """

    _first: HostLoop | None = None

    def _switch(self, loop: HostLoop | None) -> None:
        if loop is None or loop.machine.name == CLIENT:
            super()._switch(loop)
        else:
            self._first = self._first or loop
            super()._switch(self._first)


class EqualCopies(Duplicator):
    """Makes the copies of an object compare equal, to show whether a check only depends on its identity.

    For example, a check may assert that all hosts have chosen the same one of several global peer objects.
    This applies to the user's classes that compare by identity. A class must have several copied instances,
    unless `instances` is given.
    """

    def _select(self, cells: list[Cell]) -> None:
        self._original_ids: dict[int, int] = {}
        self._all_copies: list[object] = []  # so that no other object gets their ids
        super()._select(cells)
        owners = self._copied

        def original_of(value: object) -> object:
            return owners[self._original_ids[id(value)]] if id(value) in self._original_ids else value

        for cls, count in Counter[Any](map(type, owners.values())).items():
            is_plain = cls.__eq__ is object.__eq__ and cls.__hash__ is object.__hash__
            is_choice = count > 1 or self._instances is not None  # each state may have its own class
            if is_choice and is_plain and id(cls) in self._of_user:
                self._cleanup.set(cls, "__eq__", lambda a, b: original_of(a) is original_of(b))
                self._cleanup.set(cls, "__hash__", lambda value: object.__hash__(original_of(value)))

    def _new_copies(self) -> Copies:
        copies = super()._new_copies()
        self._all_copies += copies.values()
        self._original_ids |= {id(value): key for key, value in copies.items() if key in self._copied}
        return copies
