"""The verbs of a scripted run take real steps of the model, or say why they cannot."""

import random
import runpy
from functools import partial
from pathlib import Path

import pytest
from drivers import etcd_driver_command

from seatrial import (
    CheckFailed,
    Cluster,
    NotPossible,
    Process,
    System,
    WrongUsage,
    choose,
    initially,
    may,
    replay,
    require,
    scenario,
    will,
)
from seatrial.checker.case import make_case
from seatrial.checker.search.runs import states_of
from seatrial.registry.catalogue import scenarios

pytestmark = pytest.mark.slow

STORIES = runpy.run_path(str(Path(__file__).parents[2] / "examples" / "test_raft_stories.py"))


def test_the_example_stories(tmp_path):
    STORIES["test_a_leader_in_the_minority_cannot_commit"](tmp_path)
    STORIES["test_figure_8"]()
    for servers in (3, 4):
        STORIES["test_four_members_tolerate_no_more_failures_than_three"](servers)
    assert replay(tmp_path / "minority.json").finding == "A leader without a majority"


def test_figure_8_finds_its_mutant(monkeypatch):
    """A leader that counts replicas of an old entry commits v1 in (c)."""
    story = STORIES["test_figure_8"]
    monkeypatch.setitem(story.__globals__, "Cluster", partial(Cluster, mutant="commit-old-term-by-count"))
    with pytest.raises(AssertionError) as failed:
        story()
    assert 1 == failed.traceback[-1].locals["cluster"]["n1"].commit_index


def led(name="raft", **parameters):
    cluster = Cluster(name, **parameters)
    cluster.elect("n1")
    return cluster


@pytest.mark.parametrize("servers", range(1, 7))
def test_a_value_commits_exactly_if_the_leader_reaches_a_majority(servers):
    for reached in range(1, servers + 1):
        cluster = led(servers=servers)
        if reached < servers:
            cluster.partition([f"n{number}" for number in range(1, reached + 1)])
        cluster.request()
        cluster.settle()
        assert int(2 * reached > servers) == cluster.leader.commit_index
        assert reached == sum(bool(server.log) for server in cluster.servers)


def test_the_view_shows_the_state():
    cluster = led()
    before = cluster.view
    assert cluster.request("n1") == "v1"
    cluster.replicate("n1", to=["n2"])
    cluster.crash("n2")
    cluster.cut("n3", "n1")
    assert repr(cluster) == (
        "<Raft <n1: leader, term 1, voted for n1, log [1:v1], commit 1>, "
        "<n2: down, term 1, voted for n1, log [1:v1], commit 0>, "
        "<n3: follower, term 1, voted for n1, log [], commit 0>, cut: n1-n3>"
    )
    assert (2, "n1", False, ()) == (
        cluster.quorum,
        cluster.leader.name,
        cluster["n2"].is_up,
        before["n1"].log,
    )
    for target in (cluster, cluster.view, cluster["n1"]):
        with pytest.raises(AttributeError):
            target.term = 5


def test_messages_are_selected_by_ends_and_kind():
    cluster = Cluster("raft")
    cluster.time_out("n1")
    cluster.drop(to="n3")
    cluster.deliver("n1", kind="RequestVote")
    assert [("n2", "n1")] == [(message.source, message.destination) for message in cluster.in_flight]
    cluster.deliver()
    assert (["n1"], 0) == ([server.name for server in cluster.leaders], cluster["n3"].term)


def test_a_partition_replaces_the_previous_one_and_delays_messages():
    cluster = Cluster("raft")
    cluster.partition(["n1"])
    cluster.time_out("n1")
    cluster.settle()
    assert (None, 2) == (cluster.leader, len(cluster.in_flight))
    cluster.partition(["n1", "n2"], ["n3"])
    assert (("n1", "n3"), ("n2", "n3")) == cluster.cut_links
    cluster.settle()
    assert cluster["n1"].is_leader
    cluster.heal()
    assert cluster.cut_links == ()


@pytest.mark.parametrize(
    "name", ["raft-prevote", "raft-check-quorum", "raft-etcd", "raft-joint", "raft-snapshots"]
)
def test_the_variants_have_the_same_verbs(name):
    cluster = led(name)
    value = cluster.request()
    cluster.settle()
    cluster.crash("n1")
    cluster.elect("n2")
    cluster.settle()
    assert value in [entry.value for entry in cluster["n3"].committed]
    assert replay(cluster.trace).finding


def test_bounds_grow_with_the_script():
    cluster = Cluster("raft", terms=1, requests=0)
    for turn in range(20):
        name = f"n{turn % 3 + 1}"
        cluster.elect(name)
        cluster.request(name)
        cluster.settle()
        cluster.crash(name)
        cluster.restart(name)
    trace = cluster.trace
    assert (20, 20, 20, 20, 0) == tuple(
        map(trace.parameters.get, ["terms", "entries", "requests", "crashes", "cuts"])
    )
    assert not trace.unbounded
    assert cluster.steps == [*map(str, replay(trace).run)]


@pytest.mark.parametrize(
    ("verb", "message"),
    [
        (lambda c: c.request("n2"), "cannot send a request to n2: it is a follower; the leader is n1"),
        (lambda c: c.elect("n3"), r"cannot elect n3: it is down; call restart\('n3'\)"),
        (
            lambda c: c.elect("n2"),
            "no majority .against, with a more up-to-date log: n1; in favour: n2; down: n3",
        ),
        (lambda c: c.restart("n3", "n2"), "cannot restart n2: .*follower"),
        (lambda c: c.deliver("n2"), "cannot deliver a message from n2: none is in flight"),
        (lambda c: c.take("n3 times out"), "cannot take 'n3 times out': .*down"),
        (lambda c: c.take("dance"), "the model has no such step"),
    ],
)
def test_an_impossible_verb_says_why_and_changes_nothing(verb, message):
    cluster = led()
    cluster.request()
    cluster.crash("n3")
    before = cluster.view, cluster.steps
    with pytest.raises(NotPossible, match=message) as caught:
        verb(cluster)
    assert before == (cluster.view, cluster.steps)
    selects_step = str(caught.value).startswith(("cannot take", "cannot deliver", "cannot drop"))
    assert selects_step == ("Possible steps:\n  n1 sends AppendEntries to n2" in str(caught.value))


@pytest.mark.parametrize(
    ("use", "message"),
    [
        (lambda c: c.crash("n4"), "no member 'n4'"),
        (lambda c: c.crash(), "crash needs a name"),
        (lambda c: c.crash(["n1", "n2"]), "no member"),
        (lambda c: c.partition(["n1", "n2", "n3"]), "two or more disjoint groups"),
        (lambda c: c.partition(["n1"], ["n1", "n2"]), "two or more disjoint groups"),
        (lambda c: c.take("times out"), "3 steps match"),
        (lambda c: c.phase(""), "invalid caption"),
        (lambda c: c.save("figure.svg"), "would contain JSON"),
        (lambda c: Cluster("raft", in_flight=0), "invalid in_flight: 0"),
        (lambda c: Cluster("raft", servers=5, in_flight=1), "invalid in_flight: 1"),
        (lambda c: Cluster("raft", inflight=3), "no parameter 'inflight'; did you mean in_flight"),
    ],
)
def test_wrong_usage(use, message):
    with pytest.raises(WrongUsage, match=message):
        use(Cluster("raft"))


def test_every_step_of_a_verb_is_checked():
    def no_candidates(cluster):
        return all(server.role != "candidate" for server in cluster.servers)

    cluster = Cluster("raft", properties=[no_candidates])
    with pytest.raises(CheckFailed, match="no-candidates returned False") as failed:
        cluster.elect("n1")
    assert 1 == len(failed.value.trace.actions)
    assert replay(failed.value.trace).finding
    with pytest.raises(WrongUsage, match="has violated no-candidates"):
        cluster.settle()


def test_a_built_in_property_is_checked():
    cluster = Cluster("raft", mutant="vote-twice")
    cluster.time_out("n1")
    cluster.time_out("n2")
    with pytest.raises(CheckFailed):
        cluster.settle()


class Sink(Process):
    got = []  # noqa: RUF012  # a field

    def put(self, value):
        self.got.append(value)


class Source(Process):
    sink: Sink
    first = 0
    sent = 0

    @initially
    def begin(self):
        self.first = choose([1, 2])

    @may
    def send_some(self):
        self.sink.put(choose([7, 8]))

    @will
    def count(self):
        require(self.sent < 3)
        self.sent += 1


@scenario
def pipe(crashes=0):
    faults = {"crashes": crashes, "losses": 1, "partitions": 1}
    return System(sinks=[Sink()], source=Source(), limits={"messages": 1, "sinks.got": 1}, **faults)


def test_a_python_model(tmp_path):
    cluster = Cluster(pipe)
    with pytest.raises(WrongUsage, match="several initial states"):
        cluster["source"]
    cluster.take(cluster.enabled()[1])
    for value in ("7", "8", "8"):
        cluster.take("send_some", value)
    cluster.partition(["source"])
    cluster.settle()
    assert (2, 3, []) == (cluster.source.first, cluster.source.sent, cluster.sinks[0].got)
    cluster.heal()
    cluster.deliver(kind="put")
    cluster.crash("source")
    assert ([7, 8, 8], 0) == (cluster["sink1"].got, cluster.source.sent)
    with pytest.raises(WrongUsage, match="read-only"):
        cluster.source.sent = 9
    trace = cluster.save(tmp_path / "pipe.json")
    assert (True, {"crashes": 1}) == (trace.unbounded, trace.parameters)
    assert cluster.steps == [*map(str, replay(tmp_path / "pipe.json").run)]


def distinct_scenarios():
    """Return one name for each group of scenarios that have the same rules, verbs and parameters."""
    names = {}
    for item in scenarios():
        parameters = frozenset(parameter.name for parameter in item.parameters)
        names.setdefault((item.protocol, item.description.cluster_verbs, parameters), item.name)
    return list(names.values())


@pytest.mark.parametrize("name", distinct_scenarios())
def test_any_enabled_steps_make_a_trace(name):
    """The trace replays on the scenario itself, and ends in a state with the same view."""
    cluster, generator = Cluster(name), random.Random(name)  # noqa: S311  # not for secrets
    try:
        for _ in range(10):
            if steps := cluster.enabled():
                cluster.take(generator.choice(steps))
    except CheckFailed:
        assert (
            make_case(name, {}).scenario.expected != "holds"
            or cluster.trace.parameters != make_case(name, {}).parameters
        )
    replayed = replay(cluster.trace)
    view, last = replayed.scenario.description.cluster_view, states_of(replayed.system, replayed.run)[-1]
    assert replayed.finding is not None
    assert repr(cluster) == repr(view.of(replayed.system.processes, [*map(view.project, last.locals)]))
    assert cluster.members()


def test_raft_tla_settles():
    cluster = Cluster("ongaro")
    cluster.take("n1 times out")
    cluster.settle()
    cluster.take("request", "n1")
    cluster.settle()
    assert [1, 1, 1] == [server.commit_index for server in cluster.servers]


def test_clients_are_on_no_side_of_a_partition():
    cluster = Cluster("raft-reads")
    cluster.partition(["n1"])
    assert (("n1", "n2"), ("n1", "n3")) == cluster.cut_links


def test_a_story_ends_alike_on_the_model_and_on_etcd():
    """The Raft library of etcd shares no code with the model, and is driven by the same verbs."""
    etcd_driver_command()
    views = []
    for name in ("raft-etcd", "raft@etcd"):
        cluster = led(name, servers=5)
        cluster.settle()
        cluster.partition(["n1", "n2"])
        cluster.request("n1")
        cluster.settle()
        cluster.elect("n3")
        cluster.request("n3")
        cluster.settle()
        views.append([(server.role, server.term, server.log) for server in cluster.servers])
        cluster.heal()
        cluster.settle()
        assert {("no-op", "no-op", "v2")} == {
            tuple(entry.value for entry in server.committed) for server in cluster.servers
        }
    assert views[0] == views[1]


def test_isolate_accepts_a_view_and_keeps_other_cuts():
    cluster = Cluster("raft", servers=4)
    cluster.elect("n1")
    cluster.isolate(cluster.leader)
    assert cluster.cut_links == (("n1", "n2"), ("n1", "n3"), ("n1", "n4"))
    cluster.isolate("n2")
    assert cluster.cut_links[3:] == (("n2", "n3"), ("n2", "n4"))
    cluster.partition(cluster.servers[:3])
    assert cluster.cut_links == (("n1", "n4"), ("n2", "n4"), ("n3", "n4"))
