"""Split the text of an HTML page by language, and detect English words in Chinese text."""

import json
import re
from collections.abc import Iterator
from html.parser import HTMLParser
from typing import Any

from pages import VOID_ELEMENTS

FUNCTION_WORDS = re.compile(
    r"(?<![\w/.-])(?:the|of|and|is|was|are|were|to|in|that|not|with|for|from|by|at|it|its|which|who|has|have|"
    r"had|but|as|if|than|only|no|nobody|nothing|an|a(?= [a-z]{2,}))(?![\w/-])",
    re.IGNORECASE,
)
"""English words that are never identifiers. “a” is also a pod name, so it matches only before a word."""

HAN = re.compile("[\u3400-\u9fff\uff01-\uff5e\u3001-\u3011]")
"""Chinese characters and full-width punctuation."""

CODE = {"code", "pre", "script", "style", "title"}
"""Elements to skip: source code, and page and SVG titles, which JavaScript translates."""


class LanguageParser(HTMLParser):
    """Collect the text that is visible when Chinese is selected.

    Attributes:
        chinese: Text that inherits or declares a Chinese language tag.
        english: Text marked with ``lang="en"``.
        data: The JSON data for the page's script.
    """

    def __init__(self, page: str) -> None:
        super().__init__()
        self.chinese: list[str] = []
        self.english: list[str] = []
        self.data: Any = {}
        self._stack: list[tuple[str, str, bool, bool]] = []
        self._in_script_data = False
        self.feed(page)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = dict(attrs)
        _, lang, is_code, is_hidden = self._stack[-1] if self._stack else ("", "zh-Hant", False, False)
        # Selecting Chinese overwrites the language of the root element.
        own_lang = attributes.get("lang") if tag != "html" else None
        classes = (attributes.get("class") or "").split()
        is_code = is_code or tag in CODE
        self._in_script_data = tag == "script" and attributes.get("id") == "narrative"
        if tag not in VOID_ELEMENTS:
            self._stack.append((tag, own_lang or lang, is_code, is_hidden or "en" in classes))

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        """Ignore self-closing elements, which have no text."""

    def handle_endtag(self, tag: str) -> None:
        self._in_script_data = False
        while self._stack and self._stack.pop()[0] != tag:
            pass

    def handle_data(self, data: str) -> None:
        _, lang, is_code, is_hidden = self._stack[-1] if self._stack else ("", "", True, True)
        if self._in_script_data:
            self.data = json.loads(data)
        if data.strip() and not is_code and not is_hidden:
            (self.english if lang == "en" else self.chinese).append(data.strip())


def texts_by_language(page: str) -> tuple[list[str], list[str]]:
    """Return a page's Chinese texts and its English texts, including those that its script displays."""
    parser = LanguageParser(page)
    chinese, english = list(parser.chinese), list(parser.english)
    for text, translation in _script_texts(parser.data):
        if translation is None:
            english.append(text)
        else:
            chinese.append(translation)
    return chinese, english


def _script_texts(data: Any) -> Iterator[tuple[str, str | None]]:
    """Yield each text that the script displays with its translation, or None if it has none."""
    yield from data.get("messages", {}).items()
    yield from data.get("translations", {}).items()
    for _, _, violations in data.get("statuses", ()):
        yield from map(tuple, violations.values())
