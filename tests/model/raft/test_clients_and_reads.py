"""Clients, sessions and reads (§8; chapter 6 of the dissertation), as scripted runs of whole clusters."""

from itertools import permutations
from random import Random

import pytest

from seatrial.checker.case import make_case
from seatrial.model.raft.service.clients import Clients
from seatrial.model.raft.store import APPEND, GET, PUT, execute
from seatrial.properties.raft.service.properties import linearizable

pytestmark = pytest.mark.slow


class Run:
    """A run in which each step is the one enabled action whose description contains a given text."""

    def __init__(self, scenario, mutant=None, **parameters):
        given = {"in-flight": None, "challengers": None, "terms": 3, "entries": 6, **parameters}
        self.system = make_case(scenario, given, mutant).system
        self.state = self.system.initial()

    def options(self, text):
        steps = self.system.actions(self.state)
        return [after for action, after, pruned in steps if text in str(action) and not pruned]

    def do(self, *texts):
        for text in texts:
            (self.state,) = self.options(text)
        return self

    def elect(self, candidate, voter):
        return self.do(
            f"{candidate} times out and",
            f"{voter} receives RequestVote(",
            f"{candidate} receives RequestVoteResponse",
        )

    def replicate(self, leader, peer):
        return self.do(
            f"{leader} sends AppendEntries to {peer}",
            f"{peer} receives AppendEntries(",
            f"{leader} receives AppendEntriesResponse",
        )

    def confirm(self, leader, peer, request="Heartbeat(", response="HeartbeatResponse"):
        return self.do(
            f"{leader} asks {peer} to confirm", f"{peer} receives {request}", f"{leader} receives {response}"
        )

    def lease(self, leader, peer):
        return self.do(f"{leader} starts the clock").confirm(leader, peer, "LeaseRequest", "LeaseGrant")

    def __getitem__(self, process):
        return self.state.locals[self.system.processes.index(process)]

    def results(self):
        return [operation.result for operation in self["clients"].operations]


def test_store():
    pairs, _ = execute((), PUT, "y", "a")
    assert ((("x", "b"), ("y", "a")), "b") == execute(pairs, APPEND, "x", "b")
    assert ((("y", "ab"),), "ab") == execute(pairs, APPEND, "y", "b")
    assert [(pairs, "a"), (pairs, "")] == [execute(pairs, GET, key) for key in "yx"]


@pytest.mark.parametrize(("mutant", "value"), [(None, "a"), ("no-session-dedup", "aa")])
def test_retry_at_the_next_leader_takes_effect_once(mutant, value):
    """§8: the leader commits a command but is replaced before it replies."""
    run = Run("raft-clients", mutant).do("c1 asks n1 to append a").replicate("n1", "n2").elect("n2", "n3")
    run.do("again, to n2").replicate("n2", "n3").replicate("n2", "n3").do("n2 tells c1")
    assert 2 == sum("x+=a" in str(entry) for entry in run["n2"].durable.log)
    assert [value] == run.results()


def test_old_copy_after_a_newer_command_is_skipped_and_not_answered():
    """Dissertation §6.3: a session keeps only its latest serial number."""
    run = Run("raft-clients").do("c1 asks n1 to append a").replicate("n1", "n2").do("n1 tells c1")
    run.do("c1 asks n1 to append b", "copy of “x+=a” from c1 reaches n1").replicate("n1", "n2").do(
        "n1 tells c1"
    )
    assert (["a", "ab"], (("x", "ab"),)) == (run.results(), run["n1"].machine.store)
    assert not run["n1"].proposals


def test_sessions_are_rebuilt_from_the_log_after_a_crash():
    run = Run("raft-clients", crashes=1).do("c1 asks n1 to append a").replicate("n1", "n2")
    run.do("n1 crashes", "n1 restarts")
    assert (0, frozenset()) == (run["n1"].machine.applied, run["n1"].machine.sessions)
    run.elect("n1", "n2").do("again, to n1").replicate("n1", "n2").do("n1 tells c1")
    assert ["a"] == run.results()


def test_read_waits_for_a_quorum_and_appends_nothing():
    """Dissertation §6.4, step 3."""
    run = Run("raft-reads").do("c2 asks n1")
    assert not run.options("tells c2")
    run.confirm("n1", "n2").do("n1 tells c2")
    assert ([""], 1) == (run.results(), len(run["n1"].durable.log))


def test_new_leader_postpones_a_read_until_its_no_op_is_committed():
    """Dissertation §6.4, step 1."""
    run = Run("raft-reads").do("c1 asks n1").replicate("n1", "n2").do("n1 tells c1").elect("n2", "n3")
    assert not run.do("c2 asks n2").options("to confirm")
    run.replicate("n2", "n3").replicate("n2", "n3").confirm("n2", "n3").do("n2 tells c2")
    assert ["ok", "a"] == run.results()


def test_follower_answers_only_when_it_has_applied_the_read_index():
    """Dissertation §6.4, step 4."""
    run = Run("raft-reads").do("c1 asks n1").replicate("n1", "n2").do("n1 tells c1", "c2 asks n2")
    run.do("n1 receives ReadIndex(", "n1 asks n2 to confirm").confirm("n1", "n3").do(
        "n2 receives ReadIndexResponse"
    )
    assert not run.options("tells c2")
    assert ["ok", "a"] == run.do("n2 receives Heartbeat(", "n2 tells c2").results()


def test_deposed_leader_drops_its_reads():
    run = Run("raft-reads").elect("n2", "n3").do("c2 asks n1").confirm("n1", "n3")
    assert (False, ()) == (run["n1"].leads(), run["n1"].pending)
    assert not run.options("tells c2")


def test_response_to_an_earlier_heartbeat_does_not_confirm_a_later_read():
    run = Run("raft-reads", reads=2).do("c2 asks n1", "n1 asks n3", "n3 receives Heartbeat(", "c3 asks n1")
    run.do("n1 receives HeartbeatResponse")
    assert run.options("tells c2")
    assert not run.options("tells c3")


def test_lease_serves_reads_without_messages_until_it_expires():
    """Dissertation §6.4.1."""
    run = Run("raft-reads-lease", reads=2).lease("n1", "n2").do("c2 asks n1", "n1 tells c2")
    assert not run.state.messages
    assert not run.do("the lease of n1 expires", "c3 asks n1").options("tells c3")


@pytest.mark.parametrize(("mutant", "can_outrun"), [(None, False), ("lease-with-clock-drift", True)])
def test_promise_outlasts_the_lease_only_if_the_lease_allows_for_drift(mutant, can_outrun):
    run = Run("raft-reads-lease", mutant).lease("n1", "n2")
    assert not run.options("n2 times out")
    assert can_outrun == bool(run.options("n2 has not heard"))
    assert run.do("the lease of n1 expires", "n2 has not heard").options("n2 times out")


def test_server_that_has_promised_ignores_a_candidate():
    run = Run("raft-reads-lease").lease("n1", "n2").do("n3 times out", "n2 receives RequestVote(")
    assert (1, "n1") == (run["n2"].durable.current_term, run["n2"].durable.voted_for)


def has_linearization(operations):
    """Try every order. An operation that has not returned may come last, where it changes nothing."""

    def explains(order):
        value = ""
        for position, operation in enumerate(order):
            value += operation.arguments[1] if operation.method == APPEND else ""
            is_too_early = any(later.id in operation.earlier for later in order[position:])
            if is_too_early or (operation.has_returned and operation.result != value):
                return False
        return True

    return any(map(explains, permutations(operations)))


def test_linearizability_agrees_with_brute_force_on_random_runs():
    given = {"clients": 2, "operations": 2, "retries": 2, "entries": 8, "terms": 1, "in-flight": 2}
    system, random, histories = make_case("raft-clients", given, "no-session-dedup").system, Random(0), set()  # noqa: S311
    for _ in range(60):
        state = system.initial()
        for _ in range(50):
            state = random.choice(
                [after for _, after, pruned in system.actions(state) if not pruned] or [state]
            )
            histories.update(local for local in state.locals if isinstance(local, Clients))
    verdicts = {
        (linearizable(clients) is None, has_linearization(clients.operations)) for clients in histories
    }
    assert {(True, True), (False, False)} == verdicts
