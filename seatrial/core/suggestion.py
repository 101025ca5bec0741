"""The advice in a report, as values that a program can follow.

A sentence gets its options or its command from `suggest_options` or `suggest_command`. A `Text` remembers its
arguments, so `suggestions_in` finds the values again, and the sentence cannot disagree with them.
"""

from collections.abc import Iterator
from enum import Enum

from attrs import frozen

from seatrial.core.encoding import Json
from seatrial.support.text import Identifier, Text


class Promise(Enum):
    """The result of following a suggestion. The values appear in JSON."""

    REPORT = "report"
    """The command is accepted, and ends with a report."""
    SUCCESS = "success"
    """The command exits with 0."""
    VIOLATION = "violation"
    """The command finds a counterexample."""
    NO_SUCH_OUTAGE = "no-such-outage"
    """The reported goal no longer fails within as many events. Another outage may take its place."""


@frozen
class Suggestion:
    """Options to add to the command that gave the report, or a command to run instead.

    Attributes:
        words: The options or the command, quoted for a shell.
        is_command: Whether they are a whole command.
        promise: What following the suggestion gives.
        replaces: The names of options to remove first.
    """

    words: str
    is_command: bool
    promise: Promise
    replaces: tuple[str, ...] = ()

    def __str__(self) -> str:
        return self.words

    def as_json(self) -> Json:
        """Return an item of ``suggestions`` in the JSON report."""
        key = "command" if self.is_command else "options"
        return {key: self.words, "replaces": list(self.replaces), "promise": self.promise.value}


def suggest_options(
    options: str, promise: Promise = Promise.REPORT, replaces: tuple[str, ...] = ()
) -> Identifier:
    """Return the text of options that the user can add. A later option overrides an earlier one."""
    return Identifier(
        options, "{}", (Suggestion(options, is_command=False, promise=promise, replaces=replaces),)
    )


def suggest_command(command: str, promise: Promise = Promise.REPORT) -> Identifier:
    """Return the text of a command that the user can run."""
    return Identifier(command, "{}", (Suggestion(command, is_command=True, promise=promise),))


def suggestions_in(part: object) -> Iterator[Suggestion]:
    """Yield the suggestions from which a sentence was rendered."""
    if isinstance(part, Suggestion):
        yield part
    elif isinstance(part, Text):
        for argument in (*part.arguments, *part.named.values()):
            yield from suggestions_in(argument)
