"""Check a small system of objects on both engines."""

from seatrial import scenario
from seatrial.checker.check import check
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.checker.trace.replay import replay
from seatrial.render.narration.narrator import narrate
from seatrial.render.text.summary import render_report


def search(build, *, after=None, engines=(REFERENCE, COMPILED), **properties):
    """Return the report on which the engines agree. Each keyword is a kind of property, with its function."""
    model = scenario(build)
    for kind, function in properties.items():
        getattr(model, kind)(function, **({"after": after} if after else {}))
    *others, last = (check(model, engine=Engine(name)) for name in engines)
    for other in others:
        assert (other.verdict, counts(other), steps(other)) == (last.verdict, counts(last), steps(last))
    return last


def counts(report):
    return report.result.states, report.result.transitions


def steps(report):
    """Return the description of each step of the counterexample, or None if there is none."""
    violation = report.result.violation
    return violation and [str(action) for action in violation.actions]


def text_of(report):
    """Return the report as the command line prints it, after replaying its trace."""
    return render_report(report, narrate(replay(report.trace)))
