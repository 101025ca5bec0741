"""Compare the speed of seatrial, TLC and Stateright on identical state spaces.

    python benchmarks/search/peers.py [--turns N] [--only NAME...] [--write]

There are two groups, each with its own tables: the `built-in` scenarios, and the `python-models` of `ports/`,
`shapes/` and examples/classics. ``--only`` takes groups or single models. ``--write`` updates the tables of
the measured groups, in docs/benchmarks.md and in the README.md beside this script. The comparison with the
speed targets is only printed.

The tools take turns, and each time covers a whole process. An interrupted benchmark resumes where it stopped.

The TLA+ and Rust models are in `peers/`. The benchmark fails if the tools disagree on the number of states,
or of transitions where they define them alike. A missing tool is skipped, with installation instructions.
"""

import json
import os
import subprocess
import sys
import tomllib
from argparse import ArgumentParser
from collections.abc import Iterator
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path

from attrs import evolve
from cattrs import structure, unstructure
from comparison import tables, targets, tools
from comparison.spaces import BUILT_IN, BY_HAND, PYTHON_MODELS, Model, Space
from comparison.tools import BUILD, ROOT, START_UP, TWO_SEARCHES, TWO_WORKERS, Run, Runs

GROUPS = {
    "built-in": {space.name for space in BUILT_IN},
    "python-models": {model.space.name for model in PYTHON_MODELS},
    "shapes": {model.space.name for model in PYTHON_MODELS if model.kind == "shape"},
}

Job = tuple[Space, str, list[str]]
"""A state space, the name of a tool, and the command that searches the space with it."""


def parallel_jobs(space: Space) -> Iterator[Job]:
    """Yield the measurements that use a second CPU."""
    yield space, TWO_WORKERS, tools.seatrial(space, 2)
    yield space, TWO_SEARCHES, tools.twice(tools.seatrial(space))


def built_in_jobs(space: Space, jar: Path | None, *, has_stateright: bool) -> Iterator[Job]:
    """Yield the measurements of a built-in scenario."""
    if space.module and jar:
        yield space, "TLC", tools.tlc(space, jar)
    if space.module and has_stateright:
        yield space, "Stateright", tools.stateright(space)
        if space == BY_HAND:
            yield space, "Specialized", tools.specialized()
    yield space, "seatrial", tools.seatrial(space)
    if not space.module:
        yield from parallel_jobs(space)


def model_jobs(model: Model, jar: Path | None) -> Iterator[Job]:
    """Yield the measurements of a Python model: the comparison with TLC, then scaling."""
    if jar and model.space.module:
        yield model.space, "TLC", tools.tlc(model.space, jar)
    yield model.space, "seatrial", tools.seatrial(model.space)
    if model.scales:
        yield model.small, "seatrial", tools.seatrial(model.small)
        yield model.small, START_UP, tools.start_up(model.small)


def prepare(spaces: list[Space], models: list[Model], *, needs_all: bool) -> list[Job]:
    """Find and build the tools, warm the kernel cache, and return the measurements of one turn."""
    BUILD.mkdir(parents=True, exist_ok=True)
    jar, needs_stateright = tools.find_tlc(), any(space.module for space in spaces)
    if jar is None:
        print(f"Skipping TLC. It needs Java, and `mvn dependency:get -Dartifact={tools.TLC_IN_MAVEN}`,")
        print("or TLA_TOOLS set to the path of tla2tools.jar.")
    if needs_stateright:
        print("Building the Rust programs. The first build takes a minute.", file=sys.stderr)
    lacks_stateright = needs_stateright and not tools.build_stateright()
    if lacks_stateright:
        print("Skipping Stateright. It needs Rust 1.82 or newer.")
    if needs_all and (jar is None or lacks_stateright):
        raise SystemExit("--write needs all tools. Install them, or remove --write to measure the others.")

    print("Warming the kernel cache.", file=sys.stderr)
    if spaces:
        for workers in (1, 2):
            tools.run(tools.seatrial(BUILT_IN[0], workers))
    for model in models:
        tools.run(tools.seatrial(model.small))
    return [
        *(job for space in spaces for job in built_in_jobs(space, jar, has_stateright=not lacks_stateright)),
        *(job for model in models for job in model_jobs(model, jar)),
    ]


def require_equal_counts(space: Space, by_tool: dict[str, list[Run]]) -> None:
    """Raise SystemExit if the tools did not search the same space."""
    searches = {tool: samples for tool, samples in by_tool.items() if tool != START_UP}
    states = {tool: {sample.states for sample in samples} for tool, samples in searches.items()}
    transitions = {
        tool: {sample.transitions for sample in samples}
        for tool, samples in searches.items()
        if tool != "TLC" or space.has_equal_transitions
    }
    for name, counts in ("states", states), ("transitions", transitions):
        if len(set().union(*counts.values())) > 1:
            raise SystemExit(f"{space}: the tools disagree on the number of {name}: {counts}")


def repeat_seconds(space: Space) -> float:
    """Return how long to repeat a short search in one turn. The Python models are many, so they get less."""
    return 10 if space in BUILT_IN else 2


def measure(jobs: list[Job], turns: int, selection: str) -> Runs:
    """Run the jobs in turn, with a checkpoint for this commit and selection until all are done.

    Models with the same specification share one measurement of TLC per turn.
    """
    rev_parse = ["git", "rev-parse", "HEAD"]
    commit = subprocess.run(rev_parse, cwd=ROOT, capture_output=True, text=True, check=False)
    checkpoint = BUILD / f"runs-{commit.stdout.strip()}-{sha256(selection.encode()).hexdigest()[:8]}.json"
    runs: Runs = structure(json.loads(checkpoint.read_text()), Runs) if checkpoint.exists() else {}
    for turn in range(turns):
        by_command: dict[tuple[str, ...], list[Run]] = {}
        for space, tool, command in jobs:
            done = runs.setdefault(str(space), {}).setdefault(tool, [])
            if all(sample.turn < turn for sample in done):
                samples = by_command.get(tuple(command)) or tools.repeated(command, repeat_seconds(space))
                new = [evolve(sample, turn=turn) for sample in samples]
                done += new
                print(f"{space}, {tool}:", *(f"{sample.seconds:.2f}" for sample in new), "s", file=sys.stderr)
                checkpoint.unlink(missing_ok=True)  # runs that disagree must not be resumed
                require_equal_counts(space, runs[str(space)])
                checkpoint.write_text(json.dumps(unstructure(runs)))
            by_command[tuple(command)] = [sample for sample in done if sample.turn == turn]
    checkpoint.unlink(missing_ok=True)
    return runs


def report(runs: Runs, spaces: list[Space], models: list[Model], turns: int) -> dict[str, list[str]]:
    """Return the lines of each measured group, by its marker in `tables.PAGES`."""
    today = f"{datetime.now(UTC):%d %B %Y}"
    # The searches import this checkout, whose version may differ from the installed metadata.
    version = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["version"]
    heading = f"Measured with seatrial {version} on {today}, {os.cpu_count()} processors, `--turns {turns}`:"
    blocks = {}
    if compared := [space for space in spaces if space.module]:
        blocks["peers"] = [heading, "", *tables.table(runs, compared)]
    if parallel := [space for space in spaces if not space.module]:
        blocks["workers"] = [heading, "", *tables.table(runs, parallel)]
    if models:
        blocks["python-models"] = [heading, "", *tables.python_report(runs, models)]
        blocks["python-mean"] = list(tables.python_mean(runs, models))
    return blocks


def main() -> None:
    """Run the benchmark, print the tables and optionally update the documentation."""
    choices = [*GROUPS, *sorted(set().union(*GROUPS.values()))]
    parser = ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--turns", type=int, default=5, help="number of rounds per tool")
    parser.add_argument(
        "--only",
        nargs="+",
        choices=choices,
        default=list(GROUPS),
        metavar="NAME",
        help=f"groups or models to measure: {', '.join(choices)}",
    )
    parser.add_argument("--write", action="store_true", help="update the tables in the docs")
    args = parser.parse_args()
    if args.turns < 1:
        parser.error("--turns must be at least 1")
    names = {name for choice in args.only for name in GROUPS.get(choice, {choice})}
    for group, members in GROUPS.items():
        if args.write and names & members and not names >= members:
            parser.error(f"--write replaces the tables of a whole group. Use --only {group}.")

    spaces = [space for space in BUILT_IN if space.name in names]
    models = [model for model in PYTHON_MODELS if model.space.name in names]
    try:
        runs = measure(prepare(spaces, models, needs_all=args.write), args.turns, "+".join(sorted(names)))
    except KeyboardInterrupt:
        parser.exit(130, "Interrupted. Run the same command to resume.")
    blocks = report(runs, spaces, models, args.turns)
    print(*("\n".join(lines) for lines in blocks.values()), sep="\n\n")
    if models:
        print("", *targets.table(runs, models), sep="\n")
    if args.write:
        tables.publish(ROOT, blocks)


if __name__ == "__main__":
    main()
