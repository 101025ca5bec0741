"""Mentions and emoji codes stay text in Markdown."""

import pytest

from seatrial.render.markdown import escaped


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("ask @me *now* :+1:", r"ask `@me` \*now\* `:+1:`"),
        ("@org/a_team :x::y:", "`@org/a_team` `:x::y:`"),
        ("n1: 1:v1 at 12:30:00", "n1: 1:v1 at 12:30:00"),
    ],
)
def test_shortcuts_become_code(text, expected):
    assert expected == escaped(text)
