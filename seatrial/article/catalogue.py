"""Register the article's claims, scenarios and lemmas with `seatrial.registry.catalogue`."""

from seatrial.article.evidence import lemmas
from seatrial.core.lemma import Lemma, lemmas_in

LEMMAS: tuple[Lemma, ...] = lemmas_in(lemmas)


def __getattr__(name: str) -> tuple[object, ...]:
    """Return `CLAIMS`, or the `SCENARIOS` of all evidence, which ``seatrial list`` omits. Both are lazy."""
    if name not in {"CLAIMS", "SCENARIOS"}:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from seatrial.article.claims import CLAIMS, claim_scenarios  # noqa: PLC0415
    from seatrial.article.evidence.growth import GROWTH  # noqa: PLC0415
    from seatrial.article.evidence.outages import ORPHANED_SERVICE, SURVIVOR  # noqa: PLC0415

    return CLAIMS if name == "CLAIMS" else (*claim_scenarios(), GROWTH, SURVIVOR, ORPHANED_SERVICE)


RENAMED = {
    "a-restore-loses-nothing": "restore-loses-write",
    "an-address-is-of-one-pod-for-ever": "address-reused",
    "followers-have-what-their-leader-has": "a-leader-has-what-is-of-its-term",
    "no-container-is-restarted": "container-restarted",
    "no-leader-is-replaced": "leader-replaced",
    "no-leader-is-unseated": "leader-unseated",
    "no-pod-gets-running": "pod-runs",
    "no-pod-is-bound": "pod-bound",
    "no-pod-is-made": "pod-replaced",
    "no-pod-is-reached-without-an-apiserver": "reached-without-apiserver",
    "no-service-leads-to-a-pod": "service-leads-to-pod",
    "no-static-pod-runs": "static-pod-runs",
    "no-taken-write-is-lost": "unacknowledged-write-lost",
    "nobody-goes-on-asking-the-dead": "stuck-on-dead-apiserver",
    "nobody-is-elected": "leader-elected",
    "nothing-is-acknowledged": "write-acknowledged",
    "nothing-is-allowed": "request-allowed",
    "nothing-is-committed": "entry-committed",
    "nothing-is-refused": "request-refused",
    "nothing-runs-again": "runs-again",
    "revisions-never-rewind": "revision-rewinds",
    "whoever-is-bound-has-an-address": "bound-without-address",
}
"""Current names of properties, by their earlier names. Most were negations of what is now a witness."""
