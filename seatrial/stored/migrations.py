"""Translate the encoding of actions and the wording found in traces of earlier releases.

A trace's id is a hash of its names and actions, so a stored trace is never rewritten. Instead, today's
actions are compared in their earlier encoding.
"""

import re
from collections.abc import Callable
from typing import Any

from seatrial.stored.history import history_of

Json = Any


def released_encoding(scenario: Any, system: Any, encode: Callable[[Any], Json]) -> Callable[[Any], Json]:
    """Return a function that encodes an action as earlier releases did, to find it in their traces."""
    return lambda action: to_format_v1(encode(history_of(scenario).as_released(system, action)))


def is_former_wording(stored: str, finding: str | None) -> bool:
    """Return whether a stored message is an earlier wording of today's."""
    if finding is None or finding == stored:
        return False
    return _with_former_nouns(stored) in map(_with_former_nouns, (finding, former_wording(finding)))


def _with_former_nouns(value: object) -> str:
    """Return the text of a value as earlier releases had it, which called a Kubernetes object a thing."""
    return str(value).replace("test object ", "thing ")


def with_current_nouns(step: str) -> str:
    """Return today's description of a step that a story's link takes. Release 0.4 wrote "thing a"."""
    return re.sub(r"\bthing ", "test object ", step)


def mentions_instance(text: str) -> bool:
    """Return whether a Python model's trace text shows an instance, whose form depends on the release."""
    return re.search(r"\b(_*[A-Z]\w*|object|iter|reversed)\(|the same as object", text) is not None


def former_wording(finding: str) -> str:
    """Return a liveness message as releases before 0.3 had it, which said "for ever" of a single state."""
    never = r"the goal is never reached; (?:from some time on and|again and again,) for ever, "
    finding = re.sub(f"^{never}", "from the beginning and for ever, ", finding)
    finding = re.sub(f"(?<= on ){never}", "and for ever, ", finding)
    return re.sub(f"(?<=, and ){never}", "from then on and for ever, ", finding)


def to_format_v1(value: Json) -> Json:
    """Return an encoded action, or a part of one, as the first trace format had it."""
    match value:
        case {"type": "Leadership", "name": name, "holder": holder, "renewals": renewals, "transitions": _}:
            return {"type": "Lease", "name": name, "holder": holder, "renewals": renewals}
        case dict():
            return {key: to_format_v1(item) for key, item in value.items()}
        case list():
            return [to_format_v1(item) for item in value]
    return value


def without_match_index(action: Json) -> Json:
    """Return an encoded action as a trace id covers it: without the index that only the model reads."""
    match action:
        case {"message": {"type": "RealMessage"} as message}:
            return {
                **action,
                "message": {key: part for key, part in message.items() if key != "match_index_"},
            }
    return action
