"""Keep a timed run in the address of its page, as a link of `seatrial.checker.trace.link`.

The link has the start, the seed and the moves. ``running.js`` adds the time and a checksum.
"""

from collections.abc import Mapping
from zlib import crc32

from attrs import evolve

from seatrial.checker.trace.link import damaged_link, encode_link, pack, unpack
from seatrial.core.errors import WrongUsage
from seatrial.stored.corrections import MODEL_OF_UNNUMBERED_LINKS, current_model
from seatrial.support.text import say
from seatrial.teaching.running.moves import make_move
from seatrial.teaching.running.setup import Setup
from seatrial.teaching.running.timeline import STEP, Timeline

FIRST_SEED = 1

MAX_DIGITS = 15
"""JavaScript computes exactly with numbers of this length."""


def link_of(timeline: Timeline, trace: str | None) -> str:
    """Return the link that restores a run, with its start, seed and moves.

    `trace` is the ``trace`` field of the link that the run was opened from, or None. Raises WrongUsage if the
    link is too long.
    """
    if trace is None:
        fields = {"start": _checksum(timeline.setup), "mutant": timeline.setup.mutant or ""}
        model = timeline.setup.model or str(current_model())
        if model != MODEL_OF_UNNUMBERED_LINKS:
            fields["rules"] = model
    else:
        fields = {"trace": trace}
    if timeline.seed != FIRST_SEED:
        fields["seed"] = str(timeline.seed)
    if timeline.moves:
        fields["moves"] = pack(timeline.moves)
    return encode_link(fields)


def follow_link(setup: Setup, fields: Mapping[str, str]) -> tuple[Timeline, int]:
    """Repeat the moves of a link, and return the run and the link's time. Raises WrongUsage if damaged."""
    if fields.get("start", _checksum(setup)) != _checksum(setup):
        raise WrongUsage(say("this link starts with other servers or logs; open it on the page that made it"))
    if "start" in fields or "moves" in fields:  # any other link only chooses how a new run begins
        setup = evolve(setup, model=fields.get("rules", MODEL_OF_UNNUMBERED_LINKS))
    timeline = Timeline(setup, _number(fields.get("seed", str(FIRST_SEED))))
    moves = unpack(fields["moves"]) if "moves" in fields else []
    try:
        for time, move in moves:
            is_in_order = not timeline.moves or timeline.moves[-1][0] <= time
            if _number(str(time)) != time or not is_in_order or make_move(timeline, time, move) is not None:
                raise damaged_link()
    except WrongUsage:
        raise
    except (LookupError, TypeError, ValueError) as error:
        raise damaged_link() from error
    time = _number(fields["time"]) if "time" in fields else STEP * _number(fields.get("step", "0"))
    return timeline, time


def _number(text: str) -> int:
    if not (text.isascii() and text.isdigit() and len(text) <= MAX_DIGITS):
        raise damaged_link()
    return int(text)


def _checksum(setup: Setup) -> str:
    """Return a checksum of the servers and logs with which a run starts.

    They come from the command line and are not in a link, so the checksum detects a link from another setup.
    """
    settings = [setup.settings.get("servers"), setup.settings.get("batch", 1), setup.settings.get("down", 0)]
    text = " ".join(map(str, [setup.scenario, *settings, *setup.prefix]))
    return f"{crc32(text.encode()):08x}"
