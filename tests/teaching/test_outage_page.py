"""An outage on the cluster's page, in a link and in a figure. `test_live_site.py` clicks through it."""

import json
import re
from functools import cache

import pytest
from attrs import evolve
from console import assert_usage_error, run_in_process
from postmen import letters_narrative
from stages import only_stages

from seatrial import Cluster, WrongUsage, check, replay
from seatrial.checker.stepping.short_link import shortest_field
from seatrial.checker.trace.library import SHIPPED, traces_in
from seatrial.checker.trace.link import SHORT, SHORT_DICTIONARY, encode_link, pack, unpack
from seatrial.core.picture import Route, requests_in
from seatrial.render.html.page import trace_html
from seatrial.render.narration.narrator import narrate
from seatrial.render.narration.summary import summarize
from seatrial.render.pictures import style
from seatrial.render.svg.panels import summary_svg
from seatrial.teaching.gallery import OUTAGE
from seatrial.teaching.live.worker import CLUSTERS, respond
from seatrial.teaching.origin import is_cluster_trace
from seatrial.teaching.story_page import LiveStory

pytestmark = pytest.mark.slow

SPLIT_VOTE = "#v1/start=0c26f367/mutant=vote-twice/moves=eNqLjjbQiVYqLsjJLNEtyy9JVYqNjQUARbUG4A/time=18233"


@cache
def external_outage():
    with only_stages("events"):
        return check("kubernetes-external", zones=2, events=1, violates="writes-succeed").trace


def reply(**request):
    return json.loads(respond("kubernetes-stacked", json.dumps({"wants": "scene", "moves": [], **request})))


def hops_of(state):
    (request,) = state["scene"]["requests"]
    return [(hop["number"], hop["ends"][1], hop["isRefused"]) for hop in request["hops"]]


def test_a_refused_pod_is_a_result_with_its_route():
    state = reply(moves=["crash:cp1", "crash:cp2", "create_pod"])["answer"]
    english, chinese = state["refusal"]
    assert "No pod is created, because etcd has no quorum: 1 of 3 members is up." == english
    assert "法定人數" in chinese
    assert [(1, "balancer", False), (2, "apiserver-cp3", False), (3, "etcd-cp3", True)] == hops_of(state)
    later = reply(moves=["crash:cp1", "crash:cp2", "settle", "create_pod"])["answer"]
    assert [(1, "balancer", True)] == hops_of(later)


def test_a_cited_outage_starts_healthy_and_moves_by_phases():
    state = reply(trace=OUTAGE)["answer"]
    assert (110, [110, 111, 117]) == (state["step"], state["about"]["stops"])
    assert [] == [fact for fact in state["scene"]["facts"] if fact["isAlarming"]]
    assert [(1, "balancer", True)] == hops_of(reply(trace=OUTAGE, step=117)["answer"])


def test_the_step_of_a_planted_bug_is_a_stop():
    about = reply(trace="ST-XUJT3FC7PE")["answer"]["about"]
    assert ("forward-across-cut", 8, [6, 7, 8]) == (about["mutant"], about["bugStep"], about["stops"])
    assert "cut off" not in reply(trace="ST-XUJT3FC7PE", step=8)["answer"]["title"][0]


def test_a_trace_that_goes_on_after_a_violation_is_left_to_the_page_of_single_steps():
    replayed = replay("ST-XUJT3FC7PE")
    cluster = Cluster("kubernetes-stacked")
    cluster.crash("cp2")
    assert is_cluster_trace(replayed)
    assert not is_cluster_trace(evolve(replayed, run=(*replayed.run, *replay(cluster.trace).run)))


def test_the_trace_of_a_loop_keeps_a_link_of_version_1():
    assert encode_link({"trace": shortest_field(evolve(external_outage(), loop=1))}).startswith("#v1/")


def assert_plays_to_its_end(replayed):
    scenes = LiveStory.of(CLUSTERS[0]).preview(replayed.trace.id)
    assert len(replayed.run) == max(scenes), replayed.trace.id


@pytest.mark.parametrize("name", ["ST-XUJT3FC7PE", "three-members"], ids=["mutant", "script"])
def test_a_built_in_trace_of_a_whole_cluster_can_be_played_to_its_end(name):
    assert_plays_to_its_end(replay(name))


@pytest.mark.deep
def test_every_built_in_trace_of_a_whole_cluster_can_be_played_to_its_end():
    traces = [trace for file in sorted(SHIPPED.glob("*/*.json")) for trace in traces_in(file)]
    replays = [replay(trace["id"]) for trace in traces if trace["scenario"] in CLUSTERS]
    playable = list(filter(is_cluster_trace, replays))
    assert len(playable) > 10
    for replayed in playable:
        assert_plays_to_its_end(replayed)


@pytest.mark.parametrize(
    ("shape", "needs"), [("stacked:3:3:1", 2), ("stacked:4:4:2", 3), ("external:2:5:3", 3)]
)
def test_the_shape_of_the_cluster_can_be_chosen(shape, needs):
    state = reply(cluster=shape)["answer"]
    assert shape.split(":") == state["about"]["shape"]
    assert f"quorum {needs}" in state["scene"]["facts"][0]["text"][0]


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"cluster": "this:3:3:1"}, "damaged"),
        ({"trace": "ST-2PAWDJDPDQ"}, "not of the full Kubernetes model"),
        ({"trace": OUTAGE, "step": 118}, "only 117 steps"),
        ({"moves": ["copy"]}, "not possible"),
    ],
)
def test_an_error_is_one_sentence_in_both_languages(fields, reason):
    error = reply(**fields)
    assert reason in error["error"]
    assert error["error"] != error["translation"]


def test_replication_shares_a_number_and_routine_requests_are_left_out():
    routes = [
        Route(["user", "api"], label="write"),
        Route(["user", "api", "a"], label="write"),
        Route(["a", "b"], is_routine=True),
        Route(["a", "c"], is_routine=True),
        Route(["node", "api", "a"], is_routine=True, label="heartbeat"),
        Route(["a", "d"], is_routine=True),
    ]
    (hops,) = requests_in(routes)
    assert [(1, "api"), (2, "a"), (3, "b"), (3, "c")] == [(hop.number, hop.stops[1]) for hop in hops]


def test_the_page_of_an_outage_says_what_happened_and_opens_before_the_failure():
    page = trace_html(narrate(replay(OUTAGE), has_pictures=False))
    assert "After the zone a is lost, etcd has no quorum" in re.search(r"<h1>(.*?)</h1>", page)[1]
    assert re.search(r'"start": ?110\b', page)


def test_a_users_model_is_not_called_correct():
    assert "The correct protocol does this" not in trace_html(letters_narrative())
    assert "The correct protocol does this" in trace_html(narrate(replay("election")))


def test_the_figure_of_a_lost_quorum_has_every_member_and_no_warning_colour_before():
    replayed = replay(external_outage())
    figure = summary_svg(summarize(replayed), narrate(replayed))
    _, healthy, _ = figure.split('class="panel"')
    assert 6 == figure.count(">etcd<")
    assert [] == [colour for colour in (style.BAD, style.FRESH) if colour in healthy]


def test_a_new_outage_has_a_short_link():
    link = encode_link({"trace": shortest_field(external_outage())})
    assert link.startswith("#v2/")
    assert len(link) < 400
    assert external_outage() == replay(link).trace


def test_a_link_in_which_the_viewer_took_over_is_not_read_as_its_trace():
    with pytest.raises(WrongUsage, match="holds a played run"):
        replay(f"#v2/trace={OUTAGE}/step=110/story=crash:w1")


@pytest.mark.parametrize(
    ("actions", "reason"),
    [
        *((actions, "another version of the model") for actions in ([], [["settle", 3]], ["AAAA"])),
        *((actions, "damaged") for actions in ([["copy", 1]], 3, [None])),
    ],
)
def test_a_short_link_with_other_actions_is_refused(actions, reason):
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=1)
    cluster.settle()
    content = unpack(shortest_field(cluster.trace).removeprefix(SHORT), SHORT_DICTIONARY)
    with pytest.raises(WrongUsage, match=reason):
        replay(encode_link({"trace": SHORT + pack({**content, "actions": actions}, SHORT_DICTIONARY)}))


@pytest.mark.parametrize(
    ("exercise", "link", "step"),
    [
        ("raft --mutant vote-twice", SPLIT_VOTE, "times out"),
        ("kubernetes-stacked", "#story/crash:cp1/crash:cp2/create_pod", "cp2 dies"),
        ("kubernetes-stacked --control-planes 4", "#v2/cluster=stacked:4:4:1/story=crash:cp4", "cp4 dies"),
    ],
)
def test_a_played_link_can_be_graded(capsys, tmp_path, exercise, link, step):
    result = run_in_process(capsys, "play", *exercise.split(), "--run", link, "-o", tmp_path / "run.json")
    assert 0 == result.code, result.err
    assert any(step in str(action) for action in replay(tmp_path / "run.json").run)


@pytest.mark.parametrize(
    ("exercise", "link", "reason"),
    [
        ("raft --mutant quorum-half", SPLIT_VOTE, "this run has the mutant vote-twice"),
        ("raft --mutant vote-twice --servers 3", SPLIT_VOTE, "other servers"),
        ("raft --mutant vote-twice", "#v1/trace=ST-2PAWDJDPDQ/step=6", "recorded trace"),
        ("kubernetes-stacked", "#v2/cluster=stacked:1:1:1/story=crash:cp1", "--control-planes 1"),
        ("kubernetes-stacked", SPLIT_VOTE, "timed run"),
    ],
)
def test_a_link_of_another_exercise_or_of_the_solution_is_refused(capsys, exercise, link, reason):
    assert_usage_error(run_in_process(capsys, "play", *exercise.split(), "--run", link), reason)
