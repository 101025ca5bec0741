"""The question of what each Kubernetes component is for. It is answered by stopping each in turn."""

from collections.abc import Callable, Sequence
from functools import partial

from seatrial.article.claim import Count, ValueTable
from seatrial.article.evidence.components import COMPONENTS, PODS_ANSWER, PROBES, Failure, Probe, failures
from seatrial.article.question import Question, line
from seatrial.article.studies.study import Row
from seatrial.checker.trace.file import Trace
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.scenarios.kubernetes.whole.faults import STATIC_PODS
from seatrial.support.text import Identifier, joined, say


def _component_rows(mutant: type | None) -> Sequence[Row]:
    found = failures(mutant)
    return [{"program": program, "failed": {(item.probe, item.is_ha) for item in found if item.program == program}} for program in COMPONENTS]


def _name(row: Row) -> str:
    return Identifier(COMPONENTS[row["program"]])


def _cell(probe: Probe, row: Row) -> str:
    single, ha = (say("NO") if (probe, is_ha) in row["failed"] else say("yes") for is_ha in (False, True))
    return say("{} / {}", single, ha)


def _reason_rows(mutant: type | None) -> Sequence[Row]:
    """Return a row for each trace, with all the probes that fail for its reason."""
    by_trace: dict[str, list[Failure]] = {}
    for failure in failures(mutant):
        by_trace.setdefault(failure.trace.id, []).append(failure)
    return [{"program": group[0].program, "first": group[0], "all": group} for group in by_trace.values()]


def _where(row: Row) -> str:
    return say("{} (HA)", _name(row)) if row["first"].is_ha else _name(row)


TABLE = ValueTable(
    "Each cell shows one control plane with the component stopped everywhere / an HA cluster with one instance stopped",
    {say("stopped component"): _name, **{probe.heading: partial(_cell, probe) for probe in PROBES}},
    _component_rows,
)

REASONS = ValueTable(
    "The reason for each NO",
    {
        say("stopped component"): _where,
        say("column"): lambda row: joined(", ", [failure.probe.heading for failure in row["all"]]),
        say("reason"): lambda row: row["first"].reason,
        say("trace id"): lambda row: Identifier(row["first"].trace.id),
    },
    _reason_rows,
)


def _traces(mutant: type | None) -> Sequence[Trace]:
    return [row["first"].trace for row in _reason_rows(mutant)]


def _never(name: str, description: str, bounds: str, is_meant: Callable[[Failure], bool]) -> Count:
    """Return evidence that holds if none of the failures in the component table satisfies `is_meant`."""

    def refute(mutant: type | None) -> str | None:
        for failure in filter(is_meant, failures(mutant)):
            return say("{}: {}", Identifier(COMPONENTS[failure.program]), failure.reason)
        return None

    return Count(name, description, bounds, refute, protocols=(Kubernetes,), traces=_traces)


COMPONENTS_QUESTION = Question(
    "components",
    "What is each of the seven components for? What stops working without it?",
    short=(
        line(
            "Pods that are running keep answering at their own addresses without any one component.",
            "Running pods do not always keep answering.",
            _never(
                "pods-outlive-components",
                "One running pod reaches another at its address.",
                "scripted runs of kubernetes-stacked, with one or three control-plane nodes and two workers",
                lambda failure: failure.probe is PODS_ANSWER,
            ),
        ),
        line(
            "Everything else depends on some of them. An HA cluster can lose one instance of a control-plane component, "
            "but each node needs its own kubelet, container runtime and kube-proxy.",
            "Even an HA cluster suffers when one instance of a control-plane component stops.",
            _never(
                "ha-outlives-one-instance",
                "All six probes succeed after the leading instance has stopped.",
                "scripted runs of kubernetes-stacked, with three control-plane nodes and two workers",
                lambda failure: failure.is_ha and failure.program in STATIC_PODS,
            ),
        ),
    ),
    limitations="restarts of a stopped component. A real kubelet restarts a static pod, and systemd restarts the kubelet.",
    tables=(TABLE, REASONS),
    pages=("https://kubernetes.io/docs/concepts/overview/components/",),
    keywords="architecture scheduler kubelet kube-proxy runtime controller manager purpose role stops",
)
