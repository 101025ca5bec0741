"""`check_history`: search the operations of each key in turns, within limits, and confirm a pass."""

from collections import Counter, deque
from collections.abc import Callable, Hashable, Sequence
from contextvars import copy_context
from itertools import accumulate
from math import inf
from time import monotonic
from typing import Any

from seatrial.core.errors import CheckFailed, ModelError, WrongUsage, unknown_name
from seatrial.core.linearizability import Prefix, Span, explore
from seatrial.histories.history import Record, RecordedHistory
from seatrial.histories.report import HistoryReport, brief, describe, explain
from seatrial.histories.specification import DETERMINISM, Specification
from seatrial.objects.state.scope import SCOPE, Scope
from seatrial.support.text import plural

VERDICTS = ("holds", "violated", "vacuous", "incomplete")


def check_history(
    history: RecordedHistory,
    specification: Callable[[], Any],
    *,
    key: Callable[..., Hashable] | None = None,
    expect: str = "holds",
    time_limit: float | None = 60,
    max_states: int | None = 500_000,
) -> HistoryReport:
    """Check that a history recorded from a real system is linearizable, and raise unless it is.

    Args:
        history: The recorded operations.
        specification: A class that models the whole system, as for `linearizable`.
        key: A function that takes the method name and the arguments of a call, and returns its key.
            Operations on different keys must not affect each other. They are searched separately, which is
            much faster.
        expect: The verdict that does not raise; see `HistoryReport`.
        time_limit: The most seconds for the search, or None. A running method is not interrupted.
        max_states: The most states to visit, over all keys, or None.

    Returns:
        The report, if it has the expected verdict.

    Raises:
        CheckFailed: If the verdict is another one. Its ``report`` is the `HistoryReport`.
        WrongUsage: If the history is malformed or does not fit the specification, or an argument is invalid.

    Example:
        >>> class Store:
        ...     values = {}
        ...     def put(self, key, value):
        ...         self.values[key] = value
        ...     def get(self, key):
        ...         return self.values.get(key)
        >>> history = RecordedHistory()
        >>> history.call("a", "put", "x", 1)
        >>> history.times_out("a")
        >>> history.call("b", "get", "x")
        >>> history.returns("b", 1)
        >>> check_history(history, Store, key=lambda method, key, *rest: key).verdict
        'holds'
    """
    __tracebackhide__ = True
    _check_arguments(history, specification, key)
    if expect not in VERDICTS:
        raise unknown_name("verdict", str(expect), VERDICTS)
    limits = _limit("time_limit", time_limit), _limit("max_states", max_states)
    try:
        report = copy_context().run(_decide, history.records(), specification, key, *limits)
    except ModelError as error:
        raise WrongUsage(str(error)) from None
    if report.verdict != expect:
        failure = CheckFailed(report if expect == "holds" else f"expected {expect}, but got {report}")
        failure.report = report
        raise failure
    return report


def _check_arguments(history: object, specification: object, key: object) -> None:
    if not isinstance(history, RecordedHistory):
        raise WrongUsage(
            f"check_history takes a RecordedHistory first, not {type(history).__name__}; "
            "add your events to one with call and returns"
        )
    if not callable(specification):
        raise WrongUsage(f"check_history takes a class, not an instance; pass {type(specification).__name__}")
    if key is not None and not callable(key):
        raise WrongUsage(f"invalid key: {key!r}; pass a function such as lambda method, key, *rest: key")


def _limit(name: str, value: object) -> float:
    """Validate the argument `name`, and return it as a positive number. None becomes infinity."""
    if value is None:
        return inf
    if isinstance(value, bool) or not isinstance(value, int | float) or not value > 0:
        raise WrongUsage(f"invalid {name}: {value!r}; use a positive number, or None for no limit")
    return value


class _Part:
    """The search for a linearization of the operations on one key."""

    def __init__(self, key: Hashable, records: Sequence[Record], specification: Specification) -> None:
        self.key, self.records = key, records
        self._specification = specification
        # The search starts from the end of this list, with the operation that returned first.
        self._ranked = sorted(records, key=lambda record: (record.end, record.start), reverse=True)
        self._operations = [record.operation for record in self._ranked]
        self._calls = [specification.number(operation) for operation in self._operations]
        self.search = (prefix for prefix, _ in explore(self._spans(), 0, self._apply, is_guided=True))
        self.furthest: Prefix | None = None

    def _apply(self, state: int, index: int) -> tuple[int, str | None]:
        return self._specification.apply(state, self._calls[index], self._operations[index])

    def _spans(self) -> list[Span]:
        """Return the time span of each operation.

        Identical calls that never returned are interchangeable. Each is linked to the previous one as its
        ``twin``, so that the search uses them in one order only.
        """
        spans, twins = [Span(record.start, record.end) for record in self._ranked], dict[int, int]()
        for index, call in reversed([*enumerate(self._calls)]):
            if spans[index].end == inf:
                spans[index], twins[call] = spans[index]._replace(twin=twins.get(call)), index
        return spans

    def order(self, prefix: Prefix) -> list[Record]:
        """Return the records of the operations in a partial linearization, in its order."""
        return [self._ranked[index] for index in prefix.order()]

    def violation(self, title: str, states: int) -> HistoryReport:
        """Return the report that no linearization exists, which explains the order that got furthest."""
        assert self.furthest is not None
        prefix = self.furthest
        stuck = self._ranked[max(prefix.candidates)]  # it returned first
        mismatch = self._specification.mismatch(prefix.state, stuck.operation)
        order = self.order(prefix)
        _confirm(self._specification, [order])
        lines = [title, *explain(stuck, mismatch, order, self.records)]
        for record, call in zip(self._ranked, self._calls, strict=True):
            if record.end == inf and (raised := self._specification.exceptions.get(call)):
                lines.append(f"In some orders, the specification of {describe(record)} {brief(raised)}.")
                break
        return HistoryReport("violated", "\n".join(lines), states, self.key, int(prefix.horizon))


def _partition(records: list[Record], key: Callable[..., Hashable] | None) -> dict[Hashable, list[Record]]:
    """Group operations by their key, leaving out those that failed. Without `key`, the only group is None."""
    parts: dict[Hashable, list[Record]] = {}
    for record in records:
        if record.outcome == "failed":
            continue
        try:
            name = None if key is None else key(record.operation.method, *record.operation.arguments)
            parts.setdefault(name, []).append(record)
        except Exception as error:
            raise WrongUsage(
                f"cannot find the key of {describe(record)}: {type(error).__name__}: {error}; "
                "key must take the method name and the arguments, and return a hashable value"
            ) from error
    return parts


def _decide(
    records: list[Record],
    create: Callable[[], Any],
    key: Callable[..., Hashable] | None,
    time_limit: float,
    max_states: float,
) -> HistoryReport:
    """Search for a linearization of the operations on each key, within the limits, and return the report."""
    deadline = monotonic() + time_limit
    SCOPE.set(Scope())
    specification = Specification(create, records)
    outcomes = Counter(record.outcome for record in records)
    counts = ", ".join(f"{count:,} {outcome}" for outcome, count in sorted(outcomes.items()))
    if not outcomes["returned"]:
        problem = f"no operation returned ({counts})" if records else "the history is empty"
        return HistoryReport("vacuous", f"VACUOUS: {problem}, so there is nothing to check.")
    # The keys take turns, so that a hard one does not hide a violation in another.
    parts = deque(_Part(name, part, specification) for name, part in _partition(records, key).items())
    keys, states, orders = len(parts), 0, []
    while parts:
        part = parts[0]
        prefix = next(part.search, None)
        if prefix is None:
            subject = (
                "the history is" if key is None else f"the operations on key {brief(repr(part.key))} are"
            )
            return part.violation(f"VIOLATED: {subject} not linearizable.", states)
        if states >= max_states or monotonic() > deadline:
            limit = f"max_states={max_states:,}" if states >= max_states else f"time_limit={time_limit:g}"
            return HistoryReport("incomplete", _incomplete(limit, parts, has_keys=key is not None), states)
        states += 1
        if not prefix.candidates:
            orders.append(parts.popleft().order(prefix))
            continue
        if part.furthest is None or prefix.horizon > part.furthest.horizon:
            part.furthest = prefix
        parts.rotate(-1)
    _confirm(specification, orders)
    subject = plural(len(records), "operation") + ("" if key is None else f" on {plural(keys, 'key')}")
    return HistoryReport("holds", f"HOLDS: the history of {subject} is linearizable ({counts}).", states)


def _incomplete(limit: str, parts: Sequence[_Part], *, has_keys: bool) -> str:
    remedy = "Raise the limit, or record fewer overlapping and timed-out operations"
    if not has_keys:
        return (
            f"INCOMPLETE: the search stopped at {limit}. {remedy}. If there are independent keys, pass key."
        )
    undecided = f"{plural(len(parts), 'key')} undecided, such as {brief(repr(parts[0].key))}"
    return f"INCOMPLETE: the search stopped at {limit}, with {undecided}. {remedy}."


def _confirm(specification: Specification, orders: list[list[Record]]) -> None:
    """Merge the linearizations of the keys into one order, and replay it on a new specification instance.

    Raises WrongUsage if a result differs from the history. For merging, an operation takes effect at the
    latest call so far in its key's order, which is before it returns.
    """
    timed = [
        pair
        for order in orders
        for pair in zip(accumulate((record.start for record in order), max), order, strict=True)
    ]
    failure = specification.replay(record for _, record in sorted(timed, key=lambda pair: pair[0]))
    if failure is None:
        return
    remedy = DETERMINISM
    if len(orders) > 1:
        remedy = (
            f"if operations on different keys affect each other in it, leave out key; otherwise, {remedy}"
        )
    raise WrongUsage(
        f"the search found an order, but when it is replayed, {describe(failure[0])} "
        f"{brief(failure[1])}; {remedy}"
    )
