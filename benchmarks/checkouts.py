"""Compare the speed of this checkout with that of another on the Python models of `peers.py`.

    python benchmarks/checkouts.py OTHER_CHECKOUT [--turns N] [--only NAME...]

Both search the model files of this checkout, in turns. Each figure is the median CPU time of a whole process.
The benchmark fails if they disagree on the number of states or transitions.
"""

from argparse import ArgumentParser
from pathlib import Path

from attrs import evolve
from comparison import tools
from comparison.spaces import PYTHON_MODELS, Model, Space
from comparison.targets import cpu_seconds
from comparison.tools import ROOT, Run


def search(space: Space, checkout: Path) -> Run:
    """Search a space with the package in a checkout, which ``python -m`` prefers to an installed one."""
    return tools.run(tools.seatrial(evolve(space, scenario=str(ROOT / space.scenario))), checkout)


def compare(model: Model, other: Path, turns: int) -> str:
    """Measure a model, and return its row of the table."""
    theirs: list[Run] = []
    ours: list[Run] = []
    for checkout in (other, ROOT):
        search(model.small, checkout)  # warms the kernel cache
    for _ in range(turns):
        theirs.append(search(model.space, other))
        ours.append(search(model.space, ROOT))
    counts = {(run.states, run.transitions) for run in theirs + ours}
    if len(counts) > 1:
        raise SystemExit(f"{model.space}: the checkouts disagree on the states and transitions: {counts}")
    before = cpu_seconds(theirs)
    after = cpu_seconds(ours)
    return (
        f"| `{model.space.name}` | {ours[0].states:,} | {before:.2f} | {after:.2f} | {before / after:.2f} |"
    )


def main() -> None:
    """Print the table."""
    models = {model.space.name: model for model in PYTHON_MODELS}
    parser = ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("other", type=Path, help="the root of the other checkout")
    parser.add_argument("--turns", type=int, default=3, help="number of runs per checkout")
    parser.add_argument("--only", nargs="+", choices=models, default=models, help="models to measure")
    args = parser.parse_args()
    if args.turns < 1:
        parser.error("--turns must be at least 1")
    if not (args.other / "seatrial" / "__main__.py").is_file():
        parser.error(f"{args.other} is not a checkout of seatrial")
    print("| Model | States | Other, CPU s | This, CPU s | Speed-up |\n|---|--:|--:|--:|--:|")
    for name in args.only:
        print(compare(models[name], args.other, args.turns), flush=True)


if __name__ == "__main__":
    main()
