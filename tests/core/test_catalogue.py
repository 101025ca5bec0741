"""Catalogue lookup by name, and defaults and validation of scenario parameters."""

import sys
from collections.abc import Callable, Mapping
from functools import partial
from importlib.metadata import EntryPoint
from shlex import quote
from types import ModuleType
from typing import Any

import dining
import pytest
from attrs import evolve

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.parameter import NameSet, Parameter
from seatrial.core.rule import overridden
from seatrial.core.scenario import Scenario
from seatrial.registry import catalogue
from seatrial.registry.catalogue import find_lemma, find_mutant, find_property, find_scenario, find_table
from seatrial.scenarios.raft.scenarios import RAFT


def scenario_with(
    *parameters: Parameter, validate: Callable[[Mapping[str, Any]], str | None] = lambda _: None
) -> Scenario:
    """Return a scenario with the given parameters and cross-parameter validator."""
    return evolve(dining.scenario, parameters=parameters, check_parameters=validate)


def error_message(scenario: Scenario, **values: object) -> str:
    """Return the error message with which the scenario rejects the parameter values."""
    with pytest.raises(WrongUsage) as excinfo:
        scenario.complete(values)
    return str(excinfo.value)


SEATS = Parameter("seats", "seats", 2, minimum=1, maximum=5)
FORKS = Parameter("forks", "forks", lambda values: values["seats"] + 1, maximum=5)
SPOONS = Parameter("spoons", "spoons", None, minimum=1, none_means="unlimited")
GUESTS = Parameter("guests", "guests", 0, minimum=0)


# Parameter defaults and validation


def test_defaults_are_filled_in_declaration_order() -> None:
    assert list(scenario_with(SPOONS, GUESTS, SEATS).complete({}).items()) == [
        ("spoons", None),
        ("guests", 0),
        ("seats", 2),
    ]


def test_explicit_values_are_returned_in_declaration_order() -> None:
    values = scenario_with(SEATS, GUESTS).complete({"guests": 7, "seats": 1})
    assert list(values.items()) == [("seats", 1), ("guests", 7)]


def test_default_can_depend_on_earlier_parameters() -> None:
    assert scenario_with(SEATS, FORKS).complete({}) == {"seats": 2, "forks": 3}
    assert scenario_with(SEATS, FORKS).complete({"seats": 4}) == {"seats": 4, "forks": 5}
    assert scenario_with(SEATS, FORKS).complete({"seats": 4, "forks": 0}) == {"seats": 4, "forks": 0}


def test_computed_default_is_validated() -> None:
    """An out-of-range default is rejected, not clamped."""
    message = "invalid --forks: 6; use an integer from 0 to 5"
    assert error_message(scenario_with(SEATS, FORKS), seats=5) == message


def test_none_is_accepted_only_if_the_parameter_allows_it() -> None:
    spoons = evolve(SPOONS, default=3)
    assert scenario_with(spoons).complete({"spoons": None}) == {"spoons": None}
    message = "invalid --seats: none; use an integer from 1 to 5"
    assert error_message(scenario_with(SEATS), seats=None) == message


@pytest.mark.parametrize("value", [1, 5])
def test_range_is_inclusive(value: int) -> None:
    assert scenario_with(SEATS).complete({"seats": value}) == {"seats": value}


@pytest.mark.parametrize("value", [0, 6, -1, 10**30, True, 2.0, "2", "two", "", (2,)])
def test_non_integer_or_out_of_range_value_is_rejected(value: object) -> None:
    message = f"invalid --seats: {quote(str(value))}; use an integer from 1 to 5"
    assert error_message(scenario_with(SEATS), seats=value) == message


def test_parameter_without_a_maximum_accepts_large_values() -> None:
    assert scenario_with(GUESTS).complete({"guests": 10**30}) == {"guests": 10**30}


DOWN = NameSet("down", "crashed servers", 1, names=lambda values: tuple("abcde"[: values["seats"]]))


@pytest.mark.parametrize(
    ("value", "bitmask"),
    [("a", 1), ("b", 2), ("a,c", 5), ("c,a", 5), ("c, a", 5), ("none", 0), (0, 0), (7, 7), (None, None)],
)
def test_name_set_accepts_names_or_a_bitmask(value: object, bitmask: int | None) -> None:
    """Names may be in any order. Traces store the bitmask. None is rejected."""
    scenario = scenario_with(evolve(SEATS, default=3), DOWN)
    if bitmask is None:
        assert error_message(scenario, down=value).startswith("invalid --down: none; ")
    else:
        assert scenario.complete({"down": value}) == {"seats": 3, "down": bitmask}


@pytest.mark.parametrize("value", ["d", "a,d", "", "a,", "1", "A", 8, -1, True, 1.0])
def test_name_set_rejects_invalid_values(value: object) -> None:
    scenario = scenario_with(evolve(SEATS, default=3), DOWN)
    shown = value if value != "" else "''"
    expected = "a comma-separated subset of a, b, c, or none"
    assert f"invalid --down: {shown}; use {expected}" == error_message(scenario, down=value)


def test_name_set_rejects_duplicates() -> None:
    message = error_message(scenario_with(evolve(SEATS, default=3), DOWN), down="a,a")
    assert message.startswith("invalid --down: a,a; use a comma-separated subset of a, b, c")


def test_name_set_is_displayed_as_names() -> None:
    scenario = scenario_with(SEATS, DOWN)
    assert scenario.display_values({"seats": 3, "down": 6}) == {"seats": 3, "down": "b,c"}
    assert scenario.display_values({"seats": 2, "down": 0}) == {"seats": 2, "down": "none"}


def test_unknown_parameter_suggests_the_closest_match() -> None:
    message = "dining has no parameter 'seat'; did you mean seats?"
    assert error_message(scenario_with(SEATS, GUESTS), seat=1) == message


def test_cross_parameter_validation_runs_after_range_checks() -> None:
    def validate(values: Mapping[str, Any]) -> str | None:
        return "more guests than seats" if values["guests"] > values["seats"] else None

    scenario = scenario_with(SEATS, GUESTS, validate=validate)
    assert scenario.complete({"guests": 2}) == {"seats": 2, "guests": 2}
    assert error_message(scenario, guests=3) == "more guests than seats"
    assert error_message(scenario, guests=-1).startswith("invalid --guests: -1; ")


@pytest.mark.parametrize(
    ("parameter", "expected"),
    [
        (SEATS, "an integer from 1 to 5"),
        (GUESTS, "an integer ≥ 0"),
        (SPOONS, "an integer ≥ 1, or none (unlimited)"),
        (evolve(SEATS, none_means="a picnic"), "an integer from 1 to 5, or none (a picnic)"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_range_description(parameter: Parameter, expected: str) -> None:
    assert parameter.range == expected


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"servers": 3, "down": 4}, "invalid --down: 4. Use at most 3, "),
        (
            {"servers": 5, "in-flight": 3},
            "invalid --in-flight: 3. Use at least 4, or none ",
        ),
        ({"copies": 2, "in-flight": None}, "invalid --in-flight: none. Use at least 2, or "),
        (
            {"copies": None, "in-flight": None},
            "invalid --in-flight: none. Use at least 2, or ",
        ),
    ],
)
def test_raft_rejects_inconsistent_parameters(values: dict[str, int | None], message: str) -> None:
    """More servers cannot be down than exist, and the network needs enough capacity."""
    with pytest.raises(WrongUsage) as excinfo:
        RAFT.complete(values)
    assert str(excinfo.value).startswith(message)


@pytest.mark.parametrize(
    "values",
    [
        {"servers": 1},
        {"servers": 1, "down": 1},
        {"servers": 5, "in-flight": 4},
        {"copies": 2, "in-flight": 2},
        {"in-flight": None},
    ],
)
def test_raft_accepts_boundary_parameters(values: dict[str, int | None]) -> None:
    assert values.items() <= RAFT.complete(values).items()


def test_raft_default_capacity_fits_one_election() -> None:
    for servers, messages in ((1, 1), (2, 1), (3, 2), (7, 6)):
        assert RAFT.complete({"servers": servers})["in-flight"] == messages


# Lookup by name


def test_every_entry_is_found_by_name() -> None:
    for scenario in catalogue.scenarios():
        assert find_scenario(scenario.name) is scenario
        for prop in scenario.properties:
            if prop.kind.value != "sometimes":
                assert find_property(scenario, prop.name) is prop
        for mutation_test in scenario.mutation_tests:
            assert find_mutant(scenario, mutation_test.mutant.name) == (
                mutation_test.mutant,
                mutation_test.parameters,
            )
    for lemma in catalogue.lemmas():
        assert find_lemma(lemma.name) is lemma
    for table in catalogue.tables():
        assert find_table(table.name) is table


@pytest.mark.parametrize(
    ("find", "message"),
    [
        (find_scenario, "there is no scenario 'zzz'; expected one of "),
        (find_lemma, "there is no lemma 'zzz'"),
        (find_table, "there is no table 'zzz'"),
        (
            partial(find_property, RAFT),
            "raft has no property 'zzz'; see seatrial list --all",
        ),
        (partial(find_mutant, RAFT), "raft has no mutant 'zzz'; expected one of 23, such as "),
    ],
)
def test_unknown_name_gives_a_short_error(find: Callable[[str], object], message: str) -> None:
    with pytest.raises(WrongUsage) as excinfo:
        find("zzz")
    assert str(excinfo.value).startswith(message)
    assert len(str(excinfo.value)) < 200


@pytest.mark.parametrize(
    ("scenario", "name", "message"),
    [
        (
            "kubernetes-writes",
            "pod-replaced",
            (
                "it belongs to kubernetes-one-control-plane, kubernetes-no-control-plane, "
                "kubernetes-stateful-set"
            ),
        ),
        ("raft", "the-pod-runs", "it belongs to kubernetes-topology"),
        ("kubernetes-two-leaders", "election-safety", "it belongs to raft, "),
        ("kubernetes-two-leaders", "bound-twice", "did you mean bound-once"),
        ("raft", "pod-run", "did you mean pod-runs or pod-bound or the-pod-runs?"),
    ],
)
def test_property_of_another_scenario_names_that_scenario(scenario: str, name: str, message: str) -> None:
    with pytest.raises(WrongUsage) as excinfo:
        find_property(find_scenario(scenario), name)
    assert str(excinfo.value).startswith(f"{scenario} has no property {name!r}; {message}")
    assert len(str(excinfo.value)) < 250


def test_sometimes_property_is_found_by_name() -> None:
    assert find_property(dining.scenario, "somebody-eats").name == "somebody-eats"


def test_user_scenario_is_loaded_by_import_path() -> None:
    assert find_scenario("dining:scenario") is dining.scenario


def test_user_mutant_is_loaded_by_import_path() -> None:
    mutant, parameters = find_mutant(dining.scenario, "dining:LeftFirst")
    assert (mutant.name, mutant.protocol, mutant.rule) == ("dining:LeftFirst", dining.LeftFirst, "first")
    assert mutant.description == "Everybody takes the left fork first."
    assert parameters == {}


def test_user_mutant_requires_a_scenario_with_a_protocol() -> None:
    scenario = evolve(dining.scenario, protocol=None)
    with pytest.raises(WrongUsage, match="declares no protocol class"):
        find_mutant(scenario, "dining:LeftFirst")


# Catalogue consistency and plugins


def names_of(items: Any) -> list[str]:
    return [item.name for item in items]


def test_names_are_unique() -> None:
    scenarios = catalogue.scenarios()
    for names in (
        names_of(scenarios),
        *(names_of(scenario.properties) for scenario in scenarios),
        *(
            names_of(mutation_test.mutant for mutation_test in scenario.mutation_tests)
            for scenario in scenarios
        ),
        names_of(catalogue.lemmas()),
        names_of(catalogue.tables()),
    ):
        assert sorted(set(names)) == sorted(names)


@pytest.mark.slow
def test_default_and_mutation_test_parameters_are_valid() -> None:
    for scenario in catalogue.scenarios():
        for parameters in ({}, *(mutation_test.parameters for mutation_test in scenario.mutation_tests)):
            assert parameters.items() <= scenario.complete(parameters).items()


def test_every_mutant_overrides_exactly_one_rule() -> None:
    """The comparison is with the scenario's own protocol, which is the control in a mutation test."""
    for scenario in catalogue.scenarios():
        for mutation_test in scenario.mutation_tests:
            assert scenario.protocol is not None
            assert (mutation_test.mutant.rule,) == overridden(
                mutation_test.mutant.protocol, scenario.protocol
            )


def test_every_mutation_test_names_an_existing_property() -> None:
    for scenario in catalogue.scenarios():
        for mutation_test in scenario.mutation_tests:
            assert find_property(scenario, mutation_test.killed_by).name == mutation_test.killed_by


def test_catalogue_loads_without_entry_points(monkeypatch: pytest.MonkeyPatch) -> None:
    """A source checkout that is not installed still has the built-in catalogues."""
    monkeypatch.setattr("importlib.metadata.entry_points", lambda group: ())
    modules = catalogue._modules.__wrapped__
    assert [module.__name__ for module in modules(catalogue.CATALOGUE_GROUP)] == [
        "seatrial.scenarios.catalogue",
        "seatrial.real.catalogue",
    ]
    assert [module.__name__ for module in modules(catalogue.PLUGIN_GROUP)] == [
        "seatrial.article.catalogue",
        "seatrial.audit.catalogue",
    ]


def test_plugin_entry_points_are_loaded_once(monkeypatch: pytest.MonkeyPatch) -> None:
    other = ModuleType("other_catalogue")
    monkeypatch.setitem(sys.modules, "other_catalogue", other)
    module_names = ("seatrial.scenarios.catalogue", "other_catalogue", "seatrial.scenarios.catalogue")
    entry_points = tuple(
        EntryPoint(str(number), name, "seatrial.catalogue") for number, name in enumerate(module_names)
    )
    monkeypatch.setattr("importlib.metadata.entry_points", lambda group: entry_points)
    first, _, second = catalogue._modules.__wrapped__("seatrial.catalogue")
    assert (first.__name__, second) == ("seatrial.scenarios.catalogue", other)


# Error messages for unknown names


@pytest.mark.parametrize(
    ("name", "known", "message"),
    [
        ("abce", ["abcd"], "there is no thing 'abce'; did you mean abcd?"),
        ("abcd", ["abce", "abcf", "xyz"], "there is no thing 'abcd'; did you mean abcf or abce?"),
        ("zzz", ["abc", "def"], "there is no thing 'zzz'; expected one of: abc, def"),
        ("zzz", [], "there is no thing 'zzz'; none are defined"),
        (
            "zzz",
            [f"{letter}b" for letter in "abcdefghijklz"],
            "there is no thing 'zzz'; expected one of 13, such as zb, lb, kb: see seatrial list",
        ),
    ],
)
def test_unknown_name_error(name: str, known: list[str], message: str) -> None:
    """The error suggests close matches. If there are none, it lists all names, or a sample of a long list."""
    assert str(unknown_name("thing", name, known)) == message
