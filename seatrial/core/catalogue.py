"""The catalogue: scenarios, lemmas and tables by name; and what a user names as ``my_module:thing``.

A catalogue is a module with `SCENARIOS`, `LEMMAS` and `TABLES`, and where it has some `INDUCTIONS`,
`SURVEYS`, `PHRASES` (translations) and `REAL` (real implementations of its models). With `SCENARIOS_OF`, by
the first word of their names, only those are loaded that a name may mean. The entry points
``seatrial.catalogue`` name those that are listed; those of ``seatrial.guests`` are loaded only for a name
that the others do not have, and for what asks for all.
"""

import re
import sys
from collections.abc import Iterable, Mapping
from functools import cache
from importlib import import_module
from inspect import iscoroutinefunction
from pathlib import Path
from pkgutil import iter_modules
from types import ModuleType
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

from attrs import evolve

from seatrial.core.errors import WrongUsage, nearest, unknown
from seatrial.core.rule import Mutant
from seatrial.core.scenario import Hunt, Scenario, Statement

if TYPE_CHECKING:
    from seatrial.core.lemma import Induction, Lemma, Survey, Table

LISTED, GUESTS = "seatrial.catalogue", "seatrial.guests"

OURS = "seatrial.properties.catalogue"
"""Listed where the distribution is not installed (``python -m seatrial``, in a checkout); guests are not."""


EXAMPLES = "seatrial.examples"

COMMAND = "a command with a space or a slash"
"""Stands among real implementations for the user's own."""


class _Named(Protocol):
    @property
    def name(self) -> str: ...


N = TypeVar("N", bound=_Named)


@cache
def _modules(group: str) -> tuple[ModuleType, ...]:
    from importlib.metadata import entry_points  # noqa: PLC0415  # slow to load: our own scenarios need none

    named = [point.value for point in entry_points(group=group)] or ([OURS] if group == LISTED else [])
    return tuple(import_module(module) for module in dict.fromkeys(named))


def _all(what: str, *groups: str) -> tuple[Any, ...]:
    """Return everything of one kind in the catalogues of some groups."""
    modules = (module for group in groups or (LISTED,) for module in _modules(group))
    return tuple(thing for module in modules for thing in getattr(module, what, ()))


def scenarios() -> tuple[Scenario, ...]:
    """Return every scenario of the catalogue."""
    return _all("SCENARIOS")


def lemmas() -> "tuple[Lemma, ...]":
    """Return every lemma, those of the guests, too."""
    return _all("LEMMAS", LISTED, GUESTS)


def inductions() -> "tuple[Induction, ...]":
    """Return every induction of the catalogue."""
    return _all("INDUCTIONS")


def tables() -> "tuple[Table, ...]":
    """Return every table of the catalogue."""
    return _all("TABLES")


@cache
def phrases(language: str) -> Mapping[str, str]:
    """Return the translations into a language, by the English template."""
    translations = (
        getattr(module, "PHRASES", {}) for group in (LISTED, GUESTS) for module in _modules(group)
    )
    return {template: said for one in translations for template, said in one.get(language, {}).items()}


def find_scenario(name: str) -> Scenario:
    """Return a scenario of the catalogue, of a guest, or the user's own ``module:object``.

    ``raft@etcd`` is the scenario ``raft`` on real code, ``raft@etcd-v3.5.0`` on that version of it, and
    ``raft@python3 my_raft.py`` on what this command drives.
    """
    if "@" in name:
        return _on_real_code(*name.split("@", 1))
    if ":" in name:
        found = _with_mutants(scenario_of(_load(name, "a scenario")), name)
        if not isinstance(found, Scenario):
            is_class = "a class, not an object of it" if isinstance(found, type) else type(found).__name__
            raise WrongUsage(f"{name} is {is_class} (expected a seatrial.Scenario)")
        return found
    known = listed(name)
    if name in known:
        return known[name]
    module = name.removesuffix(".py").replace("-", "_")
    if Path(f"{module}.py").exists():  # a copy of an example, say, which has its name
        raise WrongUsage(
            f"{module} is a module here (expected {' or '.join(list(find_scenarios(module))[:3])})"
        )
    if name in examples():
        return find_scenario(examples()[name])
    known = {scenario.name: scenario for scenario in _all("SCENARIOS", GUESTS)}
    if name not in known:
        raise unknown("scenario", name, (*(one.name for one in scenarios()), *known, *examples()))
    return known[name]


def listed(name: str) -> Mapping[str, Scenario]:
    """Return the scenario of the catalogue that has this name, by its name; nothing, if none has it.

    It loads what is meant, and nothing else: an example needs none of the catalogue.
    """
    found = _having(name, import_module(OURS))
    return found if found or name in examples() else _having(name, *_modules(LISTED))


def _having(name: str, *catalogues: ModuleType) -> Mapping[str, Scenario]:
    word, found = name.partition("-")[0], list[Scenario]()
    for module in catalogues:
        by_word = getattr(module, "SCENARIOS_OF", None)
        found += getattr(module, "SCENARIOS", ()) if by_word is None else by_word.get(word, tuple)()
    return {one.name: one for one in found if one.name == name}


@cache
def examples() -> Mapping[str, str]:
    """Return the small systems to start from, by name: each as ``module:scenario``."""
    modules = [one.name for one in iter_modules(import_module(EXAMPLES).__path__)]
    return {module.replace("_", "-"): f"{EXAMPLES}.{module}:{module}" for module in modules}


def _with_mutants(scenario: Any, name: str) -> Any:
    """Return a scenario with the `MUTANTS` of its module: classes, each with the property it violates.

    Those of other properties are another scenario's. Raises WrongUsage for a class that overrides nothing.
    """
    written = getattr(sys.modules[name.partition(":")[0]], "MUTANTS", None)
    if not isinstance(scenario, Scenario) or not isinstance(written, dict):
        return scenario
    hunts = list(scenario.hunts)
    for kind, violated in written.items():
        called = re.sub(r"(?<=.)(?=[A-Z])", "-", getattr(kind, "__name__", "")).lower()
        stated = str(getattr(violated, "__name__", violated)).replace("_", "-")
        # What is said of each process by itself is a liveness property for each.
        such = [one.name for one in scenario.statements if f"{one.name}-".startswith(f"{stated}-")]
        try:
            hunts += [Hunt(scenario.describe_mutant(kind, called), one, {}) for one in such[:1] if called]
        except TypeError as error:
            raise WrongUsage(f"{name}: {called} in MUTANTS: {error}") from error
    return evolve(scenario, hunts=tuple(hunts))


def real_code() -> Mapping[str, str]:
    """Return by the name of each real implementation the function that puts it into a scenario.

    It is named as ``module:function``, and takes the scenario and a version or None; that of `COMMAND`
    takes the scenario and a command.
    """
    return {name: found for module in _modules(LISTED) for name, found in getattr(module, "REAL", {}).items()}


def is_command(code: str) -> bool:
    """Return whether real code is named by the command of its driver, which has a space or a slash."""
    return " " in code or "/" in code


def _on_real_code(scenario: str, code: str) -> Scenario:
    implementation, _, version = (COMMAND, "", code) if is_command(code) else code.partition("-")
    known = real_code()
    if implementation not in known:
        raise unknown("real implementation", implementation, known)
    module, _, function = known[implementation].partition(":")
    found: Scenario = getattr(import_module(module), function)(find_scenario(scenario), version or None)
    return found


def find_scenarios(name: str) -> Mapping[str, Scenario]:
    """Return a scenario by its name, or by ``my_module`` every scenario in that module."""
    module_name, colon, attribute = name.partition(":")
    if attribute or "@" in name or name in listed(name):
        return {name: find_scenario(name)}
    try:
        things = vars(load_module(module_name, module_name)).items()
    except WrongUsage as error:
        if colon or not isinstance(error.__cause__, ModuleNotFoundError) or error.__cause__.name != name:
            raise
        return {name: find_scenario(name)}  # a guest's, or none
    written = ((f"{module_name}:{key}", scenario_of(thing)) for key, thing in things)
    found = {key: thing for key, thing in written if isinstance(thing, Scenario)}
    if not found:
        raise WrongUsage(f"the module {module_name!r} has no scenario (expected a seatrial.Scenario in it)")
    return found


def scenario_of(thing: Any) -> Any:
    """Return the scenario that something stands for: itself, or what a function with @scenario makes."""
    is_written = hasattr(thing, "as_scenario") and not isinstance(thing, type)
    return thing.as_scenario() if is_written else thing


def find_lemma(name: str) -> "Lemma | Induction":
    """Return a lemma of the catalogue or of a guest, or an induction."""
    known: tuple[Lemma | Induction, ...] = (*lemmas(), *inductions())
    return _find("lemma", name, known)


def find_induction(name: str) -> "Induction":
    """Return an induction of the catalogue."""
    return _find("proof by induction", name, inductions())


def find_table(name: str) -> "Table":
    """Return a table of the catalogue."""
    return _find("table", name, tables())


def find_survey(name: str) -> "Survey":
    """Return a survey of the catalogue."""
    surveys: tuple[Survey, ...] = _all("SURVEYS")
    return _find("survey", name, surveys)


def find_property(scenario: Scenario, name: str) -> Statement:
    """Return a property of a scenario, a witness and a liveness property, too."""
    known = {stated.name: stated for stated in scenario.statements}
    if name not in known:
        name = _renamed().get(name, name)
    if name not in known:
        raise WrongUsage(f"there is no property of {scenario.name} {name!r}; {_hint(name, list(known))}")
    return known[name]


@cache
def _renamed() -> Mapping[str, str]:
    """Return the names that properties have now, by those that they had: old trace files stay readable."""
    modules = (module for module in (*_modules(LISTED), *_modules(GUESTS)))
    return {old: new for module in modules for old, new in getattr(module, "RENAMED", {}).items()}


def _hint(name: str, here: list[str]) -> str:
    """Say where a property is that a scenario does not have, or which one may be meant."""
    stating = [one.name for one in scenarios() if name in [stated.name for stated in one.statements]]
    if stating:
        more = f" and {len(stating) - 3} more" if len(stating) > 3 else ""
        return f"it is one of {', '.join(stating[:3])}{more}"
    everywhere = dict.fromkeys(stated.name for one in scenarios() for stated in one.statements)
    near = nearest(name, here) or nearest(name, everywhere)
    return f"did you mean {' or '.join(near)}?" if near else "see seatrial list"


def find_mutant(scenario: Scenario, name: str) -> tuple[Mutant, Mapping[str, int | None]]:
    """Return a mutant and parameters that suffice for it (none for the user's own ``module:Class``)."""
    if ":" in name:
        protocol = _load(name, "a mutant")
        base = scenario.protocol
        if base is None or not isinstance(protocol, type) or not issubclass(protocol, base):
            raise WrongUsage(
                f"{name} is no mutant of {scenario.name}; expected a subclass of "
                f"{f'{base.__module__}.{base.__name__}' if base else 'its protocol, but it has none'}"
            )
        try:
            mutant = scenario.describe_mutant(protocol, name)
        except TypeError as error:
            raise WrongUsage(f"{name}: {error}") from error
        if mutant.rule and iscoroutinefunction(
            getattr(protocol, mutant.rule, None)  # a field with a list as its default is no attribute
        ):  # never asked, as nobody would await it
            raise WrongUsage(f"{name}: {mutant.rule} is a coroutine (async def); expected a method (def)")
        return mutant, {}
    for hunt in scenario.hunts:
        if hunt.mutant.name == name:
            return hunt.mutant, hunt.parameters
    others = [one.name for one in scenarios() if any(hunt.mutant.name == name for hunt in one.hunts)]
    if others:
        raise WrongUsage(f"{name} is no mutant of {scenario.name}, but of {' and '.join(others)}")
    here = [getattr(module, "__dict__", {}).get(name) for module in list(sys.modules.values())]
    mine = [one.__module__ for one in here if isinstance(one, type) and scenario.protocol in one.__mro__[1:]]
    if mine:
        raise WrongUsage(f"there is no mutant of {scenario.name} {name!r}; did you mean {mine[0]}:{name}?")
    raise unknown(f"mutant of {scenario.name}", name, (hunt.mutant.name for hunt in scenario.hunts))


def find_protocol(name: str) -> type:
    """Return the protocol of a mutant, of whichever scenario, or the user's own ``module:Class``."""
    if ":" in name:
        protocol = _load(name, "a mutant")
        if not isinstance(protocol, type):
            raise WrongUsage(f"{name} is no mutant; expected a class that overrides a rule of a protocol")
        return protocol
    known = {hunt.mutant.name: hunt.mutant for scenario in scenarios() for hunt in scenario.hunts}
    if name not in known:
        raise unknown("mutant", name, known)
    return known[name].protocol


def _find(what: str, name: str, things: Iterable[N]) -> N:
    by_name = {thing.name: thing for thing in things}
    if name not in by_name:
        raise unknown(what, name, by_name)
    return by_name[name]


def _load(name: str, what: str) -> Any:
    module_name, _, attribute = name.partition(":")
    module = load_module(module_name, name)
    if not hasattr(module, attribute):
        raise WrongUsage(f"{name}: the module {module_name!r} has no {attribute!r}; expected {what}")
    return getattr(module, attribute)


def load_module(module_name: str, name: str) -> ModuleType:
    """Return a user's module, which may be in the folder in which the command is typed."""
    here = str(Path.cwd())
    # What is found without the folder gets none: it may be a stranger's, with a jinja2.py in it.
    if module_name.partition(".")[0] not in sys.modules and here not in sys.path:
        sys.path.insert(0, here)
    try:
        return import_module(module_name)
    except (Exception, SystemExit) as error:  # what a user's module raises is to be told, and no crash
        kind = "" if isinstance(error, WrongUsage) else f"{type(error).__name__}: "
        said = " ".join(f"{kind}{error}".split())
        if isinstance(error, ModuleNotFoundError) and error.name == module_name:
            said += f"; expected it in the folder {here}, or on PYTHONPATH"
        raise WrongUsage(f"{name}: the module {module_name!r} cannot be imported: {said}") from error
