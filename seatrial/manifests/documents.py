"""Read JSON and YAML documents from files and standard input."""

import json
import re
import sys
from collections.abc import Iterator
from os import PathLike, fspath
from pathlib import Path
from typing import Any, TypeAlias, cast

import yaml

from seatrial.core.errors import WrongUsage
from seatrial.support.files import decode_text

Source: TypeAlias = str | PathLike[str]
"""A path, or ``-`` for standard input."""

MAX_BYTES = 2**30
"""The largest input. A file is parsed in memory, where it takes several times its size."""

MAX_NESTING = 200
"""Far deeper than any Kubernetes object, and well within Python's default recursion limit of 1,000."""

MAX_EXPANSION = 20
"""The most values per character that YAML aliases may expand to. Nested aliases grow exponentially."""

KUBECTL_ERROR = re.compile(
    r"^(?:error: |Error from server|Error in configuration: "
    r"|The connection to the server|Unable to connect to the server)",
    re.MULTILINE,
)
"""Matches an error message of kubectl. Next to a YAML list, such a line would parse as one more key."""

_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_NULLS = frozenset({"", "~", "null", "Null", "NULL"})
_LOG_BANNER = "==== START logs for "
_LOG_START = re.compile(rf"^{_LOG_BANNER}(.*) ====[ \t\r]*$", re.MULTILINE)
_FAREWELL = re.compile(r"^Cluster info dumped to .*\s*\Z", re.MULTILINE)
_TAR_MAGIC = re.compile(rb"ustar( {2})?\0")
_TAR_MAGIC_OFFSET = 257
_OTHER_ARCHIVES = (b"PK\x03\x04", b"BZh", b"\xfd7zXZ", b"\x28\xb5\x2f\xfd")  # zip, bzip2, xz, zstd
_OTHER_UNICODE = re.compile(rb"\xff\xfe\0\0|\0\0\xfe\xff|\0{0,3}(?:[\t\n\r -~]\0{1,3}){2}")
_SPACE = re.compile(r"\s*(?:#.*\s*)*")  # with comments
_JSON_START = re.compile(r"(?!---)(?:.*\n){0,5}?[\[{]")  # a stray line above JSON is an error at that line


def name_of(source: Source) -> str:
    """Return the name of a source in messages."""
    return "standard input" if source == "-" else fspath(source)


def read_source(source: Source) -> str:
    """Return the text of a source, in UTF-8 or UTF-16. Raises WrongUsage if it cannot be read."""
    name = name_of(source)
    try:
        if source == "-":
            data = sys.stdin.buffer.read(MAX_BYTES + 1)
        else:
            with Path(source).open("rb") as file:
                if Path(source).stat().st_size > MAX_BYTES:
                    raise too_large(name)
                data = file.read(MAX_BYTES + 1)
    except OSError as error:
        raise WrongUsage(f"{name} cannot be read: {error.strerror}") from error
    if len(data) > MAX_BYTES:
        raise too_large(name)
    return decode(data, name)


def is_tar(data: bytes) -> bool:
    return bool(_TAR_MAGIC.match(data, _TAR_MAGIC_OFFSET))


def is_other_unicode(data: bytes) -> bool:
    """Return whether a file is UTF-32, or UTF-16 without a mark. It would decode, but as other text."""
    return bool(_OTHER_UNICODE.match(data))


def decode(data: bytes, name: str) -> str:
    """Return the text of a file, in UTF-8 or UTF-16."""
    if is_tar(data):
        raise WrongUsage(f"{name} is a tar archive; compress it with gzip, or unpack it")
    if data.startswith(_OTHER_ARCHIVES):
        raise WrongUsage(f"{name} is compressed, but not as .tar.gz; unpack it")
    if is_other_unicode(data):
        raise WrongUsage(f"{name} is UTF-32, or UTF-16 without a byte order mark; save it as UTF-8")
    has_logs = _LOG_BANNER.encode() in data  # containers may log any bytes
    try:
        return decode_text(data, "replace" if has_logs else "strict")
    except UnicodeDecodeError:
        raise WrongUsage(f"{name} is not UTF-8 or UTF-16 text; decompress it, or save it as UTF-8") from None


def without_logs(text: str) -> tuple[str, bool]:
    """Remove the container logs from the output of ``kubectl cluster-info dump``.

    Return the remaining text, and whether the output ends inside a log, which means that it was cut short.
    """
    parts = []
    position = 0
    while _LOG_BANNER in text and (start := _LOG_START.search(text, position)):
        parts.append(text[position : start.start()])
        banner = f"==== END logs for {start[1]} ===="  # it follows the last line, which may be unfinished
        position = text.find(banner, start.end())
        if position < 0:
            return "".join(parts), True
        parts.append("\n" * text.count("\n", start.start(), position))  # errors keep their line numbers
        position += len(banner)
    farewell = _FAREWELL.search(text, max(position, len(text) - 5000))
    return "".join([*parts, text[position : farewell.start() if farewell else None]]), False


def too_large(name: str) -> WrongUsage:
    return WrongUsage(f"{name} is larger than {MAX_BYTES // 2**20:,} MiB; dump each kind to its own file")


def parse_documents(text: str, name: str) -> list[Any]:
    """Parse a sequence of JSON or YAML documents. Errors give a position, but never quote the text."""
    if KUBECTL_ERROR.search(text):
        raise WrongUsage(f"{name} holds an error of kubectl; check your access, and dump it again")
    problem = None
    if (space := _SPACE.match(text)) and _JSON_START.match(text, space.end()):
        try:
            return list(_json_documents(text))
        except json.JSONDecodeError as error:
            problem = f"is not valid JSON at line {error.lineno}, column {error.colno}"
        except (RecursionError, ValueError):
            problem = "is nested too deeply, or has a number that is too long"
    try:
        return list(_yaml_documents(text))
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        position = f" at line {mark.line + 1}, column {mark.column + 1}" if mark else ""
        problem = problem or f"is not valid JSON or YAML{position}"
    raise WrongUsage(f"{name} {problem}; if it was cut short or edited, create it again")


def _json_documents(text: str) -> Iterator[Any]:
    decoder, position = json.JSONDecoder(parse_float=str), 0  # a quantity such as 0.1 must stay exact
    while (space := _SPACE.match(text, position)) and space.end() < len(text):
        document, position = decoder.raw_decode(text, space.end())
        yield document


def _yaml_documents(text: str) -> Iterator[Any]:
    """Build documents from the parser's events. Every scalar but null is a string, and tags are ignored.

    `yaml.safe_load` would turn the label ``no`` into False, crash on deep nesting, and keep a syntax tree of
    many times the size of the file.
    """
    value: Any
    anchors: dict[str | None, tuple[Any, int]] = {}
    open_collections: list[tuple[Any, list[Any], int]] = []
    size, max_size = 0, MAX_EXPANSION * len(text)  # in values, with aliases expanded
    for event in yaml.parse(text, _LOADER):
        size += 1
        if isinstance(event, yaml.ScalarEvent):
            value = None if event.value in _NULLS and not event.style else event.value
            anchors[event.anchor] = value, 1
        elif isinstance(event, yaml.CollectionStartEvent) and len(open_collections) < MAX_NESTING:
            open_collections.append((event, [], size))
            continue
        elif isinstance(event, yaml.CollectionEndEvent):
            start, items, size_before = open_collections.pop()
            value = _mapping(items) if isinstance(event, yaml.MappingEndEvent) else items
            anchors[start.anchor] = value, size - size_before
        elif isinstance(event, yaml.AliasEvent) and event.anchor in anchors and size < max_size:
            value, expanded = anchors[event.anchor]
            size += expanded
        elif isinstance(event, yaml.NodeEvent):
            raise yaml.MarkedYAMLError(problem_mark=cast("yaml.Mark", event.start_mark))
        else:
            continue
        if open_collections:
            open_collections[-1][1].append(value)
        else:
            yield value


def _mapping(items: list[Any]) -> dict[str, Any]:
    """Pair alternating keys and values, and resolve a merge key."""
    mapping = {key: value for key, value in zip(items[::2], items[1::2], strict=True) if isinstance(key, str)}
    merged = mapping.pop("<<", [])
    for defaults in merged if isinstance(merged, list) else [merged]:
        if isinstance(defaults, dict):
            mapping = defaults | mapping
    return mapping
