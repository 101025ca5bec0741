"""Register the article's claims, scenarios and lemmas with `seatrial.registry.catalogue`."""

from seatrial.core.lemma import lemmas_in
from seatrial.core.property import instances_in
from seatrial.core.scenario import Scenario


def __getattr__(name: str) -> tuple[object, ...]:
    """Return `LEMMAS`, `CLAIMS`, or the `SCENARIOS` of the article, which ``seatrial list`` omits."""
    if name == "LEMMAS":
        from seatrial.article.evidence import lemmas  # noqa: PLC0415  # it loads Z3

        return lemmas_in(lemmas)
    if name == "CLAIMS":
        from seatrial.article.claims import CLAIMS  # noqa: PLC0415  # so do they

        return CLAIMS
    if name != "SCENARIOS":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from seatrial.article.evidence import growth, kubernetes_scenarios, outages, raft_scenarios  # noqa: PLC0415

    found = instances_in((raft_scenarios, kubernetes_scenarios, growth, outages), Scenario)
    return tuple({scenario.name: scenario for scenario in found}.values())
