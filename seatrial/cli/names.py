"""Find the command for a built-in name that the user has given where another kind of name is expected."""

import os
import re
from collections.abc import Iterator
from functools import cache

from seatrial.checker.trace.library import is_shipped, is_trace_name
from seatrial.cli.help import help_data
from seatrial.core.errors import WrongUsage
from seatrial.registry import catalogue

_example = cache(catalogue.built_in_scenario)


def uses_of(name: str) -> Iterator[tuple[str, list[str]]]:
    """Yield the kind of each built-in thing with this name, and the arguments of a command that takes it."""
    if not name.replace("-", "").isalnum():  # a path is not worth loading every model
        return
    if is_trace_name(name) or is_shipped(name):
        yield "trace", ["show", name]
    listed = {scenario.name: scenario for scenario in catalogue.scenarios()}
    if name in listed or name in catalogue.examples():
        yield "scenario", ["check", name]
    for owner in (*listed, *catalogue.examples()):
        scenario = listed.get(owner) or _example(owner)
        if any(test.mutant.name == name for test in scenario.mutation_tests):
            yield "mutant", ["zoo", name] if owner in listed else ["check", owner, "--mutant", name]
        if scenario.named(name):
            yield "property", ["check", owner, "--property", name]
    if any(lemma.name == name for lemma in catalogue.lemmas()):
        yield "lemma", ["prove", name]
    if name in {"scenarios", "mutants", "lemmas"}:
        yield "built-in", ["list", "--all"]


def expand_synonym(synonym: list[str], rest: list[str]) -> list[str]:
    """Return the arguments for an entry of ``command-synonyms``, given the `rest` of the command line."""
    if not rest and synonym[0] in {"check", "simulate", "show"}:  # these need an argument
        return [synonym[0], "--help"]
    if rest and synonym[0].isalpha():
        expected = "trace" if synonym[0] == "show" else "scenario"
        kind, arguments = next(uses_of(rest[0]), (expected, []))
        if kind != expected:
            return arguments
        is_unknown = not arguments and rest[0][:1].islower() and rest[0].replace("-", "").isalnum()
        if expected == "trace" and is_unknown and not os.path.lexists(rest[0]):
            return ["list", "--all"]
    if "-o" in synonym and any(word.startswith(("-o", "--output")) for word in rest):
        synonym = synonym[: synonym.index("-o")]
    if not rest or rest[0].startswith("-"):  # no course is named
        synonym = [part for part in synonym if part != "--course"]
    return [word for part in synonym for word in (rest if part == "..." else [part])]


def with_other_use(error: WrongUsage) -> str:
    """Return the message of an error. If its unknown name exists elsewhere, add the command for that."""
    for kind, arguments in uses_of(error.unknown):
        problem = error.without_samples or str(error)
        sentence = problem if problem.endswith("?") else f"{problem}."
        return f"{sentence} For the {kind} {error.unknown}, use seatrial {' '.join(arguments)}"
    return str(error)


def related_commands(text: str, running: str = "") -> list[str]:
    """Return the lines that suggest commands, except the `running` one, for the topics that a text has."""
    words = set(re.findall(r"\w+", text.casefold()))
    lines = []
    for topic in help_data()["topics"]:
        is_mentioned = any(form in words for word in topic["words"] for form in _word_forms(word))
        if is_mentioned and topic["command"] != running:
            lines += [f"  {topic['command']}", f"      {topic['purpose']}"]
    return ["", "Related commands:", *lines] if lines else []


def _word_forms(word: str) -> tuple[str, ...]:
    if len(word) <= 2:  # "has" is not the plural of "ha"
        return (word,)
    stem = word.removesuffix("e")
    return word, f"{word}s", f"{stem}ed", f"{stem}ing"
