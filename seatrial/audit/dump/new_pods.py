"""Predict how admission changes or refuses the pod that a controller creates as a replacement."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import permutations

from attrs import evolve, frozen

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import Kind, Pod, Refusal
from seatrial.audit.dump.limit_ranges import range_violations, with_defaults
from seatrial.audit.dump.openshift import constraint_of, ungranted_field, with_granted_contexts
from seatrial.audit.dump.pod_security import security_violation
from seatrial.audit.dump.priorities import Priorities
from seatrial.audit.dump.resources import read_requests
from seatrial.audit.dump.webhook_rules import CREATE_POD, Hook
from seatrial.audit.model.problem import Obstacle, Phase
from seatrial.manifests.fields import EMPTY, Fields
from seatrial.manifests.objects import WEBHOOK_KINDS, Objects
from seatrial.support.text import Identifier, say

_MAX_RANGES = 4
"""The most LimitRanges of a namespace for which all orders are tried. They apply in no fixed order."""

_PLUGINS = {
    Obstacle.POD_SECURITY: ("PodSecurity", "the Pod Security level {} may refuse the new pod"),
    Obstacle.LIMIT_RANGE: ("LimitRanger", "the LimitRange {} may refuse the new pod"),
    Obstacle.PRIORITY_CLASS: ("Priority", "the PriorityClass {}, so the new pod may be refused"),
}
_TRY_IT = "create a pod from its template with kubectl create --dry-run=server"
_REVIEW_IT = "check that its service account may use a security context constraint that allows it"
_CLOSING = Doubt("its namespace is being deleted, and admits no new pod", "leave it out with --ignore")
_MANY_RANGES = Doubt(
    say("more than {} LimitRanges in a namespace are not modelled", _MAX_RANGES),
    "merge them",
    name="plugin:LimitRanger",
)
_OTHER_CLASS = Doubt(
    "its pods have another PriorityClass than its template gives", _TRY_IT, name="plugin:Priority"
)


@frozen
class NewPod:
    """The replacement of a pod, as admission sees it.

    Attributes:
        labels: The sets of labels that it may have.
        specs: The specs that it may have. The first comes from its template, if the dump has one.
        is_certain: Whether the dump shows everything that could change it.
        refusal: Why admission refuses it or may refuse it, or None.
    """

    labels: tuple[Mapping[str, str], ...]
    specs: tuple[Fields, ...]
    is_certain: bool
    refusal: Refusal | Doubt | None


def controller_of(objects: Objects, pod: Pod) -> Fields:
    """Return the object that has the template of a pod's replacement, or an empty one."""
    if pod.workload is None or pod.workload.kind == Kind.POD:
        return EMPTY
    if pod.workload.kind == Kind.DEPLOYMENT:
        dumped = objects["Pod"].get((pod.namespace, pod.name), EMPTY)
        for owner in dumped["metadata"].objects("ownerReferences"):
            if replica_set := objects[Kind.REPLICA_SET].get((pod.namespace, owner.text("name"))):
                return replica_set
    name = pod.workload.name.rpartition("/")[2]
    return objects[pod.workload.kind].get((pod.namespace, name), EMPTY)


class NewPodReader:
    """Predicts the replacements of pods by running their templates through the built-in admission plugins.

    A mutating webhook may change the new pod as it changed the running one. If there may be such a webhook,
    both the template and the running pod are checked, and a refusal is certain only if both are refused.
    """

    def __init__(self, objects: Objects, hooks: Sequence[Hook]) -> None:
        self._objects = objects
        self._priorities = Priorities(objects)
        self._mutators = [hook for hook in hooks if hook.is_mutating and hook.covers(CREATE_POD)]
        self._has_webhooks = self._priorities.are_dumped or any(objects[kind] for kind in WEBHOOK_KINDS)
        self._has_ranges = self._priorities.are_dumped or bool(objects["LimitRange"])
        self._ranges: dict[str, list[Fields]] = defaultdict(list)
        for (namespace, _), limit_range in sorted(objects["LimitRange"].items()):
            self._ranges[namespace].append(limit_range)
        self._has_rules = (
            self._has_webhooks
            or self._has_ranges
            or bool(objects["Namespace"] or objects["ResourceQuota"])
            or any(map(constraint_of, objects["Pod"].values()))
        )

    def read(self, pod: Pod) -> tuple[Pod, NewPod]:
        """Return an updated pod, and the prediction of its replacement.

        In the updated pod, `Pod.replacement` has the requests, priority and doubts that result from
        admission.
        """
        if not self._has_rules:
            return pod, NewPod((pod.labels,), (), is_certain=False, refusal=None)
        running = self._objects["Pod"].get((pod.namespace, pod.name), EMPTY)
        template = controller_of(self._objects, pod)["spec"]["template"]
        labels = {key: value for key, value in pod.labels.items() if key not in pod.added_labels}
        labels |= template["metadata"].text_map("labels")
        may_change = not self._has_webhooks or any(
            hook.selects(pod.namespace, [labels]) is not False for hook in self._mutators
        )
        sources = [template] if template["spec"] else []
        if not sources or (running and (may_change or not self._has_ranges)):
            sources.append(running)
        specs = []
        verdicts = []
        for source in sources:
            submitted = self._submitted(source["spec"], running["spec"], is_running=source is running)
            for spec, refusals in self._admit(
                pod.namespace, submitted, with_granted_contexts(source, running)
            ):
                specs.append(spec)
                verdicts.append(refusals)
        refusal = verdicts[0][0] if all(verdicts) else None
        new = NewPod(
            (labels, pod.labels) if may_change else (labels,),
            tuple(specs),
            self._has_ranges and not may_change,
            refusal or (_CLOSING if self._is_closing(pod.namespace) else None),
        )
        doubts = () if refusal else tuple(self._doubts(pod.namespace, specs, verdicts))
        if not refusal and (field := ungranted_field(template, running)):
            reason = say(
                "its template asks for more than OpenShift granted its running pod ({})", Identifier(field)
            )
            doubts += (Doubt(reason, _REVIEW_IT, name="plugin:SecurityContextConstraint"),)
        return self._updated(pod, new, doubts), new

    def _submitted(self, spec: Fields, running: Fields, *, is_running: bool) -> Fields:
        """Return a spec as it should be submitted to the simulated admission plugins.

        A running pod's spec loses its priority and preemption policy, which admission computes again. A
        template gets the running pod's overhead and, if the dump has no PriorityClasses, its class name.
        """
        if is_running:
            return spec.updated({"priority": None, "preemptionPolicy": None})
        names = ("overhead",) if self._priorities.are_dumped else ("overhead", "priorityClassName")
        added = {name: running.content[name] for name in names if name in running}
        return Fields({**added, **spec.content}, spec.path) if added else spec

    def _admit(self, namespace: str, spec: Fields, secured: Fields) -> Iterator[tuple[Fields, list[Refusal]]]:
        """Yield the spec with defaults applied, and its refusals, for each order of the LimitRanges.

        Pod Security is checked against `secured`. With more than `_MAX_RANGES` ranges, two orders are tried.
        """
        spec, bad_class = self._priorities.resolve(spec)
        insecure = security_violation(self._namespace(namespace), secured)
        ranges = self._ranges[namespace]
        for order in permutations(ranges) if len(ranges) <= _MAX_RANGES else (ranges, list(reversed(ranges))):
            filled = with_defaults(spec, order)
            refusals = [Refusal(Obstacle.PRIORITY_CLASS, bad_class)] if bad_class else []
            refusals += (Refusal(Obstacle.LIMIT_RANGE, rule) for rule in range_violations(filled, order))
            if insecure:
                refusals.append(Refusal(Obstacle.POD_SECURITY, insecure))
            yield filled, refusals

    def _namespace(self, name: str) -> Fields:
        return self._objects["Namespace"].get(("", name), EMPTY)

    def _is_closing(self, namespace: str) -> bool:
        dumped = self._namespace(namespace)
        return "deletionTimestamp" in dumped["metadata"] or dumped["status"].text("phase") == "Terminating"

    def _doubts(
        self, namespace: str, specs: Sequence[Fields], verdicts: Sequence[Sequence[Refusal]]
    ) -> Iterator[Doubt]:
        """Yield the doubts about a new pod that is admitted with at least one of its possible specs."""
        for obstacle, name in dict.fromkeys(refusal for refusals in verdicts for refusal in refusals):
            plugin, reason = _PLUGINS[obstacle]
            yield Doubt(say(reason, Identifier(name)), _TRY_IT, name=f"plugin:{plugin}")
        if len(self._ranges[namespace]) > _MAX_RANGES:
            yield _MANY_RANGES
        if self._priorities.are_dumped and len({spec.integer("priority") for spec in specs}) > 1:
            yield _OTHER_CLASS

    def _updated(self, pod: Pod, new: NewPod, doubts: tuple[Doubt, ...]) -> Pod:
        if pod.workload is None or pod.workload.kind == Kind.POD or pod.phase is Phase.PENDING:
            return pod
        replacement = pod.replacement
        if doubts:
            replacement = evolve(replacement, doubts=replacement.doubts + doubts)
        if self._ranges[pod.namespace]:
            requests = Counter(dict(replacement.requests))
            for spec in new.specs:
                requests |= Counter(dict(read_requests(spec)))
            replacement = evolve(replacement, requests=frozenset(requests.items()))
        if self._priorities.are_dumped and "priority" in (spec := new.specs[-1]):
            replacement = evolve(
                replacement,
                priority=spec.integer("priority"),
                may_preempt=spec.text("preemptionPolicy") != "Never",
            )
        if replacement == pod.replacement:
            return pod
        return evolve(pod, spec=pod.spec if pod.node else replacement, replacement=replacement)
