"""Render the catalogue of scenarios, properties, mutants and proofs for ``seatrial list``."""

import sys
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from importlib import import_module
from itertools import groupby
from textwrap import shorten
from typing import Any, TypeVar

from seatrial.core.encoding import Json
from seatrial.core.rule import rules_of
from seatrial.core.scenario import MutationTest, Scenario
from seatrial.core.strategy import strategy_of
from seatrial.registry import catalogue
from seatrial.render.lines import cited, format_parameters, paragraph, terminal_width
from seatrial.support.text import listed

T = TypeVar("T")

NAME_WIDTH = 30
"""The minimum width of the column of names. A longer name widens the column of its section."""

EXAMPLES_TITLE = "Examples (seatrial new --help)"


def listing_json(name: str | None = None) -> Json:
    """Return the catalogue as JSON, optionally restricted to one scenario or module."""
    scenarios = _scenarios(name)
    listing = _listing(name, scenarios)
    for entry in (listing, *listing["scenarios"]):
        entry["promises"] = entry["liveness"]  # JSON keys are never removed
    return listing


def _listing(name: str | None, scenarios: Mapping[str, Scenario]) -> dict[str, Json]:
    """Collect the catalogue, with the names that text shows."""
    return {
        "scenarios": [
            {
                "name": reference,
                "sentence": scenario.summary,
                "expected": scenario.expected,
                "parameters": scenario.complete({}),
                "properties": [prop.name for prop in scenario.properties],
                "liveness": [prop.name for prop in scenario.liveness],
                "mutants": catalogue.mutant_names(scenario),
            }
            for reference, scenario in scenarios.items()
        ],
        "properties": [
            {**_named(prop), "kind": prop.kind.value, "scenarios": names}
            for prop, names in _with_scenarios(
                scenarios,
                lambda scenario: scenario.properties,
                key=lambda prop: (prop.name, prop.description, prop.cites, prop.kind),
            )
        ],
        "liveness": [
            {
                **_named(prop),
                "when": prop.when.value,
                "fairness": prop.fairness.description,
                "scenarios": names,
            }
            for prop, names in _with_scenarios(scenarios, lambda scenario: scenario.liveness)
        ],
        "mutants": [
            {
                **_named(test.mutant),
                "rule": test.mutant.rule,
                "killed_by": test.killed_by,
                "scenarios": names,
            }
            for test, names in _mutation_tests(scenarios)
        ],
        "rules": [] if name is None or len(scenarios) != 1 else _rules(*scenarios.values()),
        "lemmas": [
            {**_named(lemma), "expected": lemma.expected}
            for lemma in (catalogue.lemmas() if name is None else ())
        ],
        "examples": list(catalogue.examples() if name is None else ()),
        "tables": [
            {"name": table.name, "sentence": table.description}
            for table in (catalogue.tables() if name is None else ())
        ],
        "claims": [
            {"id": claim.id, "statement": claim.statement}
            for claim in (catalogue.claims() if name is None else ())
        ],
    }


def _mutation_tests(scenarios: Mapping[str, Scenario]) -> list[tuple[MutationTest, list[str]]]:
    """Return the tests of all the scenarios' mutants, each with the scenarios in which it runs."""
    tests = _with_scenarios(scenarios, lambda scenario: scenario.mutation_tests)
    adopted = {name for scenario in scenarios.values() for name in strategy_of(scenario).mutant_settings()}
    adopted -= {test.mutant.name for test, _ in tests}
    if adopted:  # loading every scenario is slow
        tests += [pair for pair in _mutation_tests(_scenarios(None)) if pair[0].mutant.name in adopted]
    return tests


def _scenarios(name: str | None) -> Mapping[str, Scenario]:
    if name is not None:
        return catalogue.find_scenarios(name)
    return {scenario.name: scenario for scenario in catalogue.scenarios()}


def _rules(scenario: Scenario) -> list[dict[str, str]]:
    """Return the rules of a scenario's protocol, each with the heading under which it is listed."""
    protocol = scenario.protocol
    if protocol is None:
        return []
    rules = rules_of(protocol)
    # A class that combines several features is created on demand, so a mutant must name its bases.
    is_importable = hasattr(sys.modules[protocol.__module__], protocol.__qualname__.partition(".")[0])
    bases = [protocol] if is_importable else protocol.__bases__
    base = " or ".join(f"{cls.__module__}.{cls.__qualname__}" for cls in bases)
    groups = getattr(protocol, "__rule_groups__", {})
    headings = {name: heading for heading, names in groups.items() for name in names.split()}
    headings |= {name: "other" if groups else "all" for name in rules if name not in headings}
    return [{**_named(rules[name]), "group": heading, "class": base} for name, heading in headings.items()]


def _rule_lines(rules: Sequence[Json]) -> Iterator[str]:
    if rules:
        usage = f"override them in a subclass of {rules[0]['class']}, and pass --mutant my_module:MyClass"
        yield from paragraph(f"Rules ({usage})", "", "  ")
        for heading, group in groupby(rules, key=lambda rule: rule["group"]):
            yield f"  {heading}"
            for rule in group:
                label = f"    {rule['name']:{NAME_WIDTH - 2}}  "
                yield from paragraph(rule["sentence"], label, " " * len(label))
        yield ""


def _named(item: Any) -> dict[str, str]:
    return {"name": item.name, "sentence": item.description, "cites": item.cites}


def _with_scenarios(
    scenarios: Mapping[str, Scenario],
    get_items: Callable[[Scenario], Iterable[T]],
    key: Callable[[T], Hashable] = id,
) -> list[tuple[T, list[str]]]:
    """Pair each item with the scenarios that use it. Names can repeat, so they do not identify items."""
    found: dict[Hashable, tuple[T, list[str]]] = {}
    for name, scenario in scenarios.items():
        for item in get_items(scenario):
            found.setdefault(key(item), (item, []))[1].append(name)
    return list(found.values())


def render_starters(
    groups: Mapping[str, Sequence[str]],
    suggestions: Mapping[str, Sequence[str]],
    notes: Mapping[str, Sequence[str]],
) -> str:
    """Return one screen: the named scenarios under their headings, those of plugins, and commands to try."""
    sections = []
    for title, names in groups.items():
        section = [title]
        for name in names:
            section.append(_row(name, catalogue.built_in_scenario(name).summary))
            section += (f"    {line}" for line in notes.get(name, ()))
        sections.append(section)
    built_in = {scenario.name for scenario in import_module(catalogue.BUILT_IN_CATALOGUE).SCENARIOS}
    added = [scenario.name for scenario in catalogue.scenarios() if scenario.name not in built_in]
    if added:
        sections.append(["From plugins", *paragraph(", ".join(added), "  ", "  ")])
    sections += ([title, *(f"  {line}" for line in lines)] for title, lines in suggestions.items())
    return "\n\n".join(map("\n".join, sections))


def _row(name: str, description: str, name_width: int = NAME_WIDTH) -> str:
    """Return a name and its description as one line, truncated to fit if the output is a terminal."""
    label, width = f"  {name:{name_width}}  ", terminal_width()
    available = width - len(label) if width else len(description)
    return (label + shorten(description, max(available, 1), placeholder="…")).rstrip()


def render_listing(name: str | None = None, *, verbose: bool = False) -> str:
    """Return the catalogue as text: one line per item, or every detail if `verbose`."""
    scenarios = _scenarios(name)
    listing = _listing(name, scenarios)
    return "\n".join(_verbose_lines(scenarios, listing) if verbose else _brief_lines(listing))


def _brief_lines(listing: Json) -> Iterator[str]:
    """Yield each item's name and description, under a heading for its kind."""
    properties, usage = listing["properties"], "seatrial check SCENARIO --property NAME"
    sections = {
        "Scenarios (seatrial check NAME)": listing["scenarios"],
        f"Properties ({usage})": [prop for prop in properties if prop["kind"] != "sometimes"],
        f"Liveness properties ({usage})": listing["liveness"],
        f"Witnesses ({usage})": [prop for prop in properties if prop["kind"] == "sometimes"],
        "Mutants (seatrial check SCENARIO --mutant NAME)": listing["mutants"],
        "Lemmas (seatrial prove NAME)": [
            lemma | {"sentence": f"(false) {lemma['sentence']}"} if lemma["expected"] == "refuted" else lemma
            for lemma in listing["lemmas"]
        ],
        "Tables (seatrial table NAME)": listing["tables"],
        EXAMPLES_TITLE: [{"name": name, "sentence": ""} for name in listing["examples"]],
    }
    for title, items in sections.items():
        if not items:
            continue
        yield title
        descriptions: dict[str, str] = {}
        for item in items:  # scenarios may word the same property differently
            descriptions.setdefault(item["name"], item["sentence"])
        name_width = max(NAME_WIDTH, *map(len, descriptions))
        yield from (_row(name, description, name_width) for name, description in descriptions.items())
        yield ""
    yield from _rule_lines(listing["rules"])
    yield "Use `seatrial list SCENARIO` for one scenario, and --verbose for details."


def _verbose_lines(scenarios: Mapping[str, Scenario], listing: Json) -> Iterator[str]:
    yield "Scenarios (seatrial check NAME)"
    for (name, scenario), entry in zip(scenarios.items(), listing["scenarios"], strict=True):
        yield from _item(name, f"{scenario.summary} Expected: {scenario.expected}.")
        if scenario.parameters:
            yield from paragraph(f"by default: {format_parameters(scenario, entry['parameters'])}", "      ")
    properties, usage = listing["properties"], "seatrial check SCENARIO --property NAME"
    checked = [item for item in properties if item["kind"] != "sometimes"]
    yield from _grouped("Properties", usage, checked, "{sentence}{cites}")
    yield from _grouped(
        "Liveness properties", usage, listing["liveness"], "{sentence}{cites} Fairness: {fairness}."
    )
    witnesses = [item for item in properties if item["kind"] == "sometimes"]
    yield from _grouped("Witnesses", f"{usage} shows how one is reached", witnesses, "{sentence}")
    overrides = "{sentence} Overrides {rule}; violates {killed_by}{cites}"
    yield from _grouped("Mutants", "seatrial check SCENARIO --mutant NAME", listing["mutants"], overrides)
    if listing["rules"]:
        yield from ("", *_rule_lines(listing["rules"]))
    for title, command in (("Lemmas", "prove"), ("Tables", "table")):
        if listing[title.lower()]:
            yield f"\n{title} (seatrial {command} NAME)"
        for item in listing[title.lower()]:
            yield from _item(item["name"], item["sentence"])
    if listing["examples"]:
        yield f"\n{EXAMPLES_TITLE}"
        yield from paragraph(", ".join(listing["examples"]), "  ", "  ")


def _grouped(title: str, usage: str, items: Iterable[Json], template: str) -> Iterator[str]:
    """Yield the items, grouped by the set of scenarios that use them."""
    groups: dict[tuple[str, ...], list[Json]] = {}
    for item in items:
        groups.setdefault(tuple(item["scenarios"]), []).append(item)
    for scenarios, common in groups.items():
        yield ""
        yield from paragraph(f"{title} of {listed(scenarios)} ({usage})", "", "  ")
        for item in common:
            yield from _item(item["name"], template.format_map({**item, "cites": cited(item["cites"])}))


def _item(name: str, description: str) -> list[str]:
    return [f"  {name}", *paragraph(description, "      ", "      ")]
