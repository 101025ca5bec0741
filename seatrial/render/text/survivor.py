"""Explain why random runs found no violation in a mutant."""

from seatrial.checker.monitoring.deviation import RuleCalls
from seatrial.render.phrases import describe_deviation


def describe_survivor(calls: RuleCalls) -> str:
    """Say whether each mutated rule ever disagreed with the correct one."""
    if calls.parts:
        return "; ".join(map(describe_survivor, calls.parts))
    subject = f"the mutated rule {calls.rule}"
    if not calls.calls:
        return f"{subject} was never called, so the runs did not test it"
    if calls.first is None:
        return f"{subject} always agreed with the correct rule, so the runs did not test the change"
    return (
        f"{subject} differed from the correct rule, but no run violated a property; "
        f"first difference: {describe_deviation(calls.first)}"
    )
