"""Sailfish, consensus on a graph of blocks (after tlaplus/Examples, dag-consensus/TLCSailfish1).

With five rounds, the manifest gives 109,604 states.
"""

from itertools import combinations

from seatrial import Process, System, choose, may, require, scenario

NODES = ["n1", "n2", "n3"]
BYZANTINE = "n1"
CORRECT = ["n2", "n3"]
QUORUMS = [{"n1", "n3"}, {"n2", "n3"}, {"n1", "n2", "n3"}]
GENESIS = ("", 0)
GST = 3


def leader_block(r):
    return (NODES[(r - 1) % 3], r) if r > 0 else GENESIS


def authors(blocks):
    return {node for node, _ in blocks}


def subsets(items):
    result = []
    for size in range(len(items) + 1):
        result += [set(subset) for subset in combinations(items, size)]
    return result


def history(edges, block):
    found = {block}
    stack = [block]
    while stack:
        current = stack.pop()
        for child, parent in edges:
            if child == current and parent not in found:
                found.add(parent)
                stack.append(parent)
    return found


def linearize(edges, block):
    if block == GENESIS:
        return []
    past = history(edges, block)
    earlier = [b for b in past if b == leader_block(b[1]) and b != block]
    previous = max(earlier, key=lambda b: b[1])
    rest = past - history(edges, previous) - {block}
    return linearize(edges, previous) + sorted(rest, key=lambda b: (b[1], b[0])) + [block]


class Dag(Process):
    def __init__(self, rounds):
        self.rounds = rounds
        self.blocks = {GENESIS}
        self.edges = set()
        self.round = {node: 0 for node in CORRECT}
        self.log = {node: [] for node in CORRECT}

    def of_round(self, r):
        return [block for block in self.blocks if block[1] == r]

    def add(self, block, parents):
        self.blocks.add(block)
        for parent in parents:
            self.edges.add((block, parent))

    def ignoring_the_leader(self, r, blocks):
        return authors(block for block in blocks if (block, leader_block(r - 1)) not in self.edges)

    @may
    def advance(self):
        node = choose(CORRECT)
        if self.round[node] == 0:
            self.round[node] = 1
            self.add((node, 1), [GENESIS])
            return
        r = choose(range(self.round[node] + 1, self.rounds + 1))
        parents = choose(subsets(self.of_round(r - 1)))
        require(authors(parents) in QUORUMS)
        require(r < GST or set(CORRECT) <= authors(parents))
        if leader_block(r - 1) in parents:
            linked = (leader_block(r - 1), leader_block(r - 2)) in self.edges
            require(linked or self.ignoring_the_leader(r - 1, parents) in QUORUMS)
        elif leader_block(r) == (node, r):
            require(self.ignoring_the_leader(r, self.of_round(r)) | {node} in QUORUMS)
        self.round[node] = r
        self.add((node, r), parents)
        if r > 2:
            votes = [block for block in parents if (block, leader_block(r - 2)) in self.edges]
            if authors(votes) in QUORUMS:
                self.log[node] = linearize(self.edges, leader_block(r - 2))

    @may
    def misbehave(self):
        r = choose(range(1, self.rounds + 1))
        require((BYZANTINE, r) not in self.blocks)
        parents = {GENESIS}
        if r > 1:
            parents = choose(subsets(self.of_round(r - 1)))
            require(authors(parents) in QUORUMS)
        self.add((BYZANTINE, r), parents)


@scenario
def sailfish(rounds=5):
    return System(dag=Dag(rounds))


@sailfish.always
def agreement(dag):
    return all(a == b for a, b in zip(dag.log["n2"], dag.log["n3"]))


@sailfish.always
def edges_go_back_one_round(dag):
    for child, parent in dag.edges:
        if child not in dag.blocks or parent not in dag.blocks or parent[1] != child[1] - 1:
            return False
    return True


@sailfish.always
def correct_leaders_commit(dag):
    for r in range(GST, dag.rounds + 1):
        for node in CORRECT:
            if (
                leader_block(r)[0] != BYZANTINE
                and dag.round[node] >= r + 2
                and leader_block(r) not in dag.log[node]
            ):
                return False
    return True
