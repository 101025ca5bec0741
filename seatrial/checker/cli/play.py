"""The command ``play``: a page on which a reader chooses every step of a scenario."""

import re
import webbrowser
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from threading import Thread

import click

from seatrial.checker.case import Case, make_case
from seatrial.checker.cli.errors import suspecting
from seatrial.checker.cli.options import Output, ScenarioCommand, language_option, mutant_option
from seatrial.checker.cli.output import write_text
from seatrial.checker.cli.screen import progress_line, say
from seatrial.checker.cli.server import PageServer
from seatrial.checker.render.html.play import LivePage, play_html
from seatrial.checker.render.html.words import OPENS_IN
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import Trace, make_trace, written
from seatrial.core.catalogue import find_scenario
from seatrial.core.errors import WrongUsage


@click.command(cls=ScenarioCommand)
@mutant_option
@language_option
@click.option(
    "--run",
    metavar="LINK",
    help="make no page, but a trace of the run that a link of this page leads to (seatrial replay takes it)",
)
@click.option("-o", "--output", type=Output(), help="write it to this file; a page is then not opened")
def play(  # noqa: PLR0917  # click passes every option by name
    scenario: str,
    given: Mapping[str, object],
    mutant: str | None,
    language: str | None,
    run: str | None,
    output: Path | None,
) -> int:
    """Open a page on which you choose every step of SCENARIO, a name or my_module:scenario.

    The page asks this program what comes of each step, until you press Ctrl-C: no bound ends a run. With -o
    it is one file, which has the whole model within its bounds, and needs no network.
    """
    opens = OPENS_IN.get(language or "")
    if not given and mutant is None:
        given = find_scenario(scenario).playing
    with suspecting(scenario, mutant):
        case = make_case(scenario, given, mutant)
        if run is None and output is None:
            with case.confirming():
                serve(LivePage(case), language=opens)
            return 0
        with progress_line() as tell:
            made = play_html(case, opens, tell) if run is None else written(trace_at(run, case))
    if output is None:
        say(made.rstrip(), is_document=True)
        return 0
    write_text(output, made)
    say(f"{'The page' if run is None else 'The trace'}: {output}")
    return 0


def serve(page: LivePage, run: str = "", language: str | None = None) -> None:
    """Serve a page to a browser of this machine, which is opened, until Ctrl-C; `run` ends its address."""
    with PageServer(lambda: page.html(language), page.answer) as server:
        serving = Thread(target=server.serve_forever, daemon=True)
        serving.start()  # before a browser asks that returns only when it is closed
        address = f"{server.address}{run}"
        opened = webbrowser.open(address)
        say(f"{'The page is open in your browser' if opened else 'Open in a browser'}: {address}")
        say("Ctrl-C ends it.")
        with suppress(KeyboardInterrupt):
            serving.join()
        server.shutdown()


def trace_at(link: str, case: Case) -> Trace:
    """Return the trace of the run that a link leads to, in a page of this case.

    Raises WrongUsage if the run is not possible, or shows neither a violation nor a witness at its end.
    """
    found = re.search(r"(?:^|#)([01])/([0-9a-z.]+)$", link)
    if found is None:
        raise WrongUsage(f"invalid --run: {link} (expected the address of a page, which ends as #0/0.4.1)")
    if found[1] == "1":  # the second model of a page
        case = make_case(case.name, case.parameters)
    world = before = case.system.initial()
    actions = []
    for number, place in enumerate(filter(None, found[2].split(".")), start=1):
        steps = [*case.system.actions(world)]
        if int(place, 36) >= len(steps):
            raise WrongUsage(
                f"invalid --run: step {number} is not possible (expected the page's parameters and mutant)"
            )
        before, (action, world, beyond) = world, steps[int(place, 36)]
        if beyond:
            raise WrongUsage(
                f"invalid --run: step {number} exceeds the bound on {' and '.join(beyond)} (expected a "
                "higher one: a trace has bounds)"
            )
        actions.append(action)
    inspector = Inspector(case.checked)
    said = (*inspector.of_step(before, world), *inspector.of_world(world))
    if not said:
        hint = "; was the page made with --mutant?" if case.mutant is None and found[1] == "0" else ""
        raise WrongUsage(
            f"invalid --run: nothing is violated or reached at its end (expected a run up to there{hint})"
        )
    shown = max(said, key=lambda one: one.is_violation)
    violation = Violation(shown.stated.name, shown.finding, tuple(actions))
    return make_trace(case.name, case.parameters, case.mutant, case.system, violation)
