"""The ``play`` command."""

import re
import webbrowser
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from threading import Thread

import click

from seatrial.checker.case import Case, make_case
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import Trace, make_trace, serialize
from seatrial.cli.errors import mentioning_mutant
from seatrial.cli.options import Output, language_option, mutant_option
from seatrial.cli.output import write_text
from seatrial.cli.scenario_command import ScenarioCommand
from seatrial.cli.screen import print_result, progress_line
from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import find_scenario
from seatrial.render.html.bilingual import HTML_LANGUAGES
from seatrial.teaching.play import LivePage, play_html
from seatrial.teaching.server import PageServer


@click.command(cls=ScenarioCommand)
@mutant_option
@language_option
@click.option(
    "--run",
    metavar="LINK",
    help="Convert a link copied from the page into a trace for seatrial replay.",
)
@click.option("-o", "--output", type=Output(), help="Write to this file instead of opening a browser.")
def play(  # noqa: PLR0917  # click passes every option by name
    scenario: str,
    given: Mapping[str, object],
    mutant: str | None,
    language: str | None,
    run: str | None,
    output: Path | None,
) -> int:
    """Step through SCENARIO interactively in a browser.

    SCENARIO is a built-in name or my_module:scenario. By default a local server computes each step, without
    bounds, until you press Ctrl-C. With -o, the bounded model is written to one HTML file that works offline.
    """
    html_language = HTML_LANGUAGES.get(language or "")
    if not given and mutant is None:
        given = find_scenario(scenario).play_parameters
    with mentioning_mutant(scenario, mutant):
        case = make_case(scenario, given, mutant)
        if run is None and output is None:
            with case.checking_determinism():
                serve(LivePage(case), language=html_language)
            return 0
        with progress_line() as on_progress:
            document = (
                play_html(case, html_language, on_progress)
                if run is None
                else serialize(trace_from_link(run, case))
            )
    if output is None:
        print_result(document.rstrip(), is_document=True)
        return 0
    write_text(output, document)
    print_result(f"Wrote the {'page' if run is None else 'trace'} to {output}")
    return 0


def serve(page: LivePage, run: str = "", language: str | None = None) -> None:
    """Open a page in the browser and serve it until Ctrl-C. `run` is the URL fragment."""
    with PageServer(lambda: page.html(language), page.respond) as server:
        serving = Thread(target=server.serve_forever, daemon=True)
        serving.start()  # webbrowser.open may block until the browser exits
        address = f"{server.address}{run}"
        opened = webbrowser.open(address)
        print_result(f"{'The page is open in your browser' if opened else 'Open in a browser'}: {address}")
        print_result("Press Ctrl-C to stop.")
        with suppress(KeyboardInterrupt):
            serving.join()
        server.shutdown()


def trace_from_link(link: str, case: Case) -> Trace:
    """Convert a play page's link into a trace.

    Raises WrongUsage if the run is impossible, or does not end in a violation or witness.
    """
    match = re.search(r"(?:^|#)([01])/([0-9a-z.]+)$", link)
    if match is None:
        raise WrongUsage(f"invalid --run: {link}. Copy the link from the play page; it ends like #0/0.4.1")
    model, indices = match.groups()  # each step is a base-36 index among the enabled actions
    if model == "1":  # a mutant's page has the correct protocol as its second model
        case = make_case(case.name, case.parameters)
    state = before = case.system.initial()
    actions = []
    for number, index in enumerate(filter(None, indices.split(".")), start=1):
        steps = [*case.system.actions(state)]
        if int(index, 36) >= len(steps):
            raise WrongUsage(
                f"invalid --run: step {number} is not possible. Use the page's parameters and mutant."
            )
        before, (action, state, exceeded) = state, steps[int(index, 36)]
        if exceeded:
            raise WrongUsage(
                f"invalid --run: step {number} exceeds the bound on {' and '.join(exceeded)}. Raise it."
            )
        actions.append(action)
    inspector = Inspector(case.checked)
    results = (*inspector.of_step(before, state), *inspector.of_state(state))
    if not results:
        hint = " Was the page made with --mutant?" if case.mutant is None and model == "0" else ""
        raise WrongUsage(f"invalid --run: the last step must violate a property or reach a witness.{hint}")
    reported = max(results, key=lambda result: result.is_violation)
    violation = Violation(reported.prop.name, reported.message, tuple(actions))
    return make_trace(
        case.name, case.scenario.to_stored(case.parameters), case.mutant, case.system, violation
    )
