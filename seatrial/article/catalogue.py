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
