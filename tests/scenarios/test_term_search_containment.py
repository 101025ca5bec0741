"""The term-by-term search contains all that the plain model reaches, or else it has a doubt."""

import sys
from collections import defaultdict
from enum import Enum
from importlib import import_module
from itertools import islice
from pathlib import Path
from random import Random
from typing import get_type_hints
from unittest.mock import patch

import pytest
from attrs import evolve

from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.reachable import reachable_steps
from seatrial.core.guard import guarded, no_failure
from seatrial.core.reduction import Exploration
from seatrial.core.rule import rules_of
from seatrial.model.raft.messages import PreVoteResponse, RequestVoteResponse
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Role, Server, Volatile
from seatrial.model.raft.variants.etcd import EtcdCheckQuorum, EtcdPreVote
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.registry.catalogue import find_scenario
from seatrial.scenarios.raft.mutation_tests import (
    CHECK_QUORUM_TESTS,
    HEARTBEAT_TESTS,
    PREVOTE_TESTS,
    RAFT_TESTS,
)
from seatrial.scenarios.raft.term_search import assumptions, search, steps, symmetry

pytestmark = pytest.mark.slow

with patch.object(sys, "path", [str(Path(__file__).parents[2] / "benchmarks" / "raft"), *sys.path]):
    MISTAKES = [
        bug for bug in vars(import_module("mistakes")).values() if getattr(bug, "__base__", None) is Raft
    ]

MAX_STATES = 20_000


class Comparison:
    """A finished term-by-term search, in which to look up the steps of the plain model."""

    def __init__(self, protocol=None, name="raft", **given):
        self.scenario = find_scenario(name)
        self.protocol = protocol or self.scenario.protocol
        self.values = self.scenario.complete({**given, "in-flight": None})
        self.properties = [prop for prop in (*self.scenario.properties, no_failure) if not prop.is_witness]
        self.commits = defaultdict(list)
        self.local_states = set()
        self.suspected = set()
        comparison = self

        class Recording(search.Search):
            def _expand(self, path):
                for has_votes in (False, True):
                    key, commits = describe(self.summaries(path.state), has_votes=has_votes)
                    comparison.commits[key].append(commits)
                for states in map(self._nodes.states, path.state.row):
                    comparison.local_states.update(
                        describe_server(self._steps.numbers.of[item]) for item in states
                    )
                return super()._expand(path)

        exploration = Exploration(self.values, self.system(), self.properties, self.protocol, self.protocol)
        with patch.object(search, "Search", Recording):
            for suspicion in search.explore(exploration, is_contested=True):
                self.suspected.update(suspicion.names if suspicion else ())
                assert exploration.states < MAX_STATES
                if exploration.undecided_reason:
                    break
        self.undecided_reason = exploration.undecided_reason

    def system(self, **changes):
        return guarded(self.scenario.build(self.values | changes, self.protocol))

    def searched(self, limit=None):
        in_flight = self.scenario.complete({"servers": self.values["servers"]})["in-flight"]
        return islice(reachable_steps(self.system(**{"in-flight": in_flight})), limit)

    def random(self, runs, length=120):
        """Yield the steps of runs in which timeouts are rare, and some servers and messages are slow."""
        system = self.system(duplicates=20, losses=20)
        random = Random(0)  # noqa: S311
        rates = {"time-out": 0.03, "crash": 0.01, "duplicate": 0.1, "lose": 0.05, "request": 0.3}
        rates |= {"lease": 0.1, "quorum": 0.01}
        for _ in range(runs):
            state = system.initial()
            speeds = defaultdict(lambda: random.choice((0.02, 1, 1)))
            for _ in range(length):
                actions = sorted(
                    system.candidates(state),
                    key=lambda action: random.expovariate(rates.get(action.kind, 1) * speeds[action.message]),
                )
                results = ((action, system.step(state, action)) for action in actions)
                action, result = next((pair for pair in results if pair[1] and not pair[1][1]), (None, None))
                if action is None:
                    break
                yield state, action, result[0]
                state = result[0]

    def missing(self, transitions):
        """Return the first violation or state that the search lacks."""
        inspector = Inspector(self.properties)
        seen = set()
        for before, _, after in transitions:
            if not all(isinstance(local, Server) for local in before.locals[:-1]):
                continue
            servers = after.locals[:-1]
            has_failed = not all(isinstance(local, Server) for local in servers)
            found = {
                item.prop.name for item in (*inspector.of_step(before, after), *inspector.of_state(after))
            }
            if unsuspected := ({no_failure.name} if has_failed else found) - self.suspected:
                return unsuspected
            if has_failed or servers in seen:
                continue
            seen.add(servers)
            has_votes = len({server.durable.current_term for server in servers}) == 1
            key, commits = describe(servers, has_votes=has_votes)
            is_known = any(commits <= known for known in self.commits[key])
            if not is_known or not self.local_states.issuperset(map(describe_server, servers)):
                return servers
        return None


def describe_server(server):
    """Return a local state without names, values, tallies and indexes of peers."""
    durable = server.durable
    volatile = server.volatile
    vote = durable.voted_for and durable.voted_for == server.id
    running = volatile and (
        volatile.role,
        volatile.commit_index,
        bool(volatile.leader),
        bool(volatile.silent_leader_),
    )
    return durable.current_term, vote, tuple(entry.term for entry in durable.log), running


def describe(servers, *, has_votes):
    """Return the term with the logs, elections and votes, and the commits. Neither has a name or a value."""
    term = max(server.durable.current_term for server in servers)

    places = defaultdict(list)
    for server in servers:
        terms = tuple(item.term for item in server.durable.log)
        for index, item in enumerate(server.durable.log):
            places[item.value].append((terms, index))

    def entry(item):
        """Describe a value by the places in which it occurs."""
        return item.term, tuple(sorted(places[item.value]))

    own = {
        server.id: (tuple(map(entry, server.durable.log)), server.history.elected.count(term))
        for server in servers
    }
    rows = []
    commits = set()
    for server in servers:
        vote = server.durable.voted_for if has_votes else None
        rows.append((own[server.id], vote == server.id, own.get(vote, ())))
        commits |= {(own[server.id], item.index, entry(item.entry)) for item in server.history.committed}
    return (term, has_votes, *sorted(rows)), commits


def test_one_term():
    comparison = Comparison(terms=1, requests=1)
    assert (None, set()) == (comparison.undecided_reason, comparison.suspected)
    assert comparison.missing(comparison.searched()) is None


@pytest.mark.parametrize(
    ("name", "given"),
    [
        ("raft", {}),
        ("raft", {"down": 1, "terms": 3}),
        ("raft", {"down": 1, "crashes": 1, "requests": 1}),
        ("raft", {"servers": 2, "terms": 3, "entries": 2, "batch": 2, "crashes": 1}),
        ("raft-heartbeats", {}),
        ("raft-no-op", {}),
        ("raft-etcd", {"entries": 1}),
        ("raft", {"servers": 2, "terms": 3, "entries": 2, "requests": 7}),
        ("raft-check-quorum", {"servers": 2, "terms": 3, "crashes": 1}),
        ("raft-prevote", {"servers": 2, "entries": 1, "requests": 2}),
    ],
)
@pytest.mark.parametrize(("limit", "runs"), [(1_000, 10), pytest.param(None, 30, marks=pytest.mark.deep)])
def test_correct_protocols(name, given, limit, runs):
    comparison = Comparison(name=name, **given)
    assert (None, set()) == (comparison.undecided_reason, comparison.suspected)
    assert comparison.missing(comparison.searched(limit)) is None
    assert comparison.missing(comparison.random(runs)) is None


@pytest.mark.parametrize("protocol", [PreVote, EtcdCheckQuorum, EtcdPreVote])
def test_pre_votes_and_leases(protocol):
    comparison = Comparison(protocol, "raft-prevote", terms=3, entries=1, requests=4, crashes=1)
    assert (None, set()) == (comparison.undecided_reason, comparison.suspected)
    assert comparison.missing(comparison.searched(1_000)) is None
    assert comparison.missing(comparison.random(10, 200)) is None


@pytest.mark.parametrize(
    ("given", "runs"),
    [
        ({"crashes": 1}, 10),
        pytest.param({"entries": 2}, 100, marks=pytest.mark.deep),
        pytest.param({"name": "raft-prevote", "entries": 1, "requests": 3}, 100, marks=pytest.mark.deep),
    ],
)
def test_random_runs_of_five_servers(given, runs):
    comparison = Comparison(servers=5, **given)
    transitions = list(comparison.random(runs, 200))
    assert (None, set()) == (comparison.undecided_reason, comparison.suspected)
    assert comparison.missing(transitions) is None
    commits = (item for *_, state in transitions for item in state.locals[0].history.committed)
    assert any(item.entry.term > 1 for item in commits)


@pytest.mark.parametrize(
    ("name", "given"),
    [
        ("raft", {"entries": 2, "requests": 2, "crashes": 1}),
        # The variants inherit most rules. These bounds suffice to call their own.
        ("raft-no-op", {"entries": 1}),
        ("raft-etcd", {"entries": 2, "requests": 1}),
        ("raft-prevote", {"entries": 1, "requests": 1}),
    ],
)
def test_the_built_in_rules_are_symmetric_and_need_only_some_indexes_and_tallies(name, given, monkeypatch):
    trusted = Comparison(name=name, **given)
    rules = [rule for rule in symmetry.METHODS if hasattr(trusted.protocol, rule)]
    rules.remove("with_active_configuration")
    monkeypatch.setattr(symmetry, "changed_methods", lambda _: rules)
    monkeypatch.setattr(steps, "changed_methods", lambda _: ["replicas", "vote_quorum"])
    checked = Comparison(name=name, **given)
    assert (None, set(), trusted.commits.keys()) == (
        checked.undecided_reason,
        checked.suspected,
        checked.commits.keys(),
    )


def test_the_comparison_notices_dropped_messages(monkeypatch):
    (bug,) = (test.mutant.protocol for test in RAFT_TESTS if test.mutant.name == "stale-term-append-accepted")
    monkeypatch.setattr(assumptions, "has_effect", lambda *_: False)
    comparison = Comparison(bug)
    assert comparison.missing(comparison.searched()) is not None


def changes_of(kind):
    """Return functions that change a rule's result, by name."""
    if kind is bool:
        return {"true": lambda _: True, "false": lambda _: False, "not": lambda result: not result}
    if kind is int:
        return {"more": lambda result: result + 1, "less": lambda result: result - 1, "zero": lambda _: 0}
    if isinstance(kind, type) and issubclass(kind, Enum):
        return {member.name: lambda _, member=member: member for member in kind}
    if kind == tuple[int, int]:
        return {"swap": lambda pair: (pair[1], pair[0]), "zero": lambda _: (0, 0)}
    by_name = {
        "tuple": {"shorter": lambda items: items[:-1], "twice": lambda items: items * 2},
        "frozenset": {"empty": lambda _: frozenset()},
        Durable.__name__: {"blank": lambda durable: Durable(durable.current_term)},
        Volatile.__name__: {"committed": lambda volatile: evolve(volatile, commit_index=1)},
    }
    return by_name.get(getattr(kind, "__name__", ""), {"none": lambda _: None})


def generated_mutations(base=Raft, rules=None):
    for rule in rules or rules_of(base):
        correct = getattr(base, rule)
        for name, change in changes_of(get_type_hints(correct)["return"]).items():
            if rule == "campaign_role" and name == "PRE_CANDIDATE" and not issubclass(base, PreVote):
                continue  # a check refuses it
            if rule == "campaign_role" and "CANDIDATE" not in name:
                continue  # like the others, these break the first assumption

            def method(self, *arguments, correct=correct, change=change, **keywords):
                return change(correct(self, *arguments, **keywords))

            yield type(f"{rule}-{name}", (base,), {rule: method})


BUGS = [
    *(test.mutant.protocol for test in (*RAFT_TESTS, *HEARTBEAT_TESTS)),
    *MISTAKES,
    *generated_mutations(),
]

BREAK_AN_ASSUMPTION = {
    "leader_commit_index-more",
    "AnyRoleCountsVotes",
    "counts_vote-true",
    "counts_vote-not",
    "role_after_leader_contact-PRE_CANDIDATE",
    "role_after_leader_contact-LEADER",
    "follower_commit_index-more",
    "TermNotPersisted",
    "StandsInTheSameTerm",
    "SameTermTakenForNewer",
    "AnyOtherTermAdopted",
    "AcknowledgementsCounted",
    "NoLowerLimit",
    "TermReadFromLog",
    "RestartsAsCandidate",
    "with_active_configuration-none",
    "vote_request_targets-shorter",
    "replication_targets-shorter",
    "campaign_role-CANDIDATE",
    "campaign_term-more",
    "campaign_term-less",
    "campaign_term-zero",
    "ignores-true",
    "ignores-not",
    "message_term-more",
    "message_term-less",
    "message_term-zero",
    "is_newer_term-true",
    "is_newer_term-false",
    "is_newer_term-not",
    "role_after_term_update-LEADER",
    "match_index_after_ack-more",
}


ONE_OF_EACH_KIND = {
    "StaleTermAppendAccepted",  # a request of an older term matters
    "StaleTermAckCounted",  # a response of an older term matters
    "NackTreatedAsAck",  # a refusal matters
    "role_after_term_update-CANDIDATE",  # adopting a term
    "VoteNotRecorded",  # votes
    "EarlierVotesKept",  # tallies
    "may_campaign-false",  # no term begins
    "NoLogCheckInVote",  # a leader lacks a commit
    "TruncateWithoutConflict",  # logs shrink
    "next_index_after_rejection-more",  # a leader's indexes
    "CommitIndexRegress",  # a step property
    "CandidateTakesRequests",  # a server that does not lead appends
    "VoteNotPersisted",  # a crash
}
"""A bug for each thing that the search treats in its own way. The other bugs take the same paths."""


def with_efforts(bugs, doubted, typical):
    """Compare the `typical` bugs briefly, and all at length in the deep tier. A doubt ends a case early."""
    assert typical <= {bug.__name__ for bug in bugs} - doubted
    for bug in bugs:
        if bug.__name__ in doubted | typical:
            yield pytest.param(bug, 1_000, 10, id=f"{bug.__name__}-brief")
        if bug.__name__ not in doubted:
            yield pytest.param(bug, 20_000, 50, id=f"{bug.__name__}-long", marks=pytest.mark.deep)


@pytest.mark.parametrize(
    ("bug", "limit", "runs"), [*with_efforts(BUGS, BREAK_AN_ASSUMPTION, ONE_OF_EACH_KIND)]
)
def test_changed_protocols(bug, limit, runs):
    is_about_crashes = any(name.startswith(("persisted", "after_restart")) for name in vars(bug))
    requests = 0 if "grants_vote" in vars(bug) else 2  # with any vote granted, there are too many states
    comparison = Comparison(bug, crashes=int(is_about_crashes), requests=requests)
    assert (bug.__name__ in BREAK_AN_ASSUMPTION) == bool(comparison.undecided_reason), (
        comparison.undecided_reason
    )
    if not comparison.undecided_reason:
        assert comparison.missing(comparison.searched(limit)) is None
        assert comparison.missing(comparison.random(runs)) is None


PRE_VOTE_RULES = [
    rule for rule in rules_of(PreVote) if getattr(PreVote, rule) is not getattr(Raft, rule, None)
]
PRE_VOTE_BUGS = [
    *(test.mutant.protocol for test in PREVOTE_TESTS),
    *(
        type(test.mutant.protocol.__name__, (test.mutant.protocol, PreVote), {})
        for test in CHECK_QUORUM_TESTS
    ),
    *generated_mutations(PreVote, [*PRE_VOTE_RULES, *sorted(steps.TALLY_RULES.difference(PRE_VOTE_RULES))]),
]

BREAK_A_PRE_VOTE_ASSUMPTION = {
    "LeaderGrantsPrevote",
    "FollowerGrantsPrevote",
    "PrevoteSkipped",
    "campaign_role-PRE_CANDIDATE",
    "campaign_role-CANDIDATE",
    "ignores-true",
    "ignores-false",
    "ignores-not",
    "message_term-more",
    "message_term-less",
    "message_term-zero",
    "in_lease-false",
    "in_lease-not",
    "pre_candidate_term-less",
    "pre_candidate_term-zero",
    "grants_pre_vote-true",
    "grants_pre_vote-not",
    "vote_after_pre_vote-none",
    "pre_vote_response_term-more",
    "counts_pre_vote-true",
    "counts_pre_vote-not",
    "counts_vote-true",
    "counts_vote-not",
}


ONE_OF_EACH_PRE_VOTE_KIND = {
    "PrevoteRaisesTerm",  # a pre-candidate's term
    "QuorumCheckCountsLeaderTwice",  # the quorum check
    "in_lease-true",  # leases
    "known_leader-none",  # the leader that a follower protects
    "pre_vote_response_term-less",  # the term of a response
    "is_first_response-true",  # tallies
    "vote_result-WON",  # the end of a round
}


@pytest.mark.parametrize(
    ("bug", "limit", "runs"),
    [*with_efforts(PRE_VOTE_BUGS, BREAK_A_PRE_VOTE_ASSUMPTION, ONE_OF_EACH_PRE_VOTE_KIND)],
)
def test_changed_pre_votes(bug, limit, runs):
    comparison = Comparison(bug, "raft-prevote")
    assert (bug.__name__ in BREAK_A_PRE_VOTE_ASSUMPTION) == bool(comparison.undecided_reason), (
        comparison.undecided_reason
    )
    if not comparison.undecided_reason:
        assert comparison.missing(comparison.searched(limit // 2)) is None
        assert comparison.missing(comparison.random(runs // 2)) is None


SPECIAL_CASES = {
    "forgets its vote": {"persisted_state": lambda _, durable: evolve(durable, voted_for=None)},
    "changes a cast vote": {"vote_after_pre_vote": lambda _, vote, candidate: vote and candidate},
    "changes a vote for an old request": {
        "grants_pre_vote": lambda _, request, _name, durable: (
            request.term < durable.current_term or not durable.voted_for
        ),
        "vote_after_pre_vote": lambda _, vote, candidate: vote and candidate,
    },
    "counts only the next term": {
        "counts_pre_vote": lambda _, response, role, term: (
            role is Role.PRE_CANDIDATE and response.term == term + 1
        )
    },
    "counts old responses": {
        "counts_pre_vote": lambda _, response, role, term: (
            role is Role.PRE_CANDIDATE and response.term != term
        )
    },
}


def several_changes(seed):
    """Return the rules of three generated mutations of etcd's variant."""
    bugs = Random(seed).sample(list(generated_mutations(EtcdPreVote)), 3)  # noqa: S311
    return {name: rule for bug in bugs for name, rule in vars(bug).items() if name in rules_of(EtcdPreVote)}


@pytest.mark.parametrize(
    "case",
    [
        *SPECIAL_CASES,
        *range(4),
        *(pytest.param(seed, marks=pytest.mark.deep) for seed in range(4, 100)),
    ],
)
def test_pre_votes_with_logs_a_crash_and_several_changes(case):
    bug = type("Changed", (EtcdPreVote,), SPECIAL_CASES.get(case) or several_changes(case))
    try:
        comparison = Comparison(bug, "raft-prevote", servers=2, entries=1, requests=1, crashes=1)
    except Exception:  # noqa: BLE001  # a check turns this into a doubt
        assert case not in SPECIAL_CASES
        return
    assert "changes a" not in str(case) or comparison.undecided_reason
    assert case != "forgets its vote" or "term-begins-with-a-candidate" in comparison.suspected
    assert comparison.undecided_reason or comparison.missing(comparison.searched(3_000)) is None


@pytest.mark.parametrize(
    ("role", "refusal"), [(Role.CANDIDATE, RequestVoteResponse), (Role.PRE_CANDIDATE, PreVoteResponse)]
)
def test_a_round_can_be_lost_although_refusals_are_not_tallied(role, refusal):
    scenario = find_scenario("raft-prevote")
    values = scenario.complete({"servers": 5})
    search_steps = steps.Steps(Exploration(values, scenario.build(values, None), (), PreVote, PreVote), ())
    server = evolve(search_steps.initial[0], volatile=Volatile(role))
    event, *_ = search_steps.receptions(server.id, (refusal(0, vote_granted=False),))
    step = search_steps.react(search_steps.numbers[server], event, None)
    assert Volatile() == search_steps.numbers.of[step.after].volatile
