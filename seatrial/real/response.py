"""Validate and compare the JSON responses of a driver. docs/guides/real-code.md specifies the protocol."""

import json
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from typing import Any

from seatrial.support.printable import truncate

Response = Mapping[str, Any]

# Schemas map each key to its type, or to a tuple of allowed values.
VIEW = {
    **dict.fromkeys(("term", "vote", "lead", "commit"), int),
    **dict.fromkeys(("log", "peers"), list),
    "up": bool,
    "role": ("follower", "precandidate", "candidate", "leader", ""),
    "votes": dict,
}
ENTRY = {"term": int, "value": str}
PEER = dict.fromkeys(("id", "match", "next"), int)
MESSAGE_KINDS = ("Vote", "PreVote", "App", "Heartbeat")
MESSAGE_TYPES = (
    *(f"Msg{kind}{suffix}" for kind in MESSAGE_KINDS for suffix in ("", "Resp")),
    "MsgTimeoutNow",
    "MsgSnap",
)
MESSAGE = {**dict.fromkeys(("from", "to", "term", "index", "logTerm", "commit"), int), "entries": list}

OPTIONAL_IN_MESSAGE = ("index", "logTerm", "commit", "entries")
OPTIONAL = {"view": ("lead", "votes", "peers"), "peer": ("next",), "message": OPTIONAL_IN_MESSAGE}

READ_TYPES = ("MsgReadIndex", "MsgReadIndexResp")
"""Message types that are valid only in response to a request with the key ``forwarding``."""

TYPES = {bool: "true or false", str: "a string", int: "a number", list: "a list", dict: "an object"}


def protocol_error(response: Response, peers: int, *, forwarding: bool = False) -> str | None:
    """Describe the first protocol error in a response, or return None. `peers` is the cluster size."""
    state, view = response.get("state"), response.get("view")
    if not (isinstance(state, str) and state and isinstance(view, dict)):
        if response.get("not") is True or isinstance(response.get("panic"), str):
            return None
        if "error" in response:
            return f"an error: {response['error']}"
        return (
            f"{truncate(json.dumps(response))}, but must return 'state' and 'view', 'not', 'panic' or 'error'"
        )
    return next(_find_errors(view, response.get("sends") or [], peers, forwarding=forwarding), None)


def _find_errors(view: Response, sends: Any, peers: int, *, forwarding: bool) -> Iterator[str]:
    yield from _check_schema("view", [view], VIEW)
    if view["up"] and not view["role"]:
        yield "a view without a 'role', which a node must have while it is up"
    if view["commit"] < 0:
        yield "a view with a negative 'commit', but indexes start at 1, and 0 means none"
    yield from _check_schema("response", [{"sends": sends}], {"sends": list})
    yield from _check_schema("peer", view.get("peers") or (), PEER)
    types = (*MESSAGE_TYPES, *READ_TYPES) if forwarding else MESSAGE_TYPES
    yield from _check_schema("message", sends, {"type": types, **MESSAGE})
    for node in (message[key] for message in sends for key in ("from", "to")):
        if not 0 < node <= peers:
            yield f"a message with node id {node}, but ids must be 1 to {peers}"
    if any(message["type"] == "MsgSnap" and not message.get("snapshot") for message in sends):
        yield "a MsgSnap without a 'snapshot', which must list the entries that it covers"
    logs = (message.get("entries") or [] for message in sends)
    yield from _check_schema("log entry", chain(view["log"], *logs), ENTRY)


def _check_schema(label: str, items: Iterable[Any], schema: Mapping[str, Any]) -> Iterator[str]:
    for item in items:
        if not isinstance(item, dict):
            yield f"{truncate(json.dumps(item))} as a {label}, which must be an object"
            continue
        for name, kind in schema.items():
            value = item.get(name)
            if value is None and name in OPTIONAL.get(label, ()):
                continue
            if value not in kind if isinstance(kind, tuple) else type(value) is not kind:
                problem = f"has {truncate(json.dumps(value))} for" if name in item else "lacks"
                choices = isinstance(kind, tuple) and f"one of {', '.join(filter(None, kind))}"
                yield f"a {label} that {problem} {name!r}, which must be {choices or TYPES[kind]}"


def first_difference(before: Response, after: Response) -> str:
    """Describe the first key that differs between two responses, including the keys of their views."""
    old, new = ({**response.get("view", {}), **response, "view": None} for response in (before, after))
    name = next(name for name in {**old, **new} if old.get(name) != new.get(name))
    return (
        f"{name!r} was {truncate(json.dumps(old.get(name)))}, and then {truncate(json.dumps(new.get(name)))}"
    )
