"""`anonymous_messages` leaves the sender of a message out of the state."""

from collections import Counter
from copy import deepcopy
from itertools import product

import pytest

from seatrial import InFlight, Process, Shared, System, WrongUsage, choose, initially, require, scenario, will
from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Verdict
from seatrial.checker.trace.replay import replay_in
from seatrial.render.formats import render_in_format

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]

ENGINES = [Engine("reference"), Engine("compiled")]


class Tally(Shared):
    sent = 0


class Box(Process):
    got = 0

    def put(self, colour):
        self.got += 1


class Voter(Process):
    box: Box
    tally: Tally
    voted = False

    @will
    def vote(self):
        require(not self.voted)
        self.voted = True
        self.tally.sent += 1
        self.box.put(choose("rg"))


def election(voter=Voter, **options):
    @scenario
    def model():
        voters = [voter(), voter(), voter()]
        return System(box=Box(), tally=Tally(), voters=voters, anonymous_messages=True, **options)

    return model


def plain_states(losses=0, duplicates=0, *, merge_messages=False):
    """Return the states of `election`, computed without seatrial."""
    pending = [((False,) * 3, 0, "", 0, 0)]
    seen = set(pending)
    while pending:
        voted, got, bag, lost, copied = pending.pop()
        found = []
        for index, colour in product(range(3), "rg"):
            if not voted[index]:
                more = "".join(sorted(set(bag + colour) if merge_messages else bag + colour))
                found.append(((*voted[:index], True, *voted[index + 1 :]), got, more, lost, copied))
        for colour in bag:
            rest = bag.replace(colour, "", 1)
            found.append((voted, got + 1, rest, lost, copied))
            found += [(voted, got, rest, lost + 1, copied)] * (lost < losses)
            found += [(voted, got + 1, bag, lost, copied + 1)] * (copied < duplicates)
        pending += set(found) - seen
        seen.update(found)
    return seen


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("reads_messages", [False, True])
@pytest.mark.parametrize(
    "options", [{}, {"losses": 1, "duplicates": 1}, {"merge_messages": True, "losses": 1}]
)
def test_states_match_a_plain_search(engine, reads_messages, options):
    model, expected = election(**options), plain_states(**options)

    def sees_the_bag(box, voters, messages: list[InFlight]):
        bag = "".join(sorted(message.arguments["colour"] for message in messages))
        return (tuple(voter.voted for voter in voters), box.got, bag) in visible

    visible = frozenset(state[:3] for state in expected)
    model.always(sees_the_bag if reads_messages else counts_up)
    result = check(model, engine=engine).result
    assert (result.verdict, result.states) == (Verdict.HOLDS, len(expected))


def counts_up(box):
    return box.got >= 0


def conserved(box, tally, messages: list[InFlight]):
    return box.got + len(messages) == tally.sent


def test_symmetry_counts_each_orbit_once():
    model = election()
    model.always(conserved)
    result = check(model, engine=Engine(symmetric=True)).result
    orbits = {(sum(voted), *rest) for voted, *rest in plain_states()}
    assert (result.states, result.unreduced_states) == (len(orbits), len(plain_states()))


@pytest.mark.parametrize("engine", ENGINES)
def test_a_trace_names_the_sender(engine):
    model = election(losses=1)
    model.always(conserved)
    steps = check(model, engine=engine).trace.steps
    assert steps[0].sent == ("put(g) to box",)
    assert steps[1].sentence == "put(g) to box is lost (sent by voter1)"


class EarlyVoter(Voter):
    @initially
    def start(self):
        self.vote()


class LoyalVoter(Voter):
    @initially
    def start(self):
        self.tally.sent += 1
        self.box.put("r")


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(("voter", "states"), [(EarlyVoter, 10), (LoyalVoter, None)])
def test_initial_messages_are_recorded(engine, voter, states):
    model = election(voter)
    model.always(conserved)
    result = check(model, engine=engine).result
    assert not result.violated
    assert result.depth > 3
    assert states in {None, result.states}


@pytest.mark.parametrize("engine", [Engine("reference"), Engine("compiled")])
@pytest.mark.parametrize(("losses", "verdict"), [(0, Verdict.HOLDS), (1, Verdict.VIOLATED)])
def test_deliveries_are_fair(engine, losses, verdict):
    model = election(losses=losses)

    @model.eventually
    def all_arrive(box, messages: list[InFlight]):
        return box.got == 3 and not messages

    assert check(model, engine=engine).result.verdict is verdict


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(("losses", "verdict"), [(0, Verdict.HOLDS), (1, Verdict.VIOLATED)])
def test_a_step_property_sees_the_messages(engine, losses, verdict):
    model = election(losses=losses)

    @model.each_step
    def nothing_vanishes(before: System, after: System):
        return len(after.in_flight) + after.box.got >= len(before.in_flight) + before.box.got

    assert check(model, engine=engine).result.verdict is verdict


def one_source(message: InFlight):
    return message.source != "voter1"


def all_sources(box, messages: list[InFlight]):
    return max(Counter(message.source for message in messages).values(), default=0) < 2


def whole_message(message: InFlight):
    return message != InFlight("put", {"colour": "r"}, "voter1", "box")


@pytest.mark.parametrize("function", [one_source, all_sources, whole_message])
def test_reading_the_source_is_refused(function):
    model = election()
    model.always(function)
    with pytest.raises(WrongUsage, match=r"reads the source .* pass the sender as an argument"):
        check(model, engine=Engine("reference"))


def test_messages_can_be_compared_and_printed():
    model = election()

    @model.always
    def distinct(box, messages: list[InFlight]):
        return all(messages.count(deepcopy(message)) == 1 for message in messages) or repr(messages[0])

    finding = check(model, engine=Engine("reference")).trace.finding
    assert "InFlight(method='put', arguments={'colour': 'g'}, destination='box')" in finding


@pytest.mark.parametrize("option", ["ordered", "cuts", "partitions"])
def test_options_that_need_the_sender_are_refused(option):
    with pytest.raises(WrongUsage, match=f"{option} needs the sender .* remove one"):
        System(box=Box(), anonymous_messages=True, **{option: 1})


@pytest.mark.parametrize("voter", [EarlyVoter, LoyalVoter])
def test_exports_show_only_real_processes(voter):
    model = election(voter)

    @model.always
    def few(box, messages: list[InFlight]):
        return box.got < 2 or not messages

    case = make_case(model, {})
    replayed = replay_in(case.scenario, case.system, check(model, engine=Engine("reference")).trace)
    assert "box gets put(" in render_in_format(replayed, "shiviz")
    assert '"in flight"' not in render_in_format(replayed, "itf")
