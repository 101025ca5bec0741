"""The start and the end of a text report: the answer, what was not checked, and what to do next."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from pathlib import Path
from shlex import quote

from seatrial.audit.answers import BLOCKING_DRAINS, Case, Impact, Method
from seatrial.audit.cause import ABSENT_KINDS, PARTIAL_DUMP, Doubt
from seatrial.audit.findings import Findings
from seatrial.audit.listing import some_of
from seatrial.audit.phrases import stated_assumptions
from seatrial.checker.search.verdict import Verdict
from seatrial.support.text import Identifier, say

_COLUMNS = {
    Impact.DOWN: "outage",
    Impact.DEGRADED: "fewer pods",
    Impact.UNKNOWN: "unknown",
    Impact.NONE: "full recovery",
}

_STUCK = say("A drain can get stuck and never finish.")


def answer(findings: Findings) -> Iterator[str]:
    """Yield the sentences that say whether the cluster survives, and why that passes or fails."""
    cases = findings.cases
    impact = min((case.impact for case in cases), key=list(Impact).index)
    failures = say("the failure tried ({})", cases[0].name)
    if len(cases) > 1:
        count = sum(case.impact is impact for case in cases)
        failures = say("{} of the {} failures tried", f"{count:,}", f"{len(cases):,}")
    if findings.spares_only_node:
        yield say("Losing the only node stops everything, and this result leaves that out.")
    if impact is Impact.NONE:
        yield say("The cluster survives {}.", failures)
    elif impact is Impact.DOWN:
        outages = [*_outages(findings)]
        if outages == [_STUCK]:
            yield say("A drain can get stuck in {}.", failures)
        else:
            yield say("The cluster does not survive {}.", failures)
            yield from outages
    elif impact is Impact.UNKNOWN:
        yield say("The audit cannot tell whether the cluster fully recovers from {}.", failures)
    elif findings.cluster.gaps or any(map(_may_go_down, cases)):
        yield say("Workloads can be left with fewer pods after {}.", failures)
        yield say("An outage could not be ruled out.")
    elif _ignored(findings):
        yield say("Workloads can be left with fewer pods after {}.", failures)
    else:
        yield say("Nothing stays down, but {} can leave workloads with fewer pods.", failures)
    yield from _qualifications(findings, impact)


def _qualifications(findings: Findings, impact: Impact) -> Iterator[str]:
    if ignored := _ignored(findings):
        yield say("These results leave out {} (--ignore), which may go down.", ignored)
    if findings.passes_only_in_part:
        yield say("This is not a pass, because the dump looks partial.")
    elif findings.verdict is Verdict.UNDETERMINED:
        yield say("This is not a pass.")
    elif findings.verdict is Verdict.HOLDS and impact is not Impact.NONE:
        yield say("The audit passes, because with --fail-on down only an outage fails it.")
    elif impact is Impact.DEGRADED:
        yield say("Having fewer pods fails the audit. With --fail-on down, only an outage fails it.")


def assumptions(findings: Findings) -> list[str]:
    """Return the assumptions for the text report.

    One is reworded for clarity here, because the JSON report must keep its released wording.
    """
    plainer = {ABSENT_KINDS: say("no new pod is blocked by the kinds of object that are not in the dump")}
    return [plainer.get(text, text) for text in stated_assumptions(findings)]


def _ignored(findings: Findings) -> str:
    return some_of([answer.name for answer in findings.cases[0].workloads.values() if answer.is_ignored])


def _may_go_down(case: Case) -> bool:
    harmed = (workload for workload in case.affected if workload.impact is not Impact.NONE)
    return bool(case.causes) or any(workload.ready_min == 0 for workload in harmed)


def _outages(findings: Findings) -> Iterator[str]:
    cases = findings.cases
    if any(case.control_plane and not isinstance(case.control_plane, Doubt) for case in cases):
        yield say("The control plane can stop working.")
    if any(case.drain in BLOCKING_DRAINS for case in cases):
        yield _STUCK
    down = {workload.name for case in cases for workload in case.affected if workload.impact is Impact.DOWN}
    if down:
        yield say("{} can be left without any ready pod.", some_of(sorted(down)))


def tally(findings: Findings) -> list[list[str]]:
    """Return a table, headings first, that counts the results of each kind of failure."""
    nodes = {node.name for node in findings.cluster.nodes}
    counts: dict[str, Counter[Impact]] = defaultdict(Counter)
    for case in findings.cases:
        if case.failure.drained:
            kind = say("drain one node")
        elif case.failure.has_zone:
            kind = say("lose one zone")
        else:
            kind = say("lose one node" if nodes.issuperset(case.failure.lost) else "lose one other host")
        counts[kind][case.impact] += 1
    impacts = [impact for impact in Impact if any(row[impact] for row in counts.values())]
    return [
        [say("kind of failure"), say("tried"), *(_COLUMNS[impact] for impact in impacts)],
        *([kind, f"{row.total():,}", *(f"{row[key]:,}" for key in impacts)] for kind, row in counts.items()),
    ]


def not_checked(findings: Findings) -> Iterator[str]:
    if not findings.is_default:
        yield say("the loss or drain of any other set of nodes")
    elif len(findings.cases) > 1:
        yield say("two failures at once, such as the loss of two separate nodes (try --lose NODE,NODE)")
        yield say("an upgrade that drains every node in turn (try --rolling)")
    if ignored := _ignored(findings):
        yield say("whether {} can recover (--ignore)", ignored)
    yield say("other kinds of failure, such as a network partition or a bug in an application")
    if any(workload.method is Method.SAMPLED for case in findings.cases for workload in case.affected):
        yield say("some of the orders in which pods can move, because there are too many (--max-states)")


def next_steps(findings: Findings, *, is_complete: bool) -> Iterator[str]:
    worst = findings.cases[0]
    if findings.passes_only_in_part:
        yield say(
            "audit a whole dump, or pass --accept {} if this one is as intended", Identifier(PARTIAL_DUMP)
        )
    elif findings.verdict is not Verdict.HOLDS:
        yield say("deal with the causes above, then audit a new dump (--help shows how to make one)")
    if not findings.is_default:
        yield say("to try each single failure, leave out --lose, --drain and --rolling")
    elif len(findings.cases) > 1 and not is_complete and not worst.failure.batch:
        verb, _, target = worst.name.partition(" ")
        option = Identifier(f"--{verb} {quote(target)}")
        if {node.name for node in findings.cluster.nodes}.issuperset(worst.failure.lost):
            yield say("add {} to see one failure in detail, or --all to see them all", option)
        else:
            yield say("add --all to see each failure in detail")
    elif findings.verdict is Verdict.HOLDS:
        yield say("audit a new dump whenever the cluster changes")


def describe_saved(findings: Findings, path: Path, form: str) -> str:
    """Return a sentence that says where the report was saved and, if it has a trace, how to replay it."""
    if form == "json" and findings.main_order():
        template = "The report is in {}; to replay a bad order: seatrial replay {}"
        return say(template, Identifier(str(path)), Identifier(quote(path.as_posix())))
    return say("The report is in {}", Identifier(str(path)))
