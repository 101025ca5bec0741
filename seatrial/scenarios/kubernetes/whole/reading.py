"""Decide from what a user's property does with the view how far a search may merge states.

States with one coarse key differ in the names of their hosts, zones and pods, and in fields that the key
omits, such as a term. So the property runs on an `_Image` of the view, which records the fields that it
reads, and can show the cluster with other names.

Recording alone would not notice ``*_, last = cluster.workers``, which depends on the order of the names. The
property must therefore also pass for every renaming that changes anything it reads. If it fails for one, the
search needs a key with those names, and finds out whether a real state is like that.

A search also leaves out combinations of unrelated workloads. An image can show those too, as long as the
property only counts the replicas that serve.
"""

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from enum import Enum, auto
from itertools import pairwise, product
from math import prod
from types import MappingProxyType
from typing import Any

from attrs import define, evolve, field

from seatrial.core.incidents import Merging
from seatrial.core.view import Items, Named, Part, identity_of, name_of
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.workloads import workload_of
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.properties.kubernetes.view_parts import (
    ComponentView,
    EtcdView,
    FaultView,
    HostView,
    MemberView,
    NodeView,
    PodView,
    SandboxView,
    WorkloadView,
)
from seatrial.scenarios.kubernetes.whole.placements import role_of

MAX_RENAMINGS = 1_000
"""The most renamings of one state to try. Beyond that, a search with the names is cheaper."""

MAX_COMBINATIONS = 100_000
"""The most combinations of serving replicas to try. That is enough for about ten workloads."""


class _Field(Enum):
    """How a field appears in an image."""

    VALUE = auto()
    """Anything that a renaming does not change, or parts of the view."""
    HOST = auto()
    ZONE = auto()
    POD = auto()
    LEADER = auto()
    """A value that depends on which host leads."""
    COUNT = auto()
    """A sequence of which only the length is known."""


def _fields(values: str, **others: _Field) -> dict[str, _Field]:
    return dict.fromkeys(values.split(), _Field.VALUE) | others


_HOST, _POD = _Field.HOST, _Field.POD

FIELDS: Mapping[type, Mapping[str, _Field]] = {
    KubernetesView: _fields(
        "hosts control_planes workers etcd nodes pods sandboxes workloads faults outage is_balancer_up "
        "api_endpoint",
        **dict.fromkeys(("serving", "degraded", "balancer"), _HOST),
        **dict.fromkeys(("cut_links", "conditions"), _Field.COUNT),
        running=_POD,
    ),
    HostView: _fields(
        "is_up is_cut_off components sandboxes member node api runs", name=_HOST, zone=_Field.ZONE
    ),
    ComponentView: _fields("name is_up", host=_HOST, is_leader=_Field.LEADER),
    EtcdView: _fields("members voters learners connected quorum has_quorum", leader=_Field.LEADER),
    MemberView: _fields("is_up is_cut_off is_learner", name=_HOST, is_leader=_Field.LEADER),
    NodeView: _fields("capacity taints is_ready", name=_HOST),
    PodView: _fields("phase is_bare workload", name=_POD, node=_HOST),
    SandboxView: _fields("state", pod=_POD, host=_HOST),
    WorkloadView: _fields("name replicas pods serving"),
    FaultView: _fields("category"),
}
"""The fields that the keys of `settled_key` determine, up to a renaming. Any other rules out merging."""

_ALL_PODS = {
    (KubernetesView, "pods"),
    (KubernetesView, "sandboxes"),
    (KubernetesView, "running"),
    (HostView, "sandboxes"),
}
"""The fields that show the pods of all workloads."""

_Renaming = Mapping[tuple[_Field, str], str]

_Read = tuple[str, tuple[Any, ...] | None]
"""The name of a field, or that of a method with its arguments."""


@define
class _Reads:
    """The fields that a property has read from each class, and the merging that they need."""

    merging: Merging = Merging.COARSE
    fields: dict[type, dict[_Read, None]] = field(factory=dict)
    workloads: set[str] = field(factory=set)
    """The workloads of which it has read the pods, or the number that serve."""

    def __len__(self) -> int:
        return sum(map(len, self.fields.values())) + self.merging.value + len(self.workloads)


class ViewReader:
    """The `Reader` of a whole cluster."""

    def __init__(self, merging: Merging, passes: Callable[..., bool]) -> None:
        self.merging = self._first = merging
        self._passes = passes
        self._reads = _Reads()
        self._passed: dict[Hashable, tuple[_Renaming, Sequence[KubernetesView]]] = {}
        """An example for each shape in which the property has passed."""

    def observe(self, views: Sequence[KubernetesView]) -> None:
        # Once the merging is finer, the search restarts with a new reader.
        while self.merging == self._first and not self._try_renamings(views):
            self._passed.clear()

    def is_separable(self, observed: Sequence[Sequence[KubernetesView]]) -> bool:
        known = None
        while known != len(self._reads):  # a combination may lead the property to another field
            known = len(self._reads)
            if self._reads_several_placements():
                return False
            if len(self._reads.workloads) > 1:
                self._passed.clear()  # they were told apart by fewer fields
                for views in observed:
                    self.observe(views)
                if self.merging != self._first or not self._combinations_pass():
                    return False
        return True

    def _reads_several_placements(self) -> bool:
        """Return whether the property may see where the pods of more than one workload are."""
        fields = {(owner, name) for owner, reads in self._reads.fields.items() for name, _ in reads}
        has_several = (WorkloadView, "pods") in fields and len(self._reads.workloads) > 1
        return has_several or Merging.PODS in self.merging or not fields.isdisjoint(_ALL_PODS)

    def _combinations_pass(self) -> bool:
        """Run the property on every combination of the numbers of serving replicas that it has seen.

        Numbers are combined only if everything else that the property reads was the same.
        """
        names = sorted(self._reads.workloads)
        contexts: dict[Hashable, tuple[_Renaming, Sequence[KubernetesView]]] = {}
        seen: dict[tuple[Hashable, str], set[tuple[int, ...]]] = {}
        for renaming, views in self._passed.values():
            workloads = [view.workloads for view in views]
            lens = _Lens(renaming, self._reads, {id(view): dict.fromkeys(workloads[0], 0) for view in views})
            context: Hashable = tuple(lens.shape(lens.show(view)) for view in views)
            contexts[context] = renaming, views
            for name in names:
                seen.setdefault((context, name), set()).add(tuple(item[name].serving for item in workloads))
        if sum(prod(len(seen[context, name]) for name in names) for context in contexts) > MAX_COMBINATIONS:
            return False
        for context, (renaming, views) in contexts.items():
            for counts in product(*(sorted(seen[context, name]) for name in names)):
                by_view = zip(views, zip(*counts, strict=True), strict=True)
                serving = {id(view): dict(zip(names, own, strict=True)) for view, own in by_view}
                if not self._passes(*map(_Lens(renaming, self._reads, serving).show, views)):
                    return False
        return True

    def _try_renamings(self, views: Sequence[KubernetesView]) -> bool:
        """Run the property on each renaming that it can tell apart. Return False if it reads a new field."""
        known = len(self._reads)
        renamings: list[tuple[_Renaming, Merging]] = [({}, Merging.COARSE)]
        tried = 0
        for renaming, needed in renamings:  # the list grows
            lens = _Lens(renaming, self._reads)
            images = [lens.show(view) for view in views]
            shape = tuple(map(lens.shape, images))
            if shape in self._passed:
                continue
            tried += 1
            if tried > MAX_RENAMINGS or not self._passes(*images):
                # If the real view passes, the property has done something that an image cannot imitate.
                is_misled = not renaming and self._passes(*views)
                self.merging |= Merging.NONE if is_misled else needed  # not what only its message has read
                return True
            self.merging |= self._reads.merging
            if len(self._reads) != known:
                return False
            self._passed[shape] = renaming, views
            for swap in self._swaps(views):
                finer = Merging.NONE if Merging.HOSTS in self.merging else Merging.DETAILED
                names = {**dict.fromkeys(swap), **renaming}
                moved = {key: renaming.get(key, key[1]) for key in names}
                renamings.append(
                    ({key: swap.get((key[0], name), name) for key, name in moved.items()}, finer)
                )
        return True

    def _swaps(self, views: Sequence[KubernetesView]) -> Iterator[_Renaming]:
        """Yield the exchanges of two pods, hosts or zones, of which every renaming can be composed."""
        pods = {pod.name: pod.workload for view in views for pod in view.pods if pod.workload}
        for workload in dict.fromkeys(pods.values()):
            names = sorted(name for name, own in pods.items() if own == workload)
            yield from (_exchange(_POD, [first], [second]) for first, second in pairwise(names))
        if Merging.HOSTS in self.merging:
            return
        endpoint = Endpoint(str(views[0].api_endpoint))
        zones: dict[str | None, dict[str, list[str]]] = {}
        for host in views[0].hosts:
            zones.setdefault(host.zone, {}).setdefault(role_of(host.name, endpoint), []).append(host.name)
        alike: dict[Hashable, list[tuple[str, list[str]]]] = {}
        for zone, roles in zones.items():
            for names in roles.values():
                yield from (_exchange(_HOST, [first], [second]) for first, second in pairwise(names))
            sizes = tuple((role, len(names)) for role, names in sorted(roles.items()))
            alike.setdefault(sizes, []).append(
                (str(zone), [name for role in sorted(roles) for name in roles[role]])
            )
        for group in alike.values():
            for (first, own), (second, others) in pairwise(group):
                yield _exchange(_HOST, own, others) | _exchange(_Field.ZONE, [first], [second])


def _exchange(kind: _Field, first: Sequence[str], second: Sequence[str]) -> dict[tuple[_Field, str], str]:
    return {(kind, old): new for old, new in zip([*first, *second], [*second, *first], strict=True)}


class _Lens:
    """Shows views with one renaming, and records in `reads` what is read from them.

    `serving` replaces the number of serving replicas of some workloads, in the views with these ids.
    """

    def __init__(
        self,
        renaming: _Renaming,
        reads: _Reads,
        serving: Mapping[int, Mapping[str, int]] = MappingProxyType({}),
    ) -> None:
        self._serving = serving
        self.reads = reads
        self._renaming = renaming
        self._images: dict[int, _Image] = {}
        """By the id of each part, so that ``is`` has the same result for images."""

    def show(self, value: Any, kind: _Field = _Field.VALUE, needs: Merging = Merging.COARSE) -> Any:
        """Return the image of a value. Reading a part of it `needs` at least that merging."""
        if type(value) in FIELDS:
            image = _Image(value, self, needs)
            return image if needs else self._images.setdefault(id(value), image)
        if isinstance(value, Named):
            return value.map(self.show)
        if isinstance(value, Items):
            items = [self.show(item, kind) for item in value]
            is_sorted = kind is not _Field.VALUE or (value and type(value[0]) in _ORDERS)
            return Items(sorted(items, key=self._order) if is_sorted else items)
        return value if kind is _Field.VALUE else self._renaming.get((kind, value), value)

    def _order(self, item: Any) -> list[tuple[str, int, str]]:
        """Return the position of a renamed name or part in its sequence."""
        names = [item]
        if type(item) is _Image:
            part = _part_of(item)
            names = [self.show(getattr(part, name), FIELDS[type(part)][name]) for name in _ORDERS[type(part)]]
        return [(name[0], len(name), name) for name in names]

    def read(self, part: Any, name: str, arguments: tuple[Any, ...] | None = None) -> Any:
        """Return the image of a field or of a method's result, and record the read."""
        kind = FIELDS[type(part)].get(name)
        value = getattr(part, name)
        if name == "workloads" and (counts := self._serving.get(id(part))):
            value = value.map(lambda item: evolve(item, serving=counts.get(item.name, item.serving)))
        if kind is None:
            self.reads.merging = Merging.NONE
            return value
        self.reads.fields.setdefault(type(part), {})[name, arguments] = None
        if arguments is not None:
            return value(*map(self.original, arguments))
        if kind is _Field.COUNT or (kind is _POD and isinstance(value, Items)):
            return _Counted(
                self.show(value, kind), self.reads, Merging.PODS if kind is _POD else Merging.NONE
            )
        if kind is _Field.LEADER and not isinstance(value, bool):  # whether there is one is known anyway
            return self.show(value, needs=Merging.LEADERS)
        self.reads.merging |= {_POD: Merging.PODS, _Field.LEADER: Merging.LEADERS}.get(kind, Merging.COARSE)
        return self.show(value, kind)

    def original(self, name: Any) -> Any:
        """Return the real name of the host or pod that has this name in the image."""
        name = name_of(name)
        if isinstance(name, str) and workload_of(name):
            self.reads.merging |= Merging.PODS
        originals = {new: old for (kind, old), new in self._renaming.items() if kind is not _Field.ZONE}
        return originals.get(name, name) if isinstance(name, str) else name

    def shape(self, image: Any) -> Hashable:
        """Return all that the property has ever read, as it is in an image."""
        if type(image) is _Image:
            part = _part_of(image)
            reads = list(self.reads.fields.get(type(part), ()))
            fields = (self.read(part, *read) for read in reads)
            position = self._order(image) if type(part) in _ORDERS and type(part) not in _OF_PODS else ()
            return *position, *map(self.shape, fields)
        if type(image) is _Counted:
            return tuple(image.items) if image.needs in self.reads.merging else len(image)
        if isinstance(image, Named | Items):
            return tuple(map(self.shape, image.values() if isinstance(image, Named) else image))
        return (image,)


_OF_PODS: Mapping[type, tuple[str, ...]] = {PodView: ("name",), SandboxView: ("host", "pod")}
_ORDERS = {**dict.fromkeys((HostView, MemberView, NodeView), ("name",)), **_OF_PODS}
"""The fields by which the view sorts the parts of each class."""


class _Image:
    """Stands in for a view or a part of it. Anything but reading a field of `FIELDS` rules out merging."""

    __slots__ = ("_lens", "_needs", "_part")

    def __init__(self, part: Any, lens: _Lens, needs: Merging) -> None:
        self._part = part
        self._lens = lens
        self._needs = needs

    @property  # type: ignore[misc]  # read-only
    def __class__(self) -> type:
        return type(self._part)

    def _use(self, merging: Merging = Merging.COARSE) -> Any:
        self._lens.reads.merging |= self._needs | merging
        return self._part

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            return getattr(self._part, name)
        part = self._use()
        if type(part) is WorkloadView and name in {"pods", "serving"}:
            self._lens.reads.workloads.add(str(part.name))
        if name == "runs":
            return lambda name: self._lens.read(part, "runs", (name,))
        return self._lens.read(part, name)

    def __getitem__(self, name: Any) -> Any:
        member = self._part[self._lens.original(name)]
        self._lens.read(self._part, "hosts" if isinstance(member, HostView) else "pods")
        return self._lens.show(member)

    def __contains__(self, name: Any) -> bool:
        self._lens.read(self._part, "pods")
        return self._lens.original(name) in self._part

    __iter__ = None

    def __bool__(self) -> bool:
        return True

    def __eq__(self, other: object) -> bool:
        part = self._use()
        if type(other) is _Image and isinstance(part, Part):
            other_part = other._use()
            if part is other_part or identity_of(part) != identity_of(other_part):  # only the names decide
                return bool(part is other_part or part == other_part)
        return bool(self._use(Merging.NONE) == _part_of(other))

    def __hash__(self) -> int:
        return hash(
            self.name
            if type(self._part) in _ORDERS and hasattr(self._part, "name")
            else self._use(Merging.NONE)
        )

    def __repr__(self) -> str:
        return repr(self._use(Merging.NONE))

    def __reduce_ex__(self, protocol: Any) -> Any:
        return self._use(Merging.NONE).__reduce_ex__(protocol)


def _part_of(value: Any) -> Any:
    return value._part if type(value) is _Image else value  # noqa: SLF001  # our own class


class _Counted(Sequence[Any]):
    """A sequence whose length is free to read. Any other use `needs` a finer merging."""

    def __init__(self, items: Items[Any], reads: _Reads, needs: Merging) -> None:
        self.items = items
        self.needs = needs
        self._reads = reads

    def _use(self) -> Items[Any]:
        self._reads.merging |= self.needs
        return self.items

    def __len__(self) -> int:
        return len(self.items)

    def __getitem__(self, index: Any) -> Any:
        return self._use()[index]

    def __contains__(self, item: object) -> bool:
        return item in self._use()

    def __eq__(self, other: object) -> bool:
        is_empty = isinstance(other, tuple | list) and not other
        return not self.items if is_empty else self._use() == other

    def __hash__(self) -> int:
        return hash(self._use())

    def __repr__(self) -> str:
        return repr(self._use())
