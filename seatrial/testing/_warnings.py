"""Show the notes of a `check` or a `Fuzz` test that passes as Python warnings."""

import warnings
from collections.abc import Iterable

from seatrial.core.errors import ModelWarning
from seatrial.core.note import STRICT_CODES, STRICT_HINT, WARNINGS, Note, NoteKind, Output, select, texts_of
from seatrial.core.view import warn_without_raising


def warn_of(notes: Iterable[Note], subject: str, stacklevel: int) -> None:
    """Issue a `ModelWarning` for each note that has `Output.WARNING` and a kind in `WARNINGS`.

    Each message begins with `subject`, which names the scenario. An ``error`` filter raises only for a
    scenario without properties. The other notes may be true of a correct test, and are only shown.
    """
    __tracebackhide__ = True
    for note in select(notes, Output.WARNING, WARNINGS):
        message = " ".join([f"{subject}:", *texts_of([note])])
        if note.kind in STRICT_CODES:
            message += f"\n{STRICT_HINT}"
        if note.kind is NoteKind.NO_PROPERTY:
            warnings.warn(message, ModelWarning, stacklevel=stacklevel + 1)
        else:
            warn_without_raising(message, stacklevel + 1)
