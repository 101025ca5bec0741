"""Read what ``raft_view`` returns, and translate the program's numbering of the log into the paper's."""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from enum import Enum
from typing import Any, NamedTuple

from seatrial.aio.raft.entries import CLASS, ENTRY_FORM, as_text, plain, split_entry
from seatrial.core.errors import WrongUsage
from seatrial.model.raft.state import Entry, Log, Role, Value

KEYS = ("term", "role", "log", "commit_index", "vote", "first_index")
REQUIRED = KEYS[:4]

_SYNONYMS = {"current_term": "term", "commit": "commit_index", "voted_for": "vote"}

_ROLES = {role.value.replace("-", ""): role for role in Role}

NO_COMMAND = Value("no-op")

_EMPTY = frozenset({NO_COMMAND, "''", "b''", "[]", "{}"})


class View(NamedTuple):
    """The state of a server as ``raft_view`` reports it, with log indexes that count from 1.

    Attributes:
        compacted: The number of entries before `log` that the server has replaced with a snapshot.
        has_placeholder: Whether the first entry of `log` may be a dummy that marks the end of a snapshot.
    """

    term: int
    role: Role
    vote: str | None
    commit_index: int
    compacted: int
    log: Log
    has_placeholder: bool


class ViewReader:
    """Converts the values that ``raft_view`` returns during one run into `View` objects.

    Programs number their logs from 0 or from 1, and some begin with a dummy entry. The numbering is inferred
    from the first view of the run, in which nothing is committed yet.

    Attributes:
        origin: The program's index of the first real entry.
        has_first_index: Whether the views include ``first_index``.
    """

    def __init__(self) -> None:
        self.origin = 1
        self.has_first_index = False
        self._first_index: int | None = None
        self._no_votes: list[object] = [None, "", -1]
        self._command_field: object = None
        self._entry_class: object = None
        self._last: dict[str, tuple[dict[str, Any], View]] = {}
        self._entries: dict[tuple[int, str], Entry] = {}

    def read(self, host: str, returned: object) -> View:
        """Return the view of a host, which is the same object as last time if nothing has changed.

        Raises:
            WrongUsage: The view is invalid or ambiguous.
        """
        fields = _as_fields(returned)
        last_fields, last = self._last.get(host, ({}, None))
        with suppress(Exception):  # the program's classes may be unable to compare themselves with a copy
            if last is not None and fields == last_fields:
                return last
        fields = {name: item if name == "role" else plain(item) for name, item in fields.items()}
        if last is not None and fields == last_fields:
            return last
        view = self._translate(fields)
        if last is not None and fields["log"] and not isinstance(fields["log"], dict):
            _check_position_of_term(last, view, fields["log"][-1])
        self._last[host] = fields, view
        return view

    def _translate(self, fields: Mapping[str, Any]) -> View:
        for name in ("term", "commit_index", "first_index"):
            if type(fields.get(name, 0)) is not int:
                raise WrongUsage(f"its {name} is {as_text(fields[name])}. Return an int")
        if isinstance(fields.get("vote"), bool):
            raise WrongUsage("its vote is a bool. Return the id of the server that it has voted for, or None")
        if self._first_index is None:
            self._first_index = self._learn_numbering(fields)
        first_index = fields.get("first_index", self._first_index)
        entries = _in_order(fields["log"], first_index)
        log = tuple(
            self._entry(entry, index)
            for index, entry in enumerate(entries, first_index)
            if index >= self.origin
        )
        compacted = max(0, first_index - self.origin)
        has_moved = first_index > self._first_index and first_index >= self.origin
        vote = fields.get("vote")
        return View(
            term=fields["term"],
            role=_role(fields["role"]),
            vote=None if vote in self._no_votes else as_text(vote),
            commit_index=max(0, fields["commit_index"] - self.origin + 1),
            compacted=compacted,
            log=log,
            has_placeholder=has_moved and bool(log) and log[0].value in _EMPTY,
        )

    def _learn_numbering(self, fields: Mapping[str, Any]) -> int:
        """Set `origin`, and return the index at which a log starts until it is compacted."""
        log = fields["log"]
        commit_index = fields["commit_index"]
        entries = [*log.values()] if isinstance(log, dict) else log
        sentinels = sum(split_entry(entry, 0)[0] in (None, 0, -1) for entry in entries[:1])
        first_index = fields.get("first_index", commit_index + 1 - sentinels)
        self.origin = first_index + sentinels
        self.has_first_index = "first_index" in fields
        if fields["term"] <= 0 or (fields.get("vote") == 0 and _role(fields["role"]) is Role.FOLLOWER):
            self._no_votes.append(fields.get("vote"))
        if not self.has_first_index and (len(entries) > sentinels or first_index not in {0, 1}):
            raise WrongUsage(
                f"it starts with the log {as_text(log)} and the commit index {commit_index}, so it is "
                "unclear where indexes start. Also return first_index, the index of the first item of the log"
            )
        if commit_index >= first_index + len(entries):
            raise WrongUsage(
                f"it starts with the commit index {commit_index}, but has no entry there. Return the "
                f"index of the last committed entry, which is {self.origin - 1} while there is none. "
                "If there is a first_index, it must be the index of the first item of the log"
            )
        return int(first_index)

    def _entry(self, entry: object, index: int) -> Entry:
        term, fields = split_entry(entry, index)
        if type(term) is not int:
            raise WrongUsage(f"its log has the entry {as_text(entry)} at index {index}. {ENTRY_FORM}")
        self._entry_class = self._entry_class or fields.get(CLASS)
        if fields.get(CLASS) == self._entry_class:  # another host may hold the same entry as a dict
            fields.pop(CLASS, None)
        if self._command_field is None and len(fields) == 1:
            (self._command_field,) = fields
        if not fields:
            text: str = NO_COMMAND
        elif [*fields] == [self._command_field]:
            text = as_text(fields[self._command_field])
        else:
            text = as_text(fields if isinstance(entry, dict) else [*entry][1:])  # type: ignore[misc]
        if (term, text) not in self._entries:  # comparing identical objects is much faster
            self._entries[term, text] = Entry(term, Value(text))
        return self._entries[term, text]


def _as_fields(returned: Any) -> dict[str, Any]:
    if isinstance(returned, tuple) and hasattr(returned, "_asdict"):
        returned = returned._asdict()
    elif isinstance(returned, tuple) and len(returned) <= len(KEYS):
        returned = dict(zip(KEYS, returned, strict=False))
    form = f"Return a dict with the keys {', '.join(REQUIRED)}, and optionally vote and first_index"
    if not isinstance(returned, Mapping):
        raise WrongUsage(f"it is a {type(returned).__name__}. {form}")
    fields: dict[str, Any] = {_SYNONYMS.get(str(name), str(name)): item for name, item in returned.items()}
    if len(fields) < len(returned) or not {*REQUIRED} <= {*fields} <= {*KEYS}:
        raise WrongUsage(f"it has the keys {', '.join(map(str, returned))}. {form}")
    log = fields["log"]
    if not isinstance(log, Iterable) or isinstance(log, str | bytes | set | frozenset):
        raise WrongUsage(f"its log is a {type(log).__name__}. Return a list of entries")
    fields["log"] = dict(log) if isinstance(log, Mapping) else list(log)
    return fields


def _in_order(log: list[object] | dict[object, object], first_index: int) -> list[object]:
    """Return the entries of a list, or of a dict whose keys are their indexes."""
    if isinstance(log, list):
        return log
    by_index = {str(index): entry for index, entry in log.items()}
    indexes = [str(index) for index in range(first_index, first_index + len(log))]
    if {*by_index} != {*indexes}:
        raise WrongUsage(
            f"its log should start at index {first_index} and have no gaps, but has the keys "
            f"{', '.join(by_index)}. If it starts elsewhere, also return first_index"
        )
    return [by_index[index] for index in indexes]


def _role(role: object) -> Role:
    if isinstance(role, bool):
        return Role.LEADER if role else Role.FOLLOWER
    for name in (role.name, role.value) if isinstance(role, Enum) else (role,):
        letters = "".join(filter(str.isalpha, name.lower())) if isinstance(name, str) else ""
        if letters in _ROLES:
            return _ROLES[letters]
    raise WrongUsage(f'its role is {role!r}. Return "leader", "candidate" or "follower"')


def _check_position_of_term(before: View, after: View, last_entry: object) -> None:
    """Raise WrongUsage if a leader has appended a tuple or list whose first item is not its current term.

    This detects views that return entries as (command, term).
    """
    has_led = before.role is after.role is Role.LEADER and before.term == after.term
    has_grown = after.compacted + len(after.log) > before.compacted + len(before.log)
    if has_led and has_grown and isinstance(last_entry, list | tuple) and last_entry[0] != after.term:
        raise WrongUsage(
            f"the leader of term {after.term} has appended {as_text(last_entry)}, whose first item is not "
            f"that term. Either the program gives it a wrong term, or the view is wrong. {ENTRY_FORM}"
        )
