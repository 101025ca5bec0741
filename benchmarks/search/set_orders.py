"""Measure how many order-dependent steps are refused after the budget for other orders has run out.

    python benchmarks/search/set_orders.py [--models N] [--seed N]

Each generated model runs one line over a set in every state, and its result depends on the order only in one
late state. The set has the usual size there, and the step changes the usual fields. Before that, the model
has had either one other set or many, so that the ties among the members are mostly no longer new.
Plain Python decides over all permutations whether a dependence is real. The benchmark fails if a missed one
has no caveat.
"""

import warnings
from argparse import ArgumentParser
from collections import Counter
from itertools import permutations, product
from random import Random

from seatrial import Process, System, WrongUsage, check, may, require, scenario
from seatrial.objects.runtime import budget

LAST = 100
FREE_RUNS = 100
ALLOWANCE = 20_000
"""The number of steps, and a budget that ends after at most half of them. The real one only ends later."""


def cheapest(pods):
    return min(pods, key=lambda pod: pod[1])[2]


def ranking(pods):
    return [pod[0] for pod in sorted(pods, key=lambda pod: pod[1])]


def first_match(pods):
    return next((pod[0] for pod in pods if pod[1] == 0), None)


def last_write(pods):
    nodes = {}
    for _, cpu, node in pods:
        nodes[cpu] = node
    return sorted(nodes.items())


def first_fit(pods):
    free = 2
    placed = set()
    for name, cpu, _ in pods:
        if cpu < 3 and cpu <= free:
            free -= cpu
            placed.add(name)
    return sorted(placed)


def quorum(pods):
    return len({pod[2] for pod in list(pods)[:2]})


def running_total(pods):
    total = 0
    for _, cpu, _ in pods:
        total = min(total + (cpu if cpu < 3 else 0) * (-1) ** cpu, 1)
    return total


STEPS = (cheapest, ranking, first_match, last_write, first_fit, quorum, running_total)


def depends_on_order(step, pods):
    return len({repr(step(order)) for order in permutations(pods)}) > 1


def random_pods(random, step, size, *, is_dependent):
    """Return a set for which a step depends on the order, or does not."""
    while True:
        nodes = random.choice(["x", "xy", "xyz"])
        costs = random.choice([3, 5, 20])
        pods = frozenset((f"p{i}", random.randrange(costs), random.choice(nodes)) for i in range(size))
        if depends_on_order(step, pods) == is_dependent:
            return pods


def model_of(step, usual, rare, when):
    class Planner(Process):
        pods = usual[0]
        clock = 0
        result = None

        @may
        def plan(self):
            require(self.clock < LAST)
            self.result = self.clock, step(self.pods)
            self.clock += 1
            self.pods = rare if self.clock == when else usual[self.clock % len(usual)]

    @scenario
    def planning():
        return System(planner=Planner())

    return planning


def is_refused(model):
    """Return whether a check refuses a model. Raises SystemExit if it passes without a caveat."""
    try:
        report = check(model)
    except WrongUsage as error:
        if "iteration order" not in str(error):
            raise
        return True
    if not report.result.sampled_orders:
        raise SystemExit("an order-dependent step has passed without a caveat")
    return False


def main():
    """Run the benchmark, and print a table."""
    parser = ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--models", type=int, default=10, help="the number of models for each step")
    parser.add_argument("--seed", type=int, default=0)
    args = parser.parse_args()
    warnings.simplefilter("ignore")
    budget.FREE_RUNS = FREE_RUNS
    budget.ALLOWANCE = budget.RESERVE = ALLOWANCE
    random = Random(args.seed)
    refused = Counter()
    print("| Step | refused after one set | after 60 sets | of |\n|---|--:|--:|--:|")
    for step in STEPS:
        own = Counter()
        for variety, _ in product((1, 60), range(args.models)):
            size = random.randint(3, 5)
            usual = tuple(random_pods(random, step, size, is_dependent=False) for _ in range(variety))
            rare = random_pods(random, step, size, is_dependent=True)
            own[variety] += is_refused(model_of(step, usual, rare, random.randrange(LAST * 3 // 4, LAST)))
        print(f"| `{step.__name__}` | {own[1]} | {own[60]} | {args.models} |", flush=True)
        refused += own
    print(f"| All | {refused[1]} | {refused[60]} | {args.models * len(STEPS)} |")


if __name__ == "__main__":
    main()
