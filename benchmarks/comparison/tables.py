"""Format the measurements as Markdown, and publish them in the documentation."""

import re
from collections.abc import Iterable, Iterator
from operator import attrgetter
from pathlib import Path
from statistics import median

from attrs import frozen

from comparison.spaces import SHAPES, Shape, Space
from comparison.tools import Run, Runs

START_UP = "start-up"
"""The key of the runs that stop at the initial state, in place of a tool's name."""


def table(runs: Runs, spaces: Iterable[Space]) -> Iterator[str]:
    """Yield the lines of the table that compares the tools. `published` reads it back."""
    yield "| | | seconds | range | search only | CPU seconds | MiB | relative to seatrial |"
    yield "|---|---|---|---|---|---|---|---|"
    for space in spaces:
        tools = runs[str(space)]
        baseline, first = median(sample.seconds for sample in tools["seatrial"]), tools["seatrial"][0]
        title = f"`{space}`: {first.states:,} states, {first.transitions:,} transitions"
        for tool, samples in tools.items():
            seconds = median(sample.seconds for sample in samples)
            cpu_seconds = median(sample.cpu_seconds for sample in samples)
            memory = median(sample.memory for sample in samples)
            span = (
                f"{min(sample.seconds for sample in samples):.2f} to "
                f"{max(sample.seconds for sample in samples):.2f}"
            )
            search = median(sample.search for sample in samples)
            cells = [f"{seconds:.2f}", span, f"{search:.2f}" if search else ""]
            cells += f"{cpu_seconds:.2f}", f"{memory:,.0f}", f"{seconds / baseline:.3g}"
            yield f"| {title} | {tool} | {' | '.join(cells)} |"
            title = ""


def cost_per_transition(samples: list[Run], start_ups: list[Run]) -> tuple[float, float]:
    """Return the CPU microseconds and the bytes of memory per transition, both above start-up."""
    seconds = median(run.cpu_seconds for run in samples) - median(run.cpu_seconds for run in start_ups)
    memory = median(run.memory for run in samples) - median(run.memory for run in start_ups)
    return seconds * 1e6 / samples[0].transitions, memory * 2**20 / samples[0].transitions


def scaling(runs: Runs, shapes: Iterable[Shape]) -> Iterator[str]:
    """Yield the lines of the table that compares the cost of a transition at each shape's two sizes."""
    yield "| Scaling | states | ratio | CPU µs per transition | ratio | bytes per transition | ratio |"
    yield "|---|---|---|---|---|---|---|"
    for shape in shapes:
        start_ups = runs[str(shape.smaller)][START_UP]
        small, large = (runs[str(space)]["seatrial"] for space in (shape.smaller, shape.space))
        cells = [f"{shape.title}, from `{shape.smaller}`", f"{small[0].states:,} to {large[0].states:,}"]
        cells.append(f"{large[0].states / small[0].states:.1f}")
        costs = cost_per_transition(small, start_ups), cost_per_transition(large, start_ups)
        for before, after in zip(*costs, strict=True):
            ratio = f"{after / before:.2f}" if min(before, after) > 0 else "too small to measure"
            cells += f"{before:,.1f} to {after:,.1f}", ratio
        yield f"| {' | '.join(cells)} |"


@frozen
class Comparison:
    """The published results for one state space."""

    space: str
    states: int
    seconds: dict[str, float]
    """Time by tool."""
    version: str
    """The release of seatrial that was measured."""
    is_cpu_time: bool = False

    @property
    def speedup(self) -> float:
        """TLC's time divided by seatrial's."""
        return self.seconds["TLC"] / self.seconds["seatrial"]


def _block(page: str, marker: str) -> tuple[str, str]:
    """Return the seatrial version and the text of a page's block of measurements."""
    pattern = rf"<!-- {marker} -->\nMeasured with seatrial ([\w.]+)(.*)<!-- end of {marker} -->"
    block = re.search(pattern, page, re.DOTALL)
    if block is None:
        raise SystemExit(f"The block <!-- {marker} --> must begin with 'Measured with seatrial VERSION'.")
    return block[1], block[2]


def published(page: str, marker: str) -> list[Comparison]:
    """Read the comparisons with TLC from a block that contains the output of `table`."""
    version, text = _block(page, marker)
    comparisons: list[Comparison] = []
    row = r"^\| (?:`(.+)`: ([\d,]+) states, [\d,]+ transitions)? \| ([^|]+) \| ([\d.]+) \| [\d.]+ to "
    for space, states, tool, seconds in re.findall(row, text, re.MULTILINE):
        if space:
            comparisons.append(Comparison(space, int(states.replace(",", "")), {}, version))
        comparisons[-1].seconds[tool] = float(seconds)
    return [comparison for comparison in comparisons if "TLC" in comparison.seconds]


def ports(page: str) -> list[Comparison]:
    """Read the ports that both tools finished. Their table is written by hand."""
    version, text = _block(page, "ports")
    rows = re.findall(r"^\| `(\w+)` \| ([\d,]+) \| ([\d.]+) \| ([\d.]+) \|", text, re.MULTILINE)
    return [
        Comparison(
            name,
            int(states.replace(",", "")),
            {"seatrial": float(own), "TLC": float(tlc)},
            version,
            is_cpu_time=True,
        )
        for name, states, own, tlc in rows
    ]


def describe_speedup(comparison: Comparison) -> str:
    """Say how much faster or slower than TLC seatrial is, and on which model."""
    speedup = comparison.speedup
    factor, direction = (speedup, "faster") if speedup >= 1 else (1 / speedup, "slower")
    clock = ", in CPU time" if comparison.is_cpu_time else ""
    return f"**{factor:.{0 if factor >= 10 else 1}f} times {direction}** (`{comparison.space}`{clock})"


def summary(page: str) -> Iterator[str]:
    """Summarize the benchmarks page: a short table, then the ratios to TLC for each kind of model."""
    tools = "TLC", "Stateright", "seatrial"
    built_in, shapes = published(page, "peers"), published(page, "shapes")
    titles = {str(shape.space): f"{shape.title}, in Python" for shape in SHAPES}
    yield f"| wall-clock seconds, including start-up | {' | '.join(tools)} | release |"
    yield "|---|---|---|---|---|"
    for comparison in (*(large for large in built_in if large.states > 1_000_000), *shapes):
        space, seconds = comparison.space, comparison.seconds
        name = f"{titles.get(space, 'Built-in')}: `{space}`, {comparison.states:,} states"
        cells = (f"{seconds[tool]:.1f}" if tool in seconds else "" for tool in tools)
        yield f"| {name} | {' | '.join(cells)} | {comparison.version} |"
    worst, *_, best = sorted((*shapes, *ports(page)), key=attrgetter("speedup"))
    fastest = max(built_in, key=attrgetter("speedup"))
    yield ""
    yield f"Compared with TLC, Python models range from {describe_speedup(best)}"
    yield f"to {describe_speedup(worst)}. The best figure, for built-in models only and from release"
    yield f"{fastest.version}, is {describe_speedup(fastest)}."


def write(page: Path, marker: str, lines: Iterable[str]) -> None:
    """Replace the text between ``<!-- marker -->`` and ``<!-- end of marker -->`` in a page."""
    block = re.compile(f"(?<=<!-- {marker} -->\n).*(?=<!-- end of {marker} -->)", re.DOTALL)
    text = "".join(f"{line}\n" for line in lines)
    updated, found = block.subn(lambda _: text, page.read_text(encoding="utf-8"))
    if not found:
        raise SystemExit(f"{page} needs the lines <!-- {marker} --> and <!-- end of {marker} -->.")
    page.write_text(updated, encoding="utf-8")


def publish(root: Path, blocks: dict[str, list[str]]) -> None:
    """Replace blocks of the benchmarks page by marker, and summarize the whole page in the README.

    The summary is read from the page so that it also covers the tables that were not measured this time.
    """
    page = root / "docs" / "benchmarks.md"
    for marker, lines in blocks.items():
        write(page, marker, lines)
    write(root / "README.md", "peers", summary(page.read_text(encoding="utf-8")))
