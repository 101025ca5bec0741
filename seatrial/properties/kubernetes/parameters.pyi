# The old name of `seatrial.scenarios.kubernetes.parameters`, for type checkers. Released manuals show it.
from seatrial.scenarios.kubernetes.parameters import *  # noqa: F403
