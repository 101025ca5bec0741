"""Count the client's requests that get no answer, to tell a global table of requests from a store."""

from asyncio import Future, current_task

from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.world import World
from seatrial.aio.restoring.cells import attributes
from seatrial.aio.sharing.duplicator import Duplicator, DuplicatorControl, is_on_client


class RequestCounter(Duplicator):
    """Notes each future of the client in a separated dict, with the task that has put it there."""

    def start(self, world: World[HostLoop]) -> None:
        self._requests: dict[int, tuple[Future[object], Future[object] | None]] = {}
        super().start(world)

    def stop(self, world: World[HostLoop]) -> None:
        assert self._readings is not None
        self._readings.unanswered = sum(_is_unanswered(*request) for request in self._requests.values())
        super().stop(world)

    def _switch(self, loop: HostLoop | None) -> None:
        self._is_busy = True
        for table in self._duplicates.values() if is_on_client() else ():
            for value in dict.values(table) if isinstance(table, dict) else ():
                for future in _own_futures(value):
                    self._requests.setdefault(id(future), (future, current_task(current.loop)))
        super()._switch(loop)


class RequestControl(RequestCounter, DuplicatorControl):
    """Counts the requests that get no answer even if the dict is shared."""


def _own_futures(value: object) -> list[Future[object]]:
    """Return the futures of the running loop among a value and its parts."""
    parts = value if type(value) is tuple else attributes(value).values()
    return [item for item in (value, *parts) if isinstance(item, Future) and item.get_loop() is current.loop]


def _is_unanswered(future: Future[object], asker: Future[object] | None) -> bool:
    if future.done():
        return future.cancelled() or future.exception() is not None
    return asker is None or not asker.done()
