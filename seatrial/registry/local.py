"""Names for scenarios and mutants that cannot be imported, such as those defined inside a test function."""

from typing import Any, Self

PREFIX = "unnamed:"


class LocalName(str):
    """A name that carries the object it refers to, so that a trace in memory can find its model.

    Two tests may use the same name for different models, which rules out a global registry. In a file, the
    name is a plain string and refers to nothing.
    """

    __slots__ = ("target",)
    target: object

    @classmethod
    def of(cls, target: object, name: str) -> Self:
        """Return ``unnamed:<name>``, referring to `target`."""
        self = cls(PREFIX + name)
        self.target = target
        return self

    def __deepcopy__(self, _: object) -> Self:
        return self

    def __reduce__(self) -> tuple[Any, ...]:
        return str, (str(self),)
