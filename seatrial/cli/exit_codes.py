"""The exit codes that are not verdicts, and the rule that a command that loses output does not succeed."""

import click

from seatrial.cli.streams import print_error

WRONG_USAGE, INCOMPLETE, INTERRUPTED = 2, 20, 130

_LOST_OUTPUT = "seatrial.lost_output"


def report_lost_output(message: str) -> None:
    """Print why some output could not be written, and remember it for `final_exit_code`."""
    print_error(message)
    if context := click.get_current_context(silent=True):
        context.meta[_LOST_OUTPUT] = True


def final_exit_code(code: int | None) -> int | None:
    """Replace 0 if the running command lost output. Any other code is a verdict, which matters more."""
    return WRONG_USAGE if not code and _LOST_OUTPUT in click.get_current_context().meta else code
