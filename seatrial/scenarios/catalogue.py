"""The built-in scenarios, lemmas and tables, for `seatrial.registry.catalogue`.

Everything is imported lazily, so that checking Raft does not load Kubernetes, Z3 or the translations.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from seatrial.core.scenario import Scenario


def _raft() -> Iterator[Scenario]:
    """Yield the Raft scenarios, the basic ones first. Finding one of those imports none of the others."""
    from seatrial.scenarios.raft.scenarios import RAFT_SCENARIOS  # noqa: PLC0415

    yield from RAFT_SCENARIOS
    from seatrial.scenarios.raft.extensions import EXTENSIONS  # noqa: PLC0415
    from seatrial.scenarios.raft.liveness_scenarios import LIVENESS_SCENARIOS  # noqa: PLC0415
    from seatrial.scenarios.raft.operations import OPERATIONS  # noqa: PLC0415

    yield from (*LIVENESS_SCENARIOS, *OPERATIONS, *EXTENSIONS)


def combined_scenario(name: str) -> Scenario | None:
    """Return the scenario for a name such as ``raft+snapshots+transfer``, or None for any other name."""
    if not name.startswith(("raft", "ongaro+")) or "+" not in name:
        return None
    from seatrial.scenarios.raft.combined import scenarios  # noqa: PLC0415

    return scenarios.combined_scenario(name)


def _ongaro() -> tuple[Scenario, ...]:
    from seatrial.scenarios.ongaro.scenario import ONGARO  # noqa: PLC0415

    return (ONGARO,)


def _kubernetes() -> tuple[Scenario, ...]:
    from seatrial.scenarios.kubernetes.scenarios import SCENARIOS  # noqa: PLC0415

    return SCENARIOS


SCENARIOS_OF: Mapping[str, Callable[[], Iterable[Scenario]]] = {
    "raft": _raft,
    "ongaro": _ongaro,
    "kubernetes": _kubernetes,
}
"""The scenarios of each model, by the first word of their names."""


def __getattr__(name: str) -> Any:
    """Load `SCENARIOS`, `PHRASES`, `LEMMAS`, `INDUCTIONS`, `TABLES` or `SURVEYS` when it is accessed."""
    if name == "SCENARIOS":
        return tuple(scenario for load in SCENARIOS_OF.values() for scenario in load())
    if name == "PHRASES":
        from seatrial.locale.zh_tw import CHINESE  # noqa: PLC0415

        return dict.fromkeys(("zh-Hant", "zh-TW"), CHINESE)
    if name == "INDUCTIONS":
        from seatrial.properties.raft.proof.inductions import INDUCTIONS  # noqa: PLC0415

        return INDUCTIONS
    if name not in {"LEMMAS", "TABLES", "SURVEYS"}:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from seatrial.scenarios import proofs  # noqa: PLC0415

    return getattr(proofs, name)
