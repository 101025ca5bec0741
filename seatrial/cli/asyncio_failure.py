"""``seatrial replay`` and ``seatrial show`` for the saved failure of a `FuzzAsyncio` test."""

import sys
from collections.abc import Mapping
from pathlib import Path
from textwrap import indent

from attrs import asdict, evolve

from seatrial.aio.reporting.saved import SavedFailure, bounded, structure_failure
from seatrial.aio.reporting.timeline import first_divergence, render_timeline
from seatrial.checker.search.verdict import Verdict
from seatrial.cli.exit_codes import INCOMPLETE
from seatrial.cli.output import publish
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage


def read(content: Json, path: Path, unusable: Mapping[str, object]) -> SavedFailure:
    """Convert the JSON of a file. Raises WrongUsage if an option that applies only to models is set."""
    if names := [name for name, value in unusable.items() if value]:
        raise WrongUsage(f"{names[0]} does not apply to the failure of an asyncio test; remove it")
    return structure_failure(content, path)


def show_failure(
    saved: SavedFailure,
    form: str | None,
    output: Path | None,
    steps: tuple[int, int | None] | None,
    *,
    verbose: bool,
) -> int:
    """Print the stored timeline. This runs no code of the test."""
    if form not in {None, "text", "json", "svg"}:
        raise WrongUsage(f"the failure of an asyncio test cannot be written as {form}; use text, json or svg")
    if steps is not None and (form == "json" or (form is None and output is not None)):
        raise WrongUsage("JSON has every event; add --format text or svg, or remove --steps")
    document = None
    if form == "svg":
        from seatrial.aio.reporting.figure import failure_svg  # noqa: PLC0415  # it imports Jinja

        document = failure_svg(saved, steps)
    text = render_timeline(saved, steps, verbose=verbose)
    content = saved.as_json()
    return publish(content, lambda _: text, form, output, document=document, embedded=content)


def replay_saved(saved: SavedFailure, source: Path, form: str | None, output: Path | None) -> int:
    """Run the plan with the current code, and say whether it still fails."""
    from seatrial.aio.replay import replay_failure  # noqa: PLC0415  # it imports Hypothesis

    result = replay_failure(saved, str(source))
    failure, notes = result.failure, []
    divergence = first_divergence(saved.events, bounded(result.events), ("saved", "now"))
    is_undecided = saved.hash_seed is None and not saved.failure.is_like(failure)
    if is_undecided:
        text = f"{saved.id}: undecided: it does not reproduce, but it never has outside pytest. Run the test."
    elif failure is None:
        text = f"{saved.id}: no longer reproduces: the same faults and operations now pass."
        notes.append("A change may only have moved the timing, so fuzz again before you trust a fix.")
    elif divergence is None:
        text = f"{saved.id}: reproduced after {failure.time:.4f} simulated seconds: {failure.title}."
        notes += [indent(failure.message, "  ")] if failure.message else []
    else:
        outcome = (
            "still fails, with another timeline"
            if failure.title == saved.failure.title
            else "fails in another way"
        )
        timeline = render_timeline(evolve(saved, failure=failure).with_events(result.events))
        text = f"{timeline}\n\n{saved.id}: {outcome}."
    if divergence is not None:
        python = f"{sys.version_info.major}.{sys.version_info.minor}"
        notes.append(divergence)
        if saved.python != python:
            notes.append(f"It was recorded with Python {saved.python}.")
    report = {
        "id": saved.id,
        "violated": failure is not None and not is_undecided,
        "undetermined": is_undecided,
        "finding": None if failure is None else failure.title,
        "failure": None if failure is None else asdict(failure),
        "divergence": divergence,
    }
    publish(report, lambda _: "\n".join([text, *notes]), form, output)
    if is_undecided:
        return INCOMPLETE
    return 0 if failure is None else Verdict.VIOLATED.exit_code
