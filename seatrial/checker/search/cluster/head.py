"""The head: a search that begins alone, and shares its levels out once they are large."""

from bisect import bisect_right
from collections.abc import Callable, Sequence
from itertools import accumulate, product
from logging import getLogger
from operator import sub
from time import monotonic
from typing import Any, TypeVar

import numpy as np
from attrs import evolve

from seatrial.checker.search.cluster.machines import Lost, Machines
from seatrial.checker.search.cluster.node import NO_QUESTION, Member, Problem, Questions, Share, deal
from seatrial.checker.search.compiled.arrays import Array, resized, unknown_in
from seatrial.checker.search.compiled.fingerprints import collision_probability
from seatrial.checker.search.compiled.search import Exploration
from seatrial.checker.search.compiled.store.disk import Disk
from seatrial.checker.search.compiled.store.levels import Level
from seatrial.checker.search.compiled.store.memory import Store
from seatrial.checker.search.compiled.watch import Step
from seatrial.checker.search.folder import DEAREST
from seatrial.checker.search.verdict import Limits, Result, Tell, Violation
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage

LOG = getLogger("seatrial")

T = TypeVar("T")

LARGE = 20_000
"""A level with so many rows is worth sharing: to start nodes takes seconds, and each shared level some ms."""

AT_ONCE = 1 << 17
"""So many rows a node expands before it hands on what they lead to."""

ON_THE_WAY = 3
"""So many times that may be on the way: it is in memory."""

UNEVEN = 1.25
"""Rows move when a node has so many times its share."""

LOSSES = 3
"""So many times a level is begun again because a node was lost."""


class Head(Member, Exploration):
    """The search that leads the others, and knows the result."""

    has_nodes = True

    def __init__(
        self,
        problem: Problem,
        limits: Limits,
        tell: Tell,
        machines: Machines,
        *,
        until: str | None = None,
        store: Store | None = None,
    ) -> None:
        how = problem.system, problem.properties, limits, tell, until, problem.symmetric
        Exploration.__init__(self, *how, workers=1, store=store)
        self.ask, self.pieces = Questions().ask, []
        self._machines, self._is_shared = machines, False
        self._begun: list[tuple[Array, Array, Array]] = []
        """For each node: the rows, fingerprints and buckets that it begins with."""
        self._marks: list[Json] = []
        """Instead of these, the marks of what the nodes have kept."""
        self._first = self._kept_at = 0
        """The depths at which the search was shared out, and last kept by the nodes."""
        self._at = -1
        """The depth of what the nodes have found; -1: they have not started."""
        self._held: list[list[int]] = []
        self._found: list[list[int]] = []
        """Where the rows of each node begin, level by level: as it held them, and as it found them."""
        self._combinations = 0
        self._asked, self._left = set[tuple[int, int]](), list[Array]()
        """What the nodes have asked the model each by itself, and what of it is left to be asked here."""
        self._due = 0.0

    def run(self) -> Result:
        try:
            return super().run()
        finally:
            self._machines.close()

    @property
    def states(self) -> int:
        return super().states + sum(begins[-1] for begins in self._found[1:])

    def _advance(self, level: Level, after: Level, done: int) -> None:
        if not self._is_shared:
            # Nodes cannot stop within a level, where a rebuild may have to be compared.
            if done or level.size < LARGE or (self.baseline and self.baseline.done):
                super()._advance(level, after, done)
                return
            self._share_out(level)
        if self.store.is_due and monotonic() >= self._due:
            self._keep(level, after, 0)
        shares = self._on_nodes(self.depth, self._find_level)
        self._learn(NO_QUESTION)
        self._add_up(shares)
        after.size = self._found[-1][-1]
        if not after.size or self.watch.violated:
            digest = self.tables.digest()
            self._on_nodes(self.depth + 1, lambda: self._on_all("compare", digest))

    def _share_out(self, level: Level) -> None:
        """Let nodes have the rows of a level, and the visited set."""
        self._machines.open(None)
        self._is_shared = True
        nodes, table = self._machines.nodes, self.store.visited.table
        buckets = np.nonzero(table)[0].astype(np.uint16)
        visited = deal(table[table != 0], buckets, buckets, nodes)
        rows = np.array_split(np.concatenate([rows[:used] for _, rows, used in level.blocks()]), nodes)
        self._begun = [(some, *mine[:2]) for some, mine in zip(rows, visited, strict=True)]
        self._first = self._kept_at = self.depth
        self._found = [[0, *accumulate(map(len, rows))]]

    def _on_nodes(self, depth: int, do: Callable[[], T]) -> T:
        """Return what `do` returns when the nodes have found a level; if one is lost, all begin again."""
        for _ in range(LOSSES + 1):
            try:
                if self._at < 0:
                    self._start()
                while self._at < depth:
                    self._find_level()
                return do()
            except Lost as error:
                self._at = -1
                LOG.warning("a node of the cluster was lost (%s): all go on from what was kept last", error)
        raise WrongUsage(
            f"the cluster has lost nodes {LOSSES + 1} times in one level (expected machines that stay, with "
            "more memory)"
        )

    def _on_all(self, method: str, *given: Any) -> list[Any]:
        """Return what a method returns on each of the nodes."""
        return self._machines.get(
            [self._machines.call(node, method, *given) for node in range(self._machines.nodes)]
        )

    def _start(self) -> None:
        """Start the nodes with what they had when that was last kept."""
        parts: list[tuple[str, Json]] = []
        if isinstance(self.store, Disk):
            path = self.store.folder.path.resolve()
            marks = self._marks or [None] * self._machines.nodes
            parts = [(str(path / f"node-{node}"), mark) for node, mark in enumerate(marks)]
        self._machines.start(self.pieces, parts)
        self.ask = self._machines.ask
        self._on_all("prepare", self.tables.numbered.aliases, self.tables.digest())
        for node, begun in enumerate(() if self._marks else self._begun):
            self._machines.call(node, "begin", *begun)
        self._at = self._kept_at
        del self._found[self._at - self._first + 1 :], self._held[self._at - self._first :]

    def _find_level(self) -> list[Share]:
        """Let the nodes find the next level, and return what each of them has found."""
        call, get, nodes = self._machines.call, self._machines.get, range(self._machines.nodes)
        held = self._even_out()
        offered, dealt = list[list[Any]](), list[list[Any]]()

        def hand_on() -> None:
            offered.append([call(node, "offer", *[parts[node] for parts in dealt]) for node in nodes])

        for begin in range(0, max(map(sub, held[1:], held)), AT_ONCE):
            if self._at == self.depth and self._limit_reached(max(0, held[-1] - begin * len(nodes)), 0):
                break
            expanded = [call(node, "expand", begin, begin + AT_ONCE, parts=len(nodes)) for node in nodes]
            hand_on()  # all have the next rows to expand while what came of the last ones is on its way
            dealt = expanded
            if len(offered) > ON_THE_WAY:
                get(offered.pop(0))
        hand_on()
        self._catch_up()  # while the nodes work
        won = [call(node, "settle", held[:-1], parts=len(nodes)) for node in nodes]
        shares: list[Share] = get([call(node, "build_mine", *[keys[node] for keys in won]) for node in nodes])
        self._held.append(held)
        self._found.append([0, *accumulate(share.new for share in shares)])
        self._at += 1
        return shares

    def _even_out(self) -> list[int]:
        """Let each node hold the rows that it found last, or as many as others; return where they begin."""
        call, nodes = self._machines.call, self._machines.nodes
        found, total = self._found[-1], self._found[-1][-1]
        is_even = max(map(sub, found[1:], found)) <= UNEVEN * total / nodes + LARGE // nodes
        if is_even:
            for node, begin in enumerate(found[:-1]):
                call(node, "stay", begin)
            return found
        held = [total * node // nodes for node in range(nodes + 1)]
        given: list[list[Any]] = [[] for _ in range(nodes)]
        for giver, taker in product(range(nodes), repeat=2):
            first, last = max(found[giver], held[taker]), min(found[giver + 1], held[taker + 1])
            if first < last:
                given[taker].append(call(giver, "give", first - found[giver], last - found[giver]))
        for node, pieces in enumerate(given):
            call(node, "hold", held[node], *pieces)
        return held

    def _add_up(self, shares: Sequence[Share]) -> None:
        """Add what the nodes have found in a level to what is known."""
        for share in shares:
            self.transitions += share.transitions
            self.bounds |= share.bounds
            self.orbits += share.orbits
            taken = resized(share.taken, (max(len(share.taken), len(self.taken)),))
            taken[: len(self.taken)] += self.taken
            self.taken = taken
            if self.stuck is None:
                self.stuck = share.stuck
            self.watch.violated |= share.violated
            self.watch.witnesses = {**share.witnesses, **self.watch.witnesses}
            self.inspector.asked |= share.asked
            self._left.append(share.plain)
            if self.watch.journal is not None:
                self.watch.journal.extend(share.arguments)
        self._combinations = sum(share.combinations for share in shares)

    def _catch_up(self) -> None:
        """Ask the model what the nodes have asked: how often a rule was wrong, say, is counted here."""
        self._learn(NO_QUESTION)
        while self._left:
            new = unknown_in(map(tuple, self._left.pop().tolist()), self._asked)
            if new:
                self._learn_alone(np.array(new, np.int64))

    # What a violation needs

    def _first_bad(self, level: Level, after: Level) -> Step | None:
        if not self._is_shared:
            return super()._first_bad(level, after)
        if not self.watch.violated:
            return None
        steps = self._on_nodes(self.depth + 1, lambda: self._on_all("first_bad"))
        return next((step for step in steps if step is not None), None)

    def _path(self, depth: int, place: int) -> list[int]:
        if not self._is_shared or depth <= self._first:
            return super()._path(depth, place)
        machines, level = self._machines, depth - self._first

        def origin() -> tuple[int, int]:
            found = self._found[level]
            node = bisect_right(found, place) - 1
            ((parent, action),) = machines.get([machines.call(node, "origin", level, place - found[node])])
            return self._held[level - 1][node] + parent, action

        parent, action = self._on_nodes(self.depth + 1, origin)
        return [*self._path(depth - 1, parent), action]

    # What a later run needs

    def _keep(self, level: Level, after: Level, done: int) -> None:
        if self._is_shared and self.store.keeps and not self.watch.violated:
            self._catch_up()
            self._marks = self._on_nodes(self.depth, self._marks_of_all)
            self._kept_at = self.depth
        super()._keep(level, after, done)

    def _marks_of_all(self) -> list[Json]:
        """Let all nodes write down what they have, and see to it that this does not take much of the time."""
        began = monotonic()
        marks = self._on_all("keep")
        self._due = monotonic() + DEAREST * (monotonic() - began)
        return marks

    def _sizes(self) -> list[Json]:
        return [*super()._sizes(), *(begins[-1] for begins in self._found[1:])]

    def _known(self) -> dict[str, Json]:
        shared: Json = [self._first, self._found, self._held, self._marks, self._combinations]
        return {**super()._known(), "shared": shared if self._marks else None}

    def _resume(self) -> tuple[Level, Level, int]:
        level, after, done = super()._resume()
        self.pieces = [*self.store.questions()]
        self.ask = Questions(self.pieces).ask
        shared = self.store.kept and self.store.kept["search"].get("shared")
        if shared:
            self._first, self._found, self._held, self._marks, self._combinations = shared
            self._check_shares(level)
            self._kept_at = self.depth
            if level.size:
                self._machines.open(len(self._marks))
                self._is_shared = True
        return level, after, done

    def _check_shares(self, level: Level) -> None:
        """Raise WrongUsage unless the stored offsets match the nodes' rows: the kernels check no index."""
        assert isinstance(self.store, Disk)
        sizes = [stored["size"] for mark in self._marks for stored in mark["levels"][-1:]]
        if (
            {len(offsets) for offsets in (*self._found, *self._held)} != {len(self._marks) + 1}
            or self._found[-1:] != [[0, *accumulate(sizes)]]
            or sum(sizes) != level.size
            or (level.size and not len(self._found) - 1 == len(self._held) == self.depth - self._first)
        ):
            raise self.store.folder.damaged("the shares of the nodes do not match")

    def _result(self, violation: Violation | None) -> Result:
        result = super()._result(violation)
        if not self._is_shared:
            return result
        self._catch_up()
        risk = collision_probability(self.states, self.transitions, self._combinations)
        return evolve(result, workers=self._machines.nodes, collision_probability=risk)
