"""Split a problem into groups of replicas that interact only through the resources of the nodes."""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Sequence

from attrs import evolve

from seatrial.audit.model.problem import Problem


def connected(links: Sequence[Iterable[Hashable]]) -> list[list[int]]:
    """Return the connected components of the indexes of `links`.

    Two indexes are connected if their entries have an element in common.
    """
    parents = list(range(len(links)))

    def root(index: int) -> int:
        while parents[index] != index:
            parents[index] = parents[parents[index]]
            index = parents[index]
        return index

    first: dict[Hashable, int] = {}
    for index, elements in enumerate(links):
        for element in elements:
            parents[root(index)] = root(first.setdefault(element, index))
    groups = defaultdict(list)
    for index in range(len(links)):
        groups[root(index)].append(index)
    return list(groups.values())


def related_replicas(problem: Problem) -> list[list[int]]:
    """Return groups of replica indexes, joining replicas that share a workload, a budget or a tally.

    Replicas in different groups compete only for resources.
    """
    # A tally that counts no replica is constant, so reading it does not connect two replicas.
    changing = {tally for spec in problem.specs for tally in spec.counted_in}
    links = [
        [
            *(("tally", tally) for tally in (*spec.counted_in, *spec.reads) if tally in changing),
            *(("budget", budget) for budget in spec.budgets),
        ]
        for spec in problem.specs
    ]
    return connected([[replica.workload, *links[replica.spec]] for replica in problem.replicas])


def restrict(problem: Problem, replicas: Sequence[int]) -> Problem:
    """Return a smaller problem with only the given replicas, as if all others stayed where they are.

    `replicas` must consist of whole groups of `related_replicas`. All records except nodes are renumbered.
    """
    chosen = [problem.replicas[index] for index in replicas]
    numbers = _renumbered(replicas)
    specs = _renumbered(replica.spec for replica in chosen)
    workloads = _renumbered(replica.workload for replica in chosen)
    used = [problem.specs[spec] for spec in specs]
    tallies = _renumbered(tally for spec in used for tally in (*spec.reads, *spec.counted_in))
    budgets = _renumbered(budget for spec in used for budget in spec.budgets)
    return evolve(
        problem,
        specs=tuple(
            evolve(
                spec,
                counted_in=tuple(tallies[tally] for tally in spec.counted_in),
                avoids=tuple(tallies[tally] for tally in spec.avoids),
                needs=tuple(tallies[tally] for tally in spec.needs),
                spreads=tuple(evolve(spread, tally=tallies[spread.tally]) for spread in spec.spreads),
                budgets=tuple(budgets[budget] for budget in spec.budgets),
            )
            for spec in used
        ),
        tallies=tuple(problem.tallies[tally] for tally in tallies),
        budgets=tuple(problem.budgets[budget] for budget in budgets),
        replicas=tuple(
            evolve(
                replica,
                workload=workloads[replica.workload],
                spec=specs[replica.spec],
                after=tuple(numbers[earlier] for earlier in replica.after),
            )
            for replica in chosen
        ),
        workloads=tuple(problem.workloads[workload] for workload in workloads),
    )


def _renumbered(indexes: Iterable[int]) -> dict[int, int]:
    return {old: new for new, old in enumerate(dict.fromkeys(indexes))}
