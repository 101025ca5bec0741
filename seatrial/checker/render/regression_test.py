"""A trace as a test for pytest: it has the trace in it, replays it, and expects what is so now."""

from pprint import pformat

from seatrial.checker.render.phrases import found, no_longer
from seatrial.checker.render.text.lines import counted
from seatrial.checker.trace.replay import Replay, shows
from seatrial.checker.trace.trust import driver_of, modules_of
from seatrial.core.modules import as_typed

TEMPLATE = '''"""{title}

Written by: seatrial show TRACE --format pytest. {once}, say so: STILL_THERE = {other}.
"""

{imports}

STILL_THERE = {there}

TRACE = {trace}


def test_{name}() -> None:
    """{sentence}"""
    try:
        finding = replay(TRACE{driver}).finding
    except NotPossible:  # the model does not take one of its steps any more
        finding = None
    assert finding == ({finding} if STILL_THERE else None)
'''


def trace_pytest(again: Replay) -> str:
    """Return a test that passes now, and fails once the trace shows something else."""
    trace, there = again.trace, again.finding is not None
    gone = "" if there else f" {no_longer(trace.property, again.kind, again.why_gone)}"
    with_mutant = f" with the mutant {trace.mutant}" if trace.mutant else ""
    does = f" {shows(trace.property, again.kind, trace.loop)}" if there else ","
    mended = "Once it is no longer so" if trace.mutant is None else "Once the mutant is corrected"
    # What its steps say is for readers, and made anew by a replay.
    content = {**trace.as_json(), "actions": list(trace.actions), "steps": []}
    modules = [_import_line(module) for module in modules_of(trace.scenario, trace.mutant)]
    loaders = {line.partition("(")[0] for line in modules}
    driver = driver_of(trace.scenario)
    return TEMPLATE.format(
        driver=f", driver={driver!r}" if driver else "",
        imports="\n".join(
            [
                *(["from importlib import import_module", ""] if "import_module" in loaders else []),
                "from seatrial import NotPossible, replay",
                *(["from seatrial.core.modules import load_near"] if "load_near" in loaders else []),
                *(["", *modules] if modules else []),
            ]
        ),
        title=_plain(f"{trace.id}: {found(trace.finding, is_there=there)}.{gone}"),
        there=there,
        other=not there,
        trace=_literal(content),
        name=trace.id.lower().replace("-", "_"),
        once=mended if there else "Once it is so",
        sentence=_plain(
            f"{trace.scenario}{with_mutant}{does} in {counted(len(trace.actions), 'step')}.{gone}"
        ),
        finding=_literal(trace.finding),
    ).rstrip("\n")


def _import_line(module: str) -> str:
    path = as_typed(module)
    if path == module:
        return f"import_module({module!r})  # its trace names it"
    return f"load_near(__file__, {path!r})  # its trace names it"


def _literal(value: object) -> str:
    return pformat(value, width=100, sort_dicts=False)


def _plain(text: str) -> str:
    """Return text that can stand in a docstring."""
    return text.replace("\\", "\\\\").replace('"', '\\"')
