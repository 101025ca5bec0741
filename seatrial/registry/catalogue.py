"""Look up scenarios, properties, mutants, lemmas and tables by name, or as ``my_module:attribute``.

A catalogue is a module that defines any of `SCENARIOS`, `LEMMAS`, `INDUCTIONS`, `TABLES`, `SURVEYS`,
`CLAIMS`, `PHRASES` (translations) and `REAL` (real implementations). To load lazily, it may add
`SCENARIOS_OF`, which maps the first word of scenario names to a function that returns them.

Third parties register a catalogue as an entry point. Scenarios in the group ``seatrial.catalogue`` appear in
``seatrial list``; those in ``seatrial.plugins`` are found only by name.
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

from seatrial.core.errors import WrongUsage, closest_match, not_found, unknown_name
from seatrial.core.rule import Mutant
from seatrial.core.scenario import AnyProperty, MutationTest, Scenario
from seatrial.core.strategy import strategy_of
from seatrial.registry.components import COMPONENTS
from seatrial.registry.local import LocalName
from seatrial.registry.modules import is_path, is_reference, prefer_current_directory, split_reference
from seatrial.registry.modules import load_module as load_module  # noqa: PLC0414  # re-exported
from seatrial.stored.names import current_property, current_reference, stored_reference

if TYPE_CHECKING:
    from seatrial.core.lemma import Induction, Lemma, Survey, Table

CATALOGUE_GROUP, PLUGIN_GROUP = "seatrial.catalogue", "seatrial.plugins"

BUILT_IN_CATALOGUE = COMPONENTS["models"]
_BUILT_IN = {
    CATALOGUE_GROUP: (BUILT_IN_CATALOGUE, COMPONENTS["implementations"]),
    PLUGIN_GROUP: (COMPONENTS["article"], COMPONENTS["audit"]),
}

EXAMPLES = COMPONENTS["examples"]

LIST_ALL = "seatrial list --all"

NO_PROTOCOL = "the scenario declares no protocol class, so set Scenario(protocol=...)"

COMMAND = "a command with a space or a slash"
"""The key in `real_implementations` for an implementation that the user supplies as a driver command."""

_NO_SCENARIO = "has no scenario; define one with @scenario, or use pytest to run a Fuzz or FuzzAsyncio test"


class _Named(Protocol):
    @property
    def name(self) -> str: ...


N = TypeVar("N", bound=_Named)


@cache
def _modules(group: str) -> tuple[ModuleType, ...]:
    from importlib.metadata import entry_points  # noqa: PLC0415  # slow to import

    names = [*_BUILT_IN[group], *(point.value for point in entry_points(group=group))]
    return tuple(dict.fromkeys(map(import_module, names)))


def _all(attribute: str, *groups: str) -> tuple[Any, ...]:
    """Concatenate an attribute of all catalogues in some entry-point groups."""
    modules = (module for group in groups or (CATALOGUE_GROUP,) for module in _modules(group))
    return tuple(item for module in modules for item in getattr(module, attribute, ()))


def scenarios() -> tuple[Scenario, ...]:
    """Return the built-in and installed scenarios that ``seatrial list`` shows."""
    return _all("SCENARIOS")


def lemmas() -> "tuple[Lemma, ...]":
    """Return all lemmas, including those of plugins."""
    return _all("LEMMAS", CATALOGUE_GROUP, PLUGIN_GROUP)


def inductions() -> "tuple[Induction, ...]":
    """Return all inductive proofs."""
    return _all("INDUCTIONS")


def claims() -> tuple[Any, ...]:
    """Return the claims that plugins examine. Each has an `id` and a `statement`."""
    return _all("CLAIMS", PLUGIN_GROUP)


def tables() -> "tuple[Table, ...]":
    """Return the calculated tables of all catalogues, which ``seatrial table`` prints."""
    return _all("TABLES")


@cache
def phrases(language: str) -> Mapping[str, str]:
    """Return a mapping from English templates to their translations."""
    translations = (
        getattr(module, "PHRASES", {})
        for group in (CATALOGUE_GROUP, PLUGIN_GROUP)
        for module in _modules(group)
    )
    return {template: text for table in translations for template, text in table.get(language, {}).items()}


def find_scenario(name: str) -> Scenario:
    """Return a built-in scenario, or the user's own: ``module:object``, ``file.py:object`` or ``file.py``.

    ``raft@etcd`` runs the scenario ``raft`` on a real implementation, ``raft@etcd-v3.5.0`` on a specific
    version, and ``raft@python3 my_raft.py`` on the user's driver command.

    This may run the user's code. Check a name from a data file with `seatrial.checker.trace.trust` first.
    """
    if isinstance(name, LocalName):
        local: Scenario = scenario_of(name.target)
        return local
    name = scenario_name(name)
    if "@" in name:
        return _on_real_code(*name.split("@", 1))
    if is_reference(name):
        found = _with_mutants(scenario_of(_load(name, "a scenario")), name)
        if not isinstance(found, Scenario):
            actual = "a class" if isinstance(found, type) else f"of type {type(found).__name__}"
            raise WrongUsage(f"{name} is {actual}; name a Scenario instance or a @scenario function")
        return found
    return built_in_scenario(name)


def recorded_scenario(name: str) -> Scenario:
    """Return the scenario that a trace names. Unlike in `find_scenario`, a plain name never means a file."""
    return find_scenario(name) if is_reference(name) or "@" in name else built_in_scenario(name)


def built_in_scenario(name: str) -> Scenario:
    """Return a scenario of seatrial or of an installed plugin, never one from the user's files."""
    known = find_listed(name)
    if name in known:
        return known[name]
    if name in examples():
        return find_scenario(examples()[name])
    combined: Scenario | None = import_module(BUILT_IN_CATALOGUE).combined_scenario(name)
    if combined is not None:
        return combined
    known = {scenario.name: scenario for scenario in _all("SCENARIOS", PLUGIN_GROUP)}
    if name not in known:
        raise unknown_name(
            "scenario", name, (*(scenario.name for scenario in scenarios()), *known, *examples()), LIST_ALL
        )
    scenario: Scenario = known[name]
    return scenario


def is_from_plugin(name: str) -> bool:
    """Return whether an installed package other than seatrial lists a scenario."""
    plugins = (
        module for group, own in _BUILT_IN.items() for module in _modules(group) if module.__name__ not in own
    )
    return any(scenario.name == name for module in plugins for scenario in getattr(module, "SCENARIOS", ()))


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
        model, _, suffix = typed.partition("@")
        return f"{scenario_name(model)}@{suffix}"
    if attribute:
        return reference_name(typed)
    if not is_path(source) and not is_reference(typed):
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
    return stored_reference(f"{module.__name__}:{names[0]}")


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
        raise WrongUsage(f"the module {module.__name__!r} {_NO_SCENARIO}")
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
    """Convert a typed ``file.py:object`` or ``module:object`` to the name that traces record.

    A file is imported to learn the name of its module.
    """
    source, attribute = split_reference(typed)
    if attribute and is_path(source):
        typed = f"{load_module(source, typed).__name__}:{attribute}"
    return stored_reference(typed)


def find_listed(name: str) -> Mapping[str, Scenario]:
    """Return ``{name: scenario}`` for a listed scenario, or else ``{}``, importing as little as possible."""
    found = _lookup(name, import_module(BUILT_IN_CATALOGUE))
    return found if found or name in examples() else _lookup(name, *_modules(CATALOGUE_GROUP))


def _lookup(name: str, *catalogues: ModuleType) -> Mapping[str, Scenario]:
    for module in reversed(catalogues):  # a later one overrides an earlier one
        by_word = getattr(module, "SCENARIOS_OF", None)
        word, _, _ = name.partition("-")
        for scenario in getattr(module, "SCENARIOS", ()) if by_word is None else by_word.get(word, tuple)():
            if scenario.name == name:
                return {name: scenario}
    return {}


@cache
def examples() -> Mapping[str, str]:
    """Return the ``module:scenario`` reference of each example, by name."""
    modules = [info.name for info in iter_modules(import_module(EXAMPLES).__path__) if not info.ispkg]
    return {module.replace("_", "-"): f"{EXAMPLES}.{module}:{module}" for module in modules}


def _with_mutants(scenario: Any, name: str) -> Any:
    """Add the mutants in the module's `MUTANTS`, which maps each class to the property it should violate.

    Entries for the module's other scenarios are skipped. Raises WrongUsage for an unknown property, or a
    class that overrides nothing.
    """
    module = sys.modules[current_reference(name).partition(":")[0]]
    mutants = getattr(module, "MUTANTS", None)
    if not isinstance(scenario, Scenario) or not isinstance(mutants, dict):
        return scenario
    tests = list(scenario.mutation_tests)
    for cls, violated in mutants.items():
        mutant_name = re.sub(r"(?<=.)(?=[A-Z])", "-", getattr(cls, "__name__", "")).lower()
        prop, prefix = property_name(violated), f"{name}: {mutant_name} in MUTANTS"
        if mutant_name and scenario.named(prop):
            try:
                tests.append(MutationTest(scenario.describe_mutant(cls, mutant_name), prop, {}))
            except TypeError as error:
                raise WrongUsage(f"{prefix}: {error}") from error
        elif mutant_name and not any(_has_property(value, prop) for value in list(vars(module).values())):
            known = [other.name for other in scenario.all_properties]
            raise WrongUsage(f"{prefix}: {unknown_name('property', prop, known)}")
    return evolve(scenario, mutation_tests=tuple(tests))


def _has_property(value: Any, name: str) -> bool:
    """Return whether a value is a scenario with this property, without building unrelated systems."""
    if _is_decorated(value):
        declared = [definition.name for definition in value.definitions]
        if name in declared:
            return True
        if name.startswith(tuple(declared)):  # may be an instance, such as served-client1
            value = value.as_scenario()
    return isinstance(value, Scenario) and bool(value.named(name))


def real_implementations() -> Mapping[str, str]:
    """Map each real implementation, such as ``etcd``, to the ``module:function`` that adapts a scenario.

    The function takes the scenario and a version or None. For `COMMAND`, it takes the command instead.
    """
    return {
        name: found
        for module in _modules(CATALOGUE_GROUP)
        for name, found in getattr(module, "REAL", {}).items()
    }


def is_command(suffix: str) -> bool:
    """Return whether the part of a scenario name after ``@`` is a command that starts an implementation.

    It is if it contains a space, a slash or a backslash. Otherwise it names an implementation, such as
    ``etcd``.
    """
    return " " in suffix or "/" in suffix or "\\" in suffix


def _on_real_code(scenario: str, suffix: str) -> Scenario:
    implementation, _, version = (COMMAND, "", suffix) if is_command(suffix) else suffix.partition("-")
    known = real_implementations()
    if implementation not in known:
        raise unknown_name("real implementation", implementation, known)
    module, _, function = known[implementation].partition(":")
    found: Scenario = getattr(import_module(module), function)(find_scenario(scenario), version or None)
    return found


def find_scenarios(name: str) -> Mapping[str, Scenario]:
    """Return the scenario with this name, or all scenarios in the module with this name."""
    module_name, attribute = split_reference(name)
    if attribute or "@" in name or ("+" in name and not is_path(name)) or name in find_listed(name):
        return {name: find_scenario(name)}
    try:
        members = vars(load_module(module_name, module_name)).items()
    except WrongUsage as error:
        if (
            is_reference(name)
            or not isinstance(error.__cause__, ModuleNotFoundError)
            or error.__cause__.name != name
        ):
            raise
        return {name: find_scenario(name)}  # not a module, but a plugin may have it
    candidates = ((f"{module_name}:{key}", scenario_of(value)) for key, value in members)
    found = {key: value for key, value in candidates if isinstance(value, Scenario)}
    if not found:
        raise WrongUsage(f"the module {module_name!r} {_NO_SCENARIO}")
    return found


def scenario_of(value: Any) -> Any:
    """Compile a ``@scenario`` function. Any other value is returned unchanged."""
    return value.as_scenario() if _is_decorated(value) else value


def _is_decorated(value: object) -> bool:
    return hasattr(type(value), "as_scenario")


def find_lemma(name: str) -> "Lemma | Induction":
    """Look up a lemma or an inductive proof."""
    known: tuple[Lemma | Induction, ...] = (*lemmas(), *inductions())
    return _find("lemma", name, known)


def find_induction(name: str) -> "Induction":
    """Look up an inductive proof."""
    return _find("proof by induction", name, inductions())


def find_table(name: str) -> "Table":
    """Look up a table."""
    return _find("table", name, tables())


def find_survey(name: str) -> "Survey":
    """Return the `Survey` with this name, or raise WrongUsage if there is none.

    A survey is a table computed from a probability, such as the availability of each topology given the
    probability that a host is up.
    """
    surveys: tuple[Survey, ...] = _all("SURVEYS")
    return _find("survey", name, surveys)


def property_name(value: object) -> str:
    """Return the name of a property that is given as a function, a property object or a name."""
    while isinstance(value, partial) and not hasattr(value, "__name__"):
        value = value.func
    name = getattr(value, "name", getattr(value, "__name__", value))
    return (name if isinstance(name, str) else type(value).__name__).replace("_", "-")


def find_properties(scenario: Scenario, name: str) -> tuple[AnyProperty, ...]:
    """Return the property with this name, or all instances of a per-process liveness property."""
    return scenario.named(name) or (find_property(scenario, name),)


def find_property(scenario: Scenario, name: str) -> AnyProperty:
    """Look up a scenario's property by name."""
    known = {prop.name: prop for prop in scenario.all_properties}
    if name not in known:
        raise not_found(
            name, f"{scenario.name} has no property {name!r}; {_property_hint(name, list(known))}"
        )
    return known[name]


def recorded_property_name(scenario: Scenario, stored: str) -> str:
    """Return the name that a scenario now has for the property that a trace records."""
    if scenario.named(stored):
        return stored
    return current_property(stored, (*_modules(CATALOGUE_GROUP), *_modules(PLUGIN_GROUP)))


def _property_hint(name: str, own_names: list[str]) -> str:
    """Give the current name of a property, name the scenarios that have it, or suggest a similar name."""
    if current_property(name) in own_names:
        return f"it is now called {current_property(name)}"
    owners = [
        scenario.name for scenario in scenarios() if name in [prop.name for prop in scenario.all_properties]
    ]
    if owners:
        more = f" and {len(owners) - 3} more" if len(owners) > 3 else ""
        return f"it belongs to {', '.join(owners[:3])}{more}"
    all_names = dict.fromkeys(prop.name for scenario in scenarios() for prop in scenario.all_properties)
    similar = closest_match(name, own_names) or closest_match(name, all_names)
    return f"did you mean {' or '.join(similar)}?" if similar else f"see {LIST_ALL}"


def find_mutant(scenario: Scenario, name: str) -> tuple[Mutant, Mapping[str, int | None]]:
    """Return a mutant and parameters that expose its bug (none for the user's own ``module:Class``)."""
    if is_reference(name):
        return _users_mutant(scenario, name), {}
    for test in scenario.mutation_tests:
        if test.mutant.name == name:
            return test.mutant, test.parameters
    others = [
        other.name for other in scenarios() if any(test.mutant.name == name for test in other.mutation_tests)
    ]
    if others and (adopted := _adopt_listed(scenario, name)):
        return adopted
    if others:
        raise not_found(name, f"{name} is not a mutant of {scenario.name}, but of {' and '.join(others)}")
    same_named = [getattr(module, "__dict__", {}).get(name) for module in list(sys.modules.values())]
    modules = [
        cls.__module__ for cls in same_named if isinstance(cls, type) and scenario.protocol in cls.__mro__[1:]
    ]
    if modules:
        raise WrongUsage(f"{scenario.name} has no mutant {name!r}; did you mean {modules[0]}:{name}?")
    raise unknown_name("mutant", name, mutant_names(scenario), LIST_ALL, owner=scenario.name)


def mutant_names(scenario: Scenario) -> list[str]:
    """Return the names of a scenario's own mutants, and of those that it lists from other scenarios."""
    own = [test.mutant.name for test in scenario.mutation_tests]
    return [*own, *(name for name in strategy_of(scenario).mutant_settings() if name not in own)]


def _users_mutant(scenario: Scenario, name: str) -> Mutant:
    """Return the mutant ``module:Class``."""
    protocol = _load(name, "a mutant")
    base = scenario.protocol
    if isinstance(protocol, type):
        try:
            protocol = scenario.adopt_mutant(protocol) or protocol
        except TypeError as error:
            raise WrongUsage(f"{name} is not a mutant of {scenario.name}: {error}") from error
    if base is None or not isinstance(protocol, type) or not issubclass(protocol, base):
        raise WrongUsage(
            f"{name} is not a mutant of {scenario.name}; "
            + (f"it must be a subclass of {base.__module__}.{base.__name__}" if base else NO_PROTOCOL)
        )
    try:
        mutant = scenario.describe_mutant(protocol, name)
    except TypeError as error:
        raise WrongUsage(f"{name}: {error}") from error
    for rule in mutant.rules:
        # A field with a mutable default is not a class attribute.
        if iscoroutinefunction(getattr(protocol, rule, None)):
            raise WrongUsage(f"{name}: {rule} is a coroutine and would never be awaited; remove async")
    return mutant


def _adopt_listed(scenario: Scenario, name: str) -> tuple[Mutant, Mapping[str, int | None]] | None:
    """Return another scenario's mutant, with the faults that it needs, if its rule applies to this one."""
    test = next(test for other in scenarios() for test in other.mutation_tests if test.mutant.name == name)
    try:
        protocol = scenario.adopt_mutant(test.mutant.protocol)
    except TypeError:
        return None
    if protocol is None:
        return None
    faults = [item.name for item in scenario.parameters if item.is_fault and test.parameters.get(item.name)]
    # The adopted class may derive from the mutant, so its bases are not the correct rules.
    mutant = evolve(test.mutant, protocol=protocol, correct=scenario.protocol)
    return mutant, {fault: test.parameters[fault] for fault in faults}


def find_protocol(name: str) -> type:
    """Return the class of any listed scenario's mutant, or the user's own ``module:Class``."""
    if is_reference(name):
        protocol = _load(name, "a mutant")
        if not isinstance(protocol, type):
            raise WrongUsage(f"{name} is not a mutant; name a class that overrides a rule of a protocol")
        return protocol
    mutants = (test.mutant for scenario in scenarios() for test in scenario.mutation_tests)
    return _find("mutant", name, mutants).protocol


def _find(noun: str, name: str, items: Iterable[N]) -> N:
    by_name = {item.name: item for item in items}
    if name not in by_name:
        raise unknown_name(noun, name, by_name, LIST_ALL)
    return by_name[name]


def _load(name: str, noun: str) -> Any:
    if isinstance(name, LocalName):
        return name.target
    module_name, attribute = split_reference(current_reference(name))
    module = load_module(module_name, name)
    if not hasattr(module, attribute):
        raise WrongUsage(f"{name}: the module {module_name!r} has no {attribute!r}; expected {noun}")
    return getattr(module, attribute)
