"""Reword the model's texts for display. Stored traces keep the original wording, which programs compare."""

import re

from seatrial.model.kubernetes.api.objects import Lease
from seatrial.model.kubernetes.spec import host_of
from seatrial.support.text import Identifier, Series, Text, say

MANAGER = "controller-manager"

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
    return _renamed(text, r"(?<![\w-])n(?=\d+(?![\w-]))", prefix)


def with_program_names(text: str) -> str:
    """Replace the model's names in a text with those in the pictures, such as kube-proxy-w1 for proxy-w1.

    The controller that holds the controller manager's lease is renamed to ``controller-manager``.
    """
    text = _renamed(text, r"(?<![\w-])proxy(?=-[a-z]+\d)", "kube-proxy")
    return _renamed(text, rf"(?<=lease {MANAGER} of )[a-z]+(?=-cp)", MANAGER)


def lease_holder(lease: Lease) -> str:
    """Return the program that holds a lease. In the model, one controller acts for the controller manager."""
    return f"{MANAGER}-{host_of(lease.holder)}" if lease.name == MANAGER else lease.holder


def _renamed(text: str, pattern: str, name: str) -> str:
    """Replace a name in a text, and in the arguments from which its translation is made."""
    english = re.sub(pattern, name, text)
    if english == text or _has_zone_like_a_server(text):
        return text
    if not isinstance(text, Text):
        return english
    if isinstance(text, Identifier) or not (text.arguments or text.named):
        return type(text)(english)
    if text.template.startswith("lease {} of {}"):
        pattern = r"^[a-z]+(?=-cp)"  # the holder is an argument of its own, without the words before it

    def renamed(value: object) -> object:
        result = _renamed(str(value), pattern, name)
        return value if result == str(value) else result

    named = {key: renamed(value) for key, value in text.named.items()}
    kind = Series if isinstance(text, Series) else Text
    return kind(english, text.template, tuple(map(renamed, text.arguments)), named)
