"""A trace: the actions that lead from the initial state to a violation, as a file that replays.

The id is ``ST-`` and the first 10 characters of base32(sha256(canonical JSON of scenario, parameters,
mutant and actions)), so that anyone can recompute it; canonical JSON has sorted keys, no white space,
and is UTF-8. What the steps say is for readers: a replay makes them anew.
"""

import json
from base64 import b32encode
from collections.abc import Collection, Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from typing import Any

import attrs
from attrs import frozen

from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.library import find_trace, is_trace_id
from seatrial.checker.trace.step import Step, steps_of
from seatrial.checker.trace.trust import check_names
from seatrial.checker.trace.trust import importing as importing  # noqa: PLC0414  # re-exported
from seatrial.checker.trace.trust import modules_of as modules_of  # noqa: PLC0414  # re-exported
from seatrial.core.encoding import Json, encode
from seatrial.core.errors import WrongUsage
from seatrial.core.files import read_text
from seatrial.core.system import Action, System

FORMAT_VERSION = 3
"""Written as ``format_version``, which is no part of the id. Versions 1 and 2 lack that key."""

SHOWS_NOTHING = ("holds", "survived", "not reached", "never seen", "incomplete")
"""Verdicts of reports that have no trace in them; ``never seen`` is of older ones."""


@frozen
class Trace:
    """A run of a scenario, up to the violation of a property, or to a witness.
    `actions` are JSON objects: a kind, and the message that the action is about, or its parts. With a `loop`
    it is a lasso, as `seatrial.checker.search.verdict.Violation` has it; `fair` says whether it violates the
    liveness property under its fairness, or only under none.
    """

    id: str
    scenario: str
    parameters: Mapping[str, int | None]
    mutant: str | None
    property: str
    finding: str
    actions: tuple[Mapping[str, Any], ...]
    steps: tuple[Step, ...]
    loop: int | None = None
    returns: str | None = None
    fair: bool = True

    def as_json(self) -> Json:
        """Return the trace as the JSON object that a trace file holds; what a loop is, only of a lasso."""
        of_a_lasso = () if self.loop is not None else ("loop", "returns", "fair")
        fields = attrs.asdict(self, filter=lambda field, _: field.name not in of_a_lasso)
        return {"format_version": FORMAT_VERSION, **fields}


def trace_id(
    scenario: str, parameters: Mapping[str, Any], mutant: str | None, actions: Sequence[Json]
) -> str:
    """Return the id of a trace. A mutant of ours goes without the package's name, as in traces of before."""
    content = {
        "scenario": scenario,
        "parameters": dict(parameters),
        "mutant": None if mutant is None else mutant.removeprefix("seatrial."),
        "actions": list(actions),
    }
    return "ST-" + b32encode(sha256(canonical(content).encode()).digest()).decode()[:10]


def canonical(content: Json) -> str:
    """Return the canonical JSON of something, as ids are made of it."""
    return json.dumps(content, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def encode_action(action: Action) -> dict[str, Json]:
    """Return the JSON of an action: enough to find it again among those of a state."""
    if action.message is not None:
        return {"kind": action.kind, "message": encode(action.message)}
    return {"kind": action.kind, "parts": [[process, encode(event)] for process, event in action.parts]}


def make_trace(
    scenario: str,
    parameters: Mapping[str, int | None],
    mutant: str | None,
    system: System,
    violation: Violation,
    *,
    fair: bool = True,
) -> Trace:
    """Return the trace of a violation."""
    actions = tuple(encode_action(action) for action in violation.actions)
    return Trace(
        id=trace_id(scenario, parameters, mutant, actions),
        scenario=scenario,
        parameters=dict(parameters),
        mutant=mutant,
        property=violation.property,
        finding=violation.finding,
        actions=actions,
        steps=steps_of(system, violation.actions),
        loop=violation.loop,
        returns=violation.returns,
        fair=fair,
    )


def written(trace: Trace) -> str:
    """Return the text of a trace file."""
    return json.dumps(trace.as_json(), indent=1, ensure_ascii=False) + "\n"


def load(path: Path, drivers: Collection[str] = ()) -> Trace:
    """Read a trace file, a report that contains a trace, or the trace with a cited id. See `read`."""
    try:
        is_cited = is_trace_id(str(path)) and not path.is_file()
        content = find_trace(str(path)) if is_cited else json.loads(read_text(path))
    except UnicodeDecodeError as error:
        raise WrongUsage(
            f"{path} is no trace file: it is not JSON (unknown encoding; save it as UTF-8)"
        ) from error
    except OSError as error:
        raise WrongUsage(f"{path} cannot be read: {error.strerror}") from error
    except (ValueError, RecursionError) as error:  # RecursionError: brackets a thousand deep
        raise WrongUsage(f"{path} is no trace file: it is not JSON ({error})") from error
    return read(content, str(path), drivers)


def read(content: Json, path: str, drivers: Collection[str] = ()) -> Trace:
    """Read the JSON of a trace, or of a report that contains one; `path` names it in errors.

    Raises WrongUsage if it is damaged, or names a module that is not imported or a command not in `drivers`.
    """
    from seatrial.checker.trace.structure import structured  # noqa: PLC0415  # cattrs is slow to load

    verdict = None
    if isinstance(content, dict) and "verdict" in content and "trace" in content:
        verdict, content = content["verdict"], content["trace"]
        if content is None:
            raise WrongUsage(f"{path} is a report without a trace: nothing was violated")
    if isinstance(content, dict):
        content = dict(content)
        _check_version(content.pop("format_version", FORMAT_VERSION), path)
    if not isinstance(content, dict) or not isinstance(content.get("actions"), list):
        raise WrongUsage(f"{path} is no trace file (expected an object with id, scenario, actions, …)")
    scenario, mutant = content.get("scenario"), content.get("mutant")
    if isinstance(scenario, str):  # any other type is refused below, without being looked up
        check_names(path, scenario, mutant if isinstance(mutant, str) else None, drivers)
    try:
        trace = structured(content)
        if verdict in SHOWS_NOTHING:
            raise WrongUsage(f"its verdict is {verdict!r}, and it has a trace")  # noqa: TRY301  # as others
    except WrongUsage as error:
        raise WrongUsage(f"{path} is damaged: {error}") from error
    return trace


def _check_version(version: object, path: str) -> None:
    if type(version) is not int or version < 1:
        raise WrongUsage(f"{path} is damaged: format_version must be a positive integer, not {version!r}")
    if version > FORMAT_VERSION:
        raise WrongUsage(
            f"{path} has trace format {version}, but this release reads only 1 to {FORMAT_VERSION}; "
            "upgrade seatrial"
        )
