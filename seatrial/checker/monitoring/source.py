"""Extract and lay out the source code of a mutated rule and of the rule that it overrides."""

import ast
import inspect
import re
from collections.abc import Sequence
from itertools import zip_longest
from textwrap import dedent

from attrs import frozen

from seatrial.core.rule import Mutant

_LINTER_COMMENT = re.compile(r"\s*# (noqa|type:).*$")


@frozen
class RuleSource:
    """A rule as one class defines it: the class name, and the rule's description, citation and code."""

    owner: str
    description: str
    cites: str
    lines: tuple[str, ...]


NO_SOURCE = RuleSource("", "", "", ())


def correct_and_mutated(mutant: Mutant) -> tuple[RuleSource, RuleSource]:
    """Return the source of the correct rules and of the mutated rules."""
    correct, mutated = [], []
    for rule in mutant.rules:
        # If the mutant overrides a field that is not a class attribute, a version may have no class.
        if owner := mutant.correct_owner(rule):
            correct.append(source_of(owner, rule))
        if owner := next((cls for cls in mutant.protocol.__mro__ if rule in vars(cls)), None):
            mutated.append(source_of(owner, rule))
    return _combine(correct), _combine(mutated)


def _combine(sources: Sequence[RuleSource]) -> RuleSource:
    """Return the sources of several rules as one `RuleSource`, with an empty line between their listings."""
    if len(sources) < 2:
        return sources[0] if sources else NO_SOURCE
    text = "\n\n".join("\n".join(source.lines) for source in sources)
    return RuleSource(sources[0].owner, "", "", tuple(text.strip().splitlines()))


def source_of(owner: type, rule: str) -> RuleSource:
    """Return a rule as `owner` defines it. `lines` is empty if the source is unavailable."""
    method = vars(owner)[rule]
    metadata = getattr(method, "__rule__", None)
    try:
        text = dedent(inspect.getsource(method))
    except (OSError, TypeError):
        text = ""
    return RuleSource(
        owner.__name__,
        getattr(metadata, "description", ""),
        getattr(metadata, "cites", ""),
        _strip_source(text),
    )


def _strip_source(text: str) -> tuple[str, ...]:
    """Return the lines of a function's source without its decorators, docstring and linter comments."""
    lines = text.splitlines()
    try:
        (function,) = ast.parse(text).body
    except (SyntaxError, ValueError):  # an inline lambda, or no source
        return tuple(lines)
    if not isinstance(function, ast.FunctionDef):
        return tuple(lines)
    first, *_ = function.body
    omitted = set(range(1, function.lineno))
    if ast.get_docstring(function) is not None and len(function.body) > 1:
        omitted |= set(range(first.lineno, (first.end_lineno or first.lineno) + 1))
    remaining = [line for number, line in enumerate(lines, start=1) if number not in omitted]
    return tuple(_LINTER_COMMENT.sub("", line).rstrip() for line in remaining)


def side_by_side(left: Sequence[str], right: Sequence[str], width: int, gap: str = "   ") -> list[str] | None:
    """Lay out two listings in columns. Return None if they do not fit, even with wrapped signatures."""
    for left_lines, right_lines in ((left, right), (_wrap_signature(left), _wrap_signature(right))):
        widest = max(map(len, left_lines), default=0)
        if widest + len(gap) + max(map(len, right_lines), default=0) <= width:
            pairs = zip_longest(left_lines, right_lines, fillvalue="")
            return [f"{first.ljust(widest)}{gap}{second}".rstrip() for first, second in pairs]
    return None


def wrap_signature(lines: Sequence[str], width: int) -> tuple[str, ...]:
    """Wrap a listing's signature, one parameter per line, if the listing is too wide."""
    return tuple(lines) if max(map(len, lines), default=0) <= width else _wrap_signature(lines)


def _wrap_signature(lines: Sequence[str]) -> tuple[str, ...]:
    wrapped: list[str] = []
    for line in lines:
        signature = re.fullmatch(r"(def \w+\()(.*)(\).*:)", line)
        if signature is None:
            wrapped.append(line)
        else:
            parameters = re.findall(r"(?:\[[^]]*\]|[^,[])+", signature[2])  # ignore commas inside brackets
            wrapped += [
                signature[1],
                *(f"    {parameter.strip()}," for parameter in parameters),
                signature[3],
            ]
    return tuple(wrapped)
