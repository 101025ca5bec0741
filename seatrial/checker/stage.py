"""`Stage`, one step of the plan of a check or a simulation, and the base of the values that stages return."""

from collections.abc import Callable
from typing import Generic, Self, TypeVar

from attrs import asdict, evolve, field, frozen


@frozen(kw_only=True)
class BaseOutcome:
    """What a stage has found. An attribute is None if the stage has nothing to say about it."""

    def then(self, later: Self) -> Self:
        """Return the outcome of this stage and a later one together. The later one's attributes win."""
        values = asdict(later, recurse=False)
        return evolve(self, **{name: value for name, value in values.items() if value is not None})


Asked = TypeVar("Asked")
Found = TypeVar("Found", bound=BaseOutcome)
Means = TypeVar("Means")


@frozen
class Stage(Generic[Asked, Found, Means]):
    """One way to look for a violation.

    Attributes:
        name: The name by which a test selects it. The parts of one search share a name.
        run: Takes the question, the combined outcome of the earlier stages, and the means to search. It
            changes neither of the first two, and returns only what it has found itself.
        is_due: Whether the earlier stages have left it any work.
    """

    name: str
    run: Callable[[Asked, Found, Means], Found] = field(eq=False)
    is_due: Callable[[Asked, Found], bool] = field(default=lambda _question, _earlier: True, eq=False)

    def perform(self, question: Asked, earlier: Found, resources: Means) -> Found:
        """Run the stage if it is due, and return the outcome of all stages so far."""
        if not self.is_due(question, earlier):
            return earlier
        return earlier.then(self.run(question, earlier, resources))
