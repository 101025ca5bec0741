"""ITF export of every kind of value, read back with itf-py."""

import json
from collections import Counter, defaultdict, deque
from dataclasses import dataclass, field
from datetime import date
from enum import Enum, Flag, IntEnum
from fractions import Fraction
from typing import NamedTuple

import pytest

from seatrial import Process, System, core, may, require, scenario
from seatrial.checker.check import check
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.trace.replay import Replay
from seatrial.render.itf import trace_itf

pytestmark = pytest.mark.slow

itf_py = pytest.importorskip("itf_py", reason="itf-py is not installed")

Colour = Enum("Colour", ["RED", "light blue"])
Rank = IntEnum("Rank", ["LOW"])
Access = Flag("Access", ["READ", "WRITE"])


@dataclass(frozen=True)
class Yes:
    term: int
    note: str = field(default="", compare=False)


@dataclass(frozen=True)
class No:
    term: int


@dataclass(frozen=True)
class Idle:
    pass


class Point(NamedTuple):
    x: int


class Box:
    def __init__(self, **attributes):
        vars(self).update(attributes)


def cycle():
    items = []
    items.append(items)
    return items


def variant(tag, value="U_OF_UNIT"):
    return {"tag": tag, "value": value}


ONE, TWO = {"#bigint": "1"}, {"#bigint": "2"}

VALUES = {
    "bool": (lambda: True, True),
    "big": (lambda: -(10**30), {"#bigint": "-1" + "0" * 30}),
    "none": (lambda: None, variant("Nothing")),
    "float": (lambda: 0.5, variant("float", "0.5")),
    "fraction": (lambda: Fraction(1, 3), variant("Fraction", "1/3")),
    "bytes": (lambda: b"x\xff", variant("bytes", "78ff")),
    "date": (lambda: date(2020, 1, 2), variant("date", "2020-01-02")),
    "function": (lambda: len, variant("callable", "len")),
    "list": (lambda: [1, "a"], [ONE, "a"]),
    "deque": (lambda: deque([1, 2]), [ONE, TWO]),
    "tuple": (lambda: (1, ()), {"#tup": [ONE, {"#tup": []}]}),
    "frozenset": (lambda: frozenset({2, 1}), {"#set": [ONE, TWO]}),
    "dict": (lambda: {"#a": {1, 2}}, {"#map": [["#a", {"#set": [ONE, TWO]}]]}),
    "empty dict": (dict, {"#map": []}),
    "defaultdict": (lambda: defaultdict(int, {(1,): 2}), {"#map": [[{"#tup": [ONE]}, TWO]]}),
    "counter": (lambda: Counter("aa"), {"#map": [["a", TWO]]}),
    "enum": (lambda: [*Colour], [variant("RED"), variant("_light_20_blue")]),
    "int enum": (lambda: Rank.LOW, ONE),
    "flag": (lambda: Access.READ | Access.WRITE, {"#set": ["READ", "WRITE"]}),
    "dataclass": (lambda: Yes(1), {"term": ONE}),
    "no fields": (lambda: [Idle(), Box()], [variant("Idle"), variant("Box")]),
    "same fields": (
        lambda: {Yes(1), No(1)},
        {"#set": [variant(tag, {"term": ONE}) for tag in ("No", "Yes")]},
    ),
    "named tuple": (lambda: Point(1), {"x": ONE}),
    "object": (lambda: Box(items=[1]), {"items": [ONE]}),
    "private field": (lambda: Box(_count=1), {"#map": [["_count", ONE]]}),
    "like a variant": (lambda: Box(tag=1, value=2), {"#map": [["tag", ONE], ["value", TWO]]}),
    "alias": (lambda: [[1]] * 2, [[ONE], [ONE]]),
    "cycle": (cycle, [variant("Cycle", "1")]),
}


class Receiver(Process):
    def take(self, item, sender):
        pass


class Holder(Process):
    receiver: Receiver
    case: str
    held = 0

    @may
    def fill(self):
        require(self.case)
        self.held, self.case = VALUES[self.case][0](), ""
        self.receiver.take(self.held, self)


def export(model):
    """Return the ITF of a model's violation, after checking that itf-py reads every variable."""
    report = check(model, engine=Engine(REFERENCE))
    case, violation = report.case, report.result.violation
    replayed = Replay(report.trace, case.scenario, case.system, violation.actions, violation.message, 1)
    exported = json.loads(json.dumps(trace_itf(replayed), allow_nan=False))
    assert all([*state.values] == exported["vars"] for state in itf_py.trace_from_json(exported).states)
    return exported


def model_holding(case, name="holder", **options):
    @scenario
    def model():
        return System(**{name: Holder(case=case)}, receiver=Receiver(), **options)

    @model.always
    def is_empty(process: Holder):
        return bool(process.case)

    return model


@pytest.mark.parametrize("case", VALUES)
def test_value_in_a_field_and_in_a_message(case):
    """A value is exported as the model sees it, without the engine's wrappers and internal fields."""
    expected, state = VALUES[case][1], export(model_holding(case))["states"][-1]
    payload = {"method": "take", "arguments": {"item": expected, "sender": "holder"}}
    message = {"source": "holder", "destination": "receiver", "payload": payload}
    assert ({"case": "", "held": expected}, {}) == (state["holder"], state["receiver"])
    assert {"#map": [[message, ONE]]} == state["messages"]


def test_network_variable_is_renamed_on_collision():
    state = itf_py.trace_from_json(export(model_holding("dict", "messages"))).states[-1].values
    assert {"#a": {1, 2}} == state["messages"].held
    assert ["take"] == [message.payload.method for message in state["messages_"]]


def test_stops_and_ordered_links():
    """Engine-managed state is exported when the model enables the corresponding option."""
    state = (
        itf_py.trace_from_json(export(model_holding("bool", stops=1, ordered=True, limits={"messages": 2})))
        .states[-1]
        .values
    )
    assert state["holder"].is_stopped is False
    [message] = state["messages"]
    [(destination, [payload])] = state[message.source].queues_.items()
    assert (message.destination, message.payload.method) == (destination, payload.method)


def test_dataclasses_in_a_core_model():
    """Tuples are lists, reserved names are avoided, and messages with equal fields stay distinct."""
    name = core.ProcessId("#meta")
    outcome = core.Outcome((No(2),), (core.Message(name, name, Yes(1)), core.Message(name, name, No(1))))
    kind = core.ActionKind("go", "it votes", (core.Action("go", ((name, Idle()),)),))

    @core.always(core.Shape.ONE, tuple, cites="")
    def is_idle(_):
        """It never votes."""
        return "it voted"

    system = core.System((name,), (Idle(),), lambda *_: outcome, (kind,))
    model = core.Scenario(
        name="vote", summary="A vote.", parameters=(), build=lambda *_: system, properties=(is_idle,)
    )
    exported = export(model)
    assert [variant("Idle"), [{"term": TWO}]] == [state["process_#meta"] for state in exported["states"]]
    messages = itf_py.trace_from_json(exported).states[-1].values["messages"]
    assert [("No", 1), ("Yes", 1)] == [(message.kind, message.payload.term) for message in messages]
