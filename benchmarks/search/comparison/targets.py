"""Compare the measurements of the Python models with the speed targets."""

from collections.abc import Iterator, Sequence
from statistics import geometric_mean, median

from attrs import frozen

from comparison.spaces import Model
from comparison.tools import START_UP, Run, Runs

MIN_TLC_SECONDS = 3
"""A search that takes TLC no more CPU time than this mostly measures start-up."""


@frozen
class Target:
    """The figure that a ratio must reach, and optionally a more ambitious one."""

    required: float
    goal: float | None = None

    def row(self, title: str, ratio: float | None) -> str:
        """Return the table row that judges a ratio, which is None if it is too small to measure."""
        goal = "" if self.goal is None else f"{self.goal:g}"
        measured, verdict = (
            ("", "too small to measure") if ratio is None else (f"{ratio:.2f}", self.judge(ratio))
        )
        return f"| {title} | {measured} | at most {self.required:g} | {goal} | {verdict} |"

    def judge(self, ratio: float) -> str:
        """Say which of the two figures a ratio reaches."""
        for figure, verdict in (self.goal, "goal met"), (self.required, "requirement met"):
            if figure is not None and ratio <= figure:
                return verdict
        return "**missed**"


MEAN = Target(0.4, 0.25)
WORST = Target(1)
"""It does not apply to `life`, whose one step reads the whole state."""
OPERATOR = Target(0.8)
SCALING = Target(1.2)


def cpu_seconds(samples: list[Run]) -> float:
    """Return the median CPU time."""
    return median(run.cpu_seconds for run in samples)


def seconds(samples: list[Run]) -> float:
    """Return the median wall-clock time."""
    return median(run.seconds for run in samples)


def memory(samples: list[Run]) -> float:
    """Return the median peak memory, in MiB."""
    return median(run.memory for run in samples)


def ratio_to_tlc(runs: Runs, model: Model) -> float:
    """Return seatrial's CPU time divided by TLC's."""
    tools = runs[str(model.space)]
    return cpu_seconds(tools["seatrial"]) / cpu_seconds(tools["TLC"])


def is_counted(runs: Runs, model: Model) -> bool:
    """Return whether the targets relative to TLC cover a model."""
    tlc = runs[str(model.space)].get("TLC")
    is_required = model.kind == "port" or model.is_always_counted
    return tlc is not None and (is_required or cpu_seconds(tlc) > MIN_TLC_SECONDS)


@frozen
class Growth:
    """A cost per transition, above start-up, in the small search and in the full one."""

    small: float
    full: float

    @property
    def ratio(self) -> float | None:
        """None if start-up hides the cost."""
        return self.full / self.small if min(self.small, self.full) > 0 else None


def growth(runs: Runs, model: Model) -> tuple[Growth, Growth]:
    """Return how the CPU microseconds and the bytes of memory per transition grow."""
    start_up = runs[str(model.small)][START_UP]
    sizes = [runs[str(space)]["seatrial"] for space in (model.small, model.space)]
    time, space = (
        Growth(*((cost(size) - cost(start_up)) * unit / size[0].transitions for size in sizes))
        for cost, unit in ((cpu_seconds, 1e6), (memory, 2**20))
    )
    return time, space


def table(runs: Runs, models: Sequence[Model]) -> Iterator[str]:
    """Yield the lines of the table of targets, as far as the measured models bear on them."""
    yield "| Target | measured | required | goal | result |"
    yield "|---|--:|--:|--:|---|"
    counted = [model for model in models if is_counted(runs, model)]
    without_shapes = [model for model in counted if model.kind != "shape"]
    for title, group in ("models", counted), ("ports and classics among them", without_shapes):
        if group:
            mean = geometric_mean(ratio_to_tlc(runs, model) for model in group)
            yield MEAN.row(f"CPU time relative to TLC, geometric mean of {len(group)} {title}", mean)
    to_tlc = {model.space.name: ratio_to_tlc(runs, model) for model in counted if model.space.name != "life"}
    if to_tlc:
        slowest = max(to_tlc, key=to_tlc.__getitem__)
        yield WORST.row(f"CPU time relative to TLC, worst (`{slowest}`)", to_tlc[slowest])
    if "operator_model" in to_tlc:
        yield OPERATOR.row("CPU time relative to TLC, `operator_model`", to_tlc["operator_model"])
    if growths := {model.space.name: growth(runs, model) for model in models if model.scales}:
        for index, cost in enumerate(("CPU time", "memory")):
            ratios = {name: pair[index].ratio for name, pair in growths.items()}
            worst = max(ratios, key=lambda name: ratios[name] or 0)
            yield SCALING.row(f"Growth of {cost} per transition, worst (`{worst}`)", ratios[worst])
