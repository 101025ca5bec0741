"""Termination detection in a ring, after ``EWD840`` by Stephan Merz in the TLA+ examples.

The algorithm is by Dijkstra, Feijen and van Gasteren.

A token travels from the last node down to node 0. A node that wakes one that the token may have passed turns
black, and blackens the token. A white token at an idle, white node 0 proves that every node is idle.
Communication is synchronous, so the token and the set of active nodes are shared.
"""

from seatrial import Process, Shared, System, choose, initially, may, require, scenario, will


class Ring(Shared):
    size: int
    active = set()
    token_at = 0
    is_token_black = True


class Node(Process):
    ring: Ring
    index: int
    is_black = False

    # A node starts in any state, and node 0 puts the token anywhere.
    @initially
    def start(self, *, is_active: bool, is_black: bool):
        self.is_black = is_black
        if is_active:
            self.ring.active.add(self.index)
        if self.index == 0:
            self.ring.token_at = choose(range(self.ring.size))

    # After an inconclusive round, node 0 sends a white token to the last node.
    @will
    def start_probe(self):
        ring = self.ring
        require(ring.token_at == self.index == 0 and (ring.is_token_black or self.is_black))
        ring.token_at, ring.is_token_black, self.is_black = ring.size - 1, False, False

    # Another node passes the token on when it is idle, or when the round is already inconclusive.
    @will
    def pass_token(self):
        ring = self.ring
        is_inconclusive = ring.is_token_black or self.is_black
        require(ring.token_at == self.index != 0 and (is_inconclusive or self.index not in ring.active))
        ring.token_at, ring.is_token_black, self.is_black = self.index - 1, is_inconclusive, False

    # An active node activates another, and turns black if the other has a higher index.
    @may
    def wake(self):
        require(self.index in self.ring.active)
        other = choose(index for index in range(self.ring.size) if index != self.index)
        self.ring.active.add(other)
        self.is_black |= other > self.index

    # An active node becomes idle.
    @may
    def rest(self):
        require(self.index in self.ring.active)
        self.ring.active.remove(self.index)


@scenario
def ewd840(nodes=3):
    """Nodes wake each other, while a token finds out whether all are idle."""
    return System(ring=Ring(nodes), nodes=[Node(index) for index in range(nodes)])


@ewd840.eventually(after=lambda ring: not ring.active)
def termination_is_detected(ring, nodes):
    """Once all nodes are idle, node 0 eventually is idle and white, and has a white token."""
    return ring.token_at == 0 and not (ring.is_token_black or nodes[0].is_black or 0 in ring.active)


@ewd840.always
def detection_is_correct(ring, nodes):
    """Termination is detected only if all nodes are idle."""
    return not (termination_is_detected(ring, nodes) and ring.active)


@ewd840.always
def dijkstras_invariant(ring, nodes):
    """The nodes that the token has passed are idle, or the token or a node ahead of it is black."""
    return (
        all(index <= ring.token_at for index in ring.active)
        or any(node.is_black for node in nodes[: ring.token_at + 1])
        or ring.is_token_black
    )


@ewd840.each_step
def refines_synchronous_detector(before: System, after: System):
    """Each step is a step of ``SyncTerminationDetection``, or changes none of its variables.

    Its initial condition is `detection_is_correct`, and its fairness is `termination_is_detected`.
    """
    was_active, active = before.ring.active, after.ring.active
    was_detected = termination_is_detected(before.ring, before.nodes)
    detected = termination_is_detected(after.ring, after.nodes)
    one_changes = len(active ^ was_active) == 1

    terminates = one_changes and active < was_active and detected in {was_detected, not active}
    wakes = one_changes and set() < was_active < active and detected == was_detected
    detects = not was_active and not active and detected
    stutters = (active, detected) == (was_active, was_detected)
    return terminates or wakes or detects or stutters


class NeverBlack(Node):
    """A node does not turn black when it wakes another."""

    def wake(self):
        is_black = self.is_black
        super().wake()
        self.is_black = is_black


MUTANTS = {NeverBlack: refines_synchronous_detector}
