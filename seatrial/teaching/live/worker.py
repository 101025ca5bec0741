"""Answer a page's requests in the browser. Each page imports only its own model."""

from functools import cache

from seatrial.support.printable import display_json
from seatrial.teaching._answers import Responder, reply_to

RAFT = "raft"
EXERCISES = "exercises"
CLUSTERS = ("kubernetes-stacked", "kubernetes-external")


def respond(scenario: str, request: str) -> str:
    """Return the ``answer`` to a request of a scenario's page, or the ``error``. Both are JSON."""
    return display_json(reply_to(request, _responder(scenario)))


@cache
def _responder(scenario: str) -> Responder:
    if scenario == EXERCISES:
        from seatrial.teaching._exercises import grading  # noqa: PLC0415

        return grading.respond
    if scenario == RAFT:
        from seatrial.teaching.running.page import RunningPage  # noqa: PLC0415
        from seatrial.teaching.running.setup import DEFAULT_SERVERS, Setup  # noqa: PLC0415

        return RunningPage(Setup({"servers": DEFAULT_SERVERS})).respond
    from seatrial.teaching.story_page import LiveStory  # noqa: PLC0415

    return LiveStory.of(scenario).respond
