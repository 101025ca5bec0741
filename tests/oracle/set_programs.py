"""Random programs around a shared set of messages, in the style of the published specifications of Paxos."""

from random import Random

RECORDS = [
    "class Msg(NamedTuple):\n    kind: str\n    who: object\n    n: int",
    "@dataclass(frozen=True, order=True)\nclass Msg:\n    kind: str\n    who: object\n    n: int",
]

HELPERS = """
def is_a(m):
    return m.kind == "a"

def has(sent, kind, n):
    return any(m.kind == kind and m.n == n for m in sent)
"""

FILTERS = [
    "m.kind == 'a'",
    "m.kind.startswith('b')",
    "is_a(m) and m.n > self.n",
    "m.kind == 'b' and m.n == self.n",
    "m.who == self.me and m.n <= self.marks[m.n % 2]",
    "m.who != self.me or m.n == self.net.flag",
    "is_a(m) and Msg('b', m.who, m.n) not in sent",
    "m.n == 1 and has(sent, 'b', m.n)",
]

SENDS = ["self.net.sent = self.net.sent | {$M}", "self.net.sent |= {$M}", "self.net.sent -= {$M}"]
MUTATIONS = ["sent.add($M)", "sent.add($M)", "sent.update([$M, $M])", "sent.discard($M)", "sent |= {$M}"]

STATEMENTS = [
    "require(not any($F for m in sent))",
    "require(all($F for m in sent) or self.n)",
    "require($M in sent)",
    "require($M not in sent)",
    "require(len([m for m in sent if $F]) < 2)",
    "require(len(sent) != 3)",
    "self.n = choose(m for m in sent if $F).n",
    "self.n = choose([m.n for m in sent if $F])",
    "self.n = choose({m.n for m in sent if $F})",
    "self.n = choose(sent).n",
    "self.n = sum(1 for m in sent if $F) % 3",
    "self.n = sum(m.n for m in sent) % 3",
    "self.n = len({m.who for m in sent if $F})",
    "self.n = len(frozenset((m.kind, 0) for m in sent if $F))",
    "self.n = max(((m.n, m.kind) for m in sent if $F), default=(0,))[0]",
    "self.n = sorted([m.n for m in sent if $F] + [2])[0]",
    "self.n = len(set(sent) & {$M})",
    "self.n = len({$M} | sent) % 3",
    "self.marks[self.n % 2] = int(any($F for k in (0, 1) for m in sent if m.n == k))",
    "self.net.flag = int(has(sent, 'a', self.n))",
    "for m in sent:\n    if $F and m.n == 2:\n        return",
    "for m in sent:\n    k = m.n + 1\n    assert k < 4 or $F",
    "self.n = 0\nfor m in sent:\n    self.n = max(self.n, m.n)",
]

ORDER_DEPENDENT = [
    "self.n = [*[m.n for m in sent], 0][0]",
    "self.n = next((m.n for m in sent), 0)",
    "self.n = next(iter(set(m.n * 8 for m in sent)), 0) // 8",
    "self.n = int(type_of(max((m.n > 0 if is_a(m) else min(m.n, 1) for m in sent), default=0)))",
    "self.n = int(any(type_of(k) for k in {m.n > 0 if is_a(m) else min(m.n, 1) for m in sent}))",
    "self.n = int(any(type_of(k) for k in set(m.n > 0 if is_a(m) else min(m.n, 1) for m in sent)))",
    "m = Msg('a', 0, 0)\nfor m in sent:\n    assert m.n < 3\nself.n = m.n",
    "last = 0\nfor m in sent:\n    assert m.n + last < 5\n    last = m.n\nself.n = last",
    "for m in sent:\n    if m.n:\n        self.n = m.n\n        break",
    "for m in sent:\n    if m.n == 1:\n        return\n    if m.n == 2:\n        break\nself.n = 1",
    "try:\n    for m in sent:\n        assert not m.n\nexcept AssertionError:\n    self.n = m.n",
    "for m in sent:\n    try:\n        assert not m.n\n    except AssertionError:\n        self.n = m.n",
    "m = Msg('a', 0, 0)\nlast = lambda: m.n\nfor m in sent:\n    assert m.n < 3\nself.n = last()",
    "seen = [0]\nfor m in sent:\n    alias = seen\n    alias += [m.n]\nself.n = seen[-1]",
    "ones = iter([1])\nself.n = sum([m.n for m in sent if 1 in ones])",
    "seen = []\nself.n = sum([m.n for m in sent if is_first(seen)])",
    "self.n = len([m for m in sent if self.counts(m)]) * 0 + self.n",
    "self.n = sum(m.n for m in sent if self.is_unmarked)",
]
"""Each has a result that depends on the order of some set of these messages."""

CONJUNCTS = [
    "all(m.n < 3 for m in net.sent)",
    "all(m.kind in 'ab' and (m.n < 2 or m.who in (0, 1)) for m in net.sent)",
    "all(node.n < 3 and node.marks[0] < 2 for node in nodes)",
    "net.flag < 2",
    "nodes[0].n in known",
    "not (has(net.sent, 'a', $N) and has(net.sent, 'b', 2) and nodes[1].n == $N and net.flag)",
    "len([m for m in net.sent if m.n == $N]) < 4",
    "(Msg('b', 1, 2) not in net.sent or nodes[0].marks[1] + nodes[1].n < 3)",
    "len(net.sent) < 7",
]

CLAUSES = [
    "assert $C",
    "assert $C and $C",
    "if not $C:\n    return False",
    "if nodes[0].n == $N:\n    assert $C\nelse:\n    assert $C",
    "for m in net.sent:\n    assert m.n < 3\n    assert m.n + nodes[m.who].n < 4 or is_a(m) or not net.flag",
    "for node in nodes:\n    total = node.n + sum(node.marks)\n    assert total < 5\nassert total < 4",
    "if nodes[1].n == $N:\n    return $C",
]

TEMPLATE = """
from dataclasses import dataclass
from typing import NamedTuple
from seatrial import Process, Shared, System, choose, may, require, scenario

{record}
{helpers}
def type_of(value):
    return isinstance(value, bool)

def is_first(seen):
    seen.append(0)
    return len(seen) == 1

class Net(Shared):
    sent = {empty}
    flag = 0

class Node(Process):
    net: Net
    me: int
    n = 0
    marks = [0, 0]

    def counts(self, m):
        self.n = m.n
        return True

    @property
    def is_unmarked(self):
        was_unmarked = not self.marks[0]
        self.marks[0] = 1
        return was_unmarked
{steps}
@scenario
def s():
    return System(net=Net(), nodes=[Node(me=0), Node(me=1)])

@s.always
def invariant(net, nodes):
    known = [0, *range(1, 3)]
{clauses}
    return True
"""


def _indented(lines, depth):
    return "\n".join(" " * depth + line for text in lines for line in text.splitlines())


def _step(number, statements):
    body = _indented(["sent = self.net.sent", *statements], 8)
    return f"\n    @may\n    def step{number}(self):\n{body}\n"


def set_program(seed, extra=None):
    """Return the source of a program. `extra` is a statement for one more step."""
    random = Random(seed)  # noqa: S311  # no secret
    is_frozen = seed % 3 == 2
    sends = SENDS if is_frozen else [*SENDS, *MUTATIONS]
    steps = [["self.net.sent |= {Msg(choose('ab'), self.me, choose(range(1 + self.me, 3)))}"]]
    for _ in range(0 if extra else 3):
        statements = [*random.sample(STATEMENTS, random.randint(1, 2)), random.choice(sends)]
        statements.insert(random.randint(0, 2), statements.pop())
        steps.append(statements)
    source = TEMPLATE.format(
        record=RECORDS[seed % 2],
        helpers=HELPERS,
        empty="frozenset()" if is_frozen else "set()",
        steps="".join(_step(*step) for step in enumerate([*steps, [extra]] if extra else steps)),
        clauses=_indented(random.sample(CLAUSES, 3), 4),
    )
    holes = {
        "$F": [f"({text})" for text in FILTERS],
        "$M": ["Msg('a', self.me, self.n)", "Msg('b', self.me, self.n)", "Msg('a', 0, 1)", "Msg('b', 1, 2)"],
        "$C": CONJUNCTS,
        "$N": ["0", "1", "2"],
    }
    for hole, fillings in holes.items():
        while hole in source:
            source = source.replace(hole, random.choice(fillings), 1)
    return source
