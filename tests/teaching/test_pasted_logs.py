"""Logs as they are pasted from an exam."""

import pytest

from seatrial.core.errors import WrongUsage
from seatrial.teaching.logs.question import parse_logs


@pytest.mark.parametrize(
    "text",
    [
        "index: 1 2 3\n(a) 1 2\n(b) (empty)",
        "\t1\t2\nS1\t1\t2\nS2\t-",
        "Server 1: 1 2\rServer 2: empty",
        "1 2\nS2: -",
    ],
)
def test_headers_and_labels_are_not_entries(text: str) -> None:
    assert parse_logs(text) == [(1, 2), ()]


@pytest.mark.parametrize(
    ("text", "cause"), [("7 8\nS1: 2\nS2: 2 2", "from index 1"), ("(b) 1\n(a) 1 2", "invalid log of n1")]
)
def test_indexes_and_servers_are_never_renumbered(text: str, cause: str) -> None:
    with pytest.raises(WrongUsage, match=cause):
        parse_logs(text)


def test_a_row_with_two_kinds_of_separator_is_refused():
    with pytest.raises(WrongUsage, match="unclear whether"):
        parse_logs("1 1 2, 1 1\n1")
