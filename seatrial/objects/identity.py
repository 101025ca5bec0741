"""The ``is`` operator of models."""

from seatrial.core.errors import Mistake


def is_same(left: object, right: object) -> bool:
    """Return ``left is right``. Raises Mistake if snapshots may have changed the answer."""
    if left is right:
        return True
    if type(left) is type(right) is tuple and left == right:
        raise Mistake("`is` compares two equal tuples; use ==")
    return False
