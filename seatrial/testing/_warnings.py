"""Show the notes of a `check` or a `Fuzz` test that passes as Python warnings."""

import warnings
from collections.abc import Iterable

from seatrial.core._note import WARNINGS, Note, NoteKind, Output, select, texts_of
from seatrial.core.errors import ModelWarning
from seatrial.core.view import warn_without_raising


def warn_of(notes: Iterable[Note], subject: str, stacklevel: int) -> None:
    """Issue a `ModelWarning` for each note of a kind that warns. `subject` names the scenario."""
    __tracebackhide__ = True
    for note in select(notes, Output.WARNING, WARNINGS):
        message = " ".join(texts_of([note]))
        if note.outputs & Output.REPORT:  # it was written to follow a headline
            message = f"{subject}: {message}"
        if note.kind is NoteKind.WARNING:  # a released test that passed with ``-W error`` must still pass
            warn_without_raising(message, stacklevel + 1)
        else:
            warnings.warn(message, ModelWarning, stacklevel=stacklevel + 1)
