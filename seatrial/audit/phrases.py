"""The wording that the text and HTML reports share."""

from collections import Counter
from collections.abc import Iterator, Sequence

from seatrial.audit.answers import Answer, Case, Drain, Impact, Method, Recovery
from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import PER_NODE_KINDS
from seatrial.audit.control_plane import ControlPlane
from seatrial.audit.findings import Findings
from seatrial.audit.listing import counted, some_of
from seatrial.audit.model.problem import Phase
from seatrial.checker.search.verdict import Verdict
from seatrial.support.text import Identifier, joined, say

_RECOVERIES = {
    Recovery.NEVER: "never",
    Recovery.NOT_ALWAYS: "not in all orders",
    Recovery.SOMETIMES: "in some orders",
    Recovery.UNKNOWN: "unknown",
    Recovery.ALWAYS: "always",
    Recovery.UNAFFECTED: "unaffected",
}
_COUNTS = {
    Impact.DOWN: "{} down",
    Impact.DEGRADED: "{} degraded",
    Impact.UNKNOWN: "{} unknown",
    Impact.NONE: "{} survived",
}
DRAINS = {
    Drain.BLOCKS: "the drain blocks",
    Drain.MAY_BLOCK: "the drain blocks in some orders",
    Drain.UNKNOWN: "the drain may or may not complete",
    Drain.COMPLETES: "the drain completes",
}


def headline(findings: Findings) -> str:
    """Return the title of the page. It ends in "with assumptions" if a list of assumptions follows it."""
    line = say("{}: {}", Identifier(findings.verdict.name), _result(findings))
    if findings.passes_only_in_part:
        line = say("{} (but the dump looks partial)", line)
    if findings.spares_only_node and findings.verdict is Verdict.HOLDS:
        line = say("{} (but losing the only node stops everything)", line)
    return say("{}, with assumptions", line) if stated_assumptions(findings) else line


def stated_assumptions(findings: Findings) -> Sequence[str]:
    return () if findings.verdict is Verdict.VIOLATED else findings.assumptions()


def _result(findings: Findings) -> str:
    worst, *others = findings.cases
    if others:
        counts = Counter(case.impact for case in findings.cases)
        parts = (say(text, f"{counts[impact]:,}") for impact, text in _COUNTS.items() if counts[impact])
        tally = say("{} failures tried: {}", f"{len(findings.cases):,}", joined(", ", parts))
        return say("{}; only down fails", tally) if findings.fail_on is Impact.DOWN else tally
    template = {
        Impact.DOWN: "the cluster does not survive: {}",
        Impact.DEGRADED: "the cluster is degraded, and may not survive: {}"
        if findings.verdict is Verdict.UNDETERMINED
        else "the cluster is degraded: {}",
        Impact.UNKNOWN: "the cluster stays up, but may be degraded: {}"
        if findings.verdict is Verdict.HOLDS
        else "the cluster may not survive: {}",
        Impact.NONE: "the cluster survives: {}",
    }[worst.impact]
    return say(template, worst.name)


def size(findings: Findings) -> str:
    cluster = findings.cluster
    counts = {
        "{} node": len(cluster.nodes),
        "{} zone": len(cluster.zones),
        "{} workload": len(cluster.workloads),
        "{} pod": sum(pod.phase is not Phase.MISSING for pod in cluster.pods),
    }
    return joined(", ", (counted(count, noun) for noun, count in counts.items()))


def control_plane(findings: Findings) -> str:
    """Describe the control plane, and the smallest losses that stop writes."""
    plane = findings.control_plane
    if not plane.servers and not plane.voters:
        if plane.service:
            managed = "managed by {}, and not visible. The answers assume that it keeps working."
            return say(managed, Identifier(plane.service))
        return say(
            "not found. The answers assume that it runs outside these nodes, and keeps working. "
            "If it runs on them, pass --etcd-members."
        )
    sentences = [say("etcd is not visible. If the cluster uses it, pass --etcd-members.")]
    if plane.store == "dqlite":
        sentences = [say("dqlite, whose voters are not visible.")]
    if plane.voters:
        sentences = [say("{} {}, {}, quorum {}.", plane.topology, plane.store, _members(plane), plane.quorum)]
    nodes = plane.fatal_nodes()
    zones = plane.fatal_zones(findings.cluster.zones)
    fatal = {"{} node" if plane.topology == "stacked" else "{} host": nodes, "{} zone": zones}
    if nodes == ():
        sentences.append(say("Writes have already stopped."))
    elif losses := [
        say("{} (such as {})", counted(len(names), noun), some_of(names))
        for noun, names in fatal.items()
        if names
    ]:
        sentences.append(say("Writes stop after losing {}.", joined(" or ", losses)))
    if plane.topology in {"external", "mixed"}:
        sentences.append(say("Members that match no node are assumed to run elsewhere, in unknown zones."))
    if not plane.servers:
        sentences.append(say("No apiserver is visible."))
    return joined(" ", sentences)


def _members(plane: ControlPlane) -> str:
    voters = counted(len(plane.voters), "{} voter")
    if down := [voter.name for voter in plane.voters if not voter.is_up]:
        voters = say("{} ({} down or unstarted)", voters, some_of(down))
    return joined(", ", (voters, counted(len(plane.learners), "{} learner"))) if plane.learners else voters


def writes(case: Case) -> str:
    if case.writes is None:
        return "writes may stop" if case.control_plane else "writes are not visible"
    return "writes continue" if case.writes else "writes stop"


def settled(answer: Answer) -> str:
    """Return the ready pods once the cluster has settled, such as ``2-3 of 3``."""
    return say("{ready} of {wanted}", ready=_ready(answer), wanted=answer.wanted)


def _ready(answer: Answer) -> str:
    high = f"-{answer.ready_max}" if answer.ready_max > answer.ready_min else ""
    return f"{answer.ready_min}{high}"


def lost_heading(case: Case) -> str:
    if not case.failure.lost:
        return say("to evict")
    return say("lost or to evict") if case.failure.drained else say("lost at once")


def lost(answer: Answer) -> str:
    return say("{} (all)", answer.lost) if 0 < answer.lost == answer.ready_before else str(answer.lost)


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
    text = _RECOVERIES[answer.recovery]
    for remark in filter(remarks.get, remarks):
        text = say("{} ({})", text, remark)
    return text


def marked(answer: Answer) -> str:
    """Return a workload's name with its ready pods, such as ``default/db (2 of 3 pods ready)``.

    The word "sampled" is added if a known recovery rests on sampled orders.
    """
    is_sampled = answer.method is Method.SAMPLED and answer.recovery is not Recovery.UNKNOWN
    name = Identifier(answer.name)
    return say("{} ({} pods ready, sampled)" if is_sampled else "{} ({} pods ready)", name, settled(answer))


def harms(case: Case) -> Iterator[str]:
    """Yield a short phrase for each thing that goes wrong in a case, or may go wrong.

    The control plane comes first, then the drain, and then the workloads.
    """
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
