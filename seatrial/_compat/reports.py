"""Reports and searches as programs for earlier releases ask for them."""

from copy import copy
from typing import Any, TypeVar

from attrs import evolve, fields

from seatrial._compat.table import PROPERTIES
from seatrial._compat.two_names import ByProperty, PropertyNames, old_spelling, support_yaml
from seatrial.checker._phases.run import search_with
from seatrial.checker.report import Report
from seatrial.core.reduction import Reduction

T = TypeVar("T")

DEEPENING_SECONDS = 60.0


def spelled_as_asked(report: Report, asked: object) -> Report:
    """Return the report with the old names of properties if `asked` is one of them, and else unchanged."""
    if not isinstance(asked, str):
        return report
    name = asked.replace("_", "-")
    known = {str(prop.name) for prop in report.case.scenario.all_properties}
    if name not in PROPERTIES or name in known:  # a user's property may have an old name
        return report
    support_yaml()
    result = _replace(
        report.result,
        violation=_with_old_property(report.result.violation),
        violated=tuple(map(old_spelling, report.result.violated)),
        untriggered=tuple(map(old_spelling, report.result.untriggered)),
        evaluated=PropertyNames(map(old_spelling, report.result.evaluated)),
        witnesses=_with_old_keys(report.result.witnesses),
        liveness=_with_old_keys(report.result.liveness),
    )
    return _convert(
        report,
        _OldReport,
        result=result,
        trace=_with_old_property(report.trace),
        unexercised=tuple(map(old_spelling, report.unexercised)),
    )


class _OldReport(Report):
    """A report whose results have the old names."""

    __slots__ = ()

    def property_statuses(self) -> dict[str, str]:
        return _with_old_keys(self._current().property_statuses())

    def fairness(self) -> dict[str, str]:
        return _with_old_keys(self._current().fairness())

    def as_json(self) -> Any:
        return self._current().as_json()

    def _current(self) -> Report:
        return _convert(self, Report, result=evolve(self.result))  # the constructor restores today's names


def _convert(report: Report, cls: type[Report], **changes: Any) -> Report:
    values = {field.name: getattr(report, field.name) for field in fields(Report)}
    return cls(**(values | changes))


def _with_old_keys(values: Any) -> ByProperty:
    return ByProperty({old_spelling(name): value for name, value in values.items()})


def _with_old_property(record: Any) -> Any:
    return None if record is None else _replace(record, property=old_spelling(record.property))


def _replace(record: T, **changes: object) -> T:
    """Return a changed copy of a frozen record, without calling its constructor."""
    changed = copy(record)
    for name, value in changes.items():
        object.__setattr__(changed, name, value)
    return changed


def options_for(reduction: Reduction | None) -> dict[str, Any]:
    """Return the arguments with which `checker.check.check` uses a reduction."""
    return {} if reduction is None else {"search": search_with(reduction)}
