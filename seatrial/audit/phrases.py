"""The wording that the text and HTML reports share."""

from collections import Counter
from collections.abc import Iterator, Sequence

from seatrial.audit.answers import Answer, Case, Drain, Impact, Method, Recovery
from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import PER_NODE_KINDS
from seatrial.audit.findings import Findings
from seatrial.audit.listing import some_of
from seatrial.audit.model.problem import Phase
from seatrial.checker.search.verdict import Verdict
from seatrial.support.text import plural

_RECOVERIES = {
    Recovery.NEVER: "never",
    Recovery.NOT_ALWAYS: "not in all orders",
    Recovery.SOMETIMES: "in some orders",
    Recovery.UNKNOWN: "unknown",
    Recovery.ALWAYS: "always",
    Recovery.UNAFFECTED: "unaffected",
}
DRAINS = {
    Drain.BLOCKS: "the drain blocks",
    Drain.MAY_BLOCK: "the drain blocks in some orders",
    Drain.UNKNOWN: "the drain may or may not complete",
    Drain.COMPLETES: "the drain completes",
}


def headline(findings: Findings) -> str:
    """Return the verdict, and whether a list of assumptions follows."""
    return short_headline(findings) + (", with assumptions" if stated_assumptions(findings) else "")


def stated_assumptions(findings: Findings) -> Sequence[str]:
    return () if findings.verdict is Verdict.VIOLATED else findings.assumptions()


def short_headline(findings: Findings) -> str:
    verdict = findings.verdict
    cases = findings.cases
    if len(cases) == 1:
        outcome = {
            Impact.DOWN: "does not survive",
            Impact.DEGRADED: "is degraded",
            Impact.UNKNOWN: "stays up, but may be degraded"
            if verdict is Verdict.HOLDS
            else "may not survive",
            Impact.NONE: "survives",
        }[cases[0].impact]
        if cases[0].impact is Impact.DEGRADED and verdict is Verdict.UNDETERMINED:
            outcome += ", and may not survive"
        return f"{verdict.name}: the cluster {outcome}: {cases[0].name}"
    threshold = "; only down fails" if findings.fail_on is Impact.DOWN else ""
    counts = Counter(case.impact for case in cases)
    parts = (
        f"{counts[impact]:,} {'survived' if impact is Impact.NONE else impact}"
        for impact in Impact
        if counts[impact]
    )
    return f"{verdict.name}: {plural(len(cases), 'failure')} tried: {', '.join(parts)}{threshold}"


def size(findings: Findings) -> str:
    cluster = findings.cluster
    counts = {"node": len(cluster.nodes), "zone": len(cluster.zones), "workload": len(cluster.workloads)}
    counts["pod"] = sum(pod.phase is not Phase.MISSING for pod in cluster.pods)
    return ", ".join(plural(count, noun) for noun, count in counts.items())


def control_plane(findings: Findings) -> str:
    """Describe the control plane, and the smallest losses that stop writes."""
    plane = findings.control_plane
    if not plane.servers and not plane.voters:
        if plane.service:
            return f"managed by {plane.service}, and not visible. The answers assume that it keeps working."
        return (
            "not found. The answers assume that it runs outside these nodes, and keeps working. "
            "If it runs on them, pass --etcd-members."
        )
    sentences = ["etcd is not visible; if the cluster uses it, pass --etcd-members"]
    if plane.store == "dqlite":
        sentences = ["dqlite, whose voters are not visible"]
    if plane.voters:
        down = [voter.name for voter in plane.voters if not voter.is_up]
        details = [
            plural(len(plane.voters), "voter") + (f" ({some_of(down)} down or unstarted)" if down else "")
        ]
        details += [plural(len(plane.learners), "learner")] if plane.learners else []
        sentences = [f"{plane.topology} {plane.store}, {', '.join(details)}, quorum {plane.quorum}"]
    nodes, zones = plane.fatal_nodes(), plane.fatal_zones(findings.cluster.zones)
    if nodes == ():
        sentences.append("Writes have already stopped")
    elif losses := [
        f"{plural(len(names), noun)} ({some_of(names)})"
        for names, noun in ((nodes, "node" if plane.topology == "stacked" else "host"), (zones, "zone"))
        if names
    ]:
        sentences.append(f"Writes stop after losing {' or '.join(losses)}")
    if plane.topology in {"external", "mixed"}:
        sentences.append("Members that match no node are assumed to run elsewhere, in unknown zones")
    if not plane.servers:
        sentences.append("No apiserver is visible")
    return ". ".join(sentences) + "."


def writes(case: Case) -> str:
    if case.writes is None:
        return "writes may stop" if case.control_plane else "writes are not visible"
    return "writes continue" if case.writes else "writes stop"


def settled(answer: Answer) -> str:
    """Return the ready pods once the cluster has settled, such as ``2-3/3``."""
    high = f"-{answer.ready_max}" if answer.ready_max > answer.ready_min else ""
    return f"{answer.ready_min}{high}/{answer.wanted}"


def lost_heading(case: Case) -> str:
    if not case.failure.lost:
        return "to evict"
    return "lost or to evict" if case.failure.drained else "lost at once"


def lost(answer: Answer) -> str:
    return f"{answer.lost} (all)" if 0 < answer.lost == answer.ready_before else str(answer.lost)


def recovery(answer: Answer) -> str:
    if answer.kind in PER_NODE_KINDS and answer.lost and answer.recovery is Recovery.UNAFFECTED:
        return "with its nodes"
    is_wide = answer.method is Method.BOUNDED and answer.is_violation
    remarks = {
        "sampled": answer.method is Method.SAMPLED,
        "wide bounds": is_wide,
        "down": answer.impact is Impact.DOWN,
        "ignored": answer.is_ignored,
    }
    return _RECOVERIES[answer.recovery] + "".join(
        f" ({text})" for text, applies in remarks.items() if applies
    )


def marked(answer: Answer) -> str:
    """Return a workload and its ready pods, with * if they are sampled."""
    is_sampled = answer.method is Method.SAMPLED and answer.recovery is not Recovery.UNKNOWN
    return f"{answer.name} {settled(answer)}{'*' if is_sampled else ''}"


def harms(case: Case) -> Iterator[str]:
    """Yield a few words for each thing that goes wrong, or may, worst first."""
    if case.control_plane:
        is_doubt = isinstance(case.control_plane, Doubt)
        yield writes(case) if is_doubt or case.writes is False else case.control_plane.reason
    if case.drain and case.drain is not Drain.COMPLETES:
        yield "drain " + case.drain.replace("-", " ")
    for answer in case.affected:
        if answer.is_violation or answer.is_unknown:
            yield marked(answer) + ("?" if answer.is_unknown else "")


def outcome(case: Case) -> str:
    if case.impact is Impact.NONE:
        return "survives"
    return ": ".join(filter(None, (case.impact, some_of(list(harms(case))))))
