"""Run a method that a check has taken from an app with the variables of that app's host.

The check may call it later, and may interleave the coroutines or generators of several hosts.
"""

from collections.abc import AsyncIterator, Awaitable, Callable, Generator
from functools import partial
from types import AsyncGeneratorType, CoroutineType, GeneratorType, coroutine
from typing import Any

from attrs import frozen

_Note = Callable[[object], object]


@frozen(eq=False)
class HostMethod:
    """Stands for a function, and is equal to it.

    Attributes:
        enter: Installs the variables of the host.
        note: Is called with the arguments, and with each result, yielded item or type of exception.
    """

    function: Callable[..., object]
    enter: Callable[[], None]
    note: Callable[[object, object], object]

    def __call__(self, /, *args: object, **kwargs: object) -> object:
        note = partial(self.note, (args, kwargs))
        result = self._step(partial(self.function, *args, **kwargs), note)
        match result:
            case CoroutineType():
                return self._wait(result, note)
            case GeneratorType():
                return self._resume(result, note, note)
            case AsyncGeneratorType():
                return self._iterate(result, note)
        note(result)
        return result

    def __eq__(self, other: object) -> bool:
        return self.function == other

    def __hash__(self) -> int:
        return hash(self.function)

    def __getattr__(self, name: str) -> object:
        return getattr(self.function, name)

    def _step(self, step: Callable[[], object], note: _Note) -> object:
        self.enter()
        try:
            return step()
        except Exception as error:
            note(type(error))
            raise

    @coroutine
    def _resume(self, steps: Any, note: _Note, note_item: _Note) -> Generator[object, object, object]:
        """Do as ``yield from`` does, but install the host's variables before each step."""
        step = partial(steps.send, None)
        count = 0
        while True:
            try:
                item = self._step(step, note)
            except StopIteration as end:
                note(end.value)
                note_item(("items", count))
                return end.value
            note_item(item)
            count += 1
            try:
                step = partial(steps.send, (yield item))
            except GeneratorExit:  # the run may have ended
                steps.close()
                raise
            except BaseException as error:  # noqa: BLE001  # also a cancellation
                step = partial(steps.throw, error)

    async def _wait(self, awaitable: Awaitable[object], note: _Note) -> object:
        return await self._resume(awaitable.__await__(), note, lambda _future: None)

    async def _iterate(self, items: AsyncIterator[object], note: _Note) -> AsyncIterator[object]:
        while True:
            try:
                yield await self._wait(anext(items), note)
            except StopAsyncIteration:
                return
