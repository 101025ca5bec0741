"""Declare the rules of a protocol, and mutants that break them.

A protocol is a class whose methods, its rules, each make one decision. A mutant is a subclass that injects a
bug by overriding one or more rules.
"""

import inspect
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from types import ModuleType
from typing import Any, TypeVar

from attrs import define, field, frozen

from seatrial.core.renamed import refuse_former_names
from seatrial.support.annotations import signature
from seatrial.support.cleanup import on_start

F = TypeVar("F", bound=Callable[..., Any])
C = TypeVar("C", bound=type)


@frozen
class Rule:
    """The name, description and source citation of a rule."""

    name: str
    description: str
    cites: str


@frozen
class Mutant:
    """A protocol class with an injected bug, and the name of the first `rule` that it overrides.

    `correct` is the ancestor without the bug. If it is None, the bases of `protocol` are correct.

    For a subclass of `seatrial.Process`, `rule` is the first overridden method or field, or else the first
    added action. It need not be pure.
    """

    name: str
    description: str
    cites: str
    protocol: type
    rule: str
    other_rules: tuple[str, ...] = field(default=(), kw_only=True, repr=False)
    correct: type | None = field(default=None, kw_only=True, repr=False, eq=False)

    @property
    def rules(self) -> tuple[str, ...]:
        """The names of all the rules that it overrides."""
        return (self.rule, *self.other_rules)

    def correct_owner(self, rule: str) -> type | None:
        """Return the class that defines the correct version of a rule, if there is one."""
        ancestors = self.protocol.__mro__[1:] if self.correct is None else self.correct.__mro__
        return next((cls for cls in ancestors if rule in vars(cls)), None)


@define(eq=False)
class Probe:
    """Records whether any of a mutant's `overrides` has run. It has none if it can act without a call."""

    overrides: Sequence[str] = ()
    has_run: bool = False


@cache
def probe_of(_mutant: str | None) -> Probe:
    """Return the probe that all stages of the running check share for the mutant of this name."""
    return Probe()


on_start(probe_of.cache_clear)


def rule(*, cites: str) -> Callable[[F], F]:
    """Mark a method as a protocol rule, which a mutant may override. Its docstring is its description.

    Args:
        cites: The source of the rule, such as a section of a paper.

    Returns:
        A decorator that marks the method and returns it.

    Example:
        >>> class Voting:
        ...     @rule(cites="Raft §5.2")
        ...     def wins(self, votes, servers):
        ...         return votes > servers // 2
        >>> Voting().wins(2, 3)
        True
    """

    def mark(method: F) -> F:
        record = Rule(method.__name__, description_of(method), cites)
        method.__rule__ = record  # type: ignore[attr-defined]  # a function takes any attribute
        return method

    return mark


@cache
def rules_of(protocol: type) -> Mapping[str, Rule]:
    """Return the rules of a protocol by name, in definition order."""
    found = {}
    for ancestor in reversed(protocol.__mro__):
        for name, member in vars(ancestor).items():
            if hasattr(member, "__rule__"):
                found[name] = member.__rule__
    return found


def overridden(protocol: type, correct: type | None = None) -> tuple[str, ...]:
    """Return the rules that a class itself overrides, or in which it differs from a correct ancestor."""
    bases = protocol.__bases__ if correct is None else (correct,)
    rules = {name for base in bases for name in rules_of(base)}
    return tuple(name for name in _own_names(protocol, correct) if name in rules)


def _overridden_non_rules(protocol: type, correct: type | None, rules: tuple[str, ...]) -> tuple[str, ...]:
    """Return the overridden attributes that are neither among the overridden `rules` nor special methods."""
    bases = protocol.__bases__ if correct is None else (correct,)
    known = {name for base in bases for name in dir(base)}.difference(rules)
    return tuple(
        name
        for name in _own_names(protocol, correct)
        if name in known and not (name.startswith("__") and name.endswith("__"))
    )


def _own_names(protocol: type, correct: type | None) -> tuple[str, ...]:
    """Return the names that a class defines itself, or that differ from a correct ancestor."""
    added = [protocol] if correct is None else [cls for cls in protocol.__mro__ if cls not in correct.__mro__]
    return tuple(dict.fromkeys(name for cls in added for name in vars(cls)))


def mutant(name: str, *, cites: str) -> Callable[[C], C]:
    """Mark a subclass of a protocol as a mutant. Its docstring describes the bug.

    Args:
        name: The name for ``--mutant``.
        cites: The source of the bug, such as an issue, or "".

    Returns:
        A decorator that marks the class and returns it.

    Raises:
        TypeError: Unless the class overrides at least one rule, with the same arguments, and only rules.

    Example:
        >>> from seatrial.model.raft.rules import Raft
        >>> @mutant("any-log", cites="")
        ... class AnyLog(Raft):
        ...     def log_is_up_to_date(self, last_log_index, last_log_term, log):
        ...         return True
    """

    def mark(protocol: C) -> C:
        protocol.__mutant__ = mutant_of(protocol, name=name, cites=cites)  # type: ignore[attr-defined]
        return protocol

    return mark


def _is_helper(name: str, member: object) -> bool:
    return callable(member) and not name.startswith("_") and not hasattr(member, "__rule__")


def mutant_of(protocol: type, *, name: str, cites: str = "", correct: type | None = None) -> Mutant:
    """Describe a class as a mutant of its bases, or of the ancestor `correct`.

    Raises TypeError unless it overrides at least one rule, with the same arguments, and only rules.
    """
    refuse_former_names(protocol)  # a method may have been assigned after the class was created
    rules = overridden(protocol, correct)
    if not rules:
        others = [key for key, value in vars(protocol).items() if _is_helper(key, value)]
        actual = f"none (not rules: {', '.join(others)})" if others else "none"
        raise TypeError(f"a mutant must override at least one rule; {protocol.__name__} overrides {actual}")
    if non_rules := _overridden_non_rules(protocol, correct, rules):
        raise TypeError(
            f"a mutant must override only rules; {protocol.__name__} overrides {', '.join(rules)} and also "
            f"{', '.join(non_rules)}; give helpers new names"
        )
    for overriding in rules:
        check_arguments(protocol, overriding)
    description = description_of(protocol)
    return Mutant(name, description, cites, protocol, rules[0], other_rules=rules[1:], correct=correct)


def mutants_in(*modules: ModuleType) -> tuple[Mutant, ...]:
    """Return the mutants of some modules in definition order."""
    return tuple(
        vars(value)["__mutant__"]
        for module in modules
        for value in vars(module).values()
        if isinstance(value, type) and "__mutant__" in vars(value)
    )


def check_arguments(protocol: type, rule: str) -> None:
    """Raise TypeError if an overriding rule does not take the arguments of the rule."""
    override, original, *_ = (vars(cls)[rule] for cls in protocol.__mro__ if rule in vars(cls))
    expected = signature(original).parameters
    names = ", ".join(expected)
    is_method = callable(override) or isinstance(override, staticmethod | classmethod)
    if not is_method:
        raise TypeError(f"{protocol.__name__}.{rule} is not a method; define {rule}({names})")
    try:
        (_, *positional) = [name for name, spec in expected.items() if spec.kind is not spec.KEYWORD_ONLY]
        keywords = {name: None for name, spec in expected.items() if spec.kind is spec.KEYWORD_ONLY}
        # Bind it first, because static and class methods do not take self.
        bound = override.__get__(object(), protocol) if hasattr(override, "__get__") else override
        signature(bound).bind(*positional, **keywords)
    except TypeError:
        function = getattr(override, "__func__", override)
        actual = ", ".join(map(str, signature(function).parameters.values()))
        raise TypeError(
            f"{protocol.__name__}.{rule} takes ({actual}); use the arguments of the rule: ({names})"
        ) from None


def description_of(documented: object) -> str:
    """Return the first paragraph of an object's docstring on one line."""
    return " ".join((inspect.getdoc(documented) or "").split("\n\n")[0].split())
