"""Load the templates of pages and diagrams, and escape what they print."""

import re
from functools import cache
from importlib.resources import files
from typing import Any

from jinja2 import Environment, FunctionLoader, StrictUndefined
from markupsafe import Markup

from seatrial.checker.monitoring.source import wrap_signature
from seatrial.render.bilingual import to_bilingual
from seatrial.support.printable import display_json, printable

CODE_WIDTH = 62
"""Maximum line length of a rule's source, so that two fit side by side."""

_SURROGATES = re.compile("[\ud800-\udfff]")


def read(name: str) -> str:
    """Read a file from the ``templates`` directory."""
    return (files(__package__) / "templates" / name).read_text(encoding="utf-8")


@cache
def environment() -> Environment:
    """Return the Jinja environment, with autoescaping enabled."""
    env = Environment(
        loader=FunctionLoader(read),
        autoescape=True,
        undefined=StrictUndefined,
        finalize=_sanitize,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    env.globals["to_bilingual"] = to_bilingual
    env.filters["json"] = _json
    env.filters["wrap_code"] = lambda lines: "\n".join(wrap_signature(lines, CODE_WIDTH))
    return env


def _json(value: Any) -> Markup:
    """Serialize JSON so that it cannot close its script element or open a comment."""
    text = display_json(value)
    for character in "<>&":
        text = text.replace(character, f"\\u{ord(character):04x}")
    return Markup(text)  # noqa: S704  # nothing in it can end the script element


def _sanitize(value: Any) -> Any:
    """Escape the control characters in whatever a template prints."""
    text = printable(_SURROGATES.sub("\ufffd", str(value)))
    return Markup(text) if isinstance(value, Markup) else text  # noqa: S704  # it was markup already
