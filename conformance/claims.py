"""How a check reports that the real control plane contradicts its claim."""

from conformance.manifests import Json


class RefutedError(Exception):
    """The real control plane contradicts a claim."""


def expect(holds: object, otherwise: str) -> None:
    if not holds:
        raise RefutedError(otherwise)


def expect_reply(request: str, reply: tuple[int, Json], status: int, message: str = "") -> None:
    """Require that the reply has the status, and that its message contains the given text."""
    actual_status, answer = reply
    actual_message = answer.get("message", "")
    as_claimed = actual_status == status and message in actual_message
    expect(as_claimed, f"{request} got {actual_status} {actual_message!r}")
