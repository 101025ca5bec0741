"""Parameters: what a scenario can be given, a number, a set of names or the sizes of parts.

Each checks and shows its value.
"""

from collections.abc import Callable, Mapping, Sequence
from itertools import accumulate, pairwise
from shlex import quote
from typing import Any, TypeVar

from attrs import field, frozen

from seatrial.core.errors import WrongUsage

T = TypeVar("T")

Values = Mapping[str, Any]
"""The values of the parameters before this one, by name."""

MAX_SIZE = 10_000
"""The largest value of a built-in parameter that determines how many actions a model has."""

TAKEN = frozenset({
    "checkpoint", "cluster", "coverage", "deadlock", "deepen", "engine", "format", "help", "lang", "late",
    "max-depth", "max-memory", "max-states", "mutant", "never", "no-deepen", "no-fairness", "output",
    "property", "real", "real-version", "resume", "run", "runs", "seed", "set", "steps", "strategy",
    "symmetry", "time-limit", "weight", "workers",
})  # fmt: skip
"""The options of the commands that take a scenario: ``--set`` gives a parameter of such a name."""


@frozen
class Parameter:
    """An integer parameter of a scenario; `default` may depend on the parameters before it.

    `most` is None where there is no highest value. Where `none_is` has a sentence, the value may be
    None, said ``none``, and that is what it means.
    """

    name: str
    sentence: str
    default: int | Callable[[Values], int] | None
    least: int = 0
    most: int | None = None
    none_is: str | None = None
    enables: tuple[str, ...] = field(default=(), kw_only=True)
    """The witnesses, properties and kinds of action that need not occur if the user sets it to 0."""

    @property
    def metavar(self) -> str:
        """Return what stands for its value in a usage: ``N``, a number; of another word, it is a text."""
        return "N"

    @property
    def option(self) -> str:
        """Return the option that gives it: ``--NAME``, or ``--set NAME`` where that cannot be its option."""
        is_free = self.name not in TAKEN and self.name.replace("-", "_").isidentifier()
        return f"--{self.name}" if is_free else f"--set {self.name}"

    @property
    def range(self) -> str:
        """Return its range in words."""
        words = f"≥ {self.least}" if self.most is None else f"from {self.least} to {self.most}"
        return f"an integer {words}" + (f", or none ({self.none_is})" if self.none_is else "")

    @property
    def is_switch(self) -> bool:
        """Whether the parameter is a boolean, 0 or 1."""
        return (self.least, self.most, self.none_is) == (0, 1, None)

    def by_default(self, before: Values) -> Any:
        """Return its default, given the values of the parameters before it."""
        return self.default(before) if callable(self.default) else self.default

    def checked(self, value: object, before: Values) -> int | None:  # noqa: ARG002  # a set of names asks them
        """Return the value of what was given. Raises WrongUsage if it is out of range."""
        if value is None and self.none_is is not None:
            return None
        is_number = isinstance(value, int) and not isinstance(value, bool)
        if is_number and value >= self.least and (self.most is None or value <= self.most):  # type: ignore[operator]  # an int
            return value  # type: ignore[return-value]  # as above
        raise self.invalid(value, self.range)

    def invalid(self, value: object, expected: str) -> WrongUsage:
        """Return the error that a value is none of those expected."""
        said = "none" if value is None else quote(str(value))
        return WrongUsage(f"invalid {self.option}: {said} (expected {expected})")

    def shown(self, value: int | None, before: Values) -> int | str | None:  # noqa: ARG002  # as above
        """Return a value as a reader wants to see it."""
        return value

    def can_grow(self, value: int | None, before: Values) -> bool:  # noqa: ARG002  # as above
        """Return whether a larger value is possible. What is 0 or 1 says whether, and not how much."""
        return value is not None and not self.is_switch and (self.most is None or value < self.most)


@frozen
class NameSet(Parameter):
    """A set of names, ``--dead cp1,db2``: some of those that `names` returns for the parameters before it.

    In a trace it is a number: the sum of 2 to the power of the place of each name that is in the set.
    """

    names: Callable[[Values], tuple[str, ...]] = lambda _: ()

    @property
    def metavar(self) -> str:
        return "NAMES"

    @property
    def range(self) -> str:
        return "names with commas between, or none"

    def checked(self, value: object, before: Values) -> int:
        """Return the number of the set that was given, by its names or by that number."""
        names = self.names(before)
        expected = f"some of {', '.join(names)}, with commas between, each once; or none"
        if isinstance(value, str):
            meant = [] if value == "none" else [name.strip() for name in value.split(",")]
            if set(meant) <= set(names) and len(set(meant)) == len(meant):
                return sum(1 << names.index(name) for name in meant)
        elif isinstance(value, int) and not isinstance(value, bool) and 0 <= value < 1 << len(names):
            return value
        raise self.invalid(value, expected)

    def shown(self, value: int | None, before: Values) -> str:
        """Return the names in the set, with commas between, or ``none``."""
        chosen = (name for place, name in enumerate(self.names(before)) if (value or 0) >> place & 1)
        return ",".join(chosen) or "none"

    def can_grow(self, value: int | None, before: Values) -> bool:
        """Return whether some name is not in the set."""
        return (value or 0) < (1 << len(self.names(before))) - 1


@frozen
class Split(Parameter):
    """How a row of things is split, ``--split 3+2``: into the first three, and the last two.

    `whole` returns how many there are, for the parameters before it. In a trace it is a number: the sum of 2
    to the power of the place of each thing that ends a part, but the last one.
    """

    whole: Callable[[Values], int] = lambda _: 1

    @property
    def metavar(self) -> str:
        return "SIZES"

    @property
    def range(self) -> str:
        return "the sizes of its parts, with + between"

    def checked(self, value: object, before: Values) -> int:
        """Return the number of the sizes that were given, or that number itself."""
        whole = self.whole(before)
        if isinstance(value, str):
            sizes = [int(size) if size.isdecimal() else 0 for size in value.split("+")]
            if all(sizes) and sum(sizes) == whole:
                return sum(1 << end - 1 for end in accumulate(sizes[:-1]))
        elif isinstance(value, int) and not isinstance(value, bool) and 0 <= value < 1 << whole - 1:
            return value
        raise self.invalid(value, f"sizes with + between that add up to {whole}, as {whole - 1}+1")

    def shown(self, value: int | None, before: Values) -> str:
        """Return the sizes with + between."""
        return "+".join(str(len(part)) for part in parted(range(self.whole(before)), value or 0))

    def can_grow(self, value: int | None, before: Values) -> bool:  # noqa: ARG002  # as above
        """Return False: to split further is not to have more."""
        return False


def parted(things: Sequence[T], split: int) -> tuple[Sequence[T], ...]:
    """Return the parts of a row of things, split as the value of a `Split` says."""
    ends = [place + 1 for place in range(len(things) - 1) if split >> place & 1]
    return tuple(things[begin:end] for begin, end in pairwise((0, *ends, len(things))))
