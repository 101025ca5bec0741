"""Format the fuzz tests for pytest's terminal summary: a table, and labelled details that programs may read.

The *statistics* of a `Fuzz` test are the dictionary that `Coverage.statistics` returns. Those of a
`FuzzAsyncio` test are text. A *group* holds the statistics of all tests of one scenario.
"""

from collections.abc import Iterable, Iterator, KeysView, Mapping, Sequence
from math import inf
from textwrap import wrap
from typing import Any, NotRequired, TypedDict
from weakref import WeakKeyDictionary

from seatrial.support.text import plural

ROW = "seatrial row"
"""The user property of a test report that holds its `Row`."""

WIDTH = 100
PHRASE_WIDTH = WIDTH - 3
"""The longest phrase that fits on a line of its own, with its indentation and its semicolon."""

TABLE_WIDTH = 120
MAX_GAPS = 2
"""The number of uncovered items that a row of the table names. It only counts the others."""

MAX_LISTED = 10
"""The summary gives only the range of a parameter that took more values than this."""


Statistics = Mapping[str, Any]
Group = Sequence[Statistics]


class Row(TypedDict):
    """A test's row in the summary table. It is a dictionary, since pytest-xdist sends only built-in types.

    Attributes:
        steps: All steps, including those of recoveries and sampled searches.
        sequences: The number of distinct failure sequences, and the number of faults.
        situations: The number of witnesses that were reached, and the number of all witnesses.
        gaps: The witnesses, action kinds and goals that no run has covered.
        faults_off: The faults that the test's settings allowed in no run.
        notes: Other caveats to print with the table, such as inconclusive recovery checks.
    """

    runs: int
    steps: int
    situations: list[int]
    gaps: list[str]
    faults_off: list[str]
    notes: list[str]
    sequences: NotRequired[list[int]]


ASYNCIO_ROWS = WeakKeyDictionary[type, Row]()
"""The latest row of each `FuzzAsyncio` class, whose ``fuzzed`` is only text."""


def row_of(stats: Statistics) -> Row:
    """Return the row for the statistics of a `Fuzz` test."""
    series = [stats, *(stats[key] for key in ("wide", "steered", "sequences") if key in stats)]
    notes = [
        *_describe_recoveries([stats]),
        *filter(None, [stats.get("mutated rule")]),
        *stats.get("notes", ()),
    ]
    if stats.get("inconclusive"):
        notes.append(_count_recoveries([stats]))
    unchecked = () if stats.get("recoveries") else stats.get("not checked", ())
    descriptions = stats.get("descriptions", {})
    row = Row(
        runs=_total(series, "runs"),
        steps=stats.get("all steps", _total(series, "steps")),
        situations=[len(stats["reached"]), len(stats["reached"]) + len(stats["not reached"])],
        gaps=[
            *(f"goal {name}" for name in unchecked),
            *stats["not reached"],
            *(descriptions.get(kind) or f"action {kind}" for kind in stats["never taken"]),
        ],
        faults_off=list(stats.get("faults off", ())),
        notes=notes,
    )
    if stats.get("violated"):  # the test has stopped early, so its gaps say nothing
        row["gaps"] = []
        row["faults_off"] = []
    if "sequences" in stats:
        row["sequences"] = [stats["sequences"]["distinct"], stats["sequences"]["faults"]]
    return row


def name_of(test: str) -> str:
    """Shorten a pytest node id to the name of its class, followed by the id of a parametrized case."""
    path, bracket, parameters = test.partition("[")
    name = path.removesuffix("::test_keeps_its_properties").removesuffix("::runTest").rpartition("::")[2]
    return f"{name}{bracket}{parameters}"


def table_lines(rows: Sequence[tuple[str, Row]]) -> Iterator[str]:
    """Yield the lines of the summary table: a heading, and a line for each test's name and row."""
    optional = ["sequences", "faults"] if any("sequences" in row for _, row in rows) else []
    cells = [["test", "runs", *optional, "steps", "situations"]]
    gaps = [["not covered"]]
    for name, row in rows:
        reached, total = row["situations"]
        uncovered = [*row["gaps"], *(f"fault {name} (off)" for name in row["faults_off"])]
        gaps.append([*dict.fromkeys(uncovered)] if row["steps"] else ["everything"])
        counts = [f"{count:,}" for count in row.get("sequences", ())] or [""] * len(optional)
        situations = f"{reached} of {total}" if total else ""
        cells.append([name, f"{row['runs']:,}", *counts, f"{row['steps']:,}", situations])
    widths = [max(map(len, column)) for column in zip(*cells, strict=True)]
    for (name, *numbers), items in zip(cells, gaps, strict=True):
        aligned = (number.rjust(width) for number, width in zip(numbers, widths[1:], strict=True))
        start = "  ".join([name.ljust(widths[0]), *aligned])
        line = f"{start}  {_first_gaps(items, MAX_GAPS)}"
        if len(line) > TABLE_WIDTH:
            line = f"{start}  {_first_gaps(items, 1)}"
        yield line.rstrip()


def _first_gaps(items: Sequence[str], count: int) -> str:
    """Name the first `count` items, and count the others."""
    named = ", ".join(items[:count])
    return f"{named} and {len(items) - count} more" if len(items) > count else named


def wrapped(line: str) -> list[str]:
    """Wrap a line at `WIDTH` columns, and indent its continuation lines."""
    return wrap(line, WIDTH, subsequent_indent="    ", break_long_words=False, break_on_hyphens=False)


def detail_lines(fuzzed: Sequence[Any]) -> Iterator[str]:
    """Yield the detailed coverage report for the statistics of some tests.

    A long line is broken before each label, such as ``not reached:``, so that programs still find the label.
    """
    scenarios = [value for value in fuzzed if isinstance(value, dict)]
    programs = dict.fromkeys(value for value in fuzzed if isinstance(value, str))
    for text in (*_describe_scenarios(scenarios, PHRASE_WIDTH), *programs):
        lines = text.replace("; ", ";\n  ").splitlines() if len(text) > WIDTH else [text]
        for line in lines:
            yield from _with_repeated_label(line)


def _with_repeated_label(line: str) -> list[str]:
    """Wrap a line of the form ``label: a, b, c``. Each line repeats the label, so grep finds each item."""
    label, colon, items = line.partition(": ")
    if not colon or len(label) > WIDTH // 2:
        return wrapped(line)
    first, *others = items.split(", ")
    lines = [f"{label}: {first}"]
    for item in others:
        if len(f"{lines[-1]}, {item}") > WIDTH:
            lines.append(f"{label}: {item}")
        else:
            lines[-1] += f", {item}"
    return lines


def summary(fuzzed: Iterable[Statistics]) -> Iterable[str]:
    """Yield one line of merged statistics for each scenario, each followed by indented lines of details."""
    return _describe_scenarios(fuzzed, inf)


def _describe_scenarios(fuzzed: Iterable[Statistics], sizes_width: float) -> Iterator[str]:
    """Yield the lines of `summary`. A list of sizes that is longer than `sizes_width` is split up."""
    by_scenario: dict[str, list[Statistics]] = {}
    for stats in fuzzed:
        by_scenario.setdefault(stats["scenario"], []).append(stats)
    for scenario, group in by_scenario.items():
        parts = [*_describe_counts(scenario, group)]
        parts += _describe_sizes(group, sizes_width)
        lists = {
            "own properties": list(_names(group, "own properties")),
            "witnesses reached": sorted(_names(group, "reached")),
            "not reached": sorted(_names(group, "not reached") - _names(group, "reached")),
            "never taken": sorted(_names(group, "never taken") - _names(group, "taken")),
        }
        if all(stats.get("violated") for stats in group):  # they have stopped early, and so missed much
            lists |= {label: _abridged(lists[label]) for label in ("not reached", "never taken")}
        parts += [f"{label}: {', '.join(names)}" for label, names in lists.items() if names]
        if _total(group, "recoveries"):
            parts.append(_count_recoveries(group))
        elif unchecked := group[0].get("not checked"):
            parts.append(f"not checked without recovery_steps: {', '.join(unchecked)}")
        yield "; ".join(parts)
        yield from (f"  {line}" for line in _describe_scope(group))


def _abridged(names: list[str]) -> list[str]:
    return names if len(names) <= MAX_GAPS else [f"{len(names)} before the failure"]


def _describe_counts(scenario: str, group: Group) -> Iterator[str]:
    """Yield the phrase that begins a scenario's line, and those that count its failure sequences."""
    series = [stats["sequences"] for stats in group if "sequences" in stats]
    runs = _total(group, "runs") + _total(series, "runs")
    steps = _total(group, "all steps" if series else "steps")  # otherwise later lines count the rest
    yield f"{scenario}: {plural(runs, 'run')}, {plural(steps, 'step')}"
    if series:
        yield f"failure sequences: {_total(series, 'distinct'):,}"
        yield f"faults: {_total(series, 'faults'):,}"


def _total(group: Group, key: str) -> int:
    """Return the sum of the counts that a group's statistics have under a key."""
    return sum(stats.get(key, 0) for stats in group)


def _names(group: Group, key: str) -> KeysView[str]:
    """Return the names that a group's statistics list under a key, as a set that keeps their order."""
    return dict.fromkeys(name for stats in group for name in stats.get(key, ())).keys()


def _count_recoveries(group: Group) -> str:
    return (
        f"recovery checks: {_total(group, 'recoveries'):,} ({_total(group, 'inconclusive'):,} inconclusive)"
    )


def _describe_scope(group: Group) -> Iterator[str]:
    """Yield lines on the limits of a group's runs: bounds, faults that were off, and other caveats."""
    if bounds := _describe_bounds(group):
        yield f"bounds: {bounds}"
    for key, label in (("wide", "wide bounds"), ("steered", "steered to deep states")):
        if series := [stats[key] for stats in group if key in stats]:
            runs = plural(_total(series, "runs"), "more run")
            steps = plural(_total(series, "steps"), "step")
            yield f"{label} ({runs}, {steps}): {_describe_bounds(series)}"
    if samples := [stats["sampled"] for stats in group if "sampled" in stats]:
        yield from _describe_samples(samples)
    if others := _names(group, "also sampled"):
        yield f"also sampled, for the mutant's features: {', '.join(others)}"
    faults = [stats.get("faults off", ()) for stats in group]
    if off := [name for name in faults[0] if all(name in names for names in faults)]:
        yield f"faults that were off: {', '.join(off)}"
    yield from _describe_recoveries(group)
    yield from dict.fromkeys(stats["mutated rule"] for stats in group if "mutated rule" in stats)
    yield from _names(group, "notes")


def _describe_samples(samples: Group) -> Iterator[str]:
    """Yield a line for each kind of run that followed Hypothesis's examples."""
    faulty = [sample["with_faults"] for sample in samples if sample.get("with_faults")]
    runs = _total(samples, "runs") - _total(faulty, "runs")
    if faulty:
        faults = ", ".join(dict.fromkeys(name for sample in faulty for name in sample["budgets"]))
        yield f"with {faults}: {_total(faulty, 'runs'):,} more runs"
    elif all(sample.get("added_properties") for sample in samples):
        yield f"up to each fault budget: {runs:,} more runs"
        return
    if runs:
        recoveries = _total(samples, "recoveries")
        yield f"sampled with the built-in properties: {runs} more runs, {recoveries} with a recovery"


def _describe_recoveries(group: Group) -> Iterator[str]:
    """Yield a line for each caveat of the recovery checks."""
    failed = _names(group, "violated")
    goals = [stats.get("recovery goals", {}) for stats in group]
    if unchecked := _names(goals, "never_owed") - _names(goals, "met") - _names(goals, "triggered") - failed:
        names = _abridged(sorted(unchecked)) if failed else sorted(unchecked)
        yield f"recovery goals that were never checked: {', '.join(names)}"
    if violated := _names(goals, "violated_beyond_bounds") - failed:
        yield f"violated only in recoveries beyond the bounds: {', '.join(sorted(violated))}"
    if group[0].get("allows outages") and not failed:
        yield "outages that end with the repair are accepted. To find them, call check with events=1."


def _describe_bounds(group: Group) -> str:
    """Return the value or range of each bound in a group's runs, as in ``terms 2 to 5, entries 3``."""
    bounds: dict[str, list[float]] = {}
    for stats in group:
        for name, values in stats.get("bounds", {}).items():
            bounds.setdefault(name, []).extend(inf if value is None else value for value in values)
    texts = []
    for name, values in bounds.items():
        ends = ("unlimited" if end == inf else str(end) for end in sorted({min(values), max(values)}))
        texts.append(f"{name} {' to '.join(ends)}")
    return ", ".join(texts)


def _describe_sizes(group: Group, width: float) -> Iterator[str]:
    """Yield a phrase with the values of the drawn parameters, and one with the number of invalid draws.

    If the first would be longer than `width`, each parameter gets its own phrase. Wrapping it at a comma
    would part a parameter from its values.
    """
    sizes: dict[str, list[Any]] = {}
    for stats in group:
        for name, values in stats.get("sizes", {}).items():
            sizes[name] = [*dict.fromkeys([*sizes.get(name, ()), *values])]
    texts = []
    for name, values in sizes.items():
        numbers = sorted(value for value in values if isinstance(value, int))
        shown = (
            [f"{len(numbers)} values from {numbers[0]} to {numbers[-1]}"] if numbers[MAX_LISTED:] else numbers
        )
        others = [value for value in values if not isinstance(value, int)]
        texts.append(f"{name} = {', '.join(map(str, [*shown, *others]))}")
    phrase = f"sizes tried: {' and '.join(texts)}"
    if len(phrase) > width:
        yield from (f"sizes tried: {text}" for text in texts)
    elif texts:
        yield phrase
    if rejected := [stats for stats in group if stats.get("rejected")]:
        yield f"draws rejected: {_total(rejected, 'rejected'):,}, such as {rejected[0]['first rejected']}"
