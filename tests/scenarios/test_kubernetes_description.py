"""The text of Kubernetes traces: stored objects, denied requests, and why events are disabled."""

import re
from functools import cache
from pathlib import Path

import pytest
from attrs import evolve

from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.core.process import Message, ProcessId
from seatrial.model.kubernetes.api.data import data_of
from seatrial.model.kubernetes.api.objects import Address, Lease, NodeName, Pod, Thing
from seatrial.model.kubernetes.api.requests import (
    Ask,
    Bind,
    Create,
    Delete,
    Ended,
    Heartbeat,
    Report,
    Request,
    Taint,
    Update,
)
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.events import Admit, Elect, Probe, Show, Transact, TurnAway
from seatrial.model.kubernetes.store.state import ETCD, Store, Tail, store_of
from seatrial.render.narration.narrator import narrate
from seatrial.render.text.trace import render_trace
from seatrial.scenarios.kubernetes.display.disabled import disabled_reason
from seatrial.scenarios.kubernetes.parameters import MUTANTS

pytestmark = pytest.mark.slow

ZOO = Path(__file__).parents[2] / "seatrial" / "traces" / "zoo"

W1, W2 = NodeName("w1"), NodeName("w2")
API, KUBELET = ProcessId("apiserver-cp1"), ProcessId("kubelet-w1")

BAD_TEXT = (
    r"\b(node|pod|lease|member|etcd|request) \1\b",
    r"\bin the state that it is in\b",
    r"\b(True|False|None)\b",
    r"\b1 (hosts|times|pods|members|containers|control planes|steps|actions)\b",
    r": ,",
    r", ,",
)
"""Patterns for repeated words, filler, Python literals, wrong plurals and empty placeholders."""


@cache
def rendered_trace(mutant: str) -> str:
    """Render a mutant's committed trace as a single line."""
    replayed = replay(load(ZOO / f"{mutant}.json"))
    return " ".join(render_trace(replayed.trace, replayed.scenario, narrate(replayed)).split())


@pytest.mark.parametrize("mutant", MUTANTS)
def test_trace_has_no_malformed_text(mutant: str) -> None:
    """The mutated rule's call is excluded, because it is deliberately shown in Python syntax."""
    text = re.sub(r"the mutated rule .*?; the correct rule returns \w+", "", rendered_trace(mutant))
    for pattern in BAD_TEXT:
        assert re.findall(pattern, text) == [], pattern


def test_unauthorized_status_update() -> None:
    """If a kubelet updates another node's pod, the trace shows the address and the missing permission."""
    text = rendered_trace("no-authoriser")
    assert "{pod b on w2 @2} → {pod b on w2 at w1/2 @3}" in text
    reason = "kubelet-w1 may not update the status of pod b, which is on w2."
    assert f"apiserver-cp1 rejects the request because {reason}" in text


def request_message(request: Request) -> Message:
    """Return a request in flight from the kubelet of w1 to an apiserver."""
    return Message(KUBELET, API, Ask(request, KUBELET))


@pytest.mark.parametrize(
    ("request_", "operation"),
    [
        (Create(Thing("a")), "create test object a"),
        (Update(Lease("scheduler", API), 1), "update lease scheduler"),
        (Delete(("pod", "b")), "delete pod b"),
        (Bind("b", 2, W2), "bind pod b"),
        (Report("b", 2, W2, Address("w1/2")), "update the status of pod b, which is on w2"),
        (Ended("b", 2, W2), "update the status of pod b, which is on w2"),
        (Heartbeat(W2), "renew the lease of node w2"),
        (Taint(W2, tainted=True), "taint node w2"),
    ],
    ids=lambda value: value if isinstance(value, str) else type(value).__name__,
)
def test_authorization_reason_names_subject_verb_and_object(request_: Request, operation: str) -> None:
    denied = f"apiserver-cp1 rejects the request because kubelet-w1 may not {operation}"
    assert denied == disabled_reason(API, Apiserver(API), Admit(request_message(request_)))
    allowed = f"apiserver-cp1 authorizes the request because kubelet-w1 may {operation}"
    assert allowed == disabled_reason(API, Apiserver(API), TurnAway(request_message(request_)))


def test_down_apiserver_is_not_described_as_denying() -> None:
    down = Apiserver(API, is_up=False)
    assert (
        disabled_reason(API, down, Admit(request_message(Heartbeat(W1)))) == "apiserver-cp1 is unresponsive"
    )


@pytest.mark.parametrize(
    ("apiserver", "expected"),
    [
        (Apiserver(API), "apiserver-cp1 is responsive, so it passes its health check"),
        (Apiserver(API, is_hung=True), "apiserver-cp1 is unresponsive, so it fails its health check"),
        (Apiserver(API, is_up=False), "apiserver-cp1 is unresponsive, so it fails its health check"),
    ],
    ids=["up", "hung", "down"],
)
def test_wrong_probe_result_is_explained_by_the_real_health(apiserver: Apiserver, expected: str) -> None:
    wrong_probe = Probe(API, passed=not apiserver.answers, answers=apiserver.answers)
    assert expected == disabled_reason(API, apiserver, wrong_probe)


def leaderless_store(*logs: int, dead: str = "") -> Store:
    """Return a leaderless store whose members db1, db2, … have logs of the given lengths."""
    names = tuple(f"db{number}" for number in range(1, len(logs) + 1))
    store = store_of(names, data_of(()), frozenset({dead}))
    for name, log in zip(names, logs, strict=True):
        member = store.member(name)
        assert member is not None
        for number in range(log):
            data = member.data.put(("thing", str(number)), Thing(str(number)))
            member = type(member)(member.id, member.is_up, data=data)
        store = store.with_member(member)
    return Store(store.id, store.members)


def store_with_isolated_member(name: str) -> Store:
    """Return a three-member store in which `name` is up but partitioned from the others."""
    store = leaderless_store(0, 0, 0)
    member = store.member(name)
    assert member is not None
    return store.with_member(evolve(member, is_cut=True))


@pytest.mark.parametrize(
    ("store", "expected"),
    [
        (
            leaderless_store(0, 1, 0, dead="db3"),
            "the member on db1 gets 1 of 3 votes: the log of the member on db2 is more up to date",
        ),
        (leaderless_store(0, 0, dead="db2"), "the member on db1 gets 1 of 2 votes"),
        (leaderless_store(0, 0, dead="db1"), "the member on db1 is dead"),
        (store_of(("db1", "db2"), data_of(())), "the member on db1 leads"),
        (store_with_isolated_member("db1"), "the member on db1 is cut off"),
    ],
    ids=["behind", "no quorum", "dead", "already leader", "cut off"],
)
def test_reason_a_member_cannot_be_elected(store: Store, expected: str) -> None:
    assert expected == disabled_reason(ETCD, store, Elect("db1"))


def test_reason_a_quorum_read_is_blocked() -> None:
    """A quorum read needs a leader with no write whose commit is still pending."""
    show = Show(ProcessId("user"), None, None, API)  # type: ignore[arg-type]  # the reader is irrelevant
    assert disabled_reason(ETCD, leaderless_store(0, 0), show) == "etcd has no leader"
    with_leader = store_of(("db1", "db2"), data_of(()))
    first = with_leader.members[0]
    busy = with_leader.with_member(type(first)("db1", tail=Tail(("thing", "a"), Thing("a"), None)))
    expected = "the leader on db1 has an uncommitted write: test object a"
    assert expected == disabled_reason(ETCD, busy, show)
    assert (
        disabled_reason(ETCD, leaderless_store(0, 0), Transact(request_message(Heartbeat(W1))))
        == "etcd has no leader"
    )


def test_no_specific_reason() -> None:
    """None tells the caller to use its generic explanation."""
    assert (
        disabled_reason(ETCD, store_of(("db1",), data_of(())), Transact(request_message(Heartbeat(W1))))
        is None
    )


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (Pod("a"), "pod a"),
        (Pod("a", 1, W1, Address("w1/1"), deleting=True), "pod a on w1 at w1/1 (deleting)"),
        (Lease("w1", KUBELET, 0), "lease w1 of kubelet-w1 (renewed 0 times)"),
        (Lease("w1", KUBELET, 1), "lease w1 of kubelet-w1 (renewed 1 time)"),
        (Lease("w1", KUBELET, 2), "lease w1 of kubelet-w1 (renewed 2 times)"),
        (data_of(()), "revision 0: empty"),
    ],
    ids=str,
)
def test_str_of_stored_values(value: object, expected: str) -> None:
    assert expected == str(value)
