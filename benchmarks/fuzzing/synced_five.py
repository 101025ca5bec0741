"""Five PySyncObj nodes, for the step rate in fuzzing.py. The example's own property fails too soon."""

import synced

from seatrial import System, scenario


@scenario
def synced_five() -> System:
    """Five nodes elect a leader."""
    return synced.cluster(nodes=5, terms=4, in_flight=20)


@synced_five.each_step
def term_never_goes_back(before: synced.Server, after: synced.Server) -> bool:
    """A server's term never decreases."""
    return after.raft.raftCurrentTerm >= before.raft.raftCurrentTerm
