"""Bracha's reliable broadcast with a faulty sender. Each node has a set of named tuples as its inbox."""

from collections import Counter
from typing import NamedTuple

from seatrial import Process, System, choose, may, require, scenario

CORRECT = ["a", "b", "c"]
FAULTY = "z"
VALUES = ["x", "y"]


class Message(NamedTuple):
    kind: str
    sender: str
    value: str


class Network(Process):
    def __init__(self, lies):
        self.lies = lies
        self.inbox = {node: set() for node in CORRECT}
        self.delivered = dict.fromkeys(CORRECT)

    def supported(self, node, kind, threshold):
        counts = Counter(message.value for message in self.inbox[node] if message.kind == kind)
        return sorted(value for value, count in counts.items() if count >= threshold)

    def broadcast(self, kind, node, value):
        require(not any(m.kind == kind and m.sender == node for m in self.inbox[node]))
        for inbox in self.inbox.values():
            inbox.add(Message(kind, node, value))

    @may
    def echo(self):
        self.broadcast("echo", choose(CORRECT), choose(VALUES))

    @may
    def ready(self):
        node = choose(CORRECT)
        value = choose(self.supported(node, "echo", 3) + self.supported(node, "ready", 2))
        self.broadcast("ready", node, value)

    @may
    def deliver(self):
        node = choose(CORRECT)
        require(self.delivered[node] is None)
        self.delivered[node] = choose(self.supported(node, "ready", 3))

    @may
    def lie(self):
        require(self.lies > 0)
        inbox = self.inbox[choose(CORRECT)]
        message = Message(choose(["echo", "ready"]), FAULTY, choose(VALUES))
        require(message not in inbox)
        inbox.add(message)
        self.lies -= 1


@scenario
def bracha(lies=3):
    return System(network=Network(lies))


@bracha.always
def agreement(network):
    return len(set(network.delivered.values()) - {None}) <= 1
