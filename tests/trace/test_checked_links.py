"""The links that pages write begin with a checksum, so that damage never makes one play another run."""

from urllib.parse import quote, unquote
from zlib import crc32

import pytest
from console import assert_usage_error, run_in_process

from seatrial import WrongUsage, replay
from seatrial.checker.case import make_case
from seatrial.checker.trace.link import decode_link
from seatrial.cli.play import trace_from_link
from seatrial.stored.corrections import current_model

CLUSTER = ("play", "kubernetes-stacked", "--control-planes", 1, "--run")
STORY = "#v3/check=682a2cb3/model=1/cluster=stacked:1:1:1/story=crash:w1%2Fsettle"
TIMED_FIELDS = "start=0c26f367/mutant=vote-twice/moves=eNqLjjbQiVYqLsjJLNEtyy9JVYqNjQUARbUG4A/time=18233"
DAMAGED = "this link is damaged or incomplete; copy the whole link again"


def checked(fields):
    return f"#v3/check={crc32(fields.encode()):08x}/{fields}"


TIMED = checked(TIMED_FIELDS)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "link", "released"),
    [
        (CLUSTER, STORY, "#v2/cluster=stacked:1:1:1/story=crash:w1%2Fsettle"),
        (("play", "raft", "--mutant", "vote-twice", "--run"), TIMED, f"#v1/{TIMED_FIELDS}"),
        (("play", "raft", "--run"), checked("model=1/story=elect:n1"), "#story/elect:n1"),
    ],
    ids=["cluster", "running Raft", "verbs of Raft"],
)
def test_a_link_gives_the_same_trace_as_its_released_form(capsys, command, link, released):
    trace = run_in_process(capsys, *command, f"https://example.org/{link}.").json
    assert trace["actions"]
    assert run_in_process(capsys, *command, released).json == trace


def test_a_link_without_moves_stands_for_its_trace():
    assert "ST-2PAWDJDPDQ" == replay(checked("trace=ST-2PAWDJDPDQ/time=0")).trace.id


@pytest.mark.parametrize("link", [STORY, TIMED], ids=["story", "timed"])
def test_a_link_that_is_cut_at_any_position_is_refused(link):
    case = make_case("raft", {})
    for length in range(len(link)):
        reason = DAMAGED if length >= len("#v3/") else "Copy the link from the play page"
        with pytest.raises(WrongUsage, match=reason):
            trace_from_link(link[:length], case)


@pytest.mark.parametrize("link", [STORY, TIMED], ids=["story", "timed"])
def test_a_link_with_any_character_changed_or_lost_is_refused(link):
    for position in range(len("#v3"), len(link)):
        for replacement in {"", "2", "x", "/", " "} - {link[position]}:
            with pytest.raises(WrongUsage, match=f"{DAMAGED}|use a newer seatrial"):
                decode_link(link[:position] + replacement + link[position + 1 :])


@pytest.mark.slow
@pytest.mark.parametrize(
    "link",
    [
        pytest.param(STORY.removesuffix("%2Fsettle"), id="a move is cut off"),
        pytest.param(STORY.replace("/story", "\n> /story"), id="wrapped and quoted"),
        pytest.param(STORY.replace("=", "=3D"), id="quoted-printable"),
        pytest.param(unquote(STORY), id="decoded"),
        pytest.param(quote(STORY, safe="#/=:"), id="encoded twice"),
        pytest.param(f"{STORY}>", id="in brackets"),
        pytest.param(f"{STORY}\udcff", id="not UTF-8"),
        pytest.param(STORY.replace("#v3", "#v2"), id="another version"),
    ],
)
def test_damage_by_mail_is_one_error(capsys, link):
    assert_usage_error(run_in_process(capsys, *CLUSTER, link), DAMAGED)


@pytest.mark.parametrize("model", [current_model() + 1, -1, "new"], ids=["newer", "negative", "text"])
def test_a_link_of_an_unknown_model_is_refused(capsys, model):
    result = run_in_process(capsys, *CLUSTER, checked(f"model={model}/story=settle"))
    assert_usage_error(result, "another version of the model", "open it with the release that made it")
