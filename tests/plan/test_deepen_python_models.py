"""Deepening raises a Python model's limits and fault budgets, from the command line and from Python alike."""

import pytest
from console import run_in_process
from phase_models import AlwaysTheSame, nobody_is_down, unsampled

from seatrial import (
    CheckFailed,
    Cluster,
    ModelWarning,
    Process,
    System,
    WrongUsage,
    check,
    may,
    require,
    scenario,
)

pytestmark = pytest.mark.slow


class Till(Process):
    total = 0

    def pay(self):
        self.total += 1


class Customer(Process):
    till: Till
    has_paid = False

    @may
    def buy(self):
        require(not self.has_paid)
        self.has_paid = True
        self.till.pay()


class Counter(Process):
    total = 0

    @may
    def count(self):
        self.total += 1


@scenario
def crashing(crashes=0):
    return System(till=Till(), customer=Customer(), crashes=crashes)


@scenario
def echoing(echoes=0):
    return System(till=Till(), customer=Customer(), duplicates=echoes)


@scenario
def counting(most=1):
    return System(till=Counter(), limits={"till.total": most})


@scenario
def sized(customers=1):
    return System(till=Till(), people=[Customer() for _ in range(customers)], limits={"messages": customers})


class Strider(Till):
    @may
    def count(self):
        self.total += 4


@scenario
def striding(most=1):
    return System(till=Strider(), customer=Customer(), limits={"till.total": most})


@scenario
def choosy(nodes=3, most=0):
    assert nodes % 2 == 1
    return System(till=Counter(), limits={"till.total": [0, 1][most]})


@scenario
def lossy(losses=1, crashes=1):
    assert losses + crashes <= 3
    return System(till=Till(), customer=Customer(), losses=losses, crashes=crashes)


@lossy.always
def never_refunded(till):
    return till.total >= 0


@striding.always
@choosy.always
@crashing.always
@echoing.always
@counting.always
@sized.always
def charged_once(till):
    return till.total <= 1


@pytest.mark.parametrize(
    ("name", "needed"),
    [
        pytest.param("crashing", {"crashes": 1}, marks=pytest.mark.quick),
        ("echoing", {"echoes": 1}),
        ("counting", {"most": 2}),
    ],
)
def test_both_ways_find_the_trace_of_the_larger_model(name, needed, capsys):
    reference = f"{__name__}:{name}"
    assert "holds" == check(reference).verdict
    expected = check(reference, violates=charged_once, **needed).trace.id
    with pytest.raises(CheckFailed, match="VIOLATED: charged-once") as failure:
        check(reference, deepen=True)
    command = run_in_process(capsys, "check", reference, "--deepen", "--format", "json")
    assert (12, expected, expected) == (command.code, command.json["trace"]["id"], failure.value.trace.id)


def test_a_limit_grows_until_the_step_that_exceeds_it_fits():
    assert {"most": 4} == check(striding, deepen=True, violates=charged_once).case.parameters


def test_deepening_ends_at_values_that_the_model_refuses():
    assert ({"nodes": 3, "most": 1},) == check(choosy, deepen=True).deepened.clean


def test_random_runs_avoid_values_that_the_model_refuses():
    assert check(lossy, deepen=True).deepened.random_runs


def test_a_size_stays_and_the_report_says_that_nothing_can_grow(capsys):
    with pytest.warns(ModelWarning, match="nothing to deepen"):
        assert "nothing to deepen" in str(check(sized, deepen=True))
    assert "nothing to deepen" in run_in_process(capsys, "check", f"{__name__}:sized", "--deepen").out


def test_a_report_says_whether_deepening_could_be_requested():
    assert check(crashing).can_deepen
    assert not check(crashing, start_from=Cluster(crashing)).can_deepen
    assert not check(choosy, deepen=True).can_deepen
    assert not check("kubernetes-stacked", events=1, cuts=0, workers=0, replicas=1).can_deepen


def test_deepening_after_a_starting_run_is_not_ignored_silently():
    with pytest.raises(WrongUsage, match="deepen=True looks ahead from the initial state"):
        check(crashing, start_from=Cluster(crashing), deepen=True)


class Issuer(Process):
    last = 0

    def issue(self, holder):
        self.last += 1
        holder.take(self.last)


class Holder(Process):
    issuer: Issuer
    tickets = ()
    asked = 0

    @may
    def ask(self):
        require(self.asked < 2)
        self.asked += 1
        self.issuer.issue(self)

    def take(self, ticket):
        self.tickets += (ticket,)


@scenario
def fragile(crashes=0, losses=0):
    """A crash makes the correct issuer repeat a ticket, but a lost message does not."""
    return System(issuer=Issuer(), holder=Holder(), crashes=crashes, losses=losses)


@fragile.always
def tickets_differ(holder):
    return len(set(holder.tickets)) == len(holder.tickets)


@scenario
def repeating(crashes=0, duplicates=0):
    limits = {"holder.tickets": 3}
    return System(issuer=Issuer(), holder=Holder(), crashes=crashes, duplicates=duplicates, limits=limits)


@repeating.each_step
def tickets_are_small(before: Issuer, after: Issuer):
    return before.last <= after.last <= 10


class ByTwo(Issuer):
    def issue(self, holder):
        self.last += 2
        holder.take(self.last)


class ByFive(Issuer):
    def issue(self, holder):
        self.last += 5
        holder.take(self.last)


def test_a_harmless_mutant_is_not_blamed_for_a_fault_that_the_model_does_not_tolerate(capsys):
    check(fragile, crashes=1, violates=tickets_differ)
    assert "even without the mutant" in " ".join(str(check(fragile, mutant=ByTwo)).split())
    with pytest.raises(CheckFailed, match="is not violated"):
        check(fragile, mutant=ByTwo, violates=tickets_differ)
    assert 0 == run_in_process(capsys, "check", f"{__name__}:fragile", "--mutant", f"{__name__}:ByTwo").code


@pytest.mark.stages("states", "larger-bounds")
def test_a_property_that_assumes_no_crash_fails_when_deepening_adds_one(capsys, monkeypatch):
    monkeypatch.setattr("seatrial.checker.plan.work.BUDGET", 20_000_000)
    arguments = ["--mutant", "phase_models:AlwaysTheSame", "--add-property", "phase_models:nobody_is_down"]
    command = run_in_process(capsys, "check", "phase_models:unsampled", *arguments, "--format", "json")
    with pytest.raises(CheckFailed, match="nobody-is-down") as failure:
        check(unsampled, mutant=AlwaysTheSame, properties=[nobody_is_down])
    assert (12, failure.value.trace.id) == (command.code, command.json["trace"]["id"])


@scenario
def restarting(crashes=0):
    return System(issuer=Issuer(), holder=Holder(), crashes=crashes)


@restarting.always
def two_is_not_repeated(holder):
    """Only `ByTwo` violates this, and only after a crash."""
    return holder.tickets != (2, 2)


@pytest.mark.stages("states", "larger-bounds")
def test_an_added_property_that_a_crash_violates_does_not_hide_the_mutants_bug(monkeypatch):
    monkeypatch.setattr("seatrial.checker.plan.deepening.LOOKAHEAD_RUNS", 10)

    def issuer_remembers(system):
        return system.issuer.last >= max(system.holder.tickets, default=0)

    with pytest.raises(CheckFailed, match=r"VIOLATED:\s+two-is-not-repeated") as failure:
        check(restarting, mutant=ByTwo, properties=[issuer_remembers])
    assert {"crashes": 1} == failure.value.trace.parameters


def test_a_strict_check_does_not_pass_over_bounds_that_were_skipped():
    with pytest.raises(CheckFailed, match="INCOMPLETE") as failure:
        check(fragile, mutant=ByTwo, strict=True)
    assert 20 == failure.value.report.exit_code


def test_a_strict_check_does_not_pass_if_a_limit_has_ended_deepening(capsys):
    arguments = ["check", f"{__name__}:repeating", "--mutant", f"{__name__}:ByFive"]
    limit = ["--max-states", str(check(repeating).result.states + 1)]
    assert 12 == run_in_process(capsys, *arguments).code
    assert 0 == run_in_process(capsys, *arguments, *limit).code
    assert 20 == run_in_process(capsys, *arguments, *limit, "--strict").code


def test_other_faults_still_grow_beside_one_that_the_model_does_not_tolerate():
    check(repeating, crashes=1, violates=tickets_are_small)
    report = check(repeating, mutant=ByFive, violates=tickets_are_small)
    assert {"crashes": 0, "duplicates": 1} == report.case.parameters


def test_the_name_of_the_option_for_a_time_limit_leads_to_the_keyword():
    with pytest.raises(WrongUsage, match="pass seconds instead"):
        check(crashing, time_limit=10)
