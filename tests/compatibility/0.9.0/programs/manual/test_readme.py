from hypothesis import strategies as st
from seatrial import Fuzz


class TestRaft(Fuzz):
    scenario = "raft"
    parameters = {"servers": st.integers(3, 5), "crashes": 2, "duplicates": 2}
    mutant = "vote-twice"  # the bug: without this line, the test passes
