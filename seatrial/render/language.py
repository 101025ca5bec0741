"""Translate a renderer's text, keeping in English only the parts that have no translation."""

from seatrial.locale import translate

__all__ = ["localize"]

ENGLISH = "en"


def localize(text: str, language: str) -> str:
    """Return a message in a language.

    Unlike `seatrial.locale.translated`, this translates a sentence that quotes a user's untranslated text.
    """
    return translate(text, language)[0]
