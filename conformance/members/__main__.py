"""The command that records sequences of membership changes on etcd, and compares the models with them."""

from functools import partial
from pathlib import Path

import click

from conformance.__main__ import BUILD, parse_seeds
from conformance.members.recorder import DEFAULT_SEQUENCES, record_sequence
from conformance.members.recording import Sequence, load
from conformance.members.replay import SCENARIOS, disagreement
from conformance.programs import SetupError, find_etcd
from conformance.runner import Experiment, Status, run_all


@click.command()
@click.option("--seeds", type=parse_seeds, metavar="7,20-29", help="Run these sequences only.")
@click.option("--compare-only", is_flag=True, help="Compare recorded sequences; needs no etcd.")
@click.option(
    "--output",
    type=click.Path(file_okay=False, path_type=Path),
    default=BUILD / "conformance",
    help="Directory of the recordings.  [default: build/conformance]",
)
@click.option("--jobs", type=click.IntRange(1), default=8, show_default=True, help="Clusters at once.")
def main(*, seeds: list[int] | None, compare_only: bool, output: Path, jobs: int) -> None:
    """Compare seatrial's changes of members with those of real etcd.

    Exits with 1 if they disagree, and with 2 if a run could not be completed.
    """
    if compare_only:
        seeds = seeds or list(load(output))
    else:
        seeds = seeds or list(DEFAULT_SEQUENCES)
        programs = find_etcd(BUILD / "kubernetes")
        experiments: dict[str, Experiment] = {
            f"sequence {seed}": partial(record_sequence, programs, seed, output) for seed in seeds
        }
        statuses = run_all(experiments, jobs, stagger=1)
        if spoiled := [name for name, status in statuses.items() if status is Status.SPOILED]:
            raise SetupError(f"Every attempt was spoiled: {', '.join(spoiled)}. Try fewer --jobs.")
    sequences = load(output)
    if not seeds or not sequences.keys() >= set(seeds):
        raise SetupError(f"{output} lacks recordings. Run without --compare-only first.")
    agreements = [_compare([sequences[seed] for seed in seeds], scenario) for scenario in SCENARIOS]
    if not all(agreements):
        raise click.ClickException("etcd disagrees with seatrial.")


def _compare(sequences: list[Sequence], scenario: str) -> bool:
    """Print every disagreement and a summary, and return whether there was none."""
    agreed = 0
    for sequence in sequences:
        if difference := disagreement(sequence, scenario):
            click.echo(f"sequence {sequence.seed} DISAGREES with {scenario} in {difference}")
        else:
            agreed += 1
    versions = ", ".join(sorted({sequence.version for sequence in sequences}))
    click.echo(f"{scenario}: {agreed} of {len(sequences)} sequences agree with etcd {versions}")
    return agreed == len(sequences)


if __name__ == "__main__":
    main()
