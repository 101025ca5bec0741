"""The determinism guard rejects impure models and accepts pure ones."""

import cProfile
import sys
from importlib import import_module
from itertools import count
from textwrap import indent

import pytest

from seatrial import check
from seatrial.core.errors import WrongUsage
from seatrial.objects.guard.determinism import evaluate
from seatrial.objects.runtime.sets import StateSet

pytestmark = pytest.mark.slow

MODEL = """\
import contextlib, copy, datetime, enum, itertools, logging, random, re, sys, time, warnings
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from functools import cache, cached_property, lru_cache, partial
from typing import ClassVar
from seatrial import Process, System, may, require, scenario
{setup}
class P(Process):
    n = 0
    x = None
    names = {{"a", "b", "c"}}
    shared: ClassVar[list] = []
    @may
    def go(self):
        require(self.n < 2)
        self.n += 1
{step}
@scenario
def s():
    return System(p=P(x={initial}))
@s.always
def invariant(p):
    return {invariant}
"""
MODULE_IDS = count()
ENTRY = "@dataclass(frozen=True)\nclass E:\n    v: object"
ALIASED_GLOBAL = r"object in p\.\w+ that is also a global"
CACHED = "class C:\n def __init__(self, k): self.k, self.v = k, 0\n @lru_cache\n def get(self): return self.k + self.v"
LINKS = "L = [frozenset('xy')]"
ORDER = "iteration order of a set"


@pytest.fixture
def model(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    name = f"guarded{next(MODULE_IDS)}"

    def load(setup="", step="", initial="None", invariant="p.n < 3"):
        source = MODEL.format(setup=setup, step=indent(step, " " * 8), initial=initial, invariant=invariant)
        (tmp_path / f"{name}_helper.py").write_text("SEEN = set()\ndef record(): SEEN.add(1)\n")
        (tmp_path / f"{name}.py").write_text(source.replace("HELPER", f"{name}_helper"))
        return import_module(name).s

    return load


IMPURE = {
    "helper": ("S = set()\ndef f(): S.add(1)", "f()", "global S"),
    "equal value": ("L = []", "global L; L = []", "global L"),
    "new global": ("", "global N; N = 1", "global N"),
    "globals()": ("N1 = 0", "globals()[f'N{self.n}'] = 1", "global N1"),
    "nested": ("D = {1: ([],)}", "D[1][0].append(1)", "global D"),
    "disabled step": ("L = []", "L.append(1); require(False)", "global L"),
    "module": ("import HELPER", "HELPER.record()", "SEEN"),
    "late import": ("", "import HELPER; HELPER.SEEN.add(1)", "SEEN"),
    "class variable": ("", "self.shared.append(1)", "P.shared"),
    "class attribute": ("", "type(self).flag = 1", "P.flag"),
    "instance": ("class C: pass\nc = C()", "c.v = 1", "global c"),
    "slots": ("class C: __slots__ = ('v',)\nc = C()", "c.v = 1", "global c"),
    "operator": ("L = []\nclass C:\n def __neg__(self): L.append(1)", "-C()", "global L"),
    "closure": ("def g():\n k = 0\n def f():\n  nonlocal k; k = 1\n return f\nf = g()", "f()", "global k"),
    "default": ("def f(a=[]): a.append(1)", "f()", "default argument of f"),
    "function attribute": ("def f(): f.called = True", "f()", "attribute of f"),
    "count": ("C = itertools.count()", "next(C)", "global C"),
    "cycle": ("C = itertools.cycle(range(9))", "next(C)", "global C"),
    "generator": ("G = (i for i in range(99))", "next(G)", "global G"),
    "cache": ("@cache\ndef f(): return set()", "f().add(1)", "cached result of f"),
    "warm cache": ("@lru_cache\ndef f(): return {}\nf()", "f()[1] = 1", "cached result of f"),
    "cached method": ("@cache\ndef f(p): return p.n", "self.x = f(self)", "cache of f"),
    "shared Random": ("R = random.Random(1)", "R.random()", "global R"),
    "unseeded": ("", "random.Random().choice([1, 2])", "random.choice"),
    "numpy": ("import numpy as np", "np.random.rand()", "numpy.random"),
    "numpy generator": ("import numpy as np", "np.random.default_rng().random()", "it calls"),
    "map": ("", "list(map(random.getrandbits, [1]))", "random.getrandbits"),
    "partial": ("now = partial(time.time)", "now()", "time.time"),
    "date": ("", "datetime.datetime.now()", "datetime.now"),
    "key": ("", "sorted('ab', key=hash)", "hash"),
    "id": ("", "id(self)", "builtins.id"),
    "defaultdict": ("", "defaultdict(time.time)[1]", "time.time"),
    "factory": ("@dataclass\nclass C:\n t: float = field(default_factory=time.time)", "C()", "time.time"),
    "id factory": ("@dataclass\nclass C:\n t: int = field(default_factory=itertools.count().__next__)", "C()", "changes"),
    "bare except": ("", "try: self.send('nobody', 1)\nexcept: pass", "nobody"),
    "retry loop": ("", "while True:\n try: time.time(); break\n except: pass", "time.time"),
    "middle": ("", "self.x = next(iter(self.names)) == 'b'", ORDER),
    "tie": ("", "self.x = max(set('xy'), key=len)", ORDER),
    "display": ("", "for self.x in {'x', 'y'}: pass", ORDER),
    "comprehension": ("", "self.x = [*{c for c in 'xy'}]", ORDER),
    "keys": ("", "self.x, _ = dict(a=1, b=2).keys() - []", ORDER),
    "global set": ("Q = [{'x', 'y'}]", "for q in Q: self.x = ''.join(q)", ORDER),
    "pop": ("", "self.x = set.pop({'x', 'y'})", ORDER),
    "text": ("", "self.x = f'{self.names}'", ORDER),
    "large set": ("", "self.x = list(set('abcdefg'))[0] == 'e'", ORDER),
    "two sets": ("", "self.x = [*set('ab'), *set('xy')] == list('bayx')", ORDER),
    "cached order": ("@cache\ndef f(): return tuple(set('ab'))", "self.x = f()", ORDER),
    "short circuit": ("", "any({'a': 1}[k] for k in self.names)", ORDER),
    "enumerate": ("", "self.x = any(p == (0, 'b') for p in enumerate(self.names))", ORDER),
    "partial order": ("", "self.x = sorted({frozenset('a'), frozenset('b')})", ORDER),
    "thread": ("", "yield\nself.x = list(set('ab'))", ORDER),
    "dispatch": ("class C:\n def on_1(self): return [*set('ab')]", "self.x = getattr(C(), f'on_{1}')()", ORDER),
    "queue": ("import queue\nQ = queue.Queue()", "Q.put(1)", "global Q"),
    "environment": ("import os", "os.environ['GUARDED'] = '1'", "it calls os"),
    "enum attribute": ("F = enum.Enum('F', 'A')", "F.A.seen = True", "F.A"),
    "alias of hash": ("h = partial(hash, 'a')", "h()", "hash"),
    "stored global": ("L = []", "if self.n == 1: self.x = L\nelse: self.x.append(1)", ALIASED_GLOBAL),
    "stored and dropped": ("S = set()", "if self.n == 1: self.x = S\nelse: self.x.add(1); self.x = 0", ALIASED_GLOBAL),
    "shallow copy": ("D = {1: []}", "if self.n == 1: self.x = dict(D)\nelse: self.x[1] += [1]", ALIASED_GLOBAL),
    "stored cache": ("@cache\ndef f(): return {}", "if self.n == 1: self.x = f()\nelse: self.x[1] = 1", ALIASED_GLOBAL),
    "shared __dict__": ("class B:\n D = {}\n def __init__(self): self.__dict__ = self.D", "if self.x: self.x.v = 1\nelse: self.x = B()", ALIASED_GLOBAL),
    "thread variable": ("L = []", "v = L\nyield\nv.append(1)", ALIASED_GLOBAL),
    "cached helper": (CACHED, "self.x = self.x or C(0); self.x.v += 1; self.x.get()", "cache of get"),
    "cached by hash": (CACHED + "\n def __hash__(self): return 1", "self.x = self.x or C(0); self.x.v += 1; self.x.get()", "cache of get"),
    "global defaultdict": ("D = defaultdict(int)", "D[1]", "with .get"),
    "copied numbers": ("", "self.x = {*self.x}.pop() if self.x else {0, 8}", ORDER),
    "updated numbers": ("", "t = set(); t.update(self.x or ()); self.x = list(t.copy()) or {0, 8}", ORDER),
    "set subclass": ("class S(set): pass", "self.x = S('ab').pop()", ORDER),
    "stored subclass": ("class S(frozenset): pass", "self.x = list(self.x) if self.x else S('ab')", ORDER),
    "mapped sets": ("Q = [{'x', 'y'}]", "self.x = list(map(list, Q))", ORDER),
    "unpacked in a loop": (LINKS, "for a, b in L: self.x = a", ORDER),
    "unpacked in a generator": (LINKS, "self.x = min(a for a, b in L)", ORDER),
    "unpacked with a star": (LINKS, "for a, *rest in L: self.x = a", ORDER),
    "unpacked from a tuple": (LINKS, "for i, (a, b) in enumerate(L): self.x = a", ORDER),
    "unpacked from a list": (LINKS, "[(self.x, b)] = L", ORDER),
    "unpacked from a dict": ("D = {frozenset('xy'): 1}", "for (a, b), cost in D.items(): self.x = a", ORDER),
    "unpacked new sets": ("", "for a, b in map(frozenset, ['xy']): self.x = a", ORDER),
    "unpacked by zip": (LINKS, "self.x = next(zip(*L))", ORDER),
    "unpacked with keywords": (LINKS, "self.x = next(zip(*L, strict=True))", ORDER),
    "unpacked after an argument": (LINKS, "self.x = next(zip('ab', *L))", ORDER),
    "unpacked by dict": ("S = {frozenset('xy')}", "self.x = dict(S)", ORDER),
    "unpacked by starmap": (LINKS, "self.x = list(itertools.starmap(str.__add__, L))", ORDER),
    "unpacked by chain": ("D = {1: {'x', 'y'}}", "self.x = list(itertools.chain.from_iterable(D.values()))", ORDER),
    "unpacked by update": (LINKS, "self.x = {}; self.x.update(L)", ORDER),
    "dict order": ("", "self.x = list(self.x) if self.x else dict.fromkeys(self.names)", ORDER),
}  # fmt: skip

PURE = {
    "dataclasses": (ENTRY, "self.x = {E('a'), E('b')}; assert max(e.v for e in self.x) == 'b'"),
    "output": (ENTRY, "print(E(1), self.names); sys.stderr.write('x'); logging.error('%s', self.names)"),
    "warning": ("", "warnings.warn('model')"),
    "attrs": ("import attrs\n@attrs.frozen\nclass A:\n v: str", "self.x = repr(A('a')), {A('a')}"),
    "sorted list": ("from sortedcontainers import SortedList\nS = SortedList([1])", "self.x = repr(S), S[0]"),
    "pydantic": ("import pydantic\nclass M(pydantic.BaseModel, frozen=True):\n v: str", "self.x = len({M(v='a')})"),
    "cache": ("@lru_cache\ndef f(n): return [n]", "assert f(self.n) == [self.n]"),
    "cached method": ("@cache\ndef f(p): return len(p.names)", "assert f(self) == 3"),
    "cached property": ("class C:\n @cached_property\n def v(self): return 1\nc = C()", "self.x = c.v"),
    "deepcopy": ("", "self.x = copy.deepcopy([self.names, {'x', 'y'}])"),
    "seeded": ("", "self.x = copy.deepcopy(random.Random(self.n)).randrange(9)"),
    "flags": ("F = enum.Flag('F', 'A B')", "self.x = (F.A | F.B).value"),
    "regex": ("R = re.compile('a')", "assert R.match('a') and re.match('b+c', 'bc')"),
    "stable hash": ("", "self.x = hash((1, self.n))"),
    "own hash": ("class C:\n def __hash__(self): return hash('c')", "assert len({C(), C()}) == 2"),
    "unreached": ("", "if self.n > 5: time.time()"),
    "numbers": ("", "assert list({3, self.n}) == [self.n, 3] and set(range(3)).pop() == 0"),
    "type": ("", "assert type(self.names) is type({1}) is set and type(self.names).__name__ == 'set'"),
    "alias": ("", "if self.x: assert self.x[0][1] is self.x[1]\nd = defaultdict(set); self.x = d, d[1]"),
    "mutation": ("", "d = defaultdict(set); d[1].add(1); set.add(d[1], 2); d[1] |= {3}; assert d == {1: {1, 2, 3}}"),
    "dict": ("", "self.x = {k: v + 1 for k, v in self.x.items()} if self.x else dict.fromkeys(self.names, 0)"),
    "counter": ("", "self.x = self.x or Counter(self.names); assert self.x['z'] == 0"),
    "defaultdict": ("", "self.x = self.x or defaultdict(list)\nfor k in self.names: self.x[k].append(1)"),
    "log handler": ("class H(logging.Handler):\n def emit(self, r): L.append(r)\nL = []\nlog = logging.Logger('x'); log.addHandler(H())", "log.error('x')"),
    "libraries": ("import decimal, fractions, json, pathlib, threading\nD = pathlib.PurePath('a'); K = threading.Lock()", "with K: json.dumps([str(D), str(decimal.Decimal(1) / 3), str(fractions.Fraction(1, 2))])"),
    "single dispatch": ("import functools\n@functools.singledispatch\ndef f(v): return 1", "self.x = f(self.n)"),
    "local class": ("", "class C:\n def f(self): return super().__eq__(self)\nassert C().f()"),
    "match": ("", "match {self.n}:\n case set(v): self.x = {*v, 'a'}"),
    "shadowed closure": ("def g(v):\n def f(): return v, [v for v in (1, 2)]\n return f\nf = g(0)", "assert f() == (0, [1, 2])"),
    "stored global": ("L = [[1]]", "self.x = [*self.x, 1] if self.x else L"),
    "copied global": ("L = []", "if self.n == 1: self.x = list(L)\nelse: self.x.append(1)"),
    "stored settings": ("@dataclass\nclass C:\n @cached_property\n def v(self): return 1\nc = C()", "self.x = self.x.v if self.x else c"),
    "cached helper": (CACHED, "self.x = self.x or [C(1), C(2)]; assert [c.get() for c in self.x] == [1, 2]"),
    "idle poll": ("import select", "assert not hasattr(select, 'poll') or select.poll().poll(0) == []"),
    "type as key": ("H = {set: 1}", "t = type(self.names); assert H[t] == H[self.names.__class__] and [*map(type, [{1}])] == [set]"),
    "set subclass": ("class S(set): pass", "self.x = self.x or S('ab'); assert sorted(self.x) == ['a', 'b']"),
    "unrelated dict": ("", "if self.x: assert [*self.x] == [*'abc']\nself.x, self.names = dict.fromkeys('abc'), dict.fromkeys(self.names)"),
    "symmetric link": (LINKS, "for a, b in L: self.x = {a: b, b: a}['x']"),
    "joined sets": (LINKS, "assert set(itertools.chain(*L)) == frozenset.union(*L) == set().union(*L) == {'x', 'y'}"),
    "keywords of dict": (LINKS, "assert dict(links=L)['links'] == [*L] == L"),
    "eval": ("", "assert eval('lambda: 1')() == 1"),
    "handlers": ("", "with contextlib.suppress(KeyError):\n try: set().pop()\n finally: self.x = 1"),
}  # fmt: skip


@pytest.mark.parametrize(("setup", "step", "message"), IMPURE.values(), ids=IMPURE)
def test_impure_steps_are_rejected_every_time(model, setup, step, message):
    scenario = model(setup, step)
    for _ in range(2):
        with pytest.raises(WrongUsage, match=rf"{message}.*guarded\d+.py, line \d+"):
            check(scenario)


@pytest.mark.filterwarnings("ignore:model")
@pytest.mark.parametrize(("setup", "step"), PURE.values(), ids=PURE)
def test_pure_steps_hold(model, setup, step):
    if "pydantic" in setup:
        pytest.importorskip("pydantic")
    assert check(model(setup, step)).result.states == 3


@pytest.mark.parametrize(
    ("initial", "message"),
    [("random.random() < 2", "random"), ("next(C)", "different system"), ("list(set('ab'))", ORDER)],
)
def test_nondeterministic_scenarios_are_rejected(model, initial, message):
    with pytest.raises(WrongUsage, match=message):
        check(model("C = itertools.count()", initial=initial))


@pytest.mark.parametrize("initial", ["random.Random(1).random()", "{k: set() for k in set('ab')}"])
def test_deterministic_scenarios_hold(model, initial):
    assert check(model(initial=initial)).result.states == 3


@pytest.mark.parametrize(
    ("setup", "step", "initial", "invariant"),
    [
        ("L = []", "self.x.append(len(L))", "L", "True"),
        ("L = []", "self.x.append(1)", "L", "not L"),
        ("class B:\n def __init__(self, v=[]): self.v = v", "self.x.v.append(len(B().v))", "B()", "True"),
    ],
)
def test_mutating_an_initial_alias_is_rejected(model, setup, step, initial, invariant):
    with pytest.raises(WrongUsage, match=ALIASED_GLOBAL):
        check(model(setup, step, initial, invariant))


def test_a_global_that_only_initializes_a_field_is_state(model):
    assert check(model("L = []", "self.x.append(1)", "L")).result.states == 3


def test_a_property_may_read_a_missing_key(model):
    scenario = model(initial="defaultdict(lambda: defaultdict(set))", invariant="not p.x[1][2]")
    assert check(scenario).result.states == 3


def test_a_property_may_not_fill_a_missing_key(model):
    with pytest.raises(WrongUsage, match="may only read"):
        check(model(initial="defaultdict(set)", invariant="not p.x[1].add(2)"))


def test_a_check_restores_functions_and_classes(model):
    scenario = model("class S(set): pass\ndef f(): return S()", "f()")
    function = scenario.make.__globals__["f"]
    code = function.__code__
    check(scenario)
    assert function.__code__ is code
    assert type(function()).__iter__ is set.__iter__


def test_a_timeout_does_not_outlast_its_check(model, monkeypatch):
    scenario = model()
    with monkeypatch.context() as patch:
        patch.setattr("seatrial.objects.guard.runner.MAX_POLLS", 0)
        patch.setattr("seatrial.objects.runtime.watchdog.MAX_CALL_SECONDS", 0)
        check(scenario, violates="invariant")
    assert check(scenario).result.states == 3


def test_a_mutant_may_override_only_a_special_method(model):
    scenario = model()
    base = scenario.make.__globals__["P"]

    class Late(base):
        def __init__(self, x):
            super().__init__(x=x, n=3)

    class Same(base):
        pass

    check(scenario, mutant=Late, violates="invariant")
    with pytest.raises(WrongUsage, match="overrides nothing"):
        check(scenario, mutant=Same)


@pytest.mark.quick
def test_properties_are_guarded(model):
    with pytest.raises(WrongUsage, match=ORDER):
        check(model(invariant="list(p.names)[0] != 'b'"))


def test_changing_a_set_while_iterating_fails(model):
    report = check(model(step="for k in self.names: self.names.remove(k)"), violates="no-failure")
    assert "Set changed size during iteration" in report.trace.finding


def test_globals_may_change_between_checks(model):
    scenario = model("L = [1]", "assert L")
    assert check(scenario).result.states == 3
    scenario.make.__globals__["L"].clear()
    check(scenario, violates="no-failure")


def test_guard_works_under_a_profiler(model):
    scenario = model(step="random.choice([1, 2])")
    with cProfile.Profile():
        profiler = sys.getprofile()
        with pytest.raises(WrongUsage, match=r"random\.choice"):
            check(scenario)
        assert sys.getprofile() is profiler


@pytest.mark.parametrize(
    ("function", "runs"),
    [
        (lambda s: sorted(s)[1], 1),
        (lambda s: sum(len(k) for k in s), 1),
        (lambda s: any(k > "a" for k in s), 1),
        (lambda s: len(list(s)), 6),
    ],
)
def test_set_orders_are_enumerated_only_when_observable(function, runs):
    results = []
    evaluate(lambda call: results.append(call(function, StateSet("abc"))))
    assert results == [function(set("abc"))] * runs
