"""Translate messages.

Code builds a message in English with `seatrial.support.text.say`, which keeps its template and arguments.
`translate` looks the template up, translates the arguments recursively, and formats the result. Translation
thus happens only on display, and cannot affect a state, a verdict or a trace id.

A part without a translation stays in English, and an `Identifier` is never translated.

Translations are keyed by English template, so rewording a message needs a new entry. The built-in ones are in
``zh_TW.po``; plugins add their own through ``PHRASES``. See seatrial/locale/README.md.
"""

import re
from collections.abc import Mapping
from functools import lru_cache

from seatrial.registry.catalogue import phrases
from seatrial.support.text import Glossed, Identifier, Series, Text

LANGUAGES = ("en", "zh-TW")
"""Supported language tags. The first is the default."""

_HAN = "[\u3400-\u9fff]"
_WIDE = "[\u3000-\u9fff\uff00-\uffef]"
_LATIN = "[A-Za-z0-9]"
_EXTRA_SPACE = f"(?<={_WIDE}) +(?={_WIDE})"
_MISSING_SPACE = rf"(?<={_HAN})(?={_LATIN}|[{{\[])|(?<={_LATIN}|[}}\]])(?={_HAN})"

_WORD = r"[A-Za-z][\w/.-]+"


def translate(text: str, language: str) -> tuple[str, list[str]]:
    """Return a message in a language, and the templates that stay in English for lack of a translation.

    A plain `str` is looked up verbatim. Names and numbers are left unchanged.
    """
    missing: list[str] = []
    if language == LANGUAGES[0]:
        return text, missing
    result = _translate(text if isinstance(text, Glossed) else Text(text), phrases(language), missing)
    return (text if result == text else spaced(result)), missing


def translated(text: str, language: str) -> str | None:
    """Return a message in a language, or None if any part of it has no translation."""
    result, missing = translate(text, language)
    return None if missing else result


@lru_cache(maxsize=4096, typed=True)
def spaced(text: str) -> str:
    """Put a space between Chinese and Latin characters, and none between full-width ones."""
    return re.sub(_MISSING_SPACE, " ", re.sub(_EXTRA_SPACE, "", text))


def _translate(value: object, table: Mapping[str, str], missing: list[str]) -> str:
    """Translate a message or one of its arguments. Templates without a translation are added to `missing`."""
    if isinstance(value, Glossed):
        return f"{table[value]}（{value}）" if value in table else value  # noqa: RUF001  # Chinese marks
    text = str(value)
    if isinstance(text, Identifier):
        return text
    if not isinstance(text, Text):
        return table.get(text, text)
    template = table.get(text.template, text.template)
    if text.template not in table and not _has_only_names(re.sub(r"\{[^}]*\}", "", template)):
        missing.append(template)
        return text  # a user's sentence, in which translated arguments would be out of place
    return _fill(template, text, table, missing)


def _fill(template: str, text: Text, table: Mapping[str, str], missing: list[str]) -> str:
    """Format a translated template with the translations of a message's arguments."""
    arguments = [_translate(argument, table, missing) for argument in text.arguments]
    if isinstance(text, Series):
        return template.join(arguments)
    named = {name: _translate(argument, table, missing) for name, argument in text.named.items()}
    if not arguments and not named and text == text.template:  # its braces are no placeholders
        return template
    try:
        return template.format(*arguments, **named)
    except (ValueError, LookupError, AttributeError, TypeError):  # such as {:.1f}, which needs the value
        return text


def _has_only_names(text: str) -> bool:
    """Return whether every word is an identifier such as ``n1``, or a single letter."""
    return all(re.search(r"\d", word) for word in re.findall(_WORD, text))
