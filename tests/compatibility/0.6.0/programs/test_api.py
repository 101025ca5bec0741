"""Uses of the functions, views and file suffixes that this release added."""

from pathlib import Path

import seatrial
from seatrial import Cluster, replay


def test_version():
    assert seatrial.__version__[0].isdigit()


def test_a_trace_is_saved_cited_and_printed(tmp_path):
    trace = replay("ST-2PAWDJDPDQ").trace
    trace.save(tmp_path / "trace.json")
    assert replay(tmp_path / "trace.json").trace.id == trace.id
    assert "https://example.org/#v" in trace.cite(url="https://example.org/")
    assert trace.id in str(trace)


def match_is_below_next(cluster):
    return all(s.match_index[peer] < s.next_index[peer] for s in cluster.leaders for peer in s.next_index)


def no_message_is_from_the_future(cluster):
    return all(message.payload.term <= cluster[message.source].term for message in cluster.in_flight)


def test_properties_read_progress_and_messages():
    cluster = Cluster("raft", properties=[match_is_below_next, no_message_is_from_the_future])
    cluster.elect("n1")
    cluster.request()
    cluster.settle()
    assert cluster.leader.match_index["n2"] == 1


def test_suffixes_have_selected_the_formats():
    assert Path("refs.bib").read_text(encoding="utf-8").startswith("@misc{ST-2PAWDJDPDQ,")
    for name in ("trace.txt", "trace.md"):
        assert not Path(name).read_text(encoding="utf-8").startswith("{")
