"""A function of the view is a property of any scenario, in every engine and command."""

import json
import sys
from importlib import import_module

import pytest
from console import assert_usage_error, run_in_process

from seatrial import CheckFailed, Cluster, Process, System, WrongUsage, check, replay, scenario
from seatrial.checker.case import make_case
from seatrial.checker.check import check as search
from seatrial.checker.search.engines import Engine
from seatrial.checker.trace.file import serialize
from seatrial.core import Shape, always
from seatrial.model.raft.state import Server

pytestmark = [pytest.mark.slow, pytest.mark.stages("states", "random-runs")]

SMALL = {"terms": 1, "requests": 1, "never": ["leader-replaced", "entry-overwritten"]}


def nothing_commits(cluster):
    """No entry is ever committed."""
    for server in cluster.servers:
        assert server.commit_index == 0


def commits_are_in_the_log(cluster):
    return all(server.commit_index <= len(server.log) for server in cluster.servers)


def no_new_leader(before, after):
    return after.leaders <= before.leaders if before.leaders else not after.leaders or "a leader appears"


def shortest(is_bad):
    """Return the depth of the first state with a bad server, by a plain search of the system."""
    system = make_case("raft", {"terms": 1, "requests": 1}).system
    level, seen, depth = {system.initial()}, set(), 0
    while not any(is_bad(local) for state in level for local in state.locals[:-1]):
        seen |= level
        level = {after for state in level for _, after, pruned in system.actions(state) if not pruned} - seen
        depth += 1
    return depth


@pytest.mark.parametrize(
    "engine",
    [Engine("reference"), Engine("compiled"), Engine("compiled", symmetric=True)],
    ids=["reference", "compiled", "symmetry"],
)
@pytest.mark.parametrize(
    ("prop", "is_bad"),
    [(nothing_commits, lambda server: server.volatile.commit_index), (no_new_leader, Server.leads)],
)
def test_the_counterexample_is_the_shortest(prop, is_bad, engine):
    report = search("raft", {"terms": 1, "requests": 1}, properties=[prop], engine=engine)
    assert (prop.__name__.replace("_", "-"), shortest(is_bad)) == (
        report.trace.property,
        len(report.trace.actions),
    )
    assert replay(report.trace).finding == report.trace.finding


@pytest.mark.quick
def test_symmetry_does_not_hide_a_property_of_one_server():
    with pytest.raises((CheckFailed, WrongUsage)):
        check("raft", properties=[lambda cluster: not cluster["n3"].is_leader], symmetry=True, **SMALL)


def test_a_property_that_holds_changes_no_count():
    report = check("raft", properties=[commits_are_in_the_log], **SMALL)
    assert "holds" == report.property_statuses()["commits-are-in-the-log"]
    assert check("raft", **SMALL).result.states == report.result.states


def test_the_failure_has_the_explanation_of_pytest():
    with pytest.raises(CheckFailed, match=r"failed: assert server\.commit_index == 0") as failed:
        check("raft", properties=[nothing_commits])
    assert "where 1 = <n1: leader, term 1" in str(failed.value.__cause__)
    assert check("raft", properties=[nothing_commits], violates=nothing_commits).verdict == "violated"


def test_other_forms_of_a_property():
    @always(Shape.ONE, Server, cites="")
    def low_level(server):
        return "elected" if server.leads() else None

    assert check("raft", properties=[low_level], violates="low-level").trace.finding == "elected"
    with pytest.raises(CheckFailed, match=r"lambda>?-2"):
        check("raft", properties=[lambda _: True, lambda cluster: cluster.leader is None])
    with pytest.raises(CheckFailed, match="raised AttributeError"):
        check("raft", properties=[lambda cluster: cluster.leader.term > 0])
    with pytest.raises(CheckFailed, match="returned False"):
        check("lease-lock", properties=[lambda cluster: not any(client.token for client in cluster.clients)])


SEEN = []


def keeps_a_history(cluster):
    SEEN.append(cluster.leader)
    return True


def forgets_to_assert(cluster):
    cluster.leader is None  # noqa: B015  # the mistake


def is_lazy(cluster):
    yield cluster.leader is None


@pytest.mark.parametrize(
    ("properties", "message"),
    [
        ([keeps_a_history], "it changes SEEN, .* cannot keep a history"),
        ([forgets_to_assert], "put assert before it"),
        ([is_lazy], "a generator"),
        ([lambda cluster: (server.is_up for server in cluster.servers)], "always true"),
        ([lambda cluster: cluster.servers], "return True, False or a failure message"),
        ([lambda cluster: cluster["n9"].is_up], "no member 'n9'"),
        ([lambda: True], "must take the cluster"),
        (nothing_commits, r"write properties=\[nothing_commits\]"),
        ([5], "5 is not a property"),
        (["no-such-property"], "name a function"),
    ],
)
def test_a_function_that_would_check_nothing_is_refused(properties, message):
    with pytest.raises(WrongUsage, match=message):
        check("raft", properties=properties, **SMALL)
    assert SEEN == []


def test_a_search_that_merges_terms_is_refused():
    with pytest.raises(WrongUsage, match="merges states"):
        check("raft-partial", properties=[commits_are_in_the_log])


@pytest.fixture
def mine(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "mine.py").write_text("def leaderless(cluster):\n    assert not cluster.leaders\n")
    yield tmp_path / "mine.py"
    sys.modules.pop("mine", None)


@pytest.mark.parametrize("command", ["check", "simulate"])
def test_the_command_line(mine, command, capsys):
    result = run_in_process(capsys, command, "raft", "--add-property", "mine.py:leaderless", "-o", "t.json")
    assert (12, True) == (
        result.code,
        "seatrial replay t.json --import mine.py" in " ".join(result.out.split()),
    )
    del sys.modules["mine"]
    refused = run_in_process(capsys, "replay", "t.json")
    assert_usage_error(refused)
    assert ("--import mine" in refused.err, False) == (True, "mine" in sys.modules)
    for other, code in (("replay", 12), ("show", 0), ("cite", 0)):
        result = run_in_process(capsys, other, "t.json", "--import", "mine.py")
        assert (code, True) == (result.code, "failed: assert not cluster.leaders" in result.out), result
    del sys.modules["mine"]
    mine.write_text("def leaderless(cluster):\n    return True  # corrected\n")
    assert 0 == run_in_process(capsys, "replay", "t.json", "--import", "mine.py").code


@pytest.mark.parametrize(
    "source", ["os:abort", "shutil:rmtree", "pathlib:Path.unlink", f"{__name__}:Process", "os", ":"]
)
def test_a_trace_cannot_name_other_code(source):
    trace = json.loads(serialize(search("raft", properties=[nothing_commits]).trace))
    assert (4, f"{__name__}:nothing_commits") == (trace["format_version"], trace["property_source"])
    with pytest.raises(WrongUsage, match=r"no such function|damaged"):
        replay(trace | {"property_source": source})


def test_a_parameter_may_have_the_name_of_an_argument():
    class Idle(Process):
        n: int

    model = scenario(lambda properties=0, start_from=0: System(idle=Idle(n=properties + start_from)))
    model.always(lambda idle: idle.n == 5)
    assert check(model, properties=2, start_from=3, never=["any-action"]).verdict == "holds"


def helper(value):
    SEEN.append(value)


def test_a_trace_calls_only_functions_that_the_user_has_named_as_properties(mine):
    trace = json.loads(serialize(search("raft", properties=[nothing_commits]).trace))
    with pytest.raises(WrongUsage, match=r"it would call .*helper; .* properties=\[helper\]"):
        replay(trace | {"property_source": f"{__name__}:helper"})
    assert SEEN == []
    mine.with_name("theirs.py").write_text("def commits(cluster):\n    return not cluster.leaders\n")
    trace["property_source"] = "theirs:commits"
    assert replay(trace, properties=[import_module("theirs").commits]).finding == "commits returned False"


def test_a_generated_test_names_the_property(mine, capsys):
    run_in_process(capsys, "check", "raft", "--add-property", "mine.py:leaderless", "-o", "t.json")
    result = run_in_process(capsys, "show", "t.json", "--import", "mine.py", "--format", "pytest")
    assert "replay(TRACE, properties=['mine:leaderless'])" in result.out


def test_selecting_a_property_keeps_the_added_ones():
    report = search("raft", property="election-safety", properties=[nothing_commits])
    assert report.trace.property == "nothing-commits"
    both = [nothing_commits, commits_are_in_the_log]
    assert search("raft", property="commits-are-in-the-log", properties=both).trace is None
    with pytest.raises(WrongUsage, match="would not check nothing-commits"):
        search("raft", property="leader-replaced", properties=both)


def on_one_line(cluster):
    assert cluster.servers
    for server in cluster.servers: assert not server.is_leader  # noqa: E701  # fmt: skip


def on_several_lines(cluster):
    assert not [
        server for server in cluster.servers if server.is_leader
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("prop", "text"),
    [
        (on_one_line, "assert not server.is_leader"),
        (on_several_lines, "assert not [server for server in cluster.servers if server.is_leader]"),
    ],
)
def test_the_finding_quotes_the_assertion_that_failed(prop, text):
    assert search("raft", properties=[prop]).trace.finding == f"failed: {text}"


@pytest.mark.parametrize(
    ("name", "prop", "message"),
    [
        ("raft", lambda cluster: cluster["n1"].role != "Leader", "no role 'Leader'.*leader"),
        ("raft", lambda cluster: cluster["n1"].role not in ("down", "master"), "no role 'master'"),
        ("raft", lambda cluster: cluster.leader != "n1", r"compare its \.name"),
        ("raft", lambda cluster: "n1" not in cluster.servers, r"compare its \.name"),
        (
            "kubernetes-stacked",
            lambda cluster: not cluster["cp1"].runs("api-server"),
            "did you mean apiserver",
        ),
        ("kubernetes-stacked", lambda cluster: cluster.etcd.members[0] != "cp1", r"compare its \.name"),
        (
            "kubernetes-stacked",
            lambda cluster: all(pod.phase != "running" for pod in cluster.pods),
            "no pod phase",
        ),
        (
            "kubernetes-stacked",
            lambda cluster: all(box.state != "dead" for box in cluster.sandboxes),
            "no sandbox",
        ),
    ],
)
def test_a_comparison_that_is_never_true_is_refused(name, prop, message):
    def story():
        cluster = Cluster(name, properties=[prop])
        cluster.elect("n1") if name == "raft" else cluster.settle()

    with pytest.raises(WrongUsage, match=message):
        story()
