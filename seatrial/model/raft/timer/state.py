"""The state that the election timer adds to Raft."""

from attrs import field, frozen

from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.model.raft.state import Server


@frozen(slots=False)  # `CombinedServer` can have only one base that adds slots
class TimerServer(Server):
    """A server that records whether its last step was a message that reset its election timer."""

    has_reset_timer: bool = field(default=False, repr=False, metadata={OMIT_DEFAULT: True})
