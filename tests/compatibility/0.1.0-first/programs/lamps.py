"""Two dimmable lamps: rules, a mutant, a description, a set of names, and a pair that is one process twice."""

from attrs import frozen

from model.network import Network
from model.process import Outcome, ProcessId
from model.rules import mutant, rule
from model.world import Action, ActionKind, System
from properties.description import Description
from properties.statement import Parameter, Scenario, Shape, always, each_step, hunt, sometimes

LAMPS = (ProcessId("a"), ProcessId("b"))


@frozen
class Lamp:
    name: str
    level: int = 0


@frozen
class Turn:
    pass


class Dimmer:
    @rule(cites="the manual")
    def highest(self) -> int:
        """A lamp goes up to level 2."""
        return 2


@mutant("overshoot", cites="the manual")
class Overshoot(Dimmer):
    """A lamp goes one level too far."""

    def highest(self) -> int:
        return 3


class Levels(Description):
    def summary(self, local):
        return f"at level {local.level}"


def build(parameters, protocol):
    rules = (protocol or Dimmer)()

    def react(process, lamp, event):
        if parameters["stuck"] >> LAMPS.index(process) & 1 or lamp.level == rules.highest():
            return None
        return Outcome(Lamp(lamp.name, lamp.level + 1))

    turns = tuple(Action("turn", ((lamp, Turn()),), sentence=f"{lamp} is turned up") for lamp in LAMPS)
    kinds = (ActionKind("turn", "a lamp is turned up", turns),)
    return System(LAMPS, (Lamp("a"), Lamp("b")), react, kinds, Network(bag=True, capacity=1))


@always(Shape.PAIR, Lamp, cites="")
def not_too_bright(one, other):
    """No lamp is above level 2."""
    return "too bright" if one.name == other.name and one.level > 2 else None


@each_step(Lamp, cites="")
def never_dims(before, after):
    """No lamp gets darker."""
    return "darker" if after.level < before.level else None


@sometimes(Shape.ONE, Lamp)
def lit(lamp):
    """A lamp is on."""
    return "on" if lamp.level else None


lamps = Scenario(
    name="lamps",
    sentence="Two lamps are turned up.",
    parameters=[Parameter("stuck", "lamps that cannot be turned", 0, names=lambda _: LAMPS)],
    build=build,
    properties=[not_too_bright, never_dims, lit],
    hunts=(hunt(Overshoot, not_too_bright, {}),),
    protocol=Dimmer,
    description=Levels(),
)
