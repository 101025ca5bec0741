"""Wrap a method that a check takes from an app, so that it runs with the variables of the app's host.

The check may call the method later, and may interleave the coroutines or generators of several hosts. The
variables are therefore swapped in for every step of a coroutine or generator, not only for the call.
"""

from collections.abc import AsyncGenerator, Awaitable, Callable, Generator
from contextlib import AsyncContextDecorator, ContextDecorator
from functools import partial
from types import AsyncGeneratorType, CoroutineType, FunctionType, GeneratorType, coroutine
from typing import Any

from attrs import evolve, frozen

_Note = Callable[[object], object]


@frozen(eq=False)
class HostMethod:
    """A proxy for a function that runs it with the variables of one host. It compares equal to the function.

    Attributes:
        function: The wrapped function or bound method.
        as_host: Calls a function with the variables of the host.
        note: Receives the arguments of a call, together with each result, yielded item or exception type.
    """

    function: Callable[..., object]
    as_host: Callable[[Callable[[], object]], object]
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
            case FunctionType():
                return evolve(self, function=result)
            case ContextDecorator() | AsyncContextDecorator() if type(result).__module__ == "contextlib":
                return _Manager(result, self)
        note(result)
        return result

    def __eq__(self, other: object) -> bool:
        return self.function == other

    def __hash__(self) -> int:
        return hash(self.function)

    def __getattr__(self, name: str) -> object:
        return getattr(self.function, name)

    def _step(self, step: Callable[[], object], note: _Note) -> object:
        try:
            return self.as_host(step)
        except Exception as error:
            note(type(error))
            raise

    @coroutine
    def _resume(self, steps: Any, note: _Note, note_item: _Note) -> Generator[object, object, object]:
        """Delegate to `steps` like ``yield from``, but swap in the host's variables for each step."""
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
                self.as_host(steps.close)
                raise
            except BaseException as error:  # noqa: BLE001  # also a cancellation
                step = partial(steps.throw, error)

    async def _wait(self, awaitable: Awaitable[object], note: _Note) -> object:
        return await self._resume(awaitable.__await__(), note, lambda _future: None)

    async def _iterate(
        self, items: AsyncGenerator[object, object], note: _Note
    ) -> AsyncGenerator[object, object]:
        step = items.asend(None)
        while True:
            try:
                item = await self._wait(step, note)
            except StopAsyncIteration:
                return
            try:
                step = items.asend((yield item))
            except BaseException as error:  # noqa: BLE001  # also from aclose
                step = items.athrow(error)


@frozen
class _Manager:
    """Wraps a ``contextlib`` context manager, so that it is entered and left with the host's variables."""

    manager: Any
    method: HostMethod

    def __call__(self, function: object) -> object:
        return self.manager(function)

    def __enter__(self) -> object:
        return evolve(self.method, function=self.manager.__enter__)()

    def __exit__(self, *error: object) -> Any:
        return evolve(self.method, function=self.manager.__exit__)(*error)

    def __aenter__(self) -> object:
        return evolve(self.method, function=self.manager.__aenter__)()

    def __aexit__(self, *error: object) -> object:
        return evolve(self.method, function=self.manager.__aexit__)(*error)
