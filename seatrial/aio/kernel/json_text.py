"""Show a message of JSON compactly, as its kind and its values."""

import json
import re

from seatrial.support.text import plural

KIND_KEYS = ("kind", "type", "method", "op")
"""The keys under which protocols usually name a message. Its name is shown first, without the key."""

MAX_LINE, MAX_VALUE = 100, 32
"""In a message that is longer than a line, long values are shortened, so that every field still has room."""

MAX_TEXT = 300

_HEADER = re.compile(r'\x00.{0,7}?(?=\{")', re.DOTALL)
"""A length in binary before an object."""

_WORD = re.compile(r"(?!(true|false|null)$)[A-Za-z_][\w.-]*")


def compact(data: bytes) -> str | None:
    """Return text like ``vote term=2``, or None unless the bytes are only JSON objects or arrays."""
    rest = data.decode(errors="replace")
    messages = []
    try:
        while rest := rest.strip():
            header = _HEADER.match(rest)
            value, end = json.JSONDecoder().raw_decode(rest, header.end() if header else 0)
            if not value or not isinstance(value, dict | list):
                return None
            whole = _text(value, MAX_TEXT)
            messages.append(whole if len(whole) <= MAX_LINE else _text(value, MAX_VALUE))
            rest = rest[end:]
    except (ValueError, RecursionError):
        return None
    text = "; ".join(messages).encode(errors="backslashreplace").decode()  # JSON allows a lone surrogate
    return (text if len(text) <= MAX_TEXT else f"{text[: MAX_TEXT - 1]}…") or None


def _text(value: dict[str, object] | list[object], limit: int) -> str:
    """Return the fields of an object or the items of an array, with each value shortened to `limit`."""
    if isinstance(value, list):
        return f"[{', '.join(_value(item, limit) for item in value)}]"
    kind = next((key for key in KIND_KEYS if isinstance(value.get(key), str)), None)
    fields = [f"{key}={_value(item, limit)}" for key, item in value.items() if key != kind]
    return " ".join(fields if kind is None else [_value(value[kind], limit), *fields])


def _value(value: object, limit: int) -> str:
    if isinstance(value, dict):
        return f"{{{_text(value, limit)}}}"
    if isinstance(value, list):
        text = _text(value, limit)
        return text if len(text) <= limit else f"{text[: limit - 1]}… {plural(len(value), 'item')}]"
    text = (
        value if isinstance(value, str) and _WORD.fullmatch(value) else json.dumps(value, ensure_ascii=False)
    )
    return text if len(text) <= limit else f"{text[: limit - 1]}…"
