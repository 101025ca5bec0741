"""Read annotations that may name undefined classes. Python 3.14 allows those without quotes."""

import inspect
import sys
from collections.abc import Callable
from typing import Any

if sys.version_info >= (3, 14):
    from annotationlib import Format


def class_annotations(cls: Any) -> dict[str, Any]:
    """Return a copy of a class's or function's annotations; undefined names become forward references."""
    if sys.version_info >= (3, 14):
        return inspect.get_annotations(cls, format=Format.FORWARDREF)
    return inspect.get_annotations(cls)


def signature(function: Callable[..., Any], *, follow_wrapped: bool = True) -> inspect.Signature:
    """Return the signature of a function; undefined names in annotations become forward references."""
    if sys.version_info >= (3, 14):
        return inspect.signature(function, follow_wrapped=follow_wrapped, annotation_format=Format.FORWARDREF)
    return inspect.signature(function, follow_wrapped=follow_wrapped)
