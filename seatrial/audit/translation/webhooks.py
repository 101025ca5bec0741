"""Decide which steps of a recovery or a drain are refused because an admission webhook is down.

A webhook that fails closed refuses requests while none of its pods is ready. Most requests are retried, so
only a lasting outage stops them. A cordon, an eviction and the deletion of a pod from a tainted node are not
retried, so even a short outage can stop those.

An outage can last because the webhook's own pods need a webhook. For example, a webhook that checks all new
pods and loses its only pod refuses the replacement of that pod.

Dependencies can be indirect, so every webhook that may be interrupted is first assumed to stay down. A
webhook is cleared if its pods can return despite the outages that remain, and this repeats until nothing
changes. Webhooks that wait for each other in a cycle are therefore never cleared.
"""

from collections.abc import Collection, Iterator

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import DisruptionBudget, Need, Pod, Refusal, Webhook
from seatrial.audit.explanation import REFUSALS
from seatrial.audit.model.problem import Obstacle, Phase
from seatrial.audit.translation.situation import Situation
from seatrial.model.kubernetes.masks import contains
from seatrial.support.text import Identifier, say


class WebhookOutages:
    """Finds the webhooks that a failure may interrupt, and the requests that they may then refuse."""

    def __init__(self, situation: Situation) -> None:
        self._situation = situation
        webhooks = situation.cluster.admission.webhooks
        self._interrupted = [webhook for webhook in webhooks if may_lose_all_backends(situation, webhook)]
        self._lasting = set(self._interrupted)
        self._doubted = self._unaccepted()
        while returning := set(filter(self._returns, self._lasting)):
            self._lasting -= returning
            self._doubted = self._unaccepted()

    def refusals(
        self, created: Collection[Pod], others: Collection[Pod] = ()
    ) -> Iterator[tuple[Pod, Refusal | Doubt]]:
        """Yield ``(pod, refusal or doubt)`` for each pod that a webhook outage may keep from being ready.

        The pods in `created` need a replacement. Those in `others` exist, and only need to be bound or start.
        """
        for webhook in self._interrupted:
            is_lasting = webhook in self._lasting
            is_dead = all(self._never_serves(webhook, pod) for pod in webhook.backends)
            victims = self._situation.complications.exposed if is_lasting else ()
            lowest = min(
                (pod.spec.priority for pod in victims if _request(webhook, pod, Need.END)), default=None
            )
            for pod in created:
                if is_dead and webhook.covered.get(pod):
                    yield pod, Refusal(Obstacle.WEBHOOK, webhook.name)
                elif request := self._refused(webhook, pod):
                    yield pod, self._doubt(webhook, request)
                elif lowest is not None and pod.replacement.priority > lowest:
                    yield pod, self._doubt(webhook, "preemption")
            for pod in others if is_lasting else ():
                if request := _request(webhook, pod, Need.START):
                    yield pod, self._doubt(webhook, request)

    def drain_doubts(self) -> Iterator[Doubt]:
        """Yield a doubt for each webhook that may make the drain fail, or wait for ever."""
        situation = self._situation
        if not situation.drain:
            return
        has_several_steps = len(situation.drain) > 1 or bool(situation.batch)
        for webhook in self._doubted:
            of_nodes = [Need.JOIN] if situation.surge else []
            if has_several_steps or not any(map(situation.is_ready, webhook.backends)):
                of_nodes.append(Need.CORDON)  # the first cordon comes before any eviction
            requests = [min(webhook.needs[need].values()) for need in of_nodes if need in webhook.needs]
            of_pods = (Need.EVICT, Need.END) if webhook in self._lasting else (Need.EVICT,)
            evicted = [pod for node in situation.drain for pod in situation.index.pods_on[node]]
            evicted += filter(situation.may_be_replaced, situation.movers)
            requests += (_request(webhook, pod, *of_pods) for pod in evicted if not pod.is_node_bound)
            if request := next(filter(None, requests), ""):
                yield self._doubt(webhook, request)

    def _unaccepted(self) -> list[Webhook]:
        accepted = self._situation.cluster.accepted
        return [webhook for webhook in self._interrupted if self._doubt(webhook, "").name not in accepted]

    def _doubt(self, webhook: Webhook, request: str) -> Doubt:
        """Return the doubt that a webhook may refuse a request.

        The user can accept a short outage. A doubt about a lasting outage gets no name for ``--accept``,
        unless the webhook has match conditions that may exempt the request.
        """
        if webhook.is_unserved:
            return Doubt(
                say(
                    "the webhook {} has no pod in the dump, and refuses {} without one",
                    Identifier(webhook.name),
                    request,
                ),
                "start its pods, add them and its Service to the dump, or delete its configuration",
            )
        if webhook.doubt:
            return webhook.doubt
        reason = say(
            "the webhook {} refuses {} if none of its own pods is ready", Identifier(webhook.name), request
        )
        remedy = REFUSALS[Obstacle.WEBHOOK].remedy
        name = f"webhook:{webhook.name}"
        if webhook in self._lasting and not webhook.has_conditions:
            return Doubt(
                reason, say("{}; it may stay down, so --accept {} does not apply", remedy, Identifier(name))
            )
        return Doubt(reason, remedy, name=name)

    def _returns(self, webhook: Webhook) -> bool:
        """Return whether an interrupted webhook is certain to get a ready pod again.

        Its pods must be expected to recover, and must not need a request that a webhook outage may refuse.
        """
        return (
            webhook.is_replaceable
            and webhook not in self._situation.complications.failing
            and any(pod.phase is Phase.READY for pod in webhook.backends)
            and not any(self._refused(other, pod) for other in self._doubted for pod in webhook.backends)
        )

    def _refused(self, webhook: Webhook, pod: Pod) -> str:
        """Return a request that a pod's replacement needs and that the webhook may never admit, or ""."""
        is_lost = self._situation.is_evicted(pod)
        needs = [Need.EXPEL] if is_lost else []
        if webhook in self._lasting:
            if pod in webhook.covered:
                return "new pods"
            needs.append(Need.START)
            if is_lost:
                needs.append(Need.TAINT)
            if self._may_wait_for_old_pod(pod):
                needs.append(Need.END)
        return _request(webhook, pod, *needs)

    def _may_wait_for_old_pod(self, pod: Pod) -> bool:
        index = self._situation.index
        return bool(
            (pod.workload and pod.workload.waits_for_old_pod)
            or pod.is_per_node
            or pod.replacement.exclusive_claims
            or pod in index.avoided
            or self._situation.batch  # its node is not uncordoned until then
            or any(pod in quota.held for quota in index.cluster.admission.quotas)
        )

    def _never_serves(self, webhook: Webhook, pod: Pod) -> bool:
        """Return whether a webhook's pod is lost or gone, and its replacement needs that same webhook."""
        is_down = contains(self._situation.down, self._situation.index.node_of(pod))
        return bool(webhook.covered.get(pod)) and (is_down or pod.phase in {Phase.MISSING, Phase.TERMINATING})


def _request(webhook: Webhook, pod: Pod, *needs: Need) -> str:
    """Return the first request that one of `needs` sends to a webhook on behalf of a pod, or ""."""
    return next((webhook.needs[need][pod] for need in needs if pod in webhook.needs.get(need, ())), "")


def may_lose_all_backends(situation: Situation, webhook: Webhook) -> bool:
    """Return whether a webhook can be without a ready pod at some moment."""
    exposed = situation.complications.exposed
    backends = set(webhook.backends)

    def keeps_one(budget: DisruptionBudget) -> bool:
        """Return whether a budget guarantees that a drain leaves one of the webhook's pods ready."""
        is_firm = budget.name not in situation.complications.relaxed and exposed.isdisjoint(budget.pods)
        return bool(budget.desired) and is_firm and backends.issuperset(budget.pods)

    return not any(
        not situation.is_displaced(pod) or any(map(keeps_one, situation.index.budgets_of.get(pod, ())))
        for pod in webhook.backends
        if situation.is_ready(pod) and pod not in exposed
    )
