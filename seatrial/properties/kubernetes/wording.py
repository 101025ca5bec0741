"""Reword the model's texts for display. Stored traces keep the original wording, which programs compare."""

import re

from seatrial.core.text import Identifier, Series, Text, say

SERVER = re.compile(r"(?<![\w-])n(\d+)(?![\w-])")
"""The id of a Raft server. In a whole cluster, ``n2`` is the etcd member on ``cp2`` or ``db2``."""


def plain(text: str) -> str:
    """Return a step's description or a violation's message in plainer words, if there are any."""
    if not isinstance(text, Text):
        return text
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


def with_host_names(text: str, prefix: str) -> str:
    """Name each Raft server in a text after its host, and keep the text translatable."""
    if not SERVER.search(text):
        return text
    english = SERVER.sub(rf"{prefix}\1", text)
    if not isinstance(text, Text):
        return english
    if isinstance(text, Identifier) or not (text.arguments or text.named):
        return type(text)(english)

    def renamed(value: object) -> object:
        return with_host_names(str(value), prefix) if SERVER.search(str(value)) else value

    named = {name: renamed(value) for name, value in text.named.items()}
    kind = Series if isinstance(text, Series) else Text
    return kind(english, text.template, tuple(map(renamed, text.arguments)), named)
