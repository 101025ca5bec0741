"""Compare seatrial's CPU time for each run of a step that chooses among 100 options, and among 10,000.

    python benchmarks/search/choose_growth.py [--largest N] [--only PATTERN]

The time to build options afresh is subtracted. It is measured in a model that builds and discards them, so it
includes the guards that watch the model's code. Exits with 1 if a row costs more than `MAX_RATIO` times as
much with the larger number, beyond the `NOISE` of that subtraction. The rows marked "watched" have no target:
their options are objects outside the state that a step could modify, so all of them are compared with their
saved contents after each run.
"""

import re
import sys
import warnings
from argparse import ArgumentParser
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from itertools import product
from time import process_time
from typing import Any

from seatrial import Process, System, choose, initially, may, remote, require, scenario
from seatrial.checker.case import make_case
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine

SMALLEST = 100
MAX_RATIO = 2
NOISE = 0.25
"""The fraction by which the time to build the options may differ between two measurements."""

Options = Callable[[], Any]
Row = tuple[str, str, Callable[[int], Options]]


@dataclass(frozen=True)
class Ballot:
    """A record to choose."""

    term: int


KINDS: dict[str, Callable[[int], Any]] = {
    "range": range,
    "integers": lambda count: list(range(count)),
    "tuples": lambda count: list(enumerate(range(count))),
    "sets": lambda count: list(map(set, zip(range(count)))),
    "records": lambda count: list(map(Ballot, range(count))),
    "a set of tuples": lambda count: set(enumerate(range(count))),
}


def picker_class(place: str, options: Options) -> type[Process]:
    """Return a process that makes one choice, in the given kind of step."""

    class Picker(Process):
        value: Any = None

    class Initial(Picker):
        @initially
        def pick(self) -> None:
            self.value = choose(options())

    class Action(Picker):
        @may
        def pick(self) -> None:
            require(self.value is None)
            self.value = choose(options())

    class Handler(Picker):
        @initially
        def ask(self) -> None:
            remote(self).pick()

        def pick(self) -> None:
            self.value = choose(options())

    class Thread(Picker):
        @may
        def run(self) -> Iterator[None]:
            yield
            self.value = choose(options())

    return {"initially": Initial, "action": Action, "handler": Handler, "thread": Thread}[place]


def afresh(kind: str, count: int) -> Options:
    """Return a function that builds the options in each run."""
    build = KINDS[kind]
    return lambda: build(count)


def once(container: type, kind: str, count: int) -> Options:
    """Return a function that returns the same options in each run."""
    options = container(KINDS[kind](count))
    return lambda: options


def rows() -> Iterator[Row]:
    """Yield the description of the options, the kind of step, and a function from their number to them."""
    for kind in KINDS:
        yield f"{kind}, afresh", "action", partial(afresh, kind)
    for place in ("initially", "handler", "thread"):
        yield "integers, afresh", place, partial(afresh, "integers")
    for container, kind in ((tuple, "integers"), (tuple, "tuples"), (frozenset, "tuples")):
        yield f"{kind}, in a constant {container.__name__}", "action", partial(once, container, kind)
    for kind in ("integers", "sets", "records"):
        yield f"{kind}, in a constant list (watched)", "action", partial(once, list, kind)


def search_time(engine: str, place: str, options: Options, count: int) -> float:
    """Return the seconds that a whole search takes, including the runs that find the initial states."""
    picker = picker_class(place, options)
    model = scenario(lambda: System(picker=picker()))
    model.always(lambda picker: picker.value != "never")
    started = process_time()
    case = make_case(model, {})
    result = Engine(engine).search(case.system, case.checked)
    assert count <= result.states <= count + 2
    return process_time() - started


def time_per_run(engine: str, place: str, options_of: Callable[[int], Options], count: int) -> float:
    """Return the microseconds for each run. Starting a search is left out, as it would flatter the ratio."""
    fixed = min(search_time(engine, place, options_of(2), 2) for _ in range(3))
    options = options_of(count)
    total = min(search_time(engine, place, options, count) for _ in range(3 if count == SMALLEST else 1))
    return (total - fixed) / (count - 2) * 1e6


def building_time(engine: str, place: str, options: Options) -> float:
    """Return the microseconds by which building some options, without choosing among them, slows a run."""

    def discarding(count: int) -> Options:
        return lambda: (options(), range(count))[1]

    plain = time_per_run(engine, place, partial(afresh, "range"), SMALLEST)
    return time_per_run(engine, place, discarding, SMALLEST) - plain


def measure(engine: str, row: Row, count: int) -> tuple[float, float]:
    """Return the microseconds for each run: those of seatrial, and those that building the options takes."""
    name, place, options_of = row
    building = building_time(engine, place, options_of(count)) if "afresh" in name else 0
    return time_per_run(engine, place, options_of, count) - building, building


def main() -> int:
    """Run the benchmark, and print a table."""
    parser = ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--largest", type=int, default=10_000, help="the larger number of options")
    parser.add_argument("--only", default="", help="run only the rows that match this pattern")
    args = parser.parse_args()
    warnings.simplefilter("ignore")
    is_missed = False
    print(f"| Options | Step | Engine | µs of {SMALLEST} | µs of {args.largest:,} | Ratio | µs subtracted |")
    print("|---|---|---|--:|--:|--:|--:|")
    for row, engine in product(rows(), (COMPILED, REFERENCE)):
        name, place, _ = row
        label = f"| {name} | {place} | {engine} |"
        if re.search(args.only, label):
            small, _ = measure(engine, row, SMALLEST)
            large, building = measure(engine, row, args.largest)
            is_missed |= large - NOISE * building > MAX_RATIO * small and "watched" not in name
            print(
                f"{label} {small:,.0f} | {large:,.0f} | {large / small:.1f} | {building:,.0f} |", flush=True
            )
    return int(is_missed)


if __name__ == "__main__":
    sys.exit(main())
