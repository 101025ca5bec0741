"""The calls of real clients and their outcomes, in the order in which they happened."""

from collections.abc import Hashable
from copy import deepcopy
from math import inf
from threading import Lock
from typing import Any, Literal, NamedTuple

from seatrial.core.errors import WrongUsage
from seatrial.core.linearizability import Operation

Outcome = Literal["pending", "returned", "failed", "timed out"]


class Record(NamedTuple):
    """An operation, with the numbers of the events that began and ended it. Events count from 1."""

    operation: Operation
    start: int
    end: float = inf
    """Infinite unless the operation returned."""
    outcome: Outcome = "pending"


class RecordedHistory:
    """The operations of a real system's clients, for `check_history`.

    Add the events in the order in which they happened: from a log, or from several threads as they run.
    Record a call before the request is sent, and its outcome after the reply has arrived. A call that has no
    outcome is pending, and is treated like one that timed out.

    Example:
        >>> history = RecordedHistory()
        >>> history.call("a", "write", 1)
        >>> history.call("b", "read")
        >>> history.times_out("a")
        >>> history.returns("b", 1)
    """

    def __init__(self) -> None:
        self._records: list[Record] = []
        self._in_progress: dict[Hashable, int] = {}
        self._events = 0
        self._error: str | None = None
        self._lock = Lock()

    def call(self, client: Hashable, method: str, /, *arguments: Any) -> None:
        """Record that a client calls a method of the specification.

        Args:
            client: Any hashable value. A client has one operation at a time; if yours have several, pass the
                id of the request.
            method: The name of the method.
            *arguments: Its arguments, which are copied.

        Raises:
            WrongUsage: If the client has an operation in progress.
        """
        with self._lock:
            if not isinstance(method, str):
                raise self._refuse(f'{method!r} is not a method name; write call(client, "read")')
            if self._is_busy(client):
                record = self._records[self._in_progress[client]]
                raise self._refuse(
                    f"client {client!r} calls {method} while its {record.operation.method} of event "
                    f"{record.start} is in progress; first record returns, fails or times_out"
                )
            index = len(self._records)
            operation = Operation(
                (client, index), method, self._copy(arguments), frozenset(), has_returned=False, result=None
            )
            self._events += 1
            self._in_progress[client] = index
            self._records.append(Record(operation, self._events))

    def returns(self, client: Hashable, result: Any = None, /) -> None:
        """Record that a client's operation returns. That includes a refusal that depends on the state.

        Args:
            client: As passed to `call`.
            result: What the client observed, which is copied. The specification must return an equal value.

        Raises:
            WrongUsage: If the client has no operation in progress.
        """
        self._finish(client, "returned", result)

    def fails(self, client: Hashable, /) -> None:
        """Record that a client's operation certainly had no effect. If in doubt, use `times_out`.

        Raises:
            WrongUsage: If the client has no operation in progress.
        """
        self._finish(client, "failed")

    def times_out(self, client: Hashable, /) -> None:
        """Record that a client stops waiting. Its operation may take effect once, even later, or never.

        Raises:
            WrongUsage: If the client has no operation in progress.
        """
        self._finish(client, "timed out")

    def records(self) -> list[Record]:
        """Return the operations, in the order of their calls. Raises WrongUsage if an event was refused."""
        with self._lock:
            if self._error is not None:
                raise WrongUsage(f"the history is malformed: {self._error}")
            return list(self._records)

    def _finish(self, client: Hashable, outcome: Outcome, result: Any = None) -> None:
        with self._lock:
            if not self._is_busy(client):
                raise self._refuse(
                    f"client {client!r} has no operation in progress; "
                    "record its call first, and leave out late and duplicate replies"
                )
            result = self._copy(result)
            self._events += 1
            index = self._in_progress.pop(client)
            record = self._records[index]._replace(outcome=outcome)
            if outcome == "returned":
                operation = record.operation._replace(has_returned=True, result=result)
                record = record._replace(operation=operation, end=self._events)
            self._records[index] = record

    def _is_busy(self, client: Hashable) -> bool:
        try:
            return client in self._in_progress
        except TypeError:
            raise self._refuse(f"client {client!r} is not hashable; use a string or a number") from None

    def _copy(self, value: Any) -> Any:
        try:
            return deepcopy(value)
        except Exception as error:
            raise self._refuse(f"a value cannot be copied ({error}); record plain data") from error

    def _refuse(self, problem: str) -> WrongUsage:
        """Return the error for an invalid event. The first is also stored, for `records` to raise.

        An exception that is raised in a client's thread is easily lost.
        """
        message = f"event {self._events + 1}: {problem}"
        self._error = self._error or message
        return WrongUsage(message)
