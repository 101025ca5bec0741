"""Reword the model's texts for display. Stored traces keep the original wording, which programs compare."""

import re
from itertools import groupby

from seatrial.support.text import Identifier, Series, Text, say

NAMES = {"user": say("user"), "waits": say("pending request")}
"""The display names of a process and a field."""


def plain(text: str) -> str:
    """Return a step, a field's name or a violation's message in plainer words, if there are any."""
    if not isinstance(text, Text):
        return NAMES.get(text) or text.replace("].tail", "].uncommitted write")
    match text.template:
        case "{} allows a request of {}: {}":
            return say("{} accepts a request from {}: {}", *text.arguments)
        case "the member on {} is brought up to date":
            return say("etcd on {} catches up with the leader", *text.arguments)
        case "{} applies its committed entries on {}":
            return say("{} applies its committed entries", text.arguments[1])
    if text == "from the beginning and for ever, the requested pod does not run":
        return say("the requested pod never runs")
    return text


def _has_zone_like_a_server(text: object) -> bool:
    """Return whether a text names a zone such as ``n1``, which must keep its name."""
    if not isinstance(text, Text):
        return False
    if "zone {}" in text.template or "zones {}" in text.template:
        return any(re.search(r"\bn\d+\b", str(value)) for value in text.arguments)
    return any(map(_has_zone_like_a_server, text.arguments))


def with_host_names(text: str, prefix: str) -> str:
    """Name each Raft server in a text after its host, as ``cp2`` for ``n2``. It stays translatable."""
    if not re.search(r"\bn\d", text):
        return text
    words = ("".join(word) for _, word in groupby(text, key=lambda char: char.isalnum() or char in "-_"))
    english = "".join(prefix + word[1:] if word[0] == "n" and word[1:].isdigit() else word for word in words)
    if english == text or _has_zone_like_a_server(text):
        return text
    if not isinstance(text, Text):
        return english
    if isinstance(text, Identifier) or not (text.arguments or text.named):
        return type(text)(english)

    def renamed(value: object) -> object:
        result = with_host_names(str(value), prefix)
        return value if result == str(value) else result

    named = {name: renamed(value) for name, value in text.named.items()}
    kind = Series if isinstance(text, Series) else Text
    return kind(english, text.template, tuple(map(renamed, text.arguments)), named)
