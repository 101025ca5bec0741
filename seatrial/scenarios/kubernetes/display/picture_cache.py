"""Share one picture among states that differ only in the memory of controllers and Raft servers."""

from collections.abc import Hashable
from functools import lru_cache

from attrs import field, frozen

from seatrial.core.picture import Picture
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.raft.state import Server
from seatrial.scenarios.kubernetes.display.explanation import Locals, project
from seatrial.scenarios.kubernetes.display.picture import ClusterPicture


@frozen
class _Key:
    kind: type[ClusterPicture]
    visible: tuple[Hashable, ...]
    states: Locals = field(eq=False)


def cached_picture(kind: type[ClusterPicture], states: Locals) -> Picture:
    """Return ``kind(states).picture()``, cached by the parts of the state that a picture can show.

    The key has only the projections of controllers and Raft servers, so `kind` must read those through the
    view.
    """
    visible = (project(item) if isinstance(item, Component | Server) else item for item in states)
    return _picture(_Key(kind, tuple(visible), states))


@lru_cache(maxsize=1024)
def _picture(key: _Key) -> Picture:
    return key.kind(key.states).picture()
