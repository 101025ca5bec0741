"""A message or a list of conditions never passes for true, and data that looks like one is left alone."""

import sys
from importlib import import_module
from itertools import count
from textwrap import indent

import pytest

from seatrial import CheckFailed, Cluster, WrongUsage, check
from seatrial.checker.check import check as search
from seatrial.checker.search.engines import Engine

pytestmark = pytest.mark.slow

MODEL = """\
from functools import partial
from seatrial import Process, System, may, require, scenario

WHY = "overdrawn"
REASONS = {{"low": "it is overdrawn"}}

class Account(Process):
    overdraft: int
    balance = 1
    flags = [False, True]
    labels = {{"a", "b"}}
    note = "no note"
    owner = None

    @may
    def withdraw(self):
        require(self.balance + self.overdraft > 0)
        self.balance -= 1
{step}

    def covered(self):
        return self.balance >= 0 or "overdrawn"

    def describe(self):
        return f"{{self}} is overdrawn"

def ok(a):
    return a.balance >= 0

def with_or(a):
    return ok(a) or f"{{a}} is overdrawn"

def with_if(a):
    if a.balance < 0:
        return "overdrawn"
    return True

def with_loop(a):
    for label in a.labels:
        if a.balance < 0:
            return "overdrawn"
    return True

def with_variable(a):
    for _ in [1]:
        text = f"{{a}} is overdrawn"
        if a.balance < 0:
            return text
    return ok(a)

def expect(condition, why):
    return condition or why

def owner(a):
    return a.owner or "the bank"

def problem(a):
    return None if ok(a) else "overdrawn"

def each_ok(accounts):
    return (ok(a) for a in accounts)

@scenario
def model(overdraft=1):
    return System(accounts=[Account(overdraft), Account(overdraft)])

@model.{kind}
def invariant(accounts):
    a, b = accounts
{body}
"""
MODULE_IDS = count()
ENGINES = {"plain": [Engine(), Engine(name="reference")], "test": [Engine()]}
"""By the prefix of a file. pytest's assertions change only where the hooks go, which both engines share."""


@pytest.fixture
def load(tmp_path, monkeypatch):
    """Import source with plain assertions or, as the name of its file selects, with those of pytest."""
    monkeypatch.syspath_prepend(tmp_path)
    names = []

    def load(source, prefix="plain"):
        names.append(f"{prefix}_values{next(MODULE_IDS)}")
        (tmp_path / f"{names[-1]}.py").write_text(source, encoding="utf-8")
        return import_module(names[-1])

    yield load
    for name in names:
        del sys.modules[name]


def bank(body="return True", step="", kind="always"):
    return MODEL.format(body=indent(body, " " * 4), step=indent(step, " " * 8), kind=kind)


def cases(guard, *bodies):
    """Return each body with the prefix of its file: one with an assertion is tried under pytest's too."""
    asserting = [(body, "test") for body in (guard, *bodies) if "assert" in body]
    return [
        pytest.param(guard, "plain", marks=pytest.mark.quick),
        *((body, "plain") for body in bodies),
        *asserting,
    ]


MESSAGES = [
    "return all(ok(x) or 'overdrawn' for x in accounts)",
    "return all([ok(x) or WHY for x in accounts])",
    "return all(ok(x) or '%s is overdrawn' % x for x in accounts)",
    "return all(ok(x) or x.describe() for x in accounts)",
    "return all(True if ok(x) else 'overdrawn' for x in accounts)",
    "return all('overdrawn' if x.balance < 0 else True for x in accounts)",
    "return all(ok(a) or 'overdrawn' for _ in a.labels)",
    "return all([ok(a) or 'overdrawn', True])",
    "return all(map(with_or, accounts))",
    "return all(map(lambda x: ok(x) or 'overdrawn', accounts))",
    "return all(x.covered() for x in accounts)",
    "return with_if(a) and b.balance < 2",
    "return with_loop(a) and b.balance < 2",
    "return bool(with_variable(a))",
    "return bool(partial(expect, why='it is overdrawn')(ok(a)))",
    "return all(ok(x) or REASONS['low'] for x in accounts)",
    "return all(expect(ok(x), '帳戶overdrawn') for x in accounts)",
    "return all((ok(x) or None) or 'overdrawn' for x in accounts)",
    "result = True\nif not ok(a):\n    result = 'overdrawn'\nreturn bool(result)",
    "assert with_or(a)",
    "for x in accounts:\n    assert with_if(x)",
    "result = ok(a) or 'overdrawn'\nassert result",
    "if not with_or(a):\n    return False\nreturn True",
    "return not [x for x in accounts if not with_or(x)]",
]


@pytest.mark.parametrize(("body", "prefix"), cases(*MESSAGES))
def test_a_nested_message_is_a_violation(load, body, prefix):
    model = load(bank(body), prefix).model
    for engine in ENGINES[prefix]:
        result = search(model, engine=engine).result
        assert "overdrawn" in result.violation.message
    assert "holds" == search(model, {"overdraft": 0}).verdict


COLLECTIONS = [
    "ok = [x.balance >= 0 for x in accounts]\nassert ok",
    "ok = []\nfor x in accounts:\n    ok.append(x.balance >= 0)\nassert ok, 'overdrawn'",
    "ok = [a.balance >= 0 for _ in a.labels]\nassert ok",
    "ok = {x.balance >= 0 for x in accounts}\nassert ok",
    "assert [ok(a), ok(b)]",
    "covered, small = [ok(a)], [a.balance < 2]\nassert covered and small",
    "assert {str(x): ok(x) for x in accounts}.values()",
    "assert tuple(map(ok, accounts))",
    "assert [ok(x) for x in accounts if x.flags]",
    "assert [with_or(a)]",
    "assert not accounts or [ok(a)]",
    "for row in [[ok(x)] for x in accounts]:\n    assert row",
]


@pytest.mark.parametrize(("body", "prefix"), cases(*COLLECTIONS))
def test_an_asserted_collection_with_a_false_condition_is_refused(load, body, prefix):
    model = load(bank(body), prefix).model
    for engine in ENGINES[prefix]:
        with pytest.raises(WrongUsage, match=r"put all.*line \d+"):
            search(model, engine=engine)
    assert "holds" == search(model, {"overdraft": 0}).verdict


@pytest.mark.parametrize(
    ("source", "remedy"),
    [
        (bank("assert each_ok(accounts)"), "put all"),
        (bank("assert ok(a) or 'overdrawn'\nreturn True"), "tests a message"),
        (bank("return (a.balance < 2 or 'overdrawn') and b.balance < 2"), "tests a message"),
        (bank("return all((ok(x), 'overdrawn') for x in accounts)"), "tests a tuple"),
        (bank(step="assert with_or(self) and self.balance < 2"), "tests a message"),
        (bank(step="assert all(ok(x) or 'overdrawn' for x in [self])"), "tests a message"),
        (bank(step="results = [ok(self)]\nassert results"), "put all"),
    ],
    ids=["generator", "assert", "and", "tuple", "helper in a step", "all in a step", "list in a step"],
)
def test_another_check_that_cannot_fail_is_refused(load, source, remedy):
    with pytest.raises(WrongUsage, match=remedy):
        check(load(source).model)


@pytest.mark.parametrize(
    ("body", "prefix"),
    cases(
        "assert [x for x in accounts if x.balance < 2]",
        "assert [x.balance for x in accounts if x.flags]",
        "assert [True for x in accounts if x.flags]",
        "assert a.flags and accounts[1].flags",
        "flags = a.flags\nassert flags",
        "votes = [ok(a), True]\nassert votes and any(votes)",
        "votes = [ok(a)]\nassert not votes or len(votes) == 1",
        "votes = [ok(a)]\nif not votes:\n    return False\nreturn True",
        "record = (a.balance, False)\nassert record",
        "return all(ok(x) or x.note for x in accounts)",
        "note = a.note\nreturn bool(ok(a) or note)",
        "name = str(a)\nreturn bool(ok(a) or name)",
        "return all((x.owner or 'nobody') == 'nobody' for x in accounts)",
        "return all(isinstance(x.owner or 'nobody', str) for x in accounts)",
        "return all(owner(x) and type(owner(x)) is str for x in accounts)",
        "name = a.owner or 'nobody'\nassert name",
        "votes = dict(enumerate(a.flags))\nassert votes",
        "return ok(a) or bool(problem(a))",
        "return ok(a) == (with_or(a) is True)",
    ),
)
def test_data_keeps_its_truth(load, body, prefix):
    model = load(bank(body), prefix).model
    for engine in ENGINES[prefix]:
        assert "holds" == search(model, engine=engine).verdict


def test_a_step_stores_and_tests_a_default_as_plain_text(load):
    step = "name = self.owner or 'the bank'\nassert name and self.flags\nself.owner = name"
    assert "holds" == search(load(bank("return type(a.owner or '') is str", step=step)).model).verdict


@pytest.mark.parametrize(("balance", "verdict"), [(0, "holds"), (5, "vacuous")])
def test_a_message_does_not_reach_a_witness(load, balance, verdict):
    body = f"return all(x.balance == {balance} or 'not yet' for x in accounts)"
    assert verdict == search(load(bank(body, kind="sometimes")).model).verdict


def test_the_code_is_restored_after_a_check(load):
    module = load(bank("return all(map(with_or, accounts))"))
    code = module.with_or.__code__
    check(module.model, overdraft=0)
    assert code is module.with_or.__code__


ADDED = """
def first_term(server):
    return server.term == 0 or f"{server.name} has a term"

def in_all(cluster):
    return all(s.term == 0 or f"{s.name} has a term" for s in cluster.servers)

def in_assert(cluster):
    for server in cluster.servers:
        assert first_term(server)

def in_list(cluster):
    ok = [s.term == 0 for s in cluster.servers]
    assert ok

def hosts_are_up(cluster):
    return all(host.is_up or f"{host.name} is down" for host in cluster.hosts)

def has_flags(cluster):
    assert cluster.accounts[0].flags

def by_method(cluster):
    return all(account.covered() for account in cluster.accounts)
"""


@pytest.mark.parametrize(
    ("name", "error", "message"),
    [
        ("in_all", CheckFailed, "n1 has a term"),
        ("in_assert", CheckFailed, "first_term"),
        ("in_list", WrongUsage, "put all"),
    ],
)
@pytest.mark.parametrize("prefix", ["plain", "test"])
def test_a_property_of_raft_follows_the_same_rules(load, name, error, message, prefix):
    properties = [getattr(load(ADDED, prefix), name)]
    with pytest.raises(error, match=message):
        check("raft-election", properties=properties)
    cluster = Cluster("raft", properties=properties)
    with pytest.raises(error, match=message):
        cluster.elect("n1")


def test_a_property_of_kubernetes_follows_the_same_rules(load):
    cluster = Cluster("kubernetes-stacked", properties=[load(ADDED).hosts_are_up])
    with pytest.raises(CheckFailed, match="cp1 is down"):
        cluster.crash("cp1")


def test_an_added_property_may_get_its_message_from_a_process(load):
    with pytest.raises(CheckFailed, match="overdrawn"):
        check(load(bank()).model, properties=[load(ADDED).by_method])


def test_a_helper_may_be_imported_inside_a_property(load, tmp_path):
    (tmp_path / "late_helper.py").write_text(ADDED)
    source = "def late(c):\n    import late_helper\n    return all(map(late_helper.first_term, c.servers))"
    cluster = Cluster("raft", properties=[load(source).late])
    with pytest.raises(CheckFailed, match="n1 has a term"):
        cluster.elect("n1")


def test_an_added_property_may_assert_a_field(load):
    assert check(load(bank()).model, properties=[load(ADDED).has_flags]).result.states == 9


def test_each_closure_of_a_function_is_judged_by_its_own_values(load):
    module = load(
        f"{bank()}\ndef lift(test):\n    def lifted(cluster):\n        assert test()\n    return lifted"
    )
    check(module.model, properties=[module.lift(lambda: True)])
    with pytest.raises(WrongUsage, match="put all"):
        check(module.model, properties=[module.lift(lambda: [False])])
