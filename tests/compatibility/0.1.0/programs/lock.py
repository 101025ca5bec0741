from attrs import evolve, frozen

from seatrial.core import Action, ActionKind, Bound, Fairness, Outcome, Parameter, ProcessId, Scenario
from seatrial.core import Shape, System, always, leads_to, sometimes

A, B, LOCK = CLIENTS_AND_LOCK = (ProcessId("a"), ProcessId("b"), ProcessId("lock"))


@frozen(cache_hash=True)
class Client:
    """A client: is it idle, does it wait, has it the lock? And how often has it had it?"""

    phase: str = "idle"
    takes: int = 0


@frozen(cache_hash=True)
class Lock:
    free: bool = True


@frozen(cache_hash=True)
class Do:
    """An event: ask for the lock, take it, give it back."""

    what: str


def reacting(counts):
    """Return how the three react; where it `counts`, a client remembers how often it had the lock."""

    def react(process, local, event):
        match local, event.what:
            case Client("idle"), "ask":
                return Outcome(evolve(local, phase="waits"))
            case Client("waits"), "take":
                return Outcome(Client("has", local.takes + counts))
            case Client("has"), "release":
                return Outcome(evolve(local, phase="idle"))
            case Lock(True), "take":
                return Outcome(Lock(False))
            case Lock(False), "release":
                return Outcome(Lock(True))
        return None

    return react


def both(what, sentence, with_lock):
    """Return a kind of action: each client does it, and with the lock where that has a part in it."""
    lock = ((LOCK, Do(what)),) if with_lock else ()
    return ActionKind(
        what,
        f"a client {sentence}",
        tuple(Action(what, ((c, Do(what)), *lock), description=f"{c} {sentence}") for c in (A, B)),
    )


def building(counts):
    def build(parameters, protocol):
        return System(
            processes=CLIENTS_AND_LOCK,
            initial_locals=(Client(), Client(), Lock()),
            react=reacting(counts),
            kinds=(
                both("ask", "asks for the lock", with_lock=False),
                both("take", "takes the lock", with_lock=True),
                both("release", "gives the lock back", with_lock=True),
            ),
            bounds=(Bound("takes", parameters["takes"], Client, lambda one: one.takes),) if counts else (),
        )

    return build


@always(Shape.PAIR, Client, cites="")
def one_holder(one, other):
    """At most one client has the lock."""
    return "two have it" if one.phase == other.phase == "has" else None


@sometimes(Shape.ONE, Client)
def taken(client):
    """A client has the lock."""
    return "it has" if client.phase == "has" else None


WEAK = Fairness("weak on taking and giving back", weak=("take", "release"))
STRONG = Fairness("strong on taking, weak on giving back", weak=("release",), strong=("take",))


def b_waits(clients):
    return "b waits" if clients[1].phase == "waits" else None


def waiting_ends(fairness):
    @leads_to(Client, b_waits, fairness=fairness, cites="")
    def who_waits_gets_it(clients):
        """When b waits, it has the lock in the end."""
        return None if clients[1].phase == "has" else "b has not got the lock"

    return who_waits_gets_it


def scenario(name, fairness, counts):
    return Scenario(
        name=name,
        summary="Two clients share a lock.",
        parameters=(Parameter("takes", "how often each takes it", 2),) if counts else (),
        build=building(counts),
        properties=(one_holder, taken),
        liveness=(waiting_ends(fairness),),
    )


weak = scenario("weak", WEAK, counts=0)
strong = scenario("strong", STRONG, counts=0)
bounded = scenario("bounded", STRONG, counts=1)
