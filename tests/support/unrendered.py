"""Run `check` without writing the message of its failure. For a cluster, that costs more than the search."""

from unittest.mock import patch

from seatrial import CheckFailed, check


def without_failure_messages():
    """Return a context manager in which the `CheckFailed` of a check has only its report."""
    return patch("seatrial.testing.assertion._failure_message", return_value="")


def report_of_check(scenario, **options):
    """Return the report of a check, whatever its verdict."""
    with without_failure_messages():
        try:
            return check(scenario, **options)
        except CheckFailed as failure:
            return failure.report
