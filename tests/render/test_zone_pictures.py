"""Pictures group the hosts of a whole cluster by zone, and show its API endpoint."""

from itertools import pairwise
from xml.etree.ElementTree import fromstring

import pytest
from picture_files import picture_svg
from searches import scope_lines

from seatrial.checker.case import make_case
from seatrial.core.console import Call
from seatrial.render.pictures.zones import ZoneGrid
from seatrial.scenarios.kubernetes.display.scope import modelled
from seatrial.scenarios.kubernetes.whole.display.console import WholeClusterConsole
from seatrial.scenarios.kubernetes.whole.layout import layout_of
from seatrial.scenarios.kubernetes.whole_cluster import FULL_CLUSTERS
from seatrial.teaching.story import Story

pytestmark = pytest.mark.slow

STACKED = FULL_CLUSTERS[0]


def console_after(given, *calls):
    story = Story.begin(make_case("kubernetes-stacked", given)).after(calls)
    return WholeClusterConsole(story.view, story.run.locals)


def test_each_host_lies_in_the_column_of_its_zone():
    given = {"control-plane-zones": "x,<b>,x,1,台北", "worker-zones": "1,x,1"}
    picture = console_after(given, Call("crash_zone", ("<b>",))).picture()
    assert ["<b>"] == [zone.name for zone in picture.zones if zone.is_down]
    grid = ZoneGrid(picture, 100, 8)
    columns = {column.zone.name: column for column in grid.columns()}
    assert ["x", "<b>", "1", "台北"] == list(columns)
    for row in (picture.rows[0], picture.rows[2]):
        placed = list(grid.centres(row))
        assert set(row) == {host for _, host in placed}
        assert all(50 < x - columns[host.zone].left < columns[host.zone].width - 50 for x, host in placed)
        assert all(right - left > 100 for (left, _), (right, _) in pairwise(placed))
    assert "zone <b>" in fromstring(picture_svg(picture)).itertext()  # noqa: S314  # our own


def test_every_control_with_a_target_has_a_shape():
    console = console_after({"zones": 2, "api-endpoint": "balancer"})
    shapes = {item.get("data-target") for item in fromstring(picture_svg(console.picture())).iter()}  # noqa: S314  # our own
    targets = {control.target for control in console.controls() if control.target}
    assert {"balancer", "zone a", "cp1"} <= targets <= shapes


def test_a_dead_balancer_is_a_host_in_the_zone_of_cp1():
    given = {"control-plane-zones": "b,a,a", "worker-zones": "a", "api-endpoint": "balancer"}
    picture = console_after(given, Call("crash", ("balancer",))).picture()
    _, (balancer,), control_planes = picture.rows
    assert ("b", True) == (balancer.zone, balancer.is_down)
    assert {"unused"} == {host.above for host in control_planes}
    assert "the load balancer is down" in [fact.text for fact in picture.facts]


@pytest.mark.parametrize(
    ("endpoint", "name", "note"),
    [
        ("reliable", "load balancer", "forwards to cp1, cp2, cp3"),
        ("vip", "virtual IP", "held by cp1"),
        ("fixed", "no load balancer", "clients use only cp1"),
    ],
)
def test_other_endpoints_are_in_no_zone(endpoint, name, note):
    (drawn,), _ = console_after({"zones": 3, "workers": 0, "api-endpoint": endpoint}).picture().rows
    assert (name, note, "", "") == (drawn.name, drawn.note, drawn.zone, drawn.target)


def test_a_compact_cluster_is_described_without_workers():
    line = scope_lines(STACKED, {"workers": 0})[0]
    assert line.startswith("3 control-plane nodes with stacked etcd and a load balancer;")
    assert "the control-plane nodes run the pods" in line


@pytest.mark.parametrize(
    ("endpoint", "phrase"),
    [("balancer", "on one host"), ("vip", "virtual IP"), ("fixed", "only the API server")],
)
def test_the_endpoint_is_described(endpoint, phrase):
    layout = layout_of(STACKED.with_defaults(STACKED.complete({"api-endpoint": endpoint})))
    assert phrase in modelled(layout.spec, endpoint=layout.endpoint)[0].text
