"""Call the newer hooks of a `Description`. Subclasses for earlier releases may use the same names."""

from collections.abc import Callable
from functools import lru_cache, partial
from inspect import signature
from typing import Any
from warnings import warn

from seatrial.core.errors import ModelWarning
from seatrial.core.picture import Picture
from seatrial.core.scenario import Description


def hook(description: Description, name: str) -> Callable[..., Any]:
    """Return a hook, or its default if the attribute cannot take the hook's arguments."""
    own, default = getattr(description, name), getattr(Description, name)
    count = default.__code__.co_argcount
    if _takes(own.__func__, count) if hasattr(own, "__func__") else callable(own) and _takes(own, count - 1):
        return own  # type: ignore[no-any-return]
    message = (
        f"{type(description).__name__}.{name} does not fit the hook of that name, and is not used; rename it"
    )
    warn(message, ModelWarning, stacklevel=1)
    return partial(default, description)


def picture_of(description: Description, local_states: tuple[Any, ...]) -> Picture | None:
    """Return the picture of a state, if the description has one."""
    picture = hook(description, "picture")(local_states)
    return picture if isinstance(picture, Picture) else None


@lru_cache
def _takes(function: Callable[..., Any], count: int) -> bool:
    try:
        signature(function).bind(*[None] * count)
    except (TypeError, ValueError):
        return False
    return True
