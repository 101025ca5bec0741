"""Read disruption budgets, and compute how many pods each keeps ready, as the disruption controller does."""

from collections.abc import Collection, Iterator, Sequence

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import DisruptionBudget, Kind, Pod, Workload
from seatrial.audit.dump.field_check import unread_fields
from seatrial.audit.dump.workloads import Finished
from seatrial.audit.model.problem import Phase
from seatrial.audit.pod_index import PodIndex
from seatrial.manifests.constraints import desired_pods
from seatrial.manifests.fields import Fields
from seatrial.manifests.labels import NOTHING, matches
from seatrial.manifests.objects import Objects, is_built_in
from seatrial.manifests.selectors import read_selector
from seatrial.support.text import Identifier, say


def read_budgets(
    objects: Objects, pods: Sequence[Pod], finished: Finished, strays: Sequence[Pod]
) -> Iterator[DisruptionBudget]:
    index = PodIndex(pods)
    unplaced = PodIndex(strays)
    for (namespace, name), budget in sorted(objects["PodDisruptionBudget"].items()):
        spec = budget["spec"]
        selector = read_selector(spec, "selector")
        if not selector and budget.text("apiVersion") == "policy/v1beta1":
            selector = NOTHING
        full_name = f"{namespace}/{name}"
        covered = tuple(sorted(index.select(frozenset({namespace}), selector), key=lambda pod: pod.name))
        is_relative = "maxUnavailable" in spec or spec.text("minAvailable").endswith("%")
        if is_relative:
            owners = {pod.workload for pod in covered if pod.phase is not Phase.MISSING}
            owners |= {owner for labels, owner in finished[namespace] if matches(selector, labels)}
            expected = _expected_pods(budget, owners)
        else:
            expected = len(covered) if "minAvailable" in spec else 0
        if unplaced.select(frozenset({namespace}), selector) or any(
            pod.workload and pod.workload.is_incomplete for pod in covered
        ):
            expected = None
        yield DisruptionBudget(
            full_name,
            selector,
            covered,
            desired=None if expected is None else desired_pods(spec, expected),
            is_relative=is_relative,
            is_broken=expected == 0,
            evicts_unready=spec.text("unhealthyPodEvictionPolicy") == "AlwaysAllow",
            operator=_operator(budget, covered),
            doubts=tuple(_doubts(full_name, budget)),
        )


def _doubts(name: str, budget: Fields) -> Iterator[Doubt]:
    """Yield the doubts about a budget: a status that is out of date, and fields that are not modelled.

    The API server decides evictions by the status, and the dump cannot show whether the status will catch up.
    """
    is_stale = budget["status"].integer("observedGeneration") < budget["metadata"].integer("generation")
    if is_stale or _has_failed(budget):
        sign = "observedGeneration is behind" if is_stale else "SyncFailed"
        yield Doubt(
            say(
                "the budget {} refuses evictions until its status is up to date ({})", Identifier(name), sign
            ),
            "dump the cluster again; if nothing changes, check kube-controller-manager",
        )
    yield from (doubt for doubt, _ in unread_fields(budget["spec"], "PodDisruptionBudgetSpec", "budget"))


def _has_failed(budget: Fields) -> bool:
    return budget.condition("DisruptionAllowed").text("reason") == "SyncFailed"


def _operator(budget: Fields, pods: Sequence[Pod]) -> str:
    """Return the name of the operator that may relax a budget during a drain, or "" if there is none."""
    has_managers = {pod.workload and pod.workload.kind for pod in pods} == {Kind.INSTANCE_MANAGER}
    if has_managers or "longhorn.io/component" in budget["spec"]["selector"]["matchLabels"]:
        return "Longhorn"  # its budgets have no owner
    for owner in budget["metadata"].objects("ownerReferences"):
        if owner.text("apiVersion").startswith("postgresql.cnpg.io/"):
            # With one instance there is no replica to switch over to.
            return "" if all(pod.workload and pod.workload.wanted == 1 for pod in pods) else "CloudNativePG"
        if not is_built_in(owner, owner.text("kind")):
            return say("the operator of its {}", Identifier(owner.text("kind")))
    return ""


def _expected_pods(budget: Fields, owners: Collection[Workload | None]) -> int | None:
    """Return the number of pods that a budget expects, which is the total scale of their controllers.

    Return 0 if Kubernetes cannot compute the number, and None if the dump does not show it.
    """
    if _has_failed(budget) or any(
        owner is None or owner.kind in {Kind.DAEMON_SET, Kind.JOB} for owner in owners
    ):
        return 0
    controllers = [owner for owner in owners if owner and owner.kind not in {Kind.POD, Kind.GUARD}]
    if all(controller.has_scale for controller in controllers):
        return sum(controller.wanted for controller in controllers)
    return budget["status"].integer("expectedPods") or None
