"""Show the notes of a `check` or a `Fuzz` test that passes as Python warnings."""

import warnings
from collections.abc import Iterable

from seatrial.core._note import STRICT_CODES, STRICT_HINT, WARNINGS, Note, NoteKind, Output, select, texts_of
from seatrial.core.errors import ModelWarning
from seatrial.core.view import warn_without_raising

RAISING = frozenset({NoteKind.VIOLATION, NoteKind.STALL, NoteKind.CUT_SHORT, NoteKind.NO_PROPERTY})
"""The warnings that ``-W error`` turns into failures. Released tests must still pass with the others."""


def warn_of(notes: Iterable[Note], subject: str, stacklevel: int) -> None:
    """Issue a `ModelWarning` for each note that has `Output.WARNING` and a kind in `WARNINGS`.

    Each message begins with `subject`, which names the scenario. An ``error`` filter raises only for the
    kinds in `RAISING`, and shows the others.
    """
    __tracebackhide__ = True
    for note in select(notes, Output.WARNING, WARNINGS):
        message = " ".join([f"{subject}:", *texts_of([note])])
        if note.kind in STRICT_CODES:
            message += f"\n{STRICT_HINT}"
        if note.kind in RAISING:
            warnings.warn(message, ModelWarning, stacklevel=stacklevel + 1)
        else:
            warn_without_raising(message, stacklevel + 1)
