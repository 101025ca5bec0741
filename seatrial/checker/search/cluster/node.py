"""A node: one process of several that search together."""

from array import array
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import Any

import numpy as np
from attrs import evolve, frozen

from seatrial.checker.search.compiled.arrays import Array, unknown_in
from seatrial.checker.search.compiled.expansion import Expansion
from seatrial.checker.search.compiled.fingerprints import Numbers
from seatrial.checker.search.compiled.kernels.program import BUCKETS, HALF
from seatrial.checker.search.compiled.store.candidates import Candidates
from seatrial.checker.search.compiled.store.disk import ALL, Disk
from seatrial.checker.search.compiled.store.levels import CHUNK, Level
from seatrial.checker.search.compiled.store.memory import Store
from seatrial.checker.search.compiled.watch import Step
from seatrial.checker.search.compiled.worker import ROWS
from seatrial.checker.search.folder import Part
from seatrial.core.errors import WrongUsage
from seatrial.core.property import Kind, Property
from seatrial.core.system import System

REMEMBERED = 256
"""In each bucket, so many of the fingerprints that were dealt out are remembered, not to send them again."""

NO_QUESTION: Array = np.empty((0, 2), np.int64)

Ask = Callable[[int, Array], Sequence[Array]]
"""Adds questions to those of all nodes, and returns all pieces that came after the first so many."""

Offer = tuple[Array, Array, Array]
"""Fingerprints, their buckets, and the keys that they were found with."""


NOTHING: Offer = np.empty(0, np.uint64), np.empty(0, np.uint16), np.empty(0, np.int64)


class Questions:
    """What the nodes ask the model and get something new for, in one order.

    Each node asks all of it, and so gives the same numbers to the local states and messages of the answers:
    rows mean the same everywhere.
    """

    def __init__(self, pieces: Iterable[Array] = ()) -> None:
        self._pieces = [*pieces]
        self._asked = {pair for piece in self._pieces for pair in map(tuple, piece.tolist())}

    def ask(self, known: int, missing: Array) -> Sequence[Array]:
        """Add pairs of a local state and an event that are new; return all pieces but the `known`."""
        new = unknown_in(map(tuple, missing.tolist()), self._asked)
        if new:
            self._pieces.append(np.array(new, np.int64))
        return self._pieces[known:]


@frozen
class Problem:
    """What is searched for what, and whether renamed states count as one."""

    system: System
    properties: Sequence[Property]
    symmetric: bool = False

    @classmethod
    def again(
        cls,
        anew: Callable[[], tuple[System, Sequence[Property]]],
        kinds: Sequence[tuple[str, Kind]],
        *,
        symmetric: bool,
    ) -> "Problem":
        """Return a problem on another machine: these of the properties there, each as this kind."""
        system, known = anew()
        stated = {one.name: one for one in known}
        return cls(system, [evolve(stated[name], kind=kind) for name, kind in kinds], symmetric)


@frozen
class Share:
    """What a node has found in a level, and what is added up over all nodes."""

    new: int
    transitions: int
    bounds: int
    orbits: int
    taken: Array
    stuck: int | None
    combinations: int
    violated: frozenset[str]
    witnesses: Mapping[str, str]
    asked: frozenset[str]
    plain: Array
    """What only this node asked the model: pairs of a local state and an event."""
    arguments: Sequence[int]
    """The journal of its `Watch`, for the checkpoint of the head."""


class Member(Expansion):
    """A search, or a part of one, whose tables are like those of others."""

    ask: Ask
    pieces: list[Array]

    def _learn(self, missing: Array) -> None:
        for piece in self.ask(len(self.pieces), missing):
            self._learn_alone(piece)
            self.pieces.append(piece)

    def _learn_alone(self, missing: Array) -> None:
        """Ask what the others need not: all that it leads to has a number."""
        super()._learn(missing)


class Node(Member):
    """A stretch of each level, and those visited states that belong to the node of this `number`.

    Its methods are called in turns, for each level: `give` and `hold`, `expand` and `offer`, `settle`,
    `build_mine`. With a `part`, it can `keep` what it has in a folder, and goes on from the mark there.
    """

    def __init__(self, number: int, nodes: int, problem: Problem, ask: Ask, part: Part | None = None) -> None:
        store = Store() if part is None else Disk(part, ALL)
        super().__init__(problem.system, problem.properties, store, 1, symmetric=problem.symmetric)
        self.ask, self.pieces, self._part = ask, [], part
        self._number, self._nodes, self._begin_at = number, nodes, 0
        self.crew.workers[0].recent = np.zeros((BUCKETS, REMEMBERED), np.uint64)
        self._candidates = Candidates()
        self._mine: list[Offer] = []
        self._plain = [NO_QUESTION]
        self._held = self._found = Level(len(self.system.processes))

    def prepare(self, aliases: Mapping[Numbers, Numbers], digest: str) -> None:
        """Build the same tables as the head, which has these aliases and this digest; load stored rows."""
        self.tables.numbered.add_aliases(aliases)
        self.tables.row_of(self.system.initial(), len(self.system.processes))
        self.compare(digest)
        if isinstance(self.store, Disk) and self.store.kept:
            self._found = self.store.restore_level(self.store.kept["levels"][-1], self.tables)

    def compare(self, digest: str) -> None:
        """Raise WrongUsage unless the tables are those of the head, whose digest this is."""
        self._learn(NO_QUESTION)
        if self.tables.digest() != digest:
            raise WrongUsage(
                "invalid --cluster: the model answers otherwise there (expected the same seatrial, Python "
                "and model on all machines, and a model that always answers the same question alike)"
            )

    def _learn(self, missing: Array) -> None:
        plain = np.array([self.tables.is_plain(*pair) for pair in missing.tolist()], np.bool_)
        if not plain.all() or not len(plain):
            super()._learn(missing[~plain])
        if plain.any():
            self._plain.append(missing[plain])
            self._learn_alone(missing[plain])

    def begin(self, rows: Array, prints: Array, buckets: Array) -> None:
        """Take rows as found last, and fingerprints as visited."""
        self.store.begin(prints, buckets)
        self._found = self.store.level(rows.shape[1])
        _append(self._found, rows)

    def keep(self) -> Any:
        """Write down what was found here, and return the mark to go on from."""
        assert self._part is not None
        self.store.keep([self._found], {}, {})
        return self._part.mark

    def give(self, begin: int, end: int) -> Array:
        """Return some of the rows that were found last."""
        blocks = self._found.blocks(begin)
        return np.concatenate([rows[max(0, begin - at) : end - at] for at, rows, _ in blocks if at < end])

    def hold(self, begin: int, *pieces: Array) -> None:
        """Have these rows of the level from now on, of which the first is row `begin`."""
        self._found = Level(max((rows.shape[1] for rows in pieces), default=self._found.width))
        for rows in pieces:
            _append(self._found, rows)
        self.stay(begin)

    def stay(self, begin: int) -> None:
        """Have the rows that were found here, of which the first is row `begin` of the level."""
        self._learn(NO_QUESTION)
        self.watch.journal = array("i") if self.store.keeps else None
        self._begin_at, self._held = begin, self._found
        self._found = self._level(self._held.width)
        self.transitions, self.bounds, self.orbits, self.stuck = 0, 0, 0, None
        self.taken, self.visits, self._plain = np.zeros(0, np.int64), np.zeros(0, np.int64), [NO_QUESTION]

    def expand(self, begin: int, end: int) -> list[Offer]:
        """Take every action of some rows; return what that leads to, for each other node what is its own."""
        dealt = [[NOTHING] * self._nodes]
        end = min(end, self._held.size)
        assert CHUNK % ROWS == 0, "a batch is within one block"
        for at in range(begin, end, ROWS):
            first = at // CHUNK * CHUNK
            self._expand(self._held, self._found, first, at - first, min(end, at + ROWS) - first)
            (worker,) = self.crew.workers
            keys = worker.steps.keys[: worker.found] + (self._begin_at + first << 16)
            offers = deal(worker.steps.prints, worker.steps.buckets, keys, self._nodes)
            self._mine.append(offers[self._number])
            offers[self._number] = NOTHING
            dealt.append(offers)
            self._count(first)
            self.watch.look(self.crew.workers)
        return [joined(offers) for offers in zip(*dealt, strict=True)]

    def offer(self, *offers: Offer) -> None:
        """Take what belongs to this node: it is new unless it was visited."""
        for prints, buckets, keys in (*self._mine, *offers):
            self._candidates.offer(self.store.visited.table, (prints, buckets, keys, len(keys)))
        self._mine = []

    def settle(self, begins: Sequence[int]) -> list[Array]:
        """Return the keys of what is new here, for each node those of its rows; they begin at `begins`."""
        keys = self._candidates.settle(self.store.begin)
        return np.split(keys, np.searchsorted(keys, np.array(begins[1:], np.uint64) << np.uint64(16)))

    def build_mine(self, *keys: Array) -> Share:
        """Build the states that were found first from the rows here."""
        mine = np.sort(np.concatenate(keys)) - np.uint64(self._begin_at << 16)
        self.build(self._held, self._found, mine)
        return Share(
            self._found.size,
            self.transitions,
            self.bounds,
            self.orbits,
            self.counted(),
            None if self.stuck is None else self._begin_at + self.stuck,
            self.watch.combinations,
            frozenset(self.watch.violated),
            self.watch.witnesses,
            frozenset(self.inspector.asked),
            np.concatenate(self._plain),
            self.watch.journal or (),
        )

    def first_bad(self) -> Step | None:
        """Return the first step from the rows here that violates a property."""
        origin = partial(self.origins.of, len(self.origins.starts) - 1)
        step = self.watch.first_bad(self._held, self._found, origin)
        return None if step is None else (self._begin_at + step[0], step[1])

    def origin(self, level: int, place: int) -> Step:
        """Return where a state came from that was found here: a row of those held then, and the action."""
        return self.origins.of(level, place)


def _append(level: Level, rows: Array) -> None:
    """Put rows behind those of a level that is at least as wide."""
    at, done = level.reserve(len(rows)), 0
    while done < len(rows):
        block, begin, count = level.stretch(at + done, len(rows) - done)
        block[begin : begin + count, : rows.shape[1]] = rows[done : done + count]
        block[begin : begin + count, rows.shape[1] :] = -1
        done += count


def joined(offers: Iterable[Offer]) -> Offer:
    """Return several offers as one."""
    prints, buckets, keys = zip(*offers, strict=True)
    return np.concatenate(prints), np.concatenate(buckets), np.concatenate(keys)


def deal(prints: Array, buckets: Array, keys: Array, nodes: int) -> list[Offer]:
    """Return for each node the steps that are to be offered to it."""
    # By bits that do not say where in a bucket a state is; of least sums, the highest are mostly 0.
    owners = (prints[: len(keys)] >> HALF & np.uint64(0xFFFF)) * np.uint64(nodes) >> np.uint64(16)
    chosen = (np.flatnonzero(owners == node) for node in range(nodes))
    return [(prints[those], buckets[those], keys[those]) for those in chosen]
