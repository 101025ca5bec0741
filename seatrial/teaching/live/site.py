"""Write the directory of a gallery that holds the live pages, Python, and the recordings of its traces."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from urllib.parse import quote

from seatrial.checker.stepping.short_link import shortest_field
from seatrial.checker.trace.link import encode_link, is_built_in
from seatrial.checker.trace.replay import Replay
from seatrial.core.errors import WrongUsage
from seatrial.render.templating import read
from seatrial.support.atomic import write_file
from seatrial.support.printable import display_json
from seatrial.support.text import say
from seatrial.teaching._exercises.html import exercise_pages
from seatrial.teaching.gallery import OUTAGE, Live
from seatrial.teaching.live.bundle import STANDARD_LIBRARY
from seatrial.teaching.live.bytecode import compiled_bundle
from seatrial.teaching.live.worker import CLUSTERS, EXERCISES, RAFT
from seatrial.teaching.origin import is_cluster_trace
from seatrial.teaching.running.html import cited_record, site_html
from seatrial.teaching.running.setup import Setup, is_playable
from seatrial.teaching.story_page import LiveStory

DIRECTORY = "live"
PLAYER = f"{RAFT}.html"
"""The page that opens links. The gallery's index forwards them to it."""

CLUSTER = f"{CLUSTERS[0]}.html"
"""The page to which the `PLAYER` forwards the links of a whole cluster."""

BUNDLE = "seatrial.bin"


def write_live(
    gallery: Path, pyodide: Mapping[str, bytes], traces: Mapping[Path, Replay], *, is_homework: bool = False
) -> Live:
    """Write the live pages into a gallery, and return their URLs for its other pages.

    Raises WrongUsage if that fails, or would replace a file of the user's.
    """
    directory = gallery / DIRECTORY
    try:
        directory.mkdir(parents=True, exist_ok=True)
        if any(directory.iterdir()) and not (directory / PLAYER).exists():
            raise WrongUsage(
                f"{directory} exists, and seatrial did not write it; move it, or choose another directory"
            )
        for name, content in _files(pyodide, traces, is_homework=is_homework):
            write_file(directory / name, content)
    except OSError as error:
        raise WrongUsage(
            f"{directory} cannot be written: {error.strerror}; choose another directory"
        ) from error
    players = {}
    for replayed in traces.values():
        if is_playable(replayed) or is_cluster_trace(replayed):
            with suppress(WrongUsage):  # it needs the user's code
                link = encode_link({"trace": shortest_field(replayed.trace), "step": ""})
                page = PLAYER if is_playable(replayed) else CLUSTER
                players[replayed.trace.id] = f"{DIRECTORY}/{page}{link}"
    players[OUTAGE] = f"{DIRECTORY}/{CLUSTER}{encode_link({'trace': OUTAGE, 'step': ''})}"
    pages: dict[str, str] = {
        say("Run a Raft cluster"): f"{DIRECTORY}/{PLAYER}",
        say("Break a Kubernetes cluster"): f"{DIRECTORY}/{CLUSTER}",
        say("Watch an outage: a zone is lost"): f"{DIRECTORY}/{CLUSTER}{encode_link({'trace': OUTAGE})}",
        say("Edit a rule of Raft"): f"{DIRECTORY}/{EXERCISES}.html",
    }
    return Live(pages, players)


def _files(
    pyodide: Mapping[str, bytes], traces: Mapping[Path, Replay], *, is_homework: bool
) -> Iterator[tuple[str, bytes]]:
    """Yield the name and the content of each file, beginning with the `PLAYER`, which marks them as ours.

    A built-in trace of the gallery is shown before Python has loaded: as a recording, or on its own page.
    """
    bundle = compiled_bundle(pyodide)
    files = {  # nginx does not serve .mjs as JavaScript
        name.replace(".mjs", ".js"): content for name, content in pyodide.items() if name != STANDARD_LIBRARY
    }
    files |= {BUNDLE: bundle, "worker.js": read("worker.js").encode()}
    previews = {}
    outages = [OUTAGE]
    replays = {replayed.trace.id: replayed for replayed in traces.values()}
    for path, replayed in traces.items():
        trace = replayed.trace
        if not is_built_in(trace.as_json()):
            continue
        if is_playable(replayed):
            previews[trace.id] = f"{trace.id}.json"
            files[previews[trace.id]] = display_json(cited_record(Setup.playing(replayed))).encode()
        elif is_cluster_trace(replayed):
            outages.append(trace.id)
        else:
            previews[trace.id] = f"../{quote(path.stem)}.html"
    for outage in dict.fromkeys(outages):
        previews[outage] = CLUSTER
        cluster = LiveStory.of(CLUSTERS[0], replays.get(outage))
        files[f"{outage}.json"] = display_json(cluster.preview(outage)).encode()
    site = {
        "bundle": f"{BUNDLE}?{sha256(bundle).hexdigest()[:8]}",  # a browser must not use an older one
        "bytes": len(bundle),
    }
    raft = {**site, "scenario": RAFT, "previews": previews, "cluster": CLUSTER}
    yield PLAYER, site_html(raft, "../index.html").encode()
    for scenario in CLUSTERS:
        page = LiveStory.of(scenario).html(site={**site, "scenario": scenario, "previews": outages})
        yield f"{scenario}.html", page.encode()
    yield from exercise_pages(f"{EXERCISES}.html", {**site, "scenario": EXERCISES}, is_homework=is_homework)
    yield from files.items()
