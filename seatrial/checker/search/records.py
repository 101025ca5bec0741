"""The schemas of ``checkpoint.json``. Their keys are stored data: never rename one."""

from functools import cache
from typing import TYPE_CHECKING, Any, NewType, NotRequired, TypedDict

from seatrial.core.encoding import Json
from seatrial.core.system import Action

if TYPE_CHECKING:
    from cattrs import Converter

Count = NewType("Count", int)
"""A size or an index: not negative, and small enough for the kernels."""


class Status(TypedDict, total=False):
    """The progress of a search, a simulation or a mutation test run (``done`` out ``of`` all mutants)."""

    verdict: str
    seconds: float
    transitions: Count
    left: Count  # unexpanded states in the current level
    levels: list[Count]
    runs: Count
    steps: Count
    done: Count
    of: Count


class Header(TypedDict):
    """The file without its checksum: options (``of``), progress (``told``) and resume point (``mark``).

    ``seatrial`` is the `source.seatrial_digest` of the code that wrote it.
    """

    format: NotRequired[Count]
    seatrial: NotRequired[str]
    generation: NotRequired[Count]
    of: dict[str, Json]
    told: Status
    mark: Json


class LevelRecord(TypedDict):
    """The rows of one level: their file, and the offset and width of each block."""

    name: str
    width: Count
    size: Count
    blocks: list[tuple[Count, Count]]


class StoreRecord(TypedDict):
    """The data files of a search or a cluster node. ``logs`` has the length and checksum of each."""

    logs: dict[str, tuple[Count, int]]
    starts: list[Count]
    levels: list[LevelRecord]
    search: Json


class SearchRecord(TypedDict):
    """The counters of a search.

    ``counts`` holds transitions, depth, bounds, orbits and the first deadlocked row. ``taken`` counts
    transitions by action id, and ``asked`` lists the properties that were evaluated. ``vocabulary`` has
    hashes of the model's names, to detect renaming. ``done`` is the number of expanded rows in the current
    level. ``shared`` is the state of a distributed search; see `Coordinator._snapshot`.
    """

    digest: str
    vocabulary: NotRequired[list[int]]
    counts: tuple[Count, Count, Count, Count, Count | None]
    done: Count
    taken: list[Count]
    seconds: float
    witnesses: dict[str, str]
    asked: list[str]
    shared: NotRequired[tuple[Count, list[list[Count]], list[list[Count]], list[StoreRecord], Count] | None]


class SimulationRecord(TypedDict):
    """The counters of a simulation."""

    source: NotRequired[str]
    runs: Count
    kinds: list[Count]
    reached: dict[str, Count]
    seconds: float
    asked: list[str]
    inconclusive: NotRequired[Count]
    recovery_goals: NotRequired[dict[str, list[str]]]


class InvalidRecordError(ValueError):
    """A value does not match its schema."""


def parse(value: Json, schema: Any) -> Any:
    """Convert JSON to the type `schema`. Raises InvalidRecordError with the first mismatch."""
    from cattrs import BaseValidationError, transform_error  # noqa: PLC0415  # slow to import

    try:
        return converter().structure(value, schema)
    except (BaseValidationError, TypeError, ValueError, AttributeError) as error:
        raise InvalidRecordError(transform_error(error)[0]) from error


@cache
def converter() -> "Converter":
    """Return the converter between records and JSON. It drops actions, which hold values of the model."""
    from cattrs.preconf.json import make_converter  # noqa: PLC0415  # slow to import

    def number(value: Json, kind: Any) -> Json:
        if type(value) not in {int, kind} or not 0 <= value < 2**63:
            raise ValueError(value)
        return value

    def is_run(kind: Any) -> bool:
        return bool(kind == tuple[Action, ...])

    json_converter = make_converter()
    json_converter.register_structure_hook(Count, number)
    json_converter.register_structure_hook(
        Count | None, lambda value, _: None if value is None else number(value, int)
    )
    json_converter.register_structure_hook(float, number)
    json_converter.register_structure_hook_func(is_run, lambda *_: ())
    json_converter.register_unstructure_hook_func(is_run, lambda _: [])
    return json_converter
