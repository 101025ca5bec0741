"""The main loop of the term-by-term search: a breadth-first search within each term, one term at a time.

A state is a *row*, which has one node for each server (see `nodes`). Within a term, a transition is one
visible step of one server, followed by all silent steps of all servers. The servers are then sorted, so that
symmetric rows are merged. When a term has no more new rows, the next one starts from each of them: some
servers time out, and the others adopt their term.

The invariant is that every state of a plain run, once that run is sorted by term, is contained in some row,
up to a renaming.
"""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from functools import partial
from itertools import product, starmap
from typing import NamedTuple

from seatrial.core.guard import no_failure
from seatrial.core.property import Property, Shape, properties_in
from seatrial.core.reduction import Exploration, PossibleViolation, RandomSource
from seatrial.core.system import Action
from seatrial.model.raft.state import Server, ServerId
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.properties.raft import no_op, pre_vote, reachability, safety, steps
from seatrial.scenarios.raft.term_search.assumptions import UNBOUNDED
from seatrial.scenarios.raft.term_search.invariants import Invariant, NotCoveredError
from seatrial.scenarios.raft.term_search.nodes import Move, Nodes, Order, UnboundedError, visible_part
from seatrial.scenarios.raft.term_search.numbering import LocalId, NodeId, Numbering, memoized
from seatrial.scenarios.raft.term_search.runs import Waypoint, guided_run
from seatrial.scenarios.raft.term_search.steps import StaleMessageError, Steps
from seatrial.scenarios.raft.term_search.symmetry import renaming
from seatrial.support.text import Identifier, say

COVERED_PROPERTIES = (
    *properties_in(safety, steps),
    *pre_vote.PRE_VOTE_SAFETY,
    no_op.new_leader_can_commit,
    no_failure,
)
WITNESSES = (*properties_in(reachability), pre_vote.leader_deposed)

Row = tuple[NodeId, ...]
"""A node for each server."""


class State(NamedTuple):
    """A state of the search: a node for each server, the next request's index, and the crashes so far.

    Only the crashes that change a server's visible part are counted.
    """

    row: Row
    requests: int = 0
    crashes: int = 0


class Path(NamedTuple):
    """A state of the search, with the link to its predecessor from which a run can be rebuilt.

    Attributes:
        state: The state that was reached.
        parent: The path to the previous state, or None at the root.
        targets: The nodes that servers moved to in this transition. When a term begins, only the candidates'.
        orders: The permutations of the servers that were applied afterwards, in order.
        depth: The number of transitions from the initial state.
    """

    state: State
    parent: "Path | None" = None
    targets: Sequence[NodeId] = ()
    orders: Sequence[Order] = ()
    depth: int = 0


def explore(exploration: Exploration, *, is_contested: bool) -> Iterator[PossibleViolation | None]:
    """Run a term-by-term search, and yield a `PossibleViolation` or None after each transition.

    Unless `is_contested`, each term has only one candidate. The search starts again if one of its shortcuts
    proves wrong for the protocol: dropping the messages of older terms, or not counting requests across
    terms. If it cannot decide the properties, it records the reason with ``exploration.mark_undecided``.
    """
    if issubclass(exploration.protocol, SeesServer):  # A9
        exploration.mark_undecided(say("the rules read self.server"))
        return
    for prop in exploration.properties:
        if _is_witness(prop) and not prop.is_witness:  # it was selected, and cannot be ruled out
            exploration.mark_undecided(say("it found no run that reaches {}", Identifier(prop.name)))
    values = exploration.values
    # A larger bound exceeds what the logs of all terms can hold, so requests need not be counted.
    counts_requests = values["requests"] <= values["terms"] * values["entries"]
    kept: tuple[type, ...] = ()
    while True:
        exploration.unlimited = () if counts_requests else ("requests",)
        try:
            search = Search(
                Steps(exploration, kept), is_contested=is_contested, counts_requests=counts_requests
            )
            yield from search.run()
        except StaleMessageError as error:
            kept += error.args
            continue
        except ExtraRequestError:
            counts_requests = True
            continue
        except NotCoveredError as error:
            exploration.mark_undecided(error.args[0])
        except UnboundedError:
            exploration.mark_undecided(UNBOUNDED)
        return


def _is_witness(prop: Property) -> bool:
    return any(prop.check is witness.check for witness in WITNESSES)


def _is_built_in(prop: Property) -> bool:
    return _is_witness(prop) or any(prop is covered for covered in COVERED_PROPERTIES)


class _RowCheck:
    """Evaluates a built-in invariant or witness on the summaries of a row.

    The results are memoized by the property's projection, which has far fewer values than the summaries.
    """

    def __init__(self, prop: Property, server_steps: Steps) -> None:
        self.prop = prop
        self._locals = server_steps.locals
        self._views = Numbering[Hashable, int]()

    def is_shown_by(self, summaries: Iterable[LocalId]) -> bool:
        """Return whether these servers violate the invariant, or reach the witness."""
        return self._in_row(*map(self._view, summaries))

    @memoized
    def _view(self, summary: LocalId) -> int:
        server = self._locals.of[summary]
        return self._views[self.prop.projection(server) if self.prop.projection else server]

    @memoized
    def _in_row(self, *views: int) -> bool:
        if self.prop.shape is Shape.ALL:
            return bool(self.prop.check(tuple(map(self._views.of.get, views))))
        count = 2 if self.prop.shape is Shape.PAIR else 1
        return any(starmap(self._in_servers, product(views, repeat=count)))

    @memoized
    def _in_servers(self, *views: int) -> bool:
        return bool(self.prop.check(*map(self._views.of.get, views)))


class ExtraRequestError(Exception):
    """Raised if a term can have more requests than a log has entries. The search must then count requests."""


class Search:
    """One pass of the term-by-term search. `paths` has the current term's states, in order of discovery.

    Without `counts_requests`, each term gets client values of its own. States then do not differ merely in
    how many requests were spent on entries that have been overwritten.
    """

    def __init__(self, server_steps: Steps, *, is_contested: bool, counts_requests: bool) -> None:
        self._steps = server_steps
        self._exploration = server_steps.exploration
        self._is_contested = is_contested
        self._counts_requests = counts_requests
        self._last_request = self._exploration.values["requests"] if counts_requests else 0
        self._visible = partial(visible_part, is_contested=is_contested)
        self._nodes = Nodes(server_steps, self._visible)
        self._identity = tuple(range(len(server_steps.servers)))
        properties = self._exploration.properties
        self._added = [Invariant(prop, server_steps) for prop in properties if not _is_built_in(prop)]
        self._built_in = [  # a step shows whether a term begins with a candidate
            _RowCheck(prop, server_steps)
            for prop in filter(_is_built_in, properties)
            if prop.of is Server
            and prop.shape is not Shape.STEP
            and prop is not pre_vote.term_begins_with_a_candidate
        ]
        self._seen: set[State] = set()
        self._tried: set[State] = set()
        self.paths: list[Path] = []

    def run(self) -> Iterator[PossibleViolation | None]:
        """Explore each term in turn, and yield the result of `_visit` for each transition."""
        exploration = self._exploration
        exploration.states = 0
        exploration.transitions = 0
        root = Path(State(tuple(map(self._nodes.initial, self._steps.initial))), depth=-1)
        yield self._visit(root, root.state, {}, ())
        for term in range(exploration.values["terms"] + 1):
            if term:
                yield from self._begin_term()
            for index, path in enumerate(self.paths):
                exploration.frontier = len(self.paths) - index
                yield from self._expand(path)
            self._steps.check_pre_votes()

    def summaries(self, state: State) -> list[Server]:
        """Return one representative state for each server, on which the built-in invariants are evaluated."""
        return [self._steps.locals.of[self._nodes.summary(node)] for node in state.row]

    def _begin_term(self) -> Iterator[PossibleViolation | None]:
        """Start the next term from every state of the last one, and yield the result of each `_visit`.

        Some servers time out and become candidates, and the others adopt the new term.
        """
        first_request = self._last_request
        if not self._counts_requests:
            self._last_request += self._exploration.values["entries"]
        starts: dict[object, tuple[Path, State]] = {}
        for path in self.paths:
            row, requests, crashes = path.state
            requests = requests if self._counts_requests else first_request
            key = (tuple(map(self._nodes.begin_term, row)), requests, crashes)
            starts.setdefault(key, (path, State(row, requests, crashes)))
        self._seen = set()
        self._tried = set()
        self.paths = []
        for path, start in starts.values():
            ways = [self._nodes.begin_term(node) for node in start.row]
            for times_out in product((False, True), repeat=len(ways)):
                if not any(times_out) or (sum(times_out) > 1 and not self._is_contested):
                    continue
                options = [
                    timeouts if is_candidate else adoptions
                    for (adoptions, timeouts), is_candidate in zip(ways, times_out, strict=True)
                ]
                for moves in product(*options):
                    targets = [
                        move.node for move, is_candidate in zip(moves, times_out, strict=True) if is_candidate
                    ]
                    yield self._visit(path, start, dict(enumerate(moves)), targets)

    def _expand(self, path: Path) -> Iterator[PossibleViolation | None]:
        state = path.state
        limits = self._exploration.values
        for position, node in enumerate(state.row):
            for move, is_crash in self._nodes.moves(node):
                if not is_crash or state.crashes < limits["crashes"]:
                    spent = State(state.row, state.requests, state.crashes + 1) if is_crash else state
                    yield self._visit(path, spent, {position: move}, [move.node])
            if state.requests < self._last_request:
                for move in self._nodes.request(node, state.requests):
                    spent = State(state.row, state.requests + 1, state.crashes)
                    yield self._visit(path, spent, {position: move}, [move.node])
            elif not self._counts_requests and self._nodes.request(node, state.requests):
                raise ExtraRequestError
        if 0 < state.requests == limits["requests"]:
            self._exploration.bounds_reached.add("requests")

    def _visit(
        self, parent: Path, spent: State, moves: dict[int, Move], targets: Sequence[NodeId]
    ) -> PossibleViolation | None:
        """Apply `moves`, by server position, and then all silent steps. Queue the result if it is new.

        `spent` is the state before the moves, with their requests and crashes already counted. Return a
        `PossibleViolation` if the state is new or a property may be violated, and otherwise None.
        """
        self._exploration.transitions += 1
        nodes = list(spent.row)
        findings = set[str]()
        for position, move in moves.items():
            nodes[position] = move.node
            findings |= move.findings
        for move in moves.values():
            self._send(nodes, move)
        # Renaming before the silent steps lets them be computed for fewer names.
        row, first_order = self._canonical(nodes)
        path = Path(
            State(row, spent.requests, spent.crashes), parent, targets, [first_order], parent.depth + 1
        )
        is_new = False
        if path.state not in self._tried:
            self._tried.add(path.state)
            nodes = self._closed(row)
            row, second_order = self._canonical(nodes)
            state = State(row, spent.requests, spent.crashes)
            is_new = state not in self._seen
            if is_new:
                self._seen.add(state)
                self.paths.append(Path(state, parent, targets, [first_order, second_order], path.depth))
                self._exploration.states += 1
                self._exploration.depth = max(self._exploration.depth, path.depth)
                findings.update(*(self._nodes.close(node).findings for node in nodes))
                summaries = list(map(self._nodes.summary, row))
                findings.update(check.prop.name for check in self._built_in if check.is_shown_by(summaries))
                for invariant in self._added:
                    if invariant.may_fail([self._nodes.states(node) for node in row]):
                        findings.add(invariant.prop.name)
        # A new state is reported even without findings, so that a fuzzer can steer towards it.
        return (
            PossibleViolation(frozenset(findings), partial(self._attempt, path))
            if findings or is_new
            else None
        )

    def _send(self, nodes: list[NodeId], move: Move) -> None:
        for position, messages in move.mail:
            nodes[position] = self._nodes.post(nodes[position], messages)

    def _closed(self, row: Row) -> list[NodeId]:
        """Return the nodes after all silent steps, passing messages between them until none changes."""
        nodes = list(row)
        closed: list[NodeId | None] = [None] * len(nodes)
        while nodes != closed:
            for position, node in enumerate(nodes):
                if node != closed[position]:
                    move = self._nodes.close(node)
                    nodes[position] = closed[position] = move.node
                    self._send(nodes, move)
        return nodes

    def _canonical(self, nodes: Sequence[NodeId]) -> tuple[Row, Order]:
        """Sort and rename the servers, for symmetry reduction. Return the new row and the permutation.

        Any order is sound. A better one only merges more states.
        """
        ranks = list(map(self._nodes.rank, nodes))
        keys = [(key,) if vote is None else (key, ranks[vote][0], vote) for key, vote in ranks]
        order = tuple(sorted(self._identity, key=keys.__getitem__))
        if order == self._identity:
            return tuple(nodes), order
        return tuple([self._nodes.rename(nodes[position], order) for position in order]), order

    def _attempt(self, path: Path, random: RandomSource) -> list[Action]:
        """Return a random run of the plain model that tries to follow a path."""
        names = list(self._steps.servers)
        if self._added and random.random() < 0.5:  # such an invariant may be about one server's name
            running = [server.id for server in self._steps.initial if server.volatile]
            names = [*random.sample(running, len(running)), *(name for name in names if name not in running)]
        return guided_run(self._exploration.system, list(self._waypoints(path, names)), self._visible, random)

    def _waypoints(self, last: Path, original: Sequence[ServerId]) -> Iterable[Waypoint]:
        """Yield a waypoint for each visible change on the path to `last`, with the renamings undone.

        `original` gives the name that the server at each position has at the start of the path.
        """
        paths = [last]
        while paths[-1].parent is not None:
            paths.append(paths[-1].parent)
        servers = self._steps.servers
        values: dict[str, str] = {}
        for path in reversed(paths):
            for index, node in enumerate(path.targets):
                server = self._nodes.example(node)
                for entry in server.durable.log:  # the plain model numbers its requests without gaps
                    if entry.value in self._steps.values and entry.value not in values:
                        values[entry.value] = self._steps.values[len(values)]
                server = renaming({**dict(zip(servers, original, strict=True)), **values})(server)
                yield Waypoint(server.id, self._visible(server), allows_steps_before=index == 0)
            for order in path.orders:
                original = [original[position] for position in order]
