"""The command behind `make conformance`."""

import re
from functools import partial
from pathlib import Path

import click

from conformance import pair_recording
from conformance.behaviours import BEHAVIOURS, Behaviour
from conformance.comparison import compare, summarize
from conformance.experiment import record
from conformance.generator import DEFAULT_SEEDS, generate
from conformance.ha import ranges, replay
from conformance.ha.durations import LOSSES, Measurement, measured_losses, measurement_path
from conformance.ha.network import require_isolation
from conformance.ha.recorder import record_loss, record_story
from conformance.ha.recording import Recording, recorded_stories, story_path
from conformance.ha.stories import DEFAULT_STORIES
from conformance.pairs import pair_experiments
from conformance.programs import SetupError, find_programs
from conformance.recording import case_directory, recorded_seeds
from conformance.runner import Experiment, Status, run_all

BUILD = Path(__file__).resolve().parents[1] / "build"


def parse_seeds(text: str) -> list[int]:
    """Parse a list such as `7,20-29`."""
    seeds: set[int] = set()
    for part in text.split(","):
        match = re.fullmatch(r"(\d+)(?:-(\d+))?", part.strip())
        span = range(int(match[1]), int(match[2] or match[1]) + 1) if match else None
        if not span:
            raise click.BadParameter(f"{part!r} is neither a seed nor a range such as 20-29.")
        seeds.update(span)
    return sorted(seeds)


@click.command()
@click.option("--seeds", type=parse_seeds, metavar="7,20-29", help="Run these cases only.")
@click.option("--stories", type=parse_seeds, metavar="7,20-29", help="Run these stories only.")
@click.option("--durations", is_flag=True, help="Only time three recoveries, with default timers.")
@click.option("--pairs", is_flag=True, help="Only try each verb of an operator under each condition.")
@click.option("--no-stories", is_flag=True, help="Leave out the stories, which need root.")
@click.option("--behaviours-only", is_flag=True, help="Check the behaviours, and nothing else.")
@click.option("--record-only", is_flag=True, help="Record the outcomes without comparing them.")
@click.option("--compare-only", is_flag=True, help="Compare recorded outcomes; needs no Kubernetes.")
@click.option(
    "--output",
    type=click.Path(file_okay=False, path_type=Path),
    default=BUILD / "conformance",
    help="Directory of the recordings.  [default: build/conformance]",
)
@click.option("--jobs", type=click.IntRange(1), default=4, show_default=True, help="Control planes at once.")
def main(
    *,
    seeds: list[int] | None,
    stories: list[int] | None,
    durations: bool,
    pairs: bool,
    no_stories: bool,
    behaviours_only: bool,
    record_only: bool,
    compare_only: bool,
    output: Path,
    jobs: int,
) -> None:
    """Compare seatrial with a real Kubernetes control plane.

    Exits with 1 if they disagree, and with 2 if a run could not be completed.
    """
    selected = bool(seeds or stories or durations or pairs)
    if behaviours_only + record_only + compare_only > 1 or (behaviours_only and selected):
        raise click.UsageError(
            "Give at most one of the --*-only options, and select nothing else with --behaviours-only."
        )
    if (stories or durations) and no_stories:
        raise click.UsageError(f"Give either --{'stories' if stories else 'durations'} or --no-stories.")
    losses = list(LOSSES) if durations else []
    if selected or behaviours_only:
        seeds = seeds or []
        stories = stories or []
    else:
        seeds = recorded_seeds(output) if compare_only else list(DEFAULT_SEEDS)
        available = recorded_stories(output) if compare_only else list(DEFAULT_STORIES)
        stories = [] if no_stories else available
        losses = measured_losses(output) if compare_only and not no_stories else []
        pairs = bool(pair_recording.load(output)) or not compare_only
    statuses: dict[str, Status] = {}
    if compare_only:
        _require_recorded(output, seeds, stories, losses, pairs=pairs)
    else:
        if stories or losses:
            require_isolation()
        behaviours = () if selected else BEHAVIOURS
        programs = find_programs(BUILD / "kubernetes")
        experiments: dict[str, Experiment] = {
            **{behaviour.__name__: partial(_check, programs, behaviour) for behaviour in behaviours},
            **{f"seed {seed}": partial(_record, programs, seed, output) for seed in seeds},
            **{f"lost {loss}": partial(record_loss, programs, loss, output) for loss in losses},
            **{f"story {seed}": partial(record_story, programs, seed, output) for seed in stories},
            **(pair_experiments(programs, output) if pairs else {}),
        }
        statuses = run_all(experiments, jobs)
        seeds = [seed for seed in seeds if statuses[f"seed {seed}"] is Status.DONE]
        stories = [seed for seed in stories if statuses[f"story {seed}"] is Status.DONE]
        losses = [loss for loss in losses if statuses[f"lost {loss}"] is Status.DONE]

    failures = [name for name, status in statuses.items() if status is Status.REFUTED]
    if not record_only:
        failures += (
            _compare(output, seeds) + _compare_stories(output, stories) + _compare_losses(output, losses)
        )
        failures += _compare_pairs(output) if pairs else []
    if failures:
        raise click.ClickException(f"Kubernetes disagrees with seatrial: {', '.join(failures)}.")
    if spoiled := [name for name, status in statuses.items() if status is Status.SPOILED]:
        raise SetupError(f"Every attempt was spoiled: {', '.join(spoiled)}. Try fewer --jobs.")


def _require_recorded(
    output: Path, seeds: list[int], stories: list[int], losses: list[str], *, pairs: bool
) -> None:
    if unmeasured := [loss for loss in losses if loss not in measured_losses(output)]:
        raise SetupError(f"{output} has no measurement of a lost {', '.join(unmeasured)}.")
    if pairs and not pair_recording.load(output):
        raise SetupError(f"{output} has no recording of the pairs.")
    if not seeds and not stories and not losses and not pairs:
        raise SetupError(f"{output} has no recordings. Run without --compare-only first.")
    for noun, wanted, recorded in (("seed", seeds, recorded_seeds), ("story", stories, recorded_stories)):
        if missing := sorted(set(wanted) - set(recorded(output))):
            raise SetupError(f"{output} has no recording of {noun} {', '.join(map(str, missing))}.")


def _check(programs: Path, behaviour: Behaviour) -> str:
    behaviour(programs)
    return f"confirmed. {behaviour.__doc__}"


def _record(programs: Path, seed: int, output: Path) -> str:
    outcome = record(programs, generate(seed), case_directory(output, seed))
    result = outcome.drain_result or ("writes continue" if outcome.writes else "writes stop")
    before, after = sum(outcome.ready_before.values()), sum(outcome.ready.values())
    return f"{outcome.failure}: {result}; ready pods {before} -> {after}"


def _compare(output: Path, seeds: list[int]) -> list[str]:
    """Print every disagreement and the summary, and return the cases that disagree."""
    comparisons = [compare(case_directory(output, seed)) for seed in seeds]
    failures = []
    for comparison in comparisons:
        outcome = comparison.outcome
        if disagreements := list(comparison.disagreements()):
            failures.append(f"seed {outcome.seed}")
            click.echo(
                f"seed {outcome.seed} DISAGREES ({outcome.failure}; {case_directory(output, outcome.seed)})"
            )
            for line in disagreements:
                click.echo(f"  {line}")
    for line in summarize(comparisons):
        click.echo(line)
    return failures


def _compare_stories(output: Path, seeds: list[int]) -> list[str]:
    """Print every disagreement and the summary, and return the stories that disagree."""
    checks = {seed: replay.replay(Recording.load(story_path(output, seed))) for seed in seeds}
    failures = []
    for seed in seeds:
        if disagreements := [check for check in checks[seed] if not check.agrees]:
            failures.append(f"story {seed}")
            click.echo(f"story {seed} DISAGREES ({story_path(output, seed)})")
            for check in disagreements:
                click.echo(f"  {check}")
    if seeds:
        click.echo(replay.summarize(list(checks.values())))
    return failures


def _compare_losses(output: Path, losses: list[str]) -> list[str]:
    """Print every duration with its range, and return the losses that disagree."""
    failures = []
    for loss in losses:
        path = measurement_path(output, loss)
        timings = ranges.compare(Measurement.load(path))
        agrees = all(timing.agrees for timing in timings)
        if not agrees:
            failures.append(f"lost {loss}")
        click.echo(f"lost {loss} {'agrees' if agrees else 'DISAGREES'} ({path})")
        for timing in timings:
            click.echo(f"  {timing}{'' if timing.agrees else ' (OUTSIDE)'}")
    return failures


def _compare_pairs(output: Path) -> list[str]:
    """Print every disagreement and the summary, and return the pairs that disagree."""
    observations = pair_recording.load(output)
    prepared = pair_recording.prepared_cluster()
    failures = []
    for observed in observations:
        predicted = pair_recording.predict(prepared, observed.condition, observed.verb)
        if predicted != observed:
            failures.append(f"{observed.condition}: {observed.verb}")
            click.echo(f"{failures[-1]} DISAGREES\n  real: {observed}\n  model: {predicted}")
    click.echo(f"{len(observations) - len(failures)} of {len(observations)} pairs agree")
    return failures


if __name__ == "__main__":
    main()
