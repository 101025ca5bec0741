"""Bundle the traces that the claims and answers name, so that ``seatrial show`` opens each by its id."""

from collections.abc import Iterable
from pathlib import Path

from seatrial.article.evaluation import ClaimResult
from seatrial.article.question import AnsweredQuestion
from seatrial.checker.trace.file import canonical
from seatrial.checker.trace.library import RETIRED, SHIPPED, traces_in
from seatrial.core.encoding import Json


def bundle(
    file: Path, results: Iterable[ClaimResult | AnsweredQuestion], retired: Path = RETIRED
) -> dict[Path, str]:
    """Return the new text of a bundle, and of the retired traces.

    Traces that have a file of their own are left out. A trace that is no longer evidence is retired, because
    its id may have been cited.
    """
    evidence = (item for result in results for item in result.evidence_results)
    traces = {trace.id: trace for item in evidence for trace in item.traces}
    separate = {content["id"] for path in SHIPPED.glob("zoo/*.json") for content in traces_in(path)}
    separate |= {content["id"] for path in SHIPPED.glob("claims/*.json") for content in traces_in(path)}
    kept = {*traces, *separate, *(content["id"] for content in traces_in(retired))}
    return {
        file: _lines(traces[name].as_json() for name in sorted(traces.keys() - separate)),
        retired: retired.read_text(encoding="utf-8")
        + _lines(content for content in traces_in(file) if content["id"] not in kept),
    }


def _lines(traces: Iterable[Json]) -> str:
    return "".join(f"{canonical(content)}\n" for content in traces)
