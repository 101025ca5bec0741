"""A format whose output does not repeat the log at every step must not format it at every step either."""

import pytest

from seatrial import Cluster
from seatrial.render import mermaid
from seatrial.scenarios.raft.display.description import RaftDescription


@pytest.mark.slow
@pytest.mark.parametrize("options", ["", "--summary", "--format mermaid", "--format shiviz"])
def test_a_longer_trace_formats_no_more_states(run, monkeypatch, options):
    monkeypatch.setattr(mermaid, "MAX_CHARACTERS", 400)
    fields, calls, counts = RaftDescription.fields, [], []
    monkeypatch.setattr(RaftDescription, "fields", lambda *args: calls.append(args) or fields(*args))
    cluster = Cluster("raft")
    cluster.phase("Writes")
    cluster.elect("n1")
    for _ in range(2):
        cluster.request()
        cluster.settle()
        cluster.save("story.json")
        calls.clear()
        assert 0 == run("show", "story.json", *options.split()).code
        counts.append(len(calls))
    assert counts[0] == counts[1]
