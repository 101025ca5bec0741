"""Find the pods that serve each admission webhook, and the steps of a recovery or drain that need it."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TypeAlias

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import DisruptionBudget, Kind, Need, Pod, Webhook
from seatrial.audit.dump.new_pods import NewPod
from seatrial.audit.dump.webhook_rules import CREATE_POD, Hook, Request
from seatrial.audit.pod_index import PodIndex
from seatrial.manifests.labels import NOTHING, Selector, equals, matches
from seatrial.manifests.objects import Objects
from seatrial.support.text import Identifier, say

_LOOPBACK = re.compile(r"https://(localhost|127(\.\d+){3}|\[::1\])(:\d+)?(/.*)?")

_Target: TypeAlias = tuple[str, Sequence[Mapping[str, str]]] | None
"""The namespace and possible labels of the object of a request, or None if a pod needs no such request."""


class WebhookReader:
    """Reads the webhooks that fail closed and that a recovery or a drain may call.

    Attributes:
        webhooks: The webhooks that a failure may interrupt.
        local: The names of the webhooks with a loopback URL, which run beside each API server.
    """

    def __init__(
        self,
        objects: Objects,
        hooks: Sequence[Hook],
        new: Mapping[Pod, NewPod],
        budgets: Sequence[DisruptionBudget],
    ) -> None:
        self._objects = objects
        self._new = new
        self._budgeted = {pod for budget in budgets for pod in budget.pods}
        self._with_quota = {namespace for namespace, _ in objects["ResourceQuota"]}
        self._index = PodIndex(new if hooks else ())
        closed = [hook for hook in hooks if hook.fails_closed]
        self._serving = {pod for hook in closed for pod in self._backends(hook)}
        self.webhooks: list[Webhook] = []
        self.local: list[str] = []
        for hook in closed:
            webhook = self._webhook(hook)
            if not (webhook.covered or webhook.needs):
                continue
            if _LOOPBACK.fullmatch(hook.fields["clientConfig"].text("url")):
                self.local.append(webhook.name)
            else:
                self.webhooks.append(webhook)

    def _webhook(self, hook: Hook) -> Webhook:
        name = hook.fields.text("name")
        selector = self._selector(hook)
        backends = self._backends(hook)
        covered = {}
        for pod, new in self._new.items() if hook.covers(CREATE_POD) else ():
            if (is_called := hook.selects(pod.namespace, new.labels)) is not False:
                covered[pod] = bool(is_called) and selector not in {None, NOTHING}
        needs: dict[Need, dict[Pod, str]] = defaultdict(dict)
        for need, request, target_of in self._requests():
            description = f"{request.operation} {request.resource}"
            for pod in self._new if hook.covers(request) else ():
                if (target := target_of(pod)) and hook.selects(*target) is not False:
                    needs[need].setdefault(pod, description)
        unlocated = Doubt(
            say("the dump does not show what serves the webhook {}", Identifier(name)),
            "check that it does not depend on these nodes",
            name=f"webhook:{name}",
        )
        return Webhook(
            name,
            backends,
            covered,
            dict(needs),
            is_replaceable=all(matches(selector or NOTHING, self._new[pod].labels[0]) for pod in backends),
            doubt=None if selector else unlocated,
            is_unserved=selector is not None and not (backends or hook.has_conditions),
            has_conditions=hook.has_conditions,
        )

    def _selector(self, hook: Hook) -> Selector | None:
        """Return the pod selector of a webhook's Service, or None if the dump does not show one.

        If the dump has other Services but not this one, return a selector that matches nothing.
        """
        reference = hook.fields["clientConfig"]["service"]
        services = self._objects["Service"]
        service = services.get((reference.text("namespace"), reference.text("name")))
        if service is None:
            return NOTHING if reference and services else None  # it is gone, as after an uninstall
        return frozenset(equals(*label) for label in service["spec"].text_map("selector").items()) or None

    def _backends(self, hook: Hook) -> tuple[Pod, ...]:
        namespace = hook.fields["clientConfig"]["service"].text("namespace")
        pods = self._index.select(frozenset({namespace}), self._selector(hook) or NOTHING)
        return tuple(sorted(pods, key=lambda pod: pod.name))

    def _requests(self) -> Iterator[tuple[Need, Request, Callable[[Pod], _Target]]]:
        """Yield ``(step, request, target_of)`` for each API request that a recovery or a drain may send.

        `target_of` takes a pod, and returns the namespace and labels of the request's object, or None if that
        pod needs no such request. Updates of Deployments and similar objects are absent, because their
        controllers can replace pods without them.
        """
        yield Need.START, Request("CREATE", "pods/binding"), self._subresource
        yield Need.START, Request("UPDATE", "pods/status"), self._pod
        yield Need.START, Request("CREATE", "serviceaccounts/token"), self._token
        yield Need.START, Request("UPDATE", "resourcequotas/status"), self._quota
        yield Need.START, Request("UPDATE", "jobs/status", "batch"), self._job
        yield Need.START, Request("UPDATE", "pods"), self._job_pod
        # The scheduler and the controllers stop without their leases, and nodes become unready.
        lease = Request("UPDATE", "leases", "coordination.k8s.io")
        yield Need.START, lease, lambda _: ("kube-system", [{}])
        yield Need.START, lease, lambda _: ("kube-node-lease", [{}])
        yield Need.START, Request("UPDATE", "endpoints"), self._endpoint
        yield Need.START, Request("UPDATE", "endpointslices", "discovery.k8s.io"), self._endpoint
        for operation in ("CREATE", "UPDATE", "DELETE"):
            yield Need.START, Request(operation, "volumeattachments", "storage.k8s.io"), _attachment
        yield Need.START, Request("UPDATE", "volumeattachments/status", "storage.k8s.io"), _attachment
        yield Need.START, Request("UPDATE", "nodes/status"), _attachment
        yield Need.TAINT, Request("UPDATE", "nodes"), self._node
        yield Need.TAINT, Request("UPDATE", "nodes/status"), self._node
        for need in (Need.EXPEL, Need.END):
            yield need, Request("DELETE", "pods"), self._pod
            yield need, Request("UPDATE", "pods/status"), self._pod
        yield Need.END, Request("UPDATE", "pods"), self._job_pod  # removes the Job's finalizer
        yield Need.END, Request("UPDATE", "jobs/status", "batch"), self._job
        yield Need.CORDON, Request("UPDATE", "nodes"), _any_node
        yield Need.EVICT, Request("CREATE", "pods/eviction"), self._subresource
        yield Need.EVICT, Request("UPDATE", "poddisruptionbudgets/status", "policy"), self._budget
        for operation in ("CREATE", "DELETE"):
            yield Need.JOIN, Request(operation, "nodes"), _any_node
        yield Need.JOIN, Request("UPDATE", "nodes/status"), _any_node
        yield Need.JOIN, Request("CREATE", "csinodes", "storage.k8s.io"), _any_node

    def _pod(self, pod: Pod) -> _Target:
        return pod.namespace, [pod.labels, *self._new[pod].labels]

    def _subresource(self, pod: Pod) -> _Target:
        """Return the target of a Binding or an Eviction, which may or may not have the pod's labels."""
        return pod.namespace, [{}, pod.labels]

    def _token(self, pod: Pod) -> _Target:
        dumped = self._objects["Pod"].get((pod.namespace, pod.name))
        has_token = dumped is None or any(
            "serviceAccountToken" in source
            for volume in dumped["spec"].objects("volumes")
            for source in volume["projected"].objects("sources")
        )
        return (pod.namespace, [{}]) if has_token else None

    def _quota(self, pod: Pod) -> _Target:
        return (pod.namespace, []) if pod.namespace in self._with_quota else None

    def _job(self, pod: Pod) -> _Target:
        return (pod.namespace, []) if pod.workload and pod.workload.kind == Kind.JOB else None

    def _job_pod(self, pod: Pod) -> _Target:
        return self._pod(pod) if self._job(pod) else None

    def _endpoint(self, pod: Pod) -> _Target:
        return (pod.namespace, []) if pod in self._serving else None

    def _budget(self, pod: Pod) -> _Target:
        return (pod.namespace, []) if pod in self._budgeted else None

    def _node(self, pod: Pod) -> _Target:
        node = self._objects["Node"].get(("", pod.node or ""))
        return ("", [node["metadata"].text_map("labels")]) if node else None


def _any_node(_: Pod) -> _Target:
    return "", []


def _attachment(pod: Pod) -> _Target:
    spec = pod.replacement
    may_attach = spec.drivers or any(claim.is_attachable is not False for claim in spec.exclusive_claims)
    return ("", []) if may_attach else None
