"""Register the scenario of audit traces with `seatrial.registry.catalogue`."""

from seatrial.core.scenario import Scenario


def __getattr__(name: str) -> tuple[Scenario, ...]:
    """Provide the module attribute `SCENARIOS`, importing the audit's scenario only on demand.

    ``seatrial list`` does not show this scenario.
    """
    if name != "SCENARIOS":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from seatrial.audit.scenario import AUDIT  # noqa: PLC0415

    return (AUDIT,)
