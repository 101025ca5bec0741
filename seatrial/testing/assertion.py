"""`seatrial.check`: run an exhaustive search as an assertion in a test."""

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from typing import Any

from attrs import evolve

from seatrial.checker.added import cause_of
from seatrial.checker.case import CaseSettings, parameter_values
from seatrial.checker.plan import run_check
from seatrial.checker.plan.question import Method, Question, Resources
from seatrial.checker.report import Report
from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
    time_limit,
)
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.checker.start import warn_if_outdated
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.recent import remember
from seatrial.checker.trace.replay import replay
from seatrial.checker.trace.trust import modules_of
from seatrial.core.errors import CheckFailed, WrongUsage, unknown_name
from seatrial.core.lists import read_names
from seatrial.core.scenario import Scenario
from seatrial.locale import LANGUAGES
from seatrial.registry.catalogue import find_properties, property_name
from seatrial.registry.local import PREFIX
from seatrial.registry.modules import prefer_current_directory
from seatrial.render.language import ENGLISH
from seatrial.render.lines import fitting_failure
from seatrial.render.narration.narrator import narrate
from seatrial.render.text.answer import replay_command
from seatrial.render.text.check_answer import answer_of
from seatrial.render.text.summary import render_report
from seatrial.support.cleanup import with_cleanup
from seatrial.support.text import say
from seatrial.testing._module_files import with_files
from seatrial.testing._warnings import warn_of

RESERVED_ARGUMENTS = {"mutant", "violates", "never", "seconds", "symmetry"}
"""The keyword arguments of `check` that are not scenario parameters."""


METHODS = [method.value for method in Method]

KEYWORDS = {
    **{f"--method {method}": f'method="{method}"' for method in METHODS},
    "--deepen": "deepen=True",
    "--no-deepen": "deepen=False",
    "--symmetry": "symmetry=True",
    "--start-from": "start_from",
    "--events": "events",
    "--categories": "categories",
}
"""The arguments of `check` that errors name in place of the options of the command."""


class _Default(int):
    """An integer whose type marks it as a default, to tell it from the same number that a caller passes."""


FIRST_SECONDS = _Default(60)
TOTAL_SECONDS = 600
"""The default limits for a model of the user's, which make an endless one fail instead of hanging.

With added properties, extra searches can take 30 times as long as the first.
"""


@with_cleanup
def check(  # noqa: C901, PLR0912  # validation, the search, and each expectation
    scenario: Any,
    *,
    mutant: type | str | None = None,
    violates: Any = None,
    never: Collection[str] = (),
    seconds: float = FIRST_SECONDS,
    symmetry: bool = False,
    properties: Any = (),
    start_from: Any = None,
    deepen: bool | None = None,
    strict: bool | None = None,
    method: str | None = None,
    **parameters: Any,
) -> Report:
    """Search every reachable state of a scenario, and assert that its properties hold.

    The full Kubernetes model has too many states, so its check tries sequences of failures instead.

    Args:
        scenario: A scenario, or its name as on the command line.
        mutant: A subclass to use in place of its base class, or the name of a mutant.
        violates: A property, or its exact name. Assert that it is violated instead.
        never: Names of witnesses, properties and action kinds that need not occur, and of recovery goals that
            need not be met.
        seconds: The time limit. A check that runs out of time is incomplete, but deepening goes on until
            then. If you omit it, a built-in scenario has no limit. A model of your own has 60 seconds for
            its main search, and 600 in all.
        symmetry: Whether to use symmetry reduction.
        properties: A list of functions to check besides the scenario's properties. Each takes the view of a
            state, or the views before and after a step, and asserts or returns a bool.
        start_from: A `Cluster`, or a trace or its file or id. Only runs that continue it are searched, with
            its parameters and mutant unless you give others.
        deepen: False runs one exhaustive search, without the scenario's extra ones, like ``--no-deepen``.
            True goes on with growing bounds, like ``--deepen``. Your own mutant is deepened by default.
        strict: Whether to fail, rather than warn, for remarks that may be true of a correct model, such as an
            extra search that did not finish.
        method: The only kind of stage to run, like ``--method``: ``"states"``, ``"events"`` or ``"random"``.
        **parameters: The scenario's parameters. The full Kubernetes model also takes ``events``, to search
            every sequence of that many failures and repairs, settling after each. With it, ``categories``
            selects kinds of failure, such as ``["host"]``.

    Returns:
        The `Report` of the search.

    Raises:
        CheckFailed: If the verdict is not the expected one, as when time runs out. The
            message includes the counterexample, if any.
        WrongUsage: If a name or parameter is invalid, or the model is unsupported.

    Example:
        >>> from seatrial.examples.lease_lock import Trusting, lease_lock, no_stale_write
        >>> print(check(lease_lock, leases=2).verdict)
        holds
        >>> print(check(lease_lock, mutant=Trusting, violates=no_stale_write).verdict)
        violated
    """
    __tracebackhide__ = True
    if isinstance(violates, bool):
        raise WrongUsage(f"violates is {violates}; pass the property that must be violated, or its name")
    target = None if violates is None else getattr(scenario, "name_of", property_name)(violates)
    if isinstance(scenario, str):
        prefer_current_directory(scenario)
    is_default = isinstance(seconds, _Default)
    deadline = time_limit(None if is_default else seconds)
    settings = _resolve(scenario, seconds)
    resolved = settings.scenario
    _check_names(resolved, parameters)
    if isinstance(properties, int):  # a scenario's parameter may have either name
        parameters["properties"], properties = properties, ()
    if isinstance(start_from, int):
        parameters["start_from"], start_from = start_from, None
    if _is_parameter(resolved, "deepen", deepen):
        parameters["deepen"] = deepen
        deepen = None if deepen else False
    if _is_parameter(resolved, "strict", strict):
        parameters["strict"] = strict
        strict = None
    if _is_parameter(resolved, "method", method):
        parameters["method"] = method
        method = None
    if method is not None and method not in METHODS:
        raise unknown_name("method", str(method), METHODS)
    events, categories = _pop_event_options(resolved, parameters)
    try:
        with deadline, parameter_values(resolved, parameters, KEYWORDS) as values:
            question = Question(
                CaseSettings(resolved, settings.name, values, mutant, target, properties, start_from),
                method=None if method is None else Method(method),
                deepen=deepen,
                events=events,
                categories=categories,
                never=never,
                is_strict=bool(strict),
            )
            resources = Resources(Limits(seconds=None if is_default else seconds), Engine(symmetric=symmetry))
            if is_default and _may_be_endless(question):
                resources = evolve(resources, main_seconds=int(FIRST_SECONDS))
            with time_limit(resources.main_seconds and TOTAL_SECONDS):
                report = run_check(question, resources)
    except WrongUsage as error:
        raise error.with_traceback(None) from error.__cause__  # hide seatrial's own frames
    if report.case.start is not None:
        warn_if_outdated(resolved, report.case.start.trace)
    if target is None and report.verdict != "holds":
        case, violation = report.case, report.result.violation
        cause = cause_of(case.scenario, case.system, violation) if violation else None
        raise CheckFailed(_failure_message(report), report) from cause
    if target is None:
        warn_of(answer_of(report).notes, report.case.name, stacklevel=3)
    elif not _is_violated(report, target):
        raise CheckFailed(f"{target} is not violated. {_failure_message(report)}", report)
    return report


def _may_be_endless(question: Question) -> bool:
    """Return whether a check needs the default time limits. With them, a verdict depends on the machine."""
    scenario = question.scenario
    if hasattr(scenario, "source"):  # a Python model, whose mutants can change any part of its state
        return question.has_own_mutant or not scenario.source.make.__module__.startswith("seatrial.")
    build = getattr(scenario.build, "func", scenario.build)
    return "@" in scenario.name or not build.__module__.startswith("seatrial.")  # the first runs real code


def _is_parameter(resolved: Scenario, name: str, value: object) -> bool:
    """Return whether an argument is given, and is meant for the scenario's own parameter of that name."""
    return value is not None and any(parameter.name == name for parameter in resolved.parameters)


def _pop_event_options(resolved: Scenario, parameters: dict[str, Any]) -> tuple[int | None, list[str] | None]:
    """Remove ``events`` and ``categories`` from the parameters of a whole cluster, and return them."""
    __tracebackhide__ = True
    is_cluster = resolved.failure_model() is not None
    events = parameters.pop("events", None) if is_cluster else None
    categories = parameters.pop("categories", None) if is_cluster else None
    if categories is None:
        return events, None
    if not isinstance(categories, Iterable):
        raise WrongUsage(f'invalid categories: {categories!r}; pass their names, such as ["host"]')
    return events, read_names(categories) if isinstance(categories, str) else list(categories)


def _is_violated(report: Report, target: str) -> bool:
    """Return whether a report shows a violation of the property or goal with the name `target`."""
    statuses = report.property_statuses()
    is_goal = report.survival is not None and target in report.survival.goals
    names = [target] if is_goal else [prop.name for prop in find_properties(report.case.scenario, target)]
    return any(statuses.get(name) == "violated" for name in names)


def _check_names(resolved: Scenario, parameters: Mapping[str, Any]) -> None:
    """Raise WrongUsage for a mistaken keyword, or if a parameter is named like an argument of `check`."""
    __tracebackhide__ = True
    names = [parameter.name for parameter in resolved.parameters]
    for name in names:
        if name in RESERVED_ARGUMENTS:
            raise WrongUsage(f"{name} is a parameter of {resolved.name} and an argument of check; rename it")
    if "parameters" in parameters and "parameters" not in names:
        raise WrongUsage("check has no argument 'parameters'; pass each as a keyword, such as leases=2")
    if "time_limit" in parameters and "time_limit" not in (name.replace("-", "_") for name in names):
        raise WrongUsage("check has no argument 'time_limit'; pass seconds instead")


def _resolve(scenario: Any, seconds: float) -> CaseSettings:
    """Resolve a scenario within the time limit: doing so builds its system with the default parameters."""
    __tracebackhide__ = True
    try:
        return Budget(Limits(seconds=seconds)).call(lambda: CaseSettings.of(scenario, {}))
    except LimitReached as error:
        raise CheckFailed(f"INCOMPLETE ({error.stop.while_building().text}).") from None


def _failure_message(report: Report) -> str:
    """Format a report for an exception, wrapped to the width that pytest leaves for the message."""
    with fitting_failure():
        return format_report(report)


def format_report(report: Report, language: str = ENGLISH, *, verbose: bool = False) -> str:
    """Format a report as the command line does, with a narrative if its trace can be replayed."""
    if language not in LANGUAGES:
        raise unknown_name("language", language, LANGUAGES)
    answer = answer_of(report)
    narrative = None
    if report.trace is not None:
        step = say(
            "check is an assertion. To go on, catch CheckFailed as error: error.report.verdict is the "
            'verdict, and error.report.trace.save("a.json") saves the trace'
        )
        answer = evolve(answer, next_step=step, replay=_replay_command(report.trace))
        with suppress(WrongUsage):
            narrative = narrate(replay(report.trace))
    return render_report(report, narrative, language, verbose=verbose, answer=answer)


def _replay_command(trace: Trace) -> str | None:
    """Cache a trace, and return the command that replays it, or None if its code cannot be imported."""
    names = [name for name in (trace.scenario, trace.mutant, trace.property_source) if name]
    if any(name.startswith(PREFIX) for name in names):
        return None
    remember(trace.as_json())
    return with_files(replay_command(trace, trace.id), modules_of(*names))
