"""Release 0.1.0 numbered the messages of ordered links. Its traces keep those numbers.

The trace id is the one that the release gave for `ordered_words.py`.
"""

import sys
from pathlib import Path

import pytest
from attrs import evolve
from seatrial import Cluster, Process, System, may, replay, scenario
from seatrial.checker.trace.replay import steps_on
from seatrial.stored.history import history_of

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
TRACE = HERE / "traces" / "0.1.0-ordered-words.json"


@pytest.fixture
def _ordered_words(monkeypatch):
    monkeypatch.syspath_prepend(HERE)
    yield
    sys.modules.pop("ordered_words", None)


@pytest.mark.usefixtures("_ordered_words")
def test_a_trace_with_a_loss_replays_under_its_id(run):
    assert 12 == run("replay", TRACE, "--import", "ordered_words").code
    result = replay(TRACE)
    assert ("ST-R5H3TSUBSB", 8) == (result.trace.id, result.seen_after)
    assert any(action.kind == "lose" for action in result.run)


class Peer(Process):
    other: "Peer"
    is_greeted = False

    @may
    def greet(self):
        self.other.hear()

    def hear(self):
        self.is_greeted = True


@scenario
def greetings():
    a, b = Peer(), Peer()
    a.other, b.other = b, a
    return System(a=a, b=b, ordered=True, limits={"messages": 2})


@greetings.eventually
def is_greeted(peer: Peer):
    return peer.is_greeted


@pytest.mark.parametrize("name", ["is-greeted-a", "is-greeted"])
def test_the_released_model_refuses_an_unnumbered_message_under_either_name_of_a_property(name):
    cluster = Cluster(greetings)
    cluster.take("a greets")
    cluster.deliver()
    trace = evolve(cluster.trace, property=name)
    assert trace.steps == replay(trace).trace.steps
    assert steps_on(lambda model: history_of(model).with_released_states(), trace) is None
