"""An abridged timeline shows the fields of messages, and spends its room on the causes of the failure."""

import json
from zlib import crc32

import pytest

from seatrial.aio.kernel.network import preview
from seatrial.aio.kernel.world import Event
from seatrial.aio.reporting.timeline import MAX_ROWS, WIDTH, event_text, first_divergence, select_events

VOTE = b'{"term": 2, "type": "vote", "granted": true}'


def message(text, time=1.0, source="n1", host="n2"):
    return Event(time, "message", host, text, source, time - 0.001)


@pytest.mark.parametrize(
    ("data", "expected"),
    [
        (VOTE, "vote term=2 granted=true"),
        (VOTE + b"\n" + VOTE + b"\n", "vote term=2 granted=true; vote term=2 granted=true"),
        (len(VOTE).to_bytes(4) + VOTE, "vote term=2 granted=true"),
        (b'{"body": {"op": "put", "key": "a b"}, "id": "1"}', 'body={put key="a b"} id="1"'),
        ('{"value": "值", "flag": "true"}'.encode(), 'value="值" flag="true"'),
        (b'[[0, ""], null]\n', '[[0, ""], null]'),
        (rb'{"a\u001b[2J\n": "\ud800"}', r'a\x1b[2J\n="\ud800"'),
        (VOTE[:-9], VOTE[:-9].decode()),
        (b"GET /key", "GET /key"),
        (b"42", "42"),
    ],
)
def test_a_message_is_shown_by_its_kind_and_values(data, expected):
    assert expected == event_text(message(preview(data)), WIDTH)


@pytest.mark.parametrize("count", [6, 60, 6000])
def test_the_last_field_survives_a_long_one(count):
    entries = [{"term": 1, "command": "x"}] * count
    data = json.dumps({"kind": "append", "entries": entries, "commit": 77}).encode()
    text = event_text(message(preview(data)), WIDTH)
    assert text.startswith("append entries=[{term=1 command=x}")
    assert text.endswith(f"… {count:,} items] commit=77")
    assert len(text) <= WIDTH


def test_a_lost_message_keeps_its_reason():
    lost = message(f"{preview(VOTE)} (nothing listens on UDP port 9)")._replace(kind="lost")
    assert "lost: vote term=2 granted=true (nothing listens on UDP port 9)" == event_text(lost, WIDTH)


def test_the_whole_timeline_keeps_the_bytes():
    assert VOTE.decode() == event_text(message(preview(VOTE)))


def test_a_long_message_equals_the_one_that_an_earlier_release_stored():
    data = json.dumps({"padding": "x" * 300, "term": 2}).encode()
    stored = message(f"({len(data)} bytes) {data[:200].decode()}… CRC {crc32(data):08x}")
    assert first_divergence([stored], [message(preview(data))], ("saved", "now")) is None
    assert first_divergence([stored], [message(preview(data.replace(b"x", b"y", 1)))], ("saved", "now"))


def test_most_rows_lead_to_the_failure_although_other_hosts_talk_later():
    causes = [message(f"cause {number}", time=number + 1) for number in range(50)]
    chatter = [message(f"chat {number}", 60 + number, "n3", "n4") for number in range(200)]
    failure = Event(300, "failure", "n2", "the invariant is false")
    shown = [event for _, event in select_events([*causes, *chatter, failure])]
    assert MAX_ROWS == len(shown)
    assert {*causes[-25:], failure} <= set(shown)


def test_repeated_heartbeats_do_not_crowd_out_an_earlier_cause():
    vote = message("vote", source="n3", host="n1")
    heartbeats = [message("heartbeat", time=number + 2) for number in range(200)]
    rows = select_events([vote, *heartbeats, Event(300, "failure", "n2", "two leaders")])
    assert (1, vote) == rows[0]
