"""The driver for etcd's Raft library. Skipped if it cannot be built offline."""

import json
import random
from collections.abc import Iterator
from functools import cache
from typing import Any

import pytest
from drivers import etcd_driver_command

from seatrial.core.errors import WrongUsage
from seatrial.real.conformance import check_conformance, resend, shuffled_requests
from seatrial.real.driver import DriverClient

pytestmark = pytest.mark.slow

JsonObject = dict[str, Any]

PREVOTE = {"preVote": True, "checkQuorum": True}


JANUARY_2015 = "v0.5.0-alpha.5"


@cache
def program(version: str) -> DriverClient:
    """Return the driver for a version, which all tests share."""
    return DriverClient(etcd_driver_command(version))


@pytest.fixture(params=["v3.7.0", "v3.6.0", "v3.5.0"])
def driver(request: pytest.FixtureRequest) -> DriverClient:
    """Return the driver for each version that supports all events."""
    return program(request.param)


@pytest.fixture(params=["v3.7.0", "v3.6.0", "v3.5.0", JANUARY_2015])
def any_driver(request: pytest.FixtureRequest) -> DriverClient:
    """Return the driver for each version."""
    return program(request.param)


class Group:
    """A cluster of nodes and its in-flight messages."""

    def __init__(self, driver: DriverClient, peers: int, **settings: Any) -> None:
        self.driver, self.peers = driver, peers
        self.in_flight: list[JsonObject] = []
        self.nodes: dict[int, JsonObject] = {}
        for node in range(1, peers + 1):
            self.nodes[node] = driver.request(
                {"state": "", "id": node, "peers": peers, "do": "look", **settings}
            )

    def step(self, node: int, event: str, **fields: Any) -> JsonObject:
        """Apply an event to a node, and return the driver's response."""
        response = self.driver.request(
            {"state": self.nodes[node]["state"], "id": node, "peers": self.peers, "do": event, **fields}
        )
        if "state" in response:
            self.nodes[node] = response
            self.in_flight += response.get("sends", [])
        return response

    def deliver_all(self) -> None:
        """Deliver all messages, oldest first, until none is left."""
        while self.in_flight:
            message = self.in_flight.pop(0)
            self.step(message["to"], "receive", message=message)

    def views(self, field: str) -> list[Any]:
        return [response["view"][field] for response in self.nodes.values()]


def test_about(any_driver: DriverClient) -> None:
    module, version = any_driver.about().split()
    assert "etcd" in module
    assert version in any_driver.command[0]


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"state": "x", "do": "look"}, 'unknown state "x": use a state from an earlier response'),
        ({"state": "", "do": "look", "id": 4}, "invalid id: 4. Use 1 to peers, which is 3"),
        ({"state": "", "do": "vote"}, 'unknown event "vote"'),
        ({"state": "", "do": "receive"}, "a receive request needs a message"),
        ({"state": 7}, "cannot unmarshal number into Go struct field Request.state"),
    ],
)
def test_invalid_request(any_driver: DriverClient, fields: JsonObject, message: str) -> None:
    """An invalid request is an error rather than a library panic, and the driver keeps running."""
    with pytest.raises(WrongUsage) as error:
        any_driver.request({"id": 1, "peers": 3, **fields})
    assert message in str(error.value)
    assert "state" in any_driver.request({"state": "", "id": 1, "peers": 3, "do": "look"})


def test_election_and_replication(any_driver: DriverClient) -> None:
    group = Group(any_driver, 3)
    group.step(1, "campaign")
    group.deliver_all()
    assert group.views("role") == ["leader", "follower", "follower"]
    group.step(1, "propose", value="v")
    group.deliver_all()
    assert group.views("log") == [[{"term": 1, "value": ""}, {"term": 1, "value": "v"}]] * 3
    assert group.views("commit") == [2, 2, 2]
    assert group.step(2, "propose", value="w") == {"not": True}


def test_crash_loses_only_volatile_state(driver: DriverClient) -> None:
    group = Group(driver, 3)
    group.step(1, "campaign")
    assert group.step(1, "crash")["view"]["role"] == ""
    assert group.step(1, "campaign") == {"not": True}
    view = group.step(1, "restart")["view"]
    assert (view["role"], view["term"], view["vote"], view["votes"]) == ("follower", 1, 1, {})


@pytest.mark.parametrize(("crash", "saved"), [("before", (0, 0)), ("while", (0, 0)), ("after", (1, 1))])
def test_crash_during_save(any_driver: DriverClient, crash: str, saved: tuple[int, int]) -> None:
    """A vote is durable only once saved, and no vote request is sent before that."""
    group = Group(any_driver, 3)
    response = group.step(1, "campaign", crash=crash)
    assert (response["view"]["term"], response["view"]["vote"]) == saved
    assert not response["view"]["up"]
    assert not group.in_flight


def test_pre_vote_does_not_disrupt_the_leader(driver: DriverClient) -> None:
    group = Group(driver, 3, **PREVOTE)
    group.step(1, "campaign")
    group.deliver_all()
    group.step(2, "campaign")
    group.deliver_all()
    assert group.views("term") == [1, 1, 1]
    assert group.views("role") == ["leader", "precandidate", "follower"]
    assert group.step(3, "lease")["view"]["lease"] is False
    group.step(2, "campaign")
    group.deliver_all()
    assert group.views("term") == [2, 2, 2]


def test_leader_without_quorum_steps_down(driver: DriverClient) -> None:
    group = Group(driver, 3, **PREVOTE)
    group.step(1, "campaign")
    group.deliver_all()
    assert group.step(1, "quorum", heard=[3])["view"]["role"] == "leader"
    assert group.step(1, "quorum", heard=[])["view"]["role"] == "follower"


def test_membership_changes_on_commit(driver: DriverClient) -> None:
    group = Group(driver, 4, voters=3)
    group.step(1, "campaign")
    group.deliver_all()
    assert group.step(1, "change", value="v4 r3")["view"]["members"] == {"voters": [1, 2, 3]}
    group.deliver_all()
    group.step(1, "beat")  # the new member's reply reveals that its log is empty
    group.deliver_all()
    assert group.views("members")[0] == {"voters": [1, 2, 4]}
    assert [entry.get("change") for entry in group.views("log")[3]] == [None, "v4 r3", "leave"]


def test_leadership_is_transferred(driver: DriverClient) -> None:
    group = Group(driver, 3)
    group.step(1, "campaign")
    group.deliver_all()
    group.step(1, "transfer", to=2)
    group.deliver_all()
    assert group.views("role") == ["follower", "leader", "follower"]


def test_a_read_waits_for_a_quorum(driver: DriverClient) -> None:
    group = Group(driver, 3)
    group.step(1, "campaign")
    group.deliver_all()
    assert "reads" not in group.step(1, "read", value="r")
    reads = [
        group.step(message["to"], "receive", message=message).get("reads")
        for message in drain(group.in_flight)
    ]
    assert [{"value": "r", "index": 1}] in reads


def drain(messages: list[JsonObject]) -> Iterator[JsonObject]:
    while messages:
        yield messages.pop(0)


def test_snapshot_replaces_compacted_entries(driver: DriverClient) -> None:
    group = Group(driver, 3, snapshots=True)
    group.step(1, "campaign")
    group.deliver_all()
    group.step(3, "crash")
    group.step(1, "propose", value="v")
    group.deliver_all()
    assert group.step(1, "compact")["view"]["compact"] == 2
    assert group.step(1, "compact") == {"not": True}
    group.step(3, "restart")
    group.step(1, "beat")
    types = set()
    for message in drain(group.in_flight):
        types.add(message["type"])
        group.step(message["to"], "receive", message=message)
    assert "MsgSnap" in types
    assert group.views("log")[2] == group.views("log")[0]
    assert group.views("compact") == [2, 0, 2]


def test_lost_snapshot_is_resent(driver: DriverClient) -> None:
    """The leader resends a snapshot only after the failure is reported to it."""
    group = Group(driver, 3, snapshots=True)
    group.step(1, "campaign")
    group.nodes[3] = group.step(3, "crash")
    group.deliver_all()
    group.step(1, "compact")
    group.step(3, "restart")

    def heartbeat_dropping_snapshots() -> set[str]:
        group.step(1, "beat")
        types = set()
        for message in drain(group.in_flight):
            types.add(message["type"])
            if message["type"] != "MsgSnap":
                group.step(message["to"], "receive", message=message)
        return types

    assert "MsgSnap" in heartbeat_dropping_snapshots()
    assert "MsgSnap" not in heartbeat_dropping_snapshots()
    group.step(1, "unsent", to=3)
    assert "MsgSnap" in heartbeat_dropping_snapshots()
    assert group.step(1, "unsent", to=2) == {"not": True}


EVENTS: list[JsonObject] = [
    *(
        {"do": event}
        for event in ("campaign", "beat", "lease", "crash", "restart", "restart", "compact", "compact")
    ),
    *({"do": "change", "value": value} for value in ("v4", "r3", "v4 r3", "l4")),
    *({"do": "quorum", "heard": heard} for heard in ([], [2], [1, 2, 3])),
    *({"do": "propose", "value": "v", "crash": crash} for crash in ("", "", "before", "while", "after")),
    {"do": "transfer", "to": 2},
    {"do": "read", "value": "r"},
]


def test_equal_state_keys_imply_equal_behaviour(driver: DriverClient) -> None:
    """Nothing that a state's key omits affects a response."""
    rng = random.Random(1)  # noqa: S311  # not cryptographic
    responses: dict[str, JsonObject] = {}
    for _ in range(30):
        states, in_flight = dict.fromkeys((1, 2, 3, 4), ""), list[JsonObject]()
        for _ in range(80):
            node, event = rng.choice((1, 2, 3, 4)), rng.choice(EVENTS)
            if in_flight and rng.random() < 0.8:
                message = in_flight.pop(rng.randrange(len(in_flight)))
                node, event = message["to"], {"do": "receive", "message": message}
            group = {"id": node, "peers": 4, "voters": 3, "snapshots": True, **PREVOTE}
            request = {"state": states[node], **group, **event}
            response = responses[json.dumps(request)] = driver.request(request)
            assert "panic" not in response
            states[node] = response.get("state", states[node])
            in_flight += response.get("sends", [])
    assert len(responses) > 1000
    for seed in range(2):
        resend(
            DriverClient(driver.command), responses, "in another order", shuffled_requests(responses, seed)
        )


@pytest.mark.deep
def test_january_2015_conforms() -> None:
    assert len(list(check_conformance(program(JANUARY_2015).command))) == 5


@pytest.mark.parametrize(("version", "leaders"), [(JANUARY_2015, 2), ("v3.5.0", 1), ("v3.7.0", 1)])
def test_vote_lost_in_crash(version: str, leaders: int) -> None:
    """In January 2015 a server that crashed forgot its vote (etcd#2461)."""
    group = Group(program(version), 3)

    def exchange(node: int, event: str) -> None:
        group.in_flight = []
        group.step(node, event)
        for _ in range(2):  # to node 2, and back
            sent, group.in_flight = group.in_flight, []
            for message in sent:
                if {message["from"], message["to"]} == {node, 2}:
                    group.step(message["to"], "receive", message=message)

    exchange(1, "campaign")
    group.step(2, "crash")
    group.step(2, "restart")
    exchange(3, "campaign")
    assert group.views("term") == [1, 1, 1]
    assert group.views("role").count("leader") == leaders


@pytest.mark.parametrize(
    ("version", "lost"), [("v3.5.0", [{"term": 1, "value": "v"}]), ("v3.6.0", []), ("v3.7.0", [])]
)
def test_single_member_loses_committed_entry(version: str, lost: list[JsonObject]) -> None:
    """In version 3.5.0 a single member's entry was committed before it was saved (etcd#14370)."""
    group = Group(program(version), 1)
    group.step(1, "campaign")
    response = group.step(1, "propose", value="v", crash="before")
    assert response.get("applied", []) == lost
    assert group.views("log") == [[{"term": 1, "value": ""}]]
