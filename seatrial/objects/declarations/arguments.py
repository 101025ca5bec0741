"""Match the positional arguments of a process's constructor with the fields that `System` would fill in.

Those fields are keyword-only in the generated constructor, so that ``Writer(True)`` skips ``store: Store``.
"""

from collections import ChainMap
from typing import Any, Self, get_args, get_origin

from seatrial.core.view import warn_without_raising
from seatrial.objects.declarations.field_types import alternatives
from seatrial.objects.declarations.fields import (
    classes_by_name,
    constructor_of,
    defaults_of,
    fields_of,
    is_left_to_system,
    scope_of,
)
from seatrial.objects.declarations.usage import usage_of
from seatrial.objects.inspection.origin import user_location
from seatrial.objects.state.values import Named


def name_processes(cls: type, args: tuple[Any, ...], kwargs: dict[str, Any]) -> tuple[Any, dict[str, Any]]:
    """Turn the positional arguments that are processes into keywords for the fields with a matching type.

    Return the new arguments of the constructor of `cls`. If each such process would also suit the parameter
    at its position, the arguments stay as they are, with a warning.
    """
    code = constructor_of(cls).__code__
    targets = [name for name in code.co_varnames[1 : code.co_argcount] if name not in kwargs]
    kept = []
    named = dict(kwargs)
    is_ambiguous = len(args) <= len(targets)
    for index, value in enumerate(args):
        for name, field in fields_of(cls).items():
            if name not in named and is_left_to_system(cls, name, field) and _is_annotated(cls, name, value):
                named[name] = value
                is_ambiguous = is_ambiguous and _may_hold(cls, targets[index], value)
                break
        else:
            kept.append(value)
    if not is_ambiguous or len(kept) == len(args):
        return kept, named
    warn_without_raising(
        f"a positional argument of {cls.__name__} suits two fields, and goes to the one with a default; "
        f"pass it by keyword ({user_location()})",
        stacklevel=1,
    )
    return args, kwargs


def _is_annotated(cls: type, name: str, value: Any) -> bool:
    """Return whether a value is a process, or a collection of them, of the type that a field declares."""
    hint, owner, _ = fields_of(cls)[name]
    is_collection = isinstance(value, list | tuple | set | frozenset | dict)
    members = [value]
    if is_collection:
        members = list(value.values() if isinstance(value, dict) else value)
    scope = ChainMap(classes_by_name(map(type, members)), dict(scope_of(owner)))
    options = alternatives(hint, scope)
    if is_collection:
        options = [
            item for option in options for arg in get_args(option) for item in alternatives(arg, scope)
        ]
    classes = [owner if option is Self else get_origin(option) or option for option in options]
    return bool(classes) and all(
        isinstance(member, Named) and any(base in classes for base in type(member).__mro__)
        for member in members
    )


def _may_hold(cls: type, name: str, value: object) -> bool:
    """Guess whether `value`, a process or a collection of them, may be meant for the parameter `name`."""
    if name not in fields_of(cls) or _is_annotated(cls, name, value):
        return True
    default = defaults_of(cls).get(name)
    # A field that the methods change, such as ``seen = None``, is rarely a setting.
    changed = usage_of(cls).assigned | usage_of(cls).mutated
    is_setting = fields_of(cls)[name].hint in (Any, object) and name not in changed
    is_empty = not isinstance(value, Named) and not value
    return (default is None or type(default) is type(value)) and (is_setting or is_empty)
