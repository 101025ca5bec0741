"""Decide which replacement pods are refused by quotas, webhooks and the other admission plugins."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import TypeAlias

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import OBJECT_COUNT, Kind, Pod, Quota, Refusal
from seatrial.audit.explanation import REFUSALS
from seatrial.audit.model.problem import Obstacle, Phase
from seatrial.audit.translation.situation import Situation
from seatrial.audit.translation.webhooks import WebhookOutages
from seatrial.support.text import Identifier, say

_Finding: TypeAlias = tuple[Pod, Refusal | Doubt]

_NEW_PRIORITY = Doubt(
    "its new pods get another priority than its running ones, which is not modelled in preemption",
    "restart its pods, and dump the cluster again",
    name="plugin:Priority",
)


def refusals(situation: Situation) -> Mapping[Pod, Refusal | Doubt]:
    """Map each moving pod whose replacement is refused to a `Refusal`, or to a `Doubt` if it only may be.

    Doubts that the user has accepted are left out.
    """
    admission = situation.cluster.admission
    findings: list[_Finding] = []
    if situation.complications.exposed:
        findings += (
            (pod, _NEW_PRIORITY) for pod in situation.movers if pod.spec.priority != pod.replacement.priority
        )
    if admission.refused or admission.quotas or admission.webhooks:
        created = [pod for pod in situation.movers if _is_recreated(situation, pod)]
        starting = [pod for pod in situation.movers if pod.phase in {Phase.PENDING, Phase.STARTING}]
        findings += ((pod, admission.refused[pod]) for pod in created if pod in admission.refused)
        for quota in admission.quotas:
            if charged := [pod for pod in created if pod in quota.charged]:
                findings += _by_quota(quota, charged, *_freed(situation, quota, set(charged)))
        findings += WebhookOutages(situation).refusals(created, starting)
    # The last entry for a pod wins, and refusals sort last, so a certain refusal overrides a doubt.
    return dict(sorted(_unaccepted(situation, findings), key=lambda finding: isinstance(finding[1], Refusal)))


def refused_daemons(situation: Situation) -> dict[str, Doubt]:
    """Map the name of each DaemonSet whose pod on a surge node may be refused to the reason."""
    if not situation.surge:
        return {}
    index = situation.index
    admission = index.cluster.admission
    daemons = [pod for node in situation.drain for pod in index.pods_on[node] if pod.is_node_bound]
    findings = list(WebhookOutages(situation).refusals(daemons))
    findings += ((pod, admission.refused[pod]) for pod in daemons if pod in admission.refused)
    findings += (
        (pod, doubt)
        for pod in daemons
        for doubt in pod.replacement.doubts
        if doubt.name.startswith("plugin:")
    )
    for quota in admission.quotas:
        for pod in filter(quota.charged.__contains__, daemons):  # the old pod is still running
            findings += _by_quota(quota, [pod], Counter(), Counter())
    return {
        pod.workload.name: _on_surge_node(cause)
        for pod, cause in _unaccepted(situation, findings)
        if pod.workload
    }


def _unaccepted(situation: Situation, findings: Sequence[_Finding]) -> list[_Finding]:
    accepted = situation.cluster.accepted
    return [
        (pod, cause) for pod, cause in findings if isinstance(cause, Refusal) or cause.name not in accepted
    ]


def _on_surge_node(cause: Refusal | Doubt) -> Doubt:
    if isinstance(cause, Doubt):
        return cause
    refusal = REFUSALS[cause.obstacle]
    return Doubt(say("on a new node, {}", say(refusal.reason, Identifier(cause.name))), refusal.remedy)


def _is_recreated(situation: Situation, pod: Pod) -> bool:
    """Return whether the controller of a pod may try to create a replacement for it."""
    assert pod.workload is not None
    is_awaited = pod.workload.waits_for_old_pod and situation.is_on_cut_off_node(pod)
    return pod.workload.kind != Kind.POD and not is_awaited and situation.may_be_replaced(pod)


def _by_quota(
    quota: Quota, created: Sequence[Pod], surely_freed: Counter[str], maybe_freed: Counter[str]
) -> Iterator[_Finding]:
    """Yield ``(pod, refusal or doubt)`` for each pod in `created` whose replacement a quota may refuse.

    A controller retries a refused pod, so only the usage after the old pods have ended matters.
    `surely_freed` and `maybe_freed` are the least and the most that the old pods give back.
    """
    charged = Counter[str]()
    for pod in created:
        charged.update(quota.charged[pod])
    for pod in created:
        is_sure = pod not in quota.unsure
        lacking = quota.unspecified.get(pod)
        if lacking and is_sure:
            yield pod, Refusal(Obstacle.QUOTA, f"{quota.name} (which requires {lacking})")
        elif lacking:
            reason = say(
                "the quota {} requires {}, which it lacks unless admission adds it",
                Identifier(quota.name),
                Identifier(lacking),
            )
            yield (
                pod,
                Doubt(
                    reason,
                    say("set {}, or add limits,priorityclasses to kubectl get", Identifier(lacking)),
                    "a quota requires a request or limit that its pods lack",
                    name="plugin:ResourceQuota",
                ),
            )
        for resource, hard in quota.hard.items():
            amount = quota.charged[pod].get(resource, 0)
            least, most = quota.used[resource]
            name = f"{quota.name} ({resource})"
            # The refusal is certain if this pod alone exceeds the quota in the best case. It is possible if
            # all new pods together exceed the quota in the worst case.
            if amount and is_sure and least - maybe_freed[resource] + amount > hard:
                yield pod, Refusal(Obstacle.QUOTA, name)
            elif amount and most - surely_freed[resource] + charged[resource] > hard:
                reason = say("the quota {} may not admit all new pods", Identifier(name))
                yield (
                    pod,
                    Doubt(
                        reason,
                        REFUSALS[Obstacle.QUOTA].remedy,
                        "a quota may not admit all new pods",
                    ),
                )


def _freed(situation: Situation, quota: Quota, replaced: set[Pod]) -> tuple[Counter[str], Counter[str]]:
    """Return how much of a quota the old pods certainly give back, and how much they may."""
    surely = Counter[str]()
    maybe = Counter[str]()
    for pod in filter(quota.held.__contains__, situation.movers):
        freed = dict(quota.held[pod])
        if situation.is_on_cut_off_node(pod):
            freed.pop(OBJECT_COUNT, None)
        maybe.update(freed)
        if pod.may_never_end:
            freed.pop(OBJECT_COUNT, None)
        if pod in replaced:
            surely.update(freed)
    return surely, maybe
