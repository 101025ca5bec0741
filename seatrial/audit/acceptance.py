"""Support ``--accept``, with which a user declares by name that a doubt is harmless."""

from collections.abc import Iterator
from shlex import quote

from attrs import evolve

from seatrial.audit.cause import PARTIAL_DUMP, Cause, Doubt
from seatrial.audit.cluster import Cluster
from seatrial.core.errors import unknown_name
from seatrial.support.text import Identifier, say


def check_accepted(cluster: Cluster) -> None:
    """Raise WrongUsage if a name given to ``--accept`` matches no possible doubt about the cluster."""
    names = set(filter(None, _names(cluster))) if cluster.accepted else set()
    if unmatched := cluster.accepted - names:
        raise unknown_name(
            "unknown to --accept named",
            min(unmatched),
            sorted(names),
            "the report's remedies",
            owner="the dump",
        )


def with_option(cause: Cause) -> Cause:
    """Return a cause with a hint about ``--accept`` added to its remedy, if it is a doubt with a name."""
    if not (isinstance(cause, Doubt) and cause.name):
        return cause
    option = say("if it is harmless, pass --accept {}", Identifier(quote(cause.name)))
    return evolve(cause, remedy=say("{}; {}", cause.remedy, option) if cause.remedy else option)


def _names(cluster: Cluster) -> Iterator[str]:
    """Yield every name that ``--accept`` could apply to in this cluster. Unnamed doubts yield ""."""
    yield PARTIAL_DUMP
    unmodelled = cluster.unmodelled
    for doubts in (
        *unmodelled.pods.values(),
        *unmodelled.evictions.values(),
        *unmodelled.nodes.values(),
        *(pod.replacement.doubts for pod in cluster.pods),
        *(workload.all_doubts for workload in cluster.workloads),
        cluster.admission.refused.values(),
    ):
        yield from (doubt.name for doubt in doubts if isinstance(doubt, Doubt))
    for webhook in cluster.admission.webhooks:
        yield webhook.doubt.name if webhook.doubt else f"webhook:{webhook.name}"
    yield from (budget.doubt_name for budget in cluster.budgets if budget.operator or budget.has_guards)
    if any(pod.spec.priority != pod.replacement.priority for pod in cluster.pods):
        yield "plugin:Priority"
    if cluster.admission.quotas:
        yield "plugin:ResourceQuota"
