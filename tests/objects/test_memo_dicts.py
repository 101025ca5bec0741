"""A dict outside the state may be filled only if its contents can change no result."""

import pytest
from source_models import load  # noqa: F401  # a fixture

from seatrial import WrongUsage, check

pytestmark = pytest.mark.slow

# ruff: noqa: F811  # the fixture

MODEL = """
from seatrial import Process, System, choose, may, remote, require, scenario
{setup}

class Counter(Process):
    n = 0
    results = ()

    @may
    def step(self):
        require(self.n < 3)
        self.n += 1
        self.results += ({call},)

@scenario
def s():
    return System(counter=Counter())

@s.always
def squares(counter):
    return counter.results == (1, 4, 9)[: counter.n] {more}
"""
USUAL = "D = {}\ndef f(n):\n if n not in D:\n  D[n] = n * n\n return D[n]"

ACCEPTED = {
    "not in": USUAL,
    "constant": "P = 2\n" + USUAL.replace("n * n", "n**P"),
    "annotated": USUAL.replace("D = {}", "D: dict[int, int] = {0: 0}"),
    "in": "D = dict()\ndef f(n):\n if n in D:\n  return D[n]\n value = n * n\n D[n] = value\n return value",
    "get": "D = {}\ndef f(n):\n value = D.get(n)\n if value is None:\n  value = D[n] = n * n\n return value",
    "try": "D = {}\ndef f(n):\n try:\n  return D[n]\n except KeyError:\n  D[n] = n * n\n  return D[n]",
    "recursive": "D = {}\ndef f(n):\n if not n:\n  return 0\n if n not in D:\n  D[n] = f(n - 1) + 2 * n - 1\n"
    " return D[n]",
    "key": "D = {}\ndef f(n, p=2):\n key = n, p\n if key not in D:\n  D[key] = n**p\n return D[key]",
    "default": "def f(n, D={}):\n if n not in D:\n  D[n] = n * n\n return D[n]",
    "decorator": "def memo(g):\n D = {}\n def wrapper(*args):\n  if args not in D:\n   D[args] = g(*args)\n"
    "  return D[args]\n return wrapper\n@memo\ndef f(n):\n return n * n",
}

REFUSED = {
    "an input is not in the key": (USUAL.replace("f(n)", "f(n, m=1)").replace("n * n", "n * n * m"), {}),
    "the key is computed": (USUAL.replace("[n]", "[n % 2]").replace("if n", "if n % 2"), {}),
    "the key is reassigned": (USUAL.replace("  D[n] =", "  n = abs(n)\n  D[n] ="), {}),
    "a miss differs from a hit": (USUAL.replace("n * n", "n * n\n  return 0"), {}),
    "a hit returns something else": (ACCEPTED["in"].replace("return D[n]", "return 0"), {}),
    "the value depends on the dict": (USUAL.replace("n * n", "len(D)"), {}),
    "the value is mutable": (USUAL.replace("n * n", "[n * n]"), {"call": "f(self.n)[0]"}),
    "equal keys differ": (USUAL, {"call": "f(float(self.n))"}),
    "it chooses": (USUAL.replace("n * n", "choose([n * n])"), {}),
    "a helper chooses": (
        "pick = choose\ndef g(n): return pick([n * n])\n" + USUAL.replace("n * n", "g(n)"),
        {},
    ),
    "a global changes for a moment": (
        "P = 1\ndef g(n):\n global P\n P = 2\n value = f(n)\n P = 1\n return value\n"
        + USUAL.replace("n * n", "n**P"),
        {"call": "g(self.n)"},
    ),
    "a list changes for a moment": (
        "P = [1]\ndef g(n):\n P.append(2)\n return [f(n), P.pop()][0]\n" + USUAL.replace("n * n", "n**P[-1]"),
        {"call": "g(self.n)"},
    ),
    "a property reads it": (USUAL, {"more": "and len(D) < 2"}),
    "it has an alias": (USUAL.replace("D = {}", "D = E = {}"), {"more": "and len(E) < 2"}),
    "reflection": (USUAL, {"more": "and len(globals()[chr(68)]) < 2"}),
    "closures share it": (
        (
            "D = {}\ndef make(p):\n def f(n):\n  if n not in D:\n   D[n] = n**p\n  return D[n]\n return f\n"
            "f = make(2)"
        ),
        {},
    ),
}


def model(setup, call="f(self.n)", more=""):
    return MODEL.format(setup=setup, call=call, more=more)


@pytest.mark.parametrize("form", ACCEPTED)
def test_memoization_is_accepted(load, form):
    report = check(load(model(ACCEPTED[form])).s)
    assert ("holds", 4) == (report.verdict, report.result.states)


@pytest.mark.parametrize("reason", REFUSED)
def test_any_other_dict_is_refused(load, reason):
    setup, parts = REFUSED[reason]
    with pytest.raises(WrongUsage, match=r"it changes the global [DE], .* memoize with functools.cache"):
        check(load(model(setup, **parts)).s)


def test_another_module_must_not_mention_it(load):
    module = load(model(USUAL))
    load(f"import {module.__name__}\ndef size():\n return len({module.__name__}.D)")
    with pytest.raises(WrongUsage, match="it changes the global D"):
        check(module.s)
