"""Figures are legible, their panels differ, and the cluster's picture shows the path of each request."""

import re
import runpy
from pathlib import Path
from random import Random

import pytest
from attrs import evolve
from console import run_in_process
from narratives import TRACES
from prerequisites import required_module
from test_svg import elements, words

from seatrial import Cluster, check
from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.core.picture import Fact, Host, Part, Picture, Route
from seatrial.registry.catalogue import scenarios
from seatrial.render.formats import render_summary
from seatrial.render.html.pictures import step_pictures
from seatrial.render.narration.narrator import narrate
from seatrial.render.narration.summary import summarize
from seatrial.render.pictures.detail import only_changes
from seatrial.render.svg.panels import summary_svg
from seatrial.teaching.course import load_courses
from seatrial.teaching.lesson import draw_walkthrough, walkthrough_svg

pytestmark = pytest.mark.slow

LINE_WIDTH = 345
"""The line width of LaTeX's ``article``, in points."""

PAGE_HEIGHT = 550


def figure(trace):
    return render_summary(replay(trace), ["svg"])[0]


def smallest_text(svg):
    """Return the size of the smallest text: in points on a page, and in pixels on a screen of 1280 by 720."""
    width, height = map(float, re.search(r'viewBox="0 0 (\S+) (\S+)"', svg).groups())
    size = min(map(float, re.findall(r'font-size="([\d.]+)"', svg)))
    return size * min(LINE_WIDTH / width, PAGE_HEIGHT / height), size * min(1280 / width, 720 / height)


def drawings(svg):
    """Return what each panel draws, without its heading and its remarks."""
    found = []
    for panel in elements(svg, "panel"):
        parts = elements(panel, "picture") or [*elements(panel, "state"), *elements(panel, "network")]
        assert parts
        found.append([part.toxml() for part in parts])
    return found


def repeated_panels(svg):
    drawn = drawings(svg)
    return [index for index, drawing in enumerate(drawn) if drawing in drawn[:index]]


def position(element):
    """Return the origin of an element in its file."""
    x, y = 0, 0
    while element.parentNode is not None:
        right, down = map(float, re.findall(r"[-\d.]+", element.getAttribute("transform") or "0 0"))
        x, y, element = x + right, y + down, element.parentNode
    return x, y


def name_at(panel, element, x, y):
    """Return the text in the smallest box that touches a point, such as "cp1 etcd"."""
    x, y = x + position(element)[0], y + position(element)[1]
    for box in (*elements(panel, "part"), *elements(panel, "host")):
        left, top = position(box)
        width, height = (float(box.getAttribute(name)) for name in ("width", "height"))
        if left - 1 <= x <= left + width + 1 and top - 1 <= y <= top + height + 1:
            hosts = [host for host in elements(panel, "machine") if box in elements(host, "part")]
            text = box.nextSibling.nextSibling
            return " ".join(words(item).split()[0] for item in (*hosts, text))
    raise AssertionError(f"no box at {x}, {y}")


def arrows(panel):
    """Read the two ends of each arrow from its coordinates."""
    found = set()
    tips = [item for item in elements(panel, "tip") if item.tagName == "path"]  # a circle numbers a hop
    for shaft, tip in zip(elements(panel, "request"), tips, strict=True):
        starts = (map(float, re.findall(r"-?\d+", item.getAttribute("d"))[:2]) for item in (shaft, tip))
        found.add(tuple(name_at(panel, shaft, *start) for start in starts))
    return found


def actors(panel):
    return [name_at(panel, mark, 2, 2) for mark in elements(panel, "actor")]


@pytest.mark.parametrize("name", ["figure-8", "figure-8-mistake", "leader-dies", "two-members"])
def test_a_figure_is_legible_on_paper_and_on_a_slide(name):
    points, pixels = smallest_text(figure(name))
    assert points >= 7
    assert pixels >= 11


@pytest.mark.parametrize("name", ["figure-7", "figure-8-e", "three-members"])
def test_a_pdf_is_laid_out_for_a_page_and_an_svg_for_a_screen(capsys, name, tmp_path):
    required_module("vl_convert", "pip install '.[figures]'")
    for suffix in ("pdf", "svg"):
        result = run_in_process(capsys, "show", name, "--summary", "-o", tmp_path / f"a.{suffix}")
        assert 0 == result.code, result.err
    box = re.search(rb"/MediaBox ?\[0 0 (\S+) ([\d.]+)", (tmp_path / "a.pdf").read_bytes())
    width, height = map(float, box.groups())
    assert 13 * min(LINE_WIDTH / width, PAGE_HEIGHT / height) >= 7
    assert smallest_text((tmp_path / "a.svg").read_text())[1] >= 11


@pytest.mark.deep
def test_all_built_in_figures():
    """Long logs and long stories of a cluster need more room than a page has. Their number must not grow."""
    # The lectures show these one screen at a time. Their summaries have too many panels for a page
    # or a screen.
    long_lectures = {"old-leader", "three-masters", "four-masters"}
    sizes = {"servers": [], "cluster": []}
    for path in sorted(TRACES.glob("*/*.json")):
        replayed = replay(str(path))
        summary, narrative = summarize(replayed), narrate(replayed)
        page, screen = (summary_svg(summary, narrative, for_paper=choice) for choice in (True, False))
        assert [] == repeated_panels(page) == repeated_panels(screen), path
        if path.stem in long_lectures:
            continue
        if path.stem == "lost-zone":  # its two panels are 2% too tall for 7 points
            assert (True, True) == (smallest_text(page)[0] >= 6.8, smallest_text(screen)[1] >= 11)
            continue
        kind = "cluster" if elements(page, "picture") else "servers"
        sizes[kind].append((smallest_text(page)[0], smallest_text(screen)[1]))
    for kind, most_on_paper, most_on_screen in (("servers", 8, 0), ("cluster", 34, 8)):
        assert sum(points < 7 for points, _ in sizes[kind]) <= most_on_paper
        assert sum(pixels < 11 for _, pixels in sizes[kind]) <= most_on_screen


def test_a_reduced_picture_keeps_changes_failures_and_requests():
    idle, asked, broken = Part("idle"), Part("asked", ids=("asked",)), Part("broken", is_down=True)
    quiet, fact = (Host("quiet", (idle,)),), Fact("all is well")
    before = Picture((quiet, (Host("h", (idle, asked, broken, Part("db", ("1",)))),)), (fact,))
    parts = (asked, broken, Part("db", ("2",)))
    after = Picture((quiet, (Host("h", (idle, *parts)),)), (fact,), routes=[Route(["asked"])])
    assert Picture(((Host("h", parts),),)) == only_changes(after, before)
    assert (fact,) == only_changes(after, evolve(before, facts=(fact, Fact("no longer true")))).facts


@pytest.mark.parametrize(("is_lost_quorum", "kept"), [(False, ["a"]), (True, ["a", "b"])])
def test_a_reduced_picture_keeps_the_surviving_members_only_without_a_quorum(is_lost_quorum, kept):
    member = Part("etcd", kind="store")
    failed = Host("a", (evolve(member, is_down=True),))
    before = Picture(((Host("a", (member,)), Host("b", (member,))),))
    fact = Fact("a member is down", is_alarming=True, is_lost_quorum=is_lost_quorum)
    after = Picture(((failed, Host("b", (member,))),), (fact,))
    (row,) = only_changes(after, before).rows
    assert kept == [host.name for host in row if host.parts]


def test_only_a_figure_that_would_be_too_small_omits_anything():
    assert "omit what" not in figure("three-members")
    svg = figure("kubectl-apply")
    assert "Later panels omit what has not changed" in svg
    first, second, *_ = elements(svg, "panel")
    assert (3, 1) == (words(first).count("apiserver"), words(second).count("apiserver"))


@pytest.mark.deep
def test_no_lesson_repeats_a_panel():
    for course in load_courses(TRACES):
        for walkthrough in (item for lesson in course.lesson for item in lesson.watch):
            drawn = draw_walkthrough(walkthrough, narrate(replay(str(TRACES / f"{walkthrough.trace}.json"))))
            looks = [
                panel.drawings or (panel.network, *(state.summary for state in panel.moment.states))
                for panel in drawn.panels
            ]
            assert len(looks) == len(set(looks)), walkthrough.trace


def test_figure_8_keeps_the_mark_of_its_first_entry():
    svg = figure("figure-8")
    assert words(elements(svg, "heading")[0]).startswith("n2 overwrites")
    for panel in elements(svg, "panel"):
        assert ["1:v1"] * 5 == [words(cell) for cell in elements(panel, "cell") if elements(cell, "final")]


@pytest.mark.stages("states")
def test_an_uncommitted_write_tells_panels_apart():
    report = check("kubernetes-topology", control_planes=4, dead="cp1,cp2", violates="the-pod-runs")
    svg = figure(report.trace)
    assert [] == repeated_panels(svg)
    assert [0, 0, 1, 2] == [words(panel).count("uncommitted write") for panel in elements(svg, "panel")]


def test_phases_that_look_the_same_share_a_panel():
    cluster = Cluster("raft")
    cluster.phase("elected")
    cluster.elect("n1")
    cluster.phase("idle")
    cluster.crash("n3")
    cluster.restart("n3")
    (panel,) = elements(figure(cluster.trace), "panel")
    assert words(panel).startswith("(a) elected; (b) idle")


def test_a_return_to_an_earlier_state_refers_to_its_panel():
    svg = figure(str(TRACES / "zoo" / "transfer-with-prevote.json"))
    assert [] == repeated_panels(svg)
    assert "as in (a)" in words(elements(svg, "panel")[-1])


def test_the_path_of_one_kubectl_apply():
    panels = elements(figure("kubectl-apply"), "panel")
    write = {("cp1 apiserver", "cp1 etcd"), ("cp1 etcd", "cp2 etcd"), ("cp1 etcd", "cp3 etcd")}
    assert {("kubectl", "load"), ("load", "cp1 apiserver"), *write} == arrows(panels[0])
    assert {("cp1 scheduler", "cp1 apiserver"), *write} == arrows(panels[1])
    assert {("w1 kubelet", "cp1 apiserver"), ("cp1 apiserver", "cp1 etcd")} == arrows(panels[2])
    # A write has numbered hops instead of a marked sender.
    assert [[], [], ["w1 kubelet"], [], [], ["w1 kube-proxy"]] == list(map(actors, panels))
    (lesson,) = (item for item in load_courses(TRACES)[1].lesson if item.name == "kubectl-apply")
    svg = walkthrough_svg(lesson.title, lesson.watch[0], narrate(replay("kubectl-apply")), "en")
    assert sum(len(arrows(panel)) for panel in panels) + 1 == svg.count("stroke-linejoin")  # and the legend


def test_a_stale_read_does_not_reach_etcd():
    panel = elements(figure(str(TRACES / "zoo" / "trust-cache-after-restart.json")), "panel")[-1]
    assert {("w1 kubelet", "cp2 apiserver")} == arrows(panel)


def test_requests_of_a_whole_cluster_avoid_a_dead_host():
    cluster = Cluster("kubernetes-stacked", workers=1, replicas=1)
    cluster.phase("healthy")
    cluster.settle()
    cluster.phase("cp1 dies")
    cluster.crash("cp1")
    cluster.settle()
    cluster.create_pod()
    cluster.settle()
    hops = arrows(elements(figure(cluster.trace), "panel")[-1])
    assert {"load"} == {target for source, target in hops if source in {"kubectl", "w1 kubelet"}}
    assert not any("cp1" in end for hop in hops for end in hop)


def test_a_trace_page_keeps_its_scale():
    pictures = step_pictures(narrate(replay("kubectl-apply")))
    assert 1 == len({re.search('viewBox=".*?"', picture.english)[0] for picture in pictures})


def test_the_membership_lesson_has_two_disjoint_majorities(tmp_path):
    script = runpy.run_path(str(Path(__file__).parents[2] / "examples" / "two_majorities.py"))
    cluster = script["story"]()
    stored = load(TRACES / "course" / "two-majorities.json")
    assert stored == cluster.save(tmp_path / "trace.json", title=script["TITLE"])
    assert ["n1", "n1", "n4", "n4", "n4"] == [server.vote for server in cluster.servers]


def test_every_route_of_a_random_walk_is_between_components_of_the_picture():
    drawn = 0
    for scenario in (item for item in scenarios() if re.match("kubernetes(?!-on-raft)", item.name)):
        system, random = scenario.build(scenario.complete({}), None), Random(2)  # noqa: S311
        state = system.initial()
        for _ in range(40):
            steps = [(action, system.step(state, action)) for action in system.candidates(state)]
            steps = [(action, result[0]) for action, result in steps if result]
            if not steps:
                break
            action, after = random.choice(steps)
            route = scenario.description.request_route(state.locals, after.locals, action)
            picture = scenario.description.picture(after.locals)
            hosts = [host for row in picture.rows for host in row]
            ids = {name for host in hosts for item in (host, *host.parts) for name in item.ids}
            if route is not None and len(route.stops) > 1:
                assert set(route.stops) <= {picture.client, *ids}, (scenario.name, str(action))
                drawn += 1
            state = after
    assert drawn > 100
