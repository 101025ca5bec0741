"""Render an audit as a self-contained HTML page, with a map of the zones, nodes and pods."""

from collections import defaultdict
from importlib.resources import files

from jinja2 import PackageLoader
from markupsafe import Markup

from seatrial.audit import phrases
from seatrial.audit.answers import Case
from seatrial.audit.cluster import Node, Pod
from seatrial.audit.findings import Findings
from seatrial.audit.grouping import group_by_cause
from seatrial.audit.listing import some_of
from seatrial.core.encoding import Json
from seatrial.render.html.page import content_policy
from seatrial.render.templating import environment, read


def render_html(findings: Findings) -> str:
    """Return the page. It draws the cluster once, and its script marks the case that is open."""
    cluster = findings.cluster
    zones: dict[str, list[Node]] = defaultdict(list)
    pods: dict[str | None, list[Pod]] = defaultdict(list)
    for node in sorted(cluster.nodes, key=lambda node: (not node.zone, node.zone)):
        zones[node.zone].append(node)
    for pod in cluster.pods:
        pods[pod.node].append(pod)
    templates = files("seatrial.audit") / "templates"
    style = read("style.css") + (templates / "audit.css").read_text(encoding="utf-8")
    script = (templates / "audit.js").read_text(encoding="utf-8")
    return (
        environment()
        .overlay(loader=PackageLoader("seatrial.audit"))
        .get_template("audit.html.jinja")
        .render(
            findings=findings,
            phrases=phrases,
            groups=group_by_cause(findings.cases),
            some_of=some_of,
            zones=zones,
            pods=pods,
            voters={voter.host for voter in findings.control_plane.voters},
            marks=[_marks(case) for case in findings.cases],
            style=Markup(style),  # noqa: S704  # style and script are package files
            script=Markup(script),  # noqa: S704
            policy=content_policy(style, script),
        )
    )


def _marks(case: Case) -> Json:
    return {
        "name": case.name,
        "lost": case.failure.lost,
        "drained": case.failure.drained,
        "workloads": [[answer.name, answer.recovery] for answer in case.affected],
    }
