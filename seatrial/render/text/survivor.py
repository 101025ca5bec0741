"""Explain why random runs found no violation in a mutant."""

from seatrial.checker.monitoring.deviation import RuleCalls
from seatrial.render.phrases import describe_deviation
from seatrial.support.text import Identifier, joined, say


def describe_survivor(calls: RuleCalls) -> str:
    """Say whether each mutated rule ever disagreed with the correct one."""
    if calls.parts:
        return joined("; ", map(describe_survivor, calls.parts))
    rule = Identifier(calls.rule)
    if not calls.calls:
        return say("the mutated rule {} was never called, so the runs did not test it", rule)
    if calls.first is None:
        return say(
            "the mutated rule {} always agreed with the correct rule, so the runs did not test the change",
            rule,
        )
    return say(
        "the mutated rule {} differed from the correct rule, but no run violated a property; "
        "first difference: {}",
        rule,
        describe_deviation(calls.first),
    )
