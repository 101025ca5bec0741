"""Warn about exceptions that a program catches and only logs."""

from collections import Counter
from math import inf
from socket import gaierror

from seatrial.aio.checking.tolerance import Tolerance
from seatrial.aio.isolation.output import describe_exception
from seatrial.aio.kernel.current import locate, traceback_frames
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.plan import Plan
from seatrial.checker.recorded.report import brief

MAX_WITHOUT_FAULTS = 3
"""The number of failed connection attempts that a program may log from one line without a warning.

Only attempts after the last call of a run without faults are counted.
"""


class LoggedExceptions:
    """The exceptions that the programs of one run log.

    Attributes:
        warnings: A message for each type and place of an exception that faults do not explain.
    """

    def __init__(self, plan: Plan, tolerance: Tolerance) -> None:
        self._tolerance = tolerance
        self._calm_since = inf if plan.faults else plan.end
        self._repeats = Counter[tuple[HostLoop, str]]()
        self.warnings: dict[str, str] = {}

    def add(self, loop: HostLoop, error: BaseException) -> None:
        """Note an exception that a program logs."""
        unexpected = self._tolerance.unexpected(error)
        is_unreachable = isinstance(error, ConnectionRefusedError | gaierror)
        if unexpected is None and not (is_unreachable and loop.world.now > self._calm_since):
            return
        error = unexpected or error
        name = type(error).__name__
        place = locate(traceback_frames(error)) or "an unknown place"
        key = f"a logged {name} at {place}"
        self._repeats[loop, key] += 1
        if key in self.warnings:
            return
        text = f"{loop.machine.name} logs {brief(describe_exception(error))}, raised at {place}"
        if unexpected is not None:
            self.warnings[key] = f"{text}. If it is no bug, add {name} to tolerates"
        elif self._repeats[loop, key] > MAX_WITHOUT_FAULTS:
            self.warnings[key] = f"{text}, again and again in a run without faults"
