"""Read and write links: URL fragments that hold a trace, or a run that a user has played in the browser.

A link is a version such as ``#v1`` and ``/name=value`` fields; README.md specifies them. It is
untrusted input, so it can name only the models and mutants of seatrial itself.
"""

import json
import re
import zlib
from base64 import b64decode, urlsafe_b64encode
from collections.abc import Mapping
from pkgutil import resolve_name
from urllib.parse import quote, unquote

from seatrial.checker.trace.library import find_trace, is_shipped, is_trace_id
from seatrial.checker.trace.trust import is_own_name
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.registry.components import COMPONENTS
from seatrial.stored.names import current_property
from seatrial.support.text import say

VERSION = 1
"""The version of every link that does not need a later one."""

CLUSTER_VERSION = 2
"""The version of the links that only the page of a whole cluster plays."""

CHECKED_VERSION = 3
"""The version of the links that pages write with ``checksum.js``. Their first field is a checksum."""

FIELDS = frozenset({"trace", "mutant", "start", "seed", "rules", "moves", "time", "step"})
CLUSTER_FIELDS = frozenset({"trace", "step", "cluster", "story"})
FIELDS_BY_VERSION = {
    VERSION: FIELDS,
    CLUSTER_VERSION: CLUSTER_FIELDS,
    CHECKED_VERSION: FIELDS | CLUSTER_FIELDS | {"model"},
}

SHORT = "short."
"""The prefix of a trace field with abbreviated actions; see `seatrial.checker.stepping.short_link`."""

SHORT_DICTIONARY = (
    b'kubernetes-external","control-planes":"members":"workers":"title":"unbounded":true,"scripted-run"'
    b'is cut off from the others returns dies no API server is up {"format_version":5,"id":"ST-","scenario":'
    b'"kubernetes-stacked","parameters":{"batches":100,"capacity":3,"cuts":4,"deaths":4,"failures":1,'
    b'"placements":1,"pods":10,"returns":4,"revision":2,"terms":12,"user-pods":1,"writes":5,"zones":2},'
    b'"mutant":null,"property":"writes-succeed","finding":"etcd has no quorum: 1 of 3 members is up",'
    b'"actions":[["settle",90],["write",20],"steps":[],"captions":[{"start":0,"text":"the cluster settles"},'
    b'{"start":110,"text":"the zone a is lost"}],"settled":true}'
)
"""The preset dictionary with which such a field is compressed. It is part of the format: never change it."""

MAX_LENGTH = 32_000
"""The most characters in a link. Every current browser accepts an address of that length."""

MAX_UNPACKED_BYTES = 2_000_000
"""Bounds the memory that a compressed field can take."""


def is_link(text: str) -> bool:
    """Return whether a text contains the start of a link, such as ``#v1/``, with any version number."""
    return re.search(r"#v\d+/", text) is not None


def damaged_link() -> WrongUsage:
    """Return the error for a link that was cut off or edited."""
    return WrongUsage(say("this link is damaged or incomplete; copy the whole link again"))


def unknown_model() -> WrongUsage:
    """Return the error for a link that was copied correctly, but that no model of this release plays."""
    return WrongUsage(
        say(
            "this link was made with another version of the model, and its steps differ here; "
            "open it with the release that made it, or ask for the trace file"
        )
    )


def encode_link(fields: Mapping[str, object]) -> str:
    """Return a URL fragment such as ``#v1/trace=…/step=3``. Raises WrongUsage if it is too long."""
    parts = (f"{name}={quote(str(value), safe=':')}" for name, value in fields.items())
    is_short = str(fields.get("trace")).startswith(SHORT)
    version = CLUSTER_VERSION if is_short or not fields.keys() <= FIELDS else VERSION
    link = "/".join([f"#v{version}", *parts])
    _check_length(link)
    return link


def decode_link(address: str) -> dict[str, str]:
    """Return the fields in the fragment of a URL, by name. Raises WrongUsage if it is damaged or too new."""
    _, _, link = address.partition("#")
    _check_length(link)
    version, *parts = link.removesuffix(".").split("/")  # a sentence may end with the link
    if not re.fullmatch(r"v\d{1,4}", version):
        raise damaged_link()
    number = int(version.removeprefix("v"))
    known = FIELDS_BY_VERSION.get(number)
    if known is None:
        message = "this link has format {}, but this release reads only up to v{}; use a newer seatrial"
        raise WrongUsage(say(message, version, CHECKED_VERSION))
    if number == CHECKED_VERSION:
        check, *parts = parts or [""]
        checksum = zlib.crc32("/".join(parts).encode(errors="replace"))
        if check != f"check={checksum:08x}":
            raise damaged_link()
    fields: dict[str, str] = {}
    for part in parts:
        name, separator, value = part.partition("=")
        if not separator or name not in known or name in fields:
            raise damaged_link()
        fields[name] = unquote(value)
    return fields


def _check_length(link: str) -> None:
    if len(link) > MAX_LENGTH:
        message = "a link holds at most {} characters, and this run needs more; share it as a trace file"
        raise WrongUsage(say(message, f"{MAX_LENGTH:,}"))


def pack(content: Json, dictionary: bytes = b"") -> str:
    """Return JSON compressed with zlib and encoded as URL-safe base64, for a field of a link.

    `dictionary` is a preset dictionary for zlib, whose checksum also lets `unpack` detect damage. Raises
    WrongUsage if the JSON is too long.
    """
    data = json.dumps(content, separators=(",", ":")).encode()
    if len(data) > MAX_UNPACKED_BYTES:
        raise WrongUsage(say("this run is too long for a link; share it as a trace file"))
    stream = zlib.compressobj(9, zdict=dictionary) if dictionary else zlib.compressobj(9)
    return urlsafe_b64encode(stream.compress(data) + stream.flush()).decode().rstrip("=")


def unpack(value: str, dictionary: bytes = b"") -> Json:
    """Return the JSON that `pack` encoded with the same `dictionary`. Raises WrongUsage if it is damaged."""
    stream = zlib.decompressobj(zdict=dictionary)
    padding = "=" * (-len(value) % 4)
    try:
        compressed = b64decode(value + padding, altchars="-_", validate=True)
        content = json.loads(stream.decompress(compressed, MAX_UNPACKED_BYTES))
    except (ValueError, RecursionError, zlib.error) as error:
        raise damaged_link() from error
    if not stream.eof or stream.unused_data:
        raise damaged_link()
    return content


def trace_field(content: Mapping[str, Json]) -> str:
    """Return the value of a link's ``trace`` field for the JSON of a trace.

    That is the id of a built-in trace, or else the packed JSON without the descriptions of its steps. Raises
    WrongUsage if the trace needs code that is not part of seatrial.
    """
    _check_names(content)
    if is_built_in(content):
        return str(content["id"])
    return pack({**content, "steps": []})


def is_built_in(content: Mapping[str, Json]) -> bool:
    """Return whether a trace's JSON matches a built-in trace, so that its id alone can stand for it.

    The property, the title and the loop are compared too, because the id does not cover them.
    """
    if not is_shipped(content["id"]):
        return False
    shipped = find_trace(content["id"])
    if current_property(shipped["property"]) != current_property(str(content.get("property"))):
        return False
    return all(shipped.get(key) == content.get(key) for key in ("title", "loop"))


def linked_trace(field: str) -> Json:
    """Return the JSON of the trace for the value of a link's ``trace`` field.

    Raises WrongUsage if the value is damaged, is an unknown id, or names code that is not part of seatrial.
    """
    if is_shipped(field):
        return find_trace(field)
    if is_trace_id(field):
        message = "this release has no built-in trace {}; check that the link is complete"
        raise WrongUsage(say(message, field))
    is_short = field.startswith(SHORT)
    content = unpack(field.removeprefix(SHORT), SHORT_DICTIONARY) if is_short else unpack(field)
    if not isinstance(content, dict) or "trace" in content:  # a report would hide the names that it uses
        raise damaged_link()
    _check_names(content)
    return resolve_name(COMPONENTS["short link"])(content) if is_short else content


def _check_names(content: Mapping[str, Json]) -> None:
    for key in ("scenario", "mutant", "property_source"):
        name = content.get(key)
        if name is not None and (key == "property_source" or not is_own_name(str(name))):
            message = "a link can name only the models, mutants and properties of seatrial, not {}"
            raise WrongUsage(say(message, str(name)))
