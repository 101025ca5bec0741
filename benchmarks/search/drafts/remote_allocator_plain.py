"""The states of remote_allocator.py, counted by a plain breadth-first search."""

from collections import namedtuple
from itertools import combinations, permutations

from breadth_first import count_states, replaced

State = namedtuple("State", "wanted given queue awaited held mail")


def subsets(items):
    return [frozenset(part) for size in range(1, len(items) + 1) for part in combinations(items, size)]


def deliveries(s):
    for message in s.mail:
        kind, c, part = message
        rest = s._replace(mail=s.mail - {message})
        if kind == "grant":
            awaited = replaced(s.awaited, c, s.awaited[c] - part)
            yield rest._replace(awaited=awaited, held=replaced(s.held, c, s.held[c] | part))
        elif kind == "return":
            yield rest._replace(given=replaced(s.given, c, s.given[c] - part))
        elif not s.given[c]:
            yield rest._replace(wanted=replaced(s.wanted, c, part))


def successors(s, resources):
    yield from deliveries(s)
    for order in permutations(c for c, wanted in enumerate(s.wanted) if wanted and c not in s.queue):
        yield s._replace(queue=s.queue + order)
    free = resources.difference(*s.given)
    for c in s.queue:
        for part in subsets(free & s.wanted[c]):
            yield s._replace(
                wanted=replaced(s.wanted, c, s.wanted[c] - part),
                given=replaced(s.given, c, s.given[c] | part),
                queue=tuple(other for other in s.queue if other != c or part != s.wanted[c]),
                mail=s.mail | {("grant", c, part)},
            )
        free -= s.wanted[c]
    for c, held in enumerate(s.held):
        for part in subsets(held):
            yield s._replace(held=replaced(s.held, c, held - part), mail=s.mail | {("return", c, part)})
        if not held and not s.awaited[c]:
            for part in subsets(resources):
                yield s._replace(awaited=replaced(s.awaited, c, part), mail=s.mail | {("request", c, part)})


def is_exclusive(s):
    return not any(a & b for a, b in combinations(s.held, 2))


def search(clients=3, resources=2):
    nothing = (frozenset(),) * clients
    start = State(nothing, nothing, (), nothing, nothing, frozenset())
    return count_states([start], lambda s: successors(s, frozenset(range(resources))), is_exclusive)
