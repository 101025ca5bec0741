"""Draw the screens of a lecture that need to know Raft: its servers, a table of quorums, and a rule to edit.

A picture of servers has the geometry of ``running-view.js``. Its marks, such as votes and clients, are a
separate group, which ``lecture.js`` copies onto the live player.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import combinations, pairwise
from math import atan2, cos, degrees, hypot, pi, sin
from typing import Any
from urllib.parse import urljoin

from attrs import frozen

from seatrial.checker.trace.replay import Replay
from seatrial.core.errors import unknown_name
from seatrial.model.raft.quorum import majority, tolerated
from seatrial.model.raft.state import Server
from seatrial.render.bilingual import Bilingual
from seatrial.support.text import Identifier, clauses, joined, say
from seatrial.teaching._exercises.catalogue import EXERCISES
from seatrial.teaching._exercises.html import starter
from seatrial.teaching._lecture import Drawing, check_focus, fragment
from seatrial.teaching.course import Screen
from seatrial.teaching.live.worker import EXERCISES as EDITOR
from seatrial.teaching.running.address import FIRST_SEED
from seatrial.teaching.running.frames import encode_run, encode_stretch
from seatrial.teaching.running.setup import Setup, is_playable
from seatrial.teaching.running.timeline import STEP, Moment, Timeline

Point = tuple[float, float]

RADIUS = 58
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


@frozen
class _Write:
    """A client's write at a server. It is answered once that server has committed it as the leader."""

    server: str
    value: str
    is_answered: bool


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
        """Return the drawing of a screen, or None if it is not about Raft. `player` is the live page's URL.

        Raises WrongUsage for an unknown focus or exercise.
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
        check_focus(screen.focus, [*LAYERS, *self._run["names"]])
        return self._servers(step, screen.focus)

    def _servers(self, step: int, focus: Sequence[str]) -> Drawing:
        names = self._run["names"]
        script = self._run["script"]
        history = self._timeline.moments[: step + 1]
        stretch = encode_stretch(self._timeline, step * STEP, step * STEP)
        (frame,) = stretch["frames"]
        points = {name: _position(index, len(names)) for index, name in enumerate(names)}
        servers = [
            {
                **stretch["servers"][number],
                "point": points[name],
                "ring": _ring(script, name, step),
                "voted": _votes_cast(history, index) if "votes" in focus else [],
                "has_rival": _has_rival(history[-1].servers, index),
                "is_faded": name not in focus and not {*focus}.isdisjoint(names),
            }
            for index, (name, number) in enumerate(zip(names, frame["servers"], strict=True))
        ]
        cuts = {frozenset(ends) for ends in frame["cuts"]}
        links = [(points[a], points[b], frozenset((a, b)) in cuts) for a, b in combinations(names, 2)]
        packets = [
            _packet(stretch["messages"][number], points)
            for number, _, due in frame["flights"]
            if due <= script["steps"] * STEP  # the player hides a message that never arrives
        ]
        writes = _latest_writes(history) if "client" in focus else []
        clients = {}
        for write in writes:
            corner = _corner(points[write.server], len(names))
            clients[corner] = (write, _arrow(corner, points[write.server], is_reply=write.is_answered))
        ending = script["ending"] if step == script["steps"] else None
        markup = fragment(
            "servers",
            servers=servers,
            links=links,
            packets=packets,
            clients=clients,
            focus=focus,
            key={packet["look"]: MESSAGE_KEY.get(packet["look"]) for packet in packets},
            mutant=self._run["mutant"],
            violation=ending if ending and ending["isViolation"] else None,
            identifier=self._replayed.trace.id,
            pair=Bilingual,
        )
        return Drawing(markup, joined("; ", self._describe(history[-1], packets, writes)))

    def _describe(
        self, moment: Moment, packets: Sequence[Mapping[str, Any]], writes: Sequence[_Write]
    ) -> Iterator[str]:
        describer = self._timeline.describer
        for server in moment.servers:
            yield say("{}: {}", server.id, describer.state(server.id, server, server).summary)
        for ends in describer.cuts(moment.state.locals):
            yield say("{}: {}", Identifier("–".join(ends)), say("cut link"))  # noqa: RUF001  # as in the player
        for packet in packets:
            meaning = MESSAGE_KEY.get(packet["look"], say("message"))
            yield say("{}: {}", Identifier(" → ".join(packet["ends"])), meaning)
        for write in writes:
            outcome = say("acknowledged") if write.is_answered else say("no answer")
            yield say("{}: {}", say("client"), clauses(say("write {}", write.value), write.server, outcome))


def _position(index: int, count: int) -> Point:
    angle = 2 * pi * index / count
    return round(232 * sin(angle), 1), round(-204 * cos(angle), 1)


def _ring(script: Mapping[str, Any], name: str, step: int) -> float:
    """Return the share of a server's election timer that is left."""
    left: float = script["rings"][step].get(name, 0) / script["fullRing"]
    return min(left, 1)


def _votes_cast(history: Sequence[Moment], index: int) -> list[str]:
    """Return the servers that one has voted for in its current term. Only a bug gives more than one."""
    states = [moment.servers[index].durable for moment in history]
    votes = (state.voted_for for state in states if state.current_term == states[-1].current_term)
    return [*dict.fromkeys(filter(None, votes))]


def _has_rival(servers: Sequence[Server], index: int) -> bool:
    """Return whether a server leads a term that another one leads too."""
    terms = [server.durable.current_term for server in servers if server.leads()]
    return servers[index].leads() and terms.count(servers[index].durable.current_term) > 1


def _latest_writes(history: Sequence[Moment]) -> list[_Write]:
    """Return the latest write at each server, from the oldest to the newest."""
    writes: dict[str, _Write] = {}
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
                writes[new.id] = _Write(new.id, str(log[-1].value), is_answered)
    return [*writes.values()]


def _corner(server: Point, count: int) -> Point:
    """Return the centre of a server's client: the nearest corner that the ring of servers leaves free."""
    x, y = server
    side = -1 if x < 0 else 1
    return (side * 290, 225) if y > 0 and count > 3 else (side * 250, -245)


def _arrow(client: Point, server: Point, *, is_reply: bool) -> str:
    """Return the SVG path of an arrow between the edges of a client's box and of a server."""
    dx = server[0] - client[0]
    dy = server[1] - client[1]
    length = hypot(dx, dy)
    inside_box = 1 / max(abs(dx) / 78, abs(dy) / 48)
    shares = [inside_box, 1 - (RADIUS + 12) / length]
    if is_reply:
        shares.reverse()
    tail, tip = (complex(client[0] + dx * share, client[1] + dy * share) for share in shares)
    back = 16 * (tail - tip) / abs(tail - tip)
    corners = (tail, tip, tip + back * (1 + 0.6j), tip + back * (1 - 0.6j), tip)
    return "M" + "L".join(f"{corner.real:.0f} {corner.imag:.0f}" for corner in corners)


def _packet(message: Mapping[str, Any], points: Mapping[str, Point]) -> dict[str, Any]:
    """Place a message beside its sender, in the lane of its direction."""
    (x1, y1), (x2, y2) = (points[name] for name in message["ends"])
    length = hypot(x2 - x1, y2 - y1) or 1  # a server can send to itself
    ahead = (RADIUS + 20) / length
    aside = 12 / length
    point = (x1 + (x2 - x1) * ahead - (y2 - y1) * aside, y1 + (y2 - y1) * ahead + (x2 - x1) * aside)
    return {**message, "point": point, "angle": degrees(atan2(y2 - y1, x2 - x1))}
