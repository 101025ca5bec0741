"""Time a verdict on three to five Raft servers: in TLC, in the ordinary search, and term by term.

    python benchmarks/raft/raft_sizes.py [CPU_SECONDS]

Each search is a process with one worker, and gets 300 CPU seconds by default. A tool that has run out of time
is not given a larger cluster or more elections. The output is a Markdown table. The three state spaces
differ, as README.md in this directory explains.
"""

import json
import sys
from collections.abc import Callable
from itertools import product
from pathlib import Path

from seatrial.checker.check import check
from seatrial.checker.plan.search_run import search_with
from seatrial.scenarios.raft.term_search.plan import CONTESTED

sys.path.append(str(Path(__file__).parents[1] / "search"))

from comparison import tools
from comparison.spaces import ONGARO, Space

DEFAULT_SECONDS = 300
BY_TERMS = "--by-terms"


def tlc(servers: int, elections: int) -> list[str]:
    jar = tools.find_tlc()
    if jar is None:
        raise SystemExit(f"TLC needs Java, and `mvn dependency:get -Dartifact={tools.TLC_IN_MAVEN}`")
    tools.BUILD.mkdir(parents=True, exist_ok=True)
    limits = {"servers": servers, "terms": elections + 1, "entries": 1, "in-flight": 1}  # terms start at 1
    return tools.tlc(Space("ongaro", limits, *ONGARO), jar)


def ordinary(servers: int, elections: int) -> list[str]:
    limits = {"servers": servers, "terms": elections, "requests": elections}
    never = ["--never", "leader-replaced", "--never", "entry-overwritten"]
    return [*tools.seatrial(Space("raft", limits)), "--no-deepen", "--symmetry", *never]


def by_terms(servers: int, elections: int) -> list[str]:
    """``seatrial check`` uses this search alone only from five servers on, so call it directly."""
    return [sys.executable, __file__, BY_TERMS, str(servers), str(elections)]


def search_by_terms(servers: int, elections: int) -> None:
    parameters = {"servers": servers, "terms": elections, "requests": elections, "in-flight": None}
    report = check(
        "raft", parameters, never=("leader-replaced", "entry-overwritten"), search=search_with(CONTESTED)
    )
    print(json.dumps(report.as_json()))
    sys.exit(report.exit_code)


TOOLS: dict[str, Callable[[int, int], list[str]]] = {
    "TLC": tlc,
    "Ordinary search": ordinary,
    "Term by term": by_terms,
}


def main(seconds: int) -> None:
    unfinished: list[tuple[str, int, int]] = []
    print(f"| Servers | Elections | {' | '.join(TOOLS)} |\n|--:|--:|{'---|' * len(TOOLS)}")
    for elections, servers in product((1, 2), (3, 4, 5)):
        cells = []
        for tool, command in TOOLS.items():
            if any(
                tool == name and size <= servers and count <= elections for name, size, count in unfinished
            ):
                cells.append("not run")
                continue
            try:
                run = tools.run(command(servers, elections), cpu_seconds=seconds)
            except tools.OutOfTimeError:
                unfinished.append((tool, servers, elections))
                cells.append(f"over {seconds} s")
            else:
                cells.append(f"{run.cpu_seconds:.1f} s, {run.states:,} states")
        print(f"| {servers} | {elections} | {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    match sys.argv[1:]:
        case [option, size, count] if option == BY_TERMS:
            search_by_terms(int(size), int(count))
        case [limit]:
            main(int(limit))
        case _:
            main(DEFAULT_SECONDS)
