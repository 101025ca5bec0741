"""A comparison with a view is right or refused, and so is an assertion on a stale view."""

import copy
import pickle
import warnings
import weakref

import attrs
import pytest
import yaml

from seatrial import Cluster, ModelWarning, WrongUsage, check
from seatrial.model.raft.state import Role
from seatrial.properties.raft.view import EntryView, ServerView

pytestmark = [pytest.mark.slow, pytest.mark.stages("states", "random-runs")]


@pytest.fixture
def raft():
    cluster = Cluster("raft")
    cluster.elect("n1")
    return cluster


@pytest.fixture(scope="module")
def kubernetes():
    cluster = Cluster("kubernetes-stacked", control_planes=1)
    cluster.settle()
    return cluster


def commit(cluster):
    value = cluster.request()
    cluster.settle()
    return value


def test_an_entry_equals_its_value(raft):
    value = commit(raft)
    pending = raft.request()
    server = raft["n1"]
    assert value in server.committed
    assert pending not in server.committed
    assert {value, pending} == set(server.log)
    assert [value] == server.committed == (value,)
    assert [pending] == server.log[1:]
    assert server.log != [value]
    assert EntryView(2, value) not in server.log


def test_links_roles_and_members(raft):
    assert [] == raft.cut_links
    raft.cut("n1", "n2")
    for link in (("n2", "n1"), ["n1", "n2"], {"n1", "n2"}, raft.servers[:2]):
        assert link in raft.cut_links
    assert ("n3", "n1") not in raft.cut_links
    assert raft.leader.role == Role.LEADER
    assert raft.leader in raft
    assert raft.leader is raft["n1"]


@pytest.mark.parametrize(
    ("compare", "message"),
    [
        (lambda view: (1, "v1") in view["n1"].log, "its .term or .value"),
        (lambda view: "1:v1" in view["n1"].log, "its .term or .value"),
        (lambda view: view["n1"].committed != 1, "is a sequence"),
        (lambda view: view["n1"].committed != {"v1"}, "is a sequence"),
        (lambda view: "n1" in view.cut_links, "not a link"),
        (lambda view: view.leader == "n1", "compare its .name"),
        (lambda view: view.leaders != ["n1"], "compare its .name"),
    ],
)
def test_refused_in_raft(raft, compare, message):
    commit(raft)
    for view in (raft, raft.view):
        with pytest.raises(WrongUsage, match=message):
            compare(view)


@pytest.mark.parametrize(
    ("compare", "message"),
    [
        (lambda view: "p1" in view.sandboxes, "compare its .pod"),
        (lambda view: view["p1"] in view.sandboxes, "compare its .pod"),
        (lambda view: "p1" in view.pods, "compare its .name"),
        (lambda view: "p1" in view.endpoints, "not an address"),
        (lambda view: "p1" in view["w1"].routes, "not an address"),
        (lambda view: view["w1"] in view.nodes, "another kind"),
        (lambda view: view["p1"].phase == view.sandboxes[0].state, "no pod phase 'running'"),
        (lambda view: view["w1"].components[0].name == "kube-proxy", "no component"),
        (lambda view: view.running == {"p1"}, "is a sequence"),
    ],
)
def test_refused_in_kubernetes(kubernetes, compare, message):
    for view in (kubernetes, kubernetes.view):
        with pytest.raises(WrongUsage, match=message):
            compare(view)


def test_a_name_among_messages_is_refused(raft):
    raft.time_out("n2")
    assert raft.in_flight[0] in raft.in_flight
    with pytest.raises(WrongUsage, match="not a message"):
        assert "RequestVote" not in raft.in_flight


def test_a_misspelt_result_is_refused():
    with pytest.raises(WrongUsage, match="no result 'rejected'"):
        assert Cluster("kubernetes-writes").request() != "rejected"


def test_an_assertion_on_a_stale_field_is_refused(raft):
    leader = raft.leader
    commit(raft)
    with pytest.raises(WrongUsage, match="its commit_index is now 1"):
        assert leader.commit_index == 0
    with pytest.warns(ModelWarning, match="its commit_index is now 1") as caught:
        str(leader.commit_index)
    assert [__file__] == [warning.filename for warning in caught]
    with pytest.raises(WrongUsage, match=r"although its .name does"):
        assert leader not in raft.leaders
    with pytest.raises(WrongUsage, match=r"although its .name does"):
        assert leader != raft.leader


def test_stale_kubernetes_views_are_refused(kubernetes):
    cluster = kubernetes.copy()
    worker = cluster.workers[0]
    etcd = cluster.etcd
    pod = cluster["p1"]
    cluster.crash(worker)
    cluster.settle()
    with pytest.raises(WrongUsage, match="no taint 'NotReady'"):
        assert "NotReady" not in cluster["w1"].node.taints
    cluster.crash("cp1")
    with pytest.raises(WrongUsage, match="stale view: <w1"):
        assert worker.runs("kubelet")
    with pytest.raises(WrongUsage, match="has_quorum is now False"):
        assert etcd.has_quorum
    with pytest.raises(WrongUsage, match="stale view: <pod p1"):
        assert pod.phase == "Running"


def test_deliberate_comparisons_are_silent(raft, recwarn):
    before = raft.leader
    servers = raft.servers
    snapshot = raft.view
    commit(raft)
    assert before.commit_index < raft.leader.commit_index
    commit(raft)
    assert all(old.log != new.log for old, new in zip(servers, raft.servers, strict=True))
    commit(raft)
    assert before.commit_index == 0
    assert raft.leader.commit_index == 3
    assert before.commit_index == 0
    commit(raft)
    assert before != raft["n1"]
    assert (before.name, before.term) == ("n1", 1)
    assert snapshot["n1"].commit_index == 0
    assert [] == recwarn.list


def test_an_error_filter_does_not_fail_other_statements(raft):
    before = raft.leader
    commit(raft)
    with warnings.catch_warnings(record=True) as shown:
        warnings.simplefilter("error")
        index = before.commit_index
        with pytest.raises(WrongUsage, match="stale view"):
            assert before.commit_index == 0
    assert (0, 1) == (index, len(shown))


def test_a_watched_server_is_an_ordinary_view(raft):
    commit(raft)
    server = raft["n1"]
    plain = raft.view["n1"]
    assert isinstance(server, ServerView)
    assert {plain} == {server, copy.deepcopy(server), pickle.loads(pickle.dumps(server))}  # noqa: S301
    assert attrs.asdict(plain) == attrs.asdict(server)
    with pytest.raises(attrs.exceptions.FrozenInstanceError):
        server.term = 5
    assert attrs.fields(ServerView) == attrs.fields(type(server))
    assert weakref.ref(server)() is server
    with pytest.raises(TypeError, match="'ServerView' is not"):
        assert "v1" in server


def run_after_commit(cluster, directory, source):
    script = directory / "script.py"
    script.write_text(source, encoding="utf-8")
    variables = {"c": cluster, "a": cluster["n1"], "b": cluster["n2"], "kept": cluster.servers}
    commit(cluster)
    exec(compile(source, script, "exec"), variables)  # noqa: S102


@pytest.mark.parametrize(
    "source",
    [
        "assert a.commit_index == b.commit_index == 0",
        "assert a.commit_index == 0\nassert b.commit_index == 0",
        "assert a.commit_index == 0\nassert c['n3'].commit_index <= 1",
        "assert a.commit_index == 0 and c['n3'].commit_index <= 1",
        "assert a.commit_index == 0\nassert c['n1'].term == 1",
        "assert a.commit_index < c.quorum",
        "index = a.commit_index\nassert index == 0",
        "import unittest\nunittest.TestCase().assertEqual(a.commit_index, 0)",
        "assert 'v1' not in a.committed and c.leader is not None",
        "s = c.leader\nassert all(s.commit_index <= 1 for s in c.servers)\nassert a.commit_index == 0",
        "assert all(s.log == a.log for s in kept)",
        "expected = 1\nassert a.commit_index != expected",
        "a, b, _ = c.servers\nc.request()\nassert a.log == b.log",
        "a = c.leader\nsize = len(c.leader.log)\nc.request()\nassert len(a.log) == size",
    ],
)
def test_unrelated_reads_do_not_excuse_a_stale_one(raft, tmp_path, source):
    with pytest.raises(WrongUsage, match="stale view: <n1"):
        run_after_commit(raft, tmp_path, source)


@pytest.mark.parametrize(
    "source",
    [
        "now = c.view['n1'].commit_index\nassert now > a.commit_index",
        "now = c.view['n1'].commit_index; assert now > a.commit_index",
        "now = c.leader.commit_index\nassert now > a.commit_index",
        "new = c.leader\nassert new.commit_index - a.commit_index == 1",
        "c.elect('n2')\nassert a.term < c.leader.term",
        "assert not a.log and c[a.name].log",
        "assert [s.log for s in kept] != [s.log for s in c.servers]",
        "assert a.commit_index < max(s.commit_index for s in c.servers)",
    ],
)
def test_before_and_after_is_silent(raft, tmp_path, recwarn, source):
    run_after_commit(raft, tmp_path, source)
    assert [] == recwarn.list


def test_yaml_writes_plain_values(raft, kubernetes):
    raft.cut("n1", "n2")
    values = [raft.cut_links, kubernetes.serving, kubernetes["w1"].components[0].name]
    for dump in (yaml.safe_dump, yaml.dump):
        assert dump([(("n1", "n2"),), ("cp1",), "kubelet"]) == dump(values)


def test_a_server_and_its_name_are_one_key(raft):
    """Comparisons that no set makes are still refused."""
    for view in (raft, raft.view):
        server = view["n1"]
        assert 1 == len({server, server.name}) == len({"n1": 1, server: 2})
        with pytest.raises(WrongUsage, match="not a string"):
            assert server != "n1"
        with pytest.raises(WrongUsage, match="not a string"):
            assert server == "n2"
        with pytest.raises(WrongUsage, match="not a string"):
            assert "n1" in view.leaders


@pytest.mark.parametrize(
    "compare",
    [
        lambda view: "n1" in set(view.leaders),
        lambda view: view.leader in {"n1", "n2"},
        lambda view: {"n1", "n2", "n3"} - {view.leader} == {"n2", "n3"},
    ],
)
def test_a_server_is_found_in_a_set_of_names(raft, compare):
    for view in (raft, raft.view):
        assert compare(view)


def test_a_property_may_look_a_server_up_in_a_set_of_names():
    def n1_never_leads(cluster):
        return cluster.leader not in {"n1", "n9"}

    assert check("raft-election", properties=[n1_never_leads], violates=n1_never_leads).trace


ROLES = {"follower", "Leader"}


def test_a_misspelt_role_in_a_set_is_refused(raft):
    def follows(cluster):
        return cluster["n1"].role not in ROLES

    assert raft["n1"].role in {"leader", "follower"} and raft["n1"].name in {"n1", "n2"}  # noqa: PT018  # one statement
    with pytest.raises(WrongUsage, match="role is never 'Leader'"):
        assert raft["n1"].role not in {"Leader", "candidate"}
    with pytest.raises(WrongUsage, match="role is never 'Leader'"):
        check("raft-election", properties=[follows])


def test_a_set_may_have_a_role_that_the_model_lacks(raft):
    def has_role(cluster):
        return cluster["n1"].role in {"follower", "candidate", "leader", "down", "learner"}

    assert has_role(raft)
    Cluster("raft", properties=[has_role])
    with pytest.raises(WrongUsage, match="role is never 'learner'"):
        assert raft["n1"].role not in {"learner", "observer"}


@pytest.mark.parametrize("names", [{"node1", "node2"}, {"N1"}, {"N1", "n2"}])
def test_a_misspelt_server_in_a_set_is_refused(raft, names):
    def leads_not(cluster):
        return cluster.leader not in names

    with pytest.raises(WrongUsage, match=r"leader is never '(node|N).'; did you mean n"):
        Cluster("raft", properties=[leads_not])
    with pytest.raises(WrongUsage, match="leader is never"):
        leads_not(raft)
    names = {"n4", "n5"}
    Cluster("raft", properties=[leads_not])
    assert leads_not(raft)


def test_a_misspelt_phase_in_a_set_is_refused(kubernetes):
    assert kubernetes["p1"].phase in {"Running", "Succeeded"}
    with pytest.raises(WrongUsage, match="phase is never 'running'"):
        assert kubernetes["p1"].phase in {"running", "Pending"}


def test_a_method_of_a_view_must_be_called():
    def all_run(cluster):
        return all(host.runs for host in cluster.hosts)

    with pytest.raises(WrongUsage, match="runs is tested, but not called"):
        Cluster("kubernetes-stacked", properties=[all_run])


def test_the_leader_is_in_a_set_of_the_voters():
    cluster = Cluster("raft")
    cluster.elect("n1")
    for view in (cluster, cluster.view, copy.deepcopy(cluster.view)):
        assert view.leader in view.voters
        assert {"n2", "n3"} == set(view.voters) - {view.leader}
        assert ["n2", "n3"] == [name for name in view.voters if name != view.leader]
        assert {str} == {*map(type, view.voters)}


def test_a_sandbox_is_found_by_its_pod(kubernetes):
    view = copy.deepcopy(kubernetes.view)
    sandbox = view.sandboxes[0]
    assert sandbox.pod in set(view.sandboxes)
    assert view[sandbox.pod] in set(view.sandboxes)


def test_a_host_equals_its_member_and_its_node():
    cluster = Cluster("kubernetes-stacked")
    cluster.settle()
    hash(cluster.view)  # as a search does
    for view in (cluster, cluster.view):
        assert ["cp1"] == [host.name for host in view.hosts if host == view.etcd.leader]
        assert ["w1"] == [node.name for node in view.nodes if node == view["w1"]]
        with pytest.raises(WrongUsage, match="not a string"):
            assert view.etcd.leader == "cp1"


def test_hashing_does_not_change_equality_between_kinds(kubernetes):
    for view in (kubernetes, kubernetes.view):
        host = view["cp1"]
        worker = view["w1"]
        assert 2 == len({host, host.member, worker, worker.node})
        assert host == host.member == view.etcd.leader
        assert worker.node == worker
        with pytest.raises(WrongUsage, match="not a string"):
            assert host.member == "cp2"


@pytest.mark.parametrize(
    "matches",
    [
        lambda view: view.etcd.leader in set(view.hosts),
        lambda view: view["w1"] in set(view.nodes),
        lambda view: view.etcd.leader in {"cp1", "cp2"},
        lambda view: set(view.hosts) & set(view.etcd.members),
    ],
)
def test_a_lookup_among_another_kind_goes_by_name(kubernetes, matches):
    for view in (kubernetes, kubernetes.view):
        assert matches(view)


def test_a_search_does_not_change_comparisons(recwarn):
    def is_named(cluster):
        return cluster.etcd.members[0].is_up or cluster.etcd.members[0] == "db1"

    def no_host_is_a_member(cluster):
        return not any(host == member for host in set(cluster.hosts) for member in cluster.etcd.members)

    with pytest.raises(WrongUsage, match="not a string"):
        check("kubernetes-writes", properties=[is_named], members=1)
    assert check("kubernetes-writes", properties=[no_host_is_a_member], violates=no_host_is_a_member).trace
    assert [] == [warning for warning in recwarn if warning.category is ModelWarning]


def test_kinds_share_a_container_but_are_not_compared(kubernetes):
    for view in (kubernetes, kubernetes.view):
        both = view.hosts + view.nodes
        assert len(view.hosts) == len({*view.hosts, *view.nodes})
        for container in (both, set(both), list(both)):
            assert view["w1"].node in container
        with pytest.raises(WrongUsage, match="another kind"):
            assert view.etcd.leader != view["cp1"]
        with pytest.raises(WrongUsage, match="another kind"):
            assert view["w1"].node != view["w1"]


def test_combined_sequences_equal_lists(raft):
    value = commit(raft)
    log = raft["n1"].log
    for twice in (log + log, tuple(log) + log, log * 2, 2 * log):
        assert [value, value] == twice
    collected = []
    collected += log
    assert type(collected) is list


def test_a_stale_follower_is_not_an_earlier_state_of_the_leader():
    cluster = Cluster("raft")
    cluster.elect("n1")
    follower = cluster["n3"]
    cluster.request()
    cluster.settle()
    with pytest.raises(WrongUsage, match="stale view"):
        assert follower.commit_index < cluster.leader.commit_index
