"""Snapshots, leadership transfer and reads on etcd's library, compared with the model's variants."""

from pathlib import Path

import pytest
from console import run_in_process
from drivers import etcd_driver_command

from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.report import Report
from seatrial.checker.trace.file import load
from seatrial.core.system import GlobalState, System
from seatrial.model.raft.etcd_extensions import EtcdReads, EtcdTransfer
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import EtcdSnapshots, Snapshots
from seatrial.model.raft.variants.etcd import Etcd, EtcdPreVote
from seatrial.real.extensions.base import combine
from seatrial.registry.catalogue import find_scenario

RETRIED_READ = Path(__file__).parents[2] / "examples" / "etcd" / "retried-read.json"

PAUSED_LEADER = {"reads": 2, "paused": 1, "in-flight": 4}
BOTH_YES = {"is it safe?": "yes", "is it the model?": "yes"}


def check_real(name: str, parameters: dict[str, int], never: tuple[str, ...] = ()) -> Report:
    etcd_driver_command(name.partition("@etcd-")[2] or None)
    return check(name, parameters, never=never)


def play(name: str, script: str, parameters: dict[str, int], protocol: type | None = None) -> list[str]:
    """Play a script and return the differences from the model.

    Each line selects the first enabled action whose description contains all its parts, separated by " … ".
    """
    etcd_driver_command(name.partition("@etcd-")[2] or None)
    scenario = find_scenario(name)
    system = scenario.build(scenario.complete(parameters), protocol)
    state, differences = system.initial(), []
    for line in script.strip().splitlines():
        state = take(system, state, line.strip())
        differences += [str(local.differs_) for local in state.locals[:-1] if local.differs_]
    return differences


def take(system: System, state: GlobalState, line: str) -> GlobalState:
    enabled = {str(action): after for action, after, _ in system.actions(state)}
    matching = [after for text, after in enabled.items() if all(part in text for part in line.split(" … "))]
    assert matching, f"no step matches {line!r} among {list(enabled)}"
    return matching[0]


# Scenes. Except with snapshots, n1 already leads term 1, and its no-op is committed.

LAGGING_FOLLOWER = """
    n1 times out
    n2 receives RequestVote
    n1 receives RequestVoteResponse
    n2 receives AppendEntries
    n1 receives AppendEntriesResponse
    n1 compacts
    n1 sends heartbeats
    n3 receives AppendEntries(term 1, heartbeat
    n1 receives AppendEntriesResponse … from n3
"""
NEW_SNAPSHOT = f"""{LAGGING_FOLLOWER}    n3 receives a duplicate of InstallSnapshot
    n3 receives InstallSnapshot
    n3 crashes
    n3 restarts
"""
MATCHING_SNAPSHOT = f"""{LAGGING_FOLLOWER}    n3 receives AppendEntries(term 1, no-op
    n3 receives InstallSnapshot
"""
HANDOVER = """
    asks n1 to let n2 lead
    n2 receives TimeoutNow
    n3 receives RequestVote(
"""
LAGGING_TARGET = """
    asks n1 to store
    asks n1 to let n2 lead
    asks n1 to let n3 lead
    n3 receives AppendEntries
    n1 receives AppendEntriesResponse
    n1 … heard from n2 and n3
"""
FORWARDED_READ = """
    asks n2 to read
    n1 receives ReadIndex(
    n2 times out waiting
    n1 receives ReadIndex(
    n3 receives Heartbeat
    n1 receives HeartbeatResponse
    n2 receives ReadIndexResponse
"""
N2_IS_ELECTED = """
    n2 times out and
    n3 receives RequestVote(
    n2 receives RequestVoteResponse"""
POSTPONED_READ = f"""{N2_IS_ELECTED}
    asks n2 to read
    n1 receives RequestVote(
    n1 times out and
    n2 receives RequestVote(term 3
"""
RELAYED_READ = f"""
    asks n3 to read{N2_IS_ELECTED}
    n1 receives AppendEntries(term 2
    n1 receives ReadIndex(
    n2 receives ReadIndex( … from n1
"""
ANSWER_TO_CANDIDATE = """
    asks n3 to read
    n3 times out and
    n2 times out and
    n1 receives RequestVote( … from n2
    n2 receives RequestVoteResponse … from n1
    n1 receives AppendEntries(term 2
    n2 receives AppendEntriesResponse
    n1 receives ReadIndex(
    n2 receives ReadIndex(
    n1 receives Heartbeat
    n2 receives HeartbeatResponse
    n3 receives ReadIndexResponse
"""
FIVE_SERVERS = """
    asks n1 to read
    asks n1 to read
    n2 receives Heartbeat … c2.1
    n1 receives HeartbeatResponse
    n3 receives Heartbeat … c2.1
    n1 receives HeartbeatResponse
"""

SNAPSHOTS, TRANSFER, READS = "raft-snapshots@etcd", "raft-transfer@etcd", "raft-reads@etcd"
OLD_READS = "raft-reads@etcd-v3.6.0"

MUTANTS = [
    (SNAPSHOTS, LAGGING_FOLLOWER, "compaction_index", lambda *_: 0, "Compact is not possible"),
    (SNAPSHOTS, LAGGING_FOLLOWER, "needs_snapshot", lambda *_: False, "snapshots sent is"),
    (SNAPSHOTS, NEW_SNAPSHOT, "is_stale_snapshot", lambda *_: True, "log is"),
    (SNAPSHOTS, NEW_SNAPSHOT, "commit_index_after_snapshot", lambda _, __, commit: commit, "commit index is"),
    (SNAPSHOTS, MATCHING_SNAPSHOT, "saves_snapshot", Snapshots.saves_snapshot, "snapshot is"),
    (TRANSFER, HANDOVER, "accepts_timeout_now", lambda *_: False, "term is"),
    (TRANSFER, HANDOVER, "skips_pre_vote", lambda _: False, "role is"),
    (TRANSFER, HANDOVER, "overrides_lease", lambda _: False, "vote is"),
    (TRANSFER, LAGGING_TARGET, "is_caught_up", lambda *_: True, "TimeoutNow"),
    (TRANSFER, LAGGING_TARGET, "replaces_transfer", lambda _: False, "Transfer is not possible"),
    (TRANSFER, LAGGING_TARGET, "quorum_check_ends_transfer", lambda _: False, "transferee is"),
    (READS, FORWARDED_READ, "confirms_leader", lambda *_: True, "ReadIndexResponse"),
    (READS, FORWARDED_READ, "read_context", lambda _, command, __: command.client, "heartbeats is"),
    (READS, FORWARDED_READ, "deduplicates_pending_reads", lambda _: True, "unconfirmed reads is"),
    (READS, POSTPONED_READ, "may_serve_reads", lambda *_: True, "unconfirmed reads is"),
    (READS, POSTPONED_READ, "keeps_postponed_reads", lambda _: False, "unconfirmed reads is"),
    (READS, RELAYED_READ, "forwards_read", lambda _: False, "answer is"),
    (READS, ANSWER_TO_CANDIDATE, "accepts_read_index", lambda *_: True, "confirmed reads is"),
    (OLD_READS, FORWARDED_READ, "read_context", EtcdReads.read_context, "heartbeats is"),
    (OLD_READS, FORWARDED_READ, "deduplicates_pending_reads", lambda _: False, "unconfirmed reads is"),
    (OLD_READS, FIVE_SERVERS, "counts_for_earlier_reads", lambda _: True, "unconfirmed reads is"),
]


@pytest.mark.parametrize(
    ("name", "script", "rule", "body", "difference"), MUTANTS, ids=[f"{row[0]} {row[2]}" for row in MUTANTS]
)
@pytest.mark.slow
def test_the_library_matches_each_rule_and_not_its_mutant(
    name: str, script: str, rule: str, body: object, difference: str
) -> None:
    parameters = {"requests": 1, "crashes": 1, "duplicates": 1, "in-flight": 9}
    parameters["servers"] = 5 if script is FIVE_SERVERS else 3
    correct = find_scenario(name).protocol
    assert correct is not None
    assert [] == play(name, script, parameters)
    assert difference in " ".join(play(name, script, parameters, type("Mutant", (correct,), {rule: body})))


class AlwaysChecksConsistency(Etcd):
    """A follower compares committed entries again, as in the paper."""

    skips_consistency_check = Raft.skips_consistency_check


def test_a_variant_is_added_to_other_rules() -> None:
    """A variant's rules go before etcd's, and a mutant's before both."""
    assert EtcdTransfer.ignores is combine(EtcdPreVote, EtcdTransfer).ignores
    assert issubclass(combine(EtcdPreVote, EtcdTransfer), EtcdPreVote)
    assert (
        Raft.skips_consistency_check
        is combine(AlwaysChecksConsistency, EtcdSnapshots).skips_consistency_check
    )


@pytest.mark.slow
def test_an_option_of_plain_raft_is_compared_with_its_variant() -> None:
    class SavesEverySnapshot(Etcd):
        saves_snapshot = Snapshots.saves_snapshot

    parameters = {"compactions": 1, "transfers": 1, "reads": 1}
    assert [] == play("raft@etcd", MATCHING_SNAPSHOT, parameters)
    assert play("raft@etcd", MATCHING_SNAPSHOT, parameters, SavesEverySnapshot)


@pytest.mark.parametrize(
    ("name", "parameters", "witness"),
    [
        (SNAPSHOTS, {"terms": 1, "entries": 1, "requests": 0}, "snapshot-sent"),
        (TRANSFER, {"servers": 2, "in-flight": 2}, "timeout-now-sent"),
        (READS, {"terms": 1}, "read-index-returned"),
    ],
)
@pytest.mark.slow
def test_small_clusters_are_safe_and_conform(name: str, parameters: dict[str, int], witness: str) -> None:
    report = check_real(name, parameters, never=("leader-replaced", "entry-overwritten", "time-out"))
    assert BOTH_YES == report.answers()
    assert witness in report.result.witnesses


@pytest.mark.deep
@pytest.mark.parametrize(("name", "states"), [(SNAPSHOTS, 373_330), (TRANSFER, 3_488_682), (READS, 62_668)])
def test_default_bounds(name: str, states: int) -> None:
    report = check_real(name, {})
    assert (BOTH_YES, states) == (report.answers(), report.result.states)


@pytest.mark.slow
def test_a_retried_read_releases_a_stale_one() -> None:
    """etcd#20418: a late response to the first attempt confirms the retry, and a newer read with it."""
    trace = check_real(OLD_READS, PAUSED_LEADER).trace
    assert trace is not None
    assert ("linearizable-reads", 18, load(RETRIED_READ).id) == (trace.property, len(trace.actions), trace.id)


@pytest.mark.deep
@pytest.mark.parametrize(("name", "fresh", "states"), [(OLD_READS, 1, 635_928), (READS, 0, 726_192)])
def test_either_fix_prevents_the_stale_read(name: str, fresh: int, states: int) -> None:
    """The server can use a fresh context for each retry, or the library can number its heartbeats."""
    report = check_real(name, {**PAUSED_LEADER, "fresh-contexts": fresh})
    assert (BOTH_YES, states) == (report.answers(), report.result.states)


STALE_READ = f"""
    asks n3 to read
    n1 receives ReadIndex(
    n2 receives Heartbeat
    n3 receives Heartbeat
    n1 receives HeartbeatResponse … from n2
    n3 times out waiting{N2_IS_ELECTED}
    n3 receives AppendEntries(term 2
    n2 receives AppendEntriesResponse
    asks n1 to read
    n1 receives ReadIndex(
    n1 receives HeartbeatResponse … from n3
"""


@pytest.mark.parametrize(("name", "fresh", "answers"), [(OLD_READS, 0, 1), (OLD_READS, 1, 0), (READS, 0, 0)])
@pytest.mark.slow
def test_the_same_steps_with_each_fix(name: str, fresh: int, answers: int) -> None:
    etcd_driver_command(name.partition("@etcd-")[2] or None)
    system = make_case(name, {"reads": 2, "fresh-contexts": fresh}).system
    state = system.initial()
    for line in STALE_READ.strip().splitlines():
        state = take(system, state, line.strip())
    assert answers == len(state.locals[0].answered)


@pytest.mark.parametrize("format_name", ["text", "html", "mermaid"])
@pytest.mark.slow
def test_the_stored_trace_is_rendered(format_name: str, capsys: pytest.CaptureFixture[str]) -> None:
    etcd_driver_command("v3.6.0")
    result = run_in_process(capsys, "show", RETRIED_READ, "--format", format_name)
    assert "" == result.err
    assert "c1.1" in result.out


@pytest.mark.parametrize(
    ("args", "message"),
    [
        (("raft-reads-lease@etcd",), "Use `seatrial check raft --real etcd --reads 1 --lease-reads 1`"),
        (("raft-snapshots-joint@etcd",), "Use `seatrial check raft-snapshots --real etcd`"),
        (("raft-clients@etcd",), "raft-clients cannot run on etcd. Use one of: raft, "),
        (("raft-reads@etcd-v0.5.0-alpha.5",), "has no reads. Use v3.5.0 or later"),
        (("raft-snapshots@etcd", "--compactions", "0"), "invalid --compactions: 0"),
        (("raft-reads", "--real", "./mine"), "raft-reads does not support a driver. Use raft, "),
        (("raft-snapshots", "--real", "./mine"), "raft-snapshots does not support a driver"),
        (("raft-transfer", "--real", "./mine"), "raft-transfer does not support a driver"),
    ],
    ids=lambda value: " ".join(value) if isinstance(value, tuple) else "",
)
def test_usage_errors(capsys: pytest.CaptureFixture[str], args: tuple[str, ...], message: str) -> None:
    result = run_in_process(capsys, "check", *args)
    assert 2 == result.code
    assert message in " ".join(result.err.split())


@pytest.mark.slow
def test_real_code_need_not_answer_a_stale_snapshot():
    """The model alone answers it, in place of a heartbeat."""
    script = """
        n1 times out
        n2 receives RequestPreVote
        n1 receives PreVoteResponse
        n2 receives RequestVote
        n1 receives RequestVoteResponse
        n2 receives AppendEntries
        n1 receives AppendEntriesResponse
        n1 compacts
        n1 sends heartbeats
        n3 receives AppendEntries(term 1, heartbeat
        n1 receives AppendEntriesResponse … from n3
        n3 has not heard
        n2 times out
        n3 receives RequestPreVote(term 2
        n2 receives PreVoteResponse
        n3 receives RequestVote(term 2
        n3 receives InstallSnapshot(term 1
    """
    assert [] == play("raft-prevote@etcd", script, {"terms": 2, "compactions": 1, "in-flight": 20})
