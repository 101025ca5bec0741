"""The ``play`` command."""

import re
import shlex
import webbrowser
from collections.abc import Mapping
from contextlib import ExitStack, suppress
from itertools import pairwise
from pathlib import Path
from threading import Thread

import click
from attrs import evolve

from seatrial.checker.case import Case, make_case, recorded_case
from seatrial.checker.start import recorded_run
from seatrial.checker.stepping.linked_model import on_model
from seatrial.checker.trace.file import Trace, serialize
from seatrial.checker.trace.library import is_trace_id
from seatrial.checker.trace.link import FIELDS, decode_link, encode_link, is_link
from seatrial.checker.trace.recent import remember
from seatrial.checker.trace.replay import Replay, replay
from seatrial.checker.trace.trust import trust_options
from seatrial.cli.errors import mentioning_mutant
from seatrial.cli.options import COUNT, Output, format_for, language_option, mutant_option
from seatrial.cli.output import write_text
from seatrial.cli.scenario_command import ScenarioCommand, refuse_events_parameters
from seatrial.cli.screen import print_result, progress_line
from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import find_scenario
from seatrial.render.bilingual import HTML_LANGUAGES
from seatrial.scripting.cluster import Cluster
from seatrial.stored.corrections import MODEL_OF_UNNUMBERED_LINKS
from seatrial.teaching.origin import Origin, is_cluster_trace, with_shape
from seatrial.teaching.play import LivePage, encode_run, play_html
from seatrial.teaching.running.address import follow_link
from seatrial.teaching.running.html import recording_from
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.saving import trace_until
from seatrial.teaching.running.setup import DEFAULT_SERVERS, SETTINGS, Setup, is_playable
from seatrial.teaching.server import PageServer
from seatrial.teaching.step_link import StepLink
from seatrial.teaching.story import LINK_PREFIX, console_of, play_command, trace_from_story_link
from seatrial.teaching.story_page import DEFAULT_DEPTH, LiveStory, story_html

STORY_ROUTE = "story"
RUNNING_ROUTE = "live"
FIGURES = {
    "figure-7": "seatrial.scenarios.raft.figures:figure_7",
    "figure-8": "seatrial.scenarios.raft.figures:figure_8",
}


class _PlayCommand(ScenarioCommand):
    """Also takes a figure of the Raft paper as the scenario, and remembers the command for its page."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        expanded = [  # after an option, the word is its value
            word if re.fullmatch(r"-\w|--[\w-]+", before) else FIGURES.get(word, word)
            for before, word in pairwise(["", *args])
        ]
        ctx.params["is_figure"] = expanded != args
        kept = (
            word for before, word in pairwise(["", *args]) if "--run" not in {before, word.partition("=")[0]}
        )
        ctx.params["command"] = shlex.join(["seatrial", "play", *kept])
        return super().parse_args(ctx, expanded)


@click.command(cls=_PlayCommand)
@mutant_option
@language_option
@click.option(
    "--run",
    metavar="ADDRESS",
    help="Open the run in the address of a page that this command has served. With -o, or with any other "
    "link of a page, convert the run into a trace for seatrial replay.",
)
@click.option(
    "--events",
    type=COUNT,
    help="With -o and the full Kubernetes model, include N failures and repairs in a row. "
    f"[default: {DEFAULT_DEPTH}]",
)
@click.option(
    "--logs", metavar="LOGS", help='Start raft with these terms in its logs, as in "1 1 2 / 1 1 / ?".'
)
@click.option("-o", "--output", type=Output(), help="Write to this file instead of opening a browser.")
def play(  # noqa: PLR0917  # click passes every option by name
    scenario: str,
    given: Mapping[str, object],
    mutant: str | None,
    language: str | None,
    run: str | None,
    events: int | None,
    output: Path | None,
    *,
    logs: str | None = None,
    is_figure: bool = False,
    command: str = "",
) -> int:
    """Step through SCENARIO interactively in a browser.

    SCENARIO is a built-in name or my_module:scenario. By default a local server computes each step, without
    bounds, until you press Ctrl-C. With -o, the bounded model is written to one HTML file that works offline.
    In the full Kubernetes model, you click hosts, links and zones to make them fail. raft, figure-7 and
    figure-8 open a simulator that runs by itself.
    """
    refuse_events_parameters(given)
    format_for(output, ["html" if run is None else "json"])  # refuses the suffix of another format
    html_language = HTML_LANGUAGES.get(language or "")
    address = None if run is None or output else _served_address(run)
    run = run if address is None else None
    has_logs = is_figure or logs is not None
    if logs is not None and (scenario != "raft" or given or run is not None):
        raise WrongUsage("--logs sets up the scenario raft; use it without parameters and without --run")
    with mentioning_mutant(scenario, mutant):
        setup = _running_setup(scenario, given, mutant, logs, is_figure=is_figure)
        if not given and mutant is None:
            given = find_scenario(scenario).play_parameters
        case = make_case(scenario, setup.settings if setup and is_figure else given, mutant)
        if address and is_link(address) and is_trace_id(identifier := decode_link(address).get("trace", "")):
            return play_trace(replay(identifier), None, address)  # the case has imported the user's code
        console = console_of(case)
        is_story = console is not None and console.is_default
        if events is not None and not (is_story and output and run is None):
            raise WrongUsage("--events applies only to the full Kubernetes model with -o; remove it")
        if run is not None:
            is_timed = is_link(run) and "model" not in decode_link(run)  # only the page of verbs writes that
            document = serialize(
                _timed_trace(run, setup) if setup and is_timed else trace_from_link(run, case)
            )
        elif output is None:
            story = None if console is None else LiveStory(case, command=command)
            running = (
                None if setup is None else RunningPage(setup.checked(), is_paused=has_logs, command=command)
            )
            route = RUNNING_ROUTE if running else STORY_ROUTE if is_story else ""
            route = route if address is None else address
            with case.checking_determinism():
                serve(LivePage(case, command), route, html_language, story, running)
            return 0
        elif setup is not None and has_logs:
            script = (
                replay("figure-8") if case.scenario.name == "figure-8" else None
            )  # no clock would play it
            document = recording_from(evolve(setup, script=script), html_language)
        elif is_story:
            with progress_line() as on_progress:
                depth = events or DEFAULT_DEPTH
                document = story_html(case, html_language, depth=depth, given=given, on_progress=on_progress)
        else:
            with progress_line() as on_progress:
                document = play_html(case, html_language, on_progress)
    if output is None:
        print_result(document.rstrip(), is_document=True)
        return 0
    write_text(output, document)
    print_result(f"Wrote the {'page' if run is None else 'trace'} to {output}")
    return 0


def _served_address(link: str) -> str | None:
    """Return the part after the secret path, if a link is the address of a page of `serve`."""
    match = re.fullmatch(
        rf"(?:http://)?127\.0\.0\.1:\d+/[\w-]+/((?:{STORY_ROUTE}|{RUNNING_ROUTE})?(?:#.*)?)", link.strip()
    )
    return match and match[1]


def play_trace(replayed: Replay, output: Path | None, address: str | None = None) -> int:
    """Serve a trace until Ctrl-C, or write its recording. Raft and a whole cluster have their own players.

    `address` is the `_served_address` of a run that began with the trace.
    """
    is_raft = is_playable(replayed)
    if output is not None:
        if not is_raft:
            trace = replayed.trace
            options = trust_options(trace.scenario, trace.mutant, trace.property_source)
            raise WrongUsage(
                "--play -o records only traces of Raft; use seatrial show TRACE -o page.html" + options
            )
        format_for(output, ["html"])  # refuses the suffix of another format
        write_text(output, recording_from(Setup.playing(replayed)))
        print_result(f"Wrote the page to {output}")
        return 0
    recorded = recorded_case(replayed.trace)
    case = on_model(recorded, replayed.model_number)
    steps = f"#0/{encode_run(replayed)}"
    command = play_command(recorded)
    page = LivePage(case, command)
    remember(replayed.trace.as_json())  # the address has only the id
    link = encode_link({"trace": replayed.trace.id})
    if is_raft:
        # A new run on this page has none of the trace's parameters.
        setup = Setup({"servers": DEFAULT_SERVERS})
        running = RunningPage(setup, trace=replayed, links=(f"./{steps}", ""), command="seatrial play raft")
        serve(page, address or RUNNING_ROUTE + link, None, None, running, steps=steps)
    elif is_cluster_trace(replayed):
        serve(page, address or STORY_ROUTE + link, None, LiveStory(recorded, replayed, command), steps=steps)
    else:
        serve(page, steps)
    return 0


def _running_setup(
    scenario: str, given: Mapping[str, object], mutant: str | None, logs: str | None, *, is_figure: bool
) -> Setup | None:
    """Return the start of a cluster that runs by itself, or None for other scenarios and for given bounds."""
    if logs is not None:
        replayed = recorded_run(Cluster.from_logs(logs))
        return Setup({name: replayed.parameters[name] for name in sorted(SETTINGS)}, mutant, replayed.run)
    if not given.keys() <= SETTINGS:
        return None
    if is_figure:
        if given.keys() - {"batch"}:
            raise WrongUsage("a figure has its own servers; remove --servers and --down")
        values = find_scenario(scenario).complete(given)  # a mutant's defaults may not fit the figure
        return Setup(values, mutant, scenario=scenario)
    return Setup({"servers": DEFAULT_SERVERS, **given}, mutant) if scenario == "raft" else None


def make_server(
    page: LivePage, story: LiveStory | None, language: str | None = None, running: RunningPage | None = None
) -> PageServer:
    """Return a server for the page with single steps, and for any pages with verbs or timers beside it."""
    server = PageServer(lambda: page.html(language, STORY_ROUTE if story else ""), page.respond)
    if story is not None:
        server.add_page(STORY_ROUTE, lambda: story.html(language), story.respond)
    if running is not None:
        server.add_page(RUNNING_ROUTE, lambda: running.html(language), running.respond)
    return server


def serve(
    page: LivePage,
    run: str = "",
    language: str | None = None,
    story: LiveStory | None = None,
    running: RunningPage | None = None,
    *,
    steps: str = "",
) -> None:
    """Open a page in the browser and serve it until Ctrl-C. `run` is the route or URL fragment.

    `steps` is the fragment of the same run in single steps. Programs read that address from the first line.
    """
    with make_server(page, story, language, running) as server, ExitStack() as stack:
        if server.path + run.partition("#")[0] not in server.pages:
            raise WrongUsage(
                "invalid --run: that address is from another scenario; use the command that its page shows"
            )
        serving = Thread(target=server.serve_forever, daemon=True)
        serving.start()  # webbrowser.open may block until the browser exits
        stack.callback(server.shutdown)  # otherwise the thread would spin on the closed socket
        address = f"{server.address}{run}"
        opened = webbrowser.open(address)
        location = f"{'The page is open in your browser' if opened else 'Open in a browser'}: {address}"
        if steps:
            print_result(f"Single steps: {server.address}{steps}")
            print_result(f"Press Ctrl-C to stop. {location}")
        else:
            print_result(location)
            print_result("Press Ctrl-C to stop.")
        with suppress(KeyboardInterrupt):
            serving.join()


def _played_fields(link: str) -> dict[str, str]:
    """Return the fields of a link. One that names a trace could be a copy of the solution, and is refused."""
    fields = decode_link(link)
    if "trace" in fields:
        raise WrongUsage(
            "invalid --run: this link starts from a recorded trace, as after Show me. Play from the start; "
            "or open the link, and choose Save as a trace. To read a cited link, use seatrial show."
        )
    return fields


def _timed_trace(link: str, setup: Setup) -> Trace:
    """Return the run in a link of the running Raft, up to the link's time."""
    fields = _played_fields(link)
    if not fields.keys() <= FIELDS:
        raise WrongUsage("invalid --run: this link is of the full Kubernetes model; use that scenario")
    if (fields.get("mutant", setup.mutant) or None) != setup.mutant:
        found = f"the mutant {fields['mutant']}" if fields["mutant"] else "no mutant"
        raise WrongUsage(f"invalid --run: this run has {found}. Use the page's parameters and mutant.")
    return trace_until(*follow_link(setup.checked(), fields))


def _story_trace(link: str, case: Case) -> Trace:
    """Return the run in a link of the page of verbs. Its cluster must have the shape of the case."""
    fields = _played_fields(link)
    if not fields.keys() <= {"cluster", "model", "story"}:
        raise WrongUsage("invalid --run: this link holds a timed run; use seatrial play raft without bounds")
    if "cluster" in fields:
        linked = with_shape(case, fields["cluster"])
        if Origin.healthy(linked).shape != Origin.healthy(case).shape:
            raise WrongUsage(f"invalid --run: this run has another cluster; use {play_command(linked)}")
    case = on_model(case, fields.get("model", MODEL_OF_UNNUMBERED_LINKS))
    return trace_from_story_link(LINK_PREFIX + fields.get("story", ""), case)


def trace_from_link(link: str, case: Case) -> Trace:
    """Convert a play page's link into a trace.

    Raises WrongUsage if the run is impossible, or if its single steps do not end in a violation or witness.
    """
    if is_link(link):
        return _story_trace(link, case)
    if LINK_PREFIX in link:
        return trace_from_story_link(link, on_model(case, MODEL_OF_UNNUMBERED_LINKS))
    try:
        return StepLink.read(link).trace(case)
    except WrongUsage as error:
        raise WrongUsage(f"invalid --run: {error}") from error
