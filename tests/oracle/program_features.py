"""The Python features that random programs combine, as fragments of source.

Every program has a process class `Node` with a counter `n` and a field `slot` for any value.
"""

from dataclasses import dataclass, field


@dataclass
class Feature:
    module: str = ""
    """Imports and definitions."""
    fields: dict = field(default_factory=dict)
    """Initial values of fields, which may end up in a base class, a mixin or `__init__`, or be durable."""
    init: str = ""
    members: str = ""
    updates: list = field(default_factory=list)
    """Statements for any method. They keep the state space finite, given the `limits`."""
    values: list = field(default_factory=list)
    """Expressions to store in `slot` or to send."""
    conditions: list = field(default_factory=list)
    """Boolean expressions, mostly false at first."""
    limits: dict = field(default_factory=dict)
    needs: tuple = ()


BOX = "class Box:\n    def __init__(self, content):\n        self.content = content"

FEATURES = {
    # These change the structure of a program: see `random_programs`.
    "plain": Feature(),
    "messages": Feature(),
    "inheritance": Feature(),
    "mixins": Feature(needs=("sets",)),
    "durable": Feature(),
    "threads": Feature(),
    "choices": Feature(),
    "bindings": Feature(),
    "initial states": Feature(module="from seatrial import choose, initially"),
    "message properties": Feature(needs=("messages",)),
    "system steps": Feature(),
    "choose": Feature(
        module="from seatrial import choose",
        updates=[
            "self.n = choose(range(3))",
            "self.n = choose(range(self.n, 3))",
            "self.n = choose(k for k in (0, 2) if k < self.n)",
            "self.n = choose((0, 1)) + choose({0, 1}); require(self.n != 1)",
            "if choose([False, True]):\n    self.slot = choose('ab')",
            "self.slot = [[0], [0]]; choose(self.slot)[0] = 1",
        ],
        values=["choose((1, True, 1.0, 1))", "choose({self, *self.peers})", "choose([None, [self.n]])"],
        conditions=["self.slot == 'b'", "self.slot is True", "self.slot == [[0], [1]]"],
    ),
    "assertions": Feature(module="def expect(condition):\n    assert condition"),
    "decorators": Feature(
        module="""
import functools
def traced(function):
    @functools.wraps(function)
    def wrapper(*args, **kwargs):
        return function(*args, **kwargs)
    return wrapper""",
        members="@property\ndef odd(self):\n    return self.n == 1\n"
        "@staticmethod\ndef flip(n):\n    return int(not n)",
        updates=["self.n = self.flip(self.n)"],
        conditions=["self.odd"],
    ),
    "shared": Feature(
        module="""
class Memory(Shared):
    cells = [0, 0]
    owner = None
    def swap(self):
        self.cells.reverse()""",
        members="memory: Memory",
        updates=[
            "self.memory.cells[0] = 1",
            "self.memory.cells[1] = 1; self.memory.swap()",
            "self.n, self.memory.cells[0] = self.memory.cells[0], 1",
            "require(self.memory.owner is None); self.memory.owner = self",
            "self.memory.owner = None if self.memory.owner is self else self",
        ],
        conditions=["self.memory.cells[0] == 1", "self.memory.owner is self"],
        needs=("threads",),
    ),
    "thread helpers": Feature(
        members="def exchange(self, new):\n    old = self.n\n    yield\n    self.n = new\n    return old",
        needs=("threads",),
    ),
    "cached properties": Feature(
        module="from functools import cached_property",
        members="@cached_property\ndef first(self):\n    return [self.n]",
        updates=["self.n = int(not self.first[0])", "self.first[0] = 1"],
        values=["self.first"],
    ),
    "container subclasses": Feature(
        module="""
class Versioned(dict):
    revision = 0
    def __setitem__(self, key, value):
        self.revision = (self.revision + 1) % 3
        super().__setitem__(key, value)""",
        fields={"store": "Versioned()"},
        updates=["self.store['k'] = 1", "self.store.clear()"],
        conditions=["self.store.revision == 2", "'k' in self.store"],
    ),
    "numbers": Feature(
        values=["1", "1.0", "True", "(1,)", "(True,)", "{1.0}", "'1'", "b'1'", "{1: 0}", "{True: 0}"],
        conditions=["self.slot == 1", "self.slot is True", "type(self.slot) is float"],
    ),
    "sentinels": Feature(
        module="EMPTY, GONE = object(), object()",
        fields={"cell": "EMPTY"},
        updates=["self.cell = GONE if self.cell is EMPTY else EMPTY", "self.n = int(self.cell is EMPTY)"],
        values=["GONE", "self.cell", "[GONE]", "{EMPTY: GONE}"],
        conditions=["self.cell is GONE", "self.slot is self.cell", "self.slot == [GONE]"],
    ),
    "callables": Feature(
        module="def double(n):\n    return 2 * n",
        values=["double", "int", "Node", "(double, len)"],
        conditions=["self.slot is double", "self.slot is type(self)"],
    ),
    "enums": Feature(
        module="""
import enum
class Role(enum.Enum):
    IDLE = 0
    BUSY = 1
class Right(enum.IntFlag):
    READ = 1
    WRITE = 2""",
        fields={"role": "Role.IDLE"},
        updates=["self.role = Role(1 - self.role.value)", "self.role = Role.BUSY"],
        values=["self.role", "Right.READ", "Right.READ | Right.WRITE", "{Role.BUSY: 1}"],
        conditions=["self.role is Role.BUSY", "self.slot is self.role", "isinstance(self.slot, Right)"],
    ),
    "dataclasses": Feature(
        module="""
from dataclasses import dataclass, replace
@dataclass(frozen=True, slots=True)
class Entry:
    term: int
@dataclass
class Log:
    last: Entry
    entries: set""",
        fields={"log": "Log(Entry(0), set())"},
        updates=[
            "self.log.last = replace(self.log.last, term=1)",
            "self.log.entries.add(Entry(self.n))",
            "self.log.entries |= {Entry(0), Entry(1)}; self.n = max(e.term for e in self.log.entries)",
            "self.log = replace(self.log, last=Entry(1))",
        ],
        values=["Entry(1)", "self.log", "repr(self.log.last)"],
        conditions=["self.log.last == Entry(1)", "Entry(0) in self.log.entries", "self.slot == self.log"],
    ),
    "sets": Feature(
        fields={"seen": "set()"},
        updates=[
            "self.seen.add('x')",
            "self.seen ^= {'x', 'y'}",
            "self.seen.add('xyz'[self.n])",
            "self.seen = {max(word, 'y') for word in self.seen | {'x'}}",
        ],
        values=["frozenset(self.seen)", "sorted(self.seen)", "self.seen"],
        conditions=["'x' in self.seen", "any(word > 'x' for word in self.seen)"],
    ),
    "nested containers": Feature(
        fields={"table": "{'a': [0], 'b': ([], {})}"},
        updates=[
            "self.table['a'][0] ^= 1",
            "self.table['a'] = self.table.pop('a')",
            "self.table['b'][0][:] = [self.n]",
            "self.table['b'][1].setdefault(self.n % 2, self.table['a'])",
        ],
        values=["self.table['a']", "dict(self.table)", "list(self.table)"],
        conditions=["next(iter(self.table)) == 'b'", "self.slot == [1]", "any(self.table['b'])"],
    ),
    "collections": Feature(
        module="from collections import Counter, defaultdict, deque, namedtuple\n"
        "Pair = namedtuple('Pair', 'a b')",
        fields={"recent": "deque(maxlen=2)", "index": "defaultdict(list)"},
        updates=["self.recent.append(self.n % 2)", "self.index[self.n % 2][:] = [1]", "self.index[0]"],
        values=["Pair(0, 1)", "(0, 1)", "Counter(self.recent)", "self.recent"],
        conditions=["len(self.recent) == 2", "0 in self.index", "isinstance(self.slot, Pair)"],
    ),
    "aliases": Feature(
        module=BOX,
        fields={"disk": "[0]"},
        init="self.box = Box(self.disk)",
        updates=[
            "self.box.content[0] = min(self.box.content[0] + 1, 2)",
            "self.disk[0] = 1",
            "self.box.content = list(self.disk)",
            "self.box = Box(self.disk); self.box.parent = self.box",
        ],
        values=["self.disk", "[self.disk, self.box.content]", "self.box"],
        conditions=["self.disk != self.box.content", "self.disk == [2]", "self.slot is self.disk"],
    ),
    "durable aliases": Feature(needs=("durable", "aliases")),
    "references": Feature(
        module="import copy",
        updates=[
            "self.n = int(any(isinstance(peer, Node) for peer in self.peers))",
            "self.n = int(type(self.slot) is type(self))",
        ],
        values=[
            "self",
            "set(self.peers)",
            "len([peer for peer in set(self.peers) if peer != self])",
            "copy.deepcopy({peer: 0 for peer in self.peers})",
        ],
        conditions=["isinstance(self.slot, Node)", "any(self.slot is peer for peer in self.peers)"],
        needs=("messages",),
    ),
    "ordering": Feature(
        updates=["self.n = sum(self >= peer for peer in self.peers)"],
        values=["max([self, *self.peers])"],
        conditions=["self.slot is self"],
    ),
    "names": Feature(
        fields={"shown": "False", "_n": "0", "name": "''"},
        updates=["self.shown = True", "self._n = 1 - self._n", "self.name = 'environment'"],
        conditions=["self.shown", "self._n > self.n", "self.name != ''"],
    ),
    "instance dictionaries": Feature(
        module="""
import copy
class Registry:
    def first(self):
        return next(iter(vars(self)), None)""",
        fields={"registry": "Registry()"},
        init="self.front = 0; self.back = 0",
        members="def seats(self):\n    return [name for name in vars(self) if name in ('back', 'front')]",
        updates=[
            "setattr(self.registry, 'aba'[self.n], 1)",
            "self.registry.b = 1; self.registry.a = 1",
            "self.registry.a = vars(self.registry).pop('a', 1); self.registry.b = 1",
            "require(not self.back); setattr(self, self.seats()[0], 1)",
            "self.n = int(type(vars(self)) is dict)",
            "self.back = 1 - copy.copy(self.__dict__)['back']",
        ],
        values=["self.seats()", "list(self.registry.__dict__)"],
        conditions=["self.registry.first() == 'b'", "self.front > self.back"],
    ),
    "slots": Feature(
        members="__slots__ = ('mark',)\nSTEP: ClassVar[int] = 1",
        init="self.mark = 0",
        updates=["self.mark = self.STEP - self.mark"],
        conditions=["self.mark == 1"],
    ),
    "limits": Feature(
        fields={"clock": "0.0", "queue": "None"},
        updates=["self.clock += 0.75", "self.queue = [*(self.queue or ()), 7]"],
        conditions=["self.clock > 1", "self.clock > 2", "self.queue == [7, 7]"],
        limits={"Node.clock": 2, "Node.queue": 1},
    ),
    "nested limits": Feature(
        module=BOX,
        fields={"term": "Box(0)"},
        updates=["self.term.content += 1"],
        conditions=["self.term.content == 2", "self.term.content == 3"],
        limits={"Node.term.content": 2},
    ),
    "exceptions": Feature(
        module="import sys",
        updates=[
            "self.n = [1, 2][self.n]",
            "assert self.n != 1",
            "if self.n:\n    sys.exit()",
            "try:\n    self.n = 1 // self.n\nexcept ZeroDivisionError:\n    self.n = 2",
        ],
    ),
    "impurity": Feature(
        module="import random, time\nCALLS = []\ndef record():\n    CALLS.append(1)",
        updates=[f"if self.n:\n    {call}" for call in ("record()", "random.random()", "time.time()")],
    ),
}
