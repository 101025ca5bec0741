"""Format network messages for the timeline with the test's ``describe_message`` method."""

import re
from collections.abc import Callable
from zlib import crc32

from seatrial.aio.isolation.output import describe_exception
from seatrial.aio.kernel.current import as_no_host
from seatrial.aio.kernel.network import PREVIEW, preview
from seatrial.histories.report import brief

_ADDRESS = re.compile(r"(?<= at 0x)[0-9a-fA-F]+")


def decoded_text(decode: Callable[[bytes], object], data: bytes) -> str:
    """Return the timeline's text for a message, as decoded by `decode`.

    The raw bytes are shown if `decode` returns None or raises, as it may for one piece of a split write.
    """
    with as_no_host():  # only recorded runs decode, so it must not affect a host
        try:
            value = decode(data)
            text = "" if value is None else _ADDRESS.sub("…", str(value))
        except Exception as error:  # noqa: BLE001  # the test's own function
            reason = _ADDRESS.sub("…", brief(describe_exception(error)))
            return f"undecoded: {preview(data)} ({reason})"
    if len(text) > PREVIEW:
        return f"{text[:PREVIEW]}… CRC {crc32(data):08x}"
    return text or preview(data)
