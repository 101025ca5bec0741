"""Pair English text with its Traditional Chinese translation."""

from attrs import frozen

from seatrial.locale import translated
from seatrial.support.text import say

CHINESE = "zh-Hant"
"""The language tag of Traditional Chinese, the second language of the page."""

HTML_LANGUAGES = {"en": "en", "zh-TW": CHINESE}
"""HTML language tags by command-line language."""


@frozen
class Bilingual:
    """A text in English, and in Chinese if there is a translation."""

    english: str
    chinese: str | None = None


@frozen
class Caption:
    """The header of a trace that decides a claim or answers a question.

    `colour` is the verdict's CSS class, `correct` the corrected claim if known, and `answer` the answer if
    the statement is a question.
    """

    statement: Bilingual
    colour: str = ""
    verdict: Bilingual | None = None
    why: Bilingual | None = None
    correct: Bilingual | None = None
    answer: Bilingual | None = None


def to_bilingual(text: str | Bilingual | None, *arguments: object) -> Bilingual:
    """Translate a text, or a template with its arguments. None gives an empty text."""
    if isinstance(text, Bilingual):
        return text
    english = say(text, *arguments) if text and arguments else text or ""
    return Bilingual(english, translated(english, CHINESE) if english else None)


def text_pair(text: str | Bilingual) -> list[str]:
    """Return a text in English and in Chinese, for a script to choose from."""
    pair = to_bilingual(text)
    return [pair.english, pair.chinese or pair.english]


def bilingual_sentence(text: str, names: frozenset[str] = frozenset()) -> Bilingual:
    """Translate a text and capitalize the English, unless it starts with one of `names`."""
    pair = to_bilingual(text)
    first = text.partition(" ")[0]
    is_word = first.isalpha() and len(first) > 1 and first not in names
    return Bilingual(text[0].upper() + text[1:], pair.chinese) if is_word else pair
