"""Tell a global table of the client's requests from a store that hosts share.

A check may hand its own connection to a method of ``host.app``. One side then enters a request in the table,
and the other answers it. That needs no sharing among hosts.
"""

from asyncio import Future
from typing import Any

from attrs import frozen

from seatrial.aio.checking.checks import is_on_client
from seatrial.aio.checking.tolerance import IN_CHECK
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.world import World
from seatrial.aio.plan import CLIENT
from seatrial.aio.restoring.cells import attributes
from seatrial.aio.sharing.duplicator import CALLED_HOST, Duplicator

Table = dict[object, object]


@frozen
class _Loan:
    """An entry of one program's table that is also in another's, while the latter runs."""

    key: object
    lender: Table
    borrower: Table

    def end(self) -> None:
        """Remove the entry from the borrower if it is still open, or from the lender if it was taken."""
        if self.key not in self.borrower:
            self.lender.pop(self.key, None)
        elif _is_request(self.borrower[self.key]):
            del self.borrower[self.key]


class RequestRelay(Duplicator):
    """Lets the client and each host see each other's open requests. No host sees those of another host.

    Attributes:
        loans: Collects the keys of the requests that were shown to another program.
    """

    def __init__(self, *arguments: Any, loans: set[object]) -> None:
        super().__init__(*arguments)
        self.loans = loans

    def start(self, world: World[HostLoop]) -> None:
        self._tables: dict[HostLoop, list[Table]] = {}
        self._open_loans: list[_Loan] = []
        super().start(world)

    def _new_copies(self) -> dict[int, Any]:
        copies = super()._new_copies()
        owners = [copies.get(id(cell.owner)) for cell in self._originals if cell.path in self._paths]
        self._newest_tables = [owner for owner in owners if isinstance(owner, dict)]
        return copies

    def _switch(self, loop: HostLoop | None) -> None:
        if loop is not None and is_on_client() and IN_CHECK.get() and loop.world.running == CLIENT:
            loop = CALLED_HOST.get() or current.loop  # the check's own code is always the client's
        if loop is self._owner:
            return
        self._is_busy = True
        while self._open_loans:
            self._open_loans.pop().end()
        super()._switch(loop)
        if loop is not None:
            self._tables.setdefault(loop, self._newest_tables)
            self._is_busy = True
            self._lend_to(loop)
            self._is_busy = False

    def _lend_to(self, loop: HostLoop) -> None:
        if loop.world.running != CLIENT:
            return
        for other, tables in self._tables.items():
            if other is loop or CLIENT not in (loop.machine.name, other.machine.name):
                continue
            for lender, borrower in zip(tables, self._tables[loop], strict=True):
                for key, value in lender.items():
                    if _is_request(value) and not _is_request(borrower.get(key)):
                        borrower[key] = value
                        self._open_loans.append(_Loan(key, lender, borrower))
                        self.loans.add(key)


def _is_request(value: object) -> bool:
    """Return whether a value is or holds a future without an answer. One with an answer is data."""
    parts = value if isinstance(value, tuple | list) else attributes(value).values()
    futures = [item for item in (value, *parts) if isinstance(item, Future)]
    return any(future.cancelled() or not future.done() for future in futures)
