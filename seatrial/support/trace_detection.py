"""Recognize traces in the content of a file, without loading them."""

import json
import re
from contextlib import suppress

LABEL = "seatrial-trace:"
"""Precedes the trace that is embedded in a document."""

_ID = re.compile(rb"ST-\w{10}")


def has_trace(data: bytes) -> bool:
    """Return whether some bytes are a saved trace or failure, or a JSON report that contains its trace."""
    with suppress(ValueError, RecursionError, AttributeError, TypeError):
        document = json.loads(data)
        trace = document.get("trace", document)
        return ("actions" in trace or "plan" in trace) and str(trace.get("id")).startswith("ST-")
    return False


def loses_trace(old: bytes, new: bytes) -> bool:
    """Return whether the old content of a file holds or shows a trace, and the new content does not.

    The id of a trace cannot be found in a PNG or PDF figure, so an empty replacement always counts as a loss.
    """
    return not new or any(test(old) and not test(new) for test in (_opens_as_trace, _ID.search))


def _opens_as_trace(data: bytes) -> bool:
    return LABEL.encode() in data or has_trace(data)
