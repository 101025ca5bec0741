"""The catalogue as JSON and as text: what can be checked, hunted and proved, each with its sentence."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, TypeVar

from seatrial.checker.render.text.lines import bounds_of, paragraph
from seatrial.core import catalogue
from seatrial.core.encoding import Json
from seatrial.core.scenario import Scenario

T = TypeVar("T")


def listing_json(name: str | None = None) -> Json:
    """Return the catalogue, or of a scenario or a user's module what is in it, as one JSON object."""
    scenarios = _scenarios(name)
    listing: dict[str, Json] = {
        "scenarios": [
            {
                "name": called,
                "sentence": scenario.sentence,
                "expected": scenario.expected,
                "parameters": scenario.complete({}),
                "properties": [stated.name for stated in scenario.properties],
                "liveness": [stated.name for stated in scenario.liveness],
                "mutants": [hunt.mutant.name for hunt in scenario.hunts],
            }
            for called, scenario in scenarios.items()
        ],
        "properties": [
            {**_named(stated), "kind": stated.kind.value, "scenarios": names}
            for stated, names in _with_scenarios(scenarios, lambda scenario: scenario.properties)
        ],
        "liveness": [
            {
                **_named(stated),
                "when": stated.when.value,
                "fairness": stated.fairness.words,
                "scenarios": names,
            }
            for stated, names in _with_scenarios(scenarios, lambda scenario: scenario.liveness)
        ],
        "mutants": [
            {
                **_named(hunt.mutant),
                "rule": hunt.mutant.rule,
                "killed_by": hunt.killed_by,
                "scenarios": names,
            }
            for hunt, names in _with_scenarios(scenarios, lambda scenario: scenario.hunts)
        ],
        "lemmas": [
            {**_named(lemma), "expected": lemma.expected}
            for lemma in (catalogue.lemmas() if name is None else ())
        ],
        "examples": list(catalogue.examples() if name is None else ()),
        "tables": [
            {"name": table.name, "sentence": table.sentence}
            for table in (catalogue.tables() if name is None else ())
        ],
        "claims": [
            {"id": claim.id, "statement": claim.statement}
            for claim in (catalogue.claims() if name is None else ())
        ],
    }
    for entry in (listing, *listing["scenarios"]):
        entry["promises"] = entry["liveness"]  # its key in the first release
    return listing


def _scenarios(name: str | None) -> Mapping[str, Scenario]:
    if name is not None:
        return catalogue.find_scenarios(name)
    return {scenario.name: scenario for scenario in catalogue.scenarios()}


def _named(thing: Any) -> dict[str, str]:
    return {"name": thing.name, "sentence": thing.sentence, "cites": thing.cites}


def _with_scenarios(
    scenarios: Mapping[str, Scenario], things_of: Callable[[Scenario], Iterable[T]]
) -> list[tuple[T, list[str]]]:
    """Return each thing once, with the scenarios that have it: two things may share a name."""
    found: dict[int, tuple[T, list[str]]] = {}
    for name, scenario in scenarios.items():
        for thing in things_of(scenario):
            found.setdefault(id(thing), (thing, []))[1].append(name)
    return list(found.values())


def render_listing(name: str | None = None) -> str:
    """Return the same as text."""
    return "\n".join(_lines(_scenarios(name), listing_json(name)))


def _lines(scenarios: Mapping[str, Scenario], listing: Json) -> Iterator[str]:
    yield "Scenarios (seatrial check NAME)"
    for (name, scenario), told in zip(scenarios.items(), listing["scenarios"], strict=True):
        yield from _item(name, f"{scenario.sentence} Expected: {scenario.expected}.")
        if scenario.parameters:
            yield from paragraph(f"by default: {bounds_of(scenario, told['parameters'])}", "      ")
    stated, use = listing["properties"], "seatrial check SCENARIO --property NAME"
    checked = [one for one in stated if one["kind"] != "sometimes"]
    yield from _grouped("Properties", use, checked, "{sentence}{cites}")
    yield from _grouped(
        "Liveness properties", use, listing["liveness"], "{sentence}{cites} Fairness: {fairness}."
    )
    witnesses = [one for one in stated if one["kind"] == "sometimes"]
    yield from _grouped("Witnesses", f"{use} shows how one is reached", witnesses, "{sentence}")
    overrides = "{sentence} Overrides {rule}; violates {killed_by}{cites}"
    yield from _grouped("Mutants", "seatrial check SCENARIO --mutant NAME", listing["mutants"], overrides)
    for title, command in (("Lemmas", "prove"), ("Tables", "table")):
        if listing[title.lower()]:
            yield f"\n{title} (seatrial {command} NAME)"
        for one in listing[title.lower()]:
            yield from _item(one["name"], one["sentence"])
    if listing["examples"]:
        yield "\nSmall systems to start from (seatrial new --help)"
        yield from paragraph(", ".join(listing["examples"]), "  ", "  ")


def _grouped(what: str, use: str, things: Iterable[Json], told: str) -> Iterator[str]:
    """Yield things in groups: one for the scenarios that have them in common."""
    groups: dict[tuple[str, ...], list[Json]] = {}
    for one in things:
        groups.setdefault(tuple(one["scenarios"]), []).append(one)
    for scenarios, common in groups.items():
        *first, last = scenarios
        yield ""
        yield from paragraph(f"{what} of {', '.join(first)}{' and ' * bool(first)}{last} ({use})", "", "  ")
        for one in common:
            cites = f" ({one['cites']})" if one["cites"] else ""
            yield from _item(one["name"], told.format(**{**one, "cites": cites}))


def _item(name: str, told: str) -> list[str]:
    return [f"  {name}", *paragraph(told, "      ", "      ")]
