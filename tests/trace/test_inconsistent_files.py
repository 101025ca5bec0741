"""A trace file with a correct id is still refused if its fields do not fit the format or the model."""

import pytest
from trace_files import VOTE_TWICE_TRACE, edited_trace, write

from seatrial import WrongUsage, replay


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"format_version": 0}, "format_version must be a positive integer, not 0"),
        ({"format_version": "1"}, "format_version must be a positive integer, not '1'"),
        ({"settled": True}, "it sets settled, but election-safety is not a goal of raft"),
    ],
)
def test_an_invalid_field_is_named(tmp_path, fields, message):
    with pytest.raises(WrongUsage, match=message):
        replay(write(tmp_path / "trace.json", edited_trace(VOTE_TWICE_TRACE, **fields)))
