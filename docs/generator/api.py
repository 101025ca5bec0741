"""Generate the API reference from the signatures and docstrings of the public names."""

import inspect
import re
from collections.abc import Iterator
from enum import Enum
from importlib import import_module
from textwrap import dedent
from types import ModuleType
from typing import Any

import seatrial
from seatrial import Durable, core
from seatrial.objects.declarations import field_types

GROUPS = {
    "Models": ("Process", "Shared", "Durable", "may", "will", "timeout", "require", "remote", "System"),
    "Choices and unordered values": ("choose", "initially", "UnorderedDict"),
    "Scenarios and properties": ("scenario", "Scenario", "InFlight"),
    "Linearizability": ("History", "linearizable", "RecordedHistory", "check_history", "HistoryReport"),
    "Checking and fuzzing": ("check", "Report", "replay", "Fuzz"),
    "Fuzzing asyncio programs": (
        "FuzzAsyncio",
        "Host",
        "operation",
        "client_operation",
        "Rejected",
        "after_recovery",
    ),
    "Lemmas": ("lemma", "check_lemma", "symbolic_int", "Venn"),
    "Scripted runs": ("Cluster",),
    "Auditing a cluster": ("audit_cluster", "AuditReport"),
    "Grading exercises": ("grade", "Grade"),
    "Exceptions and warnings": ("SeatrialError", "WrongUsage", "NotPossible", "CheckFailed", "ModelWarning"),
}
"""The names of `seatrial`."""

OTHER_MODULES = (
    "seatrial.checker.trace.file",
    "seatrial.cli.streams",
    "seatrial.core.system",
    "seatrial.core.verbs",
    "seatrial.core.view",
    "seatrial.model.kubernetes.rules",
    "seatrial.model.kubernetes.whole.rules",
    "seatrial.model.raft.disk.rules",
    "seatrial.model.raft.messages",
    "seatrial.model.raft.mutants.votes",
    "seatrial.model.raft.rules",
    "seatrial.model.raft.state",
    "seatrial.model.raft.variants.new_leader",
    "seatrial.model.raft.variants.pre_vote",
    "seatrial.model.raft.variants.sees_server",
    "seatrial.objects.scenario",
    "seatrial.properties.kubernetes.view",
    "seatrial.properties.raft.view",
    "seatrial.properties.raft.safety",
    "seatrial.registry.modules",
    "seatrial.registry.scripts",
    "seatrial.render.language",
    "seatrial.support.text",
)
"""The public modules besides `seatrial` and `seatrial.core`. The reference lists the `__all__` of each."""

METHODS = {
    "Scenario": ("always", "each_step", "sometimes", "eventually", "always_eventually", "eventually_always"),
    "Venn": ("well_formed", "size", "size_outside", "within", "definitions"),
    "History": ("call", "returns"),
    "RecordedHistory": ("call", "returns", "fails", "times_out"),
    "Cluster": (
        *("view", "in_flight", "steps", "crash", "restart", "partition", "heal", "deliver", "drop", "settle"),
        *("enabled", "take", "copy", "phase", "trace", "save"),
    ),
    "FuzzAsyncio": ("live", "now", "before_run"),
    "Host": ("app", "is_up", "disk", "import_private", "call"),
    "Report": ("verdict", "exit_code", "property_statuses", "as_json"),
    "AuditReport": ("verdict", "cases", "trace", "assert_survives", "as_json"),
}
"""The documented methods and properties of classes in `seatrial`."""

CONTRACT = {
    "Low level: processes": ("ProcessId", "Message", "Receive", "Outcome", "Passed"),
    "Low level: transition systems": ("Action", "ActionKind", "Network", "Bound", "System"),
    "Low level: safety properties": ("always", "each_step", "sometimes", "Shape"),
    "Low level: liveness": ("eventually", "always_eventually", "leads_to", "eventually_always", "Fairness"),
    "Low level: scenarios": ("Parameter", "Scenario", "Description", "Figure", "Box"),
    "Low level: mutation testing": ("rule", "mutant", "mutation_test"),
}
"""The names of `seatrial.core`."""

SHOWN_IN_THE_MANUAL = {
    *("Process", "Shared", "Durable", "may", "will", "require", "System", "choose", "initially", "scenario"),
    *("UnorderedDict", "RecordedHistory", "check_history", "check", "Fuzz", "FuzzAsyncio", "operation"),
    *("Rejected", "after_recovery", "lemma", "check_lemma", "Venn", "Cluster", "audit_cluster"),
}
"""The names of `seatrial` whose examples are left out, because another page has one."""

SHOWN_IN_THE_GUIDE = {
    *("ProcessId", "Message", "Receive", "Outcome", "Action", "ActionKind", "Bound", "System"),
    *("always", "sometimes", "Shape", "leads_to", "Fairness", "Parameter", "Scenario"),
}
"""The names of `seatrial.core` whose examples are left out, because low-level-api.md uses them."""


def api() -> Iterator[str]:
    """Yield the lines of the reference."""
    for module, groups in ((seatrial, GROUPS), (core, CONTRACT)):
        for title, names in groups.items():
            yield f"\n## {title}"
            for name in names:
                yield f"\n### {'core.' if module is core else ''}{name}\n"
                yield from _entry(module, name)
    yield "\n## Other modules\n"
    yield "| Module | Public names |\n|---|---|"
    for path in OTHER_MODULES:
        yield f"| `{path}` | {', '.join(f'`{name}`' for name in import_module(path).__all__)} |"


def _entry(module: ModuleType, name: str) -> Iterator[str]:
    value = getattr(module, name)
    if value is Durable:
        docstring = re.search(
            r'^Durable = [^\n]*\n"""(.*?)"""', inspect.getsource(field_types), re.MULTILINE | re.DOTALL
        )
        assert docstring is not None
        yield _markdown(docstring[1])
        return
    if not isinstance(value, type) or (hasattr(value, "__attrs_attrs__") and name != "Report"):
        yield f"`{name}({_parameters(value)})`\n"
    has_example = name not in (SHOWN_IN_THE_MANUAL if module is seatrial else SHOWN_IN_THE_GUIDE)
    yield _markdown(inspect.getdoc(value) or "", has_example=has_example)
    for method in METHODS.get(name, ()) if module is seatrial else ():
        member = getattr(value, method)
        yield f"\n#### {name}.{method}{'()' if callable(member) else ''}\n"
        yield _markdown(inspect.getdoc(member) or "")
    if isinstance(value, type) and issubclass(value, Enum):
        yield ""
        for member, text in re.findall(r'(\w+) = .*\n +"""(.*?)"""', inspect.getsource(value)):
            yield f"- `{name}.{member}`: {_markdown(text)}"


def _parameters(function: Any) -> str:
    """Format a signature without annotations. Defaults other than literals are elided."""
    parts, has_star = [], False
    for parameter in inspect.signature(function).parameters.values():
        if parameter.kind is parameter.KEYWORD_ONLY and not has_star:
            parts.append("*")
            has_star = True
        is_literal = parameter.default is None or isinstance(parameter.default, str | int | tuple)
        default = repr(parameter.default) if is_literal else "…"
        suffix = "" if parameter.default is parameter.empty else f"={default}"
        parts.append(f"{'**' if parameter.kind is parameter.VAR_KEYWORD else ''}{parameter.name}{suffix}")
    return ", ".join(parts)


def _markdown(docstring: str, *, has_example: bool = True) -> str:
    """Convert a Google-style docstring to Markdown."""
    sections = re.compile(
        r"^(Args|Attributes|Returns|Raises|Example):\n((?: {4}.*\n?|\n(?= {4}))+)", re.MULTILINE
    )
    if not has_example:
        docstring = sections.sub(lambda match: "" if match[1] == "Example" else match[0], docstring)
    return (
        sections.sub(_section, docstring)
        .replace("::\n", ":\n")
        .replace("``", "`")
        .replace("~~~", "```")
        .strip()
    )


def _section(match: re.Match[str]) -> str:
    title, body = match[1], dedent(match[2]).rstrip()
    if title == "Example":
        return f"~~~pycon\n{body}\n~~~\n" if body.startswith(">>>") else f"Example: {body}\n"
    if title == "Returns":
        return f"**Returns:** {body}\n"
    items = re.sub(r"^([\w*]+): ", r"- `\1`: ", body, flags=re.MULTILINE).replace("\n    ", "\n  ")
    return f"**{'Arguments' if title == 'Args' else title}:**\n\n{items}\n"
