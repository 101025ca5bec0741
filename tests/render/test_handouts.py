"""Handouts and notebooks: one request in a panel, text that fits a column, and the names of the pictures."""

import re
from xml.etree.ElementTree import fromstring

import pytest
from narratives import TRACES

from seatrial import Cluster, replay
from seatrial.render.formats import render_in_format, render_summary
from seatrial.render.narration.narrator import narrate
from seatrial.render.pictures.style import REQUEST
from seatrial.render.svg.panels import with_requests
from seatrial.teaching.course import find_course, match_pictures

pytestmark = pytest.mark.slow

COLUMN = 1000

LESSONS = {lesson.name: lesson for lesson in find_course(TRACES, "kubernetes").lesson}


def smallest_text(svg):
    sizes = map(float, re.findall(r'font-size="([\d.]+)', svg))
    return min(sizes) * min(1, COLUMN / float(re.search(r' width="([\d.]+)', svg)[1]))


@pytest.mark.parametrize(
    ("scenario", "shape", "has_phases"),
    [
        ("kubernetes-stacked", {}, False),
        ("kubernetes-external", {"control_planes": 5, "members": 5, "zones": 3}, True),
    ],
)
def test_a_cluster_has_text_of_nine_pixels_in_a_notebook(scenario, shape, has_phases):
    """The default cluster, and the widest one with the most panels."""
    cluster = Cluster(scenario, **shape)
    assert smallest_text(cluster._repr_svg_()) >= 9
    for host in ("cp1", "cp2", "w1"):
        if has_phases:
            cluster.phase(f"{host} dies")
        cluster.crash(host)
    cluster.settle()
    assert smallest_text(cluster._repr_svg_()) >= 9


def test_a_notebook_still_draws_every_step_if_that_fits():
    replayed = replay("ST-2PAWDJDPDQ")
    assert render_in_format(replayed, "svg") == replayed._repr_svg_()


def test_the_summary_of_a_story_numbers_the_hops_of_one_request():
    (svg,) = render_summary(replay("stacked-etcd"), ["svg"])
    panels = fromstring(svg).findall(".//*[@class='panel']")  # noqa: S314  # our own output
    arrows = [len(panel.findall(".//*[@class='request']")) for panel in panels]
    badges = [len(panel.findall(f".//{{*}}circle[@fill='{REQUEST}']")) for panel in panels]
    assert [0, 4, 0] == arrows == badges  # to the load balancer, an API server, etcd and its follower


def test_each_panel_of_a_lesson_has_the_request_of_its_caption():
    walkthrough = LESSONS["kubectl-apply"].watch[0]
    narrative = narrate(replay("kubectl-apply"))
    moments = with_requests(narrative, [moment for _, moment in match_pictures(walkthrough, narrative)])
    first_hops = [[hop.stops[0] for hop in at.picture.routes if hop.number == 1] for at in moments]
    assert first_hops == [["kubectl"], ["scheduler-cp1"], [], ["kubelet-w1"], ["endpoints-cp1"], []]


@pytest.mark.parametrize("language", ["en", "zh-TW"])
def test_the_controller_manager_holds_its_lease(language):
    replayed = replay("components")
    (summary,) = render_summary(replayed, ["markdown"], language)
    assert "controller-manager-cp1" in summary
    assert "replicaset" not in summary
    steps = render_in_format(replayed, "markdown", language)
    holders = re.findall(
        r"lease controller-manager of (\S+)|([a-z\d-]+) 持有的租約 controller-manager", steps
    )
    assert {"controller-manager-cp1"} == {english or chinese for english, chinese in holders}


@pytest.mark.parametrize("language", ["en", "zh-TW"])
def test_kube_proxy_has_its_whole_name(language):
    replayed = replay(TRACES / "zoo" / "keep-old-backends.json")
    texts = [
        *render_summary(replayed, ["markdown"], language),
        render_in_format(replayed, "markdown", language),
    ]
    for text in texts:
        assert {"kube-proxy-w3"} == set(re.findall(r"[a-z-]*proxy-w3", text))
