from attrs import frozen

from seatrial.core import Action, ActionKind, Bound, Message, Outcome, Parameter, ProcessId, Receive
from seatrial.core import Scenario, Shape, System, always, sometimes

A, B = ProcessId("a"), ProcessId("b")


@frozen(cache_hash=True)
class Holder:
    """The local state of a process."""

    has_token: bool
    passed: int = 0


@frozen(cache_hash=True)
class Pass:
    """An event: pass the token on."""


@frozen(cache_hash=True)
class Token:
    """The payload of a message."""


def react(process, local, event):
    other = B if process == A else A
    match event:
        case Pass() if local.has_token:
            return Outcome(Holder(False, local.passed + 1), (Message(process, other, Token()),))
        case Receive():
            return Outcome(Holder(True, local.passed))
    return None


def build(parameters, protocol):
    passing = tuple(Action("pass", ((p, Pass()),), description=f"{p} passes the token") for p in (A, B))
    return System(
        processes=(A, B),
        initial_locals=(Holder(True), Holder(False)),
        react=react,
        kinds=(
            ActionKind(
                "deliver",
                "a message arrives",
                for_message=lambda m: Action(
                    "deliver",
                    ((m.destination, Receive(m)),),
                    m,
                    description=f"{m.destination} gets the token",
                ),
            ),
            ActionKind("pass", "a process passes the token on", passing),
        ),
        bounds=(Bound("passes", parameters["passes"], Holder, lambda holder: holder.passed),),
    )


@always(Shape.PAIR, Holder, cites="")
def one_token(a, b):
    """At most one process holds the token."""
    return "both hold the token" if a.has_token and b.has_token else None


@sometimes(Shape.ONE, Holder)
def token_passed_twice(holder):
    """A process passes the token on twice."""
    return "it passed the token on twice" if holder.passed == 2 else None


ring = Scenario(
    name="ring",
    summary="Two processes pass a token.",
    parameters=(Parameter("passes", "how often each may pass it on", 3),),
    build=build,
    properties=(one_token, token_passed_twice),
)
