"""Explain why a search or random runs found no violation in a mutant."""

from seatrial.checker.case import Case
from seatrial.checker.monitoring.deviation import RuleCalls
from seatrial.checker.reproduction import command_line, options_of
from seatrial.core.mutant_settings import RUNS
from seatrial.core.strategy import strategy_of
from seatrial.core.suggestion import Promise, suggest_command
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


def describe_mutant_settings(case: Case) -> str | None:
    """Name a command that finds the case's mutant, or say why there is none, if the scenario knows."""
    known = strategy_of(case.scenario).mutant_settings().get(case.mutant or "")
    if known is None:
        return None
    if known.obstacle is not None:
        zoo = suggest_command(f"seatrial zoo {case.mutant}", Promise.SUCCESS)
        return say("this cluster hides the bug, because {}; to see it, run {}", known.obstacle, zoo)
    options = options_of(case.scenario, known.parameters)
    command = command_line("simulate", case.name, case.mutant, *options, "--runs", str(RUNS))
    return say("to expose the bug, run {}", suggest_command(command, Promise.VIOLATION))
