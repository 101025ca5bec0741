"""Rename servers, and check that a mutant's rules do not depend on names or on client values (A2)."""

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from enum import Enum
from functools import cache
from typing import Any

from seatrial.core.encoding import fields_of, map_fields
from seatrial.core.reduction import Exploration
from seatrial.core.rule import rules_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import ServerId, Value
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.support.text import Identifier, say

METHODS = (*rules_of(Raft), "must_step_down")
"""All that the handlers call."""

COVERED_PROTOCOLS = (Raft, NoOp, Etcd)

_COLLECTIONS = frozenset({tuple, frozenset})
_ATOMS = (int, type(None), Enum)

_RECIPIENT_RULES = frozenset({"vote_request_targets", "replication_targets", "initial_heartbeat_targets"})
"""The order of their results does not matter."""


Renaming = Callable[[Any], Any]


def renaming(names: Mapping[Any, str]) -> Renaming:
    """Return a function that replaces some names wherever they occur in a value."""

    @cache
    def rename_record(record: Any) -> Any:
        return record if fields_of(type(record)) is None else map_fields(record, rename)

    def rename(value: Any) -> Any:
        if isinstance(value, str):
            return names.get(value, value)
        if type(value) in _COLLECTIONS:
            return type(value)(map(rename, value))
        return value if isinstance(value, _ATOMS) else rename_record(value)

    return rename


def changed_methods(rules: Raft) -> list[str]:
    """Return the methods that are not those of the covered protocols, whose symmetry the tests check."""
    modules = {protocol.__module__ for protocol in COVERED_PROTOCOLS}
    changed = []
    for name in METHODS:
        function = getattr(getattr(rules, name), "__func__", None)
        is_inherited = any(function is getattr(protocol, name) for protocol in COVERED_PROTOCOLS)
        is_patched = getattr(function, "__globals__", {}).get("__name__") not in modules
        if is_patched or not is_inherited:
            changed.append(name)
    return changed


def checking_symmetry(
    exploration: Exploration, plain: Raft, servers: tuple[ServerId, ...], values: Sequence[Value]
) -> Raft:
    """Return monitored rules that repeat each new call of a changed method under every renaming."""
    generators = [*_generators(servers), *_generators(values)]
    checked = {name: _checked(exploration, plain, name, generators) for name in changed_methods(plain)}
    protocol = type(exploration.protocol.__name__, (exploration.monitored,), checked)
    rules: Raft = protocol(servers, exploration.values["batch"])
    is_bypassed = any(
        getattr(getattr(rules, name), "__func__", None) is not checked[name] for name in checked
    )
    if is_bypassed or rules.servers != servers:
        exploration.add_doubt(say("the protocol changes more than the rules of its class"))
    return rules


def _generators(names: Sequence[str]) -> Iterator[Renaming]:
    """Yield a swap and a rotation. Every permutation is a product of these."""
    if len(names) > 1:
        first, second, *others = names
        yield renaming({first: second, second: first})
        yield renaming(dict(zip(names, (second, *others, first), strict=True)))


def _checked(
    exploration: Exploration, plain: Raft, name: str, generators: Sequence[Renaming]
) -> Callable[..., Any]:
    results: dict[Any, Any] = {}
    orbits = _Orbits(plain, name, generators)

    def method(rules: Raft, *arguments: Any, **keywords: Any) -> Any:
        call = (arguments, tuple(keywords.items()))
        if call not in results:
            result = getattr(super(type(rules), rules), name)(*arguments, **keywords)
            if isinstance(result, Iterator) or not isinstance(result, Hashable):  # A9
                exploration.add_doubt(say("the rule {} returns a mutable value", Identifier(name)))
            results[call] = result
            if exploration.doubt is None and not orbits.is_symmetric(call):
                exploration.add_doubt(say("the rule {} depends on names or values", Identifier(name)))
        return results[call]

    return method


class _Orbits:
    """The results of one rule, for some calls and all their renamings."""

    def __init__(self, rules: Raft, name: str, generators: Sequence[Renaming]) -> None:
        self._rule = getattr(rules, name)
        self._is_unordered = name in _RECIPIENT_RULES
        self._generators = generators
        self._results: dict[Any, Any] = {}

    def is_symmetric(self, call: Any) -> bool:
        """Return whether renaming a call only renames its result. A known call is not checked again."""
        orbit = [call] if self._add(call) else []
        for member in orbit:
            for rename in self._generators:
                image = rename(member)
                if self._add(image):
                    orbit.append(image)
                if self._results[image] != rename(self._results[member]):
                    return False
        return True

    def _add(self, call: Any) -> bool:
        """Evaluate a call, and return whether it is new."""
        if call in self._results:
            return False
        arguments, keywords = call
        try:
            result = self._rule(*arguments, **dict(keywords))
        except Exception as error:  # noqa: BLE001  # it equals no result
            self._results[call] = error
        else:
            self._results[call] = frozenset(result) if self._is_unordered else result
        return True
