"""The player's interventions in a timed run. Each is a few actions of the model."""

from collections.abc import Iterator, Sequence

from seatrial.core.faults import ENVIRONMENT, Cut, Heal
from seatrial.core.process import Event
from seatrial.core.system import Action
from seatrial.model.raft.events import ClientRequest, Crash, ElectionTimeout, Restart
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Server, ServerId, Value
from seatrial.support.text import say
from seatrial.teaching.running.timeline import MAX_REQUESTS, Moment, Timeline
from seatrial.teaching.timing.raft_time import RaftClock


def make_move(timeline: Timeline, time: int, move: Sequence[str]) -> str | None:
    """Make a move, such as ``["crash", "n1"]``, in place of all that followed `time`.

    If it is not possible, return the reason and change nothing. Raises LookupError for an unknown move.
    """
    index = timeline.index_at(time)
    moment = timeline.moments[index]
    if move[0] == "request" and moment.state.locals[-1].requests >= MAX_REQUESTS:
        return say("A run takes at most {} requests. Rewind or start over.", MAX_REQUESTS)
    actions = list(_actions(timeline.clock, moment, move))
    if not actions or timeline.system.step(moment.state, actions[0]) is None:
        return say("That move is not possible here.")
    del timeline.moments[index + 1 :]
    for action in actions:
        timeline.take(action, time)
    return None


def _actions(clock: RaftClock, moment: Moment, move: Sequence[str]) -> Iterator[Action]:
    request = ClientRequest(Value(f"v{moment.state.locals[-1].requests + 1}"))
    events = {"crash": Crash(), "restart": Restart(), "time-out": ElectionTimeout(), "request": request}
    match move:
        case [kind, name] if kind in events:
            yield clock.action(ServerId(name), events[kind])
        case ["lose" | "duplicate" as kind, text]:
            yield from (
                clock.message_action(kind, item) for item in moment.state.messages if str(item) == text
            )
        case ["toggle-links", name, *peers]:
            links = [frozenset((ServerId(name), ServerId(peer))) for peer in peers]
            intact = [link for link in links if link not in moment.cuts]
            changes = map(Cut, intact) if intact else map(Heal, links)
            yield from (clock.action(ENVIRONMENT, change) for change in changes)
        case ["split-vote"]:
            yield from (clock.action(name, event) for name, event in _split_vote(moment.servers))
        case _:
            raise LookupError(move)


def _split_vote(servers: Sequence[Server]) -> Iterator[tuple[ServerId, Event]]:
    """Make so many servers candidates of one term that the remaining votes cannot elect any of them."""
    voters = majority(len(servers)) - 2
    if voters < 0:
        return
    running = sorted((server for server in servers if server.volatile), key=Server.leads, reverse=True)
    term = max(server.durable.current_term for server in servers) + 1
    for server in running[voters:]:
        if server.leads():  # a leader has no election timer
            yield server.id, Crash()
            yield server.id, Restart()
        for _ in range(server.durable.current_term, term):
            yield server.id, ElectionTimeout()
