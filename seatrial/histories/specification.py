"""Run a specification class as a function from a state and an operation to the next state."""

from collections.abc import Callable, Hashable, Iterable, Sequence
from copy import deepcopy
from typing import Any

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.linearizability import Operation
from seatrial.histories.history import Record
from seatrial.histories.states import States
from seatrial.objects.history import check_call, run_operation, with_own_defaults
from seatrial.objects.process import StepDisabled
from seatrial.objects.state.snapshot import PLAIN, Freezer
from seatrial.objects.state.survey import ModelSurvey

DETERMINISM = "make the specification deterministic, and keep all its state in the instance"

_CANNOT_RUN = object()


class Specification:
    """Runs the user's sequential specification as a state machine, and memoizes its transitions.

    States and calls are identified by numbers, and the initial state is 0. `create` returns a new instance of
    the user's class. The constructor raises WrongUsage if one of the `records` does not fit that class.
    """

    def __init__(self, create: Callable[[], Any], records: Sequence[Record]) -> None:
        self._create = create
        instance = self._instance()
        ModelSurvey([type(instance)]).register()  # sentinels keep their identity
        self._name = type(instance).__name__
        self._states = States(instance)
        self._calls: dict[Hashable, int] = {}
        self._results: dict[tuple[int, int], Any] = {}  # by state and call
        self._successors: dict[tuple[int, int], int] = {}
        self.exceptions: dict[int, str] = {}
        """For each call number that has raised an exception in some state, a description of the latest."""
        for record in records:
            check_call(instance, record.operation)

    def _instance(self) -> Any:
        try:
            return with_own_defaults(self._create())
        except Exception as error:
            raise WrongUsage(
                f"creating the specification raised {type(error).__name__}: {error}; "
                "pass a class or a function that works without arguments"
            ) from error

    def number(self, operation: Operation) -> int:
        """Return a number for the call, which is equal for the same method and arguments."""
        try:
            arguments = Freezer().freeze(operation.arguments)
        except ModelError:  # they need a snapshot only if the specification stores them
            arguments = operation.id
        return self._calls.setdefault((operation.method, arguments), len(self._calls))

    def apply(self, state: int, call: int, operation: Operation) -> tuple[int, str | None]:
        """Run an operation in a state. `call` is the operation's `number`.

        Return the next state and None if the specification allows the recorded result. Otherwise return the
        unchanged state and ``"differs"``; `mismatch` gives the details.
        """
        transition, instance = (state, call), None
        if transition not in self._results:
            instance = self._states.instance(state)
            self._results[transition] = self._run(instance, call, operation)
        result = self._results[transition]
        if result is _CANNOT_RUN or (operation.has_returned and result != operation.result):
            return state, "differs"
        if transition not in self._successors:
            if instance is None:
                self._run(instance := self._states.instance(state), call, operation)
            self._successors[transition] = self._states.number(instance)
        return self._successors[transition], None

    def _run(self, instance: Any, call: int, operation: Operation) -> Any:
        arguments = operation.arguments
        if not PLAIN.issuperset(map(type, arguments)):
            arguments = deepcopy(arguments)
        try:
            return getattr(instance, operation.method)(*arguments)
        except StepDisabled:
            pass
        except Exception as error:  # noqa: BLE001  # as when popping from an empty list
            self.exceptions[call] = f"raises {type(error).__name__}: {error}"
        return _CANNOT_RUN

    def mismatch(self, state: int, operation: Operation) -> str:
        """Return how an operation that `apply` rejected contradicts the history."""
        mismatch = run_operation(self._states.instance(state), operation)
        if mismatch is None:
            raise WrongUsage(f"{self._name}.{operation.method} gave two results in one state; {DETERMINISM}")
        return mismatch

    def replay(self, order: Iterable[Record]) -> tuple[Record, str] | None:
        """Run operations in order on one new instance, without memoization.

        Return the first that contradicts the history, with a description of the difference, or else None.
        """
        instance = self._instance()
        for record in order:
            if (mismatch := run_operation(instance, record.operation)) is not None:
                return record, mismatch
        return None
