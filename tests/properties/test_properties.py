"""Raft's properties: violating and satisfying states, and a mutant that each property detects."""

import inspect
import re
from functools import cache

import pytest
import raft_mutants
from attrs import evolve, frozen
from raft_helpers import N1, N2, N3, THREE, candidate, committed, crashed, entry, follower, leader

from seatrial.checker.search.compiled.search import search
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.core.property import Property, PropertyKind, Shape, always, properties_in
from seatrial.core.rule import mutant_of
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Entry, History, Server, Value, Volatile
from seatrial.properties.raft import reachability
from seatrial.properties.raft import safety as raft_safety
from seatrial.properties.raft import steps as raft_steps
from seatrial.properties.raft.reachability import (
    entry_committed,
    entry_overwritten,
    leader_elected,
    leader_replaced,
    split_vote,
)
from seatrial.properties.raft.safety import (
    committed_on_majority,
    election_safety,
    leader_completeness,
    log_matching,
    state_machine_safety,
)
from seatrial.properties.raft.steps import (
    commit_index_never_goes_back,
    leader_append_only,
    match_index_never_goes_back,
    one_vote_per_term,
    term_never_goes_back,
)

pytestmark = pytest.mark.slow

PROPERTIES = properties_in(raft_safety, raft_steps, reachability)
SAFETY_PROPERTIES = [prop for prop in PROPERTIES if prop.kind is not PropertyKind.SOMETIMES]
ENTRY, OTHER = entry(1, 1), Entry(1, Value("other"))


def property_id(prop: object) -> str:
    return str(getattr(prop, "name", ""))


# A mutant for each property


@frozen
class Case:
    """A mutant, the property that it violates, the search bounds and the counterexample length."""

    protocol: type[Raft]
    violates: Property
    bounds: RaftBounds
    steps: int


TWO_ELECTION = RaftBounds(servers=2, terms=1, requests=0)
TWO_WITH_CRASH = RaftBounds(servers=2, terms=1, requests=0, crashes=1)
TWO_REPLICATION = RaftBounds(servers=2, terms=2, requests=1, in_flight=2)
TWO_LONGER_LOG = RaftBounds(servers=2, terms=1, entries=2, requests=2, in_flight=1)
ONE_LONGER_LOG = RaftBounds(servers=1, terms=1, entries=2, requests=2)
ONE_WITH_CRASH = RaftBounds(servers=1, terms=2, requests=2, crashes=1)
THREE_REPLICATION = RaftBounds(servers=3, terms=2, entries=1, requests=2, in_flight=2)

CASES = [
    Case(raft_mutants.HalfVoteQuorum, election_safety, TWO_ELECTION, 2),
    Case(raft_mutants.VotesTwice, election_safety, TWO_ELECTION, 6),
    Case(raft_mutants.NeverStepsDown, election_safety, evolve(TWO_ELECTION, terms=2), 6),
    Case(raft_mutants.SkipsOneEntry, log_matching, TWO_LONGER_LOG, 7),
    Case(raft_mutants.VotesForAnyLog, leader_completeness, THREE_REPLICATION, 12),
    Case(raft_mutants.CommitsOnHalf, leader_completeness, THREE_REPLICATION, 9),
    Case(raft_mutants.LosesLog, leader_completeness, ONE_WITH_CRASH, 5),
    Case(raft_mutants.LosesLog, state_machine_safety, ONE_WITH_CRASH, 6),
    Case(raft_mutants.AcceptsStaleLeader, state_machine_safety, THREE_REPLICATION, 15),
    Case(raft_mutants.CommitsOnHalf, committed_on_majority, TWO_REPLICATION, 4),
    Case(raft_mutants.AlwaysTruncates, committed_on_majority, TWO_REPLICATION, 9),
    Case(raft_mutants.ReportsLogLength, committed_on_majority, THREE_REPLICATION, 13),
    Case(raft_mutants.KeepsOnlyLatestEntry, leader_append_only, ONE_LONGER_LOG, 3),
    Case(raft_mutants.VotesTwice, one_vote_per_term, TWO_ELECTION, 3),
    Case(raft_mutants.FreesVoteUnderLeader, one_vote_per_term, TWO_ELECTION, 5),
    Case(raft_mutants.CampaignsWithoutNewTerm, one_vote_per_term, TWO_ELECTION, 3),
    Case(raft_mutants.LosesVote, one_vote_per_term, TWO_WITH_CRASH, 2),
    Case(raft_mutants.LosesTerm, term_never_goes_back, TWO_WITH_CRASH, 2),
    Case(raft_mutants.AdoptsAnyTerm, term_never_goes_back, evolve(TWO_ELECTION, terms=2), 4),
    Case(raft_mutants.FollowerCommitIndexRegresses, commit_index_never_goes_back, TWO_REPLICATION, 11),
    Case(raft_mutants.MatchIndexRegresses, match_index_never_goes_back, TWO_REPLICATION, 10),
    Case(raft_mutants.LeaderCommitIndexRegresses, commit_index_never_goes_back, TWO_REPLICATION, 15),
]

each_case = pytest.mark.parametrize(
    "case", CASES, ids=lambda case: f"{case.protocol.__name__}-{case.violates.name}"
)
each_property = pytest.mark.parametrize("prop", PROPERTIES, ids=property_id)


@cache
def search_correct_protocol(bounds: RaftBounds) -> Result:
    """Check the unmutated protocol against all properties."""
    return search(raft_group(bounds), PROPERTIES)


def test_every_property_can_be_violated() -> None:
    """Each safety property has a mutant that violates it, so none is trivially true."""
    assert {prop.name for prop in SAFETY_PROPERTIES} == {case.violates.name for case in CASES}


@each_case
def test_mutant_violates_the_property(case: Case) -> None:
    result = search(raft_group(case.bounds, case.protocol), [case.violates])
    assert result.verdict is Verdict.VIOLATED
    assert result.violation is not None
    assert (case.violates.name, case.steps) == (result.violation.property, len(result.violation.actions))


@each_case
def test_correct_protocol_holds_with_the_same_bounds(case: Case) -> None:
    assert search_correct_protocol(case.bounds).verdict is Verdict.HOLDS


@each_case
def test_mutant_overrides_one_rule(case: Case) -> None:
    assert issubclass(case.protocol, Raft)
    assert mutant_of(case.protocol, name="").rule in vars(case.protocol)


def test_every_mutant_has_a_case() -> None:
    classes = {value for value in vars(raft_mutants).values() if inspect.isclass(value)}
    mutants = {value for value in classes if issubclass(value, Raft) and value is not Raft}
    assert mutants == {case.protocol for case in CASES}


# Property metadata


@each_property
def test_property_has_name_description_and_citation(prop: Property) -> None:
    assert re.fullmatch(r"[a-z]+(-[a-z]+)*", prop.name)
    assert re.fullmatch(r"[A-Z].{10,250}\.", prop.description)
    assert "\n" not in prop.description
    assert re.search(r"§\d|Figure \d", prop.cites)


def test_property_names_are_unique() -> None:
    names = [prop.name for prop in PROPERTIES]
    assert len(names) == len(set(names))


def test_property_from_function() -> None:
    """The name is the function's, hyphenated. The description is the docstring's first paragraph."""

    @always(Shape.ONE, Server, cites="§0")
    def all_is_well(server: Server) -> str | None:
        """All is
        well.

        Not part of the description.
        """
        return None if server.leads() else f"{server.id} does not lead"

    assert (all_is_well.name, all_is_well.description) == ("all-is-well", "All is well.")
    assert (all_is_well.kind, all_is_well.shape, all_is_well.of) == (PropertyKind.ALWAYS, Shape.ONE, Server)
    assert all_is_well(leader()) is None
    assert all_is_well(follower()) == "n1 does not lead"


def test_figure_3_is_complete() -> None:
    """All five properties of the paper's Figure 3 are defined."""
    assert {
        *("election-safety", "leader-append-only", "log-matching"),
        *("leader-completeness", "state-machine-safety"),
    } == {prop.name for prop in PROPERTIES if "Figure 3" in prop.cites}


@pytest.mark.parametrize(
    "prop", [prop for prop in PROPERTIES if prop.projection is not None], ids=property_id
)
def test_projection_is_idempotent_and_keeps_the_server_id(prop: Property) -> None:
    assert prop.projection is not None
    servers = [follower(term=2, voted_for=N3, log=[1, 2], commit=2, history=committed(2, (1, ENTRY)))]
    servers += [crashed(log=[1]), candidate(), leader(N2, term=2, log=[1], progress={N1: (2, 1)})]
    for server in servers:
        projected = prop.projection(server)
        assert isinstance(projected, Server)
        assert server.id == projected.id
        assert projected == prop.projection(projected)


# Election Safety


def elected(server: Server, *terms: int) -> Server:
    return evolve(server, history=evolve(server.history, elected=terms))


def test_two_elected_in_one_term() -> None:
    """At most one leader can be elected in a given term, even if it has since crashed or stepped down."""
    a, b = elected(crashed(N1), 1, 3), elected(follower(N2, term=9), 2, 3)
    assert election_safety(a, b) == "n1 and n2 were both elected in term 3"


def test_elected_twice_in_one_term() -> None:
    twice = elected(follower(N1), 2, 2)
    assert election_safety(twice, twice) == "n1 was twice elected in term 2"


def test_two_leaders_in_one_term() -> None:
    """A leader elected in an earlier term must not carry its leadership into a later term."""
    stale = elected(leader(N2, term=2), 1)
    assert election_safety(leader(N1, term=2), stale) == "n1 and n2 both lead term 2"


@pytest.mark.parametrize(
    ("a", "b"),
    [
        (leader(N1, term=1), leader(N2, term=2)),
        (leader(N1, term=2), candidate(N2, term=2)),
        (leader(N1, term=2), leader(N1, term=2)),
        (elected(leader(N1, term=4), 1, 4), elected(follower(N2, term=4), 2, 3)),
    ],
    ids=["two terms", "a candidate", "same server", "alternating terms"],
)
def test_election_safety_holds(a: Server, b: Server) -> None:
    """Leaders of different terms may coexist, and a server may lead several terms."""
    assert election_safety(a, b) is None
    assert election_safety(b, a) is None


# Log Matching


def with_log(server: Server, *log: Entry) -> Server:
    return evolve(server, durable=evolve(server.durable, log=log))


def test_logs_that_differ_below_a_common_entry() -> None:
    """If two logs contain an entry with the same index and term, then the logs are identical in all
    entries up through the given index.
    """
    a = with_log(follower(N1), ENTRY, entry(2, 2), entry(3, 3))
    b = with_log(follower(N2), OTHER, entry(2, 2))
    assert log_matching(a, b) == (
        "the logs of n1 and n2 both have an entry of term 2 at index 2, but at index 1 n1 has v1.1 (term 1) "
        "and n2 has other (term 1)"
    )


def test_entries_that_differ_at_a_common_index_and_term() -> None:
    """Entries with the same index and term store the same command (§5.3)."""
    message = log_matching(with_log(follower(N1), ENTRY), with_log(crashed(N2), OTHER))
    assert message is not None
    assert message.endswith("but at index 1 n1 has v1.1 (term 1) and n2 has other (term 1)")


def test_entries_that_differ_before_the_logs_diverge() -> None:
    """Logs that end in different terms must still match up to their last common entry."""
    a = with_log(follower(N1), ENTRY, entry(2, 2))
    b = with_log(follower(N2), OTHER, entry(3, 2))
    message = log_matching(a, b)
    assert message is not None
    assert message.startswith("the logs of n1 and n2 both have an entry of term 1 at index 1, but")


@pytest.mark.parametrize(
    ("a", "b"),
    [((), (1, 1)), ((1, 1), (1, 1)), ((1, 2), (1, 3)), ((1, 1, 2), (1, 3)), ((2, 2), (1, 3))],
    ids=str,
)
def test_logs_that_match(a: tuple[int, ...], b: tuple[int, ...]) -> None:
    """Logs may have different lengths, and may diverge from the first index at which their terms differ."""
    assert log_matching(follower(N1, log=a), follower(N2, log=b)) is None
    assert log_matching(follower(N2, log=b), follower(N1, log=a)) is None


# Leader Completeness


def test_leader_without_a_committed_entry() -> None:
    """If a log entry is committed in a given term, then that entry will be present in the logs of the
    leaders for all higher-numbered terms.
    """
    a = follower(N1, history=committed(2, (1, ENTRY)))
    assert leader_completeness(a, leader(N3, term=3)) == (
        "n3 leads term 3 without v1.1 (term 1) at index 1, committed in term 2 (as n1 knows)"
    )


def test_leader_with_a_different_entry_at_a_committed_index() -> None:
    a = follower(N1, history=committed(2, (1, ENTRY)))
    assert leader_completeness(a, with_log(leader(N3, term=3), OTHER)) is not None


def test_stale_leader_may_lack_later_commits() -> None:
    """An old entry that is committed in term 4 need not be in the log of a stale leader of term 3."""
    a = leader(N1, term=4, log=[2, 4])
    a = evolve(a, history=History((4,), committed(4, (1, entry(2, 1)), (2, entry(4, 2))).committed))
    assert leader_completeness(a, leader(N2, term=3)) is None
    assert leader_completeness(a, leader(N2, term=4)) is None
    assert leader_completeness(a, leader(N2, term=5)) is not None


@pytest.mark.parametrize(
    "server",
    [follower(N3, term=3), candidate(N3, term=3), crashed(N3, term=3)],
    ids=["follower", "candidate", "down"],
)
def test_non_leader_may_lack_committed_entries(server: Server) -> None:
    assert leader_completeness(follower(N1, history=committed(2, (1, ENTRY))), server) is None


def test_leader_with_all_committed_entries() -> None:
    a = follower(N1, history=committed(2, (1, ENTRY)))
    assert leader_completeness(a, leader(N3, term=3, log=[1, 2, 2])) is None


# State Machine Safety


def test_two_servers_apply_different_entries() -> None:
    """If a server has applied a log entry at a given index, no other server will ever apply a different
    log entry for the same index.
    """
    a, b = follower(N1, history=committed(1, (1, ENTRY))), follower(N2, history=committed(2, (1, OTHER)))
    assert state_machine_safety(a, b) == "at index 1, n1 applied v1.1 (term 1) and n2 applied other (term 1)"


def test_server_applies_a_different_entry_after_a_crash() -> None:
    a = evolve(crashed(N1), history=committed(1, (1, ENTRY), (1, OTHER)))
    assert state_machine_safety(a, a) == "at index 1, n1 applied v1.1 (term 1) and n1 applied other (term 1)"


def test_servers_apply_the_same_entries() -> None:
    """Servers may apply entries at different times, and some may lag."""
    a = follower(N1, history=committed(1, (1, ENTRY)))
    b = follower(N2, history=committed(5, (1, ENTRY), (2, entry(2, 2))))
    assert state_machine_safety(a, b) is None


# Committed on a majority


def test_committed_entry_needs_a_majority_of_disks() -> None:
    """Two of three is a majority; one of two is not."""
    a = leader(N1, log=[1])
    a = evolve(a, history=committed(1, (1, ENTRY)))
    assert committed_on_majority((a, follower(N2), follower(N3))) == (
        "v1.1 (term 1) at index 1, committed in term 1 (as n1 knows), is on the disk of n1 only"
    )
    assert committed_on_majority((a, follower(N2, log=[1]), follower(N3))) is None
    assert committed_on_majority((a, follower(N2))) is not None


def test_committed_on_no_disk() -> None:
    """An entry that exists only in the history variable has been lost."""
    a = follower(N1, history=committed(1, (1, ENTRY)))
    message = committed_on_majority((a, follower(N2), follower(N3)))
    assert message is not None
    assert message.endswith("is on no disk")


def test_a_disk_counts_while_its_server_is_down() -> None:
    a = follower(N1, history=committed(1, (1, ENTRY)))
    assert committed_on_majority((a, crashed(N2, log=[1]), crashed(N3, log=[1]))) is None


# Steps


def test_leader_that_overwrites() -> None:
    """A leader never overwrites or deletes entries in its log; it only appends new entries."""
    before = leader(term=2, log=[1, 2])
    for log in ([], [1], [1, 1, 1], [2, 2]):
        message = leader_append_only(before, leader(term=2, log=log))
        assert message == "n1, leader of term 2, did not keep its log"


@pytest.mark.parametrize(
    "server",
    [leader(term=2, log=[1, 2, 2]), follower(term=3), leader(term=3), crashed(term=2)],
    ids=["appends", "steps down", "leads again", "crashes"],
)
def test_leader_that_appends(server: Server) -> None:
    """A leader may append, and is unconstrained once its leadership of that term ends."""
    assert leader_append_only(leader(term=2, log=[1, 2]), server) is None


def test_only_leaders_append_only() -> None:
    """The step in which a server becomes leader is unconstrained."""
    assert leader_append_only(follower(term=2, log=[1, 2]), leader(term=2, log=[1])) is None


@pytest.mark.parametrize(
    ("later", "message"),
    [
        (follower(term=2, voted_for=N3), "in term 2, n1 voted for n2 and then for n3"),
        (follower(term=2), "n1 forgot that it had voted for n2 in term 2"),
        (follower(term=1, voted_for=N2), "n1 forgot term 2, in which it had voted for n2"),
        (follower(term=2, voted_for=N2), None),
        (follower(term=3, voted_for=N3), None),
        (follower(term=3), None),
    ],
    ids=["changed vote", "lost vote", "earlier term", "same vote", "new term", "new term without vote"],
)
def test_one_vote_per_term(later: Server, message: str | None) -> None:
    """A server votes for at most one candidate in a term, and remembers it."""
    assert message == one_vote_per_term(follower(term=2, voted_for=N2), later)


def test_first_vote() -> None:
    """A server that has not voted may vote for anyone."""
    assert one_vote_per_term(follower(term=2), follower(term=2, voted_for=N3)) is None


@pytest.mark.parametrize(
    ("term", "message"), [(1, "n1 went back from term 2 to 1"), (2, None), (3, None)], ids=str
)
def test_term_never_goes_back(term: int, message: str | None) -> None:
    """A server's current term increases monotonically."""
    assert message == term_never_goes_back(follower(term=2), follower(term=term))
    assert message == term_never_goes_back(follower(term=2), crashed(term=term))


@pytest.mark.parametrize(
    ("commit", "message"), [(1, "n1 lowered its commit index from 2 to 1"), (2, None), (3, None)], ids=str
)
def test_commit_index_never_goes_back(commit: int, message: str | None) -> None:
    """A server's commit index increases monotonically, from its start to its crash."""
    before = follower(log=[1, 1, 1], commit=2)
    assert message == commit_index_never_goes_back(before, follower(log=[1, 1, 1], commit=commit))


def test_commit_index_may_reset_on_crash_and_restart() -> None:
    up, down = follower(log=[1], commit=1), crashed(log=[1])
    assert commit_index_never_goes_back(up, down) is None
    assert commit_index_never_goes_back(down, evolve(down, volatile=Volatile())) is None


@pytest.mark.parametrize(
    ("match", "message"), [(1, "n1 lowered its match index of n2 from 2 to 1"), (2, None), (3, None)]
)
def test_match_index_never_goes_back(match: int, message: str | None) -> None:
    """A leader's match index of a follower increases monotonically within a term."""
    before = leader(term=2, log=[1, 1, 2], progress={N2: (3, 2)})
    assert message == match_index_never_goes_back(before, leader(term=2, progress={N2: (4, match)}))


def test_match_index_may_reset_when_leadership_ends() -> None:
    before = leader(term=2, log=[1, 1, 2], progress={N2: (3, 2)})
    for later in (leader(term=3), follower(term=2), crashed(term=2)):
        assert match_index_never_goes_back(before, later) is None


# Witnesses


def test_leader_elected() -> None:
    assert leader_elected(leader(N2, term=3)) == "n2 leads term 3"
    assert leader_elected(candidate()) is None
    assert leader_elected(crashed()) is None


def test_leader_replaced() -> None:
    """Re-electing the same server does not count as a replacement."""
    first, second = elected(follower(N1), 1), elected(follower(N2), 3)
    assert leader_replaced(first, second) == "n1 was elected in term 1, and n2 in term 3"
    assert leader_replaced(second, first) is None
    assert leader_replaced(elected(first, 1, 2), elected(first, 1, 2)) is None


def test_entry_committed() -> None:
    server = follower(N1, history=committed(2, (1, ENTRY)))
    assert entry_committed(server) == "n1 knows of v1.1 (term 1) at index 1, committed in term 2"
    assert entry_committed(follower(log=[1], commit=0)) is None


def test_entry_overwritten() -> None:
    """Replacing a conflicting entry counts; appending, truncating and crashing do not."""
    before = follower(N1, log=[1, 1])
    assert entry_overwritten(before, follower(N1, term=2, log=[1, 2])) == (
        "n1 overwrites v1.2 (term 1) with v2.2 (term 2) at index 2"
    )
    assert entry_overwritten(before, follower(N1, log=[1, 1, 2])) is None
    assert entry_overwritten(before, follower(N1, log=[1])) is None
    assert entry_overwritten(before, crashed(N1, log=[2])) is None


def test_split_vote() -> None:
    """All servers have voted in one term, and no candidate has a majority."""
    votes = [follower(name, term=2, voted_for=name) for name in THREE]
    assert split_vote(tuple(votes)) == "all 3 servers voted in term 2, and no candidate got more than 1"
    assert split_vote((*votes[:2], follower(N3, term=2))) is None
    assert split_vote((*votes[:2], follower(N3, term=3, voted_for=N3))) is None
    assert split_vote((*votes[:2], follower(N3, term=2, voted_for=N1))) is None
