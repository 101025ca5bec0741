"""Drivers that follow Figure 2 match the model, their bugs do not, and seatrial's errors are never theirs."""

import json
import re
import runpy
from collections.abc import Callable, Iterator
from itertools import product
from pathlib import Path
from typing import Any

import pytest
from attrs import evolve
from click.testing import CliRunner
from searches import simulate

from seatrial.checker.check import check
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.report import Report
from seatrial.checker.trace.file import serialize
from seatrial.checker.trace.replay import replay
from seatrial.cli.driver import driver
from seatrial.core.errors import WrongUsage
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.real.conformance import ConformanceError, check_conformance
from seatrial.real.driver import DriverClient
from seatrial.render.text.trace import render_trace

pytestmark = [pytest.mark.slow, pytest.mark.stages("states", "random-runs")]

DIRECTORY = Path(__file__).parent / "figure_2"
DRIVERS = ("tally", "rpc", "terse")
SCENARIO = "raft@./in-process"
ETCD = "raft-etcd@./in-process"
ONE_TERM = {"servers": 2, "terms": 1, "in-flight": 2}
TWO_TERMS = {"servers": 2, "in-flight": 2}

Respond = Callable[[dict[str, Any]], dict[str, Any]]


class Patient(Raft):
    """A candidate rejected by a majority waits for its election timeout."""

    def vote_result(self, granted, refused):
        return super().vote_result(granted, frozenset())


class EtcdWithoutExtras(Etcd):
    """A leader appends no no-op, and its followers do not record it."""

    entries_on_election = Raft.entries_on_election
    known_leader = Raft.known_leader


@pytest.fixture
def load(tmp_path: Path) -> Callable[..., Respond]:
    """Return a function that loads a driver with text replacements."""

    def load(name: str, *changes: tuple[str, str]) -> Respond:
        text = (DIRECTORY / f"{name}.py").read_text("utf-8")
        for before, after in changes:
            assert before in text
            text = text.replace(before, after)
        (tmp_path / "driver.py").write_text(text, "utf-8")
        return runpy.run_path(str(tmp_path / "driver.py"))["respond"]

    return load


@pytest.fixture
def serve(monkeypatch: pytest.MonkeyPatch) -> Callable[[Respond], None]:
    """Return a function that puts a driver in this process, which is faster. Its exceptions become panics."""

    def serve(respond: Respond) -> None:
        def exchange(client: DriverClient, request: str) -> bytes:
            try:
                response = respond(json.loads(request))
            except (LookupError, TypeError, ValueError) as error:
                response = {"panic": repr(error)}
            return json.dumps(response).encode()

        monkeypatch.setattr(DriverClient, "_send_and_read", exchange)

    return serve


def assert_conforms(report: Report) -> None:
    assert () == report.result.violated, report.trace and report.trace.finding
    assert report.verdict in {"holds", "vacuous"}
    assert {"leader-elected", "split-vote"} <= set(report.result.witnesses)


@pytest.mark.parametrize("mutant", [None, Patient])
@pytest.mark.parametrize("name", DRIVERS)
def test_a_rejected_candidate_may_wait(load, serve, name, mutant):
    serve(load(name))
    assert_conforms(check(SCENARIO, ONE_TERM, mutant=mutant))


@pytest.mark.parametrize("name", DRIVERS)
def test_figure_2_holds(load, serve, name):
    serve(load(name))
    assert "holds" == check(SCENARIO, TWO_TERMS, never=("entry-overwritten",)).verdict


@pytest.mark.parametrize("name", DRIVERS)
def test_figure_2_with_faults(load, serve, name):
    serve(load(name))
    assert_conforms(check(SCENARIO, {**ONE_TERM, "crashes": 1, "duplicates": 1}))


@pytest.mark.parametrize("name", DRIVERS)
def test_figure_2_in_random_runs_of_three_servers(load, serve, name):
    serve(load(name))
    parameters = {"terms": 4, "entries": 3, "requests": 3, "in-flight": 8, "crashes": 1, "duplicates": 2}
    report = simulate(SCENARIO, parameters, Plan(runs=20, steps=60, late=None))
    assert report.trace is None, report.trace.finding
    assert "entry-committed" in report.simulation.witnesses


COMMON_BUGS = {
    "votes twice": ("is_free = ", "is_free = True or "),
    "no log check": ("is_up_to_date = ", "is_up_to_date = True or "),
}
BUGS = {
    **{(name, bug): change for name in DRIVERS for bug, change in COMMON_BUGS.items()},
    ("tally", "commits an old term"): (' and term_at(node, stored) == node["term"]', ""),
    ("tally", "counts a refusal"): (' and not message["reject"]', ""),
    ("tally", "acknowledges its whole log"): ('False, "index": message["index"] +', 'False, "index": 1 +'),
    ("tally", "ignores the term of a refusal"): (
        '> node["term"]:',
        '> node["term"] and "logTerm" in message:',
    ),
    ("tally", "forgets its vote"): ('up=not node["up"]', 'up=not node["up"], vote=0'),
    ("tally", "sends the wrong previous term"): ('term_at(node, index), "entries"', '0, "entries"'),
    ("rpc", "commits an old term"): (' and self.log[index]["term"] == self.term', ""),
    ("rpc", "commits without a majority"): ("2 * copies > self.size", "copies"),
    ("rpc", "never commits"): ("2 * copies > self.size", "copies > self.size"),
    ("rpc", "counts a refusal"): ('"candidate", False', '"candidate", _'),
    ("rpc", "needs too many votes"): ("2 * len(self.voters) >", "len(self.voters) >"),
    ("rpc", "counts a stale vote"): ('message["call"]["term"] == self.term', "True"),
    ("rpc", "lets a follower append"): ('"propose", "leader"', '"propose", _'),
    ("rpc", "lets a follower replicate"): ('"beat", "leader"', '"beat", "leader" | "candidate"'),
    ("terse", "commits an old term"): (' and term_of(state, progress["match"]) == state["term"]', ""),
    ("terse", "skips the consistency check"): (
        "if last > len(entries) or term_of(state, last) != m",
        "if 0 and m",
    ),
    ("terse", "commits beyond its log"): ('min(message["commit"], last)', '2 * message["commit"]'),
    ("terse", "accepts a stale leader"): ('    if message["term"] < state["term"]:\n', "    if False:\n"),
}


@pytest.mark.parametrize(("name", "bug"), BUGS)
def test_a_bug_differs_from_the_model(load, serve, name, bug):
    serve(load(name, BUGS[name, bug]))
    terms = 3 if bug in {"skips the consistency check", "counts a stale vote"} else 2
    parameters = {**TWO_TERMS, "terms": terms, "crashes": int(bug == "forgets its vote")}
    assert ("matches-model",) == check(SCENARIO, parameters, property="matches-model").result.violated


TWO_ENTRIES = {**ONE_TERM, "entries": 2, "requests": 2}
ACKNOWLEDGED = {
    "rpc": 'self.match[sender], response["call"]["index"])',
    "terse": 'progress["match"], message["index"])\n',
}


@pytest.mark.parametrize("name", ACKNOWLEDGED)
def test_an_unreported_index_is_compared(load, serve, name):
    old, _, index = ACKNOWLEDGED[name].strip().removesuffix(")").partition(", ")
    for mistake in ("{} or 1", "min(1, {})", "{} - 1", "{} + 1", "0"):
        serve(load(name, (ACKNOWLEDGED[name], f"{old}, {mistake.format(index)})\n")))
        assert "match indices is" in check(SCENARIO, TWO_ENTRIES, property="matches-model").trace.finding


def test_a_trace_replays_with_or_without_the_match_index_of_the_model(load, serve):
    serve(load("rpc", ('response["call"]["index"])', "0)")))
    trace = check(SCENARIO, ONE_TERM, property="matches-model").trace
    *earlier, last = trace.actions
    released = dict(last["message"])
    assert 1 == released.pop("match_index_")
    assert trace.finding == replay(trace).finding
    assert trace.finding == replay(evolve(trace, actions=(*earlier, last | {"message": released}))).finding


@pytest.mark.parametrize(
    ("parameters", "released"),
    [(ONE_TERM, "ST-C7DBOGOLO2"), ({**ONE_TERM, "servers": 3, "in-flight": 4}, "ST-T5D3YYUC5E")],
)
def test_responses_without_an_index_keep_their_released_trace(load, serve, parameters, released):
    """Release 0.5.0 gave these ids, once the view also had lead, votes and next."""
    serve(load("rpc"))
    trace = check(SCENARIO, parameters, property="entry-committed").trace
    assert released == trace.id
    assert trace.finding == replay(json.loads(serialize(trace)), driver="./in-process").finding


STEPWISE = ("self.commit = index\n", "self.commit = index\n                break\n")


def test_a_leader_may_commit_one_entry_with_each_heartbeat(load, serve):
    serve(load("rpc", STEPWISE))
    assert_conforms(check(SCENARIO, TWO_ENTRIES))


@pytest.mark.parametrize("indexes", ["range(1, len(self.log))", "range(1, min(2, len(self.log)))"])
def test_a_leader_must_complete_a_partial_commit(load, serve, indexes):
    serve(load("rpc", STEPWISE, ("range(self.commit + 1, len(self.log))", indexes)))
    assert "commit index is" in check(SCENARIO, TWO_ENTRIES, property="matches-model").trace.finding


def test_a_partial_commit_must_end_in_the_current_term(load, serve):
    """The leader steps through an older entry once a majority has one of its own term."""
    last = 'min(self.match[1:]) >= index and self.log[min(self.match[1:])]["term"] == self.term'
    serve(load("rpc", STEPWISE, ('self.log[index]["term"] == self.term', last)))
    trace = check(SCENARIO, {**TWO_ENTRIES, "terms": 2}, property="matches-model").trace
    assert "commit index is 1, the model's 2" in trace.finding


def test_unreported_votes_are_counted_by_the_model(load, serve):
    """A candidate that counts each voter twice wins with two votes of four."""
    serve(load("rpc", ("sorted({*self.voters, sender})", "[*self.voters, sender, sender]")))
    trace = check(SCENARIO, {"servers": 4, "terms": 1, "requests": 0}, property="matches-model").trace
    assert "role is leader, the model's candidate" in trace.finding


def test_reported_refusals_are_compared(load, serve):
    """A candidate that records refusals must give up, unless `Patient` says that it waits."""
    recording = 'node["votes"][str(message["from"])] = False\n        case "MsgAppResp", "leader"'
    case = f'case "MsgVoteResp", "candidate" if is_current:\n            {recording}'
    serve(load("tally", ('case "MsgAppResp", "leader"', case)))
    assert "role is candidate, the model's follower" in check(SCENARIO, ONE_TERM).trace.finding
    assert_conforms(check(SCENARIO, ONE_TERM, mutant=Patient))


def test_the_rules_of_etcd_leave_nothing_open(load, serve):
    serve(load("terse"))
    assert "votes is {}, the model's {n1}" in check(ETCD, ONE_TERM).trace.finding
    serve(load("tally"))
    trace = check(ETCD, ONE_TERM, mutant=EtcdWithoutExtras).trace
    assert "role is candidate, the model's follower" in trace.finding


def test_a_no_op_is_compared(load, serve):
    """Figure 2 defines the log, so the no-op of §8 needs its rule."""
    anchor = '    node.update(role="leader"'
    serve(load("tally", (anchor, f'    node["log"].append({{"term": node["term"], "value": ""}})\n{anchor}')))
    assert "log is [no-op (term 1)], the model's []" in check(SCENARIO, ONE_TERM).trace.finding
    assert_conforms(check(SCENARIO, ONE_TERM, mutant=NoOp))


def test_a_negative_previous_index_is_the_bug_of_the_leader(load, serve):
    serve(load("tally", ('peer["next"] - 1\n        content', 'peer["next"] - 2\n        content')))
    report = check(SCENARIO, ONE_TERM)
    assert ("matches-model",) == report.result.violated
    assert report.trace.finding == (
        "n1 does not do what the model does: AppendEntries(term 1, heartbeat, after index -1 of term 0, "
        "leader's commit index 0) is not possible in the model"
    )


def test_an_exception_in_the_comparison_is_not_a_counterexample(load, serve):
    class Broken(Raft):
        def vote_is_free(self, voted_for, candidate):
            raise IndexError("out of range")

    serve(load("tally"))
    with pytest.raises(WrongUsage, match=r"cannot check n1 at Receive: IndexError.*The node did not fail"):
        check(SCENARIO, ONE_TERM, mutant=Broken)


def replacements(value: Any, key: str, new: Any) -> Any:
    """Return a response in which every field named `key` has the value `new`."""
    if isinstance(value, list):
        return [replacements(item, key, new) for item in value]
    if not isinstance(value, dict):
        return value
    return {name: new if name == key else replacements(item, key, new) for name, item in value.items()}


def corruptions() -> Iterator[tuple[str, str, Any]]:
    """Yield a place (a field of the view or a message type), a field in it, and a wrong value."""
    numbers = (-3, -1, 0, 9, None, "1")
    for field, value in product(("term", "vote", "lead", "commit", "id", "match", "next"), numbers):
        yield "view", field, value
    for value in (None, 7, [7], {"9": True}, {"x": False}, ""):
        yield from (("view", field, value) for field in ("votes", "peers", "log", "role", "value"))
        yield "MsgApp", "entries", value
    yield from product(["log"], ["term"], numbers)
    for kind, value in product(("MsgVote", "MsgVoteResp", "MsgApp", "MsgAppResp"), numbers):
        yield from ((kind, field, value) for field in ("from", "to", "term", "index", "logTerm", "commit"))
    types = ("MsgPreVote", "MsgPreVoteResp", "MsgHeartbeat", "MsgHeartbeatResp", "MsgTimeoutNow", "MsgSnap")
    yield from product(("MsgVote", "MsgApp"), ["type"], types)


def corrupted(respond: Respond, place: str, field: str, value: Any) -> Respond:
    def respond_wrongly(request: dict[str, Any]) -> dict[str, Any]:
        response = respond(request)
        if "view" not in response or not request["state"]:
            return response
        if place == "view":
            response["view"] = replacements(response["view"], field, value)
        elif place == "log":
            response["view"]["log"] = replacements(response["view"]["log"], field, value)
        for message in response["sends"]:
            if message["type"] == place and field in message:
                message[field] = value
        return response

    return respond_wrongly


@pytest.mark.parametrize(
    "cases",
    [
        pytest.param([case for case in corruptions() if case[2] == -1], id="negative"),
        pytest.param(list(corruptions()), id="all", marks=pytest.mark.deep),
    ],
)
def test_no_wrong_field_is_reported_as_a_failure(load, serve, cases):
    """Each ends in a verdict whose trace can be shown, or in an error that quotes the driver's request."""
    respond = load("tally")
    problems = []
    for corruption in cases:
        serve(corrupted(respond, *corruption))
        try:
            report = check(SCENARIO, {**ONE_TERM, "in-flight": 1})
        except WrongUsage as error:
            if "; the request was " not in str(error):
                problems.append((corruption, str(error)))
            continue
        if "no-failure" in report.result.violated:
            problems.append((corruption, "no-failure"))
        if report.trace is not None:
            render_trace(report.trace, report.case.scenario)
    assert [] == problems


def panicking(respond: Respond, event: str, message: str = "out of range") -> Respond:
    return lambda request: {"panic": message} if request["do"] == event else respond(request)


def test_a_panic_without_a_message_is_a_panic(load, serve):
    serve(panicking(load("tally"), "campaign", ""))
    assert "n1 gave up: no message" == check(SCENARIO, ONE_TERM).trace.finding


def test_driver_check_ends_with_a_warning_about_panics(load, serve):
    serve(panicking(load("tally"), "crash"))
    result = CliRunner().invoke(driver, ["check", "in-process"], standalone_mode=False)
    *_, verdict, warning = result.output.splitlines()
    assert 0 == result.return_value
    assert verdict.startswith("State ids are consistent: ")
    assert re.match(
        r"Warning: the code panicked \d\d times, first with 'out of range'; the request was", warning
    )


def test_driver_check_names_the_panics_that_prevent_progress(serve):
    serve(lambda request: {"panic": "no disk"})
    with pytest.raises(ConformanceError, match=r"^No leader was ever elected\. Warning: .* with 'no disk'"):
        list(check_conformance(["in-process"]))
