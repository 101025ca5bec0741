"""Checking, simulating and reading traces with the arguments and verdicts of release f8a2c34."""

import sys
from collections.abc import Mapping
from typing import Any

from attrs import asdict

from seatrial.checker import check as checking
from seatrial.checker import report
from seatrial.checker.case import Case, make_case
from seatrial.checker.fuzzing import simulate
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.trace import file
from seatrial.checker.trace.trust import modules_of
from seatrial.core.guard import no_failure
from seatrial.registry.modules import load_module

GENERATED_TEST = "the trace of this test"
"""The `path` that a test written by ``--format pytest`` passes to `read`."""


class Report(report.Report):
    """A report whose verdict on a witness is ``seen`` or ``never seen``."""

    @property
    def verdict(self) -> str:
        verdict = super().verdict
        return {"reached": "seen", "not reached": "never seen"}.get(verdict, verdict)


def optional_names(case: Case) -> list[str]:
    """Return the value of `never` that rules out the verdict *vacuous*, which the release did not have."""
    return [*checking.applicable_kinds(case), *(prop.name for prop in case.checked if prop is not no_failure)]


def _current_options(scenario: str, given: Mapping[str, object], options: dict[str, Any]) -> dict[str, Any]:
    options.pop("notice", None)  # its only message, that kernels are being compiled, goes to stderr now
    case = make_case(scenario, given, options.get("mutant"), options.get("property"))
    return {"never": optional_names(case), **options}


def check(scenario: str, given: Mapping[str, object] | None = None, **options: Any) -> Report:
    """Search a scenario exhaustively."""
    result = checking.check(scenario, given, **_current_options(scenario, given or {}, options))
    return Report(**asdict(result, recurse=False))


def run_simulation(
    scenario: str, given: Mapping[str, object], plan: Plan, **options: Any
) -> simulate.SimulationReport:
    """Run random walks through a scenario."""
    return simulate.simulate(scenario, given, plan, **_current_options(scenario, given, options))


def claims() -> tuple[object, ...]:
    """Return the claims of the article."""
    from seatrial.article.claims import CLAIMS  # noqa: PLC0415  # loads Z3

    return CLAIMS


def read(content: Any, path: str) -> file.Trace:
    """Read a trace from its JSON.

    A generated test has the trace in its own source, so it is the program that names the modules, and they
    are imported. Any other trace is data, and imports nothing.
    """
    if path == GENERATED_TEST and content is sys._getframe(1).f_globals.get("TRACE", {}):  # noqa: SLF001  # the caller
        for module in modules_of(content["scenario"], content["mutant"]):
            load_module(module, module)
    return file.read(content, path)
