# The old name of `seatrial.registry.modules`, for type checkers. Generated tests of 0.2 import it.
from seatrial.registry.modules import *  # noqa: F403
