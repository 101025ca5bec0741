from hypothesis import strategies as st
from seatrial import Fuzz


class TestRaft(Fuzz):
    scenario = "raft"
    parameters = {"servers": st.integers(3, 5), "crashes": 2}
    mutant = "vote-twice"  # without this line, the test passes
