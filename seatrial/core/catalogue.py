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
from functools import cache, partial
from importlib import import_module
from inspect import iscoroutinefunction
from os.path import isfile
from pathlib import Path
from pkgutil import iter_modules
from types import ModuleType
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

from attrs import evolve

from seatrial.core.errors import WrongUsage, nearest, unknown
from seatrial.core.local import LocalName
from seatrial.core.migrations import MOVED_MODULES
from seatrial.core.modules import is_path, prefer_current_directory, split_reference
from seatrial.core.modules import load_module as load_module  # noqa: PLC0414  # re-exported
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


def claims() -> tuple[Any, ...]:
    """Return the claims that plugins examine. Each has an `id` and a `statement`."""
    return _all("CLAIMS", GUESTS)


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
    """Return a built-in scenario, or the user's own: ``module:object``, ``file.py:object`` or ``file.py``.

    ``raft@etcd`` is the scenario ``raft`` on real code, ``raft@etcd-v3.5.0`` on that version of it, and
    ``raft@python3 my_raft.py`` on what this command drives.

    This may run the user's code. Check a name from a data file with `seatrial.checker.trace.trust` first.
    """
    if isinstance(name, LocalName):
        local: Scenario = scenario_of(name.target)
        return local
    name = scenario_name(name)
    if "@" in name:
        return _on_real_code(*name.split("@", 1))
    if ":" in name:
        found = _with_mutants(scenario_of(_load(name, "a scenario")), name)
        if not isinstance(found, Scenario):
            is_class = "a class, not an object of it" if isinstance(found, type) else type(found).__name__
            raise WrongUsage(f"{name} is {is_class} (expected a seatrial.Scenario)")
        return found
    return built_in_scenario(name)


def recorded_scenario(name: str) -> Scenario:
    """Return the scenario of a trace. There, a plain name never means a file in the current directory."""
    return find_scenario(name) if ":" in name or "@" in name else built_in_scenario(name)


def built_in_scenario(name: str) -> Scenario:
    """Return a scenario of seatrial or of an installed plugin, never one from the user's files."""
    known = listed(name)
    if name in known:
        return known[name]
    if name in examples():
        return find_scenario(examples()[name])
    known = {scenario.name: scenario for scenario in _all("SCENARIOS", GUESTS)}
    if name not in known:
        raise unknown("scenario", name, (*(one.name for one in scenarios()), *known, *examples()))
    return known[name]


def scenario_name(typed: str) -> str:
    """Return the name under which traces record a scenario: ``my_lock:my_lock`` for ``sub/my_lock.py``.

    Raises WrongUsage if the user names only a file, and it does not define exactly one scenario.
    """
    if isinstance(typed, LocalName):
        return typed
    source, attribute = split_reference(typed)
    # The catalogue is slow to load, so consult it last.
    path_has_at = "@" in source and isfile(source) and not _is_built_in(source.partition("@")[0])  # noqa: PTH113  # never raises
    if "@" in (attribute if path_has_at else typed):
        model, _, code = typed.partition("@")
        return f"{scenario_name(model)}@{code}"
    if attribute:
        return reference_name(typed)
    if not is_path(source) and ":" not in typed:
        _refuse_ambiguous(typed)
        source = source.replace("-", "_")
        if not isfile(f"{source}.py") or _is_built_in(typed):  # noqa: PTH113  # never raises
            return typed
        prefer_current_directory(source)
    module = load_module(source, typed)
    names = _scenario_attributes(module)
    if len(names) > 1:
        choices = ", ".join(f"{source}:{name}" for name in names)
        raise WrongUsage(f"{source} has {len(names)} scenarios; choose one of {choices}")
    return f"{module.__name__}:{names[0]}"


def _refuse_ambiguous(typed: str) -> None:
    """Raise WrongUsage if a name may mean either an example or the user's edited copy of it."""
    file = f"{typed.replace('-', '_')}.py"
    if typed in examples() and Path(file).exists():
        raise WrongUsage(f"{typed} is ambiguous: write {file} for your file, or {examples()[typed]} for ours")


def names_scenario(word: str) -> bool:
    """Return whether a command-line argument looks like a scenario. No user code is imported."""
    return ":" in word or is_path(word) or isfile(f"{word}.py") or _is_built_in(word.partition("@")[0])  # noqa: PTH113  # never raises


def _is_built_in(name: str) -> bool:
    try:
        built_in_scenario(name)
    except WrongUsage:
        return False
    return True


def _scenario_attributes(module: ModuleType) -> list[str]:
    """Return the names of a module's scenarios; of imported ones only if it defines none itself."""
    found = {
        key: value
        for key, value in vars(module).items()
        if isinstance(value, Scenario) or _is_decorated(value)
    }
    if not found:
        raise WrongUsage(f"the module {module.__name__!r} has no scenario; define one with @scenario")
    own = {
        key: value
        for key, value in found.items()
        if getattr(getattr(value, "make", None), "__module__", module.__name__) == module.__name__
    }
    first_names: dict[int, str] = {}
    for key, value in (own or found).items():
        first_names.setdefault(id(value), key)
    return list(first_names.values())


def reference_name(typed: str) -> str:
    """Turn ``file.py:object`` into ``module:object`` by importing the file. Other names stay as they are."""
    source, attribute = split_reference(typed)
    return f"{load_module(source, typed).__name__}:{attribute}" if attribute and is_path(source) else typed


def current_reference(name: str) -> str:
    """Return where a ``module:object`` of an earlier release is now. Other names stay as they are."""
    module, colon, attribute = name.partition(":")
    if not colon or module not in MOVED_MODULES:
        return name
    is_users_own = module in sys.modules or (
        Path(*module.split(".")).with_suffix(".py").is_file()
        and not Path(module.partition(".")[0]).is_symlink()
    )
    return name if is_users_own else f"{MOVED_MODULES[module]}:{attribute}"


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
    written = getattr(sys.modules[current_reference(name).partition(":")[0]], "MUTANTS", None)
    if not isinstance(scenario, Scenario) or not isinstance(written, dict):
        return scenario
    hunts = list(scenario.hunts)
    for kind, violated in written.items():
        called = re.sub(r"(?<=.)(?=[A-Z])", "-", getattr(kind, "__name__", "")).lower()
        stated = property_name(violated)
        try:
            if called and scenario.named(stated):
                hunts.append(Hunt(scenario.describe_mutant(kind, called), stated, {}))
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
    return " " in code or "/" in code or "\\" in code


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
    module_name, attribute = split_reference(name)
    if attribute or "@" in name or name in listed(name):
        return {name: find_scenario(name)}
    try:
        things = vars(load_module(module_name, module_name)).items()
    except WrongUsage as error:
        if (
            ":" in name
            or not isinstance(error.__cause__, ModuleNotFoundError)
            or error.__cause__.name != name
        ):
            raise
        return {name: find_scenario(name)}  # a guest's, or none
    written = ((f"{module_name}:{key}", scenario_of(thing)) for key, thing in things)
    found = {key: thing for key, thing in written if isinstance(thing, Scenario)}
    if not found:
        raise WrongUsage(f"the module {module_name!r} has no scenario; define one with @scenario")
    return found


def scenario_of(thing: Any) -> Any:
    """Return the scenario that something stands for: itself, or what a function with @scenario makes."""
    return thing.as_scenario() if _is_decorated(thing) else thing


def _is_decorated(value: object) -> bool:
    return hasattr(type(value), "as_scenario")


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


def property_name(value: object) -> str:
    """Return the name of a property that is given as a function, a property object or a name."""
    while isinstance(value, partial) and not hasattr(value, "__name__"):
        value = value.func
    name = getattr(value, "name", getattr(value, "__name__", value))
    return (name if isinstance(name, str) else type(value).__name__).replace("_", "-")


def find_properties(scenario: Scenario, name: str) -> tuple[Statement, ...]:
    """Return the property with this name, or all instances of a per-process liveness property."""
    return scenario.named(name) or (find_property(scenario, name),)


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
    if isinstance(name, LocalName):
        return name.target
    module_name, attribute = split_reference(current_reference(name))
    module = load_module(module_name, name)
    if not hasattr(module, attribute):
        raise WrongUsage(f"{name}: the module {module_name!r} has no {attribute!r}; expected {what}")
    return getattr(module, attribute)
