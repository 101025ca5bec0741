"""How property results are interpreted. Functions are compiled from text to avoid pytest's rewriting."""

import subprocess
import sys
from functools import wraps
from textwrap import indent
from unittest import TestCase

import pytest

from seatrial import Process, Scenario, System, WrongUsage, require, will
from seatrial.checker.check import check

pytestmark = pytest.mark.slow

HELPERS = """
def same(a, b):
    assert a == b
def indirectly(a, b):
    same(a, b)
def is_small(p):
    assert p.x >= 0
    return p.x < 1
def expect(condition):
    return condition or "unexpected"
"""


class Log:
    def validate(self, x):
        if x > 2:
            raise ValueError(x)


class Counter(Process):
    x = 0
    leader = None
    role = ""

    def __init__(self):
        self.log, self.items = Log(), []

    @will
    def count(self):
        require(self.x < 2)
        self.x += 1
        self.role = "counting"

    def is_done(self):
        return self.x == 2


def verdict(kind, body, decorator=lambda function: function):
    namespace = {"__name__": __name__, "require": require, "sys": sys, "pytest": pytest, "case": TestCase()}
    exec(f"{HELPERS}\ndef prop(p):\n{indent(body, '    ')}", namespace)  # noqa: S102  # the test's own code
    model = Scenario(lambda: System(p=Counter()))
    model.never = ["deliver"]
    getattr(model, kind)(decorator(namespace["prop"]))
    return check(model).verdict


@pytest.mark.parametrize(
    "body",
    [
        "assert p.x <= N",
        "assert 0 <= p.x <= N, f'{p.x}'",
        "same(p.x <= N, True)",
        "return same(p.x <= N, True)",
        "if p.x:\n  indirectly(p.x <= N, True)",
        "for x in range(p.x):\n  same(x < N, True)",
        "def inner():\n  assert p.x <= N\ninner()",
        "p.log.validate(p.x + 2 - N)",
        "case.assertLessEqual(p.x, N)",
        "if p.x > N:\n  pytest.fail('large')",
        "if p.x > N:\n  sys.exit(0)\nreturn True",
        "if not p.x:\n  return True\nassert p.x <= N",
        "if not p.x:\n  return\nassert p.x <= N",
        "assert p.x >= 0\nfor x in [p.x]:\n  if x > N:\n    return f'{x} is large'",
        "return vars(p)['x'] <= N",
        "return object.__getattribute__(p, 'x') <= N",
    ],
)
def test_invariant(body):
    assert "holds" == verdict("always", body.replace("N", "2"))
    assert "violated" == verdict("always", body.replace("N", "1"))


@pytest.mark.parametrize(
    "body",
    [
        "assert p.x == N",
        "same(p.x, N)",
        "return p.x == N or 'not yet'",
        "return p.x == N or f'{p.x} is wrong'",
        "return p.x == N or 'x is %d' % p.x",
        "return p.x == N or 'x is {}'.format(p.x)",
        "return p.x and (p.x == N or 'not yet')",
        "return True if p.x == N else 'not yet'",
        "if p.x != N:\n  return 'not yet'\nreturn True",
        "return expect(p.x == N)",
        "return p.x == N and 'reached'",
        "return (p.x == N and 'reached') or (p.x == 9 and 'also reached')",
        "return 'reached' if p.x == N else None",
        "return p.x == N and p.role",
        "if p.x == N:\n  return True\nassert p.x >= 0",
        "assert p.x >= 0\nif p.x == N:\n  return 'reached'",
        "assert p.x >= 0\nreturn p.x == N or p.leader",
    ],
)
def test_witness(body):
    assert "holds" == verdict("sometimes", body.replace("= N", "= 2").replace("N)", "2)"))
    assert "vacuous" == verdict("sometimes", body.replace("= N", "= 5").replace("N)", "5)"))


@pytest.mark.parametrize(
    ("kind", "body", "message"),
    [
        ("always", "p.x < 1", "returned None"),
        ("always", "is_small(p)", "returned None"),
        ("always", "assert p.x >= 0\np.x < 1", "returned None"),
        ("always", "assert p.x >= 0\np.is_done()", "returned None"),
        ("always", "same(1, 1)\nall(x < 1 for x in [p.x])", "returned None"),
        ("eventually", "assert p.x >= 0\nreturn p.leader and p.x > 0", "returned None"),
        ("eventually", "assert p.x >= 0\nif p.leader:\n  return True", "returned None"),
        ("eventually", "if p.x >= 0:\n  return p.leader\nassert p.x", "returned None"),
        ("sometimes", "p.x == 1", "returned None"),
        ("sometimes", "return p.is_done", "always true"),
        ("sometimes", "return (x for x in p.items)", "always true"),
        ("sometimes", "yield False", "generator"),
        ("sometimes", "sys.exit(0)", "raised SystemExit"),
        ("eventually", "return 1 / p.x > 0", "raised ZeroDivisionError"),
        ("always", "return p.items", r"returned \[\]"),
        ("always", "return p.itms", "did you mean items"),
        ("always", "require(p.x)\nreturn True", "only in a step"),
        ("always", "if p.x == 2:\n  p.items.append(1)\nreturn True", "changes p"),
        ("always", "p.x = 0\nreturn True", "changes p"),
    ],
)
def test_invalid_property_is_rejected(kind, body, message):
    with pytest.raises(WrongUsage, match=rf"property prop \(<string>, line \d+\): .*{message}"):
        verdict(kind, body)


def test_a_decorator_keeps_the_meaning_of_none():
    def decorator(function):
        @wraps(function)
        def wrapper(*args):
            return function(*args)

        return wrapper

    assert "holds" == verdict("always", "assert p.x < 3", decorator)
    with pytest.raises(WrongUsage, match="returned None"):
        verdict("always", "p.x < 3", decorator)


def test_assertions_removed_by_python_are_rejected(tmp_path):
    script = tmp_path / "optimized.py"
    script.write_text(
        "from seatrial import Process, Scenario, System\n"
        "class P(Process): x = 0\n"
        "def helper(p): assert p.x\n"
        "s = Scenario(lambda: System(p=P()))\n"
        "@s.always\n"
        "def prop(p): helper(p); return True\n"
        "s.as_scenario()\n"
    )
    result = subprocess.run([sys.executable, "-O", script], capture_output=True, text=True, check=False)
    assert "python -O removes its assert statements" in result.stderr
