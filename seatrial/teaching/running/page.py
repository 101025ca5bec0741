"""The page of a running cluster: served, or as a recording that plays offline."""

from base64 import b64encode
from itertools import count
from typing import Any
from zlib import compress

from attrs import evolve

from seatrial.checker.trace.file import serialize
from seatrial.core.errors import WrongUsage
from seatrial.render.bilingual import to_bilingual
from seatrial.render.html.page import render
from seatrial.scenarios.raft.mutation_tests import RAFT_TESTS
from seatrial.support.printable import display_json
from seatrial.support.text import say
from seatrial.teaching.running.frames import encode_stretch
from seatrial.teaching.running.moves import make_move
from seatrial.teaching.running.saving import source_until, story_until
from seatrial.teaching.running.timeline import ELECTION_TIMEOUT, Setup, Timeline
from seatrial.teaching.story_page import text_pair
from seatrial.teaching.timing.clock import MS, SECOND

ASSETS = ("unpack.js", "format.js", "links.js", "running-view.js", "running.js", "running.css")
DEFAULT_SERVERS = 5
FIRST_SEED = 1
LOOKAHEAD = 300 * MS
MAX_RUNS = 16


class RunningPage:
    """A served page. Each tab has its own run, and the least recently used run is forgotten."""

    def __init__(self, setup: Setup, *, is_paused: bool = False) -> None:
        self._initial = Timeline(setup, FIRST_SEED)
        self._is_paused = is_paused
        self._seeds = count(FIRST_SEED)
        self._runs: dict[int, Timeline] = {}
        self._mutants = {test.mutant.name: text_pair(test.mutant.description) for test in RAFT_TESTS}
        if setup.mutant is not None:
            self._mutants.setdefault(setup.mutant, text_pair(""))

    def html(self, language: str | None = None) -> str:
        """Render the page."""
        data = {"mutants": self._mutants, "isPaused": self._is_paused}
        return _page(self._initial, say("Play {}", "Raft"), data, language)

    def respond(self, request: Any) -> dict[str, Any]:
        """Start a run with a ``mutant``, or return what the page ``wants`` of a ``run`` at some ``time``.

        Raises LookupError, TypeError or ValueError for a malformed request.
        """
        if request["wants"] == "start":
            return {"run": self._start(request["mutant"])}
        if request["run"] not in self._runs:
            raise WrongUsage("this run has made room for newer ones; start over")
        timeline = self._runs.pop(request["run"])
        self._runs[request["run"]] = timeline
        time = request["time"]
        if not isinstance(time, int) or time < 0:
            raise ValueError(time)
        if timeline.last.pending and time > timeline.last.time + 10 * SECOND:  # bounds a request's work
            raise ValueError(time)
        match request["wants"]:
            case "frames":
                return encode_stretch(timeline, time, time + LOOKAHEAD)
            case "move":
                refusal = make_move(timeline, time, request["move"])
                return {"refusal": refusal and text_pair(refusal)}
            case "trace":
                trace = story_until(timeline, time).trace
                return {"name": f"{trace.id}.json", "text": serialize(trace)}
            case "test":
                return {"name": "test_story.py", "text": source_until(timeline, time)}
            case unknown:
                raise LookupError(unknown)

    def _start(self, mutant: str | None) -> int:
        if mutant is not None and mutant not in self._mutants:  # any other name could import a module
            raise LookupError(mutant)
        seed = next(self._seeds)
        self._runs[seed] = Timeline(evolve(self._initial.setup, mutant=mutant), seed)
        if len(self._runs) > MAX_RUNS:
            del self._runs[next(iter(self._runs))]
        return seed


def recording_from(setup: Setup, language: str | None = None) -> str:
    """Render an offline page on which a cluster runs undisturbed."""
    timeline = Timeline(setup, FIRST_SEED)
    data = {"recording": encode_stretch(timeline, 0, 2 * SECOND), "isPaused": True}
    return _page(timeline, say("Play {}", "Raft"), data, language)


def lesson_recording(name: str, language: str | None, lesson_url: str) -> str:
    """Implement `seatrial.teaching.recordings.recording_html`."""
    title, moves, end = {
        "election": (say("An election"), {}, 450),
        "failover": (say("A failover"), {"request": 300, "crash": 440, "restart": 800}, 1000),
    }[name]
    timeline = Timeline(Setup({"servers": DEFAULT_SERVERS}), FIRST_SEED)
    elected = timeline.moments[timeline.index_at(300 * MS)]
    (leader,) = (server.id for server in elected.servers if server.leads())
    for kind, time in moves.items():
        make_move(timeline, time * MS, [kind, leader])
    data = {"recording": encode_stretch(timeline, 0, end * MS), "isPaused": True}
    return _page(timeline, title, data, language, lesson_url)


def _page(timeline: Timeline, title: str, data: dict[str, Any], language: str | None, back: str = "") -> str:
    names = [server.id for server in timeline.last.servers]
    data = {**data, "names": names, "longestTimeout": max(ELECTION_TIMEOUT)}
    return render(
        "running.html.jinja",
        to_bilingual(title),
        language=language,
        assets=ASSETS,
        allow_fetch="recording" not in data,
        is_live="recording" not in data,
        mutants=data.get("mutants"),
        case=timeline.case,
        lesson_url=back,
        packed=b64encode(compress(display_json(data).encode(), 9)).decode(),
    )
