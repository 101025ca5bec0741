"""Embed a trace in a document that shows it, so that the document also opens as a trace file."""

import json
import re
import zlib
from base64 import b64decode, b64encode

from seatrial.checker.trace.library import find_trace, is_trace_id
from seatrial.checker.trace.link import is_built_in
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.support.files import decode_text
from seatrial.support.trace_detection import LABEL

LAST_LINES = {
    "text": "{}",
    "html": "<!-- {} -->",
    "markdown": "<!-- {} -->",
    "dot": "// {}",
    "mermaid": "%% {}",
    "pytest": "\n# {}",
}
"""The line that holds the trace in each format, which is a comment if the format has comments."""

EMBEDDING_FORMATS = frozenset({*LAST_LINES, "itf"})

MAX_BYTES = 2**28
"""Bounds the memory that a compressed trace can take."""


def embed_trace(document: str, form: str, content: Json) -> str:
    """Return a document with a trace's JSON `content` embedded in it. `form` is in `EMBEDDING_FORMATS`.

    A built-in trace is embedded as its id, and any other as compressed JSON.
    """
    captions = list(content.get("captions", ()))
    if is_built_in(content) and captions == find_trace(content["id"]).get("captions", []):
        field = LABEL + content["id"]
    else:
        field = LABEL + b64encode(zlib.compress(json.dumps(content).encode(), 9)).decode()
    if form == "itf":
        itf = json.loads(document)
        itf["#meta"]["seatrial"] = field
        return json.dumps(itf, indent=2)
    return f"{document}\n\n{LAST_LINES[form].format(field)}"


def parse_trace_file(data: bytes, source: str) -> Json:
    """Return the JSON of a trace file, or of the trace that `embed_trace` has put in a document.

    `source` names the file in errors. Raises ValueError if the file is not JSON and embeds no trace, and
    WrongUsage if the embedded trace is damaged.
    """
    fields = re.findall(rf"{LABEL}([\w+/=-]+)", decode_text(data, "replace"))
    try:
        content = json.loads(data)
    except ValueError:
        if not fields:
            raise
    else:
        is_itf = isinstance(content, dict) and "#meta" in content
        if not is_itf or not fields:
            return content
    field = fields[-1]
    if is_trace_id(field):
        return find_trace(field)
    try:
        return json.loads(zlib.decompressobj().decompress(b64decode(field), MAX_BYTES))
    except (ValueError, zlib.error) as error:
        raise WrongUsage(f"{source} is damaged after {LABEL!r}; write it again with seatrial show") from error
