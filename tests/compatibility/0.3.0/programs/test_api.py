"""Uses of the functions that this release added, and of the names that it gave to properties."""

import json

import pytest

from seatrial import CheckFailed, Cluster, RecordedHistory, check, check_history, replay

OLD = "leads-by-the-lease"
NEW = "leader-holds-lease"


def test_names_of_a_renamed_property():
    report = check("kubernetes-two-leaders", mutant="lead-without-lease", violates=NEW)
    statuses = report.property_statuses()
    assert set(report.result.violated) == {NEW}
    assert report.result.violated == (NEW,) == (str(report.trace.property),)
    assert report.trace.property in {NEW}
    assert report.trace.property == OLD
    assert statuses[NEW] == statuses[OLD] == dict(statuses)[NEW] == "violated"
    assert NEW in json.loads(json.dumps(statuses))
    assert OLD in set(report.as_json()["properties"])


class Register:
    value = None

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


def test_recorded_history():
    history = RecordedHistory()
    history.call("a", "write", 1)
    history.times_out("a")
    history.call("b", "read")
    history.returns("b", 1)
    check_history(history, Register)
    history.call("b", "read")
    history.returns("b", None)
    with pytest.raises(CheckFailed, match="not linearizable"):
        check_history(history, Register)


def nothing_is_committed(cluster):
    return not any(server.committed for server in cluster.servers)


def test_search_from_a_story():
    cluster = Cluster("raft")
    before = cluster["n1"]
    cluster.elect("n1")
    assert before.term < cluster["n1"].term
    with pytest.raises(CheckFailed) as failure:
        check("raft", start_from=cluster, properties=[nothing_is_committed])
    assert replay(failure.value.trace, properties=[nothing_is_committed]).seen_after
