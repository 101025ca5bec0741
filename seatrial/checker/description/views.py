"""A process and its local state, as text for display."""

from attrs import frozen

from seatrial.checker.changes import FieldChange
from seatrial.core.scenario import Figure

NONE = "none"
"""The value of a field that a process does not have."""


@frozen
class ProcessView:
    """The id and display name of a process.

    A `background` process, such as the environment that counts crashes, takes part in many steps without
    being their subject.
    """

    id: str
    name: str
    background: bool = False


@frozen
class FieldView:
    """The value of a field, and whether the last step changed or removed it."""

    name: str
    value: str
    changed: bool = False
    is_gone: bool = False


@frozen
class StateView:
    """A local state: a one-line summary, its fields, and whether the process is down.

    `is_raw` is true if the scenario's description supplies the summary but does not select the fields.
    For a process of a Python model, `changes` has the path of each value that the last step changed.
    `shows_changes` is true if they replace the summary and the fields, since the model has chosen neither.
    """

    process: str
    summary: str
    fields: tuple[FieldView, ...]
    down: bool = False
    is_raw: bool = False
    figure: Figure | None = None
    changes: tuple[FieldChange, ...] = ()
    shows_changes: bool = False

    @property
    def values(self) -> dict[str, str]:
        """The values of the fields that the process has, by their names."""
        return {field.name: field.value for field in self.fields if not field.is_gone}

    @property
    def changed(self) -> bool:
        """Whether the step that led here changed a field."""
        return any(field.changed for field in self.fields)
