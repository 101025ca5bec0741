"""Translatable text: strings that retain their template and arguments."""

import pickle

import pytest

from seatrial.locale import translated
from seatrial.registry import catalogue
from seatrial.support.text import Text, joined, listed, say

TWO_LEADERS = say("{} and {} both lead", "n1", "n2")
GERMAN = {
    "{} and {} both lead": "{} und {} führen",
    "from step {} on, {}": "{1}, ab Schritt {0}",
    "{} meet": "{} treffen sich",
    "nobody": "niemand",
    ", ": "/",
}


@pytest.fixture(autouse=True)
def _german(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("seatrial.locale.phrases", {"de": GERMAN}.__getitem__)


@pytest.mark.parametrize(
    ("text", "english", "german"),
    [
        (TWO_LEADERS, "n1 and n2 both lead", "n1 und n2 führen"),
        (
            say("from step {} on, {}", 3, TWO_LEADERS),
            "from step 3 on, n1 and n2 both lead",
            "n1 und n2 führen, ab Schritt 3",
        ),
        (
            say("{} meet", ["n1", "nobody", "n3"]),
            "n1, nobody and n3 meet",
            "n1/niemand/n3 treffen sich",
        ),
        (joined("; ", [TWO_LEADERS, "nobody"]), "n1 and n2 both lead; nobody", "n1 und n2 führen; niemand"),
        (listed(["n1"]), "n1", "n1"),
        ("nobody", "nobody", "niemand"),
        ("somebody", "somebody", None),
        (say("{} sleeps", "n1"), "n1 sleeps", None),
        (say("from step {} on, {}", 3, Text("all sleep")), "from step 3 on, all sleep", None),
    ],
)
def test_text_is_translated_with_its_arguments(text: str, english: str, german: str | None) -> None:
    """A text equals its English form, and is translated either completely or not at all."""
    assert (english, german) == (text, translated(text, "de"))
    assert text == translated(text, "en")


def test_template_and_arguments_survive_pickling_and_conversion() -> None:
    restored = pickle.loads(pickle.dumps(TWO_LEADERS))  # noqa: S301  # trusted data
    assert (TWO_LEADERS, TWO_LEADERS.template, TWO_LEADERS.arguments) == (
        restored,
        restored.template,
        restored.arguments,
    )
    for converted in (Text(TWO_LEADERS), str(TWO_LEADERS)):
        assert "n1 und n2 führen" == translated(converted, "de")


def test_traditional_chinese_tags_are_equivalent() -> None:
    """The HTML pages and the command line use different language tags."""
    assert catalogue.phrases("zh-Hant") == catalogue.phrases("zh-TW")
