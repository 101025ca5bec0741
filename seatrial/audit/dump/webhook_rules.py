"""Decide which requests the API server sends to an admission webhook."""

from collections.abc import Mapping, Sequence
from functools import cache
from typing import NamedTuple

from seatrial.manifests.fields import Fields
from seatrial.manifests.labels import Selector, matches
from seatrial.manifests.objects import WEBHOOK_KINDS, Objects
from seatrial.manifests.selectors import read_selector, selects_namespace

_CLUSTER_SCOPED = frozenset({"nodes", "csinodes", "volumeattachments"})


class Request(NamedTuple):
    """A kind of request to version v1 of an API group. `resource` may have a subresource."""

    operation: str
    resource: str
    group: str = ""


CREATE_POD = Request("CREATE", "pods")


class Hook:
    """One webhook of a configuration, with the rules and selectors that decide when it is called.

    If `fails_closed` is true, the API server refuses matching requests while the webhook is unreachable.
    """

    def __init__(self, objects: Objects, kind: str, configuration: Fields, fields: Fields) -> None:
        default = "Ignore" if configuration.text("apiVersion").endswith("v1beta1") else "Fail"
        self.fields = fields
        self.is_mutating = kind == "MutatingWebhookConfiguration"
        self.fails_closed = fields.text("failurePolicy", default) != "Ignore"
        self._objects = objects
        self._object_selector = self._selector("objectSelector")
        self.has_conditions = bool(fields.objects("matchConditions"))
        self._selects_namespace = cache(self._match_namespace)

    def covers(self, request: Request) -> bool:
        """Return whether one of the webhook's rules matches a kind of request, ignoring its selectors."""
        resource, _, subresource = request.resource.partition("/")
        wanted = {
            "operations": {request.operation, "*"},
            "apiGroups": {request.group, request.group or "null", "*"},  # Rancher writes "null" for ""
            "resources": {
                f"{name}/{part}".removesuffix("/") for name in (resource, "*") for part in (subresource, "*")
            },
        }
        if not request.group or self.fields.text("matchPolicy") == "Exact":
            wanted["apiVersions"] = {"v1", "*"}
        other_scope = "Namespaced" if resource in _CLUSTER_SCOPED else "Cluster"
        return any(
            rule.text("scope") != other_scope
            and all(not values.isdisjoint(rule.texts(name)) for name, values in wanted.items())
            for rule in self.fields.objects("rules")
        )

    def selects(self, namespace: str, labels: Sequence[Mapping[str, str]]) -> bool | None:
        """Return whether the webhook's selectors match an object, or None if that is uncertain.

        `labels` lists the sets of labels that the object may have, and is empty if they are unknown.
        `namespace` is "" for an object without one, such as a node. Match conditions make any match
        uncertain.
        """
        in_namespace = self._selects_namespace(namespace) if namespace else True
        matched = {matches(self._object_selector, candidate) for candidate in labels}
        if in_namespace is False or matched == {False}:
            return False
        return True if in_namespace and matched == {True} and not self.has_conditions else None

    def _match_namespace(self, name: str) -> bool | None:
        return selects_namespace(self._objects, self._selector("namespaceSelector"), name)

    def _selector(self, name: str) -> Selector:
        """Read one of the webhook's selectors. Unlike most selectors, a missing one matches everything."""
        return read_selector(self.fields, name) if name in self.fields else frozenset()


def read_hooks(objects: Objects) -> list[Hook]:
    return [
        Hook(objects, kind, configuration, fields)
        for kind in WEBHOOK_KINDS
        for _, configuration in sorted(objects[kind].items())
        for fields in configuration.objects("webhooks")
    ]
