"""Register the article's claims, scenarios and lemmas with `seatrial.registry.catalogue`."""

from seatrial.core.lemma import lemmas_in


def __getattr__(name: str) -> tuple[object, ...]:
    """Return `LEMMAS`, `CLAIMS`, or the `SCENARIOS` of all evidence, which ``seatrial list`` omits."""
    if name == "LEMMAS":
        from seatrial.article.evidence import lemmas  # noqa: PLC0415  # it loads Z3

        return lemmas_in(lemmas)
    if name not in {"CLAIMS", "SCENARIOS"}:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from seatrial.article.claims import CLAIMS, claim_scenarios  # noqa: PLC0415
    from seatrial.article.evidence.growth import GROWTH  # noqa: PLC0415
    from seatrial.article.evidence.outages import ORPHANED_SERVICE, SURVIVOR  # noqa: PLC0415

    return CLAIMS if name == "CLAIMS" else (*claim_scenarios(), GROWTH, SURVIVOR, ORPHANED_SERVICE)
