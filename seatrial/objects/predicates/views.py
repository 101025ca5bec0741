"""Give a property read-only copies of processes, and find out which fields it reads."""

import sys
from collections.abc import Hashable, Mapping, Sequence
from functools import cached_property
from itertools import starmap
from types import FunctionType
from typing import Any, Never

from seatrial.core.errors import ModelError
from seatrial.objects.copying.copier import copiers_of
from seatrial.objects.copying.interning import InternedValue, NotInternableError, copy_of
from seatrial.objects.inspection.instructions import strings_compared_with
from seatrial.objects.predicates.footprint import UNSEEN, FieldFootprint
from seatrial.objects.process import VIEW, WHOLE_OBJECT, Participant, set_role
from seatrial.objects.runtime.attempt import Attempt, current
from seatrial.objects.state.identity import is_same
from seatrial.objects.state.reads import clear_cached_properties, clear_default_entries
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.snapshot import PLAIN
from seatrial.objects.state.values import Unset, set_fields
from seatrial.objects.system import Read, State, System, as_position, thread_labels

_ABSENT, _UNSET = object(), Unset.UNSET

Side = Mapping[Hashable, str]
"""The processes in one state, such as that before a step: each name, by its key in a mapping of states."""


class Views:
    """Builds full copies of processes for one call of a property, and records the attributes that it reads.

    Args:
        system: The system of the states.
        sides: The processes to copy: one group for a state, or two for before and after a step.
        linked: Whether a field that refers to a process in the same group holds the copy of that process.
    """

    reads_members = False
    """Whether the reads of some set are recorded by member."""

    def __init__(self, system: System, sides: Sequence[Side], *, linked: bool) -> None:
        self.system, self._sides, self._linked = system, sides, linked
        self._objects: dict[Hashable, Any] = {}
        self._reads: list[Read] = []

    def open(self, states: Mapping[Any, State]) -> Mapping[Hashable, Any]:
        """Build the copies of the processes for one call of the property, and return them by key."""
        self._reads = []
        self._objects = self._thaw(states, self._reads)
        return self._objects

    def close(self, states: Mapping[Any, State]) -> list[Read]:
        """Return the attribute reads since `open`. Raises ModelError if the property changed a process."""
        assert current.attempt is not None
        reads = self._reads.copy()
        if current.attempt.may_bypass_attributes:
            reads += [(key, UNSEEN) for key in self._objects]
        for key, view in self._objects.items():
            state = states[key]
            if self.system.freeze(view, state) != state and _without_reads(view, state) != _without_reads(
                self._thaw(states, [])[key], state
            ):
                raise read_only_error(state.place_)
        return reads

    def _thaw(self, states: Mapping[Any, State], reads: list[Read]) -> dict[Hashable, Any]:
        objects: dict[Hashable, Any] = {}
        for side in self._sides:
            keys = {name: key for key, name in side.items()}
            views = self.system.thaw(
                [states[key] for key in side], linked=self._linked, reads=reads, keys=keys
            )
            objects |= {key: views[name] for key, name in side.items()}
        return objects


class NeedsAllFields(BaseException):
    """Aborts a property that cannot use lazily loaded fields. It must run again on full copies (`Views`)."""


class CachedViews(Views):
    """Process objects that are reused for many calls of a property, and load each field on first use.

    `close` raises NeedsAllFields if the property did more than read fields by name.

    Attributes:
        used: A bit mask of the fields that were read. `footprint` assigns the bits.
    """

    def __init__(
        self, system: System, sides: Sequence[Side], footprint: FieldFootprint, *, linked: bool, shares: bool
    ) -> None:
        super().__init__(system, sides, linked=linked)
        self._copiers = copiers_of(system, shares=shares)
        self.interner, self.named = self._copiers.interner, dict(system.references)
        self.footprint, self.used, self.is_abandoned = footprint, 0, False
        self.is_proven = shares
        self.states: Mapping[Any, State] = {}
        self.loaded: list[_Fields] = []
        """The processes of which the current call has read a field."""
        self.mutable: list[tuple[Any, InternedValue]] = []
        """Each mutable value that the current call has got, with its interned original."""
        self._fields = [_Fields(self, key, name) for side in sides for key, name in side.items()]
        self._as_loaded = [fields.loaded for fields in self._fields]
        self._objects = {fields.key: fields.view for fields in self._fields}
        if linked:
            self.named |= {name: self._objects[key] for side in sides for key, name in side.items()}

    def open(self, states: Mapping[Any, State]) -> Mapping[Hashable, Any]:
        SCOPE.set(self.system.scope)
        self._copiers.trim()
        self.interner.named, self.states = self.named, states
        if self.is_abandoned:
            self.is_abandoned = False
            for fields in self._fields:
                fields.forget()
        for fields in self.loaded:
            fields.clear()
            fields.loaded.clear()
        self.loaded, self.mutable = [], []
        return self._objects

    def close(self, states: Mapping[Any, State]) -> list[Read]:  # noqa: ARG002  # the interface of `Views`
        """Raise NeedsAllFields if the property changed a copy. The result is empty: `used` has the reads."""
        self.is_abandoned |= self._fields != self._as_loaded
        if self.mutable:
            self.interner.begin()
            self.is_abandoned |= not all(starmap(self._is_intact, self.mutable))
        if self.is_abandoned:
            raise NeedsAllFields
        return []

    def _is_intact(self, value: Any, interned: InternedValue) -> bool:
        try:
            return self.interner.recognize[type(value)](value) is interned
        except (NotInternableError, RecursionError, ModelError):
            return False


class _Fields(dict[str, Any]):
    """The ``__dict__`` of a process as a property sees it, which loads each field on first use.

    Its ``__getitem__`` serves as the attribute reader of the process, so a loaded field is read in C.
    """

    __slots__ = ("_bits", "_labels", "_members", "_name", "_views", "key", "loaded", "view")

    def __init__(self, views: CachedViews, key: Hashable, name: str) -> None:
        system, self._views, self.key, self._name = views.system, views, key, name
        self.view: Participant = object.__new__(system.classes[name])
        object.__setattr__(self.view, "name_", str(name))
        self._bits = {field: views.footprint.bit((key, field)) for field in system.start[name].names_}
        self._members = dict(item for base in type(self.view).__mro__[::-1] for item in vars(base).items())
        self.loaded: dict[str, Any] = {}
        self._labels = thread_labels(type(self.view)) if views.is_proven else frozenset()
        self.forget()

    def forget(self) -> None:
        self.clear()
        set_fields(self.view, self)
        set_role(self.view, VIEW, self.__getitem__, self._abandon)

    def _abandon(self, *_: object) -> Never:
        self._views.is_abandoned = True
        raise NeedsAllFields

    def __missing__(self, name: str) -> Any:
        views = self._views
        if name == "at" and self._labels:
            use = strings_compared_with(sys._getframe(1), name)  # noqa: SLF001  # a documented API
            at = getattr(views.states[self.key], name)
            if use is not None and use <= self._labels and type(at) is str:
                views.used |= views.footprint.bit((self.key, use))
                return at  # it is not stored, so that any other use is noticed
        if bit := self._bits.get(name):
            views.used |= bit
            value = getattr(views.states[self.key], name)
        else:
            value = views.system.wired[self._name].get(name, _ABSENT)
        if type(value) in PLAIN:
            if name == "at":
                value = as_position(type(self.view), value)
        elif value is _ABSENT or (value is _UNSET and name in views.system.optional[self._name]):
            return self._read_other(name)
        else:
            value, interned = self._copy(value)
            if interned.build:
                views.mutable.append((value, interned))
        if not self.loaded:
            views.loaded.append(self)
        self[name] = self.loaded[name] = value
        return value

    def _read_other(self, name: str) -> Any:
        """Read an attribute that is not a field."""
        if name == "is_stopped":
            self._views.used |= self._views.footprint.bit((self.key, "is_stopped_"))
            return self._views.states[self.key].is_stopped_
        if name in WHOLE_OBJECT:
            self._abandon()
        if isinstance(descriptor := self._members.get(name), cached_property):
            return descriptor.func(self.view)  # caching would change the state
        return object.__getattribute__(self.view, name)

    def _copy(self, snapshot: Any) -> tuple[Any, InternedValue]:
        """Build a field's value from its snapshot, and return the value and its interned form.

        The purity checks are suspended meanwhile, because the value's constructors and hashes are not part of
        the property.
        """
        hook, attempt = sys.getprofile(), current.attempt or Attempt(is_same)
        was_running, attempt.is_running = attempt.is_running, False
        try:
            if type(hook) is FunctionType:
                sys.setprofile(None)
            used, self._views.used = self._views.used, 0
            interned = self._views.interner.of_snapshot(snapshot)
            entry = copy_of(interned), interned
            if self._views.used:  # the copy depends on another field, so it cannot be interned
                self._abandon()
            self._views.used = used
            return entry  # noqa: TRY300  # the finally block applies to it
        except NotInternableError:
            self._abandon()
        finally:
            attempt.is_running = was_running
            if type(hook) is FunctionType:
                sys.setprofile(hook)


def read_only_error(subject: str) -> ModelError:
    """Return the error for a property that modifies its argument."""
    return ModelError(f"it changes {subject}; a property may only read, so work on a copy")


def _without_reads(process: Any, state: State) -> State:
    """Return the state of a process, without the cached properties and defaultdict entries that reads add."""
    clear_cached_properties(vars(process).values())
    clear_default_entries(vars(process).values())
    return state.system_.freeze(process, state)
