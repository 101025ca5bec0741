from attrs import evolve, frozen

from seatrial.core import Action, ActionKind, Bound, Fairness, Outcome, Parameter, ProcessId, Scenario
from seatrial.core import Shape, System, always, leads_to, sometimes

A, B, LOCK = CLIENTS_AND_LOCK = (ProcessId("a"), ProcessId("b"), ProcessId("lock"))


@frozen(cache_hash=True)
class Client:
    """A client's phase, and how many times it has taken the lock."""

    phase: str = "idle"
    takes: int = 0


@frozen(cache_hash=True)
class Lock:
    free: bool = True


@frozen(cache_hash=True)
class Do:
    """An event: ask for the lock, take it, give it back."""

    name: str


def make_react(counts):
    """Return the transition function. If `counts` is 1, clients count their acquisitions."""

    def react(process, local, event):
        match local, event.name:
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


def client_actions(name, text, with_lock):
    """Return an action kind with one action per client, optionally joint with the lock."""
    lock = ((LOCK, Do(name)),) if with_lock else ()
    return ActionKind(
        name,
        f"a client {text}",
        tuple(Action(name, ((c, Do(name)), *lock), description=f"{c} {text}") for c in (A, B)),
    )


def make_build(counts):
    def build(parameters, protocol):
        return System(
            processes=CLIENTS_AND_LOCK,
            initial_locals=(Client(), Client(), Lock()),
            react=make_react(counts),
            kinds=(
                client_actions("ask", "asks for the lock", with_lock=False),
                client_actions("take", "takes the lock", with_lock=True),
                client_actions("release", "gives the lock back", with_lock=True),
            ),
            bounds=(Bound("takes", parameters["takes"], Client, lambda c: c.takes),) if counts else (),
        )

    return build


@always(Shape.PAIR, Client, cites="")
def one_holder(a, b):
    """At most one client has the lock."""
    return "two have it" if a.phase == b.phase == "has" else None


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
    def no_starvation(clients):
        """When b waits, it eventually gets the lock."""
        return None if clients[1].phase == "has" else "b has not got the lock"

    return no_starvation


def scenario(name, fairness, counts):
    return Scenario(
        name=name,
        summary="Two clients share a lock.",
        parameters=(Parameter("takes", "how often each takes it", 2),) if counts else (),
        build=make_build(counts),
        properties=(one_holder, taken),
        liveness=(waiting_ends(fairness),),
    )


weak = scenario("weak", WEAK, counts=0)
strong = scenario("strong", STRONG, counts=0)
bounded = scenario("bounded", STRONG, counts=1)
