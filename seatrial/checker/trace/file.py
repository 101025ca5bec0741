"""Read and write trace files, which record a run so that it can be replayed and cited.

A trace's id is ``ST-`` and the first 10 characters of base32(sha256(canonical JSON of scenario, parameters,
mutant and actions)). Canonical JSON is UTF-8 with sorted keys and no whitespace. Step descriptions are not
part of the id, because a replay regenerates them. Neither is the ``match_index_`` of a driver's message.
"""

import json
import shlex
from base64 import b32encode
from collections.abc import Collection, Mapping, Sequence
from functools import cache
from hashlib import sha256
from os import PathLike
from os.path import isfile
from pathlib import Path
from pkgutil import resolve_name
from typing import TYPE_CHECKING, Any, get_args

import attrs
from attrs import frozen

from seatrial.checker.abridging import OMISSION
from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.display import figure_of
from seatrial.checker.trace.embedded import parse_trace_file
from seatrial.checker.trace.library import find_cited_trace, is_trace_id, is_trace_name, named_traces
from seatrial.checker.trace.link import decode_link, is_link, linked_trace
from seatrial.checker.trace.recent import remember
from seatrial.checker.trace.step import Step, steps_of
from seatrial.checker.trace.trust import check_names
from seatrial.core.encoding import Json, encode
from seatrial.core.errors import WrongUsage, closest_match, not_found
from seatrial.core.parameter import ParameterValue, TextParameter
from seatrial.core.system import Action, System
from seatrial.registry.catalogue import recorded_scenario
from seatrial.registry.components import COMPONENTS
from seatrial.stored.migrations import without_match_index
from seatrial.stored.names import swap_trace_property
from seatrial.support.atomic import write_file
from seatrial.support.files import read_input
from seatrial.support.printable import printable_json
from seatrial.support.text import plural

if TYPE_CHECKING:
    from cattrs import Converter

__all__ = ["canonical"]

FORMAT_VERSION = 7
"""Written as ``format_version``, which is not part of the id. Versions 1 and 2 lack that key."""

OPTIONAL_FIELDS = {
    4: ("title", "captions", "property_source", "unbounded"),
    5: ("abridged", "settled"),
    6: ("fixed",),
    7: ("defaults",),
}
"""A trace is written as the oldest version from 3 on that has its fields, so that more readers accept it."""

MAX_UNABRIDGED_STEPS = 200
"""A longer trace is abridged if it has long values, which needs version 5."""

ASYNCIO_FORMAT = "asyncio failure"
"""The ``format`` of the files that `seatrial.aio.reporting.saved` reads."""

SCRIPTED = "scripted-run"
"""In place of a property: the trace is a script that violates none."""

NO_VIOLATION = ("holds", "survived", "not reached", "never seen", "incomplete")
"""The verdicts of reports that contain no trace."""


@frozen
class Caption:
    """The title of the steps that follow the first `start` steps of a trace, up to the next caption."""

    start: int
    text: str


@frozen(repr=False)
class Trace:
    """A run of a scenario that violates a property, reaches a witness or follows a script.

    Attributes:
        finding: The violation or witness message.
        actions: JSON objects with the action's ``kind`` and either its ``message`` or its ``parts``.
        steps: The readable form of each action and its effects.
        loop: For a liveness counterexample, ``actions[loop:]`` repeats forever.
        returns: How the state changes per iteration of the loop, if at all.
        fair: False if the counterexample was found with ``--no-fairness``.
        property_source: The ``module:name`` of the property, if the user has added it to the scenario.
        unbounded: Whether the steps may exceed the scenario's bounds, as those of a script may.
        abridged: Whether the changes in `steps` omit the unchanged items of long values.
        settled: Whether the property applies only to the last state, in which the system has settled.
        fixed: The capacities that the user set to their defaults, and that a search from here must not raise.
        defaults: The omitted parameters that were left at their defaults, if the omission alone could also
            have the meaning that an earlier release gave it.
    """

    id: str
    scenario: str
    parameters: Mapping[str, ParameterValue]
    mutant: str | None
    property: str
    finding: str
    actions: tuple[Mapping[str, Any], ...]
    steps: tuple[Step, ...]
    loop: int | None = None
    returns: str | None = None
    fair: bool = True
    title: str | None = None
    captions: tuple[Caption, ...] = ()
    property_source: str | None = None
    unbounded: bool = False
    abridged: bool = False
    settled: bool = False
    fixed: tuple[str, ...] = ()
    defaults: tuple[str, ...] = ()

    def __str__(self) -> str:
        return str(resolve_name(COMPONENTS["trace"])(self))

    def __repr__(self) -> str:
        return f"<Trace {self.id} of {self.scenario}: {self.property}, {plural(len(self.actions), 'step')}>"

    def save(self, path: str | PathLike[str]) -> None:
        """Write a trace file, for ``seatrial show``, ``replay`` and ``cite``."""
        __tracebackhide__ = True
        file = Path(path)
        if file.suffix.lower() in {".svg", ".html", ".md", ".png", ".pdf"}:
            raise WrongUsage(
                f"{file} would contain JSON; save a .json file, and convert it with seatrial show"
            )
        try:
            file.parent.mkdir(parents=True, exist_ok=True)
            write_file(file, serialize(self).encode())
        except OSError as error:
            raise WrongUsage(f"{file} cannot be written: {error.strerror}; choose another path") from None
        remember_if_fixed(self)

    def cite(self, path: str | PathLike[str] | None = None, *, url: str | None = None) -> str:
        """Return the text of ``seatrial cite`` for this trace.

        If only a file can reproduce the trace, the text names `path`, which defaults to ``ID.json``.
        If that file is missing, a last line says how to write it.
        """
        file = Path(path or f"{self.id}.json")
        citation = resolve_name(COMPONENTS["citation"])(self, file, url)
        needs_file = any(word.endswith(file.name) for word in shlex.split(citation.command))
        if needs_file and not file.is_file():
            return f"{citation}\n\nThe command needs a file. Write it with trace.save({str(file)!r})."
        return str(citation)

    def as_json(self) -> Json:
        """Return the content of a trace file. The loop fields are included only for a lasso."""
        version = 3
        unused = []
        for since, names in OPTIONAL_FIELDS.items():
            for name in names:
                if getattr(self, name):
                    version = since
                else:
                    unused.append(name)
        omitted = unused if self.loop is not None else ["loop", "returns", "fair", *unused]
        fields = attrs.asdict(self, filter=lambda field, _: field.name not in omitted)
        return {"format_version": version, **swap_trace_property(fields)}

    def _repr_svg_(self) -> str | None:
        """Return the space-time diagram that Jupyter displays, or None if the model cannot replay it."""
        return figure_of(self)


def trace_id(
    scenario: str, parameters: Mapping[str, Any], mutant: str | None, actions: Sequence[Json]
) -> str:
    """Return the id of a trace. A mutant's ``seatrial.`` prefix is not part of it."""
    content = {
        "scenario": scenario,
        "parameters": dict(parameters),
        "mutant": None if mutant is None else mutant.removeprefix("seatrial."),
        "actions": [*map(without_match_index, actions)],
    }
    return "ST-" + b32encode(sha256(canonical(content).encode()).digest()).decode()[:10]


def canonical(content: Json) -> str:
    """Return the canonical JSON text from which ids are computed."""
    return json.dumps(content, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def encode_action(action: Action) -> dict[str, Json]:
    """Return the JSON that identifies an action among the candidates of a state."""
    if action.branch is not None:
        return {**encode_action(action.branch.base), "choices": encode(action.branch.choices)}
    if action.message is not None:
        return {"kind": action.kind, "message": encode(action.message)}
    parts = (part for part in action.parts if part[0] != action.bookkeeper)  # it depends on the properties
    return {"kind": action.kind, "parts": [[process, encode(event)] for process, event in parts]}


def make_trace(
    scenario: str,
    parameters: Mapping[str, ParameterValue],
    mutant: str | None,
    system: System,
    violation: Violation,
    *,
    fair: bool = True,
) -> Trace:
    """Return the trace of a violation."""
    actions = tuple(encode_action(action) for action in violation.actions)
    is_long = len(actions) > MAX_UNABRIDGED_STEPS
    steps = steps_of(system, violation.actions, abridge=is_long)
    return Trace(
        id=trace_id(scenario, parameters, mutant, actions),
        scenario=scenario,
        parameters=dict(parameters),
        mutant=mutant,
        property=violation.property,
        finding=violation.message,
        actions=actions,
        steps=steps,
        loop=violation.loop,
        returns=violation.returns,
        fair=fair,
        abridged=is_long and any(OMISSION.search(change.before) for step in steps for change in step.changes),
    )


def serialize(trace: Trace) -> str:
    """Return the text of a trace file."""
    return printable_json(trace.as_json(), indent=1) + "\n"


def load(path: Path, drivers: Collection[str] = ()) -> Trace:
    """Return the validated trace in a file, a report or a link, or the one with an id or a name.

    `drivers` are the commands that the trace may name. See `read` for the errors.
    """
    return read(load_json(path), str(path), drivers)


def remember_if_fixed(trace: Trace) -> None:
    """Store a trace in the user's cache if its field `fixed` is set.

    The id does not cover that field, so it could otherwise open a copy of the run that lacks the field.
    """
    if trace.fixed:
        remember(trace.as_json())


def is_asyncio_failure(content: Json) -> bool:
    """Return whether a file is the failure of a `FuzzAsyncio` test, rather than the trace of a model."""
    return isinstance(content, dict) and content.get("format") == ASYNCIO_FORMAT


def load_json(path: Path) -> Json:
    """Return the unvalidated JSON for `path`, which may also be a link, or the id or the name of a trace.

    Raises WrongUsage if it cannot be found or parsed.
    """
    if is_link(path.as_posix()) and not isfile(path):  # noqa: PTH113  # a link may be too long for a name
        fields = decode_link(path.as_posix())
        if "trace" not in fields or "moves" in fields or "story" in fields:
            raise WrongUsage("this link holds a played run; open it in a browser, and choose Save as a trace")
        return linked_trace(fields["trace"])
    try:
        is_cited = (is_trace_id(str(path)) or is_trace_name(str(path))) and not path.is_file()
        content = find_cited_trace(str(path)) if is_cited else parse_trace_file(read_input(path), str(path))
    except UnicodeDecodeError as error:
        raise WrongUsage(
            f"{path} is not a trace file: it is not JSON (unknown encoding; save it as UTF-8)"
        ) from error
    except OSError as error:
        near = closest_match(str(path), list(named_traces()), cutoff=0.8)
        hint = f" (did you mean the built-in trace {near[0]}?)" if near else ""
        raise not_found(str(path), f"{path} cannot be read: {error.strerror}{hint}") from error
    except (ValueError, RecursionError) as error:  # RecursionError: deeply nested JSON
        remedy = "save the trace with -o trace.json"
        raise WrongUsage(f"{path} is not a trace file: it is not JSON ({error}); {remedy}") from error
    return content


def read(content: Json, path: str, drivers: Collection[str] = ()) -> Trace:
    """Return the `Trace` in the JSON of a trace or of a report. `path` names the source in errors.

    Raises WrongUsage if it is damaged, or names a module that is not imported or a command not in `drivers`.
    """
    if is_asyncio_failure(content):
        raise WrongUsage(
            f"{path} is the failure of an asyncio test; open it with seatrial show or seatrial replay"
        )
    verdict = None
    match content:
        case {"trace": None, "sampled": {"finding": {"trace": dict(sampled)}}}:
            content = sampled
    if isinstance(content, dict) and "verdict" in content and "trace" in content:
        verdict, content = content["verdict"], content["trace"]
        if content is None:
            raise WrongUsage(f"{path} is a report without a trace: nothing was violated")
    if isinstance(content, dict):
        content = dict(content)
        _check_version(content.pop("format_version", FORMAT_VERSION), path)
    if not isinstance(content, dict) or not isinstance(content.get("actions"), list):
        raise WrongUsage(f"{path} is not a trace file: it must be an object with id, scenario, actions, …")
    scenario, mutant = content.get("scenario"), content.get("mutant")
    if isinstance(scenario, str):  # any other type is refused below, without being looked up
        mutant, source = (
            name if isinstance(name, str) else None for name in (mutant, content.get("property_source"))
        )
        check_names(path, scenario, mutant, drivers, source)
    try:
        trace = structure_trace(content)
    except WrongUsage as error:
        raise WrongUsage(f"{path} is damaged: {error}") from error
    if verdict in NO_VIOLATION:
        raise WrongUsage(f"{path} is damaged: its verdict is {verdict!r}, but it has a trace")
    return trace


def _check_version(version: object, path: str) -> None:
    if type(version) is not int or version < 1:
        raise WrongUsage(f"{path} is damaged: format_version must be a positive integer, not {version!r}")
    if version > FORMAT_VERSION:
        raise WrongUsage(
            f"{path} has trace format {version}, but this release reads only 1 to {FORMAT_VERSION}; "
            "upgrade seatrial"
        )


def structure_trace(content: Json) -> Trace:
    """Convert a JSON object to a trace and verify its id. Raises WrongUsage with the first error."""
    import cattrs  # noqa: PLC0415  # slow to import

    def format_error(error: BaseException, kind: type | None) -> str:
        if isinstance(error, AttributeError):
            return "expected an object"
        # Since Python 3.14 every union has the name "Union", which cattrs prefers to its members.
        return cattrs.v.format_exception(error, kind).replace("expected Union", f"expected {kind}")

    try:
        trace = _trace_converter().structure(swap_trace_property(_with_numeric_parameters(content)), Trace)
        actual_id = trace_id(trace.scenario, trace.parameters, trace.mutant, trace.actions)
    except cattrs.BaseValidationError as error:
        first, *more = cattrs.transform_error(error, format_exception=format_error)
        raise WrongUsage(f"{first}{f', and {len(more)} more' if more else ''}") from error
    except UnicodeEncodeError as error:
        raise WrongUsage("it contains an unpaired Unicode surrogate") from error
    starts = [0, *(caption.start for caption in trace.captions), len(trace.actions)]
    if starts != sorted(starts):
        raise WrongUsage(f"its captions must start at steps from 0 to {len(trace.actions)}, in order")
    if actual_id != trace.id:
        raise WrongUsage(
            f"its id is {trace.id}, but its scenario, parameters, mutant and actions hash to {actual_id}"
        )
    if any(not caption.text.strip() for caption in trace.captions):
        raise WrongUsage("one of its captions is blank; give it some text, or remove it")
    if trace.title is not None and not trace.title.strip():
        return attrs.evolve(trace, title=None)
    return trace


def _with_numeric_parameters(content: Json) -> Json:
    """Convert set-valued parameters from names, as reports show them, to the numbers that the id uses."""
    parameters, scenario = content.get("parameters"), content.get("scenario")
    if not isinstance(scenario, str) or not isinstance(parameters, dict):
        return content
    if not any(isinstance(value, str) for value in parameters.values()):
        return content
    model = recorded_scenario(scenario)
    for parameter in model.parameters:
        if isinstance(parameter, TextParameter) and isinstance(text := parameters.get(parameter.name), str):
            parameter.validate_stored(text)  # a trace must not name a file to read
    numbers = model.with_defaults(model.complete(parameters))
    return {**content, "parameters": {name: numbers[name] for name in parameters}}


@cache
def _trace_converter() -> "Converter":
    return strict_converter()


def strict_converter() -> "Converter":
    """Return a converter that coerces nothing: ``true`` is not an integer, and only a list is a tuple."""
    from cattrs import Converter  # noqa: PLC0415  # slow to import

    def exact_type(value: Json, kind: Any) -> Json:
        if type(value) not in (get_args(kind) or (kind,)):
            raise ValueError
        return value

    def list_as_tuple(value: Json, kind: Any) -> tuple[Any, ...]:
        if not isinstance(value, list):
            raise TypeError
        list_type: Any = list.__class_getitem__(get_args(kind)[0])
        return tuple(converter.structure(value, list_type))

    converter = Converter(forbid_extra_keys=True)
    for scalar in (str, int, bool, str | None, int | None, ParameterValue):
        converter.register_structure_hook(scalar, exact_type)
    converter.register_structure_hook(Any, lambda value, _: value)
    converter.register_structure_hook_func(
        lambda kind: getattr(kind, "__origin__", None) is tuple, list_as_tuple
    )
    return converter
