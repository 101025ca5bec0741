"""Record the calls and returns of clients, and check that they are linearizable."""

from collections import deque
from collections.abc import Callable, Hashable
from copy import deepcopy
from functools import update_wrapper
from types import FunctionType
from typing import Any

from seatrial.core.errors import ModelError, WrongUsage, suggest_name
from seatrial.core.linearizability import Operation, OperationId, explain_nonlinearizable
from seatrial.objects.declarations.fields import class_attribute, user_bases
from seatrial.objects.declarations.marks import accepts_arguments
from seatrial.objects.process import Shared, StepDisabled
from seatrial.objects.reason import Reason
from seatrial.objects.runtime.attempt import current
from seatrial.objects.runtime.sets import UnorderedDict, members
from seatrial.objects.state.snapshot import Freezer, Thawer


class History(Shared):
    """The operations of clients, for `linearizable`. Pass one to `System`, and give clients a field for it.

    It keeps only which operations ended before which others began, so it adds as few states as possible.

    Example:
        >>> from seatrial import Process, initially
        >>> class Client(Process):
        ...     history: History
        ...     server: "Server"
        ...     @initially
        ...     def read(self):
        ...         self.history.call(self, "read")
        ...         self.server.get(self)
        ...     def got(self, value):
        ...         self.history.returns(self, value)
    """

    def __init__(self) -> None:
        self.calls: dict[Hashable, list[tuple[Any, ...]]] = UnorderedDict()
        self.results: dict[Hashable, dict[int, Any]] = UnorderedDict()
        # Traces do not show these: the operations that have returned, now and at each call.
        self.returned_: frozenset[OperationId] = frozenset()
        self.earlier_: dict[Hashable, list[frozenset[OperationId]]] = UnorderedDict()

    def call(self, client: Hashable, method: str, /, *arguments: Any) -> None:
        """Record that a client calls a method of the specification.

        If its previous operation has not returned, that one stays pending: it may take effect at any later
        time, or never. So record a call once, not for each retry.

        Args:
            client: The process, or any hashable value that identifies a client.
            method: The name of the method.
            *arguments: Its arguments, which are copied.
        """
        if type(method) is not str:
            raise ModelError(
                f'History.call takes a client and a method name, not {method!r}; write call(self, "read")'
            )
        self.calls.setdefault(client, []).append((method, *deepcopy([*arguments])))
        self.earlier_.setdefault(client, []).append(self.returned_)

    def returns(self, client: Hashable, result: Any = None, /) -> None:
        """Record that a client's latest operation returns.

        It cannot tell which call a reply answers, so the client must ignore late and duplicate replies.

        Args:
            client: As passed to `call`.
            result: What the client observed, which is copied. The specification must return an equal value.

        Raises:
            RuntimeError: If the client has no operation in progress. That is a violation of ``no-failure``.
        """
        index = len(self.calls.get(client, ())) - 1
        if index < 0 or (client, index) in self.returned_:
            remedy = "pass the client first" if index < 0 else "ignore a late or duplicate reply"
            raise RuntimeError(f"{client} has no operation in progress; {remedy}")
        [self.results.setdefault(client, {})[index]] = deepcopy([result])
        self.returned_ |= {(client, index)}


def operations_of(history: History) -> list[Operation]:
    """Return the operations of a history, by client and then in order."""
    operations = []
    for client in members(history.calls):
        results = history.results.get(client, {})
        for index, (method, *arguments) in enumerate(history.calls[client]):
            earlier = history.earlier_[client][index]
            operations.append(
                Operation(
                    (client, index), method, (*arguments,), earlier, index in results, results.get(index)
                )
            )
    return operations


class _Check:
    """The property function that `linearizable` returns. Testing its truth in a property is an error."""

    def __init__(self, check: Callable[[History], bool | str]) -> None:
        update_wrapper(self, check)
        self._check = check

    def __call__(self, history: History) -> bool | str:
        return self._check(history)

    def __bool__(self) -> bool:
        if current.attempt is None or current.attempt.is_setup:
            return True
        raise ModelError(
            "linearizable(…) is used as a condition; call it on a history: linearizable(…)(history)"
        )


def linearizable(specification: Callable[[], Any]) -> Callable[[History], bool | str]:
    """Make the invariant that each `History` is linearizable.

    That is so if its operations can be put in an order in which the specification returns the same results,
    and in which an operation that returned before another was called comes first. Pending operations may be
    left out. The verdict is vacuous if no operation ever returns.

    Args:
        specification: A plain, deterministic class with a method for each operation, or a function that
            returns a new instance. A method that raises an exception or fails a `require` cannot run then.
            As in a process, a list, set or dict in the class body is copied for the instance.

    Returns:
        A function to pass to `Scenario.always`, or to call on a history in another property. It returns True,
        or the reason as a string that is false in ``all()``, ``and`` and ``assert``.

    Raises:
        WrongUsage: If the specification is not callable.

    Example:
        >>> from seatrial import System, scenario
        >>> class Register:
        ...     value = None
        ...     def write(self, value):
        ...         self.value = value
        ...     def read(self):
        ...         return self.value
        >>> model = scenario(lambda: System(history=History()))
        >>> _ = model.always(linearizable(Register))
    """
    given: object = specification
    if not callable(given):
        raise WrongUsage(f"linearizable takes a class, not an instance; pass {type(given).__name__}")

    def check(history: History) -> bool | str:
        """Operations appear to take effect one at a time, each between its call and its return."""
        reason = _explain(operations_of(history), with_own_defaults(specification()))
        return True if reason is None else Reason(reason)

    def operation_returns(history: History) -> bool:
        """An operation returns."""
        return bool(history.returned_)

    check.__name__ = "linearizable"
    vars(check)["witness_"] = operation_returns  # read by `Scenario.always`
    return _Check(check)


def with_own_defaults(instance: Any) -> Any:
    """Give an instance its own copies of the lists, sets and dicts in its class body, and return it."""
    own = getattr(instance, "__dict__", {})
    for base in user_bases(type(instance)):
        for name in vars(base).keys() - own.keys():
            value = class_attribute(type(instance), name)
            if isinstance(value, list | set | dict | deque) and not name.startswith("__"):
                own[name] = deepcopy(value)
    return instance


def check_call(instance: Any, operation: Operation) -> None:
    """Raise ModelError if a specification has no method that accepts an operation's arguments."""
    name, client = type(instance).__name__, operation.id[0]
    method = getattr(instance, operation.method, None)
    if not callable(method):
        methods = [member for member in dir(instance) if not member.startswith("_")]
        raise ModelError(
            f"{name} has no method {operation.method}, which {client} calls "
            f"({suggest_name(operation.method, methods)}); add it, or correct the call"
        )
    function = class_attribute(type(instance), operation.method)
    if isinstance(function, FunctionType) and not accepts_arguments(function, len(operation.arguments)):
        raise ModelError(
            f"{name}.{operation.method} cannot take the arguments of {operation}, which {client} calls; "
            "correct one of them"
        )


def _explain(operations: list[Operation], initial: Any) -> str | None:
    """Return why the operations are not linearizable, or None if they are.

    `initial` is an instance of the sequential specification, in its initial state.
    """
    for operation in operations:
        check_call(initial, operation)
    processes: dict[str, Any] = {}

    def apply(snapshot: Any, operation: Operation) -> tuple[Any, str | None]:
        instance = Thawer(processes.__getitem__).thaw(snapshot)
        mismatch = run_operation(instance, operation)
        return (_freeze(instance, processes) if mismatch is None else snapshot), mismatch

    reason = explain_nonlinearizable(operations, _freeze(initial, processes), apply)
    return reason and str.__str__(reason)


def _freeze(instance: Any, processes: dict[str, Any]) -> Any:
    """Return the snapshot of a specification object. Processes that it refers to are added to `processes`."""
    freezer = Freezer(keeps_order=True)
    snapshot = freezer.freeze(instance, type(instance).__name__)
    processes.update(freezer.processes)
    return snapshot


def run_operation(instance: Any, operation: Operation) -> str | None:
    """Apply an operation to an instance of the specification.

    Return None if the outcome agrees with the history, and otherwise text such as ``"returns 2"``.
    """
    try:
        result = getattr(instance, operation.method)(*deepcopy([*operation.arguments]))
    except StepDisabled:
        return "cannot run"
    except Exception as error:  # noqa: BLE001  # as when popping from an empty list
        return f"raises {type(error).__name__}: {error}"
    return f"returns {result!r}" if operation.has_returned and result != operation.result else None
