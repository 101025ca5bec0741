"""The public name of the dict without an order."""

from typing import Any, TypeVar, final

from seatrial.objects.runtime import sets

K = TypeVar("K")
V = TypeVar("V")


class _Constructor(type):
    """A metaclass that makes the public `UnorderedDict` create and match `sets.UnorderedDict` instances.

    That class cannot be public itself, because instrumented code sees `dict` in its place.
    """

    def __call__(cls, /, *args: Any, **kwargs: Any) -> Any:
        return sets.UnorderedDict(*args, **kwargs)

    def __instancecheck__(cls, instance: object) -> bool:
        return isinstance(instance, sets.UnorderedDict)


@final
class UnorderedDict(dict[K, V], metaclass=_Constructor):
    """A dict whose order is not part of the state, so that filling it in another order adds no states.

    It takes the same arguments as `dict`. As with a set, a step or property whose result depends on its order
    is refused.

    Example:
        >>> from seatrial import Process
        >>> class Leader(Process):
        ...     votes = UnorderedDict()
        ...     def vote(self, voter, granted):
        ...         self.votes[voter] = granted
    """
