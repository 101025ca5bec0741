"""Declare, validate and display the parameters of a scenario."""

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from itertools import accumulate, pairwise
from math import ceil
from shlex import quote
from typing import Any, TypeVar, cast

from attrs import field, frozen

from seatrial.core.errors import WrongUsage
from seatrial.core.lists import read_words
from seatrial.core.renamed import refuse_former_names
from seatrial.support.quantities import parse_seconds

T = TypeVar("T")

ParameterValue = int | str | None
"""The value of a parameter. Only that of a `TextParameter` is stored as text."""

Values = Mapping[str, Any]
"""The values of the parameters before this one, by name."""

MAX_SIZE = 10_000
"""The largest value of a built-in parameter that determines how many actions a model has."""

RESERVED_NAMES = frozenset({
    "add-property", "start-from",
    "checkpoint", "cluster", "coverage", "deadlock", "deepen", "engine", "format", "help", "lang",
    "max-depth", "max-memory", "max-states", "method", "mutant", "never", "no-deepen", "no-fairness",
    "output", "property", "real", "real-version", "recovery-steps", "resume", "run", "runs", "seed", "set",
    "steps", "strategy", "symmetry", "time-limit", "weight", "workers",
})  # fmt: skip
"""Command-line options. A parameter with one of these names is passed with ``--set``."""


@frozen
class Parameter:
    """An integer parameter of a scenario, which also becomes a command-line option.

    The methods take `before`, the values of the preceding parameters by name.

    Args:
        name: The name, with hyphens between words.
        description: The help text.
        default: A value, or a function of the preceding parameters.
        minimum: The smallest valid value.
        maximum: The largest valid value, if any.
        none_means: The meaning of None (``none`` on the command line). Without it, None is invalid.
        enables: Properties and action kinds that need not occur if the user sets the parameter to 0.
        label: The name for options, keywords and text reports, if it differs from `name`. Trace ids and JSON
            depend on `name`, so this is how to rename a parameter. `name` remains accepted.
        wide: For a bound that only keeps an exhaustive search small, a larger value that `Fuzz` and
            ``simulate`` also try, unless the user sets the parameter. It may be None for no limit, or a
            function of all values. A value up to the default has no effect.
        is_fault: Whether the parameter allows a fault. Summaries of random runs list those that are 0.
        count: Puts a value into words, such as "3 servers". If some parameters of a scenario have this, a
            report without ``--verbose`` leaves out the others while they have their defaults.

    Example:
        >>> quorum = Parameter("quorum", "votes needed", lambda before: before["servers"] // 2 + 1)
        >>> quorum.option, quorum.default_value({"servers": 5})
        ('--quorum', 3)
    """

    name: str
    description: str
    default: int | Callable[[Values], int] | None
    minimum: int = 0
    maximum: int | None = None
    none_means: str | None = None
    enables: tuple[str, ...] = field(default=(), kw_only=True)
    label: str | None = field(default=None, kw_only=True)
    wide: int | Callable[[Values], int | None] | None = field(default=0, kw_only=True)
    is_fault: bool = field(default=False, kw_only=True)
    count: Callable[[int], str] | None = field(default=None, kw_only=True, eq=False, repr=False)

    def __init_subclass__(cls) -> None:
        refuse_former_names(cls)

    @property
    def metavar(self) -> str:
        """The placeholder in help texts. Values are parsed as integers only if it is ``N``."""
        return "N"

    @property
    def shown_name(self) -> str:
        """The name that users type and read: the `label`, or else the `name`."""
        return self.label or self.name

    @property
    def option(self) -> str:
        """The command-line option: ``--NAME``, or ``--set NAME`` if that is reserved or invalid."""
        name = self.shown_name
        is_free = name not in RESERVED_NAMES and name.replace("-", "_").isidentifier()
        return f"--{name}" if is_free else f"--set {name}"

    @property
    def range(self) -> str:
        """A description of the valid values."""
        limits = f"≥ {self.minimum}" if self.maximum is None else f"from {self.minimum} to {self.maximum}"
        return f"an integer {limits}" + (f", or none ({self.none_means})" if self.none_means else "")

    @property
    def is_switch(self) -> bool:
        """Whether the parameter is a boolean, 0 or 1."""
        return (self.minimum, self.maximum, self.none_means) == (0, 1, None)

    def default_value(self, before: Values) -> Any:
        """Return the default value."""
        return self.default(before) if callable(self.default) else self.default

    def validate(self, value: object, before: Values) -> ParameterValue:  # noqa: ARG002  # for subclasses
        """Return `value` as it is stored in traces. Raises WrongUsage if it is out of range."""
        if value is None and self.none_means is not None:
            return None
        is_number = isinstance(value, int) and not isinstance(value, bool)
        if is_number and value >= self.minimum and (self.maximum is None or value <= self.maximum):  # type: ignore[operator]  # an int
            return value  # type: ignore[return-value]
        raise self.invalid(value, self.range)

    def implied_values(self, value: object) -> Mapping[str, int]:  # noqa: ARG002  # for subclasses
        """Return the values that a given `value` implies for other parameters, unless those are given too."""
        return {}

    def invalid(self, value: object, expected: str) -> WrongUsage:
        """Return the error for an invalid `value`. `expected` describes the valid ones."""
        text = "none" if value is None else quote(str(value))
        return WrongUsage(f"invalid {self.option}: {text}; use {expected}")

    def display_value(self, value: Any, before: Values) -> ParameterValue:  # noqa: ARG002  # for subclasses
        """Return a stored `value` in the form that users type."""
        return cast("ParameterValue", value)

    def brief_value(self, value: Any, before: Values) -> ParameterValue:
        """Like `display_value`, but for a command or a report, which may name the user's files instead."""
        return self.display_value(value, before)

    def can_grow(self, value: Any, before: Values) -> bool:  # noqa: ARG002  # for subclasses
        """Return whether `value` can be increased. A boolean cannot."""
        return value is not None and not self.is_switch and (self.maximum is None or value < self.maximum)


@frozen
class Restriction(Parameter):
    """A parameter whose larger values rule runs out, so that no report suggests raising it."""

    def can_grow(self, value: Any, before: Values) -> bool:  # noqa: ARG002  # for subclasses
        """Return False: a larger value does not make the model larger."""
        return False


@frozen
class OptionalParameter(Parameter):
    """A parameter that `Scenario.complete` leaves out while it has its default.

    Trace ids and checkpoints depend on all values, so this is how a released scenario gains a parameter.
    `Scenario.with_defaults` puts the value back.

    Attributes:
        stored_default: The value that stored data means if it omits the parameter, or None while that is
            also the `default` of a new run. To change a released default, move the old one here.
    """

    stored_default: int | Callable[[Values], int] | None = field(default=None, kw_only=True)

    def omitted_value(self, before: Values) -> Any:
        """Return the value that stored data means if it omits the parameter."""
        if self.stored_default is None:
            return self.default_value(before)
        return self.stored_default(before) if callable(self.stored_default) else self.stored_default


@frozen
class RoomParameter(OptionalParameter):
    """A capacity that ``check --events`` may raise to check its goals, unless the user has set it.

    If the user sets it to its default, the case and its traces list it as `fixed`.
    """


@frozen
class TextParameter(OptionalParameter):
    """A parameter whose value is stored as text. What a user gives for it may be the path of a file."""

    def validate_stored(self, text: str) -> str:
        """Return a stored value, without reading any file. Raises WrongUsage if it is invalid."""
        raise NotImplementedError

    def can_grow(self, value: Any, before: Values) -> bool:  # noqa: ARG002  # for subclasses
        """Return False: texts are not ordered by size."""
        return False


@frozen
class EventsParameter(OptionalParameter):
    """A duration that only the report of ``check --events`` reads. The model does not depend on it."""

    @property
    def metavar(self) -> str:
        return "SECONDS"

    def validate(self, value: object, before: Values) -> ParameterValue:
        if isinstance(value, str):
            try:
                value = ceil(parse_seconds(value))
            except ValueError:
                raise self.invalid(value, "a duration, such as 90 or 5m") from None
        return super().validate(value, before)


def is_lower(bound: int | str | None, other: int | str | None) -> bool:
    """Return whether `bound` is an integer below `other`, where None means no limit."""
    return isinstance(bound, int) and (other is None or (isinstance(other, int) and bound < other))


def without_events_parameters(parameters: Iterable[Parameter], values: Values) -> dict[str, Any]:
    """Return the values of all but the instances of `EventsParameter`."""
    omitted = {parameter.name for parameter in parameters if isinstance(parameter, EventsParameter)}
    return {name: value for name, value in values.items() if name not in omitted}


def refuse_without_events(parameters: Iterable[Parameter], given: Collection[str]) -> None:
    """Raise WrongUsage if an `EventsParameter` is given to something that would ignore it."""
    for parameter in parameters:
        if isinstance(parameter, EventsParameter) and parameter.name in given:
            raise WrongUsage(f"{parameter.option} only affects check --events; use that, or remove it")


@frozen
class NameSet(Parameter):
    """A subset of the names that `names` returns, such as ``--dead cp1,db2``. Stored as a bit mask."""

    names: Callable[[Values], tuple[str, ...]] = lambda _: ()

    @property
    def metavar(self) -> str:
        return "NAMES"

    @property
    def range(self) -> str:
        return "comma-separated names, or none"

    def validate(self, value: object, before: Values) -> int:
        """Return the bit mask for comma-separated names, or validate a bit mask."""
        names = self.names(before)
        expected = f"a comma-separated subset of {', '.join(names)}, or none"
        if isinstance(value, str):
            chosen = [] if value == "none" else read_words(value)
            if set(chosen) <= set(names) and len(set(chosen)) == len(chosen):
                return sum(1 << names.index(name) for name in chosen)
        elif isinstance(value, int) and not isinstance(value, bool) and 0 <= value < 1 << len(names):
            return value
        raise self.invalid(value, expected)

    def display_value(self, value: Any, before: Values) -> str:
        chosen = (name for index, name in enumerate(self.names(before)) if (value or 0) >> index & 1)
        return ",".join(chosen) or "none"

    def can_grow(self, value: Any, before: Values) -> bool:
        """Return whether some name is not in the set."""
        return (value or 0) < (1 << len(self.names(before))) - 1


@frozen
class Split(Parameter):
    """The sizes of the groups into which `total` items are divided, such as ``--split 3+2``.

    Stored as a bit mask, in which bit i is set if a new group starts after item i.
    """

    total: Callable[[Values], int] = lambda _: 1

    @property
    def metavar(self) -> str:
        return "SIZES"

    @property
    def range(self) -> str:
        return "group sizes joined by +"

    def validate(self, value: object, before: Values) -> int:
        """Return the bit mask for sizes joined by ``+``, or validate a bit mask."""
        total = self.total(before)
        if isinstance(value, str):
            words = read_words(re.sub(r"\s*[+\uff0b]\s*", ",", value))
            sizes = [int(size) if size.isdecimal() else 0 for size in words]
            if all(sizes) and sum(sizes) == total:
                return sum(1 << end - 1 for end in accumulate(sizes[:-1]))
        elif isinstance(value, int) and not isinstance(value, bool) and 0 <= value < 1 << total - 1:
            return value
        raise self.invalid(value, f"sizes joined by + that add up to {total}, such as {total - 1}+1")

    def display_value(self, value: Any, before: Values) -> str:
        return "+".join(str(len(part)) for part in split_groups(range(self.total(before)), value or 0))

    def can_grow(self, value: Any, before: Values) -> bool:  # noqa: ARG002  # for subclasses
        """Return False: splits are not ordered by size."""
        return False


def split_groups(items: Sequence[T], split: int) -> tuple[Sequence[T], ...]:
    """Divide items into groups according to the value of a `Split`."""
    ends = [index + 1 for index in range(len(items) - 1) if split >> index & 1]
    return tuple(items[begin:end] for begin, end in pairwise((0, *ends, len(items))))
