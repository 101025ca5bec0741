"""The hooks by which a scenario of release 0.8 or earlier adds lines to a report."""

# ruff: noqa: ARG002  # default implementations of hooks ignore their arguments

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from seatrial.core._note import Note, NoteKind, ReportContext, with_line
from seatrial.core._suggestion import suggest_command
from seatrial.support.former import call_override
from seatrial.support.text import Identifier, Text


class ReportHooks:
    """The base class of `Scenario` with the report hooks of release 0.8, whose lines become notes."""

    __slots__ = ()

    def describe_scope(self, parameters: Mapping[str, Any], mutant: str | None = None) -> Sequence[str]:
        """Return a line on what is modelled, and then lines on what is not checked.

        An `Identifier` among them is a command that checks the omission before it.
        """
        return ()

    def remarks(self, parameters: Mapping[str, Any]) -> Sequence[str]:
        """Return additional lines for the report. Called after the search."""
        return ()

    def conclusions(self, parameters: Mapping[str, Any], *, has_moved: bool) -> Sequence[str]:
        """Return caveats to show if a check without a mutant or a starting trace finds no violation.

        `has_moved` is whether the search took a step.
        """
        return ()

    def survivor_remarks(self, mutant: str) -> Sequence[str]:
        """Return remarks for a user's mutant that passed, and was checked in no other scenario."""
        return ()

    def _notes_from_hooks(self, context: ReportContext) -> Iterator[Note]:
        parameters = context.parameters
        yield from _scope_notes(call_override(self.describe_scope, parameters, added=context.mutant))
        for text in self.remarks(parameters):
            yield Note(NoteKind.REMARK, text)
        for text in self.conclusions(parameters, has_moved=context.has_moved):
            yield Note(NoteKind.CONCLUSION, text)
        if context.is_survivor and context.mutant:
            for text in self.survivor_remarks(context.mutant):
                yield Note(NoteKind.SURVIVOR, text)


def _scope_notes(lines: Sequence[str]) -> Iterator[Note]:
    items: list[tuple[str, str | None]] = []
    for line in lines:
        if isinstance(line, Identifier) and len(items) > 1:
            omission, _ = items.pop()
            items.append((omission, suggest_command(line)))
        else:
            items.append((line, None))
    for index, (line, command) in enumerate(items):
        brief = str(line.named.get("brief", line)) if isinstance(line, Text) else line
        yield from with_line(Note(NoteKind.SCOPE if index else NoteKind.MODEL, brief, command), line)
