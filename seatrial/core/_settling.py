"""The interface of a scenario that can settle, whose runs are therefore sequences of incidents."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from attrs import frozen

from seatrial.core.console import Call
from seatrial.core.recovery import Attempt, Procedure, Stall
from seatrial.core.system import Action


@frozen(kw_only=True)
class SettlingProcedure(Procedure):
    """A procedure with `settle` and `probe`, and with the other parts that random sequences of incidents use.

    Attributes:
        races: The names of scripts with badly timed requests.
        disturb: Runs one of those, or some `fault_scripts`, from the current state. It returns the same as
            `recover`.
        weights: For some kinds of incident, a factor for how likely they are.
        write_kind: The kind of incident with which a user's request begins.
        call_of: Returns the verb that comes closest to an incident, given the view of the initial state.
        observations: For each goal, expressions about ``cluster`` in which a test may see that it is unmet.
    """

    settle: Callable[[Attempt], None]
    probe: Callable[[Attempt], Stall | None]
    races: Sequence[str]
    disturb: Callable[[Attempt, Sequence[str]], Stall | None]
    weights: Mapping[str, float]
    write_kind: str
    call_of: Callable[[Any, Action], Call]
    observations: Mapping[str, Sequence[str]]
