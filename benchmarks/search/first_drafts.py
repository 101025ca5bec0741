"""Compare the first drafts in `drafts/` with their plain searches, and with TLC.

    python benchmarks/search/first_drafts.py [--examples DIRECTORY] [--only NAME...]

A draft may take at most twice the CPU time of TLC or, if TLC has no specification to run, 25 times that of
its plain search plus two seconds. Three drafts spend most of their time on other orders of sets. They may
instead take 0.3 of their time in release 0.9, which is extracted from the history. Each time covers a whole
process. The memory beyond that of a small search should be at most four times that of the plain search. The
benchmark fails if two counts of states differ, and exits with code 1 if a target for time is missed.

TLC runs the published specifications, and checks the same invariants as the drafts. ``--examples`` is a clone
of https://github.com/tlaplus/Examples. Set TLA_TOOLS or run ``make peers`` to provide TLC.
"""

import shutil
import sys
from argparse import ArgumentParser
from collections.abc import Mapping
from pathlib import Path
from statistics import geometric_mean
from tempfile import TemporaryDirectory

from attrs import field, frozen
from comparison import tools
from comparison.spaces import Space

FOLDER = Path(__file__).resolve().parent / "drafts"

WARM_UP = Space(str(FOLDER / "atomic_commit.py"), {"n": 2})
"""A small search that fills the caches of kernels and bytecode."""

TIMES_TLC = 2
TIMES_PLAIN = 25
START_UP_SECONDS = 2

RELEASE = "d06080f4"
TIMES_RELEASE = 0.3


@frozen
class Draft:
    """A draft with its parameters, and the path and configuration of its specification, if it has one."""

    name: str
    parameters: Mapping[str, int] = field(factory=dict)
    specification: str = ""
    configuration: str = ""
    is_compared_with_release: bool = False


QUORUMS = "{{r1, r2, r3}, {r1, r2, r4}, {r1, r3, r4}, {r2, r3, r4}}"

DRAFTS = (
    Draft("rollout", is_compared_with_release=True),
    Draft("stale_cache", {"rescales": 0}),
    Draft("yoyo"),  # its specification needs a newer TLC than Maven has, and the community's modules
    Draft("sailfish", {"rounds": 4}, is_compared_with_release=True),
    Draft(
        "disruptor",
        {},
        "Disruptor/MCDisruptor_MPMC.tla",
        """INIT Init NEXT Next INVARIANT NoDataRaces CONSTRAINT StateConstraint
        CONSTANTS MaxPublished = 10 Writers = {w1, w2} Readers = {r1, r2, r3} Size = 4 NULL = NULL""",
    ),
    Draft(
        "atomic_commit",
        {},
        "nbacg_guer01/nbacg_guer01.tla",
        "INIT Init NEXT Next PROPERTY AgrrLtl CONSTANT N = 3",
    ),
    Draft(
        "elevators",
        {"floors": 3},
        "MultiCarElevator/Elevator.tla",
        """INIT Init NEXT Next INVARIANT SafetyInvariant
        CONSTANTS Person = {p1, p2} Elevator = {e1, e2} FloorCount = 3""",
    ),
    Draft(
        "fast_paxos",
        {},
        "SimplifiedFastPaxos/FastPaxos.tla",
        f"""INIT FastInit NEXT FastNext INVARIANT FastNontriviality
        CONSTANTS any = any none = none Replicas = {{r1, r2, r3, r4}} Values = {{v1, v2, v3, v4}}
        Ballots = {{0, 1, 2}} FastBallots = {{1}} Quorums = {QUORUMS} FastQuorums = {QUORUMS}""",
        is_compared_with_release=True,
    ),
    Draft(
        "remote_allocator",
        {},
        "allocator/AllocatorImplementation.tla",
        "INIT Init NEXT Next INVARIANT ResourceMutex CONSTANTS Clients = {c1, c2, c3} Resources = {r1, r2}",
    ),
    Draft("percolator"),
    Draft("chord"),
    Draft("bracha"),
    Draft("chain"),
)


def run_plain(draft: Draft) -> tools.Run:
    """Run a draft's plain search, which does not count its transitions."""
    report = f"json.dumps(dict(states=search(**{draft.parameters!r}), transitions=0))"
    code = f"import json; from {draft.name}_plain import search; print({report})"
    return tools.run([sys.executable, "-c", code], FOLDER)


def run_tlc(draft: Draft, examples: Path, jar: Path) -> tools.Run:
    """Run TLC in a copy of the specification's directory, since it writes files there."""
    specification = examples / "specifications" / draft.specification
    with TemporaryDirectory() as directory:
        shutil.copytree(specification.parent, directory, dirs_exist_ok=True)
        Path(directory, "Draft.cfg").write_text(draft.configuration)
        java = ["java", "-XX:+UseParallelGC", f"-Djava.io.tmpdir={directory}", "-cp", str(jar), "tlc2.TLC"]
        options = ["-workers", "1", "-deadlock", "-config", "Draft.cfg"]
        return tools.run([*java, *options, specification.name], Path(directory))


def run_release(command: list[str]) -> tools.Run:
    """Run a search with the package of `RELEASE`, which ``python -m`` prefers to an installed one."""
    with TemporaryDirectory() as directory:
        tools.extract(RELEASE, directory)
        tools.run(tools.seatrial(WARM_UP), Path(directory))
        return tools.run(command, Path(directory))


def measure(draft: Draft, examples: Path | None, jar: Path | None, idle: tools.Run) -> float:
    """Print the row of a draft, and return its CPU time divided by the time that it may take.

    `idle` is a search that is too small to need memory of its own.
    """
    space = Space(str(FOLDER / f"{draft.name}.py"), draft.parameters)
    command = tools.seatrial(space)
    if draft.parameters.get("rescales") == 0:
        command += ["--never", "rescale"]
    oracle = run_plain(draft)
    states, plain = oracle.states, oracle.cpu_seconds
    ours = tools.run(command)
    counts = {states, ours.states}
    allowed = TIMES_PLAIN * plain + START_UP_SECONDS
    tlc_cells = " | "
    if examples and jar and draft.specification:
        tlc = run_tlc(draft, examples, jar)
        counts.add(tlc.states)
        allowed = TIMES_TLC * tlc.cpu_seconds
        tlc_cells = f"{tlc.cpu_seconds:.1f} | {ours.cpu_seconds / tlc.cpu_seconds:.2f}"
    release_cells = " | "
    if draft.is_compared_with_release:
        release = run_release(command)
        counts.add(release.states)
        allowed = TIMES_RELEASE * release.cpu_seconds
        release_cells = f"{release.cpu_seconds:.1f} | {ours.cpu_seconds / release.cpu_seconds:.2f}"
    if len(counts) > 1:
        raise SystemExit(f"{space}: the searches disagree on the number of states: {sorted(counts)}")
    share = ours.cpu_seconds / allowed
    print(
        f"| `{space}` | {states:,} | {ours.cpu_seconds:.1f} | {plain:.2f} | {ours.cpu_seconds / plain:.0f} "
        f"| {(ours.memory - idle.memory) / oracle.memory:.1f} "
        f"| {tlc_cells} | {release_cells} | {share:.2f} | {'met' if share <= 1 else '**missed**'} |",
        flush=True,
    )
    return share


def main() -> None:
    """Run the benchmark, and print a table."""
    names = [draft.name for draft in DRAFTS]
    parser = ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--examples", type=Path, help="a clone of tlaplus/Examples")
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="NAME")
    args = parser.parse_args()
    jar = tools.find_tlc()
    if args.examples and jar is None:
        parser.error("--examples needs Java and TLC; run `make peers`, or set TLA_TOOLS")
    tools.run(tools.seatrial(WARM_UP))
    idle = tools.run(tools.seatrial(WARM_UP))
    print(
        "| Draft | states | seatrial (s) | plain (s) | ratio | memory ratio | TLC (s) | ratio "
        "| 0.9 (s) | ratio | share of target | target |"
    )
    print("|---|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|---|")
    shares = {
        draft.name: measure(draft, args.examples, jar, idle) for draft in DRAFTS if draft.name in args.only
    }
    worst = max(shares, key=shares.__getitem__)
    print(f"\nShare of the target: geometric mean {geometric_mean(shares.values()):.2f}, ", end="")
    print(f"worst {shares[worst]:.2f} (`{worst}`)")
    sys.exit(shares[worst] > 1)


if __name__ == "__main__":
    main()
