"""Translate API requests into etcd writes.

Each handler returns a `StoreWrite`, `REFUSED` if a precondition fails, or `DONE` for a no-op.
"""

from collections.abc import Callable
from typing import Any

from attrs import frozen

from seatrial.core.process import replace
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.api.objects import Key, Lease, Node, Pod, Scale, TaintEffect, Value
from seatrial.model.kubernetes.api.requests import (
    Bind,
    Create,
    Delete,
    Ended,
    Heartbeat,
    Report,
    Request,
    Resize,
    Result,
    SingleTaint,
    Taint,
    Update,
)
from seatrial.model.kubernetes.rules import Kubernetes


@frozen
class StoreWrite:
    """A write to one key. A value of None deletes the key."""

    key: Key
    value: Value | None


REFUSED, DONE = Result.REFUSED, Result.ACKNOWLEDGED

Effect = StoreWrite | Result


def effect_of(rules: Kubernetes, request: Request, data: Data) -> Effect:
    """Return the write that `request` causes, or its result if nothing is written."""
    return EFFECTS[type(request)](rules, request, data)


def on_create(rules: Kubernetes, create: Create, data: Data) -> Effect:
    if not rules.name_is_free(data.find(create.value.key)):
        return REFUSED
    return StoreWrite(create.value.key, create.value)


def on_update(rules: Kubernetes, update: Update, data: Data) -> Effect:
    key = update.value.key
    if not rules.revision_matches(update.revision, rules.revision_of(data.find(key))):
        return REFUSED
    return StoreWrite(key, update.value)


def on_delete(rules: Kubernetes, delete: Delete, data: Data) -> Effect:
    item = data.find(delete.key)
    if item is None:
        return REFUSED
    pod = item.value
    if not isinstance(pod, Pod):
        return StoreWrite(delete.key, None)
    if delete.uid and not rules.is_same_pod(delete.uid, pod):
        return REFUSED
    if rules.deletes_immediately(pod, force=delete.force):
        return StoreWrite(delete.key, None)
    if pod.deleting:
        return DONE
    return StoreWrite(delete.key, replace(pod, deleting=True, evicted=delete.evict))


def on_bind(rules: Kubernetes, bind: Bind, data: Data) -> Effect:
    pod = data.pod(bind.pod)
    if pod is None or not rules.is_same_pod(bind.uid, pod) or not rules.may_bind(pod):
        return REFUSED
    return StoreWrite(pod.key, replace(pod, node=bind.node))


def on_report(rules: Kubernetes, report: Report, data: Data) -> Effect:
    pod = data.pod(report.pod)
    if pod is None or not rules.is_same_pod(report.uid, pod) or pod.node != report.node:
        return REFUSED
    if pod.address == report.address:
        return DONE
    return StoreWrite(pod.key, replace(pod, address=report.address))


def on_ended(rules: Kubernetes, ended: Ended, data: Data) -> Effect:
    pod = data.pod(ended.pod)
    if pod is None or not rules.is_same_pod(ended.uid, pod) or pod.node != ended.node:
        return REFUSED
    return StoreWrite(pod.key, None) if pod.deleting else REFUSED


def on_heartbeat(rules: Kubernetes, heartbeat: Heartbeat, data: Data) -> Effect:
    item = data.find(("lease", heartbeat.node))
    if item is None or not isinstance(item.value, Lease):
        return REFUSED
    return StoreWrite(item.key, replace(item.value, renewals=item.value.renewals + 1))


def on_taint(rules: Kubernetes, taint: Taint, data: Data) -> Effect:
    item = data.find(("node", taint.node))
    if item is None or not isinstance(item.value, Node):
        return REFUSED
    node = item.value
    effects = (taint.effect,) if isinstance(taint, SingleTaint) else tuple(TaintEffect)
    changed = node.with_taints(
        no_schedule=taint.tainted if TaintEffect.NO_SCHEDULE in effects else node.tainted,
        no_execute=taint.tainted if TaintEffect.NO_EXECUTE in effects else node.no_execute,
    )
    if (changed.tainted, changed.no_execute) == (node.tainted, node.no_execute):
        return DONE
    return StoreWrite(item.key, changed)


def on_resize(rules: Kubernetes, resize: Resize, data: Data) -> Effect:
    item = data.find(("scale", resize.name))
    if item is None or not isinstance(item.value, Scale):
        return REFUSED
    return StoreWrite(item.key, replace(item.value, replicas=resize.replicas))


EFFECTS: dict[type[Request], Callable[[Kubernetes, Any, Data], Effect]] = {
    Create: on_create,
    Update: on_update,
    Delete: on_delete,
    Bind: on_bind,
    Report: on_report,
    Ended: on_ended,
    Heartbeat: on_heartbeat,
    Taint: on_taint,
    SingleTaint: on_taint,
    Resize: on_resize,
}
