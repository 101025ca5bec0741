"""Generate models that write to nested values in many ways. Some are faulty, or depend on a set's order."""

from random import Random

HEADER = """
import heapq
from collections import Counter, defaultdict, deque
from dataclasses import dataclass, field

from seatrial import Process, Shared, System, UnorderedDict, choose, may, require, scenario

OUTSIDE = []

@dataclass
class Record:
    step0: int = 0
    tags: list = field(default_factory=list)

@dataclass(slots=True)
class Slotted:
    value: int = 0

@dataclass(frozen=True)
class Pod:
    name: str
    load: int

class Board(Shared):
    notes = [0]

class Owner(Process):
    board: Board

    def __init__(self):
        self.n = 0
        self.flags = [1, 0]
        self.left, self.right = [0], []
        self.records = {"a": Record(), "b": Record()}
        self.slotted = Slotted()
        self.pair = ([], 0)
        self.pods = {Pod("p", 0), Pod("q", 1), Pod("r", 2)}
        self.names = {"x", "y", "z"}
        self.queue = deque([0], 2)
        self.counts = Counter()
        self.groups = defaultdict(list)
        self.table = UnorderedDict(u=0)
"""

WRITES = [
    "self.n = (self.n + 1) % 3",
    "self.flags[0] = bool(self.flags[0])",
    "self.flags.reverse()",
    "self.flags = [*self.flags]",
    "self.right.insert(0, self.left.pop()) if self.left else self.left.append(self.right.pop(0))",
    "self.left, self.right = self.right, self.left",
    "self.records[choose('ab')].step0 = self.n",
    "self.records[choose('ab')].tags[:] = [self.n]",
    "self.records['a'] = self.records.pop('a')",
    "self.records['b'] = Record()",
    "self.slotted.value = self.n",
    "heapq.heappushpop(self.flags, self.n)",
    "self.pair[0][:] = [self.n]",
    "self.pods.add(Pod('s', self.n))",
    "self.pods.discard(choose(self.pods))",
    "self.names ^= {choose(['x', 'w'])}",
    "self.queue.append(self.n)",
    "self.counts[self.n] = 1",
    "self.groups[self.n]",
    "self.table[choose('uv')] = self.n",
    "self.board.notes[0] = self.n",
    "self.n = count(self.pods) % 3",
    "self.n = len(sorted([p for p in self.pods if p.load < 9], key=lambda p: p.name)) % 3",
    "self.n = choose([p.load for p in self.pods])",
]

FAULTS = [
    "self.right = self.left",
    "self.records['a'].tags = self.records['b'].tags",
    "self.board.notes = self.flags",
    "self.left = OUTSIDE",
    "OUTSIDE.append(1)",
    "del self.slotted.value",
    "self.n //= self.n",
    "for name in self.names: self.names.add(name + 'x')",
    "self.n = len(min(self.pods, key=lambda p: p.load // 2).name + 'p') * (self.n + 1) % 3",
    "self.n = min(self.pods, key=lambda p: p.load // 2).load",
    "self.n = [p.load for p in self.pods][1]",
    "self.n = second(self.pods).load",
    "ys = [y for y in self.names]; self.n = int(second(self.pods).name == 'p' and ys[1] == 'x')",
    "self.n = int(marked(self.names) == marked(['x', 'y', 'z']))",
    "self.n = len(find(self.names, '~' if second(self.pods).name == 'q' else ''))",
]

GUARDS = ["self.n != 1", "self.left", "choose([True, False])", "len(self.pods) > 2", "self.flags[0]"]

INVARIANTS = [
    "count(owner.pods) < 9",
    "owner.records['a'].step0 + len(owner.records['b'].tags) < 3",
    "owner.n + owner.slotted.value + len(owner.right) < 2",
    "owner.n < 2 or second(owner.names) != 'x'",
]

FOOTER = """
def count(pods):
    total = 0
    for pod in pods:
        total += pod.load
    return total

def second(members):
    seen = []
    for member in members:
        seen.append(member)
    return seen[1]

def marked(names):
    return [name + "!" for name in names]

def find(names, lowest):
    for name in names:
        if name >= lowest:
            return "+" * (1 + (name == "z"))
    return "+"

@scenario
def model():
    return System(owner=Owner(), board=Board())

@model.always
def is_valid(owner):
    return {}
"""


def direct_program(seed):
    """Return the source of a model. Its steps often write first, and are disabled afterwards."""
    random = Random(seed)  # noqa: S311
    lines = [HEADER, f"    @may\n    def tick(self):\n        {WRITES[0]}"]
    faulty_step = random.randrange(6)
    for step in range(3):
        body = random.sample(WRITES, 3)
        body.insert(random.randint(0, 3), f"require({random.choice(GUARDS)})")
        if step == faulty_step:
            body += ["require(self.n != 1)", random.choice(FAULTS)]
        lines += [f"    @may\n    def step{step}(self):", *(f"        {line}" for line in body)]
    return "\n".join([*lines, FOOTER.format(*random.choices(INVARIANTS, [3, 3, 3, 1]))])


def faulty_program(number):
    """Return the source of a model whose only step is the fault with this number."""
    return "\n".join(
        [HEADER, f"    @may\n    def step(self):\n        {FAULTS[number]}", FOOTER.format("owner.n < 9")]
    )
