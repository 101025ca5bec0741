"""Render a trace as a ShiViz log: events with vector clocks, from which it draws happens-before order.

A receiver merges the clock that the sender had when sending. In a step with several processes, each merges
the clocks of those before it. A fault is an event of the process that injects it. If the correct protocol
diverges, its run is a second execution in the log.
"""

import json
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from urllib.parse import quote

from seatrial.render import phrases
from seatrial.render.narration.narrative import Flight, Moment, Narrative
from seatrial.support.printable import UNPRINTABLE, printable

PARSER = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})"
"""ShiViz's default regular expression for an event."""

DELIMITER = r"^=== (?<trace>.*) ===$"

NETWORK = "network"
"""The host for steps without a process, such as a message lost by the network.

If a process has this name, ``network%`` is used, which `host` never returns.
"""

_SPACE = re.compile(rf"[\s\ufeff%]|{UNPRINTABLE.pattern}")
"""Whitespace in Python or JavaScript, control characters, and the escape character."""

_NO_PROCESS = ""
"""The clock key for `NETWORK`. No process has an empty name."""

Clock = Counter[str]
"""A vector clock. The operator ``|`` merges two, by taking the maximum for each process."""


def trace_shiviz(narrative: Narrative) -> str:
    """Return a trace as a log: the parser's expression, the delimiter, then the events, two lines each."""
    divergence = narrative.divergence
    has_two_runs = divergence is not None and bool(divergence.moments)
    notice = phrases.stale_notice(narrative)
    lines = [PARSER, DELIMITER if has_two_runs or notice is not None else ""]
    if notice is not None:
        # The execution name is the format's only free text.
        label = f"{phrases.title(narrative)}. {notice}"
        lines.append(f"=== {' '.join(label.split())} ===")
    elif has_two_runs:
        lines.append(f"=== {narrative.mutant or 'the run'} ===")
    lines += _events(narrative.moments, narrative.flights)
    if divergence is not None and has_two_runs:
        lines.append("=== with the correct rule ===")
        lines += _events((*narrative.moments[: divergence.at], *divergence.moments), divergence.flights)
    return printable("\n".join(lines))


def _events(moments: Sequence[Moment], flights: Sequence[Flight]) -> Iterator[str]:
    """Yield the events of a run."""
    by_id = {flight.id: flight for flight in flights}
    hosts = {state.process: host(state.process) for state in moments[0].states}
    hosts[_NO_PROCESS] = f"{NETWORK}%" if NETWORK in hosts else NETWORK
    clocks: dict[str, Clock] = {}
    sent: dict[tuple[str, int], Clock] = {}  # the clock of a process after a step
    for moment in moments[1:]:
        before = Clock()
        for process in moment.actors or (_NO_PROCESS,):
            clock = clocks.get(process, Clock()) | before
            arrived = moment.received or moment.read
            flight = None if arrived is None else by_id[arrived]
            if flight is not None and flight.destination == process and flight.sent_after:
                clock |= sent[flight.sender, flight.sent_after]
            clock[process] += 1
            clocks[process] = before = sent[process, moment.number] = clock
            yield _text(moment, process)
            yield f"{hosts[process]} {json.dumps({hosts[name]: clock[name] for name in sorted(clock)})}"
        for process in moment.others:  # these have no event, but may have sent a message
            sent[process, moment.number] = before


def _text(moment: Moment, process: str) -> str:
    """Describe a step on one line, with its rule deviations and violations."""
    parts = [f"{moment.number}. {moment.description}"]
    parts += [
        phrases.describe_deviation(deviation)
        for deviation in moment.deviations
        if deviation.process == process
    ]
    if not moment.actors or process == moment.actors[-1]:  # report violations once per step
        parts += map(phrases.violated_here, phrases.new_violations(moment))
    return " ".join("; ".join(parts).split())


def host(process: str) -> str:
    """Percent-encode whitespace, controls and ``%`` in a process name. Distinct names stay distinct."""
    return _SPACE.sub(lambda match: quote(match[0], errors="surrogatepass"), process)
