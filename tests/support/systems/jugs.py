"""The "Die Hard 3" puzzle, Lamport's first example: measure 4 gallons with a 3- and a 5-gallon jug.

Both jugs must agree on the amount poured, so there is one joint action per amount.
"""

from attrs import evolve, frozen

from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.core.system import Action, ActionKind, System

SMALL, BIG = ProcessId("small"), ProcessId("big")


@frozen(cache_hash=True)
class Jug:
    """A jug, and how many gallons are in it."""

    size: int
    holds: int = 0


@frozen(cache_hash=True)
class Fill:
    """Fill the jug from the tap."""


@frozen(cache_hash=True)
class Empty:
    """Empty the jug on the ground."""


@frozen(cache_hash=True)
class Give:
    """Pour `gallons` into the other jug: the entire contents if `everything`, otherwise strictly less."""

    gallons: int
    everything: bool


@frozen(cache_hash=True)
class Get:
    """Receive `gallons` from the other jug. They must fit, and fill the jug exactly if `to_the_brim`."""

    gallons: int
    to_the_brim: bool


@always(Shape.ONE, Jug, cites="tlaplus/Examples, DieHard.tla, NotSolved")
def not_solved(jug: Jug) -> PropertyResult:
    """The big jug never holds 4 gallons."""
    return "the big jug holds 4 gallons" if (jug.size, jug.holds) == (5, 4) else None


def react(process: ProcessId, jug: Local, event: Event) -> Outcome | None:
    match event:
        case Fill():
            return Outcome(evolve(jug, holds=jug.size))
        case Empty():
            return Outcome(evolve(jug, holds=0))
        case Give(gallons, everything) if jug.holds == gallons if everything else jug.holds > gallons:
            return Outcome(evolve(jug, holds=jug.holds - gallons))
        case Get(gallons, to_the_brim):
            free = jug.size - jug.holds
            if free == gallons if to_the_brim else free >= gallons:
                return Outcome(evolve(jug, holds=jug.holds + gallons))
    return None


def jugs() -> System:
    """Return the system. Each of the six TLA+ actions is enabled exactly once in every state."""

    def pour(source: ProcessId, destination: ProcessId, gallons: int, *, everything: bool) -> Action:
        return Action(
            "pour",
            (
                (source, Give(gallons, everything)),
                (destination, Get(gallons, to_the_brim=not everything)),
            ),
            description=f"pour {gallons} from the {source} jug into the {destination} one",
        )

    def at_tap(kind: str, event: Event) -> ActionKind:
        actions = (Action(kind, ((jug, event),), description=f"{kind} the {jug} jug") for jug in (SMALL, BIG))
        return ActionKind(kind, f"{kind} a jug", tuple(actions))

    pours = tuple(
        pour(source, destination, gallons, everything=everything)
        for source, destination in ((SMALL, BIG), (BIG, SMALL))
        for gallons in range(6)
        for everything in (True, False)
    )
    return System(
        processes=(SMALL, BIG),
        initial_locals=(Jug(3), Jug(5)),
        react=react,
        kinds=(
            at_tap("fill", Fill()),
            at_tap("empty", Empty()),
            ActionKind("pour", "pour water from one jug into the other", pours),
        ),
    )
