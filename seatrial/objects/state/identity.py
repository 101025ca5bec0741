"""The ``is`` operator of models.

Snapshots do not record whether two equal immutable values are one object: that would multiply the states.
"""

from enum import Enum
from types import FunctionType, MethodType
from typing import Any

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.origin import is_process
from seatrial.objects.state.constants import CopiedToken
from seatrial.objects.state.layout import layout_of
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.snapshot import Freezer


def is_same(left: Any, right: Any) -> bool:  # noqa: PLR0911  # one case per kind of value
    """Return ``left is right`` for a model's values, or raise ModelError if the answer is unreliable.

    States are copied between steps, so two equal values may have been one object in a real run.
    """
    if left is right:
        return True
    cls = type(left)
    if cls is CopiedToken or type(right) is CopiedToken:  # its __eq__ refuses an unreliable comparison
        return bool(left == right if cls is CopiedToken else right == left)
    if is_process(left) and is_process(right):  # a process, a reference, a view and a name in a message
        return bool(getattr(left, "name_", id(left)) == getattr(right, "name_", id(right)))
    # Different types mean different objects, except that a frozenset may have a stand-in.
    if cls is not type(right) and not (isinstance(left, frozenset) and isinstance(right, frozenset)):
        return False
    constants, external = SCOPE.get().constants, SCOPE.get().external_objects
    # Snapshots preserve the identity of singletons and constants, and a bound method never has a stable one.
    if isinstance(left, bool | Enum | MethodType) or id(left) in constants or id(right) in constants:
        return False
    # One object is outside the state, such as a global, and the other may be the state's copy of it.
    is_one_external = (id(left) in external) != (id(right) in external)
    if is_one_external and Freezer().freeze(left) == Freezer().freeze(right):
        raise ModelError(
            f"`is` compares two equal {cls.__name__} objects, of which the state has a copy; use =="
        )
    # An object outside the state is never rebuilt, and snapshots record the aliases of mutable objects.
    if id(left) in external or (cls is not FunctionType and not layout_of(cls).is_hashed_by_value):
        return False
    snapshot = Freezer().freeze(left)
    keeps_identity = cls is not FunctionType and getattr(snapshot, "can_change", False)
    if keeps_identity or snapshot != Freezer().freeze(right):
        return False
    raise ModelError(
        f"`is` compares two equal immutable values, {snapshot}, whose identity is not part of the state; "
        "use ==, with a version number if equal values must differ"
    )
