"""The public names of `seatrial`, with their arguments and docstrings, as one needs them."""

import inspect
import re
from collections.abc import Iterator
from enum import Enum

import seatrial
from seatrial import Durable, core
from seatrial.core.rule import description_of
from seatrial.objects import field_types

GROUPS = {
    "A system in ordinary Python": (
        "Process",
        "Shared",
        "Durable",
        "may",
        "will",
        "timeout",
        "require",
        "remote",
        "System",
    ),
    "A scenario, and what is said of it": ("scenario", "Scenario", "InFlight"),
    "Running it": ("check", "Report", "replay", "Fuzz"),
    "Exceptions and warnings": ("SeatrialError", "WrongUsage", "NotPossible", "CheckFailed", "ModelWarning"),
}
"""The names of `seatrial`."""

METHODS = {
    "Scenario": ("always", "each_step", "sometimes", "eventually", "always_eventually", "eventually_always"),
    "Report": ("verdict", "exit_code", "standing", "as_json"),
}
"""The documented methods and properties of classes."""

CONTRACT = {
    "The contract: a system as a pure function": (
        *(
            "ProcessId",
            "Message",
            "Receive",
            "Outcome",
            "Passed",
            "Action",
            "ActionKind",
            "Network",
            "Bound",
            "System",
        ),
    ),
    "What must hold": ("always", "each_step", "sometimes", "Shape"),
    "What must eventually happen": (
        *("eventually", "always_eventually", "leads_to", "eventually_always", "Fairness"),
    ),
    "A scenario, and its mutants": (
        *("Parameter", "Scenario", "Description", "Figure", "Box", "rule", "mutant", "hunt"),
    ),
}
"""The names of `seatrial.core`."""


def api() -> Iterator[str]:
    """Return what each public name is: its signature, and its docstring."""
    groups = [(seatrial, *group) for group in GROUPS.items()]
    for module, title, names in [*groups, *((core, *group) for group in CONTRACT.items())]:
        yield f"\n## {title}"
        for name in names:
            thing = getattr(module, name)
            yield f"\n### {name}\n"
            if thing is Durable:
                yield _sentence_under("Durable", inspect.getsource(field_types))
                continue
            if not isinstance(thing, type) or (hasattr(thing, "__attrs_attrs__") and name != "Report"):
                yield f"`{name}({_arguments(thing)})`\n"
            yield _markdown(inspect.getdoc(thing) or "")
            if module is seatrial and name in METHODS:
                yield ""
                yield from (_method(thing, method) for method in METHODS[name])
            if isinstance(thing, type) and issubclass(thing, Enum):
                yield ""
                yield from _members(thing)


def _method(cls: type, name: str) -> str:
    """Return a list item with the summary of a method or property."""
    member = getattr(cls, name)
    return f"- `{name}{'()' if callable(member) else ''}`: {_markdown(description_of(member))}"


def _arguments(thing: object) -> str:
    """Return the arguments of a function or a record by name, with those defaults that are plain."""
    assert callable(thing)
    told, is_by_name = [], False
    for one in inspect.signature(thing).parameters.values():
        if one.kind is one.KEYWORD_ONLY and not is_by_name:
            told.append("*")
            is_by_name = True
        default = repr(one.default)
        is_plain = one.default is None or isinstance(one.default, str | int | tuple)
        shown = "" if one.default is one.empty else f"={default if is_plain else '…'}"
        told.append(f"{'**' if one.kind is one.VAR_KEYWORD else ''}{one.name}{shown}")
    return ", ".join(told)


def _members(kind: type[Enum]) -> Iterator[str]:
    """Return the members of an enumeration, each with the sentence that stands under it."""
    for name, sentence in re.findall(r'(\w+) = .*\n +"""(.*?)"""', inspect.getsource(kind)):
        yield f"- `{kind.__name__}.{name}`: {_markdown(sentence)}"


def _sentence_under(name: str, source: str) -> str:
    """Return the sentence that stands under a constant."""
    found = re.search(rf'^{name} = .*\n"""(.*?)"""', source, re.MULTILINE)
    assert found is not None
    return _markdown(found[1])


def _markdown(docstring: str) -> str:
    return docstring.replace("``", "`").replace("::\n", ":\n")
