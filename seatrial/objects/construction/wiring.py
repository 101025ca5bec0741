"""Fill in the fields that are annotated with a process class or a collection of one."""

from collections import ChainMap, abc, deque
from collections.abc import Mapping
from types import NoneType
from typing import Any, Self, get_args, get_origin

from seatrial.core.errors import WrongUsage
from seatrial.objects.declarations.field_types import Undefined, alternatives
from seatrial.objects.declarations.fields import class_location, classes_by_name, fields_of, scope_of
from seatrial.objects.process import Participant

COLLECTIONS: dict[Any, type] = {
    **dict.fromkeys((list, abc.Sequence, abc.MutableSequence, abc.Collection, abc.Iterable), list),
    **dict.fromkeys((set, abc.Set, abc.MutableSet), set),
    **dict.fromkeys((dict, abc.Mapping, abc.MutableMapping), dict),
    frozenset: frozenset,
    tuple: tuple,
    deque: deque,
}


def wire(name: str, field: str, processes: Mapping[str, Participant]) -> Any:
    """Return the process, or the collection of processes, that the annotation of a field asks for.

    `name` is the process that has the field, and is never in the result. An optional field without a match
    gets None. Raises WrongUsage if the annotation names no process class, or if it needs one process and
    there is not exactly one.
    """
    cls = type(processes[name])
    hint, owner, _ = fields_of(cls)[field]
    classes = classes_by_name([*map(type, processes.values()), cls])
    scope = ChainMap(classes, dict(scope_of(owner)))
    remedy = f"give it a default or pass {cls.__name__}({field}=…){class_location(cls)}"

    options = alternatives(hint, scope)
    wanted = [option for option in options if option is not NoneType]
    collection = COLLECTIONS.get(get_origin(wanted[0])) if len(wanted) == 1 else None
    if collection is not None:
        items = list(get_args(wanted[0]))
        if collection is dict and items[:1] == [str]:
            del items[0]
        wanted = [option for item in items if item is not ... for option in alternatives(item, scope)]
    wanted = [owner if option is Self else get_origin(option) or option for option in wanted]
    for option in wanted:
        if isinstance(option, Undefined):
            raise WrongUsage(f"{name}.{field} needs a {option.__name__}, but there is none; {remedy}")
    if not wanted or not all(
        isinstance(option, type) and issubclass(option, Participant) for option in wanted
    ):
        raise WrongUsage(f"{name}.{field} has no value; {remedy}")

    found = {
        key: other for key, other in processes.items() if key != name and isinstance(other, tuple(wanted))
    }
    if collection is not None:
        return found if collection is dict else collection(found.values())
    if len(found) == 1 or (not found and NoneType in options):
        return next(iter(found.values()), None)
    count = f"there are {len(found)}: {', '.join(found)}" if found else "there is none"
    raise WrongUsage(
        f"{name}.{field} needs one {' or '.join(option.__name__ for option in wanted)}, but {count}; pass "
        f"{cls.__name__}({field}=…), or assign it before creating the System{class_location(cls)}"
    )
