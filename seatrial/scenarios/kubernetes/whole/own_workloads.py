"""The parameter ``--workloads``, and the text in which traces and commands hold its value.

The text has an entry such as ``postgres=3+stateful+apart:zone`` for each workload, in the order of the names.
Trace ids hash it, so the text of given workloads must never change.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from os import PathLike
from typing import Any

from attrs import evolve, frozen

from seatrial.core.errors import WrongUsage
from seatrial.core.lists import read_words
from seatrial.core.note import Note, NoteKind
from seatrial.core.parameter import ParameterValue, TextParameter, Values
from seatrial.manifests.limits import RESERVED_NAME, refuse_too_many
from seatrial.model.kubernetes.workloads import FOREVER, Constraint, ConstraintKind, Workload
from seatrial.support.printable import printable
from seatrial.support.text import Identifier, say

_NAME = r"[a-z0-9](?:[-.a-z0-9]{0,251}[a-z0-9])?"
_CONSTRAINT = re.compile(
    r"\+(?P<prefer>prefer-)?(?P<kind>spread|apart|volume):(?P<domain>host|zone)"
    r"(?::skew@(?P<skew>[1-9]\d{0,18}))?(?::domains@(?P<domains>[1-9]\d{0,18}))?"
    rf"(?P<ready>:ready)?(?P<workers>:workers)?(?::of(?P<of>(?:@{_NAME})+))?"
)
_ENTRY = re.compile(
    rf"(?P<name>{_NAME})=(?P<replicas>\d{{1,19}})(?P<stateful>\+stateful)?(?P<parallel>\+parallel)?"
    r"(?:\+needs:(?P<needed>[1-9]\d{0,2}))?(?:\+tolerates:(?P<toleration>\d{1,19}|forever))?(?P<rules>\+.*)?",
    re.ASCII,
)
_EXAMPLE = "names with numbers of replicas, such as api=3,billing=1"


class ReadWorkloads(str):
    """The text of workloads from manifests, with what a report says about those, and a trace omits."""

    __slots__ = ("paths", "skipped_kinds")

    paths: list[str]
    """The files and directories, or nothing if a command could not read them again."""
    skipped_kinds: tuple[str, ...]


@frozen
class Workloads(TextParameter):
    """A parameter for the user's own workloads: paths of manifests, or names with numbers of replicas."""

    @property
    def metavar(self) -> str:
        return "MANIFESTS"

    @property
    def range(self) -> str:
        return f"files or directories of manifests, or {_EXAMPLE}"

    def validate(self, value: object, before: Values) -> str | None:  # overrides
        if value is None or value == "none":
            return None
        if isinstance(value, ReadWorkloads):
            return value
        if isinstance(value, Mapping) and value:
            return self.validate_stored(",".join(f"{name}={count!r}" for name, count in value.items()))
        if isinstance(value, str) and "=" in value and "/" not in value:
            return self.validate_stored(",".join(read_words(re.sub(r"\s*=\s*", "=", value))))
        return self._from_manifests(value)

    def validate_stored(self, text: str) -> str:
        return _write(_parse(text))

    def _from_manifests(self, value: object) -> ReadWorkloads:
        from seatrial.manifests.files import lasting_paths, read_texts  # noqa: PLC0415  # YAML is slow to import
        from seatrial.manifests.workloads import read_workloads  # noqa: PLC0415

        sources: Sequence[Any] = value if isinstance(value, list | tuple) else [value]
        if not sources or not all(isinstance(source, str | PathLike) and source for source in sources):
            raise WrongUsage(f"invalid {self.option}: {value!r}; use {self.range}")
        workloads, skipped_kinds = read_workloads(read_texts(sources))
        text = ReadWorkloads(self.validate_stored(_write(workloads)))
        text.paths = lasting_paths(sources)
        text.skipped_kinds = skipped_kinds
        return text

    def brief_value(self, value: Any, before: Values) -> ParameterValue:
        if isinstance(value, ReadWorkloads) and value.paths:
            return ",".join(value.paths)
        return super().brief_value(value, before)


WORKLOADS = Workloads("workloads", "your own Deployments and StatefulSets", None, none_means="web and db")


def own_workloads(values: Values) -> tuple[Workload, ...]:
    """Return the user's workloads, or nothing if the cluster has the default ones."""
    text = values[WORKLOADS.name]
    return _parse(str(text)) if text else ()


def notes_on_workloads(values: Values) -> Iterator[Note]:
    """Yield what the model leaves out of the user's workloads, if there are any."""
    text = values[WORKLOADS.name]
    if text:
        audit = Identifier("seatrial audit")
        yield Note(
            NoteKind.ASSUMPTION,
            say("every worker suits every pod ({} checks requests and node selectors)", audit),
        )
    if isinstance(text, ReadWorkloads) and text.skipped_kinds:
        kinds = [Identifier(printable(kind)) for kind in text.skipped_kinds]
        yield Note(NoteKind.ASSUMPTION, say("no other pods matter (skipped kinds: {})", kinds))


@lru_cache(32)
def _parse(text: str) -> tuple[Workload, ...]:
    workloads = sorted(map(_parse_entry, text.split(",")), key=lambda workload: workload.name)
    refuse_too_many(len(workloads), sum(workload.replicas for workload in workloads))
    names = [workload.name for workload in workloads]
    for workload in workloads:
        if names.count(workload.name) > 1 or workload.name == RESERVED_NAME:
            raise WrongUsage(f"invalid --workloads: the name {workload.name} is taken; use another")
        if unknown := {name for rule in workload.constraints for name in rule.counted}.difference(names):
            raise WrongUsage(f"invalid --workloads: {workload.name} refers to {min(unknown)}; add that too")
    return _with_mutual_repulsion(workloads)


def _with_mutual_repulsion(workloads: Sequence[Workload]) -> tuple[Workload, ...]:
    """Give each workload the anti-affinity that others have for it, since that repels in both directions."""
    rules = {workload.name: set(workload.constraints) for workload in workloads}
    for workload in workloads:
        for rule in (item for item in workload.constraints if item.kind is ConstraintKind.APART):
            for other in rule.counted:
                repelling = (own for own in rules[other] if workload.name in own.counted)
                if rule not in [evolve(own, counted=rule.counted) for own in repelling]:
                    rules[other].add(evolve(rule, counted=(workload.name,)))
    return tuple(evolve(item, constraints=tuple(sorted(rules[item.name]))) for item in workloads)


def _parse_entry(text: str) -> Workload:
    entry = _ENTRY.fullmatch(text)
    rules = list(_CONSTRAINT.finditer(entry["rules"] or "")) if entry else []
    if entry is None:
        raise WrongUsage(f"invalid --workloads: {text!r}; use lowercase Kubernetes {_EXAMPLE}")
    if unknown := _CONSTRAINT.sub("", entry["rules"] or ""):
        raise WrongUsage(
            f"invalid --workloads: {unknown!r} in {text!r} is no rule; use one such as +spread:zone"
        )
    toleration = entry["toleration"]
    constraints = (
        Constraint(
            ConstraintKind(rule["kind"]),
            by_zone=rule["domain"] == "zone",
            counted=tuple(sorted(rule["of"].split("@")[1:])) if rule["of"] else (entry["name"],),
            is_required=not rule["prefer"],
            max_skew=int(rule["skew"] or 1),
            min_domains=int(rule["domains"] or 1),
            honors_taints=bool(rule["ready"]),
            counts_control_planes=not rule["workers"],
        )
        for rule in rules
    )
    return Workload(
        entry["name"],
        int(entry["replicas"]),
        is_stateful=bool(entry["stateful"]),
        is_parallel=bool(entry["parallel"]),
        needed=int(entry["needed"]) if entry["needed"] else None,
        toleration=FOREVER if toleration == "forever" else int(toleration) if toleration else None,
        constraints=tuple(sorted(set(constraints))),
    )


def _write(workloads: Sequence[Workload]) -> str:
    return ",".join("+".join(_traits(workload)) for workload in workloads)


def _traits(workload: Workload) -> Iterator[str]:
    toleration = workload.toleration
    traits = {
        f"{workload.name}={workload.replicas}": True,
        "stateful": workload.is_stateful,
        "parallel": workload.is_parallel,
        f"needs:{workload.needed}": workload.needed is not None,
        f"tolerates:{'forever' if toleration == FOREVER else toleration}": toleration is not None,
    }
    yield from (text for text, applies in traits.items() if applies)
    for rule in workload.constraints:
        parts = {
            rule.kind.value if rule.is_required else f"prefer-{rule.kind.value}": True,
            "zone" if rule.by_zone else "host": True,
            f"skew@{rule.max_skew}": rule.max_skew != 1,
            f"domains@{rule.min_domains}": rule.min_domains != 1,
            "ready": rule.honors_taints,
            "workers": not rule.counts_control_planes,
            "@".join(("of", *rule.counted)): rule.counted != (workload.name,),
        }
        yield ":".join(text for text, applies in parts.items() if applies)
