"""Translate a renderer's text, keeping in English only the parts that have no translation."""

import re

from seatrial.locale import spaced
from seatrial.registry.catalogue import phrases
from seatrial.support.text import Identifier, Series, Text

ENGLISH = "en"


class Glossed(str):
    """An identifier that is shown after its translation, if it has one."""

    __slots__ = ()


def localize(text: str, language: str) -> str:
    """Return a message in a language.

    Unlike `seatrial.locale.translated`, this translates a sentence that quotes a user's untranslated text.
    """
    if language == ENGLISH:
        return text
    result = _localize(text, language)
    return text if result == text else spaced(result)


def _localize(value: object, language: str) -> str:
    table = phrases(language)
    if isinstance(value, Glossed):
        return f"{table[value]}（{value}）" if value in table else value  # noqa: RUF001  # Chinese marks
    text = str(value)
    if isinstance(text, Identifier):
        return text
    if not isinstance(text, Text) or not (text.arguments or text.named):
        return table.get(text, text)
    return _fill(text, language)


def _fill(text: Text, language: str) -> str:
    """Translate a template and its arguments."""
    table = phrases(language)
    arguments = [_localize(argument, language) for argument in text.arguments]
    if isinstance(text, Series):
        return table.get(text.template, text.template).join(arguments)
    if text.template not in table and re.search("[A-Za-z]{2}", re.sub(r"\{[^}]*\}", "", text.template)):
        return text  # a user's sentence, in which translated arguments would be out of place
    named = {name: _localize(argument, language) for name, argument in text.named.items()}
    try:
        return table.get(text.template, text.template).format(*arguments, **named)
    except (ValueError, LookupError, AttributeError, TypeError):  # such as {:.1f}, which needs the value
        return text
