"""Remember a lemma as it was defined, so that late binding and shadowing cannot hide a false claim.

A lemma is proved some time after its definition. If a loop defines one for each ``n``, they may all see the
last ``n`` by then. If two have the same name, only the second is left in the module. Either could drop a
false claim silently. So `record_origin` copies the variables that the function reads, and notes the lemmas
that share its name.
"""

import inspect
from collections import defaultdict
from collections.abc import Callable
from typing import Any
from weakref import ref

from attrs import Factory, define, frozen

from seatrial.support.bindings import CONTAINERS, Binding, converted, reachable, reads_iterator, trial_call


@define
class Namesakes:
    """The lemmas that a module has defined under one qualified name.

    `unchecked` has those that no proof has covered, each with a weak reference to its origin. One whose
    origin is gone has been replaced, so nothing else will check it.
    """

    count: int = 0
    unchecked: list[tuple[Any, Callable[[], "Origin | None"]]] = Factory(list)


_NAMESAKES: dict[tuple[int, str], Namesakes] = defaultdict(Namesakes)


@frozen(eq=False)
class Origin:
    """The state of a lemma's function when it was decorated.

    Attributes:
        claim: The function.
        bindings: The variables that it could read, with copies of the values that they had.
        empty: The containers among those values that were still empty.
        call: The `ClaimCall` of that time, which has no result if the function could not run yet.
    """

    claim: Callable[[], Any]
    bindings: list[Binding]
    empty: list[Any]
    call: Any
    namesakes: Namesakes

    @property
    def changed(self) -> list[Binding]:
        """The `bindings` whose variables now have other values."""
        return [binding for binding in self.bindings if not binding.is_current]

    @property
    def is_filled_later(self) -> bool:
        """Whether the only changed variables are containers that were empty at definition.

        It is false if several lemmas share the name, as those of a loop do.
        """
        changed = {id(binding.current_value) for binding in self.changed}
        return self.namesakes.count == 1 and bool(changed) and changed.issubset(map(id, self.empty))

    @property
    def is_unchecked(self) -> bool:
        return any(origin() is self for _lemma, origin in self.namesakes.unchecked)

    def take_replaced(self) -> list[Any]:
        """Return the lemmas that were replaced without a check, and count them and this one as checked."""
        entries = self.namesakes.unchecked
        self.namesakes.unchecked = [entry for entry in entries if entry[1]() not in (None, self)]
        return [lemma for lemma, origin in entries if origin() is None]


def record_origin(lemma: Any) -> Origin:
    """Copy the variables that a lemma's function reads, and call it if it can run already."""
    from seatrial.support.claim_call import ONE_AT_A_TIME, ClaimCall  # noqa: PLC0415  # it imports Z3

    call = ClaimCall()
    with ONE_AT_A_TIME:
        bindings = reachable(lemma.claim)[0]
        if not lemma.variables and not reads_iterator(bindings):
            with trial_call():  # a helper may be defined later; the proof reports any error that remains
                call.run(lemma.claim)
        empty = [item.value for item in bindings if type(item.value) in CONTAINERS and not item.value]
        bindings = converted(bindings, lambda value: value)
    namespace = getattr(inspect.unwrap(lemma.claim), "__globals__", {})
    name = getattr(lemma.claim, "__qualname__", lemma.name)
    namesakes = _NAMESAKES[id(namespace), name]
    origin = Origin(lemma.claim, bindings, empty, call, namesakes)
    previous: Any = namespace.get(name)
    if type(previous) is type(lemma) and _is_shadowed(previous, lemma):
        namesakes.unchecked.append((previous, lambda: None))  # even if a list or its own module keeps it
    namesakes.unchecked.append((lemma, ref(origin)))
    namesakes.count += 1
    return origin


def _is_shadowed(previous: Any, lemma: Any) -> bool:
    """Return whether an unchecked lemma loses its name to another definition, rather than in a loop."""
    codes = [getattr(item.claim, "__code__", None) for item in (previous, lemma)]
    return codes[0] is not codes[1] and previous.origin is not None and previous.origin.is_unchecked
