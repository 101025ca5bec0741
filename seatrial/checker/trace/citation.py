"""Citing a trace: by its id, which anyone can recompute, and by the command that finds it again.

Only what can be seen again is cited. So the trace is replayed, and all that its file says is compared.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path
from shlex import quote
from typing import Any

from attrs import frozen

from seatrial.checker.search.verdict import DEADLOCK
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.replay import WHY, differences, holds, is_reworded, replay, shows, unlike
from seatrial.checker.trace.step import Step
from seatrial.core.catalogue import find_mutant
from seatrial.core.errors import WrongUsage
from seatrial.core.modules import typed_reference
from seatrial.core.scenario import Scenario

AUTHOR = "The seatrial authors"

YEAR = 2026
"""The year of this version in CHANGELOG.md, and not the clock's: a citation is for ever."""


@frozen
class Citation:
    """A trace's id, the command that finds it again, and its citation as text and for BibTeX."""

    id: str
    command: str
    text: str
    bibtex: str


def citation_of(trace: Trace, path: Path) -> Citation:
    """Return how to cite a trace. Raises WrongUsage if its file says what a replay does not show."""
    again = replay(trace)
    wrong = tuple(differences(trace, again))
    if again.finding is None and not wrong:
        gone = again.why_gone or holds(trace.property, again.kind)
        raise WrongUsage(f"{path} cannot be cited: with the current model, {gone}")
    for difference in (*_other_steps(again.scenario, trace.steps, again.trace.steps), *wrong):
        raise WrongUsage(f"{path} cannot be cited: {difference}; {WHY}")
    with_mutant = f" with the mutant {trace.mutant}" if trace.mutant else ""
    steps = f"{len(trace.steps)} step{'' if len(trace.steps) == 1 else 's'}"
    shown = shows(trace.property, again.kind, trace.loop)
    title = f"{trace.scenario}{with_mutant} {shown} in {steps}: {again.finding}"
    command = command_of(trace, again.scenario)
    text = f"{AUTHOR} ({YEAR}). {title}. Trace {trace.id} of {_program()}; found again by: {command}"
    return Citation(trace.id, command, text, _bibtex(trace.id, title, command))


def _other_steps(scenario: Scenario, written: Sequence[Step], done: Sequence[Step]) -> Iterator[str]:
    """Yield where a file tells other steps than a replay."""
    yield from unlike("number of steps", len(written), len(done))
    for number, (one, other) in enumerate(zip(written, done, strict=False), start=1):
        if scenario.is_stable_text(one.sentence) and not is_reworded(one.sentence, other.sentence):
            yield from unlike(f"step {number}", one.sentence, other.sentence)
        for what, said, shown in (("changes", one.changes, other.changes), ("sent", one.sent, other.sent)):
            if scenario.is_stable_text(text := "; ".join(map(str, said))):
                yield from unlike(f"step {number}, {what}", text, "; ".join(map(str, shown)))


def command_of(trace: Trace, scenario: Scenario) -> str:
    """Return the command that searches for what a trace shows: the shortest run to it.

    A trace that is not the shortest, as random walks may leave one, can only be replayed from its file; but
    where no search gets as far as a mutant of the zoo, the zoo finds its trace again.
    """
    if any(hunt.mutant.name == trace.mutant and hunt.late is not None for hunt in scenario.hunts):
        return f"seatrial zoo {trace.mutant}"
    searched = search_command(scenario, trace.scenario, trace.parameters, trace.mutant, trace.property)
    return searched if trace.fair else f"{searched} --no-fairness"


def search_command(
    scenario: Scenario, name: str, parameters: Mapping[str, Any], mutant: str | None, stated: str
) -> str:
    """Return the command that searches a scenario, which goes by a name, for what is stated."""
    words = [
        "seatrial",
        "check",
        typed_reference(name),
        *(() if mutant is None else ("--mutant", typed_reference(mutant))),
    ]
    words += ["--deadlock"] if stated == DEADLOCK else ["--property", stated]
    return " ".join(map(quote, (*words, *options_of(scenario, parameters, mutant))))


def options_of(scenario: Scenario, parameters: Mapping[str, Any], mutant: str | None = None) -> Iterator[str]:
    """Yield the options of those parameters that do not have the value that they have by default.

    With a mutant, its hunt gives some of them.
    """
    hunted_with = find_mutant(scenario, mutant)[1] if mutant is not None else {}
    values: dict[str, Any] = {}
    for parameter in scenario.parameters:
        name, default = parameter.name, parameter.by_default(values)
        value = values[name] = parameters.get(name, default)
        if value == hunted_with.get(name, default):
            continue
        shown = parameter.shown(value, values)
        text = "none" if shown is None else str(shown)
        if parameter.option.startswith("--set "):
            yield from ("--set", f"{name}={text}")
        else:
            yield from (parameter.option, text)


def _program() -> str:
    """Return the program with its version, if it is installed."""
    try:
        return f"seatrial {version('seatrial')}"
    except PackageNotFoundError:
        return "seatrial"


def _bibtex(identity: str, title: str, command: str) -> str:
    fields = {
        "author": f"{{{_tex(AUTHOR)}}}",
        "title": f"{{{_tex(title)}}}",
        "year": str(YEAR),
        "howpublished": f"Trace {identity} of {_tex(_program())}",
        "note": f"Found again by \\texttt{{{_tex(command)}}}",
    }
    lines = (f"  {name:12} = {{{value}}}," for name, value in fields.items())
    return "\n".join([f"@misc{{{identity},", *lines, "}"])


_SIGNS = {
    "\\": r"\textbackslash{}",
    "~": r"\textasciitilde{}",
    "^": r"\textasciicircum{}",
    "→": r"$\rightarrow$",
    **{sign: f"\\{sign}" for sign in "&%$#_{}"},
}


def _tex(text: str) -> str:
    """Return text as TeX prints it as it is; two hyphens stay two."""
    signs = "".join(_SIGNS.get(sign, sign) for sign in text)
    return re.sub(r"-(?=-)", "-{}", signs)
