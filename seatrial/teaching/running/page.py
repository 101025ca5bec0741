"""Answer the requests of a running cluster's page, on a server or in the browser."""

from itertools import count
from typing import Any

from attrs import evolve

from seatrial.checker.trace.file import serialize
from seatrial.checker.trace.link import FIELDS, damaged_link, decode_link
from seatrial.checker.trace.replay import Replay
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.render.bilingual import text_pair
from seatrial.scenarios.raft.mutation_tests import RAFT_TESTS
from seatrial.teaching._answers import cite_run, replay_linked
from seatrial.teaching.running.address import FIRST_SEED, follow_link, link_of
from seatrial.teaching.running.frames import encode_run, encode_stretch
from seatrial.teaching.running.moves import make_move, possible_steps
from seatrial.teaching.running.setup import Setup, is_playable
from seatrial.teaching.running.timeline import Timeline
from seatrial.teaching.timing.clock import MS

LOOKAHEAD = 300 * MS
MAX_RUNS = 16

# The imports within methods keep Jinja and the stories out of the time that a browser needs to start.


class RunningPage:
    """The back end of the page that animates a Raft cluster. It keeps a `Timeline` for each browser tab.

    Beyond `MAX_RUNS`, the least recently used run is forgotten. New runs start from `setup`. A link may name
    `trace` by its id, even if that trace needs the user's code. `links` has the URLs of the single-step
    player and of the player with verbs. `command` starts the page's server again.
    """

    def __init__(
        self,
        setup: Setup,
        *,
        is_paused: bool = False,
        trace: Replay | None = None,
        links: tuple[str, str] = ("./", "story"),
        command: str = "",
    ) -> None:
        self._command = command
        self._setup = setup
        self._is_paused = is_paused
        self._trace = trace
        self._links = links
        self._numbers = count(1)
        self._seeds = count(FIRST_SEED)
        self._runs: dict[int, tuple[Timeline, str | None]] = {}  # each with the trace field of its link
        self._mutants = [test.mutant.name for test in RAFT_TESTS]
        if setup.mutant is not None:
            self._mutants.append(setup.mutant)

    def html(self, language: str | None = None) -> str:
        """Render the page."""
        from seatrial.teaching.running.html import served_html  # noqa: PLC0415

        return served_html(language, *self._links, is_paused=self._is_paused, command=self._command)

    def respond(self, request: Any) -> dict[str, Any]:
        """Answer one JSON request from the page. Its ``wants`` field selects the operation.

        ``start`` begins a run with a ``mutant``, and ``open`` restores one from a ``link``. Both return the
        run's number. ``frames``, ``move``, ``link``, ``steps``, ``trace``, ``test`` and ``citation`` refer
        to a ``run`` at a ``time``. Raises LookupError, TypeError or ValueError for a malformed request.
        """
        if request["wants"] == "start":
            if request["mutant"] not in {None, *self._mutants}:  # any other name could import a module
                raise LookupError(request["mutant"])
            setup = evolve(self._setup, mutant=request["mutant"])
            return {"run": self._add(Timeline(setup, next(self._seeds)), None)}
        if request["wants"] == "open":
            try:
                return self._open(str(request["link"]), forwards=bool(request.get("forwards")))
            except WrongUsage as error:
                return {"refusal": text_pair(error.args[0])}
        if request["run"] not in self._runs:
            raise WrongUsage("this run has made room for newer ones; reload the page")
        self._runs[request["run"]] = self._runs.pop(request["run"])
        time = request["time"]
        if not isinstance(time, int) or time < 0:
            raise ValueError(time)
        return _answer(*self._runs[request["run"]], time, request)

    def _open(self, link: str, *, forwards: bool) -> dict[str, Any]:
        """Restore the run in a link, and return the response to the page's ``open`` request.

        A trace that the animation cannot draw is returned as HTML in ``page``. With `forwards`, a Kubernetes
        cluster's trace returns ``isCluster`` instead, so that the browser opens the cluster's player.
        """
        fields = decode_link(link) if link else {}
        if not fields.keys() <= FIELDS:
            raise damaged_link()
        field = fields.get("trace")
        if field is None:
            mutant = fields.get("mutant", self._setup.mutant) or None
            if mutant not in {None, *self._mutants}:
                raise unknown_name("mutant", str(mutant), self._mutants)
            setup = evolve(self._setup, mutant=mutant)
        elif "mutant" in fields:
            raise damaged_link()
        else:
            replayed = replay_linked(field, self._trace)
            if not is_playable(replayed):
                from seatrial.teaching.origin import is_cluster_trace  # noqa: PLC0415
                from seatrial.teaching.running.html import linked_page  # noqa: PLC0415

                if forwards and is_cluster_trace(replayed):
                    return {"isCluster": True}
                return {"page": linked_page(replayed, link)}
            setup = Setup.playing(replayed)
        timeline, time = follow_link(setup, fields)
        details = {"link": link_of(timeline, field), "time": time, **encode_run(timeline)}
        return {"run": self._add(timeline, field), **details}

    def _add(self, timeline: Timeline, field: str | None) -> int:
        number = next(self._numbers)
        self._runs[number] = (timeline, field)
        if len(self._runs) > MAX_RUNS:
            del self._runs[next(iter(self._runs))]
        return number


def _answer(timeline: Timeline, field: str | None, time: int, request: Any) -> dict[str, Any]:  # noqa: PLR0911  # one for each request
    match request["wants"]:
        case "frames":
            return encode_stretch(timeline, time, time + LOOKAHEAD)
        case "move":
            refusal = make_move(timeline, time, request["move"])
            return {"refusal": refusal and text_pair(refusal)}
        case "link":
            return {"link": link_of(timeline, field)}
        case "steps":
            (moment,) = timeline.between(time, time)
            texts = dict.fromkeys(map(str, possible_steps(timeline, moment, request["server"])))
            return {"steps": [text_pair(text) for text in texts]}
        case "trace":
            from seatrial.teaching.running.saving import trace_until  # noqa: PLC0415

            trace = trace_until(timeline, time)
            return {"name": f"{trace.id}.json", "text": serialize(trace)}
        case "citation":
            from seatrial.teaching.running.saving import trace_until  # noqa: PLC0415

            script = timeline.setup.script
            is_scripted = timeline.moments[timeline.index_at(time)].step is not None
            return {
                "citation": cite_run(script.trace if script and is_scripted else trace_until(timeline, time))
            }
        case "test":
            from seatrial.teaching.running.saving import source_until  # noqa: PLC0415

            return {"name": "test_story.py", "text": source_until(timeline, time)}
        case unknown:
            raise LookupError(unknown)
