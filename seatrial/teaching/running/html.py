"""Render the page of a running cluster: for a server, for a static site, or as a recording."""

from collections.abc import Mapping
from pathlib import Path
from shlex import quote
from typing import Any

from attrs import evolve

from seatrial.checker.trace.library import SHIPPED, traces_in
from seatrial.checker.trace.replay import Replay
from seatrial.render.bilingual import to_bilingual
from seatrial.render.html.citation import page_citation
from seatrial.render.html.page import pack_data, render, trace_html
from seatrial.render.narration.narrator import narrate
from seatrial.scenarios.raft.mutation_tests import RAFT_TESTS
from seatrial.support.text import say
from seatrial.teaching.running.address import FIRST_SEED
from seatrial.teaching.running.frames import encode_run, encode_stretch, record
from seatrial.teaching.running.moves import make_move
from seatrial.teaching.running.setup import DEFAULT_SERVERS, Setup
from seatrial.teaching.running.timeline import Timeline
from seatrial.teaching.timing.clock import MS

ASSETS = (
    "unpack.js",
    "format.js",
    "links.js",
    "checksum.js",
    "connection.js",
    "running-view.js",
    "running-logs.js",
    "running-inspector.js",
    "running.js",
    "running.css",
    "presented.css",
    "marks.css",
)


def recording_from(setup: Setup, language: str | None = None) -> str:
    """Render an offline page with the recording of a setup."""
    return _page({**cited_record(setup), "isPaused": True}, say("Play {}", "Raft"), language, {})


def cited_record(setup: Setup) -> dict[str, Any]:
    """Return the recording of a setup, with the citation of the trace that it plays, if there is one."""
    recording = record(setup)
    if setup.script and setup.script.trace.mutant == setup.mutant:
        recording["citation"] = page_citation(setup.script)
    return recording


def lesson_recording(name: str, lesson_url: str) -> str:
    """Render the offline animation ``election`` or ``failover``, with a link back to its lesson."""
    title, moves, end = {
        "election": (say("An election"), {}, 450),
        "failover": (say("A failover"), {"request": 300, "crash": 440, "restart": 800}, 1000),
    }[name]
    timeline = Timeline(Setup({"servers": DEFAULT_SERVERS}), FIRST_SEED)
    (elected,) = timeline.between(300 * MS, 300 * MS)
    (leader,) = (server.id for server in elected.servers if server.leads())
    for kind, time in moves.items():
        make_move(timeline, time * MS, [kind, leader])
    data = {**encode_run(timeline), "recording": encode_stretch(timeline, 0, end * MS), "isPaused": True}
    return _page(data, title, None, {say("Back to the lesson"): lesson_url})


def served_html(
    language: str | None, steps_url: str, story_url: str, *, is_paused: bool, command: str
) -> str:
    """Render the animation's HTML page for a local server, from which the page fetches its frames."""
    links: dict[str, str] = {say("Single steps"): steps_url, say("High-level actions"): story_url}
    return _page(
        {"isLive": True, "isPaused": is_paused}, say("Play {}", "Raft"), language, links, command=command
    )


def site_html(site: Mapping[str, Any], home: str) -> str:
    """Render the animation's HTML page for a static site, where Python runs in the browser.

    `site` is the configuration for ``connection.js``, and `home` is the URL of the site's index.
    """
    data = {**record(Setup({"servers": DEFAULT_SERVERS})), "isLive": True, "isPaused": False, "site": site}
    return _page(data, say("Play {}", "Raft"), None, {}, home)


def linked_page(replayed: Replay, link: str) -> str:
    """Render a link's trace as an HTML page with a diagram.

    Its reader has no file, so its command replays the link.
    """
    narrative = evolve(narrate(replayed), find_command=lambda: f"seatrial replay {quote(link)}")
    return trace_html(narrative, citation=page_citation(replayed, Path(link)))


def _page(
    data: Mapping[str, Any],
    title: str,
    language: str | None,
    links: Mapping[str, str],
    home: str | None = None,
    *,
    command: str = "",
) -> str:
    is_live = data.get("isLive", False)
    mutants = [test.mutant for test in RAFT_TESTS] if is_live else []
    bugs = [(mutant, traces_in(SHIPPED / "zoo" / f"{mutant.name}.json")[0]["id"]) for mutant in mutants]
    return render(
        "running.html.jinja",
        to_bilingual(title),
        language=language,
        assets=ASSETS,
        allow_fetch=is_live,
        allow_frames=is_live,
        is_live=is_live,
        bugs=bugs,
        home=home,
        command=command,
        can_cite=is_live or data.get("citation"),
        links={text: url for text, url in links.items() if url},
        packed=pack_data(data),
    )
