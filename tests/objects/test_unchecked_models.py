"""A model with a check that cannot fail, or a declaration that nothing checks, does not pass.

Each mistake is written as ``<<wrong|||right>>``, and the right variant must pass without a warning.
"""

import re
import warnings
from textwrap import dedent

import pytest
from console import run_in_process
from hypothesis import Phase, settings
from hypothesis.database import InMemoryExampleDatabase
from source_models import load  # noqa: F401  # a fixture

from seatrial import CheckFailed, Cluster, Fuzz, WrongUsage, check, replay

pytestmark = pytest.mark.slow

# ruff: noqa: F811  # the fixture

QUICK = settings(max_examples=5, stateful_step_count=5, derandomize=True, database=None)

BANK = """
from types import SimpleNamespace
from seatrial import *

class Account(Process):
    balance = 1

    def is_covered(self):
        return self.balance >= 0

    @may
    def withdraw(self):
        require(self.balance > 0)
        self.balance -= 1
        STEP

@scenario
def model():
    return System(accounts=[Account(), Account()])

def is_solvent(account):
    return account.balance >= 0

@model.always
def covered(accounts):
    first = accounts[0]
    CHECK
"""


def variants(source):
    return [re.sub(r"(?s)<<(.*?)\|\|\|(.*?)>>", side, source) for side in (r"\1", r"\2")]


def bank(check="return is_solvent(first)", step="pass", end=""):
    return BANK.replace("CHECK", check).replace("STEP", step) + dedent(end)


def fuzz(model, **members):
    test = type("TestModel", (Fuzz,), {"scenario": model, "settings": QUICK} | members)
    test().test_keeps_its_properties()
    return test.fuzzed


@pytest.fixture(autouse=True)
def _in_a_temporary_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


# Checks that cannot fail

IDLE = {
    "assert <<|||all>>(account.balance >= 0 for account in accounts)": "put all",
    "assert <<|||all>>([account.is_covered() for account in accounts])": "put all",
    "return all(<<|||all>>(a.balance + b.balance >= 0 for a in accounts) for b in accounts)": "put all",
    "assert <<(first.balance >= 0, 'overdrawn')|||first.balance >= 0, 'overdrawn'>>": "tests a tuple",
    "<<|||assert >>first.balance >= 0; return True": "put assert",
    "<<|||assert >>first.balance == 0 or first.balance == 1; return True": "put assert",
    "<<|||assert >>all(account.balance >= 0 for account in accounts); return True": "put assert",
    "return all(account.is_covered<<|||()>> for account in accounts)": "is_covered is tested, but not called",
    "return not any(not account.is_covered<<|||()>> for account in accounts)": "not called",
    "assert first.is_covered<<|||()>>": "not called",
    "assert first.balance > 0 or first.is_covered<<|||()>>": "not called",
    "return first.is_covered<<|||()>> and first.balance < 2": "not called",
    "return first.is_covered<<|||()>> != False": "not called",
    "assert is_solvent<<|||(first)>>": "is_solvent is tested",
}


@pytest.mark.filterwarnings("ignore::SyntaxWarning")
@pytest.mark.parametrize("line", IDLE)
def test_a_check_that_cannot_fail_is_refused(load, line):
    wrong, right = variants(bank(line))
    check(load(right).model)
    with pytest.raises(WrongUsage, match=rf"{IDLE[line]}.*line 27"):
        check(load(wrong).model)


@pytest.mark.parametrize(
    "step", ["assert self.is_covered<<|||()>>", "assert <<|||all>>(n >= 0 for n in [self.balance])"]
)
def test_an_assertion_in_a_step_must_be_able_to_fail(load, step):
    wrong, right = variants(bank(step=step))
    fuzz(load(right).model)
    with pytest.raises(WrongUsage, match="line 15"):
        fuzz(load(wrong).model)


@pytest.mark.parametrize(
    "line",
    [
        "assert [account for account in accounts if account.is_covered()]",
        "assert {account.balance for account in accounts}",
        "return all(map(Account.is_covered, accounts))",
        "return (None or first.is_covered)()",
        "assert SimpleNamespace(is_covered=True).is_covered",
        "any(is_solvent(account) for account in accounts); return True",
    ],
)
def test_similar_code_that_has_a_purpose_passes(load, line):
    check(load(bank(line)).model)


def test_an_added_property_must_be_able_to_fail(load):
    added = "\ndef mine(cluster):\n    assert cluster.accounts[0].is_covered<<|||()>>\n"
    wrong, right = map(load, variants(bank(end=added)))
    check(right.model, properties=[right.mine])
    for run in (check, Cluster):
        with pytest.raises(WrongUsage, match="property mine: is_covered is tested"):
            run(wrong.model, properties=[wrong.mine])


def test_a_violation_stands_and_replays_beside_a_check_that_cannot_fail(load):
    module = load(bank("assert first.is_covered; assert first.balance"))
    with pytest.warns(match="not called"), pytest.raises(CheckFailed) as failure:
        check(module.model)
    assert replay(failure.value.trace).finding


# Properties without a decorator


@pytest.mark.parametrize("run", [check, fuzz])
def test_a_forgotten_assertion_is_refused(load, run):
    function = "def stays_full(one: Account): assert one.balance == 1"
    with pytest.raises(WrongUsage, match=r"stays_full is never checked; put @model.always .*line \d+"):
        run(load(bank(end=function)).model)


# `check` and `Fuzz` find such functions with the same code.
@pytest.mark.parametrize(
    ("run", "function"),
    [
        (check, "def <<|||_>>is_full(accounts): return all(account.balance for account in accounts)"),
        (fuzz, "def <<|||_>>is_full(one: Account): return one.balance == 1"),
        (check, "model.always\ndef <<|||_>>is_full(account1): return account1.balance == 1 or 'empty'"),
    ],
)
def test_a_predicate_that_may_be_a_helper_fails_only_a_strict_check(load, run, function):
    suspect, private = map(load, variants(bank(end=function)))
    run(private.model, strict=True)
    run(suspect.model)
    with pytest.raises(CheckFailed, match="is_full is never checked"):
        run(suspect.model, strict=True)


@pytest.mark.parametrize(("options", "code"), [([], 0), (["--strict"], 20), (["--deepen", "--strict"], 20)])
def test_the_report_names_a_predicate_that_is_never_checked(load, capsys, options, code):
    source = bank(end="def is_full(one: Account): return one.balance == 1")
    module = load(source.replace("model()", "model(stops=0)").replace("()])", "()], stops=min(stops, 1))"))
    result = run_in_process(capsys, "check", f"{module.__name__}:model", *options)
    assert (code, 1) == (result.code, result.out.count("is_full is never checked"))


def test_the_only_invariant_needs_its_decorator_even_if_it_holds(load):
    with pytest.raises(WrongUsage, match="covered is never checked"):
        check(load(bank().replace("@model.always", "")).model)


@pytest.mark.parametrize(
    "function",
    [
        "def total(accounts): return sum(account.balance for account in accounts)",
        "def describe(accounts): return str(accounts)",
        "def show(accounts): print(accounts)",
        "def reset(accounts): accounts[0].balance = 5",
        "def are_empty(accounts): return not any(account.balance for account in accounts)",
        "def are_small(accounts): return all(account.balance < 9 for account in accounts)",
        "def is_even(number): return number % 2 == 0",
        "def _are_full(accounts): return all(account.balance for account in accounts)",
        "def are_full(accounts): return all(account.balance for account in accounts)\nHELPERS = [are_full]",
    ],
)
def test_an_unused_helper_is_no_mistake(load, capsys, function):
    check(load(bank(end=function)).model, strict=True)
    assert not capsys.readouterr().out


# Messages

CALL = """
from seatrial import *

class Server(Process):
    is_ready = False
    total = 0

    def start(self):
        self.is_ready = <<False|||True>>

    def add(self, amount):
        extra = AMOUNT
        require(self.is_ready)
        self.total += amount + extra

    def unused(self):
        require(False)

class Client(Process):
    server: Server
    is_done = False

    @will
    def call(self):
        require(not self.is_done)
        self.is_done = True
        self.server.start()
        self.server.add(1)

@scenario
def model(losses=0):
    return System(server=Server(), client=Client(), losses=losses, OPTIONS)

@model.always
def is_small(server):
    return server.total < 3
"""


def call(amount="0", options=""):
    return variants(CALL.replace("AMOUNT", amount).replace("OPTIONS", options))


# Each kind of link delivers in its own way, and a choice matters only to the handler.
@pytest.mark.parametrize(
    ("amount", "options"),
    [("0", ""), ("choose([0, 1])", ""), ("0", "ordered=True"), ("0", "anonymous_messages=True")],
)
def test_a_message_that_can_never_be_handled_is_vacuous(load, amount, options):
    wrong, right = map(load, call(amount, options))
    for run in (check, fuzz):
        run(right.model)
        with pytest.raises(CheckFailed, match=r"(?si)vacuous.*Server\.add"):
            run(wrong.model)
        run(wrong.model, never=["Server.add"])


@pytest.mark.parametrize("command", ["check --workers 2", "check --checkpoint saved", "simulate --runs 20"])
def test_each_engine_sees_whether_a_message_is_handled(load, capsys, command):
    verb, *options = command.split()
    for index, (source, code) in enumerate(zip(call(), (14, 20 if verb == "simulate" else 0), strict=True)):
        name = f"{load(source).__name__}:model"
        words = [word.replace("saved", f"saved{index}") for word in options]
        assert code == run_in_process(capsys, verb, name, *words).code
        if "--checkpoint" in words:
            assert code == run_in_process(capsys, verb, name, "--resume", words[-1]).code


# Liveness in Fuzz

ARRIVES = "\n@model.eventually\ndef arrives(server):\n    return server.total == 1\n"


def test_fuzz_checks_a_liveness_property_unless_told_not_to(load):
    model = load(call()[1] + ARRIVES).model
    assert [] == fuzz(model)["not checked"]
    with pytest.raises(CheckFailed, match="arrives"):
        fuzz(model, parameters={"losses": 1})
    assert ["arrives"] == fuzz(model, parameters={"losses": 1}, recovery_steps=0)["not checked"]


def test_the_default_recovery_keeps_the_meaning_of_stored_examples(load):
    source = """
from seatrial import *

class Walker(Process):
    path = ()
    rest = 0

    @may
    def step(self, is_left: bool):
        self.path = (*self.path, is_left)[-9:]

    @will
    def doze(self):
        self.rest = choose([1, 2])

@scenario
def model():
    return System(walker=Walker())

model.eventually(lambda walker: walker.rest > 0)

@model.always
def no_zigzag(walker):
    return walker.path != (True, True, False, True, False, False, True, False, True)
"""
    model = load(source).model
    stored = settings(max_examples=200, database=InMemoryExampleDatabase(), derandomize=False)
    with pytest.raises(CheckFailed) as first:
        fuzz(model, settings=stored, recovery_steps=0)
    with pytest.raises(CheckFailed) as second:
        fuzz(model, settings=settings(stored, phases=[Phase.reuse]))
    assert first.value.trace.id == second.value.trace.id


# Faults that seatrial chooses itself


@pytest.mark.parametrize(
    ("parameters", "options"),
    [
        ("crashes=0", ""),
        ("partitions=0", ""),
        ("losses=0", "losses=losses"),
        ("drops=0", "losses=drops"),
        ("stops=1, losses=0", "stops=min(stops, 1), losses=losses"),
        ("stops=1, cuts=0", "stops=min(stops, 1)"),
    ],
)
def test_deepening_asks_for_no_fault_that_cannot_occur(load, parameters, options):
    source = bank().replace("model()", f"model({parameters})").replace("()])", f"()], {options})")
    source = source.replace("def is_covered", "def _is_covered")  # a public method may handle a message
    source += "\nclass Mine(Account):\n    balance = 2\n"
    module = load(source)
    with warnings.catch_warnings(action="ignore"):  # there may be nothing to deepen
        check(module.model, deepen=True)
        check(module.model, mutant=module.Mine)  # a mutant that survives is deepened by default
