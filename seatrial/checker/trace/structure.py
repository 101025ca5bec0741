"""The trace in a JSON object, or what is wrong with it."""

from collections.abc import Callable
from typing import Any, get_args

from cattrs import BaseValidationError, Converter, transform_error
from cattrs.v import format_exception

from seatrial.checker.trace.file import Trace, trace_id
from seatrial.core.catalogue import recorded_scenario
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage


def structured(content: Json) -> Trace:
    """Return the trace in a JSON object. Raises WrongUsage for the first thing that is wrong with it."""
    try:
        trace = _CONVERTER.structure(_with_numbers(content), Trace)
        identity = trace_id(trace.scenario, trace.parameters, trace.mutant, trace.actions)
    except BaseValidationError as error:
        first, *more = transform_error(error, format_exception=_said)
        raise WrongUsage(f"{first}{f', and {len(more)} more' if more else ''}") from error
    except UnicodeEncodeError as error:  # half of a surrogate pair is JSON, and no text
        raise WrongUsage("half a character is no text") from error
    if identity != trace.id:
        changed = "its scenario, parameters, mutant and actions"
        raise WrongUsage(f"it says {trace.id}, but {changed} make {identity}")
    return trace


def _with_numbers(content: Json) -> Json:
    """Return a trace with the number of each set that is given by its names, as in a report."""
    parameters, scenario = content.get("parameters"), content.get("scenario")
    if not isinstance(scenario, str) or not isinstance(parameters, dict):
        return content
    if not any(isinstance(one, str) for one in parameters.values()):
        return content
    numbers = recorded_scenario(scenario).complete(parameters)
    return {**content, "parameters": {name: numbers[name] for name in parameters}}


_CONVERTER = Converter(forbid_extra_keys=True)


def _exactly(value: Json, kind: Any) -> Json:
    """Return a value of just this type: nothing is converted, and true is no integer."""
    if type(value) not in (get_args(kind) or (kind,)):
        raise ValueError
    return value


for _plain in (str, int, bool, str | None, int | None):
    _CONVERTER.register_structure_hook(_plain, _exactly)
_CONVERTER.register_structure_hook(Any, lambda value, _: value)


@_CONVERTER.register_structure_hook_factory(lambda kind: getattr(kind, "__origin__", None) is tuple)
def _tuple(kind: Any) -> Callable[[Json, Any], tuple[Any, ...]]:
    """Read a tuple from a list, and from nothing else that can be iterated over."""
    members: Any = list.__class_getitem__(get_args(kind)[0])

    def structure(value: Json, _: Any) -> tuple[Any, ...]:
        if not isinstance(value, list):
            raise TypeError
        return tuple(_CONVERTER.structure(value, members))

    return structure


def _said(error: BaseException, kind: type | None) -> str:
    """Return what is wrong in cattrs' words."""
    if isinstance(error, AttributeError):
        return "expected an object"
    # Since Python 3.14 every union has the name "Union", which cattrs prefers to its members.
    return format_exception(error, kind).replace("expected Union", f"expected {kind}")
