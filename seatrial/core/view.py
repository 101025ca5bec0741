"""`ClusterView`, the read-only form of a state that users' properties and scripts read."""

from collections.abc import Hashable, Mapping, Sequence
from typing import Any, Self

from seatrial.core.errors import unknown_name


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
        return "\n".join(f"{name}: {member}" for name, member in self.members().items())
