"""Pictures of a whole system: a Kubernetes cluster's hosts, and the links between Raft's servers."""

import re
from functools import cache
from random import Random
from xml.dom.minidom import Element

import pytest
from attrs import evolve
from narratives import TRACES, zoo_narrative, zoo_replay
from picture_files import picture_svg, strip_svg
from test_svg import AWKWARD, elements, panels_of, words

from seatrial import Cluster, check
from seatrial.checker.search.runs import states_of
from seatrial.checker.trace.replay import Replay, replay
from seatrial.core.picture import Fact, Host, Part, Picture
from seatrial.registry.catalogue import scenarios
from seatrial.render.formats import render_in_format, render_summary
from seatrial.render.html.page import trace_html
from seatrial.render.html.pictures import step_pictures
from seatrial.render.narration.narrator import narrate
from seatrial.render.pictures.blocks import document, line, overlay, rectangle
from seatrial.render.svg.panels import moments_svg
from seatrial.render.svg.trace import trace_svg

pytestmark = pytest.mark.slow

KUBERNETES_ZOO = [
    path.stem
    for path in sorted((TRACES / "zoo").glob("*.json"))
    if re.search('"scenario": "kubernetes(?!-on-raft)', path.read_text(encoding="utf-8"))
]


def hosts(panel: Element) -> dict[str, Element]:
    """Return the hosts in a panel by their names."""
    return {words(host).split()[0]: host for host in elements(panel, "machine")}


def hosts_with(panel: Element, kind: str) -> set[str]:
    return {name for name, host in hosts(panel).items() if elements(host, kind)}


def facts(panel: Element) -> list[str]:
    return [words(fact) for fact in elements(panel, "fact")]


def pictures_of(replayed: Replay) -> list[Picture]:
    states = states_of(replayed.system, replayed.run)
    return [replayed.scenario.description.picture(state.locals) for state in states]


def last_panel(name: str) -> Element:
    return elements(trace_svg(zoo_narrative(name)), "panel")[-1]


@cache
def partitioned() -> Replay:
    cluster = Cluster("raft", servers=5)
    cluster.phase("whole")
    cluster.elect("n1")
    cluster.phase("split")
    cluster.partition(["n1", "n2"], ["n3", "n4", "n5"])
    cluster.phase("crashed")
    cluster.heal()
    cluster.crash("n2")
    return replay(cluster.trace)


@pytest.mark.parametrize(
    ("members", "dead", "etcd_hosts", "health"),
    [
        (0, "cp1,cp2", {"cp1", "cp2", "cp3"}, "1 of 3 up, quorum 2"),
        (4, "db1,db2", {"db1", "db2", "db3", "db4"}, "2 of 4 up, quorum 3"),
    ],
)
def test_lost_quorum(members: int, dead: str, etcd_hosts: set[str], health: str) -> None:
    svg = check("kubernetes-topology", members=members, dead=dead, violates="the-pod-runs")._repr_svg_()
    panel = elements(svg, "panel")[-1]
    assert {*dead.split(",")} == hosts_with(panel, "dead") == hosts_with(panel, "banner")
    assert etcd_hosts == {name for name, host in hosts(panel).items() if "etcd" in words(host)}
    assert f"etcd has no quorum: {health}" in facts(panel)
    assert "Why: etcd has no quorum" in words(elements(svg, "why")[0])


def test_a_pod_is_drawn_where_it_runs_and_with_its_record() -> None:
    svg = trace_svg(zoo_narrative("evict-by-force"))
    before, after = map(hosts, elements(svg, "panel"))
    assert "w1 kubelet db-0 running" == words(before["w1"])
    assert re.fullmatch("w1 API: NotReady .* db-0 running API: on w2", words(after["w1"]))
    assert "w2 kubelet db-0 starting" == words(after["w2"])
    assert "kubelet- w1" in words(elements(svg, "paper")[0].parentNode)  # its lane
    assert "…" not in svg


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("check-the-port", "apiserver hung"),
        ("count-excluded-nodes", "w1 kubelet sends no heartbeat p1 API: Terminating"),
        ("forgets-in-crash", "db2 DOWN etcd data: empty"),
        ("one-certificate-for-all", "w1 kubelet compromised"),
        ("forget-assumed", "w1 room for only 1"),
        ("keep-old-backends", "sends to a stale pod IP and b"),
        ("leave-what-failed", "p1 failed API: Running"),
        ("read-without-quorum", "db1 CUT OFF etcd ★ data: empty"),
        ("restore-under-kubelets", "kubelet revision 1"),
        ("reuse-address-early", "IP w1/1"),
        ("stop-when-cut-off", "p1 not running API: Running"),
        ("trust-cache-after-restart", "apiserver stale cache"),
    ],
)
def test_the_last_picture_shows_the_failure(name: str, expected: str) -> None:
    assert expected in words(last_panel(name))


def test_every_bundled_state_has_its_hosts_and_faults() -> None:
    """Compare with the process ids and the fault injector's own record."""
    assert len(KUBERNETES_ZOO) > 30
    for name in KUBERNETES_ZOO:
        replayed = zoo_replay(name)
        named = {process.partition("-")[2] for process in replayed.system.processes} - {""}
        for state, picture in zip(
            states_of(replayed.system, replayed.run), pictures_of(replayed), strict=True
        ):
            faults = state.locals[replayed.system.processes.index("faults")]
            drawn = {host.name: host for row in picture.rows for host in row}
            assert named <= {*drawn}, name
            assert faults.dead == {host.name for host in drawn.values() if host.is_down}, name
            assert all(drawn[client.partition("-")[2]].is_cut_off for client in faults.cut), name


def test_every_scenario_is_drawn_along_a_random_walk() -> None:
    clusters = [item for item in scenarios() if re.match("kubernetes(?!-on-raft)", item.name)]
    assert len(clusters) > 25
    for scenario in clusters:
        system, random = scenario.build(scenario.complete({}), None), Random(1)  # noqa: S311
        states = [system.initial()]
        while len(states) < 15 and (steps := [after for _, after, _ in system.actions(states[-1])]):
            states.append(random.choice(steps))
        *_, before, after = (scenario.description.picture(state.locals) for state in (states[0], *states))
        svg = picture_svg(after, before)
        assert all(f">{host.name}<" in svg for row in after.rows for host in row), scenario.name
        assert re.search(r"\d of \d (up|members)", svg), scenario.name


def test_a_script_has_a_panel_for_each_phase_and_marks_the_changes() -> None:
    cluster = Cluster("kubernetes-stacked")
    cluster.phase("w1 is cut off")
    cluster.isolate("w1")
    cluster.phase("cp3 dies")
    cluster.crash("cp3")
    cluster.phase("w1 is back")
    cluster.heal()
    panels = elements(cluster._repr_svg_(), "panel")
    assert ["(a) w1", "(b) cp3", "(c) w1"] == [" ".join(words(panel).split()[:2]) for panel in panels]
    assert [{"w1"}, {"cp3"}, {"w1"}] == [hosts_with(panel, "mark") for panel in panels]
    assert [{"w1"}, {"w1"}, set()] == [hosts_with(panel, "apart") for panel in panels]
    assert [1, 1, 0] == [len(elements(panel, "severed")) for panel in panels]
    assert [set(), {"cp3"}, {"cp3"}] == [hosts_with(panel, "dead") for panel in panels]
    assert "load balancer forwards to cp1, cp2, cp3" == words(hosts(panels[0])["load"])
    assert facts(panels[1])[1].startswith("etcd: 2 of 3 up, quorum 2")


def test_eight_panels_of_a_whole_cluster_fit_a_slide() -> None:
    """On a slide of 1920 by 1080 pixels, the smallest text keeps at least 12 of its 13 pixels."""
    (picture, *_) = pictures_of(replay(Cluster("kubernetes-external").trace))
    svg = strip_svg([(picture, "A sentence")] * 8, "A title")
    width, height = map(int, re.search('viewBox="0 0 (.*?) (.*?)"', svg).groups())
    assert min(1920 / width, 1080 / height) >= 12 / 13


def test_a_summary_in_chinese() -> None:
    panel = elements(panels_of("first-endpoint-only", "zh-TW"), "panel")[-1]
    assert "db1 停機 etcd" == words(hosts(panel)["db1"])
    assert "2/3 運作中" in facts(panel)[0]


def test_a_users_picture_stays_text_and_can_be_embedded() -> None:
    host = Host(AWKWARD, (Part(AWKWARD, (AWKWARD,)),), AWKWARD, below="cut")
    picture = Picture(((host,), (Host("b", above="connected"),)), (Fact(AWKWARD),))
    for svg in (picture_svg(picture, evolve(picture, facts=())), strip_svg([(picture, AWKWARD)], AWKWARD)):
        tags = elements(svg)
        assert {"svg", "title", "g", "rect", "line", "circle", "text"} >= {tag.tagName for tag in tags}
        assert not any(tag.hasAttribute(name) for tag in tags for name in ("class", "style", "id"))
        assert "</text><script>" in words(tags[0])


def test_a_page_has_one_picture_for_each_step() -> None:
    narrative = zoo_narrative("evict-by-force")
    pictures = list(step_pictures(narrative))
    assert [*range(15)] == sorted(step for picture in pictures for step in picture.steps)
    assert len(pictures) < 15
    assert [[14]] == [[*picture.steps] for picture in pictures if ">starting<" in picture.english]
    assert ['data-steps="14">'] == re.findall('data-steps="[^"]*">', trace_html(narrative))  # not hidden


def test_panels_draw_partitions_and_crashes() -> None:
    panels = elements(render_summary(partitioned(), ["svg"])[0], "panel")
    assert [0, 6, 0] == [len(elements(panel, "severed")) for panel in panels]
    assert [10, 4, 6] == [len(elements(panel, "linked")) for panel in panels]
    assert [0, 0, 1] == [len(elements(panel, "crashed")) for panel in panels]
    assert '<div class="pictures">' in render_in_format(partitioned(), "html")


def test_links_are_drawn_only_if_one_is_cut() -> None:
    assert [] == elements(panels_of("vote-twice"), "network")
    assert [] == list(step_pictures(zoo_narrative("vote-twice")))


def test_chosen_moments() -> None:
    for narrative, expected in (
        (narrate(partitioned()), "down, term 1"),
        (zoo_narrative("evict-by-force"), "w2"),
    ):
        svg = moments_svg(
            narrative, [(narrative.moments[0], "first"), (narrative.moments[-1], "last")], "Title"
        )
        assert re.match(rf"Title .*\(a\) first .*\(b\) last .*{expected}", words(elements(svg)[0]))


def test_an_embedded_figure_keeps_its_positions() -> None:
    block = overlay(rectangle(5, 5, "box"), line(1, 2, 3, 4, "wire").at(10, 20).grouped("inner")).at(100, 200)
    _, _, _, box, wire = elements(document(block, "", "en", has_classes=False))
    assert ["116", "216"] == [box.getAttribute(name) for name in ("x", "y")]
    assert ["127", "238", "129", "240"] == [wire.getAttribute(name) for name in ("x1", "y1", "x2", "y2")]


def test_an_isolated_control_plane_says_that_only_etcd_is_cut_off():
    cluster = Cluster("kubernetes-stacked")
    cluster.phase("cp2 is isolated")
    cluster.isolate("cp2")
    assert 1 == cluster._repr_svg_().count("its etcd only")
