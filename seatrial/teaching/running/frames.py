"""Encode a timed run as JSON for ``running.js``: its constant data, and the frames of a time interval."""

from collections.abc import Iterator
from itertools import pairwise
from typing import Any

from seatrial.checker.trace.file import SCRIPTED
from seatrial.checker.trace.replay import Replay
from seatrial.core.process import Message
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    PreVoteResponse,
    RequestPreVote,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.service import messages as service
from seatrial.model.raft.snapshots.state import InstallSnapshot, SnapshotServer
from seatrial.model.raft.state import Configuration, Server
from seatrial.model.raft.transfer.state import TimeoutNow
from seatrial.registry.catalogue import find_mutant
from seatrial.render.bilingual import text_pair
from seatrial.support.text import Identifier, as_typed, say
from seatrial.teaching.running.address import FIRST_SEED
from seatrial.teaching.running.setup import Setup
from seatrial.teaching.running.timeline import STEP, BugEffect, Moment, Timeline
from seatrial.teaching.running.timers import ELECTION_TIMEOUT, Timer
from seatrial.teaching.timing.clock import SECOND

RECORDED_TIME = 2 * SECOND

FULL_RING = 8
"""The number of a trace's steps in which a full ring runs out."""


def record(setup: Setup) -> dict[str, Any]:
    """Return precomputed animation data for a page without Python.

    It has the whole trace if `setup` plays one, and otherwise the first `RECORDED_TIME` of a run without
    moves.
    """
    timeline = Timeline(setup, FIRST_SEED)
    end = RECORDED_TIME if setup.script is None else timeline.last.time
    return {**encode_run(timeline), "recording": encode_stretch(timeline, 0, end)}


def encode_run(timeline: Timeline) -> dict[str, Any]:
    """Return the JSON data that is constant during a run, such as the servers, properties and mutant.

    If the run plays a trace, ``script`` has its title and captions. Its ``ending`` is the trace's outcome,
    provided that all the steps could be played.
    """
    case = timeline.case
    steps = max(moment.step or 0 for moment in timeline.moments)
    about = case.scenario.summary
    if case.mutant is not None:
        mutant, _ = find_mutant(case.scenario, case.mutant)
        about = mutant.description if mutant.protocol.__doc__ else ""  # else it describes the protocol
    run = {
        "names": [server.id for server in timeline.last.servers],
        "longestTimeout": max(ELECTION_TIMEOUT),
        "properties": [text_pair(prop.name) for prop in case.scenario.properties if not prop.is_witness],
        "mutant": case.mutant,
        "about": text_pair(about),
        "script": None,
    }
    if (script := timeline.setup.script) is None:
        return run
    trace = script.trace
    ending: dict[str, Any] | None = None
    if (
        script.finding
        and trace.property != SCRIPTED
        and (case.mutant, steps) == (trace.mutant, len(script.run))
    ):
        text = text_pair(timeline.describer.reword(script.finding))
        is_violation = not script.is_witness and not script.undetermined
        ending = {"text": text, "property": trace.property, "isViolation": is_violation, "loop": trace.loop}
        is_lasting = trace.loop is not None or trace.settled
        ending["step"] = steps if is_lasting or script.seen_after is None else script.seen_after
    captions = [[start, text_pair(text)] for start, text in _captions(timeline, script)]
    title = text_pair(trace.title or as_typed(trace.id))
    details = {"title": title, "steps": steps, "stepTime": STEP, "captions": captions, "ending": ending}
    bug_steps = {moment.bug.step for moment in timeline.moments if moment.bug and moment.bug.step}
    rings = {"rings": _rings(timeline), "fullRing": FULL_RING}
    return {**run, "script": {**details, **rings, "bugSteps": sorted(bug_steps)}}


def _rings(timeline: Timeline) -> list[dict[str, int]]:
    """Return, after each step of a trace, the number of steps that are left on each election timer.

    A trace has no clock, so the lengths are chosen to agree with it. A timer restarts where Raft restarts it,
    and runs out exactly where the trace has its timeout.
    """
    moments = [moment for moment in timeline.moments if moment.step is not None]
    rings: list[dict[str, int]] = [{} for _ in moments]
    for index, server in enumerate(moments[0].servers):
        timeouts = timeline.timers.owned(server.id, "time-out")
        for start, end in pairwise([0, *_timer_restarts(timeline, moments, index), len(moments)]):
            runs_out = end < len(moments) and moments[end].action in timeouts
            due = end if runs_out else max(end + 2, start + FULL_RING - index % 3)
            if _has_timer(moments[start].servers[index]):
                for step in range(start, end):
                    rings[step][server.id] = due - step
    return rings


def _timer_restarts(timeline: Timeline, moments: list[Moment], index: int) -> Iterator[int]:
    """Yield the steps that start, restart or stop the election timer of the server with this index."""
    for step, (before, after) in enumerate(pairwise(moments), start=1):
        server = after.servers[index]
        resets = timeline.timers.resets(before.state, after.action, after.state) if after.action else {}
        if Timer("election", server.id) in resets or _has_timer(server) != _has_timer(before.servers[index]):
            yield step


def _has_timer(server: Server) -> bool:
    return server.volatile is not None and not server.leads()


def _captions(timeline: Timeline, script: Replay) -> list[tuple[int, str]]:
    """Return the first step and the title of each phase: the trace's own, or else a figure's panels."""
    if script.trace.captions:
        return [(caption.start, caption.text) for caption in script.trace.captions]
    states = [moment.state.locals for moment in timeline.moments if moment.step is not None]
    panels = timeline.case.scenario.description.figure_panels(states)
    titles = [say("({}) {}", letter, title) if letter else title for letter, title in panels.values()]
    return list(zip([0, *panels], titles, strict=False))


def encode_stretch(timeline: Timeline, start: int, end: int) -> dict[str, Any]:
    """Return the animation frames from `start` to `end` as JSON, simulating further if necessary.

    Frames refer to server states, messages and events by their indexes in shared lists. ``isLast`` is true if
    the trace being played ends within the interval.
    """
    is_last = timeline.last.step is not None and timeline.last.time <= end
    if is_last:
        end = timeline.last.time
    moments = {moment.time: moment for moment in timeline.between(min(start, end), end)}
    names = {server.id for server in timeline.last.servers}
    servers: dict[Server, int] = {}
    messages: dict[Message, int] = {}
    events: dict[str, int] = {}
    frames = [
        {
            "time": time,
            "step": moment.step,
            "servers": [servers.setdefault(server, len(servers)) for server in moment.servers],
            "timers": _election_timers(moment),
            "flights": [
                [messages.setdefault(message, len(messages)), item.start, item.due]
                for item in moment.pending
                if isinstance(message := item.cause, Message)
                and {message.source, message.destination} <= names
            ],
            "cuts": timeline.describer.cuts(moment.state.locals),
            "oneWay": [list(ends) for ends in timeline.environment(moment.state).one_way_cuts],
            "events": [events.setdefault(event, len(events)) for event in moment.notable],
            "violations": {item.prop.name: text_pair(item.message) for item in moment.violations},
            "bug": moment.bug and _encode_bug(moment.bug),
        }
        for time, moment in moments.items()
    ]
    return {
        "end": end,
        "isLast": is_last,
        "frames": frames,
        "servers": [_encode_server(timeline, server) for server in servers],
        "messages": [_encode_message(message) for message in messages],
        "events": [text_pair(timeline.describer.reword(event)) for event in events],
    }


def _encode_bug(bug: BugEffect) -> dict[str, Any]:
    deviation = bug.deviation
    rule = Identifier(deviation.rule)
    text = say("{} returned {}; the correct rule returns {}", rule, deviation.mutated, deviation.correct)
    return {"time": bug.time, "step": bug.step, "text": text_pair(text)}


def _election_timers(moment: Moment) -> dict[str, int]:
    """Return the time at which each server's election timer expires.

    A timer that only retries an election which the model refused is left out.
    """
    return {
        item.cause.server: item.due
        for item in moment.pending
        if isinstance(item.cause, Timer) and item.cause.name == "election"
        if item.due - item.start >= min(ELECTION_TIMEOUT)
    }


def _encode_server(timeline: Timeline, server: Server) -> dict[str, Any]:
    volatile = server.volatile
    vote = server.durable.voted_for
    view = timeline.describer.state(server.id, server, server)
    assert view.figure is not None, "Raft draws every server"
    log = server.durable.log
    return {
        "name": server.id,
        "role": text_pair(view.figure.role),
        "term": server.durable.current_term,
        "vote": text_pair(say("voted for {}", vote) if vote else ""),
        "votes": len(volatile.votes_granted) if volatile else 0,
        "commit": volatile.commit_index if volatile else 0,
        "log": [entry.term for entry in log],
        "values": ["cfg" if isinstance(entry.value, Configuration) else str(entry.value) for entry in log],
        "committed": [box.is_final for box in view.figure.boxes],
        "compacted": server.snapshot.index if isinstance(server, SnapshotServer) else 0,
        "progress": {
            item.peer: [item.next_index, item.match_index]
            for item in sorted(volatile.progress if volatile else (), key=lambda item: item.peer)
        },
        "fields": [[text_pair(field.name), text_pair(field.value)] for field in view.fields],
    }


def _encode_message(message: Message) -> dict[str, Any]:
    ends = [message.source, message.destination]
    return {"ends": ends, "look": _look(message.payload), "text": text_pair(str(message))}


def _look(payload: object) -> tuple[str, str]:  # noqa: PLR0911  # one return for each kind of message
    """Return the CSS classes and the symbol of a message."""
    match payload:
        case RequestVote() | RequestPreVote():
            return "vote", "?"
        case RequestVoteResponse(vote_granted=granted) | PreVoteResponse(vote_granted=granted):
            return "vote reply", "✓" if granted else "✕"
        case TimeoutNow():
            return "vote", "!"
        case AppendEntries(entries=entries):
            return "append", f"+{len(entries)}" if entries else "♥"
        case AppendEntriesResponse(success=success):
            return "append reply", "✓" if success else "✕"
        case InstallSnapshot():
            return "append", "S"
        case service.Heartbeat() | service.LeaseRequest() | service.ReadIndexRequest():
            return "append", "R"
        case service.HeartbeatResponse() | service.LeaseGrant() | service.ReadIndexResponse():
            return "append reply", "R"
        case _:
            raise TypeError(f"cannot draw {payload}")
