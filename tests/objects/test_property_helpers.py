"""Properties that are composed of helpers give the same verdict as those that are written out."""

from dataclasses import dataclass
from functools import partial
from operator import attrgetter

import pytest
from outcomes import search

from seatrial import History, Process, System, WrongUsage, linearizable, may, require

pytestmark = pytest.mark.slow


class Register:
    value = 0

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class Client(Process):
    history: History
    result: int
    done = False

    @may
    def use(self):
        require(not self.done)
        self.done = True
        self.history.call(self, "write", 1)
        self.history.returns(self)
        self.history.call(self, "read")
        self.history.returns(self, self.result)


is_linearizable = linearizable(Register)


def asserts(history):
    assert is_linearizable(history)


def takes_it_as_a_message(history):
    result = is_linearizable(history)
    problem = None if result is True else result
    assert not problem


def passes_on_the_reason(history):
    result = is_linearizable(history)
    return result if isinstance(result, str) else True


@pytest.mark.parametrize(("result", "verdict"), [(1, "holds"), (0, "violated")])
@pytest.mark.parametrize(
    "prop",
    [
        lambda history: all(map(is_linearizable, [history])),
        lambda history: is_linearizable(history) and True,
        lambda history: is_linearizable(history) or "stale",
        lambda history: bool(is_linearizable(history)),
        lambda history: next((r for r in [is_linearizable(history)] if r is not True), None) or True,
        asserts,
        takes_it_as_a_message,
        passes_on_the_reason,
    ],
)
def test_linearizability_combines_as_a_boolean(prop, result, verdict):
    report = search(lambda: System(history=History(), client=Client(result=result)), always=prop)
    assert verdict == report.verdict


def test_a_check_that_is_not_called_is_refused():
    with pytest.raises(WrongUsage, match="call it on a history"):
        search(
            lambda: System(history=History(), client=Client(result=0)),
            always=lambda history: all([is_linearizable]),
        )


@pytest.mark.parametrize(
    "prop",
    [passes_on_the_reason, takes_it_as_a_message, lambda history: all(map(is_linearizable, [history]))],
)
def test_a_failure_keeps_its_reason(prop):
    report = search(lambda: System(history=History(), client=Client(result=0)), always=prop)
    assert "saw read() → 0" in report.result.violation.message


def test_a_failure_is_not_a_witness():
    report = search(
        lambda: System(history=History(), client=Client(result=0)),
        sometimes=lambda history, client: client.done and is_linearizable(history),
    )
    assert report.verdict == "vacuous"


class Account(Process):
    other: "Account"
    balance = 1

    @may
    def pay(self):
        require(self.balance)
        self.balance -= 1
        self.other.credit()

    def credit(self):
        self.balance += 1


def messages(bank):
    return bank.in_flight


def conserved(pending, before: System, after: System):
    totals = {
        len(pending(bank)) + sum(account.balance for account in bank.accounts) for bank in (before, after)
    }
    return len(totals) == 1


@dataclass
class Conserved:
    pending: object

    def __call__(self, before: System, after: System):
        return conserved(self.pending, before, after)


class WithMethod:
    def check(self, before: System, after: System):
        return conserved(self.pending, before, after)

    def pending(self, bank):
        return bank.in_flight


HELPERS = {"pending": [messages]}
FIELDS = ["in_flight"]


def through_containers(before: System, after: System):
    return conserved(HELPERS["pending"][0], before, after)


def by_name(before: System, after: System):
    return conserved(lambda bank: getattr(bank, FIELDS[0]), before, after)


@pytest.mark.parametrize(("losses", "verdict"), [(0, "holds"), (1, "violated")])
@pytest.mark.parametrize(
    "prop",
    [
        partial(conserved, messages),
        partial(conserved, attrgetter("in_flight")),
        Conserved(messages),
        WithMethod().check,
        through_containers,
        by_name,
    ],
)
def test_messages_are_found_through_data(prop, losses, verdict):
    assert (
        verdict
        == search(lambda: System(accounts=[Account(), Account()], losses=losses), each_step=prop).verdict
    )


def test_messages_are_found_in_a_module_that_the_property_imports(tmp_path, monkeypatch):
    (tmp_path / "late_helpers.py").write_text("def count(bank):\n    return len(bank.in_flight)\n")
    monkeypatch.syspath_prepend(tmp_path)

    def none_is_lost(before: System, after: System):
        from late_helpers import count  # noqa: PLC0415  # the point of this test

        return before.accounts != after.accounts or count(after) >= count(before)

    report = search(lambda: System(accounts=[Account(), Account()], losses=1), each_step=none_is_lost)
    assert report.verdict == "violated"


def test_a_computed_name_is_refused():
    def computed(before: System, after: System):
        return not getattr(after, "IN_FLIGHT".lower())

    with pytest.raises(WrongUsage, match=r"mention before\.in_flight in the property itself"):
        search(lambda: System(accounts=[Account(), Account()]), each_step=computed)
