from seatrial.core import Action, ActionKind, Outcome, ProcessId, Scenario, Shape, System, always

DOOR = ProcessId("door")
OPEN = ActionKind("open", "it opens", (Action("open", ((DOOR, "open"),), description="it opens"),))


def react(process, local, event):
    return Outcome("is open") if event == "opne" else None


@always(Shape.ONE, str, cites="")
def stays_closed(local):
    """The door stays closed."""
    return "it is open" if local == "is open" else None


door = Scenario(
    name="door",
    summary="A door opens.",
    parameters=(),
    build=lambda parameters, protocol: System((DOOR,), ("is closed",), react, (OPEN,)),
    properties=(stays_closed,),
)
