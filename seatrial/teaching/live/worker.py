"""Answer a page's requests in the browser. Each page imports only its own model."""

import json
from collections.abc import Callable
from functools import cache
from typing import Any

from seatrial.core.errors import WrongUsage
from seatrial.support.printable import display_json

RAFT = "raft"
CLUSTERS = ("kubernetes-stacked", "kubernetes-external")


def respond(scenario: str, request: str) -> str:
    """Return the ``answer`` to a request of a scenario's page, or the ``error``. Both are JSON."""
    try:
        return display_json({"answer": _responder(scenario)(json.loads(request))})
    except WrongUsage as error:
        return display_json({"error": str(error)})


@cache
def _responder(scenario: str) -> Callable[[Any], dict[str, Any]]:
    if scenario == RAFT:
        from seatrial.teaching.running.page import RunningPage  # noqa: PLC0415
        from seatrial.teaching.running.setup import DEFAULT_SERVERS, Setup  # noqa: PLC0415

        return RunningPage(Setup({"servers": DEFAULT_SERVERS})).respond
    from seatrial.teaching.story_page import LiveStory  # noqa: PLC0415

    return LiveStory.of(scenario).respond
