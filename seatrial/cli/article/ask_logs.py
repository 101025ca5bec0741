"""``ask --logs``: collect the answers about some Raft logs, and publish them with a run."""

from pathlib import Path
from typing import Any

from seatrial.article.render.formatter import Formatter
from seatrial.article.render.logs import logs_page
from seatrial.article.render.page import on_screen
from seatrial.checker.trace.replay import replay
from seatrial.cli.exit_codes import INCOMPLETE
from seatrial.cli.output import publish
from seatrial.core.errors import WrongUsage
from seatrial.render import TRACE_FORMATS
from seatrial.render.formats import render_summary
from seatrial.teaching.logs.answers import Answers, ImpossibleLogs
from seatrial.teaching.logs.histories import Undecided
from seatrial.teaching.logs.question import Log, Question, holds
from seatrial.teaching.logs.runs import logs_of


def ask_logs(
    question: Question, overwrite: str | None, language: str | None, form: str | None, output: Path | None
) -> int:
    """Print or save the answers, and return the exit code. `overwrite` names the entry to lose in the run."""
    formatter = Formatter(language or "en")
    entry = None if overwrite is None else _find_entry(question, overwrite)
    report: dict[str, Any] = {"logs": question.logs, "term": question.term, "leader": question.leader}
    is_document = form == "markdown"
    form = "text" if is_document else form
    trace = None
    try:
        answers = Answers(question)
    except ImpossibleLogs as error:
        if form in TRACE_FORMATS or entry is not None:
            raise WrongUsage(f"there is no run to show, because {error}") from None
        report |= {"verdict": "impossible", "reason": formatter(error.reason), "complete": True}
    except Undecided:
        report |= {"verdict": "unknown", "complete": False}
    else:
        report |= _answers_json(answers, formatter)
        cluster = answers.cluster
        if entry is not None:
            safety, run = answers.safety(entry)
            if run is None:
                raise WrongUsage(f"the answer for {overwrite} is {safety}; give --overwrite an unsafe entry")
            cluster = run.cluster
        if output is not None or form not in {None, "text"}:
            trace = cluster.trace
    report["trace"] = trace and trace.as_json()
    page = logs_page(report, formatter)
    text = page if is_document else on_screen(page)
    panels = None
    if trace is not None and form == "svg":  # one for each leader; a run has hundreds of steps
        (panels,) = render_summary(replay(trace), ["svg"], formatter.language)
    publish(
        report,
        lambda _: text,
        form,
        output,
        trace,
        language=language,
        is_document=is_document,
        document=panels,
    )
    return 0 if report["complete"] else INCOMPLETE


def _find_entry(question: Question, text: str) -> Log:
    for name, log in question.known.items():
        for index in range(1, len(log) + 1):
            if text == f"{name}:{index}":
                return log[:index]
    raise WrongUsage(f"invalid --overwrite: {text!r}; name a server and an index of its log, such as n1:2")


def _answers_json(answers: Answers, formatter: Formatter) -> dict[str, Any]:
    names = answers.question.logs
    votes = {name: {voter: answers.vote(voter, name) for voter in names} for name in names}
    wins = {name: answers.can_win(name) for name in names}
    results = [*wins.values(), *(vote for row in votes.values() for vote in row.values())]
    entries = []
    for entry in answers.question.entries:
        safety, run = answers.safety(entry)
        entries.append(
            {
                "index": len(entry),
                "term": entry[-1],
                "servers": [name for name, log in answers.question.known.items() if holds(log, entry)],
                "safety": safety,
                "overwrite": run
                and {"from": run.seen, "events": [*map(formatter, run.events)], "log": run.log},
            }
        )
    return {
        "verdict": "possible",
        "complete": "unknown" not in [*results, *(item["safety"] for item in entries)],
        "term": answers.term,
        "example": logs_of(answers.cluster),
        "history": [*map(formatter, answers.events)],
        "candidates": {name: {"can_win": wins[name], "votes": votes[name]} for name in names},
        "entries": entries,
    }
