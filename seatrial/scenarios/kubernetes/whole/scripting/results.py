"""The results of a story's requests. Comparing one with a value that it never has is an error."""

from collections.abc import Iterable
from collections.abc import Set as AbstractSet
from typing import Any, Self

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.view import Items, Label
from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import Thing
from seatrial.model.kubernetes.api.requests import Listing


class _Result(Label):
    def __bool__(self) -> bool:
        raise WrongUsage(
            f"the result {str(self)!r} is used as a condition; compare it with {self.values[0]!r}"
        )

    __slots__ = ("__dict__",)


class WriteResult(_Result):
    """The result of a write, with the `name` of its object. After a timeout, the object may still appear."""

    __slots__ = ()
    noun = "result of a write"
    values = ("acknowledged", "refused", "timeout", "unreachable")

    name: str


class ReadResult(_Result):
    """The result of a read, such as ``"ok"``. A successful one also has the `objects` that it returned."""

    __slots__ = ()
    noun = "result of a read"
    values = ("ok", "refused", "timeout", "unreachable")

    _objects: tuple[str, ...] | None = None

    @classmethod
    def of(cls, listing: Listing) -> Self:
        result = cls("ok")
        result._objects = Items(thing.name for thing in values_in(listing.items, Thing))
        return result

    @property
    def objects(self) -> tuple[str, ...]:
        """The names of the objects that the read returned. Raises WrongUsage if the read failed."""
        if self._objects is None:
            raise WrongUsage(f"the read has no objects, because its result is {str(self)!r}")
        return self._objects

    def __contains__(self, name: object) -> bool:
        return name in self.objects


POSSIBLE_RESULTS = {
    "write": WriteResult.values,
    "read": ("ok", "timeout", "unreachable"),
    "cached-read": ReadResult.values,
    "readyz": ReadResult.values,
}


class _Outcomes(frozenset[str]):
    """The set of results that a kind of `request` can have in the current state.

    Comparing it with a result that such a request never has raises WrongUsage, which exposes typos.
    """

    request: str

    def _checked(self, results: Iterable[object]) -> set[str]:
        if isinstance(results, str):
            raise WrongUsage(f"{self!r} is compared with {results!r}, but is a set; use in")
        names = set(map(str, results))
        for name in sorted(names.difference(POSSIBLE_RESULTS[self.request])):
            raise unknown_name("result", name, POSSIBLE_RESULTS[self.request], owner=f"a {self.request}")
        return names

    def __contains__(self, result: object) -> bool:
        return self.issuperset(self._checked([result]))

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Iterable) and super().__eq__(self._checked(other))

    def __ne__(self, other: object) -> bool:
        return not self == other

    __hash__ = frozenset.__hash__

    def isdisjoint(self, other: Iterable[Any]) -> bool:
        return super().isdisjoint(self._checked(other))

    def __and__(self, other: AbstractSet[object]) -> frozenset[str]:
        return self.intersection(other)

    def intersection(self, *others: Iterable[object]) -> frozenset[str]:
        return super().intersection(*map(self._checked, others))

    def __ge__(self, other: AbstractSet[object]) -> bool:
        return self.issuperset(self._checked(other))

    def __repr__(self) -> str:
        return f"{{{', '.join(map(repr, sorted(self)))}}}"


def outcomes_of(request: str, results: Iterable[str]) -> frozenset[str]:
    """Return `results` as a set that refuses comparison with values that a `request` can never return."""
    outcomes = _Outcomes(results)
    outcomes.request = request
    return outcomes
