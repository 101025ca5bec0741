"""Mutants that keep a value of their own for each server."""

import re

import pytest

from seatrial import CheckFailed, Cluster, WrongUsage, check, replay
from seatrial.checker.case import make_case
from seatrial.core.system import GlobalState
from seatrial.model.raft.messages import AppendEntries
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Role, Server, ServerId
from seatrial.model.raft.term_renaming import normalize
from seatrial.model.raft.variants.pre_vote import CheckQuorum
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.registry.catalogue import scenarios
from seatrial.render.narration.summary import summarize
from seatrial.scenarios.raft.raft_scenario import RaftScenario

pytestmark = pytest.mark.slow


class ReadsMemory(SeesServer):
    def may_vote(self, server):
        return self.server.memory != "abstain"


class Mirror(ReadsMemory):
    def memory_after_step(self, after):
        return after.current_term, len(after.log), after.role != "down"


class CacheLostInCrash(SeesServer):
    """A voter compares logs by a cached length, which a restart leaves at 0."""

    def memory_after_step(self, after):
        if after.role == "down":
            return None
        return len(after.log) if after.log != self.server.log else self.server.memory

    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return super().log_is_up_to_date(last_log_index, last_log_term, log[: self.server.memory or 0])


class DurableCache(CacheLostInCrash):
    def memory_after_step(self, after):
        return len(after.log)


def vote_after_restart(mutant):
    cluster = Cluster("raft", mutant=mutant)
    cluster.elect("n1")
    cluster.request()
    cluster.replicate(to=["n2"])
    cluster.crash("n2")
    cluster.restart("n2")
    cluster.time_out("n3")
    cluster.deliver("n3", "n2")
    cluster.deliver("n2", "n3")
    return cluster


def test_the_rule_decides_what_survives_a_crash():
    assert vote_after_restart(DurableCache)["n2"].memory == 1
    with pytest.raises(CheckFailed, match="leader-completeness"):
        vote_after_restart(CacheLostInCrash)


def test_figures_and_summaries_show_the_memory():
    description = make_case("raft", {}, DurableCache).scenario.description
    server = Server(ServerId("n1"), memory=0)
    assert description.figure(server).note == "memory 0"
    assert description.summary(server).endswith(", memory 0")


def test_a_trace_shows_the_memory_and_blames_the_rule_that_reads_it():
    with pytest.raises(CheckFailed) as failure:
        check("raft", mutant=CacheLostInCrash, crashes=1, requests=1)
    text = " ".join(str(failure.value).split())
    assert "memory none → 1" in text
    assert "memory 1 → none" in text
    assert re.findall(r"the mutated rule (\w+)", text) == ["log_is_up_to_date"]
    assert "memory: none (with the mutant" not in text
    summary = summarize(replay(failure.value.trace))
    (blamed,) = (step for phase in summary.phases for step in phase.steps if step.is_faulty)
    assert [deviation.rule for deviation in blamed.deviations] == ["log_is_up_to_date"]


RAFT_SCENARIOS = [item.name for item in scenarios() if isinstance(item, RaftScenario)]


@pytest.mark.parametrize("name", RAFT_SCENARIOS)
def test_every_scenario_keeps_the_memory_from_its_setup_on(name):
    system = make_case(name, {}, f"{__name__}:Mirror").system
    state = system.initial()
    has_moved = False
    for step in range(25):
        for server in (local for local in state.locals if isinstance(local, Server)):
            expected = server.durable.current_term, len(server.durable.log), server.volatile is not None
            assert server.memory == expected or (server.memory is None and expected[:2] == (0, 0))
            has_moved |= server.memory is not None
        successors = [after for _, after, _ in system.actions(state) if after != state]
        state = successors[step % len(successors)] if successors else state
    assert has_moved


def test_a_step_updates_the_memory_once_whatever_its_features():
    class CountsTerms(ReadsMemory):
        def memory_after_step(self, after):
            return (self.server.memory or 0) + (after.current_term > self.server.current_term)

    cluster = Cluster("raft-etcd-server+async-writes", mutant=CountsTerms)
    cluster.elect("n1")
    cluster.settle()
    assert [server.memory for server in cluster.servers] == [1, 1, 1]


def test_the_timeout_of_another_server_is_no_step():
    class Toggles(ReadsMemory):
        def memory_after_step(self, after):
            return not self.server.memory

    cluster = Cluster("raft+no-op", mutant=Toggles, early_timeouts=0)
    cluster.time_out("n1")
    assert [server.memory for server in cluster.servers] == [True, None, None]
    cluster.settle()
    cluster.replicate()  # it ends, although every heartbeat changes a memory
    assert cluster["n3"].commit_index == 1


class CountsSteps(ReadsMemory):
    def memory_after_step(self, after):
        return (self.server.memory or 0) + 1


class ListsHeartbeats(ReadsMemory):
    def memory_after_step(self, after):
        heard = self.server.memory or ()
        return (*heard, after.sender) if isinstance(after.message, AppendEntries) else heard


class CountsExpiredLeases(CheckQuorum, ReadsMemory):
    """No single step can be repeated, but a heartbeat and an expiry can."""

    def memory_after_step(self, after):
        has_expired = self.server.leader and not after.leader and not after.message
        return (self.server.memory or 0) + bool(has_expired and after.role is Role.FOLLOWER)


@pytest.mark.parametrize(
    ("scenario", "mutant"),
    [("raft", CountsSteps), ("raft", ListsHeartbeats), ("raft-check-quorum", CountsExpiredLeases)],
)
def test_a_memory_that_grows_without_end_is_refused(scenario, mutant):
    with pytest.raises(WrongUsage, match=f"the memory of {mutant.__name__} grows without end.*min"):
        check(scenario, mutant=mutant)


def test_a_memory_may_grow_with_the_log_or_up_to_a_limit():
    class Counts(ReadsMemory):
        def memory_after_step(self, after):
            entries, steps = self.server.memory or (0, 0)
            return entries + (after.log != self.server.log), min(steps + 1, 10)

    cluster = Cluster("raft", mutant=Counts)
    cluster.elect("n1")
    for _ in range(30):
        cluster.request()
    assert cluster["n1"].memory == (30, 10)


@pytest.mark.parametrize("value", [[1], ({},), object()])
def test_a_memory_that_no_state_can_hold_is_refused(value):
    class Keeps(ReadsMemory):
        def memory_after_step(self, after):
            return value

    with pytest.raises(WrongUsage, match="cannot be part of a state; return None"):
        Cluster("raft", mutant=Keeps).elect("n1")


def test_a_memory_without_the_view_is_refused():
    with pytest.raises(WrongUsage, match=r"would never be called; derive the class from .*SeesServer"):

        class Blind(Raft):
            def memory_after_step(self, after):
                return 1


class Unread(SeesServer):
    def memory_after_step(self, after):
        return 1


class Misspelled(ReadsMemory):
    def memory_after(self, after):
        return 1


class WithoutArgument(ReadsMemory):
    def memory_after_step(self):
        return 1


@pytest.mark.parametrize(
    ("mutant", "message"),
    [
        (Unread, "its memory has no effect; also override a rule"),
        (Misspelled, "nothing sets it; define memory_after_step"),
        (WithoutArgument, r"use the arguments of the rule: \(self, after\)"),
    ],
)
def test_a_memory_is_never_ignored(mutant, message):
    with pytest.raises(WrongUsage, match=message):
        check("raft", mutant=mutant)


@pytest.mark.parametrize(("memory", "term"), [(None, 1), (True, 1), (5, 5), ((5, "n1"), 5)])
def test_terms_are_not_renumbered_behind_a_memory(memory, term):
    server = Server(ServerId("n1"), Durable(current_term=5), memory=memory)
    assert normalize(GlobalState((server,), ())).locals[0].durable.current_term == term
