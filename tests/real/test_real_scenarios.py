"""Checking real implementations: safety, conformance to the model, and bugs in past releases."""

import sys
from collections.abc import Collection, Sequence
from pathlib import Path

import hypothesis
import pytest
from console import run_in_process
from drivers import etcd_driver_command
from prerequisites import missing, required_module
from searches import simulate

from seatrial import Fuzz
from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.shrink import replayed
from seatrial.checker.report import Report
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.file import load, make_trace, serialize
from seatrial.checker.trace.replay import replay
from seatrial.core.process import Event, Message, Receive
from seatrial.core.system import Action
from seatrial.model.raft.events import ElectionTimeout, LeaderTimeout
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.real.server import Beat
from seatrial.registry.catalogue import find_scenario
from seatrial.render.text.trace import render_trace

ROOT = Path(__file__).parents[2]
TOY = ROOT / "examples" / "python" / "toy_raft.py"
EXAMPLES = sorted((ROOT / "examples" / "etcd").glob("*.json"))


def check_real(
    name: str,
    mutant: type | None = None,
    property_name: str | None = None,
    never: Collection[str] = (),
    **parameters: int,
) -> Report:
    etcd_driver_command(name.partition("@etcd-")[2] or None)
    return check(name, parameters, mutant=mutant, property=property_name, never=never)


VOTES_TWICE = [
    "n1 times out and becomes a candidate",
    "n2 receives RequestVote(term 1, last log index 0 of term 0) from n1",
    "n1 receives RequestVoteResponse(term 1, granted) from n2",
    "n3 times out and becomes a candidate",
    "n2 crashes",
    "n2 restarts",
    "n2 receives RequestVote(term 1, last log index 0 of term 0) from n3",
    "n3 receives RequestVoteResponse(term 1, granted) from n2",
]


@pytest.mark.parametrize(
    ("version", "code", "message"),
    [
        ("v0.5.0-alpha.5", 12, "does the same, and n1 and n3 were both elected in term 1."),
        (
            "v3.7.0",
            0,
            "differs: step 8 is not possible there (n3 receives RequestVoteResponse(term 1, granted)",
        ),
    ],
)
@pytest.mark.slow
def test_model_trace_replayed_on_real_code(
    version: str, code: int, message: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """The old release reproduces a mutant's counterexample, and the current one does not."""
    etcd_driver_command(version)
    case = make_case("raft", {}, "vote-not-persisted", "election-safety")
    state, actions = case.system.initial(), list[Action]()
    for description in VOTES_TWICE:
        actions.append(next(action for action in case.system.candidates(state) if str(action) == description))
        stepped = case.system.step(state, actions[-1])
        assert stepped is not None
        state = stepped[0]
    violation = replayed(case.system, Inspector(case.checked), actions)
    assert violation is not None
    trace = make_trace("raft", case.parameters, "vote-not-persisted", case.system, violation)
    (tmp_path / "trace.json").write_text(serialize(trace), encoding="utf-8")
    result = run_in_process(capsys, "replay", tmp_path / "trace.json", "--real", f"etcd-{version}")
    assert (code, "") == (result.code, result.err)
    assert message in result.out


ONE_VALUE = ("entry-overwritten",)
ONE_TERM = ("leader-replaced", *ONE_VALUE)
"""Witnesses that are unreachable within small bounds."""


@pytest.mark.slow
def test_etcd_is_safe_and_conforms() -> None:
    """In every reachable state, all properties hold and every transition matches the model."""
    report = check_real("raft@etcd", never=ONE_VALUE, requests=0)
    assert ("holds", 31_318, 84_351) == (report.verdict, report.result.states, report.result.transitions)
    assert {"is it safe?": "yes", "is it the model?": "yes"} == report.answers()
    assert {"holds"} == set(report.property_statuses().values())
    untried, _, remark = report.case.remarks()
    assert untried.startswith("not tried: more than 3 messages at once, crashes, losses, ")
    assert remark.startswith("real code: go.etcd.io/raft/v3 v3.7.0; 300 node states, ")


@pytest.mark.slow
def test_vacuous_search_is_not_reported_as_safe() -> None:
    """With one term no leader is replaced, so even an exhaustive search decides neither question."""
    report = check_real("raft@etcd", servers=2, terms=1)
    assert ("vacuous", ONE_TERM) == (report.verdict, report.unexercised)
    assert {"is it safe?": "open", "is it the model?": "open"} == report.answers()


class VotesDespiteLeader(Etcd):
    """A server that knows the leader of its term may vote, as in the paper."""

    may_vote_given_leader = Raft.may_vote_given_leader


class AnswersOldTerms(Etcd):
    """A server answers messages of an older term, as in the paper."""

    ignores = Raft.ignores


class ForgetsCommits(Etcd):
    """A server begins with commit index 0, as in the paper."""

    persisted_commit_index = Raft.persisted_commit_index


class ComparesAgain(Etcd):
    """A follower also compares entries that it knows to be committed, as in the paper."""

    skips_consistency_check = Raft.skips_consistency_check


@pytest.mark.parametrize(
    ("paper_variant", "parameters", "steps"),
    [
        (AnswersOldTerms, {"in-flight": 4}, 4),
        (VotesDespiteLeader, {"in-flight": 5}, 6),
        (ForgetsCommits, {"crashes": 1}, 6),
        (ComparesAgain, {"in-flight": 4}, 10),
    ],
)
@pytest.mark.slow
def test_known_differences_from_the_paper_are_detected(
    paper_variant: type, parameters: dict[str, int], steps: int
) -> None:
    trace = check_real("raft@etcd", paper_variant, "matches-model", **parameters).trace
    assert trace is not None
    assert ("matches-model", steps) == (trace.property, len(trace.actions))


@pytest.mark.slow
def test_nonconforming_code_can_be_safe() -> None:
    """A difference from the model is reported, but the search continues to check the other properties."""
    report = check_real("raft@etcd", AnswersOldTerms, never=ONE_VALUE, servers=2)
    assert {"is it safe?": "yes", "is it the model?": "no"} == report.answers()
    assert ("violated", ("matches-model",)) == (report.verdict, report.result.violated)
    assert report.trace is not None
    assert "matches-model" == report.trace.property
    assert {"matches-model"} == {
        name for name, status in report.property_statuses().items() if status != "holds"
    }


ALONE = {"servers": 1, "crashes": 1, "torn": 1}


@pytest.mark.slow
def test_v3_5_0_single_member_loses_committed_entry() -> None:
    """etcd#14370: an entry is applied before it is on disk, so a crash can replace it."""
    report = check_real("raft@etcd-v3.5.0", **ALONE)
    assert "is it safe? no" == " ".join(next(iter(report.answers().items())))
    assert report.trace is not None
    assert ("committed-on-majority", 1) == (report.trace.property, len(report.trace.actions))
    replay_result = replay(report.trace)
    assert replay_result.finding == report.trace.finding
    text = render_trace(replay_result.trace, replay_result.scenario)
    assert "n1 times out and becomes a candidate, and n1 crashes before it saves" in text
    assert "state_" not in text


@pytest.mark.parametrize("version", ["v3.6.0", "v3.7.0"])
@pytest.mark.slow
def test_later_versions_keep_committed_entry(version: str) -> None:
    report = check_real(f"raft@etcd-{version}", **ALONE)
    assert "vacuous" == report.verdict, "a single member receives no messages"
    assert () == report.result.violated
    assert "entry-committed" in report.result.witnesses


@pytest.mark.slow
def test_servers_of_january_2015_forget_their_vote() -> None:
    """etcd#2461: a server votes again after a crash, which elects two leaders in one term."""
    parameters = {"crashes": 1, "requests": 0, "in-flight": 6}
    report = check_real("raft@etcd-v0.5.0-alpha.5", **parameters)
    assert ("one-vote-per-term", "matches-model") == report.result.violated
    assert {"is it safe?": "no", "is it the model?": "no"} == report.answers()
    trace = check_real("raft@etcd-v0.5.0-alpha.5", None, "election-safety", **parameters).trace
    assert trace is not None
    assert (8, "n1 and n3 were both elected in term 1") == (len(trace.actions), trace.finding)


@pytest.mark.parametrize("trace", EXAMPLES, ids=lambda path: path.stem)
@pytest.mark.slow
def test_committed_traces_replay(trace: Path) -> None:
    """The traces in examples/etcd reproduce their violations at the same step."""
    saved = load(trace)
    etcd_driver_command(saved.scenario.partition("@etcd-")[2] or None)
    replay_result = replay(trace)
    assert (saved.finding, len(saved.actions)) == (replay_result.finding, replay_result.seen_after)


@pytest.mark.slow
def test_leadership_transfer() -> None:
    """With PreVote and CheckQuorum, a server campaigns at its leader's request despite leases."""
    report = check_real("raft-prevote@etcd", servers=2, terms=2, transfers=1)
    assert {"is it safe?": "yes", "is it the model?": "yes"} == report.answers()


@pytest.mark.slow
def test_a_server_still_knows_its_leader_after_the_lease() -> None:
    """Like the model, it refuses a delayed vote request even though it has not voted in this term."""
    etcd_driver_command()
    system = make_case("raft-prevote@etcd", {}).system
    nodes = dict(zip(system.processes, system.initial_locals, strict=True))

    def step(server: str, event: Event) -> Sequence[Message]:
        outcome = system.react(ServerId(server), nodes[ServerId(server)], event)
        assert outcome is not None
        nodes[ServerId(server)] = outcome.local
        return outcome.sends

    to_n2, _ = step("n1", ElectionTimeout())
    to_n2, late = step("n1", Receive(*step("n2", Receive(to_n2))))
    step("n1", Receive(*step("n2", Receive(to_n2))))
    _, heartbeat = step("n1", Beat())
    step("n3", Receive(heartbeat))
    step("n3", LeaderTimeout())
    (response,) = step("n3", Receive(late))
    assert "RequestVoteResponse(term 1, refused)" == str(response.payload)
    assert not nodes[ServerId("n3")].differs_


@pytest.mark.slow
def test_reads_are_linearizable() -> None:
    report = check_real("raft@etcd", never=ONE_TERM, servers=2, terms=1, reads=1)
    assert {"is it safe?": "yes", "is it the model?": "yes"} == report.answers()
    assert "read-answered" in report.result.witnesses


@pytest.mark.slow
def test_snapshots_are_safe_and_conform() -> None:
    report = check_real("raft@etcd", never=ONE_TERM, terms=1, entries=1, requests=0, compactions=1)
    assert {"is it safe?": "yes", "is it the model?": "yes"} == report.answers()
    assert "snapshot-sent" in report.result.witnesses


@pytest.mark.parametrize("scenario", ["raft-single-change", "raft-joint"])
@pytest.mark.slow
def test_membership_changes_on_commit(scenario: str) -> None:
    """The scenario never removes the last voter, which would make the library panic."""
    report = check_real(f"{scenario}@etcd", servers=2, entries=2)
    assert "holds" == report.verdict
    assert "members-changed" in report.result.witnesses


@pytest.mark.parametrize(("step_down", "violated"), [(0, ("linearizable-reads",)), (1, ())])
@pytest.mark.slow
def test_a_removed_leader_answers_reads(step_down: int, violated: tuple[str, ...]) -> None:
    """With one voter left, the leader skips the quorum check. Only StepDownOnRemoval prevents stale reads."""
    parameters = {"servers": 2, "entries": 3, "requests": 0, "reads": 1, "learners": 0, "in-flight": 1}
    report = check_real("raft-single-change@etcd", **parameters, **{"step-down": step_down})
    assert violated == report.result.violated


@pytest.mark.slow
def test_lease_reads_can_be_stale() -> None:
    """A leader that does not confirm its leadership can serve a stale read."""
    parameters = {"requests": 0, "reads": 1, "lease-reads": 1}
    trace = check_real("raft@etcd", None, "linearizable-reads", **parameters).trace
    assert trace is not None
    message = "n1 answers too early: read 1 began when index 2 was committed, and sees the log up to index 1"
    assert (18, message) == (len(trace.actions), trace.finding)
    assert replay(trace).finding == message


@pytest.mark.stages("examples")
@pytest.mark.slow
def test_fuzzing() -> None:
    """`Fuzz` accepts a scenario that runs a real implementation."""
    etcd_driver_command()

    class Test(Fuzz):
        scenario = "raft@etcd"
        settings = hypothesis.settings(max_examples=2, stateful_step_count=10)

    Test().test_keeps_its_properties()
    assert Test.fuzzed["steps"]


@pytest.mark.slow
def test_simulation() -> None:
    """If no run is unsafe, a run that differs from the model is shrunk and reported."""
    etcd_driver_command()
    mutant = f"{AnswersOldTerms.__module__}:AnswersOldTerms"
    report = simulate("raft@etcd", {"in-flight": 4}, Plan(runs=20, steps=50), mutant=mutant)
    assert report.trace is not None
    assert ("matches-model", 4) == (report.trace.property, len(report.trace.actions))
    assert "matches-model" not in report.simulation.witnesses


def test_library_panic(tmp_path: Path) -> None:
    """A panic violates `no-panic`, and the violation includes its message."""
    text = TOY.read_text("utf-8")
    anchor = "    if sends is None:"
    assert anchor in text
    panic = '    if asked["do"] == "beat" and sends:\n        answer = {"panic": "out of range"}\n    el'
    (tmp_path / "toy.py").write_text(text.replace(anchor, panic + anchor.strip()), encoding="utf-8")
    report = check(f"raft@{sys.executable} {tmp_path / 'toy.py'}", {"servers": 2})
    assert report.trace is not None
    assert ("no-panic", "n1 gave up: out of range") == (report.trace.property, report.trace.finding)
    assert 4 == len(report.trace.actions)


@pytest.mark.slow
def test_a_python_library_in_this_process(monkeypatch: pytest.MonkeyPatch) -> None:
    """PySyncObj#166, using the example adapter: a follower adopts a lower commit index.

    ``seatrial check synced:synced --in-flight 3`` has found the stored trace.
    """
    version = required_module("pysyncobj").version.VERSION
    if version != "0.3.11":
        missing(f"PySyncObj {version} does not have this bug: install 0.3.11")
    monkeypatch.syspath_prepend(TOY.parent)
    result = check("synced:synced", {"in-flight": 3}, limits=Limits(depth=4)).result
    assert ((), ["elected"]) == (result.violated, [*result.witnesses])
    replayed = replay(Path(__file__).with_name("lowered-commit-index.json"))
    assert (17, "n1 lowered its commit index from 2 to 1") == (replayed.seen_after, replayed.finding)
    assert "raft._SyncObj__raftCurrentTerm 0 → 1" in " ".join(str(replayed.trace).split())


@pytest.mark.parametrize(
    ("args", "message"),
    [
        (("raft@etdc",), "there is no real implementation 'etdc'; did you mean etcd?"),
        (
            ("raft-joint-to-one", "--real", "etcd"),
            "raft-joint-to-one cannot run on etcd. Use one of: raft",
        ),
        (("ongaro", "--real", "./mine"), "ongaro does not support a driver. Use raft, raft-etcd or"),
        (
            ("raft", "--real", "./mine", "--real-version", "2"),
            "a driver command has no versions; remove --real-version 2",
        ),
        (("raft", "--real-version", "v3.5.0"), "--real-version v3.5.0 requires --real"),
        (("raft@etcd", "--real", "etcd"), "raft@etcd already names an implementation; remove --real etcd"),
        (("raft@etcd", "--batch", "2"), "invalid --batch: 2; use an integer from 1 to 1"),
        (("raft", "--real", "etcd", "--real-version", "3"), "invalid version of etcd's Raft library: 3"),
    ],
    ids=" ".join,
)
def test_usage_errors(capsys: pytest.CaptureFixture[str], args: tuple[str, ...], message: str) -> None:
    result = run_in_process(capsys, "check", *args)
    assert 2 == result.code
    assert result.err.startswith(f"seatrial: {message}")


def test_real_options_are_shorthand_for_the_scenario_name(capsys: pytest.CaptureFixture[str]) -> None:
    """``--real etcd --real-version v3.5.0`` is the scenario ``raft@etcd-v3.5.0``."""
    assert "raft@etcd-v3.5.0" == find_scenario("raft@etcd-v3.5.0").name
    result = run_in_process(capsys, "check", "raft", "--real", "etcd", "--help")
    assert "--torn" in result.out
