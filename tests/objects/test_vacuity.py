"""A search without deliveries is vacuous only if the model has what looks like a message handler."""

from textwrap import indent

import pytest
from source_models import load  # noqa: F401  # a fixture

from seatrial.checker.check import check

pytestmark = pytest.mark.slow

# ruff: noqa: F811  # the fixture

MODEL = """
from seatrial import Process, Shared, System, choose, may, remote, require, scenario

class Memory(Shared):
    def touch(self):
        pass

def touch_it(node):
    node.touch()

class Node(Process):
    memory: Memory
    n = 0
{members}

    @may
    def count(self):
        require(self.n < 2)
        self.n += 1
        {step}

@scenario
def s():
    return System(memory=Memory(), nodes=[Node() for _ in range({nodes})])

@s.always
def small(node: Node):
    {observe}
    return node.n <= 2
"""
TOUCH = "def touch(self):\n    assert self.n < 9"
PEERS = "peers: list['Node']\n"
GOSSIP = "\n@may\ndef gossip(self, peer: 'Node'):\n    peer.touch()"


def search(load, members, step="", observe="", nodes=2):
    parts = {"members": indent(members, "    "), "step": step, "observe": observe, "nodes": nodes}
    return check(load(MODEL.format(**parts)).s)


@pytest.mark.parametrize(
    "parts",
    [
        {"members": "def is_small(self):\n    return self.n < 2", "step": "self.is_small()"},
        {"members": "def is_unused(self):\n    return True"},
        {"members": PEERS + TOUCH, "step": "self.touch()"},
        {"members": PEERS + TOUCH, "observe": "node.touch()"},
        {"members": TOUCH + "\ndef __init__(self):\n    self.touch()"},
        {"members": TOUCH, "step": "touch_it(self)"},
        {"members": PEERS + TOUCH + "\n@may\ndef gossip(self):\n    choose(self.peers).touch()", "nodes": 1},
        {"members": "def touch(self):\n    self.memory.touch()", "step": "self.touch()"},
        {"members": PEERS + TOUCH, "step": "for peer in self.peers: peer.touch()", "nodes": 1},
    ],
    ids=str,
)
def test_a_helper_is_not_a_handler(load, parts):
    assert search(load, **parts).verdict == "holds"


@pytest.mark.quick
@pytest.mark.parametrize(
    "parts",
    [
        {"members": TOUCH},
        {
            "members": "peers = []\ndef hear(self):\n    pass",
            "step": "self.hear(); [peer.hear() for peer in self.peers]",
        },
        {"members": "def append(self):\n    pass", "observe": "[].append(1)"},
        {"members": PEERS + TOUCH, "step": "self.touch(); self.n > 5 and getattr(self.peers[0], 'touch')()"},
        {"members": PEERS + TOUCH, "step": "for peer in self.peers[9:]: peer.touch()"},
        {"members": PEERS + TOUCH, "step": "for node in [self, *self.peers[9:]]: touch_it(node)"},
        {"members": PEERS + TOUCH, "step": "self.touch(); self.n > 5 and self.peers[0].touch()"},
        {"members": TOUCH, "step": "self.touch(); self.n > 5 and remote(self).touch()", "nodes": 1},
        {
            "members": "def receive(self, message, sender):\n    pass",
            "step": "self.n > 5 and self.send(self, 1)",
        },
    ],
    ids=str,
)
def test_a_handler_that_gets_no_message_is_vacuous(load, parts):
    report = search(load, **parts)
    assert ("vacuous", ("deliver",)) == (report.verdict, report.unexercised)


def test_an_action_without_a_peer_is_a_remark(load):
    report = search(load, TOUCH + GOSSIP, nodes=1)
    assert report.verdict == "holds"
    assert [
        "gossip was not checked: it has no possible argument, such as another process"
    ] == report.as_json()["remarks"]


def test_an_action_with_a_peer_must_occur(load):
    report = search(load, "@may\ndef gossip(self, peer: 'Node'):\n    require(False)")
    assert ("vacuous", ("gossip",), []) == (report.verdict, report.unexercised, report.as_json()["remarks"])


ALONE = """
from seatrial import Process, System, choose, initially, may, require, scenario

class Node(Process):
    peers: list["Node"]
    n = 0
{members}

@scenario
def s():
    return System(node=Node(), {options})
"""
GO = "@may\ndef go(self, peer: 'Node'): self.n = 1\n"


@pytest.mark.parametrize(
    ("members", "options", "missing"),
    [
        (GO, "", "go"),
        (GO, "crashes=1", "go"),
        (GO + "@initially\ndef begin(self): self.n = choose([0, 1])", "", "go"),
        ("@may\ndef go(self): self.n = choose(self.peers)", "", "go"),
        ("@may\ndef go(self): self.n = len(self.peers) + 1", "limits={'node.n': 0}", "go"),
        ("", "", "any-action"),
        ("def size(self): return self.n", "", "deliver"),
    ],
)
def test_a_model_without_any_step_is_vacuous(load, members, options, missing):
    model = load(ALONE.format(members=indent(members, "    "), options=options)).s
    report = check(model)
    assert ("vacuous", (missing,)) == (report.verdict, report.unexercised)
    assert "holds" == check(model, never=[missing]).verdict


def test_one_step_excuses_the_actions_that_lack_a_peer(load):
    members = GO + "@may\ndef count(self): self.n = len(self.peers) + 1"
    assert "holds" == check(load(ALONE.format(members=indent(members, "    "), options="")).s).verdict
