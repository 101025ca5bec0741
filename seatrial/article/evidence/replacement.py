"""Replace all three control-plane nodes of a whole cluster in a scripted run."""

from seatrial.core.errors import CheckFailed, WrongUsage
from seatrial.support.text import say


def replacement_fails(mutant: type | None) -> str | None:
    """Replace each control-plane node by way of a learner, and try a write after every step.

    Returns the reason for the first failure, or None if all steps and writes succeed.
    """
    from seatrial.scripting.cluster import Cluster  # noqa: PLC0415  # listing the questions needs no engine

    cluster = Cluster(
        "kubernetes-stacked", mutant=mutant, workers=1, spare_hosts=3, member_changes=10, learners=1
    )
    try:
        for old, new in (("cp1", "cp4"), ("cp2", "cp5"), ("cp3", "cp6")):
            for verb, host in (
                ("add_learner", new),
                ("promote", new),
                ("remove_member", old),
                ("crash", old),
            ):
                getattr(cluster, verb)(host)
                cluster.settle()
                if cluster.write() != "acknowledged":
                    return cluster.outage or say("a write is not acknowledged")
    except CheckFailed as error:
        finding: str = error.trace.finding
        return finding
    except WrongUsage as error:
        return str(error).splitlines()[0]
    return None
