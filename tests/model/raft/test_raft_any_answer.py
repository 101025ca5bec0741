"""No answer of a rule's declared type makes a handler, a property or a description raise an exception."""

from enum import Enum
from fractions import Fraction
from functools import cache
from random import Random
from types import NoneType, UnionType
from typing import Self, Union, get_args, get_origin, get_type_hints

import attrs
import pytest

from seatrial import CheckFailed, check
from seatrial.checker.check import check as search
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Limits
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import MeaninglessAnswerError
from seatrial.core.process import Message, Receive
from seatrial.core.rule import rules_of
from seatrial.model.raft.handlers import react
from seatrial.model.raft.messages import RequestVoteResponse
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import (
    Configuration,
    Durable,
    Entry,
    History,
    Role,
    Server,
    ServerId,
    Value,
    Volatile,
)
from seatrial.registry.catalogue import find_scenario

pytestmark = pytest.mark.slow

hints_of = cache(get_type_hints)

SERVERS = [ServerId(name) for name in ("n1", "n2", "n3")]
EXAMPLES = {Entry: Entry(1, Value("x")), Configuration: Configuration(frozenset(SERVERS[:1]))}
CONSTANTS = {
    NoneType: [None],
    bool: [True, False],
    Fraction: [Fraction(-1), Fraction(0), Fraction(9)],
    ServerId: [*SERVERS, ServerId("n9")],
    str: ["", "x"],
    Value: [Value("x")],
}
DISRUPTIVE = {"time-out", "crash", "lease", "quorum", "transfer"}
BOUNDS = {"terms": 6, "entries": 5, "requests": 4, "crashes": 3, "in-flight": None}


def answers(kind, right):  # noqa: PLR0911  # one for each kind of type
    """Return values of a type. The composite ones differ from the right answer in one place."""
    origin, arguments = get_origin(kind), get_args(kind)
    if kind in CONSTANTS:
        return CONSTANTS[kind]
    if kind is int:
        return [-1, 0, 9, (right or 0) - 1, (right or 0) + 1]
    if kind is Self:
        return [attrs.evolve(right, servers=servers) for servers in ((), right.servers[:1])]
    if origin in {UnionType, Union}:
        return [
            new for part in arguments for new in answers(part, right if isinstance(right, part) else None)
        ]
    if origin is tuple and arguments[-1] is not ...:
        first, second = right
        return [(new, second) for new in answers(int, first)] + [(first, new) for new in answers(int, second)]
    if origin in {tuple, frozenset}:
        items = list(right) if origin is tuple else sorted(right, key=repr)
        longer = [[*items, new] for new in answers(arguments[0], items[0] if items else None)]
        return [origin(new) for new in ([], items[1:], items[:-1], items * 2, items[::-1], *longer)]
    if issubclass(kind, Enum):
        return list(kind)
    record = right or EXAMPLES.get(kind)
    fields = attrs.fields_dict(kind) if record else {}
    return [
        attrs.evolve(record, **{name: new})
        for name in fields
        for new in answers(hints_of(kind)[name], getattr(record, name))
    ]


def erratic(protocol, rule, random):
    """Return a version of a rule that sometimes gives one of the other answers."""
    correct = getattr(protocol, rule)
    index = random.randrange(10**6)
    rate = random.choice([0.1, 0.5, 1])

    def method(rules, *arguments, **keywords):
        right = correct(rules, *arguments, **keywords)
        others = answers(hints_of(correct)["return"], right) if random.random() < rate else []
        answer = others[index % len(others)] if others else right
        if reason := rules.__why_meaningless__(rule, answer, arguments):
            raise MeaninglessAnswerError(reason)
        return answer

    return method


def next_action(system, state, random):
    if state.messages and random.random() < 0.7:
        message = random.choice(state.messages)
        return next(filter(None, (kind.for_message(message) for kind in system.kinds if kind.for_message)))
    kinds = [kind for kind in system.kinds if kind.static]
    (kind,) = random.choices(kinds, [0.1 if kind.name in DISRUPTIVE else 1 for kind in kinds])
    return random.choice(kind.static)


def walk(scenario, system, random):
    inspector = Inspector(scenario.properties)
    description = scenario.description
    state = system.initial()
    for _ in range(400):
        action = next_action(system, state, random)
        if action.message is not None and action.message.destination == "n9":
            return  # a check refuses this with a message that names the rule
        result = system.step(state, action)
        if result is None or result[1]:
            continue
        after = result[0]
        for observation in (*inspector.of_state(after), *inspector.of_step(state, after)):
            assert not observation.message.startswith(f"{observation.prop.name} raised ")
        for process, old, new in zip(system.processes, state.locals, after.locals, strict=True):
            if old is not new:
                description.summary(new)
                description.fields(new)
                description.figure(new)
                description.milestone(process, old, new)
        state = after


def run_with_erratic_rules(name, seed):
    scenario = find_scenario(name)
    values = scenario.complete({} if name == "raft-reads-lease" else BOUNDS)
    protocol = scenario.protocol
    random = Random(seed)  # noqa: S311
    rules = list(rules_of(protocol))
    chosen = [rules[seed % len(rules)], random.choice(rules)]
    mutant = type("Erratic", (protocol,), {rule: erratic(protocol, rule, random) for rule in chosen})
    try:
        walk(scenario.at(values), scenario.build(values, mutant), random)
    except MeaninglessAnswerError:
        pass
    except Exception as error:
        error.add_note(f"{name}, seed {seed}, rules {chosen}")
        raise


VARIANTS = ["raft-etcd-server", "raft+pre-vote+single-change+snapshots+sessions", "raft-reads-lease"]


@pytest.mark.parametrize(
    ("name", "runs"),
    [
        ("raft", 60),
        *(pytest.param(name, 2000, marks=pytest.mark.deep) for name in ("raft", *VARIANTS)),
    ],
)
def test_no_answer_raises_an_exception(name, runs):
    for seed in range(runs):
        run_with_erratic_rules(name, seed)


@pytest.mark.parametrize(("name", "seed"), [("raft", 517), (VARIANTS[1], 264)])
def test_a_negative_commit_or_snapshot_index_is_not_looked_up(name, seed):
    run_with_erratic_rules(name, seed)


class AnyRoleCountsVotes(Raft):
    def counts_vote(self, response, role, current_term):
        return response.term == current_term


class NoLowerLimit(Raft):
    def next_index_after_rejection(self, next_index, match_index):
        return next_index - 2


class StaysFollower(Raft):
    def campaign_role(self):
        return Role.FOLLOWER


class PreVoteWithoutTheFeature(Raft):
    def campaign_role(self):
        return Role.PRE_CANDIDATE


def report_of(mutant, **bounds):
    try:
        return check("raft", mutant=mutant, deepen=False, **bounds)
    except CheckFailed as failure:
        return failure.report


@pytest.mark.parametrize(("role", "elected"), [(Role.FOLLOWER, ()), (Role.LEADER, (1,))])
def test_server_of_any_role_that_wins_is_elected_once(role, elected):
    server = Server(SERVERS[0], Durable(1, SERVERS[0]), Volatile(role), History(elected))
    for voter in SERVERS[1:]:
        vote = Receive(Message(voter, server.id, RequestVoteResponse(1, vote_granted=True)))
        server = react(AnyRoleCountsVotes(tuple(SERVERS)), server, vote).local
    assert server.leads()
    assert server.history.elected == (1,)


def test_follower_that_counts_votes_does_not_crash_a_search():
    bounds = {"entries": 0, "requests": 0, "in-flight": None}
    report = search("raft", bounds, mutant=AnyRoleCountsVotes, limits=Limits(depth=10))
    assert report.result.depth == 10
    assert not report.result.violated


def test_a_lookup_before_the_log_is_a_violation_with_a_reason():
    trace = report_of(NoLowerLimit).trace
    assert trace.property == "no-failure"
    assert "a mutated rule has led to the log index -1, but the first is 1" in trace.finding


class MatchesFromMinusOne(Raft):
    def initial_match_index(self, log):
        return -1


def test_a_negative_index_that_is_never_looked_up_is_harmless():
    """Only a sampled run beyond these bounds looks it up."""
    first, *_ = report_of(MatchesFromMinusOne, servers=2, terms=1).other_searches
    assert not first.result.violated


def test_server_that_campaigns_as_a_follower_is_never_elected():
    assert "a-leader-is-elected" == report_of(StaysFollower, servers=2, terms=1).trace.property


def test_role_of_a_feature_that_is_off_is_refused():
    with pytest.raises(
        WrongUsage, match="campaign_role returned pre-candidate, but the feature pre-vote is off"
    ):
        check("raft", mutant=PreVoteWithoutTheFeature)
