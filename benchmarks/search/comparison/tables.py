"""Format the measurements as Markdown, and publish them in the documentation."""

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from statistics import geometric_mean, median

from comparison import targets
from comparison.spaces import Model, Space
from comparison.tools import Runs

PAGES = {
    "peers": "docs/benchmarks.md",
    "python-mean": "docs/benchmarks.md",
    "workers": "benchmarks/search/README.md",
    "python-models": "benchmarks/search/README.md",
}
"""The page that shows each block, by its marker."""


def table(runs: Runs, spaces: Iterable[Space]) -> Iterator[str]:
    """Yield the lines of the table that compares the tools."""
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
    """Yield the lines of the table that compares CPU times with TLC's."""
    yield (
        "| Model | kind | tuned on | states | seatrial CPU s | TLC CPU s | ratio | counted "
        "| seatrial MiB | TLC MiB |"
    )
    yield "|---|---|---|--:|--:|--:|--:|---|--:|--:|"
    for model in models:
        own, tlc = runs[str(model.space)]["seatrial"], runs[str(model.space)].get("TLC")
        cells = [
            f"`{model.space}`",
            model.kind,
            "no" if model.is_held_out else "yes",
            f"{own[0].states:,}",
            f"{targets.cpu_seconds(own):.2f}",
            f"{targets.cpu_seconds(tlc):.2f}" if tlc else "",
            f"{targets.ratio_to_tlc(runs, model):.2f}" if tlc else "",
            "yes" if targets.is_counted(runs, model) else "no",
            f"{targets.memory(own):,.0f}",
            f"{targets.memory(tlc):,.0f}" if tlc else "",
        ]
        yield f"| {' | '.join(cells)} |"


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
    yield from python_models(runs, models)
    if group := [model for model in models if model.scales]:
        yield ""
        yield from scaling(runs, group)


def python_mean(runs: Runs, models: Sequence[Model]) -> Iterator[str]:
    """Yield the summary of the comparison with TLC, or nothing if TLC did not run."""
    counted = [model for model in models if targets.is_counted(runs, model)]
    if counted:
        mean = geometric_mean(targets.ratio_to_tlc(runs, model) for model in counted)
        slower = [f"`{model.space.name}`" for model in counted if targets.ratio_to_tlc(runs, model) > 1]
        yield (
            f"The geometric mean of the {len(counted)} counted ratios is {mean:.2f}. "
            f"Models that are slower than in TLC: {', '.join(slower) or 'none'}."
        )


def write(page: Path, marker: str, lines: Iterable[str]) -> None:
    """Replace the text between ``<!-- marker -->`` and ``<!-- end of marker -->`` in a page."""
    block = re.compile(f"(?<=<!-- {marker} -->\n).*(?=<!-- end of {marker} -->)", re.DOTALL)
    text = "".join(f"{line}\n" for line in lines)
    updated, found = block.subn(lambda _: text, page.read_text(encoding="utf-8"))
    if not found:
        raise SystemExit(f"{page} needs the lines <!-- {marker} --> and <!-- end of {marker} -->.")
    page.write_text(updated, encoding="utf-8")


def publish(root: Path, blocks: dict[str, list[str]]) -> None:
    """Replace each block on the page that shows it."""
    for marker, lines in blocks.items():
        write(root / PAGES[marker], marker, lines)
