"""Why a search ended before it had visited every state."""

from enum import Enum, auto

from attrs import evolve, field, frozen

from seatrial.support.text import say

MIB = 2**20


class StopReason(Enum):
    """The cause of an early end. The first four are the limits of `Limits`."""

    STATES = auto()
    ACTIONS = auto()
    SECONDS = auto()
    MEMORY = auto()
    CTRL_C = auto()
    UNDECIDED = auto()
    """The method cannot decide the question, and no larger limit would help."""
    OTHER = auto()


@frozen
class Stop:
    """The reason why a search ended before it had visited every state.

    Attributes:
        reason: The kind of cause.
        text: A phrase for reports, such as "the limit of 60 seconds". It is translated, so code must use the
            other two attributes instead.
        amount: The value of the limit that was reached, if there was one.
    """

    reason: StopReason
    text: str = field(eq=False)
    amount: float | None = None

    def __str__(self) -> str:
        return self.text

    @classmethod
    def at_limit(cls, reason: StopReason, amount: float) -> "Stop":
        """Return the stop at a limit on states, actions, seconds or bytes of memory."""
        match reason:
            case StopReason.STATES:
                text = say(
                    "the limit of {} state" if amount == 1 else "the limit of {} states", f"{amount:,}"
                )
            case StopReason.ACTIONS:
                text = say(
                    "the limit of {} action" if amount == 1 else "the limit of {} actions", f"{amount:,}"
                )
            case StopReason.SECONDS:
                text = say(
                    "the limit of {} second" if amount == 1 else "the limit of {} seconds", f"{amount:g}"
                )
            case StopReason.MEMORY:
                text = say("the limit of {} MiB of memory", f"{amount // MIB:,}")
            case _:
                raise ValueError(f"{reason} is not a limit")
        return cls(reason, text, amount)

    def while_building(self) -> "Stop":
        """Return the same stop, with a text that says that the model was not yet built."""
        return evolve(self, text=say("{}, while building the model", self.text))

    def during_liveness_analysis(self) -> "Stop":
        """Return the same stop, with a text that says that all states had been visited."""
        return evolve(self, text=say("{}, during liveness analysis", self.text))


CTRL_C = Stop(StopReason.CTRL_C, "the search was interrupted")
OUT_OF_MEMORY = Stop(StopReason.MEMORY, "the limit of available memory")
