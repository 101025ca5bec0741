"""The states of chain.py, counted by a plain breadth-first search."""

from collections import namedtuple
from itertools import pairwise

from breadth_first import count_states, replaced

Server = namedtuple("Server", "name is_up history inbox")


def applied(servers, index, update, inbox):
    server = servers[index]
    servers = replaced(servers, index, server._replace(history=(*server.history, update), inbox=inbox))
    if index + 1 < len(servers):
        following = servers[index + 1]
        servers = replaced(servers, index + 1, following._replace(inbox=(*following.inbox, update)))
    return servers


def successors(state):
    left, servers = state
    if left and servers[0].is_up:
        for kind in ("put", "delete"):
            yield left - 1, applied(servers, 0, (left - 1, kind), servers[0].inbox)
    may_fail = sum(server.is_up for server in servers) > 2
    for index, server in enumerate(servers):
        if server.is_up and server.inbox:
            yield left, applied(servers, index, server.inbox[0], server.inbox[1:])
        if server.is_up and may_fail:
            yield left, replaced(servers, index, server._replace(is_up=False))
        if not server.is_up:
            rest = servers[:index] + servers[index + 1 :]
            if index < len(rest):
                known = rest[index - 1].history if index else ()
                rest = replaced(rest, index, rest[index]._replace(inbox=known[len(rest[index].history) :]))
            yield left, rest


def is_valid(state):
    return all(a.history[: len(b.history)] == b.history for a, b in pairwise(state[1]))


def search(servers=4, updates=5):
    first = updates, tuple(Server(i, True, (), ()) for i in range(servers))
    return count_states([first], successors, is_valid)


if __name__ == "__main__":
    print(search())
