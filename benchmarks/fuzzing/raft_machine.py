"""Count the mutants of ``raft`` that tests/scripting/test_tuned_raft_machine.py finds.

    python benchmarks/fuzzing/raft_machine.py [--seeds N] [--examples N]

The output is a Markdown table. Failures are not shrunk.
"""

import runpy
from argparse import ArgumentParser
from pathlib import Path
from time import process_time

from hypothesis import Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from seatrial import CheckFailed, Cluster
from seatrial.registry.catalogue import find_scenario

SOURCE = Path(__file__).parents[2] / "tests" / "scripting" / "test_tuned_raft_machine.py"
MODULE = runpy.run_path(str(SOURCE))
MACHINE = MODULE["RaftMachine"]


def fails(mutant: str | None, number: int, examples: int) -> bool:
    """Return whether the machine finds a violation with one seed."""
    start = Cluster("raft", mutant=mutant, servers=3, **MODULE["BOUNDS"])
    mutated = type(MACHINE.__name__, (MACHINE,), {"start": start})
    options = settings(
        MACHINE.TestCase.settings, max_examples=examples, phases=[Phase.generate], report_multiple_bugs=False
    )
    try:
        run_state_machine_as_test(seed(number)(mutated), settings=options)  # type: ignore[no-untyped-call]
    except (CheckFailed, AssertionError):
        return True
    return False


def main() -> None:
    """Print a row for the correct protocol and for each mutant."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=int, default=3)
    parser.add_argument("--examples", type=int, default=MACHINE.TestCase.settings.max_examples)
    arguments = parser.parse_args()
    mutants = [test.mutant.name for test in find_scenario("raft").mutation_tests]
    totals = [0] * arguments.seeds
    print("| mutant | seeds that fail | mean CPU seconds |\n|---|---|---|")
    for mutant in (None, *mutants):
        start = process_time()
        failing = [n for n in range(arguments.seeds) if fails(mutant, n, arguments.examples)]
        seconds = (process_time() - start) / arguments.seeds
        print(f"| {mutant or 'none'} | {len(failing)} | {seconds:.1f} |", flush=True)
        if mutant is not None:
            for number in failing:
                totals[number] += 1
    print(f"\nFound with each seed, of {len(mutants)}: {', '.join(map(str, totals))}")


if __name__ == "__main__":
    main()
