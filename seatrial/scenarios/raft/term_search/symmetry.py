"""Rename servers, and check that a mutant's rules do not depend on names or on client values (A2).

The search merges states that differ only by a renaming. That is sound only if every rule is symmetric:
renaming its arguments must merely rename its result. A rule such as "always vote for n1" is not.

The tests check the built-in rules. A rule that a mutant overrides is checked during the search instead. Each
new call is repeated on its *orbit*, which is the set of all renamings of that call.
"""

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from enum import Enum
from functools import cache, partial
from typing import Any

from seatrial.core.encoding import fields_of, map_fields
from seatrial.core.reduction import Exploration
from seatrial.core.rule import rules_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Entry, ServerId, Value
from seatrial.model.raft.variants.etcd import Etcd, EtcdCheckQuorum, EtcdPreVote
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.scenarios.raft.term_search.watched import WatchedEntry
from seatrial.support.text import Identifier, say

METHODS = (*rules_of(PreVote), "must_step_down")
"""The names of all methods of a protocol that the handlers call."""

COVERED_PROTOCOLS = (Raft, NoOp, Etcd, CheckQuorum, PreVote, EtcdCheckQuorum, EtcdPreVote)

_COLLECTIONS = frozenset({tuple, frozenset})
_ATOMS = (int, type(None), Enum)

_RECIPIENT_RULES = frozenset({"vote_request_targets", "replication_targets", "initial_heartbeat_targets"})
"""The rules that return the recipients of messages. The order of their results does not matter."""


Renaming = Callable[[Any], Any]


def renaming(names: Mapping[Any, str], read: set[str] | None = None) -> Renaming:
    """Return a function that copies a value with each string in `names` replaced, at any depth.

    If a set `read` is given, each log entry becomes a `WatchedEntry` instead, which adds to that set when its
    value is read.
    """

    @cache
    def rename_record(record: Any) -> Any:
        if read is not None and isinstance(record, Entry):
            return WatchedEntry(record.term, record.value, read)
        return record if fields_of(type(record)) is None else map_fields(record, rename)

    def rename(value: Any) -> Any:
        if isinstance(value, str):
            return names.get(value, value)
        if type(value) in _COLLECTIONS:
            return type(value)(map(rename, value))
        return value if isinstance(value, _ATOMS) else rename_record(value)

    return rename


def changed_methods(rules: Raft) -> list[str]:
    """Return the names of the rules that a protocol overrides or patches, compared with the built-in ones.

    The built-in ones are those of `COVERED_PROTOCOLS`, whose symmetry the tests check.
    """
    modules = {protocol.__module__ for protocol in COVERED_PROTOCOLS}
    changed = []
    for name in filter(partial(hasattr, rules), METHODS):
        function = getattr(getattr(rules, name), "__func__", None)
        is_inherited = any(function is getattr(protocol, name, None) for protocol in COVERED_PROTOCOLS)
        is_patched = getattr(function, "__globals__", {}).get("__name__") not in modules
        if is_patched or not is_inherited:
            changed.append(name)
    return changed


def checking_symmetry(
    exploration: Exploration, plain: Raft, servers: tuple[ServerId, ...], values: Sequence[Value]
) -> Raft:
    """Return an instance of the protocol that checks its overridden rules for symmetry as they are called.

    Each new call is repeated under the renamings of `servers` and `values`. If a result depends on a name or
    a value, the `exploration` is marked as undecided. `plain` is an instance without the checks.
    """
    of_servers = list(_generators(servers))
    of_values = list(_generators(values))
    checked = {
        name: _checked(exploration, name, _Orbits(plain, name, of_servers, of_values))
        for name in changed_methods(plain)
    }
    protocol = type(exploration.protocol.__name__, (exploration.monitored,), checked)
    rules: Raft = protocol(servers, exploration.values["batch"])
    is_bypassed = any(
        getattr(getattr(rules, name), "__func__", None) is not checked[name] for name in checked
    )
    if is_bypassed or rules.servers != servers:
        exploration.mark_undecided(say("the protocol changes more than the rules of its class"))
    return rules


def _generators(names: Sequence[str]) -> Iterator[Renaming]:
    """Yield two renamings, a swap and a rotation, of which every permutation of `names` is a product."""
    if len(names) > 1:
        first, second, *others = names
        yield renaming({first: second, second: first})
        yield renaming(dict(zip(names, (second, *others, first), strict=True)))


def _checked(exploration: Exploration, name: str, orbits: "_Orbits") -> Callable[..., Any]:
    results: dict[Any, Any] = {}

    def method(rules: Raft, *arguments: Any, **keywords: Any) -> Any:
        call = (arguments, tuple(keywords.items()))
        if call not in results:
            result = getattr(super(type(rules), rules), name)(*arguments, **keywords)
            if isinstance(result, Iterator) or not isinstance(result, Hashable):  # A9
                exploration.mark_undecided(say("the rule {} returns a mutable value", Identifier(name)))
            results[call] = result
            if exploration.undecided_reason is None and not orbits.is_symmetric(call):
                exploration.mark_undecided(say("the rule {} depends on names or values", Identifier(name)))
        return results[call]

    return method


class _Orbits:
    """Checks that one rule is symmetric, by repeating its calls with servers and values renamed."""

    def __init__(
        self, rules: Raft, name: str, of_servers: Sequence[Renaming], of_values: Sequence[Renaming]
    ) -> None:
        self._rule = getattr(rules, name)
        self._is_unordered = name in _RECIPIENT_RULES
        self._of_servers = of_servers
        self._of_values = of_values
        self._read: set[str] = set()
        self._watched = renaming({}, self._read)
        self._checked: set[Any] = set()
        self._result = cache(self._evaluate)

    def is_symmetric(self, call: Any) -> bool:
        """Return whether every renaming of a call's arguments merely renames the rule's result.

        `call` is a pair of the positional arguments and the keyword items. Known calls are not checked again.
        """
        orbit = [call]
        # The loop appends to the list, until it has visited every renaming of the call.
        for member in orbit:
            if member in self._checked:
                continue
            self._checked.add(member)
            for rename in (*self._of_servers, *self._of_values):
                if self._result(rename(member)) != rename(self._result(member)):
                    return False
            # Of a call that reads no value, the renamings above have shown that it invents none either.
            generators = [*self._of_servers, *(self._of_values if self._reads_values(member) else ())]
            orbit.extend(rename(member) for rename in generators)
        return True

    def _reads_values(self, call: Any) -> bool:
        watched = self._watched(call)
        self._read.clear()
        return isinstance(self._evaluate(watched), Exception) or bool(self._read)

    def _evaluate(self, call: Any) -> Any:
        arguments, keywords = call
        try:
            result = self._rule(*arguments, **dict(keywords))
        except Exception as error:  # noqa: BLE001  # it equals no other result
            return error
        return frozenset(result) if self._is_unordered else result
