"""Reports of searches as text: the verdict, what was covered, and what is known of a mutant's rule."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING

from seatrial.checker.render.text.lines import bounds_of, counted, pairs, paragraph
from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Verdict, witnesses_missed
from seatrial.checker.trace.answer import Tally
from seatrial.core.scenario import Hunt
from seatrial.core.text import listed

if TYPE_CHECKING:
    from seatrial.checker.trace.narrative import Narrative

NETWORK = frozenset({"in-flight", "copies"})
"""The bounds that a network has by itself."""

NO_PROPERTY = "No property is stated: what holds is only that no exception is raised."

ONE_LINE = 75
"""So long the names of the rules that were never called may be, where nobody has asked for them."""


def render_report(report: Report, narrative: "Narrative | None" = None) -> str:
    """Return what a check found out: the verdict first, then what was covered, then the trace.

    With the `narrative` of the trace, more is told of it.
    """
    return "\n".join(_report_lines(report, narrative))


def _report_lines(report: Report, narrative: "Narrative | None") -> Iterator[str]:
    case, result = report.case, report.result
    with_mutant = f" with the mutant {case.mutant}" if case.mutant else ""
    yield from paragraph(f"{case.name}{with_mutant}: {_verdict(report)}", "", "  ")
    answers = [f"{question} {answer}" for question, answer in report.answers().items()]
    remarks = case.scenario.remarks(case.parameters)
    for line in (*filter(None, ["  ".join(answers)]), *remarks, *_covered(report)):
        yield from paragraph(line, "  ")
    for standing, names in _standings(report):
        if names:
            yield from paragraph(f"{standing}: {', '.join(names)}", "  ")
    for words, assuming in groupby(report.fairness().items(), key=lambda item: item[1]):
        missing = report.kinds_missing(words)
        none = f"; no such action here: {', '.join(missing)}" if missing else ""
        yield from paragraph(
            f"fairness assumed for {', '.join(name for name, _ in assuming)}: {words}{none}", "  "
        )
    yield from rule_lines(report)
    for line in _deepened(report):
        yield from paragraph(line, "  ")
    if report.trace is not None:
        if result.verdict is Verdict.VIOLATED and len(result.violated) > 1:
            yield from paragraph(f"shown below: {report.trace.property} (--property selects another)", "  ")
        yield ""
        is_mistaken = not report.violated_without_mutant
        from seatrial.checker.render.text.trace import trace_lines  # noqa: PLC0415  # only where there is a trace

        yield from trace_lines(report.trace, case.scenario, narrative, is_mistaken=is_mistaken)


def _covered(report: Report) -> Iterator[str]:
    """Say what was searched, how, and how far that can be trusted."""
    result = report.result
    yield f"parameters: {bounds_of(report.case.scenario, report.case.parameters) or 'none'}"
    rate = f", {result.states / result.seconds:,.0f} states/s" if result.seconds > 0.01 else ""
    workers = f", {result.workers} workers" if result.workers > 1 else ""
    yield (
        f"{counted(result.states, 'distinct state')}, {counted(result.transitions, 'transition')}, "
        f"depth {result.depth}, {result.seconds:.2f} s{rate} ({result.engine} engine{workers})"
    )
    if result.stands_for is not None:
        times = result.stands_for / result.states
        yield f"symmetry: stands for {result.stands_for:,} states, {times:.2f} times as many"
    if result.collision_probability:
        yield f"probability of a missed state (fingerprint collision): {result.collision_probability:.1g}"
    if result.bounds_reached:
        yield f"bounds reached: {', '.join(result.bounds_reached)}"
    varied = report.most_varied()
    if varied is not None and ":" in report.case.name:  # those of the catalogue have their bounds
        yield f"most values so far: {varied[0]}, with {varied[1]:,}; a limit on it makes the search smaller"
    if result.verdict is Verdict.VACUOUS:
        larger = "" if report.case.mutant else f"{wider(report)}; "  # of a mutant, its rule's lines say so
        yield f"{larger}what is expected not to occur can be named: --never {report.idle[0]}"
    if result.taken:
        yield f"actions taken: {', '.join(f'{kind} {count:,}' for kind, count in result.taken.items())}"
    yield from _rules(report)


def _rules(report: Report) -> Iterator[str]:
    """Say which rules of the protocol were called; after a violation only if that was asked for."""
    missed = report.case.scenario.never_received(report.case.system) if report.trace is None else ()
    if missed:
        yield f"messages never received: {', '.join(missed)}"
    rules = report.case.coverage
    if rules is None or not (rules.counts or report.trace is None):
        return
    called = [f"{name} {count:,}" for name, count in rules.called().items() if count]
    if rules.counts:
        yield f"rules called, each with how many different sets of arguments: {', '.join(called) or 'none'}"
    never = rules.never_called()
    names = ", ".join(never)
    if never and not rules.counts and len(names) > ONE_LINE:
        names = f"{len(never)} of {len(rules.called())} (--coverage names them)"
    if never:
        yield f"rules never called: {names}"


def _deepened(report: Report) -> Iterator[str]:
    """Say how far wider bounds were searched; nothing if they were not."""
    deepened, here = report.deepened, report.case.scenario.shown(report.case.parameters)
    if deepened is None:
        return

    def apart(values: Mapping[str, int | str | None]) -> str:
        return pairs({name: value for name, value in values.items() if value != here[name]}) or "as above"

    clean = "; or ".join(map(apart, deepened.clean)) or "nothing"
    following = "" if deepened.next is None else f"; next: {apart(deepened.next)}"
    yield f"clean up to: {clean}{following} (the rest as above)"
    runs = f", and {deepened.random_runs:,} random runs looked further ahead" if deepened.random_runs else ""
    yield f"the bounds were widened step by step{runs} (--no-deepen ends after the first search)"
    if report.trace is not None and report.result.stopped_by is not None:
        yield f"found by a random run; {report.result.stopped_by} ended the search for a shorter one"


def _verdict(report: Report) -> str:  # noqa: PLR0911  # one a verdict
    result, witness = report.result, report.case.witness
    every = "Every reachable state within the bounds was visited."
    if witness is not None and result.verdict in {Verdict.VIOLATED, Verdict.HOLDS}:
        is_reached = result.verdict is Verdict.VIOLATED
        return f"REACHED: {witness.name}." if is_reached else f"NOT REACHED: {witness.name}. {every}"
    match result.verdict:
        case Verdict.HOLDS:
            survived = "The mutant survived: it violates no checked property within these bounds."
            return f"HOLDS. {survived if report.case.mutant else every}{_nothing_stated(report)}"
        case Verdict.VACUOUS:
            nothing = "The mutant survived" if report.case.mutant else f"{every} Nothing is violated"
            return f"VACUOUS. {nothing}, but this never occurred: {listed(report.idle)}."
        case Verdict.INCOMPLETE if result.violated:
            return (
                f"INCOMPLETE ({result.stopped_by}). The search found a run for {listed(result.violated)} but "
                "stopped before it had the trace; raise the limit to see it."
            )
        case Verdict.INCOMPLETE:
            none = "No violation" if witness is None else f"{witness.name} was not reached"
            so_far = "" if result.liveness else f" {none} in the states visited so far."
            return f"INCOMPLETE ({result.stopped_by}).{so_far}"
        case Verdict.UNDETERMINED:
            return f"UNDETERMINED at the bound: {listed(_undetermined(report))}."
        case Verdict.DEADLOCK:
            return "DEADLOCK. A state was reached in which no action is enabled."
        case Verdict.VIOLATED:
            return f"VIOLATED: {listed(result.violated)}."


def _nothing_stated(report: Report) -> str:
    """Say what holds if a scenario has no property."""
    return "" if report.case.scenario.has_property else f" {NO_PROPERTY}"


def _undetermined(report: Report) -> list[str]:
    return [name for name, standing in report.result.liveness.items() if standing == "undetermined"]


def _standings(report: Report) -> Iterator[tuple[str, Sequence[str]]]:
    """Yield how the properties and the witnesses stand, in words, and which of them stand so."""
    verdict, by_name = report.result.verdict, report.standing()
    checked = {stated.name for stated in report.case.checked}
    unsettled = [name for name, standing in by_name.items() if standing == "unchecked"]
    yield "holds", [name for name, standing in by_name.items() if standing == "holds"]
    yield "holds vacuously (its condition never occurred)", report.result.uncalled
    yield "undetermined at the bound", _undetermined(report)
    if verdict is Verdict.DEADLOCK:
        yield "violated", [name for name, standing in by_name.items() if standing == "violated"]
    yield "not violated in the visited states", [name for name in unsettled if name in checked]
    yield "not checked", [name for name in unsettled if name not in checked]
    yield "witnesses reached", sorted(report.result.witnesses)
    if report.trace is None:
        so_far = "so far" if verdict is Verdict.INCOMPLETE else "within these bounds"
        missed = witnesses_missed(report.case.checked, report.result.witnesses)
        yield f"witnesses not reached {so_far}", missed


# A mutant's rule


def rule_lines(report: Report) -> Iterator[str]:
    """Yield why a mutant's rule was not shown to be wrong; nothing where it was, or there is none."""
    tally = report.tally
    if tally is None or (report.result.verdict is Verdict.VIOLATED and tally.otherwise):
        return
    yield from paragraph(f"{_called(tally)}{_so(report, tally)}", "  ")
    if tally.first is not None:
        from seatrial.checker.render import phrases  # noqa: PLC0415  # only where a rule was mistaken

        yield from paragraph(f"the first: {phrases.mistake(tally.first)}", "    ")
    if not _survived(report):
        return
    hidden = report.result.verdict is Verdict.INCOMPLETE
    yield from paragraph("the rest of the states may show it" if hidden else wider(report), "  ")
    for hunt in report.case.scenario.hunts:
        told = _hunted(report, tally, hunt)
        if told is not None:
            yield from paragraph(told, "  ")


def _survived(report: Report) -> bool:
    """Return whether nothing was found, in a search for what is violated."""
    found = report.result.verdict in {Verdict.VIOLATED, Verdict.DEADLOCK}
    return report.case.witness is None and not found


def _called(tally: Tally) -> str:
    if not tally.asked:
        return f"the mutated rule {tally.rule} was never called in the visited states"
    called = (
        f"the mutated rule {tally.rule} was called with {counted(tally.asked, 'different set')} of arguments"
    )
    if not tally.otherwise:
        return f"{called}, and always returned what the correct rule returns"
    return f"{called}, and returned something else than the correct rule {counted(tally.otherwise, 'time')}"


def _so(report: Report, tally: Tally) -> str:
    """Say what follows of what the rule was asked, behind that."""
    if report.violated_without_mutant:
        return ": it did not cause what is shown below"
    if not tally.asked:
        return ", so nothing could show it"
    return ", but no checked property is violated" if tally.otherwise and _survived(report) else ""


def wider(report: Report) -> str:
    """Name the parameters that may be too small: bounds reached, budgets of 0, and sizes."""
    parameters = report.case.scenario.parameters
    bounds = _dashed(bound.name for bound in report.case.system.bounds) | NETWORK
    reached = _dashed(report.result.bounds_reached)
    met = [one for one in parameters if one.name in reached]
    fixed = reached - {one.name for one in met}
    values = report.case.parameters
    none = [one for one in parameters if one.name in bounds - reached and values[one.name] == 0]
    sizes = [
        one
        for one in parameters
        if one.name not in bounds | reached and one.can_grow(values[one.name], values)
    ]
    options = [[one.option for one in some] for some in (met, none, sizes)]
    named = {"reached": [*options[0], *sorted(fixed)], "at 0": options[1], "larger sizes": options[2]}
    said = "; ".join(f"{what}: {', '.join(some)}" for what, some in named.items() if some)
    if met or none or fixed:
        return f"larger bounds may show it ({said})"
    return f"no bound was reached, and none is 0{f'; it may take {said}' if said else ''}"


def _dashed(names: Iterable[str]) -> frozenset[str]:
    """Return names of bounds as parameters are called."""
    return frozenset(name.replace("_", "-") for name in names)


def _hunted(report: Report, tally: Tally, hunt: Hunt) -> str | None:
    """Say with which other parameters the zoo finds this mutant, or one of its rule; None if it does not."""
    scenario, name = report.case.scenario, hunt.mutant.name
    is_this = name == report.case.mutant
    if not is_this and hunt.mutant.rule != tally.rule:
        return None
    here = scenario.shown(report.case.parameters)
    there = scenario.shown(scenario.complete(hunt.parameters))
    others = {parameter: value for parameter, value in there.items() if value != here[parameter]}
    if is_this and not others:
        return None
    who = "it" if is_this else "a mutant of the same rule"
    how = f"with {pairs(others)}" if others else "with the same parameters"
    return f"seatrial zoo {name} finds {who} {how}"
