"""The limits on a team's workloads, whether they come from manifests or are only named."""

from seatrial.core.errors import WrongUsage

MAX_WORKLOADS = 40
MAX_PODS = 100

RESERVED_NAME = "writes"
"""The key of a column in the table of failures, whose other keys are the names of the workloads."""


def refuse_too_many(workloads: int, pods: int) -> None:
    """Raise WrongUsage if the model cannot have so many workloads or pods."""
    if workloads > MAX_WORKLOADS or pods > MAX_PODS:
        count = f"{workloads} workloads" if workloads > MAX_WORKLOADS else f"{pods} pods"
        raise WrongUsage(
            f"--workloads has {count}, but the model takes up to {MAX_WORKLOADS} workloads with {MAX_PODS} "
            "pods; check one namespace at a time, or run seatrial audit on a dump of the cluster"
        )
