"""Render the JSON report of ``ask --logs`` as Markdown."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from seatrial.article.render.formatter import Formatter
from seatrial.teaching.logs.question import format_logs


def logs_page(report: dict[str, Any], formatter: Formatter) -> str:
    if report["verdict"] == "impossible":
        return formatter("These logs cannot occur: {}.").format(report["reason"])
    if report["verdict"] == "unknown":
        return formatter("It is unknown whether these logs can occur. Give --term, or use fewer terms.")
    return "\n\n".join(filter(None, _paragraphs(report, formatter)))


def _paragraphs(report: dict[str, Any], formatter: Formatter) -> Iterator[str]:
    words = {
        "always": formatter("yes"),
        "never": formatter("no"),
        "depends": formatter("depends on the ? logs"),
        "unknown": formatter("unknown"),
        "safe": formatter("safe"),
        "unsafe": formatter("can be overwritten"),
    }
    yield formatter("**These logs can occur**.")
    yield _bullets(report["history"])
    yield formatter(
        "The answers assume that the highest term of any server is {}. Use --term for another.",
        report["term"],
    )
    yield formatter("**Who can win the next election**, with the logs as they are?")
    rows = []
    for name, candidate in report["candidates"].items():
        votes = candidate["votes"].items()
        voters = [
            voter if vote == "always" else formatter("perhaps {}", voter)
            for voter, vote in votes
            if vote != "never"
        ]
        rows.append([name, words[candidate["can_win"]], ", ".join(voters)])
    yield _table([formatter("Server"), formatter("Can win"), formatter("Would vote for it")], rows)
    if not report["entries"]:
        return
    yield formatter("**Which entries are safe**, so that the leader of every later term has them?")
    yield _table(
        [formatter("Index"), formatter("Term"), formatter("Held by"), formatter("Answer")],
        [
            [entry["index"], entry["term"], ", ".join(entry["servers"]), words[entry["safety"]]]
            for entry in report["entries"]
        ],
    )
    shown = []
    for entry in report["entries"]:
        if (run := entry["overwrite"]) and run not in shown:
            shown.append(run)
            yield formatter("A run that overwrites index {}, term {}:", entry["index"], entry["term"])
            start = formatter("The logs are `{}`").format(format_logs(run["from"].values()))
            end = formatter("Every log becomes `{}`").format(format_logs([run["log"]]))
            yield _bullets([start, *run["events"], end])
            option = f"--overwrite {entry['servers'][0]}:{entry['index']}"
            yield formatter("To save it, add `{} -o run.json`, or `run.svg` for a figure.").format(option)


def _bullets(items: Iterable[str]) -> str:
    return "\n".join(f"- {item}" for item in items)


def _table(headings: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    return "\n".join(f"| {' | '.join(map(str, row))} |" for row in (headings, ["---"] * len(headings), *rows))
