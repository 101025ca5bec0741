"""The player's interventions in a timed run. Each is a few actions of the model."""

from collections.abc import Iterator, Sequence

from seatrial.core.faults import Cut, Heal, Link, OneWay
from seatrial.core.process import ProcessId
from seatrial.core.system import Action
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Server
from seatrial.support.text import say
from seatrial.teaching.running.setup import MAX_REQUESTS
from seatrial.teaching.running.timeline import Moment, Timeline
from seatrial.teaching.running.timers import Choices

TAKE_OVER = "take-over"
"""The move that only leaves a script, so that the clock decides what happens next."""


def make_move(timeline: Timeline, time: int, move: Sequence[str]) -> str | None:
    """Apply a player's move, such as ``["crash", "n1"]``, at `time`, and discard the run after that time.

    Returns None on success. If the move is not possible, returns the reason and leaves the run as it was.
    Raises LookupError for an unknown move.
    """
    (moment,) = timeline.between(time, time)
    if timeline.environment(moment.state).requests < MAX_REQUESTS:
        timeline.allow_request(moment.state)
    elif move[0] == "request":
        return say("A run takes at most {} requests. Rewind or start over.", MAX_REQUESTS)
    steps = list(_steps(timeline, moment, move))
    is_possible = bool(steps) and any(timeline.system.step(moment.state, action) for action in steps[0])
    if not is_possible and move[0] == "request":
        return say("That server takes no request now. It must lead, and a client must have one left.")
    if not is_possible and move[0] != TAKE_OVER:
        return say("That move is not possible here.")
    timeline.interrupt(time)
    timeline.moves.append((time, move))
    for choices in steps:
        for action in choices:
            if timeline.take(action, time):
                break
    return None


def possible_steps(timeline: Timeline, moment: Moment, server: str) -> list[Action]:
    """Return every step that a server can take, other than receiving a message."""
    actions = timeline.timers.owned(server, *(kind.name for kind in timeline.system.kinds))
    return [action for action in actions if timeline.system.step(moment.state, action)]


def _steps(timeline: Timeline, moment: Moment, move: Sequence[str]) -> Iterator[Choices]:
    """Translate a move into steps. Each lists alternative actions; the first enabled one is taken."""
    environment = timeline.environment(moment.state)
    cuts = environment.cut_links
    match move:
        case ["crash" | "restart" | "time-out" | "request" as kind, name]:
            yield timeline.timers.owned(name, kind)
        case ["take", name, text]:
            yield [action for action in possible_steps(timeline, moment, name) if str(action) == text]
        case ["lose" | "duplicate" as kind, text]:
            messages = dict.fromkeys(message for message in moment.state.messages if str(message) == text)
            yield from (timeline.timers.on_message(message, kind) for message in messages)
        case ["toggle-links", name, *peers]:
            links = [frozenset((ProcessId(name), ProcessId(peer))) for peer in peers]
            blocked = timeline.blocked(moment.state)
            intact = [link for link in links if sum(set(ends) == link for ends in blocked) < 2]
            directions = environment.one_way_cuts
            broken = [cut for cut in (*links, *directions) if cut in cuts and frozenset(cut) in links]
            yield from (_toggle(timeline, link, is_cut=not intact) for link in intact or broken)
        case ["toggle-direction", source, destination]:
            direction = OneWay(ProcessId(source), ProcessId(destination))
            yield _toggle(timeline, direction, is_cut=direction in cuts)
        case ["split-vote"]:
            yield from (timeline.timers.owned(name, kind) for name, kind in _split_vote(moment.servers))
        case [kind] if kind == TAKE_OVER:
            return
        case _:
            raise LookupError(move)


def _toggle(timeline: Timeline, link: Link | OneWay, *, is_cut: bool) -> Choices:
    event = Heal(link) if is_cut else Cut(link)
    kinds = (kind for kind in timeline.system.kinds if kind.name in {"cut", "heal"})
    return [action for kind in kinds for action in kind.static if action.parts[0][1] == event]


def _split_vote(servers: Sequence[Server]) -> Iterator[tuple[str, str]]:
    """Yield the (server, action kind) steps that cause a split vote.

    So many servers become candidates of one term that the remaining votes cannot elect any of them.
    """
    voters = majority(len(servers)) - 2
    if voters < 0:
        return
    running = sorted((server for server in servers if server.volatile), key=Server.leads, reverse=True)
    term = max(server.durable.current_term for server in servers) + 1
    for server in running[voters:]:
        if server.leads():  # a leader has no election timer
            yield server.id, "crash"
            yield server.id, "restart"
        for _ in range(server.durable.current_term, term):
            yield server.id, "time-out"
