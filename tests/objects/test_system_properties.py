"""Properties that relate messages to processes, and step properties of the whole system."""

from contextlib import suppress

import pytest
from outcomes import counts, search, steps, text_of

from seatrial import InFlight, Process, System, WrongUsage, choose, may, require, will

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


class Account(Process):
    peer: "Account"
    coins = 0

    @will
    def pay(self):
        require(self.coins)
        self.coins -= 1
        self.peer.receive(1)

    def receive(self, amount):
        self.coins += amount


def bank(**options):
    return lambda: System(accounts=[Account(coins=2), Account()], **options)


def total(accounts, messages):
    return sum(account.coins for account in accounts) + sum(m.arguments["amount"] for m in messages)


def conserved(messages: list[InFlight], accounts):
    return total(accounts, messages) == 2


def conserved_by_steps(before: System, after: System):
    return total(before.accounts, before.in_flight) == total(after.accounts, after.in_flight)


@pytest.mark.parametrize("ordered", [False, True])
@pytest.mark.parametrize("prop", [{"always": conserved}, {"each_step": conserved_by_steps}], ids=list)
def test_messages_are_seen_with_their_copies_and_add_no_states(prop, ordered):
    """Two coins are in four places. A loss changes no field of any process."""
    report = search(bank(ordered=ordered), **prop)
    assert ("holds", (10, 16)) == (report.verdict, counts(report))
    assert "is lost" in steps(search(bank(ordered=ordered, losses=1), **prop))[-1]
    assert "a duplicate stays" in steps(search(bank(ordered=ordered, duplicates=1), **prop))[-1]
    assert "violated" == search(bank(ordered=ordered, merge_messages=True), **prop).verdict


def test_one_message_is_paired_with_each_process():
    def sender_has_more(message: InFlight, account: Account):
        return message.source != account or account.coins > 0

    report = search(bank(), always=sender_has_more)
    assert ["account1 pays", "account1 pays"] == steps(report)
    assert "account1.coins is 0, in flight: receive(1) from account1 to account2" in text_of(report)


def test_a_message_and_a_process_as_a_witness():
    def crossing(message: InFlight, account1):
        return message.destination == account1 and account1.coins == 1

    def impossible(message: InFlight, account1):
        return message.destination == account1 and account1.coins == 2

    assert ["holds", "vacuous"] == [search(bank(), sometimes=goal).verdict for goal in (crossing, impossible)]


def test_a_property_of_each_message_is_vacuous_without_messages():
    class Silent(Process):
        n = 0

        @may
        def toggle(self):
            self.n = choose([0, 1])

    def alone(message: InFlight):
        return message.method == "never"

    def with_process(message: InFlight, silent):
        return message.method == "never" and silent.n == 7

    verdicts = [
        search(lambda: System(silent=Silent()), always=prop).verdict for prop in (alone, with_process)
    ]
    assert ["vacuous", "vacuous"] == verdicts


def test_liveness_of_the_messages_in_flight():
    def is_quiet(messages: list[InFlight]):
        return not messages

    def is_busy(messages: list[InFlight]):
        return bool(messages)

    assert "holds" == search(bank(), always_eventually=is_busy).verdict
    assert "violated" == search(bank(), always_eventually=is_quiet).verdict
    assert "violated" == search(bank(losses=2), always_eventually=is_busy).verdict
    for options, verdict in (({}, "holds"), ({"losses": 2}, "violated")):
        report = search(bank(**options), eventually=lambda account2: account2.coins > 0, after=is_busy)
        assert verdict == report.verdict


def test_a_step_property_relates_different_processes():
    def pays_only_the_poor(before: System, after: System):
        return after.accounts[0].coins >= before.accounts[0].coins or before.accounts[1].coins == 0

    report = search(bank(), each_step=pays_only_the_poor)
    assert ["account1 pays", "account2 gets receive(1) from account1", "account1 pays"] == steps(report)
    assert "account1.coins was 1 and is 0" in text_of(report)


def test_a_step_property_cannot_follow_references():
    def is_consistent(before: System, after: System):
        return all(side.accounts[0].peer.coins == side.accounts[1].coins for side in (before, after))

    with pytest.raises(WrongUsage, match=r"it reads account2\.coins.*take it from a System parameter"):
        search(bank(), each_step=is_consistent)


@pytest.mark.parametrize(
    ("fault", "last"), [("crashes", "crashes and restarts"), ("stops", "stops permanently")]
)
def test_a_step_property_sees_faults(fault, last):
    def no_fault(before: System, after: System):
        pairs = zip(before.accounts, after.accounts, strict=True)
        return all(abs(old.coins - new.coins) < 2 and not new.is_stopped for old, new in pairs)

    assert steps(search(bank(**{fault: 1}), each_step=no_fault))[-1].endswith(last)


def test_a_step_property_sees_messages_through_a_helper():
    def size(system):
        return len(system.in_flight)

    def through_helper(before: System, after: System):
        return size(after) <= size(before)

    assert ["account1 pays"] == steps(search(bank(), each_step=through_helper))


def test_a_step_property_sees_messages_by_a_computed_name():
    """A refusal is sound too."""

    def by_name(before: System, after: System):
        return len(getattr(after, "in_flight", ())) <= len(getattr(before, "in_flight", ()))

    with suppress(WrongUsage):
        assert ["account1 pays"] == steps(search(bank(), each_step=by_name))


def one_side(before: System):
    return bool(before)


def sides_and_process(before: System, after: System, account1):
    return bool(before and after and account1)


def changes_a_process(before: System, after: System):
    after.accounts[0].coins = before.accounts[0].coins
    return True


def changes_a_message(messages: list[InFlight], account1):
    for message in messages:
        message.arguments["amount"] = account1.coins + 7
    return True


def two_kinds(message: InFlight, messages: list[InFlight]):
    return message in messages


@pytest.mark.parametrize(
    ("kind", "function", "message"),
    [
        ("always", one_side, "only each_step takes a System"),
        ("each_step", one_side, r"takes \(before: System, after: System\)"),
        ("each_step", sides_and_process, "read processes from those"),
        ("each_step", changes_a_process, "it changes account1"),
        ("always", changes_a_message, "it changes a message"),
        ("always", two_kinds, "several parameters for messages"),
    ],
)
def test_misuse_is_refused(kind, function, message):
    with pytest.raises(WrongUsage, match=message):
        search(bank(), **{kind: function})


class Voter(Process):
    peer: "Voter"
    voted = None
    age = 0

    @may
    def vote(self):
        self.voted = self.peer

    @may
    def grow(self):
        self.age = 1


def test_references_compare_by_name_and_processes_by_fields():
    def build():
        return System(voters=[Voter(), Voter()])

    def vote_is_stable(before: System, after: System):
        old, new = before.voters[0], after.voters[0]
        return old.voted is None or old.voted == new.voted == after.voters[1]

    def one_changes(before: System, after: System):
        return sum(old != new for old, new in zip(before.voters, after.voters, strict=True)) == 1

    def the_chosen_never_ages(before: System, after: System):
        is_same = before.voters[0].voted is not None and before.voters[0].voted == after.voters[0].voted
        return not is_same or before.voters[1].age == after.voters[1].age

    assert steps(search(build, each_step=vote_is_stable)) is None
    assert steps(search(build, each_step=one_changes)) is None
    assert ["voter1 votes", "voter2 grows"] == steps(search(build, each_step=the_chosen_never_ages))


def test_a_name_in_a_message_is_its_process():
    def nothing_for_the_rich(message: InFlight, account: Account):
        return message.destination is not account

    assert ["account1 pays"] == steps(search(bank(), always=nothing_for_the_rich))


def test_the_names_before_and_after_override_their_order():
    def of_one(after: Voter, before: Voter):
        return after.age <= before.age

    def of_all(after: System, before: System):
        return after.voters[0].age <= before.voters[0].age

    for never_grows in (of_one, of_all):
        report = search(lambda: System(voters=[Voter(), Voter()]), each_step=never_grows)
        assert ["voter1 grows"] == steps(report)
