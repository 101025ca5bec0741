"""Count the bugs of the whole cluster that `Fuzz` finds with its default number of runs.

    python benchmarks/default_fuzz_bugs.py

The harmful bugs of cluster_bugs.py get all faults, and those of cluster_pairs.py the default ones. A bug
counts if two of three seeds find it. Failures are not shrunk. The exit code is 1 if a target is missed.
"""

import sys
from collections.abc import Mapping
from multiprocessing import Pool
from unittest.mock import patch

import cluster_pairs
from cluster_bugs import BUGS
from cluster_harm import STORIES, harm
from cluster_recovery import ALL_FAULTS
from hypothesis import Verbosity, seed, settings

from seatrial import CheckFailed, Fuzz


def finds(topology: str, faults: Mapping[str, int], bug: type, number: int) -> bool:
    @seed(number)
    class Trial(Fuzz):
        scenario = topology
        parameters = faults
        mutant = bug
        settings = settings(database=None, verbosity=Verbosity.quiet, report_multiple_bugs=False)

    try:
        with patch("seatrial.testing.fuzz.explain"):
            Trial().test_keeps_its_properties()
    except CheckFailed as failure:
        return hasattr(failure, "violation") or hasattr(failure, "unmet")  # not merely vacuous
    return False


def two_of_three(name: str, topology: str, faults: Mapping[str, int], bug: type) -> bool:
    results = [finds(topology, faults, bug, number) for number in (0, 1)]
    if sum(results) == 1:
        results.append(finds(topology, faults, bug, 2))
    print(f"{name}: found with {sum(results)} of {len(results)} seeds", flush=True)
    return sum(results) == 2


def try_single(name: str) -> bool | None:
    story = harm(BUGS[name])
    return None if story is None else two_of_three(name, STORIES[story][0], ALL_FAULTS, BUGS[name])


def try_pair(bug: type) -> bool:
    return two_of_three(bug.__name__, "kubernetes-stacked", {}, bug)


def main() -> int:
    with Pool() as pool:
        pairs = pool.map(try_pair, cluster_pairs.STORIES, chunksize=1)
        singles = [found for found in pool.map(try_single, BUGS, chunksize=1) if found is not None]
    print(f"Found {sum(singles)} of {len(singles)} harmful bugs, and {sum(pairs)} of {len(pairs)} pairs.")
    return int(not all(singles) or pairs.count(False) > cluster_pairs.ALLOWED_MISSES)


if __name__ == "__main__":
    sys.exit(main())
