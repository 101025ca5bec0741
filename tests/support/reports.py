"""Helpers for reading text reports."""

from seatrial.testing.summary import details, row_of


def unwrapped(text):
    """Return a text on one line, so that an assertion does not depend on where its lines break."""
    return " ".join(str(text).split())


def fuzz_details(statistics):
    """Return the facts and the notes that ``pytest -v`` prints for a `Fuzz` test that has passed."""
    return [*details(statistics), *row_of(statistics)["notes"]]
