from seatrial.core import Action, ActionKind, Outcome, Parameter, ProcessId, Scenario, Shape, System
from seatrial.core import always, hunt, mutant, rule

ME = ProcessId("me")


class Counting:
    @rule(cites="the manual, page 1")
    def may_count(self, count, maximum):
        """Nobody counts beyond the maximum."""
        return count < maximum


@mutant("one-too-many", cites="a pull request that was merged too early")
class OneTooMany(Counting):
    """It still counts when the maximum is reached."""

    def may_count(self, count, maximum):
        return count <= maximum


def build(parameters, protocol):
    rules, maximum = (protocol or Counting)(), parameters["maximum"]
    return System(
        processes=(ME,),
        initial_locals=((0, maximum),),
        react=lambda process, local, event: (
            Outcome((local[0] + 1, maximum)) if rules.may_count(*local) else None
        ),
        kinds=(ActionKind("count", "it counts", (Action("count", ((ME, "count"),), sentence="it counts"),)),),
    )


@always(Shape.ONE, tuple, cites="the manual, page 1")
def never_beyond_maximum(local):
    """The count never exceeds the maximum."""
    return f"it is at {local[0]}" if local[0] > local[1] else None


counter = Scenario(
    name="counter",
    sentence="One counts.",
    parameters=(Parameter("maximum", "how far it may count", 3),),
    build=build,
    properties=(never_beyond_maximum,),
    protocol=Counting,
    hunts=(hunt(OneTooMany, never_beyond_maximum, {"maximum": 1}),),
)
