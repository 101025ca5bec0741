"""Notice if several hosts' apps refer to the same mutable attribute of the test, and a run changes it.

For example, ``boot`` may pass the list ``self.members`` to every node. When one node appends to it, the
others see the change without a message, which can hide bugs.
"""

from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any

from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import MESSAGE, Definition, class_members
from seatrial.aio.restoring.cells import attributes, is_same, methods_of, names_in
from seatrial.objects.inspection.origin import is_user_class

PREFIX = "self."
"""In ``shared_globals``, this marks an attribute of the test."""

DEPTH = 2
"""The number of references that are followed from an app or an attribute."""

_MAPPINGS = (dict, defaultdict, Counter, OrderedDict)
_COLLECTIONS = (list, set, deque, *_MAPPINGS)


class HeldAttributes:
    """Tracks which hosts refer to the test's mutable attributes in one run.

    Create it just after ``before_run``. An instance of a user's class that ``before_run`` creates is left
    out, because that is the documented place for a fake.
    """

    def __init__(self, definition: Definition, test: Any) -> None:
        self._definition = definition
        inherited = class_members(type(test))
        earlier = inherited | vars(definition.test)
        values = {
            name: value
            for name, value in (inherited | vars(test)).items()
            if type(value) in _COLLECTIONS or (is_user_class(type(value)) and earlier.get(name) is value)
            if f"{PREFIX}{name}" not in definition.shared_globals and not name.startswith("__")
            if name not in definition.settings
        }
        # A copy of a configuration still shares the collections in it.
        self._initial = {
            (name, id(part)): list(_parts(part, DEPTH))
            for name, value in values.items()
            for part in _parts(value, 1)
            if part is value or type(part) in _COLLECTIONS
        }
        self._holders = defaultdict[tuple[str, int], set[str]](set)

    def add(self, host: str, app: object) -> None:
        """Record which attributes of the test are reachable from a host's app."""
        held = {id(part) for part in _parts(app, DEPTH)} if self._initial else set()
        for name, identity in self._initial:
            if identity in held:
                self._holders[name, identity].add(host)

    def report(self, result: Result) -> None:
        """Add the attributes that several hosts hold, and that have changed, to the result of the run.

        Such an attribute may be a harmless record. It is the hosts' store if they need no messages, and the
        test does nothing with it but pass it to them.
        """
        for (name, identity), hosts in self._holders.items():
            initial = self._initial[name, identity]
            has_changed = not is_same(list(_parts(initial[0], DEPTH)), initial)
            if len(hosts) > 1 and has_changed:
                path = f"{PREFIX}{name}"
                message = (
                    f"several hosts hold {path}, which changes, so they agree without a message. Give each a "
                    f"deep copy. If it is a record or fakes a service, set shared_globals = {[path]!r}"
                )
                if MESSAGE in self._definition.never and not self._may_be_record(name):
                    result.shared_store = message
                else:
                    result.warnings[f"{path}, which hosts share"] = message

    def _may_be_record(self, name: str) -> bool:
        methods = methods_of(type(self._definition.test))
        others = (method for method in methods if method.__name__ not in {"boot", "before_run"})
        return any(name in names_in(method.__code__) for method in others)


def _parts(value: Any, depth: int) -> Iterator[object]:
    """Yield a value and what it holds, without running any code of the program."""
    yield value
    if not depth:
        return
    items: list[object] = []
    if type(value) in _MAPPINGS:
        items = [*value, *value.values()]
    elif type(value) in {*_COLLECTIONS, tuple}:
        items = list(value)
    elif type(value) is SimpleNamespace or is_user_class(type(value)):
        items = list(attributes(value).values())
    for item in items:
        yield from _parts(item, depth - 1)
