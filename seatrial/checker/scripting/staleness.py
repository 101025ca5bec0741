"""Warn when a script reads an outdated field of a server, host or pod that it has kept in a variable.

Views never change, which a before-and-after comparison relies on. So `Cluster` returns proxies that give the
old values, and warn unless the script evidently looks at another state too.
"""

import inspect
import warnings
from collections.abc import Callable, Hashable, Iterator
from operator import attrgetter, methodcaller
from typing import Any

import attrs

from seatrial.checker.scripting.call_site import CallSite, find_call_site
from seatrial.checker.scripting.run import Run
from seatrial.core.errors import ModelWarning
from seatrial.core.view import Items, Part, identity_of


class Watcher:
    """Creates the proxies for one run, and judges what is read through them."""

    def __init__(self, run: Run) -> None:
        self._run = run
        self._latest: dict[Hashable, tuple[Part, _Proxy]] = {}
        self._seen: dict[tuple[Hashable, str], object] = {}
        """The value of each field when the script last read it up to date."""
        self._parts: dict[Hashable, Part] = {}
        self._parts_length: int | None = None

    def watch(self, value: Any) -> Any:
        """Replace a part, or the parts in a tuple, by proxies. An unchanged part keeps its proxy."""
        if _has_parts(value):
            return Items(map(self.watch, value))
        if not isinstance(value, Part):
            return value
        key = identity_of(value)
        if key not in self._latest or self._latest[key][0] != value:
            self._latest[key] = value, _Proxy(value, self)
        return self._latest[key][1]

    def read(self, part: Part, name: str, getter: Callable[[Part], Any]) -> Any:
        """Return a field or a method's result, and warn if it is out of date."""
        __tracebackhide__ = True
        value = getter(part)
        current = self._current(part)
        key = identity_of(part), name
        if current is None:
            if name not in part._identified_by:  # noqa: SLF001  # hidden from users
                self._warn_unless_compared(part, name, "it no longer exists")
        elif (now := getter(current)) == value:
            self._seen[key] = value
        elif key not in self._seen or self._seen[key] != now:
            self._warn_unless_compared(part, name, f"its {name} is now {now!r}")
        return self.watch(value)

    def _current(self, part: Part) -> Part | None:
        if self._parts_length != self._run.length:  # between verbs, a run only grows
            self._parts = {identity_of(found): found for found in _parts_in(self._run.view)}
            self._parts_length = self._run.length
        return self._parts.get(identity_of(part))

    def _warn_unless_compared(self, part: Part, name: str, change: str) -> None:
        __tracebackhide__ = True
        site = find_call_site()
        fields = {*dir(part), *dir(self._run.view), "view"} - {"name", "quorum"}
        if site is not None and not site.compares_states(name, fields):
            _warn(site, part, change)


class _Proxy:
    """Behaves like a part, also for ``isinstance``. A copy of it is a plain part."""

    __slots__ = ("_part", "_watcher")

    def __init__(self, part: Part, watcher: Watcher) -> None:
        self._part = part
        self._watcher = watcher

    @property  # type: ignore[misc]  # read-only
    def __class__(self) -> type:
        return type(self._part)

    def __getattr__(self, name: str) -> Any:
        __tracebackhide__ = True
        part = self._part
        if name.startswith("_"):
            return getattr(part, name)
        if inspect.isfunction(getattr(type(part), name, None)):
            return lambda *args, **kwargs: self._watcher.read(part, name, methodcaller(name, *args, **kwargs))
        return self._watcher.read(part, name, attrgetter(name))

    def __setattr__(self, name: str, value: object) -> None:
        if name in _Proxy.__slots__:
            object.__setattr__(self, name, value)
        else:
            setattr(self._part, name, value)  # raises the part's own error

    def __eq__(self, other: object) -> bool:
        __tracebackhide__ = True
        other = other._part if isinstance(other, _Proxy) else other
        if self._part == other:
            return True
        if isinstance(other, Part) and identity_of(other) == identity_of(self._part):
            site = find_call_site()
            if site is not None and site.tests_identity():
                _warn(site, self._part, f"it does not equal {other!r}, although its .name does")
        return False

    def __hash__(self) -> int:
        return hash(self._part)

    def __repr__(self) -> str:
        return repr(self._part)

    def __dir__(self) -> list[str]:
        return dir(self._part)

    def __reduce_ex__(self, protocol: Any) -> Any:
        return self._part.__reduce_ex__(protocol)


def _has_parts(value: object) -> bool:
    return isinstance(value, Items) and len(value) > 0 and isinstance(value[0], Part)


def _parts_in(record: Any) -> Iterator[Part]:
    for value in attrs.astuple(record, recurse=False):
        for item in value if _has_parts(value) else [value]:
            if isinstance(item, Part):
                yield item
                yield from _parts_in(item)


def _warn(site: CallSite, part: Part, change: str) -> None:
    """Warn. Outside an assertion the intent is unclear, so an ``error`` filter only shows the warning."""
    __tracebackhide__ = True
    warning = ModelWarning(
        f"stale view: {part!r} is a snapshot, and {change}. Read it from the cluster again; "
        "to keep an earlier state on purpose, take it from cluster.view"
    )
    try:
        warnings.warn(warning, stacklevel=site.depth)
    except ModelWarning:
        if site.is_assertion:
            raise
        warnings.showwarning(warning, ModelWarning, site.file, site.line)
