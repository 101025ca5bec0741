"""Read and write the file of a failed run. ``seatrial/aio/README.md`` specifies all its versions."""

import json
from ast import literal_eval
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import chain, starmap
from math import isfinite
from pathlib import Path
from typing import TYPE_CHECKING, get_args

from attrs import Attribute, asdict, evolve, frozen

from seatrial.aio.checking.failure import Failure
from seatrial.aio.kernel.machine import JOB_SECONDS
from seatrial.aio.kernel.world import Event, EventKind
from seatrial.aio.plan import ALL_FAULTS, CLIENT, CRASHES, TRIGGERS, Plan
from seatrial.checker.trace.file import ASYNCIO_FORMAT, strict_converter, trace_id
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.support.printable import printable_json

if TYPE_CHECKING:
    from cattrs import Converter

FORMAT_VERSION = 4

_LATER_FIELDS = {
    "before_write": 0,
    "job_seconds": JOB_SECONDS,
    "has_exact_timers": False,
    "keeps_page_cache": False,
    "trigger": "",
    "patience": 0.0,
    "moments": (),
}
"""The fields that later formats added, with the values at which files and ids leave them out.

A failure that uses none of them therefore keeps the id and the content that it had in the first format.
"""

MAX_EVENTS = 20_000
"""The number of final events that a file keeps in full. Of earlier ones, it omits messages and log lines."""

TRAFFIC = frozenset({"message", "lost", "log"})


@frozen
class SavedFailure:
    """A plan that fails, with the timeline that it gave.

    Attributes:
        test: The ``module:Class`` of the test.
        hash_seed: The ``PYTHONHASHSEED`` with which a new process reproduced it, or None if none did.
        python: The version that recorded it, such as ``3.13``.
        omitted: How many early messages and log lines are missing from `events`.
    """

    test: str
    hosts: tuple[str, ...]
    hash_seed: int | None
    python: str
    plan: Plan
    failure: Failure
    events: tuple[Event, ...]
    omitted: int = 0

    @property
    def id(self) -> str:
        """A hash of everything that determines the run, apart from the code."""
        setting = {"hosts": self.hosts, "hash_seed": self.hash_seed}
        return trace_id(self.test, setting, None, [asdict(self.plan, filter=_is_stored)])

    @property
    def format_version(self) -> int:
        """The oldest format that can hold it."""
        is_aimed = any(fault.trigger or fault.patience for fault in self.plan.faults)
        if is_aimed or self.failure.moments or any(event.kind == "election" for event in self.events):
            return 4
        if self.plan.keeps_page_cache:
            return 3
        has_new_fault = any(fault.before_write or fault.kind == "power" for fault in self.plan.faults)
        return 2 if has_new_fault or self.plan.has_exact_timers or self.plan.job_seconds != JOB_SECONDS else 1

    def with_events(self, events: Sequence[Event]) -> "SavedFailure":
        """Return a copy with the given timeline, shortened as `MAX_EVENTS` requires."""
        kept = bounded(events)
        return evolve(self, events=kept, omitted=len(events) - len(kept))

    def as_json(self) -> Json:
        """Return the content of its file."""
        content = asdict(evolve(self, events=()), filter=_is_stored)
        events = [[*event] for event in self.events]
        return {
            "format": ASYNCIO_FORMAT,
            "format_version": self.format_version,
            "id": self.id,
            **content,
            "events": events,
        }

    def serialize(self) -> str:
        """Return the text of its file, with a line for each event."""
        head = printable_json({**self.as_json(), "events": []}, indent=1)
        events = ",\n  ".join(printable_json(event) for event in self.events)
        before, _, after = head.rpartition('"events": []')
        return f'{before}"events": [\n  {events}\n ]{after}\n'


def _is_stored(field: "Attribute[object]", value: object) -> bool:
    return field.name not in _LATER_FIELDS or value != _LATER_FIELDS[field.name]


def bounded(events: Sequence[Event]) -> tuple[Event, ...]:
    """Return the events that a file keeps."""
    return (*(event for event in events[:-MAX_EVENTS] if event.kind not in TRAFFIC), *events[-MAX_EVENTS:])


def structure_failure(content: Json, path: Path | str) -> SavedFailure:
    """Convert the JSON of a file, and verify its id. Raises WrongUsage if it is damaged."""
    import cattrs  # noqa: PLC0415  # slow to import

    fields = {key: value for key, value in content.items() if key not in {"format", "format_version", "id"}}
    version = content.get("format_version")
    if type(version) is int and version > FORMAT_VERSION:
        raise WrongUsage(
            f"{path} has format {version}, but this release reads only up to {FORMAT_VERSION}; "
            "upgrade seatrial"
        )
    try:
        saved = _converter().structure(fields, SavedFailure)
        problem = next(chain(_problems(saved, content), _event_problems(saved)), None)
    except cattrs.BaseValidationError as error:
        problem = cattrs.transform_error(error)[0]
    except UnicodeEncodeError:
        problem = "it contains an unpaired Unicode surrogate"
    if problem is not None:
        raise WrongUsage(f"{path} is damaged: {problem}; run the test again to record it")
    return saved


@cache
def _converter() -> "Converter":
    def number(value: Json, _: object) -> float:
        if type(value) not in {int, float}:
            raise ValueError
        return float(value)

    def event(value: Json, _: object) -> Event:
        return Event(*starmap(converter.structure, zip(value, Event.__annotations__.values(), strict=True)))

    converter = strict_converter()
    converter.register_structure_hook_func(
        lambda hint: hint is EventKind, lambda value, _: converter.structure(value, str)
    )  # `_event_problems` has a clearer message
    converter.register_structure_hook(float, number)
    converter.register_structure_hook(Event, event)
    return converter


def _problems(saved: SavedFailure, content: Json) -> Iterator[str]:
    plan = saved.plan
    machines = {*saved.hosts, CLIENT}
    if content.get("format_version") not in range(saved.format_version, FORMAT_VERSION + 1):
        yield f"format_version must be {saved.format_version}"
    if not _are_times(plan.job_seconds):
        yield "job_seconds is out of range"
    if saved.id != content.get("id"):
        yield f"its id is {content.get('id')}, but its test, hosts and plan hash to {saved.id}"
    if saved.hash_seed is not None and not 0 <= saved.hash_seed < 2**32:
        yield "hash_seed is out of range"
    for fault in plan.faults:
        ends = machines if fault.kind == "cut" else {*saved.hosts}
        is_valid = (
            fault.kind in ALL_FAULTS
            and (fault.before_write >= 0 if fault.kind in CRASHES else fault.before_write == 0)
            and fault.trigger in {"", *TRIGGERS}
            and fault.hosts
            and ends >= {*fault.hosts}
            and (fault.amount or fault.kind != "drift")
        )
        if not is_valid or not _are_times(
            fault.at,
            fault.patience,
            fault.seconds,
            abs(fault.amount) if fault.kind == "skew" else fault.amount,
        ):
            yield f"the fault {json.dumps(asdict(fault, filter=_is_stored))} is invalid"
    for call in plan.calls:
        if (
            call.host not in saved.hosts
            or not _are_times(call.at)
            or not all(map(_is_literal, call.arguments.values()))
        ):
            yield f"the call {json.dumps(asdict(call))} is invalid"


def _event_problems(saved: SavedFailure) -> Iterator[str]:
    machines = {*saved.hosts, CLIENT}
    for moment in saved.failure.moments:
        is_even = all(len(row.terms) == len(row.commands) == len(row.committed) for row in moment.rows)
        terms = [term for row in moment.rows for term in (row.term, *row.terms)]
        if any(abs(term) > 2**64 for term in terms):
            yield "a term is out of range"
        if not is_even or tuple(row.host for row in moment.rows) != saved.hosts:
            yield "its logs do not fit its hosts"
    for number, event in enumerate(saved.events, start=1):
        if event.kind not in get_args(EventKind):
            yield f"event {number} has the unknown kind {event.kind!r}"
        is_message = event.kind in {"message", "lost"}
        if {event.host, event.source if is_message else CLIENT} - machines or not _are_times(
            event.time, event.sent or 0
        ):
            yield f"event {number} names an unknown host or an invalid time"


def _are_times(*numbers: float) -> bool:
    return all(isfinite(number) and number >= 0 for number in numbers)


def _is_literal(text: str) -> bool:
    try:
        literal_eval(text)
    except (ValueError, TypeError, SyntaxError, RecursionError, MemoryError):
        return False
    return True
