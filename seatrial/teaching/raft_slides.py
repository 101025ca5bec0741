"""Draw the screens of a lecture that need to know Raft: its servers, a table of quorums, and a rule to edit.

A picture of servers has the geometry of ``running-view.js``. Its marks, such as votes and clients, are a
separate group, which ``lecture.js`` copies onto the live player.
"""

from cmath import phase
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import combinations, pairwise
from math import cos, degrees, pi, sin
from typing import Any
from urllib.parse import urljoin

from seatrial.checker.trace.replay import Replay
from seatrial.core.errors import unknown_name
from seatrial.model.raft.quorum import majority, tolerated
from seatrial.render.bilingual import Bilingual
from seatrial.support.text import Identifier, clauses, joined, say
from seatrial.teaching._exercises.catalogue import EXERCISES
from seatrial.teaching._exercises.html import starter
from seatrial.teaching.course import Screen
from seatrial.teaching.lecture import Drawing, check_focus, fragment
from seatrial.teaching.live.worker import EXERCISES as EDITOR
from seatrial.teaching.running.address import FIRST_SEED
from seatrial.teaching.running.frames import FULL_RING, encode_run, encode_stretch
from seatrial.teaching.running.setup import Setup, is_playable
from seatrial.teaching.running.timeline import STEP, Moment, Timeline

Point = complex
"""A position in the picture, with x as its real part and y as its imaginary part."""

LAYERS = ("logs", "votes", "client", "timers")
"""The names in a focus that add something to the picture."""

MESSAGE_KEY = {
    ("vote", "?"): say("vote request"),
    ("vote reply", "✓"): say("vote granted"),
    ("vote reply", "✕"): say("vote refused"),
    ("append", "♥"): say("heartbeat"),
    ("append", "+1"): say("new entry"),
    ("append reply", "✓"): say("accepted"),
    ("append reply", "✕"): say("refused"),
}


class RaftSlides:
    """Draws the screens of one trace."""

    def __init__(self, replayed: Replay) -> None:
        self._replayed = replayed

    @cached_property
    def _timeline(self) -> Timeline:
        return Timeline(Setup.playing(self._replayed), FIRST_SEED)

    @cached_property
    def _run(self) -> dict[str, Any]:
        return encode_run(self._timeline)

    def draw(self, screen: Screen, step: int, player: str | None) -> Drawing | None:
        """Draw a lecture's screen: a quorum table, an exercise, or the Raft servers.

        Return None if the screen shows servers, but the trace is not of a Raft scenario or cannot be played
        up to `step`.

        Args:
            screen: What to draw.
            step: The number of steps of the trace to play first.
            player: The URL of the interactive player, if any. An exercise links to the editor next to it.

        Raises:
            WrongUsage: `screen.exercise` or a name in `screen.focus` is unknown.
        """
        if screen.members:
            rows = [(size, majority(size), tolerated(size)) for size in screen.members]
            return Drawing(fragment("quorums", rows=rows))
        if screen.exercise is not None:
            if screen.exercise not in EXERCISES:
                raise unknown_name("exercise", screen.exercise, EXERCISES)
            exercise = EXERCISES[screen.exercise]
            url = player and urljoin(player, f"{EDITOR}.html#{screen.exercise}")
            return Drawing(fragment("editor", exercise=exercise, code=starter(exercise), url=url))
        if not is_playable(self._replayed) or step > self._run["script"]["steps"]:
            return None
        check_focus(screen.focus, [*LAYERS, *self._replayed.system.processes])
        return self._servers(step, screen.focus)

    def _servers(self, step: int, focus: Sequence[str]) -> Drawing:
        names = self._run["names"]
        script = self._run["script"]
        history = self._timeline.moments[: step + 1]
        stretch = encode_stretch(self._timeline, step * STEP, step * STEP)
        (frame,) = stretch["frames"]
        points = {name: _position(index / len(names)) for index, name in enumerate(names)}
        servers = [
            {**stretch["servers"][number], "voted": _votes_cast(history, index)}
            for index, number in enumerate(frame["servers"])
        ]
        cuts = {frozenset(ends) for ends in frame["cuts"]}
        packets = [
            stretch["messages"][number]
            for number, _, due in frame["flights"]
            if due <= script["steps"] * STEP  # the player hides a message that never arrives
        ]
        writes = _latest_writes(history) if "client" in focus else {}
        ending = script["ending"] if step == script["steps"] else None
        rings = {name: min(left / FULL_RING, 1) for name, left in script["rings"][step].items()}
        markup = fragment(
            "servers",
            servers=servers,
            points=points,
            angle=lambda offset: round(degrees(phase(offset))),
            rings=rings,
            links=[(*ends, frozenset(ends) in cuts) for ends in combinations(names, 2)],
            packets=packets,
            clients={_corner(points[name], len(names)): (name, *write) for name, write in writes.items()},
            focus=focus,
            key={packet["look"]: MESSAGE_KEY.get(packet["look"]) for packet in packets},
            mutant=self._run["mutant"],
            violation=ending if ending and ending["isViolation"] else None,
            identifier=self._replayed.trace.id,
            pair=Bilingual,
        )
        description = self._describe(history, rings if "timers" in focus else {}, packets, writes)
        return Drawing(markup, joined("; ", description))

    def _describe(
        self,
        history: Sequence[Moment],
        rings: Mapping[str, float],
        packets: Sequence[Mapping[str, Any]],
        writes: Mapping[str, tuple[str, bool]],
    ) -> Iterator[str]:
        describer = self._timeline.describer
        moment = history[-1]
        for index, server in enumerate(moment.servers):
            details = [describer.state(server.id, server, server).summary]
            votes = _votes_cast(history, index)
            if len(votes) > 1:  # the server's state has only the last one
                details.append(say("voted for {}", votes))
            if server.id in rings:
                details.append(say("{}% of its election timer left", round(100 * rings[server.id])))
            yield say("{}: {}", server.id, clauses(*details))
        for ends in describer.cuts(moment.state.locals):
            yield say("{}: {}", Identifier("–".join(ends)), say("cut link"))  # noqa: RUF001  # as in the player
        for packet in packets:
            meaning = MESSAGE_KEY.get(packet["look"], say("message"))
            yield say("{}: {}", Identifier(" → ".join(packet["ends"])), meaning)
        for name, (value, is_answered) in writes.items():
            outcome = say("acknowledged") if is_answered else say("no answer")
            route = joined(" → ", (say("client"), name))
            yield say("{}: {}", route, clauses(say("write {}", value), outcome))


def _position(turns: float) -> Point:
    """Return the point of the ring of servers that is this part of a turn from its top."""
    return complex(round(232 * sin(2 * pi * turns)), round(-204 * cos(2 * pi * turns)))


def _votes_cast(history: Sequence[Moment], index: int) -> list[str]:
    """Return the servers that one has voted for in its current term. Only a bug gives more than one."""
    states = [moment.servers[index].durable for moment in history]
    votes = (state.voted_for for state in states if state.current_term == states[-1].current_term)
    return [*dict.fromkeys(filter(None, votes))]


def _latest_writes(history: Sequence[Moment]) -> dict[str, tuple[str, bool]]:
    """Return the value of each server's latest write, oldest first, and whether its client has an answer.

    The client has one once that server has committed the write as the leader of the same term.
    """
    writes: dict[str, tuple[str, bool]] = {}
    for step, (before, after) in enumerate(pairwise(history), start=1):
        if after.action is None or after.action.kind != "request":
            continue
        for index, (old, new) in enumerate(zip(before.servers, after.servers, strict=True)):
            log = new.durable.log
            if len(log) > len(old.durable.log):
                later = (moment.servers[index] for moment in history[step:])
                is_answered = any(
                    server.running().commit_index >= len(log)
                    for server in later
                    if server.leads() and server.durable.current_term == log[-1].term
                )
                writes.pop(new.id, None)
                writes[new.id] = (str(log[-1].value), is_answered)
    return writes


def _corner(server: Point, count: int) -> Point:
    """Return the centre of a server's client: the nearest corner that the ring of servers leaves free."""
    side = -1 if server.real < 0 else 1
    return complex(side * 290, 225) if server.imag > 0 and count > 3 else complex(side * 250, -245)
