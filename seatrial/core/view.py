"""`ClusterView`, the read-only form of a state that users' properties and scripts read."""

from abc import ABC
from collections.abc import Hashable, Mapping, Sequence
from typing import Any, ClassVar, Self, TypeVar

from seatrial.core.errors import WrongUsage, unknown_name

T = TypeVar("T")


class ClusterView:
    """A state of a scenario. This default has the local state of each process: ``view["clock"]``.

    A `Description` names a subclass in `cluster_view`. That overrides `of` and `members`, and `project` if it
    shows only part of a local state.

    Example:
        >>> ClusterView.of(("clock",), (3,))["clock"]
        3
    """

    __slots__ = ("_members",)

    _members: Mapping[str, Any]

    @staticmethod
    def project(local: Any) -> Hashable:
        """Return the part of a local state that the view shows. A property runs again only if one changes."""
        return local  # type: ignore[no-any-return]

    @classmethod
    def of(cls, processes: Sequence[str], parts: Sequence[Any]) -> Self | None:
        """Return the view of each process's projection, or None if the system has no state yet."""
        view = cls()
        view._members = dict(zip(processes, parts, strict=True))
        return view

    def members(self) -> Mapping[str, Any]:
        """Return what ``view[name]`` gives, by name."""
        return self._members

    def __getitem__(self, name: str) -> Any:
        members = self.members()
        if name not in members:
            raise unknown_name("member", str(name), members, owner="the cluster")
        return members[name]

    def __contains__(self, name: object) -> bool:
        return name in self.members()

    __iter__ = None  # or Python would iterate with view[0], view[1], …

    def __repr__(self) -> str:
        return "\n".join(f"{name}: {item}" for name, item in self.members().items())


class Label(str):
    """A string with few possible `values`. Comparing it with another string is an error, and not just false.

    Otherwise, a misspelt value would make a property hold in every state.
    """

    __slots__ = ()

    noun: ClassVar[str]
    values: ClassVar[Sequence[str]]

    def __eq__(self, other: object) -> bool:
        if type(other) is str and other not in self.values:
            raise unknown_name(self.noun, other, self.values, owner="the model")
        return str.__eq__(self, other)

    def __ne__(self, other: object) -> bool:
        return not self == other

    __hash__ = str.__hash__


class Member(ABC):  # `as_member` registers the subclasses
    """The view of something with a `name`. Verbs accept it instead of that name."""

    name: str


def as_member(cls: type[T]) -> type[T]:
    """Make a class a `Member`, and make it an error to compare one with a string, which is never equal."""
    equals = cls.__eq__

    def compare(self: Any, other: object) -> bool:
        if isinstance(other, str):
            raise WrongUsage(f"{self!r} is compared with {other!r}, but is not a string; compare its .name")
        return equals(self, other)

    cls.__eq__ = compare  # type: ignore[method-assign]  # attrs has generated it
    return Member.register(cls)
