"""The headlines, pictures and scope of a whole cluster with cut links, zones and operations."""

from itertools import combinations, product
from random import Random

import pytest
from searches import scope_lines

from seatrial import Cluster, replay
from seatrial.checker.search.runs import states_of
from seatrial.render.language import localize
from seatrial.render.narration.summary import summarize
from seatrial.scenarios.kubernetes.display.links import separated
from seatrial.scenarios.kubernetes.whole_cluster import FULL_CLUSTERS

pytestmark = pytest.mark.slow


def events(cluster, language="en"):
    phases = summarize(replay(cluster.trace)).phases
    return [localize(event, language) for phase in phases for event in phase.details]


def drawn(cluster):
    """Return the hosts of the last picture by name, and its facts."""
    replayed = replay(cluster.trace)
    picture = replayed.scenario.description.picture(states_of(replayed.system, replayed.run)[-1].locals)
    return {host.name: host for row in picture.rows for host in row}, [fact.text for fact in picture.facts]


def test_groups_stand_for_exactly_the_cut_links():
    random = Random(0)  # noqa: S311  # a seeded sample
    all_links = list(map(frozenset, combinations(["cp1", "cp2", "cp3", "w1", "w10", "balancer"], 2)))
    for _ in range(100):
        links = random.sample(all_links, random.randint(0, len(all_links)))
        told = [pair for groups in separated(links) for pair in product(*groups)]
        assert sorted(map(sorted, links)) == sorted(map(sorted, told))


def test_a_split_is_told_once_and_before_its_effect():
    cluster = Cluster("kubernetes-stacked", control_planes=4, workers=1)
    cluster.phase("split")
    cluster.partition(["cp1", "cp2"])
    split = "cp1 and cp2 cannot reach cp3, cp4 and w1"
    assert [split, "etcd loses its quorum: 2 of 4 members are up and connected"] == events(cluster)
    assert "無法連到" in events(cluster, "zh-TW")[0]
    hosts, facts = drawn(cluster)
    assert {"cp1", "cp2", "cp3", "cp4"} == {name for name, host in hosts.items() if host.is_cut_off}
    assert "with cp2 only" == hosts["cp1"].note
    assert [split, "etcd has no quorum: 2 of 4 members are up and connected"] == facts[:2]


def test_each_phase_keeps_its_own_cut():
    cluster = Cluster("kubernetes-stacked")
    for other in ("cp2", "w1"):
        cluster.phase(other)
        cluster.cut("cp1", other)
    cluster.heal()
    expected = ["cp1 cannot reach cp2", "cp1 cannot reach cp2 and w1", "all links are restored"]
    assert expected == events(cluster)
    assert not any(host.is_cut_off for host in drawn(cluster)[0].values())


def test_an_isolated_external_member_marks_the_api_servers():
    cluster = Cluster("kubernetes-external", zones=3)
    cluster.isolate("db2")
    hosts, _ = drawn(cluster)
    assert ["db2"] == [name for name, host in hosts.items() if host.is_cut_off]
    assert ("may time out",) == hosts["cp1"].parts[0].notes


def test_control_planes_and_spares_are_not_counted_as_workers():
    modelled = scope_lines(FULL_CLUSTERS[0], {"workers": 2, "spare-hosts": 1})[0]
    assert "3 control-plane nodes with stacked etcd, a load balancer and 2 worker nodes" in modelled
    assert "spare hosts: 1" in modelled
    assert "down from the start" not in modelled


def test_timeouts_and_operations_have_headlines():
    cluster = Cluster("kubernetes-stacked", workers=1)
    cluster.settle()
    cluster.phase("trouble")
    cluster.backup()
    cluster.write()
    cluster.isolate("cp1")
    cluster.write("cp1")
    cluster.settle()
    cluster.heal()
    cluster.replace_member("cp1", "cp4")
    cluster.scale("web", 1)
    cluster.restore()
    told = events(cluster)
    expected = {
        "the user asks cp1 to create test object b",
        "etcd's leader cp1 hears from no quorum, and steps down",
        "the user's request to create test object b times out",
        "the scheduler on cp1 cannot renew its lease, and exits",
        "cp1 is removed from etcd's members",
        "cp4 is added to etcd's members",
        "the spare host cp4 starts",
        "etcd commits: scale web to 1",
        "the snapshot lacks a",
    }
    assert set() == expected - set(told)
    assert [] == [event for event in told if "cache" in event or "turns to" in event]
