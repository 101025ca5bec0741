"""The term-by-term search decides users' invariants of each server and of logs, and says why not others."""

from functools import wraps
from itertools import combinations
from runpy import run_path

import pytest
from attrs import evolve

from seatrial import check
from seatrial.checker.check import check as search_once
from seatrial.checker.plan import reduced
from seatrial.checker.plan.search_run import search_with
from seatrial.scenarios.raft.term_search.plan import CONTESTED
from seatrial.scenarios.raft.term_search.quantifiers import is_about_each_server

pytestmark = pytest.mark.slow


def commits_are_in_the_log(cluster):
    """A docstring is no statement."""
    return all(server.commit_index <= len(server.log) for server in cluster.servers)


def entries_are_not_from_the_future(cluster):
    for server in cluster.servers:
        terms = [entry.term for entry in server.log]
        assert max(terms, default=0) <= server.term


def leaders_voted_for_themselves(cluster):
    assert not any(leader.vote != leader.name for leader in cluster.leaders)


def the_last_never_leads(cluster):
    return all(server.name != "n3" or not server.is_leader for server in cluster.servers)


def nobody_votes_for_the_second(cluster):
    return all(server.vote != "n2" or server.name != "n1" for server in cluster.servers)


def followers_never_commit(cluster):
    for server in cluster.servers:  # noqa: SIM110  # the form is the subject
        if server.role == "follower" and server.commit_index:
            return False
    return True


def v2_is_never_of_term_1(cluster):
    return all(entry.term != 1 for server in cluster.servers for entry in server.log if entry == "v2")


def committed_prefixes_agree(cluster):
    return all(
        x == y
        for a, b in combinations(cluster.servers, 2)
        for x, y in zip(a.committed, b.committed, strict=False)
    )


def commits_are_on_a_quorum(cluster):
    committed = [entry for server in cluster.servers for entry in server.committed]
    return all(
        sum(entry in server.log for server in cluster.servers) >= cluster.quorum for entry in committed
    )


def logs_never_differ(cluster):
    return all(a.log == b.log for a in cluster.servers for b in cluster.servers if a != b and a.log and b.log)


def the_first_is_never_behind(cluster):
    return len(cluster["n1"].log) >= len(cluster["n3"].log)


def two_never_know_a_commit(cluster):
    return sum(server.commit_index for server in cluster.servers) < 2


def v2_is_never_beside_an_older_v1(cluster):
    entries = {(entry.term, entry.value) for server in cluster.servers for entry in server.log}
    return not {(1, "v2"), (2, "v1")} <= entries


def v2_is_in_no_set(cluster):
    return "v2" not in {entry for server in cluster.servers for entry in server.log if entry.term == 1}


def one_leader(cluster):
    return len(cluster.leaders) <= 1


def terms_are_close(cluster):
    for server in cluster.servers:
        assert abs(server.term - cluster["n1"].term) < 2


def counts_leaders(cluster):
    count = 0
    for server in cluster.servers:
        count += server.is_leader
        assert count < 2


def remembers_a_leader(cluster):
    for server in cluster.servers:
        if server.is_leader:
            try:
                first  # noqa: B018
            except NameError:
                first = server  # noqa: F841
            else:
                return False
    return True


def some_server_follows(cluster):
    return any(server.role == "follower" for server in cluster.servers)


def not_all_campaign(cluster):
    return not all(server.role == "candidate" for server in cluster.servers)


def hides_its_reads(cluster):
    try:
        return len(cluster.leaders) <= 1
    except BaseException:  # noqa: BLE001
        return True


@wraps(commits_are_in_the_log)
def wraps_a_local_one(cluster):
    return one_leader(cluster)


def remembers_in_an_argument(cluster, **seen):
    return all(seen.setdefault("leader", leader.name) == leader.name for leader in cluster.leaders)


def lists_its_variables(cluster):
    for leader in cluster.leaders:
        assert "first" not in dir()
        first = leader  # noqa: F841


def or_none(function):
    try:
        return function()
    except NameError:
        return None


def remembers_in_a_closure(cluster):
    for leader in cluster.leaders:
        assert or_none(lambda: first) is None  # noqa: B023
        first = leader


def remembers_in_a_generator(cluster):
    return all(ok for s in cluster.leaders for ok in [or_none(lambda: first) is None] for first in [s])  # noqa: B023


def remembers_in_an_inner_loop(cluster):
    for server in cluster.servers:
        for first in [server][: server.is_leader]:
            assert first
        assert server.is_leader or or_none(lambda: first) is None  # noqa: B023


def fails_on_made_up_terms(cluster):
    pairs = [(entry, server) for server in cluster.servers for entry in server.log]
    return all(entry.term <= server.term for entry, server in pairs)


def hashes_the_cluster(cluster):
    return len({cluster}) == 1


def no_entry_is_shared(cluster):
    return not any(x is y for a, b in combinations(cluster.servers, 2) for x in a.log for y in b.log)


def logs_only_grow(before, after):
    return all(len(a.log) <= len(b.log) for a, b in zip(before.servers, after.servers, strict=True))


OF_EACH_SERVER = {
    commits_are_in_the_log: "holds",
    entries_are_not_from_the_future: "holds",
    leaders_voted_for_themselves: "holds",
    the_last_never_leads: "violated",
    nobody_votes_for_the_second: "violated",
    followers_never_commit: "violated",
    v2_is_never_of_term_1: "violated",
}
OF_LOGS = {
    committed_prefixes_agree: "holds",
    commits_are_on_a_quorum: "holds",
    hashes_the_cluster: "holds",
    logs_never_differ: "violated",
    the_first_is_never_behind: "violated",
    two_never_know_a_commit: "violated",
    v2_is_never_beside_an_older_v1: "violated",
    v2_is_in_no_set: "violated",
    no_entry_is_shared: "violated",
}
OTHERS = (
    one_leader,
    terms_are_close,
    counts_leaders,
    remembers_a_leader,
    some_server_follows,
    not_all_campaign,
    hides_its_reads,
    wraps_a_local_one,
    remembers_in_an_argument,
    lists_its_variables,
    remembers_in_a_closure,
    remembers_in_a_generator,
    remembers_in_an_inner_loop,
    fails_on_made_up_terms,
)


@pytest.fixture(autouse=True)
def no_lucky_runs(monkeypatch):
    """Runs that confirm a witness could find a violation that the search itself has missed."""
    confirm = reduced._Search._confirm

    def without_witnesses(search, suspicion):
        names = {name for name in suspicion.names if not search._properties[name].is_witness}
        confirm(search, evolve(suspicion, names=frozenset(names)))

    monkeypatch.setattr(reduced._Search, "_confirm", without_witnesses)
    monkeypatch.setattr(reduced, "MAX_POSSIBLE_VIOLATIONS", 16)


def by_terms(function, **given):
    return search_once(
        "raft", {"in-flight": None, **given}, properties=[function], search=search_with(CONTESTED)
    )


@pytest.mark.parametrize("function", [*OF_EACH_SERVER, *OF_LOGS, *OTHERS, lambda cluster: True])
def test_only_one_loop_over_the_servers_is_about_each_server(function):
    assert (function in OF_EACH_SERVER) == is_about_each_server(function)


def test_a_lambda_can_be_about_each_server():
    assert is_about_each_server(lambda c: all(max(s.log, key=lambda e: e.term) for s in c.servers))


@pytest.mark.parametrize("verb", ["return", "assert"])
@pytest.mark.parametrize(
    "old",
    [
        "sum(1 for s in c.leaders) <= 1",
        "not all(s.term for s in c.leaders)",
        "any(s.term for s in c.leaders)",
    ],
)
def test_an_edited_file_proves_nothing_about_the_code_that_runs(tmp_path, verb, old):
    path = tmp_path / "edited.py"
    path.write_text(f"def invariant(c):\n    {verb} {old}\n")
    stale = run_path(str(path))["invariant"]
    path.write_text(f"def invariant(c):\n    {verb} all(s.term for s in c.leaders)\n")
    assert (False, True) == (
        is_about_each_server(stale),
        is_about_each_server(run_path(str(path))["invariant"]),
    )


@pytest.mark.parametrize("function", OF_EACH_SERVER | OF_LOGS)
def test_the_verdict_is_that_of_the_ordinary_search(function):
    expected = (OF_EACH_SERVER | OF_LOGS)[function]
    result = by_terms(function).result
    # The search can suspect a value that no guided run has in that place.
    is_unconfirmed = "v2" in function.__name__ and f"suspects {function.__name__.replace('_', '-')}" in str(
        result.undecided_reason
    )
    verdict = result.verdict.value.replace("vacuous", "holds")
    assert expected == ("violated" if is_unconfirmed else verdict)
    assert expected == search_once("raft", properties=[function]).verdict


@pytest.mark.parametrize("function", [*OTHERS, logs_only_grow])
def test_another_form_is_never_a_pass(function):
    report = by_terms(function, terms=1)
    reason = "compares two states" if function is logs_only_grow else "more than one plain loop"
    assert report.verdict == "violated" or reason in report.result.undecided_reason


@pytest.mark.quick
def test_too_many_combinations_are_never_a_pass(monkeypatch):
    monkeypatch.setattr("seatrial.scenarios.raft.term_search.invariants.MAX_EVALUATIONS", 5)
    assert "too many combinations" in by_terms(committed_prefixes_agree, terms=1).result.undecided_reason


def logs_have_no_gap_of_terms(cluster):
    return all([entry.term for entry in server.log] != [1, 4] for server in cluster.servers)


@pytest.mark.deep
def test_five_servers(monkeypatch):
    monkeypatch.undo()
    report = check("raft", servers=5, properties=[commits_are_in_the_log])
    assert any(search.parameters["terms"] == 4 and not search.omits_added for search in report.other_searches)
    assert "term-by-term" == check("raft", servers=5, properties=[committed_prefixes_agree]).result.engine
    check("raft", servers=5, properties=[logs_have_no_gap_of_terms], violates=logs_have_no_gap_of_terms)
