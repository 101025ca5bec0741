"""Show a saved failure as text: the faults, operations, messages and log lines, in order."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import zip_longest
from textwrap import indent

from seatrial.aio.kernel.network import brief_preview, fingerprint
from seatrial.aio.kernel.world import Event
from seatrial.aio.plan import CLIENT
from seatrial.aio.reporting.log_grid import grid_lines
from seatrial.aio.reporting.saved import TRAFFIC, SavedFailure
from seatrial.core.errors import WrongUsage
from seatrial.support.printable import printable
from seatrial.support.text import plural

WIDTH = 110
"""The maximum length of an event's text in an abridged timeline."""

MAX_ROWS = 40
"""The number of events in an abridged timeline. It has more if the run has many faults and operations."""

MIN_TRAFFIC = 20
"""The least number of messages and log lines in an abridged timeline."""

LATE = 0.02
"""A message that took more seconds than this is shown with the time at which it was sent."""

MARKS = {"fault": "!", "down": "!", "failure": "✗", "call": ">", "outcome": "<", "log": "|"}

_ESCAPE, _WORD = re.compile(r"\\x[0-9a-f]{2}|\\[nrt\\]"), re.compile(r"[a-z]{4}|[\d.]{7}")
"""Of a binary message, an abridged timeline shows only the parts that contain words."""

_SIZE = re.compile(r"\([\d,]+ bytes\)")
"""The beginning of a binary message that the test has not decoded."""

Span = tuple[int, int | None]
"""The numbers of the first and the last event to show, from 1. None stands for the end of the timeline."""

Rows = list[tuple[int, Event]]
"""Events with their numbers, from 1."""


def select_events(events: Sequence[Event], span: Span | None = None, *, is_complete: bool = False) -> Rows:
    """Return the events to show, with their numbers.

    These are the events in `span` if it is given, or all events if `is_complete` is true.
    Otherwise the timeline is abridged. That keeps every event except messages and log lines. Of those, it
    keeps the last ones that lead to the failure, and a few that directly follow another kind of event.
    """
    rows = [*enumerate(events, start=1)]
    if span is not None:
        first = span[0]
        last = len(rows) if span[1] is None else span[1]
        if not 1 <= first <= last <= len(rows):
            raise WrongUsage(
                f"the timeline has {plural(len(rows), 'event')}; choose --steps within 1-{len(rows)}"
            )
        return rows[first - 1 : last]
    if is_complete:
        return rows
    kept = {number for number, event in rows if event.kind not in TRAFFIC}
    room = max(MAX_ROWS - len(kept), MIN_TRAFFIC)
    reactions = [number for number, event in rows if event.kind in TRAFFIC and number - 1 in kept]
    distinct: dict[Event, int] = {}  # a repeated heartbeat says nothing new
    for number, event in _causes(rows):
        if number not in kept:
            distinct.setdefault(event._replace(time=0, sent=None), number)
    causes = [*distinct.values()]
    latest = [number for number, _ in reversed(rows) if number not in kept]
    share = room * 3 // 4
    kept.update([*dict.fromkeys([*causes[:share], *reversed(reactions), *causes, *latest])][:room])
    return [row for row in rows if row[0] in kept]


def _causes(rows: Rows) -> Iterator[tuple[int, Event]]:
    """Yield the events that can have influenced the failure, from the last to the first.

    A history is judged only at the end of a run, when its last operation may be long past. So a failure of
    the client leads back to the hosts of the operations, and to the time at which each of those ended.
    """
    until = {rows[-1][1].host: rows[-1][1].time} if rows else {}
    for number, event in reversed(rows):
        if event.kind == "outcome" and CLIENT in until:
            until.setdefault(event.host, event.time)
        if event.time <= until.get(event.host, -1):
            yield number, event
            if event.kind == "message" and event.source is not None:
                until[event.source] = max(until.get(event.source, 0), event.sent or event.time)


def event_text(event: Event, width: int | None = None) -> str:
    """Return the text of an event on one line.

    With a `width`, a message of JSON is shown compactly, with all its fields, and other text is shortened.
    """
    text = printable(event.text).replace("\n", r"\n")
    is_abridged_message = width is not None and event.source is not None
    if is_abridged_message and (fields := brief_preview(event.text)):
        text = printable(fields).replace("\n", r"\n")
    elif width is not None:
        if is_abridged_message and _SIZE.match(text) and text.count(r"\x") > 2:
            words = (word.strip() for word in _ESCAPE.split(text.partition("… CRC")[0]) if _WORD.search(word))
            text = f"{' '.join(words)} …"
        text = text if len(text) <= width else f"{text[: width - 1]}…"
    if event.kind == "lost":
        return f"lost: {text}"
    is_late = event.sent is not None and event.time - event.sent > LATE
    return f"(sent at {event.sent:.4f}) {text}" if is_late else text


def event_place(event: Event) -> str:
    """Return the host of an event, or both ends of a message."""
    return event.host if event.source is None else f"{event.source} → {event.host}"


def describe_event(event: Event) -> str:
    """Return an event with its exact time."""
    return f"{event.time:.6f} s, {event_place(event)}: {event_text(event)}"


def first_divergence(first: Sequence[Event], second: Sequence[Event], names: tuple[str, str]) -> str | None:
    """Describe the first event at which two timelines differ."""
    for number, pair in enumerate(zip_longest(first, second), start=1):
        if len({event and event._replace(text=fingerprint(event.text)) for event in pair}) > 1:
            width = max(map(len, names)) + 1
            texts = [describe_event(event) if event else "(the run ends)" for event in pair]
            lines = (f"  {f'{name}:':{width}} {text}" for name, text in zip(names, texts, strict=True))
            return "\n".join([f"The first difference is event {number}:", *lines])
    return None


def describe_gap(events: Sequence[Event]) -> str:
    """Return a line that counts omitted events, such as "… 3 messages, 1 log line"."""
    kinds = Counter("log line" if event.kind == "log" else "message" for event in events)
    return f"… {', '.join(plural(count, kind) for kind, count in kinds.items())}"


def headline(saved: SavedFailure) -> str:
    """Return the title of the failure, capitalized if it starts with an article and not with a name."""
    title = saved.failure.title
    return f"{title[0].upper()}{title[1:]}" if title.startswith(("the ", "a ", "an ")) else title


def caption(saved: SavedFailure) -> str:
    """Return the id, the test and the size of the plan."""
    plan = saved.plan
    seed = "" if saved.hash_seed is None else f", PYTHONHASHSEED={saved.hash_seed}"
    steps = f"{plural(len(plan.faults), 'fault')} and {plural(len(plan.calls), 'operation')}"
    return f"{saved.id}: {saved.test}, {steps}{seed}"


def render_timeline(saved: SavedFailure, span: Span | None = None, *, verbose: bool = False) -> str:
    """Return the failure and its timeline. Without `verbose` or a range, a long timeline is abridged."""
    failure = saved.failure
    is_abridged = not verbose and span is None
    parts = [
        "\n".join(
            filter(None, [f"{headline(saved)}.", indent(failure.message, "  "), failure.traceback.rstrip()])
        ),
        "\n".join(grid_lines(failure.moments)) if failure.moments else "",
        caption(saved),
        "\n".join(
            _lines(saved, select_events(saved.events, span, is_complete=verbose), is_abridged=is_abridged)
        ),
    ]
    if saved.omitted:
        parts.append(f"The file leaves out {saved.omitted:,} early messages and log lines.")
    return printable("\n\n".join(filter(None, parts)))


def _lines(saved: SavedFailure, rows: Rows, *, is_abridged: bool) -> Iterator[str]:
    if not rows:
        return
    digits = max(5, len(str(rows[-1][0])))
    width = max(4, *(len(event_place(event)) for _, event in rows))
    yield f"{'event':>{digits}}   seconds  host"
    previous = 0
    for number, event in rows:
        if is_abridged and number > previous + 1:
            yield f"{'':{digits + width + 16}}{describe_gap(saved.events[previous : number - 1])}"
        mark = MARKS.get(event.kind, " ")
        text = event_text(event, WIDTH if is_abridged else None)
        yield f"{number:{digits}} {event.time:9.4f}  {event_place(event):{width}}  {mark} {text}"
        previous = number
