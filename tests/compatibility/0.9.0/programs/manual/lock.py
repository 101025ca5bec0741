from seatrial.core import Action, ActionKind, Fairness, Outcome, ProcessId, Scenario, Shape, System
from seatrial.core import leads_to, sometimes

A, B, LOCK = ProcessId("a"), ProcessId("b"), ProcessId("lock")

TRANSITIONS = {  # (local state, event): next local state
    ("idle", "ask"): "waiting",
    ("waiting", "take"): "holding",
    ("holding", "release"): "idle",
    ("free", "take"): "taken",
    ("taken", "release"): "free",
}


def react(process, local, event):
    return Outcome(TRANSITIONS[local, event]) if (local, event) in TRANSITIONS else None


def client_actions(name, *others):
    """Return an action kind with one action per client, in which `others` take part."""
    actions = (
        Action(name, tuple((p, name) for p in (c, *others)), description=f"{c}: {name}") for c in (A, B)
    )
    return ActionKind(name, f"a client's {name}", tuple(actions))


def build(parameters, protocol):
    kinds = (client_actions("ask"), client_actions("take", LOCK), client_actions("release", LOCK))
    return System((A, B, LOCK), ("idle", "idle", "free"), react, kinds)


@sometimes(Shape.ONE, str)
def lock_taken(local):
    """A client has the lock."""
    return "the lock is taken" if local == "taken" else None


def b_waits(states):
    return "b waits" if states[1] == "waiting" else None


def scenario(name, fairness):
    @leads_to(str, b_waits, fairness=fairness, cites="")
    def no_starvation(states):
        """When b waits, it eventually gets the lock."""
        return None if states[1] == "holding" else "b does not have the lock"

    summary = "Two clients share a lock."
    return Scenario(
        name=name,
        summary=summary,
        parameters=(),
        build=build,
        properties=(lock_taken,),
        liveness=(no_starvation,),
    )


weak = scenario("weak", Fairness("weak on both", weak=("take", "release")))
strong = scenario("strong", Fairness("strong on taking", weak=("release",), strong=("take",)))
