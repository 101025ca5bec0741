"""Find a command that reproduces a trace, with the same id and the same property.

A trace does not record how it was found, so the candidates are tried in turn: a search, the steps as a link
for ``seatrial play SCENARIO --run LINK``, and a replay of the file.
"""

from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from shlex import quote
from typing import Any

from seatrial.checker.case import Case, recorded_case
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import DEADLOCK, Limits
from seatrial.checker.trace.file import SCRIPTED, Trace, canonical, encode_action, trace_id
from seatrial.checker.trace.library import search_results
from seatrial.checker.trace.link import is_built_in, is_link
from seatrial.checker.trace.replay import Replay
from seatrial.checker.trace.trust import modules_of, trust_options
from seatrial.core.errors import WrongUsage
from seatrial.core.note import Note, NoteKind
from seatrial.core.scenario import Scenario
from seatrial.registry.catalogue import find_mutant
from seatrial.registry.local import LocalName
from seatrial.registry.modules import as_typed, is_path, typed_reference
from seatrial.registry.scripts import MAIN
from seatrial.stored.history import history_of
from seatrial.support.platform import BROWSER
from seatrial.support.text import Identifier, say

MAX_STATES, MAX_SECONDS = 20_000, 20.0
"""The limits of the search that tests whether ``seatrial check`` finds a trace.

They are arbitrary, and keep citing quick. Beyond them, the citation gives another command.
"""

FindCommand = Callable[[Trace, Scenario], str | None]


def reproducing_command(replayed: Replay, path: Path | None = None) -> str:
    """Return a command that reproduces a trace. `path` is its file, if it has one.

    This may run a short search.
    """
    command, _ = command_and_files(replayed, path)
    return command


def command_and_files(
    replayed: Replay, path: Path | None, for_outage: FindCommand | None = None
) -> tuple[str, list[str]]:
    """Return `reproducing_command`, and the files that someone else needs to run it.

    A browser cannot run the engines. So there, only a built-in result of a search gets another command than
    a replay.
    """
    trace = replayed.trace
    modules = modules_of(trace.scenario, trace.mutant, trace.property_source)
    files = [_file_of(module) for module in modules]
    special = history_of(replayed.scenario).reproduce_command()
    may_find = not BROWSER or (trace.id, trace.property) in search_results()
    if may_find and not special and (command := _without_file(trace, replayed.scenario, for_outage)):
        return command, files
    argument = _file_argument(trace, path)
    if not is_built_in(trace.as_json()) and not is_link(str(path)):
        files.insert(0, argument)
    if special:
        return special.replace("FILE", argument), files
    options = trust_options(trace.scenario, trace.mutant, trace.property_source)
    return f"seatrial replay {argument}{options}", files


def _file_of(module: str) -> str:
    typed = as_typed(module)
    if module == MAIN:
        return "the script that recorded it"
    return typed if is_path(typed) else f"{module.replace('.', '/')}.py"


def _without_file(trace: Trace, scenario: Scenario, for_outage: FindCommand | None) -> str | None:
    is_users_own = trace.property == SCRIPTED or trace.title or trace.property_source
    is_from_script = any(str(name).startswith(f"{MAIN}:") for name in (trace.scenario, trace.mutant))
    if is_users_own or is_from_script:
        return None
    with suppress(WrongUsage):  # today's commands no longer accept the trace's names or parameters
        if not trace.captions:
            return _as_search(trace, scenario) or _as_link(trace, scenario)
        if for_outage and not is_built_in(trace.as_json()):
            return for_outage(trace, scenario)
    return None


def _file_argument(trace: Trace, path: Path | None) -> str:
    """Name a trace for ``seatrial replay``, without the directories that only its author has."""
    if is_built_in(trace.as_json()):
        return trace.id
    if path is None or str(path).upper() == trace.id:  # an id opens only from its author's cache
        return f"{trace.id}.json"
    if is_link(str(path)):
        _, _, link = path.as_posix().partition("#")
        return quote(f"#{link}")
    if path.is_absolute():
        path = path.relative_to(Path.cwd() if path.is_relative_to(Path.cwd()) else path.parent)
    return quote(f"./{path.as_posix()}" if str(path).startswith("-") else path.as_posix())


def _as_search(trace: Trace, scenario: Scenario) -> str | None:
    """Return the ``check`` or ``zoo`` command that finds the trace, if there is one."""
    parameters = history_of(scenario).from_stored(trace.parameters)
    if (trace.id, trace.property) in search_results():
        test = scenario.find_mutation_test(trace.mutant)
        if test and not test.is_exhaustible:
            return f"seatrial zoo {trace.mutant}"
    elif not _is_found_by_search(trace, parameters):
        return None
    command = search_command(
        scenario, trace.scenario, parameters, trace.mutant, trace.property, always=trace.fixed
    )
    return command if trace.fair else f"{command} --no-fairness"


def _is_found_by_search(trace: Trace, parameters: Mapping[str, Any]) -> bool:
    from seatrial.checker.check import check  # noqa: PLC0415  # it loads the engines

    is_deadlock = trace.property == DEADLOCK
    report = check(
        trace.scenario,
        parameters,
        mutant=trace.mutant,
        property=None if is_deadlock else trace.property,
        limits=Limits(states=MAX_STATES, seconds=MAX_SECONDS, deadlock=is_deadlock),
        fair=trace.fair,
    )
    if report.result.interrupted:
        raise KeyboardInterrupt
    found = report.trace
    if found is None or report.result.stopped_by:  # without the limits, it might have found another
        return False
    return (found.id, found.property, found.loop) == (trace.id, trace.property, trace.loop)


def _as_link(trace: Trace, scenario: Scenario) -> str | None:
    """Return the ``play --run`` command that takes the trace's steps, if that reports the same finding."""
    case = recorded_case(trace)
    stored = history_of(scenario).to_stored(case.parameters)
    if not trace.actions or trace.id != trace_id(case.name, stored, case.mutant, trace.actions):
        return None
    state = before = case.system.initial()
    indices = []
    for encoded in map(canonical, trace.actions):
        steps = (
            (index, after)
            for index, (action, after, exceeded) in enumerate(case.system.actions(state))
            if not exceeded and canonical(encode_action(action)) == encoded
        )
        if (step := next(steps, None)) is None:
            return None
        before, state = state, step[1]
        indices.append(step[0])
    inspector = Inspector(case.checked)
    results = (*inspector.of_step(before, state), *inspector.of_state(state))
    reported = max(results, key=lambda result: result.is_violation, default=None)
    if reported is None or (reported.prop.name, reported.message) != (trace.property, trace.finding):
        return None
    from numpy import base_repr  # noqa: PLC0415  # slow to import

    link = "#0/" + ".".join(base_repr(index, 36).lower() for index in indices)
    options = [*options_of(scenario, case.parameters, trace.mutant, always=case.fixed)]
    if not options and trace.mutant is None:  # `play` would then use its own defaults
        options = [*options_of(scenario, case.parameters, always=scenario.play_parameters)]
    return command_line(
        "play", trace.scenario, trace.mutant, *options, "--run", link, "-o", f"{trace.id}.json"
    )


def search_command(
    scenario: Scenario,
    name: str,
    parameters: Mapping[str, Any],
    mutant: str | None,
    prop: str,
    *,
    always: Container[str] = (),
) -> str:
    """Return the ``seatrial check`` command for one property of the scenario called `name`.

    The parameters in `always` get an option even if they have their defaults.
    """
    selection = ["--deadlock"] if prop == DEADLOCK else ["--property", prop]
    return command_line("check", name, mutant, *selection, *options_of(scenario, parameters, mutant, always))


def command_line(verb: str, scenario: str, mutant: str | None, *options: str) -> str:
    injected = () if mutant is None else ("--mutant", typed_reference(mutant))
    return " ".join(map(quote, ("seatrial", verb, typed_reference(scenario), *injected, *options)))


def how_to_repeat(
    verb: str, case: Case, given: Mapping[str, object], options: Iterable[tuple[str, object]]
) -> list[Note]:
    """Return a note with the command that repeats a finding in the scenario of `case`.

    The list is empty unless seatrial chose that scenario for the mutant, and a command can name the mutant.
    """
    if case.origin is None or case.origin.asked is None or isinstance(case.mutant, LocalName):
        return []
    words = [*options_of(case.scenario, given, always=given)]
    words += [word for name, value in options if value is not None for word in (name, str(value))]
    command = Identifier(command_line(verb, case.name, case.mutant, *words))
    return [Note(NoteKind.REMARK, say("To repeat this failure:"), command)]


def options_of(
    scenario: Scenario, parameters: Mapping[str, Any], mutant: str | None = None, always: Container[str] = ()
) -> Iterator[str]:
    """Yield command-line options for the parameters that are in `always` or differ from their defaults."""
    mutant_defaults = find_mutant(scenario, mutant)[1] if mutant is not None else {}
    values: dict[str, Any] = {}
    for parameter in scenario.parameters:
        name, default = parameter.name, parameter.default_value(values)
        value = values[name] = parameters.get(name, default)
        if value == mutant_defaults.get(name, default) and name not in always:
            continue
        display_value = parameter.brief_value(value, values)
        text = "none" if display_value is None else str(display_value)
        if parameter.option.startswith("--set "):
            yield from ("--set", f"{name}={text}")
        else:
            yield from (parameter.option, text)
