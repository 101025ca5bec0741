"""Nodes find a shortest path to a root, here on a wheel (Examples SpanningTree/SpanTree.tla)."""

from seatrial import Process, Shared, System, choose, may, require, scenario

ROOT = 0


def neighbours(node, n):
    """The last node is the hub, and the others form a ring around it."""
    hub = n - 1
    return list(range(hub)) if node == hub else [(node - 1) % hub, (node + 1) % hub, hub]


class Tree(Shared):
    distances: list[int]
    parents: list[int]


class Node(Process):
    tree: Tree
    me: int
    neighbours: list[int]

    @may
    def improve(self):
        distances = self.tree.distances
        parent = choose(self.neighbours)
        require(distances[parent] + 1 < distances[self.me])
        distances[self.me] = choose(range(distances[parent] + 1, distances[self.me]))
        self.tree.parents[self.me] = parent


@scenario
def spanning_tree(n=6, far=8):
    tree = Tree(distances=[0 if node == ROOT else far for node in range(n)], parents=list(range(n)))
    return System(tree=tree, nodes=[Node(me=me, neighbours=neighbours(me, n)) for me in range(n)])


@spanning_tree.always
def type_ok(tree, n, far):
    return all(0 <= distance <= far for distance in tree.distances) and all(0 <= p < n for p in tree.parents)


@spanning_tree.always
def ends_with_shortest_paths(tree, n):
    distances = tree.distances
    if any(distances[other] + 1 < distances[node] for node in range(n) for other in neighbours(node, n)):
        return True
    return all(distances[node] == distances[tree.parents[node]] + 1 for node in range(n) if node != ROOT)
