"""A verb that cannot do what it says raises an error. test_whole_cluster.py covers whole clusters."""

import pytest

from seatrial import Cluster, WrongUsage

SCRIPTS = {
    "there is none; call elect": ("raft", lambda c: c.replicate()),
    "cannot be written": ("raft", lambda c: (c.elect("n1"), c.save("file/story.json"))),
    "this scenario has no learners": ("raft+joint", lambda c: (c.elect("n1"), c.demote("n2"))),
    "has none to send now": ("kubernetes-writes", lambda c: [c.request() for _ in range(5)]),
    "user still waits for": ("kubernetes-writes", lambda c: (c.take("user asks apiserver-cp1"), c.request())),
    "it is down": ("kubernetes-partition", lambda c: (c.crash("db1"), c.isolate("db1"))),
}


@pytest.mark.parametrize("message", SCRIPTS)
def test_an_impossible_verb_names_the_cause(message, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "file").touch()
    scenario, script = SCRIPTS[message]
    with pytest.raises(WrongUsage, match=message):
        script(Cluster(scenario))


def test_a_misspelled_verb_gets_a_suggestion():
    with pytest.raises(AttributeError, match=r"no method or field 'elcet' \(did you mean elect"):
        Cluster("raft").elcet("n1")


def test_settle_gives_up(monkeypatch):
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.request()
    monkeypatch.setattr("seatrial.core.verbs.MAX_SETTLE_STEPS", 1)
    with pytest.raises(WrongUsage, match="cannot settle"):
        cluster.settle()
