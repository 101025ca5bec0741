"""Format the measurements as Markdown, and publish them in the documentation."""

import re
from collections.abc import Iterable, Iterator, Sequence
from operator import attrgetter
from pathlib import Path
from statistics import geometric_mean, median

from attrs import frozen

from comparison import targets
from comparison.spaces import Model, Space
from comparison.tools import TWO_SEARCHES, TWO_WORKERS, Runs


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


def python_models(runs: Runs, models: Iterable[Model]) -> Iterator[str]:
    """Yield the lines of the table that compares CPU times with TLC's. `published_models` reads it back."""
    yield "| Model | kind | states | seatrial CPU s | TLC CPU s | ratio | counted | seatrial MiB | TLC MiB |"
    yield "|---|---|--:|--:|--:|--:|---|--:|--:|"
    for model in models:
        own, tlc = runs[str(model.space)]["seatrial"], runs[str(model.space)].get("TLC")
        cells = [
            f"`{model.space}`",
            model.kind,
            f"{own[0].states:,}",
            f"{targets.cpu_seconds(own):.2f}",
            f"{targets.cpu_seconds(tlc):.2f}" if tlc else "",
            f"{targets.ratio_to_tlc(runs, model):.2f}" if tlc else "",
            "yes" if targets.is_counted(runs, model) else "no",
            f"{targets.memory(own):,.0f}",
            f"{targets.memory(tlc):,.0f}" if tlc else "",
        ]
        yield f"| {' | '.join(cells)} |"


def workers(runs: Runs, models: Iterable[Model]) -> Iterator[str]:
    """Yield the lines of the table that compares two workers with one."""
    yield f"| Wall-clock seconds | one worker | {TWO_WORKERS} | speed-up | {TWO_SEARCHES} |"
    yield "|---|--:|--:|--:|--:|"
    for model in models:
        tools = runs[str(model.space)]
        one, two, twice = (targets.seconds(tools[tool]) for tool in ("seatrial", TWO_WORKERS, TWO_SEARCHES))
        speedup = targets.parallel_speedup(runs, model)
        yield f"| `{model.space}` | {one:.2f} | {two:.2f} | {speedup:.2f} | {twice:.2f} |"


def scaling(runs: Runs, models: Iterable[Model]) -> Iterator[str]:
    """Yield the lines of the table that compares the cost of a transition at each model's two sizes."""
    yield "| Scaling | states | ratio | CPU µs per transition | ratio | bytes per transition | ratio |"
    yield "|---|---|---|---|---|---|---|"
    for model in models:
        small, full = (runs[str(space)]["seatrial"][0].states for space in (model.small, model.space))
        cells = [f"From `{model.small}`", f"{small:,} to {full:,}", f"{full / small:.1f}"]
        for cost in targets.growth(runs, model):
            ratio = "too small to measure" if cost.ratio is None else f"{cost.ratio:.2f}"
            cells += f"{cost.small:,.1f} to {cost.full:,.1f}", ratio
        yield f"| {' | '.join(cells)} |"


def python_report(runs: Runs, models: Sequence[Model]) -> Iterator[str]:
    """Yield the lines of all tables about the Python models."""
    yield from targets.table(runs, models)
    for lines, group in (
        (python_models, models),
        (workers, [model for model in models if model.has_two_workers]),
        (scaling, [model for model in models if model.scales]),
    ):
        if group:
            yield ""
            yield from lines(runs, group)


@frozen
class Comparison:
    """The published results for one state space."""

    space: str
    states: int
    seconds: dict[str, float]
    """Time by tool."""
    version: str
    """The release of seatrial that was measured."""
    is_counted: bool = False
    """Whether the geometric mean of the Python models includes it."""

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


def published_models(page: str) -> list[Comparison]:
    """Read the CPU times from the block that contains the output of `python_models`."""
    version, text = _block(page, "python-models")
    row = r"^\| `(.+)` \| \w+ \| ([\d,]+) \| ([\d.]+) \| ([\d.]+) \| [\d.]+ \| (yes|no) \|"
    return [
        Comparison(
            space,
            int(states.replace(",", "")),
            {"seatrial": float(own), "TLC": float(tlc)},
            version,
            is_counted=counted == "yes",
        )
        for space, states, own, tlc, counted in re.findall(row, text, re.MULTILINE)
    ]


def describe_speedup(speedup: float) -> str:
    """Say how much faster or slower than TLC seatrial is."""
    factor, direction = (speedup, "faster") if speedup >= 1 else (1 / speedup, "slower")
    return f"**{factor:.{0 if factor >= 10 else 1}f} times {direction}**"


def summary_rows(comparisons: Iterable[Comparison], title: str, tools: Sequence[str]) -> Iterator[str]:
    """Yield the lines of a table of the README."""
    yield f"| {title} | {' | '.join(tools)} | release |"
    yield "|---" * (len(tools) + 2) + "|"
    for comparison in comparisons:
        cells = " | ".join(f"{comparison.seconds[tool]:.1f}" for tool in tools)
        yield f"| `{comparison.space}`, {comparison.states:,} states | {cells} | {comparison.version} |"


def summary(page: str) -> Iterator[str]:
    """Summarize the benchmarks page: the Python models, then the built-in ones."""
    models = sorted(published_models(page), key=attrgetter("speedup"))
    counted = [model for model in models if model.is_counted]
    worst, middle, best = models[0], models[len(models) // 2], models[-1]
    mean = geometric_mean(model.speedup for model in counted)
    yield f"On Python models, release {best.version} is {describe_speedup(mean)} than TLC in CPU time."
    yield f"That is the geometric mean of {len(counted)} models, without those that mostly measure start-up."
    yield f"All {len(models)} range from {describe_speedup(best.speedup)}"
    yield f"to {describe_speedup(worst.speedup)}."
    yield ""
    title = "Best, median and worst Python model, CPU seconds"
    yield from summary_rows((best, middle, worst), title, ("TLC", "seatrial"))
    yield ""
    built_in = published(page, "peers")
    large = (comparison for comparison in built_in if comparison.states > 1_000_000)
    yield from summary_rows(large, "Built-in models, wall-clock seconds", ("TLC", "Stateright", "seatrial"))
    fastest = max(built_in, key=attrgetter("speedup"))
    yield ""
    yield f"The best figure, for built-in models only and from release {fastest.version}, is"
    yield f"{describe_speedup(fastest.speedup)} than TLC (`{fastest.space}`)."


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
