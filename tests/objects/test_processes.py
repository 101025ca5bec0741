"""Fields, references, messages and crashes behave as in plain Python, or are rejected with a location."""

import linecache
from itertools import count
from textwrap import dedent

import pytest

from seatrial import Durable, Process, System
from seatrial.checker.check import check
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.core.errors import WrongUsage
from seatrial.objects.scenario import Scenario

pytestmark = pytest.mark.slow

PRELUDE = """
import abc, attrs, copy, dataclasses, functools, sys
from dataclasses import dataclass, field, InitVar
from typing import *
from seatrial import Durable, Process, Shared, System, may, remote, require

class Once(Process):
    done = False
    @may
    def go(self):
        require(not self.done)
        self.done = True
        return self._run()

class Box:
    def __init__(self, item): self.item = item
    def __call__(self): self.item += 1
"""

CELLS = count()


def run(source, system="p=P()", engine=COMPILED, **options):
    """Check a model as a notebook would define it: its names cannot be imported."""
    source, file = (
        f"{PRELUDE}{dedent(source)}\ndef model(): return System({system})\n",
        f"cell{next(CELLS)}.py",
    )
    linecache.cache[file] = len(source), None, source.splitlines(keepends=True), file
    names = {"__name__": "__main__"}
    exec(compile(source, file, "exec"), names)  # noqa: S102  # the model under test
    scenario = Scenario(names["model"])
    if "invariant" in names:
        scenario.always(names["invariant"])
    return check(scenario, mutant=names.get("Mutant"), engine=Engine(engine), **options)


def states(*args, **options):
    """Return the number of states of a model whose assertions hold."""
    report = run(*args, **options)
    assert report.verdict == "holds", report.trace and report.trace.finding
    return report.result.states


PAIR = "p=P(), q=P()"

DECLARATIONS = {
    "mixin first": "class M: log = []\nclass P(M, Once):",
    "mixin last": "class M: log = []\nclass P(Once, M):",
    "mixin constructor": "class M:\n def __init__(self): self.log = []\nclass P(Once, M):",
    "dataclass mixin": "@dataclass\nclass M: log: list = field(default_factory=list)\nclass P(M, Once):",
    "abstract": "class P(Once, abc.ABC, Generic[TypeVar('T')]):\n log = []",
    "slots": "class P(Once):\n __slots__ = ('log', 'unused')\n def __init__(self): self.log = []",
    "dataclass": "@dataclass\nclass P(Once):\n log: list = field(default_factory=list)\n other: 'P'",
    "dataclass slots": "@dataclass(slots=True)\nclass P(Once):\n log: list = field(default_factory=list)",
    "attrs": "@attrs.define\nclass P(Once):\n log: list = attrs.Factory(list)\n other: 'P'",
    "post init": "class P(Once):\n n: InitVar[int] = 0\n def __post_init__(self, n): self.log = [0] * n",
    "default in init": "class P(Once):\n log = [0]\n def __init__(self): self.log.pop()",
    "hashable": "class P(Once):\n box = Box([])\n log = property(lambda self: self.box.item)",
    "aliased defaults": "class P(Once):\n log = []\n box = Box(log)\n"
    " def __init__(self): assert self.box.item is self.log",
    "cached": "class P(Once):\n @functools.cached_property\n def log(self): return []",
    "getattr": "class P(Once):\n data = {'log': []}\n def __getattr__(self, name): return self.data[name]",
    "setattr": "class P(Once):\n log = []\n def __setattr__(self, *args): object.__setattr__(self, *args)",
    "reader": "class P(Once):\n log = []\n def __getattribute__(*a): return object.__getattribute__(*a)",
    "falsy": "class P(Once):\n log = []\n def __len__(self): return 0\n def __eq__(self, other): return True",
    "colliding names": "class P(Once):\n log = []\n _log = shown = self = name = send = field0 = 0",
}  # fmt: skip


@pytest.mark.parametrize("head", DECLARATIONS.values(), ids=DECLARATIONS)
def test_each_process_has_its_own_field(head):
    """However a field is declared, it is private state that properties see."""
    source = f"{head}\n def _run(this): this.log.append(1)\n"
    assert states(source + "def invariant(p): return len(p.log) == p.done", PAIR) == 4
    assert "[1]" in run(source + "def invariant(p): return not p.log", PAIR).trace.finding


@pytest.mark.parametrize(
    ("hint", "condition"),
    [
        ("set['P']", "isinstance(x, set) and len(x) == 1"),
        ("'tuple[P, ...]'", "type(x) is tuple and self not in x"),
        ("Sequence[Self]", "type(x[0]) is P"),
        ("dict[str, 'P']", "[*x] == [*map(str, x.values())] != []"),
        ("Optional['P']", "type(x) is P and x is not self"),
        ("Shared | None", "x is None"),
        ("'P'", "(x <= self) == (self >= x) != (x > self)"),
        ("'P'", "copy.deepcopy([x, self])[0] is copy.copy(x) is x"),
        ("'P'", "x.SIZE == 3 and not hasattr(x, 'missing')"),
    ],
)
def test_references(hint, condition):
    """Fields that `System` fills in hold real instances."""
    source = f"class P(Once):\n x: {hint}\n SIZE = 3\n def _run(self):\n  x = self.x\n  assert {condition}"
    assert states(source, PAIR) == 4


def test_mutated_peer_list_is_state():
    source = """
    class P(Once):
        peers: list["P"]
        def _run(self): self.peers.pop()
    def invariant(p): return len(p.peers) != p.done
    """
    assert states(source, PAIR) == 4


def test_comparison_by_constant_fields():
    """A user's special methods work on other processes."""
    source = """
    class P(Once):
        other: "P"
        rank: int
        seen = set()
        def __eq__(self, other): return self.rank == other.rank
        def __hash__(self): return hash(self.rank)
        def __lt__(self, other): return self.rank < other.rank
        def __str__(self): return f"#{self.rank}"
        def __repr__(self): return f"{self.done}"
        def _run(self):
            self.seen = {self, self.other}
            assert str(min(self.seen)) == "#1" and repr(self.other) in "pq"
    def invariant(p): return (p in p.seen) == p.done
    """
    assert states(source, "p=P(rank=2), q=P(rank=1)") == 4


@pytest.mark.parametrize(
    ("handler", "call"),
    [
        ("def put(me, name, method)", "self.q.put(method=2, name=1)"),
        ("def put(me, self, /, *rest, name=0, **more)", "self.q.put(1, 2, name=1, self=3)"),
        ("def send(me, name)", "self.q.send(1)"),
        ("def restart(me, name)", "self.q.restart(1)"),
        ("def receive(me, name, sender)", "self.send('q', 1)"),
        ("@lambda f: lambda *a, **k: f(*a, **k)\n def put(me, name)", "self.q.put(name=1)"),
        ("@lambda f: functools.wraps(f)(lambda s: f(s, 1))\n def put(me, name)", "self.q.put()"),
        ("@functools.singledispatchmethod\n def put(me, name)", "self.q.put(1)"),
    ],
)
def test_handlers(handler, call):
    """A message arrives in a later step, whatever its handler is called or wrapped in."""
    source = f"class Q(Process):\n {handler}: assert name == 1\n"
    source += f"class P(Once):\n q: Q\n def _run(self): return {call}"
    assert states(source, "p=P(), q=Q()") == 3


def test_callback_in_a_message():
    """A bound method that another process calls is a message."""
    source = """
    class Q(Process):
        def get(self, reply): reply(1)
    class P(Once):
        q: Q
        def _run(self): self.q.get(self.got)
        def got(self, value): assert value == 1
    """
    assert states(source, "p=P(), q=Q()") == 4


@pytest.mark.parametrize(("target", "expected"), [("self", 2), ("remote(self)", 3)])
def test_self_call(target, expected):
    """Only `remote` makes the call a message."""
    source = f"class P(Once):\n def _run(self): {target}.put()\n def put(self): pass"
    assert run(source).result.states == expected


def test_swallowed_require():
    """The step stays disabled."""
    assert run("class P(Once):\n def _run(self):\n  try: require(False)\n  except: pass").result.states == 1


STATEMENT = "class P(Once):\n other: 'P'\n N = 0\n def get(self): return 1\n def _run(self): {}"


@pytest.mark.parametrize(
    ("statement", "error"),
    [
        ("sys.exit()", "SystemExit"),
        ("self.other.gett()", "did you mean get"),
        ("self.other.get(1)", "TypeError"),
    ],
)
def test_exceptions_are_violations(statement, error):
    """Plain Python raises these too."""
    violation = run(STATEMENT.format(statement), PAIR).trace.finding
    assert error in violation
    assert "(cell" in violation


@pytest.mark.parametrize(
    ("statement", "reason"),
    [
        ("self.other.done", "read by another"),
        ("vars(self.other)", "read by another"),
        ("self.other.done = 1", "set by another"),
        ("del self.other.done", "set by another"),
        ("setattr(self, 'N', self.other.N + 1)", "changes and is read"),
        ("self.other in {'p', 'q'}", "compared with its name"),
        ("self.done = self.other.get()", "has no result"),
        ("self.other.get()", "never gets"),
        ("self.other.go()", "is an action"),
        ("copy.deepcopy(self)", "cannot be copied"),
        ("self.dne = 1", "did you mean done"),
        ("yield", "plain def"),
    ],
)
def test_unsupported_statements_are_rejected(statement, reason):
    """Each error gives the file and line."""
    with pytest.raises(WrongUsage, match=rf"{reason}.*cell\d+\.py, line \d+"):
        run(STATEMENT.format(statement), PAIR)


@pytest.mark.parametrize(
    "declaration",
    [
        "n: Durable = 0",
        "n: Optional[Durable[int]] = 0",
        "n: 'None | Durable[Undefined[int]]' = 0",
        "n: 'Disk' = 0",
        "def __init__(self): self.n: Disk = 0",
        "n: Disk\n def __init__(self): self.n: int = 0",
    ],
)
def test_durable_spellings(declaration):
    """The counter survives the crash, so it reaches 2."""
    source = f"Disk = Durable[int]\nclass P(Once):\n {declaration}\n def _run(self): self.n += 1\n"
    assert "p.n is 2" in run(source + "def invariant(p): return p.n < 2", "p=P(), crashes=1").trace.finding


@pytest.mark.parametrize(
    ("disk", "path"), [("[]", ""), ("{'log': []}", "['log']"), ("(Box([]),)", "[0].item")]
)
def test_aliases_survive_a_crash(disk, path):
    """A reset field writes through to the surviving object."""
    source = f"""
    class P(Once):
        def __init__(self):
            self.disk: Durable = {disk}
            self.node = Box(self.disk{path})
        def _run(self): self.node.item.append(1)
    def invariant(p): return p.node.item is p.disk{path}
    """
    assert states(source, "p=P(), crashes=1") == 6


@pytest.mark.parametrize(
    ("source", "reason"),
    [
        ("class P(Once): log: list[Durable[int]] = []", "whole field"),
        ("class N: term: Durable[int] = 0\nclass P(Once): node = N()", "not a field of a process"),
        ("class P(Once):\n def restart(self, why): pass", "without arguments"),
        ("class P(Once):\n async def go(self): pass", "async"),
        ("class P(Once):\n def __init__(self): self.is_stopped = False", "reserved"),
    ],
)
def test_invalid_classes(source, reason):
    """These are rejected before the search starts."""
    with pytest.raises(WrongUsage, match=reason):
        run(source, "p=P(), crashes=1")


def test_mutant_of_a_base_class():
    """A subclass reaches the mutant through ``super()``."""
    source = """
    class Base(Once):
        def _run(self): pass
    class P(Base):
        def _run(self): super()._run()
    class Mutant(Base):
        def _run(self): raise ValueError("mutated")
    """
    assert "mutated" in run(source).trace.finding


def test_process_named_environment():
    """The name does not collide with the fault counters."""
    assert states("class P(Once):\n def _run(self): pass", "environment=P(), crashes=1") == 4


@pytest.mark.parametrize("engine", [REFERENCE, COMPILED])
def test_ordered_links_merge(engine):
    """A repeated message merges, and the rest keep their order unless a fault intervenes."""
    source = """
    class Q(Process):
        log = []
        def put(self, n): self.log.append(n)
    class P(Once):
        q: Q
        def _run(self):
            for n in (2, 1, 2): self.q.put(n)
    def invariant(q): return q.log == [2, 1][: len(q.log)]
    """
    system = "p=P(), q=Q(), ordered=True, merge_messages=True"
    assert states(source, system, engine) == 4
    assert "[1]" in run(source, f"{system}, losses=1", engine).trace.finding
    assert "[2, 2]" in run(source, f"{system}, duplicates=1", engine).trace.finding


@pytest.mark.parametrize("decorator", ["", "@functools.total_ordering"])
def test_own_order_replaces_the_default(decorator):
    """Python derives ``<`` from ``>``, and a mixin after `Process` can define ``__str__``."""
    source = f"""
    class Ranked:
        def __str__(self): return str(self.RANK)
    {decorator}
    class P(Once, Ranked):
        other: "P"
        RANK: int
        def __gt__(self, other): return self.RANK > other.RANK
        def _run(self): assert str(min(self, self.other)) == "1"
    """
    assert states(source, "p=P(RANK=2), q=P(RANK=1)") == 4


def test_shared_methods_are_not_messages():
    """A model need not exempt deliveries that cannot occur."""
    source = "class M(Shared):\n def get(self): pass\nclass P(Once):\n m: M\n def _run(self): self.m.get()"
    assert states(source, "p=P(), m=M()") == 2


def test_durable_is_never_ignored():
    """Uses of `Durable` that cannot be detected at run time are rejected."""

    class Called(Process):
        term = Durable[int](0)

    with pytest.raises(WrongUsage, match="is an annotation"):
        System(p=Called(), crashes=1)
    names = {"Durable": Durable, "Process": Process}
    exec("class P(Process):\n def __init__(self): self.n: Durable = 0", names)  # noqa: S102  # no source
    with pytest.raises(WrongUsage, match="no source"):
        System(p=names["P"](), crashes=1)
