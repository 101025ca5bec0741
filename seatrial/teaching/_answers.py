"""Answer a page's request. The local server and the worker of a static site both do it here."""

import json
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from seatrial.checker.trace.file import Trace, read
from seatrial.checker.trace.link import encode_link, linked_trace
from seatrial.checker.trace.replay import Replay, replay, replay_stored
from seatrial.core.errors import WrongUsage
from seatrial.render.bilingual import text_pair
from seatrial.support.text import say

Responder = Callable[[Any], Any]


def reply_to(request: str | bytes, respond: Responder) -> dict[str, Any]:
    """Return the ``answer`` to a request in JSON, or an ``error`` and its Chinese ``translation``.

    ``connection.js`` reads the result. A request that no page would send ``isMalformed``.
    """
    try:
        return {"answer": respond(json.loads(request))}
    except WrongUsage as error:
        reason = error.args[0] if error.args and error.args[0] == str(error) else str(error)
        return _error(reason, is_malformed=False)
    except (LookupError, TypeError, ValueError, RecursionError):  # the last: deeply nested JSON
        return _error(say("That move is not possible here."), is_malformed=True)


def replay_linked(field: str, opened: Replay | None) -> Replay:
    """Replay the ``trace`` field of a link. It may be the id of the trace that the page was `opened` with."""
    if opened is not None and opened.trace.id == field:
        return opened
    return replay_stored(read(linked_trace(field), "the link"), "the link")


def cite_run(trace: Trace) -> dict[str, str] | None:
    """Return the citation of a player's run. If the run fits in a link, its readers need no file."""
    from seatrial.checker.stepping.short_link import shortest_field  # noqa: PLC0415  # a page starts sooner
    from seatrial.render.html.citation import page_citation  # noqa: PLC0415

    path = None
    with suppress(WrongUsage):  # it needs the user's code, or is too long
        path = Path(encode_link({"trace": shortest_field(trace)}))
    return page_citation(replay(trace), path)


def _error(reason: str, *, is_malformed: bool) -> dict[str, Any]:
    english, chinese = text_pair(reason)
    return {"error": english, "translation": chinese, "isMalformed": is_malformed}
